/* acknowledgements: the person, time and note of each acknowledgement of a matter. Nothing else about matters is stored.
   Acknowledgements are read from the store whenever matters are collected. Meta: "secret/matter/" and 16 digits of the id's
   hash. */
#ifndef NODE_ACKNOWLEDGEMENTS_H
#define NODE_ACKNOWLEDGEMENTS_H

#include "gossip/codec/schema.h"
#include "node/control/matter.h"
#include "node/engine/base/runtime/principal.h"
#include "node/store/store.h"

#define ACKNOWLEDGEMENT_NOTE_BYTES_MAX 400

struct acknowledgement {
    char id[MATTER_ID_BYTES];
    char by[PRINCIPAL_TEXT_BYTES]; /* who acknowledged the matter, such as "login 1000" */
    uint64_t at_ms;
    char note[ACKNOWLEDGEMENT_NOTE_BYTES_MAX + 1];
    uint64_t
        /* digest (matter_seen) of the matter as it was when the person acknowledged it; 0: an earlier release stored the
           acknowledgement, or it is a copy to send to another node */
        seen;
};
SCHEMA_FOR(acknowledgement);

/* All stored acknowledgements of matters. Zero-initialise. */
struct acknowledgements {
    struct acknowledgement *list; /* the acknowledgements, sorted by matter id */
    size_t count, capacity;
};

enum err acknowledgements_read(struct acknowledgements *out, struct store *store);
void acknowledgements_free(struct acknowledgements *acknowledgements);
struct acknowledgement *acknowledgements_find(const struct acknowledgements *acknowledgements, const char *id);

void acknowledgement_put(struct store_batch *batch, const struct acknowledgement *acknowledgement);
void acknowledgement_drop(struct store_batch *batch, const char *id);

struct person_query;
/* The finder of the notes (ledger/person_data.h). The matter stays acknowledged when its note is erased. */
enum err acknowledgements_person(struct person_query *query);

#endif
