/* The matters about findings. A recipient has one for each day, group and label, which counts the hosts that are new or have
   returned. A sender has one for each member that has answered "not ours". */
#include "node/control/matter.h"
#include "node/apps/victims/engine/notify/finding_sight.h"
#include "node/engine/holdings/objects/register.h"
#include "node/engine/base/policy/group_word.h"
#include "node/engine/base/policy/principals.h"
#include "node/engine/base/policy/secrecy_of.h"
#include "node/engine/base/policy/suspended.h"
#include "node/engine/base/policy/constituents.h"
#include "node/engine/base/runtime/commonplace.h"

#include <sys/param.h>

/* The notifications of one matter. */
struct gathered {
    uint64_t key;
    const struct notification *first, *last;
    const uint8_t *agency_id; /* the sender of the first, or the member */
    bool one_agency;
    enum finding_doubt doubt;
    struct secrecy source;
    struct finding_news news;
};

static struct gathered *gather(struct engine *engine, struct hashtable *table, const struct notification *notification,
                               struct secrecy source, uint64_t day, const uint8_t *apart) {
    uint8_t facts[HASH_BYTES + AGENCY_ID_BYTES + 14] = {(uint8_t)source.tlp, source.any_group};
    put_be32(facts + 2, source.closed);
    put_be64(facts + 6, day);
    memcpy(facts + 14, source.group_id, HASH_BYTES);
    if (apart) memcpy(facts + 14 + HASH_BYTES, apart, AGENCY_ID_BYTES);
    struct gathered *all = hashtable_put(table, sizeof *all, store_id_mark(engine->store, bytes_of(facts, sizeof facts)));
    if (!all) return NULL;
    if (!all->first || notification->first < all->first->first) all->first = notification;
    if (!all->last || notification->first > all->last->first) all->last = notification;
    all->source = source;
    return all;
}

/* --- at the recipient --- */

static bool has_constituents(const struct engine *engine) {
    const struct tokens *tokens = principals_token_list(engine);
    for (size_t i = 0; tokens && i < tokens->count; i++)
        if (tokens->items[i].about.size > 0) return true;
    return constituents_of(engine)->count > 0;
}

static void doubt_tell(struct engine *engine, struct matter *matter, const struct gathered *all) {
    const struct group_known *group = groups_find(engine, all->source.group_id);
    const char *name = engine_agency_name(engine, all->agency_id);
    if (all->doubt == FINDINGS_SHUNNED)
        matter_cause(
            matter, "findings.shunned",
            "%s, which is %s, has reported affected hosts or accounts: no constituent gets them. Do not act on them unchecked",
            name, partner_shunned(engine, all->agency_id));
    if (all->doubt == FINDINGS_UNJOINED && group && has_constituents(engine))
        matter_cause(matter, "findings.unjoined",
                     "%s has reported affected hosts or accounts in the group %s: no constituent gets them until this agency joins "
                     "it (`comity group join`)",
                     name, group_name(group));
}

/* It has only counts, so a hook may tell of it although it gets no findings. */
static void news_tell(struct engine *engine, const struct matter_visitor *visitor, const struct gathered *all) {
    const struct finding_news *news = &all->news;
    const unsigned long long open = news->open, count = news->count, returned = news->returned;
    const char *name = engine_agency_name(engine, all->first->author);
    struct matter matter = {.source = all->source, .once = true, .since_ms = all->first->arrived_ms, .renewed_ms = news->last_ms};
    char id[REGISTER_ID_CHARS + 1] = "";
    if (all->first == all->last) register_id_text(id, all->first->number);
    memcpy(matter.agency_id, all->first->author, AGENCY_ID_BYTES);
    matter_id(&matter, MATTER_FINDINGS, "%016llx", (unsigned long long)all->key);
    if (all->one_agency)
        matter_cause(&matter, "findings.open",
                     "%s has reported affected hosts or accounts: %llu of %llu are open (%llu new, %llu returned)", name, open,
                     count, count - returned, returned);
    else
        matter_cause(&matter, "findings.several",
                     "%s and others have reported affected hosts or accounts: %llu of %llu are open (%llu new, %llu returned)",
                     name, open, count, count - returned, returned);
    matter_command(&matter, "comity notify rows %s", id[0] ? id : "--state open");
    doubt_tell(engine, &matter, all);
    matter_subject(&matter, ABOUT_NOTIFICATION, bytes_of_text(id), 0);
    visitor->visit(visitor->context, &matter);
}

/* A sender in doubt has a matter of its own. One whose hosts are all marked still counts for its day. */
static void news_gather(struct engine *engine, struct hashtable *table, const struct notification *notification,
                        const struct object_view *first) {
    const enum finding_doubt doubt = finding_doubt_of(engine, notification->author, secrecy_group(&notification->least));
    struct secrecy source = secrecy_of_marks(engine, &first->item, first->author);
    secrecy_join(&source, notification->least);
    struct gathered *all = gather(engine, table, notification, source, notification->arrived_ms / DAY_MS,
                                  doubt != FINDINGS_VOUCHED ? notification->author : NULL);
    if (!all) return;
    all->one_agency = !all->agency_id || (all->one_agency && memcmp(all->agency_id, notification->author, AGENCY_ID_BYTES) == 0);
    all->agency_id = notification->author;
    all->doubt = doubt;
    all->news.count += notification->news.count;
    all->news.returned += notification->news.returned;
    all->news.open += notification->news.open;
    all->news.last_ms = MAX(all->news.last_ms, notification->news.last_ms);
}

/* --- at the sender --- */

static void disowned_gather(struct engine *engine, struct hashtable *table, const struct notification *notification) {
    for (size_t at = 0; at < notification->disowned.size; at += sizeof(struct member_counts)) {
        const struct member_counts *member = (const struct member_counts *)(void *)(notification->disowned.data + at);
        struct gathered *all = gather(engine, table, notification, notification->least, 0, member->agency_id);
        if (!all) return;
        all->agency_id = member->agency_id;
        all->news.count += member->counts.not_ours;
        all->news.last_ms = MAX(all->news.last_ms, member->disowned_ms);
    }
}

static void disowned_tell(struct engine *engine, const struct matter_visitor *visitor, const struct gathered *all) {
    const struct group_known *group = groups_find(engine, all->source.group_id);
    struct matter matter = {.source = all->source, .once = true, .since_ms = all->news.last_ms, .renewed_ms = all->news.last_ms};
    char id[REGISTER_ID_CHARS + 1];
    if (!group || agency_is_own(engine, all->agency_id)) return;
    register_id_text(id, all->last->number);
    memcpy(matter.agency_id, all->agency_id, AGENCY_ID_BYTES);
    matter_id(&matter, MATTER_FINDINGS, "not-ours-%016llx", (unsigned long long)all->key);
    matter_cause(
        &matter, "findings.disowned",
        "%s has answered \"not ours\", and gets no more rows about those hosts (rows so marked: %llu). Mend the routing table "
        "of the group %s",
        engine_agency_name(engine, all->agency_id), (unsigned long long)all->news.count, group_name(group));
    matter_command(&matter, "comity notify rows %s --state not-ours", id);
    matter_subject(&matter, ABOUT_NOTIFICATION, bytes_of_text(id), 0);
    visitor->visit(visitor->context, &matter);
}

void notifications_matters(struct engine *engine, const struct matter_visitor *visitor) {
    const struct hashtable *table = &notifications_of(engine)->table;
    struct hashtable days = {0}, members = {0};
    struct object_view view;
    struct sight sight;
    if (table->count == 0) return;
    sight_open(&sight, engine, POLICY_LOCAL, SIGHT_ALL_LABELS, NULL);
    for (const struct notification *each = NULL; (each = hashtable_each(table, each));) {
        disowned_gather(engine, &members, each);
        if (each->news.count > 0 && !agency_is_own(engine, each->author) && object_view_at(engine, &view, each->first) == OK &&
            sight_allows(&sight, &view))
            news_gather(engine, &days, each, &view);
    }
    for (const struct gathered *all = NULL; (all = hashtable_each(&days, all));)
        if (all->news.open > 0) news_tell(engine, visitor, all);
    for (const struct gathered *all = NULL; (all = hashtable_each(&members, all));) disowned_tell(engine, visitor, all);
    hashtable_free(&days);
    hashtable_free(&members);
}
