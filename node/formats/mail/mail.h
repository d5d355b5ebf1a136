/* mail: a saved mail (.eml) or a mailbox (mbox) as text: senders, subject, the decoded bodies with their links, attached mails, and
   the hashes of other attachments. A report leaves out the recipients and their servers (mail_sides.h). */
#ifndef NODE_MAIL_H
#define NODE_MAIL_H

#include "node/formats/office/conversion.h"

#define MAIL_PACKAGE "libgmime-3.0-0"

/* ERR_NOT_FOUND: GMime is not installed. ERR_CORRUPT: a mail has no header. ERR_LIMIT: its parts are nested too deeply. ERR_TOO_BIG
   and ERR_MEMORY are those of out->text. For CONVERSION_TABLES the text is the name of the one attached table or archive, a zero
   byte and its content, and out->label has the labels of subject and body. ERR_FORMAT: there is none, or there are several. */
enum err mail_read(struct conversion *out, struct bytes file);

#endif
