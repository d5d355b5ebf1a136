/* peers_page: the text output of `comity peers`: each partner's nodes, whether they are linked, and if not, why. Pure. */
#ifndef NODE_PEERS_PAGE_H
#define NODE_PEERS_PAGE_H

#include "crypto/bytes.h"

enum err peers_page(struct buf *out, struct bytes document) MUST_USE;
/* With --accounts: what each partner has used of its allowances. */
enum err peers_accounts_page(struct buf *out, struct bytes document) MUST_USE;

#endif
