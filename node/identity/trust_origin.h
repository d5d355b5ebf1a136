/* trust_origin: records how an agency came to be pinned, as lines before its card in DIR/trust/NAME.card: "introduced by: cert.a,
   cert.b", "accepted by: policy". Text around a card is ignored, so every version can read the file. */
#ifndef NODE_TRUST_ORIGIN_H
#define NODE_TRUST_ORIGIN_H

#include "node/identity/trust_files.h"

#define TRUST_ORIGIN_BYTES 512

struct trust_origin {
    char introducers[TRUST_ORIGIN_BYTES]; /* the introducers' local names, separated by ", "; "": not introduced */
    bool by_policy;                       /* no person has accepted it yet */
};

/* The result is all zeros if the file has no origin lines or does not exist. */
void trust_origin_read(struct trust_origin *out, const char *dir, const char *name);
/* Appends the origin lines, which precede the card. */
void trust_origin_put(struct buf *out, const struct trust_origin *origin);
/* Writes the card like trust_file_write, with a new origin. */
enum err trust_origin_write(const char *dir, const char *name, const struct card_file *file,
                            const struct trust_origin *origin) MUST_USE;

#endif
