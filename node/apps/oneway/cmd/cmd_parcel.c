/* comity parcel: the keys of a one-way link, reading its parcels, and its state at both ends. */
#include "crypto/secret.h"
#include "node/base/dir.h"
#include "node/apps/oneway/client/parcel_folder.h"
#include "node/cmd/cli/client.h"
#include "node/cmd/cli/command.h"
#include "node/cmd/cli/print.h"
#include "node/formats/json/document.h"
#include "node/formats/parcel/envelope.h"
#include "node/formats/text/when.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <unistd.h>

#define REFUSALS_SAID 20

static void key_file_free(struct buf *file) {
    if (file->data) secret_wipe(file->data, file->size);
    buf_free(file);
}

/* --- key --- */

static void key_tell(const struct invocation *invocation, const struct link_key *key, const char *path, bool made) {
    SCOPED struct buf out = {0};
    struct json_out json = json_out_of(&out);
    char mark[LINK_KEY_MARK_BYTES];
    link_key_mark(mark, key);
    if (invocation->json) {
        json_out_map(&json, KEY("link", key->name), KEY("key", mark), KEY("new", made), KEY("file", path));
        json_out_line(&json);
    } else {
        buf_put_format(
            &out,
            "%s has the %s %s of the link %s.\n"
            "Carry it to the inner node, run `comity parcel trust FILE` there, and delete it: whoever has it can read the "
            "parcels.\n",
            path, made ? "new key" : "key", mark, key->name);
    }
    command_print_buf(&out);
}

/* The file is made first, so that no key is replaced for nothing. */
static enum outcome key(const struct invocation *invocation) {
    const char *name = invocation->arguments[1], *path = command_value(invocation, "out");
    struct client client;
    struct buf file = {0};
    struct link_key read;
    uint64_t made = 0;
    if (!path) return command_usage(invocation, "give --out FILE: the key file that is carried to the inner node");
    const int fd = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
    if (fd < 0) return command_fail(invocation, OUTCOME_REFUSED, "--out %s: %s; name a new file", path, strerror(errno));
    const struct link_question question = {ASK(PARCEL, ask_parcel_key, asked_text(name), command_has(invocation, "new"))};
    enum outcome outcome = client_open(&client, invocation);
    if (outcome == OUTCOME_SUCCESS) outcome = client_counts(&client, &question, link_bytes, &file, &made, 1);
    if (outcome == OUTCOME_SUCCESS &&
        (link_key_file_read(&read, bytes_of_buf(&file)) != OK || dir_fd_write(fd, bytes_of_buf(&file)) != OK || fsync(fd) != 0))
        outcome = command_fail(invocation, OUTCOME_INTERNAL,
                               "%s cannot be written; the node has the key, so try again without --new", path);
    close(fd);
    if (outcome == OUTCOME_SUCCESS)
        key_tell(invocation, &read, path, made != 0);
    else
        unlink(path);
    client_close(&client);
    secret_wipe(&read, sizeof read);
    key_file_free(&file);
    return outcome;
}

/* --- trust, remove --- */

static enum err trust_words(struct buf *out, struct bytes document) {
    const struct bytes link = document_string(document, "link"), agency = document_string(document, "agency");
    const struct bytes mark = document_string(document, "key");
    buf_put_format(out, "The link %.*s takes the parcels of %.*s with the key %.*s.\n", (int)link.size, link.data, (int)agency.size,
                   agency.data, (int)mark.size, mark.data);
    if (document_flag(document, "replaced"))
        buf_put_text(out, "Those of the earlier key are refused from now on. Their objects stay until all have come again.\n");
    return buf_result(out);
}

static enum outcome trust(const struct invocation *invocation) {
    const char *path = invocation->arguments[1], *as = command_value(invocation, "as"),
               *silent = command_value(invocation, "silent-after");
    struct buf file = {0};
    struct link_key read;
    uint64_t silent_ms = 0;
    if (silent && (!when_parse(&silent_ms, bytes_of_text(silent), 0) || silent_ms == 0))
        return command_usage(invocation, "--silent-after %s: write a time such as 2h or 8d", silent);
    enum outcome outcome = OUTCOME_SUCCESS;
    enum err err = dir_read_given(&file, path, LINK_KEY_FILE_BYTES_MAX);
    if (err != OK && err != ERR_TOO_BIG) outcome = command_fail(invocation, command_outcome(err), "%s: %s", path, err_text(err));
    if (err == OK) err = link_key_file_read(&read, bytes_of_buf(&file));
    if (outcome == OUTCOME_SUCCESS && err != OK)
        outcome = command_fail(invocation, OUTCOME_REFUSED, "%s: %s", path,
                               err == ERR_VERSION ? "a later release has written this key file: upgrade this node"
                                                  : "this is no key file, or it is damaged; `comity parcel key NAME --out FILE` "
                                                    "writes one at the outer node");
    if (outcome == OUTCOME_SUCCESS)
        outcome = client_print(invocation,
                               QUESTION(PARCEL, ask_parcel_trust, asked_text(as ? as : read.name), bytes_of_buf(&file), silent_ms),
                               trust_words);
    secret_wipe(&read, sizeof read);
    key_file_free(&file);
    return outcome;
}

static enum err remove_words(struct buf *out, struct bytes document) {
    const struct bytes link = document_string(document, "link");
    buf_put_format(out, "The link %.*s and its key are removed", (int)link.size, link.data);
    if (document_number(document, "objects") > 0)
        buf_put_format(out, ", and so are its objects: %" PRIu64, document_number(document, "objects"));
    buf_put_text(out, ".\n");
    return buf_result(out);
}

static enum outcome remove_link(const struct invocation *invocation) {
    SCOPED struct buf document = {0};
    uint64_t keys;
    enum outcome outcome = client_fetch(
        invocation, QUESTION(PARCEL, ask_named, asked_text("remove"), asked_text(invocation->arguments[1])), &document);
    if (outcome == OUTCOME_SUCCESS) outcome = client_once(invocation, QUESTION(PARCEL, ask_verb, asked_text("settle")), &keys, 1);
    if (outcome == OUTCOME_SUCCESS) outcome = client_document_print(invocation, bytes_of_buf(&document), remove_words);
    return outcome;
}

/* --- status --- */

static void withheld_words(void *out, struct bytes row) {
    const struct bytes link = document_string(row, "link");
    if (document_number(row, "personal_withheld") > 0)
        buf_put_format(
            out, "Objects with personal or police data that stay, since the hook %.*s lacks `personal-data: yes`: %" PRIu64 "\n",
            (int)link.size, link.data, document_number(row, "personal_withheld"));
}

static enum err status_words(struct buf *out, struct bytes document) {
    const size_t in =
        print_table(out, document, "oneway_in",
                    "link, from: agency, state, objects, lacking, parcel, missing parcels: missing_numbers, written, key", NULL);
    if (in > 0 && document_count(document, "oneway_out") > 0) buf_put_u8(out, '\n');
    const size_t leading_out =
        print_table(out, document, "oneway_out",
                    "link, exit: state, objects, parcel, written, removals unconfirmed: removals_unconfirmed, key", NULL);
    document_each(document, "oneway_out", withheld_words, out);
    if (in + leading_out == 0) buf_put_text(out, "This node has no one-way link. `comity parcel --help` says how to set one up.\n");
    if (document_number(document, "refused_files") > 0)
        buf_put_format(out, "Files refused since the node started: %" PRIu64 "\n", document_number(document, "refused_files"));
    return buf_result(out);
}

static enum err left_words(struct buf *out, struct bytes document) {
    const struct bytes link = document_string(document, "link");
    print_facts(out, document, "id, withdrawn");
    print_line(out, "state", "left by the one-way link %.*s; removal unconfirmed", (int)link.size, link.data);
    return buf_result(out);
}

static enum outcome status(const struct invocation *invocation) {
    if (invocation->argument_count < 2)
        return client_print(invocation, QUESTION(PARCEL, ask_verb, asked_text("status")), status_words);
    return client_print(invocation, QUESTION(PARCEL, ask_named, asked_text("left"), asked_text(invocation->arguments[1])),
                        left_words);
}

/* --- read --- */

struct reading {
    struct client client;
    struct parcel_reader reader;
    enum err lost; /* of the connection */
};

static enum err ask(void *context, const struct link_question *question, char why[static PARCEL_WHY_BYTES]) {
    struct reading *reading = context;
    struct link_end end;
    reading->lost = link_ask(&reading->client.link, question, &end);
    if (reading->lost != OK) return reading->lost;
    if (end.err != OK) snprintf(why, PARCEL_WHY_BYTES, "%.300s", end.why[0] ? end.why : err_text(end.err));
    return end.err;
}

static void refused(void *context, const char *name, const char *reason) {
    const struct reading *reading = context;
    if (reading->reader.refusals <= REFUSALS_SAID)
        (void)command_fail(reading->client.invocation, OUTCOME_REFUSED, "%s: %s", name, reason);
}

static void lacking_add(void *lacking, struct bytes row) { *(uint64_t *)lacking += document_number(row, "lacking"); }

static void read_tell(const struct invocation *invocation, const struct parcel_reader *reader, struct bytes document) {
    SCOPED struct buf out = {0};
    struct json_out json = json_out_of(&out);
    uint64_t lacking = 0;
    document_each(document, "oneway_in", lacking_add, &lacking);
    if (invocation->json) {
        json_out_map(&json, KEY("read", reader->read), KEY("known", reader->known), KEY("refused", reader->refusals),
                     KEY("stored", reader->stored), KEY("removed", reader->removed), KEY("lacking", lacking));
        json_out_line(&json);
    } else {
        buf_put_format(&out, "Parcels: %" PRIu64 " read, %" PRIu64 " known already, %" PRIu64 " refused.\n", reader->read,
                       reader->known, reader->refusals);
        buf_put_format(&out, "Objects: %" PRIu64 " stored, %" PRIu64 " removed, %" PRIu64 " lacking.\n", reader->stored,
                       reader->removed, lacking);
    }
    command_print_buf(&out);
}

static enum outcome read_folder(const struct invocation *invocation) {
    struct reading reading = {.reader = {.refused = refused, .context = &reading}};
    const struct parcel_reader *reader = &reading.reader;
    const struct parcel_folder folder = {invocation->arguments[1], ask, &reading};
    SCOPED struct buf document = {0};
    char why[PARCEL_WHY_BYTES] = "";
    enum outcome outcome = client_open(&reading.client, invocation);
    const enum err err = outcome == OUTCOME_SUCCESS ? parcel_folder_read(&folder, &reading.reader, why) : OK;
    if (reading.lost != OK)
        outcome = client_lost(&reading.client, reading.lost);
    else if (err != OK)
        outcome = command_fail(invocation, command_outcome(err), "%s", why[0] ? why : err_text(err));
    else if (outcome == OUTCOME_SUCCESS && reader->read + reader->known + reader->refusals == 0)
        outcome = command_fail(invocation, OUTCOME_NOT_FOUND, "%s has no files; its subfolders are not read", folder.path);
    if (outcome == OUTCOME_SUCCESS)
        outcome = client_document(&reading.client, QUESTION(PARCEL, ask_verb, asked_text("status")), &document);
    if (outcome == OUTCOME_SUCCESS) read_tell(invocation, reader, bytes_of_buf(&document));
    client_close(&reading.client);
    parcel_reader_forget(&reading.reader);
    return outcome == OUTCOME_SUCCESS && reader->refusals > 0 ? OUTCOME_REFUSED : outcome;
}

static const struct command_option options[] = {
    {"out", "FILE", "the file to write; it must not exist", "key"},
    {"new", NULL, "replace the key. The inner node takes no further parcel until it trusts the new file", "key"},
    {"as", "NAME", "the link's name at this node; by default its name outside", "trust"},
    {"silent-after", "SPAN", "open a matter after this time without a parcel, such as 8d; by default three heartbeats", "trust"},
    {0}};

static const struct command_form forms[] = {
    {"status", "[RECALLED]", "", status, .means = "list show"},
    {"key", "NAME", "--out FILE [--new]", key},
    {"trust", "FILE", "[--as NAME] [--silent-after SPAN]", trust, .marks = FORM_WEIGHTY, .means = "add"},
    {"read", "FOLDER", "", read_folder},
    {"remove", "NAME", "", remove_link},
    {0},
};

static const struct example examples[] = {
    {"Make the key file that is carried to a node behind a data diode", "parcel key inside --out inside.link"},
    {"Show what each one-way link has sent, or lacks", "parcel status"},
    {},
};

const struct command cmd_parcel = {
    .name = "parcel",
    .behind = "webhook",
    .examples = examples,
    .forms = forms,
    .summary = "supply a node behind a data diode or an air gap, by files that go one way",
    .details =
        "The outer node writes signed parcels into a folder. Open the exit `oneway` in policy.yaml, give hooks.yaml a hook with\n"
        "`parcels-to: FOLDER`, and run `comity reload`. Then `key` writes the file that you carry inward, once; NAME is the "
        "hook's.\n"
        "The inner node accepts that file with `trust`. `read` reads a folder, never writes there, and exits 3 if it refused a\n"
        "file; a hook with `parcels-from: FOLDER` does so by itself. `status` shows each link; with the id of a recalled object,\n"
        "whether that had left. `remove` forgets a link, and inside removes its objects. See comity-oneway(7).",
    .prints_json = true,
    .options = options,
    .options_of_verbs = true,
};
