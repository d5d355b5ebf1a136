/* publish_screen: a publication's report at a terminal. It begins with what has happened. Objects that share a refusal are summed
   up under it, by their values. */
#ifndef NODE_PUBLISH_SCREEN_H
#define NODE_PUBLISH_SCREEN_H

#include "node/client/publish_send.h"
#include "node/formats/stix/title.h"
#include "node/formats/text/name_list.h"

#define PUBLISH_SUMS_MAX 12

struct work;

/* Zero-initialise. */
struct publish_screen {
    struct title first; /* of the first object that was offered */
    struct publish_sum {
        enum publish_state state;
        char rule[64], reason[2 * INTAKE_REASON_BYTES];
        struct name_list names;
    } sums[PUBLISH_SUMS_MAX];
    size_t count;
    uint64_t others; /* verdicts with yet other reasons */
};

/* Does a person get this report? A stream's parts, and --verbose, have a line for each verdict. */
bool publish_screen_wanted(const struct work *work);
void publish_screen_add(struct work *work, const struct publish_verdict *verdict);
/* Appends the sums, and forgets them. */
void publish_screen_sums(struct work *work, struct buf *out);
/* Append the report's first line, and its last. */
void publish_screen_answer(const struct work *work, struct buf *out);
void publish_screen_undo(const struct work *work, struct buf *out);

#endif
