#include "node/cmd/publish/marking_questions.h"
#include "node/formats/json/document_map.h"

#include "node/cmd/cli/setup.h"
#include "node/formats/markings/answers_file.h"
#include "node/base/dir.h"
#include "node/base/log.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define MEANINGS                                                                                                                   \
    "TLP:CLEAR, TLP:GREEN, TLP:AMBER, TLP:AMBER+STRICT, TLP:RED, PAP:..., AUTHORITY:LEVEL, or none if it restricts nobody"

void marking_questions_free(struct marking_questions *questions) {
    free(questions->list);
    arena_free(&questions->texts);
    *questions = (struct marking_questions){0};
}

static struct marking_question *question_of(struct marking_questions *questions, const struct intake_unsure *unsure) {
    for (size_t i = 0; i < questions->count; i++)
        if (bytes_equal(questions->list[i].name, unsure->name) && bytes_equal(questions->list[i].id, unsure->id))
            return &questions->list[i];
    if (questions->count == MARKING_QUESTIONS_MAX) return NULL;
    struct marking_question *grown = array_room(questions->list, questions->count, &questions->capacity, sizeof *grown);
    if (!grown) return NULL;
    questions->list = grown;
    struct marking_question *question = &questions->list[questions->count++];
    *question = (struct marking_question){.name = arena_copy(&questions->texts, unsure->name),
                                          .id = arena_copy(&questions->texts, unsure->id)};
    return question;
}

void marking_questions_add(struct marking_questions *questions, const struct intake_unsure *unsure, const char *path,
                           uint64_t line) {
    struct marking_question *question = question_of(questions, unsure);
    size_t at = 0;
    if (!question) {
        questions->left_out++;
        return;
    }
    if (question->objects++ == 0) {
        question->path = arena_copy(&questions->texts, bytes_of_text(path));
        question->line = line;
    }
    while (at < question->source_count && !bytes_equal(question->sources[at], unsure->source)) at++;
    if (at == question->source_count && at < MARKING_SOURCES_MAX)
        question->sources[question->source_count++] = arena_copy(&questions->texts, unsure->source);
}

/* --- refusals --- */

/* Appends NAME, escaped for use inside single quotes in a shell. */
static void name_quoted(struct buf *out, struct bytes name) {
    char safe[ANSWERS_NAME_BYTES_MAX * 4 + 1];
    log_escape(safe, sizeof safe, name);
    for (const char *at = safe; *at; at++)
        if (*at == '\'')
            buf_put_text(out, "'\\''");
        else
            buf_put_u8(out, (uint8_t)*at);
}

static void what_put(struct buf *out, const struct marking_question *question) {
    char safe[ANSWERS_NAME_BYTES_MAX * 4 + 1];
    log_escape(safe, sizeof safe, question->name);
    buf_put_format(out, "the marking \"%s\"", safe);
    if (question->id.size == 0 || bytes_equal(question->id, question->name)) return;
    log_escape(safe, sizeof safe, question->id);
    buf_put_format(out, " (%s)", safe);
}

static void where_put(struct buf *out, const struct marking_question *question) {
    char safe[2048];
    log_escape(safe, sizeof safe, question->path);
    buf_put_format(out, "%" PRIu64 " object%s, the first at line %" PRIu64 " of %s", question->objects,
                   question->objects == 1 ? "" : "s", question->line, safe);
}

void marking_questions_text(const struct marking_questions *questions, struct buf *out) {
    for (size_t i = 0; i < questions->count; i++) {
        const struct marking_question *question = &questions->list[i];
        buf_put_text(out, "refused: ");
        where_put(out, question);
        buf_put_text(out, ": ");
        what_put(out, question);
        buf_put_text(out, " is not understood. Say what it means: --marking '");
        name_quoted(out, question->name);
        buf_put_text(out, "=LABEL' with the label that it stands for, such as TLP:RED, or =none if it restricts nobody; "
                          "--remember saves the answer [marking.unknown]\n");
    }
    if (questions->left_out > 0)
        buf_put_format(out, "... and %" PRIu64 " more with other markings that are not understood\n", questions->left_out);
}

void marking_questions_json(const struct marking_questions *questions, struct json_out *json) {
    json_out_array(json);
    for (size_t i = 0; i < questions->count; i++) {
        const struct marking_question *question = &questions->list[i];
        json_out_object(json);
        json_out_keys(json, KEY("marking", question->name), question->id.size > 0 ? KEY("id", question->id) : KEY_NIL("id"),
                      KEY("objects", question->objects), KEY("file", question->path), KEY("line", question->line));
        json_out_key(json, "sources");
        json_out_array(json);
        for (size_t k = 0; k < question->source_count; k++) json_out_string(json, question->sources[k]);
        json_out_array_end(json);
        json_out_object_end(json);
    }
    json_out_array_end(json);
}

/* --- at the terminal --- */

/* Prompts and reads a line without its newline; false at the end of the input. */
static bool line_ask(const char *prompt, char *out, size_t room) {
    fprintf(stderr, "%s", prompt);
    fflush(stderr);
    if (!fgets(out, (int)room, stdin)) return false;
    out[strcspn(out, "\r\n")] = 0;
    return true;
}

static void question_put(const struct marking_question *question) {
    SCOPED struct buf out = {0};
    buf_put_text(&out, "\n");
    what_put(&out, question);
    buf_put_text(&out, " appears on ");
    where_put(&out, question);
    buf_put_text(&out, ".\nThis node does not know what it means: " MEANINGS ". Enter leaves these objects out.\n");
    if (!out.failed) fprintf(stderr, "%.*s", (int)out.size, (const char *)out.data);
}

static enum outcome keep_ask(const struct invocation *invocation, const struct marking_question *question,
                             const struct answer *answer) {
    char line[16], safe[ANSWERS_NAME_BYTES_MAX * 4 + 1], prompt[sizeof safe + 80];
    enum outcome outcome = OUTCOME_SUCCESS;
    for (size_t i = 0; i < question->source_count && outcome == OUTCOME_SUCCESS; i++) {
        log_escape(safe, sizeof safe, question->sources[i]);
        snprintf(prompt, sizeof prompt, "Save this answer for objects created by %s? [y/N] ", safe[0] ? safe : "this source");
        if (line_ask(prompt, line, sizeof line) && (line[0] == 'y' || line[0] == 'Y'))
            outcome = marking_answers_keep(invocation, question->sources[i], answer);
    }
    return outcome;
}

enum outcome marking_questions_ask(const struct marking_questions *questions, const struct invocation *invocation,
                                   struct answers *answers, size_t *answered) {
    enum outcome outcome = OUTCOME_SUCCESS;
    char line[ANSWERS_NAME_BYTES_MAX];
    *answered = 0;
    for (size_t i = 0; i < questions->count && outcome == OUTCOME_SUCCESS; i++) {
        const struct marking_question *question = &questions->list[i];
        struct bytes name = question->name;
        enum err err = ERR_RANGE;
        question_put(question);
        while (err == ERR_RANGE) {
            if (!line_ask("It means: ", line, sizeof line)) return outcome;
            if (!line[0]) break;
            err = answers_add(answers, bytes_of(NULL, 0), name, bytes_of_text(line), true);
            if (err == ERR_RANGE) fprintf(stderr, "That is none of these. ");
        }
        if (!line[0]) continue;
        if (err != OK) return command_fail(invocation, OUTCOME_INTERNAL, "%s", err_text(err));
        ++*answered;
        outcome = keep_ask(invocation, question, answers_find(answers, bytes_of(NULL, 0), name, bytes_of(NULL, 0)));
    }
    return outcome;
}

/* --- definitions of markings from --marking and markings.yaml --- */

static enum outcome file_read(const struct invocation *invocation, struct buf *yaml, struct answers *out) {
    char message[ANSWERS_ERROR_BYTES] = "";
    enum err err = dir_read(yaml, invocation->dir, ANSWERS_FILE, ANSWERS_FILE_BYTES_MAX);
    if (err == ERR_NOT_FOUND) return OUTCOME_SUCCESS;
    if (err == OK) err = answers_file_read(out, bytes_of_buf(yaml), message);
    if (err == OK) return OUTCOME_SUCCESS;
    return command_fail(invocation, command_outcome(err), "%s/%s", invocation->dir, message[0] ? message : err_text(err));
}

static enum outcome option_read(const struct invocation *invocation, const char *text, struct answers *out) {
    const char *equals = strrchr(text, '=');
    enum err err = ERR_RANGE;
    if (equals) err = answers_add(out, bytes_of(NULL, 0), bytes_of(text, (size_t)(equals - text)), bytes_of_text(equals + 1), true);
    if (err == ERR_RANGE) return command_usage(invocation, "--marking %s: write NAME=MEANING; a meaning is " MEANINGS, text);
    return err == OK ? OUTCOME_SUCCESS : command_fail(invocation, OUTCOME_INTERNAL, "%s", err_text(err));
}

enum outcome marking_answers(const struct invocation *invocation, struct answers *out) {
    SCOPED struct buf yaml = {0};
    const char *text;
    *out = (struct answers){0};
    enum outcome outcome = file_read(invocation, &yaml, out);
    for (size_t i = 0; outcome == OUTCOME_SUCCESS && (text = command_value_at(invocation, "marking", i)); i++)
        outcome = option_read(invocation, text, out);
    return outcome;
}

enum outcome marking_answers_keep(const struct invocation *invocation, struct bytes source, const struct answer *answer) {
    SCOPED struct buf yaml = {0};
    struct answers known = {0};
    enum outcome outcome = setup_owner(invocation);
    if (outcome == OUTCOME_SUCCESS) outcome = file_read(invocation, &yaml, &known);
    const struct answer *before = outcome == OUTCOME_SUCCESS ? answers_find(&known, source, answer->name, bytes_of(NULL, 0)) : NULL;
    if (outcome == OUTCOME_SUCCESS &&
        !(before && bytes_equal(before->source, source) && bytes_equal(before->meaning, answer->meaning))) {
        answers_file_add(&yaml, source, answer->name, answer->meaning);
        enum err err = buf_result(&yaml);
        if (err == OK)
            err = yaml.size > ANSWERS_FILE_BYTES_MAX ? ERR_TOO_BIG
                                                     : dir_write(invocation->dir, ANSWERS_FILE, bytes_of_buf(&yaml), 0600);
        if (err != OK)
            outcome = command_fail(invocation, command_outcome(err), "%s/%s: %s", invocation->dir, ANSWERS_FILE, err_text(err));
    }
    answers_free(&known);
    return outcome;
}

/* --- asking the user during a publication --- */

enum outcome marking_talk_open(struct marking_talk *talk, const struct invocation *invocation) {
    *talk = (struct marking_talk){0};
    if (command_has(invocation, "remember") && !command_has(invocation, "marking"))
        return command_usage(invocation, "--remember saves the answers of --marking: give --marking NAME=MEANING too");
    return marking_answers(invocation, &talk->answers);
}

void marking_talk_close(struct marking_talk *talk) {
    answers_free(&talk->answers);
    marking_questions_free(&talk->questions);
    arena_free(&talk->texts);
}

static void use_note(struct marking_talk *talk, size_t answer, struct bytes source) {
    for (size_t i = 0; i < talk->use_count; i++)
        if (talk->uses[i].answer == answer && bytes_equal(talk->uses[i].source, source)) return;
    if (talk->use_count < MARKING_TALK_USES_MAX)
        talk->uses[talk->use_count++] = (struct marking_use){answer, arena_copy(&talk->texts, source)};
}

void marking_talk_answered(struct marking_talk *talk, const struct answer *answer, struct bytes source) {
    if (!answer->fresh) return;
    talk->fresh = true;
    use_note(talk, (size_t)(answer - talk->answers.list), source);
}

bool marking_talk_takes(const struct marking_talk *talk) { return !talk->again || talk->fresh; }

void marking_talk_next(struct marking_talk *talk) { talk->fresh = false; }

struct bytes marking_talk_source(const struct invocation *invocation, const char *path) {
    const char *name = command_value(invocation, "made-by"), *slash = strrchr(path, '/');
    return bytes_of_text(name ? name : strcmp(path, "-") == 0 ? "" : slash ? slash + 1 : path);
}

enum outcome marking_talk_remember(const struct marking_talk *talk, const struct invocation *invocation) {
    enum outcome outcome = OUTCOME_SUCCESS;
    if (!command_has(invocation, "remember") || command_has(invocation, "dry-run")) return OUTCOME_SUCCESS;
    for (size_t i = 0; i < talk->use_count && outcome == OUTCOME_SUCCESS; i++)
        outcome = marking_answers_keep(invocation, talk->uses[i].source, &talk->answers.list[talk->uses[i].answer]);
    return outcome;
}

bool marking_talk_asks(const struct invocation *invocation, const char *path) {
    bool lint = strcmp(invocation->command->name, "lint") == 0 || command_has(invocation, "dry-run");
    return !lint && !invocation->json && strcmp(path, "-") != 0 && isatty(STDIN_FILENO) && isatty(STDERR_FILENO);
}

enum outcome marking_talk_ask(struct marking_talk *talk, const struct invocation *invocation, bool *again) {
    size_t answered = 0;
    *again = false;
    if (talk->questions.count == 0) return OUTCOME_SUCCESS;
    /* The objects whose markings the user defined in an earlier round of questions have been published, so those definitions no
       longer count as new. */
    for (size_t i = 0; i < talk->answers.count; i++) talk->answers.list[i].fresh = false;
    enum outcome outcome = marking_questions_ask(&talk->questions, invocation, &talk->answers, &answered);
    marking_questions_free(&talk->questions);
    *again = talk->again = answered > 0;
    return outcome;
}
