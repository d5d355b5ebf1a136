/* Quarantines a source when others know many of its reports to be false. One quarantine entry then holds back everything that the
   source publishes. */
#include "node/engine/holdings/blocking/quarantine.h"
#include "node/engine/base/runtime/runtime.h"

#include <stdio.h>
#include <string.h>

static const struct quarantine_source *source_find(const struct engine *engine, const uint8_t *agency_id) {
    for (size_t i = 0; i < quarantine_of(engine)->count; i++)
        if (memcmp(quarantine_of(engine)->sources[i]->agency_id, agency_id, AGENCY_ID_BYTES) == 0)
            return quarantine_of(engine)->sources[i];
    return NULL;
}

void quarantine_errors_begin(struct engine *engine) {
    for (size_t i = 0; i < quarantine_of(engine)->count; i++) quarantine_of(engine)->sources[i]->arrived = 0;
}

uint64_t quarantine_errors_decided(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    const struct quarantine_source *source = source_find(engine, agency_id);
    uint64_t decided = 0;
    for (size_t i = 0; source && i < source->count; i++) {
        const struct quarantine_entry *entry = &source->entries[i];
        if (entry->reason != QUARANTINE_ERRORS) continue;
        if (entry->state == QUARANTINE_WAITS || entry->state == QUARANTINE_ALWAYS) return UINT64_MAX;
        if (entry->last > decided) decided = entry->last;
    }
    return source && source->count >= QUARANTINE_ENTRIES_MAX ? UINT64_MAX : decided;
}

void quarantine_errors_why(const struct engine *engine, char *out, size_t size, const struct quarantine_entry *entry) {
    size_t agencies = entry->value_bytes / AGENCY_ID_BYTES, at;
    at = (size_t)snprintf(out, size, "%u of %u reports that %.64s published on one day are false", (unsigned)entry->usual,
                          (unsigned)entry->settled, engine_agency_name(engine, entry->agency_id));
    for (size_t i = 0; i < agencies && at < size; i++)
        at += (size_t)snprintf(out + at, size - at, "%s%.40s",
                               i == 0              ? ", say "
                               : i + 1 == agencies ? " and "
                                                   : ", ",
                               engine_agency_name(engine, entry->value + i * AGENCY_ID_BYTES));
    if (entry->list[0] && at < size)
        snprintf(out + at, size - at, "%s the list %s contains their values", agencies > 0 ? ";" : ":", entry->list);
}

void quarantine_errors_found(struct engine *engine, const struct quarantine_errors *found) {
    struct quarantine_source *source = quarantine_source(engine, found->agency_id);
    if (!source || found->first <= quarantine_errors_decided(engine, found->agency_id)) return;
    struct quarantine_entry *entry = quarantine_entry_new(engine, source, QUARANTINE_ERRORS, found->first);
    if (!entry) return;
    entry->day = entry->day_last = found->day;
    entry->settled = found->reports;
    entry->usual = found->errors;
    snprintf(entry->list, sizeof entry->list, "%s", found->list);
    for (size_t i = 0; i < found->knowing_count; i++) {
        memcpy(entry->value + entry->value_bytes, found->knowing[i], AGENCY_ID_BYTES);
        entry->value_bytes = (uint8_t)(entry->value_bytes + AGENCY_ID_BYTES);
    }
    quarantine_entry_grow(engine, source, entry, last_cursor(engine), found->objects + source->arrived);
    /* reset the consumers of blocking exports: they may already have received some of the objects that are now quarantined */
    quarantine_of(engine)->fence = true;
    const char *who = engine_agency_name(engine, found->agency_id);
    engine_event(engine, LOG_BLOCKING_HELD, LOG_FIELDS(LOG_TEXT("agency", who), LOG_NUMBER("entry", entry->number)),
                 "%s sent many reports known to be false: its new objects are quarantined from blocking exports until reviewed "
                 "(`comity held`, entry %u)",
                 who, (unsigned)entry->number);
}

void quarantine_errors_arrived(struct engine *engine, const struct quarantine_object *object) {
    struct quarantine_source *source = quarantine_source(engine, object->head->agency_id);
    if (!source) return;
    source->arrived++;
    for (size_t i = 0; i < source->count; i++)
        if (source->entries[i].reason == QUARANTINE_ERRORS && source->entries[i].state == QUARANTINE_WAITS)
            quarantine_entry_grow(engine, source, &source->entries[i], object->cursor, 1);
}
