#include "node/web/value_sort.h"

#include <assert.h>
#include <stdlib.h>

#define VALUE_AT 3 /* a record is the value's kind (1 byte), size (2) and bytes */

/* A record with its kind and first seven bytes as a number, which decides nearly every comparison. */
struct place {
    uint64_t head;
    const uint8_t *record;
};

struct value_run {
    struct place least;
    struct bytes rest; /* of the spool's block, behind `least` */
    struct spool *spool;
};

static struct observable value_of(const uint8_t *record) {
    return (struct observable){(enum observable_kind)record[0], bytes_of(record + VALUE_AT, get_be16(record + 1))};
}

static size_t record_bytes(const uint8_t *record) { return VALUE_AT + (size_t)get_be16(record + 1); }

static struct place place_of(const uint8_t *record) {
    uint8_t head[8] = {record[0]};
    const struct bytes value = value_of(record).value;
    memcpy(head + 1, value.data, value.size < sizeof head - 1 ? value.size : sizeof head - 1);
    return (struct place){get_be64(head), record};
}

static int place_order(const void *one, const void *other) {
    const struct place *a = one, *b = other;
    if (a->head != b->head) return a->head < b->head ? -1 : 1;
    return bytes_compare(value_of(a->record).value, value_of(b->record).value);
}

/* --- runs --- */

static void run_make(struct value_sort *sort) {
    struct value_run *runs = array_room(sort->runs, sort->run_count, &sort->run_capacity, sizeof *runs);
    struct place *places = calloc(sort->fresh_count, sizeof *places);
    struct spool *spool = runs && places && !sort->fresh.failed ? calloc(1, sizeof *spool) : NULL;
    if (runs) sort->runs = runs;
    if (spool) {
        const uint8_t *record = sort->fresh.data;
        for (size_t i = 0; i < sort->fresh_count; i++, record += record_bytes(record)) places[i] = place_of(record);
        qsort(places, sort->fresh_count, sizeof *places, place_order);
        for (size_t i = 0; i < sort->fresh_count; i++) spool_put(spool, bytes_of(places[i].record, record_bytes(places[i].record)));
        spool_rest(spool);
        runs[sort->run_count++] = (struct value_run){.spool = spool};
    }
    sort->failed |= !spool || spool->failed;
    free(places);
    buf_clear(&sort->fresh);
    sort->fresh_count = 0;
}

void value_sort_add(struct value_sort *sort, struct observable value) {
    assert(!sort->merging && value.value.size <= ITEM_VALUE_BYTES_MAX);
    buf_put_u8(&sort->fresh, (uint8_t)value.kind);
    buf_put_u16(&sort->fresh, (uint16_t)value.value.size);
    buf_put(&sort->fresh, value.value);
    sort->fresh_count++;
    if (sort->fresh.size >= VALUE_SORT_RUN_BYTES) run_make(sort);
}

/* False: the run is at its end. */
static bool run_step(struct value_run *run) {
    if (run->rest.size == 0) run->rest = spool_next(run->spool);
    if (run->rest.size == 0) return false;
    const size_t size = record_bytes(run->rest.data);
    run->least = place_of(run->rest.data);
    run->rest = bytes_of(run->rest.data + size, run->rest.size - size);
    return true;
}

static void run_free(struct value_run *run) {
    spool_free(run->spool);
    free(run->spool);
}

/* --- the merge --- */

static void heap_sink(struct value_sort *sort, size_t at) {
    struct value_run *runs = sort->runs;
    for (size_t child; (child = 2 * at + 1) < sort->run_count; at = child) {
        if (child + 1 < sort->run_count && place_order(&runs[child + 1].least, &runs[child].least) < 0) child++;
        if (place_order(&runs[at].least, &runs[child].least) <= 0) return;
        const struct value_run upper = runs[at];
        runs[at] = runs[child];
        runs[child] = upper;
    }
}

static void merge_begin(struct value_sort *sort) {
    if (sort->fresh_count > 0) run_make(sort);
    buf_free(&sort->fresh);
    sort->merging = true;
    for (size_t i = 0; i < sort->run_count; i++) sort->failed |= !run_step(&sort->runs[i]);
    for (size_t i = sort->run_count / 2; i-- > 0 && !sort->failed;) heap_sink(sort, i);
}

bool value_sort_next(struct value_sort *sort, struct observable *out) {
    if (!sort->merging) merge_begin(sort);
    if (sort->failed || sort->run_count == 0) return false;
    struct value_run *top = &sort->runs[0];
    *out = value_of(top->least.record);
    sort->given_last ^= 1;
    out->value.data = memcpy(sort->given[sort->given_last], out->value.data, out->value.size);
    if (!run_step(top)) {
        sort->failed = top->spool->failed;
        run_free(top);
        *top = sort->runs[--sort->run_count];
    }
    heap_sink(sort, 0);
    return true;
}

void value_sort_free(struct value_sort *sort) {
    for (size_t i = 0; i < sort->run_count; i++) run_free(&sort->runs[i]);
    free(sort->runs);
    buf_free(&sort->fresh);
    memset(sort, 0, sizeof *sort);
}
