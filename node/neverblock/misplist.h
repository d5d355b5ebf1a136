/* misplist: converts a MISP warninglist (the list.json in a folder of misp-warninglists) to the compact form of lists.h. Pure.

   Matching follows MISP (PyMISPWarningLists and MISP's own Warninglist model): "cidr" matches networks, "string" whole values,
   "hostname" a name and its subdomains, "substring" a part, "regex" a pattern; and only for the attribute types in
   matching_attributes. Only domains and addresses matter here: lists of hashes, URLs, e-mail addresses and phone numbers have no
   effect. */
#ifndef NODE_NEVERBLOCK_MISPLIST_H
#define NODE_NEVERBLOCK_MISPLIST_H

#include "node/neverblock/lists.h"

#define MISPLIST_PROBLEM_BYTES 512
#define MISPLIST_BYTES_MAX     (64 * 1024 * 1024)

struct misplist_result {
    uint32_t taken, refused;
    bool silent; /* the MISP warninglist has no effect here, because it contains neither domain names nor IP addresses */
    /* "FILE:LINE: problem and fix"; if several entries were refused, it describes the first */
    char problem[MISPLIST_PROBLEM_BYTES];
};

/* Converts one warninglist; `name` is its local name. Entries that are not understood are left out and counted. ERR_SYNTAX, with
   result->problem: nothing of the list was written. May also fail with ERR_MEMORY. */
enum err misplist_write(struct lists_writer *writer, struct bytes json, const char *file, const char *name, bool refuses,
                        struct misplist_result *result);

/* Converts a regular expression from MISP's form (PCRE between slashes) to a POSIX extended one that matches the same texts. False,
   with the reason, if it uses a feature that POSIX lacks. */
bool misplist_regex(struct buf *out, struct bytes pcre, const char **reason);

#endif
