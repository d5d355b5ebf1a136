/* corrections: a correction (node/formats/stix/correction.h) reaches everybody whom a recall reaches.

   The author (correct_ask.c) publishes it to the readers of the version that it corrects, and renews its permissions to pass the
   object on. A node that has passed the object on (corrections.c) passes the correction on too. Where either is impossible, the
   wrong version is recalled instead. A correction of personal data is an open matter at each recipient, and so is any newer version
   of an object that the node has passed on. PROTOCOL.md 5.10 */
#ifndef NODE_CORRECTIONS_H
#define NODE_CORRECTIONS_H

#include "node/control/secrecy.h"
#include "node/engine/sharing/publish/kept_wait.h"
#include "node/engine/base/ownlog/publisher.h"
#include "node/engine/base/runtime/module.h"
#include "node/engine/base/runtime/records.h"
#include "node/formats/json/document_map.h"

/* A node waits this long for the author's permission to pass a correction on, and then recalls what it passed on before. */
#define CORRECTION_WAIT_MS 60000

/* Something that a partner's new version leaves to be done here. */
struct correction_row {
    enum {
        CORRECTION_ARRIVED = 1, /* the version has yet to be looked at */
        CORRECTION_UNREAD = 2,  /* no person has read this correction of personal data */
        CORRECTION_ONWARD = 3,  /* this node passed an earlier version on to `reader`, who may now need the new one */
        CORRECTION_LEFT = 4     /* this agency's alert or task at `cursor` still has data that it corrected in a record */
    } kind;
    uint64_t cursor;
    uint64_t since_ms; /* in the future while the sibling that passed the object on has its turn */
    uint8_t author[AGENCY_ID_BYTES], reader[AGENCY_ID_BYTES];
    struct bytes id;
    struct secrecy secrecy; /* of the new version, and of the one that `reader` has */
    bool corrected;         /* the new version is a correction, or follows a correction that `reader` has not received */
    bool permitted;         /* the new version may be passed on to `reader` without a further permission from its author */
    bool taken_back;        /* the reader's earlier version was recalled */
};
SCHEMA_FOR(correction_row);

struct corrections {
    struct records rows;
    uint64_t due_ms; /* monotonic time at which the rows are looked at again; UINT64_MAX: after the next event */
    uint64_t facts;  /* the engine's facts_changes at the last look */
};
MODULE_STATE(corrections);

#define CORRECTION_FORMS_MAX 4

/* A version may have gone to different readers with different marks, such as to a group and to one more agency. Each of these forms
   is corrected for its own readers. */
struct correction_form {
    struct publication publication;
    struct buf item; /* the corrected object, encoded */
    uint64_t modified_ms;
    bool accepted;
};

/* A client's correction, until it is on disk. */
struct correcting {
    struct correction_form *forms; /* the current form is the last, but for that of a kept list */
    size_t form_count;
    size_t older_count; /* the first forms are those of older versions */
    struct buf item;    /* the corrected object in the current form, encoded */
    struct buf before;  /* the version that is corrected, encoded */
    struct buf kept;    /* its original in a kept list, encoded; the same if it has no copy; empty: there is none */
    struct buf leaves;  /* of that version, in each block that has it */
    struct document_rows readers;
    enum tlp raised; /* the stricter label that all forms get; TLP_NONE: each keeps its own */
    /* Partners that have an older version, as from another list: those whose version is wrong too, and the others. Ids. */
    struct buf behind, spared;
    struct kept_wait copies;
    bool recalls; /* the earlier versions are recalled, because some reader may not hand the correction on */
};
CLIENT_STATE(correcting);

enum err corrections_load(struct engine *engine);
void corrections_free(struct engine *engine);
void corrections_work(struct engine *engine);
void corrections_arrived(struct engine *engine, struct store_batch *batch, const struct arrived *object);
void corrections_withdrawn(struct engine *engine, struct store_batch *batch, const struct withdrawn *object);
void corrections_matters(struct engine *engine, const struct matter_visitor *visitor);
/* Call when this agency has corrected an object: its alerts and tasks that still have the wrong data become open matters. */
void corrections_left_behind(struct engine *engine, const struct item *before, const struct item *after);
/* Makes the holders of this agency's version `before` the recipients, as far as they may still have it. ERR_NOT_FOUND: this node
   does not know them. */
enum err correction_readers(struct engine *engine, struct publication *publication, const struct item *before);
void correcting_left(struct engine *engine, struct client *client);

#endif
