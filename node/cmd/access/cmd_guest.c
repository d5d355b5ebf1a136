/* comity guest: the recipients without a node (node/access/guests.h). */
#include "node/access/guests.h"
#include "node/base/dir.h"
#include "node/cmd/access/web_address.h"
#include "node/cmd/cli/client.h"
#include "node/cmd/cli/cmd.h"
#include "node/cmd/cli/dealing.h"
#include "node/cmd/cli/print.h"
#include "node/cmd/cli/setup.h"
#include "node/cmd/cli/terminal.h"
#include "node/control/requests_login.h"
#include "node/formats/json/document.h"
#include "node/formats/json/document_map.h"
#include "node/formats/misp/misp_uuid.h"

#include <inttypes.h>
#include <sodium.h>
#include <stdio.h>
#include <string.h>

#define TEXT(bytes) (int)(bytes).size, (const char *)(bytes).data

/* --- add, change --- */

static void settings_put(struct buf *out, const struct invocation *invocation, const struct config *config, struct bytes document,
                         struct bytes url) {
    const struct bytes name = document_string(document, "name"), key = document_string(document, "key");
    const struct bytes agency = document_string(document, "agency");
    const bool writes = document_flag(document, "write");
    char uuid[UUID_CHARS + 1];
    misp_made_uuid(uuid, MISP_UUID_ORGANISATION, agency, bytes_of(nullptr, 0));
    buf_put_format(out, "In its MISP, %.*s enters under Sync Actions, Remote Servers, New Server:\n", TEXT(name));
    buf_put_format(out, "  Base URL                 %.*s\n", TEXT(url));
    buf_put_format(out, "  Instance name            %.*s\n", TEXT(agency));
    buf_put_text(out, "  Organisation Type        New external organisation; leave \"Internal instance\" off\n");
    buf_put_format(out, "  Its name and UUID        %.*s  %s\n", TEXT(agency), uuid);
    buf_put_format(out, "  Authkey                  %.*s\n", TEXT(key));
    buf_put_format(out, "  Synchronisation methods  %s\n", writes ? "Pull, Push" : "Pull");
    if (!config->web_certificate[0]) buf_put_format(out, "  Server certificate file  %s/" DIR_WEB_CERT "\n", invocation->dir);
    buf_put_format(out,
                   "Without a MISP, its firewall fetches %.*s/lists/ipv4.txt (also ipv6, domain, url), with the key as password.\n",
                   TEXT(url));
    buf_put_text(out, "The key is shown only now. Send it by a safe way.\n");
}

static void guest_say(const struct invocation *invocation, const struct config *config, struct bytes document) {
    terminal_data();
    const struct bytes name = document_string(document, "name"), key = document_string(document, "key");
    const struct bytes label = document_string(document, "label");
    SCOPED struct buf out = {}, url = {};
    struct json_out json = json_out_of(&out);
    struct config port = *config;
    memcpy(port.web_listen, config->web_guests, sizeof port.web_listen);
    port.web_url[0] = 0;
    web_address_put(&url, invocation->dir, &port);
    if (invocation->json) {
        json_out_map(&json, KEY_IF(key.size > 0, KEY("key", key)), KEY("label", label), KEY("name", name),
                     KEY("url", bytes_of_buf(&url)), KEY("write", document_flag(document, "write")));
        json_out_line(&json);
    } else {
        if (key.size > 0) settings_put(&out, invocation, config, document, bytes_of_buf(&url));
        buf_put_format(&out,
                       "%.*s gets what you address to it, up to %.*s, and its administrators can read all of that. It %s push.\n",
                       TEXT(name), TEXT(label), document_flag(document, "write") ? "may" : "may not");
    }
    command_print_buf(&out);
    if (out.data) sodium_memzero(out.data, out.capacity);
}

static enum outcome guest_put(const struct invocation *invocation, struct ask_guest *ask) {
    struct config config;
    SCOPED struct buf document = {};
    const bool writes = command_has(invocation, "write"), reads = command_has(invocation, "read-only");
    if (writes && reads) return command_usage(invocation, "--write and --read-only contradict each other");
    ask->name = bytes_of_text(invocation->arguments[1]);
    ask->writes = writes ? GUEST_WRITES : reads ? GUEST_ONLY_READS : GUEST_WRITES_AS_IT_IS;
    enum outcome outcome = dealing_label(invocation, "tlp-max", &ask->label_max);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    if (ask->label_max == TLP_RED)
        return command_usage(invocation, "--tlp-max: TLP:RED never goes to a guest; amber+strict is the most");
    if (!ask->new_key && ask->label_max == TLP_NONE && !writes && !reads)
        return command_usage(invocation, "say what changes: --tlp-max, --write, --read-only, --new-key or --move");
    outcome = setup_config(invocation, &config);
    if (outcome == OUTCOME_SUCCESS && ask->new_key && !config.web_guests[0])
        return command_fail(
            invocation, OUTCOME_REFUSED,
            "guests have no port at this node yet: run `comity config set web.guests 0.0.0.0:8444`, and start the node again");
    if (outcome == OUTCOME_SUCCESS) outcome = client_fetch(invocation, QUESTION_OF(GUEST, ask_guest, ask), &document);
    if (outcome == OUTCOME_SUCCESS) guest_say(invocation, &config, bytes_of_buf(&document));
    if (document.data) sodium_memzero(document.data, document.capacity);
    return outcome;
}

static enum outcome add(const struct invocation *invocation) {
    return guest_put(invocation, &(struct ask_guest){.verb = asked_text("add"), .new_key = true});
}

struct serving {
    const char *name;
    struct bytes node; /* that serves the guest; empty: this one, or there is no such guest */
};

/* Only the serving node knows what a guest holds. */
static void serving_note(void *context, struct bytes row) {
    struct serving *serving = context;
    if (bytes_equal_text(document_string(row, "name"), serving->name) && !document_uint(&(uint64_t){0}, row, "holds"))
        serving->node = document_string(row, "node");
}

/* A move loses the deletions that wait, so no new key brings one about by itself. */
static enum outcome move_refuse(const struct invocation *invocation) {
    struct serving serving = {.name = invocation->arguments[1]};
    SCOPED struct buf document = {};
    const enum outcome outcome = client_fetch(invocation, QUESTION(GUEST, ask_verb, asked_text("list")), &document);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    document_each(bytes_of_buf(&document), "guests", serving_note, &serving);
    if (serving.node.size == 0) return OUTCOME_SUCCESS;
    return command_fail(invocation, OUTCOME_REFUSED,
                        "the node %.*s serves %s: make the key there. --move makes this node serve it, and loses each deletion "
                        "that the guest has not fetched there, up to its first pull here",
                        TEXT(serving.node), serving.name);
}

static enum outcome change(const struct invocation *invocation) {
    const bool moves = command_has(invocation, "move"), new_key = moves || command_has(invocation, "new-key");
    const enum outcome outcome = new_key && !moves ? move_refuse(invocation) : OUTCOME_SUCCESS;
    if (outcome != OUTCOME_SUCCESS) return outcome;
    return guest_put(invocation, &(struct ask_guest){.verb = asked_text("change"), .new_key = new_key});
}

/* --- list, remove --- */

static enum err list_words(struct buf *out, struct bytes document) {
    return print_list(out, document, "guests",
                      "name, labels up to: label, pushes: write, standing, node, came last (UTC): came, holds", nullptr,
                      "There is no guest. `comity guest add NAME` creates one.\n");
}

static enum outcome list(const struct invocation *invocation) {
    return client_print(invocation, QUESTION(GUEST, ask_verb, asked_text("list")), list_words);
}

static enum err removal_words(struct buf *out, struct bytes document) {
    const uint64_t ended = document_number(document, "ended");
    uint64_t holds;
    const struct bytes name = document_string(document, "name");
    buf_put_format(out, "%.*s is removed, and its key is refused. %" PRIu64 " object%s that it pushed %s ended.\n", TEXT(name),
                   ended, ended == 1 ? "" : "s", ended == 1 ? "has" : "have");
    if (!document_uint(&holds, document, "holds"))
        buf_put_text(out,
                     "It keeps what it has fetched, which only the node that served it knows. No recall reaches it any more.\n");
    else if (holds > 0)
        buf_put_format(out, "It still holds %" PRIu64 " object%s from you. No recall reaches it any more.\n", holds,
                       holds == 1 ? "" : "s");
    return OK;
}

static enum outcome remove_one(const struct invocation *invocation) {
    return client_print(invocation, QUESTION(GUEST, ask_named, asked_text("remove"), asked_text(invocation->arguments[1])),
                        removal_words);
}

static const struct command_form forms[] = {
    {"add", "NAME", "[--tlp-max LABEL] [--write]", add},
    {"change", "NAME", "[--tlp-max LABEL] [--write] [--read-only] [--new-key] [--move]", change},
    {"list", "", "", list, .means = "show"},
    {"remove", "NAME", "", remove_one},
    {},
};

static const struct command_option options[] = {
    {"tlp-max", "LABEL", "the most restrictive TLP label that it may get (default: TLP:AMBER); never TLP:RED", "add change"},
    {"write", nullptr, "its MISP may push events, which stand here under the name guest:NAME", "add change"},
    {"read-only", nullptr, "it may push no more; what it has pushed stays", "change"},
    {"new-key", nullptr, "replace its key, at the node that serves it", "change"},
    {"move", nullptr, "serve it at this node from now on, with a new key; deletions that it has not fetched are lost", "change"},
    {},
};

static const struct example examples[] = {
    {"Add a partner that keeps its MISP, and may push too", "guest add cert.far --write"},
    {"See when each guest came last, and how many objects it holds", "guest list"},
    {},
};

const struct command cmd_guest = {
    .name = "guest",
    .examples = examples,
    .forms = forms,
    .summary = "add, change and remove recipients without a node: MISP servers and firewalls",
    .details = "Name a guest in --to like a partner; `--to guests` names them all. It is never among --to-all, nor in a group.\n"
               "Its key shows only what was addressed to it. It connects to the port web.guests of the node that added it.",
    .prints_json = true,
    .options = options,
};
