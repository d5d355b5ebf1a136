/* The summary of new objects, from the tallies: sums over the objects that the client may read. */
#include "crypto/units.h"
#include "node/control/bodies.h"
#include "node/engine/sharing/ingest/concerns.h"
#include "node/engine/base/policy/accounts.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/json/document_map.h"
#include "node/formats/json/document_open.h"
#include "node/formats/json/document_put.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/engine/base/policy/secrecy_of.h"

#include <stdlib.h>

#define BARS      48 /* number of bars in the chart of new objects, for the current period and the previous one together */
#define LINES_MAX 1024
#define SHOWN_MAX 200

/* One line of the summary of new objects: the counts for one kind of object from one author. */
struct line {
    uint16_t author;
    uint8_t kind;
    uint64_t now, before; /* numbers of objects in the current period, and in the one before it */
};

struct summing {
    struct engine *engine;
    const struct principal *principal;
    uint32_t first, middle, hours; /* first hour of the previous period and of the current one; the length of a period */
    uint64_t bars[BARS], own[BARS], labels[TLP_RED + 1];
    uint64_t now, before, own_now, own_before;
    struct line lines[LINES_MAX];
    size_t count;
    uint64_t left_out; /* number of new objects of the current period that are in no line of the summary, because `lines` is full */
};

static bool visible(const struct summing *summing, const struct tally *tally) {
    const struct secrecy source = tallies_secrecy(summing->engine, tally);
    return secrecy_shown(summing->engine, summing->principal, &source);
}

static struct line *line_of(struct summing *summing, const struct tally *tally) {
    for (size_t i = 0; i < summing->count; i++)
        if (summing->lines[i].author == tally->author && summing->lines[i].kind == tally->kind) return &summing->lines[i];
    if (summing->count == LINES_MAX) return NULL;
    summing->lines[summing->count] = (struct line){.author = tally->author, .kind = tally->kind};
    return &summing->lines[summing->count++];
}

static void add(void *context, const struct tally *tally) {
    struct summing *summing = context;
    if (tally->hour < summing->first || tally->hour >= summing->middle + summing->hours || !visible(summing, tally)) return;
    const uint8_t *author = tallies_author(summing->engine, tally->author);
    bool now = tally->hour >= summing->middle, own = author && memcmp(author, summing->engine->agency_id, AGENCY_ID_BYTES) == 0;
    size_t bar = (size_t)(tally->hour - summing->first) * BARS / (2 * summing->hours);
    (own ? summing->own : summing->bars)[bar] += tally->count;
    *(own ? now ? &summing->own_now : &summing->own_before : now ? &summing->now : &summing->before) += tally->count;
    if (now) summing->labels[tally->tlp] += tally->count;
    struct line *line = line_of(summing, tally);
    if (line) *(now ? &line->now : &line->before) += tally->count;
    if (!line && now) summing->left_out += tally->count;
}

static int line_compare(const void *a, const void *b) {
    const struct line *x = a, *y = b;
    if (x->now != y->now) return x->now < y->now ? 1 : -1;
    if (x->before != y->before) return x->before < y->before ? 1 : -1;
    return x->author != y->author ? (x->author < y->author ? -1 : 1) : x->kind - y->kind;
}

static void bars_put(struct buf *out, const char *key, const uint64_t *bars) {
    pack_write_str(out, bytes_of_text(key));
    pack_write_array(out, BARS);
    for (size_t i = 0; i < BARS; i++) pack_write_uint(out, bars[i]);
}

static void lines_put(const struct summing *summing, struct buf *out) {
    size_t count = summing->count < SHOWN_MAX ? summing->count : SHOWN_MAX;
    document_put_array(out, "sources", count);
    for (size_t i = 0; i < count; i++) {
        const struct line *line = &summing->lines[i];
        const uint8_t *author = tallies_author(summing->engine, line->author);
        document_map(out, KEY("agency", author ? engine_agency_name(summing->engine, author) : ""), KEY("before", line->before),
                     KEY("kind", tallies_kind(summing->engine, line->kind)), KEY("now", line->now));
    }
}

static void document_put(const struct summing *summing, struct buf *out) {
    const size_t map = document_open(out);
    document_put_uint(out, "before", summing->before);
    concerns_put(summing->engine, out, summing->middle * (uint64_t)HOUR_MS, summing->principal);
    document_keys(out, KEY("counting", tallies_busy(summing->engine)), KEY("hours", summing->hours));
    pack_write_str(out, bytes_of_text("labels"));
    const size_t labels = document_open(out);
    for (int tlp = TLP_CLEAR; tlp <= TLP_RED; tlp++) document_put_uint(out, tlp_name((enum tlp)tlp), summing->labels[tlp]);
    document_close(out, labels);
    document_keys(out, KEY("left_out", summing->left_out), KEY("now", summing->now));
    bars_put(out, "own", summing->own);
    document_keys(out, KEY("own_before", summing->own_before), KEY("own_now", summing->own_now));
    bars_put(out, "received", summing->bars);
    lines_put(summing, out);
    document_put_uint(out, "until_ms", (uint64_t)(summing->middle + summing->hours) * HOUR_MS);
    document_close(out, map);
}

enum err tallies_ask(struct engine *engine, struct client *client, const struct frame *frame) {
    uint64_t hours = ((const struct ask_number *)frame->record)->number;
    struct summing *summing = calloc(1, sizeof *summing);
    struct buf body = {0};
    if (!summing || !tallies_begin(engine)) {
        free(summing);
        return server_refuse_as(client, ERR_MEMORY, "tallies.memory");
    }
    if (hours < BARS / 2) hours = BARS / 2;
    if (hours > TALLIES_HOURS / 2) hours = TALLIES_HOURS / 2;
    /* run one step of the background scan that counts the stored objects before answering: for a small store, that completes the
       statistics */
    tallies_work(engine);
    *summing = (struct summing){.engine = engine, .principal = &client->principal, .hours = (uint32_t)hours};
    summing->middle = (uint32_t)(engine_wall_ms(engine) / HOUR_MS) + 1 - summing->hours;
    summing->first = summing->middle - summing->hours;
    tallies_each(engine, add, summing);
    if (summing->count > 1) qsort(summing->lines, summing->count, sizeof *summing->lines, line_compare);
    document_put(summing, &body);
    free(summing);
    if (client->principal.session == 0) ledger_access(engine, client, "today");
    accounts_look(engine, client, "today");
    return server_document(client, frame->tag, &body);
}
