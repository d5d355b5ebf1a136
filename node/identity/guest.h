/* guest: what the invited side of an invitation (gossip/statements/invitation.h) makes of the cards that it is sent. `comity join`
   and the running node (node/engine/sharing/trust/joining.h) each have their own connection, and both judge here. Nothing is
   written. */
#ifndef NODE_GUEST_H
#define NODE_GUEST_H

#include "gossip/statements/invitation.h"
#include "node/identity/trust_admission.h"

#define GUEST_ANSWER_MS    20000
#define GUEST_LAST_WORD_MS 2000
/* connection attempts; the first always fails, and only shows the inviting node our address (node/net/net_invite.c) */
#define GUEST_TRIES_MAX    6
#define GUEST_TRY_PAUSE_MS 250

/* A partner that the inviting agency introduces. */
struct guest_other {
    struct card_file file;
    char name[TRUST_NAME_BYTES_MAX + 1];
};

struct guest {
    const char *dir;
    struct card_file own, host;          /* the caller reads `own`; `host` is zeros until it arrives */
    char name[TRUST_NAME_BYTES_MAX + 1]; /* under which the inviting agency is pinned */
    uint32_t offered, heard;             /* introduced agencies: how many the host offers, and how many it has sent */
    struct guest_other *others;          /* those of them that can be pinned */
    uint32_t other_count;
    size_t other_bytes;
};

void guest_free(struct guest *guest);

/* Takes the host's answer to our card, also after a broken connection. ERR_FORMAT: it is another kind of message. ERR_KEY: it is
   not the agency that answered before. Otherwise as card_read. */
enum err guest_host_take(struct guest *guest, const struct invitation_message *message);
/* Chooses the host's name, `wanted` unless that is empty, and checks that it may be pinned. An error without out->problem is that
   of trust_name_for. */
enum err guest_host_admit(struct guest *guest, const char *wanted, struct trust_admission *out);

/* Takes the answer to the request for introduced card number `heard`. A card of this agency or of a pinned one is dropped.
   ERR_REVOKED: so is this one, because only a person may pin it (trust_admit); `out` says so, and the caller goes on. */
enum err guest_other_take(struct guest *guest, const struct invitation_message *message, struct trust_admission *out);
/* Checks whether an introduced agency may be pinned, under a local name that is still free, because two agencies may call
   themselves the same. */
enum err guest_other_admit(const struct guest *guest, struct guest_other *other, struct trust_admission *out);

#endif
