/* scheme: texts that name a level of a classification scheme (TLP, PAP, national and alliance levels), as people and tools spell
   them: tags, cells, property values and statements. A text that follows a scheme but is not understood is distinguished from a
   text that follows no scheme. deploy/manual/POLICY.md section 4 lists the spellings. Pure. */
#ifndef NODE_SCHEME_H
#define NODE_SCHEME_H

#include "gossip/records/marks.h"

enum scheme_said {
    SCHEME_OTHER,  /* the text is free text, not a classification */
    SCHEME_GOOD,   /* the classification was understood, and added to the markings or the TLP label */
    SCHEME_UNKNOWN /* the text looks like a classification, but its level is not known */
};

/* What the name of a column or property says about the classification scheme of its values. */
enum scheme_name {
    SCHEME_NAME_NONE, /* the column or property holds no classification */
    SCHEME_NAME_TLP,  /* the column or property holds a TLP label, with or without the prefix "TLP:" */
    SCHEME_NAME_PAP,  /* the column or property holds a PAP label, with or without the prefix "PAP:" */
    /* the column or property holds a classification of any scheme; a value that is not understood is an unknown marking */
    SCHEME_NAME_LEVEL,
    SCHEME_NAME_LABEL, /* the column or property may hold a classification; a value that is not understood is free text */
    SCHEME_NAME_TAGS   /* the column or property holds a list of tags, each of which names its own scheme, as "tlp:red" does */
};

/* Classifies a name such as "TLP Marking", "x_tlp", "pap", "classification", "attribute_tag" or "label", ignoring case, also in
   camelCase. */
enum scheme_name scheme_name_of(struct bytes name) MUST_USE;

/* Adds the meaning of a tag to `marks` and `tlp`: "tlp:amber", "TLP: white", "tlp_red", "TLPv2:RED", "PAP:GREEN",
   nato:classification="NR", "NATO RESTRICTED". The texts added to the marks are static. *tlp becomes the stricter of its old value
   and the tag's label. */
enum scheme_said scheme_tag(struct bytes tag, struct marks *marks, enum tlp *tlp) MUST_USE;

/* Reads the value of a column or property whose name scheme_name_of has classified. Lists are separated by comma, semicolon or |;
   the result is unknown if any part is. */
enum scheme_said scheme_value(enum scheme_name name, struct bytes value, struct marks *marks, enum tlp *tlp) MUST_USE;

/* Takes the next value off a list separated by comma, semicolon or |, without its brackets and quotes. False at the end. */
bool scheme_part(struct bytes *list, struct bytes *part);

/* Reads prose, such as a STIX statement, which may name a level anywhere. Two different levels give SCHEME_UNKNOWN. */
enum scheme_said scheme_statement(struct bytes text, struct marks *marks, enum tlp *tlp) MUST_USE;

#endif
