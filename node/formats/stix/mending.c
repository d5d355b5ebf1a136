#define _GNU_SOURCE /* memmem */
#include "node/formats/stix/mending.h"

#include "node/formats/json/json_out.h"
#include "node/formats/stix/particulars.h"
#include "node/formats/text/date.h"
#include "node/formats/text/identifier_scan.h"
#include "node/formats/text/person.h"
#include "node/formats/values/observable.h"

#include <ctype.h>
#include <stdio.h>
#include <strings.h>

#define DATE_BYTES 24 /* of the longest date that is looked for */

/* One wrong or right datum. */
struct datum {
    unsigned class; /* data of one class can replace each other */
    uint32_t born;
    struct identifier identifier;
    char text[ITEM_VALUE_BYTES_MAX + 1]; /* a name, or a value in its normal form */
};
enum { CLASS_PERSON = 1, CLASS_OBSERVABLE, CLASS_IDENTIFIER };

static void datum_take(void *out, const struct particular *particular) {
    struct datum *datum = out;
    SCOPED struct buf text = {0};
    if (particular->kind == PARTICULAR_PERSON) {
        *datum = (struct datum){.class = CLASS_PERSON, .born = particular->born};
        buf_put(&text, particular->name);
    } else if (particular->kind == PARTICULAR_IDENTIFIER) {
        *datum = (struct datum){.class = CLASS_IDENTIFIER + particular->identifier.kind, .identifier = particular->identifier};
        buf_put_text(&text, particular->identifier.value);
    } else {
        *datum = (struct datum){.class = CLASS_OBSERVABLE};
        observable_text(&text, particular->observable);
    }
    (void)snprintf(datum->text, sizeof datum->text, "%.*s", (int)text.size, text.size > 0 ? (const char *)text.data : "");
}

static bool datum_read(struct datum *out, struct bytes text) {
    *out = (struct datum){0};
    return text.size > 0 && !particulars_of_text(text, datum_take, out) && out->text[0];
}

const char *mending_fault(const struct mending *mending) {
    struct datum wrong, right;
    if (!datum_read(&wrong, mending->wrong) || (mending->right.size > 0 && !datum_read(&right, mending->right)))
        return "give a name with its date of birth, or a value such as '+43 660 555 0123' or document:X5550102";
    if (mending->right.size == 0) return NULL;
    if (wrong.class != right.class) return "the wrong and the right data are of different kinds";
    return wrong.born == right.born && strcmp(wrong.text, right.text) == 0 ? "the wrong and the right data are the same" : NULL;
}

/* --- what a correction changes --- */

static bool listed(struct bytes list, struct bytes text) {
    for (struct cursor in = cursor_of(list); in.left > 0 && !in.failed;)
        if (bytes_equal(cursor_take(&in, cursor_u16(&in)), text)) return true;
    return false;
}

static void list_add(void *context, const struct particular *particular) {
    struct buf *list = context, text = {0};
    particular_text(&text, particular);
    if (!listed(bytes_of_buf(list), bytes_of_buf(&text))) {
        buf_put_u16(list, (uint16_t)text.size);
        buf_put(list, bytes_of_buf(&text));
    }
    list->failed |= text.failed;
    buf_free(&text);
}

/* Finds the new datum that takes the place of a lost one: the one with its name, or else the only one of its class. False: the
   lost datum was not wrong, but only less exact. */
static bool right_find(struct mending *mending, struct bytes before, struct bytes after) {
    struct datum wrong, other;
    size_t count = 0;
    if (!datum_read(&wrong, mending->wrong)) return false;
    for (struct cursor in = cursor_of(after); in.left > 0 && !in.failed;) {
        const struct bytes text = cursor_take(&in, cursor_u16(&in));
        if (listed(before, text) || !datum_read(&other, text) || other.class != wrong.class) continue;
        mending->right = text;
        if (wrong.class == CLASS_PERSON && strcmp(wrong.text, other.text) == 0)
            return wrong.born != 0 && wrong.born != other.born / 10000 * 10000;
        count++;
    }
    if (count != 1) mending->right = bytes_of(NULL, 0);
    return true;
}

bool mendings_of(const struct item *before, const struct item *after, mending_visit *visit, void *context) {
    struct buf lists[2] = {0};
    if (!person_record_type(before->type)) return true;
    const bool good = particulars_of_item(before, list_add, &lists[0]) && particulars_of_item(after, list_add, &lists[1]) &&
                      !lists[0].failed && !lists[1].failed;
    for (struct cursor in = cursor_of(bytes_of_buf(&lists[0])); good && in.left > 0 && !in.failed;) {
        struct mending mending = {.wrong = cursor_take(&in, cursor_u16(&in))};
        if (!listed(bytes_of_buf(&lists[1]), mending.wrong) &&
            right_find(&mending, bytes_of_buf(&lists[0]), bytes_of_buf(&lists[1])))
            visit(context, &mending);
    }
    buf_free(&lists[0]);
    buf_free(&lists[1]);
    return good;
}

/* --- where a text has a datum; each function gives the first place, or an empty view --- */

static bool word_byte(uint8_t byte) { return byte >= 0x80 || isalnum(byte); }

static bool word_begins(struct bytes text, size_t at) {
    return at == 0 || !word_byte(text.data[at - 1]) || (at > 1 && text.data[at - 2] == '\\');
}

static bool word_ends(struct bytes text, size_t end) { return end == text.size || !word_byte(text.data[end]); }

static struct bytes words_place(struct bytes text, const char *words) {
    const size_t size = strlen(words);
    for (size_t at = 0; at + size <= text.size; at++)
        if (strncasecmp((const char *)text.data + at, words, size) == 0 && word_begins(text, at) && word_ends(text, at + size))
            return bytes_of(text.data + at, size);
    return bytes_of(NULL, 0);
}

static bool date_is(struct bytes text, uint32_t born) {
    uint32_t read;
    return (date_birth(&read, text, DATE_DAY_FIRST) == DATE_GOOD && read == born) ||
           (date_birth(&read, text, DATE_MONTH_FIRST) == DATE_GOOD && read == born);
}

/* The shortest stretch of words around each mention of the year is tried first. */
static struct bytes date_place(struct bytes text, uint32_t born) {
    char year[12];
    (void)snprintf(year, sizeof year, "%04u", born / 10000);
    for (const uint8_t *at = text.data; at && (at = memmem(at, text.size - (size_t)(at - text.data), year, 4)); at++) {
        const size_t middle = (size_t)(at - text.data);
        for (size_t size = 4; size <= DATE_BYTES; size++)
            for (size_t start = middle + 4 > size ? middle + 4 - size : 0; start <= middle && start + size <= text.size; start++) {
                const struct bytes place = bytes_of(text.data + start, size);
                if (word_begins(text, start) && word_ends(text, start + size) && date_is(place, born)) return place;
            }
    }
    return bytes_of(NULL, 0);
}

struct placing {
    const struct identifier *wanted;
    struct bytes place;
};

static void identifier_note(void *context, const struct identifier_found *found) {
    struct placing *placing = context;
    if (placing->place.size == 0 && !found->cut && strcmp(found->identifier.value, placing->wanted->value) == 0)
        placing->place = found->text;
}

static struct bytes datum_place(struct bytes text, const struct datum *datum) {
    struct placing placing = {.wanted = &datum->identifier};
    if (datum->class > CLASS_IDENTIFIER) identifier_scan(text, IDENTIFIER_BIT(datum->identifier.kind), identifier_note, &placing);
    return placing.place.size > 0 ? placing.place : words_place(text, datum->text);
}

/* --- mending --- */

static bool name_stays(const struct datum *wrong, const struct datum *right) { return strcmp(wrong->text, right->text) == 0; }

bool mending_needed(const struct mending *mending, struct bytes text) {
    struct person_wanted wanted;
    struct datum wrong, right;
    if (!datum_read(&wrong, mending->wrong)) return false;
    (void)datum_read(&right, mending->right);
    if (wrong.class != CLASS_PERSON) return datum_place(text, &wrong).size > 0;
    const bool renamed = right.text[0] ? !name_stays(&wrong, &right) : wrong.born == 0;
    const bool named_right = renamed && right.text[0] && words_place(bytes_of_text(right.text), wrong.text).size > 0 &&
                             words_place(text, right.text).size > 0;
    if (renamed && !named_right && words_place(text, wrong.text).size > 0) return true;
    if (wrong.born == 0 || wrong.born == right.born) return false;
    person_wanted_of(&wanted, bytes_of_text(wrong.text));
    return person_find(&wanted, text, bytes_of_text("identity")).closeness > PERSON_SCATTERED &&
           date_place(text, wrong.born).size > 0;
}

/* Replaces each place of the wrong datum, or of its date alone. */
static void replace(struct buf *text, const struct datum *wrong, bool date, const char *right) {
    struct buf out = {0}, quoted = {0};
    struct json_out json = json_out_of(&quoted);
    struct bytes rest = bytes_of_buf(text), place;
    json_out_text(&json, right);
    while (!quoted.failed && (place = date ? date_place(rest, wrong->born) : datum_place(rest, wrong)).size > 0) {
        const size_t before = (size_t)(place.data - rest.data);
        buf_put(&out, bytes_of(rest.data, before));
        buf_put(&out, bytes_of(quoted.data + 1, quoted.size - 2));
        rest = bytes_of(place.data + place.size, rest.size - before - place.size);
    }
    buf_put(&out, rest);
    out.failed |= text->failed || quoted.failed;
    buf_free(&quoted);
    buf_free(text);
    *text = out;
}

bool mending_apply(struct buf *out, const struct mending *mending, struct bytes text) {
    struct datum wrong, right;
    SCOPED struct buf mended = {0};
    char date[DATE_BIRTH_BYTES];
    if (!datum_read(&wrong, mending->wrong) || !datum_read(&right, mending->right)) return false;
    buf_put(&mended, text);
    if (!name_stays(&wrong, &right)) replace(&mended, &wrong, false, right.text);
    /* A year alone stands in too many places, such as in the object's own times. */
    if (wrong.born != right.born && wrong.born % 10000 != 0 && right.born != 0)
        replace(&mended, &wrong, true, date_birth_text(date, right.born));
    const bool good = !mended.failed && !mending_needed(mending, bytes_of_buf(&mended));
    if (good) buf_put(out, bytes_of_buf(&mended));
    return good && !out->failed;
}
