/* mail_forward: a mail that somebody has forwarded inline, with a mail program's Forward button. Its body has the forwarder's own
   words, then a copy of the header ("From: ...", "To: ..."), then the text. The forwarder reports that mail, and is on its
   receiving side (mail_sides.h). A reply quotes a header too, but goes to the sender that it quotes.

   A phisher can write all this too, and nothing in the mail proves that he has not. So the forwarder's values are set aside, and
   named to the user. Pure. */
#ifndef NODE_MAIL_FORWARD_H
#define NODE_MAIL_FORWARD_H

#include "node/formats/mail/mail_sides.h"

/* The fields of the outer mail; each may be empty. */
struct mail_forwarding {
    struct bytes from, to, subject;
};

struct mail_forward {
    struct bytes note;   /* the forwarder's own words */
    struct bytes sender; /* the address in the copy of the header; empty: it has none */
    struct bytes rest;   /* all from that copy on */
};

bool mail_forward_find(struct mail_forward *out, struct bytes body, const struct mail_forwarding *outer);
/* Appends the lines of the note in which the forwarder has defanged a value. Returns how many others have words. */
uint64_t mail_forward_note_put(struct buf *out, struct bytes note);
/* Appends a line (EXTRACT_FORWARDER_SIGN) for each link of the forwarder's text and, unless `links_only`, for each other value. */
void mail_forward_values_put(struct buf *out, struct bytes text, bool links_only);
/* Appends the forwarded text without its lines of recipients, whom `sides` gets. */
void mail_forward_put(struct buf *out, struct mail_sides *sides, struct bytes rest);

#endif
