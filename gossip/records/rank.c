#include "gossip/records/rank.h"

#include <string.h>

#define VERSION    1
#define SEQ_AT     (1 + NODE_ID_BYTES)
#define WRITTEN_AT (SEQ_AT + 8)
#define NOTE_BYTES (WRITTEN_AT + 8)

static_assert(NOTE_BYTES <= BLOCK_NOTE_BYTES_MAX, "a rank is a note");

bool rank_same(const struct rank *a, const struct rank *b) {
    return a->seq == b->seq && a->written_ms == b->written_ms && memcmp(a->node_id, b->node_id, NODE_ID_BYTES) == 0;
}

struct block_note rank_note(struct rank rank) {
    if (rank.seq == 0) return (struct block_note){0};
    struct block_note note = {.size = NOTE_BYTES, .data = {VERSION}};
    memcpy(note.data + 1, rank.node_id, NODE_ID_BYTES);
    put_be64(note.data + SEQ_AT, rank.seq);
    put_be64(note.data + WRITTEN_AT, rank.written_ms);
    return note;
}

struct rank rank_of_note(struct block_note note) {
    if (note.size != NOTE_BYTES || note.data[0] != VERSION) return (struct rank){0};
    struct rank rank = {.seq = get_be64(note.data + SEQ_AT), .written_ms = get_be64(note.data + WRITTEN_AT)};
    memcpy(rank.node_id, note.data + 1, NODE_ID_BYTES);
    /* The greatest numbers stand for "not yet" and "never". */
    return rank.seq == 0 || rank.written_ms > INT64_MAX ? (struct rank){0} : rank;
}
