#include "node/formats/stix/mentions.h"

#include "node/formats/json/jsontree.h"
#include "node/formats/stix/particular_terms.h"
#include "node/formats/stix/references.h"
#include "node/formats/text/date.h"
#include "node/formats/text/fold.h"
#include "node/formats/text/identifier_scan.h"
#include "gossip/statements/inquiry.h"

#include <string.h>
#include <unictype.h>
#include <unistr.h>

#define NAME_BYTES 100

struct noting {
    const struct person_wanted *wanted;
    struct mentions *out;
    bool own_record;
    struct mentions_known known;
    const uint8_t *number_end; /* the last groups of a number are no number of their own */
};

static bool listed(const struct document_rows *list, struct bytes text) {
    struct pack_reader reader = pack_reader_of(bytes_of_buf(&list->values));
    for (uint32_t i = 0; i < list->count; i++)
        if (bytes_equal(pack_read_str(&reader), text)) return true;
    return false;
}

static void list_add(struct document_rows *list, struct bytes text) {
    if (list->count > MENTIONS_LISTED_MAX || text.size > 4 * NAME_BYTES || !pack_utf8_valid(text) || listed(list, text)) return;
    pack_write_str(&list->values, list->count++ == MENTIONS_LISTED_MAX ? bytes_of_text("…") : text);
}

static bool is_own_number(const struct noting *noting, struct bytes text) {
    struct person_wanted number;
    if (noting->known.numbers.size == 0 || term_kind_of(text) == TERM_NONE) return false;
    person_wanted_of(&number, text);
    return person_find(&number, noting->known.numbers, bytes_of(NULL, 0)).closeness >= PERSON_NO_COUNTRY;
}

static void other_add(const struct noting *noting, struct bytes text) {
    if (noting->out->others.count > MENTIONS_LISTED_MAX || is_own_number(noting, text)) return;
    if (!person_exact_in(noting->wanted->value, text) && !listed(&noting->out->particulars, text))
        list_add(&noting->out->others, text);
}

/* A sentence's first word may stand before the wanted name. */
static bool is_wanted(const struct noting *noting, struct bytes run, size_t words) {
    struct bytes name;
    uint32_t born;
    return name_split_birth(noting->wanted->value, &name, &born) && words <= noting->wanted->name_words + 1 &&
           (person_exact_in(run, name) || person_find(noting->wanted, run, bytes_of(NULL, 0)).closeness >= PERSON_SAME_WORDS);
}

static void on_particular(void *context, const struct particular *particular) {
    const struct noting *noting = context;
    SCOPED struct buf text = {0};
    const enum observable_kind kind = particular->observable.kind;
    if (particular->kind == PARTICULAR_OBSERVABLE && kind >= OBSERVABLE_MD5 && kind <= OBSERVABLE_SHA512) return;
    particular_text(&text, particular);
    const bool wanted = particular->kind == PARTICULAR_PERSON && particular->born == noting->wanted->born &&
                        person_exact_in(noting->wanted->value, particular->name); /* as an alert names its subject */
    if (noting->own_record)
        list_add(&noting->out->particulars, bytes_of_buf(&text));
    else if (!wanted)
        other_add(noting, bytes_of_buf(&text));
}

static void on_identifier(void *context, const struct identifier_found *found) {
    const struct particular particular = {.kind = PARTICULAR_IDENTIFIER, .identifier = found->identifier};
    struct noting *noting = context;
    SCOPED struct buf text = {0};
    if (found->guessed || found->cut || found->text.data < noting->number_end) return;
    if (date_birth(&(uint32_t){0}, found->text, DATE_DAY_FIRST) == DATE_GOOD) return; /* 19.07.1941 is no telephone */
    noting->number_end = found->text.data + found->text.size;
    particular_text(&text, &particular);
    other_add(noting, bytes_of_buf(&text));
}

/* --- names in running text --- */

/* Reads the word at *at, which may be empty, and moves past it. */
static struct bytes word_next(struct bytes text, size_t *at, bool *capital) {
    const size_t begin = *at;
    *capital = false;
    while (*at < text.size) {
        ucs4_t letter;
        const size_t size = (size_t)u8_mbtouc(&letter, text.data + *at, text.size - *at);
        if (*at == begin) *capital = uc_is_upper(letter);
        if (!uc_is_alpha(letter) && (*at == begin || (letter != '-' && letter != '\''))) break;
        *at += size;
    }
    return bytes_of(text.data + begin, *at - begin);
}

static bool is_among(const char *list, struct bytes word) {
    char text[12] = "";
    if (word.size == 0 || word.size >= sizeof text) return false;
    memcpy(text, word.data, word.size);
    return fold_find(list, text);
}

static bool is_particle(struct bytes word) {
    return is_among("van von de der den ten ter da di do dos del della la le al el bin ibn", word);
}

/* German capitalises its nouns, so "Welche Konten" looks like a name. Given names such as "Will" are not listed. */
static bool begins_sentence(struct bytes word) {
    return is_among(
        "Der Die Das Den Dem Des Ein Eine Einen Einem Einer Kein Keine Diese Dieser Dieses Diesen Sein Seine Seinen Ihr "
        "Ihre Ihren Unser Unsere Alle Welche Welcher Welches Welchen Wessen Wer Was Wann Wo Wie Im Am Zum Zur Vom Beim Mit "
        "Ohne Nach Vor Auf Aus Bei Laut Für Über Seit Und Auch Dann Bitte Ist Sind Hat Haben Wohnt Weitere "
        "The This That These Which Whose What Who When Where Our Their His Her Is Are Was Has Did Does Please Then And "
        "But With From For In On At",
        word);
}

/* Finds the next run of at least `least` capitalised words from *at on, and returns their number; 0: there is none. */
static size_t name_next(struct bytes text, size_t *at, size_t least, struct bytes *out) {
    size_t begin = 0, end = 0, words = 0;
    for (; *at <= text.size; ++*at) {
        bool capital;
        const struct bytes word = word_next(text, at, &capital);
        if (capital && words++ == 0) begin = *at - word.size;
        if (capital) end = *at;
        if ((capital || is_particle(word)) && *at < text.size && text.data[*at] == ' ') continue;
        if (words >= least) break;
        words = 0;
    }
    *out = bytes_of(text.data + begin, end - begin);
    return words;
}

/* Takes off the run what is no part of a name: a sentence's first word, and the letters of a number such as "AT61". `rest` is the
   text behind the run. Returns how many capitalised words are left. */
static size_t run_trim(struct bytes *run, struct bytes rest) {
    size_t at = 0;
    bool capital;
    if (rest.size > 0 && uc_is_digit(rest.data[0]))
        while (run->size > 0 && run->data[--run->size] != ' ') continue;
    if (!begins_sentence(word_next(*run, &at, &capital))) at = 0;
    return name_next(*run, &at, 1, run);
}

static void names_scan(const struct noting *noting, struct bytes text) {
    const struct mentions_known *known = &noting->known;
    struct bytes name;
    for (size_t at = 0; name_next(text, &at, 1, &name) > 0; at++) {
        const uint8_t *end = name.data + name.size;
        const size_t words = run_trim(&name, bytes_of(end, text.size - (size_t)(end - text.data)));
        const bool other =
            words > 1 ? !is_wanted(noting, name, words) : words == 1 && known->is_other && known->is_other(known->context, name);
        if (other && name.size <= NAME_BYTES) other_add(noting, name);
    }
}

/* --- the object --- */

static void prose_add(struct buf *out, struct bytes text) {
    if (text.size == 0 || references_is_id(text)) return;
    if (out->size > 0) buf_put_u8(out, '\n');
    buf_put(out, text);
}

void mentions_prose(struct buf *out, struct bytes words) {
    static const char *const keys[] = {"about",   "x_comity_about", "abstract",      "description",
                                       "content", "explanation",    "x_misp_comment"};
    struct jsonwalk_fault fault;
    struct jsontree tree;
    uint32_t root;
    out->failed |= jsontree_init(&tree) != OK;
    if (out->failed) return;
    if (jsontree_add(&tree, words, &root, &fault) == OK && jsontree_at(&tree, root)->kind == JSONTREE_OBJECT)
        for (size_t i = 0; i < countof(keys); i++) prose_add(out, jsontree_string(&tree, root, keys[i]));
    else if (pack_utf8_valid(words))
        prose_add(out, words);
    jsontree_free(&tree);
}

void mentions_of(struct mentions *out, const struct person_wanted *wanted, struct mentions_known known, const struct item *item,
                 struct bytes words) {
    const struct particular_match match = particular_match_of(wanted, item, words);
    struct noting noting = {wanted, out, person_record_type(item->type) && (match.own_name || !wanted->named), .known = known};
    struct inquiry inquiry;
    *out = (struct mentions){0};
    if (bytes_equal_text(item->type, INQUIRY_TYPE) && inquiry_read(&inquiry, item->text)) {
        prose_add(&out->text, inquiry.about_text);
        prose_add(&out->text, inquiry.text);
    } else {
        mentions_prose(&out->text, words);
    }
    out->text.failed |= !particulars_of_item(item, on_particular, &noting);
    if (out->text.failed || out->text.size == 0) return;
    names_scan(&noting, bytes_of_buf(&out->text));
    noting.number_end = out->text.data;
    identifier_scan(bytes_of_buf(&out->text), IDENTIFIERS_EVIDENT, on_identifier, &noting);
    if (out->text.size <= MENTIONS_TEXT_BYTES) return;
    out->text.size = MENTIONS_TEXT_BYTES;
    while (out->text.size > 0 && (out->text.data[out->text.size] & 0xc0) == 0x80) out->text.size--;
    buf_put_text(&out->text, "…");
}

static bool has_caseless_letter(struct bytes text) {
    ucs4_t letter;
    for (size_t at = 0; at < text.size;) {
        at += (size_t)u8_mbtouc(&letter, text.data + at, text.size - at);
        if (uc_is_general_category(letter, UC_OTHER_LETTER)) return true;
    }
    return false;
}

bool mentions_anybody(struct bytes json) {
    SCOPED struct buf prose = {0};
    struct bytes name;
    size_t at = 0;
    mentions_prose(&prose, json);
    const struct bytes text = bytes_of_buf(&prose);
    return prose.failed || (text.size > 0 && (name_next(text, &at, 2, &name) > 0 || has_caseless_letter(text)));
}

void mentions_free(struct mentions *mentions) {
    buf_free(&mentions->text);
    buf_free(&mentions->particulars.values);
    buf_free(&mentions->others.values);
}
