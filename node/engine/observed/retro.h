/* retro: remembers the values that appeared in this agency's own logs, so that an indicator that arrives later is answered at once:
   "seen here on 3 December, a few dozen times". This is data about the agency's staff, so an operator must turn it on, with a
   purpose that the ledger records, for at most OBSERVED_DAYS_MAX days.

   `comity match --remember` submits the values that it found, as sorted fingerprints under the key of the day
   (node/formats/values/fingerprint.h), one part at a time. Each part is written to a file (node/store/observed_file.h) before it is
   acknowledged. A thread merges small files into larger ones, and all files of a past day into one. A day's key is kept only in the
   store, sealed. When the day expires or an operator erases it, the key is erased from all files, and nobody can read the day's
   remaining data.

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
#include "node/engine/runtime/module.h"
#include "node/engine/runtime/records.h"
#include "node/engine/runtime/answer.h"
#include "node/formats/values/fingerprint.h"
#include "node/store/observed_file.h"
#include "node/engine/runtime/state.h"

#include <pthread.h>
#include <stdatomic.h>

#define OBSERVED_DIR           "observed"
#define OBSERVED_DAY_MS        (24ull * 3600 * 1000)
#define OBSERVED_DAYS_MAX      90 /* one false "seen here" in 10,000 over all these days: OBSERVED_MISS_BITS */
#define OBSERVED_PURPOSE_BYTES 200
#define OBSERVED_FILES_MAX     40 /* per day */
#define OBSERVED_WAITING_MAX   16 /* parts that wait for the thread */
#define OBSERVED_JOINED        8  /* files of similar size are merged when there are this many */
#define OBSERVED_SEEN_MAX      4096
#define OBSERVED_LATE_MS       120000 /* a part may contain values found up to this long before it arrived */

struct client;
struct engine;
struct frame;
struct metrics;

struct retro_settings {
    struct bytes purpose;
    uint64_t days, since_ms; /* days 0: off */
};
SCHEMA_FOR(retro_settings);

struct retro_part {
    uint32_t from, to;
    struct observed_file *file;
};

struct retro_day {
    uint32_t day;                                /* since 1970 */
    uint8_t key[OBSERVED_KEY_BYTES];             /* for the day's files */
    uint8_t hash_key[FINGERPRINT_KEY_BYTES];     /* for fingerprints, derived from `key`; `comity match` learns only this */
    struct retro_part parts[OBSERVED_FILES_MAX]; /* by number */
    size_t count;
    uint64_t changed_ms; /* monotonic */
};

/* A part from a client that waits to be written to disk. */
struct retro_given {
    uint32_t day;
    uint64_t client, tag; /* the connection, and the request that is answered once the part is on disk */
    uint64_t *entries;
    size_t count;
};

/* The thread's job: write a client's part, or merge several files of a day into one. */
struct retro_job {
    pthread_t thread;
    bool started;
    atomic_bool done, stop;
    struct retro_given given; /* entries null: the job merges files */
    uint8_t key[OBSERVED_KEY_BYTES];
    struct observed_sources sources;
    struct observed_file *files[OBSERVED_FILES_MAX];
    uint32_t day, from, to;
    char path[1100];
    enum err err;
};

/* An indicator that was seen here. */
struct retro_seen {
    struct bytes object_id, value; /* the value as text */
    uint8_t author[AGENCY_ID_BYTES], group_id[HASH_BYTES];
    enum tlp tlp;
    uint64_t cursor, at_ms;
    uint64_t first_day, last_day, days, times;
    bool unmarked; /* the indicator is known to have no marks, so `tlp` alone decides who sees this row */
};
SCHEMA_FOR(retro_seen);
/* The secrecy of the indicator. Reads pages, unless it is unmarked. */
struct secrecy retro_secrecy(struct engine *engine, const struct retro_seen *seen);

/* The read position in a log. */
struct retro_place {
    uint8_t start[HASH_BYTES]; /* identifies the log: node/cmd/match/match_place.h */
    uint64_t at;               /* bytes, unpacked */
    uint32_t day;              /* the day for which the log's last lines were remembered */
};
SCHEMA_FOR(retro_place);

/* The sightings of one value. days 0: the value was not seen. */
struct retro_sum {
    uint64_t first_day, last_day, days, times;
};

struct retro {
    char purpose[OBSERVED_PURPOSE_BYTES + 1];
    uint64_t window, since_ms;                    /* days; 0: off */
    struct retro_day days[OBSERVED_DAYS_MAX + 2]; /* by day; the clock may go back a little */
    size_t day_count;
    struct retro_job job;
    struct retro_given waiting[OBSERVED_WAITING_MAX];
    size_t waiting_count;
    uint64_t join_due_ms; /* monotonic: after a failure, the next merge waits until this time */
    struct records seen, places;
    uint64_t seen_total;                    /* since the start */
    uint64_t at, noted_at;                  /* indicators up to this cursor were looked up; the value of `at` on disk */
    uint64_t late[2], late_ms, note_due_ms; /* `at` as it was one and two OBSERVED_LATE_MS intervals ago; monotonic */
    uint64_t look_due_ms;                   /* monotonic */
    uint64_t swept_day;
    struct buf page; /* the page whose indicators are being looked up */
};
MODULE_LATE_STATE(retro);

enum err retro_load(struct engine *engine) MUST_USE;
void retro_free(struct engine *engine);
void retro_work(struct engine *engine);
void retro_withdrawn(struct engine *engine, struct store_batch *batch, const struct withdrawn *withdrawn);
void retro_matters(struct engine *engine, const struct matter_visitor *visitor);
/* ASK_OBSERVED */
void retro_metrics(const struct engine *engine, struct metrics *out);
/* True while the thread is writing. For tests, in which no time passes for the thread. */
bool retro_busy(const struct engine *engine);

/* --- for the parts of this folder --- */
/* retro.c */
uint32_t retro_today(const struct engine *engine);
struct retro_day *retro_day_find(struct retro *retro, uint32_t day);
/* Returns the day; the key of a new day is being written to disk. Null: the day is outside the window, or out of memory. */
struct retro_day *retro_day_open(struct engine *engine, uint32_t day);
void retro_sweep(struct engine *engine);                                            /* deletes data outside the window */
void retro_day_end(struct engine *engine, struct store_batch *batch, size_t index); /* deletes the key and the files */
void retro_path(const struct engine *engine, char out[static 1100], uint32_t day, uint32_t from, uint32_t to);

/* retro_write.c: the thread */
void retro_write_work(struct engine *engine);
void retro_write_settle(struct engine *engine); /* stops the thread, so that files can be removed */
void retro_write_end(struct engine *engine);    /* stops the thread permanently */

/* retro_place.c */
struct pack_reader;
enum err retro_places_load(struct engine *engine) MUST_USE;
void retro_places_end(struct retro *retro, struct store_batch *batch, uint32_t day); /* called when the day is deleted */

/* retro_look.c */
enum err retro_look(const struct engine *engine, struct observable value, struct retro_sum *out) MUST_USE;
void retro_look_work(struct engine *engine);
/* "on 3 December, a few dozen times" */
void retro_sum_text(char *out, size_t size, const struct retro_sum *sum);

#endif
