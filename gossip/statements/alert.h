/* alert: the receipt that an alert's author gets: a recipient's node has the alert, or a person there has seen it. PROTOCOL.md
   5.11 */
#ifndef GOSSIP_ALERT_H
#define GOSSIP_ALERT_H

#include "crypto/agency.h"
#include "gossip/codec/schema.h"

#define ALERT_TYPE "x-comity-alert" /* STIX type of an alert */
/* STIX type of a group's task, common time of action, or report of a finished task */
#define TASK_TYPE            "x-comity-task"
#define ALERT_RECEIPT_TYPE   "comity-alert-receipt"
#define ALERT_TEXT_BYTES_MAX 65536
#define ALERT_NOTICE_KEY     "incident_notice" /* true in an alert that tells another state of an incident */

/* The purposes of INTERPOL's notices, under names of their own: these are none of INTERPOL's. Null for a number without one. */
const char *alert_kind_name(uint64_t number);

struct alert_receipt {
    struct bytes id; /* the alert's STIX id */
    uint8_t author[AGENCY_ID_BYTES];
    uint64_t received_ms, seen_ms; /* when the node received the alert, and when a person saw it (0: nobody has yet) */
};
SCHEMA_FOR(alert_receipt);

#endif
