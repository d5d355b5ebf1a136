/* exhibits: all that a case's export can have, as a list. An *exhibit* is one thing that a user can leave out: a record, an earlier
   text, a request, the words of its answer, a task. It is a copy, so it outlasts the turn in which it was found. */
#ifndef NODE_EXHIBITS_H
#define NODE_EXHIBITS_H

#include "crypto/agency.h"
#include "gossip/records/item.h"
#include "gossip/records/marks.h"
#include "node/engine/base/runtime/multimap.h"
#include "node/formats/json/document_map.h"
#include "node/formats/text/arena.h"

#define EXHIBIT_NONE     SIZE_MAX
#define EXHIBIT_WITHHELD "withheld" /* in place of a legal basis */

struct engine;

/* Those without a parent stand in this order. */
enum exhibit_kind {
    EXHIBIT_NAME, /* the case's name, owner and grounds; the first exhibit */
    EXHIBIT_ABOUT,
    EXHIBIT_RECORD,
    EXHIBIT_REQUEST,
    EXHIBIT_PUBLICATION,
    EXHIBIT_GROUP,
    EXHIBIT_END, /* something that was filed, and is gone */
    EXHIBIT_HIT,
    EXHIBIT_EARLIER,
    EXHIBIT_ANSWER,
    EXHIBIT_OBJECT,
    EXHIBIT_TASK,
    EXHIBIT_RESULT,
    EXHIBIT_MATCH
};

/* Why an exhibit is left out. */
enum exhibit_reason {
    REASON_NONE,
    REASON_PROTECTED, /* it is marked as a witness's, victim's or minor's */
    REASON_NAMES,     /* it names such a person, or is linked to one */
    REASON_PARENT,    /* what it belongs to is left out */
    REASON_EARLIER,
    REASON_CHOSEN,
    REASON_UNREAD, /* it is a file that could not be searched for such a person */
    REASON_NUMBER, /* it has a number that may be such a person's (stray_numbers.h) */
    REASON_END
};
const char *exhibit_reason_name(enum exhibit_reason reason);

struct exhibit {
    enum exhibit_kind kind;
    size_t parent, child, next; /* places in the list; a parent stands before its children, of which `child` is the last */
    struct bytes key;           /* by which a client chooses it */
    struct bytes heading;       /* the id of the console's text that says what it is */
    struct bytes title, text;
    struct schema_list facts; /* {name: a text's id, time_ms, value, word: the id of a text that stands for the value} */
    struct bytes words;       /* what people wrote into its facts */
    struct bytes encoded, id; /* its item, an own record with its case's marks; both may be empty */
    uint8_t author[AGENCY_ID_BYTES];
    uint64_t cursor; /* of the signed original; 0: it has none */
    uint64_t time_ms;
    enum tlp tlp;
    unsigned roles;
    bool done;   /* of a task */
    bool hidden; /* a token may not see this person, and so nothing that names the person goes to it unasked */

    enum exhibit_reason reason; /* REASON_NONE: it goes */
    size_t names;               /* the protected exhibit that it names; EXHIBIT_NONE: none */
    struct bytes number;        /* for REASON_NUMBER */
    bool unread;                /* it is a file whose content could not all be searched for names */
    bool basis_withheld;        /* its legal basis names a protected person, and was taken out */
    struct bytes file, proof;   /* the paths in the archive of its content and of its signature */
};

/* Begins as zeros. */
struct exhibits {
    struct exhibit *list;
    size_t count, capacity;
    struct multimap places; /* from the hash of a key or an id */
    struct arena arena;
    struct document_rows facts; /* of the exhibit that is added next, as is `words` */
    struct buf words;
    struct buf order; /* size_t: the places in the order of reading, without the hidden ones */
    bool failed;      /* memory ran out */
};
void exhibits_free(struct exhibits *exhibits);
struct bytes exhibits_keep(struct exhibits *exhibits, struct bytes bytes);
/* "request.kind." and "wanted" as one id. */
struct bytes exhibits_word(struct exhibits *exhibits, const char *list, struct bytes word);

/* The facts of the next exhibit. One without a value, a word and a time is left out. */
struct exhibit_fact {
    const char *name;
    struct bytes value, word;
    uint64_t time_ms;
    bool typed; /* somebody wrote the value, so it may name a person */
};
void exhibits_fact(struct exhibits *exhibits, struct exhibit_fact fact);
#define FACT(exhibits, ...) exhibits_fact(exhibits, (struct exhibit_fact){.name = __VA_ARGS__})
/* Who did something, as principal_text writes it, and when. */
void exhibits_deed(struct exhibits *exhibits, const char *name, struct bytes by, uint64_t time_ms);
void exhibits_conditions(struct exhibits *exhibits, const struct marks *marks);

/* Adds a copy, with the facts so far, and returns its place; EXHIBIT_NONE if it is listed already. `key` only has to tell it from
   the other children of its parent. An item gives the heading, title, text, label and particulars that it lacks. */
size_t exhibits_add(struct exhibits *exhibits, struct exhibit exhibit);
/* Gives the facts so far to an exhibit that is listed. */
void exhibits_facts_add(struct exhibits *exhibits, size_t place);
/* Takes the legal basis out of an own record, which is `item`, and out of its facts. */
void exhibits_basis_withhold(struct exhibits *exhibits, size_t place, const struct item *item, struct bytes basis);
/* Gets the next exhibit with this key or id. *at is 0 at the start. */
bool exhibits_named(const struct exhibits *exhibits, struct bytes name, uint32_t *at, size_t *place);
bool exhibit_item(const struct exhibit *exhibit, struct item *out) MUST_USE;
size_t exhibit_root(const struct exhibits *exhibits, size_t place);

/* Sets `order`, once all are added. */
void exhibits_sort(struct exhibits *exhibits);
static inline size_t exhibits_ordered(const struct exhibits *exhibits) { return exhibits->order.size / sizeof(size_t); }
size_t exhibits_at(const struct exhibits *exhibits, size_t rank);

/* Appends the exhibit as a document of "case export". With `short_text`, a long text is cut. */
void exhibit_put(struct buf *out, const struct exhibits *exhibits, size_t place, bool short_text);

#endif
