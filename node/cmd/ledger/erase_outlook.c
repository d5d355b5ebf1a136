#include "node/cmd/ledger/erase_outlook.h"

#include "node/base/log.h"
#include "node/formats/stix/particular_terms.h"

#define BIRTHS_MAX  8  /* of one record: an alias may have a date of its own */
#define PERSONS_MAX 20 /* that are listed */

/* The wanted name in one record. */
struct namesake {
    const struct person_wanted *wanted;
    uint32_t births[BIRTHS_MAX];
    size_t count;
    char text[256]; /* the name with the first date, as the command takes it */
    const struct subject_object *held;
};

bool erase_outlook_takes(const struct subject_object *held, bool similar) {
    if (held->kept || held->unread || held->stays) return false;
    return held->named || (similar && !held->at[0] && !held->by_content && !finding_only_linked(held));
}

static void birth_take(void *context, const struct particular *particular) {
    struct namesake *namesake = context;
    SCOPED struct buf text = {0};
    if (particular->kind != PARTICULAR_PERSON || particular->born == 0 || namesake->count == BIRTHS_MAX) return;
    if (person_find(namesake->wanted, particular->name, bytes_of_text("identity")).closeness == PERSON_ABSENT) return;
    namesake->births[namesake->count++] = particular->born;
    if (namesake->count > 1) return;
    particular_text(&text, particular);
    log_escape(namesake->text, sizeof namesake->text, bytes_of_buf(&text));
}

/* A year alone fits each day of that year. */
static bool births_fit(uint32_t one, uint32_t other) {
    return one == other || (one / 10000 == other / 10000 && (one % 10000 == 0 || other % 10000 == 0));
}

static bool may_be_one(const struct namesake *one, const struct namesake *other) {
    for (size_t i = 0; i < one->count; i++)
        for (size_t k = 0; k < other->count; k++)
            if (births_fit(one->births[i], other->births[k])) return true;
    return false;
}

/* Two versions of one object are one person. A full date takes the place of a year, which would stand for two persons of that
   year. */
static void person_add(struct namesake persons[static PERSONS_MAX], size_t *count, const struct namesake *found) {
    for (struct namesake *known = persons; known < persons + *count; known++) {
        if (!may_be_one(known, found) && !(known->held && finding_same_thing(known->held, found->held))) continue;
        if (known->births[0] % 10000 == 0) *known = *found;
        return;
    }
    if (*count < PERSONS_MAX) persons[(*count)++] = *found;
}

/* Does the erasure also take a later version? This one may then have the date that was corrected. */
static bool is_replaced(const struct findings *findings, const struct subject_object *held, uint64_t modified_ms, bool similar) {
    for (const struct subject_object *other = findings->held; other < findings->held + findings->count; other++) {
        struct item item;
        bool passed_on;
        if (other->thing == held->thing && erase_outlook_takes(other, similar) && finding_same_thing(held, other) &&
            finding_object(other, &item, &passed_on) && item.modified_ms > modified_ms)
            return true;
    }
    return false;
}

static enum outcome persons_refuse(const struct subject *subject, const struct namesake *persons, size_t count) {
    SCOPED struct buf list = {0};
    for (const struct namesake *person = persons; person < persons + count; person++) {
        const struct subject_object *held = person->held;
        buf_put_format(&list, "\n  %s", person->text);
        if (held)
            buf_put_format(&list, ": %s%s", held->own_record ? "an own record" : "from ", held->own_record ? "" : held->author);
    }
    return command_fail(subject->invocation, OUTCOME_REFUSED,
                        "the name fits several persons, and nothing was erased. Give it with the date of birth of one%s:%.*s",
                        command_has(subject->invocation, "similar") ? ", and without --similar" : "", (int)list.size,
                        list.size > 0 ? (const char *)list.data : "");
}

enum outcome erase_outlook_one_person(const struct subject *subject, bool similar) {
    const struct findings *findings = &subject->data;
    const struct person_wanted *wanted = &findings->meanings.wanted;
    struct namesake persons[PERSONS_MAX] = {{.births = {wanted->born}, .count = 1}};
    size_t count = wanted->born != 0;
    log_escape(persons[0].text, sizeof persons[0].text, findings->value);
    for (const struct subject_object *held = findings->held; held < findings->held + findings->count; held++) {
        struct namesake found = {.wanted = wanted, .held = held};
        struct item item;
        bool passed_on;
        /* An earlier text may have the date that was corrected. */
        if (!erase_outlook_takes(held, similar) || held->earlier || !finding_object(held, &item, &passed_on)) continue;
        if (!particular_persons(&item, birth_take, &found))
            return command_fail(subject->invocation, OUTCOME_INTERNAL, "%s", err_text(ERR_MEMORY));
        if (found.count > 0 && !is_replaced(findings, held, item.modified_ms, similar)) person_add(persons, &count, &found);
    }
    return count > 1 ? persons_refuse(subject, persons, count) : OUTCOME_SUCCESS;
}
