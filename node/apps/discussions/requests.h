/* requests: news, comments with their proposals, and objections with their answers. Each is answered with a document.
   node/control/requests.h explains the notation. */
#ifdef REQUEST

VERBS(236, ASK_NEWS)
/* What the principal has not read yet, newest first. Reply: {more, news: [{about, agency, case, comment, cut, further, group,
   id, kind, request, text, time_ms, title, tlp, type, value}...]}. A hook gets only agency, id, kind, time_ms and tlp. */
VERB(ASK_NEWS, "list", "news list", TABLE(ask_verb), BY_LOGIN | BY_USERS | BY_HOOK | BY_API, SHOWS, news_ask_list)
/* Reply: {more, unread: [ids]}. It has no content, so the ledger does not record it. */
VERB(ASK_NEWS, "count", "news count", TABLE(ask_verb), BY_LOGIN | BY_USERS, SHOWS, news_ask_count)
/* The objects that have ended since the number, which is the `mark` of an earlier reply or 0
   (node/apps/discussions/engine/news/just_ended.h). Reply: {ended: [the ends of their ids], mark, more: some are forgotten}. The
   ledger does not record it either. */
VERB(ASK_NEWS, "ended", "news ended", TABLE(ask_verb_number), BY_LOGIN | BY_USERS, SHOWS, just_ended_ask)
/* Reply: {more, read: how many were marked}. */
VERB(ASK_NEWS, "read", "news read", TABLE(ask_news_read), BY_LOGIN | BY_USERS | BY_HOOK | BY_API, 0, news_ask_read)

VERBS(237, ASK_COMMENT)
/* Oldest first. Reply: {comments: [{about, accepted, agency, by, earlier, files, id, kind, may_accept, own, readers, replies_to,
   text, time_ms, title, tlp, to, value}...], group: where the object can be discussed, or "", more: earlier ones are left out,
   passing: of an own object, what becomes of comments for its readers}. `readers` and `passing` are "" or an onward_fate_name. Of a
   topic also {title, tlp, topic: its id}. */
VERB(ASK_COMMENT, "list", "comment list", TABLE(ask_comments), BY_LOGIN | BY_USERS | BY_API, SHOWS, comments_ask_list)
/* A dry run of "add". Reply: {group: as of "list", refused: why, or "", tlp, to, via: who passed the object on to this agency, and
   the members of "add" for `readers`}. */
VERB(ASK_COMMENT, "plan", "comment plan", TABLE(ask_comment), BY_LOGIN | BY_ANALYSTS, SHOWS | NEEDS_TO_READ(SHARE),
     comment_ask_plan)
/* Reply, once it is on disk: {id, tlp, to}. With `readers` also {readers: [names], unpinned: how many members are left out} and, if
   it went to the author alone, {alone_rule, alone_reason, alone_agency}. Of an indicator's dispute: {harmless: as in the
   comment, still_reported: the number of its other values}, and {unblocked: id} if it calls any harmless. */
VERB(ASK_COMMENT, "add", "comment add", TABLE(ask_comment), BY_LOGIN | BY_ANALYSTS | BY_API,
     SHOWS | CHANGES | NAME | NEEDS(SHARE) | DISCLOSES | IF_STOLEN(LISTED), comment_ask_add)
/* No further comment on the own publications that have this object is passed on. Reply: {closed: the object's id}. */
VERB(ASK_COMMENT, "close", "comment close", TABLE(ask_named), BY_LOGIN | BY_ANALYSTS | BY_API,
     SHOWS | CHANGES | NAME | NEEDS(SHARE) | IF_STOLEN(HARMLESS), onward_ask_close)
/* Reply: that of "correct" for a correction; otherwise {added, object, to}. */
VERB(ASK_COMMENT, "accept", "comment accept", TABLE(ask_comment_accept), BY_LOGIN | BY_ANALYSTS,
     SHOWS | CHANGES | NAME | NEEDS(SHARE) | CORRECTS | MAY_DESTROY | DISCLOSES | IF_STOLEN(LISTED), comment_ask_accept,
     SECOND(when_overwriting, shows_name, seen_in_agency))
/* Of one group or, without one, of all. Those with unread posts first. Reply: {more, topics: [{agency, group (only for all), id,
   last_ms, own, replies, time_ms, title, tlp, unread}...]}. */
VERB(ASK_COMMENT, "topics", "topic list", TABLE(ask_topics), BY_LOGIN | BY_USERS | BY_API, SHOWS, topics_ask_list)
/* Reply to both, once the post is on disk: {group_id, id, marks: in hexadecimal, for its files; tlp, to: [names], topic}. With
   {files_to} it is only accepted so far, and leaves when all its files have been published to that recipient
   (node/engine/sharing/publish/held_posts.h). The API's posts wait for no files. */
VERB(ASK_COMMENT, "start", "topic start", TABLE(ask_topic_start), BY_LOGIN | BY_ANALYSTS | BY_API,
     SHOWS | CHANGES | NAME | NEEDS(SHARE) | DISCLOSES | IF_STOLEN(LISTED), topic_ask_start)
VERB(ASK_COMMENT, "reply", "topic reply", TABLE(ask_topic_reply), BY_LOGIN | BY_ANALYSTS | BY_API,
     SHOWS | CHANGES | NAME | NEEDS(SHARE) | DISCLOSES | IF_STOLEN(LISTED), topic_ask_reply)

VERBS(238, ASK_OBJECTION)
/* By object, those without a word of their author first. Reply: {more: some are left out, objections: [{about, agency, answer,
   author, claims, comment, effect, id, kind, own, publication, state, text, time_ms, title, tlp, value}...]}. `effect` is what
   "accept" would do here: recall, correct, add; by-hand: it refuses; "": this agency is not the author. */
VERB(ASK_OBJECTION, "list", "objection list", TABLE(ask_objections), BY_LOGIN | BY_USERS | BY_API, SHOWS, objections_ask_list)
/* Reply: that of "correct" if one value is replaced; otherwise {added: [values], left: [{id, why}...], more: ask again,
   recalled: [ids]}. */
VERB(ASK_OBJECTION, "accept", "objection accept", TABLE(ask_objection_answer), BY_LOGIN | BY_ANALYSTS | BY_API,
     SHOWS | CHANGES | NAME | NEEDS(SHARE) | CORRECTS | MAY_DESTROY | DISCLOSES | IF_STOLEN(LISTED), objections_ask_accept,
     SECOND(when_overwriting, shows_name, seen_in_agency))
/* Reply: {declined: [{agency, id, untold: why the objector does not learn of it, or ""}...], more: ask again}. */
VERB(ASK_OBJECTION, "decline", "objection decline", TABLE(ask_objection_answer), BY_LOGIN | BY_ANALYSTS | BY_API,
     SHOWS | CHANGES | NAME | NEEDS(SHARE) | DISCLOSES | IF_STOLEN(LISTED), objections_ask_decline)

#elif !defined NODE_DISCUSSIONS_REQUESTS_H
#define NODE_DISCUSSIONS_REQUESTS_H

#include "gossip/records/label.h"
#include "node/control/bodies.h"

#define REQUEST_ROWS "node/apps/discussions/requests.h"
#include "node/control/request_names.h"

/* Each of `ids` names one piece of news, or the object, request or comment that news is about. */
struct ask_news_read {
    bool all;
    struct schema_list ids;
};
SCHEMA_FOR(ask_news_read);

/* The comments on an object or request, on what a report lists, and on the objects in `parts`. An empty `author` means any. */
struct ask_comments {
    struct bytes id, author;
    struct schema_list parts;
};
SCHEMA_FOR(ask_comments);

/* `id` names an object or a request, or a comment that this one replies to. */
struct ask_comment {
    struct bytes verb, id, author, text;
    struct bytes value;      /* the proposed one; empty: none */
    struct bytes own_source; /* as in struct ask_publish */
    bool disputes;           /* the object is wrong, and `value` is to replace its value */
    bool inside;             /* it stays within this agency */
    bool readers;            /* it is for the object's other readers too */
    bool unblock;            /* the dispute calls the indicator's values harmless: all, unless `harmless` is one of several */
    struct bytes harmless;   /* the one value that it calls harmless, as it was typed; may be empty */
    bool keeps;              /* it calls nothing harmless, although `value` replaces the indicator's */
};
SCHEMA_FOR(ask_comment);

/* The recipients of a correction read `reason`; empty: a sentence that names nobody. */
struct ask_comment_accept {
    struct bytes id, author, reason, own_source;
};
SCHEMA_FOR(ask_comment_accept);

struct ask_topics {
    struct bytes group;
};
SCHEMA_FOR(ask_topics);

/* `files`: the ids of file objects, which the client publishes itself. `key`: random, and the same if a form is sent again, so that
   it acts once; may be empty. */
struct ask_topic_start {
    struct bytes group, title, text;
    enum tlp tlp;
    struct bytes marks; /* encoded; may be empty */
    struct schema_list files;
    struct bytes own_source, key;
};
SCHEMA_FOR(ask_topic_start);

/* `id` names the topic, or one of its posts. */
struct ask_topic_reply {
    struct bytes id, author, text;
    struct schema_list files;
    struct bytes own_source, key;
};
SCHEMA_FOR(ask_topic_reply);

#define OBJECTION_NAMES_MAX        5000
#define OBJECTION_REASON_BYTES_MAX 500
/* What the readers of a recall are told, unless the author gives a reason. It names no objector. */
#define OBJECTION_USUAL_REASON     "a false positive: its author has accepted a report that it is harmless"

/* `about` and each of `further` is the id of an objection, comment, object or own publication, or a value. A report stands for
   its parts too. Without any, all are meant. */
struct ask_objections {
    struct bytes about;
    struct schema_list further;
};
SCHEMA_FOR(ask_objections);

/* The names are as above. One of an object or publication means its open objections, or with `proposals` its open proposals. */
struct ask_objection_answer {
    struct bytes verb, id;
    struct schema_list further;
    struct bytes reason; /* "decline": for the objector. "accept": for the recipients; may be empty */
    struct bytes own_source;
    bool proposals;
};
SCHEMA_FOR(ask_objection_answer);

#endif
