/* comity group: groups of agencies and joint operations: made, changed, shown and closed. PROTOCOL.md 5.7 */
#include "node/cmd/cli/client_objects.h"
#include "node/cmd/cli/cmd.h"
#include "node/cmd/cli/consent.h"
#include "node/cmd/cli/dealing.h"
#include "node/cmd/cli/terminal.h"
#include "node/cmd/publish/audience.h"
#include "node/cmd/sharing/group_conflict.h"
#include "node/cmd/sharing/group_task.h"
#include "node/cmd/cli/print.h"
#include "node/control/requests_objects.h"
#include "node/control/requests_sharing.h"
#include "node/base/clock.h"
#include "node/formats/json/document_open.h"
#include "node/formats/text/when.h"
#include "node/cmd/sharing/group_community.h"
#include "node/cmd/cli/grammar.h"
#include "node/cmd/cli/out_option.h"
#include "node/cmd/cli/hint.h"

#include <stdlib.h>
#include <string.h>

/* --- for people --- */

static void ceiling_cell(struct buf *out, struct bytes row, struct bytes) {
    const struct bytes ceiling = document_string(row, "tlp_max");
    buf_put(out, terminal_present() && bytes_equal_text(ceiling, tlp_name(TLP_RED)) ? bytes_of_text("no limit") : ceiling);
}

static struct bytes own_standing(struct bytes group) {
    const struct bytes standing = document_string(group, "standing");
    return terminal_present() && standing.size > 0 && document_flag(group, "invited") ? bytes_of_text("invited") : standing;
}

static void own_cell(struct buf *out, struct bytes row, struct bytes) { buf_put(out, own_standing(row)); }

static enum err list_words(struct buf *out, struct bytes document) {
    return print_list(out, document, "groups", "name, state, labels up to: tlp_max, this agency is: standing, id 8",
                      (const struct print_own[]){{"labels up to", ceiling_cell}, {"this agency is", own_cell}, {}},
                      "There is no group. `comity group create NAME` creates one.\n");
}

static void founder_find(void *document, struct bytes row) {
    struct bytes *group = document;
    if (bytes_equal(document_string(row, "id"), document_string(*group, "own_id")) &&
        !bytes_equal(document_string(row, "agency"), document_string(*group, "originator")))
        *group = bytes_of(NULL, 0);
}

/* An agency is on the roster before it has agreed. It knows that itself, and the group's founder is told. */
static void standing_cell(struct buf *out, struct bytes row, struct bytes document) {
    const struct bytes standing = document_string(row, "standing");
    struct bytes founded = document; /* empty: by another agency */
    bool invited = terminal_present() && bytes_equal_text(standing, "member") && document_string(row, "agreed").size == 0 &&
                   !bytes_equal(document_string(row, "agency"), document_string(document, "originator"));
    if (invited && !bytes_equal(document_string(row, "id"), document_string(document, "own_id")))
        document_each(document, "members", founder_find, &founded);
    buf_put(out, invited && founded.size > 0 ? bytes_of_text("invited") : standing);
}

/* The node names a member that it does not trust by its id. */
static bool is_stranger(struct bytes row) { return bytes_equal(document_string(row, "agency"), document_string(row, "id")); }

static void agency_cell(struct buf *out, struct bytes row, struct bytes) {
    const struct bytes agency = document_string(row, "agency");
    if (terminal_present() && is_stranger(row))
        buf_put_format(out, "unknown (%.8s)", (const char *)agency.data);
    else
        buf_put(out, agency);
}

struct next_steps {
    struct bytes group;
    bool invited, others_invited;
    size_t strangers;
};

static void member_look(void *context, struct bytes row) {
    struct next_steps *steps = context;
    SCOPED struct buf standing = {};
    standing_cell(&standing, row, steps->group);
    const bool own = bytes_equal(document_string(row, "id"), document_string(steps->group, "own_id"));
    *(own ? &steps->invited : &steps->others_invited) |= bytes_equal_text(bytes_of_buf(&standing), "invited");
    steps->strangers += is_stranger(row) && bytes_equal_text(document_string(row, "standing"), "member");
}

static void steps_put(struct buf *out, struct bytes group) {
    const struct bytes name = document_string(group, "name");
    struct next_steps steps = {.group = group};
    if (terminal_present()) document_each(group, "members", member_look, &steps);
    if (steps.strangers > 0 && !document_flag(group, "community"))
        buf_put_text(
            out,
            "\nThis agency exchanges nothing with a member that it does not trust. Ask an admin who it is, then: comity invite\n");
    if (!bytes_equal_text(document_string(group, "state"), "running")) return;
    if (steps.others_invited && !document_flag(group, "community"))
        buf_put_text(out, "\nAn invited agency gets the group's objects already.\n");
    if (!steps.invited) return;
    buf_put_text(out, "\nThis agency is invited, and gets the group's objects already.\nTo agree: comity group join ");
    hint_word(out, name);
    buf_put_text(out, "\nTo decline: comity group leave ");
    hint_word(out, name);
    buf_put_u8(out, '\n');
}

static enum err group_words(struct buf *out, struct bytes document) {
    uint64_t threshold = document_number(document, "threshold"), contradicted = document_number(document, "contradicted");
    const struct bytes ceiling = document_string(document, "tlp_max");
    print_facts(out, document,
                terminal_present() ? "group: name, state, purpose, agreement, case"
                                   : "group: name, id, state, purpose, agreement, case, labels: tlp_max");
    if (terminal_present() && bytes_equal_text(ceiling, tlp_name(TLP_RED)))
        print_line(out, "labels", "no limit");
    else if (terminal_present())
        print_line(out, "labels", "up to %.*s", (int)ceiling.size, (const char *)ceiling.data);
    print_facts(out, document, "starts, ends, admins");
    if (threshold > 1) print_line(out, "changes", "need the signatures of %llu admins", (unsigned long long)threshold);
    if (contradicted > 0)
        print_line(out, "BEWARE",
                   "admins contradicted each other in version %llu: the one listed first wins, but the removals of both apply",
                   (unsigned long long)contradicted);
    if (bytes_equal_text(document_string(document, "history"), "all"))
        print_line(out, "newcomers", "also get the group's earlier objects");
    if (document_flag(document, "hidden")) print_line(out, "members", "are known to the admins only");
    print_text(out, "this agency", own_standing(document));
    if (document_flag(document, "community")) print_fact(out, "fingerprint", document, "fingerprint");
    print_fact(out, "followed", document, "followed_up_to");
    if (document_flag(document, "community") && !document_flag(document, "listed"))
        print_line(out, "WAITING", "for a roster that lists this agency. Have the admins added its card? See `comity peers`");
    if (document_count(document, "changes_waiting") > 0) buf_put_u8(out, '\n');
    print_table(out, document, "changes_waiting",
                "waits for signatures: change, proposed by: by, signed, of: needed, sign it by: command", NULL);
    if (document_count(document, "members") > 0) buf_put_u8(out, '\n');
    if (!group_directory_words(out, document))
        print_table(
            out, document, "members",
            "agency, is: standing, since (UTC): since 16, agreed (UTC): agreed 16, removed (UTC): removed 16, cannot be reached: "
            "unreachable",
            (const struct print_own[]){{"agency", agency_cell}, {"is", standing_cell}, {0}});
    steps_put(out, document);
    return buf_result(out);
}

/* --- asking --- */

static enum outcome time_option(const struct invocation *invocation, const char *name, bool until, uint64_t *out) {
    const char *text = command_value(invocation, name);
    *out = 0;
    if (!text || when_or_day_parse(out, bytes_of_text(text), clock_wall_ms(), until)) return OUTCOME_SUCCESS;
    return command_usage(invocation, "--%s %s: invalid time: write it in UTC, such as 2026-01-31 or 2026-01-31T12:00:00Z", name,
                         text);
}

static enum outcome threshold_option(const struct invocation *invocation, uint8_t *out) {
    const char *text = command_value(invocation, "threshold");
    if (text && (strlen(text) != 1 || *text < '1' || *text > '0' + LIMIT_GROUP_ADMINS))
        return command_usage(invocation, "--threshold %s: a number from 1 to %d", text, LIMIT_GROUP_ADMINS);
    if (text) *out = (uint8_t)(*text - '0');
    return OUTCOME_SUCCESS;
}

static enum outcome create_run(const struct invocation *invocation) {
    const char *history = command_value(invocation, "history");
    const char *name = invocation->arguments[1];
    struct ask_group_create ask = {.name = bytes_of_text(name),
                                   .purpose = dealing_value(invocation, "purpose"),
                                   .ceiling = TLP_RED,
                                   .hidden = command_has(invocation, "hidden"),
                                   .history = history && strcmp(history, "all") == 0 ? ROSTER_HISTORY_ALL : ROSTER_HISTORY_NONE,
                                   .threshold = 1,
                                   .own_source = dealing_value(invocation, "own-source")};
    struct buf admins = {0};
    if (!roster_name_valid(bytes_of_text(name)))
        return command_usage(invocation,
                             "%s: a group's name has 1 to 64 letters, digits, '.', '_' and '-', and starts with a letter or digit",
                             name);
    if (history && strcmp(history, "none") != 0 && strcmp(history, "all") != 0)
        return command_usage(invocation, "--history %s: give none or all", history);
    if (ask.purpose.size > LIMIT_GROUP_TEXT_BYTES)
        return command_usage(invocation, "--purpose: longer than %d bytes", LIMIT_GROUP_TEXT_BYTES);
    enum outcome outcome = threshold_option(invocation, &ask.threshold);
    if (outcome == OUTCOME_SUCCESS) outcome = dealing_label(invocation, "tlp-max", &ask.ceiling);
    if (outcome == OUTCOME_SUCCESS) outcome = time_option(invocation, "starts", false, &ask.starts_ms);
    if (outcome == OUTCOME_SUCCESS) outcome = time_option(invocation, "until", true, &ask.ends_ms);
    if (outcome == OUTCOME_SUCCESS &&
        dealing_names(invocation, "admins", command_value(invocation, "admins"), &admins) != OUTCOME_SUCCESS)
        outcome = OUTCOME_USAGE;
    ask.admins = dealing_list(&admins);
    if (outcome == OUTCOME_SUCCESS && ask.admins.count > LIMIT_GROUP_ADMINS)
        outcome = command_usage(invocation, "--admins: at most %d of them", LIMIT_GROUP_ADMINS);
    if (outcome == OUTCOME_SUCCESS) outcome = client_print(invocation, QUESTION_OF(GROUP, ask_group_create, &ask), group_words);
    buf_free(&admins);
    return outcome;
}

/* Lists each object that closing the group would delete on this node. */
static void case_warn(void *invocation, struct bytes row) {
    const struct bytes name = document_string(row, "name");
    command_fail(*(const struct invocation **)invocation, OUTCOME_SUCCESS,
                 "the case %.*s loses the group's tasks and results: `comity case export '%.*s' FILE.zip` saves them first",
                 (int)name.size, (const char *)name.data, (int)name.size, (const char *)name.data);
}

static enum outcome close_foresee(const struct invocation *invocation) {
    struct buf document = {0}, filter = {0};
    const char *name = invocation->arguments[1];
    uint64_t count = 0;
    enum outcome outcome =
        client_fetch(invocation, QUESTION(GROUP, ask_named, bytes_of_text("show"), bytes_of_text(name)), &document);
    buf_put_format(&filter, "group = %s", name);
    const struct ask_feed ask = {.exit = POLICY_LOCAL, .filter = bytes_of_buf(&filter), .subscription = bytes_of_text("")};
    if (outcome == OUTCOME_SUCCESS && filter.failed)
        outcome = command_fail(invocation, OUTCOME_INTERNAL, "%s", err_text(ERR_MEMORY));
    if (outcome == OUTCOME_SUCCESS)
        outcome = client_objects(invocation, QUESTION_OF(FEED, ask_feed, &ask), answer_line_marked, &count, 1);
    if (outcome == OUTCOME_SUCCESS)
        command_fail(invocation, outcome,
                     "%s`comity group close %s` deletes %llu object%s here, and the group's objects at all members and former "
                     "members",
                     command_has(invocation, "dry-run") ? "nothing was changed. " : "", name, (unsigned long long)count,
                     count == 1 ? "" : "s");
    buf_clear(&filter);
    const struct ask_named having = {bytes_of_text("having"), document_string(bytes_of_buf(&document), "id")};
    if (outcome == OUTCOME_SUCCESS) outcome = client_fetch(invocation, QUESTION_OF(CASE, ask_named, &having), &filter);
    if (outcome == OUTCOME_SUCCESS) document_each(bytes_of_buf(&filter), "cases", case_warn, &invocation);
    buf_free(&document), buf_free(&filter);
    return outcome;
}

static enum outcome link_run(const struct invocation *invocation) {
    const struct ask_group_link ask = {bytes_of_text(invocation->arguments[1]), dealing_value(invocation, "agreement"),
                                       dealing_value(invocation, "case")};
    if (!ask.agreement.data && !ask.case_ref.data) return command_usage(invocation, "give --agreement ID, --case TEXT, or both");
    return client_print(invocation, QUESTION_OF(GROUP, ask_group_link, &ask), group_words);
}

static enum outcome options_own(const struct invocation *invocation) {
    const char *verb = invocation->arguments[0];
    for (const struct command_option *option = NULL; (option = grammar_option_next(invocation->command, option)) != NULL;)
        if (command_has(invocation, option->name) && !grammar_option_of(option, verb))
            return command_usage(invocation, "--%s applies to %s", option->name, option->verbs);
    return OUTCOME_SUCCESS;
}

static enum outcome plain_run(const struct invocation *invocation) {
    enum outcome outcome = options_own(invocation);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    return dealing_print(invocation, FRAME_ASK_GROUP, invocation->argument_count > 1 ? group_words : list_words);
}

/* Asks, and prints the group with its directory. */
static enum outcome page_print(const struct invocation *invocation, const struct link_question *question) {
    struct buf document = {0};
    enum outcome outcome = client_fetch(invocation, question, &document);
    if (outcome == OUTCOME_SUCCESS) group_directory_fetch(invocation, &document);
    if (outcome == OUTCOME_SUCCESS) outcome = client_document_print(invocation, bytes_of_buf(&document), group_words);
    buf_free(&document);
    return outcome;
}

static enum outcome show_run(const struct invocation *invocation) {
    const enum outcome outcome = options_own(invocation);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    return page_print(invocation, QUESTION(GROUP, ask_named, asked_text("show"), asked_text(invocation->arguments[1])));
}

static enum outcome change_run(const struct invocation *invocation) {
    enum outcome outcome = options_own(invocation);
    if (outcome == OUTCOME_SUCCESS) outcome = group_conflict(invocation);
    return outcome == OUTCOME_SUCCESS ? plain_run(invocation) : outcome;
}

/* Of "add" and "remove". */
static enum outcome members_run(const struct invocation *invocation) {
    const bool by_cards = command_has(invocation, "cards");
    struct document_rows agencies = {0};
    struct buf directory = {0};
    enum outcome outcome = options_own(invocation);
    const bool stray = !by_cards && command_has(invocation, "fingerprints");
    if (outcome == OUTCOME_SUCCESS && (by_cards == (invocation->argument_count > 2) || stray))
        outcome = command_usage(invocation, "give the agencies' names, or else --cards FOLDER --fingerprints FILE");
    if (outcome == OUTCOME_SUCCESS) outcome = group_conflict(invocation);
    if (outcome == OUTCOME_SUCCESS && by_cards) outcome = group_cards_pin(invocation, &agencies);
    document_close(&directory, document_open(&directory));
    if (outcome == OUTCOME_SUCCESS && !by_cards) group_directory_fetch(invocation, &directory);
    for (size_t i = 2; i < invocation->argument_count; i++)
        group_directory_member(&agencies, bytes_of_buf(&directory), invocation->arguments[i]);
    const struct ask_group_members ask = {bytes_of_text(invocation->arguments[0]),
                                          bytes_of_text(invocation->arguments[1]),
                                          {.count = agencies.count, .values = bytes_of_buf(&agencies.values)}};
    if (outcome == OUTCOME_SUCCESS && agencies.values.failed)
        outcome = command_fail(invocation, OUTCOME_INTERNAL, "%s", err_text(ERR_MEMORY));
    if (outcome == OUTCOME_SUCCESS && agencies.count == 0) {
        command_fail(invocation, outcome, "note: no card here is new to the group; nothing was changed");
        outcome = show_run(invocation);
    } else if (outcome == OUTCOME_SUCCESS) {
        outcome = page_print(invocation, QUESTION_OF(GROUP, ask_group_members, &ask));
    }
    buf_free(&agencies.values);
    buf_free(&directory);
    return outcome;
}

static enum outcome admins_warn(const struct invocation *invocation, struct ask_group_admins ask) {
    struct buf document = {0};
    ask.foresee = true;
    enum outcome outcome = client_fetch(invocation, QUESTION_OF(GROUP, ask_group_admins, &ask), &document);
    if (outcome == OUTCOME_SUCCESS && document_flag(bytes_of_buf(&document), "all_must_sign"))
        command_fail(invocation, outcome,
                     "note: every admin will have to sign each change. If one loses its keys, none can be made");
    if (outcome == OUTCOME_SUCCESS && document_flag(bytes_of_buf(&document), "shuts_out_older")) {
        command_fail(invocation, outcome,
                     "after this change, a node of a release before 0.6.0 can no longer join the group. Today's members stay, "
                     "whatever they run. Newcomers need a new file from `comity group invite`");
        outcome = group_change_confirm(invocation);
    }
    buf_free(&document);
    return outcome;
}

static enum outcome admins_run(const struct invocation *invocation) {
    struct ask_group_admins ask = {.name = bytes_of_text(invocation->arguments[1])};
    struct buf admins = {0};
    enum outcome outcome = options_own(invocation);
    if (outcome == OUTCOME_SUCCESS) outcome = threshold_option(invocation, &ask.threshold);
    if (outcome == OUTCOME_SUCCESS && invocation->argument_count == 2 && ask.threshold == 0) return show_run(invocation);
    for (size_t i = 2; i < invocation->argument_count; i++) pack_write_str(&admins, bytes_of_text(invocation->arguments[i]));
    ask.admins = (struct schema_list){(uint32_t)invocation->argument_count - 2, bytes_of_buf(&admins)};
    if (outcome == OUTCOME_SUCCESS && admins.failed)
        outcome = command_fail(invocation, OUTCOME_INTERNAL, "%s", err_text(ERR_MEMORY));
    if (outcome == OUTCOME_SUCCESS) outcome = group_conflict(invocation);
    if (outcome == OUTCOME_SUCCESS) outcome = admins_warn(invocation, ask);
    if (outcome == OUTCOME_SUCCESS) outcome = page_print(invocation, QUESTION_OF(GROUP, ask_group_admins, &ask));
    buf_free(&admins);
    return outcome;
}

static enum outcome community_run(const struct invocation *invocation) {
    const char *verb = invocation->arguments[0];
    const enum outcome outcome = options_own(invocation);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    if (strcmp(verb, "follow") == 0) return group_follow(invocation);
    if (strcmp(verb, "unfollow") == 0) return group_unfollow(invocation);
    if (strcmp(verb, "invite") == 0) return group_invite(invocation);
    if (strcmp(verb, "profile") == 0) return group_profile(invocation);
    const char *name = invocation->arguments[1];
    const bool by_file = invocation->given_count > 0 || strchr(name, '/') || strcmp(name, "-") == 0;
    return by_file ? group_join_by_file(invocation) : plain_run(invocation);
}

static enum outcome choose_run(const struct invocation *invocation) {
    const struct ask_noted ask = {asked_text("choose"), asked_text(invocation->arguments[1]), asked_text(invocation->arguments[2])};
    const enum outcome outcome = options_own(invocation);
    return outcome == OUTCOME_SUCCESS ? page_print(invocation, QUESTION_OF(GROUP, ask_noted, &ask)) : outcome;
}

static enum outcome close_run(const struct invocation *invocation) {
    if (command_has(invocation, "dry-run")) return close_foresee(invocation);
    enum outcome outcome = consent_wanted(invocation) ? close_foresee(invocation) : OUTCOME_SUCCESS;
    if (outcome == OUTCOME_SUCCESS) outcome = consent_ask(invocation, bytes_of(NULL, 0), "Close the group for good?");
    return outcome == OUTCOME_SUCCESS ? change_run(invocation) : outcome;
}

static enum outcome invite_out(const struct invocation *invocation) { return out_printed_public(invocation, community_run); }

static const struct command_form forms[] = {
    {"create", "NAME", "[--tlp-max LABEL] [--hidden] [--starts TIME] [--until TIME] [--purpose P] [--history none|all]",
     create_run},
    {"add", "NAME AGENCY...", "", members_run},
    {"remove", "NAME AGENCY...", "", members_run, .marks = FORM_WEIGHTY},
    {"admins", "NAME [AGENCY...]", "[--threshold M]", admins_run, .marks = FORM_WEIGHTY},
    {"join", "NAME", "", community_run},
    {"leave", "NAME", "", plain_run},
    {"link", "NAME", "[--agreement ID] [--case TEXT]", link_run},
    {"add", "NAME", "--cards FOLDER --fingerprints FILE", members_run},
    {"invite", "NAME", "[--out FILE]", invite_out},
    {"join", "FILE", "--fingerprint FP --tlp-max LABEL", community_run},
    {"follow", "NAME", "[--tlp-max LABEL]", community_run},
    {"unfollow", "NAME", "", community_run},
    {"profile", "NAME [AGENCY]", "[--country CODE] [--email ADDRESS]", community_run},
    {"task", "NAME", "--text TEXT [--for AGENCY] [--deadline TIME] [--at TIME]", group_task},
    {"done", "NAME TASK-ID", "", group_done},
    {"plan", "NAME", "", group_plan},
    {"show", "NAME", "", show_run},
    {"confirm", "NAME", "", plain_run},
    {"choose", "NAME known|fork", "", choose_run, .marks = FORM_WEIGHTY},
    {"close", "NAME", "[--dry-run]", close_run, .marks = FORM_WEIGHTY, .means = "delete"},
    {"list", "", "", plain_run},
    {0},
};

static const struct command_option options[] = {
    {"tlp-max", "LABEL", "objects above this TLP label do not go to the group, TLP:RED by default", "create"},
    {"tlp-max", "LABEL", "the highest TLP label for the agencies that are trusted through the roster", "follow, join"},
    {"hidden", NULL, "only the admins know the members; members contribute through the admins", "create"},
    {"starts", "TIME", "nothing goes to the group before this time: 2026-01-31T12:00:00Z; now by default", "create"},
    {"until", "TIME", "the group ends at this time, and its objects are recalled", "create"},
    {"purpose", "TEXT", "the group's purpose", "create"},
    {"purpose", "TEXT", "the purpose, by default the one that the members' agreement names", "task, done"},
    {"history", "none|all", "whether new members receive the group's earlier objects; none by default", "create"},
    {"admins", "NAME[,NAME...]", "admins besides this agency; their order resolves conflicts between them", "create"},
    {"threshold", "M", "the number of admins that must sign a change; 1 by default", "create"},
    {"threshold", "M", "the number of admins that must sign from then on; unchanged by default", "admins"},
    {"cards", "FOLDER", "trust and add the agencies whose files NAME.card are in this folder", "add"},
    {"fingerprints", "FILE", "the fingerprints that these agencies told you, one in a line", "add"},
    {"fingerprint", "FP", "the fingerprint of the group's file, as an admin told it to you", "join"},
    {"name", "TEXT", "the team's full name", "profile"},
    {"country", "CODE", "its country, such as AT", "profile"},
    {"email", "ADDRESS", "the duty address", "profile"},
    {"phone", "NUMBER", "the duty telephone, such as '+43 1 5550100'", "profile"},
    {"networks", "LIST", "the constituency's networks: 192.0.2.0/24,2001:db8::/32", "profile"},
    {"asns", "LIST", "its AS numbers: AS64496,AS64497", "profile"},
    {"domains", "LIST", "its domains, each with all below it: gov.example,at", "profile"},
    {"release", "yes|no", "whether the members see which release this agency runs; no by default", "profile"},
    {"remove", NULL, "withdraw the profile; an empty value withdraws one field", "profile"},
    {"agreement", "ID", "the agreement that the group belongs to", "link"},
    {"case", "TEXT", "the group's case; objects sent to the group get it unless they name another", "link"},
    {"text", "TEXT", "the work to do", "task"},
    {"text", "TEXT", "the result", "done"},
    {"about", "OBJECT-ID|VALUE", "the person concerned, best by the id of a record; checks of that person then show the task",
     "task"},
    {"for", "AGENCY", "the agency that does the task; all members by default", "task"},
    {"deadline", "TIME", "the deadline: 2026-12-31, 2026-12-31T12:00:00Z, or 3d from now", "task"},
    {"at", "TIME", "the common time of action, for all members", "task"},
    {"tlp", "LABEL", "the TLP label; by default TLP:AMBER, or the highest that the group allows", "task, done"},
    OWN_SOURCE_OPTION("create, profile, task, done"),
    {"legal-basis", "TEXT", "the legal basis", "task, done"},
    {"retain-until", "TIME", "no agency keeps it after this time; by default as long as the members' agreement allows",
     "task, done"},
    {"personal", NULL, "the text contains personal data", "task, done"},
    {"police-data", NULL, "the text contains police data", "task, done"},
    {"verbose", NULL, "list all refusals", "task, done"},
    {"quiet", NULL, "print no notes", "task, done"},
    {"dry-run", NULL, "list the objects that would be deleted, and change nothing", "close"},
    CONSENT_OPTION("add, remove, admins, close"),
    {"out", "FILE", "write the invitation to FILE instead of standard output", "invite"},
    {0},
};

static const struct example examples[] = {
    {"Begin a joint operation", "group create daybreak --tlp-max amber --until 90d"},
    {"Bring an agency in", "group add daybreak police.example"},
    {"Trust all members of a community", "group follow nightfall --tlp-max amber"},
    {"Give a member a task", "group task nightfall --text 'Watch the harbour' --for police.example --deadline 2d"},
    {},
};

const struct command cmd_group = {
    .name = "group",
    .examples = examples,
    .forms = forms,
    .summary = "manage communities and joint operations: publish --to group:NAME",
    .details =
        "Only its admins can change a group. Once a member learns of a removal, it sends nothing more to the removed agency,\n"
        "whether or not it agrees. The removed agency keeps the objects that it has until they are recalled or the group ends.\n"
        "`admins` names all the admins that the group is to have. As many of today's admins as its threshold must run it.\n"
        "Closing is permanent: the group's objects are deleted everywhere, also at former members. `close NAME --dry-run` lists\n"
        "them first.\n"
        "An added agency can read objects sent to the group at once. `join` tells the others that it agrees to be a member.\n"
        "`leave` ends its membership, and needs no consent from the admins.\n"
        "An agency that follows a group trusts its new members, and suspends removed ones. `invite` prints the file with\n"
        "which an added agency joins and follows at once. `follow` again approves changes that wait because they were many.\n"
        "`profile` signs whom to contact here, and for which networks; without options it shows a profile.\n"
        "Tasks and a common time of action are objects of the group: the members receive them, `plan` lists them, and they are\n"
        "deleted when the group ends.\n"
        "Members of a hidden group get no member list. An object can still reveal them to each other: its readers see its\n"
        "author. Of sightings and receipts, a member is shown counts and no names. The admins see all members.\n"
        "A restored node that lacks the last changes of its hidden group sends nothing to it. Repeat them, then `confirm`.\n"
        "After a conflict between admins, the next change names the agencies whose removal is contested, and asks for\n"
        "confirmation on a terminal.\n"
        "A conflict between two admins is resolved by their order in --admins, with the group's creator first. So with a\n"
        "threshold of 1, the admin listed first can undo its own removal by another admin. To prevent that, set --threshold to 2\n"
        "or more, but below the number of admins. Otherwise removing admins lowers the threshold, and new members of a hidden\n"
        "group then trust too few admins.",
    .prints_json = true,
    .options = options,
};
