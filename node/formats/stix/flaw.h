/* flaw: what one source says of a vulnerability: since when it is exploited, and what cures it. These are two properties of a
   STIX `vulnerability` whose name is the CVE number. Pure. */
#ifndef NODE_FLAW_H
#define NODE_FLAW_H

#include "gossip/records/item.h"
#include "node/formats/values/cve.h"

#define FLAW_EXPLOITED_KEY  "x_comity_exploited" /* "2024-04-12" */
#define FLAW_FIX_KEY        "x_comity_fix"       /* {text, url, since, patch}, each optional */
#define FLAW_TEXT_BYTES_MAX 2000

/* Views are borrowed, and UTF-8. Zero: the source does not say. */
struct flaw {
    uint64_t exploited_ms;
    uint64_t patched_ms; /* since when there is a patch */
    struct bytes fix, url;
    bool patch; /* `fix` is the vendor's patch, and no workaround or general advice */
    /* The advisory that says so: */
    struct bytes advisory, advisory_url;
};

static inline bool flaw_says(const struct flaw *flaw) {
    return flaw->exploited_ms != 0 || flaw->patched_ms != 0 || flaw->fix.size > 0;
}

/* Appends the name, the references and these properties, each behind a comma. A longer `fix` is cut. */
void flaw_members_put(struct buf *out, struct bytes cve, const struct flaw *flaw);

/* `flaw` points into the rooms. */
struct flaw_read {
    struct flaw flaw;
    char cve[CVE_BYTES_MAX + 1];
    struct bytes description;
    uint8_t rooms[3][FLAW_TEXT_BYTES_MAX + 4];
};
/* Reads all but the advisory. False: the item is no vulnerability with a CVE number, or is revoked. */
bool flaw_read(struct flaw_read *out, const struct item *item) MUST_USE;

#endif
