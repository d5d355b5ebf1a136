/* markdefs: the well-known marking-definitions: TLP 2.0 and TLP 1.0 as published, and this program's definitions of the PAP labels.
   Objects refer to them by id; exports and collections include their texts. Pure. */
#ifndef NODE_MARKDEFS_H
#define NODE_MARKDEFS_H

#include "gossip/records/label.h"
#include "gossip/records/marks.h"

#define MARKDEFS_ID_BYTES 56 /* length of an id: "marking-definition--" and a UUID */
#define MARKDEFS_COUNT    13

struct markdef {
    const char *id, *name, *created;
    enum tlp tlp; /* either `tlp` or `pap` is set */
    enum pap pap;
    const char *text; /* the marking-definition as minified JSON */
};

/* The well-known marking-definitions: TLP 2.0 from least to most strict, then PAP in that order, then TLP 1.0. */
extern const struct markdef markdefs[MARKDEFS_COUNT];

/* The index of the definition with this id, ignoring case; MARKDEFS_COUNT if there is none. */
size_t markdefs_find(struct bytes id);

/* The index of the definition for a label. `old`: for a STIX 2.0 object, which uses TLP 1.0 if that has the label. MARKDEFS_COUNT
   for no label. */
size_t markdefs_of_tlp(enum tlp tlp, bool old);
size_t markdefs_of_pap(enum pap pap);

/* Returns the PAP label that a marking-definition's id stands for, if it is in `markdefs` or in the extension that OASIS published
   for PAP (extension-definition--f8d78575-edfd-406e-8e84-6162a8450f5b). Otherwise PAP_NONE. */
enum pap markdefs_pap_of(struct bytes id);

/* True for a well-known copyright statement, which restricts nobody. */
bool markdefs_statement(struct bytes id);

#endif
