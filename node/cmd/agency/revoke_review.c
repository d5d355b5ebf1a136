#include "node/cmd/agency/revoke_review.h"

#include "node/base/dir.h"
#include "node/cmd/access/cmd_grant.h"
#include "node/cmd/cli/links_known.h"
#include "node/formats/json/document.h"

#include <inttypes.h>

#define NAMES_MAX 8

struct absence {
    const char *node;  /* the one whose log is cut, in hexadecimal */
    bool gone;         /* it has no link, so its last entries may be elsewhere */
    struct bytes last; /* the agency of the row before */
    struct buf names;
    size_t count;
};

static void absent_look(void *context, struct bytes row) {
    struct absence *absence = context;
    const struct bytes agency = document_string(row, "agency");
    const bool cut = bytes_equal_text(document_string(row, "node"), absence->node);
    absence->gone |= cut;
    if (cut || document_flag(row, "agency_linked") || bytes_equal(agency, absence->last)) return;
    absence->last = agency;
    if (++absence->count <= NAMES_MAX)
        buf_put_format(&absence->names, "%s%.*s", absence->count > 1 ? ", " : "", (int)agency.size, agency.data);
}

void revoke_absent_note(const struct invocation *invocation, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq) {
    char hex[2 * NODE_ID_BYTES + 1];
    struct absence absence = {.node = hex};
    struct links_known links;
    hex_encode(hex, bytes_of(node_id, NODE_ID_BYTES));
    links_ask(&links, invocation, false);
    if (links.document.size > 0) document_each(bytes_of_buf(&links.document), "unlinked", absent_look, &absence);
    if (absence.gone && absence.count > 0)
        command_fail(invocation, OUTCOME_SUCCESS,
                     "note: no link with %.*s%s. If they have entries of that node after %" PRIu64
                     ", these will be hidden, also recalls and stricter labels. "
                     "`comity root charter --restore %.8s --key ROOT.KEY` brings them back",
                     (int)absence.names.size, absence.names.data, absence.count > NAMES_MAX ? " and others" : "", seq, hex);
    buf_free(&absence.names);
    links_free(&links);
}

enum outcome revoke_note_stolen(const struct invocation *invocation, const uint8_t node_id[static NODE_ID_BYTES]) {
    char hex[2 * NODE_ID_BYTES + 1];
    SCOPED struct buf file = {0};
    hex_encode(hex, bytes_of(node_id, NODE_ID_BYTES));
    enum err err = dir_read(&file, invocation->dir, DIR_STOLEN, DIR_STOLEN_BYTES_MAX - sizeof hex);
    buf_put_format(&file, "%s\n", hex);
    if (err == OK || err == ERR_NOT_FOUND) err = buf_result(&file);
    if (err == OK) err = dir_write(invocation->dir, DIR_STOLEN, bytes_of_buf(&file), 0600);
    if (err == OK) return OUTCOME_SUCCESS;
    return command_fail(invocation, OUTCOME_INTERNAL, "writing %s/" DIR_STOLEN ": %s; the node's grants are NOT suspended",
                        invocation->dir, err_text(err));
}

bool revoke_review_ask(const struct invocation *invocation) {
    SCOPED struct buf table = {0};
    enum err err = grants_of_node(&table, invocation->dir, NULL);
    return err == OK;
}

void revoke_review(const struct invocation *invocation, const uint8_t node_id[static NODE_ID_BYTES], bool stolen) {
    char hex[2 * NODE_ID_BYTES + 1];
    SCOPED struct buf table = {0}, out = {0};
    hex_encode(hex, bytes_of(node_id, NODE_ID_BYTES));
    enum err err = grants_of_node(&table, invocation->dir, hex);
    if (err == OK) {
        buf_put_text(&out, "\nIts grants, and grants without an origin, which you have to check yourself:\n");
        buf_put(&out, bytes_of_buf(&table));
    } else if (err == ERR_CLOSED) {
        buf_put_format(&out, "\nStart the node%s. `comity grant list --node %.8s` then shows the revoked node's grants.\n",
                       stolen ? ": nothing is suspended before that" : "", hex);
    } else {
        buf_put_format(&out, "\nThe running node did not list the grants (%s): restart it, then see `comity grant list`.\n",
                       err_text(err));
    }
    if (stolen)
        buf_put_text(&out, "Decide about each suspended grant: `comity grant confirm ID` or `comity grant discard ID`.\n");
    else
        buf_put_format(&out, "These grants stay in force. `comity node revoke %.8s --stolen` suspends those of that node.\n", hex);
    buf_put_text(&out, "\nThe revoked node is not told. If it still runs, stop it.\n");
    buf_put_format(&out,
                   "\nNodes share secrets. %s those that it had, at each remaining node:\n"
                   "  the web key      delete " DIR_WEB_KEY " and " DIR_WEB_CERT ", restart, give tools the new " DIR_WEB_CERT
                   " (or replace your own certificate)\n"
                   "  the live key     delete " DIR_LIVE_KEY ", restart, give live clients the new public key\n"
                   "  pre-shared keys  `comity trust psk NAME --create FILE` for each partner in `comity trust psk`\n"
                   "  agency.secret    the same command with this agency's own name, then `--file FILE` at its other nodes\n",
                   stolen ? "Replace" : "If somebody else may get the revoked node's files, replace");
    if (!invocation->json) command_print_buf(&out);
}
