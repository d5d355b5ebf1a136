/* lists: names and addresses that no blocking file may contain, each from a named list. Answers one question: is this value
   stopped, flagged or free, and by which list? Pure; the engine calls it through neverblock.h.

   A list either refuses (stops) or flags. A refusing list stops exactly these values: a listed name, the same name with "www." in
   front, a listed address, and every network that shares an address with a listed one. It also stops their front pages in every
   spelling, URLs such as tcp://HOST:PORT, and the parent domains of a listed name, as the list "parents-of-NAME". Names below a
   listed name, other URLs (but for those of the list "never-public") and hashes are free: a partner can still block
   evil.popular.example. MISP's warninglists match more than that (names below a listed one, parts of a name); such a match only
   flags. The operator's exceptions ("block anyway") take precedence over all lists.

   The process that reads the files passes the lists to the engine in a compact form; lists_read is its strict parser. */
#ifndef NODE_NEVERBLOCK_LISTS_H
#define NODE_NEVERBLOCK_LISTS_H

#include "gossip/records/item.h"

#define LISTS_MAX            512
#define LISTS_NAME_BYTES_MAX 64
#define LISTS_DATE_BYTES_MAX 16
#define LISTS_ENTRIES_MAX    2000000
#define LISTS_BYTES_MAX      (64 * 1024 * 1024) /* size limit of all never-block lists in their encoded form */

enum lists_word { LISTS_FREE, LISTS_FLAGGED, LISTS_STOPPED };

struct lists_verdict {
    enum lists_word word;
    const char *list; /* the name of the list, "popular-names"; "" when no list holds the value. Valid until the lists are freed */
};

/* How an entry is compared with a value. */
enum lists_match {
    LISTS_EXACT = 1, /* matches the name, also with "www." in front; or any network that overlaps it */
    LISTS_BELOW = 2, /* matches the name as LISTS_EXACT does; its subdomains are only flagged, and may still be blocked */
    /* matches the name as LISTS_EXACT does; other names that contain this text are only flagged, and may still be blocked */
    LISTS_PART = 3,
    LISTS_REGEX = 4,  /* an extended regular expression (POSIX), without regard to case */
    LISTS_ANYWAY = 5, /* an exception: exactly this value may be blocked, whatever the lists say */
    LISTS_TREE = 6,   /* matches the name, and all names below it */
    /* the entry is a public suffix, such as co.uk. Exports never write those anyway (export/export_value.h), so this entry matters
       only for explanations (lists_explain) */
    LISTS_SUFFIX = 7,
    LISTS_MATCH_COUNT = 8
};

/* The description of a list for `comity status`. */
struct lists_about {
    char name[LISTS_NAME_BYTES_MAX + 1];
    char date[LISTS_DATE_BYTES_MAX + 1]; /* the list's own date, "2026-11-23"; "": it has none */
    bool refuses;                        /* true: the list's values must not be blocked; false: they are only flagged */
    bool own;                            /* the listed names, and all names below them, belong to this agency */
    uint32_t entries;
};

struct lists;

/* May this value be blocked, and if not, which never-block list forbids it? With null `lists`, every value may. */
struct lists_verdict lists_judge(const struct lists *lists, struct observable value);
/* Like lists_judge, which says whether a never-block list forbids blocking the value, but for explanations to people: it also
   reports a public suffix as forbidden, which no export format writes anyway. */
struct lists_verdict lists_explain(const struct lists *lists, struct observable value);
/* true if the lists have entries that only flag a value, so that lists_judge can return LISTS_FLAGGED */
bool lists_flags(const struct lists *lists);
/* If a name, address or network belongs to this agency itself, returns the name of the never-block list that says so; otherwise
   null. A network belongs to the agency if it overlaps one of the agency's networks. */
const char *lists_own(const struct lists *lists, struct observable value);
size_t lists_count(const struct lists *lists);
const struct lists_about *lists_about(const struct lists *lists, size_t index);

/* Compares two sets of never-block lists. Calls `each` for every name and single address that one set protects from blocking and
   the other does not. Returns false if `each` does, or if the sets differ in networks, whole domains or regular expressions, whose
   values cannot be enumerated. */
bool lists_compare(const struct lists *a, const struct lists *b, bool (*each)(void *context, struct observable value),
                   void *context) MUST_USE;

/* returns the list's own date in milliseconds since 1970; 0 if it has no valid date */
uint64_t lists_date_ms(const struct lists_about *about);

/* --- encoding the lists for the engine --- */

struct lists_writer {
    struct buf out;
    size_t count;    /* number of lists */
    size_t about_at; /* offset in `out` at which the current list's number of entries is stored */
    uint32_t entries;
};

/* Begins a list. Zero-initialise the writer, then call this for each list, followed by lists_write_entry for its entries. If
   several lists have a value, lookups report the first list. */
void lists_write_list(struct lists_writer *writer, const struct lists_about *about);
/* Adds an entry to the current list. `value` is a domain or network in normal form; for LISTS_PART and LISTS_REGEX, a text of kind
   OBSERVABLE_TEXT. */
void lists_write_entry(struct lists_writer *writer, enum lists_match match, struct observable value);
/* Finishes the encoded lists in writer->out, which the caller frees. Fails with ERR_MEMORY or ERR_TOO_BIG. */
enum err lists_write_end(struct lists_writer *writer);

/* Parses lists that a lists_writer encoded, copying what it keeps. Fails with ERR_FORMAT, ERR_VERSION, ERR_TOO_BIG or
   ERR_MEMORY. */
enum err lists_read(struct lists **out, struct bytes compact);
struct bytes lists_compact(const struct lists *lists); /* the bytes that the lists were read from */
/* Calls `visit` for each entry, list by list. */
typedef void lists_visitor(void *context, const struct lists_about *list, enum lists_match match, struct observable value);
void lists_each(const struct lists *lists, lists_visitor *visit, void *context);
/* Puts the encoded lists `more` after those in `compact`. */
void lists_append(struct buf *compact, struct bytes more);
void lists_free(struct lists *lists);

#endif
