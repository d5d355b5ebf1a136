/* value_facts: what the node knows of one value beside the objects that report it. A hospital names an address, and no partner has
   reported that. But today's findings say that it is infected, and the table of constituents whose it is.

   Each part needs the right that its own requests need. A key is absent if the asker lacks that right, whatever the value is.

       findings      [{agency, notification, port, problem, seen_ms, state, tlp, to, type}...], the latest first
       constituents  [{contact, name, sector}...]: one, or none
       cases         [{case, id, title, tlp}...]: the own records that have the value
       tags          as "tag show" gives them
       facts_cut     a list has more rows, or the findings are still being indexed */
#ifndef NODE_VALUE_FACTS_H
#define NODE_VALUE_FACTS_H

#include "gossip/records/item.h"
#include "node/formats/json/document_map.h"

struct client;
struct engine;

/* Zero-initialise. */
struct value_facts {
    struct value_rows {
        bool allowed;
        struct document_rows rows;
    } findings, constituents, cases, tags;
    bool cut;
};

/* `value` is what `text` was read as. `most`: rows of findings, and of cases. Views end. */
enum err value_facts_find(struct value_facts *out, struct engine *engine, struct client *client, struct bytes text,
                          struct observable value, size_t most);
size_t value_facts_shown(const struct value_facts *facts); /* the rows that the ledger counts */
void value_facts_free(struct value_facts *facts);

#define VALUE_FACTS_KEY(facts, name) KEY_IF((facts)->name.allowed, KEY(#name, &(facts)->name.rows))
#define VALUE_FACTS_KEYS(facts)                                                                                                    \
    VALUE_FACTS_KEY(facts, findings), VALUE_FACTS_KEY(facts, constituents), VALUE_FACTS_KEY(facts, cases),                         \
        VALUE_FACTS_KEY(facts, tags), KEY_IF((facts)->cut, KEY("facts_cut", (bool)true))
#define VALUE_FACTS_MOST 50

#endif
