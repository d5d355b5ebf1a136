#include "node/engine/base/runtime/records_index.h"

#include "crypto/bisect.h"
#include "node/engine/base/runtime/records.h"

#define GONE_SPARE 1024

/* Most keys have one row. */
struct list {
    uint64_t key, first;
    struct buf further;
};

void records_index_free(struct records_index *index) {
    for (struct list *list = nullptr; (list = hashtable_each(&index->lists, list));) buf_free(&list->further);
    hashtable_free(&index->lists);
    *index = (struct records_index){};
}

static size_t row_from(const struct records *records, uint64_t number) {
    return BISECT(i, 0, records->count, records->rows[i].number < number);
}

static uint64_t number_at(const struct list *list, size_t i) {
    return i == 0 ? list->first : get_be64(list->further.data + 8 * (i - 1));
}

static bool row_file(struct records_index *index, uint64_t key, uint64_t number) {
    const size_t known = index->lists.count;
    struct list *list = hashtable_put(&index->lists, sizeof *list, key);
    if (list && index->lists.count > known)
        list->first = number;
    else if (list)
        buf_put_u64(&list->further, number);
    return list && !list->further.failed;
}

static bool follow(struct records_index *index, const struct records *records, records_keys *keys) {
    uint64_t own[RECORDS_KEYS_MAX];
    bool good = true;
    if (index->filed > 2 * records->count + GONE_SPARE) records_index_free(index);
    for (size_t at = index->next < records->next ? row_from(records, index->next) : records->count; at < records->count; at++) {
        for (size_t i = keys(records, at, own); good && i-- > 0;) good = row_file(index, own[i], records->rows[at].number);
        index->filed++;
    }
    index->next = records->next;
    if (!good) records_index_free(index);
    return good;
}

/* Without memory, any row may have the key. */
size_t records_index_next(struct records_index *index, const struct records *records, records_keys *keys, uint64_t key, size_t at) {
    if (at >= records->count || !follow(index, records, keys)) return at;
    const struct list *list = hashtable_find(&index->lists, key);
    const size_t count = list ? 1 + list->further.size / 8 : 0;
    for (size_t next = BISECT(i, 0, count, number_at(list, i) < records->rows[at].number); next < count; next++) {
        const size_t found = row_from(records, number_at(list, next));
        if (found < records->count && records->rows[found].number == number_at(list, next)) return found;
    }
    return records->count;
}
