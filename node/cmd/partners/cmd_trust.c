/* comity trust: which agencies this node believes, and under which names. */
#include "node/identity/card_text.h"
#include "node/formats/json/document.h"
#include "node/formats/json/document_map.h"
#include "node/cmd/cli/client.h"
#include "node/cmd/cli/links_known.h"
#include "node/cmd/cli/dealing.h"
#include "node/cmd/cli/history.h"
#include "node/base/clock.h"
#include "node/cmd/cli/cmd.h"
#include "node/base/log.h"
#include "gossip/codec/pack.h"
#include "node/cmd/agency/ownchain.h"
#include "node/identity/passphrase.h"
#include "node/cmd/cli/setup.h"
#include "node/cmd/partners/card_known.h"
#include "node/cmd/partners/trust_accept.h"
#include "node/cmd/partners/trust_psk.h"
#include "node/cmd/partners/newcomer.h"
#include "node/identity/trust_admission.h"
#include "node/cmd/cli/terminal.h"
#include "node/control/requests_sharing.h"
#include "node/cmd/cli/out_option.h"
#include "node/access/guests.h"

#include <stdio.h>
#include <string.h>
#include <unistd.h>

#define BRIEF_FROM 16    /* nodes; the long list would not fit a screen */
#define CARD_MS    10000 /* a question of the running node's memory */

/* --- add --- */

/* Did the operator compare the fingerprint? On a terminal by typing what the partner said, never what the card says. */
static enum outcome fingerprint_confirm(const struct invocation *invocation, const struct card *card) {
    char typed[256], prompt[512], name[AGENCY_NAME_BYTES_MAX * 4 + 1];
    const char *given = command_value(invocation, "fingerprint");
    if (given && !agency_fingerprint_matches(given, card->agency.id))
        return command_fail(invocation, OUTCOME_REFUSED,
                            "the fingerprint differs from the card's: somebody may have changed the card in transit.\n"
                            "No agency was trusted");
    if (given || command_has(invocation, "yes")) return OUTCOME_SUCCESS;
    if (!isatty(STDIN_FILENO))
        return command_usage(
            invocation,
            "nobody compared the fingerprint: give --fingerprint with the one that your partner read to you (or --yes,\n"
            "which trusts everyone who handled the card)");
    log_escape(name, sizeof name, bytes_of_text(card->agency.name));
    snprintf(prompt, sizeof prompt,
             "This card claims to belong to %s.\nType the fingerprint that your partner read to you: ", name);
    if (terminal_ask(prompt, typed, sizeof typed) != OK)
        return command_usage(invocation, "there is no terminal to ask on: give --fingerprint");
    if (agency_fingerprint_matches(typed, card->agency.id)) return OUTCOME_SUCCESS;
    return command_fail(invocation, OUTCOME_REFUSED, "this is not the card's fingerprint; no agency was trusted");
}

/* `history`: how many objects it is given that were published before; null: none were asked for. */
static enum outcome added_print(const struct invocation *invocation, const char *name, const struct card *card,
                                enum trust_change change, bool running, const uint64_t *history) {
    static const char *const words[] = {"pinned", "updated", "unchanged"};
    struct buf out = {0};
    if (invocation->json) {
        struct json_out json = json_out_of(&out);
        json_out_object(&json);
        json_out_keys(&json, KEY("name", name), KEY("change", words[change]), KEY("running", running));
        if (history) json_out_key(&json, "history"), json_out_uint(&json, *history);
        card_json(&json, card, clock_wall_ms());
        json_out_object_end(&json);
        buf_put_text(&out, "\n");
    } else {
        buf_put_format(&out, "%s is %s%s.\n", name, change == TRUST_NEW ? "trusted" : words[change],
                       change == TRUST_SAME ? ""
                       : running            ? "; the running node has applied it"
                                            : "; the node applies it when it starts");
        if (!card_usable(card, clock_wall_ms()))
            buf_put_text(&out,
                         "Warning: its card has no key that is usable today; `comity card show` says why. Objects for it wait "
                         "until one of its nodes sends one.\n");
        if (history) history_text(&out, name, *history);
    }
    command_print_buf(&out);
    buf_free(&out);
    return OUTCOME_SUCCESS;
}

static enum outcome pin(const struct invocation *invocation, const char *name, const struct card_file *file,
                        const struct card *own) {
    struct trust_admission admission = {
        .dir = invocation->dir, .name = name, .file = file, .own_id = own->agency.id, .chosen = true};
    const char *problem = admission.problem;
    bool running = false, with_history = command_has(invocation, "with-history");
    uint64_t objects = 0;
    enum err err = trust_admit(&admission);
    const enum trust_change change = admission.change;
    if (err == ERR_RANGE) return command_usage(invocation, "--as %s: %s", name, problem);
    if (err != OK)
        return command_fail(invocation, command_outcome(err) == OUTCOME_INTERNAL ? OUTCOME_INTERNAL : OUTCOME_REFUSED, "%s",
                            problem[0] ? problem : err_text(err));
    if (admission.removed) newcomer_removed_note(invocation, name);
    /* New records of a pinned chain are signed by keys whose fingerprint was compared once. A fingerprint that is given must fit all the same. */
    enum outcome outcome = change == TRUST_NEW || command_value(invocation, "fingerprint")
                               ? fingerprint_confirm(invocation, &file->card)
                               : OUTCOME_SUCCESS;
    if (outcome == OUTCOME_SUCCESS && with_history) outcome = history_ready(invocation);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    if (change != TRUST_SAME) {
        err = trust_admitted_write(&admission);
        if (err != OK)
            return command_fail(invocation, OUTCOME_INTERNAL, "writing %s/trust/%s.card: %s", invocation->dir, name, err_text(err));
        outcome = client_trust_reload(invocation, name, &running);
        if (outcome != OUTCOME_SUCCESS) return outcome;
    }
    if (with_history) outcome = history_give(invocation, name, &objects);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    return added_print(invocation, name, &file->card, change, running, with_history ? &objects : NULL);
}

/* Reads the card that the command line names. */
static enum outcome card_given(const struct invocation *invocation, struct card_file *file) {
    const char *path = invocation->arguments[1];
    enum err err = card_file_read(file, path);
    if (err == OK) return OUTCOME_SUCCESS;
    if (err == ERR_NOT_FOUND || err == ERR_DENIED || err == ERR_IO) return setup_unreadable(invocation, path, err);
    return command_fail(invocation, OUTCOME_REFUSED, "%s: invalid card: %s. Ask your partner to send it again", path,
                        err_text(err));
}

static enum outcome add(const struct invocation *invocation) {
    const char *name = command_value(invocation, "as");
    struct card_file own, file = {0};
    if (!name) return command_usage(invocation, "--as NAME is missing: the name under which you will know this agency");
    enum outcome outcome = setup_own_card(invocation, &own);
    if (outcome == OUTCOME_SUCCESS) outcome = card_given(invocation, &file);
    if (outcome == OUTCOME_SUCCESS) outcome = pin(invocation, name, &file, &own.card);
    card_file_free(&file);
    card_file_free(&own);
    return outcome;
}

/* --- update --- */

/* The own agency's chain needs no pin: a sister's card tells the node of this directory. */
static enum outcome update_own(const struct invocation *invocation, const struct card_file *file, const struct card *own) {
    bool running = false;
    enum trust_change change = file->card.chain.size > own->chain.size ? TRUST_UPDATE : TRUST_SAME;
    enum outcome outcome = ownchain_give(invocation, file->card.chain, file->card.prekeys, &running);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    return added_print(invocation, own->agency.name, &file->card, change, running, NULL);
}

/* A card of an agency that is pinned already: what extends its chain is signed by keys whose fingerprint was compared once. */
static enum outcome update(const struct invocation *invocation) {
    struct card_file own, file = {0};
    char name[TRUST_NAME_BYTES_MAX + 1];
    enum outcome outcome = setup_own_card(invocation, &own);
    if (outcome == OUTCOME_SUCCESS) outcome = card_given(invocation, &file);
    if (outcome == OUTCOME_SUCCESS) {
        enum err err = trust_name_of(invocation->dir, file.card.agency.id, name);
        if (memcmp(file.card.agency.id, own.card.agency.id, AGENCY_ID_BYTES) == 0)
            outcome = update_own(invocation, &file, &own.card);
        else if (err == ERR_NOT_FOUND)
            outcome = command_fail(invocation, OUTCOME_NOT_FOUND,
                                   "this agency is not trusted: compare its fingerprint, then `comity trust add %s --as NAME`",
                                   invocation->arguments[1]);
        else if (err != OK)
            outcome = command_fail(invocation, OUTCOME_INTERNAL, "%s/trust: %s", invocation->dir, err_text(err));
        else
            outcome = pin(invocation, name, &file, &own.card);
    }
    card_file_free(&file);
    card_file_free(&own);
    return outcome;
}

/* --- card --- */

/* The running node's chain of a pinned agency. Owned by the caller, also after a failure. */
static enum outcome chain_heard(const struct invocation *invocation, const char *name, struct buf *chain) {
    const struct link_question question = {ASK(CARD, ask_name, asked_text(name)), .part = link_bytes, .context = chain};
    return client_once(invocation, &question, NULL, 0);
}

/* Records that the mesh brought since the agency was pinned are in the running node, not in DIR/trust. `before`: the pinned card, `out` the same with
   those records. Both are the caller's, also after a failure. */
static enum outcome card_heard(const struct invocation *invocation, const char *name, struct card_file *before,
                               struct card_file *out) {
    struct buf chain = {0};
    enum err err = trust_file_read(before, invocation->dir, name);
    if (err == ERR_NOT_FOUND) return command_fail(invocation, OUTCOME_NOT_FOUND, "%s is not trusted in %s", name, invocation->dir);
    enum outcome outcome = err == OK ? chain_heard(invocation, name, &chain) : OUTCOME_SUCCESS;
    if (err == OK && outcome == OUTCOME_SUCCESS)
        err = card_of_chain(&out->binary, bytes_of_buf(&chain), before->card.prekeys, bytes_of(NULL, 0));
    if (err == OK && outcome == OUTCOME_SUCCESS) err = card_read(&out->card, bytes_of_buf(&out->binary));
    buf_free(&chain);
    if (err == OK || outcome != OUTCOME_SUCCESS) return outcome;
    return command_fail(invocation, OUTCOME_INTERNAL, "%s/trust/%s.card: %s", invocation->dir, name, err_text(err));
}

/* For a partner that lost all its nodes. */
static enum outcome card_newest(const struct invocation *invocation) {
    struct card_file before = {0}, newest = {0};
    struct buf out = {0};
    enum outcome outcome = card_heard(invocation, invocation->arguments[1], &before, &newest);
    if (outcome == OUTCOME_SUCCESS && invocation->json) {
        struct json_out json = json_out_of(&out);
        json_out_object(&json);
        card_json(&json, &newest.card, clock_wall_ms());
        json_out_object_end(&json);
        buf_put_text(&out, "\n");
    } else if (outcome == OUTCOME_SUCCESS && card_armour(&out, bytes_of_buf(&newest.binary)) != OK) {
        outcome = command_fail(invocation, OUTCOME_INTERNAL, "%s", err_text(ERR_MEMORY));
    }
    if (outcome == OUTCOME_SUCCESS) command_print_buf(&out);
    card_file_free(&before), card_file_free(&newest);
    buf_free(&out);
    return outcome;
}

/* --- confirm --- */

static void confirmed_text(struct buf *out, const struct agency *before, const struct agency *agency) {
    char safe[AGENCY_ENDPOINT_BYTES_MAX * 4 + 1];
    for (size_t i = 0; i < agency->node_count; i++) {
        const struct agency_node *node = &agency->nodes[i];
        if (node->revoked || agency_node_find(before, node->id)) continue;
        log_escape(safe, sizeof safe, bytes_of_text(node->endpoint_count > 0 ? node->endpoints[0].text : "dials out only"));
        buf_put_format(out, "Confirmed: node %02x%02x%02x%02x, %s\n", node->id[0], node->id[1], node->id[2], node->id[3], safe);
    }
}

/* The card with all that the mesh brought takes the place of the pinned one. */
static enum outcome confirm(const struct invocation *invocation) {
    struct card_file own = {0}, before = {0}, newest = {0};
    struct buf out = {0};
    const char *name = invocation->arguments[1];
    enum outcome outcome = setup_own_card(invocation, &own);
    if (outcome == OUTCOME_SUCCESS) outcome = card_heard(invocation, name, &before, &newest);
    if (outcome == OUTCOME_SUCCESS && !invocation->json) confirmed_text(&out, &before.card.agency, &newest.card.agency);
    if (outcome == OUTCOME_SUCCESS) outcome = pin(invocation, name, &newest, &own.card);
    if (outcome == OUTCOME_SUCCESS) command_print_buf(&out);
    card_file_free(&own), card_file_free(&before), card_file_free(&newest);
    buf_free(&out);
    return outcome;
}

/* --- list --- */

struct listing {
    const char *dir;
    const char *only; /* the one name to show; null: all */
    struct buf out;
    struct json_out json;
    struct links_known links;
    struct buf peers;    /* the running node's answer to `comity peers`; empty: no node runs */
    bool as_json, brief; /* brief: one line for a partner, unless something is wrong with its pin */
    bool piped;
    uint64_t now_ms;
    size_t count, notes;
    size_t stale; /* cards that are shown as they were pinned */
};

struct standing_search {
    const char *name;
    bool suspended;        /* by its standing, or after the theft of a node */
    bool unlisted;         /* a roster pinned it, and none that is followed lists it */
    struct bytes standing; /* empty: not known */
};

static void standing_look(void *context, struct bytes node) {
    struct standing_search *search = context;
    if (!bytes_equal_text(document_string(node, "agency"), search->name)) return;
    search->suspended |= document_flag(node, "suspended");
    search->unlisted |= document_flag(node, "unlisted");
    search->standing = document_string(node, "standing");
}

static struct standing_search standing_of(const struct listing *listing, const char *name) {
    struct standing_search search = {.name = name};
    if (listing->peers.size > 0) document_each(bytes_of_buf(&listing->peers), "nodes", standing_look, &search);
    return search;
}

static void peers_ask(struct listing *listing) {
    struct link_end end;
    const struct link_question question = {
        .type = FRAME_ASK_PEERS, .timeout_ms = CARD_MS, .part = link_document, .context = &listing->peers};
    if (link_once(listing->dir, &question, &end) != OK || end.err != OK) buf_clear(&listing->peers);
}

static void list_json(struct listing *listing, const char *name, enum err error, const struct card *card, bool current) {
    struct json_out *json = &listing->json;
    json_out_object(json);
    json_out_keys(json, KEY("name", name), error == OK ? KEY_NIL("error") : KEY("error", err_text(error)));
    if (error == OK) card_json(json, card, listing->now_ms);
    json_out_keys(json, KEY("current", current));
    char why[LINKS_WHY_BYTES];
    enum links_state state = links_of(&listing->links, bytes_of_text(name), why);
    json_out_keys(json, state == LINKS_UNKNOWN ? KEY_NIL("linked") : KEY("linked", (bool)(state == LINKS_OPEN)),
                  state == LINKS_MISSING ? KEY("unlinked_reason", why) : KEY_NIL("unlinked_reason"));
    struct trust_origin origin;
    trust_origin_read(&origin, listing->dir, name);
    const struct standing_search found = standing_of(listing, name);
    json_out_keys(json, origin.introducers[0] ? KEY("introduced_by", origin.introducers) : KEY_NIL("introduced_by"),
                  KEY("accepted_by_policy", origin.by_policy),
                  listing->peers.size > 0 ? KEY("suspended", found.suspended) : KEY_NIL("suspended"),
                  found.standing.size > 0 ? KEY("standing", found.standing) : KEY_NIL("standing"));
    json_out_object_end(json);
}

/* Begins a note on the partner: a line of its own, or in a piped list a part of the last cell. */
static struct buf *note(struct listing *listing) {
    if (listing->piped)
        buf_put_text(&listing->out, listing->notes > 0 ? "; " : "\t");
    else
        buf_put_format(&listing->out, "\n%-20s ", "");
    listing->notes++;
    return &listing->out;
}

static void list_text(struct listing *listing, const char *name, enum err error, const struct card *card, bool current) {
    char fingerprint[AGENCY_FINGERPRINT_CHARS + 1], safe[AGENCY_ENDPOINT_BYTES_MAX * 4 + 1];
    struct buf *out = &listing->out;
    if (error != OK) {
        buf_put_format(out, listing->piped ? "%s\t-\t-\t" : "%-20s ", name);
        buf_put_format(out, "the trusted card cannot be used: %s\n", err_text(error));
        return;
    }
    const struct agency *agency = &card->agency;
    agency_fingerprint(fingerprint, agency->id);
    log_escape(safe, sizeof safe, bytes_of_text(agency->name));
    struct trust_origin origin;
    trust_origin_read(&origin, listing->dir, name);
    const char *by = trust_origin_by_roster(&origin) ? " (by a roster)" : origin.by_policy ? " (by the policy)" : "";
    buf_put_format(out, listing->piped ? "%s\t%s\t%s%s" : "%-20s %s  %s%s", name, fingerprint, safe, listing->brief ? by : "");
    listing->notes = 0;
    const struct standing_search found = standing_of(listing, name);
    if (bytes_equal_text(found.standing, "third-country")) buf_put_text(note(listing), "a third country");
    if (bytes_equal_text(found.standing, "suspended"))
        buf_put_text(note(listing), "SUSPENDED, and gets no new objects until `comity trust resume`");
    else if (found.unlisted)
        buf_put_text(note(listing), "SUSPENDED: no followed group lists it. `comity trust accept` keeps it as a partner");
    else if (found.suspended)
        buf_put_text(note(listing), "SUSPENDED after the theft of a node, and gets no new objects: `comity grant list`");
    for (size_t i = 0; i < agency->node_count; i++) {
        const struct agency_node *node = &agency->nodes[i];
        const char *problem = card_node_problem(card, node, listing->now_ms);
        if (listing->brief && (!problem || node->revoked)) continue;
        buf_put_format(note(listing), "node %02x%02x%02x%02x", node->id[0], node->id[1], node->id[2], node->id[3]);
        for (size_t j = 0; j < node->endpoint_count; j++) {
            log_escape(safe, sizeof safe, bytes_of_text(node->endpoints[j].text));
            buf_put_format(out, " %s", safe);
        }
        if (node->endpoint_count == 0) buf_put_text(out, " (dials out only)");
        if (problem) buf_put_format(out, ", %s: %s", current ? "not usable" : "by the trusted card", problem);
    }
    if (origin.introducers[0] && !listing->brief)
        buf_put_format(note(listing), "introduced by %s%s", origin.introducers,
                       origin.by_policy && !trust_origin_by_roster(&origin) ? ", accepted by the policy file" : "");
    char why[LINKS_WHY_BYTES];
    if (!listing->brief && links_of(&listing->links, bytes_of_text(name), why) == LINKS_MISSING)
        buf_put_format(note(listing), "no link%s%s", why[0] ? ": " : "", why);
    buf_put_text(out, listing->piped && listing->notes == 0 ? "\t-\n" : "\n");
}

static bool list_visit(void *context, const char *name, enum err error, const struct card_file *file) {
    struct listing *listing = context;
    if (listing->only && strcmp(name, listing->only) != 0) return true;
    if (listing->count++ == 0 && terminal_present())
        terminal_heading(&listing->out, "name                 fingerprint, the agency's own name, nodes\n");
    struct card_known known = {0};
    bool current = error == OK && card_known_ask(&known, listing->dir, name);
    const struct card *pinned = error == OK ? &file->card : NULL;
    listing->stale += pinned && !current;
    (listing->as_json ? list_json : list_text)(listing, name, error, current ? &known.card : pinned, current);
    card_known_free(&known);
    return true;
}

static enum outcome list(const struct invocation *invocation) {
    struct card_file own;
    struct listing listing = {
        .dir = invocation->dir, .only = command_shown(invocation), .as_json = invocation->json, .now_ms = clock_wall_ms()};
    enum outcome outcome = setup_own_card(invocation, &own);
    card_file_free(&own);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    links_ask(&listing.links, invocation, true);
    peers_ask(&listing);
    listing.brief =
        !listing.only && document_count(bytes_of_buf(&listing.peers), "nodes") > BRIEF_FROM && !command_has(invocation, "verbose");
    listing.piped = terminal_piped_list();
    listing.json = json_out_of(&listing.out);
    if (listing.as_json && !listing.only) json_out_array(&listing.json);
    enum err err = trust_files_each(invocation->dir, list_visit, &listing);
    if (err == OK && listing.only && listing.count == 0) {
        outcome = command_not_listed(invocation);
    } else if (listing.as_json) {
        if (!listing.only) json_out_array_end(&listing.json);
        json_out_line(&listing.json);
    } else if (err == OK && listing.count == 0) {
        buf_put_text(&listing.out, "No agency is trusted: comity trust add FILE --as NAME\n");
    } else if (listing.brief) {
        buf_put_text(&listing.out, "--verbose adds nodes, introducers and links; `comity status` names the partners in trouble.\n");
    } else if (listing.stale > 0) {
        buf_put_text(&listing.out, "These cards are shown as they were added. Newer certificates, revocations and suspensions "
                                   "show while the node runs.\n");
    }
    if (err == OK)
        command_print_buf(&listing.out);
    else
        outcome = command_fail(invocation, OUTCOME_INTERNAL, "%s/trust: %s", invocation->dir, err_text(err));
    links_free(&listing.links);
    buf_free(&listing.peers);
    buf_free(&listing.out);
    return outcome;
}

/* --- remove --- */

/* The groups that list a partner: unpinning it or suspending it changes no roster. */
struct having {
    const char *name;
    struct buf text, names; /* for people; a JSON array's values */
};

static void having_put(void *context, struct bytes row) {
    struct having *having = context;
    const struct bytes group = document_string(row, "name");
    struct json_out json = json_out_of(&having->names);
    json.comma = having->names.size > 0;
    json_out_string(&json, group);
    buf_put_format(&having->text,
                   "It is still in the group %.*s, whose other members go on sending to it. %s `comity group remove %.*s %s`.\n",
                   (int)group.size, (const char *)group.data, document_flag(row, "admin") ? "Remove it there:" : "Ask an admin for",
                   (int)group.size, (const char *)group.data, having->name);
}

static void having_ask(struct having *having, const char *dir) {
    struct link_question question = *QUESTION(GROUP, ask_named, asked_text("having"), asked_text(having->name));
    struct buf document = {0};
    struct link_end end;
    question.timeout_ms = CARD_MS;
    question.part = link_document;
    question.context = &document;
    if (link_once(dir, &question, &end) == OK && end.err == OK)
        document_each(bytes_of_buf(&document), "groups", having_put, having);
    buf_free(&document);
}

static enum outcome pin_remove(const struct invocation *invocation, const struct having *having) {
    bool running = false;
    struct buf out = {0};
    const char *name = having->name;
    enum err err = trust_file_remove(invocation->dir, name);
    if (err == ERR_NOT_FOUND) {
        trust_names(invocation->dir, &out);
        enum outcome missing = command_fail(invocation, OUTCOME_NOT_FOUND, "no agency is trusted as %s; trusted agencies: %.*s",
                                            name, (int)out.size, out.data ? (const char *)out.data : "");
        buf_free(&out);
        return missing;
    }
    if (err != OK)
        return command_fail(invocation, OUTCOME_INTERNAL, "removing %s/trust/%s.card: %s", invocation->dir, name, err_text(err));
    enum outcome outcome = client_trust_reload(invocation, name, &running);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    if (invocation->json) {
        struct json_out json = json_out_of(&out);
        json_out_object(&json);
        json_out_keys(&json, KEY("name", name), KEY("change", "removed"), KEY("running", running));
        json_out_key(&json, "groups");
        json_out_array(&json);
        if (having->names.size > 0) json_out_raw(&json, bytes_of_buf(&having->names));
        json_out_array_end(&json);
        json_out_object_end(&json);
        buf_put_text(&out, "\n");
    } else {
        buf_put_format(&out, "%s is no longer trusted%s. It keeps all that it could read before.\n", name,
                       running ? "; the running node closed its links" : "");
        buf_put(&out, bytes_of_buf(&having->text));
    }
    command_print_buf(&out);
    buf_free(&out);
    return OUTCOME_SUCCESS;
}

static enum outcome unpin(const struct invocation *invocation) {
    struct having having = {.name = invocation->arguments[1]};
    having_ask(&having, invocation->dir);
    const enum outcome outcome = pin_remove(invocation, &having);
    buf_free(&having.text);
    buf_free(&having.names);
    return outcome;
}

/* --- standing --- */

static enum err standing_words(struct buf *out, struct bytes document) {
    const struct bytes standing = document_string(document, "standing");
    buf_put(out, document_string(document, "name"));
    if (bytes_equal_text(standing, "suspended"))
        buf_put_format(out, " is suspended%s. It gets no new objects, hits or answers, but still recalls and revocations.\n",
                       document_flag(document, "third_country") ? ", and a third country" : "");
    else if (bytes_equal_text(standing, "third-country"))
        buf_put_text(out, " is a third country. It gets personal data only under an agreement, or with --exception.\n");
    else
        buf_put_text(out, " is a member.\n");
    return buf_result(out);
}

static enum err guest_standing_words(struct buf *out, struct bytes document) {
    if (!bytes_equal_text(document_string(document, "standing"), "suspended")) return standing_words(out, document);
    buf_put(out, document_string(document, "name"));
    buf_put_text(out,
                 " is suspended, and its key is refused. It keeps what it has, and gets no recall before `comity trust resume`.\n");
    return buf_result(out);
}

static enum outcome standing_set(const struct invocation *invocation) {
    struct having having = {.name = invocation->arguments[1]};
    const bool guest = guests_file_has(invocation->dir, having.name);
    const enum outcome outcome = dealing_print(invocation, FRAME_ASK_GUARD, guest ? guest_standing_words : standing_words);
    if (outcome == OUTCOME_SUCCESS && !invocation->json && strcmp(invocation->arguments[0], "suspend") == 0)
        having_ask(&having, invocation->dir);
    command_print_buf(&having.text);
    buf_free(&having.text);
    buf_free(&having.names);
    return outcome;
}

static enum outcome card_out(const struct invocation *invocation) { return out_printed_public(invocation, card_newest); }

static const struct command_form forms[] = {
    {"add", "FILE", "--as NAME [--fingerprint FP | --yes] [--with-history]", add},
    {"accept", "[NAME|FINGERPRINT...]", "[--as NAME] [--named]", trust_accept},
    {"update", "FILE", "", update, .means = "change"},
    {"confirm", "NAME", "", confirm},
    {"list", "", "", list},
    {"show", "NAME", "", list},
    {"card", "NAME", "[--out FILE]", card_out},
    {"suspend", "NAME", "", standing_set},
    {"resume", "NAME", "", standing_set},
    {"third-country", "NAME", "", standing_set},
    {"member", "NAME", "", standing_set},
    {"remove", "NAME", "", unpin},
    {"psk", "", "", trust_psk},
    {"psk", "NAME", "--create FILE|--file FILE|--remove", trust_psk},
    {0},
};

static const struct command_option options[] = {
    {"as", "NAME", "your name for the agency: letters, digits, '.', '_', '-'", "add, accept"},
    {"fingerprint", "FP", "the fingerprint that your partner read to you; it must match the card", "add"},
    {"yes", NULL, "trust without comparing fingerprints", "add"},
    {"yes", NULL, "trust without asking", "accept"},
    {"named", NULL, "all introduced agencies that wait only because the policy file mentions their name", "accept"},
    {"verbose", NULL, "all lines, also with many partners", "list"},
    {"create", "FILE", "create a pre-shared key for this partner, and write it to FILE", "psk"},
    {"file", "FILE", "the key that the partner created", "psk"},
    {"remove", NULL, "stop sealing with the key", "psk"},
    {"with-history", NULL, "also send the objects published for everybody earlier, as far as the agency may have them", "add"},
    {"out", "FILE", "write the card to FILE instead of standard output", "card"},
    {0},
};

static const struct example examples[] = {
    {"Trust a partner's card, with the fingerprint that the partner read to you",
     "trust add ministry.example.card --as ministry.example --fingerprint FINGERPRINT"},
    {"List the trusted agencies", "trust list"},
    {},
};

const struct command cmd_trust = {
    .name = "trust",
    .examples = examples,
    .forms = forms,
    .summary = "trust an agency by its card, update the card, list trusted agencies, or remove one",
    .details =
        "Adding a card is the only way into the trust list: a node connects only to trusted agencies, and accepts, stores and\n"
        "relays only their data. FILE may be - for standard input. A change takes effect in the running node at once;\n"
        "`remove` closes the links to the agency.\n"
        "`update` loads a newer card of a trusted agency or of this agency, for a revocation or a new node that the mesh cannot\n"
        "deliver.\n"
        "`accept` trusts agencies that partners have introduced (`comity introduce`); without a name it lists the candidates.\n"
        "`confirm` approves the nodes that a trusted agency has since added. Ask the agency first; `comity matter` names the\n"
        "nodes.\n"
        "`card` prints a trusted agency's newest card known to the running node, for a partner that has lost all its nodes.\n"
        "`suspend` stops new objects, hits and answers for a partner at all nodes of this agency, until `resume`; it still gets\n"
        "recalls and revocations. A `third-country` gets personal data only under an agreement or with --exception; `member`,\n"
        "which every partner is at first, lifts that.\n"
        "`psk` manages a pre-shared key that two agencies exchange on paper or a USB stick. Data sealed between their nodes then\n"
        "stays secret even from an attacker who breaks the mesh's own key exchange. Without arguments, `psk` lists the partners\n"
        "with such a key. With this agency's own name, it sets the secret that the agency's own nodes share (DIR/agency.secret).",
    .prints_json = true,
    .options = options,
};
