#include "node/engine/serving/publications/raising.h"

#include "node/base/ids.h"
#include "node/control/items_body.h"
#include "node/engine/holdings/objects/holders.h"
#include "node/engine/holdings/objects/register.h"
#include "node/engine/holdings/objects/versions.h"
#include "node/engine/base/ownlog/novelty.h"
#include "node/engine/base/policy/kept.h"
#include "node/engine/sharing/publish/outbox.h"
#include "node/engine/sharing/publish/publishing.h"
#include "node/engine/holdings/recall/ends/ending.h"
#include "node/engine/holdings/recall/ends/narrow.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/text/name_list.h"
#include "node/engine/base/runtime/guest_rows.h"

#include <stdio.h>

#define TURN_OBJECTS   1024
#define LONG_BYTES     (100 * 1024) /* an input that fills a frame so far may go on in the next, and is judged by this beginning */
#define CANDIDATES_MAX 32

/* --- is it an unchanged input under a stricter label? --- */

struct input {
    struct buf ids; /* MessagePack strings */
    uint64_t count;
    bool whole;   /* it ends in this frame */
    bool raised;  /* an object is stored under a weaker label, and not under its own */
    bool waits;   /* an object is in the outbox, so only the register knows its label */
    enum tlp tlp; /* the strictest */
};

/* False: the item is new, or has changed. */
static bool item_compare(struct engine *engine, const struct publication *publication, const struct item *item, unsigned flags,
                         struct input *input) {
    const bool waits = outbox_has(engine, item->id);
    if (waits && item->revoked) return false; /* an ending always goes */
    if (!waits && versions_none(engine, item->id)) return ends_bar(engine, item, flags & CONTROL_ITEM_GENERATED);
    const struct stored_versions stored = stored_versions(engine, item->id);
    bool any = false, same = false, weaker = false, labelled = false;
    for (const struct stored_version *each = stored.list; each < stored.list + stored.count; each++) {
        struct page_head head;
        struct item held;
        struct bytes encoded;
        if (!each->shown || !holders_own(engine, each)) continue;
        any = true;
        if (!(flags & CONTROL_ITEM_GENERATED) && each->version.modified_ms != item->modified_ms) continue;
        if (each->version.tlp < item->tlp && (store_item(engine->store, each->cursor, &head, &held, &encoded) != OK ||
                                              novelty_of(&held, item, flags, publication->valid_for_ms != 0) == NOVELTY_CONTENT))
            continue;
        same = true;
        weaker |= each->version.tlp < item->tlp;
        labelled |= each->version.tlp == item->tlp;
    }
    input->waits |= waits;
    input->raised |= weaker && !labelled;
    return same || waits || (!any && ends_bar(engine, item, flags & CONTROL_ITEM_GENERATED));
}

/* False: it has something that was not published before. */
static bool input_read(struct input *out, struct engine *engine, const struct publication *publication, struct cursor items) {
    const size_t bytes = items.left;
    struct items_row row;
    struct item item;
    while (items.left > 0 && items_body_next(&row, &items) && (out->count == 0 || !(row.flags & CONTROL_ITEM_FIRST))) {
        if (item_decode(&item, row.encoded) != OK || !item_compare(engine, publication, &item, row.flags, out)) return false;
        pack_write_str(&out->ids, item.id);
        out->tlp = tlp_stricter(out->tlp, item.tlp);
        out->whole = items.left > 0 || bytes < LONG_BYTES;
        out->count++;
    }
    return out->count > 0 && !out->ids.failed;
}

static bool has_part(struct engine *engine, uint64_t publication, struct bytes id) {
    const struct inclusions found = register_of_object(engine, id);
    for (size_t i = 0; i < found.count; i++)
        if (found.list[i].id == publication) return true;
    return false;
}

/* Is the input that of the standing publication `id`, for some of its readers? Then `left` gets the others. */
static bool is_repeated(struct engine *engine, const struct publication *publication, const struct input *input, uint64_t id,
                        struct name_list *left) {
    struct publication_head head;
    const struct registered *row = register_find(engine, id, &head);
    bool common = false;
    if (!row || row->recalled_ms != 0 || (!input->raised && head.source.tlp >= input->tlp)) return false;
    if (input->whole ? head.last_count != input->count : head.last_count < input->count) return false;
    *left = (struct name_list){0};
    for (size_t i = 0; i < addressee_count(engine); i++) {
        if (publication_reaches(&head, addressee_at(engine, i)->agency_id, NULL) != REACH_NAMED) continue;
        const bool named = ids_have_agency(bytes_of_buf(&publication->agencies), addressee_at(engine, i)->agency_id);
        if (!named) name_list_add(left, addressee_at(engine, i)->name);
        common |= named;
    }
    if (!common || left->count == 0) return false;
    for (struct pack_reader ids = pack_reader_of(bytes_of_buf(&input->ids)); ids.cursor.left > 0;)
        if (!has_part(engine, id, pack_read_str(&ids))) return false;
    return true;
}

static enum err input_judge(struct engine *engine, struct client *client, struct cursor items) {
    struct publishing *publishing = publishing_of(client);
    struct input input = {0};
    struct name_list left = {0};
    uint64_t candidates[CANDIDATES_MAX];
    size_t count = 0;
    const bool suspect = input_read(&input, engine, &publishing->publication, items) && (input.raised || input.waits);
    enum err err = !suspect                                                         ? OK
                   : input.waits && outbox_awaits(engine, publishing->route.before) ? ERR_BUSY
                                                                                    : register_open(engine);
    if (suspect && err == OK) {
        struct pack_reader ids = pack_reader_of(bytes_of_buf(&input.ids));
        const struct inclusions found = register_of_object(engine, pack_read_str(&ids));
        for (; count < found.count && count < CANDIDATES_MAX; count++) candidates[count] = found.list[count].id;
    }
    while (count > 0 && !is_repeated(engine, &publishing->publication, &input, candidates[count - 1], &left)) count--;
    if (count > 0)
        snprintf(publishing->raising.refusal, sizeof publishing->raising.refusal,
                 "the same input went out under a weaker label, which %.160s would keep. Restrict it everywhere with "
                 "`--earlier-readers recall`, or leave the earlier readers theirs with `--earlier-readers keep`",
                 left.text);
    buf_free(&input.ids);
    return err;
}

enum err raising_judge(struct engine *engine, struct client *client, struct cursor items, struct item_verdict *verdict) {
    struct raising *raising = &publishing_of(client)->raising;
    if (raising->earlier != EARLIER_UNSAID || list_set(publishing_of(client)->publication.list)) return OK;
    if (!(client->principal.role & (BY_LOGIN | BY_USERS))) return OK;
    if (!raising->judged || (items.left > 0 && (items.at[0] & CONTROL_ITEM_FIRST))) {
        raising->refusal[0] = 0;
        const enum err err = input_judge(engine, client, items);
        if (err != OK) return err;
        raising->judged = true;
    }
    if (!raising->refusal[0]) return OK;
    *verdict = (struct item_verdict){.err = ERR_DENIED, .rule = CONTROL_RULE_RAISED, .reason = raising->refusal};
    return ERR_DENIED;
}

/* --- ending the weaker forms --- */

/* The latest `modified` of the weaker forms that the item is to end. False: there is none, or one is not the sender's to end. */
static bool weaker_find(struct engine *engine, const struct publication *publication, const struct item *item,
                        struct stored_versions stored, uint64_t *modified_ms) {
    bool found = false;
    for (const struct stored_version *each = stored.list; each < stored.list + stored.count; each++) {
        struct page_head head;
        struct item held;
        struct bytes encoded;
        if (!each->shown || !holders_own(engine, each) || each->version.modified_ms > item->modified_ms) continue;
        if (sender_limited(&publication->user) &&
            (store_item(engine->store, each->cursor, &head, &held, &encoded) != OK || !sender_replaces(&publication->user, &held)))
            return false;
        if (each->version.tlp < item->tlp) *modified_ms = each->version.modified_ms;
        found |= each->version.tlp < item->tlp;
    }
    return found;
}

void raising_note(struct engine *engine, struct client *client, const struct item *item, unsigned flags,
                  const struct item_verdict *verdict) {
    const struct publication *publication = &publishing_of(client)->publication;
    struct raising *raising = &publishing_of(client)->raising;
    const bool asked = raising->earlier == EARLIER_RECALL;
    const bool edition = list_set(publication->list) && raising->earlier == EARLIER_UNSAID && !(flags & CONTROL_ITEM_GENERATED);
    const bool known = verdict->err == ERR_EXISTS && strcmp(verdict->rule, ITEMS_KNOWN.rule) == 0;
    uint64_t modified_ms = 0;
    if (!(asked || edition) || list_kept(publication->list) || verdict->ends) return;
    if ((verdict->err != OK && !known) || versions_none(engine, item->id)) return;
    const struct stored_versions stored = known ? stored_rivals(engine, item->id) : stored_versions(engine, item->id);
    if (!weaker_find(engine, publication, item, stored, &modified_ms)) return;
    if (!asked && (modified_ms != item->modified_ms || !narrow_lists_own(engine, publication->list, item->id))) return;
    if (publication->lint) {
        rehearsal_raised(engine, client, item, flags, verdict);
        return;
    }
    buf_put_u64(&raising->weaker, modified_ms);
    buf_put_u8(&raising->weaker, (uint8_t)item->tlp);
    buf_put_u32(&raising->weaker, (uint32_t)item->id.size);
    buf_put(&raising->weaker, item->id);
    if (raising->weaker.failed) engine_fail(engine, "out of memory for a publication");
}

enum err raising_finish(struct engine *engine, struct client *client) {
    struct raising *raising = &publishing_of(client)->raising;
    if (raising->weaker.size == 0) return OK;
    if (outbox_awaits(engine, outbox_of(engine)->urgent_end = outbox_of(engine)->next) && raising->ended == 0) {
        outbox_wake_at(engine, engine_monotonic_ms(engine));
        return ERR_BUSY;
    }
    struct store_batch *batch = store_batch_new(engine->store);
    struct cursor rest = cursor_of(bytes_of(raising->weaker.data + raising->ended, raising->weaker.size - raising->ended));
    for (size_t i = 0; i < TURN_OBJECTS && rest.left > 0; i++) {
        const uint64_t modified_ms = cursor_u64(&rest);
        const enum tlp tlp = (enum tlp)cursor_u8(&rest);
        const struct object_name name = {engine->agency_id, cursor_take(&rest, cursor_u32(&rest))};
        struct end end = ending_upto(engine, name, END_DROPPED, modified_ms);
        end.spared = tlp;
        ending_put(engine, batch, name, &end, ending_because("it has a stricter label now"));
    }
    store_commit(engine->store, batch, 0);
    raising->ended = raising->weaker.size - rest.left;
    engine_wake_at(engine, 0);
    if (rest.left > 0) return ERR_BUSY;
    buf_free(&raising->weaker);
    raising->ended = 0;
    return store_durable(engine->store);
}
