#include "node/cmd/operate/peers_page.h"

#include "node/cmd/cli/human.h"
#include "node/cmd/cli/print.h"

/* The state of a search through an array of rows for the row about a given node. */
struct wanted {
    struct bytes node, row;
};

static void row_compare(void *context, struct bytes row) {
    struct wanted *wanted = context;
    struct bytes node = document_string(row, "node");
    if (wanted->row.size == 0 && node.size > 0 && bytes_equal(node, wanted->node)) wanted->row = row;
}

static struct bytes row_of(struct bytes document, const char *array, struct bytes node) {
    struct wanted wanted = {.node = document_string(node, "node")};
    document_each(document, array, row_compare, &wanted);
    return wanted.row;
}

static void span_put(struct buf *out, uint64_t seconds) {
    char span[HUMAN_BYTES];
    human_span(span, seconds * 1000);
    buf_put_text(out, seconds == 0 ? "0 s" : span);
}

static void since_cell(struct buf *out, struct bytes node, struct bytes document) {
    struct bytes link = row_of(document, "links", node);
    if (link.size > 0) span_put(out, document_number(link, "since_s"));
}

static void bytes_cell(struct buf *out, struct bytes document, struct bytes node, const char *key) {
    struct bytes link = row_of(document, "links", node);
    char size[HUMAN_BYTES];
    human_size(size, document_number(link, key));
    if (link.size > 0) buf_put_text(out, size);
}

static void in_cell(struct buf *out, struct bytes node, struct bytes document) { bytes_cell(out, document, node, "bytes_in"); }
static void out_cell(struct buf *out, struct bytes node, struct bytes document) { bytes_cell(out, document, node, "bytes_out"); }

/* Writes a node's cell in the "why" column of `comity peers`: whether it is suspended, any misbehaviour that no network fault
   explains, and the reason why there is no link to it. */
static void why_cell(struct buf *out, struct bytes node, struct bytes document) {
    uint64_t refused_s = document_number(node, "refused_for_s");
    struct bytes misdeed = document_string(node, "misdeed"), why = document_string(row_of(document, "unlinked", node), "why");
    const char *other = document_flag(node, "unlisted") ? "trust list" : "grant list";
    if (document_flag(node, "suspended"))
        buf_put_format(out, "SUSPENDED, gets no new objects: `comity %s`%s",
                       bytes_equal_text(document_string(node, "standing"), "suspended") ? "trust resume" : other,
                       misdeed.size + why.size > 0 ? "; " : "");
    if (misdeed.size > 0) {
        buf_put(out, misdeed);
        buf_put_text(out, ", ");
        span_put(out, document_number(node, "misdeed_ago_s"));
        buf_put_text(out, " ago");
    }
    if (refused_s > 0) {
        buf_put_text(out, "; refused for ");
        span_put(out, refused_s);
    }
    if (misdeed.size > 0 && why.size > 0) buf_put_text(out, "; ");
    if (document_string(node, "through").size == 0) buf_put(out, why);
}

/* Empty for a node that speaks all that this one does, so that the column appears only if it says something. */
static void level_cell(struct buf *out, struct bytes node, struct bytes document) {
    const struct bytes level = document_string(node, "level");
    (void)document;
    if (bytes_equal_text(level, "basic")) buf_put_text(out, "basic");
    if (bytes_equal_text(level, "earlier")) buf_put_text(out, "full, earlier release");
}

static void state_cell(struct buf *out, struct bytes node, struct bytes document) {
    const struct bytes through = document_string(node, "through");
    (void)document;
    if (through.size > 0) buf_put_text(out, "through ");
    buf_put(out, through.size > 0 ? through : document_string(node, "state"));
}

static const struct print_own cells[] = {{"state", state_cell},
                                         {"level", level_cell},
                                         {"for", since_cell},
                                         {"received", in_cell},
                                         {"sent", out_cell},
                                         {"why", why_cell},
                                         {0}};

enum err peers_page(struct buf *out, struct bytes document) {
    uint64_t refused = document_number(document, "strangers_refused"), more = document_number(document, "unlinked_more");
    buf_put_text(out, "nodes:\n");
    size_t nodes = print_table(out, document, "nodes", "agency, node 8, state, level, for, received, sent, why", cells);
    if (more > 0) buf_put_format(out, "and %llu more without a link: `comity peers --json`\n", (unsigned long long)more);
    if (nodes < 2) buf_put_text(out, "\nNo partner is trusted here: `comity trust add CARD --as NAME`.\n");
    if (refused > 0)
        buf_put_format(
            out,
            "\nSince its start this node refused %llu connection%s of nodes that are not trusted here. If a partner trusts "
            "this node, add its card, too: `comity trust add CARD --as NAME`.\n",
            (unsigned long long)refused, refused == 1 ? "" : "s");
    if (document_count(document, "notices") > 0) buf_put_text(out, "\nlast notices\n");
    print_items(out, document, "notices");
    return buf_result(out);
}

/* --- carriers (--carriers) --- */

static void role_cell(struct buf *out, struct bytes row, struct bytes document) {
    const struct bytes group = document_string(row, "group");
    (void)document;
    buf_put_text(out, document_flag(row, "carries") ? "carries for us (" : "does not carry (");
    buf_put(out, document_string(row, "ground"));
    if (group.size > 0) buf_put_text(out, " of ");
    buf_put(out, group);
    buf_put_text(out, ")");
}

enum err peers_carriers_page(struct buf *out, struct bytes document) {
    static const struct print_own role[] = {{"role", role_cell}, {0}};
    const uint64_t agencies = document_number(document, "carried_agencies");
    const struct bytes setting = document_string(document, "carriers_setting");
    char size[HUMAN_BYTES];
    if (print_table(out, document, "carriers", "agency, role, state", role) == 0)
        buf_put_text(out, bytes_equal_text(setting, "list")
                              ? "Nobody carries for us: policy.yaml says so.\n"
                              : "Nobody carries for us: that takes two partners, of which one listens, runs 0.8.0 or later,\n"
                                "is willing, and is neither suspended nor marked as a third country.\n");
    human_size(size, document_number(document, "carried_bytes"));
    buf_put_format(out, "\nWe carry for %llu agenc%s, and keep %s for them.\n", (unsigned long long)agencies,
                   agencies == 1 ? "y" : "ies", size);
    buf_put_text(out, "The settings are carriers in policy.yaml, and carry_for in `comity config`.\n");
    return buf_result(out);
}

/* --- partners' quotas (--accounts) --- */

/* Appends "USED of LIMIT", with both numbers formatted by `human`. */
static void share_put(struct buf *out, void (*human)(char[static HUMAN_BYTES], uint64_t), uint64_t used, uint64_t limit) {
    char used_text[HUMAN_BYTES], limit_text[HUMAN_BYTES];
    human(used_text, used);
    human(limit_text, limit);
    buf_put_format(out, "%s of %s", used_text, limit_text);
}

static void disk_cell(struct buf *out, struct bytes row, struct bytes document) {
    share_put(out, human_size, document_number(row, "disk_bytes"), document_number(document, "allowance_disk_bytes"));
}

static void payloads_cell(struct buf *out, struct bytes row, struct bytes document) {
    share_put(out, human_size, document_number(row, "payload_bytes"), document_number(document, "payload_quota_bytes"));
}

static void entries_cell(struct buf *out, struct bytes row, struct bytes document) {
    share_put(out, human_size, document_number(row, "entries_used_bytes"), document_number(document, "allowance_entries_bytes"));
}

static void time_cell(struct buf *out, struct bytes row, struct bytes document) {
    share_put(out, human_span, document_number(row, "time_used_us") / 1000, document_number(document, "allowance_time_us") / 1000);
}

enum err peers_accounts_page(struct buf *out, struct bytes document) {
    static const struct print_own shares[] = {
        {"disk", disk_cell}, {"payloads", payloads_cell}, {"entries", entries_cell}, {"time", time_cell}, {0}};
    if (print_table(out, document, "accounts", "agency, disk, payloads, entries, time, reached: limit_reached", shares) == 0)
        buf_put_text(out, "No partner is trusted here: `comity trust add CARD --as NAME`.\n");
    else
        buf_put_text(
            out, "\nEntries and time refill evenly over a day. The limits are payload_quota and allowance.* in `comity config`.\n");
    return buf_result(out);
}
