#include "node/cmd/cli/file_parts.h"

#include "gossip/records/proof.h"
#include "node/base/clock.h"
#include "node/cmd/cli/consent.h"
#include "node/cmd/cli/dealing.h"
#include "node/cmd/cli/own_records.h"
#include "node/cmd/cli/private_file.h"
#include "node/cmd/cli/recall_notice.h"
#include "node/cmd/cli/textfile.h"
#include "node/identity/trust_files.h"
#include "node/control/answer.h"
#include "node/control/requests_objects.h"
#include "node/formats/values/own_list.h"
#include "node/formats/values/stixid.h"
#include "node/formats/json/document.h"
#include "node/control/requests_publications.h"
#include "node/reader/file_reading.h"

#include <errno.h>
#include <fcntl.h>
#include <sodium.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

/* --- splitting a file into objects --- */

static struct bytes name_of(const char *path) {
    const char *slash = strrchr(path, '/');
    return bytes_of_text(slash ? slash + 1 : path);
}

/* A file that is only kept never waits. */
static enum outcome unread_ask(const struct invocation *invocation, const char *path, const struct file_reading *reading) {
    char why[FILE_FAULT_WORDS_BYTES];
    if (bytes_equal_text(dealing_value(invocation, "to"), LIST_SELF)) return OUTCOME_SUCCESS;
    if (reading->fault == FILE_READ && reading->opaque)
        return command_fail(
            invocation, OUTCOME_SUCCESS,
            "note: %s is or holds a picture, a sample or a capture: of that, only the name and plain strings are checked", path);
    if (reading->fault == FILE_READ) return OUTCOME_SUCCESS;
    const bool allowed = command_has(invocation, "unread"), asks = !allowed && consent_wanted(invocation);
    const enum outcome outcome =
        command_fail(invocation, allowed || asks ? OUTCOME_SUCCESS : OUTCOME_REFUSED,
                     "%s%s cannot be checked for markings and restricted values, since %s%s", allowed ? "note: " : "", path,
                     file_fault_words(why, reading), allowed || asks ? "" : ". Read it yourself; if it may go, give --unread");
    return asks ? consent_ask(invocation, bytes_of(NULL, 0), "Have you read it, and may it go?") : outcome;
}

/* Reads the very bytes that will be sent, whatever becomes of the file meanwhile. */
static enum outcome content_read(const struct invocation *invocation, struct outer_label *label, struct buf *words,
                                 const char *path, struct bytes content) {
    struct file_reading reading = {};
    file_read(&reading, UNPACKER_JUDGE, name_of(path), content);
    textfile_path_label(label, path);
    file_reading_judged(&reading, name_of(path), content, label, words);
    const enum outcome outcome = unread_ask(invocation, path, &reading);
    file_reading_free(&reading);
    return outcome;
}

static void bundle_put(const struct invocation *invocation, struct buf *out, const char *path, const char *answers,
                       struct bytes content, const struct buf *words, char id[static FILE_ID_BYTES]) {
    struct file_bundle file = {.name = name_of(path),
                               .content = content,
                               .read = words != NULL,
                               .words = words ? bytes_of_buf(words) : bytes_of(NULL, 0),
                               .about = dealing_value(invocation, "about"),
                               .answers = bytes_of_text(answers ? answers : ""),
                               .now_ms = clock_wall_ms()};
    for (size_t i = 0; i < FILE_LINKS_MAX; i++) file.linked[i] = asked_text(command_value_at(invocation, "linked-to", i));
    randombytes_buf(file.uuid, sizeof file.uuid);
    file_bundle_write(out, &file, id);
}

enum outcome file_parts_make(const struct invocation *invocation, const char *path, struct bytes content, const char *answers,
                             struct buf *out, char id[static FILE_ID_BYTES], struct outer_label *label) {
    SCOPED struct buf words = {};
    if (content.size > FILE_PARTS_BYTES_MAX)
        return command_fail(invocation, OUTCOME_REFUSED, "%s is larger than %u MiB, the limit for a file", path,
                            FILE_PARTS_BYTES_MAX >> 20);
    if (content.size == 0) return command_fail(invocation, OUTCOME_REFUSED, "%s is empty", path);
    const enum outcome outcome = label ? content_read(invocation, label, &words, path, content) : OUTCOME_SUCCESS;
    if (outcome != OUTCOME_SUCCESS) return outcome;
    bundle_put(invocation, out, path, answers, content, label ? &words : nullptr, id);
    return out->failed || words.failed ? command_fail(invocation, OUTCOME_INTERNAL, "%s", err_text(ERR_MEMORY)) : OUTCOME_SUCCESS;
}

enum outcome file_parts_read(const struct invocation *invocation, const char *path, const char *answers, struct buf *out,
                             char id[static FILE_ID_BYTES], struct outer_label *label) {
    SCOPED struct buf content = {0};
    const int fd = strcmp(path, "-") == 0 ? STDIN_FILENO : open(path, O_RDONLY | O_CLOEXEC);
    enum outcome outcome = OUTCOME_SUCCESS;
    ssize_t got = fd < 0 ? -1 : 1;
    while (got > 0 && content.size <= FILE_PARTS_BYTES_MAX) {
        uint8_t chunk[64 * 1024];
        got = read(fd, chunk, sizeof chunk);
        if (got > 0) buf_put_raw(&content, chunk, (size_t)got);
    }
    if (got < 0)
        outcome = command_fail(invocation, command_outcome(dir_err_of(errno)), "%s: %s", path, strerror(errno));
    else if (content.failed)
        outcome = command_fail(invocation, OUTCOME_INTERNAL, "%s", err_text(ERR_MEMORY));
    else
        outcome = file_parts_make(invocation, path, bytes_of_buf(&content), answers, out, id, label);
    if (fd > STDIN_FILENO) close(fd);
    return outcome;
}

enum outcome file_parts_bind(const struct invocation *invocation, const struct outer_label *label, enum tlp tlp,
                             struct marks *marks) {
    char reason[INTAKE_REASON_BYTES];
    return file_label_bind(label, tlp, marks, reason) ? OUTCOME_SUCCESS : command_fail(invocation, OUTCOME_REFUSED, "%s", reason);
}

enum outcome file_parts_bind_at(const struct invocation *invocation, const char *path, const struct outer_label *label,
                                enum tlp tlp, struct marks *marks) {
    struct outer_label named = {0};
    textfile_path_label(&named, path);
    return file_parts_bind(invocation, label, tlp_stricter(tlp, named.label.tlp), marks);
}

enum outcome file_parts_links_check(const struct invocation *invocation) {
    const char *about = command_value(invocation, "about"), *linked;
    if (about && (!*about || strlen(about) > FILE_ABOUT_BYTES_MAX || !pack_utf8_valid(bytes_of_text(about))))
        return command_usage(invocation, "--about takes a person's name, of 1 to %d bytes in UTF-8", FILE_ABOUT_BYTES_MAX);
    for (size_t i = 0; (linked = command_value_at(invocation, "linked-to", i)) != NULL; i++) {
        if (i == FILE_LINKS_MAX) return command_usage(invocation, "a file is linked to at most %d objects", FILE_LINKS_MAX);
        if (stixid_type(bytes_of_text(linked)).size == 0)
            return command_usage(invocation, "--linked-to takes an object's whole id, as `comity search` shows it");
    }
    return OUTCOME_SUCCESS;
}

enum outcome file_parts_option(const struct invocation *invocation, const char *path, const char *answers, struct buf *out,
                               struct outer_label *label) {
    const bool file = command_has(invocation, "file");
    if (!file && (command_has(invocation, "about") || command_has(invocation, "linked-to")))
        return command_usage(invocation, "--about and --linked-to describe a photograph or document: give --file too");
    enum outcome outcome = file_parts_links_check(invocation);
    if (outcome == OUTCOME_SUCCESS && file)
        outcome = file_parts_read(invocation, path, answers, out, (char[FILE_ID_BYTES]){0}, label);
    if (outcome != OUTCOME_SUCCESS) buf_free(out);
    return outcome;
}

/* --- the conditions of a linked file --- */

enum outcome file_parts_marks_read(const struct invocation *invocation, struct bytes document, uint8_t room[static MARKS_BYTES_MAX],
                                   struct marks *out) {
    const struct bytes digits = document_string(document, "marks");
    const size_t size = digits.size / 2;
    if (digits.data && size <= MARKS_BYTES_MAX && hex_decode(room, size, digits) && marks_decode(out, bytes_of(room, size)) == OK)
        return OUTCOME_SUCCESS;
    return command_fail(invocation, OUTCOME_INTERNAL, "the conditions of use in the node's answer cannot be read");
}

void file_parts_inherit(struct marks *marks, const struct marks *whole) {
    if (marks->purposes.count == 0) marks->purposes = whole->purposes;
    if (marks->legal_basis.size == 0) marks->legal_basis = whole->legal_basis;
    if (marks->case_ref.size == 0) marks->case_ref = whole->case_ref;
    if (marks->retain_until_ms == 0) marks->retain_until_ms = whole->retain_until_ms;
    marks->personal = marks->personal || whole->personal;
    marks->police = marks->police || whole->police;
}

enum outcome file_parts_conditions(const struct invocation *invocation, const char *option, struct marks *marks,
                                   uint8_t room[static MARKS_BYTES_MAX]) {
    struct buf ids = {0}, document = {0};
    struct ask_linked ask = {0};
    struct marks persons = {0};
    for (const char *id; (id = command_value_at(invocation, option, ask.ids.count)) != NULL; ask.ids.count++)
        pack_write_str(&ids, bytes_of_text(id));
    if (ask.ids.count == 0) return OUTCOME_SUCCESS;
    ask.ids.values = bytes_of_buf(&ids);
    enum outcome outcome = client_fetch(invocation, QUESTION_OF(PUBLICATION, ask_linked, &ask), &document);
    if (outcome == OUTCOME_SUCCESS) outcome = file_parts_marks_read(invocation, bytes_of_buf(&document), room, &persons);
    if (outcome == OUTCOME_SUCCESS) file_parts_inherit(marks, &persons);
    buf_free(&ids);
    buf_free(&document);
    return outcome;
}

/* --- reassembling a file from its objects --- */

struct joining {
    struct client *client;
    enum file_source source;
    struct bytes id; /* of the object that is asked for */
    char author[TRUST_NAME_BYTES_MAX + 1];
    struct file_content file;
    bool found;
};

/* Reads the file object or one of its parts. If several authors have a file with this id, the first is used, and the parts must be
   that author's. */
static enum err item_take(struct joining *joining, struct bytes author, const struct item *item) {
    if (joining->found || !bytes_equal(item->id, joining->id)) return OK;
    if (joining->source != FILE_OWN_RECORD && joining->author[0] && !bytes_equal_text(author, joining->author)) return OK;
    joining->found = true;
    snprintf(joining->author, sizeof joining->author, "%.*s", (int)author.size, (const char *)author.data);
    return file_content_take(&joining->file, item);
}

static enum err stored_take(void *context, const struct answer *answer) {
    return item_take(context, answer->author, &answer->item);
}

static enum err record_take(void *context, const struct told_own_record *told, const struct item *item) {
    (void)told;
    return item_take(context, bytes_of_text(""), item);
}

static enum err evidence_take(void *context, const struct frame *frame) {
    struct bytes encoded = document_bin(frame->body, "item");
    struct proof proof;
    struct item item;
    if (frame->type != FRAME_ANSWER_DOCUMENT) return ERR_FORMAT;
    if (encoded.size == 0 && proof_decode(&proof, document_bin(frame->body, "proof")) == OK) encoded = proof.item;
    return item_decode(&item, encoded) == OK ? item_take(context, document_string(frame->body, "author"), &item) : OK;
}

static enum outcome object_ask(struct joining *joining, struct bytes id) {
    struct client *client = joining->client;
    struct client_answers answers = {client, stored_take, joining};
    joining->found = false;
    joining->id = id;
    if (joining->source == FILE_OWN_RECORD) return own_records_each(client, bytes_of(NULL, 0), id, record_take, joining);
    if (joining->source == FILE_EVIDENCE)
        return client_exchange(client, QUESTION(EVIDENCE, ask_named, asked_text("export"), id), evidence_take, joining, NULL);
    return client_exchange(client, QUESTION(GET, ask_get, id, asked_text(joining->author[0] ? joining->author : NULL)),
                           client_answer, &answers, NULL);
}

enum outcome file_parts_ids(struct client *client, enum file_source source, struct bytes id, struct buf *ids, uint32_t *count) {
    struct joining joining = {.client = client, .source = source};
    if (!bytes_equal_text(stixid_type(id), "file")) return OUTCOME_SUCCESS;
    enum outcome outcome = object_ask(&joining, id);
    if (outcome == OUTCOME_SUCCESS) {
        buf_put(ids, bytes_of_buf(&joining.file.ids));
        *count += joining.file.count;
    }
    file_content_free(&joining.file);
    return outcome;
}

/* Checks that all pieces of the file are present and match the author's hash. */
static enum outcome whole(const struct invocation *invocation, const struct joining *joining, const char *id) {
    if (file_content_whole(&joining->file)) return OUTCOME_SUCCESS;
    return command_fail(invocation, OUTCOME_REFUSED, "the content of %s does not match its author's hash; nothing was written", id);
}

/* Finds the file object. What is not stored may be an own record. */
static enum outcome file_find(struct joining *joining, const char *id) {
    enum outcome outcome = object_ask(joining, bytes_of_text(id));
    if (outcome == OUTCOME_SUCCESS && !joining->found && joining->source == FILE_STORED && !joining->author[0] && *id) {
        joining->source = FILE_OWN_RECORD;
        outcome = object_ask(joining, bytes_of_text(id));
    }
    if (outcome != OUTCOME_SUCCESS || joining->file.count > 0) return outcome;
    struct buf held = {0};
    uint32_t count = 0;
    if (joining->source != FILE_EVIDENCE)
        outcome = file_parts_ids(joining->client, FILE_EVIDENCE, bytes_of_text(id), &held, &count);
    buf_free(&held);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    if (joining->found)
        return command_fail(joining->client->invocation, OUTCOME_NOT_FOUND, "%s is not a file that was published with --file", id);
    if (count == 0 || joining->author[0]) return recall_notice_unreadable(joining->client->invocation, id);
    return command_fail(joining->client->invocation, OUTCOME_NOT_FOUND,
                        "this file is only kept as evidence: `comity evidence export %s --out FILE` writes it", id);
}

enum outcome file_parts_save(const struct invocation *invocation, enum file_source source, const char *id, const char *from,
                             const char *path) {
    struct client client = {.link.channel.fd = -1};
    struct joining joining = {.client = &client, .source = source};
    struct private_file file = {0};
    snprintf(joining.author, sizeof joining.author, "%s", from ? from : "");
    enum outcome outcome = client_open(&client, invocation);
    if (outcome == OUTCOME_SUCCESS) outcome = file_find(&joining, id);
    struct pack_reader ids = pack_reader_of(bytes_of_buf(&joining.file.ids));
    for (uint32_t i = 0; i < joining.file.count && outcome == OUTCOME_SUCCESS; i++) {
        outcome = object_ask(&joining, pack_read_str(&ids));
        if (outcome == OUTCOME_SUCCESS && !joining.found)
            outcome = command_fail(invocation, OUTCOME_NOT_FOUND,
                                   "part %u of %u of %s has not arrived yet, was recalled, or is not readable here", i + 1,
                                   joining.file.count, id);
    }
    if (outcome == OUTCOME_SUCCESS) outcome = whole(invocation, &joining, id);
    if (outcome == OUTCOME_SUCCESS) outcome = private_file_open(&file, invocation, path);
    if (outcome == OUTCOME_SUCCESS) private_file_write(&file, &joining.file.content);
    outcome = private_file_finish(&file, outcome);
    client_close(&client);
    file_content_free(&joining.file);
    return outcome;
}
