/* forms: which features a reader must have announced (features.h) to open an item in full. All that the released version reads
   needs none. */
#ifndef GOSSIP_FORMS_H
#define GOSSIP_FORMS_H

#include "gossip/records/item.h"

/* 0: every version reads it. Otherwise *what says what of it later versions alone know, for people. */
uint32_t forms_needed(const struct item *item, const char **what);

#endif
