/* complete: the values of options and arguments: fixed words, paths, and names that this node knows. */
#include "node/access/token_file.h"
#include "node/cmd/cli/complete.h"

#include "gossip/statements/inquiry.h"
#include "gossip/policy/policy_facts.h"
#include "node/cmd/cli/client.h"
#include "node/cmd/cli/grammar.h"
#include "node/control/matter.h"
#include "node/export/export.h"
#include "node/formats/rules/rule.h"
#include "node/formats/json/document.h"
#include "node/identity/trust_files.h"
#include "node/base/dir.h"
#include "node/access/tokens.h"

#include <string.h>

#define ANSWER_MS 2000 /* a node that is busy for longer is not waited for */

#define LABELS                "clear green amber amber+strict red"
#define KIND_WORD(name, word) word " "

/* Options with fixed values; the first row that fits holds. Tests try each of them. */
static const struct fixed {
    const char *command; /* null: any */
    const char *option;
    const char *values;
} fixed[] = {
    {"token", "for", "wazuh graylog splunk elastic cortex intelmq misp2sentinel zeek pymisp misp opencti crowdsec firewall"},
    {"token", "without", "read write sightings misp-published certificate until"},
    {"token", "may", "query share requests decide findings tags none"},
    {"token", "tlp-max", "clear green amber amber+strict"},
    {"token", "collections", "all clear green amber amber-strict"},
    {"client", "tlp-max", "clear green amber amber+strict"},
    {"user", "tlp-max", "clear green amber amber+strict"},
    {"user", "role", "reader analyst officer operator"},
    {"alert", "kind", "wanted missing identify unidentified-remains warning imminent-threat modus-operandi assets"},
    {"export", "kind", "ipv4 ipv6 domain url email md5 sha1 sha256 sha512 text"},
    {"ledger", "kind", "begin out in look act erase"},
    {"request", "urgency", "normal urgent immediate"},
    {"matter", "kind", MATTER_KINDS(KIND_WORD)},
    {NULL, "tlp", LABELS},
    {NULL, "tlp-max", LABELS},
    {NULL, "pap", "clear green amber red"},
    {NULL, "format", "stix misp list csv auto"},
    {NULL, "handling", "H0 H1 H2 H3"},
    {NULL, "codes", "H0 H1 H2 H3"},
};

static bool command_is(const struct complete *complete, const char *name) { return strcmp(complete->command->name, name) == 0; }
static bool verb_is(const struct complete *complete, const char *verb) {
    return complete->verb && strcmp(complete->verb, verb) == 0;
}

static void offer_words(struct complete *complete, struct bytes words, const char *between) {
    for (struct bytes word; grammar_word(&word, &words, between);) complete_offer(complete, word, NULL);
}

static bool offer_fixed(struct complete *complete, const char *option) {
    for (size_t i = 0; i < sizeof fixed / sizeof *fixed; i++)
        if (strcmp(fixed[i].option, option) == 0 && (!fixed[i].command || command_is(complete, fixed[i].command))) {
            offer_words(complete, bytes_of_text(fixed[i].values), " ");
            return true;
        }
    return false;
}

/* --- names known to this node --- */

static bool directory(const struct complete *complete, char dir[static COMMAND_DIR_MAX]) {
    if (!complete->dir) return dir_default(dir, COMMAND_DIR_MAX);
    if (strlen(complete->dir) >= COMMAND_DIR_MAX) return false;
    memcpy(dir, complete->dir, strlen(complete->dir) + 1);
    return true;
}

static bool offer_pin(void *context, const char *name, enum err error, const struct card_file *file) {
    (void)error;
    (void)file;
    complete_offer(context, bytes_of_text(name), "trusted agency");
    return true;
}

static void offer_agencies(struct complete *complete) {
    char dir[COMMAND_DIR_MAX];
    if (directory(complete, dir) && trust_files_each(dir, offer_pin, complete) != OK) return;
}

static void offer_tokens(struct complete *complete) {
    char dir[COMMAND_DIR_MAX], why[TOKEN_FILE_WHY_BYTES];
    struct tokens tokens = {0};
    if (directory(complete, dir) && token_file_read(&tokens, NULL, dir, why) == OK)
        for (size_t i = 0; i < tokens.count; i++) complete_offer(complete, tokens.items[i].name, "token");
    tokens_free(&tokens);
}

struct offering {
    struct complete *complete;
    const char *before;
};

static void offer_group(void *context, struct bytes group) {
    const struct offering *offering = context;
    struct buf name = {0};
    buf_put_text(&name, offering->before);
    buf_put(&name, document_string(group, "name"));
    complete_offer(offering->complete, bytes_of_buf(&name), "group");
    buf_free(&name);
}

static void offer_groups(struct complete *complete, const char *before) {
    char dir[COMMAND_DIR_MAX];
    struct offering offering = {complete, before};
    struct buf document = {0};
    struct link_end end;
    const struct link_question question = {ASK(GROUP, ask_verb, asked_text("list")), .timeout_ms = ANSWER_MS, .part = link_document,
                                           .context = &document};
    if (!directory(complete, dir)) return;
    if (link_once(dir, &question, &end) == OK && end.err == OK)
        document_each(bytes_of_buf(&document), "groups", offer_group, &offering);
    buf_free(&document);
}

/* --- by the name in the help --- */

/* "AGENCY..." is "AGENCY". */
static bool one_of(struct bytes name, const char *words) {
    struct bytes left = bytes_of_text(words), each;
    if (name.size > 3 && memcmp(name.data + name.size - 3, "...", 3) == 0) name.size -= 3;
    while (grammar_word(&each, &left, " "))
        if (bytes_equal(each, name)) return true;
    return false;
}

/* "NAME", "NAME[,NAME...]", "EXPRESSION" of names. */
static bool is_name(struct bytes name) {
    return one_of(name, "EXPRESSION") || (name.size >= 4 && memcmp(name.data, "NAME", 4) == 0);
}

/* Agencies stand behind these options, unless a path or a moment does. */
static bool names_agency(const struct complete *complete, const struct command_option *option, struct bytes name) {
    if (option) return one_of(bytes_of_text(option->name), "to from with for publish-to again-to admins") && is_name(name);
    return one_of(name, "AGENCY NAME|EXIT") || (one_of(name, "NAME") && command_is(complete, "trust") &&
                                                (verb_is(complete, "remove") || verb_is(complete, "card") ||
                                                 verb_is(complete, "show") || verb_is(complete, "confirm")));
}

static bool offer_special(struct complete *complete, const struct command_option *option, struct bytes name) {
    if (option) return false;
    if (command_is(complete, "export") && one_of(name, "FORMAT")) {
        for (const struct export_format *const *format = export_formats; *format; format++)
            complete_offer(complete, bytes_of_text((*format)->name), (*format)->summary);
        for (const struct rule_format *format = rule_formats; format->name; format++)
            complete_offer(complete, bytes_of_text(format->name), format->summary);
    } else if (command_is(complete, "token") && one_of(name, "NAME")) {
        if (!verb_is(complete, "add")) offer_tokens(complete);
    } else if (command_is(complete, "group") && one_of(name, "NAME")) {
        if (!verb_is(complete, "create")) offer_groups(complete, "");
    } else {
        return false;
    }
    return true;
}

/* Of a list with commas only the last part is completed; of an expression what follows the last operator. */
static void keep_list(struct complete *complete, struct bytes name) {
    const char *between = one_of(name, "EXPRESSION") ? ", +&(" : ",";
    bool list = one_of(name, "EXPRESSION CODES NAMES") || memchr(name.data, ',', name.size);
    for (size_t i = 0; list && complete->typed[i]; i++)
        if (strchr(between, complete->typed[i])) complete->kept = i + 1;
}

static bool is_small(struct bytes word) {
    for (size_t i = 0; i < word.size; i++)
        if (word.data[i] < 'a' || word.data[i] > 'z') return false;
    return word.size > 0;
}

/* "none|all", "NODE|self", "FILE|-": words in small letters are themselves, some in capitals are paths. */
static void offer_choices(struct complete *complete, struct bytes name) {
    for (struct bytes word; grammar_word(&word, &name, "|.");) {
        if (is_small(word)) complete_offer(complete, word, NULL);
        if (one_of(word, "FILE PATH OFFER")) buf_put_text(complete->out, ":file\n");
        if (one_of(word, "DIR")) buf_put_text(complete->out, ":folder\n");
    }
}

static void offer_exits(struct complete *complete) {
    for (int exit = POLICY_LOCAL; exit <= POLICY_METRICS; exit++)
        complete_offer(complete, bytes_of_text(policy_exit_name((enum policy_exit)exit)), "exit");
}

void complete_values(struct complete *complete, const struct command_option *option, struct bytes name) {
    keep_list(complete, name);
    if (option && offer_fixed(complete, option->name)) return;
    if (option && command_is(complete, "request") && strcmp(option->name, "kind") == 0) {
        for (uint8_t kind = 1; kind <= INQUIRY_KIND_LAST; kind++)
            complete_offer(complete, bytes_of_text(inquiry_kind_name(kind)), NULL);
        return;
    }
    if (offer_special(complete, option, name)) return;
    if (one_of(name, "EXIT NAME|EXIT")) offer_exits(complete);
    if (names_agency(complete, option, name)) {
        offer_agencies(complete);
        if (one_of(name, "EXPRESSION")) offer_groups(complete, "group:");
    } else {
        offer_choices(complete, name);
    }
}
