/* comity alert: a warning or a search for somebody, as one agency sends it to chosen others. It travels as a STIX object of a type of its
   own, so that labels, marks, recall and expiry hold for it as for any other. */
#include "gossip/statements/alert.h"
#include "node/base/clock.h"
#include "node/formats/json/document_map.h"
#include "node/cmd/sharing/alert_list.h"
#include "node/cmd/sharing/alert_part.h"
#include "node/cmd/cli/cmd.h"
#include "node/cmd/cli/consent.h"
#include "node/cmd/publish/cmd_publish.h"
#include "node/cmd/cli/dealing.h"
#include "node/cmd/publish/marking_options.h"
#include "node/cmd/publish/own_object.h"
#include "node/cmd/cli/setup.h"
#include "node/cmd/cli/textfile.h"
#include "node/cmd/cli/file_parts.h"
#include "node/formats/stix/about.h"
#include "node/formats/stix/references.h"

#include <string.h>
#include <unistd.h>

#define FILE_BYTES_MAX (1u << 20)

static enum outcome file_read(const struct invocation *invocation, const char *path, struct buf *out) {
    struct textfile file = {.purpose = CONVERSION_TABLES, .encoding_name = command_value(invocation, "encoding")};
    enum outcome outcome = setup_input(invocation, path, &file.fd);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    out->size_max = FILE_BYTES_MAX;
    const enum err err = textfile_read_all(&file, out);
    if (err != OK && out->size <= ALERT_TEXT_BYTES_MAX)
        outcome = command_fail(invocation, OUTCOME_USAGE, "%s: %s", path, file.reason);
    else if (err == OK && (!pack_utf8_valid(bytes_of_buf(out)) || encoding_unmarked_wide(bytes_of_buf(out))))
        outcome = command_fail(invocation, OUTCOME_USAGE, "%s: %s", path, ENCODING_REFUSAL);
    textfile_close(&file);
    if (file.fd != STDIN_FILENO) close(file.fd);
    return outcome;
}

/* From --text, or the file that is named. */
static enum outcome text_take(const struct invocation *invocation, struct buf *out) {
    const char *text = command_value(invocation, "text");
    bool named = invocation->argument_count == 2;
    if ((text != NULL) == named)
        return command_usage(invocation, "give the alert's text with --text TEXT, or a FILE that contains it");
    if (text) buf_put_text(out, text);
    const enum outcome outcome = text ? OUTCOME_SUCCESS : file_read(invocation, invocation->arguments[1], out);
    if (outcome == OUTCOME_SUCCESS && (out->size == 0 || out->size > ALERT_TEXT_BYTES_MAX || !pack_utf8_valid(bytes_of_buf(out))))
        return command_usage(invocation, "the alert's text must be 1 to %d bytes of UTF-8", ALERT_TEXT_BYTES_MAX);
    return outcome;
}

static bool says_person(const struct invocation *invocation) {
    return command_has(invocation, "personal") || command_has(invocation, "police-data");
}

/* An alert about a person is personal data. It takes the conditions of the record that it names, and is kept until it expires,
   unless the options say otherwise. `room` holds texts of `marks`. */
static enum outcome person_mark(const struct invocation *invocation, struct bytes text, uint64_t until_ms, struct marks *marks,
                                uint8_t room[static MARKS_BYTES_MAX]) {
    const struct item alert = {.type = bytes_of_text(ALERT_TYPE), .text = text};
    const bool person = about_alert_says_person(&alert);
    if (command_has(invocation, "no-person") && (person || says_person(invocation)))
        return command_usage(invocation, "--no-person contradicts this alert's kind, its subject or its mark as personal data");
    const bool of_record = about_alert_of_person(&alert) && references_is_id(asked_text(command_value(invocation, "about")));
    const enum outcome outcome = of_record ? file_parts_conditions(invocation, "about", marks, room) : OUTCOME_SUCCESS;
    marks->personal |= person;
    if (marks->personal && marks->retain_until_ms == 0) marks->retain_until_ms = until_ms;
    if (!marks->personal && about_person(alert.type, text) && !command_has(invocation, "quiet"))
        command_fail(invocation, OUTCOME_SUCCESS,
                     "note: only tools that get personal-data will have this alert. If it is about nobody, say --no-person");
    return outcome;
}

static void object_write(const struct invocation *invocation, struct buf *out, const char *kind, const char *id, struct bytes text,
                         uint64_t now_ms, uint64_t until_ms) {
    struct json_out json = json_out_of(out);
    own_object_begin(&json, ALERT_TYPE, id, now_ms);
    own_object_text(&json, "alert_kind", kind);
    own_object_time(&json, "valid_until", until_ms);
    if (command_has(invocation, "urgent")) {
        json_out_keys(&json, KEY("urgent", (bool)true));
    }
    if (strcmp(kind, "warning") == 0 && (says_person(invocation) || command_has(invocation, "no-person")))
        json_out_keys(&json, KEY(ABOUT_PERSON_KEY, says_person(invocation)));
    own_object_text(&json, "about", command_value(invocation, "about"));
    json_out_keys(&json, KEY("description", text));
    json_out_object_end(&json);
}

static enum outcome agencies_send(const struct invocation *invocation) {
    struct audience_request request;
    struct marks marks;
    struct buf text = {0}, object = {0};
    char id[UUID_CHARS + 1];
    uint8_t inherited[MARKS_BYTES_MAX];
    uint64_t now_ms = clock_wall_ms(), until_ms = 0, kind = 0;
    enum outcome outcome = dealing_word(invocation, "kind", alert_kind_name, &kind);
    if (outcome == OUTCOME_SUCCESS) outcome = text_take(invocation, &text);
    if (outcome == OUTCOME_SUCCESS) outcome = own_object_about_check(invocation);
    if (outcome == OUTCOME_SUCCESS) outcome = dealing_moment(invocation, "until", true, &until_ms);
    if (outcome == OUTCOME_SUCCESS) outcome = audience_options(invocation, &request);
    if (outcome == OUTCOME_SUCCESS) outcome = marking_options(invocation, &marks);
    if (outcome == OUTCOME_SUCCESS) outcome = own_object_id(invocation, bytes_of_buf(&text), now_ms, id);
    if (outcome == OUTCOME_SUCCESS) {
        object_write(invocation, &object, alert_kind_name(kind), id, bytes_of_buf(&text), now_ms, until_ms);
        outcome = person_mark(invocation, bytes_of_buf(&object), until_ms, &marks, inherited);
    }
    if (outcome == OUTCOME_SUCCESS) {
        /* Its id serves `comity recall` and `comity request send --about`. */
        outcome = own_object_publish(invocation, (struct publish_task){.request = &request, .marks = &marks, .path = "the alert"},
                                     &object, command_has(invocation, "quiet") ? NULL : "Alert " ALERT_TYPE, id);
    }
    buf_free(&text);
    buf_free(&object);
    return outcome;
}

static enum outcome send_run(const struct invocation *invocation) {
    const struct alert_part *part = alert_part_find();
    SCOPED struct buf text = {};
    if (!part || !part->takes(invocation))
        return command_has(invocation, "dry-run") ? command_usage(invocation, "--dry-run is for an alert to constituents")
                                                  : agencies_send(invocation);
    const enum outcome outcome = text_take(invocation, &text);
    return outcome == OUTCOME_SUCCESS ? part->send(invocation, bytes_of_buf(&text)) : outcome;
}

static const struct command_form forms[] = {
    {"send", "[FILE]", "--kind KIND --tlp LABEL --to NAME[,NAME...]|--to-all [--text TEXT] [--urgent]", send_run,
     .marks = FORM_WEIGHTY, .means = "add"},
    {"list", "", "", alert_list, .marks = FORM_LOOKS},
    {"show", "ALERT-ID", "", alert_show, .marks = FORM_LOOKS},
    {"status", "[ALERT-ID]", "", alert_status, .marks = FORM_LOOKS},
    {0},
};

static const struct command_option options[] = {
    {"kind", "KIND", "wanted, missing, identify, unidentified-remains, warning, imminent-threat, modus-operandi, assets", "send"},
    {"to", "NAME[,NAME...]", "the agencies; or constituents, as affected:PROBLEM, sector:NAME, sector:all or constituent:NAME",
     "send"},
    {"to-all", NULL, "all agencies that are trusted now", "send"},
    {"tlp", "LABEL", "the alert's TLP label", "send"},
    {"text", "TEXT", "the alert's text; or name a FILE that contains it", "send"},
    {"about", "OBJECT-ID|VALUE", "the subject: best the id of a person's record, or else 'NAME DATE-OF-BIRTH' or a value", "send"},
    {"no-person", NULL, "a warning is about nobody, so tools get it without personal-data; --personal says the opposite", "send"},
    {"urgent", NULL, "recipients see the alert first; always the case for the kind imminent-threat", "send"},
    {"until", "TIME", "when the alert expires (2026-12-31T12:00:00Z, or 3d from now)", "send"},
    {"corrects", "ALERT-ID", "give an alert to constituents this text; nobody is mailed again", "send"},
    {"dry-run", NULL, "count the constituents, and send nothing", "send"},
    ENCODING_OPTION("send"),
    CONSENT_OPTION("send"),
    OWN_SOURCE_OPTION("send"),
    MARKING_OPTIONS,
    EXCEPTION_OPTION,
    {"verbose", NULL, "list all refusals, not just 20"},
    {"quiet", NULL, "print no notes"},
    {"reason", "TEXT", "the reason, which the ledger records", "list, show, status"},
    {0},
};

static const struct example examples[] = {
    {"Warn an agency",
     "alert send --kind warning --no-person --tlp amber --to police.example --text 'Phishing from evil.example' --until 3d"},
    {"See who has received and seen the alerts", "alert status"},
    {},
};

const struct command cmd_alert = {
    .name = "alert",
    .examples = examples,
    .forms = forms,
    .summary = "warn agencies or constituents, or ask them to look for somebody or something",
    .details =
        "An alert is an object like any other: `comity recall` recalls it, `comity search` and `comity feed` show it. The kinds\n"
        "serve the same purposes as INTERPOL's notices, but an alert is not such a notice. FILE may be - for standard input.\n"
        "An alert about a person is personal data, and needs --purpose, --legal-basis, and --retain-until or --until. With\n"
        "--about RECORD-ID it takes these from the record. A warning says whether it is about a person: --personal or "
        "--no-person.\n"
        "`show` prints an alert and notifies its author that a person has seen it. `status` shows the author which agencies have\n"
        "received an alert and which have seen it.\n"
        "An alert to constituents needs no --kind, and its first line is its title. It stands on their page for 30 days, and is\n"
        "mailed once. `status ALERT-ID` shows who was mailed, and who has opened the page.\n"
        "`search`, `match` and `case show` show a person's alerts. One that names the record by its id is certain, and follows\n"
        "the record's corrections; its recipients need the record too. One that has only a name or value says \"possibly\".",
    .prints_json = true,
    .options = options,
};
