/* comity export: what this node holds, as a file that another tool loads. The file is whole at any time. */
#include "node/control/requests_node.h"
#include "node/control/requests_objects.h"
#include "node/control/fetch_wire.h"
#include "gossip/policy/policy_facts.h"
#include "node/cmd/query/answer_pipe.h"
#include "node/cmd/cli/client.h"
#include "node/cmd/cli/dealing.h"
#include "node/base/clock.h"
#include "node/cmd/cli/cmd.h"
#include "node/formats/json/document.h"
#include "node/base/dir.h"
#include "node/cmd/query/export_withdrawn.h"
#include "node/cmd/query/misp_sweep.h"
#include "node/cmd/query/rule_export.h"
#include "node/cmd/query/write_behind.h"
#include "node/engine/base/runtime/list_rows.h"
#include "node/export/export.h"
#include "node/export/export_misp.h"
#include "node/export/export_maker.h"
#include "node/base/texts.h"
#include "node/formats/text/uuid.h"
#include "node/formats/values/own_list.h"
#include "node/formats/json/document_map.h"
#include "node/formats/json/json_out.h"
#include "node/neverblock/stops.h"
#include "node/neverblock/suffixes.h"
#include "node/base/log.h"
#include "node/base/outfile.h"
#include "node/cmd/query/since_option.h"
#include "node/formats/text/when.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define DEFINITIONS_MAX 1024

struct work {
    const struct invocation *invocation;
    const char *path; /* of the file or folder; null: standard output */
    const struct export_format *format;
    struct outfile file;
    struct write_behind *behind; /* of the file */
    struct export *export;
    uint64_t withheld;                         /* by the policy */
    uint64_t held;                             /* objects that need a decision before they may block */
    struct bytes definitions[DEFINITIONS_MAX]; /* of what is asked for, only these; none: all */
    size_t definition_count;
    struct stops stopped;                   /* values, by the never-block list */
    char agency[AGENCY_NAME_BYTES_MAX + 1]; /* this one, for MISP's formats */
    struct misp_manifest before;            /* of misp-feed: what the folder listed */
};

static bool carries_values(const struct export_format *format) { return format->row || format->values; }

/* --- where the text goes --- */

static enum err file_place(struct work *work) {
    enum err err = write_behind_drain(work->behind);
    outfile_label(&work->file, tlp_stricter(export_counted(work->export)->label, TLP_CLEAR));
    return err == OK ? outfile_place(&work->file) : err;
}

static enum err sink_open(void *context, const char *name) {
    struct work *work = context;
    if (!work->path) return OK;
    enum err err = file_place(work);
    if (err != OK) return err;
    return name ? outfile_open(&work->file, work->path, name) : outfile_open_path(&work->file, work->path);
}

static enum err sink_write(void *context, struct bytes text) {
    struct work *work = context;
    if (work->path) return write_behind_put(work->behind, &work->file, text);
    command_print(text);
    return OK;
}

/* The number of objects that need a decision before they may block. */
static uint64_t held_count(struct client *client) {
    struct buf status = {0};
    uint64_t count = 0;
    if (client_document(client, QUESTION(STATUS, ask_nothing), &status) == OUTCOME_SUCCESS)
        count = document_number(bytes_of_buf(&status), "held_objects");
    buf_free(&status);
    return count;
}

static bool writes_misp(const struct work *work) { return work->format == &export_misp || work->format == &export_misp_feed; }

static enum outcome agency_ask(struct work *work, struct client *client) {
    struct buf status = {0};
    enum outcome outcome = client_document(client, QUESTION(STATUS, ask_nothing), &status);
    const struct bytes name = document_string(bytes_of_buf(&status), "agency");
    if (name.size > 0) snprintf(work->agency, sizeof work->agency, "%.*s", (int)name.size, (const char *)name.data);
    buf_free(&status);
    return outcome;
}

/* --- the command line --- */

static enum outcome kinds_read(const struct work *work, unsigned *out) {
    const char *names = command_value(work->invocation, "kind");
    if (!names) return OUTCOME_SUCCESS;
    if (!filter_kinds_read(out, bytes_of_text(names)))
        return command_usage(work->invocation, "--kind %s: unknown; valid values: " FILTER_KINDS, names);
    if (!work->format->row || work->format == &export_list || export_kinds(work->format, *out) != 0) return OUTCOME_SUCCESS;
    return command_usage(work->invocation, "--kind %s: %s has no place for such values; csv has all kinds", names,
                         work->format->name);
}

static enum outcome zone_read(const struct work *work, const char **out) {
    *out = command_value(work->invocation, "zone");
    if (!*out) return OUTCOME_SUCCESS;
    if (strcmp(work->format->name, "rpz") != 0)
        return command_usage(work->invocation, "--zone: only rpz has a zone, %s has none", work->format->name);
    if (export_zone_valid(*out)) return OUTCOME_SUCCESS;
    return command_usage(work->invocation,
                         "--zone %s: invalid zone name: write labels of letters, digits, '-' and '_' with a dot between them and "
                         "none at the end, such as rpz.example, at most %d bytes",
                         *out, EXPORT_ZONE_BYTES_MAX);
}

static enum outcome distribution_read(const struct work *work, unsigned *out) {
    const char *text = command_value(work->invocation, "distribution");
    if (!text) return OUTCOME_SUCCESS;
    if (strncmp(work->format->name, "misp", 4) != 0)
        return command_usage(work->invocation, "--distribution: only MISP events have one, %s has none", work->format->name);
    if (text[0] < '0' || text[0] > '3' || text[1])
        return command_usage(work->invocation,
                             "--distribution %s: valid values are 0 (your organisation), 1 (this community), 2 (connected "
                             "communities) and 3 (all); an event never gets a wider one than its label allows",
                             text);
    *out = (unsigned)(text[0] - '0');
    return OUTCOME_SUCCESS;
}

static enum outcome archive_choose(struct work *work) {
    const char *from = command_value(work->invocation, "from");
    if (work->format != &export_misp || command_has(work->invocation, "distribution") ||
        (from && !bytes_begins(bytes_of_text(from), LIST_AUTHOR_PREFIX)))
        return command_usage(work->invocation,
                             "--archive is for misp, takes no --distribution, and --from only with a list, such as " OWN_LIST_AUTHOR
                             ": it writes the kept events as they were");
    work->format = &export_misp_archive;
    return OUTCOME_SUCCESS;
}

static enum outcome format_read(struct work *work) {
    const char *name = work->invocation->arguments[0];
    struct buf known = {0};
    work->format = export_format_find(name);
    const char *event = command_value(work->invocation, "event");
    if (event && (!command_has(work->invocation, "archive") || !uuid_valid(bytes_of_text(event))))
        return command_usage(work->invocation, "--event goes with --archive, and takes the UUID of an event");
    if (work->format && command_has(work->invocation, "archive")) return archive_choose(work);
    if (work->format) return OUTCOME_SUCCESS;
    for (size_t i = 0; export_formats[i]; i++) buf_put_format(&known, "%s%s", i ? ", " : "", export_formats[i]->name);
    for (size_t i = 0; rule_formats[i].name; i++) buf_put_format(&known, ", %s", rule_formats[i].name);
    buf_put_u8(&known, 0);
    enum outcome outcome = command_usage(work->invocation, "%s: unknown format; valid values: %s", name,
                                         known.failed ? "those of the manual" : (char *)known.data);
    buf_free(&known);
    return outcome;
}

static enum outcome options_read(struct work *work, struct export_options *options, struct ask_feed *ask) {
    const struct invocation *invocation = work->invocation;
    const char *type = command_value(invocation, "type");
    const char *from = command_value(invocation, "from");
    const bool archive = command_has(invocation, "archive");
    struct bytes filter;
    const char *subscription = command_value(invocation, "subscription");
    enum tlp tlp = TLP_NONE;
    enum outcome outcome = format_read(work);
    if (outcome == OUTCOME_SUCCESS) outcome = kinds_read(work, &options->kinds_wanted);
    if (outcome == OUTCOME_SUCCESS) outcome = zone_read(work, &options->zone);
    if (outcome == OUTCOME_SUCCESS) outcome = distribution_read(work, &options->distribution);
    if (outcome == OUTCOME_SUCCESS) outcome = since_filter(invocation, &filter);
    if (outcome == OUTCOME_SUCCESS && subscription && !pack_utf8_valid(bytes_of_text(subscription)))
        outcome = command_usage(invocation, "--subscription: invalid name");
    if (outcome == OUTCOME_SUCCESS) outcome = dealing_label(invocation, "tlp-max", &tlp);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    work->path = command_value(invocation, "out");
    if (work->format->folder && !work->path)
        return command_usage(invocation, "%s writes several files: give --out FOLDER", work->format->name);
    if (options->kinds_wanted && !carries_values(work->format))
        return command_usage(invocation, "--kind: %s carries objects, not values", work->format->name);
    if (command_has(invocation, "for-source") && !writes_misp(work))
        return command_usage(invocation, "--for-source is for misp and misp-feed");
    if (command_has(invocation, "misp-published") && work->format != &export_misp_feed)
        return command_usage(invocation, "--misp-published is for misp-feed");
    /* The node has a catalogue for each filter, and states deletions against it. A moving start would make a new one each time. */
    uint64_t span_ms;
    if (work->format == &export_misp_feed && when_span_parse(&span_ms, dealing_value(invocation, "since")))
        return command_usage(invocation, "--since: a MISP feed needs the same start in each run, to state deletions; give a date");
    options->misp_source = command_has(invocation, "for-source") ? work->agency : NULL;
    options->format = work->format;
    options->spool = invocation->dir;
    options->now_ms = clock_wall_ms();
    options->sink = (struct export_sink){.context = work, .open = sink_open, .write = sink_write};
    *ask = (struct ask_feed){.type = asked_text(type),
                             .tlp_max = tlp,
                             .author = asked_text(archive && !from ? LIST_AUTHOR_PREFIX : from),
                             .exit = archive ? POLICY_LOCAL : export_exit(work->format),
                             .filter = filter,
                             .subscription = bytes_of_text(subscription ? subscription : ""),
                             .event = bytes_of_text(command_has(invocation, "event") ? command_value(invocation, "event") : "")};
    return OUTCOME_SUCCESS;
}

/* --- the report: on standard error, because standard output may be the file --- */

/* Values that the never-block list stopped have a line of their own: the export itself only sees that they did not come. */
static uint64_t left_out(const struct work *work, int reason) {
    uint64_t count = export_counted(work->export)->left_out[reason], stopped = 0;
    for (size_t i = 0; reason == EXPORT_MISSING && i < work->stopped.count; i++) stopped += work->stopped.rows[i].count;
    return count > stopped ? count - stopped : 0;
}

static void report_text(const struct work *work) {
    const struct export_counts *counts = export_counted(work->export);
    const struct invocation *invocation = work->invocation;
    char safe[512];
    command_fail(invocation, OUTCOME_SUCCESS, "%" PRIu64 " objects read, %" PRIu64 " %s written, %" PRIu64 " duplicates",
                 counts->objects, counts->values, carries_values(work->format) ? "values" : "objects", counts->doubles);
    if (work->withheld > 0)
        command_fail(invocation, OUTCOME_SUCCESS, "withheld by policy: %" PRIu64 " objects; `comity why ID %s` shows why",
                     work->withheld, policy_exit_name(export_exit(work->format)));
    if (work->held > 0)
        command_fail(invocation, OUTCOME_SUCCESS, "%" PRIu64 " objects wait for a decision before they may block: `comity held`",
                     work->held);
    for (size_t i = 0; i < work->stopped.count; i++) {
        log_escape(safe, sizeof safe, bytes_of_text(work->stopped.rows[i].list));
        command_fail(invocation, OUTCOME_SUCCESS, "stopped %" PRIu64 ": on the never-block list %s [never-block]",
                     work->stopped.rows[i].count, safe);
    }
    for (int reason = EXPORT_FITS + 1; reason < EXPORT_REASON_COUNT; reason++) {
        if (left_out(work, reason) == 0) continue;
        log_escape(safe, sizeof safe, counts->example[reason]);
        command_fail(invocation, OUTCOME_SUCCESS, "left out %" PRIu64 ": %s [%s], such as of %s", left_out(work, reason),
                     export_reason_text((enum export_reason)reason), export_reason_name((enum export_reason)reason), safe);
    }
}

static void report_json(const struct work *work) {
    const struct export_counts *counts = export_counted(work->export);
    struct buf out = {0};
    struct json_out json = json_out_of(&out);
    json_out_object(&json);
    json_out_keys(&json, KEY("format", work->format->name), KEY("objects", counts->objects), KEY("written", counts->values),
                  KEY("doubles", counts->doubles), KEY("kept_back", work->withheld), KEY("held", work->held));
    json_out_key(&json, "never_block");
    json_out_object(&json);
    for (size_t i = 0; i < work->stopped.count; i++) {
        json_out_keys(&json, KEY(work->stopped.rows[i].list, work->stopped.rows[i].count));
    }
    json_out_object_end(&json);
    json_out_key(&json, "left_out");
    json_out_object(&json);
    for (int reason = EXPORT_FITS + 1; reason < EXPORT_REASON_COUNT; reason++) {
        if (left_out(work, reason) == 0) continue;
        json_out_keys(&json, KEY(export_reason_name((enum export_reason)reason), left_out(work, reason)));
    }
    json_out_object_end(&json);
    json_out_object_end(&json);
    json_out_line(&json);
    command_print_buf(&out);
    buf_free(&out);
}

/* --- the work --- */

static enum outcome end_take(struct work *work, const struct client *client, struct bytes done) {
    struct feed_end end;
    if (!feed_end_read(&end, done)) return client_lost(client, ERR_FORMAT);
    work->withheld = end.withheld, work->stopped = end.stops;
    return OUTCOME_SUCCESS;
}

static bool wanted(const struct work *work, const struct answer *answer) {
    for (size_t i = 0; i < work->definition_count; i++)
        if (bytes_equal(work->definitions[i], answer->item.id)) return true;
    return work->definition_count == 0;
}

static enum outcome objects_write(struct work *work, const struct client *client, struct answer_pipe *pipe) {
    const struct answer *answer;
    struct link_end end;
    enum err err;
    while ((answer = answer_pipe_next(pipe, &err, &end)) != NULL) {
        err = wanted(work, answer) ? export_add(work->export, answer) : OK;
        if (err != OK)
            return command_fail(work->invocation, command_outcome(err), "%s: %s; the old file is unchanged",
                                work->path ? work->path : "standard output", err_text(err));
    }
    enum outcome outcome = client_ended(client, err, &end);
    return outcome == OUTCOME_SUCCESS ? end_take(work, client, end.done) : outcome;
}

static enum outcome objects_take(struct work *work, struct client *client, const struct ask_feed *ask) {
    enum err err = link_send(&client->link, QUESTION_OF(FEED, ask_feed, ask));
    struct answer_pipe *pipe = err == OK ? answer_pipe_new(client) : NULL;
    if (!pipe) return client_lost(client, err == OK ? ERR_MEMORY : err);
    enum outcome outcome = objects_write(work, client, pipe);
    answer_pipe_free(pipe);
    return outcome;
}

/* Options may have left out marking-definitions to which the objects refer: they are asked for by themselves, of the same exit. */
static enum outcome definitions_take(struct work *work, struct client *client) {
    static const char *const narrowing[] = {"type", "tlp-max", "from", "filter", "since", "subscription"};
    uint64_t withheld = work->withheld;
    const char *label = command_value(work->invocation, "tlp-max");
    enum tlp tlp = TLP_NONE;
    bool narrowed = false;
    for (size_t i = 0; i < sizeof narrowing / sizeof *narrowing; i++) narrowed |= command_has(work->invocation, narrowing[i]);
    if (narrowed) work->definition_count = export_definitions_missing(work->export, work->definitions, DEFINITIONS_MAX);
    if (work->definition_count == 0) return OUTCOME_SUCCESS;
    if (label && !tlp_parse(&tlp, bytes_of_text(label))) tlp = TLP_NONE; /* it was checked before */
    const struct ask_feed ask = {.type = bytes_of_text("marking-definition"), .tlp_max = tlp, .exit = export_exit(work->format)};
    enum outcome outcome = objects_take(work, client, &ask);
    work->withheld = withheld;
    return outcome;
}

/* A connection, and the outcome of its last request. */
struct asking {
    struct client *client;
    enum outcome outcome;
};

static enum err feed_ask(void *context, const struct link_question *question) {
    struct asking *asking = context;
    asking->outcome = client_exchange(asking->client, question, question->part, question->context, NULL);
    return asking->outcome == OUTCOME_SUCCESS ? OK : ERR_CLOSED;
}

static enum outcome feed_write(struct work *work, struct client *client, const struct ask_feed *ask) {
    const struct export_options *options = export_options_of(work->export);
    struct asking asking = {client, OUTCOME_SUCCESS};
    const struct export_wish wish = {.context = &asking,
                                     .ask = feed_ask,
                                     .for_source = command_has(work->invocation, "for-source"),
                                     .published = command_has(work->invocation, "misp-published"),
                                     .distribution = options->distribution,
                                     .tlp_max = ask->tlp_max,
                                     .kinds = options->kinds_wanted,
                                     .type = ask->type,
                                     .author = ask->author,
                                     .filter = ask->filter,
                                     .subscription = ask->subscription};
    const enum err err = export_made(work->export, &wish);
    if (err == OK || asking.outcome != OUTCOME_SUCCESS) return asking.outcome;
    return command_fail(work->invocation, command_outcome(err), "%s: %s", work->path,
                        err == ERR_LIMIT ? EXPORT_MADE_TOO_LARGE : err_text(err));
}

/* An archive is whole, or is not written. */
static enum outcome archive_check(const struct work *work) {
    const struct export_counts *counts = export_counted(work->export);
    char safe[512];
    if (work->format != &export_misp_archive || work->withheld + counts->left_out[EXPORT_UNSOUND] == 0) return OUTCOME_SUCCESS;
    if (work->withheld > 0)
        return command_fail(work->invocation, OUTCOME_REFUSED,
                            "the policy withholds %" PRIu64
                            " kept objects from you, so the archive would not be whole; `comity why ID "
                            "local` shows why. Choose what you may read with --from, --tlp-max or --filter",
                            work->withheld);
    log_escape(safe, sizeof safe, counts->example[EXPORT_UNSOUND]);
    return command_fail(work->invocation, OUTCOME_REFUSED,
                        "%" PRIu64
                        " parts or files are damaged, such as %s, so the archive is not whole: load their events again, or "
                        "recall them",
                        counts->left_out[EXPORT_UNSOUND], safe);
}

static enum outcome finish(struct work *work) {
    enum err err = work->format == &export_misp_archive && work->withheld > 0 ? OK : export_finish(work->export);
    const enum outcome whole = archive_check(work);
    if (whole != OUTCOME_SUCCESS) return whole;
    if (err == OK && work->path) err = file_place(work);
    if (err != OK)
        return command_fail(work->invocation, command_outcome(err), "%s: %s", work->path ? work->path : "standard output",
                            err_text(err));
    enum outcome swept = misp_sweep_end(&work->before, work->invocation, work->path);
    if (swept != OUTCOME_SUCCESS) return swept;
    command_flush();
    if (!command_has(work->invocation, "quiet")) (work->invocation->json ? report_json : report_text)(work);
    return OUTCOME_SUCCESS;
}

/* A resolver may load the file whatever the exit code is, and yesterday's archive may be the only whole one. */
static enum outcome replacing_check(const struct work *work, struct client *client) {
    struct buf document = {0};
    struct stat old;
    if (!work->path || stat(work->path, &old) != 0 || !(S_ISDIR(old.st_mode) || old.st_size > 0)) return OUTCOME_SUCCESS;
    const enum outcome outcome = client_document(client, QUESTION(BACKUPS, ask_verb, asked_text("complete")), &document);
    const bool refused = document_flag(bytes_of_buf(&document), "serves_no_tool");
    buf_free(&document);
    if (outcome != OUTCOME_SUCCESS || !refused) return outcome;
    return command_fail(work->invocation, OUTCOME_INTERNAL,
                        "%s is unchanged, because this node lacks objects that its agency has: `comity node complete`. To export "
                        "what it has, give a new path",
                        work->path);
}

static enum outcome run(const struct invocation *invocation) {
    struct work work = {.invocation = invocation, .file.fd = -1};
    struct export_options options = {0};
    struct client client = {.link.channel.fd = -1};
    struct ask_feed ask;
    const struct rule_format *rules = rule_format_find(invocation->arguments[0]);
    if (rules) return rule_export(invocation, rules);
    if (command_has(invocation, "test-with")) return command_usage(invocation, "--test-with is for suricata-rules");
    if (command_has(invocation, "external")) return command_usage(invocation, "--external is for yara");
    enum outcome outcome = options_read(&work, &options, &ask);
    if (outcome == OUTCOME_SUCCESS && invocation->json && !work.path)
        outcome = command_usage(invocation, "--json prints the report: give --out PATH for the export itself");
    if (outcome == OUTCOME_SUCCESS) {
        suffixes_open();
        work.export = export_new(&options);
        work.behind = work.path ? write_behind_new() : NULL;
        bool short_of_memory = work.format->folder && misp_sweep_begin(&work.before, work.path) != OK;
        if (short_of_memory || !work.export || (work.path && !work.behind))
            outcome = command_fail(invocation, OUTCOME_INTERNAL, "%s", err_text(ERR_MEMORY));
    }
    if (outcome == OUTCOME_SUCCESS) outcome = client_open(&client, invocation);
    if (outcome == OUTCOME_SUCCESS) outcome = replacing_check(&work, &client);
    if (outcome == OUTCOME_SUCCESS && work.format == &export_misp) outcome = agency_ask(&work, &client);
    if (outcome == OUTCOME_SUCCESS) outcome = objects_take(&work, &client, &ask);
    if (outcome == OUTCOME_SUCCESS) outcome = definitions_take(&work, &client);
    if (outcome == OUTCOME_SUCCESS && work.format == &export_misp)
        outcome = export_withdrawn(work.export, &client, export_exit(work.format));
    if (outcome == OUTCOME_SUCCESS) outcome = feed_write(&work, &client, &ask);
    if (outcome == OUTCOME_SUCCESS && work.format->blocking) work.held = held_count(&client);
    if (outcome == OUTCOME_SUCCESS) outcome = finish(&work);
    misp_manifest_free(&work.before);
    write_behind_free(work.behind);
    outfile_drop(&work.file);
    client_close(&client);
    export_free(work.export);
    return outcome;
}

static const struct command_option options_known[] = {
    {"out", "PATH",
     "the output file, or folder for multi-file formats; replaced atomically when complete (default: standard output)"},
    {"type", "TYPE", "only objects of this STIX type"},
    {"kind", "KIND[,KIND...]", "only values of these kinds: ipv4, ipv6, domain, url, email, md5, sha1, sha256, sha512, text"},
    {"tlp-max", "LABEL", "only objects with this TLP label or a less restrictive one"},
    {"from", "NAME", "only objects of the trusted agency of this name"},
    {"filter", "TEXT", "only objects that match, such as 'kind = domain and confidence >= 70'; see comity-filter(7)"},
    SINCE_OPTION,
    {"subscription", "NAME", "only objects that this subscription would receive; its position does not move"},
    {"zone", "NAME", "for rpz: the zone's name (default rpz.comity)"},
    {"distribution", "N", "for misp: the widest distribution that an event may get in the MISP that loads it (default 0)"},
    {"archive", NULL, "for misp: the events of all kept lists, whole, with creators, distributions and local tags; or it fails"},
    {"event", "UUID", "with --archive: only this event"},
    {"for-source", NULL, "for the MISP in which this agency writes its events: those keep their time, so that it overwrites none"},
    {"misp-published", NULL,
     "for misp-feed: events above TLP:CLEAR are published too. First set the feed's distribution in MISP to \"Inherit from feed\", "
     "or MISP passes these events on to other servers"},
    {"external", "NAME[=VALUE]", "for yara: a variable that your scanner defines, such as filename; may be repeated"},
    {"test-with", "FILE", "for suricata-rules: also leave out what `suricata -T` refuses with this configuration"},
    REASON_OPTION,
    {"quiet", NULL, "print no report"},
    {0},
};

static const struct example examples[] = {
    {"Write a zone for a resolver", "export rpz --out comity.rpz"},
    {"Write sets for a firewall", "export nftables --tlp-max green --out comity.nft"},
    {},
};

const struct command cmd_export = {
    .name = "export",
    .examples = examples,
    .forms = ONE_FORM(
        "FORMAT",
        "[--out PATH] [--since TIME] [--type T] [--kind K] [--tlp-max LABEL] [--from NAME] [--filter TEXT] [--subscription NAME]",
        .marks = FORM_LOOKS),
    .summary = "write this node's objects to a file that another tool can load",
    .details =
        "Formats: list, csv, hosts, rpz (DNS response policy zone), nftables, pfsense, paloalto and fortinet (URLs), zeek,\n"
        "suricata, suricata-datasets, stix, jsonl, misp, misp-feed. A value that does not fit the format is left out and\n"
        "counted by reason; it never makes the file invalid.\n"
        "yara, sigma and suricata-rules write detection rules: your own, and those of partners that `comity rule` has released.",
    .prints_json = true,
    .options = options_known,
    .run = run,
};
