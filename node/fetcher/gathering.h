/* gathering: the state of one gather(), and what its kinds of list share. Internal to node/fetcher/. */
#ifndef NODE_GATHERING_H
#define NODE_GATHERING_H

#include "node/fetcher/download.h"
#include "node/fetcher/gather.h"
#include "node/fetcher/origin_url.h"

#include <sodium.h>
#include <stdio.h>

struct gathering {
    crypto_generichash_state digest; /* of the input */
    const struct fetcher_job *job;
    struct download *download;
    struct event_cache *cache;
    struct gathered *out;
    struct download_answer answer;
    struct origin_url address;
    struct buf url, page;
    int fd;
    uint64_t since_s;         /* older events are left out; 0: none is */
    uint64_t events, missing; /* in the input; that could not be downloaded */
    unsigned failures;        /* of events in a row, for which the server had no answer */
};

#define GATHERING_FAIL(work, ...) (snprintf((work)->out->error, FETCHER_ERROR_BYTES, __VA_ARGS__), false)
#define GATHERING_OLD             "events that are older than --max-age"

/* Appends to the input; the signature is that of download_request.take. */
bool gathering_put(void *work, struct bytes piece);
void gathering_left_out(struct gathering *work, uint64_t count, const char *reason);
void gathering_note(struct gathering *work, const char *format, ...) __attribute__((format(printf, 2, 3)));

/* Sets work->url: the operator's address without a last part `tail`, then `name`, then the operator's query. */
void gathering_url(struct gathering *work, const char *tail, const char *name);
/* Gets work->url into work->page. Of `request`, only accept, seen and json count. */
bool gathering_get(struct gathering *work, struct download_request request);
/* What makes a request conditional; null: the list is wanted even if it is unchanged. */
const struct fetcher_seen *gathering_seen(const struct gathering *work);
/* Notes what the last answer says about its version. False: it is older than the last edition. */
bool gathering_version(struct gathering *work);

/* Adds work->page to the input's array of events. */
bool gathering_event(struct gathering *work);
bool gathering_events_end(struct gathering *work);
/* Adds the event as the cache has it. `entry` may be null. *had: the cache had it. */
bool gathering_event_cached(struct gathering *work, struct event_cached *entry, bool *had);
/* Call when an event could not be downloaded, as out->error says: it keeps its last values, and is named. False: it is no use to
   go on. */
bool gathering_missing(struct gathering *work, const char *cached, const char *noun, const char *name);
static inline bool gathering_event_missing(struct gathering *work, const char *uuid) {
    return gathering_missing(work, uuid, "event", uuid);
}

bool gather_csaf(struct gathering *work);
bool gather_feed(struct gathering *work);
bool gather_misp(struct gathering *work);
bool gather_taxii(struct gathering *work);

#endif
