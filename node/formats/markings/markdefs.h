/* markdefs: the definitions that are the same on every node: the TLP and PAP markings, and this program's two STIX extensions with
   the identity that made them. Objects refer to them by id; exports and collections include their texts. Pure. */
#ifndef NODE_MARKDEFS_H
#define NODE_MARKDEFS_H

#include "gossip/records/label.h"
#include "gossip/records/marks.h"

#define MARKDEFS_ID_BYTES 56 /* length of a marking's id: "marking-definition--" and a UUID */
#define MARKDEFS_COUNT    20

struct markdef {
    const char *id, *name, *created;
    enum tlp tlp; /* a marking has either `tlp` or `pap` */
    enum pap pap;
    const char *text; /* the object as minified JSON */
};

/* TLP 2.0 from least to most strict; in that order also PAP as statements, TLP 1.0, and PAP as OASIS publishes it; then the
   extensions and their creator. New ones go at the end: TAXII derives the date on which each was added from its index. */
extern const struct markdef markdefs[MARKDEFS_COUNT];

/* The index of the definition with this id, ignoring case; MARKDEFS_COUNT if there is none. */
size_t markdefs_find(struct bytes id);

/* The index of the definition for a label. `old`: for a STIX 2.0 object, which uses TLP 1.0 if that has the label, and
   whose references must be UUIDs of version 4. MARKDEFS_COUNT for no label. */
size_t markdefs_of_tlp(enum tlp tlp, bool old);
size_t markdefs_of_pap(enum pap pap, bool old);

/* Sets of definitions are numbers with bit n for markdefs[n]. Returns this program's extensions whose ids occur in a text. */
unsigned markdefs_extensions_in(struct bytes text);
/* Returns the set with all definitions added that its members refer to. */
unsigned markdefs_complete(unsigned set);

/* Returns the PAP label that a marking-definition's id stands for, if it is in `markdefs` or in the extension that OASIS published
   for PAP (extension-definition--f8d78575-edfd-406e-8e84-6162a8450f5b). Otherwise PAP_NONE. */
enum pap markdefs_pap_of(struct bytes id);

/* True for a well-known copyright statement, which restricts nobody. */
bool markdefs_statement(struct bytes id);

#endif
