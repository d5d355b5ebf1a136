/* comity rebuild: every index again, and the repair of a damaged store. */
#include "crypto/secret.h"
#include "node/cmd/cli/cmd.h"
#include "node/formats/json/document_map.h"
#include "node/formats/json/json_out.h"
#include "node/engine/operation/repair/rebuild.h"
#include "node/cmd/cli/setup.h"

#include <inttypes.h>
#include <unistd.h>

static void count_put(struct buf *out, uint64_t count, const char *what) {
    if (count > 0) buf_put_format(out, "  %" PRIu64 " %s\n", count, what);
}

static void losses_put(struct buf *out, const struct rebuild_report *report) {
    count_put(out, report->damaged, "entries and payloads: the node fetches them again from peers that have them");
    count_put(out, report->items_lost,
              "objects at most: the node asks their authors, and a matter counts them until they are back");
    count_put(out, report->own_entries_lost, "entries of this node's own log: it signs nothing until a peer has sent them back");
    count_put(out, report->ledger_rows_lost, "rows of the ledger, for good: `comity ledger verify` will report the gap");
    if (report->state_lost)
        buf_put_text(out,
                     "  some of this node's own state, which may be missing or older: erasures, suspensions, holds, own records,\n"
                     "  groups, agreements and subscriptions. Other nodes of this agency send what they share. Repeat the\n"
                     "  erasures that were made only here, or their objects return\n");
}

static void repair_put(struct buf *out, const struct rebuild_report *report) {
    buf_put_text(out, report->bits_mended + report->items_remade > 0 ? "Recovered:\n" : "");
    count_put(out, report->bits_mended, "flipped bits, by their checksums");
    count_put(out, report->items_remade, "objects, from their payloads");
    if (!report->aside[0]) {
        buf_put_text(out, "Nothing is lost.\n");
        return;
    }
    buf_put_text(out, "Lost here:\n");
    losses_put(out, report);
    buf_put_format(out, "The damaged store was set aside as %s. Nothing counts as erased until you remove it.\n", report->aside);
    buf_put_text(out, report->recovers ? "Start the node. It shows no objects until a peer has reported the recalls.\n"
                                       : "Start the node.\n");
}

static void report_print(const struct invocation *invocation, const struct rebuild_report *report, bool done) {
    struct buf out = {0}, files = {0};
    damage_text(&files, &report->files, DAMAGE_FILES_MAX);
    if (invocation->json) {
        struct json_out json = json_out_of(&out);
        json_out_map(&json, KEY("entries", report->entries), KEY("payloads", report->payloads), KEY("damaged", report->damaged),
                     KEY("items", report->items), KEY("repaired", (bool)(report->repaired && done)),
                     KEY("files", bytes_of_buf(&files)), KEY("bits_mended", report->bits_mended),
                     KEY("items_remade", report->items_remade), KEY("items_lost", report->items_lost),
                     KEY("own_entries_lost", report->own_entries_lost), KEY("ledger_rows_lost", report->ledger_rows_lost),
                     KEY("state_lost", report->state_lost), KEY("set_aside", (const char *)report->aside));
        json_out_line(&json);
    } else {
        if (files.size > 0) buf_put_format(&out, "The store is damaged: %.*s.\n", (int)files.size, (const char *)files.data);
        if (done)
            buf_put_format(&out, "%" PRIu64 " entries and %" PRIu64 " payloads checked, %" PRIu64 " objects indexed again.\n",
                           report->entries, report->payloads, report->items);
        if (done && report->repaired) repair_put(&out, report);
        if (!done) buf_put_text(&out, "A repair would lose:\n");
        if (!done) losses_put(&out, report);
    }
    command_print_buf(&out);
    buf_free(&out);
    buf_free(&files);
}

static enum outcome rebuild(const struct invocation *invocation, const struct keyfile *keys) {
    const struct rebuild_options options = {!command_has(invocation, "quiet"), command_has(invocation, "accept-loss")};
    struct rebuild_report report;
    char why[256] = "";
    const enum err err = rebuild_run(&report, invocation->dir, keys, &options, why);
    if (err == OK || err == ERR_UNCONFIRMED) report_print(invocation, &report, err == OK);
    if (err == ERR_UNCONFIRMED)
        return command_fail(
            invocation, OUTCOME_REFUSED,
            "the damaged store was not changed. Restore a backup if a recent one has more, or go on with `comity rebuild "
            "--accept-loss`");
    if (err == OK) return report.aside[0] && !report.payloads_only ? OUTCOME_INTERNAL : OUTCOME_SUCCESS;
    return command_fail(invocation, err == ERR_VERSION ? OUTCOME_REFUSED : OUTCOME_INTERNAL, "rebuilding the store in %s: %s%s",
                        invocation->dir, why[0] ? why : err_text(err),
                        report.repaired && err == ERR_FULL ? ". A repair needs as much free space as the store takes" : "");
}

static enum outcome run(const struct invocation *invocation) {
    struct keyfile *keys = secret_new(sizeof *keys);
    struct passphrase passphrase = {0};
    struct buf sealed = {0};
    int lock = -1;
    enum outcome outcome =
        keys ? setup_lock(invocation, &lock) : command_fail(invocation, OUTCOME_INTERNAL, "%s", err_text(ERR_MEMORY));
    if (outcome == OUTCOME_SUCCESS) outcome = setup_node_key(invocation, &sealed, &passphrase, keys);
    passphrase_free(&passphrase);
    if (outcome == OUTCOME_SUCCESS) outcome = rebuild(invocation, keys);
    secret_free(keys);
    buf_free(&sealed);
    if (lock >= 0) close(lock);
    return outcome;
}

static const struct command_option options[] = {
    {"passphrase-file", "FILE", "take the passphrase from FILE instead of the terminal"},
    {"accept-loss", NULL, "repair even if erasures, suspensions or own records may be lost"},
    {"quiet", NULL, "print no progress"},
    {0},
};

static const struct example examples[] = {
    {"Make the index again and repair damage, while the node is stopped", "rebuild"},
    {},
};

const struct command cmd_rebuild = {
    .name = "rebuild",
    .examples = examples,
    .forms = ONE_FORM("", "[--accept-loss] [--passphrase-file FILE]"),
    .summary = "check the store, rebuild its indexes and repair damage; the node must be stopped",
    .details =
        "A damaged store is replaced by a copy of all that can be read or made again here, which needs as much free space. If\n"
        "anything is missing, the old store is kept in DIR/store.damaged, and the node fetches what peers have. The exit code is\n"
        "then 5, unless only payloads are missing; it is 3 if the repair waits for --accept-loss.",
    .prints_json = true,
    .options = options,
    .run = run,
};
