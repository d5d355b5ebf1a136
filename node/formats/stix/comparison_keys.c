#include "node/formats/stix/comparison_keys.h"

#include "node/formats/text/term.h"
#include "node/formats/values/observable.h"
#include "node/formats/values/search_key.h"

#include <stdio.h>

static_assert(COMPARISON_KEYS_MAX == 2 * NAME_KEYS_MAX + 1, "each key of a name comes in two grades, and one is as written");

const char *comparison_kind_name(enum comparison_kind kind) {
#define NAME(kind, number, name, ...) [kind] = (name),
    static const char *const names[COMPARISON_KIND_COUNT] = {COMPARISON_KINDS(NAME)};
#undef NAME
    return (unsigned)kind < COMPARISON_KIND_COUNT ? names[kind] : NULL;
}

const char *comparison_grade_name(enum comparison_grade grade) {
    static const char *const names[] = {"same-value", "name-and-date", "name-and-year", "no-country"};
    return names[grade];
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

static const char *person_gap(struct name *out, const struct particular *person) {
    if (!name_read(out, person->name)) return "the name has digits or signs that no name has";
    if (person->born == 0) return "a name alone meets too many people: add the date of birth, or at least the year";
    return person->born % 10000 == 0 && out->count == 1 ? "a name of one word needs the full date of birth" : NULL;
}

static const char *person_keys(const struct particular *person, comparison_visit *visit, void *context) {
    struct name name;
    char written[NAME_WRITTEN_BYTES], key[NAME_WRITTEN_BYTES + 32];
    const bool dated = person->born % 10000 != 0;
    const char *gap = person_gap(&name, person);
    if (gap) return gap;
    name_written(written, &name);
    snprintf(key, sizeof key, "%d/written:%s:%u", COMPARISON_VERSION, written, dated ? person->born : person->born / 10000);
    visit(context, &(struct comparison_key){COMPARISON_PERSON, dated ? COMPARISON_NAME_AND_DATE : COMPARISON_NAME_AND_YEAR,
                                            bytes_of_text(key)});
    if (dated) term_persons(&name, person->born, on_person_term, &(struct naming){visit, context, COMPARISON_NAME_AND_DATE});
    if (name.count > 1)
        term_persons(&name, person->born / 10000, on_person_term, &(struct naming){visit, context, COMPARISON_NAME_AND_YEAR});
    return NULL;
}

static bool national(const struct particular *particular) {
    return particular->kind == PARTICULAR_IDENTIFIER && identifier_national(&particular->identifier);
}

const char *comparison_gap(const struct particular *particular, const struct country *home) {
    struct identifier numbers[IDENTIFIER_COMPLETIONS_MAX];
    struct name name;
    if (particular->kind == PARTICULAR_PERSON) return person_gap(&name, particular);
    if (!national(particular)) return NULL;
    if (!home) return "the telephone number has no country code: write it as +43 ..., or give the policy `own: {nation: AT}`";
    return identifier_complete(numbers, &particular->identifier, home) > 0
               ? NULL
               : "the telephone number is too long: write it as +43 ...";
}

/* They are the keys of the numbers with the country, so a list does not show how a number was written. */
static const char *national_keys(const struct particular *particular, const struct country *home, comparison_visit *visit,
                                 void *context) {
    struct identifier numbers[IDENTIFIER_COMPLETIONS_MAX];
    char key[IDENTIFIER_TERM_BYTES + 16], room[IDENTIFIER_TERM_BYTES];
    const size_t count = home ? identifier_complete(numbers, &particular->identifier, home) : 0;
    for (size_t i = 0; i < count; i++) {
        (void)identifier_term(&numbers[i], room);
        snprintf(key, sizeof key, "%d/%s", COMPARISON_VERSION, room);
        visit(context, &(struct comparison_key){COMPARISON_PHONE, COMPARISON_NO_COUNTRY, bytes_of_text(key)});
    }
    return comparison_gap(particular, home);
}

static enum comparison_kind kind_of(const struct particular *particular) {
    if (particular->kind == PARTICULAR_IDENTIFIER) return person_fields[particular->identifier.kind].compared;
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
    observable_text(key, search_key_for_hits(value, room));
    arena_free(&arena);
}

const char *comparison_keys(const struct particular *particular, const struct country *home, comparison_visit *visit,
                            void *context) {
    SCOPED struct buf key = {0};
    if (particular->kind == PARTICULAR_PERSON) return person_keys(particular, visit, context);
    if (national(particular)) return national_keys(particular, home, visit, context);
    buf_put_format(&key, "%d/", COMPARISON_VERSION);
    if (particular->kind == PARTICULAR_IDENTIFIER)
        particular_text(&key, particular);
    else
        observable_put(&key, particular->observable);
    const bool failed = key.failed;
    if (!failed) visit(context, &(struct comparison_key){kind_of(particular), COMPARISON_SAME_VALUE, bytes_of_buf(&key)});
    return failed ? "out of memory" : NULL;
}
