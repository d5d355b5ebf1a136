/* alert_part: what an application adds to `comity alert`: audiences that are no agencies. */
#ifndef NODE_ALERT_PART_H
#define NODE_ALERT_PART_H

#include "node/cmd/cli/command.h"

struct alert_part {
    bool (*takes)(const struct invocation *invocation); /* is this `alert send` for it? */
    enum outcome (*send)(const struct invocation *invocation, struct bytes text);
    /* For `alert status`: gets a document whose keys are printed beside the agencies' receipts, or alone if an alert is named. */
    enum outcome (*status)(const struct invocation *invocation, struct buf *document);
    void (*status_words)(struct buf *out, struct bytes document);
};

const struct alert_part *alert_part_find(void); /* null: no application has one */

#endif
