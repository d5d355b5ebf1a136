#include "node/cmd/cli/links_known.h"

#include "gossip/codec/pack.h"
#include "node/cmd/cli/client.h"
#include "node/formats/json/document.h"
#include "node/base/log.h"
#include "node/control/readers/audience_rows.h"
#include "node/cmd/cli/human.h"
#include "node/net/reach.h"
#include "node/formats/json/document_map.h"
#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#define LINKS_MS 30000
#define WAIT_MS  9000
#define LOOK_MS  50

void links_ask(struct links_known *links, const struct invocation *invocation, bool all) {
    struct link_end end;
    *links = (struct links_known){0};
    const struct link_question question = {ASK(LINKS, ask_flag, all), .timeout_ms = LINKS_MS, .part = link_document,
                                           .context = &links->document};
    if (link_once(invocation->dir, &question, &end) != OK || end.err != OK) buf_clear(&links->document);
}

void links_free(struct links_known *links) { buf_free(&links->document); }

struct search {
    struct bytes agency;
    enum links_state state;
    char *why;
    bool refuses; /* the node that `why` is about does not admit this one */
};

static void node_look(void *context, struct bytes node) {
    struct search *search = context;
    if (!bytes_equal(document_string(node, "agency"), search->agency) || document_flag(node, "agency_linked")) return;
    search->state = LINKS_MISSING;
    if (search->why[0] != 0) return;
    log_escape(search->why, LINKS_WHY_BYTES, document_string(node, "why"));
    search->refuses = bytes_equal_text(document_string(node, "cause"), reach_word(REACH_NOT_ADMITTED));
}

static struct search search_of(const struct links_known *links, struct bytes agency, char why[static LINKS_WHY_BYTES]) {
    struct bytes document = bytes_of_buf(&links->document);
    struct search search = {.agency = agency, .state = LINKS_UNKNOWN, .why = why};
    why[0] = 0;
    if (document.size == 0) return search;
    if (document_number(document, "unlinked_more") == 0) search.state = LINKS_OPEN;
    document_each(document, "unlinked", node_look, &search);
    return search;
}

enum links_state links_of(const struct links_known *links, struct bytes agency, char why[static LINKS_WHY_BYTES]) {
    return search_of(links, agency, why).state;
}

static void dialling_look(void *context, struct bytes node) {
    struct search *search = context;
    if (bytes_equal(document_string(node, "agency"), search->agency) && !document_flag(node, "agency_linked") &&
        bytes_equal_text(document_string(node, "cause"), "dialling"))
        search->state = LINKS_MISSING;
}

void links_wait(const struct invocation *invocation, const char *agency) {
    struct search search = {.agency = bytes_of_text(agency), .state = LINKS_MISSING};
    struct links_known links;
    for (unsigned waited_ms = 0; search.state == LINKS_MISSING && waited_ms < WAIT_MS; waited_ms += LOOK_MS) {
        if (waited_ms > 0) usleep(LOOK_MS * 1000);
        links_ask(&links, invocation, true);
        search.state = LINKS_UNKNOWN;
        document_each(bytes_of_buf(&links.document), "unlinked", dialling_look, &search);
        links_free(&links);
    }
}

/* --- the partners' health --- */

struct gathering {
    struct links_trouble *out;
    struct bytes audience; /* empty: all partners */
};

static bool addressed(struct bytes audience, struct bytes name) {
    struct audience_rows rows = audience_rows_of(audience);
    struct audience_row row;
    while (audience_rows_next(&rows, &row))
        if (row.away.size == 0 && bytes_equal(row.name, name)) return true;
    return audience.size == 0;
}

static void trouble_add(void *context, struct bytes partner) {
    const struct gathering *gathering = context;
    const struct bytes name = document_string(partner, "agency"), health = document_string(partner, "health");
    char safe[128], span[HUMAN_BYTES], text[192];
    if (!addressed(gathering->audience, name)) return;
    log_escape(safe, sizeof safe, name);
    human_span(span, 1000 * document_number(partner, "quiet_s"));
    snprintf(text, sizeof text, "%s (%s)", safe, span);
    if (bytes_equal_text(health, "silent")) name_list_add(&gathering->out->silent, text);
    if (bytes_equal_text(health, "unreached")) name_list_add(&gathering->out->unreached, safe);
    if (!document_flag(partner, "direct")) name_list_add(&gathering->out->indirect, safe);
    gathering->out->direct_waits |= document_flag(partner, "direct_waits");
}

void links_trouble(struct links_trouble *out, struct bytes document, struct bytes audience) {
    *out = (struct links_trouble){0};
    document_each(document, "partners", trouble_add, &(struct gathering){out, audience});
    if (document_flag(document, "partners_cut_off"))
        snprintf(out->cut_off, sizeof out->cut_off,
                 "%" PRIu64 " of the %" PRIu64
                 " partners with an address cannot be dialled and are not heard: they are off, or the "
                 "network is cut",
                 document_number(document, "partners_silent"), document_number(document, "partners_dialable"));
}

/* --- a publication's readers --- */

typedef void awaited_visit(void *context, const struct search *missing);

/* Skips the recipients that are away: the publication's report has named them already. */
static void awaited_each(const struct links_known *links, struct bytes audience, awaited_visit *visit, void *context) {
    struct audience_rows rows = audience_rows_of(audience);
    struct audience_row row;
    char why[LINKS_WHY_BYTES];
    while (audience_rows_next(&rows, &row)) {
        const struct search search = search_of(links, row.name, why);
        if (row.away.size == 0 && search.state == LINKS_MISSING) visit(context, &search);
    }
}

struct awaited {
    struct buf lines;
    struct name_list names, refusing;
};

static void awaited_text(void *context, const struct search *missing) {
    const char *why = missing->why;
    struct awaited *awaited = context;
    char safe[256];
    log_escape(safe, sizeof safe, missing->agency);
    name_list_add(missing->refuses ? &awaited->refusing : &awaited->names, safe);
    buf_put_format(&awaited->lines, "Waiting for a link to %s%s%s.\n", safe, why[0] ? ": " : "", why);
}

static void awaited_name(void *context, const struct search *missing) { json_out_string(context, missing->agency); }

struct listing {
    struct json_out *json;
    struct bytes audience;
};

static void partner_json(void *context, struct bytes partner) {
    const struct listing *listing = context;
    if (addressed(listing->audience, document_string(partner, "agency")))
        json_out_map(listing->json, KEY("agency", document_string(partner, "agency")),
                     KEY("direct", document_flag(partner, "direct")), KEY("health", document_string(partner, "health")));
}

void links_awaited_text(struct buf *out, const struct invocation *invocation, struct bytes audience, bool direct) {
    struct links_known links;
    struct links_trouble trouble;
    struct awaited awaited = {0};
    links_ask(&links, invocation, false);
    links_trouble(&trouble, bytes_of_buf(&links.document), audience);
    awaited_each(&links, audience, awaited_text, &awaited);
    const bool many = awaited.names.count + awaited.refusing.count > LINKS_LINES_MAX;
    if (trouble.cut_off[0]) buf_put_format(out, "warning: %s.\n", trouble.cut_off);
    if (!many) buf_put(out, bytes_of_buf(&awaited.lines));
    if (many && awaited.refusing.count > 0)
        buf_put_format(out, "warning: this node is not admitted by %s. They get nothing until they trust it.\n",
                       awaited.refusing.text);
    if (many && awaited.names.count > 0)
        buf_put_format(out, "Waiting for a link to %s: `comity peers` says why.\n", awaited.names.text);
    if (trouble.silent.count > awaited.names.count)
        buf_put_format(out, "Nothing was heard of %s: this arrives there on their return.\n", trouble.silent.text);
    if (trouble.indirect.count > 0 && (direct || trouble.direct_waits))
        buf_put_format(out,
                       "warning: %s cannot reach %s: they need a direct link, and both sides only dial out.\n"
                       "They wait until one side listens, or both allow the same carrier (`comity peers --carriers`).\n",
                       direct ? "TLP:AMBER+STRICT and TLP:RED" : "some of your objects", trouble.indirect.text);
    buf_free(&awaited.lines);
    links_free(&links);
}

void links_awaited_json(struct json_out *json, const struct invocation *invocation, struct bytes audience) {
    struct links_known links;
    links_ask(&links, invocation, false);
    json_out_key(json, "waiting_for_link");
    json_out_array(json);
    awaited_each(&links, audience, awaited_name, json);
    json_out_array_end(json);
    json_out_key(json, "partners");
    json_out_array(json);
    document_each(bytes_of_buf(&links.document), "partners", partner_json, &(struct listing){json, audience});
    json_out_array_end(json);
    json_out_keys(json, KEY("partners_cut_off", document_flag(bytes_of_buf(&links.document), "partners_cut_off")));
    links_free(&links);
}
