/* request_copy: a copy of a request for information that was sent, for others to read: an object of type x-comity-request, under
   the same markings. EU Directive 2023/977, article 4(1), wants one for the agency's own contact point. */
#ifndef NODE_REQUEST_COPY_H
#define NODE_REQUEST_COPY_H

#include "gossip/statements/inquiry.h"
#include "node/cmd/cli/command.h"

/* Publishes a copy of a request for information, which has already been sent, to the agencies of --copy. `id`: the request's 32
   hexadecimal digits. Personal or police data is kept for 30 days after the deadline, unless --retain-until says otherwise.
   With an empty `id` it is a dry run, so that a refusal shows before the request is sent. */
enum outcome request_copy(const struct invocation *invocation, struct bytes id, const struct inquiry *inquiry) MUST_USE;

#endif
