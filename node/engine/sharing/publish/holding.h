/* holding: what the stored objects say against sending one value or id to some readers under some label (stricter.h).

   A partner's object *restricts* its values if its label is stricter, or if it is TLP:AMBER or stricter and a reader is outside
   its *audience*: its author, the agency that passed it on, its group, and those for whom its author has given a permission. A
   host that this agency has notified restricts likewise, and its audience is the member that was told. So do the values in a
   partner's findings, and those of objects that only an older node of this agency has (restrictions.h). A constituent with
   findings has its domains restricted like its hosts. A partner's URL under TLP:AMBER or stricter also restricts its host, unless
   that is everybody's: a shared service (node/neverblock/shipped.h), an allowlisted name or a private address.

   One partner's object that does not restrict the value frees it. So does an own object, but only if it shows that this agency
   has the value from elsewhere: it is the older one, it is from a fetched list, or it was sent where it needed an own source.
   Otherwise a value could be kept (keeping.h) or sent back to its author first, and then go anywhere. */
#ifndef NODE_HOLDING_H
#define NODE_HOLDING_H

#include "crypto/agency.h"
#include "node/engine/sharing/publish/stricter.h"

#define HOLDING_MAX 8

struct object_view;

struct holder {
    enum tlp tlp; /* TLP_NONE: there is none */
    bool own, notified;
    char id[ITEM_ID_BYTES_MAX + 1];
    uint8_t author[AGENCY_ID_BYTES]; /* of a notified host: the member */
    uint8_t via[AGENCY_ID_BYTES];    /* the author again, unless another agency passed it on */
    uint8_t group_id[HASH_BYTES];    /* zeros: none */
};

struct holding {
    struct holder against; /* what stands against sending */
    bool own;              /* one of the objects is this agency's */
    bool readers_own;      /* one came from the only reader */
};

/* The part of a question that is the same for all its values. */
struct holding_ask {
    struct engine *engine;
    const struct stricter_question *question;
    /* Bits of enum tlp: the labels that the user may read and that are stricter than the item's; those from TLP:AMBER up to it. */
    unsigned above, confining;
    unsigned valued;       /* those of both under which a value may restrict; 0: none does */
    size_t partners;       /* among the readers: 0, 1, or 2 for more */
    const uint8_t *reader; /* the only partner that will ever get the item; null: there is no such */
};
void holding_ask_open(struct holding_ask *out, struct engine *engine, const struct stricter_question *question);
bool holding_known(const struct engine *engine); /* is the filter of stored values complete? */

/* `whole`: the item's own value that this one is a part of, such as a host's URL; may be null. ERR_BUSY: ask again. */
enum err holding_of_value(struct holding *out, const struct holding_ask *ask, struct observable value,
                          const struct observable *whole);
/* Only a stricter label stands against an id. */
void holding_of_id(struct holding *out, const struct holding_ask *ask, struct bytes id);

#endif
