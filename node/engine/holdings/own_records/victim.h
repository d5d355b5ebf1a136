/* victim: does a text give an incident's victim away? All that an incident tells other agencies is asked here first.

   Say the victim is "St. Hedwig Hospital GmbH". Its name counts in any case, script or spacing, without the legal form, inside a
   longer word such as a phishing domain, and as two neighbouring words ("hedwig hospital"). So do one word that is not common
   ("Hedwig"), the name in its domain ("sthw" of sthw.example). Of its contact a.huber@medit.example, the address, the name and the
   domain each count, unless they are a role ("abuse") or a public mail provider. A host, network or AS number counts if it is any
   constituent's, defanged or not. A description such as "the largest clinic in town" is not found: only a person can judge that. */
#ifndef NODE_VICTIM_H
#define NODE_VICTIM_H

#include "node/engine/holdings/own_records/incident.h"

/* Without memory, a text counts as naming the victim. */
enum victim_trace { VICTIM_ABSENT, VICTIM_NAME, VICTIM_CONTACT, VICTIM_HOST };

/* `found` gets the name, contact or host, and may be null. */
enum victim_trace victim_in_text(const struct engine *engine, const struct incident *incident, struct bytes text,
                                 struct buf *found);
enum victim_trace victim_in_value(const struct engine *engine, const struct incident *incident, struct observable value,
                                  struct buf *found);
/* Has the text these words, however they are spelled? */
bool victim_words_in(struct bytes text, struct bytes words);

#endif
