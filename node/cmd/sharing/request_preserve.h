/* request_preserve: what requests to preserve and to produce data need beside others: attachments, periods, and the agreement. */
#ifndef NODE_REQUEST_PRESERVE_H
#define NODE_REQUEST_PRESERVE_H

#include "gossip/statements/inquiry.h"
#include "node/cmd/cli/command.h"

/* The files of --attach. Zero-initialise. */
struct attachments {
    struct buf bundles[INQUIRY_ATTACHED_MAX], ids;
    uint32_t count;
};

/* Reads --attach, --for and --follows into the request, whose kind is set. */
enum outcome request_options_read(const struct invocation *invocation, struct inquiry *inquiry, struct attachments *files) MUST_USE;
/* Publishes the files to the agency that was asked, under the marks in the node's answer `sent`. */
enum outcome attachments_send(const struct invocation *invocation, struct attachments *files, enum tlp tlp,
                              struct bytes sent) MUST_USE;
void attachments_free(struct attachments *files);

enum outcome request_preserve(const struct invocation *invocation);

#endif
