/* misplist: one of MISP's warninglists (the list.json of a folder of misp-warninglists) into the compact form of lists.h. Pure.

   It matches as MISP does (PyMISPWarningLists and MISP's own Warninglist model): "cidr" networks, "string" whole values, "hostname"
   a name and all names below it, "substring" a part, "regex" a pattern; and only attributes that matching_attributes names. Here
   those are domains and addresses: lists of hashes, URLs, e-mail addresses and phone numbers have nothing to say. */
#ifndef NODE_NEVERBLOCK_MISPLIST_H
#define NODE_NEVERBLOCK_MISPLIST_H

#include "node/neverblock/lists.h"

#define MISPLIST_PROBLEM_BYTES 512
#define MISPLIST_BYTES_MAX     (64 * 1024 * 1024)

struct misplist_result {
    uint32_t taken, refused;
    bool silent;                          /* it is about neither names nor addresses */
    char problem[MISPLIST_PROBLEM_BYTES]; /* "FILE:LINE: problem and fix"; if entries were refused, for the first one */
};

/* ERR_SYNTAX with result->problem: nothing of the list was written. ERR_MEMORY. OK: entries that are not understood were left out
   and counted. `name`: the list's local name. */
enum err misplist_write(struct lists_writer *writer, struct bytes json, const char *file, const char *name, bool refuses,
                        struct misplist_result *result) MUST_USE;

/* A regular expression as MISP writes it (PCRE in slashes) as an extended one of POSIX, for whether it matches at all. False with
   the reason: it uses what POSIX does not have. */
bool misplist_regex(struct buf *out, struct bytes pcre, const char **reason);

#endif
