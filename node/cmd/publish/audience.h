/* audience: the recipients of a publication, as the command line names them and as the engine resolved them. */
#ifndef NODE_AUDIENCE_H
#define NODE_AUDIENCE_H

#include "gossip/records/label.h"
#include "gossip/records/list_id.h"
#include "node/cmd/cli/client.h"
#include "node/control/requests_publish.h"
#include "node/formats/json/json_out.h"

#define AUDIENCE_SOURCE_BYTES 400

/* From --tlp, --to, --to-all and --own-source. */
struct audience_request {
    enum tlp tlp; /* TLP_NONE: objects' own labels only */
    bool to_all;
    bool lint;                    /* nothing is to be published */
    const char *to;               /* an expression (gossip/policy/setexpr.h), or null */
    const char *own_source;       /* whence values come that the node holds under a stricter label; null: not said */
    enum earlier_readers earlier; /* this and the next are as in struct ask_publish */
    bool recalled_too;
    /* Of `comity publish` (edition_options): */
    char list[LIST_NAME_BYTES_MAX + 1]; /* the list to which the objects belong; "": none */
    bool kept;                          /* it is for this agency alone, and `to` is LIST_SELF */
    bool own;                           /* and its list is `own` (own_list.h) */
    bool edition;                       /* the input is all that the list has now */
    uint64_t valid_for_ms;              /* indicators without an end get one so far ahead; 0: they do not */
};

/* Reads the three options; says what is wrong with them and returns the exit code. */
enum outcome audience_options(const struct invocation *invocation, struct audience_request *request) MUST_USE;

/* Asks the engine to open the publication. */
struct publish_send;
enum outcome audience_begin(struct client *client, const struct audience_request *request, struct publish_send *send) MUST_USE;
/* The same for one without objects. `audience` (owned) receives what the engine answers: ANSWER_AUDIENCE. */
enum outcome audience_open(struct client *client, const struct audience_request *request, struct buf *audience) MUST_USE;
/* The same on a connection of its own, which publishes nothing. */
enum outcome audience_check(const struct invocation *invocation, const struct audience_request *request,
                            struct buf *audience) MUST_USE;

void audience_json(struct json_out *json, struct bytes audience);
void audience_text(struct buf *out, struct bytes audience, const struct audience_request *request);
/* Without the recipients' names: only those who get it later, or not at all. */
void audience_remarks(struct buf *out, struct bytes audience, const struct audience_request *request);

#define OWN_SOURCE_OPTION(verbs)                                                                                                   \
    { "own-source", "TEXT", "your own source for restricted values; it frees a TLP:RED value only if TEXT names it", verbs }
/* Reads that option; *out is null without it. */
enum outcome audience_source_option(const struct invocation *invocation, const char **out) MUST_USE;

#endif
