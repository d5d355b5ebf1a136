/* intake_quiet: callbacks for a pass over an input that reports nothing. */
#ifndef NODE_INTAKE_QUIET_H
#define NODE_INTAKE_QUIET_H

struct intake_place;

static inline void intake_refusal_pass(void *context, const struct intake_place *place, const char *id, const char *reason) {
    (void)context;
    (void)place;
    (void)id;
    (void)reason;
}

#endif
