/* constituent_mail: the text of a mail to a constituent. Mail is not encrypted, and is forwarded. So one with the link names no
   host, problem or count, and one with an alert's text has no link. Pure. */
#ifndef NODE_CONSTITUENT_MAIL_H
#define NODE_CONSTITUENT_MAIL_H

#include "gossip/records/label.h"
#include "node/formats/affected/constituent.h"

#define LINK_DAYS 14

struct constituent_mail {
    enum { MAIL_OF_HOSTS, MAIL_OF_ALERT, MAIL_WITH_TEXT } kind;
    const char *agency;
    const struct constituent *constituent;
    struct bytes to;
    struct bytes url;  /* the link; not of MAIL_WITH_TEXT */
    struct bytes text; /* of MAIL_WITH_TEXT: UTF-8, whose first line is the title */
    enum tlp tlp;      /* of the text */
    bool urgent;
};

/* Appends a whole message but for From and Date, in 7 bits and short lines. Its first line names the one recipient. */
void constituent_mail_put(struct buf *out, const struct constituent_mail *mail);

#endif
