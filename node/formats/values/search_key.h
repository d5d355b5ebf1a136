/* search_key: the search key of a value: the one form under which logs and people find it, however its author wrote it. E-mail
   addresses, file names, registry keys and other texts are in lower case, HKEY_LOCAL_MACHINE is HKLM, and a URL has its comparable
   form (url_form.h), folded. A text that shows itself to be a telephone number, IBAN, wallet or VIN becomes its
   term (term.h). Objects keep the author's form. Pure. */
#ifndef NODE_SEARCH_KEY_H
#define NODE_SEARCH_KEY_H

#include "gossip/records/item.h"

#define SEARCH_KEY_REVISION 3 /* a new one has the store's index made anew */

/* `value` must be in normal form (observable.h). Returns it unchanged if that is its search key, or else the key, written into
   `room`. */
struct observable search_key_of(struct observable value, uint8_t room[static ITEM_VALUE_BYTES_MAX]);

/* Like search_key_of, but a URL keeps its normal form: partners of every release must derive the same key for hit/no-hit. */
struct observable search_key_for_hits(struct observable value, uint8_t room[static ITEM_VALUE_BYTES_MAX]);

/* The value of another kind under which this one is found too: the host of tcp://HOST:PORT and its like, or the URL that a browser
   makes of a link with blanks, which is stored as a text. It is only found, never blocked. False: there is none. */
bool search_key_implied(struct observable *out, struct observable value, uint8_t room[static ITEM_VALUE_BYTES_MAX]);
bool search_key_implies(struct observable held, struct observable asked);

/* True if the value searched for (`asked`) matches the stored value (`held`), either literally or in the simplified form used for
   searches (such as lower case; see search_key_of). */
bool search_key_matches(struct observable held, struct observable asked);

/* Returns the form in which two values are compared to decide whether a label or an erasure for one applies to the other. It is the
   search key, except that URLs keep their normal form, user and fragment: two URLs that differ only there may belong to two
   people. */
struct observable search_key_for_identity(struct observable value, uint8_t room[static ITEM_VALUE_BYTES_MAX]);
bool search_key_equal(struct observable a, struct observable b);

#endif
