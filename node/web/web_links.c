/* web_links: the web process's requests to the engine: pages of objects for TAXII, lists and feeds, and related data. */
#include "node/control/fetch_wire.h"
#include "node/web/web_state.h"
#include "node/control/requests_objects.h"

#include <stdlib.h>
#include <string.h>

static thread_local const char *refused; /* why the engine has refused this thread's last request, if the node is the cause */

const char *web_refused(const char *otherwise) { return refused ? refused : otherwise; }

enum err web_ask(struct web *web, const struct web_proof *proof, const struct link_question *question, struct link_end *end,
                 struct buf *done) {
    struct bytes as = proof ? bytes_of(proof->bytes, sizeof proof->bytes) : bytes_of(NULL, 0);
    struct link_end own;
    if (!end) end = &own;
    const enum err err = link_pool_ask(&web->links, as, question, end, done);
    const char *id = err == ERR_BUSY ? refusal_id(&end->refusal, err) : "";
    refused = strcmp(id, "node.incomplete") == 0 ? "This node lacks objects that its agency has: ask another of its nodes"
              : strcmp(id, "node.restoring") == 0
                  ? "This node is new or restored, and has not caught up: ask again, or another node"
                  : NULL;
    return err;
}

/* --- pages --- */

/* A page that is being read. */
struct reading {
    struct web *web;
    const struct taxii_filter *filter; /* null: of a feed */
    web_visit *visit;
    void *context;
    struct web_facts_reader *facts;
    struct item *item;
    bool full;      /* the visitor takes no more */
    uint64_t taken; /* the last object that it took */
};

static bool version_wanted(const struct taxii_filter *filter, unsigned versions, const struct web_facts *facts) {
    uint64_t version_us = filter->moment_count > 0 ? web_facts_version_us(facts) : 0;
    return taxii_filter_version(filter, versions, version_us) &&
           taxii_filter_spec(filter, web_facts_stix_20(facts) ? TAXII_SPEC_20 : TAXII_SPEC_21);
}

static enum err record_take(void *context, const struct page_record *told) {
    struct reading *reading = context;
    struct web *web = reading->web;
    bool feed = !reading->filter, gone = page_record_gone(told);
    struct web_record record = {.cursor = told->cursor,
                                .added_us = told->added_us,
                                .tlp = told->tlp,
                                .versions = told->versions,
                                .author = told->author,
                                .item = reading->item,
                                .verdict = told->verdict};
    if (item_decode(reading->item, told->encoded) != OK) return ERR_FORMAT;
    /* A feed's withdrawals have no text but the cause. */
    if (!(feed && gone) && web_facts_read(reading->facts, reading->item, &record.facts) != OK) {
        atomic_fetch_add(&web->objects_unsound, 1);
        return OK;
    }
    if (feed) atomic_fetch_add(gone ? &web->feed_withdrawals : &web->feed_objects, 1);
    if (!feed && !version_wanted(reading->filter, told->versions, &record.facts)) return OK;
    reading->full = !reading->visit(reading->context, &record);
    if (!reading->full) reading->taken = told->cursor;
    return reading->full ? ERR_FULL : OK;
}

static enum err page_ask(struct reading *reading, const struct web_proof *proof, struct link_question question) {
    question.part = link_page, question.context = &(struct link_records){record_take, reading};
    reading->facts = web_facts_new();
    reading->item = calloc(1, sizeof *reading->item);
    enum err err = reading->facts && reading->item ? web_ask(reading->web, proof, &question, NULL, NULL) : ERR_MEMORY;
    web_facts_free(reading->facts);
    free(reading->item);
    if (err == OK || reading->full) return OK;
    return err == ERR_CLOSED || err == ERR_MEMORY || err == ERR_BUSY ? err : ERR_CORRUPT;
}

static struct schema_list texts_pack(struct buf *out, const char *texts, size_t stride, size_t count) {
    for (size_t i = 0; i < count; i++) pack_write_str(out, asked_text(texts + i * stride));
    return (struct schema_list){(uint32_t)count, bytes_of_buf(out)};
}

enum err web_page(struct web *web, const struct taxii_filter *filter, unsigned labels, web_visit *visit, void *context,
                  struct told_page_end *end) {
    struct buf types = {0}, ids = {0};
    struct reading reading = {.web = web, .filter = filter, .visit = visit, .context = context, .taken = filter->position};
    const struct ask_page ask = {.after = filter->position,
                                 .after_us = filter->after_us,
                                 .labels = labels,
                                 .versions = taxii_filter_ask(filter),
                                 .limit = filter->limit,
                                 .exit = filter->exit,
                                 .who = bytes_of_text(filter->user->name),
                                 .types = texts_pack(&types, filter->types[0], sizeof filter->types[0], filter->type_count),
                                 .ids = texts_pack(&ids, filter->ids[0], sizeof filter->ids[0], filter->id_count),
                                 .scope = filter->scope};
    enum err err = types.failed || ids.failed
                       ? ERR_MEMORY
                       : page_ask(&reading, &filter->user->proof, *QUESTION_OF(PAGE, ask_page, &ask, TOLD(told_page_end, end)));
    buf_free(&types), buf_free(&ids);
    if (reading.full) *end = (struct told_page_end){.after = reading.taken, .more = true};
    return err;
}

/* --- feeds --- */

/* That the subscription was removed meanwhile is told by the next question. */
static enum err acknowledge(struct web *web, const struct web_taking *taking, struct fetch_position at, uint64_t delivered) {
    enum err err = web_ask(web, &taking->proof,
                           QUESTION(TAKEN, acknowledge_question, bytes_of_text(taking->subscription), at, delivered), NULL, NULL);
    return err == ERR_CLOSED ? err : OK;
}

enum err web_take(struct web *web, struct web_taking *taking, unsigned labels, web_visit *visit, void *context) {
    struct reading reading = {.web = web, .visit = visit, .context = context};
    const struct fetch_question ask = {.subscription = bytes_of_text(taking->subscription),
                                       .exit = POLICY_LIVE,
                                       .labels = labels,
                                       .limit = taking->limit,
                                       .stored = taking->stored,
                                       .at = taking->end.at,
                                       .filter = bytes_of_text(taking->filter),
                                       .scope.any = true,
                                       .fresh = taking->fresh};
    enum err err = page_ask(&reading, &taking->proof, *QUESTION_OF(TAKE, fetch_question, &ask, TOLD(fetch_end, &taking->end)));
    if (err != OK) return err;
    taking->stored = taking->fresh = false;
    if (taking->end.reset) atomic_fetch_add(&web->feed_resets, 1);
    /* Counted when it is sent; the place moves when the client asks behind it. */
    bool counts = taking->subscription[0] && taking->end.count > 0;
    return counts ? acknowledge(web, taking, (struct fetch_position){0}, taking->end.count) : OK;
}

enum err web_taken(struct web *web, const struct web_taking *taking) { return acknowledge(web, taking, taking->end.at, 0); }
