/* comity rebuild: every index again, from the entries. */
#include "crypto/secret.h"
#include "node/cmd/cli/cmd.h"
#include "node/formats/json/document_map.h"
#include "node/formats/json/json_out.h"
#include "node/engine/admin/rebuild.h"
#include "node/cmd/cli/setup.h"

#include <inttypes.h>
#include <unistd.h>

static void report_print(const struct invocation *invocation, const struct rebuild_report *report) {
    struct buf out = {0};
    if (invocation->json) {
        struct json_out json = json_out_of(&out);
        json_out_map(&json, KEY("entries", report->entries), KEY("payloads", report->payloads), KEY("damaged", report->damaged),
                     KEY("items", report->items));
        json_out_line(&json);
    } else {
        buf_put_format(&out, "%" PRIu64 " entries and %" PRIu64 " payloads checked, %" PRIu64 " objects indexed again.\n",
                       report->entries, report->payloads, report->items);
        if (report->damaged > 0)
            buf_put_format(&out, "%" PRIu64 " damaged records were set aside; the node fetches them again when it runs.\n",
                           report->damaged);
    }
    command_print_buf(&out);
    buf_free(&out);
}

static enum outcome run(const struct invocation *invocation) {
    struct keyfile *keys = secret_new(sizeof *keys);
    struct passphrase passphrase = {0};
    struct buf sealed = {0};
    struct rebuild_report report = {0};
    char why[256] = "";
    int lock = -1;
    enum outcome outcome =
        keys ? setup_lock(invocation, &lock) : command_fail(invocation, OUTCOME_INTERNAL, "%s", err_text(ERR_MEMORY));
    if (outcome == OUTCOME_SUCCESS) outcome = setup_node_key(invocation, &sealed, &passphrase, keys);
    passphrase_free(&passphrase);
    if (outcome == OUTCOME_SUCCESS) {
        enum err err = rebuild_run(&report, invocation->dir, keys, !command_has(invocation, "quiet"), why);
        if (err == OK)
            report_print(invocation, &report);
        else
            outcome = command_fail(invocation, err == ERR_VERSION ? OUTCOME_REFUSED : OUTCOME_INTERNAL,
                                   "rebuilding the store in %s: %s", invocation->dir, why[0] ? why : err_text(err));
    }
    secret_free(keys);
    buf_free(&sealed);
    if (lock >= 0) close(lock);
    return outcome;
}

static const struct command_option options[] = {
    {"passphrase-file", "FILE", "take the passphrase from FILE instead of the terminal"},
    {"quiet", NULL, "print no progress"},
    {0},
};

const struct command cmd_rebuild = {
    .name = "rebuild",
    .synopsis = "[--passphrase-file FILE]",
    .summary = "rebuild all indexes of the store from its entries; the node must be stopped",
    .prints_json = true,
    .options = options,
    .run = run,
};
