/* open_pdf_objects: what a PDF has beside the words on its pages: notes, links, form fields, bookmarks, properties, scripts and
   attached files. Every string counts, under whatever key it stands. qpdf parses the file, and only the reader's child loads it. */
#define _GNU_SOURCE /* strcasestr */
#include "node/reader/opening.h"

#include "node/base/hashtable.h"
#include "node/base/library.h"
#include "node/base/texts.h"
#include "node/formats/picture.h"
#include "node/formats/text/foreign.h"

#include <qpdf/qpdf-c.h>
#include <stdio.h>
#include <stdlib.h>

#define KEY_BYTES  64
#define NOT_VIEWED (2 | 32) /* an annotation's flags Hidden and NoView (ISO 32000-1, 12.5.3) */

/* clang-format off */
#define PDF_FUNCTIONS(X) \
    X(qpdf_init) X(qpdf_cleanup) X(qpdf_silence_errors) X(qpdf_set_suppress_warnings) X(qpdf_has_error) X(qpdf_read_memory) \
    X(qpdf_get_trailer) X(qpdf_oh_release) X(qpdf_oh_get_type_code) X(qpdf_oh_get_object_id) X(qpdf_oh_get_name) \
    X(qpdf_oh_get_int_value) X(qpdf_oh_get_binary_utf8_value) X(qpdf_oh_get_array_n_items) X(qpdf_oh_get_array_item) \
    X(qpdf_oh_begin_dict_key_iter) X(qpdf_oh_dict_more_keys) X(qpdf_oh_dict_next_key) X(qpdf_oh_has_key) X(qpdf_oh_get_key) \
    X(qpdf_oh_remove_key) X(qpdf_oh_get_dict) X(qpdf_oh_is_dictionary_of_type) X(qpdf_oh_get_stream_data) \
    X(qpdf_init_write_memory) X(qpdf_set_preserve_encryption) X(qpdf_set_stream_data_mode) X(qpdf_write) \
    X(qpdf_get_buffer_length) X(qpdf_get_buffer)
/* clang-format on */
#define PDF_FOUND(name) &&LIBRARY_FOUND(LIBRARY_PDF, name)

static struct { PDF_FUNCTIONS(LIBRARY_MEMBER) } loaded;

/* What a value is to a person. */
enum role : uint8_t {
    ROLE_OTHER,    /* a text in which TLP and PAP are markings; a stream draws something */
    ROLE_NONE,     /* fonts, keys and checksums */
    ROLE_UNSAID,   /* it marks nothing, such as the choices that a form offers, or words that the page has too */
    ROLE_SHOWN,    /* a text of the document, also as a stream */
    ROLE_MARKUP,   /* the same in XML, or a script */
    ROLE_BOOKMARK, /* a heading of the pages */
    ROLE_FILE
};

struct visit {
    qpdf_oh object;
    qpdf_oh owner; /* the dictionary that has it; of a file, its specification */
    enum role role;
    char key[KEY_BYTES];
};

struct walk {
    struct opening *opening;
    struct bytes name;
    qpdf_data pdf;
    struct buf waiting;    /* of struct visit */
    struct hashtable seen; /* the indirect objects, each with its role */
    struct buf unsaid, *bookmarks;
    bool revealed; /* something is changed, so that the pages show more */
    enum err err;
};

static bool is_among(const char *key, const char *keys) {
    char wanted[KEY_BYTES + 2];
    snprintf(wanted, sizeof wanted, "%s ", key);
    return strstr(keys, wanted) != NULL;
}

static enum role role_of(const struct walk *walk, qpdf_oh owner, const char *key) {
    if (is_among(key, "/Font /Encrypt /ID /CheckSum /Lang /DA /DS /ParentTree /Rect /QuadPoints ")) return ROLE_NONE;
    if (is_among(key, "/Opt /ActualText /T /TU /TM /DV /Names /Limits /Dest /D ")) return ROLE_UNSAID;
    if (is_among(key, "/RC /RV /XFA /Metadata /JS ")) return ROLE_MARKUP;
    if (is_among(key, "/Title ") && loaded.qpdf_oh_has_key(walk->pdf, owner, "/Parent")) return ROLE_BOOKMARK;
    if (is_among(key, "/Contents ") && !loaded.qpdf_oh_has_key(walk->pdf, owner, "/Rect")) return ROLE_OTHER; /* of a page */
    if (is_among(key, "/Contents /V /Subj /Title /Subject /Keywords ")) return ROLE_SHOWN;
    return is_among(key, "/EF /RF ") ? ROLE_FILE : ROLE_OTHER;
}

/* Appends a string or a name. */
static void text_put(struct buf *out, const struct walk *walk, qpdf_oh object) {
    const enum qpdf_object_type_e type = loaded.qpdf_oh_get_type_code(walk->pdf, object);
    size_t size = 0;
    const char *text = type == ot_string ? loaded.qpdf_oh_get_binary_utf8_value(walk->pdf, object, &size) : NULL;
    buf_put(out, bytes_of(text, size));
    if (type == ot_name) text = loaded.qpdf_oh_get_name(walk->pdf, object);
    if (type == ot_name && text[0] && strcmp(text, "/Off") != 0) buf_put_text(out, text + 1);
}

static void member_put(struct buf *out, const struct walk *walk, qpdf_oh owner, const char *key) {
    text_put(out, walk, loaded.qpdf_oh_get_key(walk->pdf, owner, key));
}

/* A property or a field may be named TLP, and have only the colour. */
static void colour_read(struct walk *walk, const struct visit *visit, struct bytes value) {
    SCOPED struct buf line = {};
    if (strcmp(visit->key, "/V") == 0)
        member_put(&line, walk, visit->owner, "/T");
    else
        buf_put_text(&line, visit->key + 1);
    buf_put_text(&line, ": ");
    buf_put_u8(&line, 0);
    if (!line.failed && strcasestr((const char *)line.data, "tlp") && !bytes_begins_any_case(value, "tlp")) {
        line.size--;
        buf_put(&line, value);
        opening_text(walk->opening, walk->name, bytes_of_buf(&line), false);
    }
    if (line.failed) walk->err = ERR_MEMORY;
}

static void string_read(struct walk *walk, const struct visit *visit) {
    SCOPED struct buf copy = {};
    text_put(&copy, walk, visit->object);
    const struct bytes text = bytes_of_buf(&copy);
    if (foreign_noise(text)) {
        opening_strings(walk->opening, text);
    } else if (visit->role == ROLE_UNSAID || visit->role == ROLE_BOOKMARK) {
        struct buf *lines = visit->role == ROLE_UNSAID ? &walk->unsaid : walk->bookmarks;
        buf_put(lines, text);
        buf_put_text(lines, "\n\n");
    } else if (text.size > 0) {
        if (visit->role == ROLE_MARKUP) opening_markup(walk->opening, walk->name, text);
        opening_text(walk->opening, walk->name, text, visit->role == ROLE_SHOWN);
        colour_read(walk, visit, text);
    }
    if (copy.failed) walk->err = ERR_MEMORY;
}

static void stream_read(struct walk *walk, const struct visit *visit) {
    SCOPED struct buf name = {};
    QPDF_BOOL decoded = QPDF_FALSE;
    unsigned char *data = NULL;
    size_t size = 0;
    if (visit->role == ROLE_FILE) member_put(&name, walk, visit->owner, "/UF");
    if (visit->role == ROLE_FILE && name.size == 0) member_put(&name, walk, visit->owner, "/F");
    const int code = loaded.qpdf_oh_get_stream_data(walk->pdf, visit->object, qpdf_dl_specialized, &decoded, &data, &size);
    const struct bytes content = bytes_of(data, size);
    if ((code & QPDF_ERRORS) || (!decoded && size > 0 && !picture_type(content)))
        walk->err = ERR_CORRUPT;
    else if (opening_spend(walk->opening, walk->name, size))
        opening_member(walk->opening, bytes_of_buf(&name), content);
    else
        walk->err = ERR_TOO_BIG;
    free(data);
}

/* Most objects are numbers, and names of types. */
static void visit_plan(struct walk *walk, struct visit visit) {
    const enum qpdf_object_type_e type = loaded.qpdf_oh_get_type_code(walk->pdf, visit.object);
    const bool nested = type == ot_array || type == ot_dictionary || type == ot_stream;
    const int id = nested ? loaded.qpdf_oh_get_object_id(walk->pdf, visit.object) : 0;
    const uint64_t mark = (uint64_t)id << 8 | (type == ot_dictionary && visit.role != ROLE_FILE ? ROLE_OTHER : visit.role);
    const enum err noted = id > 0 ? hashtable_note(&walk->seen, hashtable_hash(bytes_of(&mark, sizeof mark))) : OK;
    if (noted == OK && (nested || type == ot_string || (type == ot_name && visit.role == ROLE_SHOWN)))
        buf_put_raw(&walk->waiting, &visit, sizeof visit);
    else
        loaded.qpdf_oh_release(walk->pdf, visit.object);
    if (noted == ERR_MEMORY || walk->waiting.failed) walk->err = ERR_MEMORY;
}

/* Layers that are off, and annotations that only a printer or a script shows. */
static bool hides(const struct walk *walk, qpdf_oh owner, const char *key, qpdf_oh value) {
    if (strcmp(key, "/F") != 0) return strcmp(key, "/OCProperties") == 0;
    return loaded.qpdf_oh_has_key(walk->pdf, owner, "/AP") && loaded.qpdf_oh_get_type_code(walk->pdf, value) == ot_integer &&
           (loaded.qpdf_oh_get_int_value(walk->pdf, value) & NOT_VIEWED) != 0;
}

/* `file`: it lists the streams of one file, whose specification is `outer`. */
static void dictionary_read(struct walk *walk, qpdf_oh dictionary, bool file, qpdf_oh outer) {
    loaded.qpdf_oh_begin_dict_key_iter(walk->pdf, dictionary); /* over a copy of the keys */
    while (loaded.qpdf_oh_dict_more_keys(walk->pdf)) {
        const char *key = loaded.qpdf_oh_dict_next_key(walk->pdf);
        struct visit visit = {.owner = file ? outer : dictionary};
        text_cut_copy(visit.key, sizeof visit.key, bytes_of_text(key));
        visit.role = file ? ROLE_FILE : role_of(walk, dictionary, visit.key);
        if (visit.role == ROLE_NONE) continue;
        visit.object = loaded.qpdf_oh_get_key(walk->pdf, dictionary, key);
        if (hides(walk, dictionary, visit.key, visit.object)) {
            loaded.qpdf_oh_remove_key(walk->pdf, dictionary, visit.key);
            walk->revealed = true;
        }
        visit_plan(walk, visit);
    }
}

static void object_read(struct walk *walk, struct visit visit) {
    const qpdf_oh object = visit.object;
    const enum qpdf_object_type_e type = loaded.qpdf_oh_get_type_code(walk->pdf, object);
    if (type == ot_dictionary) {
        dictionary_read(walk, object, visit.role == ROLE_FILE, visit.owner);
    } else if (type == ot_array) {
        for (int i = loaded.qpdf_oh_get_array_n_items(walk->pdf, object); i-- > 0;) {
            visit.object = loaded.qpdf_oh_get_array_item(walk->pdf, object, i);
            visit_plan(walk, visit);
        }
    } else if (type == ot_stream) {
        const qpdf_oh head = loaded.qpdf_oh_get_dict(walk->pdf, object);
        if (visit.role == ROLE_SHOWN || visit.role == ROLE_MARKUP || visit.role == ROLE_FILE ||
            loaded.qpdf_oh_is_dictionary_of_type(walk->pdf, head, "/EmbeddedFile", ""))
            stream_read(walk, &visit);
        dictionary_read(walk, head, false, head);
    } else {
        string_read(walk, &visit);
    }
}

static enum err revealed_write(qpdf_data pdf, struct buf *out) {
    if (loaded.qpdf_init_write_memory(pdf) & QPDF_ERRORS) return ERR_CORRUPT;
    loaded.qpdf_set_preserve_encryption(pdf, QPDF_FALSE);
    loaded.qpdf_set_stream_data_mode(pdf, qpdf_s_preserve);
    if (loaded.qpdf_write(pdf) & QPDF_ERRORS) return ERR_CORRUPT;
    buf_put(out, bytes_of(loaded.qpdf_get_buffer(pdf), loaded.qpdf_get_buffer_length(pdf)));
    return buf_result(out);
}

enum err open_pdf_objects(struct opening *opening, struct bytes name, struct bytes content, struct buf *bookmarks,
                          struct buf *revealed) {
    if (!loaded.qpdf_get_buffer && !(true PDF_FUNCTIONS(PDF_FOUND))) return ERR_NOT_FOUND;
    struct walk walk = {.opening = opening, .name = name, .pdf = loaded.qpdf_init(), .bookmarks = bookmarks};
    loaded.qpdf_silence_errors(walk.pdf);
    loaded.qpdf_set_suppress_warnings(walk.pdf, QPDF_TRUE);
    if (loaded.qpdf_read_memory(walk.pdf, "", (const char *)content.data, content.size, "") & QPDF_ERRORS) walk.err = ERR_CORRUPT;
    if (walk.err == OK) visit_plan(&walk, (struct visit){.object = loaded.qpdf_get_trailer(walk.pdf), .key = "/"});
    for (struct visit visit; walk.err == OK && walk.waiting.size > 0;) {
        walk.waiting.size -= sizeof visit;
        memcpy(&visit, walk.waiting.data + walk.waiting.size, sizeof visit);
        object_read(&walk, visit);
        if (walk.err == OK && loaded.qpdf_has_error(walk.pdf)) walk.err = ERR_CORRUPT;
    }
    opening_words(opening, &walk.unsaid);
    if (walk.err == OK && walk.revealed) walk.err = revealed_write(walk.pdf, revealed);
    loaded.qpdf_cleanup(&walk.pdf);
    hashtable_free(&walk.seen);
    buf_free(&walk.waiting);
    return walk.err;
}
