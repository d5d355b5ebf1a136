#include "node/engine/sharing/siblings/standings.h"

#include "node/control/bodies.h"
#include "node/engine/base/policy/suspended.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/engine/sharing/siblings/suspensions.h"
#include "node/engine/base/runtime/guest_rows.h"

#define STRICTEST (STANDING_THIRD_COUNTRY | STANDING_SUSPENDED)

unsigned standing_bits(struct bytes text) {
    if (text.size == 0) return 0;
    return text.size == 1 && text.data[0] >= '0' && text.data[0] <= '0' + STRICTEST ? text.data[0] - (unsigned)'0' : STRICTEST;
}

void standing_take_back(struct buf *out, struct bytes now, struct bytes before, struct bytes after) {
    const unsigned bits = standing_bits(now) | (standing_bits(before) & ~standing_bits(after));
    if (bits == standing_bits(now))
        buf_put(out, now);
    else
        buf_put_u8(out, (uint8_t)('0' + bits));
}

static void standing_say(struct engine *engine, const struct client *client, const uint8_t *id, unsigned bits) {
    origins_asked_by(engine, ACCESS_STANDING, client);
    access_say(engine, ACCESS_STANDING, bytes_of(id, AGENCY_ID_BYTES), bytes_of(&(uint8_t){(uint8_t)('0' + bits)}, 1), false);
    origins_asked_end(engine, ACCESS_STANDING);
    suspensions_partners_list(engine);
}

/* Is it suspended only because a followed group has expelled it, although its pin is a person's? */
static bool is_bound(const struct engine *engine, const uint8_t *id) {
    const struct follow_tie tie = follows_tie(engine, id);
    return tie.unlisted && !tie.by_roster && !(partner_standing(engine, id) & STANDING_SUSPENDED);
}

/* The setting's date records the decision. It is made as the end of a suspension, so a stolen node's is taken back as one. */
void standing_keep(struct engine *engine, const struct client *client, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    const unsigned bits = partner_standing(engine, agency_id);
    if (!is_bound(engine, agency_id)) return;
    standing_say(engine, client, agency_id, bits | STANDING_SUSPENDED);
    standing_say(engine, client, agency_id, bits);
}

enum err standing_ask_set(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_named *ask = frame->record;
    const bool suspends = bytes_equal_text(ask->verb, "suspend"), resumes = bytes_equal_text(ask->verb, "resume");
    const unsigned bit = suspends || resumes ? STANDING_SUSPENDED : STANDING_THIRD_COUNTRY;
    const bool sets = suspends || bytes_equal_text(ask->verb, "third-country");
    uint8_t id[AGENCY_ID_BYTES];
    if (!addressee_of_name(engine, ask->name, id) || memcmp(id, engine->agency_id, AGENCY_ID_BYTES) == 0)
        return server_refuse_as(client, ERR_NOT_FOUND, "partner.unknown");
    if (resumes && partner_pinned_by_thief(engine, id)) return server_refuse_as(client, ERR_DENIED, "partner.of-thief");
    const bool bound = is_bound(engine, id);
    if (resumes && !bound && !(partner_standing(engine, id) & STANDING_SUSPENDED) && follows_tie(engine, id).unlisted)
        return server_refuse_as(client, ERR_DENIED, "partner.unlisted", WITH(name, engine_agency_name(engine, id)));
    const unsigned before = partner_standing(engine, id);
    unsigned after = sets ? before | bit : before & ~bit;
    if (bound && after != before) after |= STANDING_SUSPENDED; /* no other change may pass for the decision to keep it */
    if (after != before) standing_say(engine, client, id, after);
    if (resumes) standing_keep(engine, client, id);
    if (resumes && is_bound(engine, id)) return server_refuse_as(client, ERR_DENIED, "partner.removal-later");
    if (partner_standing(engine, id) != after) return server_refuse_as(client, ERR_IO, "partner.unstored");
    return reply(client, frame, KEY("changed", (bool)(after != before || (resumes && bound))), KEY("name", ask->name),
                 KEY("standing", partner_standing_name(after)), KEY("third_country", (bool)(after & STANDING_THIRD_COUNTRY)));
}
