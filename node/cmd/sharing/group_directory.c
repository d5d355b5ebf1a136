/* Who is who in a group: the members' page of `comity group show`, and `comity group profile`. */
#include "node/cmd/sharing/group_community.h"

#include "node/cmd/cli/dealing.h"
#include "node/cmd/cli/human.h"
#include "node/cmd/cli/print.h"
#include "node/control/requests_sharing.h"

#include <string.h>
#include <strings.h>

/* --- the members --- */

/* If that fails, the roster is shown alone. */
void group_directory_fetch(const struct invocation *invocation, struct buf *document) {
    struct link_question question = *QUESTION(GROUP, ask_named, asked_text("directory"), asked_text(invocation->arguments[1]));
    struct client client = {.link.channel.fd = -1};
    struct link_end end = {0};
    SCOPED struct buf more = {0};
    question.part = link_document;
    question.context = &more;
    if (client_open(&client, invocation) == OUTCOME_SUCCESS && link_ask(&client.link, &question, &end) == OK)
        (void)!document_merge(document, bytes_of_buf(&more));
    client_close(&client);
}

static void heard_cell(struct buf *out, struct bytes row, struct bytes document) {
    (void)document;
    char span[HUMAN_BYTES];
    const uint64_t quiet_s = document_number(row, "quiet_s");
    if (document_string(row, "health").size == 0) return;
    human_span(span, (quiet_s - quiet_s % (quiet_s < 3600 ? 60 : 3600)) * 1000);
    if (document_string(row, "heard").size == 0)
        buf_put_text(out, "never");
    else if (quiet_s < 60)
        buf_put_text(out, "now");
    else
        buf_put_format(out, "%s ago", span);
}

static void note_add(struct buf *out, bool applies, const char *text) {
    if (applies) buf_put_format(out, "%s%s", out->size > 0 ? ", " : "", text);
}

static void note_cell(struct buf *out, struct bytes row, struct bytes document) {
    (void)document;
    const struct bytes pinned = document_string(row, "pinned"), state = document_string(row, "state");
    const bool member = bytes_equal_text(state, "member"), partner = document_string(row, "health").size > 0;
    if (!member) buf_put(out, document_string(row, "standing"));
    note_add(out, bytes_equal_text(pinned, "self"), "this agency");
    note_add(out, document_flag(row, "admin"), "admin");
    note_add(out, member && bytes_equal_text(pinned, "no"), "NOT TRUSTED");
    note_add(out, member && bytes_equal_text(pinned, "removed"), "REMOVED HERE");
    note_add(out, document_flag(row, "suspended"), "SUSPENDED");
    note_add(out, !member && partner && !document_flag(row, "suspended"), "still a partner");
    note_add(out, member && partner && document_string(row, "unreachable").size > 0, "NO USABLE KEY");
    note_add(out, member && !document_flag(row, "direct"), "never direct");
}

bool group_directory_words(struct buf *out, struct bytes document) {
    static const struct print_own cells[] = {{"last heard", heard_cell}, {"note", note_cell}, {0}};
    if (!document_flag(document, "community")) return false;
    print_table(out, document, "directory",
                "member: agency, country, duty address: email 36, phone 20, last heard, release 12, admits us: admits_us, note",
                cells);
    return true;
}

struct member_search {
    const char *name;
    struct bytes id;
    size_t found;
    bool pinned; /* a pin has the name */
};

static void member_compare(void *context, struct bytes row) {
    struct member_search *search = context;
    const struct bytes pinned = document_string(row, "pinned"), fingerprint = document_string(row, "fingerprint");
    const bool named = bytes_equal_text(document_string(row, "agency"), search->name);
    const bool exact = fingerprint.size == strlen(search->name) &&
                       strncasecmp(search->name, (const char *)fingerprint.data, fingerprint.size) == 0;
    const bool member = !bytes_equal_text(document_string(row, "state"), "removed");
    search->pinned |= named && member && !bytes_equal_text(pinned, "no") && !bytes_equal_text(pinned, "removed");
    /* The name in a card that nobody accepted is the stranger's own choice. */
    if (!exact && !(named && member && bytes_equal_text(pinned, "removed"))) return;
    search->id = document_string(row, "id");
    search->found++;
}

void group_directory_member(struct document_rows *out, struct bytes document, const char *name) {
    struct member_search search = {.name = name};
    document_each(document, "directory", member_compare, &search);
    pack_write_str(&out->values, search.found == 1 && !search.pinned ? search.id : bytes_of_text(name));
    out->count++;
}

/* --- a profile --- */

static enum err profile_words(struct buf *out, struct bytes document) {
    print_facts(
        out, document,
        "member: agency, group, name, country, duty address: email, phone, networks, AS numbers: asns, domains, release, signed");
    if (document_string(document, "signed").size == 0) buf_put_text(out, "It has no profile for this group.\n");
    return buf_result(out);
}

enum outcome group_profile(const struct invocation *invocation) {
    const char *group = invocation->arguments[1], *member = invocation->argument_count > 2 ? invocation->arguments[2] : "";
    const struct ask_group_profile ask = {.name = bytes_of_text(group),
                                          .anew = command_has(invocation, "remove"),
                                          .team = dealing_value(invocation, "name"),
                                          .country = dealing_value(invocation, "country"),
                                          .email = dealing_value(invocation, "email"),
                                          .phone = dealing_value(invocation, "phone"),
                                          .release = dealing_value(invocation, "release"),
                                          .networks = dealing_value(invocation, "networks"),
                                          .asns = dealing_value(invocation, "asns"),
                                          .domains = dealing_value(invocation, "domains"),
                                          .own_source = dealing_value(invocation, "own-source")};
    if (invocation->given_count == 0)
        return client_print(invocation, QUESTION(GROUP, ask_noted, asked_text("profile-show"), ask.name, asked_text(member)),
                            profile_words);
    if (member[0]) return command_usage(invocation, "an agency signs only its own profile: omit %s", member);
    return client_print(invocation, QUESTION_OF(GROUP, ask_group_profile, &ask), profile_words);
}
