/* reading: parses a text as one value: its kind, its normal form, and extras such as a port. Either the whole text is understood,
   or it is refused with the reason. If a text has more than one value, valuescan.h says where each begins and ends. Pure, apart
   from libpsl's list of top-level domains. */
#ifndef NODE_READING_H
#define NODE_READING_H

#include "node/formats/values/observable.h"
#include "node/formats/values/tlsprint.h"

#define READING_NETWORKS_MAX 254 /* the most networks (CIDR blocks) needed to cover one range of IPv6 addresses */

enum reading_purpose {
    /* strict parsing, for publishing: refuses a text that probably means something else, such as a network with host bits set, or a
       domain that looks like a file name */
    READING_PUBLISH,
    READING_SEARCH /* lenient parsing, for searches: takes the likeliest meaning, because a wrong guess only finds nothing */
};

struct reading {
    struct observable value; /* the parsed value in normal form */
    /* the same value, normalised by the earlier rules (version 1) that older nodes still use (observable.h) */
    struct observable written;
    struct bytes port; /* the port after an address or a name; empty: none */
    /* the kind of TLS fingerprint that the value is; TLSPRINT_NONE for other values, such as a file's hash */
    enum tlsprint print;
};

/* Parses one value. `kind`: the kind that the input declares; OBSERVABLE_TEXT: none, so the value's form decides. Addresses, names
   and URLs are always distinguished by their form. A URL without a scheme is an http URL. Results are views into `text` or
   `arena`. */
enum err reading_value(struct reading *out, enum observable_kind kind, enum reading_purpose purpose, struct bytes text,
                       struct arena *arena, const char **reason);

/* Parses one value that the input declares to be this fingerprint. */
enum err reading_fingerprint(struct reading *out, enum tlsprint print, struct bytes text, struct arena *arena, const char **reason);

/* Parses a cell or line that holds two to `room` values, and otherwise only separators. Returns their number; else 0. */
size_t reading_several(struct reading *out, size_t room, enum reading_purpose purpose, struct bytes text, struct arena *arena);

/* Strips a leading label that fits the hash after it, as in "sha256:ca97...", "JA3: e7d7..." or "MD5 hash: 0cc1... (a note)", and
   returns the rest. *print: the fingerprint that the label names. */
struct bytes reading_labelled(struct bytes text, enum tlsprint *print);

/* Does the name end in a top-level domain that exists? If not, it is more likely a file's or a user's. */
bool reading_top_known(struct bytes name);

/* Converts an address range ("192.0.2.16 - 192.0.2.31", "192.0.2.16-31", "192.0.2.0 255.255.255.0", "192.0.2.*") to the fewest
   networks that cover exactly it. Returns their number; 0: `text` is not a range, or *reason says what is wrong with it. */
size_t reading_networks(struct observable out[static READING_NETWORKS_MAX], struct bytes text, struct arena *arena,
                        const char **reason);

/* Trims white space of any kind (no-break space, zero-width space, ...). Inside the text, such spaces become plain ones, or are
   dropped if they have no width. */
struct bytes reading_plain(struct bytes text, struct arena *arena);

#endif
