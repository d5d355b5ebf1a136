/* wave_words: the answer to "notify wave", for people and as CSV. `by` is "day", "sector" or "problem". */
#ifndef NODE_CMD_WAVE_WORDS_H
#define NODE_CMD_WAVE_WORDS_H

#include "crypto/bytes.h"

#define WAVE_INCOMPLETE "the node is still indexing its findings, so hosts are missing: try again in a minute"

bool wave_has_view(const char *by);
/* `by` null: all tables. */
void wave_words(struct buf *out, struct bytes document, const char *by);
void wave_csv(struct buf *out, struct bytes document, const char *by);
/* The answers to "notify flaw" and "notify totals"; nothing if they have nothing. */
void flaw_words(struct buf *out, struct bytes document);
void totals_words(struct buf *out, struct bytes document);
/* The answer to "notify preview". */
void totals_own_words(struct buf *out, struct bytes document);

#endif
