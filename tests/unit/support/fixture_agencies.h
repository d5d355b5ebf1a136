/* fixture_agencies: agencies of one engine each, that pin each other, without processes and network: what one says to others waits
   in a list, and a test decides who hears which message, when, and how often. The clocks are the test's. */
#ifndef TESTS_FIXTURE_AGENCIES_H
#define TESTS_FIXTURE_AGENCIES_H

#include "gossip/codec/pack.h"
#include "node/engine/runtime/runtime.h"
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
    uint64_t told;         /* number of its next message */
};

/* A message on its way. */
struct told {
    size_t from;       /* index of its author */
    struct bytes to;   /* agency ids */
    struct buf record; /* as it waits in the author's store */
    struct bytes item; /* within it */
    char id[ITEM_ID_BYTES_MAX + 1];
};

extern struct fixture_agency fixture_agencies[AGENCIES_MAX];
extern struct told *fixture_told;
extern size_t fixture_told_count;

void fixture_agencies_open(size_t count); /* "a", "b" ... */
void fixture_agencies_close(void);
void fixture_agency_restart(size_t which); /* what is not in the store is forgotten */
const uint8_t *fixture_id_of(size_t which);

/* Asks over the control socket. The document (empty: none) of the answer, or ERR_ and its text; borrowed until the next call. */
enum err fixture_ask(size_t which, enum frame_type type, const struct buf *body, struct bytes *answer);

/* Message number `which` of the list comes in at `at`, whoever it was meant for. */
void fixture_hear(size_t at, size_t which);
/* The same for any text that `from` signed. */
void fixture_hear_text(size_t at, size_t from, const char *type, struct bytes text);
/* All that was not heard yet, in the order in which it was said, by those it names and by their authors. */
void fixture_hear_all(void);
/* Is the agency among those that the message names, or its author? */
bool fixture_meant(const struct told *told, size_t which);

/* The store's rows below a name, each as hexadecimal digits of key and value in a line. */
void fixture_rows(struct buf *out, size_t which, const char *prefix);

#endif
