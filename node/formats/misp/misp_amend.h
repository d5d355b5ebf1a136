/* misp_amend: a part of the own archive (misp_archive.h) is corrected in MISP's terms, such as value=... or distribution=1, so that
   the archive's export shows every correction. The same changes apply to the part's shared twin. Pure. */
#ifndef NODE_MISP_AMEND_H
#define NODE_MISP_AMEND_H

#include "gossip/codec/schema.h"
#include "gossip/records/label.h"

struct misp_amendment {
    struct schema_list changes; /* strings "MEMBER=VALUE" */
    enum tlp tlp;               /* a label that the part is to have at least; TLP_NONE: none */
    uint64_t modified_ms;       /* 0: it keeps its timestamp */
};

/* Appends the object with the changes. Returns null, or why they cannot be made. A twin stays as it is where they only release the
   part. */
const char *misp_amend(struct buf *out, struct bytes text, const struct misp_amendment *amendment) MUST_USE;
/* Do the changes release a part that MISP restricts, and do nothing else? */
bool misp_amend_only_releases(struct schema_list changes);

#endif
