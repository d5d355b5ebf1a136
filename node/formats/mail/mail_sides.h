/* mail_sides: tells the two sides of a mail apart. The sender's addresses may be indicators; those of the recipients, their domains
   and their servers never are. Pure. */
#ifndef NODE_MAIL_SIDES_H
#define NODE_MAIL_SIDES_H

#include "node/formats/values/valueset.h"

/* The receiving side of one mail and those attached to it. Begin with mail_sides_init. */
struct mail_sides {
    struct valueset names; /* e-mail addresses, domains and IP addresses, as lower-case texts */
    struct buf persons;    /* their names, one a line */
    bool failed;           /* memory ran out */
};

void mail_sides_init(struct mail_sides *sides);
void mail_sides_free(struct mail_sides *sides);

/* Adds all e-mail addresses of a text, with their domains. */
void mail_sides_recipients(struct mail_sides *sides, struct bytes text);

/* Adds the name in front of an address, as in "Anna Example <anna@example.org>". */
void mail_sides_person(struct mail_sides *sides, struct bytes field);

/* Reads a Received field; call it from the first to the last, after all recipients are known. If the field shows a hop from
   outside, sets *origin to that server's address in the field, so that the earliest such hop remains. */
void mail_sides_hop(struct mail_sides *sides, struct bytes field, bool first, struct bytes *origin);

/* Appends the text with "(recipient)" for each word that names the receiving side, and returns how many there were. Links stay
   whole. */
uint64_t mail_sides_hide(const struct mail_sides *sides, struct buf *out, struct bytes text);

#endif
