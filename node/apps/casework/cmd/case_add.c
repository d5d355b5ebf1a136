#include "node/apps/casework/cmd/case_add.h"

#include "node/base/clock.h"
#include "node/apps/casework/cmd/case_roles.h"
#include "node/cmd/cli/dealing.h"
#include "node/cmd/cli/file_parts.h"
#include "node/cmd/cli/setup.h"
#include "node/cmd/publish/input_format.h"
#include "node/cmd/publish/marking_options.h"
#include "node/cmd/publish/own_object.h"
#include "node/cmd/publish/source.h"
#include "node/cmd/publish/table_options.h"
#include "node/apps/casework/requests.h"
#include "node/formats/json/document.h"
#include "node/formats/stix/comparison_keys.h"
#include "node/formats/stix/roles.h"
#include "node/formats/stix/value_kind.h"
#include "node/formats/table/exported.h"
#include "node/formats/table/survey.h"
#include "node/formats/text/left_out.h"
#include "node/formats/text/passport.h"
#include "node/engine/base/policy/policy_file.h"
#include "node/formats/values/cve.h"

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <unistd.h>

#define BATCH_BYTES (128 * 1024)
#define LISTED_MAX  20 /* refusals that are printed */

struct adding {
    const struct invocation *invocation;
    struct client client;
    struct intake_options options;
    struct column_choices columns;
    struct layouts layouts;
    struct marks marks;
    const char *path;
    struct buf batch, item;
    unsigned roles; /* of --role */
    uint64_t added, known, refused;
    struct left_out left;
    bool exported;        /* the input is the table of `comity export csv` */
    bool whole;           /* nothing is sent until all has been read */
    bool dry;             /* the input is only read */
    enum outcome outcome; /* of a failure that was reported already */
};

/* --- sending --- */

/* Sends what has been gathered, in one request if it fits. */
static enum err batch_send(struct adding *adding) {
    struct pack_reader items = pack_reader_of(bytes_of_buf(&adding->batch));
    while (adding->outcome == OUTCOME_SUCCESS && items.cursor.left > 0) {
        const size_t start = adding->batch.size - items.cursor.left;
        size_t size = 0;
        uint32_t count = 0;
        for (struct pack_reader ahead = items; items.cursor.left > 0; count++, items = ahead) {
            (void)pack_read_bin(&ahead);
            if (count > 0 && adding->batch.size - ahead.cursor.left - start > BATCH_BYTES) break;
            size = adding->batch.size - ahead.cursor.left - start;
        }
        const struct ask_case_add ask = {
            bytes_of_text(adding->invocation->arguments[1]), {count, bytes_of(adding->batch.data + start, size)}, adding->exported};
        uint64_t counts[2] = {adding->dry ? count : 0};
        if (!adding->dry)
            adding->outcome = client_counts(&adding->client, QUESTION_OF(CASE, ask_case_add, &ask), NULL, NULL, counts, 2);
        adding->added += counts[0];
        adding->known += counts[1];
    }
    buf_clear(&adding->batch);
    return adding->outcome == OUTCOME_SUCCESS ? OK : ERR_CLOSED;
}

static void on_refuse(void *context, const struct intake_place *place, const char *id, const char *reason) {
    struct adding *adding = context;
    char line[INTAKE_LINE_BYTES];
    if (adding->refused++ >= LISTED_MAX) return;
    command_fail(adding->invocation, OUTCOME_REFUSED, "refused: %s of %s%s%s: %s", intake_line_text(line, place), adding->path,
                 id ? ", " : "", id ? id : "", reason);
}

static void on_note(void *context, const struct intake_place *place, const char *text) {
    input_format_note(((struct adding *)context)->invocation, place, text);
}

static void on_leave_out(void *context, const struct intake_place *place, const char *reason, uint64_t count) {
    (void)place;
    left_out_add(&((struct adding *)context)->left, reason, count);
}

static void on_layout(void *context, const struct table *table) {
    struct adding *adding = context;
    SCOPED struct buf text = {0};
    adding->exported = table_exported(table);
    if (adding->dry && !adding->invocation->json && !table->refused) table_options_text(&text, table);
    command_print_buf(&text);
}

static enum err on_accept(void *context, const struct item *item, const struct intake_place *place) {
    struct adding *adding = context;
    buf_clear(&adding->item);
    struct buf text = {0};
    struct item record = *item;
    const bool marked = adding->roles == 0 || roles_set(&text, item->text, adding->roles | roles_of(item->text));
    if (adding->roles != 0) record.text = bytes_of_buf(&text);
    enum err err = marked ? item_encode(&adding->item, &record) : ERR_FORMAT;
    buf_free(&text);
    if (err != OK) {
        on_refuse(adding, place, NULL, err_text(err));
        return OK;
    }
    if (!adding->whole && adding->batch.size + adding->item.size > BATCH_BYTES) err = batch_send(adding);
    pack_write_bin(&adding->batch, bytes_of_buf(&adding->item));
    return err == OK ? buf_result(&adding->batch) : err;
}

/* Reads the open file, or (fd -1) the data. */
static enum outcome input_add(struct adding *adding, int fd, struct bytes data) {
    struct source source;
    struct survey survey = {0};
    struct intake_options options = adding->options;
    enum err err = source_open(&source, fd, data, adding->invocation);
    if (err != OK) return command_fail(adding->invocation, command_outcome(err), "%s: %s", adding->path, source.reason);
    struct marks marks;
    if (!source_apply(&source, adding->path ? adding->path : "-", &options, &marks, &adding->columns)) {
        source_close(&source);
        return command_fail(adding->invocation, OUTCOME_REFUSED, "%s: %s", adding->path, source.reason);
    }
    err = intake_survey(&survey, &options, source_input(&source));
    if (err == OK) err = intake_read(&options, source_input(&source), NULL);
    if (err == ERR_IO)
        adding->outcome = command_fail(adding->invocation, OUTCOME_INTERNAL, "reading %s: %s", adding->path, strerror(errno));
    survey_free(&survey);
    source_close(&source);
    if (err == ERR_MEMORY) return command_fail(adding->invocation, OUTCOME_INTERNAL, "%s", err_text(err));
    if (!adding->whole && batch_send(adding) != OK) return adding->outcome;
    return err == OK && adding->refused == 0 ? OUTCOME_SUCCESS : OUTCOME_REFUSED;
}

/* --- objects that the options describe --- */

struct typed {
    struct particular particular; /* its views are no longer valid */
    struct buf text, name;
    const struct country *home;
    const char *keyless; /* why the typed value has no comparison key, and so can match no partner's object; null: it has one */
};

/* The country that the policy names; null if it names none, or cannot be read, which the node reports. */
static const struct country *home_of(const struct invocation *invocation) {
    struct policy_settings policy;
    char message[POLICY_FILE_ERROR_MAX];
    bool given;
    if (policy_file_read_dir(&policy, invocation->dir, &given, message) != OK) return NULL;
    const struct country *home = country_of(policy.own.nation);
    policy_file_free(&policy);
    return home;
}

static void particular_keep(void *context, const struct particular *particular) {
    struct typed *typed = context;
    typed->particular = *particular;
    typed->keyless = comparison_gap(particular, typed->home);
    particular_text(&typed->text, particular);
    if (particular->kind == PARTICULAR_PERSON) buf_put(&typed->name, particular->name);
}

/* The id depends on the value alone, so that adding it again changes nothing. */
static enum outcome object_begin(struct adding *adding, struct json_out *json, const char *type, struct bytes words) {
    char uuid[UUID_CHARS + 1];
    enum outcome outcome = own_object_id(adding->invocation, words, 0, uuid);
    if (outcome == OUTCOME_SUCCESS) own_object_begin(json, type, uuid, adding->options.now_ms);
    return outcome;
}

/* A person becomes an identity, and so does whoever owns a telephone, an account, a vehicle or a document. */
static enum outcome identity_write(struct adding *adding, struct buf *out, const struct typed *typed, struct bytes value) {
    const struct particular *particular = &typed->particular;
    const bool person = particular->kind == PARTICULAR_PERSON;
    const unsigned born = person ? particular->born : 0;
    struct json_out json = json_out_of(out);
    struct passport_zone zone;
    char date[16];
    enum outcome outcome = object_begin(adding, &json, "identity", bytes_of_buf(&typed->text));
    json_out_keys(&json, KEY("identity_class", person ? "individual" : "unknown"),
                  KEY("name", bytes_of_buf(person ? &typed->name : &typed->text)));
    snprintf(date, sizeof date, born % 10000 ? "%04u-%02u-%02u" : "%04u", born / 10000, born / 100 % 100, born % 100);
    if (born) own_object_text(&json, "x_date_of_birth", date);
    if (person && passport_zone_find(&zone, value) && zone.document.size > 0)
        json_out_keys(&json, KEY(person_fields[IDENTIFIER_DOCUMENT].own_property, zone.document));
    if (!person) own_object_text(&json, person_fields[particular->identifier.kind].own_property, particular->identifier.value);
    own_object_text(&json, "description", command_value(adding->invocation, "text"));
    json_out_object_end(&json);
    return outcome;
}

static enum outcome value_add(struct adding *adding, const char *value) {
    struct typed typed = {.home = home_of(adding->invocation)};
    SCOPED struct buf object = {0};
    const bool personal = adding->marks.personal;
    char normal[IDENTIFIER_BYTES];
    const bool handle = value_kind_handle(normal, bytes_of_text(value));
    const bool cve = cve_read((uint8_t[CVE_BYTES_MAX]){}, bytes_trimmed(bytes_of_text(value))).size > 0;
    const char *why = handle || cve ? NULL : particulars_of_text(bytes_of_text(value), particular_keep, &typed);
    enum outcome outcome = why ? command_usage(adding->invocation, "--value %s: %s", value, why) : OUTCOME_SUCCESS;
    const bool plain = handle || cve || typed.particular.kind == PARTICULAR_OBSERVABLE;
    adding->refused += why != NULL;
    adding->path = "--value";
    adding->options.format = plain ? INTAKE_LIST : INTAKE_STIX;
    adding->marks.personal |= handle || !plain;
    adding->options.marks = marks_empty(&adding->marks) ? NULL : &adding->marks;
    if (outcome == OUTCOME_SUCCESS && !plain) outcome = identity_write(adding, &object, &typed, bytes_of_text(value));
    if (outcome == OUTCOME_SUCCESS) outcome = input_add(adding, -1, plain ? bytes_of_text(value) : bytes_of_buf(&object));
    if (outcome == OUTCOME_SUCCESS && typed.keyless)
        command_fail(adding->invocation, outcome, "note: %s is kept, but no partner's object can meet it: %s", value,
                     typed.keyless);
    adding->marks.personal = personal;
    buf_free(&typed.text);
    buf_free(&typed.name);
    return outcome;
}

/* Adds all values or none, and names each that is refused. */
static enum outcome values_add(struct adding *adding) {
    enum outcome outcome = OUTCOME_SUCCESS;
    const char *value;
    adding->whole = true;
    for (size_t i = 0; (value = command_value_at(adding->invocation, "value", i)); i++) {
        const enum outcome own = value_add(adding, value);
        if (outcome == OUTCOME_SUCCESS) outcome = own;
    }
    if (outcome != OUTCOME_SUCCESS)
        return command_fail(adding->invocation, outcome, "no value was added: correct or omit those named above");
    return batch_send(adding) == OK ? OUTCOME_SUCCESS : adding->outcome;
}

/* A note in words. It may say that a stored or held object, such as a photograph, concerns a person. */
static enum outcome note_add(struct adding *adding) {
    const struct invocation *invocation = adding->invocation;
    const char *text = command_value(invocation, "text"), *about = command_value(invocation, "about");
    const char *linked = command_value(invocation, "linked-to");
    SCOPED struct buf words = {0}, object = {0};
    struct json_out json = json_out_of(&object);
    buf_put_format(&words, "%s%s%s%s%s%s", text ? text : "", text && (about || linked) ? "; " : "", linked ? linked : "",
                   linked && about ? " " : "", about ? "concerns " : "", about ? about : "");
    enum outcome outcome = file_parts_links_check(invocation);
    if (outcome == OUTCOME_SUCCESS) outcome = object_begin(adding, &json, OWN_NOTE_TYPE, bytes_of_buf(&words));
    json_out_keys(&json, KEY("description", bytes_of_buf(&words)));
    own_object_text(&json, "object_ref", linked);
    json_out_object_end(&json);
    adding->path = "the note";
    adding->options.format = INTAKE_STIX;
    if (outcome == OUTCOME_SUCCESS) outcome = input_add(adding, -1, bytes_of_buf(&object));
    return outcome;
}

static enum outcome file_add(struct adding *adding, const char *path) {
    SCOPED struct buf bundle = {0};
    int fd = -1;
    adding->path = strcmp(path, "-") == 0 ? "standard input" : path;
    enum outcome outcome = file_parts_option(adding->invocation, path, NULL, &bundle, NULL);
    if (bundle.size > 0) adding->options.format = INTAKE_STIX;
    if (outcome == OUTCOME_SUCCESS && bundle.size == 0) outcome = setup_input(adding->invocation, path, &fd);
    if (outcome == OUTCOME_SUCCESS) outcome = input_add(adding, fd, bytes_of_buf(&bundle));
    if (fd > STDIN_FILENO) close(fd);
    return outcome;
}

/* --- the command --- */

/* A record has at least the label of its case, which the node tells after any addition, even an empty one. */
static enum outcome label_find(struct adding *adding) {
    const struct ask_case_add ask = {.name = asked_text(adding->invocation->arguments[1])};
    uint64_t counts[3] = {0};
    enum outcome outcome = client_counts(&adding->client, QUESTION_OF(CASE, ask_case_add, &ask), NULL, NULL, counts, 3);
    if (counts[2] > adding->options.tlp && counts[2] <= TLP_RED) adding->options.tlp = (enum tlp)counts[2];
    return outcome;
}

static enum outcome options_read(struct adding *adding) {
    const struct invocation *invocation = adding->invocation;
    const bool file = invocation->argument_count > 2, values = command_has(invocation, "value");
    const bool links = command_has(invocation, "about") || command_has(invocation, "linked-to");
    if (file ? values || command_has(invocation, "text") : values ? links : !links && !command_has(invocation, "text"))
        return command_usage(invocation, "add one of these: a FILE, --value VALUE, or a note with --text TEXT");
    if (!file && command_has(invocation, "file")) return command_usage(invocation, "--file needs the FILE as an argument");
    if (command_has(invocation, "case"))
        return command_usage(invocation, "--case is not needed: a record belongs to the case NAME");
    if (!pack_utf8_valid(dealing_value(invocation, "text"))) return command_usage(invocation, "--text is not UTF-8");
    adding->options = (struct intake_options){.now_ms = clock_wall_ms(),
                                              .columns = &adding->columns,
                                              .own_records = true,
                                              .context = adding,
                                              .accept = on_accept,
                                              .refuse = on_refuse,
                                              .note = on_note,
                                              .layout = on_layout,
                                              .leave_out = on_leave_out};
    enum outcome outcome = marking_options(invocation, &adding->marks);
    if (outcome == OUTCOME_SUCCESS) outcome = case_roles_option(invocation, &adding->roles);
    adding->marks.personal |= command_has(invocation, "about") || adding->roles != 0;
    if (!marks_empty(&adding->marks)) adding->options.marks = &adding->marks;
    if (outcome == OUTCOME_SUCCESS) outcome = dealing_label(invocation, "tlp", &adding->options.tlp);
    if (outcome == OUTCOME_SUCCESS) outcome = table_options(invocation, &adding->columns, &adding->layouts);
    if (outcome == OUTCOME_SUCCESS) outcome = input_format(invocation, &adding->options.format);
    if (outcome == OUTCOME_SUCCESS) outcome = setup_own_id(invocation, adding->options.agency_id);
    return outcome;
}

static enum err result_words(struct buf *out, struct bytes document) {
    buf_put_format(out, "%" PRIu64 " added, %" PRIu64 " known, %" PRIu64 " refused; own records go to no partner\n",
                   document_number(document, "added"), document_number(document, "known"), document_number(document, "refused"));
    return buf_result(out);
}

static enum err dry_words(struct buf *out, struct bytes document) {
    buf_put_format(out, "%" PRIu64 " records read, %" PRIu64 " refused. Nothing was added, and the node was not asked.\n",
                   document_number(document, "read"), document_number(document, "refused"));
    return buf_result(out);
}

enum outcome case_add(const struct invocation *invocation) {
    struct adding adding = {.invocation = invocation, .client.link.channel.fd = -1, .dry = command_has(invocation, "dry-run")};
    SCOPED struct buf document = {0};
    enum outcome outcome = options_read(&adding);
    if (outcome == OUTCOME_SUCCESS && !adding.dry) outcome = client_open(&adding.client, invocation);
    if (outcome == OUTCOME_SUCCESS && !adding.dry) outcome = label_find(&adding);
    if (outcome == OUTCOME_SUCCESS && invocation->argument_count > 2)
        outcome = file_add(&adding, invocation->arguments[2]);
    else if (outcome == OUTCOME_SUCCESS)
        outcome = command_has(invocation, "value") ? values_add(&adding) : note_add(&adding);
    if (outcome == OUTCOME_SUCCESS && adding.added + adding.known == 0)
        outcome = command_fail(invocation, OUTCOME_REFUSED, "%s has nothing to add", adding.path);
    uint64_t left = 0;
    for (size_t i = 0; i < adding.left.count; left += adding.left.list[i++].count)
        command_fail(invocation, OUTCOME_SUCCESS, "note: %" PRIu64 " left out: %s", adding.left.list[i].count,
                     adding.left.list[i].reason);
    document_map(&document, KEY("added", adding.dry ? 0 : adding.added), KEY("known", adding.known), KEY("refused", adding.refused),
                 KEY_IF(left > 0, KEY("left_out", left)), KEY_IF(adding.dry, KEY("read", adding.added)));
    if (adding.added + adding.known + adding.refused > 0)
        (void)client_document_print(invocation, bytes_of_buf(&document), adding.dry ? dry_words : result_words);
    client_close(&adding.client);
    layouts_free(&adding.layouts);
    buf_free(&adding.batch);
    buf_free(&adding.item);
    return outcome;
}
