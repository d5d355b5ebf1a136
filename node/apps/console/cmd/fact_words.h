/* fact_words: what the node knows of a value beside its objects (node/apps/console/engine/dossiers/value_facts.h), for people. */
#ifndef NODE_FACT_WORDS_H
#define NODE_FACT_WORDS_H

#include "crypto/bytes.h"

/* Appends a table each for the document's constituent, findings and tags; nothing for those that it lacks. */
void fact_words(struct buf *out, struct bytes document);
/* How many rows those tables have. */
size_t fact_count(struct bytes document);
/* Appends who has recalled the value that an answer to "dossier value" is about, if anybody has. */
void recall_words(struct buf *out, struct bytes document);

#endif
