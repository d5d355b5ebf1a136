/* requests_notify: sending findings to the members that answer for them, and reading and marking them (node/engine/notify/). Each
   is answered with a document. node/control/requests.h explains the notation. */
#ifdef REQUEST

VERBS(254, ASK_NOTIFY)
/* Begins a notification on this connection; node/client/notify_send.h makes these three requests. Reply: {tlp}. */
VERB(ASK_NOTIFY, "begin", "notify begin", TABLE(ask_notify_begin), BY_LOGIN | BY_FETCH | BY_ANALYSTS | BY_API,
     SHOWS | NEEDS(SHARE) | OWN_ROW | DISCLOSES | IF_STOLEN(LISTED), notify_ask_begin)
/* Reply: {fates: a digit for each row, which is its enum finding_fate}. */
VERB(ASK_NOTIFY, "send", "notify send", TABLE(ask_notify_send), BY_LOGIN | BY_FETCH | BY_ANALYSTS | BY_API,
     NEEDS(SHARE) | OWN_ROW | DISCLOSES | IF_STOLEN(HARMLESS), notify_ask_send)
/* Reply, once all is on disk: {id: "" if nothing was sent, dry_run, group, tlp, until_ms, rows, cells_left_out, stricter_why,
   claims_waiting, a count under the name of each fate, members: [{agency, sent, repeated, refused, why, earlier_release}...]}. */
VERB(ASK_NOTIFY, "end", "notify end", TABLE(ask_verb), BY_LOGIN | BY_FETCH | BY_ANALYSTS | BY_API,
     NEEDS(SHARE) | OWN_ROW | DISCLOSES | IF_STOLEN(HARMLESS), notify_ask_end)
/* Newest first. The number is 0, or the `cursor` of the page before, which is 0 on the last page. Reply: {cursor, more,
   notifications: [{id, agency, own, group, text, types, tlp, time_ms, until_ms, rows, handled, not_ours, open}...]}. */
VERB(ASK_NOTIFY, "list", "notify list", TABLE(ask_verb_number), BY_LOGIN | BY_USERS | BY_API, SHOWS, notifications_ask_list)
/* Reply: the same keys for one, and members: [{agency, sent, received, handled, not_ours, silent, earlier_release}...]. */
VERB(ASK_NOTIFY, "status", "notify status", TABLE(ask_notify_status), BY_LOGIN | BY_USERS | BY_API, SHOWS, notifications_ask_status)
/* In the order of arrival. Reply: {next: for `after`, 0 at the end, rows: [{id, notification, agency, to, tlp, state,
   received_ms, seen_ms, class, type, address, port, name, account, asn, country, columns: [{name, value}...]}...]}. A page may be
   empty before the end. */
VERB(ASK_NOTIFY, "rows", "notify rows", TABLE(ask_notify_rows), BY_LOGIN | BY_USERS | BY_API, SHOWS, finding_rows_ask)
/* Reply, once it is on disk: {marked: how many rows changed, matched}. */
VERB(ASK_NOTIFY, "mark", "notify mark", TABLE(ask_notify_mark), BY_LOGIN | BY_ANALYSTS | BY_API,
     SHOWS | CHANGES | NAME | NEEDS(SHARE) | DISCLOSES | IF_STOLEN(LISTED), finding_rows_ask_mark)
/* Counts distinct hosts. A *line* is {hosts, open, back_again, fixed, no_longer_seen, not_ours}. Reply: a line, and {problem,
   complete: false while the index is being made, days: [{day_ms, hosts: absent on a day without rows}...], sectors: [a line and
   {sector, constituents: false for the hosts without one}...], problems: [a line and {problem, type, port}...], more_problems}. */
VERB(ASK_NOTIFY, "wave", "notify wave", TABLE(ask_notify_wave), BY_LOGIN | BY_USERS | BY_API, SHOWS, host_waves_ask)
/* Each host and problem once, in no useful order. Reply: {next: for `after`, 0 at the end, complete, hosts: [{host, port, type,
   problem, state, since_ms, seen_ms, notification, constituent, sector}...]}. A page may be empty before the end. */
VERB(ASK_NOTIFY, "hosts", "notify hosts", TABLE(ask_notify_hosts), BY_LOGIN | BY_USERS | BY_API, SHOWS, host_waves_ask_hosts)

#elif !defined NODE_REQUESTS_NOTIFY_H
#define NODE_REQUESTS_NOTIFY_H

#include "crypto/units.h"
#include "gossip/statements/findings_answer.h"
#include "node/control/bodies.h"
#include "node/formats/affected/finding.h"

#define NOTIFY_USUAL_MS         (30 * DAY_MS)
#define NOTIFY_LONGEST_MS       (366 * DAY_MS)
#define NOTIFY_PAGE_MAX         5000
#define NOTIFY_SOURCE_BYTES_MAX 256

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
    FATE_COUNT
};
const char *finding_fate_name(enum finding_fate fate); /* "unrouted" */
const char *finding_fate_text(enum finding_fate fate); /* "no entry of the routing table fits" */

struct ask_notify_begin {
    struct bytes group; /* its name */
    enum tlp tlp;       /* TLP_NONE: TLP:AMBER */
    struct bytes marks; /* encoded (gossip/records/marks.h); may be empty */
    uint64_t until_ms;  /* 0: NOTIFY_USUAL_MS from now */
    struct bytes text;
    struct bytes source;     /* all that is sent under this name on one day (UTC) is one notification; empty: this input is one */
    struct bytes own_source; /* as in struct ask_publish */
    bool dry_run;
    bool again; /* also rows that were sent before */
};
SCHEMA_FOR(ask_notify_begin);

/* A struct finding. */
struct asked_finding {
    struct bytes address, name, account, country, type;
    uint64_t seen_ms;
    uint32_t asn;
    uint16_t port;
    struct schema_list cells; /* names and values in turn */
};
SCHEMA_FOR(asked_finding);
enum err asked_finding_put(struct buf *out, const struct finding *row, struct buf *scratch) MUST_USE;
/* False: it is no valid row. */
bool asked_finding_next(struct finding *out, struct finding_column columns[static FINDING_COLUMNS_MAX],
                        struct pack_reader *reader) MUST_USE;

struct ask_notify_send {
    struct schema_list rows; /* struct asked_finding */
};
SCHEMA_FOR(ask_notify_send);

/* `from` names the author; empty: any. */
struct ask_notify_status {
    struct bytes id, from;
};
SCHEMA_FOR(ask_notify_status);

/* Which rows are meant. An empty field selects all. */
struct finding_choice {
    struct bytes to;    /* the member that got them; without an id, this agency */
    struct bytes about; /* as in a routing table: a network, AS number, domain or country */
    struct bytes words; /* a text in any field, of either case */
    struct bytes type;  /* a type or class of the taxonomy */
    enum finding_state state;
    uint64_t since_ms;       /* seen then or later */
    struct schema_list rows; /* their ids */
};
SCHEMA_FOR(finding_choice);

/* An empty `id` means all notifications. */
struct ask_notify_rows {
    struct bytes id, from;
    struct finding_choice choice;
    uint64_t after, limit; /* limit 0: NOTIFY_PAGE_MAX */
};
SCHEMA_FOR(ask_notify_rows);

/* One row of the reply, which it points into. */
struct told_finding {
    struct finding row;
    uint8_t address[ADDRESS_IPV6_BYTES];
    struct finding_column columns[FINDING_COLUMNS_MAX];
};
void told_finding_read(struct told_finding *out, struct bytes row);

struct ask_notify_mark {
    struct bytes id, from;
    struct finding_choice choice;
    enum finding_state state;
};
SCHEMA_FOR(ask_notify_mark);

/* `problem`: a CVE number, a malware's name, or a type or class of the taxonomy. An empty field selects all. */
struct ask_notify_wave {
    struct bytes problem;
};
SCHEMA_FOR(ask_notify_wave);

struct ask_notify_hosts {
    struct bytes problem, constituent;
    struct bytes state;    /* node/formats/affected/host_state.h */
    uint64_t after, limit; /* limit 0: the most that the node gives */
};
SCHEMA_FOR(ask_notify_hosts);

#endif
