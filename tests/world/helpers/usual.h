/* usual: the body of any request, made from the table of its fields. It asks for as much as its principal may have. */
#ifndef TESTS_USUAL_H
#define TESTS_USUAL_H

#include "node/engine/base/runtime/request.h"

#include <stddef.h>

#define USUAL_FIELDS_MAX 64

/* Make it static: it is large, and keeps its lists' memory for the next record. */
struct usual {
    alignas(max_align_t) uint8_t record[32768]; /* as in node/engine/base/runtime/request.c */
    struct buf lists[USUAL_FIELDS_MAX];         /* for each field, the values of a list */
};

/* Fills the record of a request that has a table, for the node of this engine. Returns it. */
uint8_t *usual_record(struct usual *usual, const struct request *request, const struct principal *principal,
                      const struct engine *engine);

bool field_named(const struct schema_field *field, const char *name);
bool field_takes_text(const struct schema_field *field);
/* A list gets the word as its only value, which is written to `list`. */
void field_text_set(uint8_t *member, const struct schema_field *field, const char *word, struct buf *list);
void field_number_set(uint8_t *member, const struct schema_field *field, uint64_t number);

#endif
