/* model: what each node may show of each object, by the manual. It shares no code with the engine.

   The model records which node surely knows which fact, and for each version and agency a claim: whether the version may reach the
   agency, whether it must, and whether it has ended there. Where the manual allows more than one outcome, the claim names the
   exemption, and campaigns count them. */
#ifndef TESTS_HISTORIES_MODEL_H
#define TESTS_HISTORIES_MODEL_H

#include "tests/world/histories/steps.h"

#define VERSIONS_MAX 12
#define FACTS_MAX    1024
#define PAYLOAD_MS   (75 * 24 * 3600 * 1000ull) /* the life of a payload */
#define LONG_AWAY_MS (60 * 24 * 3600 * 1000ull)

#define EXEMPTIONS(X)                                                                                                              \
    X(RACE, "race")                   /* a node acted before it surely knew what another one had done */                           \
    X(UNANSWERED, "unanswered")       /* a command failed midway */                                                                \
    X(LATE_NODE, "late-node")         /* an added node lacks what was sent before the sender knew it */                            \
    X(PASSED_ON, "passed-on")         /* a copy from `comity share` depends on the agency that passed it on */                     \
    X(SAME_DATE, "same-date")         /* a version with the `modified` of the one before recalls nothing */                        \
    X(UNPINNED, "unpinned")           /* a group's object or a correction, while its reader was not pinned */                      \
    X(BARRED, "barred")               /* what was on its way, or is made up, while a suspension or an agreement bars it */         \
    X(REMOVAL, "removal")             /* a group's object that had not arrived when its reader or author was removed */            \
    X(TWO_AUDIENCES, "two-audiences") /* a closed group's object that was also sent to others */                                   \
    X(OTHER_NODE, "other-node")       /* `--again-to` of what another node published */                                            \
    X(ONLY_NODE, "only-node")         /* an only node's restore forgets its erasures since the backup */                           \
    X(SHARED_PART, "shared-part")     /* a recalled part that another publication may keep at this reader */                       \
    X(NOT_SHOWN, "not-shown")         /* an erasure of a value that the node did not show */

#define X(name, text) EXEMPT_##name,
enum exemption { EXEMPT_NONE, EXEMPTIONS(X) EXEMPTION_COUNT };
#undef X

enum end { END_NONE, END_RECALLED, END_NARROWED, END_CORRECTED, END_ERASED, END_CLOSED, END_EXPIRED, END_REPLACED, END_UNSENT };
enum way { WAY_NAMED = 1, WAY_ALL = 2, WAY_GROUP = 4, WAY_SHARE = 8 };

/* What facts are about. All but objects are switches: on or off. */
#define TOPIC_OBJECT(object)      (object)
#define TOPIC_ERASURE(object)     (OBJECTS + (object))
#define TOPIC_PIN(by, whom)       (2 * OBJECTS + AGENCIES * (by) + (whom))
#define TOPIC_MEMBER(agency)      (TOPIC_PIN(AGENCIES, 0) + (agency))
#define TOPIC_CHAIN(agency)       (TOPIC_MEMBER(AGENCIES) + (agency))
#define TOPIC_NODE(slot)          (TOPIC_CHAIN(AGENCIES) + (slot))
#define TOPIC_SUSPENDED(by, whom) (TOPIC_NODE(SLOTS) + AGENCIES * (by) + (whom))
#define TOPIC_AGREED(one, other)                                                                                                   \
    (TOPIC_SUSPENDED(AGENCIES, 0) + ((one) < (other) ? AGENCIES * (one) + (other) : AGENCIES * (other) + (one)))
#define TOPIC_CLOSED          TOPIC_AGREED(AGENCIES, AGENCIES + 1)
#define TOPIC_WHOLES          (TOPIC_CLOSED + 1)
#define TOPIC_HISTORY         (TOPIC_WHOLES + 1)
#define TOPIC_REQUEST(object) (TOPIC_HISTORY + 1 + (object))

struct fact {
    unsigned topic, agency;
    bool on;
    bool far;           /* it travels through a third agency, so it surely arrives only when the whole mesh is linked */
    bool sudden;        /* a suspension that may have come before the partner's admission or resumption took effect */
    unsigned seen;      /* slots that surely know it */
    unsigned audience;  /* slots that will learn it */
    unsigned backed_up; /* slots whose backup has it */
    unsigned waited;    /* slots whose backup has it in the outbox */
};

struct claim {
    unsigned ways;  /* by which the version may reach the agency; none: it must not */
    unsigned slots; /* the agency's nodes that the sender knew */
    unsigned via;   /* the agency that passed it on */
    bool earlier;   /* it had the version before that was recalled and published `--again` */
    bool orphan;    /* its author has lost it with an only node, and cannot end it */
    bool overtaken; /* and may have sent the version before it anew */
    bool owed;      /* these must get it; if not, `unsure` says why */
    enum exemption unsure, may_end;
    enum end ended;
    size_t sent, erased; /* facts */
    unsigned crossed;    /* the slots that a removal from the group took out of `slots`; its history brings them back */
};

struct version {
    unsigned value, label, slot;
    unsigned redaters;              /* the slots that have published this value of a list again for all, with a later date */
    uint64_t modified_ms, until_ms; /* until_ms: 0 if it does not end by date */
    enum how how;
    bool corrects, recalled, again;
    bool outranked;     /* a tie that the recall of a publication has crossed: the earlier form may count */
    bool ended_waiting; /* it was recalled or erased in an outbox that a backup has */
    bool unaddressed;   /* whom it was meant for was lost with an only node */
    size_t fact;
    struct claim claims[AGENCIES];
    bool after_backup; /* its author's only node was restored from a backup without it */
};

struct object {
    unsigned author, count;
    bool taken_back;                           /* a recall or an erasure may have met it */
    bool shared;                               /* a recall of one of its publications may have left it to some readers */
    struct version versions[VERSIONS_MAX + 1]; /* an empty one follows the last */
    unsigned withdrawers;                      /* the slots at which a publication of it was recalled */
};

/* A publication (publications.c). */
struct whole {
    char id[17]; /* "": its command failed midway */
    unsigned agency, to;
    unsigned versions[OBJECTS]; /* sets */
    bool recalled, doubted;     /* doubted: a recall of it was tried */
};

struct model {
    struct whole wholes[STEPS_MAX];
    size_t whole_count;
    struct fact facts[FACTS_MAX];
    size_t fact_count;
    struct object objects[OBJECTS];
    unsigned living; /* slots with a node that is neither lost nor revoked */
    struct {
        bool made, hidden, history;
        unsigned admin, removed; /* removed: agencies that were, at any time */
    } group;
};

/* What a node may show as an object's current version, once all is delivered. */
struct allowed {
    unsigned versions;
    bool nothing;
    enum end why_not[VERSIONS_MAX];
    enum exemption exemption; /* if there is a choice */
};

/* --- who knows what (knowledge.c) --- */
enum belief { SURELY_OFF = 1, SURELY_ON = 2, EITHER = 3 };

void model_init(struct model *model, unsigned slots);
size_t model_fact(struct model *model, unsigned slot, unsigned topic, bool on);
bool model_is(const struct model *model, unsigned topic);
bool model_was(const struct model *model, unsigned topic); /* on, at any time */
enum belief model_belief(const struct model *model, unsigned slot, unsigned topic);
/* Do all these slots, as far as they are living, know all that the agency did about the topic? */
bool model_informed(const struct model *model, unsigned slots, unsigned topic, unsigned agency);
bool model_apart(const struct model *model, unsigned agency, unsigned other); /* one has unpinned the other */
/* Does the node keep objects with this label from `whom`, by a suspension or an agreement? */
enum belief model_barred(const struct model *model, unsigned slot, unsigned whom, unsigned label);
bool model_may_bar(const struct model *model, const struct version *version, unsigned whom, unsigned way);
bool model_was_barred(const struct model *model, unsigned by, unsigned whom, unsigned label);
/* From now on `by` keeps this label and stricter ones from `whom`. What has not arrived need not arrive. */
void model_bar(struct model *model, unsigned by, unsigned whom, unsigned label);
void model_unpin(struct model *model, unsigned by, unsigned whom); /* a share that waits is dropped */
/* Each slot has told all that it knows to the slots in links[slot]. */
void model_settled(struct model *model, const unsigned links[SLOTS]);
/* `outbox`: objects wait there, which count as published after the backup. */
void model_backup(struct model *model, unsigned slot, bool outbox);

/* --- what was done (model.c). `sure` is false if the command failed midway. --- */
void model_publish(struct model *model, unsigned slot, unsigned object, const struct version *version, unsigned to, bool sure);
void model_resend(struct model *model, unsigned slot, unsigned object, unsigned version, unsigned to, bool sure);
void model_again(struct model *model, unsigned slot, unsigned object, unsigned to, bool sure);
void model_correct(struct model *model, unsigned slot, unsigned object, const struct version *version, bool sure);
void model_recall(struct model *model, unsigned slot, unsigned object, bool sure);
void model_erase(struct model *model, unsigned slot, unsigned object, unsigned value, int shown); /* shown: a version, or -1 */
void model_share(struct model *model, unsigned slot, unsigned object, unsigned version, unsigned whom, bool sure);
void model_again_to(struct model *model, unsigned slot, unsigned whom, bool sure);
void model_member(struct model *model, unsigned slot, unsigned whom, bool on);
/* The admin of a hidden group takes a copy for a new object. */
void model_sealed_anew(struct model *model, struct version *version);
void model_close(struct model *model, unsigned slot);
void model_add(struct model *model, unsigned slot, unsigned from);
void model_restore(struct model *model, unsigned slot, uint64_t now_ms);

/* The labels under which a node may have the version: each form of the one before is corrected under its own. */
unsigned model_labels(const struct version *version, unsigned slot);
/* Has the agency got this weaker label only in a share, and perhaps the earlier form from its author? */
bool model_second_hand(const struct version *version, unsigned agency);
/* Has its author lost this expired version, and may have copied the one before for a reader that was long away? */
bool model_outlived(const struct version *version, unsigned agency, uint64_t now_ms);
struct allowed model_allowed(const struct model *model, unsigned slot, unsigned object, uint64_t now_ms);

#endif
