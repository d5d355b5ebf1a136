/* peers_page: the text output of `comity peers`: each partner's nodes, whether they are linked, and if not, why. Pure. */
#ifndef NODE_PEERS_PAGE_H
#define NODE_PEERS_PAGE_H

#include "crypto/bytes.h"

enum err peers_page(struct buf *out, struct bytes document);
/* Formats `comity peers --accounts`: how much of its quotas each partner has used. */
enum err peers_accounts_page(struct buf *out, struct bytes document);
enum err peers_carriers_page(struct buf *out, struct bytes document);

#endif
