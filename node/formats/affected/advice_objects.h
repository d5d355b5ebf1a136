/* advice_objects: two kinds of objects on which the node acts in its agency's name. So only the requests that are made for them may
   write one (node/engine/sharing/publish/items_look.c), and a partner's has no such effect. Pure.

   A *bulletin* is an alert whose audience is some of the agency's constituents. *Totals* are what one member tells its group of a
   wave, and are renewed daily. */
#ifndef NODE_ADVICE_OBJECTS_H
#define NODE_ADVICE_OBJECTS_H

#include "gossip/records/item.h"
#include "gossip/statements/alert.h"
#include "node/formats/json/jsonpick.h"

#define BULLETIN_AUDIENCE_KEY "x_comity_constituents"
#define TOTALS_TYPE           "x-comity-wave"

static inline bool bulletin_is(const struct item *item) {
    return bytes_equal_text(item->type, ALERT_TYPE) && jsonpick_exists(item->text, BULLETIN_AUDIENCE_KEY);
}

static inline bool totals_are(const struct item *item) { return bytes_equal_text(item->type, TOTALS_TYPE); }

#endif
