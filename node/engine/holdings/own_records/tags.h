/* tags: an analyst writes on what the agency holds: `reviewed`, `owner=anna`. A tag's *subject* is a value, or one author's object
   in all its versions. Tags are a second table of case rows (case_rows.h), so siblings have them, and no export or block list can
   meet them.

   A tag has the secrecy of its *witness*: the strictest object with the subject that its writer saw. If the witness gets a stricter
   label, so does the tag. There is a row for each subject, name and secrecy, so nobody overwrites or notices a tag above their own.
   Of the rows with one name a reader gets the latest that it may see, and only through an object that it may see.

   A *bare* tag stands on a value for which its writer saw no object. It has no witness, and stays until it is removed or erased.
   A tag on an indicator or observation is *pinned* to the values that this had: a version with other values is new, and untagged.
   A MISP event is a subject even if only its attributes are stored.

   The node that withdraws a subject's last object removes its other tags, for all nodes. A tag may also arrive without an
   object: either that is still on its way, or it has left a tombstone here. gossip/AGENCY.md 5 */
#ifndef NODE_TAGS_H
#define NODE_TAGS_H

#include "crypto/agency.h"
#include "gossip/records/item.h"
#include "node/control/secrecy.h"
#include "node/engine/holdings/own_records/case_rows.h"

#define TAG_TYPE "x-comity-tag" /* of a tag that is shown as an own record */

struct object_view;
struct principal;
struct withdrawn;

/* The body of a row. Views are valid until the next change of any row. */
struct tag {
    struct bytes text;               /* NAME or NAME=VALUE; the name is in small letters */
    struct observable value;         /* the subject; kind 0: that is the witness itself, and the bytes are its pin or empty */
    uint8_t author[AGENCY_ID_BYTES]; /* with `id`: the witness; zeros: the tag is bare */
    struct bytes id;
    struct secrecy secrecy;
    struct bytes by;
};
SCHEMA_FOR(tag);

/* The rows of a subject have this hash in the place of a case's id. */
struct tag_subject {
    uint8_t id[CASE_ID_BYTES];
    uint64_t pin; /* of one version of an object; 0: any version is meant */
};
struct tag_subject tag_subject_of_value(struct observable value);
struct tag_subject tag_subject_of_object(const uint8_t author[static AGENCY_ID_BYTES], struct bytes id);
struct tag_subject tag_subject_of_version(const struct object_view *view);

/* A tag on the value that has no witness, and no text yet. */
struct tag tag_bare(struct observable value, enum tlp tlp);
bool tag_is_bare(const struct tag *tag);
/* Its own secrecy, under the label that its witness has now if that is stricter. Views stay. */
struct secrecy tag_secrecy(struct engine *engine, const struct tag *tag);
/* Release 0.7.0 stored an observation for each value that was tagged without an object. Is this one? It is nobody's report. */
bool tag_made(struct engine *engine, const struct object_view *view);

struct tags {
    struct multimap index; /* finds rows by subject, witness, name and text */
    uint64_t indexed;      /* the rows up to this number are in it */
    uint64_t checked;      /* and these were looked at for their age and their witness */
    uint64_t day;          /* on which that began */
    struct buf doubted;    /* subjects that may have lost their last object, each with the time at which to look */
    size_t doubted_at;
    bool orphans;       /* some tag may have no witness here */
    uint64_t search_ms; /* the tombstones are not searched for that before this time */
    uint64_t searched;  /* 1 + the number of the last one that the running search has read; 0: none runs */
};
MODULE_STATE(tags);

void tags_work(struct engine *engine);
void tags_withdrawn(struct engine *engine, struct store_batch *batch, const struct withdrawn *object);
void tags_free(struct engine *engine);

bool tag_text_valid(struct bytes text);
/* Does `text` fit what was asked for: a name, or a name with its value? The case of letters does not count. */
bool tag_fits(struct bytes asked, struct bytes text);

/* Visits the tags of a subject that the principal may see. Unless it sees an object with that subject, the caller shows only bare
   ones. */
typedef void tag_visit(void *context, const struct case_entry *entry, const struct tag *tag);
void tags_each(struct engine *engine, const struct principal *principal, struct tag_subject subject, tag_visit *visit,
               void *context);
/* Appends the tags of an object and of its values, each with a line feed behind it. */
void tags_lines(struct buf *out, struct engine *engine, const struct principal *principal, const struct object_view *view);
/* For an index: visits all tags that fit, whoever may see them. False: there are more than `most`, and it has stopped. */
bool tags_fitting(struct engine *engine, struct bytes asked, size_t most, tag_visit *visit, void *context);
/* The term under which the store's index has the objects with the tag's subject. */
static inline struct observable tag_term(const struct tag *tag) {
    return tag->value.kind != 0 ? tag->value : (struct observable){.value = tag->id};
}
/* Is the tag bare, or a version of an object with its subject stored? Reads pages. */
enum err tag_stands(struct engine *engine, const struct tag *tag, bool *stands);

/* Both add the number of changed rows to *changed. ERR_FULL, ERR_MEMORY. */
enum err tag_put(struct engine *engine, struct store_batch *batch, const struct principal *principal, struct tag_subject subject,
                 struct tag tag, uint64_t *changed);
/* Removes the subject's tags that fit and that the principal may see, whichever version they are pinned to. */
enum err tags_remove(struct engine *engine, struct store_batch *batch, const struct principal *principal,
                     struct tag_subject subject, struct bytes asked, uint64_t *changed);

#endif
