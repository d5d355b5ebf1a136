#include "node/control/bodies.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/json/document_map.h"
#include "node/formats/json/document_open.h"
#include "node/formats/json/document_put.h"
#include "node/engine/operation/repair/consistency.h"
#include "node/engine/operation/repair/losses.h"
#include "node/engine/sharing/restoring/gaps.h"
#include "node/engine/base/owed/owed.h"
#include "node/engine/base/runtime/request_answers.h"
#include "gossip/core/clocks.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* comity verify: builds a document that compares a peer's signed heads of the shared logs with this node's heads. */

#define ANSWER_MS 15000
/* A node that has just started does not know yet what it lacks. The peer is then asked again. */
#define AGAIN_MS 500
#define ASKS_MAX 20

/* Returns a word that says whether this node or the peer has more entries of one log. If this node is ahead, also checks that the
   peer's signed head is part of the local log. */
static const char *state_of(struct engine *engine, const struct verified_row *row) {
    struct entry entry;
    bool verified;
    if (row->equal) return "equal";
    if (row->ours < row->theirs) return "behind";
    if (row->ours == row->theirs) return "different";
    if (row->theirs == 0) return "ahead";
    buf_clear(&engine->scratch_entry);
    bool part = store_entry(engine->store, row->node_id, row->theirs, &engine->scratch_entry, &verified) == OK &&
                entry_parse(&entry, bytes_of_buf(&engine->scratch_entry)) == OK &&
                memcmp(entry.id, row->theirs_id, HASH_BYTES) == 0;
    return part ? "ahead" : "different";
}

static void put_lacks(struct buf *out, const char *key, const uint64_t *lacks, bool other) {
    pack_write_str(out, bytes_of_text(key));
    const size_t map = document_open(out);
    document_put_uint(out, "ended", lacks[LACK_ENDED]);
    if (other) document_put_uint(out, "other", lacks[LACK_KINDS]);
    document_keys(out, KEY("refused", lacks[LACK_REFUSED]), KEY("unreadable", lacks[LACK_UNREADABLE]));
    document_close(out, map);
}

static void put_row(struct engine *engine, struct buf *out, const struct verified_row *row) {
    struct gossip_log_view log;
    bool known = gossip_log_find(engine->gossip, row->node_id, &log);
    const size_t map = document_open(out);
    document_keys(out, KEY("agency", known ? engine_agency_name(engine, log.agency_id) : ""), KEY("frozen", row->frozen));
    put_lacks(out, "lacks", row->lacks, false);
    put_lacks(out, "lacks_there", row->lacks_there, true);
    document_keys(out, KEY("missing", row->missing), KEY_HEX("node", row->node_id, NODE_ID_BYTES), KEY("ours", row->ours),
                  KEY("state", state_of(engine, row)), KEY("theirs", row->theirs));
    document_close(out, map);
}

/* --- explanations of the differences --- */

struct reasons {
    struct buf texts;
    /* count: number of messages in `texts`. notes: how many of them only inform; the others show that the two nodes' data
       differ. */
    uint32_t count, notes;
};

static void reason(struct reasons *reasons, const char *format, ...) __attribute__((format(printf, 2, 3)));
static void reason(struct reasons *reasons, const char *format, ...) {
    char text[512];
    va_list arguments;
    va_start(arguments, format);
    vsnprintf(text, sizeof text, format, arguments);
    va_end(arguments);
    pack_write_str(&reasons->texts, bytes_of_text(text));
    reasons->count++;
}

static void lacks_reasons(struct reasons *reasons, const char *who, const char *author, const uint64_t *lacks, bool there) {
    static const char *const texts[LACK_KINDS + 1] = {
        [LACK_REFUSED] =
            "are refused there: its quota for this author is full (payload_quota or allowance.disk in its comity.yaml)",
        [LACK_ENDED] = "were removed there before their author's date, by retention, erasure or the end of a group",
        [LACK_UNREADABLE] = "cannot be read there: damaged at creation, or of a later version",
        [LACK_KINDS] = "are missing there, for a reason that this version does not know"};
    for (unsigned why = LACK_REFUSED; why <= (there ? LACK_KINDS : LACK_KINDS - 1); why++)
        if (lacks[why] > 0) reason(reasons, "%s: %llu payloads of %s %s", who, (unsigned long long)lacks[why], author, texts[why]);
    reasons->notes += lacks[LACK_ENDED] > 0; /* that node's own decision, and nothing is missing */
}

static bool is_revoked(const struct engine *engine, const uint8_t *node_id) {
    struct gossip_log_view log;
    const struct agency *agency = gossip_log_find(engine->gossip, node_id, &log) ? engine_agency(engine, log.agency_id) : NULL;
    const struct agency_node *node = agency ? agency_node_find(agency, node_id) : NULL;
    return node && node->revoked;
}

static void log_reasons(struct engine *engine, struct reasons *reasons, const char *peer, const struct verified_row *row) {
    struct gossip_log_view log;
    const char *author = gossip_log_find(engine->gossip, row->node_id, &log) ? engine_agency_name(engine, log.agency_id) : "";
    uint64_t asked = row->missing;
    for (unsigned why = 0; why < LACK_KINDS; why++) asked -= row->lacks[why];
    if (!row->equal)
        reason(reasons, "the log of %s ends at %llu here and at %llu there", author, (unsigned long long)row->ours,
               (unsigned long long)row->theirs);
    if (asked > 0)
        reason(reasons, "%s: %llu payloads of %s are still in transit%s", engine->own_name, (unsigned long long)asked, author,
               is_revoked(engine, row->node_id) ? ", or were lost with its revoked node" : "");
    lacks_reasons(reasons, engine->own_name, author, row->lacks, false);
    lacks_reasons(reasons, peer, author, row->lacks_there, true);
}

/* The payloads of a retired node may all be here, and sealed to the node from whose backup this one was restored. */
static void gap_reason(struct engine *engine, struct reasons *reasons, const char *peer, const uint8_t *node_id) {
    struct gossip_log_view log;
    const struct agency *agency = gossip_log_find(engine->gossip, node_id, &log) ? engine_agency(engine, log.agency_id) : NULL;
    const enum gap gap = agency ? gaps_with(engine, agency->id) : GAP_NONE;
    if (agency && gaps_silent(engine, agency))
        reason(reasons, "%s was restored, and may lack objects from a node of %s that has not answered since", engine->own_name,
               peer);
    if (gap == GAP_NONE) return;
    reason(reasons, "%s %s objects that a retired node of %s sent since the backup from which it was restored", engine->own_name,
           gap == GAP_CERTAIN ? "lacks" : "may lack", peer);
    reasons->notes += gap != GAP_CERTAIN;
}

/* Logs and payloads may be the same, and pages missing all the same. */
static void loss_reason(struct engine *engine, struct reasons *reasons, const char *peer, const uint8_t *node_id) {
    struct gossip_log_view log;
    const uint64_t count = gossip_log_find(engine->gossip, node_id, &log) ? losses_count(engine, log.agency_id) : 0;
    if (count > 0)
        reason(reasons, "%s lacks up to %llu objects of %s that a repair has lost: see `comity matter`", engine->own_name,
               (unsigned long long)count, peer);
}

/* No log has these objects yet. It is only a note, because the queue may hold what the peer has already. */
static void queue_reason(struct engine *engine, struct reasons *reasons, const char *peer, const uint8_t *node_id) {
    struct gossip_log_view log;
    const struct owed_list *list = gossip_log_find(engine->gossip, node_id, &log) ? owed_list_of(engine, log.agency_id) : NULL;
    if (!list || list->rows == 0) return;
    reason(reasons, "%s may lack objects that still wait here to be sealed to it: see `comity status`", peer);
    reasons->notes++;
}

/* Collects the reasons why this node and the peer do not hold the same data. The list may end with a note that the peer's report
   was incomplete. That note is not counted as a difference, so that it does not change the exit code of `comity verify`, on which
   scripts rely. */
static void reasons_of(struct engine *engine, struct reasons *reasons, const char *peer, const struct action *action) {
    uint64_t there = action->verified.missing;
    int64_t ahead_ms = action->verified.clock_ahead_ms;
    bool looking = false;
    for (size_t i = 0; i < action->verified.count; i++) {
        const struct verified_row *row = &action->verified.rows[i];
        log_reasons(engine, reasons, peer, row);
        looking = looking || row->looking;
        for (unsigned why = 0; why <= LACK_KINDS; why++) there -= row->lacks_there[why] < there ? row->lacks_there[why] : there;
    }
    if (there > 0) reason(reasons, "%s: %llu payloads are missing there and still requested", peer, (unsigned long long)there);
    gap_reason(engine, reasons, peer, action->verified.node_id);
    loss_reason(engine, reasons, peer, action->verified.node_id);
    queue_reason(engine, reasons, peer, action->verified.node_id);
    if (engine->replaying) reason(reasons, "%s was restored, and is still catching up: try again later", engine->own_name);
    if (looking) reason(reasons, "%s is still scanning its store: try again later", engine->own_name);
    if (action->verified.looking) reason(reasons, "%s is still scanning its store: try again later", peer);
    if (llabs(ahead_ms) > (long long)CLOCKS_APART_MS)
        reason(reasons, "the clocks are %lld minutes apart: an object can be expired at one node and not at the other",
               (long long)(llabs(ahead_ms) / 60000));
    reasons->notes += !action->verified.all_told;
    if (!action->verified.all_told)
        reason(reasons,
               "the payloads that %s refuses, has removed or cannot read are not known: its version does not report them. Run "
               "`comity status` there",
               peer);
}

static void document(struct engine *engine, struct buf *out, const struct action *action) {
    struct gossip_log_view peer;
    struct reasons reasons = {0};
    bool looking = false;
    uint64_t missing = 0, unreadable = 0;
    for (size_t i = 0; i < action->verified.count; i++) {
        const struct verified_row *row = &action->verified.rows[i];
        looking = looking || row->looking;
        missing += row->missing;
        unreadable += row->lacks[LACK_UNREADABLE];
    }
    bool known = gossip_log_find(engine->gossip, action->verified.node_id, &peer);
    const char *name = known ? engine_agency_name(engine, peer.agency_id) : "";
    reasons_of(engine, &reasons, name, action);
    const size_t map = document_open(out);
    document_keys(out, KEY("agency", name), KEY("all_told", action->verified.all_told));
    document_put_array(out, "logs", action->verified.count);
    for (size_t i = 0; i < action->verified.count; i++) put_row(engine, out, &action->verified.rows[i]);
    document_keys(out, KEY("looking", looking), KEY("missing", missing), KEY("missing_there", action->verified.missing),
                  KEY_HEX("node", action->verified.node_id, NODE_ID_BYTES));
    document_put_list(out, "reasons", reasons.count, bytes_of_buf(&reasons.texts));
    document_keys(out, KEY("same", (bool)(reasons.count == reasons.notes && !reasons.texts.failed)), KEY("unreadable", unreadable));
    document_close(out, map);
    buf_free(&reasons.texts);
}

static void end(struct engine *engine, struct client *client) {
    struct event event = {.kind = EVENT_VERIFY_END, .verify = {.number = verifying_of(client)->number}};
    verifying_of(client)->number = 0;
    engine_must_step(engine, &event);
}

void consistency_end(struct engine *engine, struct client *client) {
    if (verifying_of(client)->number != 0) end(engine, client);
}

static enum err tick(struct engine *engine, struct client *client);

static enum err peer_ask(struct engine *engine, struct client *client, uint64_t tag) {
    struct verifying *verifying = verifying_of(client);
    struct event event = {.kind = EVENT_VERIFY, .verify = {.agency_id = verifying->agency_id, .number = ++engine->verify_numbers}};
    const enum err err = engine_step(engine, &event);
    if (err != OK)
        return server_refuse_as(client, ERR_DENIED, err == ERR_NOT_FOUND ? "verify.no-link" : "verify.busy",
                                WITH(agency, engine_agency_name(engine, verifying->agency_id)));
    verifying->number = event.verify.number;
    verifying->due_ms = engine_monotonic_ms(engine) + ANSWER_MS;
    verifying->asked++;
    server_later(client, tag, tick);
    return OK;
}

/* Asks again after a pause, or ends the request if the peer does not reply in time. */
static enum err tick(struct engine *engine, struct client *client) {
    if (engine_monotonic_ms(engine) < verifying_of(client)->due_ms) {
        engine_wake_at(engine, verifying_of(client)->due_ms);
        return OK;
    }
    if (verifying_of(client)->number == 0) return peer_ask(engine, client, client->tag);
    end(engine, client);
    return server_refuse_as(client, ERR_DENIED, "verify.timeout", WITH(seconds, ANSWER_MS / 1000));
}

enum err consistency_ask(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct bytes name = ((const struct ask_name *)frame->record)->name;
    uint8_t *id = verifying_of(client)->agency_id;
    if (!engine_agency_of_name(engine, name, id) || memcmp(id, engine->agency_id, AGENCY_ID_BYTES) == 0)
        return server_refuse_as(client, ERR_NOT_FOUND, "verify.partner-unknown",
                                WITH(name, bytes_of(name.data, name.size < 64 ? name.size : 64)));
    verifying_of(client)->asked = 0;
    return peer_ask(engine, client, frame->tag);
}

static bool is_early(const struct action *action) {
    for (size_t i = 0; i < action->verified.count; i++)
        if (action->verified.rows[i].looking) return true;
    return action->verified.looking;
}

void consistency_answer(struct engine *engine, const struct action *action) {
    struct buf out = {0};
    for (size_t i = 0; i < CONTROL_CLIENTS_MAX; i++) {
        struct client *client = &engine->clients[i];
        if (!client->used || verifying_of(client)->number != action->verified.number) continue;
        verifying_of(client)->number = 0;
        if (is_early(action) && verifying_of(client)->asked < ASKS_MAX) {
            verifying_of(client)->due_ms = engine_monotonic_ms(engine) + AGAIN_MS;
            engine_wake_at(engine, verifying_of(client)->due_ms);
            continue;
        }
        document(engine, &out, action);
        (void)server_document(client, client->tag, &out);
    }
}
