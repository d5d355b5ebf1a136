/* matter: something that needs a person at this agency: a request to answer, a decision, an alarm. Each module lists its matters
   from the state that it keeps anyway (`matters` of struct module), so there is no second copy that could disagree.
   node/engine/serving/matters/ collects the matters. */
#ifndef NODE_MATTER_H
#define NODE_MATTER_H

#include "crypto/agency.h"
#include "node/control/secrecy.h"

#define MATTER_ID_BYTES      48
#define MATTER_CAUSE_BYTES   360
#define MATTER_VALUES_BYTES  480
#define MATTER_COMMAND_BYTES 200
#define MATTER_TEXT_BYTES    800
#define MATTER_SUBJECT_BYTES 256

/* The kinds of open matters (things that need a person's attention), as X(NAME, "name"). The string appears in ids, JSON and
   metrics, and never changes. */
#define MATTER_KINDS(X)                                                                                                            \
    X(TRUST, "trust")             /* trust in keys and nodes */                                                                    \
    X(CERTIFICATE, "certificate") /* an expiring certificate */                                                                    \
    X(CLOCK, "clock")             /* a wrong clock, here or at a partner */                                                        \
    X(ALERT, "alert")             /* a partner's alert */                                                                          \
    X(FINDINGS, "findings")       /* hosts or accounts of this agency's constituency are affected */                               \
    X(REQUEST, "request")         /* a request for information */                                                                  \
    X(PERMISSION, "permission")   /* a request to re-share an object of this agency */                                             \
    X(SIGNATURE, "signature")     /* an agreement or group change for this agency to sign */                                       \
    X(AGREEMENT, "agreement")     /* an expiring agreement */                                                                      \
    X(HELD, "held")               /* objects kept out of block lists until a person decides */                                     \
    X(SEEN, "seen")               /* a value seen in own logs before its indicator came */                                         \
    X(CASE, "case")               /* a partner's object that meets an own record */                                                \
    X(HIT, "hit")                 /* a partner lists a subject of a case */                                                        \
    X(CORRECTION, "correction")   /* a correction of personal data */                                                              \
    X(OBJECTION, "objection")     /* readers say that an object of this agency is wrong */                                         \
    X(TASK, "task")               /* an overdue task in a group */                                                                 \
    X(HOLD, "hold")               /* a hold on evidence that needs a decision */                                                   \
    X(RETENTION, "retention")     /* a case that is about to be erased */                                                          \
    X(DELIVERY, "delivery")       /* objects that do not reach a partner or this node */                                           \
    X(PROBLEM, "problem")         /* a problem of this node */

enum matter_kind {
    MATTER_NONE,
#define MATTER_KIND_ENUM(name, word) MATTER_##name,
    MATTER_KINDS(MATTER_KIND_ENUM)
#undef MATTER_KIND_ENUM
        MATTER_KIND_END
};
const char *matter_kind_name(enum matter_kind kind);
enum matter_kind matter_kind_of(struct bytes word); /* MATTER_NONE if no kind has this name */

/* What a matter can be about, as X(NAME, "name"), and what names one. The strings appear in JSON, and never change. */
#define MATTER_SUBJECTS(X)                                                                                                         \
    X(NODE, "node")                 /* this node and its settings, which its operator sees to; no name */                          \
    X(REQUEST, "request")           /* a request for information: its id */                                                        \
    X(PERMISSION, "permission")     /* a request to pass on: the object's id */                                                    \
    X(ALERT, "alert")               /* its id */                                                                                   \
    X(NOTIFICATION, "notification") /* its id */                                                                                   \
    X(GROUP, "group")               /* its name, or its id if the name fits two groups (policy/group_word.h) */                    \
    X(TASKS, "tasks")               /* the plan of a group: the same */                                                            \
    X(HELD, "held")                 /* an entry of the quarantine: its number */                                                   \
    X(CASE, "case")                 /* its name */                                                                                 \
    X(HITS, "hits")                 /* the hits of a case: the case's name */                                                      \
    X(VALUE, "value")               /* an observable: its text */                                                                  \
    X(OBJECT, "object")             /* its id */                                                                                   \
    X(OBJECTIONS, "objections")     /* those to one publication: a name for `objection list` */                                    \
    X(CONSTITUENTS, "constituents") /* the table, its mail and the answers to it; no name */                                       \
    X(ACT, "act")                   /* an act that waits for a second person: the matter's id */

enum matter_subject {
#define MATTER_SUBJECT_ENUM(name, word) ABOUT_##name,
    MATTER_SUBJECTS(MATTER_SUBJECT_ENUM)
#undef MATTER_SUBJECT_ENUM
};
const char *matter_subject_name(enum matter_subject subject);

/* What settles a matter, as X(NAME, "name"). Each act is done to the matter's subject. The list is the same whoever asks, for the
   request itself checks the right. The strings appear in JSON, and never change. */
#define MATTER_ACTS(X)                                                                                                             \
    X(ACKNOWLEDGE, "acknowledge") /* the matter itself; any but a waiting act offers it, until somebody has done it */             \
    X(CONFIRM, "confirm")                                                                                                          \
    X(REFUSE, "refuse")                                                                                                            \
    X(ANSWER, "answer")                                                                                                            \
    X(PRESERVE, "preserve")                                                                                                        \
    X(EXTEND, "extend")                                                                                                            \
    X(CANCEL, "cancel")                                                                                                            \
    X(GRANT, "grant")                                                                                                              \
    X(DENY, "deny")                                                                                                                \
    X(MARK_SEEN, "mark-seen")                                                                                                      \
    X(ACCEPT, "accept")                                                                                                            \
    X(DECLINE, "decline")                                                                                                          \
    X(JOIN, "join")                                                                                                                \
    X(LEAVE, "leave")                                                                                                              \
    X(RELEASE, "release")

enum matter_act {
#define MATTER_ACT_ENUM(name, word) MATTER_ACT_##name,
    MATTER_ACTS(MATTER_ACT_ENUM)
#undef MATTER_ACT_ENUM
        MATTER_ACT_END
};
#define CAN(name) (1u << MATTER_ACT_##name) /* a set of acts: CAN(GRANT) | CAN(DENY) */
const char *matter_act_name(enum matter_act act);

struct matter {
    enum matter_kind kind;
    /* the matter's id, such as "request-17"; it stays the same while the matter is open, also across restarts */
    char id[MATTER_ID_BYTES];
    uint8_t agency_id[AGENCY_ID_BYTES]; /* the partner concerned; zeros: none */
    /* The label and group of what the matter is about, which decide who may see it: secrecy_of_agency(), or those of the object or
       message. */
    struct secrecy source;
    bool urgent; /* comes before other matters, whatever its deadline */
    /* the matter reports a past event, so it never ends by itself; acknowledging it closes it */
    bool once;
    uint64_t renewed_ms;            /* when something was last added to it: an earlier acknowledgement does not count; 0: never */
    uint64_t since_ms, deadline_ms; /* when the matter began (0: unknown), and its deadline (0: none), by the wall clock */
    char cause[MATTER_CAUSE_BYTES]; /* one human-readable sentence, without a final full stop */
    char command[MATTER_COMMAND_BYTES]; /* the command that settles the matter, ready to type; no program reads it */
    enum matter_subject subject;
    char subject_id[MATTER_SUBJECT_BYTES]; /* "": no single one can be named */
    unsigned acts;
    /* What the console needs to say the cause in another language: the sentence's id, and its values, each ended by a zero. */
    const char *cause_id;
    char values[MATTER_VALUES_BYTES];
    uint16_t values_size, value_count;
    /* The beginning of a text that a partner wrote; or else `text_cursor` is the cursor of the object whose description is that
       text. Only the console shows it. */
    char text[MATTER_TEXT_BYTES];
    uint64_t text_cursor;
};

/* The callback that receives matters, and the current time. */
struct matter_visitor {
    void (*visit)(void *context, const struct matter *matter);
    void *context;
    uint64_t now_ms;
    /* Returns whether the requesting user may see data with this label and group. Null: the user sees everything. */
    bool (*sees)(void *context, const struct secrecy *source);
};

static inline bool matter_sees(const struct matter_visitor *visitor, struct secrecy source) {
    return !visitor->sees || visitor->sees(visitor->context, &source);
}
/* Filters a count that a matter reports, such as a number of objects, by who may see it. If the user may see data with the secrecy
   `source`, returns `count` and adds that secrecy to the matter's own. Otherwise returns 0, as if the counted things did not
   exist. */
uint64_t matter_count(const struct matter_visitor *visitor, struct matter *matter, struct secrecy source, uint64_t count);

/* Set a matter's id, cause and command, like printf. A text that does not fit is truncated at a character boundary. */
void matter_id(struct matter *matter, enum matter_kind kind, const char *format, ...) __attribute__((format(printf, 3, 4)));
/* `id` names the sentence, such as "alert.urgent": a literal, or a choice of literals. Each conversion of the format is one of its
   values. The catalogues in node/languages have the text cause.ID for each. */
void matter_cause(struct matter *matter, const char *id, const char *format, ...) __attribute__((format(printf, 3, 4)));
/* Adds a value that the English sentence has only inside a clause. Call it after matter_cause. */
void matter_value(struct matter *matter, const char *format, ...) __attribute__((format(printf, 2, 3)));
void matter_command(struct matter *matter, const char *format, ...) __attribute__((format(printf, 2, 3)));
/* Sets what the matter is about, and the acts that settle it. Without this call it is about the node. */
void matter_subject(struct matter *matter, enum matter_subject subject, struct bytes id, unsigned acts);
void matter_text(struct matter *matter, struct bytes text); /* a text that does not fit ends with an ellipsis */
/* Is this partner's text safe in a command that is copied into a shell? It may have letters, digits, . _ : and a non-leading -. */
bool matter_word_good(struct bytes text);

#endif
