/* The API's operations for findings: sending a report, reading and marking rows, and the sender's table. */
#include "node/base/texts.h"
#include "node/apps/victims/client/notify_send.h"
#include "node/formats/affected/finding_csv.h"
#include "node/formats/affected/finding_part.h"
#include "node/formats/affected/host_state.h"
#include "node/formats/text/csvcell.h"
#include "node/web/api/api_share.h"
#include "node/web/api/api_table.h"
#include "node/web/web_share.h"

#include <stdlib.h>

#define A_NOTIFICATION   "5c1e9a7d03b2f641"
#define A_ROW            "3f9b0c6e5a71-17"
#define NOTIFICATION_ID  TEXT("id", "The notification's id.", A_NOTIFICATION, IN_PATH), AUTHOR(.engine = "from")
#define EARLIER          FLAG("earlier_release", "It runs a small node or a release before 0.7.0, and gets no rows.")
#define REPORT_BYTES_MAX (8u << 20)
#define TABLE_BYTES_MAX  (32u << 20) /* of the rows for one table, as the engine sends them */

/* --- notifications --- */

#define NOTIFICATION_FIELDS                                                                                                        \
    TEXT("id", "Its id, which at the sender is also that of the publication.", A_NOTIFICATION),                                    \
        TEXT("agency", "The sender.", AN_AGENCY), FLAG("own", "That is this agency."),                                             \
        TEXT("group", "The group.", "teams", OPTIONAL), TEXT("text", "The sender's words.", "Patch these today.", OPTIONAL),       \
        TEXT("types", "What is wrong, in the Reference Security Incident Taxonomy.", "infected-system", MANY),                     \
        LABEL("Its label."), TIME("time", "When it was sent, or arrived."), TIME("until", "When it ends.", OPTIONAL),              \
        NUMBER("rows", "The findings that this node has.", 70), NUMBER("handled", "Of those, how many are handled.", 60),          \
        NUMBER("not_ours", "How many their recipient disowns.", 3), NUMBER("open", "The rest.", 7)

static const struct api_field notification_fields[] = {
    NOTIFICATION_FIELDS,
    {0},
};
SHAPE(notification, "Notification", "Findings that were sent together.");

static const struct api_field list_in_fields[] = {
    CURSOR(.engine = "number"),
    {0},
};
PARAMETERS(list_in);

static const struct api_field list_out_fields[] = {
    ITEMS(notification, .engine = "notifications"),
    FLAG("incomplete", "Earlier ones follow on the next page.", .engine = "more"),
    NEXT,
    {0},
};
SHAPE(list_out, "NotificationPage", "Notifications in both directions, newest first.");

static const struct api_field status_in_fields[] = {
    NOTIFICATION_ID,
    {0},
};
PARAMETERS(status_in);

static const struct api_field member_fields[] = {
    TEXT("agency", "The member.", AN_AGENCY),
    NUMBER("sent", "Its rows.", 70),
    NUMBER("received", "How many its node has confirmed.", 70),
    NUMBER("handled", "How many it has marked as handled.", 60),
    NUMBER("not_ours", "How many it disowns.", 3),
    NUMBER("silent", "How many have no answer.", 7),
    EARLIER,
    {0},
};
SHAPE(member, "NotifiedMember", "What one member has done.");

static const struct api_field status_out_fields[] = {
    NOTIFICATION_FIELDS,
    RECORD("members", "The recipients. A recipient sees only itself.", member, MANY),
    {0},
};
SHAPE(status_out, "NotificationStatus", "A notification, and who has acted.");

/* --- rows --- */

#define CHOICE(...)                                                                                                                \
    TEXT("about", "Only rows in this network, AS, domain or country.", "192.0.2.0/24", __VA_ARGS__, .least = 1,                    \
         .most = NAME_BYTES, OWN),                                                                                                 \
        TEXT("search", "Only rows with this text in any column.", "exchange", __VA_ARGS__, .least = 1, .most = NAME_BYTES, OWN),   \
        TEXT("type", "Only rows of this class or type.", "vulnerable", __VA_ARGS__, .least = 1, .most = NAME_BYTES, OWN),          \
        TEXT("state", "Only rows in this state.", "open", __VA_ARGS__, .word = finding_state_name, OWN),                           \
        TIME("since", "Only rows that were seen then or later.", __VA_ARGS__, OWN)

static const struct api_field rows_in_fields[] = {
    TEXT("notification", "Only its rows. Without it and `to`, the rows that are meant for this agency.", A_NOTIFICATION, IN_QUERY,
         .least = 1, .most = NAME_BYTES, .engine = "id"),
    TEXT("sender", "Only rows from this agency.", AN_AGENCY, IN_QUERY, .most = NAME_BYTES, .engine = "from"),
    TEXT("to", "Only rows that went to this member.", AN_AGENCY, IN_QUERY, .most = NAME_BYTES, OWN),
    CHOICE(IN_QUERY),
    CURSOR(.engine = "after"),
    LIMIT(),
    {0},
};
PARAMETERS(rows_in);

static const struct api_field column_fields[] = {
    TEXT("name", "The column's name in the report.", "tag"),
    TEXT("value", "Its text, which an attacker may have written.", "exchange"),
    {0},
};
SHAPE(column, "FindingColumn", "A further cell of a row.");

static const struct api_field row_fields[] = {
    TEXT("id", "Its id within the notification.", A_ROW),
    TEXT("notification", "The notification's id.", A_NOTIFICATION),
    TEXT("sender", "The agency that sent it. A constituent is not told.", AN_AGENCY, OPTIONAL, .engine = "agency"),
    TEXT("to", "The agency that it went to.", AN_AGENCY),
    LABEL("Its label."),
    TEXT("state", "`open`, `handled` or `not-ours`.", "open"),
    TIME("seen", "When it was seen."),
    TIME("received", "When this node stored it."),
    TEXT("taxonomy", "Its class in the Reference Security Incident Taxonomy.", "vulnerable", .engine = "class"),
    TEXT("type", "Its type there.", "vulnerable-system"),
    TEXT("address", "The affected host.", "192.0.2.17", OPTIONAL),
    NUMBER("port", "The port at that host.", 443, OPTIONAL),
    TEXT("name", "The host's name.", "mail.example.org", OPTIONAL),
    TEXT("account", "The affected account, which is personal data.", "kim@example.org", OPTIONAL),
    NUMBER("asn", "The host's AS number.", 64496, OPTIONAL),
    TEXT("country", "Its country.", "AT", OPTIONAL),
    RECORD("columns", "The row's other cells.", column, MANY),
    {0},
};
SHAPE(row, "Finding", "A host, name or account that is affected. Never block it.");

static const struct api_field rows_out_fields[] = {
    ITEMS(row, .engine = "rows"),
    FIELD(API_CURSOR, "next", "The cursor of the next page; absent on the last. A page before the last may be short or empty.",
          .example = "\"MTIz\"", OPTIONAL),
    {0},
};
SHAPE(rows_out, "FindingPage", "Findings in the order of their arrival.");

static const struct api_field mark_in_fields[] = {
    NOTIFICATION_ID,
    TEXT("mark", "The new state.", "handled", .word = finding_state_name, .engine = "state"),
    TEXT("rows", "Only the rows with these ids.", A_ROW, OPTIONAL, MANY, .least = 1, .most = NAME_BYTES, .count_max = 10000, OWN),
    CHOICE(OPTIONAL),
    {0},
};
SHAPE(mark_in, "MarkInput", "Which rows get which state. Without a choice, all rows do.");

static const struct api_field mark_out_fields[] = {
    NUMBER("matched", "How many rows were chosen.", 3),
    NUMBER("marked", "How many of them had another state.", 2),
    {0},
};
SHAPE(mark_out, "Marked", "The marks are on disk, and on their way to the sender.");

static void choice_put(struct api_call *call, struct json_out *json) {
    json_out_key(json, "choice");
    json_out_object(json);
    json_out_keys(json, KEY("about", api_text(call, "about")), KEY("words", api_text(call, "search")),
                  KEY("type", api_text(call, "type")), KEY("state", api_number(call, "state")),
                  KEY("since_ms", api_number(call, "since")));
}

static bool rows_more(struct api_call *call, struct json_out *json) {
    choice_put(call, json);
    json_out_keys(json, KEY("to", api_text(call, "to")));
    json_out_object_end(json);
    return true;
}

static bool invalid(struct api_call *call, const char *name, const char *wanted) {
    return api_refuse(call, MHD_HTTP_BAD_REQUEST, "api.member-invalid", WITH(member, name), WITH(wanted, wanted));
}

static bool mark_more(struct api_call *call, struct json_out *json) {
    const struct jsontree_node *rows = api_given(call, "rows");
    if (rows && rows->child == 0) return invalid(call, "rows", "absent, or not empty"); /* it would choose all rows */
    choice_put(call, json);
    json_out_key(json, "rows");
    json_out_array(json);
    for (uint32_t each = rows ? rows->child : 0; each != 0; each = jsontree_at(&call->input, each)->next)
        json_out_string(json, jsontree_at(&call->input, each)->text);
    json_out_array_end(json);
    json_out_object_end(json);
    return true;
}

/* --- hosts and waves --- */

#define PROBLEM                                                                                                                    \
    TEXT("problem", "Only this CVE number, malware, type or class.", "CVE-2024-21887", IN_QUERY, .least = 1, .most = NAME_BYTES)
#define COMPLETE FLAG("complete", "False while the node is indexing its findings: hosts are missing, so ask again.")
#define PROBLEM_FIELDS                                                                                                             \
    TEXT("problem", "The CVE number, malware or tag, if the rows name one.", "CVE-2024-21887", OPTIONAL),                          \
        TEXT("type", "The type in the Reference Security Incident Taxonomy.", "vulnerable-system"),                                \
        NUMBER("port", "The port, in the class `vulnerable`.", 443, OPTIONAL)
#define STATE_COUNTS                                                                                                               \
    NUMBER("hosts", "Distinct hosts. Each counts under the most pressing state of its problems.", 70),                             \
        NUMBER("open", "Seen, and not answered.", 20), NUMBER("back_again", "Seen again after they were marked as fixed.", 2),     \
        NUMBER("fixed", "Marked as handled, and not seen since.", 40), NUMBER("no_longer_seen", "Without a row for 7 days.", 7),   \
        NUMBER("not_ours", "Marked as not ours.", 1),                                                                              \
        NUMBER("last_scan", "The open and returned hosts that were seen on the day `scan`.", 15, OPTIONAL),                        \
        NUMBER("earlier", "The open and returned hosts that were last seen before it.", 7, OPTIONAL)
#define ORGANISATION_COUNTS                                                                                                        \
    NUMBER("organisations", "Constituents. Each counts under its most pressing host.", 12, OPTIONAL),                              \
        NUMBER("organisations_last_scan", "Those with an open host in the last scan.", 5, OPTIONAL),                               \
        NUMBER("organisations_earlier", "Those whose open hosts were all seen earlier.", 2, OPTIONAL),                             \
        NUMBER("organisations_no_longer_seen", "Those whose unanswered hosts are no longer seen.", 1, OPTIONAL),                   \
        NUMBER("organisations_fixed", "Those that have fixed all their hosts.", 4, OPTIONAL)

static const struct api_field hosts_in_fields[] = {
    PROBLEM,
    TEXT("constituent", "Only this constituent's hosts.", "City Clinic", IN_QUERY, .least = 1, .most = NAME_BYTES),
    TEXT("state", "Only hosts in this state.", "open", IN_QUERY, .word = host_state_name, .spelled = true),
    CURSOR(.engine = "after"),
    LIMIT(),
    {0},
};
PARAMETERS(hosts_in);

static const struct api_field host_fields[] = {
    TEXT("host", "Its address, else its account or name.", "192.0.2.17"),
    PROBLEM_FIELDS,
    TEXT("state", "`open`, `back-again`, `fixed`, `no-longer-seen` or `not-ours`.", "open"),
    TIME("since", "When the row arrived that made it new, or brought it back."),
    TIME("seen", "When it was last seen."),
    TEXT("notification", "The notification with that last row.", A_NOTIFICATION),
    TEXT("constituent", "Whose host it is.", "City Clinic", OPTIONAL),
    TEXT("sector", "That constituent's sector.", "health", OPTIONAL),
    {0},
};
SHAPE(host, "AffectedHost", "A host with one of its problems. Never block it.");

static const struct api_field hosts_out_fields[] = {
    ITEMS(host, .engine = "hosts"),
    COMPLETE,
    FIELD(API_CURSOR, "next", "The cursor of the next page; absent on the last. A page before the last may be short or empty.",
          .example = "\"MTIz\"", OPTIONAL),
    {0},
};
SHAPE(hosts_out, "AffectedHostPage", "Each host and problem once, in no useful order.");

static const struct api_field wave_in_fields[] = {
    PROBLEM,
    {0},
};
PARAMETERS(wave_in);

static const struct api_field day_fields[] = {
    TIME("day", "Its beginning, in UTC."),
    NUMBER("hosts", "The hosts that were seen on it. Absent on a day without rows, when the number is not known.", 20, OPTIONAL),
    {0},
};
SHAPE(day, "WaveDay", "One day of a wave.");

static const struct api_field sector_fields[] = {
    TEXT("sector", "Its name in the table of constituents.", "health", OPTIONAL),
    FLAG("constituents", "False for the hosts that belong to no constituent."),
    STATE_COUNTS,
    ORGANISATION_COUNTS,
    {0},
};
SHAPE(sector, "WaveSector", "The hosts of one sector.");

static const struct api_field problem_fields[] = {
    PROBLEM_FIELDS,
    STATE_COUNTS,
    {0},
};
SHAPE(problem, "WaveProblem", "The hosts with one problem.");

static const struct api_field wave_out_fields[] = {
    TEXT("problem", "What was asked for, in its normal form.", "CVE-2024-21887", OPTIONAL),
    COMPLETE,
    TIME("scan", "The day of the last scan.", OPTIONAL),
    STATE_COUNTS,
    ORGANISATION_COUNTS,
    RECORD("days", "From the first day with a row until today; at most 64.", day, MANY),
    RECORD("sectors", "The largest first.", sector, MANY),
    RECORD("problems", "The 50 largest.", problem, MANY),
    FLAG("more_problems", "There are more than those."),
    {0},
};
SHAPE(wave_out, "Wave", "This agency's affected hosts, by day, sector and problem.");

/* --- rows as one table --- */

static const struct api_field table_in_fields[] = {
    CHOICE(IN_QUERY),
    {0},
};
PARAMETERS(table_in);

/* The header needs all rows, so they wait in `rows`. */
struct tabling {
    struct finding_csv table;
    struct told_finding told;
    struct buf rows;
    uint64_t next;
};

static void row_keep(void *context, struct bytes packed) {
    struct tabling *tabling = context;
    told_finding_read(&tabling->told, packed);
    finding_csv_learn(&tabling->table, &tabling->told.row);
    pack_write_bin(&tabling->rows, document_value(packed));
}

static enum err page_keep(void *context, const struct frame *frame) {
    struct tabling *tabling = context;
    if (frame->type != FRAME_ANSWER_DOCUMENT) return OK;
    document_each(frame->body, "rows", row_keep, tabling);
    tabling->next = document_number(frame->body, "next");
    return OK;
}

static bool rows_collect(struct api_call *call, struct tabling *tabling) {
    struct ask_notify_rows ask = {.choice = {.about = api_text(call, "about"),
                                             .words = api_text(call, "search"),
                                             .type = api_text(call, "type"),
                                             .state = (enum finding_state)api_number(call, "state"),
                                             .since_ms = api_number(call, "since")}};
    struct link_question question = *QUESTION_OF(NOTIFY, ask_notify_rows, &ask);
    question.part = page_keep;
    question.context = tabling;
    do {
        const size_t held = tabling->rows.size;
        tabling->next = 0;
        if (!api_ask(call, &question)) return false;
        if (!web_call_holds(call->request, tabling->rows.size - held)) return api_failed(call, &(struct link_end){.err = ERR_BUSY});
        if (tabling->rows.size > TABLE_BYTES_MAX) return api_refuse(call, MHD_HTTP_UNPROCESSABLE_CONTENT, "api.table-too-large");
        ask.after = tabling->next;
    } while (ask.after != 0);
    return !(tabling->rows.failed || tabling->table.failed) || api_failed(call, &(struct link_end){.err = ERR_MEMORY});
}

static void table_write(struct buf *out, struct tabling *tabling) {
    static const char *const keys[] = {"id", "tlp", "state"};
    struct pack_reader rows = pack_reader_of(bytes_of_buf(&tabling->rows));
    buf_put_text(out, "row,tlp,state,");
    finding_csv_header(out, &tabling->table);
    for (struct bytes packed; (packed = pack_read_bin(&rows)).size > 0;) {
        for (size_t i = 0; i < countof(keys); i++) {
            csvcell_put(out, document_string(packed, keys[i]));
            buf_put_u8(out, ',');
        }
        told_finding_read(&tabling->told, packed);
        finding_csv_row(out, &tabling->table, &tabling->told.row);
    }
}

static void table_make(struct api_call *call) {
    struct tabling *tabling = calloc(1, sizeof *tabling);
    if (tabling && rows_collect(call, tabling)) table_write(&call->out, tabling);
    if (!tabling || call->out.failed) (void)api_failed(call, &(struct link_end){.err = ERR_MEMORY});
    if (!tabling) return;
    finding_csv_free(&tabling->table);
    buf_free(&tabling->rows);
    free(tabling);
}

static const struct api_operation tables[] = {
    {.id = "findings_csv", .method = "GET", .path = "/findings.csv", .reasoned = true, .in = &table_in, .make = table_make}, {0}};

const struct api_subject api_findings_csv = {61, "findings", nullptr, tables, "text/csv; charset=utf-8"};

/* --- sending --- */

static const struct api_field send_in_fields[] = {
    TEXT("report", "The report: CSV, or JSON in lines.", "seen,ip\\n2027-01-31T03:00:00Z,192.0.2.17", .least = 1,
         .most = REPORT_BYTES_MAX),
    TEXT("file_name", "Its name, which tells Shadowserver's reports apart.", "2027-01-31-scan_ssl-example.csv", OPTIONAL,
         .most = NAME_BYTES),
    TEXT("group", "The group whose routing table chooses the recipients.", "teams", .least = 1, .most = NAME_BYTES),
    LABEL("TLP:AMBER by default. A stricter label in the report wins.", OPTIONAL),
    TEXT("type", "What is wrong, for rows that do not say it.", "infected-system", OPTIONAL, .most = NAME_BYTES),
    TABLE_FIELDS("What columns are, by their names or numbers, as with `notify --column`.", "Target=ip"),
    TEXT("zone", "The zone of times that name none: UTC, an offset or a name.", "Europe/Vienna", OPTIONAL, .most = NAME_BYTES),
    TEXT("text", "Words for all recipients.", "Patch these today.", OPTIONAL, .most = FINDING_TEXT_BYTES_MAX),
    TEXT("source", "A source that repeats: all that it gives on one day is one notification.", "sinkhole", OPTIONAL,
         .most = NOTIFY_SOURCE_BYTES_MAX),
    TIME("until", "When the findings end; in 30 days by default.", OPTIONAL),
    FLAG("personal", "Also send rows with accounts, as personal data. It needs a purpose, a legal basis and an agreement.",
         OPTIONAL),
    TEXT("purpose", "What the rows may be used for.", "network-defence", OPTIONAL, .most = MARKS_NAME_BYTES_MAX),
    TEXT("legal_basis", "The legal basis.", "NIS2 Art. 11", OPTIONAL, .most = MARKS_NAME_BYTES_MAX),
    FLAG("dry_run", "Only count.", OPTIONAL),
    OWN_SOURCE(),
    {0},
};
SHAPE(send_in, "NotificationInput", "A report about affected hosts.");

static const struct api_field share_fields[] = {
    TEXT("agency", "The member.", AN_AGENCY),
    NUMBER("sent", "The rows that go to it.", 70),
    NUMBER("repeated", "Those that it has had.", 2),
    NUMBER("refused", "Those that it may not get.", 0),
    TEXT("why", "The reason for that, for people.", "personal data needs an agreement", OPTIONAL),
    EARLIER,
    {0},
};
SHAPE(share, "MemberShare", "One member's part of a report.");

static const struct api_field send_out_fields[] = {
    TEXT("id", "The notification's id; absent if nothing was sent.", A_NOTIFICATION, OPTIONAL),
    FLAG("dry_run", "Nothing was sent."),
    LABEL("The label."),
    TIME("until", "When the findings end."),
    NUMBER("sent", "The rows that go to a member.", 70),
    NUMBER("repeated", "Those that their member has had.", 2),
    NUMBER("unrouted", "Those that no entry of the routing table fits.", 1),
    NUMBER("tied", "Those that the entries of two members fit equally well.", 0),
    NUMBER("personal", "Those with an account, without `personal`.", 0),
    NUMBER("stricter", "Those whose member may not get `text`, because that names a restricted value.", 0),
    NUMBER("refused", "Those that their member may not get.", 0),
    NUMBER("unread", "Those whose AS number or name cannot be read, and could choose another member.", 0, OPTIONAL),
    NUMBER("disowned", "Those whose member has answered that the host is not its own.", 0, OPTIONAL),
    NUMBER("future", "Those whose time is more than a day ahead.", 0, OPTIONAL),
    TEXT("columns_left_out", "The columns that go to no member. `columns` sends one, unless it has credentials.", "city, pin",
         UNKEPT),
    NUMBER("others_left_out", "The cells that were left out, because they name another row's host or account.", 0, UNKEPT),
    NUMBER("cells_left_out", "The cells that were left out of their rows, because they name a restricted value.", 0),
    NUMBER("harmless", "The rows that the report calls harmless, patched, a test or mere information.", 0, UNKEPT),
    NUMBER("unreadable", "Those that give no finding.", 0),
    TEXT("unreadable_why", "Why the first of them gives none.", "it has no time", UNKEPT),
    TEXT("unsent", "The rows that go nowhere, as CSV.", "not_sent,seen,ip", UNKEPT),
    RECORD("members", "Each member that the routing table names.", share, MANY, UNKEPT),
    WARNING,
    {0},
};
SHAPE(send_out, "NotificationSent", "What has become of each row.");

struct posting {
    struct notify_send send;
    char file[NAME_BYTES + 1], zone[NAME_BYTES + 1];
    char texts[COLUMN_CHOICES_MAX][NAME_BYTES + 1];
    const char *columns[COLUMN_CHOICES_MAX];
    struct column_choices choices;
    struct layouts layouts;
    struct buf unsent;
};

static enum err unsent_keep(void *context, struct bytes lines) {
    struct posting *posting = context;
    buf_put(&posting->unsent, lines);
    return buf_result(&posting->unsent);
}

static bool columns_read(struct posting *posting, struct api_call *call) {
    struct findings_options *options = &posting->send.options;
    const struct jsontree_node *list = api_given(call, "columns");
    for (uint32_t each = list ? list->child : 0; each != 0; each = jsontree_at(&call->input, each)->next) {
        const size_t at = options->column_count++;
        text_cut_copy(posting->texts[at], sizeof posting->texts[at], jsontree_at(&call->input, each)->text);
        posting->columns[at] = posting->texts[at];
    }
    web_layouts_load(&posting->layouts, call->request->web);
    posting->choices.layouts = &posting->layouts;
    if (!api_table_choose(call, &posting->choices)) return false;
    options->columns = posting->columns;
    options->choices = &posting->choices;
    options->dates = posting->choices.dates;
    return true;
}

static bool posting_read(struct posting *posting, struct api_call *call) {
    struct notify_send *send = &posting->send;
    const struct bytes type = api_text(call, "type"), purpose = api_text(call, "purpose");
    text_cut_copy(posting->file, sizeof posting->file, api_text(call, "file_name"));
    text_cut_copy(posting->zone, sizeof posting->zone, api_text(call, "zone"));
    outer_label_path(&send->label, bytes_of_text(posting->file));
    send->options = (struct findings_options){.file = posting->file[0] ? posting->file : NULL,
                                              .type = finding_type_named(type),
                                              .zone = posting->zone[0] ? posting->zone : NULL};
    send->ask = (struct ask_notify_begin){.group = api_text(call, "group"),
                                          .tlp = (enum tlp)api_number(call, "tlp"),
                                          .until_ms = api_number(call, "until"),
                                          .text = api_text(call, "text"),
                                          .source = api_text(call, "source"),
                                          .own_source = api_text(call, "own_source"),
                                          .dry_run = api_flag(call, "dry_run")};
    send->marks = (struct marks){.personal = api_flag(call, "personal"), .legal_basis = api_text(call, "legal_basis")};
    send->context = posting;
    send->unsent = unsent_keep;
    if (type.size > 0 && !send->options.type) return invalid(call, "type", "a type of the Reference Security Incident Taxonomy");
    return purpose.size == 0 || marks_names_add(&send->marks.purposes, purpose) == OK || invalid(call, "purpose", "one line");
}

static void sent_answer(struct api_call *call, const struct posting *posting, struct bytes document) {
    const struct notify_send *send = &posting->send;
    struct pack_reader reader = pack_reader_of(document);
    SCOPED struct buf told = {0};
    struct json_out json = json_out_of(&told);
    told.failed |= document_json(&json, &reader) != OK;
    json = api_told_reopen(&told);
    json_out_keys(&json, KEY("unreadable", send->summary.skipped), KEY("unreadable_why", send->summary.reason),
                  KEY("columns_left_out", send->summary.withheld), KEY("others_left_out", send->others_left_out),
                  KEY("harmless", send->summary.harmless), KEY("unsent", bytes_of_buf(&posting->unsent)));
    json_out_object_end(&json);
    api_answer(call, bytes_of_buf(&told));
}

static void send_make(struct api_call *call) {
    const struct bytes report = api_text(call, "report");
    struct posting *posting = calloc(1, sizeof *posting);
    SCOPED struct buf document = {0};
    if (!posting) (void)api_failed(call, &(struct link_end){.err = ERR_MEMORY});
    if (posting && posting_read(posting, call) && columns_read(posting, call)) {
        struct notify_send *send = &posting->send;
        send->input = intake_input_of(&report);
        send->link = link_pool_take(&call->request->web->links, bytes_of(call->proof.bytes, sizeof call->proof.bytes));
        const enum err err = notify_send(send, &document);
        link_pool_give(send->link);
        if (err == OK)
            sent_answer(call, posting, bytes_of_buf(&document));
        else if (send->lost == OK && send->end.err != OK)
            (void)api_failed(call, &send->end);
        else if (err == ERR_SYNTAX)
            (void)api_refuse(call, MHD_HTTP_UNPROCESSABLE_CONTENT, "api.nothing-published", WITH(reason, send->summary.reason),
                             WITH(rule, "input"));
        else
            (void)api_failed(call, &(struct link_end){.err = send->lost != OK ? ERR_CLOSED : err});
        buf_free(&posting->unsent);
    }
    if (posting) layouts_free(&posting->layouts);
    free(posting);
}

static const struct api_operation operations[] = {
    {"list_notifications", "GET", "/notifications", "List the notifications that were sent and received", .reasoned = true,
     .in = &list_in, .out = &list_out, .request = "notify list"},
    {"send_notification", "POST", "/notifications", "Send each member of a group the rows of a report that are about its hosts",
     "The node's routing table chooses the recipients. No member gets a row twice.", .right = RIGHT_SHARE, .writes = true,
     .in = &send_in, .out = &send_out,
     .example = "{\"report\":\"seen,ip\\n2027-01-31T03:00:00Z,192.0.2.17\",\"group\":\"teams\",\"type\":\"infected-system\"}",
     .request = "notify begin", .make = send_make},
    {"get_notification", "GET", "/notifications/{id}", "Get one notification, with what each member has done", .reasoned = true,
     .in = &status_in, .out = &status_out, .request = "notify status"},
    {"mark_findings", "POST", "/notifications/{id}/marks", "Tell the sender that rows are handled, not ours, or open again", NULL,
     .right = RIGHT_SHARE, .writes = true, .reasoned = true, .in = &mark_in, .out = &mark_out,
     .example = "{\"mark\":\"handled\",\"about\":\"192.0.2.17\"}", .request = "notify mark", .more = mark_more},
    {"list_findings", "GET", "/findings", "List or search findings",
     "A constituent's token needs no rights for it, and gets the rows about its own networks and domains. "
     "`/findings.csv`, beside this API, gives all pages as one table.",
     .reasoned = true, .in = &rows_in, .out = &rows_out, .request = "notify rows", .more = rows_more},
    {"list_affected_hosts", "GET", "/findings/hosts", "List this agency's affected hosts, each problem once, with its state",
     .reasoned = true, .in = &hosts_in, .out = &hosts_out, .request = "notify hosts"},
    {"get_wave", "GET", "/findings/wave", "Count the affected hosts by day, sector and problem", .reasoned = true, .in = &wave_in,
     .out = &wave_out, .request = "notify wave"},
    {0}};

const struct api_subject api_findings = {
    60, "findings", "Affected hosts and accounts. Each operation also needs the right `findings`.", operations};
