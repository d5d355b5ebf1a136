#include "node/apps/victims/engine/notify/notifications.h"
#include "node/formats/derived.h"
#include "node/apps/victims/engine/notify/notify_run.h"
#include "node/engine/serving/publications/parts.h"
#include "node/engine/sharing/publish/outbox.h"
#include "node/apps/victims/engine/routing/routing.h"
#include "node/engine/base/runtime/commonplace.h"
#include "node/formats/stix/request_object.h"

#include <stdio.h>
#include <stdlib.h>

struct making {
    struct publication publication;
    struct buf head, text, encoded;
    struct item item;
};

static void making_free(struct engine *engine, struct making *making) {
    if (!making) return;
    publisher_drop(engine, &making->publication);
    buf_free(&making->head);
    buf_free(&making->text);
    buf_free(&making->encoded);
    free(making);
}

/* Only the head passes the intake, which gives it its label. So no value of a row can become an observable. */
static enum err part_make(struct making **out, struct engine *engine, struct client *client, const struct notify_run *run,
                          struct notify_member *member) {
    struct making *making = *out = calloc(1, sizeof *making);
    struct finding_head head = {.notification = run->number, .text = run->ask.text};
    char id[sizeof FINDING_PART_TYPE "--" + UUID_CHARS] = FINDING_PART_TYPE "--", refusal[INTAKE_REASON_BYTES];
    uint8_t random[UUID_BYTES];
    if (!making) return ERR_MEMORY;
    memcpy(head.to, member->id, AGENCY_ID_BYTES);
    random_bytes(&engine->random, random, sizeof random);
    request_object_uuid(id + strlen(id), random);
    finding_head_write(&making->text, &head, id, engine_wall_ms(engine), run->until_ms);
    enum err err = buf_result(&making->text);
    if (err == OK) err = draft_encode(engine, INTAKE_STIX, bytes_of_buf(&making->text), &run->terms, &making->head, refusal);
    if (err == ERR_DENIED) return server_refuse_as(client, err, "notify.stopped", WITH(why, refusal));
    if (err == OK) err = item_decode(&making->item, bytes_of_buf(&making->head));
    if (err != OK) return err;
    buf_clear(&making->text);
    finding_draft_finish(&member->draft, making->item.text, &making->text);
    making->item.text = bytes_of_buf(&making->text);
    making->item.valid_until_ms = run->until_ms;
    making->item.observable_count = 0;
    making->publication.user = run->user;
    making->publication.exception = run->exception;
    err = making->text.failed ? ERR_MEMORY : item_encode(&making->encoded, &making->item);
    if (err == OK)
        err = draft_audience(engine, &making->publication, &run->terms,
                             bytes_of(member->id, agency_is_own(engine, member->id) ? 0 : AGENCY_ID_BYTES));
    return err;
}

static bool is_reached(const struct engine *engine, const struct notify_run *run, const struct notify_member *member,
                       const struct publication *publication) {
    const struct group_known *known = groups_find(engine, run->group_id);
    if (run->ask.group.size == 0) return publication->inside;
    return known && routing_reaches(engine, known, member->id) && (publication->inside || publication->recipients > 0);
}

#define UNREACHED "it is suspended, or no member any more"

enum err notify_member_judge(struct engine *engine, struct client *client, struct notify_run *run, struct notify_member *member) {
    struct making *making;
    struct item_verdict verdict = {0};
    enum err err = part_make(&making, engine, client, run, member);
    if (err == OK) items_lint(engine, &making->publication, bytes_of_buf(&making->encoded), 0, &verdict);
    if (err == OK && verdict.err == ERR_BUSY) err = server_refuse_as(client, ERR_BUSY, "node.starting");
    if (err == OK && verdict.err != OK) snprintf(member->why, sizeof member->why, "%s", verdict.reason);
    if (err == OK && !is_reached(engine, run, member, &making->publication)) snprintf(member->why, sizeof member->why, UNREACHED);
    member->stricter = verdict.err == ERR_DENIED && strcmp(verdict.rule, DERIVED_HELD) == 0;
    member->judged = true;
    making_free(engine, making);
    return err;
}

static enum err part_publish(struct engine *engine, struct client *client, const struct notify_run *run,
                             const struct notify_member *member, struct making *making) {
    struct publication *publication = &making->publication;
    struct item_verdict verdict = {0};
    const char *why = room_barred(engine) ? room_barred(engine) : publisher_barred(engine);
    if (!why && !is_reached(engine, run, member, publication)) why = "a recipient was suspended, or has left the group";
    if (!why && register_recalled(engine, run->number) == OK) why = "the notification was recalled";
    enum err err = why ? OK : outbox_item(engine, publication, bytes_of_buf(&making->encoded), 0, &verdict);
    if (err == OK && verdict.err != OK) why = verdict.reason;
    if (err == OK && !why && !member->has_parts) parts_notified(engine, run->number, &making->item, member->id, run->user.by);
    if (err == OK && !why) err = outbox_put(engine, publication);
    if (err == ERR_FULL) why = "the outbox is full, and waits for a link: see `comity peers`";
    if (why) return server_refuse_as(client, ERR_DENIED, "notify.stopped", WITH(why, why));
    return err;
}

enum err notify_member_flush(struct engine *engine, struct client *client, struct notify_run *run, struct notify_member *member) {
    struct making *making;
    if (member->draft.count == 0) return OK;
    enum err err = part_make(&making, engine, client, run, member);
    if (err == OK) err = part_publish(engine, client, run, member, making);
    if (err == OK) {
        struct store_batch *batch = store_batch_new(engine->store);
        notified_put(batch, &member->notified, part_mark(engine, member->id, making->item.id), run->until_ms);
        store_commit(engine->store, batch, 0);
        run->part_count++;
        member->has_parts = true;
        engine->counters.published++;
        outbox_of(engine)->urgent_end = outbox_of(engine)->next;
        outbox_wake_at(engine, engine_monotonic_ms(engine));
    }
    making_free(engine, making);
    return err;
}

enum err notify_member_add(struct engine *engine, struct client *client, struct notify_run *run, struct notify_member *member,
                           const struct finding *row, struct notified notified) {
    const bool alone = row->account.size > 0;
    if (alone || !finding_draft_add(&member->draft, row)) {
        const enum err err = notify_member_flush(engine, client, run, member);
        if (err != OK) return err;
        if (!finding_draft_add(&member->draft, row)) return ERR_RANGE;
    }
    notified_draft_add(&member->notified, notified);
    return alone ? notify_member_flush(engine, client, run, member) : OK;
}

/* All nodes of the agency give a source's day the same number. One that was recalled is not continued. */
enum err notify_number_choose(struct engine *engine, struct notify_run *run) {
    SCOPED struct buf name = {0};
    uint8_t hash[HASH_BYTES];
    enum err err;
    run->number = register_id_new(engine);
    if (run->ask.source.size == 0) return OK;
    buf_put_raw(&name, engine->agency_id, AGENCY_ID_BYTES);
    buf_put_raw(&name, run->group_id, HASH_BYTES);
    buf_put_u64(&name, engine_wall_ms(engine) / DAY_MS);
    buf_put_u8(&name, (uint8_t)run->terms.tlp);
    do {
        hash_of(hash, "comity notification", bytes_of_buf(&name), run->ask.source);
        run->number = get_be64(hash) | 1;
        buf_put_u8(&name, 0);
        err = name.failed ? ERR_MEMORY : register_recalled(engine, run->number);
    } while (err == OK);
    return err == ERR_NOT_FOUND ? OK : err;
}
