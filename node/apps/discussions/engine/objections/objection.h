/* objection: a reader has three ways to say that an object is wrong: a dispute (comments/), a false-positive report and a
   disagreement (inquiries/sightings.c). To people they are one thing. Say A has published a government's portal by mistake. B
   disputes it, and C reports a false positive. A has one matter (objection_matters.h), and accepts (objection_accept.c) or declines
   (objection_decline.c). A proposal of a further value is answered in the same way, but opens no matter.

   This file: finds them, with their states. Nothing is stored for that. An objection is *accepted* once its object has been
   corrected or revoked, and ends with it (news/stakes.h). It is *declined* by a comment of the author's that names its id, so the
   answer has a comment's label, policy and end, and an older release shows it as one. PROTOCOL.md 5.11 */
#ifndef NODE_OBJECTION_H
#define NODE_OBJECTION_H

#include "gossip/statements/sighting.h"
#include "node/apps/discussions/engine/comments/said.h"
#include "node/engine/sharing/community/profiles.h"
#include "node/engine/serving/publications/sorting.h"

#define OBJECTION_ID_CHARS    12
#define OBJECTION_OBJECTS_MAX 4096 /* objects that one search reads; those without any word of their author's come first */

enum objection_kind { OBJECTION_DISPUTE, OBJECTION_FALSE_POSITIVE, OBJECTION_DISAGREEMENT, OBJECTION_PROPOSAL };
enum objection_state {
    OBJECTION_OPEN,
    OBJECTION_ACCEPTED,
    OBJECTION_DECLINED,
    OBJECTION_UNKNOWN /* it is between two other agencies, and this one need not have been told the answer */
};
/* What accepting does. */
enum objection_effect { EFFECT_OF_OTHERS, EFFECT_RECALLS, EFFECT_CORRECTS, EFFECT_ADDS, EFFECT_BY_HAND };

/* Views are valid during the visit. */
struct objection {
    char id[OBJECTION_ID_CHARS + 1]; /* alike at the objector and the author */
    enum objection_kind kind;
    enum objection_state state;
    enum objection_effect effect;
    uint8_t agency_id[AGENCY_ID_BYTES]; /* the objector; a pseudonym if `concealed` */
    bool concealed;                     /* a hidden group keeps its name from this agency's users */
    bool former;                        /* the objector is no longer a member of the object's group */
    bool named;                         /* the search has named it by its own id, or by its comment's */
    uint64_t at_ms;
    struct bytes comment;     /* its id; empty: it is a sighting */
    struct bytes text, value; /* may be empty */
    struct bytes harmless;    /* the one of several values that it calls harmless; may be empty */
    struct bytes answer;      /* the reason why it was declined */
    struct secrecy secrecy;   /* with that of its subject */
    const struct comment_subject *subject;
    struct whereabouts publication; /* of an own object; otherwise zeros */
};

typedef void objection_visit(void *context, const struct objection *objection);
struct objection_search {
    const struct client *client; /* only what it may see; null: all */
    struct bytes name;           /* with `further` as in struct ask_objections */
    struct schema_list further;
    bool ours; /* only those to this agency's objects */
    bool no_proposals;
    /* The objections to one object follow each other. The visit may read pages, but must not store anything. */
    objection_visit *visit;
    void *context;
    bool more; /* set: there are more objects than OBJECTION_OBJECTS_MAX */
};
enum err objections_find(struct engine *engine, struct objection_search *search);
/* Changes whenever an objection to an own object, or a comment on one, comes or goes. Reads only memory. */
uint64_t objections_digest(const struct engine *engine);
/* Is this sighting an objection, or this comment? */
bool objection_is_dispute(const struct remark *row);
bool objection_is_sighting(const struct sighting_told *row);

/* Does the objector's profile claim a value of the object? Only a profile that the client (null: anybody) may see counts. */
bool objection_claimed(const struct engine *engine, const struct client *client, const struct objection *objection,
                       struct profile_claim *out);
const char *objection_agency(const struct engine *engine, const struct objection *objection,
                             char hex[static 2 * AGENCY_ID_BYTES + 1]);

/* --- objection_ask.c: those that a request answers --- */

struct chosen {
    char id[OBJECTION_ID_CHARS + 1];
    enum objection_effect effect;
    uint8_t agency_id[AGENCY_ID_BYTES];
    bool concealed;
    enum tlp tlp;
    struct bytes about, comment, value;
};
/* Begins as zeros. Those to one object follow each other. */
struct choice {
    struct buf list;
    struct arena arena;
    bool more; /* further ones may be left for another request */
};
static inline const struct chosen *choice_list(const struct choice *choice) { return (const void *)choice->list.data; }
static inline size_t choice_count(const struct choice *choice) { return choice->list.size / sizeof(struct chosen); }
/* The index behind the last one that is about the same object as the one at `first`. */
size_t choice_object_end(const struct choice *choice, size_t first);
struct ask_objection_answer;
/* Finds at least one, or fails with a message. */
enum err choice_make(struct choice *out, struct engine *engine, struct client *client, const struct ask_objection_answer *ask);
void choice_free(struct choice *choice);

#endif
