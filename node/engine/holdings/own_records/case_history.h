/* case_history: a changed record must not stand under its first writer's name. Say Lena enters a note, and Doris corrects it. The
   case then has two more rows about the record: one says that Doris changed it and when, and the other is Lena's *earlier text*.

   An earlier text is no record, so nothing matches, lists or sends it. Only a subject's search and an erasure look at it, and it is
   removed with its record. gossip/AGENCY.md 5 */
#ifndef NODE_CASE_HISTORY_H
#define NODE_CASE_HISTORY_H

#include "node/engine/holdings/own_records/cases.h"
#include "node/formats/json/document_map.h"

#define CASE_HISTORY_SHOWN_MAX 50

struct case_change {
    struct bytes by, confirmed_by; /* as principal_text writes them; `confirmed_by`: the second person, if there was one */
    uint64_t at_ms;
};
SCHEMA_FOR(case_change);

/* Stores a record that the client adds or changes. `before` is the record that it replaces (null: none), and may have another key;
   the caller then removes that one. Errors as case_row_put. */
enum err own_record_put(struct engine *engine, struct store_batch *batch, const struct client *client, const struct case_row *row,
                        const struct case_row *before);
/* Notes that the record `before` has become the stored record with this key, which gets its history. */
enum err case_history_add(struct engine *engine, struct store_batch *batch, const struct client *client,
                          const struct case_row *before, const uint8_t key[static CASE_KEY_BYTES]);

/* Appends the keys of the record's changes, oldest first. */
void case_history_keys(struct buf *out, const struct engine *engine, const struct case_row *record);
/* Adds the record's newest changes, newest first: {at_ms, by, confirmed_by, fields, role, text, title, type}. All but the first
   three tell the earlier text, and are absent if that is not kept. Returns how many changes the client may see. */
uint64_t case_history_rows(struct document_rows *out, struct engine *engine, const struct client *client,
                           const struct case_row *record);

#endif
