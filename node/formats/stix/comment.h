/* comment: what one agency says about an object of another, as a STIX `note`, or as an `opinion` if it disputes the object. The
   property `x_comity_comment` makes it a comment; a program that does not know it sees an ordinary note or opinion. A proposed
   value is only text in there, so nothing indexes or blocks it. Pure. PROTOCOL.md 5.11 */
#ifndef NODE_COMMENT_H
#define NODE_COMMENT_H

#include "crypto/agency.h"
#include "gossip/records/item.h"
#include "node/formats/json/jsontree.h"

#define COMMENT_KEY            "x_comity_comment"
#define COMMENT_FILES_MAX      4
#define COMMENT_TEXT_BYTES_MAX 8192
#define COMMENT_EVENT_BYTES    64
#define COMMENT_HARMLESS_ALL   "all"
#define COMMENT_HARMLESS_NONE  "none"

struct comment {
    struct bytes about;              /* an object's id */
    uint8_t author[AGENCY_ID_BYTES]; /* of that object */
    /* A MISP event that was shared is no object. A comment on it has the event's id here, and `about` is the attribute whose label
       it took. "": it is about the object itself, as every dispute and proposal is. */
    char event[COMMENT_EVENT_BYTES];
    bool addressed; /* false: it stays within its agency */
    uint8_t to[AGENCY_ID_BYTES];
    struct bytes replies_to; /* a comment's id; may be empty */
    struct bytes text;
    struct bytes value; /* to be added to the object's publication or, in a dispute, to replace its value; may be empty */
    /* What a dispute of an indicator calls harmless: one value, COMMENT_HARMLESS_ALL or COMMENT_HARMLESS_NONE. Empty: it does not
       say, as those of earlier releases do not. */
    struct bytes harmless;
    struct bytes declines; /* the ids of the objections and proposals that the object's author declines, with spaces between */
    struct bytes by;       /* the person; only in a comment that stays */
    struct bytes created;  /* as comment_read found it */
    /* It is meant for the object's other readers too, as far as they are among these members (comment_reader_add); may be empty. */
    struct bytes readers;
    /* It only repeats the comment with this id by that agency, for readers of an earlier release; may be empty. */
    struct bytes quotes;
    uint8_t quoted[AGENCY_ID_BYTES];
    /* It is a post of a group's topic. The opening post is about itself, and has a title. */
    bool in_topic;
    struct bytes title;
    struct bytes files[COMMENT_FILES_MAX]; /* the ids of its writer's file objects that belong to it */
    size_t file_count;
    bool disputes;
};

/* "note" or "opinion". */
const char *comment_type(const struct comment *comment);
bool comment_has_type(struct bytes type);
/* Is the item a comment? One without a recipient? Objects of other types are not parsed. */
bool comment_is(const struct item *item);
bool comment_stays(const struct item *item);
bool comment_opens_topic(const struct item *item);
bool comment_is_blank(struct bytes text);
bool comment_is_file_id(struct bytes id);
/* Appends the ids of the files of a topic's post as MessagePack strings, and returns their number; 0 for any other object. */
uint32_t comment_files(struct buf *ids, const struct item *item);
void comment_write(struct buf *out, const struct comment *comment, const char *id, uint64_t now_ms);
/* False: the item is no comment, or memory ran out. Clears `tree`, into which `out` then points, as it does into the item. */
bool comment_read(struct comment *out, struct jsontree *tree, const struct item *item) MUST_USE;

void comment_reader_add(struct buf *readers, const uint8_t agency_id[static AGENCY_ID_BYTES]);
bool comment_is_for(const struct comment *comment, const uint8_t agency_id[static AGENCY_ID_BYTES]);
/* Is the item a comment whose writer lets `via`, the author of its object, pass it on to this reader? */
bool comment_may_pass(const struct item *item, const uint8_t via[static AGENCY_ID_BYTES],
                      const uint8_t reader[static AGENCY_ID_BYTES]);

#endif
