/* finding_fate: what became of a row of a report about affected hosts, as `comity notify` and a fetch count it. */
#ifndef NODE_FINDING_FATE_H
#define NODE_FINDING_FATE_H

/* What becomes of a row. */
enum finding_fate {
    FATE_SENT,
    FATE_REPEATED,
    FATE_UNROUTED, /* from here on, the row goes nowhere */
    FATE_TIED,
    FATE_PERSONAL,
    FATE_STRICTER,
    FATE_REFUSED,
    FATE_UNREAD,
    FATE_DISOWNED,
    FATE_FUTURE,
    FATE_COUNT
};
const char *finding_fate_name(enum finding_fate fate); /* "unrouted" */
const char *finding_fate_text(enum finding_fate fate); /* "no entry of the routing table fits" */

#endif
