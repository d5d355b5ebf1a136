#include "node/engine/sharing/publish/keeping.h"

#include "node/engine/base/policy/fetched_lists.h"
#include "node/engine/sharing/publish/publishing.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/derived.h"

#include <string.h>

void keeping_open(const struct engine *engine, struct publication *publication, struct bytes list) {
    static struct fetched_list fetched;
    struct sender *user = &publication->user;
    if (!user->fetches || fetched_list_find(engine, list, &fetched) == SIZE_MAX || fetched.wish.kind != FETCHER_MISP_SERVER) return;
    /* Any other fetch process has no labels, so nothing that the node holds stands against its values. */
    user->labels = (2u << TLP_RED) - 1;
    user->scope = (struct scope){.any = true};
}

bool keeping_is(const struct publication *publication) { return list_kept(publication->list) && !publication->user.notifies; }

static enum err relabel(struct buf *out, struct bytes encoded, enum tlp tlp) {
    struct item item;
    const enum err err = item_decode(&item, encoded);
    item.tlp = tlp;
    buf_clear(out);
    return err == OK ? item_encode(out, &item) : err;
}

static bool is_held(const struct item_verdict *verdict) {
    return strcmp(verdict->rule, DERIVED_HELD) == 0 || strcmp(verdict->rule, DERIVED_REFERENCE) == 0;
}

enum err keeping_take(keeping_taker *take, struct engine *engine, struct client *client, struct bytes encoded, unsigned flags,
                      struct item_verdict *verdict) {
    const struct publication *publication = &publishing_of(client)->publication;
    SCOPED struct buf raised = {0};
    enum tlp tlp = TLP_NONE;
    enum err err = take(engine, client, encoded, flags, verdict);
    while (err == OK && verdict->err == ERR_DENIED && verdict->needs > tlp && keeping_is(publication)) {
        tlp = verdict->needs;
        err = relabel(&raised, encoded, tlp);
        if (err == OK) err = take(engine, client, bytes_of_buf(&raised), flags, verdict);
    }
    if (err == OK && verdict->err == ERR_DENIED && publication->user.fetches && is_held(verdict))
        verdict->reason =
            "it names what a partner has restricted, and your MISP does not count as a source. If you have that value "
            "from elsewhere, publish it once with --own-source";
    if (err == OK && verdict->err == OK && !publication->user.fetches) verdict->raised = tlp;
    return err;
}
