#include "node/cmd/publish/misp_losses.h"

#include "crypto/hash.h"
#include "node/formats/misp/misp_put.h"

#include <stdlib.h>
#include <string.h>

#define MISSED_BYTES (UUID_BYTES + 1) /* an attribute, and whether another event has it */

uint64_t misp_losses_source(const char *folder) {
    char *whole = realpath(folder, NULL);
    uint8_t hash[HASH_BYTES];
    hash_of(hash, "comity misp feed", bytes_of_text(whole ? whole : folder), bytes_of(NULL, 0));
    free(whole);
    return get_be64(hash) | 1; /* set the lowest bit, so that a feed's number is never 0, which means "no feed" */
}

/* True if a drop from `had` to `has` items is so large that the operator must confirm it. */
static bool doubtful(const struct misp_losses *losses, size_t had, size_t has) {
    if (losses->certain || had <= has) return false;
    return has == 0 || (had - has > MISP_LOSSES_FEW && has < had / 2);
}

static void ids_tell(const struct misp_losses *losses, misp_losses_gone *tell, const uint8_t uuid[static UUID_BYTES]) {
    char text[UUID_CHARS + 1], id[MISP_ID_BYTES];
    uuid_text(text, uuid);
    for (int form = 0; form < MISP_FORM_COUNT; form++) {
        misp_id(id, (enum misp_form)form, bytes_of_text(text));
        tell(losses->context, id);
    }
}

static void attribute_missed(struct misp_losses *losses, const uint8_t uuid[static UUID_BYTES]) {
    buf_put_raw(&losses->missed, uuid, UUID_BYTES);
    buf_put_u8(&losses->missed, false);
}

static void keep(struct misp_losses *losses, const uint8_t event[static UUID_BYTES], size_t attributes) {
    if (losses->kept_events++ == 0) uuid_text(losses->example, event);
    losses->kept += attributes;
}

/* --- one event --- */

static uint64_t seconds_of(struct bytes text) {
    uint64_t value = 0;
    for (size_t i = 0; i < text.size && i < 11 && text.data[i] >= '0' && text.data[i] <= '9'; i++)
        value = value * 10 + (text.data[i] - '0');
    return value;
}

static int uuid_compare(const void *a, const void *b) { return memcmp(a, b, UUID_BYTES); }

/* Collects the UUIDs of all attributes of the MISP event, to find those that have vanished since its last publication. Includes
   attributes marked as deleted, because an explicitly deleted attribute has not vanished. */
static bool now_read(struct misp_remembered *now, const struct misp_event *event) {
    now->timestamp = seconds_of(event->timestamp);
    now->attributes = calloc(event->attribute_count + 1, UUID_BYTES);
    if (!now->attributes) return false;
    for (size_t i = 0; i < event->attribute_count; i++)
        now->count += uuid_parse(now->attributes[now->count], event->attributes[i].uuid);
    if (now->count > 1) qsort(now->attributes, now->count, UUID_BYTES, uuid_compare);
    return true;
}

static size_t missing_count(const struct misp_remembered *before, const struct misp_remembered *now) {
    size_t count = 0;
    for (size_t i = 0; i < before->count; i++)
        count += !bsearch(before->attributes[i], now->attributes, now->count, UUID_BYTES, uuid_compare);
    return count;
}

static void missing_tell(const struct misp_losses *losses, misp_losses_gone *tell, const struct misp_remembered *before,
                         const struct misp_remembered *now) {
    for (size_t i = 0; i < before->count; i++)
        if (!bsearch(before->attributes[i], now->attributes, now->count, UUID_BYTES, uuid_compare))
            ids_tell(losses, tell, before->attributes[i]);
}

/* Adds to `now` the attributes that the MISP event had at its last publication and now lacks, so that they are remembered and can
   still be recalled later. */
static bool merge(struct misp_remembered *now, const struct misp_remembered *before) {
    uint8_t(*all)[UUID_BYTES] = realloc(now->attributes, (now->count + before->count + 1) * UUID_BYTES);
    size_t count = now->count;
    if (!all) return false;
    now->attributes = all;
    for (size_t i = 0; i < before->count; i++)
        if (!bsearch(before->attributes[i], all, now->count, UUID_BYTES, uuid_compare))
            memcpy(all[count++], before->attributes[i], UUID_BYTES);
    now->count = count;
    return true;
}

bool misp_losses_outdated(const struct misp_losses *losses, const struct misp_event *event) {
    uint8_t uuid[UUID_BYTES];
    const uint64_t timestamp = seconds_of(event->timestamp);
    if (!losses->memory || losses->certain || timestamp == 0 || !uuid_parse(uuid, event->uuid)) return false;
    const struct misp_remembered *before = misp_memory_find(losses->memory, uuid);
    /* An export from a wrong clock must not bar all later ones. */
    return before && timestamp < before->timestamp && before->timestamp <= losses->now_ms / 1000;
}

enum err misp_losses_event(struct misp_losses *losses, const struct misp_event *event) {
    struct misp_remembered now = {.source = losses->source};
    if (!uuid_parse(now.uuid, event->uuid)) return OK;
    const struct misp_remembered *before = misp_memory_find(losses->memory, now.uuid);
    if (!now_read(&now, event)) return ERR_MEMORY;
    size_t missing = before ? missing_count(before, &now) : 0;
    bool changed = !before || losses->certain || now.timestamp > before->timestamp || now.timestamp == 0;
    enum err err = OK;
    losses->repeated = before && !changed;
    if (before && now.source == 0) now.source = before->source;
    if (missing > 0 && !changed) {
        losses->parts += now.timestamp == before->timestamp ? missing : 0;
        if (now.timestamp == before->timestamp) missing_tell(losses, losses->on_part, before, &now);
        now.timestamp = before->timestamp;
        missing = 0;
        err = merge(&now, before) ? OK : ERR_MEMORY;
    } else if (missing > 0 && doubtful(losses, before->count, now.count)) {
        keep(losses, now.uuid, missing);
        missing_tell(losses, losses->on_kept, before, &now);
        now.timestamp = before->timestamp;
        /* recall nothing now; the missing attributes are found again when the operator confirms, or in the event's next version */
        missing = 0;
        err = merge(&now, before) ? OK : ERR_MEMORY;
    }
    for (size_t i = 0; err == OK && missing > 0 && i < before->count; i++)
        if (!bsearch(before->attributes[i], now.attributes, now.count, UUID_BYTES, uuid_compare))
            attribute_missed(losses, before->attributes[i]);
    if (err == OK) err = misp_memory_put(losses->memory, &now);
    free(now.attributes);
    return err;
}

/* --- a feed --- */

struct sweep {
    struct misp_losses *losses;
    const struct misp_manifest *manifest;
    uint8_t (*gone)[UUID_BYTES];
    size_t had, gone_count, gone_room;
    bool failed;
};

static int listed_compare(const void *uuid, const void *listed) { return strcmp(uuid, ((const struct misp_listed *)listed)->uuid); }

static void on_event(void *context, const struct misp_remembered *event) {
    struct sweep *sweep = context;
    const struct misp_manifest *manifest = sweep->manifest;
    char uuid[UUID_CHARS + 1];
    uuid_text(uuid, event->uuid);
    if (event->source != sweep->losses->source) return;
    sweep->had++;
    if (manifest->event_count > 0 &&
        bsearch(uuid, manifest->events, manifest->event_count, sizeof *manifest->events, listed_compare))
        return;
    uint8_t(*grown)[UUID_BYTES] = array_room(sweep->gone, sweep->gone_count, &sweep->gone_room, sizeof *grown);
    sweep->failed |= !grown;
    if (!grown) return;
    sweep->gone = grown;
    memcpy(sweep->gone[sweep->gone_count++], event->uuid, UUID_BYTES);
}

enum err misp_losses_feed(struct misp_losses *losses, const struct misp_manifest *manifest) {
    struct sweep sweep = {.losses = losses, .manifest = manifest};
    misp_memory_each(losses->memory, on_event, &sweep);
    bool doubt = doubtful(losses, sweep.had, sweep.had - sweep.gone_count);
    for (size_t i = 0; i < sweep.gone_count; i++) {
        const struct misp_remembered *event = misp_memory_find(losses->memory, sweep.gone[i]);
        if (!event) continue;
        if (doubt) {
            keep(losses, event->uuid, event->count);
            for (size_t k = 0; k < event->count; k++) ids_tell(losses, losses->on_kept, event->attributes[k]);
            continue;
        }
        for (size_t k = 0; k < event->count; k++) attribute_missed(losses, event->attributes[k]);
        misp_memory_forget(losses->memory, sweep.gone[i]);
        losses->events++;
    }
    free(sweep.gone);
    return sweep.failed ? ERR_MEMORY : OK;
}

/* --- all events --- */

static void moved_note(void *context, const struct misp_remembered *event) {
    const struct buf *missed = context;
    for (size_t i = 0; i < event->count; i++) {
        uint8_t *found = bsearch(event->attributes[i], missed->data, missed->size / MISSED_BYTES, MISSED_BYTES, uuid_compare);
        if (found) found[UUID_BYTES] = true;
    }
}

enum err misp_losses_end(struct misp_losses *losses) {
    struct buf *missed = &losses->missed;
    const enum err err = buf_result(missed);
    size_t kept = 0;
    if (err == OK && missed->size > 0) {
        qsort(missed->data, missed->size / MISSED_BYTES, MISSED_BYTES, uuid_compare);
        for (size_t at = 0; at < missed->size; at += MISSED_BYTES) {
            if (kept > 0 && uuid_compare(missed->data + kept - MISSED_BYTES, missed->data + at) == 0) continue;
            memmove(missed->data + kept, missed->data + at, MISSED_BYTES);
            kept += MISSED_BYTES;
        }
        missed->size = kept;
        misp_memory_each(losses->memory, moved_note, missed);
    }
    for (size_t at = 0; at < kept; at += MISSED_BYTES)
        if (!missed->data[at + UUID_BYTES]) ids_tell(losses, losses->gone, missed->data + at);
    buf_free(missed);
    return err;
}
