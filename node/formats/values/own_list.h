/* own_list: the kept list `own`, which is the agency's own knowledge. It takes whatever is written for `self` without a list's
   name: MISP events, and all that the console, the API and TAXII write. It has no editions, and nothing fetches it. Pure. */
#ifndef NODE_OWN_LIST_H
#define NODE_OWN_LIST_H

#include "gossip/records/list_id.h"

#define OWN_LIST        "own"
#define OWN_LIST_AUTHOR "list:" OWN_LIST

/* Its id is that of no name, so an edition that somebody calls "own" is another list. */
static inline struct list_id own_list(const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    return list_id_of(agency_id, bytes_of_text(""), true);
}

static inline bool own_list_is(struct list_id list, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    return list_kept(list) && list_same(list, own_list(agency_id));
}

#endif
