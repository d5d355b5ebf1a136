/* stixmarks: the marks that a STIX text says in full: a marking-definition of a type known here, or our own extension on any object.
   deploy/manual/POLICY.md tells authors how to write them. */
#ifndef NODE_STIXMARKS_H
#define NODE_STIXMARKS_H

#include "gossip/records/marks.h"
#include "node/formats/text/arena.h"
#include "node/formats/json/jsonwalk.h"

/* The extension-definition under which levels, handling codes, gradings, purposes and retention stand; a property-extension. */
#define STIXMARKS_EXTENSION "extension-definition--5f0c7c4e-6a3d-4e0b-9d37-2b8f0f6a9c11"

enum stixmarks_result {
    STIXMARKS_GOOD,    /* all of it was understood; it may say nothing that a rule looks at (a statement) */
    STIXMARKS_UNKNOWN, /* some of it was not understood, so its restrictions are unknown */
    STIXMARKS_NO_MEMORY
};

struct stixmarks; /* reusable */
struct stixmarks *stixmarks_new(void);
void stixmarks_free(struct stixmarks *reader);

/* Reads our extension on an object that jsonwalk took before. `out` gets views into `arena`; of STIXMARKS_UNKNOWN `what` names the first
   thing that was not understood. */
enum stixmarks_result stixmarks_read(struct stixmarks *reader, struct bytes text, struct arena *arena, struct marks *out,
                                     struct bytes *what) MUST_USE;

/* The meaning of a marking-definition, as views into `arena`. */
struct stixmarks_definition {
    struct marks marks;
    enum tlp tlp;       /* TLP_NONE: it defines none */
    struct bytes title; /* display name: OpenCTI's definition, its name, or its text; may be empty */
};

/* Reads a marking-definition of this definition_type (empty: it has none): all that defines it must be known. */
enum stixmarks_result stixmarks_define(struct stixmarks *reader, struct bytes text, struct bytes type, struct arena *arena,
                                       struct stixmarks_definition *out) MUST_USE;

#endif
