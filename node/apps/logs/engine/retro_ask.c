/* The requests of `comity observed` and `comity match`: FRAME_ASK_OBSERVED. */
#include "crypto/units.h"
#include "node/apps/logs/requests.h"
#include "node/apps/logs/engine/retro.h"

#include "gossip/codec/pack.h"
#include "node/engine/holdings/objects/object.h"
#include "node/base/dir.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/inquiries/sighting_word.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/formats/json/document_open.h"
#include "node/formats/json/document_put.h"
#include "gossip/statements/sighting.h"
#include "node/engine/base/runtime/answer.h"
#include "node/engine/holdings/blocking/neverblock.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/engine/holdings/blocking/verdicts.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>

/* most objects for which a sighting is reported to their authors when one value was seen in this agency's logs */
#define TELL_MAX 64 /* the newest so many reports of a value get its sighting */

static void settings_set(struct engine *engine, const struct client *client, const char *act, struct bytes purpose, uint64_t days) {
    struct retro *retro = retro_of(engine);
    const struct retro_settings settings = {purpose, days, days > 0 ? engine_wall_ms(engine) : 0};
    struct store_batch *batch = store_batch_new(engine->store);
    SCOPED struct buf row = {0};
    char about[OBSERVED_PURPOSE_BYTES + 32];
    if (retro_settings_write(&row, &settings) != OK) {
        engine_fail(engine, "out of memory for the settings of `comity observed`");
        store_batch_free(batch);
    } else {
        snprintf(about, sizeof about, "%.*s%s%llu days", (int)purpose.size, (const char *)purpose.data, purpose.size ? "; " : "",
                 (unsigned long long)days);
        rows_put(batch, ROW_KEY(ROW_OBSERVED_SETTINGS), bytes_of_buf(&row));
        ledger_act(engine, batch, client, act, about);
        store_commit(engine->store, batch, 0);
        if (retro->window == 0) retro->looked.after = retro->late[0] = retro->late[1] = last_cursor(engine);
        snprintf(retro->purpose, sizeof retro->purpose, "%.*s", (int)purpose.size, (const char *)purpose.data);
        retro->window = settings.days;
        retro->since_ms = settings.since_ms;
        /* make the next sweep run at once; it deletes the remembered days that are outside the new retention period */
        retro->swept_day = 0;
    }
}

enum err retro_ask_start(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_observed_start *ask = frame->record;
    const struct bytes purpose = ask->purpose;
    const uint64_t days = ask->days;
    char path[1100];
    if (purpose.size == 0 || purpose.size > OBSERVED_PURPOSE_BYTES || days == 0 || days > OBSERVED_DAYS_MAX)
        return server_refuse_as(client, ERR_RANGE, "observed.terms", WITH(most, OBSERVED_PURPOSE_BYTES),
                                WITH(days, OBSERVED_DAYS_MAX));
    snprintf(path, sizeof path, "%s/" DIR_OBSERVED, engine->settings.dir);
    if (mkdir(path, 0700) != 0 && errno != EEXIST)
        return server_refuse_as(client, ERR_IO, "observed.folder", WITH(path, path), WITH(why, strerror(errno)));
    settings_set(engine, client, "observed start", purpose, days);
    return server_counts(client, frame->tag, NULL, 0);
}

enum err retro_ask_stop(struct engine *engine, struct client *client, const struct frame *frame) {
    settings_set(engine, client, "observed stop", bytes_of_text(""), 0);
    retro_sweep(engine);
    return server_counts(client, frame->tag, NULL, 0);
}

enum err retro_ask_erase(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_verb_number *ask = frame->record;
    struct retro *retro = retro_of(engine);
    uint32_t day = (uint32_t)ask->number;
    const struct retro_day *found = retro_day_find(retro, day);
    char about[32];
    if (!found) return server_refuse_as(client, ERR_NOT_FOUND, "observed.day-unknown");
    struct store_batch *batch = store_batch_new(engine->store);
    retro_write_settle(engine);
    retro_day_end(engine, batch, (size_t)(found - retro->days));
    snprintf(about, sizeof about, "day %u", (unsigned)day);
    ledger_act(engine, batch, client, "observed erase", about);
    store_commit(engine->store, batch, 0);
    return server_counts(client, frame->tag, NULL, 0);
}

enum err retro_ask_show(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct retro *retro = retro_of(engine);
    struct buf document = {0};
    const size_t map = document_open(&document);
    document_keys(&document, KEY("days", retro->window), KEY("purpose", bytes_of_text(retro->purpose)));
    document_put_array(&document, "remembered", retro->day_count);
    for (size_t d = 0; d < retro->day_count; d++) {
        const struct retro_day *day = &retro->days[d];
        uint64_t values = 0, bytes = 0;
        for (size_t i = 0; i < day->count; i++) {
            values += observed_file_count(day->parts[i].file);
            bytes += observed_file_bytes(day->parts[i].file);
        }
        document_map(&document, KEY("bytes", bytes), KEY_TIME("day", day->day * DAY_MS), KEY("values", values));
    }
    document_keys(&document, KEY("seen", seen_here_of(engine)->rows.count), KEY_TIME("since", retro->since_ms));
    document_close(&document, map);
    return server_document(client, frame->tag, &document);
}

/* Answers a person's question whether a value appeared in this agency's logs. The ledger records the look-up and the value asked
   for. */
enum err retro_ask_look(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_look *ask = frame->record;
    struct retro_sum best = {0}, sum;
    struct observable values[LEDGER_MEANINGS_MAX];
    char text[120] = "";
    size_t count;
    enum err err = ledger_asked_take(values, &count, client, &ask->values);
    if (err != OK) return err;
    ledger_access(engine, client, "observed");
    for (size_t i = 0; i < count; i++) {
        ledger_access_asked(engine, client, (uint8_t)values[i].kind, values[i].value);
        err = retro_look(engine, values[i], &sum);
        if (err != OK && err != ERR_RANGE) return server_refuse_as(client, err, "observed.unreadable", WITH(why, err_text(err)));
        if (err == OK && sum.times > best.times) best = sum;
    }
    if (best.days > 0) retro_sum_text(text, sizeof text, &best);
    return reply(client, frame, KEY("days", best.days), KEY_TIME("first", best.first_day * DAY_MS),
                 KEY_TIME("last", best.last_day * DAY_MS), KEY("seen", text), KEY("times", best.times));
}

/* --- `comity match` --- */

/* Answers with [day uint, key bin]: the requested day (0: today), and the key with which the client hashes that day's values. */
enum err retro_ask_begin(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_verb_number *ask = frame->record;
    uint32_t day = (uint32_t)ask->number;
    if (retro_of(engine)->window == 0) return server_refuse_as(client, ERR_DENIED, "observed.off");
    const struct retro_day *found = retro_day_open(engine, day ? day : retro_today(engine));
    if (!found) return server_refuse_as(client, ERR_RANGE, "observed.day", WITH(days, retro_of(engine)->window));
    struct told_observed_day told = {.day = found->day};
    memcpy(told.key, found->hash_key, sizeof told.key);
    server_record(client, FRAME_ANSWER_DONE, frame->tag, told_observed_day_schema(), &told);
    return OK;
}

/* Queues a client's batch of hashed values for the writer thread. The reply is sent once the batch is on disk. */
enum err retro_ask_put(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_observed_put *ask = frame->record;
    struct retro *retro = retro_of(engine);
    uint32_t day = (uint32_t)ask->day;
    const struct bytes given = ask->fingerprints;
    struct retro_given part = {.day = day, .client = client->number, .tag = frame->tag, .count = given.size / 8};
    const char *barred = room_barred(engine);
    bool good = given.size > 0 && given.size % 8 == 0;
    if (barred || !retro_day_find(retro, day) || retro->waiting_count == OBSERVED_WAITING_MAX) {
        enum err err = barred ? ERR_FULL : retro->waiting_count == OBSERVED_WAITING_MAX ? ERR_BUSY : ERR_NOT_FOUND;
        return server_refuse_as(client, err,
                                barred              ? "disk.full"
                                : err == ERR_BUSY   ? "observed.busy"
                                : retro->window > 0 ? "observed.day-erased"
                                                    : "observed.off",
                                WITH(why, barred ? barred : ""));
    }
    part.entries = malloc(given.size + 1);
    for (size_t i = 0; i < part.count && part.entries && good; i++) {
        part.entries[i] = get_be64(given.data + 8 * i);
        good = (part.entries[i] & 0xff) < OBSERVED_OFTEN_END && (i == 0 || part.entries[i] >> 8 > part.entries[i - 1] >> 8);
    }
    if (!part.entries) return ERR_MEMORY;
    if (!good) {
        free(part.entries);
        return server_refuse_as(client, ERR_FORMAT, "observed.order");
    }
    retro->waiting[retro->waiting_count++] = part;
    return OK;
}

/* --- reporting sightings to authors --- */

/* Reports to the authors of a value's indicators roughly how many log lines contained it. Answers with the number of objects
   reported on. */
enum err retro_ask_tell(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_observed_tell *ask = frame->record;
    struct object_view view;
    uint64_t told = 0;
    const struct observable value = ask->value;
    const uint64_t count = ask->count;
    struct verdict_reader reader;
    struct value_verdict verdict = {0};
    if (value.kind == 0 || value.kind >= OBSERVABLE_KIND_COUNT || !observable_valid(value) || count == 0)
        return server_refuse_as(client, ERR_FORMAT, "observed.value");
    /* Report sightings only for a value that deserves an alarm and is on no never-block list: everybody sees the popular names on
       such lists, so reporting them would only reveal who uses them. */
    verdict_reader_of(&reader, engine, &client->principal);
    verdict_of_value(&reader, value, &verdict);
    if (verdict_alarms(verdict.reason) && neverblock_judge(engine, value).word == LISTS_FREE) {
        struct walk walk = {.engine = engine, .depth = WALK_CURRENT, .backwards = true, .past_damage = true};
        uint64_t total;
        walk_find(&walk, value);
        while (told < TELL_MAX && walk_next(&walk, &view))
            told += sighting_may_tell(engine, &view) &&
                    sighting_count(engine, &view, SIGHTING_SEEN, observed_times(observed_often(count)), &total) == OK;
        walk_leave(&walk);
    }
    if (told > 0) {
        char about[40];
        snprintf(about, sizeof about, "%llu objects", (unsigned long long)told);
        ledger_act(engine, NULL, client, "observed tell", about);
    }
    return server_counts(client, frame->tag, &told, 1);
}
