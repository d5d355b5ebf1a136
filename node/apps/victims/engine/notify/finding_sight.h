/* finding_sight: who may read findings. They name victims, and a tool that does not know them might hand them on or block them. So
   the gate (blocking/egress.h) shows their objects to people, at the command line and in the console. A token gets their
   rows only by the requests of this folder, and with the right `findings`. A constituent's token (node/access/tokens.h) gets only
   those rows of this agency that are about its own networks and domains. It is not told their sender, and takes them for this
   agency's word, so it gets none for which this agency would not vouch. */
#ifndef NODE_FINDING_SIGHT_H
#define NODE_FINDING_SIGHT_H

#include "node/engine/holdings/blocking/sight.h"
#include "node/apps/victims/engine/notify/finding_index.h"

/* Valid for one round of the engine's loop. */
struct finding_sight {
    struct sight sight;
    const struct principal *principal;
    struct bytes about; /* of a constituent's token; empty: the reader is no constituent */
    bool vouched;       /* only rows for which this agency vouches */
    bool plain;         /* no personal or police data */
};

/* Why the findings of this author, in this group, reach no constituent; the id may be empty. */
enum finding_doubt { FINDINGS_VOUCHED, FINDINGS_SHUNNED /* expelled or suspended */, FINDINGS_UNJOINED };
enum finding_doubt finding_doubt_of(const struct engine *engine, const uint8_t author[static AGENCY_ID_BYTES], struct bytes group);

/* `whole`: the request is about whole notifications or changes something, so a reader of only some rows may not make it. An error
   comes with its message. */
enum err finding_sight_open(struct finding_sight *out, struct engine *engine, struct client *client, bool whole);
/* Of a constituent's page and mail (constituent_hosts.h). It has no principal. */
void finding_sight_public(struct finding_sight *out, struct engine *engine);
bool finding_sight_part(const struct finding_sight *sight, const struct object_view *view);
/* The same for a part of the index. It reads one page for each kind of part, and `verdicts` keeps the results for one question. */
bool finding_sight_indexed(const struct finding_sight *sight, struct hashtable *verdicts, const struct indexed_part *part);
/* Loads the notification's first part. False: the reader may not know of the notification. */
bool finding_sight_notification(const struct finding_sight *sight, const struct notification *notification,
                                struct object_view *out) MUST_USE;
/* The one notification that the reader sees under this id; `from` is its author's name, or empty. Null: *err has its message. */
const struct notification *finding_sight_named(const struct finding_sight *sight, struct client *client, struct bytes id,
                                               struct bytes from, enum err *err);

#endif
