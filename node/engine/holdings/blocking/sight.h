/* sight: the one judgement of which stored objects a reader may see: by its labels and groups, by the policy for its exit, for a
   tool by what it was given by name (withheld.h), and for a blocking export by the quarantine.

   policy/facts.h gathers the facts for gossip/policy/policy.h. */
#ifndef NODE_SIGHT_H
#define NODE_SIGHT_H

#include "node/control/scope.h"
#include "node/engine/holdings/objects/object.h"
#include "node/engine/base/policy/facts.h"

struct principal;

#define SIGHT_ALL_LABELS (~0u)

/* Valid for one round of the engine's loop. */
struct sight {
    struct engine *engine;
    unsigned labels;           /* bits of enum tlp */
    unsigned group_labels;     /* further ones, for the objects of a group */
    const struct scope *scope; /* the groups; borrowed; null: all */
    bool findings;             /* a tool has asked for findings, and has that right */
    bool folds;                /* a person reads, to whom a kept object and its copy are one; the caller sets it */
    struct policy_facts facts; /* of the exit */
};

void sight_open(struct sight *out, struct engine *engine, enum policy_exit exit, unsigned labels, const struct scope *scope);
/* Of a login at the command line, a user of the console, or a token at the API. The principal must outlive `out`. */
void sight_of_person(struct sight *out, struct engine *engine, const struct principal *principal);
static inline enum policy_exit sight_exit(const struct sight *sight) { return sight->facts.reader.exit; }

/* May the reader see this version, whether or not a later one has replaced it? */
bool sight_allows(const struct sight *sight, const struct object_view *view);
/* Does another version count for this reader? Only for a guest may that be an older one. Reads other pages. */
bool sight_superseded(const struct sight *sight, const struct object_view *view);
/* May the reader see it, and is it the version that counts? Reads other pages. */
bool sight_shows(const struct sight *sight, const struct object_view *view);
/* Is it the shared copy of a kept object that the reader sees, and does the sight fold it (objects/originals.h)? `by_id`: the
   reader asks for ids, and would not find an original with another one. Reads other pages: `view` is a walk's, or a copy. */
bool sight_folds(const struct sight *sight, const struct object_view *view, bool by_id);
/* For a reader of earlier versions. An earlier version is no less secret than the one that counts, so the reader must be allowed
   both. Reads other pages: `view` is a walk's, or a copy. */
bool sight_shows_version(const struct sight *sight, const struct object_view *view);
/* The same for a tool, which also gets no version that its author has corrected. */
bool sight_gives_version(const struct sight *sight, const struct object_view *view);

#endif
