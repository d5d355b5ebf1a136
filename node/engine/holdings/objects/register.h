/* register: this agency's publications, as facts of its memory, so that all of its nodes list and recall them alike. A publication
   is what one command, upload or POST sent: its recipients, and its parts. A part stands under its mark
   (recall/receipts/recalled.h), so the register has no id, value or title that an erasure would have to find. The parts of a
   notification name it themselves, and are entered only when they are recalled, for their receipts. gossip/AGENCY.md 6.6 */
#ifndef NODE_REGISTER_H
#define NODE_REGISTER_H

#include "node/base/hashtable.h"
#include "node/control/secrecy.h"
#include "node/engine/base/memory/memory.h"
#include "node/engine/base/runtime/principal.h"

#define REGISTER_READER_BYTES   8 /* of an agency's id */
#define REGISTER_READERS_MAX    160
#define REGISTER_WITHHELD_BYTES (1 + 12 * HASH_BYTES)
#define REGISTER_ID_CHARS       16
#define REGISTER_LISTED_MAX     4096 /* parts; to look up more of them in an index saves little */

struct item;

struct publication_head {
    uint64_t time_ms;    /* when it was published or last continued; first, so that the later head wins */
    uint64_t last_count; /* the parts of that input */
    bool everybody;
    bool others;                  /* it has readers that `readers` lacks: too many, or not known */
    uint8_t group_id[HASH_BYTES]; /* zeros: none */
    struct bytes readers;         /* sorted, without this agency */
    struct bytes withheld;        /* ownlog/exclusion.h */
    struct secrecy source;        /* of all parts */
    char by[PRINCIPAL_TEXT_BYTES];
    uint64_t first_ms; /* when it was first published */
};
SCHEMA_FOR(publication_head);

struct part {
    uint64_t mark;
    uint32_t version; /* part_version */
};
/* Tells the versions of one object apart, by date, label and marks. */
uint32_t part_version(const struct item *item);

/* How a publication reaches an agency. Of two publications of one object, the nearer one decides about that agency. */
enum publication_reach {
    REACH_NONE,
    REACH_OPEN, /* it may have got the parts later, as a new partner or a new member of the group */
    REACH_NAMED
};
/* `group_id`: that of the version which the agency holds; null: none. */
enum publication_reach publication_reaches(const struct publication_head *head, const uint8_t *agency_id, const uint8_t *group_id);
bool publication_grouped(const struct publication_head *head);

/* --- writing --- */

uint64_t register_id_new(struct engine *engine);
/* Records a publication, or continues it with more parts. */
void register_put(struct engine *engine, uint64_t id, const struct publication_head *head, const struct part *parts, size_t count);
/* Adds parts and leaves the head as it is. */
void register_parts_put(struct engine *engine, struct store_batch *batch, uint64_t id, uint64_t time_ms, const struct part *parts,
                        size_t count);
void register_recall(struct engine *engine, struct store_batch *batch, uint64_t id);

/* Who reads a comment that is meant for the readers of a publication to a group. The numbers are stored, and the greater wins. */
enum comments_to { COMMENTS_UNSAID = 0, COMMENTS_TO_READERS = 1, COMMENTS_TO_AUTHOR = 2 };
enum err register_comments_put(struct engine *engine, uint64_t id, enum comments_to to);
enum err register_comments(const struct engine *engine, uint64_t id, enum comments_to *out);

/* --- reading: an index is made from the facts when it is first needed, and dropped when it has been idle for a while --- */

struct registered {
    uint64_t id, recalled_ms; /* recalled_ms 0: it stands */
    uint64_t parts;
    uint64_t shared_sum; /* of the marks that another publication has too, or had */
    uint64_t marks[2];   /* of the part that was indexed first, and last */
    struct buf listed;   /* the marks of all parts, each a uint64_t; empty if they are more than REGISTER_LISTED_MAX */
    struct buf head;     /* encoded; empty: a sibling's fact is still on its way */
};

/* That one publication has an object in one version. */
struct inclusion {
    uint64_t mark, id;
    uint32_t version;
    uint32_t time_index; /* in the registry's `times` */
};
struct inclusions {
    const struct inclusion *list;
    size_t count;
};

struct registry {
    bool loaded;
    uint64_t used_ms;
    struct registered *list; /* by id */
    size_t count, capacity;
    struct hashtable inclusions; /* by their marks */
    struct buf times;            /* for each fact with parts: when they were entered (8 bytes) */
    struct buf found;
};
MODULE_STATE(registry);

/* Call in each round before the functions below. Their results are valid until the next call of a function of this file. */
enum err register_open(struct engine *engine);
/* Null: unknown. `head`, which may be null, points into the register. */
const struct registered *register_find(const struct engine *engine, uint64_t id, struct publication_head *head);
struct inclusions register_of_mark(struct engine *engine, uint64_t mark);
bool register_includes(struct engine *engine, uint64_t id, uint64_t mark); /* in any version */
struct inclusions register_of_object(struct engine *engine, struct bytes id);
/* Was the item entered with this date, label and marks by `until_ms`? False if it came in another way, such as by an edition. A
   publication is entered before its last block is stored, so a crash may have kept the item in. */
bool register_has_version(struct engine *engine, const struct item *item, uint64_t until_ms);

/* --- reading without the index --- */

/* An own object has one mark under each of the agency's keys. Returns how many it wrote. */
#define REGISTER_MARKS_MAX 64
size_t register_marks(const struct engine *engine, struct bytes id, uint64_t out[static REGISTER_MARKS_MAX]);
/* A number that changes with the set of those keys. Never 0. */
uint64_t register_keys(const struct engine *engine);

/* A publication's head, which points into `value`. ERR_NOT_FOUND: unknown. */
enum err register_head(struct engine *engine, uint64_t id, struct publication_head *head, struct buf *value);
/* OK: it was recalled. ERR_NOT_FOUND: it was not. */
enum err register_recalled(const struct engine *engine, uint64_t id);
/* Like register_head. ERR_NOT_FOUND: unknown, or recalled. */
enum err register_standing(struct engine *engine, uint64_t id, struct publication_head *head, struct buf *value);

void register_id_text(char out[static REGISTER_ID_CHARS + 1], uint64_t id);
uint64_t register_id_read(struct bytes text); /* 0: it is none */

memory_handler register_learned;
void register_work(struct engine *engine);
void register_free(struct engine *engine);

#endif
