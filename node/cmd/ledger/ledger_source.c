#include "node/cmd/ledger/ledger_source.h"
#include "node/engine/base/ledger/ledger_check.h"

#include "crypto/secret.h"
#include "gossip/records/entry.h"
#include "node/control/requests_ledger.h"
#include "node/base/clock.h"
#include "node/base/dir.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/cmd/cli/setup.h"

#include <string.h>
#include <unistd.h>

/* --- opening --- */

static enum outcome store_take(struct ledger_source *source, struct keyfile *keys) {
    struct store_options options = {.cache_bytes = 32u << 20, .sync = true, .now_ms = clock_wall_ms()};
    struct buf sealed = {0};
    struct passphrase passphrase = {0};
    char path[DIR_PATH_MAX], why[256] = "";
    uint8_t sign_public[SIGN_PUBLIC_BYTES];
    enum outcome outcome = setup_lock(source->invocation, &source->lock);
    if (outcome == OUTCOME_SUCCESS) outcome = setup_node_key(source->invocation, &sealed, &passphrase, keys);
    if (outcome == OUTCOME_SUCCESS) outcome = setup_node_public(source->invocation, keys, sign_public);
    passphrase_free(&passphrase);
    buf_free(&sealed);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    agency_node_id(source->node_id, keys->agency_id, sign_public);
    memcpy(options.store_key, keys->store_key, sizeof options.store_key);
    enum err err = dir_path(path, source->invocation->dir, DIR_STORE);
    options.path = path;
    if (err == OK) err = store_open(&source->store, &options, why, sizeof why);
    explicit_bzero(options.store_key, sizeof options.store_key);
    if (err == OK) return OUTCOME_SUCCESS;
    return command_fail(source->invocation, OUTCOME_INTERNAL, "the store in %s cannot be opened, so its ledger cannot be read: %s",
                        source->invocation->dir, why[0] ? why : err_text(err));
}

enum outcome ledger_source_open(struct ledger_source *out, const struct invocation *invocation, bool running) {
    *out = (struct ledger_source){.invocation = invocation, .lock = -1};
    out->client.link.channel.fd = -1;
    enum outcome outcome = setup_own_card(invocation, &out->own);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    enum err err = running ? OK : control_connect(&out->client.link.channel, invocation->dir);
    out->client.invocation = invocation;
    if (running || (err != OK && err != ERR_CLOSED)) return client_open(&out->client, invocation);
    if (err == OK) return OUTCOME_SUCCESS;
    out->client.link.channel.fd = -1;
    struct keyfile *keys = secret_new(sizeof *keys);
    if (!keys) return command_fail(invocation, OUTCOME_INTERNAL, "%s", err_text(ERR_MEMORY));
    outcome = store_take(out, keys);
    secret_free(keys);
    return outcome;
}

void ledger_source_close(struct ledger_source *source) {
    client_close(&source->client);
    if (source->store) store_close(source->store);
    if (source->lock >= 0) close(source->lock);
    card_file_free(&source->own);
    source->store = NULL, source->lock = -1;
}

/* --- from a running node --- */

typedef bool answer_visit(void *context, const void *told); /* false: it wants no more */

struct walking {
    const struct schema *schema; /* of `told` */
    answer_visit *visit;
    void *context;
    bool over;
};

static enum err answer_take(void *context, const struct frame *frame) {
    struct walking *walking = context;
    union {
        struct told_ledger_row row;
        struct told_ledger_head head;
        struct told_ledger_block block;
    } told;
    if (frame->type != FRAME_ANSWER_LEDGER || schema_read(&told, walking->schema, frame->body) != OK) return ERR_FORMAT;
    if (!walking->over) walking->over = !walking->visit(walking->context, &told);
    return OK;
}

static enum outcome walk(struct ledger_source *source, enum ledger_part part, uint64_t from, uint64_t until, answer_visit *visit,
                         void *context) {
    const struct schema *const told[] = {[LEDGER_ROWS] = told_ledger_row_schema(),
                                         [LEDGER_HEADS] = told_ledger_head_schema(),
                                         [LEDGER_BLOCKS] = told_ledger_block_schema(),
                                         [LEDGER_WITNESSES] = told_ledger_block_schema()};
    struct walking walking = {.schema = told[part], .visit = visit, .context = context};
    return client_exchange(&source->client, QUESTION(LEDGER, ask_ledger, part, from, until), answer_take, &walking, NULL);
}

struct visiting {
    enum ledger_part part;
    ledger_visit_row *row;
    store_visit_head *head;
    ledger_visit_block *block;
    void *context;
    struct disclosure_record record;
};

static bool row_answer(void *context, const void *answer) {
    struct visiting *visiting = context;
    const struct told_ledger_row *told = answer;
    ledger_record_read(&visiting->record, told);
    return visiting->row(visiting->context, told->number, &visiting->record);
}

static bool head_answer(void *context, const void *answer) {
    const struct visiting *visiting = context;
    const struct told_ledger_head *told = answer;
    struct disclosure_head head;
    if (disclosure_head_read(&head, told->head) != OK) head.number = 0;
    return visiting->head(visiting->context, &head);
}

static bool block_answer(void *context, const void *answer) {
    const struct visiting *visiting = context;
    const struct told_ledger_block *told = answer;
    return visiting->block(visiting->context, told->seq, told->node_id, told->root);
}

/* --- from a store --- */

static enum outcome unread(const struct ledger_source *source, enum err err) {
    return command_fail(source->invocation, OUTCOME_INTERNAL, "the ledger in %s cannot be read: %s", source->invocation->dir,
                        err_text(err));
}

static enum outcome rows_stored(struct ledger_source *source, uint64_t from, uint64_t until, struct visiting *visiting) {
    uint8_t hash[HASH_BYTES];
    uint64_t last = store_disclosure_last(source->store, hash);
    enum err err =
        store_disclosures(source->store, from ? from : 1, until && until < last ? until : last, visiting->row, visiting->context);
    return err == OK ? OUTCOME_SUCCESS : unread(source, err);
}

static bool block_stored(void *context, uint64_t seq, bool verified, struct bytes bytes) {
    const struct visiting *visiting = context;
    struct entry entry;
    uint8_t said[HASH_BYTES];
    (void)verified;
    if (entry_parse(&entry, bytes) != OK || !ledger_entry_read(said, &entry, visiting->part)) return true;
    return visiting->block(visiting->context, seq, entry.node_id, said);
}

/* --- either --- */

enum outcome ledger_source_rows(struct ledger_source *source, uint64_t from, uint64_t until, ledger_visit_row *visit,
                                void *context) {
    struct visiting visiting = {.row = visit, .context = context};
    enum outcome outcome =
        source->store ? rows_stored(source, from, until, &visiting) : walk(source, LEDGER_ROWS, from, until, row_answer, &visiting);
    buf_free(&visiting.record.details);
    return outcome;
}

enum outcome ledger_source_heads(struct ledger_source *source, store_visit_head *visit, void *context) {
    struct visiting visiting = {.head = visit, .context = context};
    if (!source->store) return walk(source, LEDGER_HEADS, 0, 0, head_answer, &visiting);
    enum err err = store_disclosure_heads(source->store, 0, visit, context);
    return err == OK ? OUTCOME_SUCCESS : unread(source, err);
}

enum outcome ledger_source_entries(struct ledger_source *source, enum ledger_part part, ledger_visit_block *visit, void *context) {
    struct visiting visiting = {.part = part, .block = visit, .context = context};
    if (!source->store) return walk(source, part, 0, 0, block_answer, &visiting);
    enum err err = store_entries(source->store, source->node_id, 1, block_stored, &visiting);
    return err == OK ? OUTCOME_SUCCESS : unread(source, err);
}
