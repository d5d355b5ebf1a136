/* whole: a reader sees a report together with its indicators, so an act on the report has to cover them too. Say B passes A's
   report on to C. The report itself is only a title and a list of ids.

   A *whole* is an object, its *head*, with the parts that its dossier shows: what a report or grouping lists, the ends of the
   relationships and observations among these, and the content of files. A MISP event has its attributes, and no head. Any other
   object is a whole by itself. A report that another one lists is a part, but its own parts are not.

   passing/whole_pass.c, passing/permission_wholes.h and evidence/whole_evidence.c act on the parts. */
#ifndef NODE_WHOLE_H
#define NODE_WHOLE_H

#include "node/engine/holdings/objects/object.h"
#include "node/formats/json/document_map.h"

#define WHOLE_OBJECTS_MAX 5000

struct ask_whole;
struct client;
struct evidence_copy;
struct frame;
struct principal;

struct whole_part {
    char id[ITEM_ID_BYTES_MAX + 1];
    uint8_t author[AGENCY_ID_BYTES];
    uint64_t cursor; /* of the current version; 0: only a legal hold has the object */
    bool content;    /* it is a piece of a file */
};

/* Set `kept`, zero the rest, and call whole_free in any case. */
struct whole {
    bool kept; /* the versions that legal holds keep count too */
    /* The head comes first, and the content of files last. An id that several agencies have published is the head's author's, or
       else stands once for each of them. */
    struct whole_part *parts;
    size_t count, capacity;
    size_t heads;     /* 0 for a MISP event; more than 1 if no author was named, and several have the object */
    bool authors;     /* several agencies have the head or the event */
    uint64_t missing; /* listed ids under which the principal finds nothing */
};

/* Finds the whole as the principal (null: anybody) sees it. A null `author` is any. ERR_NOT_FOUND; ERR_LIMIT: it has more than
   WHOLE_OBJECTS_MAX objects. Views end. */
enum err whole_find(struct whole *whole, struct engine *engine, const struct principal *principal, struct bytes id,
                    const uint8_t *author);
/* The same for a request, of whose `objects` only those remain. An error comes with its message. */
enum err whole_asked(struct whole *whole, struct engine *engine, struct client *client, const struct ask_whole *ask,
                     struct bytes author);
/* The name under which the ledger records a request. An act on a whole of one object has the name of the act on one object. */
const char *whole_act_name(const char *name, const struct frame *frame);
void whole_free(struct whole *whole);
size_t whole_objects(const struct whole *whole); /* without the content of files */

/* Visits the ids of the parts that this head or part leads to. */
typedef void whole_visit(void *context, struct bytes id, bool content);
enum err whole_leads(const struct item *item, bool head, whole_visit *visit, void *context);
bool whole_lists(struct bytes id); /* is it the id of a report, a grouping or a MISP event? */
/* May the principal (null: anybody) see a version that a hold keeps? `item` then points into the copy. */
bool whole_copy_shown(struct engine *engine, const struct principal *principal, const struct evidence_copy *copy,
                      struct item *item);

/* A set of ids, which borrows them. */
struct whole_ids {
    struct buf list; /* struct bytes, sorted by whole_ids_sort */
};
void whole_ids_add(struct whole_ids *ids, struct bytes id);
void whole_ids_read(struct whole_ids *ids, struct schema_list list);
enum err whole_ids_sort(struct whole_ids *ids);
bool whole_ids_has(const struct whole_ids *ids, struct bytes id);

/* What an act has done: the ACCOUNT of node/control/requests_wholes.h. Begins as zeros; release `left.values`. */
struct whole_account {
    uint64_t count, known, left_count;
    struct document_rows left;
};
/* Notes that the act leaves a part out, for one agency or (null) altogether. Views end. */
void whole_leave(struct whole_account *account, struct engine *engine, const struct whole_part *part, const uint8_t *agency_id,
                 const char *reason);
#define WHOLE_ACCOUNT_KEYS(account, whole, id)                                                                                     \
    KEY("count", (account)->count), KEY("known", (account)->known), KEY("left_count", (account)->left_count),                      \
        KEY("left_out", &(account)->left), KEY("missing", (whole)->missing), KEY("object", id)

#endif
