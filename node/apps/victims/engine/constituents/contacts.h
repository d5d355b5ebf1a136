/* contacts: a constituent's e-mail address may be a person's, so a search for that person finds it, and an erasure takes it. It
   stands in the table, and in the earlier states of a row that are kept for a theft (siblings/origins.h, suspensions.h).

   A sole trader's name and address are found too. An erasure leaves them, since warnings are routed by them. */
#ifndef NODE_CONSTITUENTS_CONTACTS_H
#define NODE_CONSTITUENTS_CONTACTS_H

#include "crypto/err.h"

struct person_query;

/* The finder (ledger/person_data.h). It commits what it erases. */
enum err constituents_person(struct person_query *query);

#endif
