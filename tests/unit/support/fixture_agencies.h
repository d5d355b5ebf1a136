/* fixture_agencies: agencies with one engine each that pin each other, without processes or network. Their messages wait in a list,
   and a test decides who receives which message, when and how often. The test controls the clocks. */
#ifndef TESTS_FIXTURE_AGENCIES_H
#define TESTS_FIXTURE_AGENCIES_H

#include "gossip/codec/pack.h"
#include "node/engine/base/runtime/runtime.h"
#include "tests/unit/support/fixture_crypto.h"
#include "tests/unit/support/store_fixture.h"

#define AGENCIES_MAX 4
#define NOW_MS       (FIXTURE_NOW_MS + 1000)

extern uint64_t fixture_wall_ms, fixture_monotonic_ms;

struct fixture_agency {
    struct engine *engine;
    struct fixture store;
    struct buf chain;
    struct channel reader; /* the client's end of its control socket */
    uint64_t told;         /* sequence number of this agency's next message */
};

/* A message waiting for delivery. */
struct told {
    size_t from;       /* index of its author */
    struct bytes to;   /* the recipients' agency ids, concatenated */
    struct buf record; /* the message as it was queued in its author's store */
    struct bytes item; /* the encoded item; points into `record` */
    char id[ITEM_ID_BYTES_MAX + 1];
};

extern struct fixture_agency fixture_agencies[AGENCIES_MAX];
extern struct told *fixture_told;
extern size_t fixture_told_count;

void fixture_agencies_open(size_t count); /* the agencies are named "a", "b" ... */
void fixture_agencies_close(void);
void fixture_agency_restart(size_t which); /* loses everything that is not in the store */
const uint8_t *fixture_id_of(size_t which);

/* Sends a request over the control socket. `answer` gets the reply's document (empty: none) or the error's text, valid until the
   next call. */
enum err fixture_ask(size_t which, enum frame_type type, const struct buf *body, struct bytes *answer);

/* Delivers message number `which` to agency `at`, even if that is not its recipient. */
void fixture_hear(size_t at, size_t which);
/* Delivers an arbitrary text, signed by `from`, to agency `at`. */
void fixture_hear_text(size_t at, size_t from, const char *type, struct bytes text);
/* Delivers all pending messages in order, to their recipients and their authors. */
void fixture_hear_all(void);
/* Is the agency among those that the message names, or its author? */
bool fixture_meant(const struct told *told, size_t which);

/* Dumps the store's rows with this prefix, one per line, with key and value in hexadecimal. */
void fixture_rows(struct buf *out, size_t which, const char *prefix);

#endif
