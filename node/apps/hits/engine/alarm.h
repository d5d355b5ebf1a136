/* alarm: two teams learn that they fight the same attacker, and neither has to tell first. Say A and B both offer the values of
   their open incidents to the group "certs" (offers.h), as a second list whose id is derived from the group's. A asks B blindly
   about its own values, once for each of B's keys, and keeps the answers in memory. Whenever B says that its list has changed, A
   looks them up again, which costs no question. alarm_rows.h has what it finds.

   A node answers and asks only its *peers*: the members that have said that they keep such a list too. All others get a *greeting*,
   news of a filter without tags, from which they learn no more than that this agency takes part. gossip/PROTOCOL.md 5.19 */
#ifndef NODE_ALARM_H
#define NODE_ALARM_H

#include "node/apps/hits/engine/asking.h"
#include "node/apps/hits/engine/offered.h"

struct offer_answer;

/* One kind of value at one peer. Times are monotonic. */
struct alarm_kind {
    struct hit_filter head; /* without tags until the peer has named its filter */
    struct hashtable tags;  /* the answers under that filter's key, by the hash of the value */
    bool complete;          /* each own value has an answer */
    bool asking;
    uint8_t question[HIT_ID_BYTES];
    uint32_t left; /* of the budget, on the day `left_day` */
    uint64_t left_day, ask_ms, pause_ms;
};

struct alarm_peer {
    struct hit_address address;
    uint64_t heard_ms;
    bool owed;        /* it lacks this node's latest news */
    bool ended;       /* it keeps no list any more */
    uint64_t look_ms; /* when the answers are next looked up; UINT64_MAX: nothing has changed */
    enum tlp tlp;
    struct alarm_kind kinds[COMPARISON_KIND_COUNT];
};

struct alarm_value {
    uint8_t case_id[CASE_ID_BYTES], record[CASE_KEY_BYTES];
    enum comparison_kind kind;
    uint64_t hash; /* of its comparison key */
    size_t text_at, text_size;
};

/* Begins as zeros. */
struct alarm {
    struct buf values, texts; /* the own list, in the order of its records: struct alarm_value */
    uint64_t after;           /* it has the case rows up to this number */
    bool whole;
    struct alarm_peer *peers;
    size_t peer_count, peer_capacity;
};

void alarm_free(struct alarm *alarm);
/* The own list may have lost values, or gained some of earlier records. */
void alarm_doubt(struct alarm *alarm);
void alarm_work(struct engine *engine, struct alarm *alarm, struct offered *offered);
/* Ends what was found at a member that has left, has been silent for hours, or is no longer asked. Call it when the offers are
   up to date. */
void alarms_lapse(struct engine *engine);

/* Null: the member is no peer, or has been silent for hours. */
struct alarm_peer *alarm_peer_of(const struct engine *engine, const struct alarm *alarm,
                                 const uint8_t agency_id[static AGENCY_ID_BYTES]);
/* Takes a member's news. False: it names no filter that can be fetched. */
bool alarm_news(struct engine *engine, struct alarm *alarm, const struct hit_address *from, struct schema_list heads);
/* For asking.c: a member's refusal or proved answer, with a tag for each point; and the end of the question. Both pass over
   questions that are no alarm's. */
void alarm_answered(struct engine *engine, const struct flight *flight, const struct hit_address *from,
                    const struct offer_answer *answer, const struct hit_points *points, const uint8_t *tags);
void alarm_asked(struct engine *engine, const struct flight *flight);

#endif
