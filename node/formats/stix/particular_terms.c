#include "node/formats/stix/particular_terms.h"

#include "node/formats/stix/about.h"
#include "node/formats/stix/comparison_keys.h"
#include "node/formats/values/search_key.h"

#include <ctype.h>
#include <inttypes.h>
#include <stdio.h>

#define TERMS_MAX             2048 /* most index terms of one object; each name gives terms with each date of birth */
#define NAME_WITH_BIRTH_BYTES 160
#define MENTIONS_READ_MAX     16 /* of a name in one text, behind which a date of birth is looked for */

/* --- terms --- */

struct visiting {
    term_visit *visit;
    void *context;
    size_t count;
};

static void term_count(void *context, struct bytes term) {
    struct visiting *visiting = context;
    visiting->count++;
    visiting->visit(visiting->context, term);
}

static void terms_visit(void *context, const struct particular *particular) {
    struct visiting *visiting = context;
    char room[IDENTIFIER_TERM_BYTES];
    struct identifier dialled;
    struct name name;
    if (visiting->count >= TERMS_MAX) return;
    if (particular->kind == PARTICULAR_IDENTIFIER) {
        term_count(visiting, identifier_term(&particular->identifier, room));
        const struct bytes national = identifier_national_term(&particular->identifier, room);
        if (national.size > 0) term_count(visiting, national);
        if (identifier_dialled(&dialled, &particular->identifier)) term_count(visiting, identifier_national_term(&dialled, room));
    } else if (particular->kind == PARTICULAR_PERSON && particular->born % 10000 != 0 && name_read(&name, particular->name)) {
        term_persons(&name, particular->born, term_count, visiting);
    }
}

bool particular_terms(const struct item *item, term_visit *visit, void *context) {
    return particulars_of_item(item, terms_visit, &(struct visiting){visit, context, 0});
}

void particular_terms_of(const struct particular *particular, term_visit *visit, void *context) {
    terms_visit(&(struct visiting){visit, context, 0}, particular);
}

struct seeking {
    struct bytes term;
    struct buf *text;
    bool found;
};

static void term_compare(void *context, struct bytes term) {
    struct seeking *seeking = context;
    seeking->found |= bytes_equal(term, seeking->term);
}

static void particular_seek(void *context, const struct particular *particular) {
    struct seeking *seeking = context;
    if (seeking->found) return;
    particular_terms_of(particular, term_compare, seeking);
    if (seeking->found && seeking->text) particular_text(seeking->text, particular);
}

bool particular_terms_include(const struct item *item, struct bytes term, struct buf *text) {
    struct seeking seeking = {.term = term, .text = text};
    return term_kind_of(term) != TERM_NONE && particulars_of_item(item, particular_seek, &seeking) && seeking.found;
}

struct observable particular_span_term(uint64_t cursor, char room[static PARTICULAR_SPAN_BYTES]) {
    snprintf(room, PARTICULAR_SPAN_BYTES, "particulars:%" PRIu64, cursor / PARTICULAR_SPAN);
    return (struct observable){OBSERVABLE_TEXT, bytes_of_text(room)};
}

uint32_t particular_terms_version(void) { return COMPARISON_REVISION << 16 | SEARCH_KEY_REVISION; }

/* --- closeness --- */

static const struct {
    const char *name, *text;
} births[] = {
    [BIRTH_NOT_ASKED] = {"not-asked", ""},
    [BIRTH_DIFFERS] = {"differs", "ANOTHER date of birth"},
    [BIRTH_NOT_RECORDED] = {"not-recorded", "no date of birth is recorded"},
    [BIRTH_SAME_YEAR] = {"same-year", "only the year of birth is the same"},
    [BIRTH_SAME] = {"same", "the same date of birth"},
};

const char *particular_birth_name(enum particular_birth birth) { return births[birth].name; }
const char *particular_birth_text(enum particular_birth birth) { return births[birth].text; }

static enum particular_birth births_compare(uint32_t wanted, uint32_t recorded) {
    if (wanted == 0 || recorded == 0) return wanted == 0 ? BIRTH_NOT_ASKED : BIRTH_NOT_RECORDED;
    if (wanted / 10000 != recorded / 10000) return BIRTH_DIFFERS;
    return wanted == recorded && wanted % 10000 != 0 ? BIRTH_SAME : BIRTH_SAME_YEAR;
}

struct matching {
    const struct person_wanted *wanted;
    struct particular_match best;
};

static void person_compare(void *context, const struct particular *particular) {
    struct matching *matching = context;
    if (particular->kind != PARTICULAR_PERSON) return;
    const struct person_wanted *wanted = matching->wanted;
    const enum person_closeness spelled = person_find(wanted, particular->name, bytes_of_text("identity")).closeness;
    const enum person_closeness keyed =
        spelled < PERSON_CONSONANTS ? person_keys_meet(wanted, particular->name, particular->born) : spelled;
    const enum person_closeness closeness = keyed > spelled ? keyed : spelled;
    const enum particular_birth birth = births_compare(wanted->keyed_born, particular->born);
    if (closeness == PERSON_ABSENT) return;
    if (closeness > matching->best.closeness) matching->best.closeness = closeness;
    if (birth > matching->best.birth) matching->best.birth = birth;
    matching->best.own_name = true;
}

bool particular_persons(const struct item *item, particular_visit *visit, void *context) {
    uint8_t room[ITEM_VALUE_BYTES_MAX];
    const struct bytes about = about_text(item, room);
    if (about.size > 0) (void)!particulars_of_text(about, visit, context); /* it may be any text */
    return particulars_of_item(item, visit, context);
}

/* Is the wanted date written right behind the name, as in "Anna Example (born 4 March 1980)"? Another date says nothing, for it may
   be that of a meeting. */
static bool birth_follows(const struct person_wanted *wanted, struct bytes text) {
    struct bytes words;
    struct name name;
    uint32_t born;
    for (size_t size = 1; size <= text.size && size <= NAME_WITH_BIRTH_BYTES; size++) {
        if (!isdigit(text.data[size - 1]) || (size < text.size && isdigit(text.data[size]))) continue;
        if (name_split_birth(bytes_of(text.data, size), &words, &born) && born == wanted->born)
            return name_read(&name, words) && name.count <= wanted->name_words;
    }
    return false;
}

static enum particular_birth birth_in_prose(const struct person_wanted *wanted, struct bytes text, struct person_match found) {
    for (size_t i = 0; i < MENTIONS_READ_MAX && found.closeness == PERSON_SAME_WORDS && found.at; i++) {
        const struct bytes rest = bytes_of(found.at, text.size - (size_t)(found.at - text.data));
        if (birth_follows(wanted, rest)) return births_compare(wanted->born, wanted->born);
        const uint8_t *next = memchr(rest.data, ' ', rest.size);
        if (!next) break;
        found = person_find(wanted, bytes_of(next, rest.size - (size_t)(next - rest.data)), bytes_of(NULL, 0));
    }
    return BIRTH_NOT_RECORDED;
}

struct particular_match particular_match_of(const struct person_wanted *wanted, const struct item *item, struct bytes words) {
    const struct person_match found = person_find(wanted, words, item->type);
    const enum person_closeness in_text = found.closeness;
    struct matching matching = {.wanted = wanted};
    /* For a name alone, the item's persons are parsed only if its text matches, or if it is an identity, which may have the parts
       of the name in separate properties. */
    const bool read = wanted->named && (in_text != PERSON_ABSENT || bytes_equal_text(item->type, "identity"));
    const bool whole = wanted->key_count > 0 ? particular_persons(item, person_compare, &matching)
                                             : !read || particulars_of_item(item, person_compare, &matching);
    if (!whole) matching.best = (struct particular_match){0};
    struct particular_match match = matching.best;
    if (match.closeness == PERSON_SAME_WORDS && match.birth == BIRTH_SAME) match.closeness = PERSON_EXACT;
    if (in_text > match.closeness) match.closeness = in_text;
    if (wanted->born == 0 || match.own_name) return match;
    match.birth = birth_in_prose(wanted, words, found);
    if (match.closeness == PERSON_SAME_WORDS && match.birth == BIRTH_SAME) match.closeness = PERSON_EXACT;
    return match;
}
