/* requests_tags: private tags (node/engine/holdings/own_records/tags.h). node/control/requests.h explains the notation. */
#ifdef REQUEST

VERBS(249, ASK_TAG)
/* The tags of a value and of the objects that have it, or of an object and of its values. Reply: a document {cursor: 0, tags: [{by,
   subject, tag, time_ms, tlp}...]}. */
VERB(ASK_TAG, "show", "tag show", TABLE(ask_tags), BY_LOGIN | BY_USERS | BY_API, SHOWS | NEEDS_TO_READ(TAGS), tags_ask_show)
/* Some of all tags, the oldest first, from behind `number`. Reply: as for "show", with the next `number` as `cursor`, or 0. A
   console user gets {tag} alone. */
VERB(ASK_TAG, "list", "tag list", TABLE(ask_verb_number), BY_LOGIN | BY_USERS, SHOWS | NEEDS_TO_READ(TAGS), tags_ask_list)
/* Reply, once it is on disk: a document {changed: tags, cursor: `after` for the next step of a filter, or 0; subjects: how many
   were found in objects, unknown: [{subject}...] the others}. `values` of those take tags all the same, and `changed_unknown`
   counts these tags. "remove" takes away what "show" lists. */
VERB(ASK_TAG, "add", "tag add", TABLE(ask_tag), BY_LOGIN | BY_ANALYSTS | BY_API, SHOWS | CHANGES | NEEDS(TAGS) | IF_STOLEN(LISTED),
     tags_ask_change)
VERB(ASK_TAG, "remove", "tag remove", TABLE(ask_tag), BY_LOGIN | BY_ANALYSTS | BY_API,
     SHOWS | CHANGES | NEEDS(TAGS) | IF_STOLEN(LISTED), tags_ask_change)

#elif !defined NODE_REQUESTS_TAGS_H
#define NODE_REQUESTS_TAGS_H

#include "gossip/records/label.h"
#include "node/control/bodies.h"

#define TAG_BYTES_MAX    200
#define TAGS_ASKED_MAX   32
#define TAG_SUBJECTS_MAX 1000

/* `subject` is a value or an object's id. An empty `author` means any. */
struct ask_tags {
    struct bytes subject, author;
};
SCHEMA_FOR(ask_tags);

/* It is about the `subjects`, the objects at the `cursors`, and some of those behind `after` that a `filter` selects. */
struct ask_tag {
    struct bytes verb;
    struct schema_list tags, subjects;
    struct bytes author;
    struct schema_list cursors;
    struct bytes filter;
    uint64_t after;
    enum tlp tlp; /* of a tag on a value that no object has; TLP_NONE: TLP:AMBER+STRICT, or the strictest that the writer reads */
};
SCHEMA_FOR(ask_tag);

#endif
