/* remarks: a reader has to be able to answer an author, and its words must not outlive what they are about. Say A has published a
   report, and B finds a typing error in it. B's comment is an ordinary object (node/formats/stix/comment.h) that goes to A
   (comment_send.c), and from there to the other readers if B wants that (onward.h). A accepts the value that it proposes
   (comment_accept.c). When A recalls the report, B's node recalls the comment.

   This file: a table of the stored comments, and of partners' corrections, so that neither a page nor the news (news.h) has to
   search the store. It also finds the comments whose subjects have changed (following.h). A
   row has no words; they are read when it is shown. Meta key "secret/remark/NUMBER". */
#ifndef NODE_REMARKS_H
#define NODE_REMARKS_H

#include "gossip/statements/comment_fate.h"
#include "node/control/secrecy.h"
#include "node/engine/base/ownlog/inflight.h"
#include "node/engine/base/runtime/module.h"
#include "node/engine/base/runtime/records.h"
#include "node/engine/base/runtime/state.h"

#define REMARKS_EACH_MAX 4096 /* of one partner; its corrections give way first */

struct remark {
    enum { REMARK_COMMENT = 1, REMARK_CORRECTION = 2 } kind;
    struct bytes id, about; /* of a correction they are the same */
    uint8_t agency_id[AGENCY_ID_BYTES], about_author[AGENCY_ID_BYTES];
    uint64_t at_ms;      /* when it arrived; of a topic's post, when it was written, if that is earlier */
    uint64_t version_ms; /* of a correction: its `modified` */
    bool inside;         /* it is this agency's, and went to nobody else */
    /* This node has had the subject. Otherwise a sibling's comment may only have come before it. */
    bool met;
    uint64_t accepted_ms;      /* when this node found that its agency's proposal was accepted; 0: it has not */
    struct secrecy least;      /* the label and group with which it arrived */
    bool for_readers;          /* it is meant for the object's other readers too */
    enum fate_of_comment fate; /* of such a comment, at its writer and at the object's author */
    bool in_topic;
    uint64_t harmless; /* of this agency's dispute: what it calls harmless (blocking/own_word.h) */
};
SCHEMA_FOR(remark);

struct remarks {
    struct records rows;     /* each is marked with its subject (remarks_mark) */
    struct inflight watched; /* the marks of all ids that rows name, or have named */
    struct inflight touched; /* of those, the ones of which a version has come or gone since the last pass began */
    struct inflight passing; /* the same for the pass that is under way */
    bool all;                /* that pass looks at every row */
    uint64_t pass_at;        /* the number of its next row; 0: none is under way */
    uint64_t touched_ms;     /* monotonic time of the pass for `touched`; 0: none is due */
    uint64_t all_ms;         /* and of the next one over all rows */
};
MODULE_STATE(remarks);

uint64_t remarks_mark(const struct engine *engine, struct bytes id);
/* `out` points into the row. False: it cannot be read. */
bool remarks_at(const struct engine *engine, size_t index, struct remark *out) MUST_USE;
/* The index of this agency's comment with this id; SIZE_MAX: it has no row. `out` points into the row. */
size_t remarks_find(const struct engine *engine, struct bytes id, const uint8_t agency_id[static AGENCY_ID_BYTES],
                    struct remark *out);
/* Has the rows that name this id compared with the store, after this pause at the latest. */
void remarks_touch(struct engine *engine, struct bytes id, uint64_t pause_ms);

enum err remarks_load(struct engine *engine);
void remarks_free(struct engine *engine);
void remarks_work(struct engine *engine);
void remarks_arrived(struct engine *engine, struct store_batch *batch, const struct arrived *object);
struct object_view;
/* For an item that was stored before this module was (migrations/passes.h). */
void remarks_take_up(struct engine *engine, struct store_batch *batch, const struct object_view *view);
void remarks_withdrawn(struct engine *engine, struct store_batch *batch, const struct withdrawn *object);

#endif
