/* said: a stored comment together with its *subject*, the object or request that it is about. Both are copies, so they stay valid
   while other pages are read. */
#ifndef NODE_SAID_H
#define NODE_SAID_H

#include "gossip/statements/inquiry.h"
#include "node/control/secrecy.h"
#include "node/apps/discussions/engine/comments/remarks.h"
#include "node/formats/stix/comment.h"
#include "node/formats/stix/request_object.h"
#include "node/formats/stix/title.h"

struct client;
struct group_known;
struct object_view;

struct comment_subject {
    struct item item; /* of a request: the type and id of its copy (request_object.h), its label and its marks */
    uint8_t author[AGENCY_ID_BYTES];
    uint8_t other[AGENCY_ID_BYTES];         /* whom a comment goes to: the author, or the other side of a request */
    uint8_t via[AGENCY_ID_BYTES];           /* who passed it on to this agency; zeros: nobody */
    char request[2 * INQUIRY_ID_BYTES + 1]; /* "": it is an object */
    char id[REQUEST_OBJECT_ID_BYTES];
    char event[COMMENT_EVENT_BYTES]; /* the id of the MISP event for which the item stands (event_subject.h); "": none */
    struct title title;
    bool shut_out; /* it came after its author's removal from its group; not set for a request */
    struct secrecy secrecy;
    struct buf copy;
};

struct said {
    struct item item;
    uint8_t agency_id[AGENCY_ID_BYTES];
    bool carried;  /* it came by a one-way link */
    bool passed;   /* the author of its subject has passed it on to this agency */
    bool shut_out; /* it came after its writer's removal from its group */
    struct secrecy secrecy;
    struct comment comment;
    struct observable value; /* the proposed one in normal form; kind 0: there is none, or it is no value */
    struct buf value_text;   /* the same for people */
    struct comment_subject subject;
    struct buf copy;
    struct jsontree tree;
};

struct said *said_new(void); /* null: out of memory */
void said_free(struct said *said);

/* Decodes the view's item from a copy of its own. */
enum err said_item_copy(struct item *out, struct buf *copy, const struct object_view *view);
/* Loads the current version of the row's comment, without its subject. ERR_NOT_FOUND: it has ended. */
enum err said_load(struct said *said, struct engine *engine, const struct remark *row);
/* Loads comment and subject. False: one of them has ended, or the client may not see it. */
bool said_shown(struct said *said, struct engine *engine, const struct client *client, const struct remark *row) MUST_USE;
/* After said_load, with its subject: may its writer say something about that here? At the subject's author, a recipient may.
   Anybody else hears only the author, and those whom the author passes on. In a topic, its group's members may. Views end. */
bool said_entitled(const struct said *said, struct engine *engine);
/* The item's group. Null: it has none, or a hidden one. */
const struct group_known *said_group(const struct engine *engine, const struct item *item);
/* Loads what a client names by its id. If that is a comment, *is_comment is set, and `subject` is the comment's. An error comes
   with its message. */
enum err said_named(struct said *said, struct engine *engine, struct client *client, struct bytes id, struct bytes author,
                    bool *is_comment);
/* Sets `value` and `value_text`. Returns null, or why the text is no value. */
const char *said_value_read(struct said *said, struct bytes text) MUST_USE;
/* Does the subject have the proposed value now, or list an indicator with it? So an acceptance needs no message. */
bool said_accepted(const struct said *said, struct engine *engine);
/* After said_named: the agency to which a comment on the subject, or a reply to the comment, would go. It may be this one. */
const uint8_t *said_addressee(const struct said *said, const struct engine *engine, bool replies);
const char *said_kind(const struct said *said); /* "comment", "proposal" or "dispute" */
/* At most so many bytes of a text, ending with a whole character. */
struct bytes said_cut(struct bytes text, size_t most);

/* The id by which people and rows name it. */
static inline struct bytes comment_subject_id(const struct comment_subject *subject) {
    return subject->event[0] ? bytes_of_text(subject->event) : subject->item.id;
}
/* ERR_NOT_FOUND: it has ended, or never was here. */
enum err comment_subject_find(struct comment_subject *out, struct engine *engine, struct bytes id,
                              const uint8_t author[static AGENCY_ID_BYTES]);
/* The same for what is said to or by `party`. An own object may have gone to further partners since, under other labels or with
   other details, so this is the version that `party` has. */
enum err comment_subject_for(struct comment_subject *out, struct engine *engine, struct bytes id,
                             const uint8_t author[static AGENCY_ID_BYTES], const uint8_t party[static AGENCY_ID_BYTES]);
/* After said_load: comment_subject_for the comment's writer or addressee. */
enum err said_subject_find(struct said *said, struct engine *engine);
bool comment_subject_shown(const struct comment_subject *subject, struct engine *engine, const struct client *client);
/* May the agency have got this own object, from here or second-hand? Views end. */
bool comment_subject_reached(const struct comment_subject *subject, struct engine *engine,
                             const uint8_t agency_id[static AGENCY_ID_BYTES]);
/* Is it an indicator with one value, which a proposal can replace? */
bool comment_subject_has_one_value(const struct comment_subject *subject);

#endif
