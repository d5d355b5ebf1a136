/* inquiry: a request for information between agencies, and what became of it. PROTOCOL.md 5.11 */
#ifndef GOSSIP_INQUIRY_H
#define GOSSIP_INQUIRY_H

#include "crypto/units.h"
#include "gossip/records/entry.h"
#include "gossip/records/item.h"
#include "gossip/codec/schema.h"

#define INQUIRY_TYPE           "comity-request"
#define INQUIRY_STATE_TYPE     "comity-request-state"
#define INQUIRY_CANCEL_TYPE    "comity-request-cancel"
#define INQUIRY_TERM_TYPE      "comity-request-term"
#define INQUIRY_LONGER_TYPE    "comity-request-longer"
#define INQUIRY_ATTACHED_MAX   4
#define INQUIRY_PERIOD_MS_MAX  (366ull * 24 * 3600 * 1000)
#define INQUIRY_ID_BYTES       16
#define INQUIRY_TEXT_BYTES_MAX 8192
#define INQUIRY_WORD_BYTES_MAX 512 /* legal basis, purpose, reason */
#define INQUIRY_OBJECTS_MAX    256 /* that an answer names */
/* The reason of an answer without objects that says that the asked agency holds nothing on the subject. */
#define INQUIRY_NO_RECORD "No record."

/* What is asked for, as a number that is part of the protocol: inquiry_kind_name. */
#define INQUIRY_KIND_PRESERVATION 17
#define INQUIRY_KIND_PRODUCTION   18
#define INQUIRY_KIND_REFERRAL     19 /* hands a case to the police. It is personal data, not police data, and needs level 1 */
#define INQUIRY_KIND_LAST         19
#define INQUIRY_KIND_PERSON                                                                                                        \
    10 /* from here on about persons: such a request holds personal and police data. Only nodes that announced it know them */

enum inquiry_urgency { INQUIRY_NORMAL = 1, INQUIRY_URGENT = 2, INQUIRY_IMMEDIATE = 3 };

/* In the order in which an inquiry goes through them. */
enum inquiry_state {
    INQUIRY_DRAFT = 0, /* written here, not in the log yet */
    INQUIRY_SENT = 1,
    INQUIRY_ACKNOWLEDGED = 2, /* a node of who was asked has it */
    INQUIRY_IN_WORK = 3,
    INQUIRY_PARTLY_ANSWERED = 4,
    INQUIRY_ANSWERED = 5,
    INQUIRY_REFUSED = 6,
    INQUIRY_EXPIRED = 7,     /* never said: its deadline is long past */
    INQUIRY_CANCEL_SENT = 8, /* the asker wants no answer any more */
    INQUIRY_CANCELLED = 9,   /* and a node of who was asked has heard so */
    INQUIRY_STATES = 10
};

enum inquiry_about { INQUIRY_ABOUT_NOTHING = 0, INQUIRY_ABOUT_OBJECT = 1, INQUIRY_ABOUT_VALUE = 2 };

/* Random id; the deadline is later than the moment; the text of what it is about is empty exactly when it is about nothing; legal basis and purpose may be empty. */
struct inquiry {
    uint8_t id[INQUIRY_ID_BYTES];
    uint8_t kind;
    enum inquiry_urgency urgency;
    uint64_t asked_ms;
    uint64_t deadline_ms;
    enum inquiry_about about;
    struct bytes about_text;
    struct bytes legal_basis;
    struct bytes purpose;
    struct bytes text;
    uint8_t asked[AGENCY_ID_BYTES];
    bool movable;                /* nobody chose its retention, so the asker moves that with the deadline */
    uint64_t period_ms;          /* for how long data are to be preserved */
    struct bytes follows;        /* the id of an earlier request, such as the one that preserved the data; may be empty */
    struct schema_list attached; /* the ids of files that were published with it, such as an order */
};
SCHEMA_FOR(inquiry);

/* What is said about one later. Each of three messages has some of these fields (inquiry.c). */
struct inquiry_news {
    uint8_t id[INQUIRY_ID_BYTES];
    enum inquiry_state state;
    uint64_t at_ms;
    struct bytes reason;        /* not empty when refused, and where until_ms is set */
    struct schema_list objects; /* that an answer names: their ids */
    uint64_t seen_ms, until_ms; /* a person has seen the request; its answer takes until then; 0: that is not said */
};

/* Null for a number without a name. */
const char *inquiry_kind_name(uint64_t kind);
const char *inquiry_urgency_name(uint64_t urgency);
static inline bool inquiry_kind_personal(uint8_t kind) { return kind >= INQUIRY_KIND_PERSON; }
static inline bool inquiry_kind_police(uint8_t kind) { return inquiry_kind_personal(kind) && kind != INQUIRY_KIND_REFERRAL; }

SCHEMA_FOR(inquiry_news);                /* a new state: ACKNOWLEDGED to REFUSED */
SCHEMA_AS(inquiry_cancel, inquiry_news); /* from the asker that it wants no answer any more, and back that this was heard */
SCHEMA_AS(inquiry_term, inquiry_news);   /* from the agency that is asked, which leaves the state as it is */

/* EU Directive 2023/977, article 5(1): 8 hours, 3 and 7 days, each from the receipt of the request. */
#define INQUIRY_SPAN_MS(urgency)                                                                                                   \
    ((urgency) == INQUIRY_IMMEDIATE ? 8 * HOUR_MS : (urgency) == INQUIRY_URGENT ? 72 * HOUR_MS : 168 * HOUR_MS)
/* Until when the request is to be answered. A deadline that is just what its urgency means runs from the receipt (0: not known yet), another one is a date. */
uint64_t inquiry_due_ms(const struct inquiry *inquiry, uint64_t received_ms);

#endif
