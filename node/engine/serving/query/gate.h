/* gate: what may leave by one hook that writes parcels: the policy's exit `oneway`, narrowed by the hook's own lines. The writer of
   parcels (node/apps/oneway/engine/) and `comity why` both ask here. */
#ifndef NODE_GATE_H
#define NODE_GATE_H

#include "node/engine/holdings/blocking/sight.h"
#include "node/engine/serving/query/selection.h"

struct hook;

/* Valid for one round of the engine's loop. */
struct gate {
    const struct hook *hook;
    struct scope scope;
    struct selection selection;
    struct sight sight;
};

/* The first limit that keeps an object back. */
enum gate_answer { GATE_LABEL, GATE_POLICY, GATE_FILTER, GATE_REPLACED, GATE_PERSONAL, GATE_EARLY, GATE_OPEN };

/* Release with gate_close, unless it fails. */
enum err gate_open(struct gate *out, struct engine *engine, const struct hook *hook);
bool gate_guards_files(const struct gate *gate); /* Can a file's arrival change the answer for its parts? */
void gate_close(struct gate *gate);
enum gate_answer gate_ask(const struct gate *gate, const struct object_view *view); /* the view is a walk's: other pages are read */

/* Turns the policy's "allow" into a refusal unless one of the running hooks lets the object leave. */
void gate_explain(struct engine *engine, const struct object_view *view, struct verdict *verdict);

#endif
