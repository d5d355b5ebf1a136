/* markdefs: the definitions that are the same on every node: the TLP and PAP markings, and this program's two STIX extensions with
   the identity that made them. Objects refer to them by id; exports and collections include their texts. Pure. */
#ifndef NODE_MARKDEFS_H
#define NODE_MARKDEFS_H

#include "gossip/records/label.h"
#include "gossip/records/marks.h"

#define MARKDEFS_ID_BYTES 56 /* length of a marking's id: "marking-definition--" and a UUID */
#define MARKDEFS_COUNT    21

struct markdef {
    const char *id, *name, *created;
    enum tlp tlp; /* the definition's TLP label; a marking has either this or a PAP label (`pap`) */
    enum pap pap;
    const char *text; /* the object as minified JSON */
};

/* The built-in definitions, in this order: TLP 2.0, PAP as statement markings, TLP 1.0, and PAP as OASIS publishes it, each from
   least to most strict; then Comity's extensions and the identity that created them. Add new definitions at the end: TAXII derives
   the date on which each was added from its index. */
extern const struct markdef markdefs[MARKDEFS_COUNT];

/* The index of the definition with this id, ignoring case; MARKDEFS_COUNT if there is none. */
size_t markdefs_find(struct bytes id);

/* Returns the index in `markdefs` of a label's marking definition; MARKDEFS_COUNT for no label. `old`: choose the definition for a
   STIX 2.0 object, which uses TLP 1.0 if that has the label, and may refer only to UUIDs of version 4. */
size_t markdefs_of_tlp(enum tlp tlp, bool old);
size_t markdefs_of_pap(enum pap pap, bool old);

/* Returns which of Comity's own STIX extension definitions have their id in the text, as a bit set: bit n stands for
   markdefs[n]. */
unsigned markdefs_extensions_in(struct bytes text);
/* Takes a bit set of definitions (bit n: markdefs[n]), and returns it extended by all definitions to which they refer. */
unsigned markdefs_complete(unsigned set);

/* Returns the PAP label that a marking-definition's id stands for, if it is in `markdefs` or in the extension that OASIS published
   for PAP (extension-definition--f8d78575-edfd-406e-8e84-6162a8450f5b). Otherwise PAP_NONE. */
enum pap markdefs_pap_of(struct bytes id);

/* True for a well-known copyright statement, which restricts nobody. */
bool markdefs_statement(struct bytes id);

#endif
