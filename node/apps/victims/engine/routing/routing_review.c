/* The review of claims: shows those that the table lacks, each with its overlaps, and takes exactly what was shown. The code that
   a person repeats is a hash of that. */
#include "node/base/fields.h"
#include "node/apps/victims/requests.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/engine/sharing/groups/group_change.h"
#include "node/apps/victims/engine/routing/routing.h"
#include "node/engine/base/runtime/answer.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/values/route_table.h"

#include <stdlib.h>

#define CODE_BYTES     8
#define SHOWN_BYTES    (FRAME_BODY_BYTES_MAX / 2)
#define TOO_WIDE_SHOWN 256
/* In the table of a review, an entry's member is its row in the roster, with this bit if it is a claim that waits. */
#define WAITS (1u << 31)

struct overlap {
    const struct route_entry *other; /* the one that matters most: the same, or else the narrowest around, or else one inside */
    uint64_t count;
    size_t next_waiting; /* the first entry from this one on that waits */
};

struct review {
    struct engine *engine;
    const struct ask_routes *ask;
    struct group_known *known;
    struct buf typed;
    struct route_table table;
    struct overlap *overlaps; /* for each entry of the table */
    struct document_rows claims, too_wide;
    uint64_t more;
    struct buf shown[LIMIT_GROUP_MEMBERS]; /* for each row of the roster */
    uint64_t at_ms[LIMIT_GROUP_MEMBERS];
};

static const uint8_t *member_id(const struct review *review, uint32_t member) {
    return review->known->group->roster.members[member & ~WAITS].agency_id;
}

static bool is_asked_for(const struct review *review, uint32_t member) {
    return review->ask->member.size == 0 ||
           bytes_equal_text(review->ask->member, AGENCY(review->engine, member_id(review, member)));
}

static enum err member_read(struct review *review, const struct route_parts *parts, uint32_t member) {
    const uint8_t *agency_id = member_id(review, member);
    SCOPED struct buf held = {0}, waiting = {0};
    struct route_claims claims;
    enum err err = route_claims_read(&claims, review->engine, review->known, agency_id);
    review->at_ms[member] = claims.at_ms;
    route_claims_waiting(&waiting, &claims, parts, agency_id);
    for (size_t i = 0; i < parts->count; i++)
        if (parts->list[i].key.source != ROUTE_FROM_REGISTRY &&
            memcmp(parts->list[i].key.agency_id, agency_id, AGENCY_ID_BYTES) == 0)
            route_part_in_force(&held, review->engine, review->known, &parts->list[i]);
    if (err == OK) err = held.failed ? ERR_MEMORY : buf_result(&waiting);
    if (err == OK) err = route_table_add_lines(&review->table, bytes_of_buf(&held), member);
    if (err == OK) err = route_table_add_lines(&review->table, bytes_of_buf(&waiting), member | WAITS);
    for (struct bytes rest = bytes_of_buf(&claims.too_wide); rest.size > 0 && is_asked_for(review, member);) {
        const struct bytes line = fields_split(&rest, '\n');
        if (review->too_wide.count == TOO_WIDE_SHOWN) break;
        document_row(&review->too_wide, KEY("agency", AGENCY(review->engine, agency_id)), KEY("claim", line));
    }
    route_claims_free(&claims);
    return err;
}

/* `later` stands behind `entry` in the table. */
static bool overlaps(const struct route_scope *entry, const struct route_scope *later) {
    if (route_kind_named(entry->kind) || entry->kind != later->kind) return route_scope_holds(entry, later);
    return route_point_compare(later->first, entry->last) <= 0;
}

static enum err overlaps_find(struct review *review) {
    const struct route_entry *entries = review->table.entries;
    const size_t count = review->table.count;
    struct overlap *found = review->overlaps = calloc(count + 1, sizeof *found);
    if (!found) return ERR_MEMORY;
    found[count].next_waiting = count;
    for (size_t i = count; i-- > 0;) found[i].next_waiting = entries[i].member & WAITS ? i : found[i + 1].next_waiting;
    for (size_t i = 0; i < count; i++) {
        for (size_t k = i + 1;; k++) {
            if (!(entries[i].member & WAITS)) k = found[k].next_waiting;
            if (k == count || !overlaps(&entries[i].scope, &entries[k].scope)) break;
            if ((entries[i].member | WAITS) == (entries[k].member | WAITS)) continue;
            if (!found[i].other || route_scope_compare(&entries[i].scope, &entries[k].scope) == 0) found[i].other = &entries[k];
            found[k].other = &entries[i];
            found[i].count++;
            found[k].count++;
        }
    }
    return OK;
}

static const char *overlap_name(const struct route_entry *claim, const struct route_entry *other) {
    if (!other) return "";
    if (route_scope_compare(&claim->scope, &other->scope) == 0) return "same";
    return route_scope_holds(&claim->scope, &other->scope) ? "around" : "inside";
}

static bool has_line(struct bytes lines, struct bytes line) {
    while (lines.size > 0)
        if (bytes_equal(fields_split(&lines, '\n'), line)) return true;
    return false;
}

static void claim_show(struct review *review, const struct route_entry *claim, const struct overlap *overlap) {
    struct buf text = {0}, other = {0}, *shown = &review->shown[claim->member & ~WAITS];
    route_scope_text(&text, &claim->scope);
    if (overlap->other) route_scope_text(&other, &overlap->other->scope);
    const bool asked = review->typed.size == 0 || has_line(bytes_of_buf(&review->typed), bytes_of_buf(&text));
    if (asked && review->claims.values.size > SHOWN_BYTES) {
        review->more++;
    } else if (asked) {
        document_row(&review->claims, KEY("agency", AGENCY(review->engine, member_id(review, claim->member))),
                     KEY("claim", bytes_of_buf(&text)),
                     KEY("other", overlap->other ? AGENCY(review->engine, member_id(review, overlap->other->member)) : ""),
                     KEY("other_entry", bytes_of_buf(&other)), KEY("overlap", overlap_name(claim, overlap->other)),
                     KEY("overlaps", overlap->count));
        buf_put(shown, bytes_of_buf(&text));
        buf_put_u8(shown, '\n');
    }
    review->claims.values.failed |= text.failed || other.failed || shown->failed;
    buf_free(&text);
    buf_free(&other);
}

static enum err review_make(struct review *review, struct client *client) {
    const struct ask_routes *ask = review->ask;
    struct route_parts parts;
    bool named = false;
    if (group_hidden(review->known) || !review->known->group)
        return server_refuse_as(client, ERR_DENIED, "group.no-profiles", WITH(group, group_name(review->known)));
    enum err err = route_parts_read(&parts, review->engine, review->known->id);
    for (uint32_t i = 0; err == OK && i < review->known->group->roster.member_count; i++) {
        named |= is_asked_for(review, i);
        err = member_read(review, &parts, i);
    }
    free(parts.list);
    if (err == OK && !named)
        return server_refuse_as(client, ERR_DENIED, "routes.member", WITH(name, ask->member), WITH(group, ask->group));
    if (err == OK) err = routing_typed(&review->typed, client, ask->entries);
    if (err == OK) err = route_table_finish(&review->table);
    if (err == OK) err = overlaps_find(review);
    for (size_t i = 0; err == OK && i < review->table.count; i++) {
        const struct route_entry *entry = &review->table.entries[i];
        if (entry->member & WAITS && is_asked_for(review, entry->member)) claim_show(review, entry, &review->overlaps[i]);
    }
    return err == OK ? buf_result(&review->claims.values) : err;
}

static enum err review_accept(struct review *review, struct client *client, const char *code) {
    size_t bytes = 0, members = 0;
    if (!bytes_equal_text(review->ask->code, code)) return server_refuse_as(client, ERR_DENIED, "routes.claims-changed");
    for (size_t i = 0; i < LIMIT_GROUP_MEMBERS; i++) {
        bytes += review->shown[i].size;
        members += review->shown[i].size > 0;
    }
    enum err err = route_parts_may_grow(review->engine, client, (int64_t)bytes, members);
    for (uint32_t i = 0; err == OK && i < review->known->group->roster.member_count; i++) {
        struct route_part_key key = route_part_key(review->known, member_id(review, i), ROUTE_FROM_CLAIM);
        put_be64(key.at_ms, review->at_ms[i]);
        err = route_parts_add(review->engine, client, key, bytes_of_buf(&review->shown[i]));
    }
    return err;
}

enum err routing_ask_review(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_routes *ask = frame->record;
    const bool accepts = bytes_equal_text(ask->verb, "accept");
    struct review review = {.engine = engine, .ask = ask};
    char code[2 * CODE_BYTES + 1] = "";
    uint8_t hash[HASH_BYTES];
    enum err err = group_to_act_on(engine, client, ask->group, group_has_us, &review.known);
    if (err == OK) err = review_make(&review, client);
    if (err == OK) {
        hash_of(hash, "comity-route-review", bytes_of(review.known->id, HASH_BYTES), bytes_of_buf(&review.claims.values));
        hex_encode(code, bytes_of(hash, CODE_BYTES));
    }
    if (err == OK && accepts) err = review_accept(&review, client, code);
    if (err == OK)
        err = reply(client, frame, KEY("accepted", accepts), KEY("claims", &review.claims), KEY("code", code),
                    KEY("group", group_name(review.known)), KEY("more", review.more), KEY("too_wide", &review.too_wide));
    for (size_t i = 0; i < LIMIT_GROUP_MEMBERS; i++) buf_free(&review.shown[i]);
    route_table_free(&review.table);
    free(review.overlaps);
    buf_free(&review.typed);
    buf_free(&review.claims.values);
    buf_free(&review.too_wide.values);
    return err;
}
