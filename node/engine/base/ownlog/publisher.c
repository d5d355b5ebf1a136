#include "crypto/secret.h"
#include "node/engine/base/ownlog/carriage.h"
#include "node/engine/base/ownlog/node_levels.h"
#include "node/engine/base/runtime/records.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/base/ownlog/exclusion.h"
#include "node/engine/base/ownlog/pairs.h"
#include "node/engine/base/ownlog/publisher.h"
#include "node/engine/base/ownlog/epochs.h"
#include "node/engine/base/policy/lifetime.h"
#include "node/engine/base/ownlog/slots.h"
#include "node/engine/base/ledger/ledger_values.h"

#include <sodium.h>
#include <string.h>

/* Turns items into entries of this node's log: policy, blocks, epochs, and the queue of drafts that wait for their signature and
   then for the disk. */

enum err publisher_init(struct engine *engine) {
    struct publisher *publisher = publisher_of(engine);
    publisher->author = secret_new(sizeof *publisher->author);
    if (!publisher->author) return ERR_MEMORY;
    memset(publisher->author, 0, sizeof *publisher->author);
    random_bytes(&engine->random, publisher->inflight.key, sizeof publisher->inflight.key);
    return OK;
}

void publisher_free(struct engine *engine) {
    struct publisher *publisher = publisher_of(engine);
    for (size_t i = 0; i < PUBLISHER_DRAFTS_MAX; i++) {
        struct draft *draft = &publisher->drafts[i];
        buf_free(&draft->entry);
        buf_free(&draft->payload);
        buf_free(&draft->readers);
        buf_free(&draft->recipients);
        buf_free(&draft->withheld);
        buf_free(&draft->effects);
        buf_free(&draft->originals);
        buf_free(&draft->moved);
        buf_free(&draft->away);
        block_free(draft->block);
    }
    for (size_t i = 0; i < publisher->pool_count; i++) block_free(publisher->pool[i]);
    inflight_free(&publisher->inflight);
    publisher_known_free(engine);
    secret_free(publisher->author);
}

struct block *publisher_block_take(struct engine *engine) {
    struct publisher *publisher = publisher_of(engine);
    struct block *block = publisher->pool_count ? publisher->pool[--publisher->pool_count] : block_new(engine->codec);
    publisher->blocks_out += block != NULL;
    return block;
}

void publisher_block_give(struct engine *engine, struct block *block) {
    struct publisher *publisher = publisher_of(engine);
    if (!block) return;
    publisher->blocks_out--;
    block_reset(block);
    if (publisher->pool_count < 2 * PUBLISHER_DRAFTS_MAX)
        publisher->pool[publisher->pool_count++] = block;
    else
        block_free(block);
}

/* --- drafts --- */

static struct draft *draft_at(struct publisher *publisher, size_t index) {
    return &publisher->drafts[(publisher->first + index) % PUBLISHER_DRAFTS_MAX];
}

static void draft_sign(struct engine *engine, const struct draft *draft) {
    struct entry entry;
    struct sign_subject subject;
    if (entry_parse_draft(&entry, bytes_of(draft->entry.data, draft->entry.size)) != OK) return;
    entry_subject(&subject, &entry);
    engine_sign(engine, key_tag(KEY_TAG_ENTRY, draft->seq), &subject);
}

static struct draft *draft_new(struct engine *engine, enum entry_type type, struct bytes body) {
    struct publisher *publisher = publisher_of(engine);
    if (publisher->count == 0) publisher->head = gossip_own_next(engine->gossip, publisher->head_id) - 1;
    struct draft *draft = draft_at(publisher, publisher->count);
    struct entry fields = {.type = type, .seq = publisher->head + 1, .time_ms = engine_wall_ms(engine), .body = body};
    struct entry entry;
    memcpy(fields.agency_id, engine->agency_id, AGENCY_ID_BYTES);
    memcpy(fields.node_id, engine->node_id, NODE_ID_BYTES);
    memcpy(fields.previous, publisher->head_id, HASH_BYTES);
    buf_clear(&draft->entry);
    buf_clear(&draft->payload);
    buf_clear(&draft->readers);
    buf_clear(&draft->recipients);
    buf_clear(&draft->withheld);
    buf_clear(&draft->effects);
    buf_clear(&draft->originals);
    buf_clear(&draft->moved);
    buf_clear(&draft->away);
    if (entry_write(&draft->entry, &fields) != OK || entry_parse_draft(&entry, bytes_of_buf(&draft->entry)) != OK) return NULL;
    draft->seq = fields.seq;
    draft->type = type;
    draft->given = draft->waits = draft->joined = draft->by_carriers = false;
    draft->ticket = 0;
    publisher->head = fields.seq;
    memcpy(publisher->head_id, entry.id, HASH_BYTES);
    publisher->count++;
    return draft;
}

static enum err room_if(struct engine *engine, size_t drafts, bool (*open)(const struct engine *, const char **)) {
    const char *why;
    if (gossip_own_ready(engine->gossip) == GOSSIP_OWN_FORKED) return ERR_FORK;
    if (publisher_of(engine)->count + drafts > PUBLISHER_DRAFTS_MAX || !open(engine, &why)) return ERR_BUSY;
    return OK;
}

enum err publisher_room(struct engine *engine, size_t drafts) { return room_if(engine, drafts, publisher_discloses); }

enum err publisher_entry(struct engine *engine, enum entry_type type, struct bytes body) {
    if (gossip_own_ready(engine->gossip) != GOSSIP_OWN_READY) return ERR_BUSY;
    if (publisher_of(engine)->count + 1 > PUBLISHER_DRAFTS_MAX) return ERR_BUSY;
    struct draft *draft = draft_new(engine, type, body);
    if (!draft) return ERR_MEMORY;
    draft_sign(engine, draft);
    return OK;
}

/* Returns the number that the next draft gets. */
static uint64_t next_seq(struct engine *engine) {
    uint8_t previous[HASH_BYTES];
    return publisher_of(engine)->count ? publisher_of(engine)->head + 1 : gossip_own_next(engine->gossip, previous);
}

/* Returns the expiry of a payload that is kept for `ms`. It uses the best known time: with a clock that is months behind, the
   payload would expire everywhere before it arrives. */
static uint64_t expiry_after(struct engine *engine, uint64_t ms) {
    return clocks_best_ms(&clock_check(engine)->clocks, engine_wall_ms(engine)) + ms;
}

/* Drafts a BLOCK entry whose payload is ML-KEM ciphertexts, or slots. Those must last as long as the last block of their epoch. */
static struct draft *keys_draft(struct engine *engine, enum block_keys kind, struct bytes keys) {
    const uint64_t kept_ms = kind == BLOCK_SLOTS ? PUBLISHER_EXPIRE_MS + AUTHOR_EPOCH_MS : PAIRS_PAYLOAD_KEPT_MS;
    const struct block_body body = block_body_of_keys(next_seq(engine), kind, keys, expiry_after(engine, kept_ms));
    uint8_t bytes[BLOCK_BODY_BYTES];
    block_body_write(bytes, &body);
    struct draft *draft = draft_new(engine, ENTRY_BLOCK, bytes_of(bytes, sizeof bytes));
    if (!draft) return NULL;
    draft->type = ENTRY_KEM_TEXTS;
    draft->body = body;
    buf_put(&draft->payload, keys);
    return draft;
}

static enum err texts_draft(struct engine *engine, const struct shared_pairs *shared) {
    const struct bytes texts = bytes_of_buf(&shared->texts);
    struct draft *draft =
        shared->form == PAIRS_IN_PAYLOAD ? keys_draft(engine, BLOCK_KEM_TEXTS, texts) : draft_new(engine, ENTRY_KEM_TEXTS, texts);
    if (!draft) return ERR_MEMORY;
    buf_put(&draft->readers, bytes_of_buf(&shared->secrets));
    if (draft->payload.failed || draft->readers.failed) engine_fail(engine, "out of memory for ML-KEM ciphertexts");
    publisher_of(engine)->shared_seq = draft->seq;
    draft_sign(engine, draft);
    return OK;
}

/* Drafts the entries that share secrets with new readers, leaving room for the epoch and its block. ERR_BUSY: the remaining readers
   must wait for free drafts. */
static enum err secrets_share(struct engine *engine, struct audience *audience, enum pairs_form form) {
    enum err err = OK;
    for (bool more = true; more && err == OK && pairs_due(engine, audience, form);) {
        err = room_if(engine, 3, publisher_signs);
        if (err != OK) return err;
        struct shared_pairs shared = {0};
        err = pairs_share(engine, audience, form, &shared);
        more = err == OK && shared.texts.size > 0;
        if (more) err = texts_draft(engine, &shared);
        if (shared.secrets.size > 0) secret_wipe(shared.secrets.data, shared.secrets.size);
        buf_free(&shared.secrets);
        buf_free(&shared.texts);
    }
    return err;
}

static enum err secrets_share_all(struct engine *engine) {
    struct audience all = {0};
    if (!slots_all_due(engine, &all)) return OK;
    const enum err err = secrets_share(engine, &all, PAIRS_IN_PAYLOAD);
    if (err == OK) slots_all_shared(engine, &all);
    audience_free(&all);
    return err;
}

enum err publisher_slots(struct engine *engine, struct audience *audience, enum pairs_form form) {
    slots_renew(engine, audience);
    enum err err = form == PAIRS_IN_PAYLOAD ? secrets_share_all(engine) : OK;
    if (err == OK) err = secrets_share(engine, audience, form);
    if (err != OK) return err;
    slots_fill(engine, audience);
    slots_all_bind(engine, audience);
    return OK;
}

/* Returns the epoch of an audience whose slots are filled. Drafts an EPOCH entry first if a new epoch is due. */
static enum err epoch_get(struct engine *engine, struct audience *audience, struct author_epoch **out) {
    struct publisher *publisher = publisher_of(engine);
    uint64_t now_ms = engine_wall_ms(engine);
    struct epoch_author self;
    SCOPED struct buf body = {0}, slots = {0};
    *out = author_epoch_find(publisher->author, audience, now_ms);
    if (*out) return OK;
    const bool apart = carriage_slots_apart(engine, audience);
    if (apart && publisher->count + 3 > PUBLISHER_DRAFTS_MAX) return ERR_BUSY; /* the slots, the epoch and its block */
    memcpy(self.agency_id, engine->agency_id, AGENCY_ID_BYTES);
    memcpy(self.node_id, engine->node_id, NODE_ID_BYTES);
    enum err err = author_epoch_start(publisher->author, &body, apart ? &slots : NULL, &self, audience, next_seq(engine) + apart,
                                      now_ms, &engine->random, out);
    const struct draft *keys = err == OK && apart ? keys_draft(engine, BLOCK_SLOTS, bytes_of_buf(&slots)) : NULL;
    if (err == OK && apart && (!keys || keys->payload.failed)) err = ERR_MEMORY;
    if (err == OK && apart) draft_sign(engine, keys);
    struct draft *draft = err == OK ? draft_new(engine, ENTRY_EPOCH, bytes_of_buf(&body)) : NULL;
    if (err == OK && !draft) err = ERR_MEMORY;
    if (draft) audience_ids_put(&draft->readers, audience);
    if (draft) draft->strength = audience->strength;
    if (draft) draft_sign(engine, draft);
    return err;
}

/* Returns the epoch for the publication's next block. ERR_DENIED: it would be weaker than required. */
static enum err epoch_for(struct engine *engine, struct publication *publication, unsigned labels, struct author_epoch **out) {
    struct audience *audience = &publication->audience;
    const bool objects = publication->decision.verdict.rule != NULL;
    enum err err = publisher_slots(engine, audience, PAIRS_IN_PAYLOAD);
    if (err != OK) return err;
    if (!strength_covers(audience->strength, publication->needs)) return ERR_DENIED;
    if (objects && !slots_allowed(engine, audience, labels)) return ERR_DENIED;
    if (objects) slots_used(engine, audience);
    return epoch_get(engine, audience, out);
}

static enum err block_draft(struct engine *engine, struct publication *publication, enum carriage carriage) {
    struct builder *builder = &publication->builders[carriage];
    struct author_epoch *epoch = NULL;
    struct block_body body = {.carriage = carriage};
    uint8_t bytes[BLOCK_BODY_BYTES];
    struct buf payload = {0};
    enum err err = room_if(engine, 2, publisher_signs);
    if (err == OK) err = epoch_for(engine, publication, builder->cause.labels, &epoch);
    if (err != OK) return err;
    uint64_t now_ms = engine_wall_ms(engine);
    body.epoch_seq = epoch->seq;
    body.index = author_block_index(epoch, now_ms);
    body.expires_ms = expiry_after(engine, PUBLISHER_EXPIRE_MS);
    if (builder->valid_until_ms < body.expires_ms) body.expires_ms = builder->valid_until_ms;
    err = block_close(builder->block, &payload, &body.seal, epoch->secret, body.index, &engine->random);
    const bool by_carriers = carriage == CARRIAGE_DIRECT
                                 ? builder->by_carriers
                                 : builder->objects && carriage_by_carriers(engine, &publication->audience, payload.size);
    if (by_carriers) body.carriage = CARRIAGE_DIRECT;
    if (err == OK) {
        block_body_write(bytes, &body);
        struct draft *draft = draft_new(engine, ENTRY_BLOCK, bytes_of(bytes, sizeof bytes));
        if (draft) {
            buf_free(&draft->payload);
            draft->payload = payload;
            draft->block = builder->block;
            draft->body = body;
            draft->by_carriers = by_carriers;
            if (by_carriers) audience_ids_put(&draft->readers, &publication->audience);
            draft->strength = publication->audience.strength;
            draft->cause = builder->cause;
            ledger_recipients(engine, publication, &draft->recipients);
            buf_put(&draft->withheld, bytes_of_buf(&publication->withheld));
            buf_put(&draft->effects, bytes_of_buf(&builder->effects));
            buf_clear(&builder->effects);
            buf_put(&draft->originals, bytes_of_buf(&builder->originals));
            buf_clear(&builder->originals);
            buf_put(&draft->moved, bytes_of_buf(&builder->moved));
            buf_clear(&builder->moved);
            buf_put(&draft->away, bytes_of_buf(&publication->away));
            draft->exception = publication->exception;
            draft->list = publication->list;
            draft->returns = publication->returns;
            memcpy(draft->group_id, publication->group_id, HASH_BYTES);
            draft->for_siblings = publication->for_siblings;
            draft->named = publication->named, draft->everybody = publication->everybody, draft->copy = publication->copy;
            if (draft->withheld.failed || draft->effects.failed || draft->originals.failed || draft->moved.failed ||
                draft->away.failed || draft->readers.failed)
                engine_fail(engine, "out of memory for a block");
            publication->last_seq = draft->seq;
            buf_clear(&builder->recent);
            builder->block = NULL;
            draft_sign(engine, draft);
            return OK;
        }
        err = ERR_MEMORY;
    }
    buf_free(&payload);
    return err;
}

enum err publisher_flush(struct engine *engine, struct publication *publication) {
    for (int carriage = CARRIAGE_RELAY; carriage <= CARRIAGE_DIRECT; carriage++) {
        struct builder *builder = &publication->builders[carriage];
        if (!builder->block || block_item_count(builder->block) == 0) continue;
        enum err err = block_draft(engine, publication, (enum carriage)carriage);
        if (err != OK) return err;
    }
    return OK;
}

/* Items that a client did not commit were never published: they must not count as known when they are submitted again. */
void publisher_drop(struct engine *engine, struct publication *publication) {
    for (int carriage = CARRIAGE_RELAY; carriage <= CARRIAGE_DIRECT; carriage++) {
        struct builder *builder = &publication->builders[carriage];
        for (size_t at = 0; at < builder->recent.size; at += 8)
            inflight_remove(&publisher_of(engine)->inflight, get_be64(builder->recent.data + at));
        buf_free(&builder->recent);
        buf_free(&builder->effects);
        buf_free(&builder->originals);
        buf_free(&builder->moved);
        publisher_block_give(engine, builder->block);
    }
    audience_free(&publication->audience);
    buf_free(&publication->agencies);
    buf_free(&publication->withheld);
    buf_free(&publication->box);
    buf_free(&publication->away);
    buf_free(&publication->lacks);
    buf_free(&publication->by_name);
    buf_free(&publication->omitted);
    buf_free(&publication->owing);
    buf_free(&publication->answers_told);
    buf_free(&publication->words);
    buf_free(&publication->wordless);
    *publication = (struct publication){0};
}

/* --- items in flight --- */

/* Once nothing is in flight, the index contains everything that was published. */
static void inflight_settle(struct engine *engine) {
    struct publisher *publisher = publisher_of(engine);
    if (publisher->inflight.marks.count == 0 || publisher->count > 0 || publisher->blocks_out > 0) return;
    inflight_clear(&publisher->inflight);
}

/* --- items --- */

enum err publisher_block_put(struct engine *engine, struct publication *publication, enum carriage carriage,
                             const struct item *item, struct bytes encoded) {
    struct builder *builder = &publication->builders[carriage];
    enum err err = ERR_FULL;
    const size_t hashes = ledger_values_count(item);
    const struct block_note note = publication->rank.seq != 0 ? rank_note(publication->rank) : publication->note;
    if (builder->block && builder->hashes + hashes <= LEDGER_VALUES_MAX) err = block_add_noted(builder->block, encoded, note);
    if (err == ERR_FULL) {
        if (builder->block && block_item_count(builder->block) > 0) {
            err = block_draft(engine, publication, carriage);
            if (err != OK) return err;
        }
        if (!builder->block) builder->block = publisher_block_take(engine);
        if (!builder->block) return ERR_MEMORY;
        builder->valid_until_ms = builder->hashes = 0;
        builder->objects = false;
        builder->cause = (struct ledger_basis){0};
        memcpy(builder->cause.by, publication->user.by, sizeof builder->cause.by);
        builder->cause.uid = publication->user.uid;
        err = block_add_noted(builder->block, encoded, note);
        if (err != OK) publisher_block_give(engine, builder->block), builder->block = NULL;
    }
    uint64_t end_ms = lifetime_end_ms(item), until = end_ms ? end_ms : UINT64_MAX;
    if (err == OK && until > builder->valid_until_ms) builder->valid_until_ms = until;
    if (err == OK) builder->hashes += hashes;
    if (err == OK) builder->objects |= !statement_is(item->type);
    if (err == OK) ledger_basis_add(&builder->cause, item, NULL);
    return err;
}

enum err publisher_put(struct engine *engine, struct publication *publication, struct bytes encoded, enum carriage carriage,
                       uint64_t before) {
    struct item item;
    enum err err = item_decode(&item, encoded);
    if (err == OK) err = publisher_block_put(engine, publication, carriage, &item, encoded);
    if (err == OK) ledger_basis_add(&publication->builders[carriage].cause, NULL, "recall");
    if (err == OK) buf_put_u64(&publication->builders[carriage].moved, before);
    return err;
}

enum err publisher_statement(struct engine *engine, struct publication *publication, struct bytes encoded, enum carriage carriage,
                             const struct ledger_basis *cause) {
    struct item item;
    enum err err = room_if(engine, 2, publisher_signs);
    if (err != OK || item_decode(&item, encoded) != OK || publisher_known(engine, publication, &item, 0, NULL)) return err;
    publication->rank = engine->modules->rank(engine, &item);
    err = publisher_block_put(engine, publication, carriage, &item, encoded);
    if (err == OK) ledger_basis_add(&publication->builders[carriage].cause, NULL, "statement");
    if (err == OK) ledger_basis_join(&publication->builders[carriage].cause, cause);
    if (err == OK) publication->builders[carriage].objects |= carriage_like_object(item.type, cause);
    return err;
}

/* --- signed, stored --- */

static enum err publish_event(struct engine *engine, struct draft *draft, struct store_batch *batch) {
    struct event event = {.kind = EVENT_PUBLISH};
    if (draft->entry.failed) return ERR_MEMORY;
    event.publish.entry = bytes_of_buf(&draft->entry);
    event.publish.payload = bytes_of_buf(&draft->payload);
    draft->batch = batch;
    draft->given = true, draft->waits = false;
    enum err err = engine_step(engine, &event);
    if (err != OK) draft->batch = NULL, draft->given = false, draft->waits = true;
    return err;
}

/* Commits the batch of the drafts that were passed to the core, and produces one completion event for each draft. */
static void joined_commit(struct engine *engine, struct store_batch *batch) {
    struct publisher *publisher = publisher_of(engine);
    for (size_t i = 0; i < publisher->joined_count; i++) {
        if (i > 0) batch = store_batch_new(engine->store);
        store_commit(engine->store, batch, publisher->joined_tickets[i]); /* the first commit carries all the data */
    }
    publisher->joined_count = 0;
}

/* Passes signed drafts to the core; joined drafts share one batch. A peer may claim to hold entries of this log at any moment: the
   drafts then wait until that is resolved. */
static void give(struct engine *engine, size_t index, size_t count) {
    struct publisher *publisher = publisher_of(engine);
    struct store_batch *batch = store_batch_new(engine->store);
    struct draft *draft = NULL;
    enum err err = OK;
    for (size_t i = 0; i < count && err == OK; i++) {
        draft = draft_at(publisher, index + i);
        err = publish_event(engine, draft, batch);
    }
    if (publisher->joined_count > 0)
        joined_commit(engine, batch);
    else
        store_batch_free(batch);
    if (err == OK || (err == ERR_BUSY && gossip_own_ready(engine->gossip) != GOSSIP_OWN_READY)) return;
    if (err == ERR_FORK)
        publisher_stop(engine);
    else
        engine_fail(engine, "the own entry %llu cannot be published: %s", (unsigned long long)(draft ? draft->seq : 0),
                    err_text(err));
}

void publisher_signed(struct engine *engine, uint64_t seq, const uint8_t *signature) {
    struct publisher *publisher = publisher_of(engine);
    for (size_t i = 0; i < publisher->count; i++) {
        struct draft *draft = draft_at(publisher, i);
        if (draft->seq != seq || draft->given || draft->waits) continue;
        if (!signature) {
            engine_fail(engine, "the key process refused to sign entry %llu of the own log", (unsigned long long)seq);
            return;
        }
        buf_put_raw(&draft->entry, signature, SIGN_BYTES);
        draft->waits = true;
        publisher_go_on(engine);
        return;
    }
}

/* Returns the number of drafts from `index` on that are stored together; 0: one of them is not signed yet. */
static size_t joined_ready(struct publisher *publisher, size_t index) {
    for (size_t count = 1; index + count <= publisher->count; count++) {
        const struct draft *draft = draft_at(publisher, index + count - 1);
        if (!draft->waits) return 0;
        if (!draft->joined) return count;
    }
    return 0;
}

void publisher_go_on(struct engine *engine) {
    struct publisher *publisher = publisher_of(engine);
    for (size_t i = 0; i < publisher->count && !engine->stopping;) {
        enum gossip_own ready = gossip_own_ready(engine->gossip);
        size_t count = draft_at(publisher, i)->given ? 0 : joined_ready(publisher, i);
        if (draft_at(publisher, i)->given) {
            i++;
            continue;
        }
        if (count == 0 || (ready != GOSSIP_OWN_READY && ready != GOSSIP_OWN_FORKED)) return;
        give(engine, i, count);
        if (i < publisher->count && !draft_at(publisher, i)->given) return;
        i += count;
    }
}

void publisher_join(struct engine *engine, uint64_t seq) {
    struct publisher *publisher = publisher_of(engine);
    for (size_t i = 0; i + 1 < publisher->count; i++)
        if (draft_at(publisher, i)->seq >= seq) draft_at(publisher, i)->joined = true;
}

void publisher_stop(struct engine *engine) {
    struct publisher *publisher = publisher_of(engine);
    while (publisher->count > 0) {
        struct draft *draft = draft_at(publisher, publisher->count - 1);
        if (draft->given) break;
        publisher_block_give(engine, draft->block);
        draft->block = NULL;
        draft->seq = 0;
        publisher->count--;
    }
}

void publisher_key_restarted(struct engine *engine) {
    struct publisher *publisher = publisher_of(engine);
    struct gossip_log_view own;
    uint8_t floor[8];
    if (!gossip_log_find(engine->gossip, engine->node_id, &own)) return;
    put_be64(floor, own.head);
    engine_to_key(engine, FRAME_KEY_FLOOR, 0, bytes_of(floor, sizeof floor));
    for (size_t i = 0; i < publisher->count; i++)
        if (!draft_at(publisher, i)->given && !draft_at(publisher, i)->waits) draft_sign(engine, draft_at(publisher, i));
}

static struct draft *draft_find(struct publisher *publisher, uint64_t seq) {
    for (size_t i = 0; i < publisher->count; i++)
        if (draft_at(publisher, i)->seq == seq) return draft_at(publisher, i);
    return NULL;
}

struct draft *publisher_store_payload(struct engine *engine, const struct action *action, struct page_head *out) {
    struct draft *draft = draft_find(publisher_of(engine), action->store_payload.seq);
    if (!draft || !draft->batch) {
        engine_fail(engine, "internal error: no draft for own payload");
        return NULL;
    }
    struct page_head head = {.seq = draft->seq, .arrived_ms = engine_wall_ms(engine), .expires_ms = draft->body.expires_ms};
    memcpy(head.node_id, engine->node_id, NODE_ID_BYTES);
    memcpy(head.agency_id, engine->agency_id, AGENCY_ID_BYTES);
    store_batch_payload(draft->batch, engine->node_id, draft->seq, action->store_payload.payload);
    store_batch_due_payload(draft->batch, head.expires_ms, engine->node_id, draft->seq);
    *out = head;
    return draft;
}

const struct draft *publisher_store_entries(struct engine *engine, const struct action *action, struct store_batch **batch) {
    struct publisher *publisher = publisher_of(engine);
    struct entry entry;
    if (entry_parse(&entry, action->store_entries.entries) != OK) return NULL;
    struct draft *draft = draft_find(publisher, entry.seq);
    if (!draft || !draft->batch) {
        engine_fail(engine, "internal error: no draft for own entry");
        return NULL;
    }
    store_batch_entry(draft->batch, &entry, true);
    if (draft->type == ENTRY_BLOCK) ledger_out(engine, draft->batch, draft);
    if (draft->type == ENTRY_BLOCK) exclusion_keep(draft->batch, draft->seq, bytes_of_buf(&draft->withheld));
    if (draft->type == ENTRY_PREKEY) rows_put(draft->batch, ROW_KEY(ROW_PREKEY, engine->node_id), entry.body);
    if (draft->type == ENTRY_LEVEL) node_levels_entry(engine, draft->batch, &entry);
    if (draft->type == ENTRY_KEM_KEY) pairs_key_entry(engine, draft->batch, &entry);
    if (draft->type == ENTRY_KEM_TEXTS && draft->readers.size > 0) {
        pairs_keep(engine, draft->batch, bytes_of_buf(&draft->readers));
        secret_wipe(draft->readers.data, draft->readers.size);
    }
    if (draft->type == ENTRY_EPOCH) {
        rows_put(draft->batch, ROW_KEY(ROW_AUDIENCE, entry.seq), bytes_of_buf(&draft->readers));
        slots_keep(draft->batch, entry.seq, draft->strength);
        const struct author_epoch *epoch = author_epoch_of(publisher->author, entry.seq);
        if (epoch) epochs_own(engine, draft->batch, entry.seq, epoch->secret);
    }
    draft->ticket = action->store_entries.ticket;
    publisher->joined_tickets[publisher->joined_count++] = draft->ticket; /* `give` commits it with the joined drafts */
    *batch = draft->batch;
    draft->batch = NULL;
    return draft;
}

/* Tells the core the readers of this node's epoch once the epoch is on disk, before any peer can ask for it. */
static void audience_tell(struct engine *engine, const struct draft *draft) {
    struct event event = {.kind = EVENT_AUDIENCE};
    event.audience.epoch_seq = draft->seq;
    event.audience.readers = bytes_of_buf(&draft->readers);
    if (engine_step(engine, &event) != OK) engine_fail(engine, "out of memory for an audience");
}

bool publisher_stored(struct engine *engine, uint64_t ticket, struct own_entry *out) {
    struct publisher *publisher = publisher_of(engine);
    if (ticket == 0 || publisher->count == 0) return false;
    struct draft *draft = draft_at(publisher, 0);
    if (!draft->given || draft->ticket != ticket) return false;
    if (draft->type == ENTRY_EPOCH) audience_tell(engine, draft);
    *out = (struct own_entry){draft->type, draft->seq, draft->returns};
    publisher->durable = draft->seq;
    publisher_block_give(engine, draft->block);
    draft->block = NULL;
    draft->seq = 0;
    publisher->first = (publisher->first + 1) % PUBLISHER_DRAFTS_MAX;
    publisher->count--;
    inflight_settle(engine);
    return true;
}
