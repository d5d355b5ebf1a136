#define _GNU_SOURCE /* memmem, memrchr */
#include "node/reader/opening.h"

#include "gossip/codec/pack.h"
#include "node/base/fields.h"
#include "node/base/texts.h"
#include "node/formats/file_text.h"
#include "node/formats/mail/mail.h"
#include "node/formats/markings/file_label.h"
#include "node/formats/office/rtf.h"
#include "node/formats/picture.h"
#include "node/formats/stix/file_words.h"
#include "node/formats/text/encoding.h"
#include "node/formats/text/fold.h"
#include "node/formats/text/foreign.h"
#include "node/formats/text/html.h"
#include "node/formats/text/wrapped.h"

#include <ctype.h>
#include <sys/param.h>

#define WORDS_BYTES_MAX    (36u << 20)
#define PROSE_BYTES_MAX    (4u << 20) /* a longer text is a log or a list, whose lines are not wrapped */
#define STRING_BYTES_LEAST 6
#define PDF_SIGN_BYTES     1024 /* within which viewers look for a PDF's header */
#define OLE_SIGN           "\xd0\xcf\x11\xe0"
#define APPLE_DOUBLE_SIGN  "\0\5\x16\7" /* macOS packs the attributes of "a.pdf" as "._a.pdf" */
#define TNEF_SIGN          "\x78\x9f\x3e\x22"

/* Endings of names. Binary data of no known kind under a document's name is a damaged document. */
static const char documents[] = "pdf doc docx docm xls xlsx xlsm xlsb ppt pptx odt ods odp rtf txt csv htm html eml msg mbox "
                                "pst ost one wpd iwa zip 7z rar";
static const char encrypted[] = "gpg pgp p7m age";
static const char programs[] = "apk jar war ipa xpi crx appx msix msi msp";
static const char pages[] = "htm html xhtml shtml hta svg";

static bool name_ends(struct bytes name, const char *endings) {
    const uint8_t *dot = name.size > 0 ? memrchr(name.data, '.', name.size) : NULL;
    const size_t size = dot ? (size_t)(name.data + name.size - dot) - 1 : 0;
    char ending[8] = "";
    if (size == 0 || size >= sizeof ending) return false;
    (void)bytes_lowered((uint8_t *)ending, bytes_of(dot + 1, size));
    return fold_find(endings, ending) != NULL;
}

static bool holds(struct bytes text, const char *part) { return text.size > 0 && memmem(text.data, text.size, part, strlen(part)); }

/* --- faults --- */

void opening_fault(struct opening *opening, struct bytes name, enum file_fault fault) {
    SCOPED struct buf plain = {};
    if (fault == FILE_READ || opening->fault != FILE_READ) return;
    opening->opaque |= opening->programs > 0;
    if (opening->programs > 0) return;
    opening->fault = fault;
    if (opening->depth > 0) wrapped_plain(&plain, name);
    text_cut_copy(opening->member, sizeof opening->member, bytes_of_buf(&plain));
    for (size_t size = strlen(opening->member); !pack_utf8_valid(bytes_of(opening->member, size));) opening->member[--size] = 0;
    opening->member[strcspn(opening->member, "\n")] = 0;
}

enum file_fault opening_fault_of(enum err err) {
    switch (err) {
    case OK: return FILE_READ;
    case ERR_NOT_FOUND: return FILE_NO_READER;
    case ERR_LIMIT: return FILE_DEEP;
    case ERR_TOO_BIG:
    case ERR_MEMORY: return FILE_LARGE;
    default: return FILE_DAMAGED;
    }
}

bool opening_spend(struct opening *opening, struct bytes name, uint64_t size) {
    const bool fits = size <= opening->bytes_left;
    opening->bytes_left = fits ? opening->bytes_left - size : 0;
    if (!fits) opening_fault(opening, name, FILE_LARGE);
    return fits;
}

/* --- texts --- */

/* Takes and frees one reading of a text, which is valid UTF-8. What no longer fits is lost, and the file is unread. */
static void found_put(struct opening *opening, struct buf *text) {
    struct buf *found = &opening->found;
    if (!opening->keeps) {
        file_words_find(found, bytes_of_buf(text));
    } else if (text->size > 0) {
        buf_put_raw(found, text->data, MIN(text->size, found->size_max - found->size));
        buf_put_text(found, "\n\n");
    }
    if (found->failed || text->failed) opening_fault(opening, bytes_of(NULL, 0), FILE_LARGE);
    buf_free(text);
}

/* Takes a line that has only a colour off `text`, with the empty lines before it. Empty: something else comes next. */
static struct bytes colour_take(struct bytes *text) {
    struct bytes rest = *text, line = {};
    while (line.size == 0 && rest.size > 0) line = bytes_trimmed(fields_split(&rest, '\n'));
    if (!bytes_same_any_case(line, "red") && !bytes_same_any_case(line, "amber") && !bytes_same_any_case(line, "amber+strict") &&
        !bytes_same_any_case(line, "green") && !bytes_same_any_case(line, "clear") && !bytes_same_any_case(line, "white"))
        return (struct bytes){};
    *text = rest;
    return line;
}

/* Reads "TLP:" at a line's end with its colour. A seam would show too little to tell a marking from a legend of all labels. */
static void label_read(struct opening *opening, struct bytes name, struct bytes text, bool document) {
    SCOPED struct buf joined = {};
    const bool cut = holds(text, "TLP:\n") || holds(text, "PAP:\n") || holds(text, "TLP\n") || holds(text, "TLP: \n");
    while (cut && text.size > 0) {
        const struct bytes line = fields_split(&text, '\n');
        /* A cover sheet has the word and the colour in two cells of a table. */
        const bool cell = bytes_equal_text(bytes_trimmed(line), "TLP") || bytes_equal_text(bytes_trimmed(line), "TLP:");
        const struct bytes colour = cell ? colour_take(&text) : (struct bytes){};
        if (colour.size > 0) {
            buf_put_format(&joined, "TLP:%.*s\n", (int)colour.size, (const char *)colour.data);
            continue;
        }
        buf_put(&joined, line);
        const bool goes_on =
            (bytes_ends(line, "TLP:") || bytes_ends(line, "PAP:")) && !bytes_begins(text, "TLP") && !bytes_begins(text, "PAP");
        if (!goes_on) buf_put_u8(&joined, '\n');
    }
    file_text_label(&opening->label, name, cut ? bytes_of_buf(&joined) : text, document);
    if (joined.failed) opening_fault(opening, name, FILE_LARGE);
}

/* Takes and frees a text, with the words that its lines' ends cut. */
static void seamed_put(struct opening *opening, struct buf *plain, bool document) {
    struct buf seams = {};
    if (document || plain->size <= PROSE_BYTES_MAX) wrapped_seams(&seams, bytes_of_buf(plain));
    found_put(opening, plain);
    found_put(opening, &seams);
}

static void plain_put(struct opening *opening, struct bytes name, struct buf *plain, bool document) {
    if (plain->size > 0) label_read(opening, name, bytes_of_buf(plain), document);
    seamed_put(opening, plain, document);
}

/* A program that is told a command in Base64 may want it as UTF-16. */
static void legible_put(struct buf *out, struct bytes data) {
    const size_t step = data.size > 3 && data.data[1] == 0 && data.data[3] == 0 ? 2 : 1, start = out->size;
    size_t high = 0;
    for (size_t at = 0; at < data.size; at += step) {
        if (data.data[at] < ' ' && !isspace(data.data[at])) return;
        high += data.data[at] >= 0x80;
    }
    if (4 * step * high > data.size && !pack_utf8_valid(data)) return;
    for (size_t at = 0; at < data.size; at += step) buf_put_u8(out, data.data[at]);
    if (out->size > start) buf_put_u8(out, '\n');
}

static bool is_pdf(struct bytes content) { return bytes_begins(foreign_start(content), "%PDF-"); }

/* Reads the files that stand in the text as Base64, and appends such texts. */
static void base64_read(struct opening *opening, struct bytes name, struct bytes text, struct buf *texts) {
    SCOPED struct buf run = {};
    while (wrapped_base64(&run, &text)) {
        const struct bytes data = bytes_of_buf(&run);
        const bool file =
            is_pdf(data) || bytes_begins(data, "{\\rtf") || bytes_begins(data, OLE_SIGN) || bytes_begins(data, "PK\x03\x04");
        /* Scripts and logs have pieces of packed data, which are no damaged documents. */
        const bool piece = !file && open_archive_is(data), opaque = opening->opaque;
        opening->programs += piece;
        if (file || piece)
            opening_member(opening, bytes_of(NULL, 0), data);
        else
            legible_put(texts, data);
        opening->programs -= piece;
        if (piece) opening->opaque = opaque;
        if (run.failed) opening_fault(opening, name, FILE_LARGE);
    }
}

/* Makes `text` plain again, after a decoder has written it. */
static struct bytes plain_again(struct buf *text) {
    struct buf plain = {.failed = text->failed};
    wrapped_plain(&plain, bytes_of_buf(text));
    buf_free(text);
    *text = plain;
    return bytes_of_buf(text);
}

void opening_words(struct opening *opening, struct buf *text) {
    (void)plain_again(text);
    seamed_put(opening, text, false);
}

/* Reads the text without its escapes. Only that has the Base64 whole, and enough around a label to tell a legend. */
static void escapes_read(struct opening *opening, struct bytes name, struct bytes text, struct buf *inner) {
    struct buf whole = {}, changed = {};
    wrapped_escaped(&whole, &changed, text, text.size > PROSE_BYTES_MAX);
    if (whole.size > 0) text = plain_again(&whole);
    if (whole.size > 0) label_read(opening, name, text, false);
    base64_read(opening, name, text, inner);
    changed.failed |= whole.failed;
    buf_free(&whole);
    opening_words(opening, &changed);
}

void opening_text(struct opening *opening, struct bytes name, struct bytes text, bool document) {
    struct buf unfolded = {}, plain = {}, quoted = {}, inner = {};
    wrapped_unfolded(&unfolded, text);
    wrapped_plain(&plain, text);
    if (unfolded.size > 0 || unfolded.failed) {
        plain_put(opening, name, &plain, document);
        plain = unfolded;
        (void)plain_again(&plain);
    }
    if (holds(bytes_of_buf(&plain), "-----BEGIN PGP MESSAGE-----\n")) opening_fault(opening, name, FILE_LOCKED);
    wrapped_quoted(&quoted, bytes_of_buf(&plain));
    escapes_read(opening, name, bytes_of_buf(&plain), &inner);
    plain_put(opening, name, &plain, document);
    (void)plain_again(&quoted);
    quoted.failed |= inner.failed;
    plain_put(opening, name, &quoted, false);
    if (inner.size > 0) opening_member(opening, bytes_of(NULL, 0), bytes_of_buf(&inner));
    buf_free(&inner);
}

void opening_conversion(struct opening *opening, struct bytes name, struct conversion *conversion, enum err err) {
    opening_fault(opening, name, opening_fault_of(err));
    if (!textlabel_legend(&conversion->label))
        outer_label_add(&opening->label, &conversion->label, name.size > 0 ? "the text of" : "the text", name);
    opening_text(opening, name, bytes_of_buf(&conversion->text), true);
    buf_free(&conversion->text);
}

void opening_name(struct opening *opening, struct bytes name) {
    struct buf plain = {};
    outer_label_path(&opening->label, name);
    wrapped_plain(&plain, name);
    if (!opening->keeps) file_words_of_name(&opening->found, bytes_of_buf(&plain));
    /* In "statement_Anna_Example.pdf" the signs stand for blanks. */
    if (opening->keeps && plain.size > 0) buf_put_u8(&plain, '\n');
    for (size_t at = 0, size = opening->keeps ? plain.size : 0; at < size; at++)
        buf_put_u8(&plain, strchr("_-.+/\\", plain.data[at]) ? ' ' : plain.data[at]);
    found_put(opening, &plain);
}

/* Chance makes any short name in binary data, so a search for persons gets none of this. */
void opening_strings(struct opening *opening, struct bytes content) {
    struct buf strings = {};
    for (size_t step = 1; !opening->keeps && step <= 2; step++) /* ASCII, then UTF-16 */
        for (size_t at = 0, end; at < content.size; at = end + 1) {
            for (end = at; end + step <= content.size && content.data[end] >= ' ' && content.data[end] < 0x7f; end += step)
                if (step == 2 && content.data[end + 1] != 0) break;
            if (end - at < step * STRING_BYTES_LEAST) continue;
            for (; at < end; at += step) buf_put_u8(&strings, content.data[at]);
            buf_put_text(&strings, "\n\n");
        }
    found_put(opening, &strings);
}

/* --- kinds of files --- */

static bool has_entity(struct bytes text) {
    for (size_t at = 0, end; at < text.size; at++) {
        if (text.data[at] != '&') continue;
        for (end = at + 1; end < text.size && end < at + 10 && (isalnum(text.data[end]) || text.data[end] == '#');) end++;
        if (end > at + 2 && end < text.size && text.data[end] == ';') return true;
    }
    return false;
}

void opening_markup(struct opening *opening, struct bytes name, struct bytes text) {
    const bool html = html_likely(text), page = html || name_ends(name, pages);
    struct buf shown = {};
    if (!html || holds(text, "<svg")) wrapped_spans(&shown, text);
    if (shown.failed) opening_fault(opening, name, FILE_LARGE);
    opening_text(opening, name, bytes_of_buf(&shown), page || holds(text, "<office:body") || holds(text, "<w:body"));
    buf_free(&shown);
    if (!page && (text.size > PROSE_BYTES_MAX || !(holds(text, "</") || has_entity(text)))) return;
    const enum err err = html_text(&shown, text, (struct html_reading){.struck = true, .title = &shown});
    if (err == ERR_NOT_FOUND || (page && err != ERR_UTF8)) opening_fault(opening, name, opening_fault_of(err));
    opening_text(opening, name, bytes_of_buf(&shown), page);
    buf_free(&shown);
}

static void rtf_read(struct opening *opening, struct bytes name, struct bytes content) {
    struct conversion conversion = {};
    struct rtf_rest rest;
    const enum err err = rtf_text(&conversion.text, content, &rest);
    opening_conversion(opening, name, &conversion, err);
    opening_fault(opening, name, rest.objects ? FILE_FORMAT : rest.pictures && !rest.worded ? FILE_SCAN : FILE_READ);
}

static void on_attached(void *opening, struct bytes name, struct bytes content) { opening_member(opening, name, content); }

static void mail_open(struct opening *opening, struct bytes name, struct bytes content) {
    struct conversion conversion = {.purpose = CONVERSION_SEARCH, .attached = on_attached, .context = opening};
    const enum err err = mail_read(&conversion, content);
    opening_conversion(opening, name, &conversion, err);
    if (conversion.encrypted) opening_fault(opening, name, FILE_LOCKED);
}

static void binary_read(struct opening *opening, struct bytes name, struct bytes content) {
    const bool known = foreign_binary(content) || picture_type(content) || bytes_begins(content, "MZ") ||
                       (content.size > 4 && memcmp(content.data, APPLE_DOUBLE_SIGN, 4) == 0);
    opening_strings(opening, content);
    if (bytes_begins(content, OLE_SIGN) || bytes_begins(content, TNEF_SIGN))
        opening_fault(opening, name, FILE_FORMAT);
    else if (!known && name_ends(name, encrypted))
        opening_fault(opening, name, FILE_LOCKED);
    else if (!known && name_ends(name, documents))
        opening_fault(opening, name, FILE_DAMAGED);
    else
        opening->opaque = true;
}

static void text_read(struct opening *opening, struct bytes name, struct bytes content) {
    struct encoding encoding = {.name = !encoding_unmarked_wide(content) ? NULL : content.data[0] ? "utf-16le" : "utf-16be"};
    const struct bytes text = encoding_whole(&encoding, content);
    if (encoding.text.failed) opening_fault(opening, name, FILE_LARGE);
    if (foreign_noise(text)) {
        binary_read(opening, name, content);
    } else if (bytes_begins(foreign_start(text), "{\\rtf")) {
        rtf_read(opening, name, text);
    } else if (foreign_mail(text, &(bool){false})) {
        mail_open(opening, name, text);
    } else {
        file_label_read(&opening->label, name, content);
        opening_markup(opening, name, text);
        opening_text(opening, name, text, false);
    }
    encoding_free(&encoding);
}

static void file_open(struct opening *opening, struct bytes name, struct bytes content) {
    const struct bytes head = bytes_of(content.data, MIN(content.size, PDF_SIGN_BYTES));
    const bool program = name_ends(name, programs);
    if (content.size == 0) opening_name(opening, name);
    if (content.size == 0) return;
    opening->programs += program;
    if (open_archive_is(content)) {
        if (!open_office(opening, name, content)) open_archive(opening, name, content);
    } else if (is_pdf(head) || (name_ends(name, "pdf") && holds(head, "%PDF-"))) {
        open_pdf(opening, name, content);
    } else if (foreign_binary(content) || picture_type(content) || bytes_begins(content, TNEF_SIGN)) {
        binary_read(opening, name, content);
    } else {
        text_read(opening, name, content);
    }
    opening->programs -= program;
    opening_name(opening, name); /* last, so that a passage is shown from the text if that has one */
}

void opening_member(struct opening *opening, struct bytes name, struct bytes content) {
    opening->depth++;
    if (opening->depth > OPENING_DEPTH_MAX)
        opening_fault(opening, name, FILE_DEEP);
    else if (++opening->members > OPENING_MEMBERS_MAX)
        (void)opening_spend(opening, name, UINT64_MAX);
    else
        file_open(opening, name, content);
    opening->depth--;
}

void opening_run(struct opening *opening, bool keeps, struct bytes name, struct bytes content) {
    opening->keeps = keeps;
    opening->found.size_max = keeps ? FILE_TEXT_BYTES_MAX : WORDS_BYTES_MAX;
    opening->bytes_left = MIN(MAX(OPENING_RATIO * (uint64_t)content.size, OPENING_BYTES_LEAST), OPENING_BYTES_MAX);
    file_open(opening, name, content);
}
