/* Reports the quarantine entries that wait for a decision as open matters. An entry may hold objects of several labels and groups,
   and each reader is told only of those that it may see. */
#include "node/engine/holdings/blocking/quarantine.h"
#include "node/control/matter.h"
#include "node/engine/holdings/blocking/quarantine_census.h"
#include "node/engine/holdings/objects/walk.h"
#include "node/engine/base/policy/secrecy_of.h"
#include "node/engine/holdings/objects/object.h"
#include "node/engine/holdings/recall/recalls.h"
#include "node/engine/base/runtime/runtime.h"

#include <stdio.h>
#include <string.h>

/* --- counting an entry's objects by their secrecy --- */

static void census_add(struct engine *engine, struct quarantine_entry *entry, const struct object_view *view) {
    struct quarantine_census *census = &entry->census;
    const struct quarantine_object object = {&view->head, view->author, view->cursor, &view->item};
    const bool held = quarantine_entry_holds(engine, entry, &object);
    /* An object that has a second source may lose it by a recall, and a release then covers it too. */
    const bool covered = entry->reason == QUARANTINE_SOURCES && view->item.observable_count > 0 &&
                         memcmp(view->author, entry->agency_id, AGENCY_ID_BYTES) == 0;
    if (!held && !covered) return;
    const struct secrecy source = object_secrecy(engine, view);
    size_t at = 0;
    while (at < census->count && !secrecy_equal(&census->parts[at].source, &source)) at++;
    if (at == QUARANTINE_PARTS_MAX) {
        secrecy_join(&census->parts[--at].source, source);
    } else if (at == census->count) {
        census->parts[census->count++] = (struct quarantine_part){source, 0};
    }
    census->parts[at].objects += held;
}

/* Counts from census.at on. The count stops in front of damage, and so stays "at least". */
static void objects_count(struct engine *engine, struct quarantine_entry *entry, size_t *budget) {
    struct quarantine_census *census = &entry->census;
    struct walk walk = {
        .engine = engine, .depth = WALK_OBJECTS, .after = census->at > 0 ? census->at - 1 : 0, .before = entry->last + 1};
    struct object_view view;
    if (entry->kind != 0) {
        walk.after = walk.before = census->count = 0;
        walk_find(&walk, (struct observable){entry->kind, bytes_of(entry->value, entry->value_bytes)});
    } else if ((walk.items_max = *budget) == 0) {
        return;
    }
    while (walk_next(&walk, &view)) census_add(engine, entry, &view);
    walk_leave(&walk);
    if (walk.done || entry->kind == 0) census->at = walk.done ? entry->last + 1 : walk.after + 1;
    if (entry->kind == 0) *budget -= walk.looked < *budget ? walk.looked : *budget;
}

static void census_go_on(struct engine *engine, struct quarantine_entry *entry, size_t *budget) {
    struct quarantine_census *census = &entry->census;
    /* do not count the quarantine entry's objects while a removal of objects is being written: the pages still hold objects that
       were already subtracted from the entry */
    if (recalls_of(engine)->writing) return;
    if (census->from != entry->first || census->facts != engine->facts_changes)
        *census = (struct quarantine_census){.from = entry->first, .at = entry->first, .facts = engine->facts_changes};
    if (census->at > entry->last || entry->last >= store_cursor_end(engine->store)) return;
    objects_count(engine, entry, budget);
}

struct quarantine_seen quarantine_seen_by(struct engine *engine, struct quarantine_entry *entry, const struct principal *principal,
                                          size_t *budget) {
    const struct quarantine_census *census = &entry->census;
    if (principal->role == BY_LOGIN) return (struct quarantine_seen){entry->objects, false, true};
    census_go_on(engine, entry, budget);
    struct quarantine_seen seen = {.counted = census->at > entry->last};
    for (size_t i = 0; i < census->count; i++) {
        const bool shown = secrecy_shown(engine, principal, &census->parts[i].source);
        seen.objects += shown ? census->parts[i].objects : 0;
        seen.hidden |= !shown;
    }
    return seen;
}

/* --- matters --- */

/* Whoever is told of the entry may see an object with its value. */
static void value_say(struct matter *matter, const struct quarantine_entry *entry, const char *author) {
    char value[QUARANTINE_VALUE_BYTES_MAX + 1];
    quarantine_value_text(value, sizeof value, entry);
    const char *shown = value[0] ? value : "a value";
    if (entry->reason == QUARANTINE_PROFILE)
        matter_cause(matter, "held.profile",
                     "%s published %.150s, which has hosts of this agency's profile or constituents: it is quarantined from "
                     "blocking exports",
                     author, shown);
    else if (entry->reason == QUARANTINE_WIDE)
        matter_cause(matter, "held.wide", "%s published %.150s, a very wide network: it is quarantined from blocking exports",
                     author, shown);
    else
        matter_cause(matter, "held.flagged",
                     "the list %s flags %.150s, which %s published: it is quarantined from blocking exports", entry->list, shown,
                     author);
}

static void entry_tell(struct engine *engine, const struct matter_visitor *visitor, const struct quarantine_entry *entry) {
    const struct quarantine_census *census = &entry->census;
    const char *name = engine_agency_name(engine, entry->agency_id);
    const bool sees_all = matter_sees(visitor, secrecy_unknown()), counted = census->at > entry->last;
    struct matter matter = {.since_ms = entry->since_ms};
    char count[32], why[QUARANTINE_WHY_BYTES];
    uint64_t objects = 0;
    for (size_t i = 0; i < census->count; i++)
        objects += matter_count(visitor, &matter, census->parts[i].source, census->parts[i].objects);
    if (sees_all && !counted) secrecy_join(&matter.source, secrecy_unknown());
    if (!sees_all && objects == 0) return;
    const bool exact = sees_all || counted;
    if (sees_all) objects = entry->objects;
    snprintf(count, sizeof count, "%s%llu", exact ? "" : "at least ", (unsigned long long)objects);
    if (entry->reason == QUARANTINE_JUMP)
        snprintf(why, sizeof why, "%s published far more than ever before", name);
    else if (entry->reason == QUARANTINE_ERRORS && sees_all)
        /* Give the details of the false reports only to readers who may see everything, because the details come from objects of
           all labels. */
        quarantine_errors_why(engine, why, sizeof why, entry);
    else
        snprintf(why, sizeof why, "many reports that %s published are known to be false", name);
    if (quarantine_by_value(entry->reason)) {
        value_say(&matter, entry, name);
    } else if (entry->reason == QUARANTINE_SUSPENDED) {
        matter_cause(&matter, "held.suspended",
                     "%s published indicators while it was suspended: they are quarantined from blocking exports", name);
    } else {
        matter_cause(&matter,
                     entry->reason == QUARANTINE_JUMP ? (exact ? "held.jump" : "held.jump.least")
                                                      : (exact ? "held.errors" : "held.errors.least"),
                     "%s: %s objects are quarantined from blocking exports", why, count);
        matter_value(&matter, "%s", name);
        matter_value(&matter, "%llu", (unsigned long long)objects);
    }
    memcpy(matter.agency_id, entry->agency_id, AGENCY_ID_BYTES);
    matter_id(&matter, MATTER_HELD, "%u", (unsigned)entry->number);
    matter_command(&matter, "comity held release %u", (unsigned)entry->number);
    char number[12];
    snprintf(number, sizeof number, "%u", (unsigned)entry->number);
    matter_subject(&matter, ABOUT_HELD, bytes_of_text(number), CAN(RELEASE) | CAN(REFUSE));
    visitor->visit(visitor->context, &matter);
}

void quarantine_matters(struct engine *engine, const struct matter_visitor *visitor) {
    const struct quarantine *all = quarantine_of(engine);
    size_t budget = QUARANTINE_CENSUS_ITEMS;
    for (size_t i = 0; i < all->count; i++)
        for (size_t j = 0; j < all->sources[i]->count; j++) {
            struct quarantine_entry *entry = &all->sources[i]->entries[j];
            /* Report no matter for objects with too few sources (min_sources): they wait for another agency to report their values,
               not for a person. */
            if (entry->state != QUARANTINE_WAITS || entry->reason == QUARANTINE_SOURCES) continue;
            census_go_on(engine, entry, &budget);
            entry_tell(engine, visitor, entry);
        }
}
