/* comity hit: hit/no-hit and deconfliction with partners. deploy/manual/casework/cases.md */
#include "node/base/fields.h"
#include "node/apps/hits/cmd/hit_audit.h"
#include "node/apps/hits/cmd/hit_offer.h"
#include "node/cmd/cli/command.h"
#include "node/cmd/cli/dealing.h"
#include "node/cmd/cli/print.h"
#include "node/apps/hits/cmd/search_ask.h"
#include "node/apps/hits/requests.h"
#include "node/formats/text/when.h"
#include "node/cmd/cli/out_option.h"

#define WAIT_SECONDS 20 /* longer than a partner takes to make a list of 100,000 keys anew */

/* --- for people --- */

static void more_put(struct buf *out, struct bytes document) {
    const uint64_t more = document_number(document, "more");
    if (more > 0) buf_put_format(out, "%llu more are not shown.\n", (unsigned long long)more);
}

static void draft_put(void *context, struct bytes hit) {
    buf_put_text(context, "  ");
    buf_put(context, document_string(hit, "command"));
    buf_put_u8(context, '\n');
}

static void grade_cell(struct buf *out, struct bytes row, struct bytes document) {
    const struct bytes grade = document_string(row, "grade");
    (void)document;
    buf_put(out, grade);
    if (bytes_equal_text(grade, "no-country")) buf_put_text(out, " (possible hit)");
}

static void phone_note(void *phones, struct bytes hit) {
    *(bool *)phones |= bytes_equal_text(document_string(hit, "kind"), "phone");
}

static void hits_put(struct buf *out, struct bytes document, const char *columns) {
    static const struct print_own cells[] = {{"match", grade_cell}, {0}};
    bool phones = false;
    print_table(out, document, "hits", columns, cells);
    more_put(out, document);
    document_each(document, "hits", phone_note, &phones);
    if (phones)
        buf_put_text(
            out,
            "A partner lists a number that names no country under its own one. That is only a possible hit, and looks the same.\n");
    buf_put_text(out, "\nThe partner does not know of a hit. These requests would tell it the subject; none was sent:\n");
    document_each(document, "hits", draft_put, out);
}

static void result_cell(struct buf *out, struct bytes row, struct bytes document) {
    const struct bytes result = document_string(row, "result");
    (void)document;
    if (bytes_equal_text(result, "hit"))
        buf_put_text(out, document_flag(row, "complete") ? "HIT" : "HIT; in part not compared");
    else if (bytes_equal_text(result, "no-hit"))
        buf_put_text(out, document_flag(row, "complete") ? "no hit" : "in part NOT COMPARED; no hit for the rest");
    else
        buf_put_text(out, bytes_equal_text(result, "waiting") ? "waiting" : "not answered");
}

/* The values of one row of "unanswered". */
struct unanswered {
    struct buf *out, text;
    struct bytes document;
    uint64_t at, first, end;
};

static void value_name(void *context, struct bytes row) {
    struct unanswered *unanswered = context;
    const uint64_t at = unanswered->at++;
    if (at < unanswered->first || at >= unanswered->end) return;
    buf_put_text(&unanswered->text, at == unanswered->first ? ": " : "; ");
    buf_put(&unanswered->text, document_string(row, "value"));
}

static void unanswered_put(void *context, struct bytes row) {
    struct unanswered *unanswered = context;
    unanswered->at = 0;
    unanswered->first = document_number(row, "first");
    unanswered->end = unanswered->first + document_number(row, "values");
    buf_put_text(&unanswered->text, "not compared by ");
    buf_put(&unanswered->text, document_string(row, "agency"));
    document_each(unanswered->document, "values", value_name, unanswered);
    print_text(unanswered->out, "values", bytes_of_buf(&unanswered->text));
    unanswered->out->failed |= unanswered->text.failed;
    buf_free(&unanswered->text);
}

static void skipped_put(struct buf *out, struct bytes document, const char *columns) {
    const uint64_t more = document_number(document, "skipped_more");
    if (document_count(document, "skipped") > 0) buf_put_u8(out, '\n');
    print_table(out, document, "skipped", columns, NULL);
    if (more > 0) buf_put_format(out, "Up to %llu more records were not wholly compared.\n", (unsigned long long)more);
}

static void national_note(void *national, struct bytes row) {
    const struct bytes value = document_string(row, "value");
    *(bool *)national |=
        bytes_equal_text(document_string(row, "kind"), "phone") && value.size > 0 && !memchr(value.data, '+', value.size);
}

static enum err question_words(struct buf *out, struct bytes document) {
    static const struct print_own cells[] = {{"result", result_cell}, {0}};
    const struct bytes id = document_string(document, "id");
    const size_t count = document_count(document, "values");
    bool national = false;
    if (document_string(document, "group").size > 0) return search_ask_words(out, document);
    print_facts(out, document, "question: id, case, asked (UTC): asked, by");
    print_line(out, "values", "%zu%s", count, count == 0 ? ": they were erased" : "");
    if (document_flag(document, "outdated"))
        buf_put_text(out, "A value was corrected or erased since, and its answers went with it. Ask again.\n");
    buf_put_u8(out, '\n');
    print_table(out, document, "partners", "partner: agency, result", cells);
    if (document_count(document, "unanswered") > 0) buf_put_u8(out, '\n');
    print_table(out, document, "unanswered", "not answered by: agency, kind, values, why", NULL);
    document_each(document, "unanswered", unanswered_put, &(struct unanswered){.out = out, .document = document});
    skipped_put(out, document, "not asked: value, why");
    document_each(document, "values", national_note, &national);
    if (national)
        buf_put_text(out,
                     "A number without its country was compared only as one of your own country. Write a foreign one with +.\n");
    if (document_flag(document, "waiting"))
        buf_put_format(out, "`comity hit show %.*s` has the answers that arrive within a minute.\n", (int)id.size,
                       (const char *)id.data);
    if (document_count(document, "hits") == 0) return buf_result(out);
    buf_put_u8(out, '\n');
    hits_put(out, document, "hit at: agency, value, match: grade");
    return buf_result(out);
}

static enum err found_words(struct buf *out, struct bytes document) {
    if (document_count(document, "hits") == 0)
        buf_put_text(out, "There is no hit. `comity hit status` shows whether the partners have answered.\n");
    else
        hits_put(out, document, "case, hit at: agency, value, match: grade, found (UTC): found 16");
    skipped_put(out, document, "not compared: value, why");
    return buf_result(out);
}

static void left_out_cell(struct buf *out, struct bytes row, struct bytes document) {
    const uint64_t count = document_number(row, "left_out");
    (void)document;
    if (count > 0) buf_put_format(out, "%llu by the policy", (unsigned long long)count);
}

static void keyless_cell(struct buf *out, struct bytes row, struct bytes document) {
    const uint64_t count = document_number(row, "keyless");
    (void)document;
    if (count > 0)
        buf_put_format(out, "%llu with a name without date of birth, or a number without country", (unsigned long long)count);
}

static void refusal_put(void *context, struct bytes row) {
    const struct bytes name = document_string(row, "case"), agency = document_string(row, "agency");
    const struct bytes rule = document_string(row, "rule"), reason = document_string(row, "reason");
    if (rule.size == 0) return;
    buf_put_format(context, "%.*s: %llu left out for all its partners, because of %.*s. The first: %.*s: %.*s\n", (int)name.size,
                   (const char *)name.data, (unsigned long long)document_number(row, "refused"), (int)agency.size,
                   (const char *)agency.data, (int)rule.size, (const char *)rule.data, (int)reason.size, (const char *)reason.data);
}

static enum err cases_words(struct buf *out, struct bytes document) {
    static const struct print_own cells[] = {{"records left out", left_out_cell}, {"not wholly compared", keyless_cell}, {0}};
    enum err err = print_list(out, document, "cases",
                              "case, partner: agency, mode, state, records left out: left_out, not wholly compared: keyless", cells,
                              "Nothing is listed or asked regularly.\n");
    document_each(document, "cases", refusal_put, out);
    more_put(out, document);
    return err;
}

static enum err status_words(struct buf *out, struct bytes document) {
    const struct bytes node = document_string(document, "answering_node");
    if (document_flag(document, "answers_here"))
        buf_put_text(out, "This node answers for the agency.\n");
    else
        buf_put_format(out, "Node %.*s answers for the agency, and has the budgets. `comity hit answer-here` changes that.\n",
                       (int)node.size, (const char *)node.data);
    if (document_flag(document, "took_over_today"))
        buf_put_text(out, "It took over today, so all budgets count as spent until 00:00 UTC.\n");
    if (document_flag(document, "building")) buf_put_text(out, "The lists are being made; questions wait for them.\n");
    buf_put_u8(out, '\n');
    const size_t offers =
        print_table(out, document, "offers",
                    "offered to: group, up to: tlp, incidents, members that take part: peers, values, state, filter", NULL);
    const bool cases = offers == 0 || document_count(document, "cases") > 0;
    if (offers > 0 && cases) buf_put_u8(out, '\n');
    enum err err = cases ? cases_words(out, document) : OK;
    if (document_count(document, "budgets") > 0) buf_put_u8(out, '\n');
    print_table(
        out, document, "budgets",
        "partner: agency, kind, budget a day: budget, left today: left, listed keys: listed, found a day by guessing: yield, "
        "guessing in: range",
        NULL);
    return err == OK ? buf_result(out) : err;
}

/* --- asking --- */

struct verdicts {
    bool hit, unanswered;
};

static void partner_count(void *context, struct bytes row) {
    struct verdicts *verdicts = context;
    verdicts->hit |= bytes_equal_text(document_string(row, "result"), "hit");
    verdicts->unanswered |= !document_flag(row, "complete");
}

/* Prints a question's results. "Not found" needs every partner's answer about every value. */
static enum outcome question_print(const struct invocation *invocation, const struct link_question *question) {
    struct verdicts verdicts = {0};
    SCOPED struct buf document = {0};
    enum outcome outcome = client_fetch(invocation, question, &document);
    if (outcome == OUTCOME_SUCCESS) outcome = client_document_print(invocation, bytes_of_buf(&document), question_words);
    if (outcome == OUTCOME_SUCCESS) {
        if (document_each(bytes_of_buf(&document), "partners", partner_count, &verdicts) == 0) verdicts.unanswered = true;
        outcome = verdicts.hit ? OUTCOME_SUCCESS : verdicts.unanswered ? OUTCOME_REFUSED : OUTCOME_NOT_FOUND;
    }
    return outcome;
}

static enum outcome ask_run(const struct invocation *invocation) {
    const char *wait = command_value(invocation, "wait");
    struct ask_hit ask = {.case_name = asked_text(invocation->arguments[1])};
    SCOPED struct buf values = {0}, partners = {0};
    uint64_t seconds = WAIT_SECONDS;
    if (wait && !when_units_parse(&seconds, bytes_of_text(wait), 1000, HIT_WAIT_MS_MAX / 1000))
        return command_usage(invocation, "--wait takes 0 to %d seconds", HIT_WAIT_MS_MAX / 1000);
    for (size_t i = 2; i < invocation->argument_count; i++) pack_write_str(&values, asked_text(invocation->arguments[i]));
    enum outcome outcome = dealing_names(invocation, "to", command_value(invocation, "to"), &partners);
    if (outcome == OUTCOME_SUCCESS) {
        ask.values = (struct schema_list){(uint32_t)invocation->argument_count - 2, bytes_of_buf(&values)};
        ask.partners = dealing_list(&partners);
        ask.wait_ms = seconds * 1000;
        outcome = question_print(invocation, QUESTION_OF(HIT, ask_hit, &ask));
    }
    return outcome;
}

static enum outcome show_run(const struct invocation *invocation) {
    return question_print(invocation, QUESTION(HIT, ask_named, asked_text("show"), asked_text(invocation->arguments[1])));
}

static enum outcome found_run(const struct invocation *invocation) {
    const char *name = invocation->argument_count > 1 ? invocation->arguments[1] : "";
    return client_print(invocation, QUESTION(HIT, ask_named, asked_text("found"), asked_text(name)), found_words);
}

/* --- listing --- */

static enum outcome listing_run(const struct invocation *invocation, enum listing_mode mode) {
    static const char *const of_groups[] = {"filter", "tlp-max", "internal", "cases", "dry-run", "incidents"};
    struct buf partners = {0};
    if (hit_to_group(invocation))
        return command_usage(invocation, "a group gets one offer, of the own archive: leave out CASE, and name cases with --cases");
    for (size_t i = 0; mode == LISTING_OFFERED && i < countof(of_groups); i++)
        if (command_has(invocation, of_groups[i]))
            return command_usage(invocation, "--%s belongs to --to group:NAME, without CASE", of_groups[i]);
    if (mode != LISTING_NONE && !command_has(invocation, "to"))
        return command_usage(invocation, "name the partners: --to NAME,NAME");
    enum outcome outcome = dealing_names(invocation, "to", command_value(invocation, "to"), &partners);
    if (outcome == OUTCOME_SUCCESS)
        outcome = client_print(invocation,
                               QUESTION(HIT, ask_hit_list, asked_text(invocation->arguments[1]), mode, dealing_list(&partners)),
                               cases_words);
    buf_free(&partners);
    return outcome;
}

static enum outcome offer_run(const struct invocation *invocation) { return listing_run(invocation, LISTING_OFFERED); }
static enum outcome withdraw_run(const struct invocation *invocation) { return listing_run(invocation, LISTING_NONE); }

static enum outcome deconflict_run(const struct invocation *invocation) {
    return listing_run(invocation, command_has(invocation, "covert") ? LISTING_COVERT : LISTING_DECONFLICT);
}

static enum outcome status_run(const struct invocation *invocation) {
    return client_print(invocation, QUESTION(HIT, ask_verb, asked_text(invocation->arguments[0])), status_words);
}

/* --- the command --- */

static enum outcome heard_out(const struct invocation *invocation) { return out_printed(invocation, hit_heard_run); }

static const struct command_form forms[] = {
    {"ask", "CASE [VALUE...]", "[--to NAME]", ask_run, .marks = FORM_LOOKS},
    {"show", "QUESTION", "", show_run, .marks = FORM_LOOKS},
    {"found", "[CASE]", "", found_run, .marks = FORM_LOOKS},
    {"offer", "CASE", "--to NAME", offer_run, .marks = FORM_WEIGHTY, .means = "add"},
    {"offer", "", "--to group:NAME [--filter EXPR] [--dry-run]", hit_offer_run, .marks = FORM_WEIGHTY},
    {"deconflict", "CASE", "--to NAME [--covert]", deconflict_run},
    {"withdraw", "CASE", "", withdraw_run, .marks = FORM_WEIGHTY, .means = "remove"},
    {"withdraw", "", "--to group:NAME", hit_withdraw_run, .marks = FORM_WEIGHTY},
    {"status", "", "", status_run, .marks = FORM_LOOKS, .means = "list"},
    {"answer-here", "", "", status_run},
    {"heard", "AGENCY", "[--out FILE]", heard_out},
    {"audit", "[FILE]", "", hit_audit_run, .marks = FORM_LOOKS},
    {0},
};

static const struct command_option options[] = {
    {"to", "NAME[,NAME...]", "the partners, by default all for `ask` and `withdraw`; or group:NAME for an offer to a community",
     "ask, offer, deconflict, withdraw"},
    {"filter", "EXPR", "offer only the objects of the own archive that match, such as 'age < 104w'", "offer"},
    {"tlp-max", "LABEL", "offer only objects up to this TLP label, which the answers carry; TLP:AMBER by default and at most",
     "offer"},
    {"internal", NULL, "also offer this agency's own MISP events with the distribution 0", "offer"},
    {"cases", "NAME[,NAME...]", "also offer the values of these cases", "offer"},
    {"incidents", NULL, "the group's alarm: learn when a member's open incident has a value of one of yours", "offer, withdraw"},
    {"dry-run", NULL, "only count what would be offered to the group", "offer"},
    {"covert", NULL, "ask regularly without listing the case, so that the partner's questions cannot hit it", "deconflict"},
    {"wait", "SPAN", "how long to wait for the answers: 20s by default, 1m at most", "ask"},
    {"reason", "TEXT", "the reason, which the ledger records", "ask, show, found, status, audit"},
    {"out", "FILE", "write the questions to FILE instead of standard output", "heard"},
    {0},
};

static const struct example examples[] = {
    {"Ask all partners whether they know a person, without telling them who", "hit ask K-12 'Anna Example 1980-03-04'"},
    {"List a case for a partner, and learn when it has a case on the same subject", "hit deconflict K-12 --to police.example"},
    {"Let a community ask blindly about the own archive", "hit offer --to group:nightfall --filter 'age < 104w'"},
    {"See the hits, each with a drafted request", "hit found"},
    {},
};

const struct command cmd_hit = {
    .name = "hit",
    .behind = "why",
    .examples = examples,
    .forms = forms,
    .summary = "learn whether a partner knows a person, phone or other value, without telling it which",
    .details =
        "`offer --to group:NAME` lets the members of a community ask blindly (`comity search VALUE --ask group:NAME`) about the\n"
        "domains, URLs, addresses and hashes of the own archive. It needs no agreement, replaces the earlier offer to that group,\n"
        "and stays current by itself. With --incidents it is the alarm: two members learn that their open incidents share a "
        "value.\n"
        "A member that guesses a value learns of your incident too. All the rest is for cases and their persons.\n"
        "`ask` asks blindly about the VALUEs, or about all values of the case (`comity case`): 'Anna Example 1980-03-04',\n"
        "'+43 660 555 0123', an IBAN, a wallet, 'plate:W 12345 X'. Each partner gives a hit, no hit or no answer, and learns only\n"
        "the kind of value. A hit comes with a drafted request. Exit code 0: a hit; 1: no hit anywhere; 3: no hit, but some\n"
        "values, which are named, were not compared. A telephone number without its country is compared under the policy's\n"
        "`own: {nation: AT}`, as a possible hit. A witness, victim or minor is asked only as a VALUE.\n"
        "`offer` lists a case, so that these partners' questions can hit its values. `deconflict` also asks them regularly: if\n"
        "both sides do so, both get an open matter when their cases share a subject. `found` shows the hits, and for one\n"
        "listed case the values that cannot be compared.\n"
        "Both sides must sign an agreement (`comity agreement`) with --budgets, or also allow it in policy.yaml (then\n"
        "`comity reload`):\n"
        "  policy:     agencies: {NAME: {hit_no_hit: yes}}, or with budgets for a day: hit_no_hit: {person: 2048, phone: 64}\n"
        "  agreement:  hit_no_hit: {kinds: [person, phone, iban], uses: [questions, deconfliction, covert]}\n"
        "Kinds: person phone iban wallet vehicle document email domain url address hash. Phones and addresses can be guessed, so\n"
        "they are answered only with a budget of their own. `status` shows lists, budgets and what guessing would find.\n"
        "`heard` prints the blinded questions of a partner. With that file, the partner's supervisor runs `audit` to check that\n"
        "every question belonged to a case. One node answers for the agency; `answer-here` makes it this one, from tomorrow.",
    .prints_json = true,
    .options = options,
    .options_of_verbs = true,
};
