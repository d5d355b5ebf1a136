/* lists: names and addresses that no blocking file may contain, each from a named list. Answers one question: is this value
   stopped, flagged or free, and by which list? Pure; the engine calls it through neverblock.h.

   A list either refuses (stops) or flags. A refusing list stops exactly these values: a listed name, the same name with "www." in
   front, a listed address, and every network that shares an address with a listed one. It also stops their front pages, and the
   parent domains of a listed name, as the list "parents-of-NAME". Names below a listed name, other URLs (but for those of the list
   "never-public") and hashes are free: a partner can still block evil.popular.example. MISP's warninglists match more than that
   (names below a listed one, parts of a name); such a match only flags. The operator's exceptions ("block anyway") take precedence
   over all lists.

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
    LISTS_EXACT = 1,  /* matches the name, also with "www." in front; or any network that overlaps it */
    LISTS_BELOW = 2,  /* as LISTS_EXACT; names below it are flagged */
    LISTS_PART = 3,   /* as LISTS_EXACT; names that contain it are flagged */
    LISTS_REGEX = 4,  /* an extended regular expression (POSIX), without regard to case */
    LISTS_ANYWAY = 5, /* an exception: exactly this value may be blocked, whatever the lists say */
    LISTS_TREE = 6,   /* matches the name, and all names below it */
    LISTS_SUFFIX = 7, /* a public suffix: export formats omit it anyway (export/export_value.h), so only lists_explain reports it */
    LISTS_MATCH_COUNT = 8
};

/* The description of a list for `comity status`. */
struct lists_about {
    char name[LISTS_NAME_BYTES_MAX + 1];
    char date[LISTS_DATE_BYTES_MAX + 1]; /* the list's own date, "2026-11-23"; "": it has none */
    bool refuses;                        /* false: the list only flags values */
    bool own;                            /* the listed names, and all names below them, belong to this agency */
    uint32_t entries;
};

struct lists;

/* May this value be blocked, and if not, which never-block list forbids it? With null `lists`, every value may. */
struct lists_verdict lists_judge(const struct lists *lists, struct observable value);
/* Like lists_judge, for explanations to people: also reports values that no export format writes anyway. */
struct lists_verdict lists_explain(const struct lists *lists, struct observable value);
bool lists_flags(const struct lists *lists); /* true if lists_judge can return LISTS_FLAGGED */
/* Returns the list by which a name, address or network belongs to this agency, or null. A network belongs to it if it overlaps one
   of the agency's networks. */
const char *lists_own(const struct lists *lists, struct observable value);
size_t lists_count(const struct lists *lists);
const struct lists_about *lists_about(const struct lists *lists, size_t index);

/* Calls `each` for every name and single address that only one of `a` and `b` forbids to block. Returns false if `each` does, or if
   networks, name trees or patterns differ, because the affected values cannot be listed then. */
bool lists_compare(const struct lists *a, const struct lists *b, bool (*each)(void *context, struct observable value),
                   void *context) MUST_USE;

uint64_t lists_date_ms(const struct lists_about *about); /* 0: the list has no valid date */

/* --- encoding the lists for the engine --- */

struct lists_writer {
    struct buf out;
    size_t count;    /* number of lists */
    size_t about_at; /* offset of the last list's entry count */
    uint32_t entries;
};

/* Zero-initialise the writer, then write each list followed by its entries. If several lists have a value, the first one is
   reported. */
void lists_write_list(struct lists_writer *writer, const struct lists_about *about);
/* Adds an entry to the current list. `value` is a domain or network in normal form; for LISTS_PART and LISTS_REGEX, a text of kind
   OBSERVABLE_TEXT. */
void lists_write_entry(struct lists_writer *writer, enum lists_match match, struct observable value);
/* Finishes the encoded lists in writer->out, which the caller frees. Fails with ERR_MEMORY or ERR_TOO_BIG. */
enum err lists_write_end(struct lists_writer *writer) MUST_USE;

/* Parses lists that a lists_writer encoded, copying what it keeps. Fails with ERR_FORMAT, ERR_VERSION, ERR_TOO_BIG or
   ERR_MEMORY. */
enum err lists_read(struct lists **out, struct bytes compact) MUST_USE;
struct bytes lists_compact(const struct lists *lists); /* the bytes that the lists were read from */
void lists_free(struct lists *lists);

#endif
