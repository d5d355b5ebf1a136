/* roles: a record may say that its person is a witness, a victim or a minor, as a list in ROLES_KEY. Sets of roles are bits of enum
   policy_role. Pure. */
#ifndef NODE_ROLES_H
#define NODE_ROLES_H

#include "gossip/policy/policy_facts.h"
#include "node/formats/json/document_map.h"

#define ROLES_KEY "x_comity_roles"

/* The roles that an object's text states. All of them if that cannot be found out for lack of memory. */
unsigned roles_of(struct bytes text);
/* Appends the text with these roles and no others. False: it is no JSON object, or memory ran out. */
bool roles_set(struct buf *out, struct bytes text, unsigned roles) MUST_USE;
/* Writes the member ROLES_KEY, unless there is no role. */
void roles_member(struct json_out *json, unsigned roles);
/* Appends "witness, minor". */
void roles_text(struct buf *out, unsigned roles);
/* The same as an array of a document. */
void roles_rows(struct document_rows *out, unsigned roles);

/* The roles among the words of a cell or an option, in the languages of tables. *only: it has no other words. */
unsigned roles_of_words(struct bytes words, bool *only);
/* Is this the name of a column of roles? */
bool roles_column(struct bytes name);

#endif
