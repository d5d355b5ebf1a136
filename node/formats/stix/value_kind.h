/* value_kind: the kinds that investigators follow: accounts, wallets, telephones and chat handles. The index holds all of them as
   OBSERVABLE_TEXT, so their kind is read from the value again when it is shown. Pure. */
#ifndef NODE_VALUE_KIND_H
#define NODE_VALUE_KIND_H

#include "gossip/records/item.h"
#include "node/formats/text/identifier.h"

#define VALUE_KIND_HANDLE "handle"

/* If the text is "@name", writes it in lower case. */
bool value_kind_handle(char out[static IDENTIFIER_BYTES], struct bytes text) MUST_USE;

/* Reads a text that shows its kind, and writes a normal form that still does. Returns identifier_kind_name or VALUE_KIND_HANDLE;
   null: the text is no such value. */
const char *value_kind_read(char out[static IDENTIFIER_BYTES], struct bytes text);

/* The kind of a value, or of an object's only value. "": it is none of these. */
const char *value_kind_of(struct observable value);
const char *value_kind_of_item(const struct item *item);

/* A record of an identifier is called "iban:DE89...". Of such a title, returns the kind and leaves the value. "": it is none. */
const char *value_kind_of_title(struct bytes *title);

/* The key of an answer that names such a kind. */
#define VALUE_KIND_KEY(kind) KEY_IF((kind)[0] != 0, KEY("value_kind", (kind)))

#endif
