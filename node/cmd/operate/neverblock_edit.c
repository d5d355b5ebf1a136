#include "node/cmd/operate/neverblock_edit.h"

#include "gossip/codec/pack.h"
#include "node/access/access_files.h"
#include "node/base/dir.h"
#include "node/base/fields.h"
#include "node/base/texts.h"
#include "node/cmd/cli/settings_source.h"
#include "node/cmd/operate/neverblock_make.h"
#include "node/formats/json/document_map.h"
#include "node/neverblock/collect.h"
#include "node/neverblock/suffixes.h"
#include "node/neverblock/textlist.h"
#include "node/neverblock/textlist_edit.h"

#include <stdio.h>
#include <string.h>

#define NOTE_BYTES_MAX 200

static bool is_adding(const struct invocation *invocation) { return strcmp(invocation->arguments[0], "add") == 0; }

static bool note_good(const char *note) {
    for (const char *at = note; *at; at++)
        if ((uint8_t)*at < ' ') return false;
    return strlen(note) <= NOTE_BYTES_MAX && pack_utf8_valid(bytes_of_text(note));
}

/* The node only reads the settings of `run --config`, and would overwrite a changed copy. */
static enum outcome file_read(const struct invocation *invocation, struct buf *text) {
    char path[DIR_PATH_MAX], own[DIR_PATH_MAX];
    const enum outcome outcome = settings_source_path(invocation, NULL, COLLECT_OWN, path);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    if (dir_path(own, invocation->dir, COLLECT_OWN) != OK || strcmp(own, path) != 0)
        return command_fail(invocation, OUTCOME_REFUSED, "this node takes the list from %s: edit that file, then `comity reload`",
                            path);
    const enum err err = dir_read_path(text, path, COLLECT_OWN_BYTES_MAX);
    if (err != OK && err != ERR_NOT_FOUND) return command_fail(invocation, command_outcome(err), "%s: %s", path, err_text(err));
    if (text->size > 0 && memchr(text->data, 0, text->size))
        return command_fail(invocation, OUTCOME_REFUSED, "%s is not in UTF-8: save it so, or edit it by hand", path);
    return OUTCOME_SUCCESS;
}

/* `shared`: the entries from the agency's other nodes. The engine tells them what has left either text. */
static enum outcome value_edit(const struct invocation *invocation, struct buf *text, struct buf *shared, const char *value) {
    const char *note = command_has(invocation, "note") ? command_value(invocation, "note") : "", *reason = "";
    const enum err err = is_adding(invocation) ? textlist_add(text, bytes_of_text(value), COLLECT_OWN, note, &reason)
                                               : textlist_remove(text, bytes_of_text(value), &reason);
    if (!is_adding(invocation) && textlist_remove(shared, bytes_of_text(value), &reason) == OK && err == ERR_NOT_FOUND)
        return OUTCOME_SUCCESS;
    if (err == OK || err == ERR_EXISTS) return OUTCOME_SUCCESS;
    if (err == ERR_SYNTAX) return command_usage(invocation, "%s: %s; nothing was changed", value, reason);
    if (err != ERR_NOT_FOUND) return command_fail(invocation, OUTCOME_INTERNAL, "%s", err_text(err));
    return command_fail(invocation, OUTCOME_NOT_FOUND,
                        "%s/" COLLECT_OWN " has no entry %s; nothing was changed. `comity never-block check` names the list that "
                        "protects a value.\nIf one does, and you want to block the value all the same, write \"block anyway: "
                        "VALUE\" into that file, then `comity "
                        "never-block reload`",
                        invocation->dir, value);
}

static enum outcome file_edit(const struct invocation *invocation) {
    SCOPED struct buf text = {0}, shared = {0};
    enum outcome outcome = file_read(invocation, &text);
    const size_t shared_size = dir_read(&shared, invocation->dir, COLLECT_SHARED, COLLECT_OWN_BYTES_MAX) == OK ? shared.size : 0;
    for (size_t i = 1; outcome == OUTCOME_SUCCESS && i < invocation->argument_count; i++)
        outcome = value_edit(invocation, &text, &shared, invocation->arguments[i]);
    enum err err = text.size > COLLECT_OWN_BYTES_MAX ? ERR_TOO_BIG : OK;
    if (outcome == OUTCOME_SUCCESS && err == OK) err = dir_write(invocation->dir, COLLECT_OWN, bytes_of_buf(&text), 0600);
    if (outcome == OUTCOME_SUCCESS && err == OK && shared.size < shared_size)
        err = dir_write(invocation->dir, COLLECT_SHARED, bytes_of_buf(&shared), 0600);
    if (outcome != OUTCOME_SUCCESS || err == OK) return outcome;
    return command_fail(invocation, command_outcome(err), "%s/" COLLECT_OWN ": %s; nothing was changed", invocation->dir,
                        err_text(err));
}

/* What an entry covers. */
enum reach { REACH_ONE, REACH_MANY, REACH_VAST };

static enum reach reach_of(struct observable value, bool tree) {
    if (value.kind == OBSERVABLE_DOMAIN) {
        char name[256];
        snprintf(name, sizeof name, "%.*s", (int)value.value.size, (const char *)value.value.data);
        return !tree ? REACH_ONE : psl_is_public_suffix2(suffixes(), name, PSL_TYPE_ANY) ? REACH_VAST : REACH_MANY;
    }
    const size_t prefix = value.value.data[value.value.size - 1];
    return prefix == 8 * (value.value.size - 1)                   ? REACH_ONE
           : prefix <= (value.kind == OBSERVABLE_IPV4 ? 8u : 16u) ? REACH_VAST
                                                                  : REACH_MANY;
}

/* Says what holds now, for another entry or list may decide otherwise. */
static void result_put(struct buf *out, const struct invocation *invocation, const struct lists *lists, const char *text) {
    struct arena arena = {0};
    struct observable value;
    struct json_out json = json_out_of(out);
    const char *reason;
    const bool tree = strncmp(text, "*.", 2) == 0, adding = is_adding(invocation);
    if (textlist_value(&value, bytes_of_text(tree ? text + 2 : text), &arena, &reason) != OK) return arena_free(&arena);
    const struct lists_verdict verdict = lists_explain(lists, value);
    const enum reach reach = reach_of(value, tree);
    /* Another list stops a whole network or domain for the sake of one value in it, and does not protect the others. */
    const bool stopped = verdict.word == LISTS_STOPPED && (adding || reach == REACH_ONE);
    if (invocation->json) {
        json_out_map(&json, KEY("value", text), KEY("protected", stopped), stopped ? KEY("list", verdict.list) : KEY_NIL("list"));
        json_out_line(&json);
    } else if (!adding && stopped) {
        buf_put_format(out, "%s is removed, but still protected by %s.\n", text, verdict.list);
    } else if (!adding) {
        buf_put_format(out, "%s is removed, and %s may be blocked again.\n", text, reach == REACH_ONE ? "it" : "values within it");
    } else if (stopped) {
        buf_put_format(out, "%s is protected%s: no block list has it from now on.\n", text,
                       reach == REACH_ONE ? "" : ", with all within it");
    } else {
        buf_put_format(out, "%s is listed, but a line \"block anyway\" in " COLLECT_OWN " overrules that.\n", text);
    }
    if (adding && reach == REACH_VAST)
        (void)command_fail(
            invocation, OUTCOME_SUCCESS,
            "warning: %s is a large part of the internet, and your tools no longer block any attacker there. To undo this: "
            "comity never-block remove '%s'",
            text, text);
    arena_free(&arena);
}

enum outcome neverblock_edit(const struct invocation *invocation) {
    struct lists *lists = NULL;
    SCOPED struct buf out = {0};
    int lock = -1;
    if (command_has(invocation, "note") && !note_good(command_value(invocation, "note")))
        return command_usage(invocation, "--note: give one line of at most %d bytes", NOTE_BYTES_MAX);
    /* With a bad line in one of the files, the change would be saved but not come into force. */
    enum outcome outcome = neverblock_make(invocation, NEVERBLOCK_TRY, NULL);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    const enum err err = access_hold(&lock, invocation->dir, true); /* two such commands take turns */
    if (err != OK) return command_fail(invocation, OUTCOME_INTERNAL, "%s/" ACCESS_LOCK ": %s", invocation->dir, err_text(err));
    outcome = file_edit(invocation);
    if (outcome == OUTCOME_SUCCESS) outcome = neverblock_make(invocation, NEVERBLOCK_RELOAD, &lists);
    access_let_go(&lock);
    for (size_t i = 1; outcome == OUTCOME_SUCCESS && i < invocation->argument_count; i++)
        result_put(&out, invocation, lists, invocation->arguments[i]);
    command_print_buf(&out);
    lists_free(lists);
    return outcome;
}

/* --- show --- */

enum outcome neverblock_show(const struct invocation *invocation) {
    char path[DIR_PATH_MAX];
    struct buf text = {0}, out = {0};
    struct json_out json = json_out_of(&out);
    size_t count = 0;
    enum outcome outcome = neverblock_make(invocation, NEVERBLOCK_TRY, NULL);
    if (outcome == OUTCOME_SUCCESS) outcome = settings_source_path(invocation, NULL, COLLECT_OWN, path);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    const enum err err = dir_read_path(&text, path, COLLECT_OWN_BYTES_MAX);
    if (err != OK && err != ERR_NOT_FOUND) outcome = command_fail(invocation, command_outcome(err), "%s: %s", path, err_text(err));
    if (dir_read(&out, invocation->dir, COLLECT_SHARED, COLLECT_OWN_BYTES_MAX) == OK) {
        buf_put_u8(&text, '\n');
        buf_put(&text, bytes_of_buf(&out));
    }
    buf_clear(&out);
    for (struct bytes rest = bytes_of_buf(&text); outcome == OUTCOME_SUCCESS && rest.size > 0;) {
        const struct bytes line = bytes_trimmed(fields_split(&rest, '\n'));
        struct bytes note = line, entry = bytes_trimmed(fields_split(&note, '#')), freed;
        if (entry.size == 0) continue;
        count++;
        if (!invocation->json) {
            buf_put_format(&out, "%.*s\n", (int)line.size, (const char *)line.data);
            continue;
        }
        const bool anyway = textlist_exception(entry, &freed);
        json_out_object(&json);
        json_out_keys(&json, KEY("entry", anyway ? freed : entry), KEY("block_anyway", anyway), KEY("note", bytes_trimmed(note)));
        json_out_object_end(&json);
        json_out_line(&json);
    }
    command_print_buf(&out);
    buf_free(&out);
    buf_free(&text);
    if (outcome != OUTCOME_SUCCESS || count > 0) return outcome;
    return command_fail(invocation, outcome,
                        "note: this agency has no entries of its own; `comity never-block add VALUE` adds one");
}
