/* requests: findings, the routing table and the constituents. Unless its row says otherwise, each is answered with a document.
   node/control/requests.h explains the notation. */
#ifdef REQUEST

VERBS(254, ASK_NOTIFY)
/* Begins a notification on this connection; node/apps/victims/client/notify_send.h makes these three requests. Reply: {tlp}. */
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
/* The same choice, and no change. Reply: {matched}. */
VERB(ASK_NOTIFY, "count", "notify count", TABLE(ask_notify_count), BY_LOGIN | BY_ANALYSTS, SHOWS, finding_rows_ask_count)
/* Counts distinct hosts. A *line* is {hosts, open, back_again, fixed, no_longer_seen, not_ours, last_scan, earlier}: the last two
   split the open and returned hosts. The whole and each sector also have {organisations, organisations_last_scan,
   organisations_earlier, organisations_no_longer_seen, organisations_fixed}. Reply: a line, and {problem, scan_ms: the last scan's
   day, complete: false while the index is being made, days: [{day_ms, hosts: absent on a day without rows}...], sectors: [a line
   and {sector, constituents: false for the hosts without one}...], problems: [a line and {problem, type, port}...],
   more_problems}. */
VERB(ASK_NOTIFY, "wave", "notify wave", TABLE(ask_notify_wave), BY_LOGIN | BY_USERS | BY_API, SHOWS, host_waves_ask)
/* Each host and problem once, in no useful order. Reply: {next: for `after`, 0 at the end, complete, hosts: [{host, port, type,
   problem, state, since_ms, seen_ms, notification, constituent, sector}...]}. A page may be empty before the end. */
VERB(ASK_NOTIFY, "hosts", "notify hosts", TABLE(ask_notify_hosts), BY_LOGIN | BY_USERS | BY_API, SHOWS, host_waves_ask_hosts)
/* What the sources say of a CVE number. Reply: {cve, exploited_ms: the earliest, more, sources: [{agency, id, tlp, title,
   exploited_ms, patched_ms, fix, url, patch}...]}. */
VERB(ASK_NOTIFY, "flaw", "notify flaw", TABLE(ask_notify_flaw), BY_LOGIN | BY_USERS | BY_API, SHOWS, exploited_ask)
/* The members' totals of a wave. *Figures* are {NAME_least, NAME_most} for organisations, earlier, fixed and hosts. Reply:
   {problem, groups: [the figures together, and {group, tlp, silent, members: [{agency, own, figures: false for a silent one; else
   its figures, and id, scan_ms, counted_ms}...]}...]}. */
VERB(ASK_NOTIFY, "totals", "notify totals", TABLE(ask_notify_totals), BY_LOGIN | BY_ANALYSTS | BY_API, SHOWS, totals_ask_list)
/* "tell" counts this agency's totals and publishes them, and "preview" only counts. Reply to both: the figures, and {id, group,
   problem, tlp, scan_ms, sent}. */
VERB(ASK_NOTIFY, "preview", "notify preview", TABLE(ask_notify_tell), BY_LOGIN | BY_ANALYSTS, SHOWS, totals_ask_tell)
VERB(ASK_NOTIFY, "tell", "notify tell", TABLE(ask_notify_tell), BY_LOGIN | BY_ANALYSTS | BY_API,
     SHOWS | CHANGES | NAME | NEEDS(SHARE) | DISCLOSES | IF_STOLEN(LISTED), totals_ask_tell)

VERBS(253, ASK_ROUTES)
/* Reply: {entries: [{agency, entry, source}...], group, members: [{agency, claim, file, member, registry, waiting}...], next}.
   `next` is the `from` of the following page, or 0. */
VERB(ASK_ROUTES, "list", "notify routes", TABLE(ask_routes_list), BY_LOGIN | BY_ANALYSTS, 0, routing_ask_list)
/* Reply: {accepted, claims: [{agency, claim, other, other_entry, overlap, overlaps}...], code, group, more, too_wide: [{agency,
   claim}...]}. `overlap` is "same", "inside", "around" or "". */
VERB(ASK_ROUTES, "review", "notify review", TABLE(ask_routes), BY_LOGIN | BY_ANALYSTS, 0, routing_ask_review)
/* The same reply. It is refused unless `code` is that of the same review now. */
VERB(ASK_ROUTES, "accept", "notify accept", TABLE(ask_routes), BY_LOGIN | BY_ANALYSTS,
     CHANGES | NAMES | NEEDS(ROUTES) | WIDENS | IF_STOLEN(UNDONE), routing_ask_review)
/* Reply: {removed}. */
VERB(ASK_ROUTES, "unroute", "notify unroute", TABLE(ask_routes), BY_LOGIN | BY_ANALYSTS,
     CHANGES | NAMES | NEEDS(ROUTES) | IF_STOLEN(LISTED), routing_ask_unroute)
/* Some entries of the files. They wait at this connection for "load", with which they replace all entries from files, or for
   "compare", which changes nothing. Reply to both: {loaded, members: [{added, agency, entries, removed, source}...]}. */
VERB(ASK_ROUTES, "put", "notify put", TABLE(ask_routes_put), BY_LOGIN | BY_ANALYSTS, NEEDS_TO_READ(TABLES), routing_ask_put)
VERB(ASK_ROUTES, "compare", "notify compare", TABLE(ask_named), BY_LOGIN | BY_ANALYSTS, NEEDS_TO_READ(TABLES), routing_ask_load)
VERB(ASK_ROUTES, "load", "notify load", TABLE(ask_named), BY_LOGIN | BY_ANALYSTS,
     CHANGES | NAME | NEEDS(TABLES) | WIDENS | IF_STOLEN(UNDONE), routing_ask_load)

VERBS(252, ASK_CONSTITUENT)
/* In the order of their names. Reply: {constituents: [{id, name, sector, contact, language, networks, asns, domains,
   mailed_ms, mail_failed}...], mailer: "here", "elsewhere" or "", off: what is missing for a mail ("page", "hook" or ""),
   cursor: the `from` of the following page or 0, total}. */
VERB(ASK_CONSTITUENT, "list", "constituent list", TABLE(ask_constituents), BY_LOGIN | BY_ANALYSTS | BY_API,
     NEEDS_TO_READ(CONSTITUENTS), constituents_ask_list)
/* "edit" replaces all but the name. Reply to both: the constituent, as in the list, and {off}. */
VERB(ASK_CONSTITUENT, "add", "constituent add", TABLE(ask_constituent), BY_LOGIN | BY_ANALYSTS | BY_API,
     CHANGES | NAME | NEEDS(CONSTITUENTS) | WIDENS | IF_STOLEN(UNDONE), constituents_ask_set)
VERB(ASK_CONSTITUENT, "edit", "constituent edit", TABLE(ask_constituent), BY_LOGIN | BY_ANALYSTS | BY_API,
     CHANGES | NAME | NEEDS(CONSTITUENTS) | WIDENS | IF_STOLEN(UNDONE), constituents_ask_set)
/* Reply to both: {name}. "unlink" ends all links that the constituent was given. */
VERB(ASK_CONSTITUENT, "remove", "constituent remove", TABLE(ask_named), BY_LOGIN | BY_ANALYSTS | BY_API,
     CHANGES | NAME | NEEDS(CONSTITUENTS) | IF_STOLEN(LISTED), constituents_ask_end)
VERB(ASK_CONSTITUENT, "unlink", "constituent unlink", TABLE(ask_named), BY_LOGIN | BY_ANALYSTS | BY_API,
     CHANGES | NAME | NEEDS(CONSTITUENTS) | IF_STOLEN(HARMLESS), constituents_ask_end)
/* Some rows of a file. They wait at this connection for "load", with which they replace the table, or for "compare", which changes
   nothing. Reply to both: {added, changed, removed, unchanged, loaded, off, changes: [{name, change}...], joined: how many
   constituents would newly be made of rows with different contacts, joins: [{name}...]}. */
VERB(ASK_CONSTITUENT, "put", "constituent put", TABLE(ask_constituents_put), BY_LOGIN | BY_ANALYSTS, NEEDS_TO_READ(TABLES),
     constituents_ask_put)
VERB(ASK_CONSTITUENT, "compare", "constituent compare", TABLE(ask_constituents_load), BY_LOGIN | BY_ANALYSTS, NEEDS_TO_READ(TABLES),
     constituents_ask_load)
VERB(ASK_CONSTITUENT, "load", "constituent load", TABLE(ask_constituents_load), BY_LOGIN | BY_ANALYSTS,
     CHANGES | NEEDS(TABLES) | WIDENS | IF_STOLEN(UNDONE), constituents_ask_load)

/* Reply: {link, until_ms}. */
VERB(ASK_CONSTITUENT, "link", "constituent link", TABLE(ask_named), BY_LOGIN | BY_ANALYSTS,
     CHANGES | NAME | NEEDS(ADVISE) | WIDENS | IF_STOLEN(HARMLESS), constituents_ask_link)
/* Makes this node the one that mails. Reply: {from_ms}. */
VERB(ASK_CONSTITUENT, "serve", "constituent serve", TABLE(ask_verb), BY_LOGIN, CHANGES | IF_STOLEN(HARMLESS),
     constituents_ask_serve)
/* For a hook that mails. The number is 0, or the `last` of the reply before. Reply: {last, more, mails: [{text,
   ticket}...]}. A mail stays due until "mail done" says that the relay has taken it; that has an empty reply. */
VERB(ASK_CONSTITUENT, "mail", "constituent mail", TABLE(ask_verb_number), BY_HOOK, SHOWS, constituents_ask_mail)
VERB(ASK_CONSTITUENT, "mail done", "constituent mail done", TABLE(ask_mail_done), BY_HOOK, 0, constituents_ask_mail_done)

/* An alert to constituents. "audience" judges it and sends nothing; its reply: {constituents, without_contact, mail: "text" or
   "link", off, tlp, until_ms}. Reply to "alert": {id, mail, off, tlp, until_ms}. */
VERB(ASK_CONSTITUENT, "audience", "constituent audience", TABLE(ask_bulletin), BY_LOGIN | BY_ANALYSTS,
     SHOWS | NEEDS_TO_READ(ADVISE), bulletin_ask_audience)
VERB(ASK_CONSTITUENT, "alert", "constituent alert", TABLE(ask_bulletin), BY_LOGIN | BY_ANALYSTS | BY_API,
     CHANGES | NAME | NEEDS(ADVISE) | DISCLOSES | IF_STOLEN(LISTED), bulletin_ask_send)
/* Newest first. Reply: {mailer, off, alerts: [{id, title, to, tlp, urgent, sent_ms, until_ms, counted: false until this node has
   begun to mail it, constituents, mailed, failed, waiting, without_contact, opened}...]}. With an id, that alert alone, and also
   {text, cursor: the `from` of the following page or 0, constituents: [{name, mail: "mailed", "failed", "waiting" or "none",
   mailed_ms, opened_ms}...]}. */
VERB(ASK_CONSTITUENT, "alerts", "constituent alerts", TABLE(ask_bulletins), BY_LOGIN | BY_ANALYSTS | BY_API,
     SHOWS | NEEDS_TO_READ(ADVISE), bulletins_ask_list)

/* The portal process's two requests. ERR_NOT_FOUND: the link is unknown or has ended. Reply: a document {host_key, problem_key,
   host, port, seen_ms, class, type, problem, state, urls: [{url}...]} for each line, {alert: its text, tlp, urgent, sent_ms} for
   each alert, and then {agency, name, language, total, complete, disowned: how many of its answers "not ours" wait}. */
VERB(ASK_CONSTITUENT, "page", "constituent page", TABLE(ask_portal_page), BY_PORTAL, SHOWS, portal_ask_page)
/* Reply: {answered}. */
VERB(ASK_CONSTITUENT, "answer", "constituent answer", TABLE(ask_portal_answer), BY_PORTAL,
     SHOWS | OWN_ROW | DISCLOSES | IF_STOLEN(LISTED), portal_ask_answer)

/* The hosts that constituents call not theirs. Reply: {disowned: [{id, constituent, host, since_ms}...], total}. */
VERB(ASK_CONSTITUENT, "disowned", "constituent disowned", TABLE(ask_verb), BY_LOGIN | BY_ANALYSTS | BY_API,
     SHOWS | NEEDS_TO_READ(CONSTITUENTS), disowned_ask_list)
/* "confirm" tells the senders that the host is not this agency's; "reject" shows it to the constituent again. Reply: {id}. */
VERB(ASK_CONSTITUENT, "confirm", "constituent confirm", TABLE(ask_named), BY_LOGIN | BY_ANALYSTS | BY_API,
     SHOWS | CHANGES | NAME | NEEDS(CONSTITUENTS) | DISCLOSES | IF_STOLEN(LISTED), disowned_ask_decide)
VERB(ASK_CONSTITUENT, "reject", "constituent reject", TABLE(ask_named), BY_LOGIN | BY_ANALYSTS | BY_API,
     CHANGES | NAME | NEEDS(CONSTITUENTS) | IF_STOLEN(HARMLESS), disowned_ask_decide)

#elif !defined NODE_VICTIMS_REQUESTS_H
#define NODE_VICTIMS_REQUESTS_H

#include "crypto/units.h"
#include "gossip/statements/findings_answer.h"
#include "node/control/bodies.h"
#include "node/formats/affected/finding.h"

#define REQUEST_ROWS "node/apps/victims/requests.h"
#include "node/control/request_names.h"
#include "node/formats/affected/finding_fate.h"

#define NOTIFY_USUAL_MS         (30 * DAY_MS)
#define NOTIFY_LONGEST_MS       (366 * DAY_MS)
#define NOTIFY_PAGE_MAX         5000
#define NOTIFY_SOURCE_BYTES_MAX 256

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
enum err asked_finding_put(struct buf *out, const struct finding *row, struct buf *scratch);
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

struct ask_notify_count {
    struct bytes id, from;
    struct finding_choice choice;
};
SCHEMA_FOR(ask_notify_count);

/* `problem`: a CVE number, a malware's name, or a type or class of the taxonomy. An empty field selects all. */
struct ask_notify_wave {
    struct bytes problem;
};
SCHEMA_FOR(ask_notify_wave);

struct ask_notify_flaw {
    struct bytes cve;
};
SCHEMA_FOR(ask_notify_flaw);

struct ask_notify_totals {
    struct bytes problem;
};
SCHEMA_FOR(ask_notify_totals);

struct ask_notify_tell {
    struct bytes verb, group, problem;
    enum tlp tlp; /* TLP_NONE: TLP:AMBER */
};
SCHEMA_FOR(ask_notify_tell);

struct ask_notify_hosts {
    struct bytes problem, constituent;
    struct bytes state;    /* node/formats/affected/host_state.h */
    uint64_t after, limit; /* limit 0: the most that the node gives */
};
SCHEMA_FOR(ask_notify_hosts);

#define ROUTES_PAGE_MAX 2000

/* An empty `member` or `entries` stands for all. */
struct ask_routes {
    struct bytes verb, group, member;
    struct bytes entries; /* as typed, a line each */
    struct bytes code;
};
SCHEMA_FOR(ask_routes);

struct ask_routes_list {
    struct bytes group, member;
    struct bytes covering; /* only the entries that cover this address, AS number, name or country */
    uint64_t from, limit;
};
SCHEMA_FOR(ask_routes_list);

struct ask_routes_put {
    struct bytes group, member;
    bool registry;
    struct bytes entries;
};
SCHEMA_FOR(ask_routes_put);

#define CONSTITUENTS_PAGE_MAX 1000
#define PORTAL_PAGE_MAX       500   /* lines of one page, and so of one answer */
#define PORTAL_TABLE_MAX      20000 /* lines of /findings.csv */

struct ask_constituents {
    struct bytes name;   /* only this one */
    struct bytes search; /* words of a name, sector or contact; or an address, AS number or domain, which finds its owner */
    uint64_t from, limit;
};
SCHEMA_FOR(ask_constituents);

/* As typed (formats/affected/constituent.h). */
struct ask_constituent {
    struct bytes verb, name, networks, asns, domains, sector, contact, language;
};
SCHEMA_FOR(ask_constituent);

struct ask_constituents_put {
    struct schema_list rows;   /* struct ask_constituent, with the row's place in its file as the verb */
    struct schema_list joined; /* the ids of those that are made of rows with different contacts */
};
SCHEMA_FOR(ask_constituents_put);

struct ask_constituents_load {
    struct bytes verb;
    uint64_t removals, joins; /* how many constituents it may remove, and newly join */
};
SCHEMA_FOR(ask_constituents_load);

struct ask_mail_done {
    struct bytes ticket;
    bool taken;
};
SCHEMA_FOR(ask_mail_done);

#define BULLETIN_TEXT_BYTES_MAX 16000
#define BULLETIN_USUAL_MS       (30 * DAY_MS)

struct ask_bulletin {
    struct bytes verb;
    struct bytes to;   /* affected:PROBLEM, sector:NAME, sector:all or constituent:NAME */
    struct bytes text; /* its first line is the title */
    enum tlp tlp;
    uint64_t until_ms; /* 0: BULLETIN_USUAL_MS from now */
    bool urgent;
    struct bytes corrects; /* the id of an alert that gets this text, and keeps all else; nobody is mailed again */
    struct bytes own_source;
};
SCHEMA_FOR(ask_bulletin);

struct ask_bulletins {
    struct bytes id;
    uint64_t from;
};
SCHEMA_FOR(ask_bulletins);

struct ask_portal_page {
    struct bytes link;
    uint64_t most; /* lines; 0: PORTAL_PAGE_MAX */
};
SCHEMA_FOR(ask_portal_page);

struct ask_portal_answer {
    struct bytes link;
    bool disowns;            /* "not ours"; otherwise "fixed" */
    struct schema_list keys; /* host_key and problem_key of each line, in turn */
    bool undoes;             /* takes back all "not ours" that wait; it has no keys */
};
SCHEMA_FOR(ask_portal_answer);

#endif
