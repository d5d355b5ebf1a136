/* trust_admission: the one check that every way of pinning an agency passes: `trust add`, invitations, introductions, and pins from
   this agency's other nodes. An agency that was removed has an empty file DIR/trust/ID.removed, with its id in hexadecimal. */
#ifndef NODE_TRUST_ADMISSION_H
#define NODE_TRUST_ADMISSION_H

#include "node/identity/trust_origin.h"

struct trust_admission {
    const char *dir, *name;
    const struct card_file *file;
    const uint8_t *own_id;      /* id of this node's own agency */
    bool chosen;                /* a person chose to pin this particular agency; if false, only a partner vouches for it */
    struct trust_origin origin; /* who introduced the agency; the caller fills in the introducers */
    /* The remaining fields are results, set by trust_admit. */
    enum trust_change change;
    bool removed; /* the agency is not pinned, and was removed before */
    char problem[TRUST_PROBLEM_MAX];
};

/* Checks whether an agency may be pinned; writes nothing. If no person chose the agency, it is refused with ERR_REVOKED if its pin
   was once removed, and otherwise gets the label limit for introduced agencies. Other errors are those of trust_judge. */
enum err trust_admit(struct trust_admission *admission) MUST_USE;
/* Writes the card that trust_admit accepted. A newer card of a pinned agency keeps the note on who introduced it. */
enum err trust_admitted_write(const struct trust_admission *admission) MUST_USE;

enum err trust_removal_note(const char *dir, const uint8_t agency_id[static AGENCY_ID_BYTES]) MUST_USE;
bool trust_was_removed(const char *dir, const uint8_t agency_id[static AGENCY_ID_BYTES]);

#endif
