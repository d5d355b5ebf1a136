/* observable: brings the values that people write into the one form that is indexed: case, international names, defanged forms,
   addresses, hashes, URLs. */
#ifndef NODE_OBSERVABLE_H
#define NODE_OBSERVABLE_H

#include "gossip/records/item.h"
#include "node/formats/text/arena.h"
#include "node/formats/values/refang.h"

/* The normal form has versions, because stores and partners hold values in the older one.
   1: gossip/records/item.h; in a URL only the scheme and host change. Texts generated here and ids derived from values always use this
   form.
   2: in addition, equivalent spellings of a URL are merged (url_form.h), an IPv4-mapped IPv6 address is the IPv4 address, and an
   address declared as a domain is an address. Values are indexed, compared and exported in this form. A value that it changes is
   also indexed in form 1, for nodes of older versions. */
#define OBSERVABLE_FORM 2

#define OBSERVABLE_CANDIDATES_MAX 12
#define OBSERVABLE_TEXT_BYTES_MAX ITEM_VALUE_BYTES_MAX

/* All results are views into `text` or `arena`. Reasons are static strings, or in the arena. */

/* `text`, known to be of `kind`, in its normal form. ERR_SYNTAX or ERR_TOO_BIG with *reason: it is no value of this kind. */
enum err observable_normalise(struct observable *out, enum observable_kind kind, struct bytes text, struct arena *arena,
                              const char **reason) MUST_USE;

/* The same in form 1. */
enum err observable_written(struct observable *out, enum observable_kind kind, struct bytes text, struct arena *arena,
                            const char **reason) MUST_USE;
/* Brings a valid value of form 1 into normal form. ERR_MEMORY: it is as it was. */
enum err observable_renew(struct observable *value, struct arena *arena) MUST_USE;

/* As observable_normalise, for texts of others: a value under the name of another kind, or defanged, is still read, and what is none of any kind is
   kept as OBSERVABLE_TEXT, so that it can be found as it was written. ERR_TOO_BIG: nothing to index (empty, or longer than ITEM_VALUE_BYTES_MAX). */
enum err observable_or_text(struct observable *out, enum observable_kind kind, struct bytes text, struct arena *arena) MUST_USE;

/* Older versions look for `text`, which observable_or_text read as `now`, under another form: it is indexed beside the first. False: under none. */
bool observable_before(struct observable *out, struct observable now, enum observable_kind kind, struct bytes text,
                       struct arena *arena);
/* The same where form 1 is known; its kind may be 0. */
bool observable_apart(struct observable now, struct observable written);
/* Is this value of an item such a form of another one of its values? */
bool observable_doubles(const struct item *item, size_t index);

/* Reads one value and derives its kind from its form: URL, e-mail address, address or network, hash (by length), domain. Defanging
   is undone, and a port after an address or name is removed. Values to be published are read more strictly (reading.h). */
enum err observable_of_list(struct observable *out, struct bytes text, struct arena *arena, const char **reason) MUST_USE;

/* The possible meanings of `text` in a search: the kind that a list would give it, if any, also in the form that older versions
   indexed; always the text itself; then the terms of identifiers (term.h), or a URL's comparable form (url_form.h). Returns their number (0: empty or too long).
   Surrounding whitespace is ignored. */
size_t observable_guess(struct observable out[static OBSERVABLE_CANDIDATES_MAX], struct bytes text, struct arena *arena);
/* For filters, and for a value that names an object to act on. A URL's user or fragment may tell two objects apart, so here they count. */
size_t observable_guess_named(struct observable out[static OBSERVABLE_CANDIDATES_MAX], struct bytes text, struct arena *arena);
/* The same without the comparable form, for erasures, which must reach no other URL than the one that they name. */
size_t observable_guess_same(struct observable out[static OBSERVABLE_CANDIDATES_MAX], struct bytes text, struct arena *arena);

/* The kind of a hash algorithm's name as STIX and others write it ("SHA-256", "sha256"); OBSERVABLE_TEXT for others. */
enum observable_kind observable_kind_of_hash(struct bytes algorithm);

/* Appends the normal form as text, as shown to people and used in generated patterns. */
void observable_text(struct buf *out, struct observable observable);

#endif
