#include "node/cmd/cli/links_known.h"

#include "gossip/codec/pack.h"
#include "node/cmd/cli/client.h"
#include "node/formats/json/document.h"
#include "node/base/log.h"
#include "node/control/audience_rows.h"

#define LINKS_MS 30000

void links_ask(struct links_known *links, const struct invocation *invocation, bool all) {
    struct link_end end;
    *links = (struct links_known){0};
    const struct link_question question = {ASK(LINKS, ask_flag, all), .timeout_ms = LINKS_MS, .part = link_document,
                                           .context = &links->document};
    /* A node of an earlier version does not know this request; nothing is printed then. */
    if (link_once(invocation->dir, &question, &end) != OK || end.err != OK) buf_clear(&links->document);
}

void links_free(struct links_known *links) { buf_free(&links->document); }

struct search {
    struct bytes agency;
    enum links_state state;
    char *why;
};

static void node_look(void *context, struct bytes node) {
    struct search *search = context;
    if (!bytes_equal(document_string(node, "agency"), search->agency) || document_flag(node, "agency_linked")) return;
    search->state = LINKS_MISSING;
    if (search->why[0] == 0) log_escape(search->why, LINKS_WHY_BYTES, document_string(node, "why"));
}

enum links_state links_of(const struct links_known *links, struct bytes agency, char why[static LINKS_WHY_BYTES]) {
    struct bytes document = bytes_of_buf(&links->document);
    struct search search = {.agency = agency, .why = why};
    why[0] = 0;
    if (document.size == 0) return LINKS_UNKNOWN;
    if (document_number(document, "unlinked_more") == 0) search.state = LINKS_OPEN;
    document_each(document, "unlinked", node_look, &search);
    return search.state;
}

/* --- a publication's readers --- */

typedef void awaited_visit(void *context, struct bytes name, const char *why);

static void awaited_each(const struct invocation *invocation, struct bytes audience, awaited_visit *visit, void *context) {
    struct links_known links;
    struct audience_rows rows = audience_rows_of(audience);
    struct audience_row row;
    char why[LINKS_WHY_BYTES];
    links_ask(&links, invocation, false);
    /* skip recipients that are marked as away: the publication's report has named them already */
    while (audience_rows_next(&rows, &row))
        if (row.away.size == 0 && links_of(&links, row.name, why) == LINKS_MISSING) visit(context, row.name, why);
    links_free(&links);
}

static void awaited_text(void *context, struct bytes name, const char *why) {
    char safe[256];
    log_escape(safe, sizeof safe, name);
    buf_put_format(context, "Waiting for a link to %s%s%s.\n", safe, why[0] ? ": " : "", why);
}

static void awaited_name(void *context, struct bytes name, const char *why) {
    (void)why;
    json_out_string(context, name);
}

void links_awaited_text(struct buf *out, const struct invocation *invocation, struct bytes audience) {
    awaited_each(invocation, audience, awaited_text, out);
}

void links_awaited_json(struct json_out *json, const struct invocation *invocation, struct bytes audience) {
    json_out_array(json);
    awaited_each(invocation, audience, awaited_name, json);
    json_out_array_end(json);
}
