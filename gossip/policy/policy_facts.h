/* policy_facts: what a decision may look at, as plain structs that the caller fills: the node's settings, and what is known of a
   reader, of groups, agreements and permissions. Nothing here is fetched, and nothing here is secret. PROTOCOL.md 5.5 */
#ifndef GOSSIP_POLICY_FACTS_H
#define GOSSIP_POLICY_FACTS_H

#include "crypto/agency.h"
#include "gossip/statements/agreement.h"
#include "gossip/records/marks.h"
#include "gossip/policy/policy_score.h"
#include "gossip/policy/policy_warninglists.h"

#define POLICY_NAME_BYTES      (MARKS_NAME_BYTES_MAX + 1)
#define POLICY_NAMES_MAX       32
#define POLICY_LEVELS_MAX      16
#define POLICY_AUTHORITIES_MAX 16
#define POLICY_SOURCES_MAX     16 /* that may be asked for before a value blocks */

/* Every way by which an object can leave the store. */
enum policy_exit {
    POLICY_PUBLISH = 1,  /* sealed to another agency: an own object */
    POLICY_RESHARE = 2,  /* sealed to another agency: somebody else's object */
    POLICY_LOCAL = 3,    /* the node's own user at the control socket: search, get, feed */
    POLICY_SEARCH = 4,   /* answers to other local users, by uid or token */
    POLICY_FEED = 5,     /* the same, as a feed */
    POLICY_STIX = 6,     /* a file of STIX */
    POLICY_LIST = 7,     /* a plain list of values */
    POLICY_BLOCKING = 8, /* rules that block: firewall, DNS, IDS */
    POLICY_TAXII = 9,
    POLICY_LIVE = 10,    /* live streams: of the web process, and over ZeroMQ */
    POLICY_HOOK = 11,    /* a program that is called with the object */
    POLICY_CONSOLE = 12, /* the operator's web page */
    POLICY_METRICS = 13, /* figures for monitoring: never an object */
    POLICY_ONEWAY = 14,  /* parcels for a node behind a data diode or an air gap */
    POLICY_EXIT_END = 15
};

/* "publish", "export-blocking", ...; null for an unknown number. */
const char *policy_exit_name(enum policy_exit exit);
bool policy_exit_parse(enum policy_exit *out, struct bytes text);

struct policy_names {
    char names[POLICY_NAMES_MAX][POLICY_NAME_BYTES];
    size_t count;
};
bool policy_names_has(const struct policy_names *names, struct bytes name);

/* Persons whose records need more care. A set of roles has bit n for role n. */
enum policy_role { POLICY_WITNESS, POLICY_VICTIM, POLICY_MINOR, POLICY_ROLES };
#define POLICY_ROLES_ALL ((1u << POLICY_ROLES) - 1)
const char *policy_role_name(enum policy_role role);

/* What one exit takes at most. */
struct policy_exit_limits {
    bool closed;
    bool world;            /* whoever comes can read it: TLP:CLEAR only */
    bool own_records;      /* the agency's own records, and matters about them, may pass; of the console, hooks and tokens */
    bool own_records_said; /* the file has that setting */
    bool said;             /* the file names this exit; kept only of the one-way exit */
    enum tlp label_max;    /* the most restrictive label that passes */
    enum pap pap_max;      /* likewise; of POLICY_BLOCKING never above PAP:GREEN */
};

/* An authority whose levels this node understands, from the lowest to the highest. */
struct policy_authority {
    char name[POLICY_NAME_BYTES];
    char levels[POLICY_LEVELS_MAX][POLICY_NAME_BYTES];
    size_t level_count;
    struct policy_names caveats; /* those that are understood beside NOFORN and ORCON: a reader must hold them */
};

struct policy_accreditation {
    char authority[POLICY_NAME_BYTES];
    char level[POLICY_NAME_BYTES]; /* the highest */
};

/* Hit/no-hit with one partner. */
#define POLICY_HIT_KINDS 16
struct policy_hits {
    bool said, allowed;                 /* the file has the setting; this node may ask the partner, and answer it */
    uint16_t written;                   /* the kinds whose budgets the file names, as bits */
    unsigned budgets[POLICY_HIT_KINDS]; /* by kind of value: the points that the partner may have answered in a day */
};

/* What the operator declared about an agency (its own one included), by its local name. Zero-initialised: nothing. */
struct policy_agency {
    char name[POLICY_NAME_BYTES];
    enum tlp label_max; /* TLP_NONE: no bound of its own */
    bool community;     /* in a community that TLP:GREEN may reach */
    bool client;        /* a client of this node's agency: TLP:AMBER may be re-shared to it */
    bool police;        /* prevents and combats crime by law: H0 and police data */
    char nation[POLICY_NAME_BYTES];
    struct policy_accreditation accreditations[POLICY_AUTHORITIES_MAX];
    size_t accreditation_count;
    struct policy_names caveats;  /* that it holds */
    struct policy_names purposes; /* that it may work for; none: no bound */
    bool ml_kem;                  /* nothing is sealed to it with X25519 alone */
    bool preshared,
        preshared_said; /* objects go to it only in epochs whose slots all have a pre-shared key; the file says so or not */
    bool counts_said;   /* the file says as how many sources of a value it counts: */
    unsigned counts_as; /* for min_sources; not said: 1, of the own agency enough */
    struct policy_hits hits;
    struct policy_names roles; /* the protected persons whose records it may have */
    bool roles_said;
};

/* What holds for one label. */
struct policy_label {
    uint64_t retention_max_ms; /* 0: no bound */
    bool named;                /* recipients are named one by one, never "all" */
    bool agreement;            /* goes only to agencies with an agreement in force */
    bool ml_kem;               /* is never sealed with X25519 alone */
};

/* Which introduced agencies are pinned without a person's word. */
struct policy_introductions {
    unsigned accept;        /* so many of these must have introduced it; 0: a person decides */
    struct policy_names by; /* names of pinned agencies */
    enum tlp label_max;     /* it gets nothing above, until a person has accepted it; TLP_NONE: no bound */
};

/* When others know so much of what a source reports to be false that all it publishes waits for a person. */
struct policy_errors {
    bool given;       /* the file says something; else the defaults hold */
    unsigned reports; /* of one day, that are false; 0: never */
    unsigned percent; /* and so large a part of all that came from the source on that day */
    unsigned sources; /* so many independent agencies must call a report false */
    unsigned days;    /* after which a report is not looked at any more */
};

/* The periods of requests to preserve and to produce data. */
struct policy_preservation {
    bool given;               /* the file says something; else the defaults hold */
    uint64_t period_days;     /* for which data are preserved */
    uint64_t reminder_days;   /* the requester is reminded this long before the end */
    uint64_t production_days; /* the time for answering a request to produce data */
};

/* Who may hold or pass this agency's ciphertext without being a reader (gossip/core/carriers.h). */
struct policy_carriers {
    enum {
        CARRIERS_AUTO,     /* every partner small blocks, and chosen ones the large */
        CARRIERS_LISTED,   /* only those in `names` */
        CARRIERS_EVERYBODY /* every partner all blocks up to TLP:AMBER */
    } mode;
    struct policy_names names;
    bool said;
};

/* The node's policy as its file says it. */
struct policy_settings {
    struct policy_exit_limits exits[POLICY_EXIT_END];
    struct policy_label labels[TLP_RED + 1];
    bool green_to_communities; /* TLP:GREEN goes to agencies of a community only; else to every pinned one */
    struct policy_authority authorities[POLICY_AUTHORITIES_MAX];
    size_t authority_count;
    struct policy_names purposes;         /* known ones; none: any */
    struct policy_names legal_bases;      /* likewise */
    struct policy_names catalogues;       /* identities ("identity--...") whose objects are nobody's: MITRE ATT&CK */
    struct policy_names own_identities;   /* by which tools of the own agency sign */
    struct policy_names own_sources;      /* tokens and identities whose values come from a source of their own, */
    struct policy_names own_source_texts; /* namely this one, in the same order */
    struct policy_names sharing_groups;   /* the UUIDs of MISP's sharing groups, */
    struct policy_names sharing_names;    /* and the groups that stand for them, in the same order */
    bool confirm_nodes;                   /* nothing is sealed to a partner's new node before an operator has confirmed it */
    struct policy_names tell_sightings;   /* agencies that hear of it when `comity match --tell` meets their indicators */
    struct policy_names trust_rules;      /* agencies whose detection rules need no release */
    struct policy_names two_persons;      /* acts that a second person confirms: sign, close, erase */
    bool reason_for_looking;              /* a user at the command line says why */
    struct policy_names protected_roles;  /* their records go only to people here, and to the agencies that may have them */
    bool protected_said;
    struct policy_preservation preservation;
    struct policy_introductions introductions;
    struct policy_carriers carriers;
    unsigned min_sources; /* so many agencies must assert a value before it blocks; 0 and 1: any one */
    struct policy_warninglists warninglists;
    struct policy_score score;
    struct policy_errors errors;
    bool trust_rules_said;
    struct policy_stale {
        bool given;
        unsigned days[OBSERVABLE_KIND_COUNT]; /* after which a report without an end no longer blocks; 0: never */
    } stale;
    struct policy_agency own;
    struct policy_agency *agencies; /* owned by who made the settings */
    size_t agency_count;
};

/* The identity that made MITRE ATT&CK: the catalogue that counts unless the file names others. */
#define POLICY_MITRE "identity--c78cb6e5-0c4b-4611-8297-d1b8b55e40b5"

/* What holds without a policy file. */
void policy_settings_default(struct policy_settings *out);
/* Null when nothing is declared about it. */
const struct policy_agency *policy_settings_agency(const struct policy_settings *settings, const char *name);

/* A group as this node knows it, with one reader's place in it. */
struct policy_group {
    uint8_t id[MARKS_GROUP_BYTES];
    char name[POLICY_NAME_BYTES];
    enum tlp label_max;          /* ceiling; TLP_NONE: none */
    uint64_t starts_ms, ends_ms; /* 0: open */
    bool closed;
    bool member;         /* is, or was, the reader on the roster? */
    uint64_t removed_ms; /* 0: it still is */
};

/* An agreement between this agency and another one; `text` is borrowed. */
struct policy_agreement {
    char id[9]; /* the first digits, for people */
    bool signed_by_all, terminated;
    const struct agreement *text;
    int own, other; /* the two among its parties */
    bool suspended; /* a stolen node has signed or ended it: it permits nothing, and binds like one that is over */
};

/* An author's signed permission to pass one object on. */
struct policy_permission {
    struct bytes object_id;
    uint8_t to[AGENCY_ID_BYTES];
    unsigned handling; /* codes that it lifts: MARKS_H1, MARKS_H2 */
    uint64_t until_ms; /* 0: open */
    bool verified;     /* its proof was checked against the author's chain */
};

#endif
