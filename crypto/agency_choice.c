#include "crypto/agency_choice.h"

#include "crypto/agency_charter.h"

#include <stdlib.h>
#include <string.h>

/* Offsets of the fields in a record's body: PROTOCOL.md 3, 3.1, 3.9 */
#define INDEX_AT      36
#define PREVIOUS_AT   40
#define TIME_AT       72
#define GENERATION_AT 80
#define ROOT_FIXED    92

/* A verified chain, split into its ordinary records (without length prefixes) and its charter (the root-signed list of nodes). */
struct parts {
    struct bytes records[AGENCY_RECORDS_MAX];
    size_t count;
    struct bytes charter;
};

static struct bytes record_next(struct cursor *cursor) { return cursor_take(cursor, cursor_u16(cursor)); }

static void parts_read(struct parts *out, struct bytes chain) {
    struct cursor cursor = cursor_of(chain);
    *out = (struct parts){0};
    while (cursor.left > 0) {
        struct bytes record = record_next(&cursor);
        if (cursor.failed) return;
        if (agency_is_charter(record))
            out->charter = record;
        else if (out->count < AGENCY_RECORDS_MAX)
            out->records[out->count++] = record;
    }
}

static void record_put(struct buf *out, struct bytes record) {
    buf_put_u16(out, (uint16_t)record.size);
    buf_put(out, record);
}

struct bytes agency_charter_of(struct bytes chain) {
    struct cursor cursor = cursor_of(chain);
    while (cursor.left > 0 && !cursor.failed) {
        struct bytes record = record_next(&cursor);
        if (!cursor.failed && agency_is_charter(record)) return record;
    }
    return bytes_of(NULL, 0);
}

bool agency_released(struct buf *out, struct bytes chain) {
    struct cursor cursor = cursor_of(chain);
    const size_t start = out->size;
    uint32_t expected = 0;
    while (cursor.left > 0) {
        struct bytes record = record_next(&cursor);
        if (cursor.failed) break;
        if (agency_is_charter(record)) continue;
        if (get_be32(record.data + INDEX_AT) != expected++) break;
        record_put(out, record);
        if (cursor.left == 0) return true;
    }
    if (cursor.left == 0 && !cursor.failed) return true;
    out->size = start;
    return false;
}

bool agency_released_accepts(struct buf *out, struct bytes chain) {
    const size_t start = out->size;
    struct agency *agency = malloc(sizeof *agency);
    bool good = agency && agency_released(out, chain) && buf_result(out) == OK &&
                agency_parse(agency, bytes_of(out->data + start, out->size - start), NULL) == OK;
    free(agency);
    if (!good) out->size = start;
    return good;
}

enum err agency_roots(struct buf *out, struct bytes chain) {
    struct cursor cursor = cursor_of(chain);
    while (cursor.left > 0) {
        struct bytes record = record_next(&cursor);
        if (cursor.failed) return ERR_TRUNCATED;
        if (!agency_is_charter(record) && record.data[1] == AGENCY_ROOT) record_put(out, record);
    }
    return buf_result(out);
}

/* Returns the next record that is not a charter; empty at the end. */
static struct bytes plain_next(struct cursor *cursor) {
    while (cursor->left > 0) {
        struct bytes record = record_next(cursor);
        if (cursor->failed) break;
        if (!agency_is_charter(record)) return record;
    }
    return bytes_of(NULL, 0);
}

uint32_t agency_common(struct bytes one, struct bytes two) {
    struct cursor a = cursor_of(one), b = cursor_of(two);
    for (uint32_t count = 0;; count++) {
        struct bytes record = plain_next(&a);
        if (record.size == 0 || !bytes_equal(record, plain_next(&b))) return count;
    }
}

bool agency_contains(struct bytes chain, struct bytes other) {
    struct cursor a = cursor_of(chain), b = cursor_of(other);
    struct bytes charter = agency_charter_of(other);
    if (charter.size > 0 && !bytes_equal(charter, agency_charter_of(chain))) return false;
    for (struct bytes record; (record = plain_next(&b)).size > 0;)
        if (!bytes_equal(record, plain_next(&a))) return false;
    return other.size > 0 && !b.failed;
}

/* --- ROOT records --- */

static struct bytes root_body(struct bytes record) {
    const uint8_t *at = record.data;
    size_t size = ROOT_FIXED + 32 * ((size_t)at[85] + at[87] + at[88]) + (size_t)NODE_ID_BYTES * at[89] + at[90];
    return bytes_of(at, size <= record.size ? size : record.size);
}

static bool is_root(struct bytes record) { return record.size > ROOT_FIXED && record.data[1] == AGENCY_ROOT; }

/* True if the two chains have different ROOT records for the same generation of root keys. */
static bool contradict(const struct parts *a, const struct parts *b) {
    for (size_t i = 0; i < a->count; i++)
        for (size_t k = 0; is_root(a->records[i]) && k < b->count; k++)
            if (is_root(b->records[k]) &&
                get_be32(a->records[i].data + GENERATION_AT) == get_be32(b->records[k].data + GENERATION_AT) &&
                !bytes_equal(root_body(a->records[i]), root_body(b->records[k])))
                return true;
    return false;
}

/* --- charters: root-signed lists of an agency's nodes --- */

/* True if charter `one` has a later generation or a later time. A tie is broken by the bytes, so that all nodes agree. */
static bool charter_newer(struct bytes one, struct bytes two) {
    if (one.size == 0 || two.size == 0) return one.size > 0;
    uint32_t generation = get_be32(one.data + GENERATION_AT), other = get_be32(two.data + GENERATION_AT);
    if (generation != other) return generation > other;
    int order = memcmp(one.data + TIME_AT, two.data + TIME_AT, 8);
    if (order == 0) order = memcmp(one.data, two.data, one.size < two.size ? one.size : two.size);
    return order > 0;
}

/* Returns the number of records that precede the charter in this chain; 0 if the charter belongs to another chain. */
static size_t charter_place(const struct parts *parts, const struct agency *agency, struct bytes charter) {
    const uint32_t index = get_be32(charter.data + INDEX_AT);
    for (size_t i = 0; i < parts->count; i++) {
        if (get_be32(parts->records[i].data + INDEX_AT) != index) continue;
        const uint8_t *hash = i + 1 < parts->count ? parts->records[i + 1].data + PREVIOUS_AT : agency->head;
        return memcmp(hash, charter.data + PREVIOUS_AT, HASH_BYTES) == 0 ? i + 1 : 0;
    }
    return 0;
}

static enum err chain_write(struct buf *out, const struct parts *parts, struct bytes charter, size_t place) {
    for (size_t i = 0; i < parts->count; i++) {
        record_put(out, parts->records[i]);
        if (i + 1 == place) record_put(out, charter);
    }
    return buf_result(out);
}

enum err agency_with_charter(struct buf *out, struct bytes chain, struct bytes charter) {
    struct parts *parts = malloc(sizeof *parts);
    struct agency *agency = malloc(sizeof *agency);
    enum err err = parts && agency ? agency_parse(agency, chain, NULL) : ERR_MEMORY;
    if (err == OK) {
        parts_read(parts, chain);
        size_t place = agency_is_charter(charter) && charter.size > GENERATION_AT ? charter_place(parts, agency, charter) : 0;
        err = place > 0 ? chain_write(out, parts, charter, place) : ERR_CHAIN;
    }
    free(parts);
    free(agency);
    return err;
}

/* --- choosing between two chains --- */

struct candidate {
    struct parts parts;
    struct agency agency;
    /* the records of one of the two competing chains, followed by the newer of the two chains' charters if that charter fits these
       records */
    struct buf chain;
    bool chartered; /* the newest charter (root-signed list of nodes) belongs to this chain */
};

static enum err candidate_open(struct candidate *out, struct bytes chain) {
    parts_read(&out->parts, chain);
    return agency_parse(&out->agency, chain, NULL);
}

static enum err candidate_charter(struct candidate *out, struct bytes chain, struct bytes charter) {
    size_t place = charter.size > 0 && !out->agency.records_absent ? charter_place(&out->parts, &out->agency, charter) : 0;
    bool own = charter.size > 0 && bytes_equal(charter, out->parts.charter);
    out->chartered = own || place > 0;
    if (own || place == 0) {
        buf_put(&out->chain, chain);
        return buf_result(&out->chain);
    }
    enum err err = chain_write(&out->chain, &out->parts, charter, place);
    if (err == OK) err = agency_parse(&out->agency, bytes_of_buf(&out->chain), NULL);
    return err;
}

/* True if the chain `longer` begins with all records of the chain `shorter`. */
static bool continues(const struct parts *longer, const struct parts *shorter) {
    for (size_t i = 0; i < shorter->count; i++)
        if (i >= longer->count || !bytes_equal(longer->records[i], shorter->records[i])) return false;
    return true;
}

static size_t revoked_by_root(const struct agency *agency) {
    size_t count = 0;
    for (size_t i = 0; i < agency->node_count; i++) count += agency->nodes[i].revoked && !agency->nodes[i].suspended;
    return count;
}

/* Chooses between two chains of one agency: 1 if the first wins, -1 if the second wins. The later generation of root keys wins,
   then the chain to which the newest charter belongs. If that charter belongs to both, the chain in which root keys have revoked
   more nodes wins, so that a record on an outdated chain brings no stolen node back. Then the one with more root-signed records,
   then the longer one: all nodes must choose alike here, because the holder of an ops key can make any number of continuations. If
   it belongs to neither, returns 0, and nodes may choose differently. */
static int weigh(const struct candidate *one, const struct candidate *two) {
    const struct agency *a = &one->agency, *b = &two->agency;
    if (a->generation != b->generation) return a->generation > b->generation ? 1 : -1;
    if (one->chartered != two->chartered) return one->chartered ? 1 : -1;
    if (!one->chartered) return 0;
    if (revoked_by_root(a) != revoked_by_root(b)) return revoked_by_root(a) > revoked_by_root(b) ? 1 : -1;
    if (a->vouched != b->vouched) return a->vouched > b->vouched ? 1 : -1;
    if (a->record_count != b->record_count) return a->record_count > b->record_count ? 1 : -1;
    return memcmp(a->head, b->head, HASH_BYTES) < 0 ? 1 : -1;
}

static enum agency_choice choose(const struct candidate *held, const struct candidate *other, const struct candidate **out) {
    *out = held;
    if (continues(&held->parts, &other->parts)) return AGENCY_GROWS;
    if (continues(&other->parts, &held->parts)) {
        *out = other;
        return AGENCY_GROWS;
    }
    if (contradict(&held->parts, &other->parts)) return AGENCY_SPLIT;
    int order = weigh(held, other);
    if (order < 0) *out = other;
    return order < 0 ? AGENCY_OVERRULED : order > 0 ? AGENCY_GROWS : AGENCY_PARTED;
}

enum err agency_choose(struct buf *out, enum agency_choice *choice, struct bytes held, struct bytes other) {
    struct candidate *both = calloc(2, sizeof *both);
    const struct candidate *chosen;
    enum err err = both ? candidate_open(&both[0], held) : ERR_MEMORY;
    if (err == OK) err = candidate_open(&both[1], other);
    if (err == OK) {
        bool newer = charter_newer(both[1].parts.charter, both[0].parts.charter);
        struct bytes charter = both[newer].parts.charter;
        err = candidate_charter(&both[0], held, charter);
        if (err == OK) err = candidate_charter(&both[1], other, charter);
    }
    if (err == OK) {
        *choice = choose(&both[0], &both[1], &chosen);
        bool same = bytes_equal(bytes_of_buf(&chosen->chain), held);
        if (same && *choice == AGENCY_GROWS) *choice = AGENCY_SAME;
        if (!same && (*choice == AGENCY_GROWS || *choice == AGENCY_OVERRULED)) {
            buf_put(out, bytes_of_buf(&chosen->chain));
            err = buf_result(out);
        }
    }
    for (size_t i = 0; both && i < 2; i++) buf_free(&both[i].chain);
    free(both);
    return err;
}
