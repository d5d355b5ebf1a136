/* retro: remembers the values that appeared in this agency's own logs, so that an indicator that arrives later is answered at once:
   "seen here on 3 December, a few dozen times". This is data about the agency's staff, so an operator must turn it on, with a
   purpose that the ledger records, for at most OBSERVED_DAYS_MAX days.

   `comity match --remember` submits the values that it found, as sorted fingerprints under the key of the day
   (node/formats/values/fingerprint.h), one batch (a "part") at a time. Each part is written to a file (node/store/observed_file.h)
   before it is acknowledged. A thread merges small files into larger ones, and all files of a past day into one. A day's key is
   kept only in the store, sealed. When the day expires or an operator erases it, the key is erased from all files, and nobody can
   read the day's remaining data.

   DIR/observed/DAY-FROM-TO holds the parts FROM to TO of a day. A file supersedes the files whose parts it contains, so a crash
   between writing the new file and removing the old ones is harmless.

   Meta:
   - "secret/observed/settings": the settings.
   - "secret/observed/day/DAY": the key of a day.
   - "secret/observed/seen/": an indicator that was seen here.
   - "secret/observed/place/": the read position in a log.
   - "observed-at": the cursor up to which indicators were looked up. */
#ifndef NODE_RETRO_H
#define NODE_RETRO_H

#include "gossip/codec/schema.h"
#include "node/control/matter.h"
#include "node/engine/holdings/objects/follow.h"
#include "node/engine/base/runtime/module.h"
#include "node/engine/base/runtime/records.h"
#include "node/engine/base/runtime/answer.h"
#include "node/engine/sharing/sources/seen_here.h"
#include "node/formats/values/fingerprint.h"
#include "node/store/observed_file.h"
#include "node/engine/base/runtime/state.h"

#include <pthread.h>
#include <stdatomic.h>

/* most days remembered; OBSERVED_MISS_BITS is chosen for one false match in 10,000 lookups over this many days */
#define OBSERVED_DAYS_MAX      90
#define OBSERVED_PURPOSE_BYTES 200
#define OBSERVED_FILES_MAX     40 /* most files of observed values per day */
/* most batches of values from this agency's logs that can wait for the thread that writes them to disk */
#define OBSERVED_WAITING_MAX 16
#define OBSERVED_JOINED      8    /* files of observed values that have a similar size are merged when there are this many */
#define OBSERVED_DORMANT_MAX 1024 /* most indicators that are looked at again; the oldest makes room */
/* a batch of log values from `comity match --remember` may contain values that the command found up to this long before the batch
   reached the engine */
#define OBSERVED_LATE_MS 120000

struct client;
struct engine;
struct frame;
struct metrics;

struct retro_settings {
    struct bytes purpose;
    /* for how many days the values from this agency's logs are remembered (0: the feature is off), and when this was set */
    uint64_t days, since_ms;
};
SCHEMA_FOR(retro_settings);

struct retro_part {
    uint32_t from, to;
    struct observed_file *file;
};

struct retro_day {
    uint32_t day;                    /* the day, counted from 1970 */
    uint8_t key[OBSERVED_KEY_BYTES]; /* encrypts the files with the values that appeared in this agency's logs on this day */
    /* key for hashing the values that appeared in this agency's logs on this day, derived from `key`; `comity match` is given only
       this derived key */
    uint8_t hash_key[FINGERPRINT_KEY_BYTES];
    /* the files with the values from this agency's logs for this day, ordered by the serial numbers of the batches of values that
       they hold */
    struct retro_part parts[OBSERVED_FILES_MAX];
    size_t count;
    /* monotonic time at which a file of this day's observed values (values seen in this agency's logs) was last written */
    uint64_t changed_ms;
};

/* A batch of hashed log values from a client that waits to be written to disk. */
struct retro_given {
    uint32_t day;
    uint64_t client, tag; /* the client's connection, and the request to answer once the batch is on disk */
    uint64_t *entries;
    size_t count;
};

/* The writer thread's job: write a client's batch of values, or merge several files of a day into one. */
struct retro_job {
    pthread_t thread;
    bool started;
    atomic_bool done, stop;
    /* the client's batch of hashed log values to write to a file; if its `entries` is null, the job merges existing files
       instead */
    struct retro_given given;
    uint8_t key[OBSERVED_KEY_BYTES];
    struct observed_sources sources;
    struct observed_file *files[OBSERVED_FILES_MAX];
    uint32_t day, from, to;
    char path[1100];
    enum err err;
};

/* How far `comity match --remember` has read one log file. */
struct retro_place {
    uint8_t start[HASH_BYTES]; /* hash of the log's beginning, which identifies it (node/apps/logs/cmd/match_place.h) */
    /* how many bytes of the log file have been read so far; for a compressed log, counted after decompression */
    uint64_t at;
    /* the day (counted from 1970) under which the values in the last lines read from this log file were stored; when that day's
       values are deleted, so is this record of the read position */
    uint32_t day;
};
SCHEMA_FOR(retro_place);

struct retro {
    char purpose[OBSERVED_PURPOSE_BYTES + 1];
    /* for how many days the values from this agency's logs are remembered (0: the feature is off), and when this was set */
    uint64_t window, since_ms;
    /* the days for which values from this agency's logs are remembered, oldest first; the array has two spare elements because the
       clock may go back a little */
    struct retro_day days[OBSERVED_DAYS_MAX + 2];
    size_t day_count;
    struct retro_job job;
    struct retro_given waiting[OBSERVED_WAITING_MAX];
    size_t waiting_count;
    uint64_t join_due_ms; /* after a failure, the next merge of files of observed values waits until this monotonic time */
    struct records places;
    uint64_t seen_total;  /* indicators matched in this agency's logs since the node started */
    struct follow looked; /* the indicators that have been looked up among the values from this agency's logs */
    uint64_t noted_at;    /* its place on disk */
    /* late: where `looked` stood one and two periods of OBSERVED_LATE_MS ago, so that recent indicators can be looked up again when
       log values arrive late. late_ms: when `late` was last updated. note_due_ms: when the place may next be saved. Both times are
       monotonic. */
    uint64_t late[2], late_ms, note_due_ms;
    /* monotonic time from which new indicators may next be looked up among the values from this agency's logs */
    uint64_t look_due_ms;
    /* The cursors of indicators whose value was seen here, and may deserve an alarm later. `dormant_at`: the next to be looked at
       again, at `dormant_due_ms` (monotonic). */
    uint64_t dormant[OBSERVED_DORMANT_MAX], dormant_due_ms;
    size_t dormant_count, dormant_at;
    uint64_t swept_day;
};
MODULE_LATE_STATE(retro);

enum err retro_load(struct engine *engine);
void retro_free(struct engine *engine);
void retro_work(struct engine *engine);
void retro_withdrawn(struct engine *engine, struct store_batch *batch, const struct withdrawn *withdrawn);
void retro_matters(struct engine *engine, const struct matter_visitor *visitor);
struct person_query;
/* The finder (ledger/person_data.h). A day's files are written once, so only a whole day can be erased. */
enum err retro_person(struct person_query *query);
/* Writes the metrics about the values remembered from this agency's logs. */
void retro_metrics(const struct engine *engine, struct metrics *out);
/* True while the writer thread is working. For tests, whose simulated clock does not wait for the thread. */
bool retro_busy(const struct engine *engine);

/* --- used only by the files of this folder --- */
/* retro.c: the current day, counted from 1970. */
uint32_t retro_today(const struct engine *engine);
struct retro_day *retro_day_find(struct retro *retro, uint32_t day);
/* Finds the record of one day's values from this agency's logs, or creates it with a new key and starts writing the key to disk.
   Null: the day is outside the remembered period, or out of memory. */
struct retro_day *retro_day_open(struct engine *engine, uint32_t day);
/* deletes the values remembered from this agency's logs for the days that are older than the retention period */
void retro_sweep(struct engine *engine);
/* forgets the values from this agency's logs for the day at `index`, by deleting that day's key and files */
void retro_day_end(struct engine *engine, struct store_batch *batch, size_t index);
void retro_path(const struct engine *engine, char out[static 1100], uint32_t day, uint32_t from, uint32_t to);

/* retro_write.c: if the thread that writes and merges the files of observed values has done its job, takes over the result; then
   starts the next job. */
void retro_write_work(struct engine *engine);
/* stops the thread that writes the files of observed values for the moment, so that files can be removed */
void retro_write_settle(struct engine *engine);
/* permanently stops the thread that writes the files of values seen in this agency's logs */
void retro_write_end(struct engine *engine);

/* --- retro_place.c: read positions in log files --- */
struct pack_reader;
enum err retro_places_load(struct engine *engine);
/* deletes the records of how far log files were read (struct retro_place) that belong to a day that is being deleted */
void retro_places_end(struct retro *retro, struct store_batch *batch, uint32_t day);

/* retro_look.c: finds when and how often the value appeared in this agency's logs. */
enum err retro_look(const struct engine *engine, struct observable value, struct retro_sum *out);
void retro_look_work(struct engine *engine);

#endif
