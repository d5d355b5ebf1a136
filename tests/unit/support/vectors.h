/* vectors: writes tests/golden/vectors.json, an array of flat objects: each a formula of PROTOCOL.md with all its inputs, or an
   input that must be refused, with the error. test_vectors.c compares the file. */
#ifndef TESTS_VECTORS_H
#define TESTS_VECTORS_H

#include "crypto/bytes.h"
#include "crypto/err.h"

extern struct buf vectors;

void vector_begin(const char *section, const char *name);
void vector_hex(const char *key, const void *data, size_t size);
void vector_bytes(const char *key, const struct buf *value);
void vector_hexes(const char *key, const void *data, size_t size, size_t count); /* `count` values of `size` bytes each */
void vector_text(const char *key, const char *value);
void vector_number(const char *key, uint64_t value);
void vector_json(const char *key, const char *value); /* any JSON, written unchanged */
void vector_refused(enum err err);                    /* the input must be refused with this error */
void vector_end(void);
#define VECTOR_HEX(key, value) vector_hex(key, value, sizeof(value))

void vectors_items(void);      /* PROTOCOL.md 5.3 */
void vectors_statements(void); /* PROTOCOL.md 5.3, 5.7, 5.8, 5.10 */
void vectors_proofs(void);     /* PROTOCOL.md 3.9, 4.5, 5.6, 5.9, 5.15 */
void vectors_links(void);      /* PROTOCOL.md 6.1 to 6.3, 6.7 */

#endif
