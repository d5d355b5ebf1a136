/* markdefs: marking-definitions that are the same for everybody: those of TLP 2.0 and TLP 1.0 as they were published, and those by
   which this program says a PAP label. An object refers to them by id; exports and collections hold their texts. Pure. */
#ifndef NODE_MARKDEFS_H
#define NODE_MARKDEFS_H

#include "gossip/records/label.h"
#include "gossip/records/marks.h"

#define MARKDEFS_ID_BYTES 56 /* "marking-definition--" and a UUID */
#define MARKDEFS_COUNT    13

struct markdef {
    const char *id, *name, *created;
    enum tlp tlp; /* one of the two is said */
    enum pap pap;
    const char *text; /* the object, minified */
};

/* TLP 2.0 by rising label, PAP likewise, then TLP 1.0. */
extern const struct markdef markdefs[MARKDEFS_COUNT];

/* The place of the definition with this id, in any case; MARKDEFS_COUNT: it is none of these. */
size_t markdefs_find(struct bytes id);

/* The place of the definition by which an object says a label. `old`: a STIX 2.0 object, which says TLP 1.0 where that has the
   label. MARKDEFS_COUNT for none. */
size_t markdefs_of_tlp(enum tlp tlp, bool old);
size_t markdefs_of_pap(enum pap pap);

/* The PAP label of a marking-definition's id: of one of these, or of the extension that OASIS published for PAP
   (extension-definition--f8d78575-edfd-406e-8e84-6162a8450f5b). PAP_NONE: it is another one. */
enum pap markdefs_pap_of(struct bytes id);

/* A well-known statement about copyright, which restricts nobody. */
bool markdefs_statement(struct bytes id);

#endif
