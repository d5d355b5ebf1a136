/* plain_pages: the tokens whose TAXII pages hold published objects only, without the definitions that these refer to. Releases
   before 0.3.0 gave all tokens such pages. It is no right, so it stays out of DIR/web.tokens, where a change would count as a grant
   and travel to the agency's other nodes. Rows: ROW_PLAIN_PAGES. */
#ifndef NODE_PLAIN_PAGES_H
#define NODE_PLAIN_PAGES_H

#include "node/access/tokens.h"

struct engine;
struct store_batch;

void plain_pages_put(struct store_batch *batch, const struct token *token, bool plain);
bool plain_pages_of(struct engine *engine, const struct token *token);

#endif
