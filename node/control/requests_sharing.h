/* requests_sharing: groups, agreements, permissions, sightings and requests for information. Each is answered with a document.
   node/control/requests.h explains the notation. */
#ifdef REQUEST

VERBS(110, ASK_GROUP)
VERB(ASK_GROUP, "list", "group list", TABLE(ask_verb), BY_LOGIN | BY_ANALYSTS | BY_API, 0, group_ask_list)
VERB(ASK_GROUP, "show", "group show", TABLE(ask_named), BY_LOGIN | BY_ANALYSTS | BY_API, 0, group_ask_show)
/* Reply: {purpose, retain_until_ms, tlp_max}: the marks that the agreements with the members demand of the group's tasks. */
VERB(ASK_GROUP, "terms", "group terms", TABLE(ask_named), BY_LOGIN | BY_ANALYSTS, NEEDS_TO_READ(SHARE), group_ask_terms)
VERB(ASK_GROUP, "create", "group create", TABLE(ask_group_create), BY_LOGIN | BY_ANALYSTS,
     CHANGES | NAME | NEEDS(GROUPS) | WIDENS | IF_STOLEN(UNDONE), group_ask_create)
VERB(ASK_GROUP, "add", "group add", TABLE(ask_group_members), BY_LOGIN | BY_ANALYSTS,
     CHANGES | NAMES | NEEDS(GROUPS) | WIDENS | DISCLOSES | IF_STOLEN(UNDONE), group_ask_members)
VERB(ASK_GROUP, "remove", "group remove", TABLE(ask_group_members), BY_LOGIN | BY_ANALYSTS,
     CHANGES | NAMES | NEEDS(GROUPS) | IF_STOLEN(LISTED), group_ask_members)
/* With `foresee` it changes nothing, and replies {all_must_sign, shuts_out_older}. */
VERB(ASK_GROUP, "admins", "group admins", TABLE(ask_group_admins), BY_LOGIN, CHANGES | NAMES | WIDENS | IF_STOLEN(UNDONE),
     group_ask_admins)
VERB(ASK_GROUP, "link", "group link", TABLE(ask_group_link), BY_LOGIN, CHANGES | NAMES | WIDENS | IF_STOLEN(UNDONE), group_ask_link)
VERB(ASK_GROUP, "join", "group join", TABLE(ask_named), BY_LOGIN | BY_ANALYSTS,
     CHANGES | NAMES | NEEDS(GROUPS) | WIDENS | IF_STOLEN(UNDONE), group_ask_reply)
VERB(ASK_GROUP, "leave", "group leave", TABLE(ask_named), BY_LOGIN | BY_ANALYSTS,
     CHANGES | NAMES | NEEDS(GROUPS) | IF_STOLEN(LISTED), group_ask_reply)
VERB(ASK_GROUP, "close", "group close", TABLE(ask_named), BY_LOGIN | BY_ANALYSTS,
     CHANGES | NAMES | NEEDS(GROUPS) | CLOSES | IF_STOLEN(LISTED), group_ask_close,
     SECOND(when_closing, shows_name, seen_in_every_group))
VERB(ASK_GROUP, "confirm", "group confirm", TABLE(ask_named), BY_LOGIN | BY_ANALYSTS,
     CHANGES | NAMES | NEEDS(GROUPS) | WIDENS | DISCLOSES | IF_STOLEN(UNDONE), group_ask_confirm)
/* `note`: "known" or "fork". It holds at this node alone. */
VERB(ASK_GROUP, "choose", "group choose", TABLE(ask_noted), BY_LOGIN, CHANGES | NAMES | WIDENS | DISCLOSES | IF_STOLEN(HARMLESS),
     group_ask_choose)
/* The following are in node/engine/sharing/community/. Reply to "follow" and "unfollow": {admins, fingerprint, member, name,
   problem, suspended, threshold, tlp_max}. */
VERB(ASK_GROUP, "follow", "group follow", TABLE(ask_group_follow), BY_LOGIN,
     CHANGES | NAME | WIDENS | DISCLOSES | IF_STOLEN(UNDONE), following_ask)
VERB(ASK_GROUP, "unfollow", "group unfollow", TABLE(ask_named), BY_LOGIN, CHANGES | NAME | IF_STOLEN(LISTED), following_ask_end)
/* Pins the card of an agency that an admin is about to add. Reply: {agency, place}; `place` is new, member or removed. */
VERB(ASK_GROUP, "card", "group card", TABLE(ask_group_card), BY_LOGIN, CHANGES | NAME | WIDENS | IF_STOLEN(UNDONE),
     following_ask_card)
/* Reply: {file, fingerprint, name} (gossip/statements/group_file.h). */
VERB(ASK_GROUP, "invite", "group invite", TABLE(ask_named), BY_LOGIN, 0, following_ask_file)
/* Reply: {directory: [rows sorted by name], followed_up_to}; without `directory` for a hidden group. */
VERB(ASK_GROUP, "directory", "group directory", TABLE(ask_named), BY_LOGIN | BY_ANALYSTS, 0, directory_ask)
/* The groups that list a partner. Reply: {groups: [{admin, name}...]}. */
VERB(ASK_GROUP, "having", "group having", TABLE(ask_named), BY_LOGIN, 0, directory_ask_groups)
VERB(ASK_GROUP, "profile", "group profile", TABLE(ask_group_profile), BY_LOGIN, CHANGES | NAME | DISCLOSES | IF_STOLEN(UNDONE),
     profile_ask)
/* `note` names the member; empty: this agency. */
VERB(ASK_GROUP, "profile-show", "group profile show", TABLE(ask_noted), BY_LOGIN, 0, profile_ask_show)
/* Reply: {claims: [rows, the narrowest first], overlap, profiles}. */
VERB(ASK_GROUP, "who", "who", TABLE(ask_named), BY_LOGIN | BY_ANALYSTS | BY_API, 0, who_ask)
/* Of the publication that is open on this connection. Reply: {left_out: [{agency, reason, rule}...]}. */
VERB(ASK_GROUP, "left-out", "group left out", TABLE(ask_verb), BY_LOGIN, 0, publish_ask_left_out)

VERBS(111, ASK_AGREEMENT)
VERB(ASK_AGREEMENT, "list", "agreement list", TABLE(ask_verb), BY_LOGIN | BY_ANALYSTS, NEEDS_TO_READ(POLICY), agreement_ask_list)
VERB(ASK_AGREEMENT, "show", "agreement show", TABLE(ask_named), BY_LOGIN | BY_ANALYSTS, NEEDS_TO_READ(POLICY), agreement_ask_show)
VERB(ASK_AGREEMENT, "propose", "agreement propose", TABLE(ask_agreement_propose), BY_LOGIN | BY_ANALYSTS,
     NEEDS(SIGN) | CHANGES | SIGNS | WIDENS | IF_STOLEN(UNDONE), agreement_ask_propose,
     SECOND(when_signing, shows_agreement, seen_in_agency))
VERB(ASK_AGREEMENT, "sign", "agreement sign", TABLE(ask_agreement_sign), BY_LOGIN | BY_ANALYSTS,
     NEEDS(SIGN) | CHANGES | NAMES | SIGNS | WIDENS | IF_STOLEN(UNDONE), agreement_ask_sign,
     SECOND(when_signing, shows_name, seen_in_agency))
VERB(ASK_AGREEMENT, "terminate", "agreement terminate", TABLE(ask_named), BY_LOGIN | BY_ANALYSTS,
     NEEDS(SIGN) | CHANGES | NAMES | WIDENS | IF_STOLEN(UNDONE), agreement_ask_terminate)

VERBS(120, ASK_PERMISSION)
VERB(ASK_PERMISSION, "1", "permission ask", TABLE(ask_permission), BY_LOGIN | BY_ANALYSTS,
     CHANGES | NAME | NEEDS(PASS_ON) | DISCLOSES | IF_STOLEN(LISTED), permission_ask)
VERB(ASK_PERMISSION, "2", "permission grant", TABLE(ask_permission_grant), BY_LOGIN | BY_ANALYSTS,
     CHANGES | NAME | NEEDS(DECIDE) | WIDENS | DISCLOSES | IF_STOLEN(UNDONE), permission_grant)
VERB(ASK_PERMISSION, "3", "permission deny", TABLE(ask_permission), BY_LOGIN | BY_ANALYSTS,
     CHANGES | NAME | NEEDS(DECIDE) | DISCLOSES | IF_STOLEN(LISTED), permission_refuse)
VERB(ASK_PERMISSION, "4", "permission list", TABLE(ask_number), BY_LOGIN | BY_ANALYSTS, 0, dialogue_list)
VERB(ASK_PERMISSION, "5", "permission withdraw", TABLE(ask_permission), BY_LOGIN | BY_ANALYSTS,
     CHANGES | NAME | NEEDS(DECIDE) | DISCLOSES | IF_STOLEN(LISTED), permission_refuse)
REQUEST(121, ASK_SHARE, "share", TABLE(ask_share), BY_LOGIN | BY_ANALYSTS,
        SHOWS | CHANGES | NAME | NEEDS(PASS_ON) | DISCLOSES | IF_STOLEN(LISTED), reshare_ask)
REQUEST(122, ASK_SIGHTING, "sighting", TABLE(ask_sighting), BY_LOGIN | BY_ANALYSTS | BY_API,
        NAME | NEEDS(SHARE) | DISCLOSES | IF_STOLEN(LISTED), sighting_ask)

VERBS(162, ASK_CORRECT)
/* Corrects an object of this agency (node/engine/sharing/passing/corrections.h). Reply, once it is on disk: {modified_ms, object,
   onward: [{agency, through}], recalled, recipients: [{agency, gets, note}], replaced: [{right, wrong}]}. */
VERB(ASK_CORRECT, "make", "correct", TABLE(ask_correct), BY_LOGIN | BY_USERS | BY_API,
     CHANGES | NAME | NEEDS(SHARE) | CORRECTS | MAY_DESTROY | DISCLOSES | IF_STOLEN(LISTED), correction_ask_make,
     SECOND(when_overwriting, shows_name, seen_in_agency))
/* Shows an object's latest correction, which then counts as read. The note names the author, and may be empty. */
VERB(ASK_CORRECT, "show", "correct show", TABLE(ask_noted), BY_LOGIN | BY_USERS, SHOWS, correction_ask_show)

VERBS(123, ASK_REQUEST)
VERB(ASK_REQUEST, "1", "request send", TABLE(ask_request_send), BY_LOGIN | BY_ANALYSTS | BY_API,
     CHANGES | NAME | NEEDS(REQUESTS) | DISCLOSES | IF_STOLEN(LISTED), inquiry_send)
VERB(ASK_REQUEST, "2", "request list", TABLE(ask_number), BY_LOGIN | BY_ANALYSTS | BY_API, OF_PERSONS, dialogue_list)
VERB(ASK_REQUEST, "3", "request asker", TABLE(ask_numbered), BY_LOGIN | BY_ANALYSTS, NEEDS_TO_READ(REQUESTS), inquiry_asker)
VERB(ASK_REQUEST, "4", "request tell", TABLE(ask_request_tell), BY_LOGIN | BY_ANALYSTS | BY_API,
     CHANGES | NEEDS(REQUESTS) | DISCLOSES | IF_STOLEN(LISTED), inquiry_tell)
/* Shows one request for information in full. The requesting agency learns that a person has seen it. */
VERB(ASK_REQUEST, "5", "request show", TABLE(ask_numbered), BY_LOGIN | BY_ANALYSTS | BY_API, NAME | NEEDS(REQUESTS) | OF_PERSONS,
     inquiry_show)
VERB(ASK_REQUEST, "6", "request extend", TABLE(ask_request_extend), BY_LOGIN | BY_ANALYSTS,
     CHANGES | NEEDS(REQUESTS) | DISCLOSES | IF_STOLEN(LISTED), inquiry_extend)
VERB(ASK_REQUEST, "7", "alert seen", TABLE(ask_numbered), BY_LOGIN | BY_ANALYSTS,
     SHOWS | NAME | NEEDS(REQUESTS) | DISCLOSES | IF_STOLEN(LISTED), alert_seen)
VERB(ASK_REQUEST, "8", "alert receipts", TABLE(ask_number), BY_LOGIN, 0, dialogue_list)

/* The status of a stored record of a person. Reply: {alerts, tasks_and_requests}, with the rows of node/control/status_told.h. */
REQUEST(197, ASK_PERSON_STATUS, "person status", TABLE(ask_status), BY_LOGIN | BY_USERS, SHOWS, status_ask)

#elif !defined NODE_REQUESTS_SHARING_H
#define NODE_REQUESTS_SHARING_H

#include "gossip/statements/inquiry.h"
#include "gossip/statements/permit.h"
#include "gossip/statements/roster.h"
#include "gossip/statements/sighting.h"
#include "node/control/bodies.h"

/* Creates a group. `admins` are the agencies that administer it besides this one. */
struct ask_group_create {
    struct bytes name;
    enum tlp ceiling;
    bool hidden;
    uint64_t starts_ms;
    uint64_t ends_ms;
    struct bytes purpose;
    enum roster_history history;
    struct schema_list admins;
    uint8_t threshold;
    struct bytes own_source; /* as in struct ask_publish */
};
SCHEMA_FOR(ask_group_create);

/* Changes a group's members; `verb` is "add" or "remove". */
struct ask_group_members {
    struct bytes verb;
    struct bytes name;
    struct schema_list agencies;
};
SCHEMA_FOR(ask_group_members);

/* Names all the admins that the group is to have. Without any, or with a threshold of 0, that part stays as it is. */
struct ask_group_admins {
    struct bytes name;
    struct schema_list admins;
    uint8_t threshold;
    bool foresee;
};
SCHEMA_FOR(ask_group_admins);

/* Links the named group to an agreement and a case reference; either may be empty. */
struct ask_group_link {
    struct bytes name;
    struct bytes agreement;
    struct bytes case_ref;
};
SCHEMA_FOR(ask_group_link);

/* With a `file` (gossip/statements/group_file.h), `name` is the fingerprint that the user gave. */
struct ask_group_follow {
    struct bytes name;
    enum tlp label_max; /* TLP_NONE: as before */
    struct bytes file;
};
SCHEMA_FOR(ask_group_follow);

struct ask_group_card {
    struct bytes name, card;
};
SCHEMA_FOR(ask_group_card);

/* The fields of this agency's profile, as users type them; lists have commas or white space between their values. A null field
   stays as it is. */
struct ask_group_profile {
    struct bytes name;
    bool anew; /* begin with an empty profile */
    struct bytes team, country, email, phone, release, networks, asns, domains;
    struct bytes own_source; /* as in struct ask_publish */
};
SCHEMA_FOR(ask_group_profile);

/* `budgets`: for hit/no-hit, as "person=1024,phone=64"; empty: the signature sets none. */
struct ask_agreement_propose {
    struct bytes text, budgets;
};
SCHEMA_FOR(ask_agreement_propose);
struct ask_agreement_sign {
    struct bytes name, budgets;
};
SCHEMA_FOR(ask_agreement_sign);

enum { VERB_PERMISSION_ASK = 1, VERB_PERMISSION_GRANT, VERB_PERMISSION_DENY, VERB_PERMISSION_LIST, VERB_PERMISSION_WITHDRAW };
struct ask_permission {
    uint64_t verb;
    /* `other` names an agency. When asking for permission to re-share, it is the object's author (null: any author). When granting
       or denying permission, it is the agency that gets the answer (null: the agency that asked). */
    struct bytes object, other;
    /* the agencies to which the object may be re-shared; if empty when granting permission: all agencies that the request named */
    struct schema_list readers;
    struct bytes reason;
    uint64_t until_ms; /* when a granted permission to re-share expires; 0: never */
    uint8_t codes;
};
SCHEMA_FOR(ask_permission);
SCHEMA_AS(ask_permission_grant, ask_permission);

/* Re-shares a partner's object with `readers`; a null `author` means any author. */
struct ask_share {
    struct bytes object;
    struct bytes author;
    struct schema_list readers;
};
SCHEMA_FOR(ask_share);

/* See struct correction (node/formats/stix/correction.h). */
struct ask_correct {
    struct bytes id, reason, text;
    struct schema_list changes;
    struct bytes own_source; /* as in struct ask_publish */
    uint64_t version_ms;     /* the `modified` of the version that the user has edited; ERR_EXISTS if another is current. 0: any */
    enum tlp tlp;            /* a stricter label; TLP_NONE: it keeps its own */
};
SCHEMA_FOR(ask_correct);

/* Reports a sighting of an object. `count` is the number of sightings or, for an opinion, its grade; 0 retracts all earlier reports
   of that kind. */
struct ask_sighting {
    struct bytes object;
    struct bytes author;
    enum sighting_kind kind;
    uint64_t count;
};
SCHEMA_FOR(ask_sighting);

enum {
    VERB_REQUEST_SEND = 1,
    VERB_REQUEST_LIST,
    VERB_REQUEST_ASKER,
    VERB_REQUEST_TELL,
    VERB_REQUEST_SHOW,
    VERB_REQUEST_EXTEND,
    VERB_ALERT_SEEN,
    VERB_ALERT_RECEIPTS
};
/* The body of a request that acts on one alert or request for information: `verb` is the number of the action, `id` names the alert
   or request. */
struct ask_numbered {
    uint64_t verb;
    struct bytes id;
};
SCHEMA_FOR(ask_numbered);

struct ask_request_send {
    struct bytes asked;
    /* the request for information to send; its id, the agency's id and the time are left out, and a deadline of 0 follows from
       the urgency. The schema of struct inquiry limits the lengths of its texts */
    struct inquiry inquiry;
    struct bytes marks;       /* the request's handling markings, encoded; empty: none */
    enum tlp tlp;             /* the request's label; TLP_NONE means TLP:AMBER */
    struct bytes own_source;  /* as in struct ask_publish */
    uint64_t retain_until_ms; /* for a client that cannot encode marks. If they have one too, the earlier counts. 0: none */
};
SCHEMA_FOR(ask_request_send);
/* Moves a request for information to `state`. `objects` lists the ids of the objects that answer it. */
struct ask_request_tell {
    struct bytes id;
    enum inquiry_state state;
    struct bytes reason;
    struct schema_list objects;
    struct bytes own_source; /* as in struct ask_publish */
    bool no_record;          /* the reason is INQUIRY_NO_RECORD */
};
SCHEMA_FOR(ask_request_tell);

/* An empty `author` means any. */
struct ask_status {
    struct bytes id, author;
};
SCHEMA_FOR(ask_status);

struct ask_request_extend {
    struct bytes id;
    uint64_t by_ms;
    struct bytes reason;
    struct bytes own_source; /* as in struct ask_publish */
};
SCHEMA_FOR(ask_request_extend);

#endif
