/* credentials: takes passwords and tokens out of a text that may otherwise go to a member. Which columns go at all is decided
   elsewhere, by what is known or chosen (reports/finding_cells.h). Pure. */
#ifndef NODE_CREDENTIALS_H
#define NODE_CREDENTIALS_H

#include "node/formats/text/arena.h"

/* The text with "***" for a URL's user and password, for the values of a query or form but those that only name a page, for what
   follows an e-mail address after a colon, and for a header or member that credentials_named knows. It is the same view if there
   is none of these, and else lies in the arena. Empty: out of memory. */
struct bytes credentials_hide(struct bytes text, struct arena *arena);
/* Does a header, member or column say by its name that it is a credential? */
bool credentials_named(struct bytes name);

/* A cell of accounts, as lists of stolen logins write it: "kim@example.org:PASSWORD", "https://example.org/in:kim:PASSWORD". */
struct credentials_login {
    struct bytes account;
    struct bytes site; /* a host; may be empty */
    bool more;         /* the cell has more than these */
};
struct credentials_login credentials_login(struct bytes cell);

#endif
