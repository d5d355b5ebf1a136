/* message: what a person's words to a partner name. A message is a request for information, a reply to one, an alert, a task or a
   comment. It has no values for the index, but "Do you know evil.example?" gives that value away as an indicator would. Pure. */
#ifndef NODE_MESSAGE_H
#define NODE_MESSAGE_H

#include "gossip/records/item.h"

#define OWN_NOTE_TYPE "x-comity-note" /* the STIX type of a free-text note, which has its text in `description` */

/* Which part of a message names it. */
enum message_part {
    MESSAGE_WORDS,    /* its subject or text */
    MESSAGE_PROPOSAL, /* the value that a comment proposes */
    MESSAGE_ENCLOSED  /* the list of the objects that answer a request */
};

/* `name` is a value, or an object's id if its kind is 0. It is valid during the call, and may come more than once. */
typedef void message_visit(void *context, struct observable name, enum message_part part);

bool message_is(const struct item *item);
/* Visits the values, also defanged ones, and the ids. ERR_MEMORY; ERR_RANGE: its recipient could not read it. */
enum err message_names(const struct item *item, message_visit *visit, void *context);
/* Visits the ids that the item may have to which this message replies. */
void message_replied(const struct item *item, message_visit *visit, void *context);

#endif
