/* expiries: everything that ends by the calendar, or fills up over the years. Say the firewall's token was made for a year. Thirty
   days before its end a matter opens, `comity_ending{kind="token"}` counts it, and the alert ComityEnding fires.

   expiries.c has the table of kinds, and the one rule for when a warning is due. A kind's function names each thing with its term
   or its count, and words the matter if it is due. A new kind is one row there, and one such function. */
#ifndef NODE_EXPIRIES_H
#define NODE_EXPIRIES_H

#include "node/control/matter.h"

struct engine;
struct metrics;

void expiries_matters(struct engine *engine, const struct matter_visitor *visitor);
void expiries_metrics(struct engine *engine, struct metrics *out);

/* --- for the kinds --- */

/* One pass over the things of one kind. */
struct expiry_look {
    struct engine *engine;
    const struct matter_visitor *visitor;
    uint64_t now_ms;
    uint64_t lead_ms, after_ms; /* a warning begins so long before the end, and lasts so long after it */
};

/* Is a warning due for something that ends then (0: never)? If so, *out is a new matter with that deadline. `begins_ms` is when it
   was made (0: unknown, or it is always meant to go on). What was made for days gets no warning, and nothing gets one in the first
   half of its life. */
bool expiry_near(const struct expiry_look *look, uint64_t begins_ms, uint64_t ends_ms, struct matter *out);
/* The same for a limit: from three quarters on. */
bool expiry_fills(size_t used, size_t max, struct matter *out);
void expiry_tell(const struct expiry_look *look, const struct matter *matter);

typedef void expiry_kind(const struct expiry_look *look);
/* expiry_terms.c */
expiry_kind expiry_node_certificates, expiry_web_certificate, expiry_tokens, expiry_clients, expiry_agreements, expiry_never_block,
    expiry_tools;
expiry_kind expiry_tokens_all; /* also those that were made for days, or have ended long ago (warnings.h) */
/* expiry_limits.c */
expiry_kind expiry_nodes, expiry_chain, expiry_group_places, expiry_agreement_places, expiry_members, expiry_access;

#endif
