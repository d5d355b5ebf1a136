/* untaken: what a running text names, but does not become an indicator, such as the wallet in a ransom note. Whoever shares the
   text is told of each kind, so that nobody believes it to be sent. Pure. */
#ifndef NODE_UNTAKEN_H
#define NODE_UNTAKEN_H

#include "crypto/bytes.h"

#define UNTAKEN_NAMED_MAX   10 /* values of one kind; further ones are only known to exist */
#define UNTAKEN_VALUE_BYTES 128

enum untaken_kind {
    UNTAKEN_WALLET,
    UNTAKEN_IBAN,
    UNTAKEN_PHONE,
    UNTAKEN_TECHNIQUE,
    UNTAKEN_NETWORK_NUMBER,
    UNTAKEN_HANDLE,
    UNTAKEN_REGISTRY_KEY,
    UNTAKEN_PATH,
    UNTAKEN_KINDS
};

/* Begins as zeros. */
struct untaken {
    struct untaken_values {
        char list[UNTAKEN_NAMED_MAX][UNTAKEN_VALUE_BYTES]; /* different ones, in the order of the text; a long one is cut */
        size_t count;
        bool more;
    } kinds[UNTAKEN_KINDS];
};

/* Visits every mention, also a repeated one, as it is written. `text` is UTF-8. */
typedef void untaken_visit(void *context, enum untaken_kind kind, struct bytes text);
void untaken_each(struct bytes text, untaken_visit *visit, void *context);

void untaken_find(struct untaken *untaken, struct bytes text); /* `text` is UTF-8 */
const char *untaken_kind_name(enum untaken_kind kind);         /* for programs: "wallet", "registry-key" */
const char *untaken_kind_words(enum untaken_kind kind);        /* for people: "wallets", "registry keys" */

#endif
