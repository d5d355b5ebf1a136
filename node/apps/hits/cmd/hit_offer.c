#include "node/apps/hits/cmd/hit_offer.h"

#include "node/cmd/cli/dealing.h"
#include "node/cmd/cli/print.h"
#include "node/apps/hits/requests.h"

#include <string.h>

bool hit_to_group(const struct invocation *invocation) {
    const char *to = command_value(invocation, "to");
    return to && strncmp(to, "group:", strlen("group:")) == 0;
}

static void gap_put(void *out, struct bytes row) {
    static const char *const words[][2] = {
        {"label", "with a stricter label"},
        {"internal", "of your own internal events (--internal offers them)"},
        {"other-creator", "of other creators, under TLP:AMBER or stricter (the policy's own_identities names yours)"},
        {"marked", "with markings, such as PAP or a purpose"},
        {"personal", "with personal data"},
        {"role", "about victims, recipients, internal references or credentials"},
        {"revoked", "revoked"},
        {"own-host", "about your own or your constituents' hosts"},
        {"allowlisted", "on a never-block list"},
        {"unknown-victim", "of incidents whose organisation is not in the table of constituents"},
        {"restricted", "whose value you may not publish to this group"},
    };
    for (size_t i = 0; i < countof(words); i++)
        if (bytes_equal_text(document_string(row, "reason"), words[i][0]))
            print_line(out, "left out", "%llu %s", (unsigned long long)document_number(row, "objects"), words[i][1]);
}

static void refused_put(void *out, struct bytes row) {
    const struct bytes agency = document_string(row, "agency"), why = document_string(row, "why");
    print_line(out, "not for", "%.*s: %.*s", (int)agency.size, (const char *)agency.data, (int)why.size, (const char *)why.data);
}

static void counts_put(struct buf *out, struct bytes document) {
    const struct bytes tlp = document_string(document, "tlp"), group = document_string(document, "group");
    const unsigned long long values = document_number(document, "values"), members = document_number(document, "members");
    print_line(out, document_flag(document, "offered") ? "offered" : "would offer",
               "%llu value%s up to %.*s, to %llu member%s of %.*s", values, values == 1 ? "" : "s", (int)tlp.size,
               (const char *)tlp.data, members, members == 1 ? "" : "s", (int)group.size, (const char *)group.data);
    document_each(document, "left_out", gap_put, out);
    document_each(document, "refused", refused_put, out);
}

static enum err alarm_words(struct buf *out, struct bytes document) {
    counts_put(out, document);
    buf_put_format(
        out,
        "\nThe list follows your open incidents, and you learn when another member's list has one of its values. The price:\n"
        "  * All members learn that you take part. Those that do too see about how many values you list, and when that changes.\n"
        "  * One that has a value, or guesses it, learns that you have an incident with it. It learns no victim, and no other "
        "value.\n"
        "  * It can hide its own incidents, and you do not learn what it asks.\n"
        "Each may ask about %llu domains, URLs and hashes each, and %llu addresses, a day.\n",
        (unsigned long long)document_number(document, "budget"), (unsigned long long)document_number(document, "address_budget"));
    return buf_result(out);
}

static enum err offer_words(struct buf *out, struct bytes document) {
    counts_put(out, document);
    buf_put_format(
        out,
        "\nA member learns whether you hold a value that it names, and about how many you offer. You do not learn what it\n"
        "asks. Each may ask about %llu domains, URLs and hashes each, and %llu addresses, a day. That stops it from copying\n"
        "your list. It does not stop an insider from testing one value, and members can pool their budgets.\n",
        (unsigned long long)document_number(document, "budget"), (unsigned long long)document_number(document, "address_budget"));
    return buf_result(out);
}

enum outcome hit_offer_run(const struct invocation *invocation) {
    struct ask_offer ask = {.verb = asked_text(command_has(invocation, "dry-run") ? "count" : "offer"),
                            .group = dealing_value(invocation, "to"),
                            .filter = dealing_value(invocation, "filter"),
                            .internal = command_has(invocation, "internal")};
    SCOPED struct buf cases = {0};
    if (!hit_to_group(invocation)) return command_usage(invocation, "give --to group:NAME, or a CASE and --to its partners");
    if (ask.filter.size > OFFER_FILTER_BYTES_MAX)
        return command_usage(invocation, "--filter takes at most %d bytes", OFFER_FILTER_BYTES_MAX);
    enum outcome outcome = dealing_label(invocation, "tlp-max", &ask.label_max);
    if (outcome == OUTCOME_SUCCESS && command_has(invocation, "incidents")) {
        if (ask.filter.size > 0 || ask.internal || command_has(invocation, "cases"))
            return command_usage(invocation,
                                 "--filter, --internal and --cases are for the archive, which is offered without --incidents");
        const struct bytes verb = asked_text(command_has(invocation, "dry-run") ? "alarm-count" : "alarm");
        return client_print(invocation, QUESTION(HIT, ask_alarm, verb, ask.group, ask.label_max), alarm_words);
    }
    if (outcome == OUTCOME_SUCCESS) outcome = dealing_names(invocation, "cases", command_value(invocation, "cases"), &cases);
    if (outcome == OUTCOME_SUCCESS) {
        ask.cases = dealing_list(&cases);
        outcome = client_print(invocation, QUESTION_OF(HIT, ask_offer, &ask), offer_words);
    }
    return outcome;
}

static enum err withdrawn_words(struct buf *out, struct bytes document) {
    print_facts(out, document, "withdrawn from: group");
    return buf_result(out);
}

enum outcome hit_withdraw_run(const struct invocation *invocation) {
    if (!hit_to_group(invocation)) return command_usage(invocation, "give --to group:NAME, or a CASE");
    return client_print(invocation,
                        QUESTION(HIT, ask_named, asked_text(command_has(invocation, "incidents") ? "alarm-end" : "withdraw"),
                                 dealing_value(invocation, "to")),
                        withdrawn_words);
}
