/* case_keys: lets a search of the agency's own records pass over those that cannot match. Each 64 entries of the table
   (case_rows.h) have a *sieve*: a Bloom filter for each entry, side by side, so that one look answers for all 64. Its keys are
   those of node/formats/text/text_keys.h, and the record's values, identifiers and id.

   Sieves are made in the background and stay in memory, with 288 bytes for an entry. One is wiped when any of its entries goes.
   Entries without a sieve are all compared. */
#ifndef NODE_CASE_KEYS_H
#define NODE_CASE_KEYS_H

#include "node/engine/holdings/own_records/case_subject.h"

/* Set the first three members, and zero the rest. Valid until the next change of any row. */
struct case_search {
    const struct case_sought *sought; /* null: every record */
    const uint8_t *case_id;           /* null: of any case */
    bool all;         /* also earlier texts, descriptions of cases and, last, tags: what a person's search has to find */
    size_t sieve_end; /* the entry behind the 64 that `entries` describes; 0: none */
    uint64_t entries; /* a bit for each that may match */
};
/* Like case_row_next, for the records in which case_sought_in may find something. */
bool case_search_next(const struct engine *engine, struct case_search *search, uint64_t *after, struct case_row *out);

/* For case_rows.c. */
void case_keys_work(struct engine *engine);
void case_keys_drop(struct case_rows *rows, size_t entry);
void case_keys_free(struct case_rows *rows);

#endif
