/* steps: a history is a list of steps. A step that does not fit the state is skipped, so every part of a history is a history. As
   text, steps are separated by line breaks or semicolons:

       publish a1 o0 green bc plain; settle; stop c1; recall a2 o0 id */
#ifndef TESTS_HISTORIES_STEPS_H
#define TESTS_HISTORIES_STEPS_H

#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#define AGENCIES  4
#define OBJECTS   7
#define FILES     2
#define STEPS_MAX 128

/* A slot is a node's place in its agency: a restored node takes the slot of the lost one. Steps add a3 and b2. */
enum slot { A1, A2, A3, B1, B2, C1, D1, SLOTS };
enum { GREEN, AMBER, STRICT, RED, TLPS };
/* An audience is a set of agencies, or one of these. */
enum { TO_ALL = 1 << AGENCIES, TO_GROUP = 2 << AGENCIES };

#define BIT(index)      (1u << (index))
#define HAS(set, index) (((set) >> (index)&1u) != 0)

/* Name, text, and fields: n node, m other node, o objects, l label, t audience, w agency, h how, # number. twins.c
   relies on the order: one node's acts, from AGREE those that need further nodes, from RELOAD what is no act. */
#define STEP_KINDS(X)                                                                                                              \
    X(PUBLISH, "publish", "nolth") /* the next version of each object; the first one makes this agency its author */               \
    X(RESEND, "resend", "noth")    /* the file of the newest or first version once more; or the newest with --again */             \
    X(CORRECT, "correct", "no")                                                                                                    \
    X(RECALL, "recall", "noh")                                                                                                     \
    X(WITHDRAW, "withdraw", "no") /* the object's oldest publication, as a whole */                                                \
    X(ERASE, "erase", "noh")      /* the value of the newest or first version */                                                   \
    X(SHARE, "share", "now")                                                                                                       \
    X(REQUEST, "request", "now") /* for information about the first value */                                                       \
    X(HOLD, "hold", "no")                                                                                                          \
    X(STANDING, "standing-hold", "no") /* on the first value, whenever it comes */                                                 \
    X(AGAIN_TO, "again-to", "nw")                                                                                                  \
    X(EDITION, "edition", "noth") /* of the list "first" or "newest", or of one for "self" */                                      \
    X(UNLIST, "unlist", "no")     /* a recall of one of their values */                                                            \
    X(FILE, "file", "nolth")      /* publishes the file with this number, which is below FILES */                                  \
    X(RECALL_FILE, "recall-file", "noh")                                                                                           \
    X(ERASE_FILE, "erase-file", "no")                                                                                              \
    X(SHARE_FILE, "share-file", "now")                                                                                             \
    X(ISSUE, "issue", "nlth")   /* a source of week.h as it stands; its entries are numbered like objects */                       \
    X(RETITLE, "retitle", "nh") /* this and the next two change a source, and publish it as before */                              \
    X(EDIT, "edit", "noh")                                                                                                         \
    X(TOGGLE, "toggle", "noh") /* an entry leaves its source, or returns */                                                        \
    X(AMEND, "amend", "noh")   /* `comity correct` of an entry */                                                                  \
    X(RETRACT, "retract", "noh")                                                                                                   \
    X(ASK, "ask", "nowh") /* for permission to pass an entry on */                                                                 \
    X(PASS, "pass", "nowh")                                                                                                        \
    X(ATTEND, "attend", "n") /* runs the commands that the node's matters offer */                                                 \
    X(GROUP, "group", "nh")                                                                                                        \
    X(ADMIT, "admit", "nw")                                                                                                        \
    X(REMOVE, "remove", "nw")                                                                                                      \
    X(LEAVE, "leave", "n")                                                                                                         \
    X(CLOSE, "close", "n")                                                                                                         \
    X(UNPIN, "unpin", "nw")                                                                                                        \
    X(PIN, "pin", "nw")                                                                                                            \
    X(SUSPEND, "suspend", "nw")                                                                                                    \
    X(RESUME, "resume", "nw")                                                                                                      \
    X(AGREE, "agree", "nw") /* on labels up to TLP:AMBER */                                                                        \
    X(TERMINATE, "terminate", "nw")                                                                                                \
    X(TWO_PERSONS, "two-persons", "n")                                                                                             \
    X(PLANT, "plant", "n") /* a thief's token and user */                                                                          \
    X(ADD, "add", "nh")                                                                                                            \
    X(REVOKE, "revoke", "n")                                                                                                       \
    X(REVOKE_APART, "revoke-apart", "n")     /* other agencies stay as they are: off, cut off or unpinned */                       \
    X(REVOKE_UNHEARD, "revoke-unheard", "n") /* its siblings are off, and get its last entries from partners */                    \
    X(BACKUP, "backup", "n")                                                                                                       \
    X(BACKUP_ANEW, "backup-anew", "n") /* also if it has a backup */                                                               \
    X(LOSE, "lose", "n")                                                                                                           \
    X(LOSE_APART, "lose-apart", "n")                                                                                               \
    X(RESTORE, "restore", "n")                                                                                                     \
    X(RESTORE_ALONE, "restore-alone", "n") /* the other nodes of its agency are off at first */                                    \
    X(RELOAD, "reload", "n")                                                                                                       \
    X(STOP, "stop", "n")                                                                                                           \
    X(CRASH, "crash", "n#") /* at once, or at this commit from now on */                                                           \
    X(START, "start", "n")                                                                                                         \
    X(UNREADABLE, "unreadable", "nh")                                                                                              \
    X(MEND, "mend", "n")                                                                                                           \
    X(CUT, "cut", "nm")                                                                                                            \
    X(HEAL, "heal", "nm")                                                                                                          \
    X(SLOW, "slow", "n#") /* milliseconds on each of its lines */                                                                  \
    X(WAIT, "wait", "#")  /* milliseconds */                                                                                       \
    X(DAYS, "days", "#")                                                                                                           \
    X(SETTLE, "settle", "") /* until the running nodes have told each other all */                                                 \
    X(POLL, "poll", "")     /* the followers fetch what is new */

#define STEP_HOWS(X)                                                                                                               \
    X(PLAIN, "plain")                                                                                                              \
    X(VALUE, "value") /* publish: with a new value; recall: by value */                                                            \
    X(LIST, "list")                                                                                                                \
    X(EXPIRING, "expiring") /* by valid_until */                                                                                   \
    X(RETAINED, "retained") /* by --retain-until */                                                                                \
    X(REVOKED, "revoked")                                                                                                          \
    X(ENDED, "ended") /* revoked, and valid until now */                                                                           \
    X(TIED, "tied")   /* the text of the version before, `modified` too, under another label */                                    \
    X(NEWEST, "newest")                                                                                                            \
    X(FIRST, "first")                                                                                                              \
    X(AGAIN, "again")                                                                                                              \
    X(SELF, "self")                                                                                                                \
    X(ID, "id")                                                                                                                    \
    X(FILTER, "filter")                                                                                                            \
    X(HISTORY, "history")                                                                                                          \
    X(HIDDEN, "hidden")                                                                                                            \
    X(HIDDEN_HISTORY, "hidden-history")                                                                                            \
    X(PAGES, "pages")                                                                                                              \
    X(SOME, "some") /* every other page */                                                                                         \
    X(INDEX, "index")                                                                                                              \
    X(EMPTY, "empty") /* an empty directory, straight from the running sibling */                                                  \
    X(COPY, "copy")                                                                                                                \
    X(PARTS, "parts") /* a file with several */                                                                                    \
    X(EVENT, "event") /* the sources of week.h, with "list" */                                                                     \
    X(FEED, "feed")                                                                                                                \
    X(BUNDLE, "bundle")                                                                                                            \
    X(TABLE, "table")

#define X(name, ...) STEP_##name,
enum step_kind { STEP_KINDS(X) STEP_KIND_COUNT };
#undef X
#define X(name, text) HOW_##name,
enum how { STEP_HOWS(X) HOW_COUNT };
#undef X

struct step {
    enum step_kind kind;
    unsigned slot, other; /* enum slot */
    unsigned objects;     /* a set; only `publish`, `resend` and `edition` take more than one */
    unsigned label, to, whom, how, number;
};

struct history {
    struct step steps[STEPS_MAX];
    size_t count;
};

extern const char *const slot_names[SLOTS], *const tlp_names[TLPS];
static inline unsigned agency_of(unsigned slot) { return (unsigned)(slot_names[slot][0] - 'a'); }
unsigned slots_of(unsigned agency);
static inline unsigned first_of(unsigned set) { return (unsigned)__builtin_ctz(set); }

void step_print(FILE *out, const struct step *step);
void history_print(FILE *out, const struct history *history); /* in one line */
/* False, with a message on standard error, if the text is no history. */
bool history_parse(struct history *history, const char *text);
/* The history of a seed (generator.c). */
void history_generate(struct history *history, uint64_t seed);
/* The same for the profile "week" (week_generator.c). */
void week_generate(struct history *history, uint64_t seed);

#endif
