#include "node/apps/discussions/engine/comments/comment_news.h"

#include "node/apps/discussions/engine/comments/said.h"
#include "node/apps/discussions/engine/comments/threads.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/engine/base/runtime/commonplace.h"
#include "node/formats/stix/correction.h"

static void subject_name(const struct news_desk *desk, struct news *news) {
    const struct comment_subject *subject = &desk->said->subject;
    news->request = subject->request;
    if (!subject->request[0]) news->about = comment_subject_id(subject);
    if (!subject->request[0]) news->title = bytes_of_text(subject->title.text);
    secrecy_join(&news->secrecy, subject->secrecy);
}

bool news_subject_take(struct news_desk *desk, struct news *news, struct bytes id, const uint8_t author[static AGENCY_ID_BYTES]) {
    if (comment_subject_find(&desk->said->subject, desk->engine, id, author) != OK) return false;
    subject_name(desk, news);
    return true;
}

static void correction_tell(struct news_desk *desk, const struct news_lead *lead, struct news *news) {
    uint8_t room[CORRECTION_REASON_BYTES_MAX];
    struct remark row;
    if (!remarks_at(desk->engine, lead->index, &row) || !news_subject_take(desk, news, row.id, row.agency_id)) return;
    news->agency = AGENCY(desk->engine, row.agency_id);
    news->text = correction_reason(desk->said->subject.item.text, room);
    if (correction_made_ms(desk->said->subject.item.text) != 0) desk->show(desk, news);
}

static void comment_tell(struct news_desk *desk, const struct news_lead *lead, struct news *news) {
    struct engine *engine = desk->engine;
    struct said *said = desk->said;
    const bool accepted = strcmp(lead->kind, "accepted") == 0;
    struct remark row;
    if (!remarks_at(engine, lead->index, &row) || !said_shown(said, engine, desk->client, &row)) return;
    news->secrecy = said->secrecy;
    subject_name(desk, news);
    news->agency = AGENCY(engine, accepted ? row.about_author : row.agency_id);
    news->comment = row.id;
    news->value = bytes_of_buf(&said->value_text);
    if (!accepted) news->kind = said_kind(said);
    if (said->comment.declines.size > 0 && memcmp(row.agency_id, row.about_author, AGENCY_ID_BYTES) == 0) news->kind = "declined";
    if (!accepted) news->text = said->comment.text;
    desk->show(desk, news);
}

static void remark_offer(struct news_desk *desk, const struct remark *row, size_t index, const char *kind, uint64_t at_ms) {
    struct news_lead lead = news_lead_of(kind, row->agency_id, row->id, row->version_ms);
    lead.least = row->least;
    news_offer(desk, lead, row->kind == REMARK_CORRECTION ? correction_tell : comment_tell, index, at_ms);
}

void remarks_news(struct news_desk *desk) {
    const struct engine *engine = desk->engine;
    struct remark row;
    for (size_t i = 0; i < remarks_of(engine)->rows.count; i++) {
        if (!remarks_at(engine, i, &row)) continue;
        if ((row.inside || !agency_is_own(engine, row.agency_id)) && !threads_have(engine, &row))
            remark_offer(desk, &row, i, row.kind == REMARK_CORRECTION ? "corrected" : "comment", row.at_ms);
        if (row.accepted_ms != 0 && !row.inside) remark_offer(desk, &row, i, "accepted", row.accepted_ms);
    }
    threads_news(desk);
}
