/* comity search: where does a value stand? */
#include "node/base/apps.h"
#include "node/cmd/query/search_part.h"
#include "node/control/answer.h"
#include "node/control/bodies.h"
#include "node/cmd/cli/client.h"
#include "node/base/clock.h"
#include "node/base/fields.h"
#include "node/cmd/cli/cmd.h"
#include "node/cmd/cli/textfile.h"
#include "node/cmd/query/search_many.h"
#include "node/cmd/query/search_sum.h"
#include "node/cmd/query/search_texts.h"
#include "node/cmd/query/search_within.h"
#include "node/engine/base/policy/policy_file.h"
#include "node/formats/json/document_map.h"
#include "node/formats/json/json_out.h"
#include "node/formats/text/passport.h"
#include "node/formats/values/observable.h"
#include "node/formats/values/pasted.h"
#include "node/formats/values/within.h"
#include "node/control/verdict_told.h"
#include "node/formats/text/when.h"
#include "gossip/policy/policy_facts.h"
#include "node/cmd/cli/hint.h"
#include "node/cmd/cli/print.h"
#include "node/cmd/cli/terminal.h"
#include "node/control/requests_objects.h"

#include <inttypes.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

struct search {
    struct client client;
    struct arena arena;
    struct buf body, values, out;
    struct buf objects;     /* of one value: they stand below what they say together */
    struct search_sum *sum; /* of it */
    uint64_t found;
    struct observable outer; /* the value whose inside is asked for */
    uint64_t inside;         /* objects of one value that only search_within led to */
    bool others;             /* the argument has words that are not searched */
    bool more;               /* another value follows */
    struct search_texts texts;
    struct document_rows asked;    /* the values, for --ask */
    struct policy_settings policy; /* the defaults, where the file cannot be read: the node says what is wrong with it */
};

static void values_pack(struct search *search, const struct observable *values, size_t count) {
    buf_clear(&search->body);
    (void)ask_look_write(&search->body, &(struct ask_look){asked_text("search"), observables_list(&search->values, values, count)});
    buf_clear(&search->values);
}

/* The observables that the text may stand for, as the body of "look search". False: there is nothing to search for. */
static bool search_pack(struct search *search, struct bytes text) {
    struct observable candidates[OBSERVABLE_CANDIDATES_MAX];
    arena_reset(&search->arena);
    size_t count = observable_guess(candidates, text, &search->arena);
    values_pack(search, candidates, count);
    return count > 0;
}

/* An object that has the value. */
static enum err object_show(void *context, const struct answer *answer) {
    struct search *search = context;
    const bool json = search->client.invocation->json;
    buf_put_u64(&search->texts.shown, answer->cursor);
    if (search->sum) search_sum_add(search->sum, answer);
    if (json && search->sum) return OK;
    if (search_screen_wanted(search->client.invocation))
        search_screen_add(&search->texts.screen, answer, search->texts.value, bytes_of(NULL, 0));
    else
        (json ? answer_json : answer_block)(json ? &search->out : &search->objects, answer);
    command_print_buf(&search->out);
    return OK;
}

/* An object that has a value inside the wanted one. */
static enum err inner_show(void *context, const struct answer *answer) {
    struct search *search = context;
    const bool hosted = command_has(search->client.invocation, "texts") && within_url_host(&answer->item, search->outer);
    if (!hosted && !within_item(&answer->item, search->outer)) return OK;
    if (search_texts_shown(&search->texts, answer->cursor, search->texts.indexed)) return OK;
    buf_put_u64(&search->texts.shown, answer->cursor);
    search->inside++;
    if (search_screen_wanted(search->client.invocation))
        search_screen_add(&search->texts.screen, answer, search->texts.value, bytes_of(NULL, 0));
    else
        (search->client.invocation->json ? answer_json : answer_block)(&search->out, answer);
    command_print_buf(&search->out);
    return buf_result(&search->texts.shown);
}

static enum err object_count(void *count, const struct frame *frame) {
    ++*(uint64_t *)count;
    return frame->type == FRAME_ANSWER_OBJECT ? OK : ERR_FORMAT;
}

/* How many objects have the packed values? */
static enum outcome count_ask(struct search *search, uint64_t *count) {
    const struct link_question question = {.type = FRAME_ASK_LOOK, .body = &search->body, .part = object_count, .context = count};
    struct link_end end;
    *count = 0;
    const enum err err = link_ask(&search->client.link, &question, &end);
    return client_ended_partly(&search->client, err, &end);
}

/* Objects that the index does not know by this value, and requests. */
static enum outcome texts_one(struct search *search, const char *value, uint64_t count) {
    const struct invocation *invocation = search->client.invocation;
    struct search_texts *texts = &search->texts;
    texts->client = &search->client;
    texts->others = search->others;
    texts->read_objects = command_has(invocation, "texts") || search_texts_wanted(value);
    enum outcome outcome = search_texts_run(texts);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    const bool mentioned = texts->found + texts->requests > 0;
    const bool found = count > 0 || texts->persons > 0 || (mentioned && command_has(invocation, "texts"));
    count += texts->found;
    if (!invocation->json && search->client.incomplete) {
        if (count > 0) buf_put_format(&search->out, "%" PRIu64 " found, but ", count);
        buf_put_text(&search->out, "not everything could be read\n");
        command_print_buf(&search->out);
    } else if (search_screen_wanted(invocation)) {
        if (texts->namesakes > 0 && !found) buf_put_text(&search->out, "Found only with another date of birth.\n");
        if (texts->namesakes == 0 && mentioned && !found)
            buf_put_text(&search->out, "Only texts mention it, so the exit code is 1. With --texts it is 0.\n");
        if (!search->more && count == 0) buf_put(&search->out, bytes_of_buf(&texts->words));
        command_print_buf(&search->out);
    } else if (!invocation->json) {
        if (!search->more) buf_put(&search->out, bytes_of_buf(&texts->words));
        if (count > 0 || texts->requests == 0) buf_put_format(&search->out, "%" PRIu64 " object%s", count, count == 1 ? "" : "s");
        if (texts->requests > 0)
            buf_put_format(&search->out, "%s%" PRIu64 " request%s", count > 0 ? " and " : "", texts->requests,
                           texts->requests == 1 ? "" : "s");
        const char *only = texts->namesakes > 0 ? "with another date of birth" : "by a word in the text";
        if (mentioned && !found) buf_put_format(&search->out, " found, only %s (exit 0 with --texts)\n", only);
        if (!mentioned || found) buf_put_text(&search->out, " found\n");
        command_print_buf(&search->out);
    }
    return found ? OUTCOME_SUCCESS : OUTCOME_NOT_FOUND;
}

/* A parent domain that raises no alarm says nothing about the name, and may yet be of interest. */
static enum outcome above_tell(struct search *search, struct observable name) {
    enum outcome outcome = OUTCOME_SUCCESS;
    uint64_t count = 0;
    while (outcome == OUTCOME_SUCCESS && count == 0) {
        const uint8_t *dot = memchr(name.value.data, '.', name.value.size);
        size_t front = dot ? (size_t)(dot - name.value.data) + 1 : 0;
        name.value = bytes_of(name.value.data + front, name.value.size - front);
        if (!dot || !memchr(name.value.data, '.', name.value.size)) return outcome;
        values_pack(search, &name, 1);
        outcome = count_ask(search, &count);
    }
    if (outcome == OUTCOME_SUCCESS)
        buf_put_format(&search->out, "a parent domain is stored: comity search %.*s\n", (int)name.value.size,
                       (const char *)name.value.data);
    return outcome;
}

static enum err below_note(void *context, const struct answer *answer) {
    struct search *search = context;
    const struct item *item = &answer->item;
    SCOPED struct buf text = {};
    for (size_t i = 0; i < item->observable_count && text.size == 0; i++)
        if (within(item->observables[i], search->outer)) observable_text(&text, item->observables[i]);
    if (text.size == 0) return buf_result(&text);
    buf_put_text(&search->texts.nearby, "But ");
    print_safe(&search->texts.nearby, answer->author);
    buf_put_text(&search->texts.nearby, " has reported ");
    print_safe(&search->texts.nearby, bytes_of_buf(&text));
    buf_put_text(&search->texts.nearby, "\nFor all URLs and names at or below it: comity search ");
    hint_word(&search->texts.nearby, search->outer.value);
    buf_put_text(&search->texts.nearby, " --below\n");
    return OK;
}

/* Nobody has reported the name, but a person would take it for unknown although somebody has reported a page of it. */
static enum outcome below_tell(struct search *search) {
    SCOPED struct buf filter = {};
    within_filter(&filter, search->outer);
    const struct ask_feed ask = {
        .limit = 1, .exit = POLICY_LOCAL, .filter = bytes_of_buf(&filter), .subscription = bytes_of_text("")};
    search->texts.below = true;
    return client_exchange(&search->client, QUESTION_OF(FEED, ask_feed, &ask), client_answer,
                           &(struct client_answers){&search->client, below_note, search}, nullptr);
}

/* Tells of what is stored around a name that no object has. */
static enum outcome around_tell(struct search *search, struct observable name) {
    const bool looks = terminal_present() && !search->texts.below && !search->client.incomplete;
    const enum outcome outcome = looks ? below_tell(search) : OUTCOME_SUCCESS;
    return outcome == OUTCOME_SUCCESS ? above_tell(search, name) : outcome;
}

static enum outcome search_one(struct search *search, const char *value) {
    const struct invocation *invocation = search->client.invocation;
    struct told_verdict told;
    struct observable candidates[OBSERVABLE_CANDIDATES_MAX];
    bool explain = command_has(invocation, "explain");
    search->texts.value = value;
    if (within_mistyped(bytes_of_text(value))) return command_usage(invocation, "invalid search: " WITHIN_MISTYPED);
    if (!search_pack(search, bytes_of_text(value)))
        return command_usage(invocation, "invalid search: the value is empty, or longer than %d bytes", ITEM_VALUE_BYTES_MAX);
    /* The first one is what the text looks like. */
    char message[POLICY_FILE_ERROR_MAX];
    bool given;
    if (policy_file_read_dir(&search->policy, invocation->dir, &given, message) == OK) policy_file_free(&search->policy);
    size_t guessed = observable_guess(candidates, bytes_of_text(value), &search->arena);
    if (guessed > 0 && (explain || !invocation->json)) search->sum = search_sum_new(candidates[0], &search->policy.score);
    struct client_answers answers = {&search->client, object_show, search};
    const struct link_question question = {
        .type = FRAME_ASK_LOOK, .body = &search->body, .part = client_answer, .context = &answers, TOLD(told_verdict, &told)};
    struct link_end end;
    const enum err err = link_ask(&search->client.link, &question, &end);
    enum outcome outcome = client_ended_partly(&search->client, err, &end);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    uint64_t count = search->texts.shown.size / 8;
    if (end.err != OK) { /* some of the objects justify neither a verdict nor a score */
        search_sum_free(search->sum);
        search->sum = NULL;
    }
    if (search->sum) search->sum->verdict = told.verdict;
    EACH_APP (app)
        if (search->sum && count > 0 && app->search && app->search->objections)
            outcome = app->search->objections(&search->client, bytes_of_text(value), &search->sum->objections);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    if (search->sum && invocation->json)
        search_sum_json(search->sum, &search->out);
    else if (search->sum && search_screen_wanted(invocation))
        search->texts.screen.headed = search_sum_brief(search->sum, value, &search->out);
    else if (search->sum)
        search_sum_put(search->sum, explain, &search->out);
    buf_put(&search->out, bytes_of_buf(&search->objects));
    command_print_buf(&search->out);
    if (explain && invocation->json) return count > 0 ? OUTCOME_SUCCESS : OUTCOME_NOT_FOUND;
    const bool asked = within_read(&search->outer, bytes_of_text(value), &search->arena);
    if (!asked && guessed > 0) search->outer = candidates[0];
    const bool below = guessed > 0 && search->outer.kind == OBSERVABLE_DOMAIN && (asked || command_has(invocation, "below"));
    search->texts.below = below;
    if (below || asked) {
        struct buf filter = {0};
        bool whole;
        within_filter(&filter, search->outer);
        if (!below && command_has(invocation, "texts")) buf_put_text(&filter, " or kind = url");
        search->texts.indexed = search->texts.shown.size / 8;
        outcome = search_within(&(struct client_answers){&search->client, inner_show, search}, &filter, &whole);
        buf_free(&filter);
        if (outcome != OUTCOME_SUCCESS) return outcome;
        count += search->inside;
    }
    if (count == 0 && guessed > 0 && candidates[0].kind == OBSERVABLE_DOMAIN && !invocation->json) {
        outcome = around_tell(search, candidates[0]);
        if (outcome != OUTCOME_SUCCESS) return outcome;
    }
    return texts_one(search, value, count);
}

/* --- pasted values --- */

/* A travel document's machine-readable lines are two values, its holder and its number, if it has their lines. */
static bool zone_split(const char *argument, struct buf *values) {
    struct passport_zone zone;
    const struct bytes text = bytes_of_text(argument);
    if (text.size > PASSPORT_ZONE_BYTES || !passport_zone_find(&zone, text) || !zone.checked) return false;
    if (zone.name.size > 0) buf_put_raw(values, argument, text.size + 1);
    if (zone.document.size > 0) {
        buf_put_text(values, "document:");
        buf_put(values, zone.document);
        buf_put_raw(values, "", 1);
    }
    return values->size > 0;
}

/* Appends the values of an argument, each with a zero byte behind it: the argument itself, unless it holds other values and no
   object has it as a whole, as one may have a command line. Words around a single value may be a person's name, and are searched
   too. */
static enum outcome pasted_split(struct search *search, const char *argument, struct buf *values) {
    struct pasted pasted = {0};
    enum outcome outcome = OUTCOME_SUCCESS;
    uint64_t count = 0;
    if (zone_split(argument, values) && !values->failed) return OUTCOME_SUCCESS;
    values->failed |= pasted_read(&pasted, bytes_of_text(argument)) != OK;
    const bool line = !strchr(argument, '\n') && search_pack(search, bytes_of_text(argument));
    if (pasted.count > 0 && line) outcome = count_ask(search, &count);
    const bool split = pasted.count > 0 && count == 0;
    if (split) buf_put(values, bytes_of_buf(&pasted.values));
    const bool whole = !split || (line && pasted.count == 1 && pasted.words);
    if (whole) buf_put_raw(values, argument, strlen(argument) + 1);
    search->others = !whole && pasted.words;
    buf_free(&pasted.values);
    return values->failed ? command_fail(search->client.invocation, OUTCOME_INTERNAL, "%s", err_text(ERR_MEMORY)) : outcome;
}

/* Success if any value is found. */
static enum outcome search_each(struct search *search, const char *argument) {
    struct buf values = {0};
    enum outcome outcome = pasted_split(search, argument, &values);
    for (size_t at = 0, next; outcome <= OUTCOME_NOT_FOUND && at < values.size; at = next) {
        const char *value = (const char *)values.data + at;
        next = at + strlen(value) + 1;
        search->more = next < values.size;
        if (at > 0 && search_screen_wanted(search->client.invocation)) command_print(bytes_of_text("\n"));
        if ((at > 0 || search->more) && !search->client.invocation->json && !search_screen_wanted(search->client.invocation))
            buf_put_format(&search->out, "%s== %s\n", at > 0 ? "\n" : "", value);
        pack_write_str(&search->asked.values, bytes_of_text(value));
        search->asked.count++;
        outcome = search_one(search, value);
        search->found += outcome == OUTCOME_SUCCESS;
        search_sum_free(search->sum);
        search_texts_free(&search->texts);
        search->sum = NULL;
        search->texts = (struct search_texts){0};
        search->inside = 0;
        buf_clear(&search->objects);
    }
    buf_free(&values);
    return outcome == OUTCOME_NOT_FOUND && search->found > 0 ? OUTCOME_SUCCESS : outcome;
}

/* --- the command --- */

#define WAIT_SECONDS_MAX 3600
#define PAUSE_MS_MAX     5000

/* Returns once an object has the value, or the time is over. The pauses grow, because the ledger records each look. */
static enum outcome value_await(struct search *search, const char *value, uint64_t seconds) {
    const uint64_t end_ms = clock_monotonic_ms() + 1000 * seconds;
    if (!search_pack(search, bytes_of_text(value))) return OUTCOME_SUCCESS; /* the search itself says what is wrong with it */
    for (uint64_t pause_ms = 100;; pause_ms = MIN(2 * pause_ms, PAUSE_MS_MAX)) {
        uint64_t count;
        const enum outcome outcome = count_ask(search, &count);
        const uint64_t now_ms = clock_monotonic_ms();
        if (outcome != OUTCOME_SUCCESS || count > 0 || now_ms >= end_ms || search->client.incomplete) return outcome;
        poll(NULL, 0, (int)MIN(pause_ms, end_ms - now_ms));
    }
}

static enum outcome recalled_run(struct search *search) {
    EACH_APP (app) {
        if (!app->search || !app->search->recalled) continue;
        const enum outcome outcome = search_many(&search->client, &search->asked);
        return outcome <= OUTCOME_NOT_FOUND ? app->search->recalled(&search->client, &search->asked) : outcome;
    }
    return command_usage(search->client.invocation, "--recalled needs the console, and this program was built without it");
}

static enum outcome run(const struct invocation *invocation) {
    const bool many = command_has(invocation, "stdin"), asks = command_has(invocation, "ask");
    if (many == (invocation->argument_count == 1)) return command_usage(invocation, "give one VALUE, or --stdin for one per line");
    if (many && command_has(invocation, "texts"))
        return command_usage(invocation, "--texts reads all texts for one VALUE: give it without --stdin");
    if (many && command_has(invocation, "below"))
        return command_usage(invocation, "--below belongs to one VALUE: with --stdin, write *.DOMAIN");
    if (!many && command_has(invocation, "cases"))
        return command_usage(invocation, "--cases belongs to --stdin: for one VALUE, own records are always listed");
    const bool recalled = command_has(invocation, "recalled");
    if (recalled && (!many || asks || command_has(invocation, "cases")))
        return command_usage(invocation, "--recalled belongs to --stdin, without --ask and --cases");
    const char *wait = command_value(invocation, "wait");
    uint64_t seconds = 0;
    if (wait && (many || !when_units_parse(&seconds, bytes_of_text(wait), 1000, WAIT_SECONDS_MAX)))
        return command_usage(invocation, "--wait takes at most %d seconds, and one VALUE without --stdin", WAIT_SECONDS_MAX);
    struct search *search = calloc(1, sizeof *search);
    if (!search) return command_fail(invocation, OUTCOME_INTERNAL, "%s", err_text(ERR_MEMORY));
    enum outcome outcome = client_open(&search->client, invocation);
    if (outcome == OUTCOME_SUCCESS && wait) outcome = value_await(search, invocation->arguments[0], seconds);
    if (outcome == OUTCOME_SUCCESS && recalled)
        outcome = recalled_run(search);
    else if (outcome == OUTCOME_SUCCESS)
        outcome = many ? search_many(&search->client, asks ? &search->asked : NULL) : search_each(search, invocation->arguments[0]);
    EACH_APP (app)
        if (asks && outcome <= OUTCOME_NOT_FOUND && app->search && app->search->ask)
            outcome = app->search->ask(&search->client, &search->asked, outcome);
    outcome = client_outcome(&search->client, outcome);
    client_close(&search->client);
    arena_free(&search->arena);
    buf_free(&search->body), buf_free(&search->values);
    buf_free(&search->out), buf_free(&search->objects);
    buf_free(&search->asked.values);
    search_sum_free(search->sum);
    search_texts_free(&search->texts);
    free(search);
    return outcome;
}

static const struct command_option options[] = {
    REASON_OPTION,
    {"explain", NULL, "show how the score is calculated, term by term; with --json, print this instead of the objects"},
    {"details", NULL, "at a terminal, show each object in full, as a pipe gets it"},
    {"texts", NULL,
     "also search the texts of all objects for URLs at a host or in a network, an address or a number; always done for names and "
     "other words"},
    {"below", NULL, "of a domain, also find the names and URLs below it; the same as *.DOMAIN"},
    {"wait", "SPAN", "if no object has the value yet, wait so long for one to arrive, such as 30s or 1m"},
    {"ask", "group:NAME",
     "also ask the group's members whether they have seen it, without telling them what; at most 1,024 values"},
    {"stdin", NULL, "read values from standard input, one per line; print VALUE TAB COUNT for each"},
    ENCODING_OPTION(NULL),
    {"cases", NULL,
     "with --stdin: also compare with the own records of all cases, which count as found; adds TAB RECORDS TAB CASES"},
    {"recalled", NULL,
     "with --stdin: list only the values that were recalled in the last month, as VALUE TAB AGENCY TAB TIME; not erased or "
     "personal data"},
    {0},
};

static const struct command_form forms[] = {
    {NULL, "VALUE", "[--ask group:NAME]", .marks = FORM_LOOKS},
    {NULL, "", "--stdin [--cases|--recalled]", .marks = FORM_LOOKS},
    {0},
};

static const struct example examples[] = {
    {"Look up a value", "search evil.example"},
    {"Look up many values", "search --stdin < values.txt"},
    {},
};

const struct command cmd_search = {
    .name = "search",
    .examples = examples,
    .forms = forms,
    .summary = "find the objects that mention a value or a person; exit 1 when there are none",
    .details =
        "A summary comes before the objects: which agencies report the value and since when, which saw it, the verdict\n"
        "(block, detect only, context only or harmless) with its reason, and a score from 0 to 100, which blocks nothing.\n"
        "An address is also found inside stored networks, and a name or URL by a reported domain or host that covers it.\n"
        "A network or *.DOMAIN also finds what is inside it. Several values that are pasted as one\n"
        "VALUE, or that stand in one line of --stdin, are looked up one by one.\n"
        "Defanged forms (hxxp, [.]) are understood. In the texts of objects, alerts and requests, a name is also found in another\n"
        "word order or script, with one typing error or with other vowels; each result says how close it is. A date of birth may\n"
        "follow the name. Telephone numbers, IBANs, wallets, plates, VINs and document numbers are found however they are spaced.\n"
        "Exit 0 means that an object has the value or this name, or that a person was found: a full name in any text, or one word "
        "in\n"
        "an alert about a person or in the name of an identity, threat actor or account.\n"
        "Other matches in texts are shown, and give exit 0 only with --texts.\n"
        "With --ask, a member's yes gives exit 0 too. Without any find, exit 3 says that a member has not answered.\n"
        "The value's constituent, findings, own records and private tags are listed too. They are no objects, and give no exit 0.\n"
        "One line says which data was not searched. --json prints one object per line.\n"
        "If part of the store cannot be read, what was found is printed and the exit code is 5; --stdin prints ? in place of 0.",
    .prints_json = true,
    .options = options,
    .run = run,
};
