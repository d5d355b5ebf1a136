#include "node/engine/matters/acknowledgements.h"

#include "gossip/codec/schema_table.h"
#include "node/engine/runtime/records.h"
#include "node/store/keys.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static void key_of(char out[static STORE_META_KEY_BYTES_MAX + 1], const char *id) {
    uint8_t hash[HASH_BYTES];
    char hex[17];
    hash_of(hash, "comity-matter", bytes_of_text(id), bytes_of(NULL, 0));
    hex_encode(hex, bytes_of(hash, 8));
    snprintf(out, STORE_META_KEY_BYTES_MAX + 1, META_MATTER "%s", hex);
}

SCHEMA_EITHER(acknowledgement, 5, NULL, IS(1), CHARS(id), CHARS(by), UINT(at_ms), CHARS(note), UINT(seen));

static enum err row_read(void *context, const char *key, struct bytes value) {
    struct acknowledgements *out = context;
    struct acknowledgement one;
    (void)key;
    /* skip an acknowledgement that cannot be read, such as one written by a later release: its matter is then shown as
       unacknowledged */
    if (!acknowledgement_read(&one, value)) return OK;
    struct acknowledgement *grown = array_room(out->list, out->count, &out->capacity, sizeof *grown);
    if (!grown) return ERR_MEMORY;
    out->list = grown;
    out->list[out->count++] = one;
    return OK;
}

static int compare(const void *a, const void *b) {
    return strcmp(((const struct acknowledgement *)a)->id, ((const struct acknowledgement *)b)->id);
}

enum err acknowledgements_read(struct acknowledgements *out, struct store *store) {
    enum err err = meta_load(store, META_MATTER, row_read, out);
    if (out->count > 1) qsort(out->list, out->count, sizeof *out->list, compare);
    return err;
}

void acknowledgements_free(struct acknowledgements *acknowledgements) {
    free(acknowledgements->list);
    *acknowledgements = (struct acknowledgements){0};
}

struct acknowledgement *acknowledgements_find(const struct acknowledgements *acknowledgements, const char *id) {
    struct acknowledgement wanted;
    if (acknowledgements->count == 0) return NULL;
    snprintf(wanted.id, sizeof wanted.id, "%s", id);
    return bsearch(&wanted, acknowledgements->list, acknowledgements->count, sizeof wanted, compare);
}

void acknowledgement_put(struct store_batch *batch, const struct acknowledgement *acknowledgement) {
    char key[STORE_META_KEY_BYTES_MAX + 1];
    struct buf value = {0};
    key_of(key, acknowledgement->id);
    acknowledgement_write(&value, acknowledgement);
    store_batch_meta(batch, key, bytes_of_buf(&value));
    buf_free(&value);
}

void acknowledgement_drop(struct store_batch *batch, const char *id) {
    char key[STORE_META_KEY_BYTES_MAX + 1];
    key_of(key, id);
    store_batch_meta_delete(batch, key);
}
