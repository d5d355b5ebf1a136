/* edition: the command's side of lists: the options --to self, --edition and --valid-for, the first reading of an edition, and its
   end. node/engine/sharing/editions/edition.h has the engine's side. */
#ifndef NODE_CMD_EDITION_H
#define NODE_CMD_EDITION_H

#include "node/cmd/publish/audience.h"
#include "node/cmd/publish/misp_folder.h"
#include "node/cmd/publish/source.h"
#include "node/control/requests_publish.h"

#define EDITION_OPTIONS                                                                                                            \
    {"edition", "NAME", "FILE is all that the list NAME has now: new values are added, and those that have left it end"}, {        \
        "valid-for", "SPAN", "indicators without an end get one, such as 30d; publishing them again after half of it renews them"  \
    }

/* Completes a request that audience_options has filled, for the input at `path`. */
enum outcome edition_options(const struct invocation *invocation, const char *path, struct audience_request *request) MUST_USE;

/* Zero-initialise. */
struct edition_run {
    struct ask_edition found;
    struct buf marks;                       /* of the ids, while they are counted */
    char refusal[INTAKE_REASON_BYTES + 64]; /* the last one of the first reading, with its place */
    bool begun, refused, ended;
    bool doubted;          /* the engine has refused it after the first reading, which was complete */
    uint64_t left, shared; /* objects that have left the list; those of them that another publication has */
};
void edition_run_free(struct edition_run *run);

/* Says that the input of this process lacks entries which may still be in the list. */
void edition_partial(void);
/* Vendors and feeds often leave `published` false, and their lists are meant to block. Only a MISP server means a draft by it. */
void edition_of_misp_server(void);
bool edition_trusts_drafts(void);

/* Reads a file, or all events of a feed, without sending anything, and asks the engine whether it takes the edition. */
enum outcome edition_begin_file(struct edition_run *run, struct client *client, const struct intake_options *options,
                                const struct source *source) MUST_USE;
enum outcome edition_begin_folder(struct edition_run *run, struct client *client, const struct intake_options *options,
                                  struct misp_folder *folder) MUST_USE;

/* Call when all of the edition is on disk. */
enum outcome edition_end(struct edition_run *run, struct client *client) MUST_USE;

void edition_text(const struct edition_run *run, const struct audience_request *request, struct buf *out);
void edition_json(const struct edition_run *run, const struct audience_request *request, struct json_out *json);

#endif
