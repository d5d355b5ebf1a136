#include "node/apps/logs/engine/retro.h"

#include "crypto/units.h"
#include "gossip/codec/schema_table.h"
#include "node/base/dir.h"
#include "node/control/metrics.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/holdings/recall/recalls.h"

#include <dirent.h>
#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

SCHEMA(retro_settings, IS(1), STR(purpose, 0, OBSERVED_PURPOSE_BYTES), UINT(days, 0, OBSERVED_DAYS_MAX), UINT(since_ms));

uint32_t retro_today(const struct engine *engine) { return (uint32_t)(engine_wall_ms(engine) / DAY_MS); }

/* --- days --- */

struct retro_day *retro_day_find(struct retro *retro, uint32_t day) {
    for (size_t i = 0; i < retro->day_count; i++)
        if (retro->days[i].day == day) return &retro->days[i];
    return NULL;
}

static struct retro_day *day_add(struct retro *retro, uint32_t day, const uint8_t *key) {
    static const uint8_t purpose[] = "comity-observed-values";
    size_t at = retro->day_count;
    if (at == countof(retro->days)) return NULL;
    while (at > 0 && retro->days[at - 1].day > day) at--;
    memmove(&retro->days[at + 1], &retro->days[at], (retro->day_count++ - at) * sizeof *retro->days);
    retro->days[at] = (struct retro_day){.day = day};
    memcpy(retro->days[at].key, key, OBSERVED_KEY_BYTES);
    crypto_generichash(retro->days[at].hash_key, FINGERPRINT_KEY_BYTES, purpose, sizeof purpose, key, OBSERVED_KEY_BYTES);
    return &retro->days[at];
}

struct retro_day *retro_day_open(struct engine *engine, uint32_t day) {
    struct retro *retro = retro_of(engine);
    struct retro_day *found = retro_day_find(retro, day);
    uint32_t today = retro_today(engine);
    if (found || day > today || day + retro->window <= today) return found;
    uint8_t key[OBSERVED_KEY_BYTES];
    struct store_batch *batch = store_batch_new(engine->store);
    random_bytes(&engine->random, key, sizeof key);
    found = day_add(retro, day, key);
    if (found) {
        rows_put(batch, ROW_KEY(ROW_OBSERVED_DAY, day), bytes_of(key, sizeof key));
        store_commit(engine->store, batch, 0);
    } else {
        store_batch_free(batch);
    }
    sodium_memzero(key, sizeof key);
    return found;
}

void retro_path(const struct engine *engine, char out[static 1100], uint32_t day, uint32_t from, uint32_t to) {
    snprintf(out, 1100, "%s/" DIR_OBSERVED "/%05u-%08x-%08x", engine->settings.dir, (unsigned)day, (unsigned)from, (unsigned)to);
}

void retro_day_end(struct engine *engine, struct store_batch *batch, size_t index) {
    struct retro *retro = retro_of(engine);
    struct retro_day *day = &retro->days[index];
    char path[1100];
    for (size_t i = 0; i < day->count; i++) {
        observed_file_close(day->parts[i].file);
        retro_path(engine, path, day->day, day->parts[i].from, day->parts[i].to);
        unlink(path);
    }
    retro_places_end(retro, batch, day->day);
    rows_erase(batch, ROW_KEY(ROW_OBSERVED_DAY, day->day));
    memmove(day, day + 1, (--retro->day_count - index) * sizeof *day);
    /* wipe the array's last element, which is now unused: it still holds the secret keys of the removed day, or a copy of those of
       the last day */
    sodium_memzero(&retro->days[retro->day_count], sizeof *day);
    if (recalls_of(engine)->round_due_ms == 0) recalls_of(engine)->round_due_ms = engine_monotonic_ms(engine) + RECALL_ROUND_MS;
}

/* --- startup: load the keys from the store, then open the files with them --- */

static bool key_read(void *context, const struct stored_row *row) {
    const uint32_t day = (uint32_t)row->numbers[0];
    return row->value.size != OBSERVED_KEY_BYTES || day_add(context, day, row->value.data) != NULL;
}

/* Adds the file that holds the batches of observed values numbered `from` to `to` to the day's list of files. A file whose batches
   a larger file also holds is left over from a crash during a merge, and is left out. */
static bool part_add(struct retro_day *day, uint32_t from, uint32_t to) {
    for (size_t i = 0; i < day->count; i++)
        if (day->parts[i].from <= from && day->parts[i].to >= to) return false;
    size_t kept = 0;
    for (size_t i = 0; i < day->count; i++)
        if (day->parts[i].from < from || day->parts[i].to > to) day->parts[kept++] = day->parts[i];
    day->count = kept;
    if (day->count == OBSERVED_FILES_MAX) return false;
    while (kept > 0 && day->parts[kept - 1].from > from) {
        day->parts[kept] = day->parts[kept - 1];
        kept--;
    }
    day->parts[kept] = (struct retro_part){from, to, NULL};
    day->count++;
    return true;
}

static void names_read(struct engine *engine, DIR *folder) {
    const struct dirent *entry;
    while ((entry = readdir(folder)) != NULL) {
        char *end;
        uint32_t day = (uint32_t)strtoul(entry->d_name, &end, 10), from = 0;
        if (*end == '-') from = (uint32_t)strtoul(end + 1, &end, 16);
        struct retro_day *known = from > 0 && *end == '-' ? retro_day_find(retro_of(engine), day) : NULL;
        uint32_t to = known ? (uint32_t)strtoul(end + 1, &end, 16) : 0;
        if (to >= from && known && !*end) part_add(known, from, to);
    }
}

/* Removes the files of values seen in logs that are not listed for any remembered day. Such files remain from a write that a crash
   interrupted, or from an erased day. */
static void leftovers_remove(struct engine *engine, DIR *folder) {
    const struct dirent *entry;
    while ((entry = readdir(folder)) != NULL) {
        char path[1100], name[300];
        bool known = entry->d_name[0] == '.';
        for (size_t d = 0; d < retro_of(engine)->day_count && !known; d++) {
            const struct retro_day *day = &retro_of(engine)->days[d];
            for (size_t i = 0; i < day->count && !known; i++) {
                snprintf(name, sizeof name, "%05u-%08x-%08x", (unsigned)day->day, (unsigned)day->parts[i].from,
                         (unsigned)day->parts[i].to);
                known = strcmp(name, entry->d_name) == 0;
            }
        }
        snprintf(path, sizeof path, "%s/" DIR_OBSERVED "/%s", engine->settings.dir, entry->d_name);
        if (!known) unlink(path);
    }
}

static void files_open(struct engine *engine) {
    for (size_t d = 0; d < retro_of(engine)->day_count; d++) {
        struct retro_day *day = &retro_of(engine)->days[d];
        size_t kept = 0;
        for (size_t i = 0; i < day->count; i++) {
            char path[1100];
            struct retro_part part = day->parts[i];
            retro_path(engine, path, day->day, part.from, part.to);
            enum err err = observed_file_open(&part.file, path, day->key);
            if (err == OK)
                day->parts[kept++] = part;
            else
                engine_notice(engine, "%s cannot be read (%s): that day's observed values are incomplete", path, err_text(err));
        }
        day->count = kept;
    }
}

enum err retro_load(struct engine *engine) {
    struct retro *retro = calloc(1, sizeof *retro);
    struct retro_settings settings;
    struct buf value = {0};
    char path[1100];
    if (!retro) return ERR_MEMORY;
    retro_set(engine, retro);
    seen_here_of(engine)->rows.each_max = OBSERVED_SEEN_MAX / 4;
    seen_here_of(engine)->rows.max = OBSERVED_SEEN_MAX;
    enum err err = rows_get(engine->store, ROW_KEY(ROW_OBSERVED_SETTINGS), &value, NULL);
    if (err == OK && schema_read(&settings, retro_settings_schema(), bytes_of_buf(&value)) == OK) {
        snprintf(retro->purpose, sizeof retro->purpose, "%.*s", (int)settings.purpose.size, (const char *)settings.purpose.data);
        retro->window = settings.days;
        retro->since_ms = settings.since_ms;
    }
    buf_clear(&value);
    if (err == OK) err = rows_each(engine->store, ROW_RANGE(ROW_OBSERVED_DAY), key_read, retro);
    if (err == OK) err = records_load(&seen_here_of(engine)->rows, engine->store, ROW_OBSERVED_SEEN, engine->agency_id);
    if (err == OK) err = retro_places_load(engine);
    for (size_t i = 0; i < seen_here_of(engine)->rows.count; i++) {
        struct retro_seen seen;
        if (schema_read(&seen, retro_seen_schema(), records_at(&seen_here_of(engine)->rows, i)) == OK)
            seen_here_of(engine)->rows.rows[i].mark = store_id_mark(engine->store, seen.object_id);
    }
    if (err == OK && rows_get_numbers(engine->store, ROW_KEY(ROW_OBSERVED_AT), &retro->looked.after, 1, NULL) != OK)
        retro->looked.after = 0; /* all indicators are looked up again */
    retro->noted_at = retro->looked.after;
    retro->late[0] = retro->late[1] = retro->looked.after;
    buf_free(&value);
    snprintf(path, sizeof path, "%s/" DIR_OBSERVED, engine->settings.dir);
    DIR *folder = err == OK ? opendir(path) : NULL;
    if (!folder) return err;
    names_read(engine, folder);
    rewinddir(folder);
    leftovers_remove(engine, folder);
    closedir(folder);
    files_open(engine);
    return OK;
}

void retro_free(struct engine *engine) {
    struct retro *retro = retro_of(engine);
    if (!retro) return;
    retro_write_end(engine);
    for (size_t d = 0; d < retro->day_count; d++)
        for (size_t i = 0; i < retro->days[d].count; i++) observed_file_close(retro->days[d].parts[i].file);
    records_free(&seen_here_of(engine)->rows);
    records_free(&retro->places);
    sodium_memzero(retro, sizeof *retro);
    free(retro);
    retro_set(engine, NULL);
}

/* --- periodic work --- */

/* Deletes the values remembered from this agency's logs for days that have expired, and the records of indicators that were seen on
   those days. */
void retro_sweep(struct engine *engine) {
    struct retro *retro = retro_of(engine);
    uint32_t today = retro_today(engine);
    if (retro->swept_day == today) return;
    retro_write_settle(engine);
    struct store_batch *batch = store_batch_new(engine->store);
    retro->swept_day = today;
    for (size_t i = retro->day_count; i > 0; i--)
        if (retro->days[i - 1].day + retro->window <= today) retro_day_end(engine, batch, i - 1);
    for (size_t i = seen_here_of(engine)->rows.count; i > 0; i--) {
        struct retro_seen seen;
        if (schema_read(&seen, retro_seen_schema(), records_at(&seen_here_of(engine)->rows, i - 1)) != OK ||
            seen.last_day + retro->window <= today)
            records_drop(&seen_here_of(engine)->rows, batch, i - 1);
    }
    store_commit(engine->store, batch, 0);
}

void retro_work(struct engine *engine) {
    const struct retro *retro = retro_of(engine);
    if (!retro || (retro->window == 0 && retro->day_count == 0 && !retro->job.started)) return;
    retro_write_work(engine);
    retro_sweep(engine);
    retro_look_work(engine);
}

void retro_metrics(const struct engine *engine, struct metrics *out) {
    const struct retro *retro = retro_of(engine);
    uint64_t values = 0, bytes = 0;
    if (!retro) return;
    for (size_t d = 0; d < retro->day_count; d++)
        for (size_t i = 0; i < retro->days[d].count; i++) {
            values += observed_file_count(retro->days[d].parts[i].file);
            bytes += observed_file_bytes(retro->days[d].parts[i].file);
        }
    metrics_one(out, METRIC_GAUGE, "comity_observed_window_seconds",
                "The period for which values from this agency's logs are remembered.", 86400 * (uint64_t)retro->day_count);
    metrics_one(out, METRIC_GAUGE, "comity_observed_values", "Values seen in this agency's logs, counted per day.", values);
    metrics_one(out, METRIC_GAUGE, "comity_observed_bytes", "The size of the observed values on disk.", bytes);
    metrics_one(out, METRIC_COUNTER, "comity_observed_seen_total", "Indicators that arrived after their value was seen here.",
                retro->seen_total);
}
