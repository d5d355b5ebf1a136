/* requests_publications: publications as wholes (node/engine/serving/publications/). node/control/requests.h explains the notation.

   A ROW is {author, by, cover, group, id, label, own, parts, published, recalled_ms, time_ms, title, to: [names], to_all, types:
   [{count, type}...]}. `parts` counts the stored objects that the principal may see, `published` all that an own publication had.
   `cover` is the id of its report or MISP event. An own publication has an id of 16 digits; any other goes by one of its
   objects. A row and each of its objects also have `heading`, a name for people. A recalled row has `reason`, for a login. */
#ifdef REQUEST

VERBS(186, ASK_PUBLICATION)
/* The newest publications. Reply: a document {cursor: `before` for the next ones, or 0 at the end; publications: [ROW...]}. */
VERB(ASK_PUBLICATION, "list", "publication list", TABLE(ask_publications), BY_LOGIN | BY_USERS | BY_API, SHOWS,
     publications_ask_list)
/* Reply: a document, the ROW with {objects: [{id, label, name, type}...], readers: [{agency, linked, state}...], shared: how many
   parts another own publication has too}. Only logins and analysts get `readers`, `to` and `by`. */
VERB(ASK_PUBLICATION, "show", "publication show", TABLE(ask_publication), BY_LOGIN | BY_USERS | BY_API, SHOWS,
     publications_ask_show)
/* Reply: a document {id} of the publication that this connection committed last; "": none. */
VERB(ASK_PUBLICATION, "last", "publication last", TABLE(ask_verb), BY_LOGIN | BY_API, 0, parts_ask_last)
/* The items up to the next commit belong to the publication with this id, if it has the same recipients and still stands. */
VERB(ASK_PUBLICATION, "continue", "publication continue", TABLE(ask_named), BY_LOGIN, 0, parts_ask_continue)
/* Comments on what this connection publishes from now on are not passed on to other readers. */
VERB(ASK_PUBLICATION, "closed", "publication closed", TABLE(ask_verb), BY_LOGIN, 0, parts_ask_closed)
/* The items up to the next commit are published together or not at all, also if the node crashes. If one is refused or stays
   recalled, the commit counts all as refused. */
VERB(ASK_PUBLICATION, "whole", "publication whole", TABLE(ask_verb), BY_LOGIN | BY_ANALYSTS | BY_API,
     NEEDS(SHARE) | OWN_ROW | IF_STOLEN(HARMLESS), route_ask_whole)
/* The client has refused a part of such a whole itself. */
VERB(ASK_PUBLICATION, "torn", "publication torn", TABLE(ask_verb), BY_LOGIN | BY_ANALYSTS | BY_API,
     NEEDS(SHARE) | OWN_ROW | IF_STOLEN(HARMLESS), route_ask_torn)
/* At the end of a dry run; the number is that of the entries that the client has refused itself. Reply: a document for each agency,
   {agency, goes, known, passed_over, recalled, refused, replaced}. Beside each count, NAME_named has the first objects. */
VERB(ASK_PUBLICATION, "rehearsal", "publication rehearsal", TABLE(ask_verb_number), BY_LOGIN | BY_ANALYSTS | BY_API,
     NEEDS(SHARE) | OWN_ROW | IF_STOLEN(HARMLESS), rehearsal_ask)

/* --- MISP events in the open publication (node/engine/sharing/publish/events.h) --- */
/* Before an event's items. Reply: [1 if a later state was published, so that this one is to be left out; 1 if its timestamp has not
   risen]. */
VERB(ASK_PUBLICATION, "event", "publication event", TABLE(ask_event), BY_LOGIN | BY_GUEST | BY_ANALYSTS | BY_API,
     NEEDS(SHARE) | OWN_ROW | IF_STOLEN(HARMLESS), events_ask_event)
/* The number, an enum control_draft, holds for the items that follow. Those of a draft are answered with CONTROL_RULE_DRAFT, and
   not counted. */
VERB(ASK_PUBLICATION, "draft", "publication draft", TABLE(ask_verb_number), BY_LOGIN | BY_FETCH | BY_ANALYSTS | BY_API,
     NEEDS(SHARE) | OWN_ROW | IF_STOLEN(HARMLESS), events_ask_draft)
/* The events mark the objects with these ids as gone. */
VERB(ASK_PUBLICATION, "gone", "publication gone", TABLE(ask_ids), BY_LOGIN | BY_GUEST | BY_ANALYSTS | BY_API,
     NEEDS(SHARE) | OWN_ROW | IF_STOLEN(HARMLESS), events_ask_gone)
/* `uuids` are events that the feed `source` lists. Those that no such request names have left it. */
VERB(ASK_PUBLICATION, "listed", "publication listed", TABLE(ask_event), BY_LOGIN, 0, events_ask_listed)
/* After the commit: recalls what the events have ended. Reply, when this node has done its part: a document {barred, events_gone,
   example, kept, kept_events, parts, twins, withdrawn}, as in struct events. A dry run only counts. */
VERB(ASK_PUBLICATION, "settle", "publication settle", TABLE(ask_verb), BY_LOGIN | BY_GUEST | BY_ANALYSTS | BY_API,
     NEEDS(SHARE) | OWN_ROW | CORRECTS | IF_STOLEN(LISTED), events_ask_settle)
/* Reply: a document {ids}: those under which this agency has published an object. */
VERB(ASK_PUBLICATION, "published", "publication published", TABLE(ask_ids), BY_LOGIN, 0, events_ask_published)

/* Reply: a document {marks, in hexadecimal}: the conditions of a new file that is linked to these objects. */
VERB(ASK_PUBLICATION, "linked", "publication linked", TABLE(ask_linked), BY_LOGIN, 0, linked_ask)
/* Recalls an own publication. Reply, when this node has done its part: a document {dry_run, ended, id, kept: the parts that stay
   at the readers of other publications, parts}. */
REQUEST(187, ASK_WHOLE_RECALL, "publication recall", TABLE(ask_whole_recall), BY_LOGIN | BY_ANALYSTS | BY_API,
        NEEDS(SHARE) | OWN_ROW | CORRECTS | IF_STOLEN(LISTED), whole_recall_ask)

#elif !defined NODE_REQUESTS_PUBLICATIONS_H
#define NODE_REQUESTS_PUBLICATIONS_H

#include "node/control/bodies.h"

#define PUBLICATIONS_LIMIT_USUAL 50
#define PUBLICATIONS_LIMIT_MAX   1000

/* `side` is "received", or else the own ones are meant. "glance" is like "received", but stops counting a long list, whose ROW then
   has `rough`. All `words` are in one part, or they name the author. */
struct ask_publications {
    struct bytes side, words;
    uint64_t before, limit;
};
SCHEMA_FOR(ask_publications);

/* `id` names a publication, or one of its objects; of several own publications with that object, the newest. `author`: empty for
   this agency, or else for whoever has such an object. `offset` and `limit` select among the objects. */
struct ask_publication {
    struct bytes id, author;
    uint64_t offset, limit;
};
SCHEMA_FOR(ask_publication);

struct ask_whole_recall {
    struct bytes id, reason;
    bool erasure, dry_run;
};
SCHEMA_FOR(ask_whole_recall);

#define CONTROL_RULE_DRAFT     "draft"
#define CONTROL_RULE_UNBLOCKED "never-block" /* an accepted indicator with a value that is on a never-block list */
enum control_draft {
    CONTROL_DRAFT_NONE,
    CONTROL_DRAFT_CHANGED,
    CONTROL_DRAFT_REPEATED /* its timestamp has not risen, so it takes nothing back */
};

struct ask_event {
    struct bytes verb;
    uint8_t uuid[16];
    uint64_t timestamp; /* in seconds; 0: it has none */
    uint64_t source;    /* a number for its feed; 0: none */
    bool draft;
    bool certain;       /* what is missing is recalled however much it is, and an older state is taken */
    bool continued;     /* it only adds attributes to the last event */
    struct bytes uuids; /* of its attributes, 16 bytes each; also of those that it marks as deleted */
};
SCHEMA_FOR(ask_event);

struct ask_ids {
    struct bytes verb;
    struct schema_list ids;
};
SCHEMA_FOR(ask_ids);

struct ask_linked {
    struct schema_list ids;
};
SCHEMA_FOR(ask_linked);

#endif
