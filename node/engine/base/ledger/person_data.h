/* person_data: what each store says about the personal data in it. An analyst notes whose address a never-block entry protects, and
   later that person asks what the agency holds. The search must find the note, or say that it has not looked there.

   So every kind of row, shared setting and fact, and every file of the node's directory, stands in an *answer*. The search and the
   erasure loop over the answers, and "not searched" lists their gaps. node/engine/person_answers.c has the core's table, and each
   application its own.

   An *entry* is what a finder offers: a line or row that is no object. Searches, letters and previews show it as an object that no
   page has, under a number behind all cursors. */
#ifndef NODE_PERSON_DATA_H
#define NODE_PERSON_DATA_H

#include "gossip/codec/schema.h"
#include "node/base/hashtable.h"
#include "node/engine/base/ledger/subject_rules.h"
#include "node/engine/base/runtime/state.h"

struct arrived;
struct client;
struct person_query;
struct row_kind;
struct store_batch;

/* Offers each entry of its store to person_entry_goes, and erases those for which that is true. */
typedef enum err person_finder(struct person_query *query);

/* A store may stand in several answers, if only a part of it is searched. An answer with neither finder nor gap says that its
   stores have no personal data, or that the search's own steps cover them. */
struct person_answer {
    const char *name; /* null ends a table */
    person_finder *finder;
    const char *gap;    /* the id of the words for what is not searched (privacy/letter_words.h) */
    bool gap_for_names; /* a search for a value does not have the gap */
    const char *behind; /* of an application's: the answer that it follows in a search and a letter; null: it stands last */
    /* For an own object that has the data of many: appends to `records` what is sent again without the erased data, as records of
       the outbox, each behind its size. An object that waits to be sent has no `head`. May be null. */
    void (*rest)(struct buf *records, struct engine *engine, const struct arrived *object, struct subject_asked erased);
    /* The stores. Each list ends with zero, and may be null. */
    const struct row_kind *const *rows;
    const char *const *prefixes;      /* the META_ keys of keys.h */
    const unsigned *settings, *facts; /* enum access_file, enum fact_kind */
    const char *const *files;         /* in the node's directory, as patterns of fnmatch(3) */
};
#define ANSWER_ROWS(...)     .rows = ((const struct row_kind *const[]){__VA_ARGS__, nullptr})
#define ANSWER_PREFIXES(...) .prefixes = ((const char *const[]){__VA_ARGS__, nullptr})
#define ANSWER_SETTINGS(...) .settings = ((const unsigned[]){__VA_ARGS__, 0})
#define ANSWER_FACTS(...)    .facts = ((const unsigned[]){__VA_ARGS__, 0})
#define ANSWER_FILES(...)    .files = ((const char *const[]){__VA_ARGS__, nullptr})

struct person_data {
    const struct person_answer *answers; /* the core's and the applications' */
};
MODULE_STATE(person_data);

#define EACH_PERSON_ANSWER(answer, engine)                                                                                         \
    for (const struct person_answer *answer = person_data_of(engine)->answers; answer->name; answer++)

/* Appends the ids of the gaps, each with a zero byte behind it. They never depend on what is stored. */
void person_data_gaps(struct buf *out, const struct engine *engine, bool of_name);

/* --- for the search and the erasure --- */

struct person_found {
    uint64_t number;
    const struct item *item;
    struct bytes encoded;
    bool wanted; /* it has the value itself, or was chosen; otherwise it has a similar name */
    bool stays;
};

struct person_query {
    struct engine *engine;
    struct subject_asked asked;
    struct schema_list chosen; /* the numbers of entries that are visited whatever they have, among other numbers */
    /* Gets each entry once, and returns whether it is to be erased. */
    bool (*visit)(void *context, const struct person_found *found);
    void *context;
    /* Of an erasure that is carried out. Without them nothing changes. */
    const struct client *eraser;
    struct store_batch *batch;
    struct bytes erased_ids; /* of its objects (ledger_id_add) */
    uint64_t unlisted;       /* finders count here what they erase without offering it */
    /* Set by person_data_each. */
    struct person_wanted wanted;
    struct hashtable chosen_entries, visited;
    uint64_t erased;
    enum err err;
};

/* Runs all finders. */
enum err person_data_each(struct person_query *query);

bool person_entry_numbered(uint64_t cursor); /* is it the number of an entry? */
/* For an entry that erasures leave: the command that removes it. Otherwise empty. */
#define PERSON_REMEDY_MEMBER "x_comity_remedy"
#define PERSON_REMEDY_BYTES  80
struct bytes person_entry_remedy(uint8_t room[static PERSON_REMEDY_BYTES], uint64_t cursor, struct bytes encoded);

/* --- for finders --- */

struct person_entry {
    const char *type;  /* privacy/plain_words.c and the console's catalogues have its words */
    enum tlp tlp;      /* who may see it; TLP:RED if it may quote anything */
    struct bytes text; /* what is compared */
    struct bytes line; /* what is shown, which has the text; empty: the text alone */
    /* Set it if the entry cannot be erased alone, or if that would change what the node blocks or delivers: the command by which a
       person removes it. */
    const char *remedy;
};

/* True: the finder erases the entry now. Equal entries are visited once, and get the same answer. */
bool person_entry_goes(struct person_query *query, const struct person_entry *entry);
/* The same for a finder that compares by itself, and makes the item of an entry that is wanted. */
bool person_item_goes(struct person_query *query, const struct item *item);
bool person_item_chosen(const struct person_query *query, struct bytes id);

#endif
