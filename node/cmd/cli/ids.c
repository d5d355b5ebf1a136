#include "node/cmd/cli/ids.h"

#include "gossip/statements/alert.h"
#include "node/cmd/cli/client.h"
#include "node/cmd/cli/matter_list.h"
#include "node/cmd/cli/grammar.h"
#include "node/cmd/cli/terminal.h"
#include "node/control/matter.h"
#include "node/control/requests_objects.h"
#include "node/formats/json/document.h"
#include "node/formats/values/observable.h"
#include "node/formats/values/stixid.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#define DIGITS_MIN     8  /* the fewest digits of an abbreviated id; with fewer, a typing error would often name another object */
#define CANDIDATES_MAX 10 /* the most matching ids that are listed when an abbreviation is ambiguous */
#define HEX            "0123456789abcdefABCDEF"

/* The kinds of id that one argument or option of a command accepts. */
struct wanted {
    bool object, own;
    bool recalled;       /* an object that this agency has recalled counts too */
    bool or_value;       /* the argument may also be a plain value, such as an address, which is then not replaced by an id */
    const char *type;    /* the STIX type that the named object must have; null: any */
    const char *command; /* the argument accepts the ids that this command lists, such as those of "request"; null: no such ids */
};

/* The different whole ids that an abbreviation or a value on the command line may stand for. */
struct candidates {
    const struct invocation *invocation;
    struct wanted wanted;
    const char *typed;
    bool exact; /* the typed text is itself a whole id */
    size_t count;
    char ids[CANDIDATES_MAX][ITEM_ID_BYTES_MAX + 1];
    char plain[ITEM_ID_BYTES_MAX + 1]; /* of `recall`: the id that the first one's value has outside any list */
    struct buf lines;
};

static bool command_is(const struct invocation *invocation, const char *name) {
    return strcmp(invocation->command->name, name) == 0;
}

static bool command_recalls(const struct invocation *invocation) {
    const char *verb = invocation->argument_count > 0 ? invocation->arguments[0] : "";
    if (command_is(invocation, "recall")) return strcmp(verb, "status") != 0;
    return command_is(invocation, "publication") && strcmp(verb, "recall") == 0;
}

/* True if the command applies only to this agency's own objects: only the author recalls an object, or gives permission to share
   it. */
static bool only_own(const struct invocation *invocation) {
    return command_is(invocation, "recall") ||
           (command_is(invocation, "correct") && strcmp(invocation->arguments[0], "show") != 0) ||
           (command_is(invocation, "permission") && !grammar_names("ask show", bytes_of_text(invocation->arguments[0])));
}

/* Finds which kinds of id an argument accepts from its placeholder in the command's form, such as "OBJECT-ID|REQUEST-ID" or
   "ID...". Returns false if it accepts no id. */
static bool wanted_read(struct wanted *out, const struct invocation *invocation, const char *owner, struct bytes placeholder) {
    *out = (struct wanted){0};
    for (struct bytes word; grammar_word(&word, &placeholder, "|.");) {
        if (bytes_equal_text(word, "VALUE")) out->or_value = true;
        if (bytes_equal_text(word, "ALERT-ID")) out->type = ALERT_TYPE;
        if (bytes_equal_text(word, "TASK-ID")) out->type = TASK_TYPE;
        if (bytes_equal_text(word, "OBJECT-ID") || out->type) out->object = true;
        if (bytes_equal_text(word, "REQUEST-ID")) out->command = "request";
        if (bytes_equal_text(word, "ID") || bytes_equal_text(word, "ENTRY")) out->command = owner;
    }
    out->recalled = strcmp(owner, "again") == 0 || (command_is(invocation, "recall") && !command_recalls(invocation));
    out->own = out->recalled || only_own(invocation);
    return out->object || out->command;
}

static void candidate_add(struct candidates *found, struct bytes id, struct bytes about) {
    found->exact = found->exact || bytes_equal_text(id, found->typed);
    for (size_t i = 0; i < found->count && i < CANDIDATES_MAX; i++)
        if (bytes_equal_text(id, found->ids[i])) return;
    if (id.size == 0 || id.size > ITEM_ID_BYTES_MAX || memchr(id.data, 0, id.size) || found->count++ >= CANDIDATES_MAX) return;
    memcpy(found->ids[found->count - 1], id.data, id.size);
    buf_put_text(&found->lines, "\n  ");
    const size_t start = found->lines.size;
    buf_put_format(&found->lines, "%.*s  %.*s", (int)id.size, (const char *)id.data, (int)about.size,
                   about.size > 0 ? (const char *)about.data : "");
    for (size_t i = start; i < found->lines.size; i++)
        /* replace newlines, so that a partner's text cannot add a false line to the list of matching ids */
        if (found->lines.data[i] == '\n') found->lines.data[i] = ' ';
}

/* --- matters --- */

static bool is_matter(const char *text) {
    const size_t kind = strcspn(text, "-");
    return text[kind] == '-' && matter_kind_of(bytes_of(text, kind)) != MATTER_NONE;
}

/* True if `typed` is the beginning of this matter's id, with at least DIGITS_MIN digits after its last dash. A short numbered id,
   such as request-17, cannot be abbreviated. */
static bool matter_begins(struct bytes id, const char *typed) {
    const char *digits = strrchr(typed, '-') + 1;
    const size_t size = strlen(typed);
    return strlen(digits) >= DIGITS_MIN && id.size >= (size_t)(digits - typed) + 2 * (size_t)DIGITS_MIN && id.size >= size &&
           strncasecmp((const char *)id.data, typed, size) == 0;
}

struct matter_look {
    struct candidates *found;
    struct bytes command; /* the command that settles the matter whose id the user typed */
    size_t alike;         /* number of open matters that are settled by the same command as the matter whose id the user typed */
};

static void matter_take(void *context, struct bytes matter) {
    struct matter_look *look = context;
    const struct bytes id = document_string(matter, "id");
    if (look->found->exact || !(bytes_equal_text(id, look->found->typed) || matter_begins(id, look->found->typed))) return;
    look->command = document_string(matter, "command");
    candidate_add(look->found, id, document_string(matter, "cause"));
}

static struct bytes without_options(struct bytes command) {
    for (size_t i = 0; i + 1 < command.size; i++)
        if (command.data[i] == ' ' && command.data[i + 1] == '-') return bytes_of(command.data, i);
    return command;
}

static void alike_count(void *context, struct bytes matter) {
    struct matter_look *look = context;
    look->alike += bytes_equal(without_options(document_string(matter, "command")), without_options(look->command));
}

/* The user typed a matter's id: replaces it with the id that the matter's settling command contains, such as the ID of "comity
   request answer ID FILE". */
static enum outcome subject_take(struct candidates *found, const struct matter_look *look) {
    const struct invocation *invocation = found->invocation;
    struct bytes words[4] = {0}, left = look->command;
    for (size_t i = 0; i < 4; i++) (void)grammar_word(&words[i], &left, " ");
    const struct bytes id = words[3];
    const bool fits =
        (found->wanted.object && stixid_type(id).size > 0) ||
        (found->wanted.command && bytes_equal_text(words[1], found->wanted.command) && id.size > 0 && id.data[0] != '-');
    if (!fits)
        return command_fail(invocation, OUTCOME_REFUSED, "the matter %s has no id for this command; its own command is `%.*s`",
                            found->typed, (int)look->command.size, (const char *)look->command.data);
    /* Refuse if several requests for permission wait for this object: an answer that names only the object would apply to every
       agency that asked, and to all their recipients. */
    if (command_is(invocation, "permission") && look->alike > 1 && !command_has(invocation, "to"))
        return command_fail(invocation, OUTCOME_REFUSED,
                            "%zu permissions for this object wait, and nothing was done: name one with --for and --to. `comity "
                            "permission list` shows them",
                            look->alike);
    found->count = 0;
    memset(found->ids, 0, sizeof found->ids);
    candidate_add(found, id, look->command);
    found->exact = false;
    return OUTCOME_SUCCESS;
}

static enum outcome matters_look(struct client *client, struct candidates *found) {
    SCOPED struct buf document = {0};
    struct matter_look look = {.found = found};
    char kind[MATTER_ID_BYTES] = "";
    memcpy(kind, found->typed, strcspn(found->typed, "-"));
    enum outcome outcome = matter_list(client, kind, 0, &document);
    if (outcome == OUTCOME_SUCCESS) document_each(bytes_of_buf(&document), "matters", matter_take, &look);
    if ((found->exact || found->count == 1) && !command_is(found->invocation, "matter")) {
        document_each(bytes_of_buf(&document), "matters", alike_count, &look);
        outcome = subject_take(found, &look);
    }
    return outcome;
}

/* --- objects --- */

/* True if the text looks like the beginning of a STIX id, with or without its type: "indicator--3f1c9a52", or "3f1c9a52-7b0e". */
static bool may_begin_id(const char *text) {
    const char *dashes = strstr(text, "--"), *uuid = dashes ? dashes + 2 : text;
    return strspn(uuid, HEX) == DIGITS_MIN && uuid[strspn(uuid, HEX "-")] == 0;
}

/* Ids are stored in lower case. */
static const char *lower(char out[static ITEM_ID_BYTES_MAX + 1], const char *text) {
    size_t size = 0;
    for (; text[size] && size < ITEM_ID_BYTES_MAX; size++) out[size] = (char)tolower((unsigned char)text[size]);
    out[size] = 0;
    return out;
}

/* A recall covers a value in all lists, so these are one candidate. That of a kept object would leave out the published ones. */
static bool relative_take(struct candidates *found, struct bytes document) {
    const struct bytes id = document_string(document, "id"), plain = document_string(document, "plain");
    if (plain.size == 0 || plain.size > ITEM_ID_BYTES_MAX || id.size != plain.size) return false;
    if (found->count == 0) memcpy(found->plain, plain.data, plain.size);
    if (found->count == 0 || !bytes_equal_text(plain, found->plain)) return false;
    if (document_flag(document, "own")) memcpy(found->ids[0], id.data, id.size);
    return true;
}

static enum err object_take(void *context, const struct frame *frame) {
    struct candidates *found = context;
    const struct bytes author = document_string(frame->body, "author");
    const char *from = command_value(found->invocation, "from");
    if (frame->type != FRAME_ANSWER_DOCUMENT) return ERR_FORMAT;
    if (document_flag(frame->body, "recalled") && !found->wanted.recalled) return OK;
    const bool recalls = command_is(found->invocation, "recall");
    const bool kept = document_flag(frame->body, "kept") && (recalls || command_is(found->invocation, "correct"));
    if (found->wanted.own && !document_flag(frame->body, "own") && !kept) return OK;
    if (recalls && relative_take(found, frame->body)) return OK;
    if (found->wanted.type && !bytes_equal_text(document_string(frame->body, "type"), found->wanted.type)) return OK;
    if (!from || bytes_equal_text(author, from)) candidate_add(found, document_string(frame->body, "id"), author);
    return OK;
}

static enum outcome objects_look(struct client *client, struct candidates *found) {
    struct observable meanings[OBSERVABLE_CANDIDATES_MAX];
    struct arena arena = {0};
    SCOPED struct buf values = {0};
    struct ask_meant ask = {.text = bytes_of_text(found->typed)};
    char beginning[ITEM_ID_BYTES_MAX + 1];
    uint64_t next = 0;
    ask.values =
        observables_list(&values, meanings, found->wanted.or_value ? 0 : observable_guess_named(meanings, ask.text, &arena));
    enum outcome outcome = client_counts(client, QUESTION_OF(MEANT, ask_meant, &ask), object_take, found, &next, 1);
    ask.from = may_begin_id(found->typed) ? 1 : 0;
    ask.text = bytes_of_text(lower(beginning, found->typed));
    while (outcome == OUTCOME_SUCCESS && ask.from > 0 && !found->exact && found->count <= CANDIDATES_MAX) {
        outcome = client_counts(client, QUESTION_OF(MEANT, ask_meant, &ask), object_take, found, &next, 1);
        ask.from = next;
    }
    arena_free(&arena);
    return outcome;
}

/* --- one text --- */

/* True if a node is running. If none is, ids are left as typed, so that the command itself reports the error, which may be in its
   options. */
static bool node_answers(const struct invocation *invocation) {
    struct channel channel;
    if (control_connect(&channel, invocation->dir) != OK) return false;
    channel_close(&channel);
    return true;
}

static enum outcome candidates_find(struct candidates *found) {
    const struct bytes text = bytes_of_text(found->typed);
    const bool matter = is_matter(found->typed);
    struct client client;
    if (text.size == 0 || text.size > ITEM_VALUE_BYTES_MAX || !pack_utf8_valid(text) || stixid_type(text).size > 0)
        return OUTCOME_SUCCESS;
    if ((!matter && !found->wanted.object) || !node_answers(found->invocation)) return OUTCOME_SUCCESS;
    enum outcome outcome = client_open(&client, found->invocation);
    if (outcome == OUTCOME_SUCCESS && command_recalls(found->invocation)) client_recalling(&client);
    if (outcome == OUTCOME_SUCCESS && matter) outcome = matters_look(&client, found);
    if (outcome == OUTCOME_SUCCESS && found->count == 0 && found->wanted.object) outcome = objects_look(&client, found);
    client_close(&client);
    return outcome;
}

/* The whole ids that replace abbreviations on a command line, kept here so that they can be freed. */
struct replaced {
    char **texts;
    size_t count;
};

/* If the argument `typed` stands for one id of a kind that its placeholder in the help accepts, sets `*out` to that whole id.
   Otherwise leaves `*out` unchanged. */
static enum outcome text_resolve(const struct invocation *invocation, const char *owner, struct bytes placeholder,
                                 const char *typed, struct replaced *replaced, char **out) {
    struct candidates found = {.invocation = invocation, .typed = typed};
    if (!wanted_read(&found.wanted, invocation, owner, placeholder)) return OUTCOME_SUCCESS;
    if (found.wanted.or_value && !may_begin_id(typed)) return OUTCOME_SUCCESS;
    /* Where a plain value is allowed too, bare digits may be a telephone number. A query takes them as one. The subject of an
       alert, task or request must not be guessed, because it would be tied to nobody, or to the wrong person. */
    const bool bare = found.wanted.or_value && !strstr(typed, "--");
    if (bare && !bytes_equal_text(placeholder, "OBJECT-ID|VALUE")) return OUTCOME_SUCCESS;
    enum outcome outcome = candidates_find(&found);
    if (outcome == OUTCOME_SUCCESS && bare && found.count == 1 && typed[strspn(typed, "0123456789-")] == 0)
        outcome = command_fail(invocation, OUTCOME_REFUSED,
                               "'%s' may be a number or an id, and nothing was done. Put phone: or document: before it, or give %s",
                               typed, found.ids[0]);
    /* The command itself completes the digits of its own kind of id. */
    char digits[ITEM_ID_BYTES_MAX + 1];
    if (found.count == 0 && found.wanted.command && typed[strspn(typed, HEX)] == 0 && strlen(typed) <= ITEM_ID_BYTES_MAX)
        candidate_add(&found, bytes_of_text(lower(digits, typed)), bytes_of(NULL, 0));
    if (outcome == OUTCOME_SUCCESS && !found.exact && found.count > 1)
        outcome = command_fail(invocation, OUTCOME_REFUSED, "'%s' is ambiguous, and nothing was done. Give one of these ids:%.*s%s",
                               typed, (int)found.lines.size, (const char *)found.lines.data,
                               found.count > CANDIDATES_MAX ? "\n  and others" : "");
    buf_free(&found.lines);
    if (outcome != OUTCOME_SUCCESS || found.exact || found.count == 0) return outcome;
    char *id = strdup(found.ids[0]);
    if (!id) return command_fail(invocation, OUTCOME_INTERNAL, "%s", err_text(ERR_MEMORY));
    *out = replaced->texts[replaced->count++] = id;
    if (terminal_present() && !may_begin_id(typed)) return OUTCOME_SUCCESS; /* a person goes on with the value */
    return command_fail(invocation, OUTCOME_SUCCESS, "note: %s is %s", typed, id);
}

enum outcome ids_again(const struct invocation *invocation, const char *typed, char **out) {
    *out = NULL;
    if (!may_begin_id(typed)) return OUTCOME_SUCCESS;
    return text_resolve(invocation, "again", bytes_of_text("OBJECT-ID"), typed, &(struct replaced){.texts = out}, out);
}

/* --- the command line --- */

/* What the form has for argument `index`, such as "OBJECT-ID". */
static struct bytes placeholder_at(const struct invocation *invocation, size_t index) {
    const size_t skipped = invocation->form->verb != NULL;
    return index < skipped ? bytes_of(NULL, 0) : grammar_argument(invocation->form, index - skipped);
}

/* Replaces abbreviated ids in the options' values with whole ids. An option's name says which kind of id it takes: --agreement ID
   takes the ids that `comity agreement` lists. */
static enum outcome options_resolve(struct invocation *whole, struct replaced *replaced) {
    const struct command_option *options = whole->command->options;
    enum outcome outcome = OUTCOME_SUCCESS;
    for (size_t i = 0; outcome == OUTCOME_SUCCESS && i < whole->given_count; i++) {
        struct command_given *given = &whole->given[i];
        const struct command_option *option = &options[given->option];
        char *id = NULL;
        if (option->argument)
            outcome = text_resolve(whole, option->name, bytes_of_text(option->argument), given->value, replaced, &id);
        if (id) given->value = id;
        whole->values[given->option] = given->value;
    }
    return outcome;
}

static char **typed_arguments; /* of the command that runs */

const char *ids_value_typed(const struct invocation *invocation, size_t index) {
    const char *typed = typed_arguments && index < invocation->argument_count ? typed_arguments[index] : NULL;
    if (!typed || typed == invocation->arguments[index] || is_matter(typed)) return NULL;
    return may_begin_id(typed) ? NULL : typed;
}

enum outcome ids_run(const struct invocation *invocation, enum outcome (*run)(const struct invocation *invocation)) {
    if (!ids_help(invocation->command)) return run(invocation);
    const size_t count = invocation->argument_count;
    struct invocation whole = *invocation;
    struct replaced replaced = {.texts = calloc(count + invocation->given_count + 1, sizeof(char *))};
    whole.arguments = calloc(count + 1, sizeof(char *));
    enum outcome outcome = OUTCOME_INTERNAL;
    if (replaced.texts && whole.arguments) {
        memcpy(whole.arguments, invocation->arguments, count * sizeof(char *));
        outcome = options_resolve(&whole, &replaced);
        for (size_t i = 0; outcome == OUTCOME_SUCCESS && i < count; i++)
            outcome = text_resolve(invocation, invocation->command->name, placeholder_at(invocation, i), invocation->arguments[i],
                                   &replaced, &whole.arguments[i]);
        typed_arguments = invocation->arguments;
        if (outcome == OUTCOME_SUCCESS) outcome = run(&whole);
        typed_arguments = NULL;
    } else {
        command_fail(invocation, outcome, "%s", err_text(ERR_MEMORY));
    }
    for (size_t i = 0; i < replaced.count; i++) free(replaced.texts[i]);
    free(replaced.texts);
    free(whole.arguments);
    return outcome;
}

/* Has an argument of any form this text in its placeholder? */
static bool takes(const struct command *command, const char *part) {
    for (const struct command_form *form = NULL; (form = grammar_next(command, form)) != NULL;)
        if (strstr(form->arguments, part)) return true;
    return false;
}

const char *ids_help(const struct command *command) {
    if (takes(command, "VALUE|OBJECT-ID")) return "Of an object's id, the type and the first 8 digits are enough.";
    if (takes(command, "-ID"))
        return "To name an object, give its id, the first 8 or more digits of the id (with or without the type), a value that no "
               "other\n"
               "object has, or the id of an open matter about it. An object that is no longer stored needs its whole id.";
    if (takes(command, "ENTRY")) return "An ENTRY may also be the id that `comity matter` lists for it.";
    if (takes(command, "ID")) return "Of an ID, the first 8 digits are enough. The id that `comity matter` lists is taken too.";
    return NULL;
}
