/* finding_terms: the keyed hashes under which the index has a row (finding_index.h), and those that answer a question.

   An address stands under the networks of a few fixed lengths around it, and a name under its last two and three labels. So a
   question about any network or domain takes at most SCOPE_TERMS_MAX look-ups, and may find some rows too many. */
#ifndef NODE_FINDING_TERMS_H
#define NODE_FINDING_TERMS_H

#include "node/formats/affected/host_state.h"
#include "node/formats/values/route_scope.h"

#define ROW_SCOPES_MAX  8
#define SCOPE_TERMS_MAX 256

struct engine;

uint64_t finding_term_host(const struct engine *engine, struct observable host);
uint64_t finding_term_owner(const struct engine *engine, uint64_t constituent);
uint64_t finding_term_type(const struct engine *engine, const struct finding_type *type);
uint64_t finding_term_name(const struct engine *engine, const struct problem_name *name);
/* Tells the problems of one host apart. */
uint32_t finding_problem_key(const struct engine *engine, const struct finding *row, const struct problem_name *name);

/* Those of the row's networks, AS number and domains. Returns how many there are. */
size_t finding_terms_of_row(uint64_t out[static ROW_SCOPES_MAX], const struct engine *engine, const struct finding *row);
/* Appends the terms (uint64_t) under which all rows about the scope stand. False: it is too wide for the index. */
bool finding_terms_of_scope(struct buf *out, const struct engine *engine, const struct route_scope *scope);

#endif
