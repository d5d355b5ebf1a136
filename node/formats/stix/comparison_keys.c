#include "node/formats/stix/comparison_keys.h"

#include "node/formats/text/term.h"
#include "node/formats/values/observable.h"
#include "node/formats/values/search_key.h"

#include <assert.h>
#include <stdio.h>

static_assert(COMPARISON_KEYS_MAX == 2 * NAME_KEYS_MAX, "each key of a name comes in two grades");

const char *comparison_kind_name(enum comparison_kind kind) {
    static const char *const names[COMPARISON_KIND_COUNT] = {NULL,       "person", "phone",  "iban", "wallet",  "vehicle",
                                                             "document", "email",  "domain", "url",  "address", "hash"};
    return (unsigned)kind < COMPARISON_KIND_COUNT ? names[kind] : NULL;
}

const char *comparison_grade_name(enum comparison_grade grade) {
    return grade == COMPARISON_SAME_VALUE ? "same-value" : grade == COMPARISON_NAME_AND_DATE ? "name-and-date" : "name-and-year";
}

struct naming {
    comparison_visit *visit;
    void *context;
    enum comparison_grade grade;
};

static void on_person_term(void *context, struct bytes term) {
    const struct naming *naming = context;
    char key[NAME_KEY_BYTES + 32];
    snprintf(key, sizeof key, "%d/%.*s", COMPARISON_VERSION, (int)term.size, (const char *)term.data);
    naming->visit(naming->context, &(struct comparison_key){COMPARISON_PERSON, naming->grade, bytes_of_text(key)});
}

static const char *person_keys(const struct particular *person, comparison_visit *visit, void *context) {
    struct name name;
    const bool dated = person->born % 10000 != 0;
    if (!name_read(&name, person->name)) return "the name has digits or signs that no name has";
    if (person->born == 0) return "a name alone meets too many people: add the date of birth, or at least the year";
    if (!dated && name.count == 1) return "a name of one word needs the full date of birth";
    if (dated) term_persons(&name, person->born, on_person_term, &(struct naming){visit, context, COMPARISON_NAME_AND_DATE});
    if (name.count > 1)
        term_persons(&name, person->born / 10000, on_person_term, &(struct naming){visit, context, COMPARISON_NAME_AND_YEAR});
    return NULL;
}

static enum comparison_kind kind_of(const struct particular *particular) {
    static const enum comparison_kind identifiers[IDENTIFIER_KIND_COUNT] = {
        [IDENTIFIER_PHONE] = COMPARISON_PHONE,   [IDENTIFIER_IBAN] = COMPARISON_IBAN,
        [IDENTIFIER_WALLET] = COMPARISON_WALLET, [IDENTIFIER_PLATE] = COMPARISON_VEHICLE,
        [IDENTIFIER_VIN] = COMPARISON_VEHICLE,   [IDENTIFIER_DOCUMENT] = COMPARISON_DOCUMENT};
    if (particular->kind == PARTICULAR_IDENTIFIER) return identifiers[particular->identifier.kind];
    switch (particular->observable.kind) {
    case OBSERVABLE_IPV4:
    case OBSERVABLE_IPV6: return COMPARISON_ADDRESS;
    case OBSERVABLE_DOMAIN: return COMPARISON_DOMAIN;
    case OBSERVABLE_URL: return COMPARISON_URL;
    case OBSERVABLE_EMAIL: return COMPARISON_EMAIL;
    default: return COMPARISON_HASH;
    }
}

/* Partners of older versions index values in an older form, so the value is renewed first. */
static void observable_put(struct buf *key, struct observable value) {
    uint8_t room[ITEM_VALUE_BYTES_MAX];
    struct arena arena = {0};
    key->failed |= observable_renew(&value, &arena) != OK;
    buf_put_format(key, "%s:", observable_kind_name(value.kind));
    observable_text(key, search_key_of(value, room));
    arena_free(&arena);
}

const char *comparison_keys(const struct particular *particular, comparison_visit *visit, void *context) {
    struct buf key = {0};
    if (particular->kind == PARTICULAR_PERSON) return person_keys(particular, visit, context);
    if (particular->kind == PARTICULAR_IDENTIFIER && identifier_national(&particular->identifier))
        return "the telephone number has no country code: write it as +43 ...";
    buf_put_format(&key, "%d/", COMPARISON_VERSION);
    if (particular->kind == PARTICULAR_IDENTIFIER)
        particular_text(&key, particular);
    else
        observable_put(&key, particular->observable);
    const bool failed = key.failed;
    if (!failed) visit(context, &(struct comparison_key){kind_of(particular), COMPARISON_SAME_VALUE, bytes_of_buf(&key)});
    buf_free(&key);
    return failed ? "out of memory" : NULL;
}
