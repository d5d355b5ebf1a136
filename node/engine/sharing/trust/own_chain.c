#include "crypto/agency_choice.h"
#include "crypto/agency_record.h"
#include "crypto/units.h"
#include "node/control/requests_node.h"
#include "node/base/dir.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/identity/newnode.h"
#include "node/identity/trust_files.h"
#include "node/engine/sharing/trust/foreign_records.h"
#include "node/engine/sharing/ingest/logs.h"
#include "node/engine/sharing/trust/own_chain.h"
#include "node/engine/base/policy/groups.h"
#include "node/engine/sharing/publish/outbox.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/sharing/restoring/completing.h"

#include <stdio.h>
#include <string.h>

/* This agency's chain while the node runs: longer chains from commands and from the mesh, renewals that fall due, and the card in
   the node's directory that reflects these changes. */

#define RENEW_NOTICE_MS DAY_MS
#define CHAIN_WAIT_MS   20000 /* after a start, for a peer to report the agency's chain */

static const struct agency *own_agency(const struct engine *engine) { return gossip_agency(engine->gossip, 0); }

bool own_prekey_find(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], struct buf *out) {
    struct gossip_log_view log;
    struct entry entry;
    const size_t start = out->size;
    bool verified;
    if (!gossip_log_find(engine->gossip, node_id, &log)) return false;
    for (uint64_t seq = log.head; seq > 0; seq--) {
        out->size = start;
        /* The newest entries may not be on disk yet. */
        if (store_entry(engine->store, node_id, seq, out, &verified) != OK) continue;
        if (entry_parse(&entry, bytes_of(out->data + start, out->size - start)) == OK && entry.type == ENTRY_PREKEY) return true;
    }
    out->size = start;
    return false;
}

static bool prekey_listed(struct bytes prekeys, const uint8_t node_id[static NODE_ID_BYTES]) {
    struct entry entry;
    for (; prekeys.size > 0 && entry_parse(&entry, prekeys) == OK;
         prekeys = bytes_of(prekeys.data + entry.size, prekeys.size - entry.size))
        if (memcmp(entry.node_id, node_id, NODE_ID_BYTES) == 0) return true;
    return false;
}

/* A card contains no prekey of a revoked node. If root keys reinstate the node, the prekey is taken from its log. */
static bool prekeys_complete(struct engine *engine) {
    const struct agency *agency = own_agency(engine);
    bool found = false;
    for (size_t i = 0; i < agency->node_count; i++)
        if (!agency->nodes[i].revoked && !prekey_listed(bytes_of_buf(&engine->own_prekeys), agency->nodes[i].id))
            found = own_prekey_find(engine, agency->nodes[i].id, &engine->own_prekeys) || found;
    return found;
}

void own_card_complete(struct engine *engine) {
    if (prekeys_complete(engine)) own_card_write(engine, bytes_of(NULL, 0));
}

void own_card_write(struct engine *engine, struct bytes prekeys) {
    struct buf binary = {0}, text = {0};
    struct card card;
    prekeys_complete(engine);
    enum err err = card_of_chain(&binary, gossip_agency_chain(engine->gossip, 0), bytes_of_buf(&engine->own_prekeys), prekeys);
    if (err == OK) err = card_read(&card, bytes_of_buf(&binary));
    if (err == OK) {
        buf_clear(&engine->own_prekeys);
        buf_put(&engine->own_prekeys, card.prekeys);
        engine->own_records = card.agency.record_count;
        err = card_armour(&text, bytes_of_buf(&binary));
    }
    if (err == OK) err = dir_write(engine->settings.dir, DIR_CARD, bytes_of_buf(&text), 0644);
    if (err != OK) engine_notice(engine, "the card could not be rewritten: %s", err_text(err));
    buf_free(&binary);
    buf_free(&text);
}

void own_chain_look(struct engine *engine) {
    if (own_agency(engine)->record_count <= engine->own_records) return;
    foreign_records_grown(engine, false); /* before the card marks the records as known */
    own_card_write(engine, bytes_of(NULL, 0));
    log_info("this agency's chain has %u records now; the card was rewritten", (unsigned)engine->own_records);
    const struct agency_node *self = agency_node_find(own_agency(engine), engine->node_id);
    if (!self || self->revoked)
        engine_event(engine, LOG_NODE_REVOKED, NULL,
                     "this node was revoked by its agency%s: its log stays valid up to entry %llu, and later entries do not count",
                     self && self->suspended ? " with an ops key" : "",
                     (unsigned long long)(!self             ? 0
                                          : self->suspended ? self->suspended_seq
                                                            : self->revoked_seq));
}

void own_prekey_seen(struct engine *engine, struct bytes entry) { own_card_write(engine, entry); }

/* --- from commands --- */

enum err own_chain_take(struct engine *engine, struct bytes chain, struct bytes prekeys) {
    struct agency agency;
    struct event event = {.kind = EVENT_TRUST};
    enum err err = agency_parse(&agency, chain, NULL);
    if (err != OK) return err;
    if (memcmp(agency.id, engine->agency_id, AGENCY_ID_BYTES) != 0) return ERR_DENIED;
    if (agency.record_count < own_agency(engine)->record_count && agency_contains(gossip_agency_chain(engine->gossip, 0), chain))
        return ERR_CHAIN;
    own_chain_look(engine);
    event.trust.chain = chain;
    event.trust.prekeys = prekeys;
    err = engine_step(engine, &event);
    if (err == ERR_MEMORY) engine_fail(engine, "out of memory in the gossip core");
    /* ERR_CHAIN: another chain takes precedence. */
    if (err == OK && !agency_contains(gossip_agency_chain(engine->gossip, 0), chain)) err = ERR_CHAIN;
    if (err != OK) return err;
    logs_load_known(engine, engine->agency_id);
    foreign_records_grown(engine, true);
    own_card_write(engine, prekeys);
    log_info("this agency's chain has %u records now, after an operator's command", (unsigned)engine->own_records);
    return OK;
}

enum err own_chain_ask(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_chain *ask = frame->record;
    enum err err = own_chain_take(engine, ask->chain, ask->prekeys);
    if (err == ERR_CHAIN) return server_refuse_as(client, ERR_DENIED, "chain.other");
    if (err != OK) return server_refuse_as(client, ERR_DENIED, "chain.rejected", WITH(why, err_text(err)));
    outbox_again(engine);
    ledger_act(engine, NULL, client, "chain", "");
    statement_again(engine);
    engine->recipients_changes++;
    engine->recipients_changed = "the agency's chain changed while publishing: publish the rest again";
    return server_counts(client, frame->tag, (uint64_t[]){engine->own_records}, 1);
}

/* Replies with the last stored entry of a log, or the entry with the given number. A REVOKE names such an entry. */
enum err own_entry_ask(struct engine *engine, struct client *client, const struct frame *frame) {
    struct gossip_log_view log;
    struct entry entry;
    const struct ask_entry *ask = frame->record;
    struct told_entry told = {.before_ms = completeness_of(engine)->row.before_ms, .complete_nodes = completing_nodes(engine)};
    bool verified;
    if (ask->node_id.size != NODE_ID_BYTES && ask->node_id.size != 0)
        return server_refuse_as(client, ERR_FORMAT, "question.malformed");
    memcpy(told.node_id, ask->node_id.size > 0 ? ask->node_id.data : engine->node_id, NODE_ID_BYTES);
    if (!gossip_log_find(engine->gossip, told.node_id, &log)) return server_refuse_as(client, ERR_NOT_FOUND, "chain.node-unknown");
    const uint64_t seq = told.seq = ask->last ? log.head_durable : ask->seq;
    store_wait(engine->store);
    buf_clear(&engine->scratch_entry);
    if (seq > 0 && (store_entry(engine->store, told.node_id, seq, &engine->scratch_entry, &verified) != OK ||
                    entry_parse(&entry, bytes_of_buf(&engine->scratch_entry)) != OK))
        return server_refuse_as(client, ERR_NOT_FOUND, "chain.entry-unknown", WITH(entry, seq), WITH(last, log.head_durable));
    if (seq > 0) memcpy(told.id, entry.id, HASH_BYTES);
    server_record(client, FRAME_ANSWER_DONE, frame->tag, told_entry_schema(), &told);
    return OK;
}

/* --- renewal --- */

/* The date for a certificate that is due now; 0: none is due. Another node of this agency whose newest prekey is too old for
   sealing counts as dead, and its certificate may expire. */
static uint64_t renewal_ms(struct engine *engine, const struct agency_node *node, uint64_t now_ms) {
    const struct clocks *clocks = &clock_check(engine)->clocks;
    uint64_t due_ms = clocks_renew_ms(clocks, node, now_ms);
    if (node->revoked) return 0;
    if (memcmp(node->id, engine->node_id, NODE_ID_BYTES) == 0) {
        if (due_ms != 0 || !own_address_moved(engine, node)) return due_ms;
        uint64_t date_ms = clocks_date_ms(clocks, now_ms);
        return date_ms ? date_ms : now_ms;
    }
    const struct prekey *newest = gossip_prekey(engine->gossip, node->id);
    return newest && prekey_sealable(newest, now_ms) ? due_ms : 0;
}

/* Two records with the same predecessor fork the chain, and peers keep the branch that they saw first. A node that was offline
   therefore makes no record until a peer has reported the records that the agency's other nodes signed meanwhile. If no peer
   reports, the node proceeds alone. */
static bool chain_heard(const struct engine *engine) {
    return gossip_own_ready(engine->gossip) != GOSSIP_OWN_ASKING ||
           engine_monotonic_ms(engine) - engine->started_monotonic_ms >= CHAIN_WAIT_MS;
}

bool own_renew_tick(struct engine *engine, uint64_t now_ms) {
    const struct agency *agency = own_agency(engine);
    struct buf draft = {0}, body = {0};
    bool heard = chain_heard(engine), waits = false;
    for (size_t i = 0; i < agency->node_count && !engine->renew_asked; i++) {
        uint64_t date_ms = renewal_ms(engine, &agency->nodes[i], now_ms);
        if (date_ms == 0) continue;
        waits = !heard;
        if (waits) break;
        struct agency_node node = agency->nodes[i];
        if (memcmp(node.id, engine->node_id, NODE_ID_BYTES) == 0 && newnode_endpoints(&node, engine->settings.advertise) != OK)
            break;
        newnode_dates(&node, date_ms);
        if (agency_draft_node(&draft, agency, &node, now_ms) != OK) break;
        buf_put_u16(&body, (uint16_t)draft.size);
        buf_put(&body, bytes_of_buf(&draft));
        buf_put(&body, gossip_agency_chain(engine->gossip, 0));
        if (buf_result(&body) != OK) break;
        buf_clear(&engine->renew_draft);
        buf_put(&engine->renew_draft, bytes_of_buf(&draft));
        engine->renew_asked = true;
        engine_to_key(engine, FRAME_KEY_RENEW, key_tag(KEY_TAG_RENEW, 0), bytes_of_buf(&body));
    }
    buf_free(&draft);
    buf_free(&body);
    return !waits && clock_check(engine)->clocks.confirmed;
}

/* A certificate's endpoints as the setting `advertise` has them. */
static const char *endpoints_text(struct buf *out, const struct agency_node *node) {
    for (size_t i = 0; i < node->endpoint_count; i++) buf_put_format(out, "%s%s", i > 0 ? "," : "", node->endpoints[i].text);
    buf_put_u8(out, 0);
    return out->failed ? "" : (const char *)out->data;
}

static void renewal_refused(struct engine *engine) {
    SCOPED struct buf certified = {0};
    const struct agency_node *self = agency_node_find(own_agency(engine), engine->node_id);
    uint64_t now_ms = engine_wall_ms(engine);
    if (!self || renewal_ms(engine, self, now_ms) == 0 || now_ms - engine->renew_noticed_ms < RENEW_NOTICE_MS) return;
    engine->renew_noticed_ms = now_ms;
    uint64_t ends_ms = agency_node_term(self, now_ms).not_after_ms;
    uint64_t days = ends_ms > now_ms ? (ends_ms - now_ms) / DAY_MS : 0;
    if (own_address_moved(engine, self))
        engine_notice(engine,
                      "partners know a different address (%s) than comity.yaml has (%s), and there is no ops key here to update "
                      "it: `comity node renew`",
                      self->endpoint_count ? endpoints_text(&certified, self) : "none", engine->settings.advertise);
    if (ends_ms > now_ms + NEWNODE_RENEW_MS) return;
    engine_event(engine, LOG_CERTIFICATE_ENDING, LOG_FIELDS(LOG_NUMBER("days", days)),
                 "the certificate of this node expires in %llu days, and no ops key is here to renew it: `comity node renew`",
                 (unsigned long long)days);
}

void own_renewed(struct engine *engine, struct bytes answer) {
    struct buf chain = {0};
    struct agency_signature signature;
    engine->renew_asked = false;
    if (answer.size != SIGN_PUBLIC_BYTES + SIGN_BYTES) {
        renewal_refused(engine);
        return;
    }
    memcpy(signature.public_key, answer.data, SIGN_PUBLIC_BYTES);
    memcpy(signature.signature, answer.data + SIGN_PUBLIC_BYTES, SIGN_BYTES);
    buf_put(&chain, gossip_agency_chain(engine->gossip, 0));
    enum err err = agency_seal_record(&chain, bytes_of_buf(&engine->renew_draft), &signature, 1);
    if (err == OK) err = own_chain_take(engine, bytes_of_buf(&chain), bytes_of(NULL, 0));
    if (err == OK) {
        log_event(LOG_CERTIFICATE_RENEWED, LOG_FIELDS(LOG_NUMBER("days", AGENCY_NODE_DAYS)),
                  "a certificate was renewed for %d days", AGENCY_NODE_DAYS);
        engine->upkeep_due_ms = engine->upkeep_minute_ms = 0; /* another node's certificate may be due next */
    } else if (err != ERR_CHAIN) {                            /* ERR_CHAIN: the chain grew meanwhile; the next tick retries */
        engine_event(engine, LOG_CERTIFICATE_FAILED, NULL, "a certificate could not be renewed: %s", err_text(err));
    }
    buf_free(&chain);
}

bool own_address_moved(const struct engine *engine, const struct agency_node *self) {
    SCOPED struct buf certified = {0};
    return strcmp(endpoints_text(&certified, self), engine->settings.advertise) != 0;
}
