/* correct_kept: the correction of a kept object (policy/kept.h) is a new version in its list. If the agency has shared the object,
   one correction makes both versions (objects/originals.h). */
#ifndef NODE_CORRECT_KEPT_H
#define NODE_CORRECT_KEPT_H

#include "node/engine/sharing/passing/corrections.h"
#include "node/formats/text/input.h"

struct ask_correct;

/* Copies the kept object with this id into `out`, if there is one that the client may correct. The list `own` comes first, and only
   the operator corrects another. Views end. */
bool correct_kept_find(struct engine *engine, const struct client *client, struct bytes id, struct buf *out);
/* Is correcting->kept a part of the own MISP archive? Then it and its copy are corrected in MISP's terms (misp_amend.h). */
bool correct_kept_archived(const struct correcting *correcting);
/* The same, before a correction of this id begins. Views end. */
bool correct_kept_id_archived(struct engine *engine, const struct client *client, struct bytes id);
/* Appends the corrected item, for either. ERR_DENIED: `why` is set. */
enum err correct_kept_version(struct engine *engine, const struct correcting *correcting, const struct ask_correct *ask,
                              const struct item *before, uint64_t modified_ms, struct buf *out,
                              char why[static INTAKE_REASON_BYTES]);
/* Adds the form that puts the encoded item `corrected` into its list. */
enum err correct_kept_add(struct engine *engine, struct correcting *correcting, const struct sender *user, struct bytes corrected);
/* The same for the original of the published object that is corrected. One that the changes do not fit stays as it is, unless it is
   a part of the archive. An error comes with its message. */
enum err correct_kept_original(struct engine *engine, struct client *client, const struct ask_correct *ask,
                               const struct sender *user, const struct item *kept);
/* Ask in each round once the forms are stored. True: the kept object's parts and copies have followed, or there is none. */
bool correct_kept_followed(struct engine *engine, struct client *client);

#endif
