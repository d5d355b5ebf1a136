/* standing: what a member of a hidden group is told: that it may contribute, to whom, and until when. PROTOCOL.md 5.7 */
#ifndef GOSSIP_STANDING_H
#define GOSSIP_STANDING_H

#include "gossip/statements/roster.h"

struct standing {
    uint8_t group_id[HASH_BYTES];
    uint64_t version; /* of the roster that it was drawn from */
    uint64_t time_ms;
    char name[LIMIT_GROUP_NAME_BYTES + 1];
    char purpose[LIMIT_GROUP_TEXT_BYTES + 1];
    enum tlp ceiling;
    uint64_t starts_ms, ends_ms; /* ends 0: no end */
    bool closed, removed;        /* the reader of this is no member any more */
    uint8_t admins[LIMIT_GROUP_ADMINS][AGENCY_ID_BYTES];
    size_t admin_count;
    uint8_t threshold; /* how many admins must tell the next one in the same words; 1 to admin_count */
};

/* What a member is told of this roster. */
void standing_of_roster(struct standing *out, const struct roster *roster, const uint8_t group_id[static HASH_BYTES], bool removed);

SCHEMA_CODEC_FOR(standing);

bool standing_admin(const struct standing *standing, const uint8_t agency_id[static AGENCY_ID_BYTES]);

/* Is `next` the later one? As with rosters, a version that competes with the known one can only shut out: it closes the group, or
   removes the reader. */
bool standing_replaces(const struct standing *before, const struct standing *next);

/* Does an agency's word count towards replacing what is known? It must come from an admin, be of the same group, replace the known
   standing, and not be so far ahead that nobody could follow. membership.h decides whether it is enough. ERR_DENIED, ERR_CHAIN,
   ERR_EXISTS, ERR_RANGE. */
enum err standing_follows(const struct standing *before, const struct standing *next,
                          const uint8_t author[static AGENCY_ID_BYTES]) MUST_USE;

enum roster_phase standing_phase(const struct standing *standing, uint64_t now_ms);

#endif
