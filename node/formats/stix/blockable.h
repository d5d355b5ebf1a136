/* blockable: which of its values does an object ask its readers to block, and from when to when? The object's text decides, for
   that is what people read; the values indexed beside it (gossip/records/item.h) are its author's word, and this node may have
   taken some of them away. A value counts when it stands in both. Pure.

   The caller walks the text (jsonwalk.h) and passes its events on. */
#ifndef NODE_BLOCKABLE_H
#define NODE_BLOCKABLE_H

#include "gossip/records/item.h"
#include "node/formats/json/jsonwalk.h"

enum blockable_answer {
    BLOCKABLE_NOTHING, /* the text is no indicator's */
    BLOCKABLE_VALUES,  /* those of `named`, from from_ms to until_ms */
    BLOCKABLE_REVOKED,
    BLOCKABLE_BENIGN, /* indicator_types, or a label, says that it stands for something harmless */
    BLOCKABLE_TOLD,   /* MISP's to_ids is off: it is told, and nobody shall be alarmed by it */
    /* values joined by AND or FOLLOWEDBY, negated, or to be seen several times: none of them means anything alone */
    BLOCKABLE_JOINED,
    /* it names no value, but what values look like (LIKE, MATCHES, ...), or speaks another language than STIX patterns */
    BLOCKABLE_FORM,
    BLOCKABLE_BROKEN /* its pattern is none, or its times are none */
};

struct blockable {
    enum blockable_answer answer;
    bool joined;                /* as BLOCKABLE_JOINED, whatever else holds */
    uint64_t from_ms, until_ms; /* wall time: in force from the first until before the second; until_ms 0: for ever */
    size_t missing;             /* values that the text asks to block and that are not indexed */
    uint64_t named[(ITEM_OBSERVABLES_MAX + 63) / 64]; /* a bit for each of the item's observables */
};

static inline bool blockable_names(const struct blockable *blockable, size_t index) {
    return blockable->answer == BLOCKABLE_VALUES && (blockable->named[index / 64] >> index % 64 & 1) != 0;
}

struct blockable_reader;                                     /* reusable; one per thread */
struct blockable_reader *blockable_reader_new(void);         /* null without memory */
void blockable_reader_free(struct blockable_reader *reader); /* null is fine */

/* Before the text of `item` is walked; its observables are sorted. */
void blockable_begin(struct blockable_reader *reader, const struct item *item, struct blockable *out);
void blockable_open(struct blockable_reader *reader, bool object);
void blockable_close(struct blockable_reader *reader);
void blockable_key(struct blockable_reader *reader, struct bytes key);
void blockable_string(struct blockable_reader *reader, struct bytes value);
void blockable_scalar(struct blockable_reader *reader, enum jsonwalk_scalar scalar, struct bytes number);
/* After it was walked to its end. */
void blockable_end(struct blockable_reader *reader);

#endif
