#include "node/engine/sharing/publish/items.h"
#include "node/engine/sharing/publish/addressing.h"
#include "node/engine/sharing/publish/keeping.h"
#include "node/engine/sharing/publish/rule_identity.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/publish/origin.h"
#include "node/engine/sharing/publish/outdated.h"
#include "node/engine/sharing/publish/stricter.h"
#include "node/engine/base/ownlog/exclusion.h"
#include "node/formats/affected/advice_objects.h"
#include "node/formats/affected/finding_part.h"
#include "node/formats/derived.h"
#include "node/formats/stix/about.h"
#include "node/formats/text/person.h"
#include "node/engine/sharing/publish/listing.h"
#include "node/access/guests.h"
#include "node/engine/holdings/objects/originals.h"

#include <stdio.h>
#include <string.h>

/* Checks of an item against stored objects, which can refuse an item that the policy alone allows. */

static void deny(struct item_verdict *verdict, const char *rule, const char *reason) {
    *verdict = (struct item_verdict){.err = ERR_DENIED, .rule = rule, .reason = reason};
}

/* A record with a name and a date of birth is personal data, whether or not its author has said so. So is a search for a person. */
static bool is_unmarked_person(const struct publication *publication, const struct item *item) {
    struct marks marks;
    if (publication->agencies.size <= AGENCY_ID_BYTES || !about_type_may_be_person(item->type)) return false;
    if (marks_decode(&marks, item->marks) == OK && (marks.personal || marks.police)) return false;
    return person_record_type(item->type) ? about_person(item->type, item->text) : about_alert_says_person(item);
}

static void kind_judge(const struct publication *publication, const struct item *item, struct item_verdict *verdict) {
    const bool shell = publication->user.exit == POLICY_LOCAL;
    if (is_unmarked_person(publication, item))
        deny(verdict, ITEMS_RULE_PERSON,
             shell ? "this is about a person, and is published only with --personal"
                   : "this is about a person, and is published only as personal data");
    /* Only there do the routing table and the right `findings` bind them. */
    if (finding_part_is(item) && !publication->user.notifies && !shell)
        deny(verdict, FINDING_RULE, "findings are sent as a notification, and not as objects");
    if (bulletin_is(item) && !publication->user.notifies)
        deny(verdict, FINDING_RULE,
             "an alert to constituents stays in the agency, and only `comity alert send` writes or corrects it");
    if (totals_are(item) && !publication->user.notifies)
        deny(verdict, FINDING_RULE, "the totals of a wave are counted by the node: see `comity notify wave --to`");
}

void items_look(struct engine *engine, struct publication *publication, const struct item *item, unsigned flags,
                struct item_verdict *verdict) {
    static char reason[ORIGIN_REASON_BYTES];
    static struct stricter_answer answer;
    const struct publisher *publisher = publisher_of(engine);
    if (!publication->user.set) return;
    const char *full = listing_over_quota(engine, publication);
    if (full) deny(verdict, GUEST_RULE_QUOTA, full);
    if (full) return;
    /* Only behind the quota does the answer not tell the guest that the id is here. */
    if (guest_list_is(publication->list) && originals_echo(engine, publication->list, item->id)) {
        *verdict = ITEMS_KNOWN;
        return;
    }
    if (!addressing_publishes(engine, publication, item, flags)) deny(verdict, ADDRESSING_RULE, ADDRESSING_REASON);
    if (verdict->err == OK) kind_judge(publication, item, verdict);
    if (verdict->err == OK) outdated_judge(engine, publication, item, flags, verdict);
    if (verdict->err == OK) rule_identity_judge(engine, publication, item, flags, verdict);
    if (verdict->err != OK) return;
    if (!list_kept(publication->list) &&
        origin_refuses(engine, publication, item, flags, publisher->hits, publisher->hit_count, reason)) {
        deny(verdict, ORIGIN_RULE, reason);
        return;
    }
    const bool named = publication->withheld.size > 0 && publication->withheld.data[0] == EXCLUSION_BUT_TO;
    /* The own MISP has decided on the agency's own values. */
    const bool own_free = (keeping_is(publication) && publication->user.exit == POLICY_LOCAL) || publication->user.fetches;
    const struct stricter_question question = {.user = &publication->user,
                                               .item = item,
                                               .readers = bytes_of_buf(&publication->agencies),
                                               .more_readers = publication->everybody || (publication->group_set && !named),
                                               .flags = flags,
                                               .words = bytes_of_buf(&publication->words),
                                               .affected = publication->user.notifies,
                                               .own_free = own_free,
                                               .references =
                                                   flags & CONTROL_ITEM_GENERATED ? bytes_of(NULL, 0) : publication->references};
    stricter_judge(engine, &question, &answer);
    if (answer.err == ERR_BUSY)
        *verdict = (struct item_verdict){.err = ERR_BUSY};
    else if (answer.err == ERR_DENIED)
        *verdict = (struct item_verdict){.err = ERR_DENIED, .rule = answer.rule, .reason = answer.reason, .needs = answer.needs};
    else if (answer.err != OK)
        *verdict = (struct item_verdict){.err = answer.err, .rule = "item.form", .reason = "what it names cannot be read"};
    if (answer.relies) verdict->rule = DERIVED_OWN_SOURCE;
    if (answer.relies) verdict->reason = answer.freed;
}

void items_answer(const struct publication *publication, const struct item_verdict *verdict, struct ledger_basis *cause) {
    char answer[SENDER_SOURCE_BYTES + 16];
    if (!verdict->rule || strcmp(verdict->rule, DERIVED_OWN_SOURCE) != 0 || !publication->user.relied) return;
    snprintf(answer, sizeof answer, "own source: %s", publication->user.relied);
    ledger_basis_answer(cause, bytes_of_text(answer));
}
