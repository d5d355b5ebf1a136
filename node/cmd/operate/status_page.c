#define _GNU_SOURCE /* needed for memmem */
#include "node/cmd/operate/status_page.h"

#include "node/cmd/cli/human.h"
#include "node/formats/json/document.h"
#include "node/base/clock.h"
#include "node/base/moment.h"
#include "node/base/log.h"
#include "node/cmd/cli/terminal.h"
#include "node/cmd/cli/links_known.h"
#include "node/cmd/cli/matter_list.h"
#include "node/cmd/operate/status_links.h"
#include "node/cmd/operate/status_tools.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#define DIRECT_LATE_S   3600
#define LOGS_SHOWN_MAX  20
#define LOG_LIMIT_SHOWN 6
#define SAFE_BYTES      400
#define DATES_SHOWN_MAX 8

/* Each agency once, however many nodes it has. */
struct agencies {
    struct name_list names;
    struct buf seen; /* each name between two newlines */
};

/* The result of one pass over the logs. */
struct logs {
    struct buf *out; /* of the second pass */
    size_t count, linked, others, frozen, pathless, refused, incomplete, shown;
    uint64_t behind, missing, own_head;
    struct bytes own; /* the name of this agency */
    struct bytes document;
    struct agencies partners, frozen_ones, pathless_ones, refused_ones;
};

struct page {
    struct buf *out;
    struct bytes document;
    struct logs logs;
    size_t wrong;
    status_say *say; /* takes the problems in place of `out`; may be null */
    void *context;
    uint64_t direct_late;
    size_t notice_skip, notice_at;
    uint64_t notice_ms[16];
};

static const char *safe(char out[static SAFE_BYTES], struct bytes text) {
    log_escape(out, SAFE_BYTES, text);
    return out;
}

static uint64_t number(const struct page *page, const char *key) { return document_number(page->document, key); }

/* --- problems --- */

static void wrong(struct page *page, const char *format, ...) __attribute__((format(printf, 2, 3)));
static void wrong(struct page *page, const char *format, ...) {
    char text[800];
    va_list arguments;
    va_start(arguments, format);
    vsnprintf(text, sizeof text, format, arguments);
    va_end(arguments);
    if (page->say) {
        page->say(page->context, text);
        return;
    }
    if (page->wrong++ == 0 && !terminal_present()) buf_put_text(page->out, "PROBLEMS\n");
    buf_put_format(page->out, "  * %s\n", text);
}

static void link_wrong(void *page, const char *text) { wrong(page, "%s", text); }

static void node_judge(struct page *page) {
    char why[SAFE_BYTES], ago[HUMAN_BYTES];
    uint64_t prekey = number(page, "prekey_days");
    bool writes = document_string(page->document, "publishing_reason").size == 0;
    safe(why, document_string(page->document, "publishing_reason"));
    if (!document_flag(page->document, "publishing")) wrong(page, "publications are refused: %s", why);
    if (document_flag(page->document, "publishing") && !writes)
        wrong(page, "each publication waits in the outbox (%llu objects now): %s. The node sends them by itself afterwards",
              (unsigned long long)number(page, "outbox"), why);
    if (document_flag(page->document, "revoked")) wrong(page, "this node was revoked by its agency: `comity node add`");
    if (document_flag(page->document, "copying"))
        wrong(page, "this new node has not caught up, and shows nothing. That ends by itself once it is linked: `comity peers`");
    else if (!document_flag(page->document, "showing"))
        wrong(page,
              "restored from a backup, or repaired: nothing is shown until a partner has reported the later recalls. That ends by "
              "itself once a partner is linked: `comity peers`");
    if (prekey < STATUS_PAGE_WARN_DAYS)
        wrong(page,
              "partners can encrypt to this node for %llu more days. It renews its key as soon as it can publish: solve the other "
              "problems first",
              (unsigned long long)prekey);
    uint64_t ago_s = number(page, "restart_ago_s");
    human_span(ago, ago_s * 1000);
    if (number(page, "restarts") > 0 && ago_s < STATUS_PAGE_RESTART_S)
        wrong(page, "processes exited unexpectedly %llu times, last %s ago, and were restarted: the log says why (role.restart)",
              (unsigned long long)number(page, "restarts"), ago);
}

/* Payloads that a partner took out by its own rules are no fault. */
static void lacking_judge(void *context, struct bytes partner) {
    char name[SAFE_BYTES];
    uint64_t refused = document_number(partner, "refused"), unreadable = document_number(partner, "unreadable");
    safe(name, document_string(partner, "agency"));
    if (refused > 0)
        wrong(context, "%s refuses %llu payloads of this agency: its payload quota or disk allowance is full. Ask it to raise that",
              name, (unsigned long long)refused);
    if (unreadable > 0)
        wrong(context, "%s cannot read %llu payloads of this agency: `comity verify --with` it", name,
              (unsigned long long)unreadable);
}

static void mesh_judge(struct page *page) {
    const struct logs *logs = &page->logs;
    const bool alone = number(page, "links") == 0 && logs->others > 0;
    if (alone && document_flag(page->document, "awaits_admission"))
        wrong(page, "no link yet: this agency has joined a group, and waits until its admins add its card. If they have: "
                    "`comity peers`");
    else if (alone && (logs->others > 1 || document_count(page->document, "unlinked") == 0)) /* or it has been named */
        wrong(page, "no link to any of %zu other nodes: is the network up, and the port open? `comity peers`", logs->others);
    if (logs->frozen > 0)
        wrong(page,
              "frozen because two entries contradict each other: %s. That agency must replace its node: `man comity-incidents`",
              logs->frozen_ones.names.text);
    if (number(page, "links") > 0 && logs->pathless > 0)
        wrong(page, "no link leads to the logs of %s, so nothing new arrives from there: `comity peers` says why",
              logs->pathless_ones.names.text);
    if (logs->refused > 0)
        wrong(page,
              "over their payload quota, so that new payloads are not fetched: %s. Raise payload_quota with `comity config set`, "
              "and restart",
              logs->refused_ones.names.text);
    document_each(page->document, "lacking_there", lacking_judge, page);
    if (page->direct_late > 0)
        wrong(page, "%llu deliveries have waited more than an hour for a direct link to a recipient: `comity peers` says why",
              (unsigned long long)page->direct_late);
}

struct sought_matter {
    struct bytes id;
    bool open;
};

static void matter_compare(void *context, struct bytes matter) {
    struct sought_matter *sought = context;
    sought->open |= bytes_equal(document_string(matter, "id"), sought->id);
}

/* What only ends later is no problem yet, and a warning that has become a matter stands above. */
static void warning_judge(void *context, struct bytes warning) {
    struct page *page = context;
    struct sought_matter sought = {document_string(warning, "id"), false};
    char cause[SAFE_BYTES], command[SAFE_BYTES];
    document_each(page->document, "matters", matter_compare, &sought);
    if (sought.open || document_number(warning, "deadline_ms") > clock_wall_ms()) return;
    safe(cause, document_string(warning, "cause"));
    if (strstr(cause, safe(command, document_string(warning, "command"))) && terminal_present())
        wrong(page, "%s", cause);
    else
        wrong(page, "%s: `%s`", cause, command);
}

static void rest_judge(struct page *page) {
    char space[HUMAN_BYTES];
    uint64_t room = number(page, "disk_free_bytes"), size = number(page, "disk_size_bytes");
    human_size(space, room);
    if (size > 0 && (room < 512ull << 20 || (room < 10ull << 30 && room < size / 20)))
        wrong(page, "only %s are free on the store's disk: free some space, or publications will be refused", space);
}

/* --- logs --- */

static void agency_add(struct agencies *agencies, struct bytes name) {
    char text[SAFE_BYTES], line[SAFE_BYTES + 2];
    snprintf(line, sizeof line, "\n%s\n", safe(text, name));
    if (agencies->seen.size > 0 && memmem(agencies->seen.data, agencies->seen.size, line, strlen(line))) return;
    buf_put_text(&agencies->seen, line);
    name_list_add(&agencies->names, text);
}

/* A link with the author is a path, though in the first moments no peer has said yet which logs it carries. */
static bool no_path(struct bytes log) { return document_flag(log, "no_path") && !document_flag(log, "linked"); }

static bool incomplete(struct bytes log) {
    return document_flag(log, "frozen") || document_number(log, "behind") > 0 || document_number(log, "missing") > 0 ||
           document_number(log, "refused") > 0 || no_path(log);
}

struct sought_link {
    struct bytes node;
    bool missing;
};

static void link_compare(void *context, struct bytes row) {
    struct sought_link *sought = context;
    sought->missing |= !document_flag(row, "replaced") && bytes_equal(document_string(row, "node"), sought->node);
}

/* The missing link with its author is a problem already, and has the cause. */
static bool told_unlinked(const struct logs *logs, struct bytes log) {
    struct sought_link sought = {document_string(log, "node"), false};
    document_each(logs->document, "unlinked", link_compare, &sought);
    return sought.missing;
}

static void log_count(void *context, struct bytes log) {
    struct logs *logs = context;
    struct bytes name = document_string(log, "agency");
    bool own = document_flag(log, "own"), frozen = document_flag(log, "frozen"),
         pathless = no_path(log) && !told_unlinked(logs, log);
    logs->count++;
    logs->linked += document_flag(log, "linked");
    logs->others += !own && !document_flag(log, "revoked");
    logs->behind += document_number(log, "behind");
    logs->missing += document_number(log, "missing");
    logs->frozen += frozen;
    logs->pathless += pathless;
    logs->refused += document_number(log, "refused") > 0;
    logs->incomplete += incomplete(log);
    if (own) logs->own_head = document_number(log, "head");
    if (!bytes_equal(name, logs->own)) agency_add(&logs->partners, name);
    if (frozen) agency_add(&logs->frozen_ones, name);
    if (pathless) agency_add(&logs->pathless_ones, name);
    if (document_number(log, "refused") > 0) agency_add(&logs->refused_ones, name);
}

static void log_show(void *context, struct bytes log) {
    struct logs *logs = context;
    char name[SAFE_BYTES], waits[SAFE_BYTES], node[SAFE_BYTES];
    if (!incomplete(log) || logs->shown++ >= LOGS_SHOWN_MAX) return;
    safe(node, document_string(log, "node"));
    node[8] = 0;
    buf_put_format(logs->out, "  %-24s %-8s %10llu %10llu  %s\n", safe(name, document_string(log, "agency")), node,
                   (unsigned long long)document_number(log, "behind"), (unsigned long long)document_number(log, "missing"),
                   safe(waits, document_string(log, "waits")));
}

static void logs_show(struct page *page) {
    if (page->logs.incomplete == 0) return;
    page->logs.out = page->out;
    buf_put_format(page->out, "\nINCOMPLETE LOGS\n  %-24s %-8s %10s %10s  %s\n", "agency", "node", "entries", "payloads", "why");
    document_each(page->document, "logs", log_show, &page->logs);
    if (page->logs.shown > LOGS_SHOWN_MAX)
        buf_put_format(page->out, "  and %zu more: comity status --json\n", page->logs.shown - LOGS_SHOWN_MAX);
}

/* --- direct blocks that wait --- */

static void reader_show(void *context, struct bytes reader) {
    char name[SAFE_BYTES], why[SAFE_BYTES];
    buf_put_format(context, "      %s: %s\n", safe(name, document_string(reader, "agency")),
                   safe(why, document_string(reader, "why")));
}

static void direct_count(void *context, struct bytes block) {
    struct page *page = context;
    page->direct_late += document_number(block, "since_s") > DIRECT_LATE_S;
}

static void direct_show(void *context, struct bytes block) {
    struct page *page = context;
    char span[HUMAN_BYTES];
    human_span(span, document_number(block, "since_s") * 1000);
    buf_put_format(
        page->out, "  entry %llu waits for %llu of %llu recipients since %s\n", (unsigned long long)document_number(block, "entry"),
        (unsigned long long)document_number(block, "unacknowledged"), (unsigned long long)document_number(block, "readers"), span);
    document_each(block, "unacknowledged_by", reader_show, page->out);
}

/* --- notices --- */

static void notice_time(void *context, struct bytes value) {
    struct page *page = context;
    struct pack_reader reader = pack_reader_of(value);
    if (page->notice_at < 16) page->notice_ms[page->notice_at++] = pack_read_uint(&reader);
}

static void notice_show(void *context, struct bytes value) {
    struct page *page = context;
    struct pack_reader reader = pack_reader_of(value);
    char text[SAFE_BYTES], when[MOMENT_TEXT_BYTES];
    size_t at = page->notice_at++;
    if (at < page->notice_skip) return;
    (terminal_present() ? human_moment : moment_text)(when, at < 16 ? page->notice_ms[at] : 0);
    buf_put_format(page->out, "  %s  %s\n", when, safe(text, pack_read_str(&reader)));
}

static void nothing(void *context, struct bytes value) { (void)context, (void)value; }

static void notices_show(struct page *page) {
    size_t count = document_each(page->document, "notices", nothing, NULL);
    if (count == 0) return;
    document_each(page->document, "notices_ms", notice_time, page);
    page->notice_at = 0;
    page->notice_skip = count > LOG_LIMIT_SHOWN ? count - LOG_LIMIT_SHOWN : 0;
    buf_put_text(page->out, "\nLAST NOTICES\n");
    document_each(page->document, "notices", notice_show, page);
}

/* --- figures --- */

static void head_show(struct page *page) {
    char name[SAFE_BYTES], node[SAFE_BYTES], version[SAFE_BYTES], up[HUMAN_BYTES];
    human_span(up, number(page, "uptime_s") * 1000);
    buf_put_format(page->out, "%s, node %s, up %s, comity %s\n\n", safe(name, document_string(page->document, "agency")),
                   safe(node, document_string(page->document, "node")), up,
                   safe(version, document_string(page->document, "version")));
}

/* One partner's night off is no problem, but it is named. */
static void partners_show(struct page *page) {
    struct links_trouble trouble;
    links_trouble(&trouble, page->document, bytes_of(NULL, 0));
    if (trouble.silent.count > 0) buf_put_format(page->out, "%-12s %s\n", "not heard", trouble.silent.text);
    if (trouble.unreached.count > 0)
        buf_put_format(page->out, "%-12s %s: dials fail, but others relay\n", "not dialled", trouble.unreached.text);
    if (trouble.indirect.count > 0)
        buf_put_format(page->out, "%-12s %s: both sides only dial out, and share no carrier\n", "never direct",
                       trouble.indirect.text);
}

static bool matter_open(const struct page *page, const char *id) {
    struct sought_matter sought = {bytes_of_text(id), false};
    document_each(page->document, "matters", matter_compare, &sought);
    return sought.open;
}

static void mesh_show(struct page *page) {
    const struct logs *logs = &page->logs;
    char behind[HUMAN_BYTES], missing[HUMAN_BYTES];
    human_count(behind, logs->behind);
    human_count(missing, logs->missing);
    buf_put_format(page->out, "%-12s to %zu of %zu other nodes", "links", logs->linked, logs->others);
    if (logs->behind + logs->missing > 0)
        buf_put_format(page->out, "; %s entries and %s payloads have yet to arrive", behind, missing);
    else if (matter_open(page, "problem-unapplied-file") || matter_open(page, "problem-unapplied-record") ||
             matter_open(page, "problem-unapplied-policy"))
        buf_put_text(page->out, "; a change from another node of this agency is not applied here");
    else if (logs->linked > 0)
        buf_put_text(page->out, "; this node is up to date");
    buf_put_format(page->out, "\n%-12s %s\n", "partners", logs->partners.names.count > 0 ? logs->partners.names.text : "none");
    if (number(page, "agencies_pinned") > 0 && number(page, "strangers_refused") > 0)
        buf_put_format(page->out, "%-12s connections refused, from nodes that are not trusted here: %llu; `comity peers`\n", "",
                       (unsigned long long)number(page, "strangers_refused"));
    partners_show(page);
}

/* What has yet to reach a recipient. The objects in the outbox are among the problems. */
static void waiting_show(struct page *page) {
    if (number(page, "direct_pending_count") > 0)
        buf_put_format(page->out, "%-12s deliveries that wait for a direct link, or for its receipt: %llu\n", "sending",
                       (unsigned long long)number(page, "direct_pending_count"));
    document_each(page->document, "direct_pending", direct_show, page);
    if (number(page, "recalls_waiting") > 0)
        buf_put_format(page->out, "%-12s waiting for recipients: %llu, for more than a day: %llu; `comity recall status`\n",
                       "recalls", (unsigned long long)number(page, "recalls_waiting"),
                       (unsigned long long)number(page, "recalls_overdue"));
    if (number(page, "recalls_nodes_awaited") > 0)
        buf_put_format(page->out, "%-12s others wait for %llu of this agency's nodes: `comity recall status`\n",
                       number(page, "recalls_waiting") > 0 ? "" : "recalls",
                       (unsigned long long)number(page, "recalls_nodes_awaited"));
}

static void own_show(struct page *page) {
    char taken[HUMAN_BYTES], room[HUMAN_BYTES];
    human_size(taken, number(page, "disk_bytes"));
    human_size(room, number(page, "disk_free_bytes"));
    buf_put_format(page->out, "%-12s the store takes %s, and %s are free\n", "disk", taken, room);
    if (!document_flag(page->document, "chartered"))
        buf_put_format(page->out, "%-12s anyone who copies ops.key can add nodes to this agency, until `comity root charter`\n",
                       "keys");
}

static void copy_show(struct page *page) {
    char path[SAFE_BYTES], time[SAFE_BYTES];
    uint64_t ms;
    if (!safe(path, document_string(page->document, "backup_copy"))[0]) return;
    safe(time, document_string(page->document, "backup_copy_time"));
    if (terminal_present() && moment_parse(&ms, bytes_of_text(time))) human_moment(time, ms);
    buf_put_format(page->out, "%-12s the last single copy went to %s at %s, %s\n", "", path, time,
                   document_flag(page->document, "backup_copy_same_disk") ? "on the node's own disk" : "on another disk");
}

static void backup_show(struct page *page) {
    char age[HUMAN_BYTES], folder[SAFE_BYTES];
    uint64_t age_s;
    const bool made = document_uint(&age_s, page->document, "backup_age_s");
    if (!document_uint(&(uint64_t){0}, page->document, "backup_kept")) return; /* the node has not answered */
    human_span(age, made ? age_s * 1000 : 0);
    buf_put_format(page->out, "%-12s %s%s", "backup", !made ? "none" : age_s > 0 ? age : "a moment", made ? " ago" : "");
    if (safe(folder, document_string(page->document, "backup_folder"))[0])
        buf_put_format(page->out, "; every hour to %s%s%s\n", folder,
                       document_flag(page->document, "backup_same_disk") ? ", on the node's own disk" : "",
                       document_flag(page->document, "backup_failing") ? ", but that fails" : "");
    else
        buf_put_text(page->out, document_flag(page->document, "backup_other_means")
                                    ? " by Comity; you have other means\n"
                                    : "; `comity config set backup.folder PATH` automates it\n");
    const bool open = document_flag(page->document, "backup_open"), any = made || folder[0];
    if (any && document_flag(page->document, "backup_in_clear"))
        buf_put_format(page->out,
                       "%-12s whoever has it can speak for the agency: the keys have no passphrase (`comity node passphrase`)\n",
                       "");
    if (open) buf_put_format(page->out, "%-12s that folder's modes let other users read or change it\n", "");
}

struct dates {
    struct buf *out;
    size_t shown, more;
};

static void date_show(void *context, struct bytes list) {
    struct dates *dates = context;
    char name[SAFE_BYTES], safe_date[SAFE_BYTES];
    const struct bytes date = document_string(list, "date");
    if (date.size == 0) return; /* made by this node, and of now */
    if (dates->shown == DATES_SHOWN_MAX) {
        dates->more++;
        return;
    }
    buf_put_format(dates->out, "%s%s of %.10s", dates->shown++ > 0 ? ", " : "", safe(name, document_string(list, "name")),
                   safe(safe_date, date));
}

/* Of when are the lists that hold values back from files that block? */
static void never_block_show(struct page *page) {
    struct dates dates = {.out = page->out};
    buf_put_format(page->out, "%-12s ", "never-block");
    document_each(page->document, "never_block", date_show, &dates);
    if (dates.more > 0) buf_put_format(page->out, " and %zu more: `comity never-block list`", dates.more);
    buf_put_text(page->out, dates.shown > 0 ? "\n" : "no lists\n");
}

/* An old list still protects, so it is nothing that is wrong. */
static void old_list_show(void *out, struct bytes list) {
    char name[SAFE_BYTES], date[SAFE_BYTES];
    if (!document_flag(list, "old")) return;
    buf_put_format(out, "%-12s %s of %.10s is old: upgrade Comity, or fetch a newer list (comity-tools(7))\n", "never-block",
                   safe(name, document_string(list, "name")), safe(date, document_string(list, "date")));
}

static void details_show(struct page *page) {
    char items[HUMAN_BYTES], payloads[HUMAN_BYTES], entries[HUMAN_BYTES], strength[SAFE_BYTES];
    human_count(items, number(page, "items"));
    human_count(payloads, number(page, "payloads"));
    human_count(entries, number(page, "entries"));
    buf_put_format(page->out, "\nDETAILS\n%-12s %llu links open; %zu logs; agencies trusted: %llu\n", "mesh",
                   (unsigned long long)number(page, "links"), page->logs.count,
                   (unsigned long long)number(page, "agencies_pinned"));
    buf_put_format(page->out, "%-12s %s; own log at %llu, outbox %llu, direct blocks pending %llu\n", "publishing",
                   document_flag(page->document, "publishing") ? "yes" : "no", (unsigned long long)page->logs.own_head,
                   (unsigned long long)number(page, "outbox"), (unsigned long long)number(page, "direct_pending_count"));
    buf_put_format(page->out, "%-12s %llu receipts are missing\n", "recalls",
                   (unsigned long long)number(page, "recalls_receipts_missing"));
    buf_put_format(page->out, "%-12s %s readable here, the nodes' own messages included; %s payloads and %s entries stored\n",
                   "objects", items, payloads, entries);
    buf_put_format(page->out, "%-12s certificate for %llu days, prekey for %llu\n", "keys",
                   (unsigned long long)number(page, "certificate_days"), (unsigned long long)number(page, "prekey_days"));
    if (document_string(page->document, "sealed_with").size > 0)
        buf_put_format(page->out, "%-12s %s (the weakest objects of the last day, since the node started)\n", "sealed with",
                       safe(strength, document_string(page->document, "sealed_with")));
    buf_put_format(page->out, "%-12s %s\n", "web", document_flag(page->document, "web") ? "web process on" : "web process off");
    never_block_show(page);
    logs_show(page);
}

static void problems_judge(struct page *page) {
    status_links(page->document, link_wrong, page);
    node_judge(page);
    mesh_judge(page);
    rest_judge(page);
    document_each(page->document, "warnings", warning_judge, page);
}

static void tasks_show(struct page *page) {
    head_show(page);
    const bool waits = matter_status(page->out, page->document) > 0;
    if (waits) buf_put_text(page->out, "\n");
    problems_judge(page);
    buf_put_text(page->out, page->wrong ? "\n" : waits ? "" : "All is well.\n\n");
}

/* A terminal gets the answer in the first line, and then one list of problems and matters. */
static void answer_show(struct page *page, bool details) {
    char name[SAFE_BYTES];
    struct buf *out = page->out;
    SCOPED struct buf list = {0};
    page->out = &list;
    problems_judge(page);
    const size_t count = page->wrong + matter_status(&list, page->document);
    page->out = out;
    if (details) head_show(page);
    buf_put_format(out, "%s is running. ", safe(name, document_string(page->document, "agency")));
    if (count == 0) buf_put_text(out, "All is well.\n");
    if (count > 0) buf_put_format(out, "%zu %s attention:\n", count, count == 1 ? "thing needs" : "things need");
    buf_put(out, bytes_of_buf(&list));
    buf_put_u8(out, '\n');
    out->failed |= list.failed;
}

static void page_begin(struct page *page) {
    page->logs.document = page->document;
    page->logs.own = document_string(page->document, "agency");
    document_each(page->document, "logs", log_count, &page->logs);
    document_each(page->document, "direct_pending", direct_count, page);
}

static void page_free(struct page *page) {
    buf_free(&page->logs.partners.seen);
    buf_free(&page->logs.frozen_ones.seen);
    buf_free(&page->logs.pathless_ones.seen);
    buf_free(&page->logs.refused_ones.seen);
}

void status_problems(struct bytes document, status_say *say, void *context) {
    struct page page = {.document = document, .say = say, .context = context};
    page_begin(&page);
    problems_judge(&page);
    page_free(&page);
}

size_t status_page(struct buf *out, struct bytes document, bool details) {
    struct page page = {.out = out, .document = document};
    page_begin(&page);
    terminal_present() ? answer_show(&page, details) : tasks_show(&page);
    mesh_show(&page);
    waiting_show(&page);
    backup_show(&page);
    copy_show(&page);
    status_tools(out, document, details);
    own_show(&page);
    document_each(document, "never_block", old_list_show, out);
    if (details) details_show(&page);
    notices_show(&page);
    if (terminal_present()) buf_put_text(out, "\n`comity inbox` has all that waits for you, with your news.\n");
    page_free(&page);
    return page.wrong;
}
