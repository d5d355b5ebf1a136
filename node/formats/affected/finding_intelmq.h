/* finding_intelmq: a finding as an event of IntelMQ: one flat JSON object in a line, as its parser `json` reads it with
   `splitlines`. known_formats.txt says which cells have a field there; the others go under "extra.". Pure. */
#ifndef NODE_FINDING_INTELMQ_H
#define NODE_FINDING_INTELMQ_H

#include "gossip/records/label.h"
#include "node/formats/affected/finding.h"

/* What is known of the notification that brought the row. */
struct finding_origin {
    const char *sender;   /* the agency's name: feed.provider */
    uint64_t received_ms; /* time.observation */
    enum tlp tlp;
};

/* Appends the line. Failures stand in out->failed. */
void finding_intelmq_put(struct buf *out, const struct finding *row, const struct finding_origin *origin);

#endif
