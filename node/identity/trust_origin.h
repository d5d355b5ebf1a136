/* trust_origin: how a pinned agency came in, as lines in front of its card in DIR/trust/NAME.card: "introduced by: cert.a, cert.b",
   "accepted by: policy". Text around a card is no part of it, so every version reads the file. */
#ifndef NODE_TRUST_ORIGIN_H
#define NODE_TRUST_ORIGIN_H

#include "node/identity/trust_files.h"

#define TRUST_ORIGIN_BYTES 512

struct trust_origin {
    char introducers[TRUST_ORIGIN_BYTES]; /* their names here, with ", " between them; "": nobody introduced it */
    bool by_policy;                       /* no person has accepted it yet */
};

/* All zeros where the file says nothing, or is not there. */
void trust_origin_read(struct trust_origin *out, const char *dir, const char *name);
/* Appends the origin lines, which precede the card. */
void trust_origin_put(struct buf *out, const struct trust_origin *origin);
/* Writes the card as trust_file_write does, with another origin than it had. */
enum err trust_origin_write(const char *dir, const char *name, const struct card_file *file,
                            const struct trust_origin *origin) MUST_USE;

#endif
