#include "node/apps/discussions/engine/news/news.h"

#include "node/apps/discussions/engine/comments/news_read.h"
#include "node/apps/discussions/engine/comments/said.h"
#include "node/engine/base/policy/secrecy_of.h"
#include "node/engine/base/runtime/runtime.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

struct queued_lead {
    struct news_lead lead;
    size_t turn; /* how many newer leads its agency has */
};

/* News that outlives the pages from which it was read. */
struct kept_news {
    struct news news;
    struct buf words; /* all views point into it */
    bool cut;
    size_t order;
};

struct gathering {
    struct news_desk desk; /* first, so that the desk leads back to the gathering */
    struct inflight done;  /* the keys of what was read or has been kept */
    struct buf leads;
    struct kept_news kept[NEWS_SHOWN_MAX];
    size_t count; /* may be one above NEWS_SHOWN_MAX */
};

static bool desk_shows(const struct news_desk *desk, const struct secrecy *secrecy) {
    return secrecy_shown(desk->engine, &desk->client->principal, secrecy);
}

static void lead_offer(struct news_desk *desk, const struct news_lead *lead) {
    struct gathering *gathering = (struct gathering *)desk;
    const uint64_t now_ms = engine_wall_ms(desk->engine);
    struct queued_lead queued = {*lead, 0};
    if (lead->at_ms < now_ms - NEWS_KEPT_MS || inflight_has(&gathering->done, lead->key)) return;
    /* What a user may not see stays unread, and must not use up NEWS_LOOKED_MAX. */
    if (lead->least.tlp != TLP_NONE && !desk_shows(desk, &lead->least)) return;
    queued.lead.at_ms = MIN(lead->at_ms, now_ms);
    buf_put_raw(&gathering->leads, &queued, sizeof queued);
}

static enum err news_keep(struct kept_news *kept, const struct news *news) {
    struct news *copy = &kept->news;
    struct bytes agency = bytes_of_text(news->agency), request = bytes_of_text(news->request), kind = bytes_of_text(news->kind);
    struct bytes *const views[] = {&agency,     &request,     &kind,        &copy->about,     &copy->comment, &copy->title,
                                   &copy->text, &copy->value, &copy->group, &copy->case_name, &copy->type};
    const size_t count = sizeof views / sizeof(struct bytes *);
    *copy = *news;
    copy->title = said_cut(news->title, NEWS_TITLE_BYTES);
    copy->text = said_cut(news->text, NEWS_TEXT_BYTES);
    kept->cut = news->text.size > NEWS_TEXT_BYTES;
    for (size_t i = 0; i < count; i++) {
        buf_put(&kept->words, *views[i]);
        buf_put_u8(&kept->words, 0);
    }
    if (kept->words.failed) return ERR_MEMORY;
    for (size_t i = 0, at = 0; i < count; at += views[i++]->size + 1) views[i]->data = kept->words.data + at;
    copy->agency = (const char *)agency.data;
    copy->request = (const char *)request.data;
    copy->kind = (const char *)kind.data;
    return OK;
}

static void news_show(struct news_desk *desk, const struct news *news) {
    struct gathering *gathering = (struct gathering *)desk;
    if (!desk_shows(desk, &news->secrecy) || !inflight_add(&gathering->done, news->key)) return;
    const size_t at = gathering->count++;
    if (at >= NEWS_SHOWN_MAX) return;
    gathering->kept[at].order = at;
    if (news_keep(&gathering->kept[at], news) != OK) desk->err = ERR_MEMORY;
}

/* --- taking turns --- */

static int newest_first(const struct news_lead *a, const struct news_lead *b) {
    if (a->at_ms != b->at_ms) return a->at_ms > b->at_ms ? -1 : 1;
    return a->index > b->index ? -1 : a->index < b->index;
}

static int by_agency(const void *one, const void *other) {
    const struct queued_lead *a = one, *b = other;
    const int order = memcmp(a->lead.agency_id, b->lead.agency_id, AGENCY_ID_BYTES);
    return order != 0 ? order : newest_first(&a->lead, &b->lead);
}

static int by_turn(const void *one, const void *other) {
    const struct queued_lead *a = one, *b = other;
    return a->turn != b->turn ? (a->turn < b->turn ? -1 : 1) : newest_first(&a->lead, &b->lead);
}

static int by_time(const void *one, const void *other) {
    const struct kept_news *a = one, *b = other;
    if (a->news.at_ms != b->news.at_ms) return a->news.at_ms > b->news.at_ms ? -1 : 1;
    return a->order < b->order ? -1 : a->order > b->order;
}

static void leads_follow(struct gathering *gathering) {
    struct queued_lead *leads = (void *)gathering->leads.data;
    const size_t count = gathering->leads.size / sizeof *leads;
    if (count == 0) return;
    qsort(leads, count, sizeof *leads, by_agency);
    for (size_t i = 1; i < count; i++)
        if (memcmp(leads[i].lead.agency_id, leads[i - 1].lead.agency_id, AGENCY_ID_BYTES) == 0)
            leads[i].turn = leads[i - 1].turn + 1;
    qsort(leads, count, sizeof *leads, by_turn);
    for (size_t i = 0, looked = 0; i < count && looked < NEWS_LOOKED_MAX && gathering->count <= NEWS_SHOWN_MAX; i++) {
        const struct news_lead *lead = &leads[i].lead;
        struct news news = {.key = lead->key, .kind = lead->kind, .at_ms = lead->at_ms, .agency = "", .request = ""};
        if (inflight_has(&gathering->done, lead->key)) continue;
        lead->tell(&gathering->desk, lead, &news);
        looked++;
    }
}

enum err news_each(struct engine *engine, struct client *client, news_visit *visit, void *context, bool *more) {
    struct gathering *gathering = calloc(1, sizeof *gathering);
    *more = false;
    if (!gathering) return ERR_MEMORY;
    struct news_desk *desk = &gathering->desk;
    *desk = (struct news_desk){engine, client, said_new(), lead_offer, news_show, OK};
    desk->err = desk->said ? news_read_get(engine, &client->principal, &gathering->done) : ERR_MEMORY;
    if (desk->err == OK) modules_news(desk);
    if (desk->err == OK) desk->err = buf_result(&gathering->leads);
    if (desk->err == OK) leads_follow(gathering);
    const enum err err = desk->err;
    const size_t count = MIN(gathering->count, NEWS_SHOWN_MAX);
    qsort(gathering->kept, count, sizeof *gathering->kept, by_time);
    for (size_t i = 0; i < count; i++) {
        if (err == OK) visit(context, &gathering->kept[i].news, gathering->kept[i].cut);
        buf_free(&gathering->kept[i].words);
    }
    *more = gathering->count > NEWS_SHOWN_MAX;
    inflight_free(&gathering->done);
    buf_free(&gathering->leads);
    said_free(desk->said);
    free(gathering);
    return err;
}
