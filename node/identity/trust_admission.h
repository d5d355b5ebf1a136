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
    bool by_sibling;            /* another node of this agency has admitted it under this name */
    struct trust_origin origin; /* who introduced the agency; the caller fills in the introducers */
    /* The remaining fields are results, set by trust_admit. */
    enum trust_change change;
    bool removed; /* the agency is not pinned, and was removed before */
    char problem[TRUST_PROBLEM_MAX];
};

/* Checks whether an agency may be pinned; writes nothing. If no person chose the agency, it is refused with ERR_REVOKED if its pin
   was once removed, with ERR_UNCONFIRMED if the policy mentions its name, and otherwise gets the label limit for introduced
   agencies. Other errors are those of trust_judge. */
enum err trust_admit(struct trust_admission *admission);
/* Writes the card that trust_admit accepted. A newer card of a pinned agency keeps the note on who introduced it. */
enum err trust_admitted_write(const struct trust_admission *admission);

/* Does DIR/policy.yaml have this name as a word outside its comments? An agency chooses its own name, so only a person may tie such
   a name to a key. Any place in the file counts, so no new setting can be forgotten here. True also if the file cannot be read. */
bool trust_name_in_policy(const char *dir, const char *name);
#define TRUST_NAME_WAITS "the policy file mentions the name %s, so a person has to say which agency gets it"

enum err trust_removal_note(const char *dir, const uint8_t agency_id[static AGENCY_ID_BYTES]);
bool trust_was_removed(const char *dir, const uint8_t agency_id[static AGENCY_ID_BYTES]);

#endif
