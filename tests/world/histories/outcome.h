/* outcome: runs a history in a process of its own, so that no failure ends a campaign, and says what was wrong. */
#ifndef TESTS_HISTORIES_OUTCOME_H
#define TESTS_HISTORIES_OUTCOME_H

#include "tests/world/histories/model.h"

#define FAULTS(X)                                                                                                                  \
    X(DIED, "died")   /* an assertion, a signal, an engine that ended by itself, or no end */                                      \
    X(STUCK, "stuck") /* a procedure of the manual, or a matter's command, failed */                                               \
    X(UNSENT, "shows-unsent")                                                                                                      \
    X(LABEL, "wrong-label")                                                                                                        \
    X(RECALLED, "shows-recalled")                                                                                                  \
    X(NARROWED, "shows-narrowed")                                                                                                  \
    X(CORRECTED, "shows-corrected")                                                                                                \
    X(ERASED, "shows-erased")                                                                                                      \
    X(CLOSED, "shows-closed")                                                                                                      \
    X(EXPIRED, "shows-expired")                                                                                                    \
    X(REPLACED, "shows-replaced")                                                                                                  \
    X(UNLISTED, "shows-unlisted") /* a value that has left its lists, or whose list is not for this agency */                      \
    X(LACKS, "lacks")                                                                                                              \
    X(GOES_BACK, "goes-back") /* to an older version, or to one that it had withdrawn */                                           \
    X(REFUSED, "publish-refused")                                                                                                  \
    X(RECALL_REFUSED, "recall-refused")                                                                                            \
    X(EARLY, "complete-too-early")                                                                                                 \
    X(NEVER, "never-complete")                                                                                                     \
    X(EXIT, "exit-differs")                                                                                                        \
    X(FOLLOWER, "follower-differs")                                                                                                \
    X(SIBLINGS, "siblings-differ")                                                                                                 \
    X(TWINS, "twins-differ")                                                                                                       \
    X(VERIFY, "verify-fails")                                                                                                      \
    X(RESIDUE, "residue")  /* an erased or recalled value is still stored */                                                       \
    X(APART, "file-apart") /* a file without its content, or the other way round */                                                \
    X(EVIDENCE, "evidence-lost")                                                                                                   \
    X(ALONE, "one-person") /* did what needs two */                                                                                \
    X(LOOT, "thief-admitted")                                                                                                      \
    X(UNPROVED, "unproved") /* a partner's object that is shown */                                                                 \
    X(WHY, "why-differs")   /* from what `share` does */                                                                           \
    X(DERIVED, "rebuild-differs")                                                                                                  \
    X(RESTLESS, "restless")

#define X(name, text) FAULT_##name,
enum fault { FAULTS(X) FAULT_COUNT };
static_assert(FAULT_COUNT <= 32, "sets of faults have 32 bits");
#undef X

struct outcome {
    unsigned faults;              /* a set */
    char texts[FAULT_COUNT][240]; /* the first of each kind */
    bool skipped[STEPS_MAX];
    int shown[SLOTS][OBJECTS];                 /* at the end */
    unsigned answers, exempt[EXEMPTION_COUNT]; /* pairs of node and object; those for which the model left a choice */
    uint64_t digest;                           /* of all messages between the nodes */
};

extern const char *const fault_names[FAULT_COUNT], *const exemption_names[EXEMPTION_COUNT];

/* Sets up the mesh from which each history starts; removes it. The caller must have no threads. */
void outcomes_begin(void);
void outcomes_end(void);

struct trial {
    int trace;        /* not 0: prints each step and command, and so many letters of the answers */
    unsigned ignored; /* a set of faults */
    bool twins;       /* twins.c */
};
void outcome_of(struct outcome *outcome, const struct history *history, struct trial trial);
/* Deletes steps as long as the fault remains. */
void history_shrink(struct history *history, const struct outcome *outcome, enum fault fault, bool twins);

#endif
