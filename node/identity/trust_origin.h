/* trust_origin: records how an agency came to be pinned, as lines before its card in DIR/trust/NAME.card: "introduced by: cert.a,
   cert.b", "accepted by: policy". Text around a card is ignored, so every version can read the file. */
#ifndef NODE_TRUST_ORIGIN_H
#define NODE_TRUST_ORIGIN_H

#include "node/identity/trust_files.h"

#define TRUST_ORIGIN_BYTES 512

/* Begins `introducers` if a followed group's roster pinned the agency; the group's name follows. No partner's name has a space. */
#define TRUST_ORIGIN_GROUP "the group "

struct trust_origin {
    char introducers[TRUST_ORIGIN_BYTES]; /* the introducers' local names, separated by ", "; "": not introduced */
    bool by_policy;                       /* the policy accepted the agency automatically, and no person has yet */
};

/* Reads who introduced an agency from its card file. The result is all zeros if the file does not say, or does not exist. */
void trust_origin_read(struct trust_origin *out, const char *dir, const char *name);
/* Appends the lines "introduced by: ..." and "accepted by: ...", which precede the card in its file. */
void trust_origin_put(struct buf *out, const struct trust_origin *origin);
/* Writes the card like trust_file_write, with a new note on who introduced the agency. */
enum err trust_origin_write(const char *dir, const char *name, const struct card_file *file, const struct trust_origin *origin);
/* Did a followed group pin the agency, and no person has accepted it since? */
bool trust_origin_by_roster(const struct trust_origin *origin);

#endif
