/* alert: what the author of an alert hears of it: that a node of a recipient has it, and that a person there has seen it.
   PROTOCOL.md 5.11 */
#ifndef GOSSIP_ALERT_H
#define GOSSIP_ALERT_H

#include "crypto/agency.h"
#include "gossip/codec/schema.h"

#define ALERT_TYPE "x-comity-alert" /* of the object */
/* of an object that belongs to a group: a task, a common time of action, or what was done */
#define TASK_TYPE          "x-comity-task"
#define ALERT_RECEIPT_TYPE "comity-alert-receipt"

struct alert_receipt {
    struct bytes id; /* of the alert */
    uint8_t author[AGENCY_ID_BYTES];
    uint64_t received_ms, seen_ms; /* seen 0: by nobody yet */
};
SCHEMA_FOR(alert_receipt);

#endif
