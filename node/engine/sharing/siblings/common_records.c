#include "node/engine/sharing/siblings/common_records.h"

#include "crypto/bisect.h"
#include "gossip/codec/schema_table.h"
#include "node/base/dir.h"
#include "node/engine/holdings/recall/ends/orders.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/siblings/shared_access.h"
#include "node/engine/sharing/siblings/shown.h"
#include "node/engine/sharing/exchange/dialogue.h"
#include "node/engine/base/ownlog/recipients.h"
#include "node/engine/base/policy/agreements.h"
#include "node/engine/base/ownlog/publisher.h"
#include "node/engine/holdings/recall/recalls.h"
#include "node/engine/sharing/siblings/origins.h"
#include "node/engine/sharing/siblings/shared_pins.h"
#include "node/engine/sharing/siblings/unapplied.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <unistd.h>

/* The protocol by which the nodes of an agency exchange their common records. The records are divided into 128 buckets. A request
   carries a checksum of each bucket, so that the answer contains the missing records and little else. */

#define SUMS       128
#define SUMS_BYTES (SUMS * 8)
#define PAGE_BYTES (48 * 1024)
#define PAGES_MAX  2048
/* longest wait after startup for the sibling nodes' prekeys, before this node asks those nodes for the agency's common records */
#define ASK_WAIT_MS 60000
/* interval at which a new node asks again for the agency's records: the other nodes may be offline for long */
#define ASK_NEW_MS   (3600ull * 1000)
#define ASK_EVERY_MS (24 * 3600ull * 1000)
#define ASK_BACK_MS  (3600ull * 1000)
/* A partner's new node may ask this agency to send its signatures of agreements again. This is the minimum time between two answers
   to such requests. */
#define ANSWER_MS 60000
#define LOOK_MS   1000 /* publications trigger a check for changed common records at most once in this time */
#define ANSWERS   4    /* maximum number of multi-page answers from other nodes that are tracked at once */

/* One message with shared records for this agency's other nodes. `answer` identifies the reply that it is part of; 0: sent
   unasked. */
struct common_page {
    uint64_t answer, page, pages;
    struct schema_list records;
};
SCHEMA_FOR(common_page);
SCHEMA(common_page, IS(2), UINT(answer), UINT(page), UINT(pages), BINS(records));

struct common_ask {
    bool fresh; /* the asking node is a new node of this agency, and still waits for the records that the agency's nodes share */
    uint8_t sums[SUMS_BYTES];
};
SCHEMA_FOR(common_ask);
SCHEMA(common_ask, IS(2), BOOL(fresh), FIXED(sums));

struct answer {
    /* id of an answer, sent in several parts, in which a sibling node is sending the agency's shared records; 0: this slot is
       free */
    uint64_t number;
    uint32_t pages, here;
    uint8_t page_here[PAGES_MAX / 8];
};
struct common_records {
    struct shown *shown;
    uint64_t *known; /* sorted hashes of the common records that this agency's other nodes already have */
    size_t known_count;
    bool begun;
    uint64_t facts_seen; /* value of engine->facts_changes at the last check for changed common records */
    bool again;
    /* Monotonic times: when this node next asks its siblings for the records that all nodes of the agency share, when it last
       asked, and when it last answered a partner's request. */
    uint64_t ask_due_ms, asked_ms, partner_answered_ms;
    /* how long to wait before asking the sibling nodes again for the agency's shared records, while their records differ from this
       node's */
    uint64_t pause_ms;
    struct answer answers[ANSWERS];
    bool complete;          /* a sibling node has sent this node all of the agency's common records */
    bool needed, none_away; /* common_records_need */
    bool answered;          /* `complete`, and applied */
    bool alone;             /* this agency has no other node */
    /* looked_ms: monotonic time of the last check for changed common records. direct_seen: the sibling nodes have been told the
       readers of all direct blocks in this node's log up to this entry number. */
    uint64_t looked_ms, direct_seen;
    uint64_t sealable; /* a bit for each own node that could be sealed to at the last look */
};

void common_page_derived(struct bytes text, common_derived_visit *visit, void *context) {
    struct common_page page;
    if (!common_page_read(&page, text)) return;
    struct pack_reader records = pack_reader_of(page.records.values);
    for (uint32_t i = 0; i < page.records.count; i++) common_record_derived(pack_read_bin(&records), visit, context);
}

static uint64_t hash(unsigned kind, struct bytes essence) {
    uint8_t out[HASH_BYTES], which = (uint8_t)kind;
    hash_of(out, "comity-common-record", bytes_of(&which, 1), essence);
    return get_be64(out);
}

static void sum_visit(void *context, unsigned kind, struct bytes value, struct bytes essence) {
    uint64_t *sums = context, one = hash(kind, essence);
    (void)value;
    sums[one % SUMS] ^= one;
}

/* --- sending --- */

/* A page has records of one sort. One with derived records is recalled when their source ends. */
enum page_sort { PAGE_PLAIN, PAGE_DERIVED, PAGE_SORTS };

/* The state of sending common records to sibling nodes. The records are split into pages, and each page is one message. */
struct telling {
    const struct engine *engine;
    /* the asking node's checksum for each bucket of records; only buckets whose checksum differs from `ours` are sent; null: all
       are sent */
    const uint64_t *sums;
    uint64_t ours[SUMS];
    bool unheard; /* send only those shared records that the sibling nodes do not have yet */
    /* id of the sibling node that asked for the records that this agency's nodes share; null: the records are sent without a
       request */
    const uint8_t *asker;
    struct buf *pages;
    uint32_t *counts;
    uint32_t page_count;
    uint32_t filling[PAGE_SORTS]; /* the number of the last page of each sort, from 1; 0: there is none yet */
    uint64_t *hashes;
    size_t hash_count, hash_capacity;
    bool failed;
};

static bool heard_of(const struct common_records *records, uint64_t one) {
    return records->known_count > 0 && bsearch(&one, records->known, records->known_count, sizeof one, u64_order) != NULL;
}

static void hash_note(struct telling *telling, uint64_t one) {
    uint64_t *grown = array_room(telling->hashes, telling->hash_count, &telling->hash_capacity, sizeof *grown);
    if (!grown) {
        telling->failed = true;
        return;
    }
    telling->hashes = grown;
    telling->hashes[telling->hash_count++] = one;
}

static void record_put(void *context, unsigned kind, struct bytes value, struct bytes essence) {
    struct telling *telling = context;
    uint64_t one = hash(kind, essence);
    SCOPED struct buf record = {0};
    hash_note(telling, one);
    if (telling->sums && telling->sums[one % SUMS] == telling->ours[one % SUMS]) return;
    if (telling->unheard && heard_of(agreements_of(telling->engine)->records, one)) return;
    common_record_write(&record, kind, value);
    const bool derived = common_derived_dialogue(kind) != NULL;
    uint32_t *page = &telling->filling[derived ? PAGE_DERIVED : PAGE_PLAIN];
    const bool fits = *page > 0 && telling->pages[*page - 1].size + record.size < PAGE_BYTES;
    if (!fits && telling->page_count < PAGES_MAX && telling->pages) *page = ++telling->page_count;
    if (record.failed || *page == 0 || record.size + 64 > STATEMENT_TEXT_BYTES_MAX) {
        telling->failed = true;
    } else {
        pack_write_bin(&telling->pages[*page - 1], bytes_of_buf(&record));
        telling->counts[*page - 1]++;
    }
}

static bool telling_begin(struct telling *telling, struct engine *engine) {
    telling->engine = engine;
    telling->pages = calloc(PAGES_MAX, sizeof *telling->pages);
    telling->counts = calloc(PAGES_MAX, sizeof *telling->counts);
    return telling->pages && telling->counts;
}

static void telling_end(struct telling *telling) {
    for (uint32_t i = 0; telling->pages && i < telling->page_count; i++) buf_free(&telling->pages[i]);
    free(telling->pages);
    free(telling->counts);
    free(telling->hashes);
}

/* Publishes a statement with this type and text that only this agency's own nodes can read. */
static enum err say(struct engine *engine, struct store_batch *batch, const char *type, const struct buf *text) {
    const struct statement statement = {
        .type = type, .text = bytes_of_buf(text), .tlp = TLP_AMBER_STRICT, .carriage = CARRIAGE_RELAY};
    return text->failed ? ERR_MEMORY : statement_publish(engine, batch, &statement);
}

/* Returns a hash of the id of the sibling node that asks for common records. The hash forms the lower half of the answer's id, so
   that a node can tell answers to its own request from answers to other nodes, which lack different records. */
static uint32_t asker_mark(const uint8_t *node_id) {
    uint8_t out[HASH_BYTES];
    hash_of(out, "comity-common-answer", bytes_of(node_id, NODE_ID_BYTES), bytes_of(NULL, 0));
    return get_be32(out) | 1;
}

static enum err pages_say(struct engine *engine, struct store_batch *batch, struct telling *telling) {
    uint64_t answer = telling->asker ? random_u64(&engine->random) << 32 | asker_mark(telling->asker) : 0;
    /* send one empty message even if there are no records to send: it tells the asking node that it lacks none */
    if (telling->page_count == 0) telling->page_count = 1;
    struct common_page page = {.answer = answer, .pages = telling->page_count};
    enum err err = OK;
    for (; err == OK && page.page < page.pages; page.page++) {
        struct buf text = {0};
        page.records = (struct schema_list){telling->counts[page.page], bytes_of_buf(&telling->pages[page.page])};
        err = common_page_write(&text, &page);
        if (err == OK) err = say(engine, batch, COMMON_RECORDS_TYPE, &text);
        buf_free(&text);
    }
    return err;
}

/* Sends the sibling nodes the common records that are new since the last check. The first check sends nothing, and only notes which
   records exist. */
static void news_tell(struct engine *engine, bool alone) {
    struct common_records *records = agreements_of(engine)->records;
    struct telling telling = {.unheard = records->begun};
    if (telling_begin(&telling, engine)) common_news_each(engine, record_put, &telling);
    if (records->begun && !alone && telling.page_count > 0 && pages_say(engine, NULL, &telling) != OK)
        engine_notice(engine, "other nodes of this agency cannot be notified of a change: the queue is full");
    if (telling.hash_count > 1) qsort(telling.hashes, telling.hash_count, sizeof *telling.hashes, u64_order);
    free(records->known);
    records->known = telling.hashes;
    records->known_count = telling.hash_count;
    telling.hashes = NULL;
    records->begun = true;
    telling_end(&telling);
}

/* --- receiving --- */

/* Schedules the next request to the sibling nodes for the records that the agency's nodes share, because a sibling may have some
   that are missing here. The interval doubles each time, up to a limit, because nodes of different releases may never accept some
   of each other's records. */
static void ask_back(struct common_records *records, uint64_t now_ms) {
    uint64_t back_ms = records->asked_ms + records->pause_ms;
    if (back_ms < now_ms) back_ms = now_ms;
    if (back_ms >= records->ask_due_ms) return;
    records->ask_due_ms = back_ms;
    records->pause_ms = 2 * records->pause_ms < ASK_EVERY_MS ? 2 * records->pause_ms : ASK_EVERY_MS;
}

static enum err answer(struct engine *engine, struct store_batch *batch, const struct common_ask *asked, const uint8_t *asker) {
    struct common_records *records = agreements_of(engine)->records;
    uint64_t theirs[SUMS], now_ms = engine_monotonic_ms(engine);
    struct telling telling = {.sums = theirs, .asker = asker};
    if (asked->fresh && engine->unbriefed && !records->complete && !records->none_away) return OK;
    for (size_t i = 0; i < SUMS; i++) theirs[i] = get_be64(asked->sums + 8 * i);
    common_records_each(engine, sum_visit, telling.ours);
    bool differs = memcmp(theirs, telling.ours, sizeof theirs) != 0;
    if (!differs) records->pause_ms = ASK_BACK_MS;
    if (!differs && !asked->fresh) return OK;
    if (!asked->fresh) ask_back(records, now_ms);
    enum err err = telling_begin(&telling, engine) ? OK : ERR_MEMORY;
    if (err == OK && asked->fresh) err = origins_repeat(engine, batch);
    if (err == OK) common_records_each(engine, record_put, &telling);
    if (err == OK) err = pages_say(engine, batch, &telling);
    telling_end(&telling);
    return err;
}

static bool answer_needed(const struct engine *engine) {
    const struct common_records *records = agreements_of(engine)->records;
    return agreements_of(engine)->awaited || (engine->unbriefed && records->needed && !records->complete);
}

void common_hear_ask(struct engine *engine, struct store_batch *batch, const struct statement_seen *seen) {
    struct common_records *records = agreements_of(engine)->records;
    struct common_ask asked;
    uint64_t now_ms = engine_monotonic_ms(engine);
    bool own = memcmp(seen->agency_id, engine->agency_id, AGENCY_ID_BYTES) == 0;
    if (memcmp(seen->node_id, engine->node_id, NODE_ID_BYTES) == 0) return;
    /* Two nodes that both wait keep asking each other, until one of them may answer. */
    if (own && answer_needed(engine)) records->ask_due_ms = MIN(records->ask_due_ms, records->asked_ms + ASK_WAIT_MS);
    if (agreements_of(engine)->awaited) return;
    if (!own && records->partner_answered_ms != 0 && now_ms - records->partner_answered_ms < ANSWER_MS) return;
    enum err err = OK;
    if (own) {
        err = common_ask_read(&asked, seen->item->text) ? answer(engine, batch, &asked, seen->node_id) : ERR_FORMAT;
    } else {
        records->partner_answered_ms = now_ms;
        err = agreements_repeat(engine, batch, seen->agency_id);
    }
    if (err != OK) engine_notice(engine, "this agency's common records cannot be sent to another node: %s", err_text(err));
}

static void page_note(struct common_records *records, const struct common_page *page) {
    struct answer *place = NULL;
    const uint64_t at = page->page / 8;
    const uint8_t bit = (uint8_t)(1u << (page->page % 8));
    if (page->answer == 0 || page->pages > PAGES_MAX || page->page >= page->pages) return;
    for (size_t i = 0; i < ANSWERS && (!place || place->number != page->answer); i++)
        if (records->answers[i].number == page->answer || (!place && records->answers[i].number == 0)) place = &records->answers[i];
    if (!place) memset(place = &records->answers[page->answer % ANSWERS], 0, sizeof *place);
    place->number = page->answer;
    place->pages = (uint32_t)page->pages;
    place->here += !(place->page_here[at] & bit);
    place->page_here[at] |= bit;
    if (place->here == place->pages) records->complete = true;
}

void common_hear_records(struct engine *engine, struct store_batch *batch, const struct statement_seen *seen) {
    struct common_page page;
    /* Only this agency's own nodes may send its common records. */
    if (memcmp(seen->agency_id, engine->agency_id, AGENCY_ID_BYTES) != 0) return;
    if (memcmp(seen->node_id, engine->node_id, NODE_ID_BYTES) == 0 || !common_page_read(&page, seen->item->text)) return;
    struct origin origin = {0};
    memcpy(origin.node_id, seen->node_id, NODE_ID_BYTES);
    struct pack_reader records = pack_reader_of(page.records.values);
    for (uint32_t i = 0; i < page.records.count; i++) {
        const struct bytes record = pack_read_bin(&records);
        unapplied_record_note(engine, record, &origin, common_record_take(engine, batch, record, &origin));
    }
    if ((uint32_t)page.answer == asker_mark(engine->node_id)) page_note(agreements_of(engine)->records, &page);
    common_records_again(engine);
}

/* --- the file DIR/joined --- */

static void joined_forget(struct engine *engine) {
    enum err err = dir_remove(engine->settings.dir, DIR_JOINED);
    if (err != OK && err != ERR_NOT_FOUND) {
        engine_notice(engine, "the file \"" DIR_JOINED "\" cannot be removed: %s", err_text(err));
        return;
    }
    if (agreements_of(engine)->awaited) engine_notice(engine, "this agency's common records have arrived: publishing can start");
    agreements_of(engine)->awaited = false;
}

enum err common_records_load(struct engine *engine) {
    struct common_records *records = agreements_of(engine)->records = calloc(1, sizeof *records);
    char joined[DIR_PATH_MAX];
    enum err err = records ? shown_load(engine, &records->shown) : ERR_MEMORY;
    if (err == OK) err = orders_load(engine);
    if (err == OK) err = sister_blocks_load(engine);
    if (err != OK) return err;
    agreements_of(engine)->awaited = dir_path(joined, engine->settings.dir, DIR_JOINED) != OK || access(joined, F_OK) == 0;
    if (agreements_of(engine)->awaited) engine_notice(engine, "%s", AGREEMENTS_AWAITED);
    records->again = true;
    records->pause_ms = ASK_BACK_MS;
    return OK;
}

struct shown *agency_shown(const struct engine *engine) {
    return agreements_of(engine)->records->shown;
}

void common_records_free(struct engine *engine) {
    struct common_records *records = agreements_of(engine)->records;
    if (!records) return;
    shown_free(records->shown);
    free(records->known);
    free(records);
    agreements_of(engine)->records = NULL;
}

/* --- periodic work --- */

void common_records_need(struct engine *engine, bool away) {
    struct common_records *records = agreements_of(engine)->records;
    if (!records->needed) records->ask_due_ms = 0;
    records->needed = true;
    records->none_away = !away;
}

bool common_records_answered(const struct engine *engine) { return agreements_of(engine)->records->answered; }

static void ask(struct engine *engine) {
    /* text of the request that asks partners to send their statements about agreements again: MessagePack for [1] */
    static const uint8_t partners_text[] = {0x91, 1};
    static uint8_t partners[STATEMENT_AGENCIES_MAX][AGENCY_ID_BYTES];
    struct statement statement = {.type = COMMON_ASK_TYPE,
                                  .text = bytes_of(partners_text, sizeof partners_text),
                                  .tlp = TLP_AMBER_STRICT,
                                  .carriage = CARRIAGE_RELAY,
                                  .agencies = partners[0]};
    uint64_t sums[SUMS] = {0};
    struct common_ask asked = {.fresh = answer_needed(engine)};
    SCOPED struct buf text = {0};
    common_records_each(engine, sum_visit, sums);
    for (size_t i = 0; i < SUMS; i++) put_be64(asked.sums + 8 * i, sums[i]);
    enum err err = common_ask_write(&text, &asked);
    if (err == OK) err = say(engine, NULL, COMMON_ASK_TYPE, &text);
    for (size_t i = 1; i < gossip_agency_count(engine->gossip) && statement.agency_count < STATEMENT_AGENCIES_MAX; i++)
        memcpy(partners[statement.agency_count++], gossip_agency(engine->gossip, i)->id, AGENCY_ID_BYTES);
    if (err == OK && agreements_of(engine)->awaited && statement.agency_count > 0) err = recipients_say(engine, NULL, &statement);
    if (err != OK) engine_notice(engine, "this agency's other nodes cannot be asked for its common records: %s", err_text(err));
}

/* Counts this agency's other nodes. *known: all their prekeys have arrived; a node cannot read data sealed before that. */
static size_t others(const struct engine *engine, bool *known) {
    const struct agency *own = gossip_agency(engine->gossip, 0);
    size_t count = 0;
    *known = true;
    for (size_t i = 0; i < own->node_count; i++) {
        if (own->nodes[i].revoked || memcmp(own->nodes[i].id, engine->node_id, NODE_ID_BYTES) == 0) continue;
        count++;
        *known = *known && gossip_prekey(engine->gossip, own->nodes[i].id);
    }
    return count;
}

/* Neither news nor requests reach a node without a current prekey. True if such a node has one now. */
static bool sibling_returned(const struct engine *engine, struct common_records *records) {
    const struct agency *own = gossip_agency(engine->gossip, 0);
    const uint64_t before = records->sealable;
    records->sealable = 0;
    for (size_t i = 0; i < own->node_count; i++) {
        const struct prekey *prekey = own->nodes[i].revoked ? NULL : gossip_prekey(engine->gossip, own->nodes[i].id);
        records->sealable |= (uint64_t)(prekey && prekey_sealable(prekey, engine_wall_ms(engine))) << i;
    }
    return (records->sealable & ~before) != 0;
}

void common_records_again(struct engine *engine) {
    if (agreements_of(engine)->records) agreements_of(engine)->records->again = true;
}

void common_records_ask(struct engine *engine) {
    agreements_of(engine)->records->ask_due_ms = 0;
    common_records_again(engine);
}

/* Has this node published a direct block since the last check? Its sibling nodes must then be told, so that they can deliver the
   block too. */
static bool direct_news(const struct engine *engine) {
    const struct common_records *records = agreements_of(engine)->records;
    struct gossip_direct_view newest;
    uint64_t forgotten;
    size_t count = records->alone ? 0 : gossip_direct_count(engine->gossip, &forgotten);
    if (count == 0) return false;
    gossip_direct_view(engine->gossip, count - 1, &newest);
    return newest.seq > records->direct_seen;
}

bool common_records_due(const struct engine *engine) {
    const struct common_records *records = agreements_of(engine)->records;
    if (records->again || records->facts_seen != engine->facts_changes || recalls_of(engine)->orders_told || access_due(engine))
        return true;
    return direct_news(engine) && engine_monotonic_ms(engine) >= records->looked_ms + LOOK_MS;
}

void common_records_begin(struct engine *engine) {
    const struct common_records *records = agreements_of(engine)->records;
    if (!records->begun) news_tell(engine, true);
}

bool common_records_tick(struct engine *engine, uint64_t monotonic_ms) {
    struct common_records *records = agreements_of(engine)->records;
    const char *why;
    bool known, alone = others(engine, &known) == 0;
    records->alone = alone;
    records->answered |= records->complete && !common_records_due(engine);
    if (common_records_due(engine)) {
        records->again = recalls_of(engine)->orders_told = false;
        records->facts_seen = engine->facts_changes;
        records->looked_ms = monotonic_ms;
        if (direct_news(engine)) records->direct_seen = publisher_of(engine)->durable;
        news_tell(engine, alone);
    }
    if (agreements_of(engine)->awaited && records->complete && store_pending(engine->store) == 0) joined_forget(engine);
    if (sibling_returned(engine, records)) records->ask_due_ms = 0;
    if (alone && !agreements_of(engine)->awaited) return true;
    if (records->ask_due_ms > monotonic_ms) return !agreements_of(engine)->awaited && !direct_news(engine);
    const bool open = records->needed ? publisher_signs(engine, &why) : publisher_open(engine, &why);
    if (!open || (!known && monotonic_ms - engine->started_monotonic_ms < ASK_WAIT_MS)) return false;
    records->asked_ms = monotonic_ms;
    records->ask_due_ms = monotonic_ms + (answer_needed(engine) ? ASK_NEW_MS : ASK_EVERY_MS);
    ask(engine);
    return !agreements_of(engine)->awaited;
}
