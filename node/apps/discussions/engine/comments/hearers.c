#include "node/apps/discussions/engine/comments/hearers.h"

#include "node/base/ids.h"
#include "node/engine/sharing/exchange/exchange.h"
#include "node/engine/sharing/exchange/leaving.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/engine/holdings/objects/holders.h"
#include "node/engine/base/policy/groups.h"
#include "node/engine/base/policy/sealing.h"
#include "node/engine/base/policy/suspended.h"
#include "node/engine/base/runtime/acting.h"
#include "node/engine/base/runtime/commonplace.h"

#include <stdio.h>

void hearers_free(struct hearers *hearers) {
    buf_free(&hearers->digits);
    buf_free(&hearers->agencies);
}

const struct group_known *hearers_group(const struct engine *engine, const struct item *item) {
    const struct group_known *known = said_group(engine, item);
    return known && group_standing(engine, known, engine->agency_id) == ROSTER_MEMBER ? known : NULL;
}

enum err hearers_of_own(struct engine *engine, const struct comment_subject *subject, struct buf *out) {
    const struct leaving_question question = {.item = &subject->item};
    struct holders holders = {0};
    struct ledger_basis unused = {0};
    struct verdict verdict;
    const struct stored_versions stored = stored_versions(engine, subject->item.id);
    holders_of(engine, stored, subject->item.modified_ms, &subject->item, &holders);
    for (size_t i = 1; i < gossip_agency_count(engine->gossip); i++) {
        const struct agency *agency = gossip_agency(engine->gossip, i);
        if (exchange_is_reader(agency, bytes_of_buf(&holders.nodes)) && !partner_suspended(engine, agency->id) &&
            leaving_allowed(engine, &question, agency->id, &verdict, &unused))
            buf_put_raw(out, agency->id, AGENCY_ID_BYTES);
    }
    const enum err err = stored.err != OK ? stored.err : holders.awaited ? ERR_BUSY : buf_result(out);
    holders_free(&holders);
    return err;
}

enum err hearers_find(struct hearers *hearers, struct engine *engine, const struct group_known *known,
                      const struct comment_subject *subject) {
    const bool own = agency_is_own(engine, subject->author);
    const struct roster *roster = &known->group->roster;
    SCOPED struct buf readers = {0};
    const enum err err = own ? hearers_of_own(engine, subject, &readers) : OK;
    for (const struct roster_member *member = roster->members; member < roster->members + roster->member_count; member++) {
        const uint8_t *id = member->agency_id;
        if (group_place(known->group, id) != ROSTER_MEMBER) continue;
        const bool pinned = engine_agency(engine, id) != NULL;
        hearers->unpinned += !pinned;
        if (pinned) comment_reader_add(&hearers->digits, id);
        if (pinned && !agency_is_own(engine, id) && (!own || ids_have_agency(bytes_of_buf(&readers), id)))
            buf_put_raw(&hearers->agencies, id, AGENCY_ID_BYTES);
    }
    return err != OK ? err : hearers->digits.failed ? ERR_MEMORY : buf_result(&hearers->agencies);
}

static enum err alone(struct hearers *hearers, const char *agency, const char *rule, const char *reason) {
    hearers->alone.rule = rule;
    snprintf(hearers->alone.agency, sizeof hearers->alone.agency, "%s", agency);
    snprintf(hearers->alone.reason, sizeof hearers->alone.reason, "%s", reason);
    return OK;
}

enum err hearers_judge(struct hearers *hearers, struct engine *engine, struct sender *user, const struct item *comment) {
    const struct leaving_question question = {.item = comment, .exception = acting_of(engine)->exception};
    const struct bytes agencies = bytes_of_buf(&hearers->agencies);
    struct ledger_basis unused = {0};
    struct verdict verdict;
    struct stricter_answer answer;
    struct marks marks;
    if (marks_decode(&marks, comment->marks) != OK) return ERR_FORMAT;
    if (agencies.size == 0) return alone(hearers, "", "recipients.none", "the object has no other reader");
    if (marks.handling & MARKS_H2) return alone(hearers, "", "handling.h2", "under H2 nothing is passed on without a permission");
    for (const uint8_t *id = agencies.data; id < agencies.data + agencies.size; id += AGENCY_ID_BYTES) {
        const char *name = AGENCY(engine, id);
        if (partner_suspended(engine, id)) return alone(hearers, name, "reader.suspended", "it is suspended here");
        if (sealing_needs_key(engine, id))
            return alone(hearers, name, "keys.pre-shared", "what it gets needs a pre-shared key, which no other node has");
        if (!leaving_allowed(engine, &question, id, &verdict, &unused)) return alone(hearers, name, verdict.rule, verdict.reason);
    }
    stricter_judge(engine, &(struct stricter_question){.user = user, .item = comment, .readers = agencies}, &answer);
    if (answer.err == ERR_DENIED) return alone(hearers, "", answer.rule, answer.reason);
    return answer.err;
}

uint32_t hearers_names(const struct hearers *hearers, const struct engine *engine, struct buf *out) {
    const size_t count = hearers->alone.rule ? 0 : hearers->agencies.size / AGENCY_ID_BYTES;
    for (size_t i = 0; i < count; i++)
        pack_write_str(out, bytes_of_text(AGENCY(engine, hearers->agencies.data + i * AGENCY_ID_BYTES)));
    return (uint32_t)count;
}

void hearers_record(const struct hearers *hearers, struct engine *engine, const struct client *client, struct bytes comment_id) {
    SCOPED struct buf about = {0};
    buf_put(&about, comment_id);
    for (size_t at = 0; at < hearers->agencies.size; at += AGENCY_ID_BYTES)
        buf_put_format(&about, "%s %s", at == 0 ? " for" : ",", AGENCY(engine, hearers->agencies.data + at));
    buf_put_u8(&about, 0);
    if (about.failed)
        engine_fail(engine, "out of memory for the ledger");
    else
        ledger_act(engine, NULL, client, "comment readers", (const char *)about.data);
}
