/* contacts: a constituent's e-mail address may be a person's, so a search for that person finds it, and an erasure takes it. It
   stands in the table, and in the earlier states of a row that are kept for a theft (siblings/origins.h, suspensions.h). To
   searches and previews each is shown as an object that no store has. */
#ifndef NODE_CONSTITUENTS_CONTACTS_H
#define NODE_CONSTITUENTS_CONTACTS_H

#include "gossip/records/item.h"

#define CONTACT_TYPE "x-comity-contact"

struct client;
struct engine;

/* Returns whether the contact is to be erased. */
typedef bool contact_visit(void *context, const struct item *item, struct bytes encoded);

/* Visits the contacts that are among the values, once for each constituent. With an `eraser`, erases those that the visitor wants,
   and commits that. */
enum err constituent_contacts_each(struct engine *engine, const struct observable *values, size_t count,
                                   const struct client *eraser, contact_visit *visit, void *context) MUST_USE;

#endif
