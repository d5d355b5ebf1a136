#include "gossip/statements/agreement.h"
#include "gossip/records/marks.h"
#include "gossip/statements/roster.h"
#include "gossip/statements/share.h"
#include "gossip/statements/standing.h"
#include "tests/unit/support/fixture_gossip.h"
#include "tests/unit/support/vectors.h"

#include <assert.h>
#include <string.h>

#define GROUP_MS FIXTURE_NOW_MS
#define AUTHOR   100
#define OTHER    200

/* --- PROTOCOL.md 5.7: group membership --- */

/* Valid until the next call, as is the result of roster_next. */
static const struct roster *roster_first(void) {
    static struct roster roster;
    roster_free(&roster);
    roster = (struct roster){.version = 1, .time_ms = GROUP_MS, .ceiling = TLP_AMBER, .starts_ms = GROUP_MS, .threshold = 1};
    strcpy(roster.name, "nightfall");
    strcpy(roster.purpose, "a joint operation");
    for (uint32_t i = 0; i < 3; i++) {
        uint8_t id[32];
        fixture_seed(id, 80 + i);
        enum err err = roster_add(&roster, id);
        assert(err == OK);
        if (i == 0) {
            memcpy(roster.originator, id, sizeof id);
            memcpy(roster.lead, id, sizeof id);
        }
        if (i < 2) memcpy(roster.admins[roster.admin_count++], id, sizeof id);
    }
    return &roster;
}

static struct buf roster_bytes(const struct roster *roster) {
    struct buf encoded = {0};
    enum err err = roster_encode(&encoded, roster);
    assert(err == OK);
    return encoded;
}

static void roster_vector(const struct roster *roster) {
    struct buf encoded = roster_bytes(roster);
    uint8_t hash[HASH_BYTES];
    roster_hash(hash, bytes_of_buf(&encoded));
    vector_begin("5.7", "roster");
    vector_number("version", roster->version);
    VECTOR_HEX("group", roster->group_id);
    VECTOR_HEX("previous", roster->previous);
    vector_number("time", roster->time_ms);
    VECTOR_HEX("salt", roster->salt);
    vector_text("group_name", roster->name);
    vector_text("purpose", roster->purpose);
    VECTOR_HEX("originator", roster->originator);
    vector_number("ceiling", roster->ceiling);
    vector_number("start", roster->starts_ms);
    vector_number("history", roster->history);
    vector_json("hidden", roster->hidden ? "true" : "false");
    vector_hexes("admins", roster->admins, AGENCY_ID_BYTES, roster->admin_count);
    vector_number("threshold", roster->threshold);
    VECTOR_HEX("lead", roster->lead);
    vector_number("end", roster->ends_ms);
    vector_json("closed", roster->closed ? "true" : "false");
    buf_put_text(&vectors, ", \"members\": [");
    for (size_t i = 0; i < roster->member_count; i++) {
        char id[2 * AGENCY_ID_BYTES + 1];
        hex_encode(id, bytes_of(roster->members[i].agency_id, AGENCY_ID_BYTES));
        buf_put_format(&vectors, "%s[\"%s\", %llu, %llu]", i ? ", " : "", id, (unsigned long long)roster->members[i].since_ms,
                       (unsigned long long)roster->members[i].removed_ms);
    }
    buf_put_text(&vectors, "]");
    vector_bytes("result", &encoded);
    VECTOR_HEX("hash", hash);
    vector_end();
    buf_free(&encoded);
}

/* Encodes the good roster, and sets the first byte in which the other one differs to `value`. */
static void roster_refused(const struct roster *good, const struct roster *other, uint8_t value) {
    struct buf one = roster_bytes(good), two = roster_bytes(other);
    static struct roster decoded;
    size_t at = 0;
    while (one.data[at] == two.data[at]) at++;
    one.data[at] = value;
    vector_begin("5.7", "roster that is refused");
    vector_bytes("roster", &one);
    vector_refused(roster_decode(&decoded, bytes_of_buf(&one)));
    buf_free(&one);
    buf_free(&two);
}

static void rosters_refused(void) {
    static struct roster good, other, decoded;
    roster_set(&good, roster_first());
    roster_set(&other, &good);
    other.threshold = 2;
    roster_refused(&good, &other, 3); /* a threshold above the number of admins */
    roster_set(&other, &good);
    other.ceiling = TLP_GREEN;
    roster_refused(&good, &other, 6);
    roster_set(&other, &good);
    other.history = ROSTER_HISTORY_ALL;
    roster_refused(&good, &other, 2);
    roster_set(&other, &good);
    other.name[0] = 'x';
    roster_refused(&good, &other, '-');
    roster_set(&other, &good);
    memcpy(other.lead, good.admins[1], AGENCY_ID_BYTES);
    roster_refused(&good, &other, (uint8_t)~good.lead[0]); /* the group's lead agency is not a member */
    struct buf bytes = roster_bytes(&good);
    for (size_t cut = 1; cut < bytes.size; cut += 100) {
        vector_begin("5.7", "roster that is refused");
        vector_hex("roster", bytes.data, bytes.size - cut);
        vector_refused(roster_decode(&decoded, bytes_of(bytes.data, bytes.size - cut)));
    }
    buf_free(&bytes);
}

/* Writes a pair of roster versions: `next` may, or may not, follow `before`. */
static void roster_pair(const struct roster *before, const struct roster *next, bool good) {
    struct buf one = roster_bytes(before), two = roster_bytes(next);
    uint8_t hash[HASH_BYTES];
    roster_hash(hash, bytes_of_buf(&one));
    enum err err = roster_follows(before, hash, next);
    assert((err == OK) == good);
    vector_begin("5.7", good ? "next version" : "next version that is refused");
    vector_bytes("before", &one);
    vector_bytes("next", &two);
    if (good)
        vector_end();
    else
        vector_refused(err);
    buf_free(&one);
    buf_free(&two);
}

static const struct roster *roster_next(const struct roster *before) {
    static struct roster next;
    struct buf bytes = roster_bytes(before);
    roster_set(&next, before);
    roster_hash(next.previous, bytes_of_buf(&bytes));
    if (before->version == 1) memcpy(next.group_id, next.previous, HASH_BYTES);
    next.version++;
    next.time_ms += 1000;
    buf_free(&bytes);
    return &next;
}

static void roster_pairs(void) {
    static struct roster first, second, third;
    uint8_t id[32];
    fixture_seed(id, 84);
    roster_set(&first, roster_first());
    roster_set(&second, roster_next(&first));
    enum err err = roster_add(&second, id);
    assert(err == OK);
    second.threshold = 2;
    roster_vector(&second);
    roster_pair(&first, &second, true);
    roster_set(&third, roster_next(&second));
    fixture_seed(id, 82);
    err = roster_remove(&third, id);
    assert(err == OK);
    roster_vector(&third);
    roster_pair(&second, &third, true);
    roster_pair(&first, &third, false); /* one version is missing between them */
    roster_set(&third, roster_next(&second));
    third.previous[0] ^= 1;
    roster_pair(&second, &third, false);
    roster_set(&third, roster_next(&second));
    third.ceiling = TLP_RED;
    roster_pair(&second, &third, false);
    roster_set(&third, roster_next(&second));
    third.time_ms = second.time_ms - 1;
    for (size_t i = 0; i < third.member_count; i++) third.members[i].since_ms = first.time_ms;
    roster_pair(&second, &third, false); /* dated before the previous version */
    roster_set(&third, roster_next(&second));
    third.members[0].since_ms--;
    roster_pair(&second, &third, false); /* the new version changes the history of earlier ones */
    roster_set(&third, roster_next(&second));
    for (size_t i = 0, kept = 0; i < second.member_count; i++) /* a member's row is missing */
        if (memcmp(second.members[i].agency_id, id, sizeof id) != 0) {
            third.members[kept++] = second.members[i];
            third.member_count = kept;
        }
    roster_pair(&second, &third, false);
    second.closed = true;
    roster_set(&third, roster_next(&second));
    third.closed = false;
    roster_pair(&second, &third, false);
}

static void standings(void) {
    static struct roster roster;
    static struct standing standing;
    roster_set(&roster, roster_first());
    struct buf bytes = roster_bytes(&roster), encoded = {0};
    uint8_t id[HASH_BYTES];
    roster_hash(id, bytes_of_buf(&bytes));
    for (int removed = 0; removed < 2; removed++) {
        buf_clear(&encoded);
        standing_of_roster(&standing, &roster, id, removed);
        enum err err = standing_encode(&encoded, &standing);
        assert(err == OK);
        vector_begin("5.7", "standing");
        vector_bytes("roster", &bytes);
        VECTOR_HEX("group", id);
        vector_json("removed", removed ? "true" : "false");
        vector_bytes("result", &encoded);
        vector_end();
    }
    static const struct {
        size_t from_end;
        uint8_t value;
    } faults[] = {{1, 0}, {1, 3}, {2 + 2 * 34, 0xc2}};
    for (size_t i = 0; i < countof(faults);
         i++) { /* faults: no threshold, a threshold above the number of admins, no list of admins */
        uint8_t *at = encoded.data + encoded.size - faults[i].from_end, before = *at;
        *at = faults[i].value;
        vector_begin("5.7", "standing that is refused");
        vector_bytes("standing", &encoded);
        vector_refused(standing_decode(&standing, bytes_of_buf(&encoded)));
        *at = before;
    }
    buf_free(&bytes);
    buf_free(&encoded);
}

/* --- PROTOCOL.md 5.8: agreements --- */

static void agreements(void) {
    static struct agreement agreement, decoded;
    struct buf encoded = {0};
    uint8_t salt[32], id[HASH_BYTES];
    fixture_seed(salt, 86);
    memcpy(agreement.salt, salt, AGREEMENT_SALT_BYTES);
    agreement.made_ms = agreement.from_ms = GROUP_MS;
    agreement.title = bytes_of_text("crime");
    agreement.parties[0][0] = 1;
    agreement.parties[1][0] = 2;
    agreement.party_count = 2;
    agreement.clauses[0] = (struct agreement_clause){.from = 0,
                                                     .to = AGREEMENT_ANY,
                                                     .label_max = TLP_AMBER,
                                                     .kinds = {bytes_of_text("indicator"), bytes_of_text("report")},
                                                     .kind_count = 2,
                                                     .retention_ms = 1000,
                                                     .reshare = AGREEMENT_RESHARE_PERMISSION};
    agreement.levels[0] =
        (struct agreement_level){bytes_of_text("DE"), bytes_of_text("VS-NfD"), bytes_of_text("EU"), bytes_of_text("R-UE/EU-R")};
    agreement.clause_count = agreement.level_count = 1;
    enum err err = agreement_encode(&encoded, &agreement);
    assert(err == OK);
    agreement_id(id, bytes_of_buf(&encoded));
    vector_begin("5.8", "agreement");
    vector_hex("salt", salt, AGREEMENT_SALT_BYTES);
    vector_number("made", GROUP_MS);
    vector_text("title", "crime");
    vector_hexes("parties", agreement.parties, AGENCY_ID_BYTES, 2);
    vector_number("from", GROUP_MS);
    vector_number("until", 0);
    vector_json("clauses", "[[0, 255, 3, [\"indicator\", \"report\"], [], 1000, 1]]");
    vector_json("levels", "[[\"DE\", \"VS-NfD\", \"EU\", \"R-UE/EU-R\"]]");
    vector_bytes("result", &encoded);
    VECTOR_HEX("id", id);
    vector_end();
    encoded.data[1] = 2; /* an unknown format */
    vector_begin("5.8", "agreement that is refused");
    vector_bytes("agreement", &encoded);
    vector_refused(agreement_decode(&decoded, bytes_of_buf(&encoded)));
    encoded.data[1] = 1;
    encoded.data[encoded.size - 1] = '\n';
    vector_begin("5.8", "agreement that is refused");
    vector_bytes("agreement", &encoded);
    vector_refused(agreement_decode(&decoded, bytes_of_buf(&encoded)));
    encoded.data[encoded.size - 1] = 'R';
    uint8_t *party = memchr(encoded.data, 0xc4, encoded.size); /* finds the salt; the title and both parties follow */
    while (party[1] != AGENCY_ID_BYTES) party++;
    party[2] = 3; /* parties in descending order */
    vector_begin("5.8", "agreement that is refused");
    vector_bytes("agreement", &encoded);
    vector_refused(agreement_decode(&decoded, bytes_of_buf(&encoded)));
    buf_free(&encoded);
}

/* --- PROTOCOL.md 5.10: permissions and shares --- */

static const uint8_t via[AGENCY_ID_BYTES] = {2}, reader[AGENCY_ID_BYTES] = {3};

static void permissions(void) {
    struct permit grant = {.object_id = bytes_of_text("indicator--1"), .until_ms = FIXTURE_NOW_MS, .codes = MARKS_H2};
    struct permit ask = {.object_id = bytes_of_text("indicator--1"), .seq = 5, .index = 2, .reason = bytes_of_text("they asked")};
    struct permit denial = {.object_id = bytes_of_text("indicator--1"), .reason = bytes_of_text("no")};
    struct permit withdrawal = {.object_id = bytes_of_text("indicator--1"), .grant_id = bytes_of_text("comity-permission--1")};
    struct buf text = {0};
    uint8_t leaf[32], node[32];
    fixture_seed(leaf, 90);
    fixture_seed(node, 91);
    memcpy(grant.leaf, leaf, 32);
    memcpy(ask.leaf, leaf, 32);
    memcpy(denial.leaf, leaf, 32);
    memcpy(withdrawal.leaf, leaf, 32);
    memcpy(ask.node_id, node, NODE_ID_BYTES);
    memcpy(grant.grantee, via, 32);
    memcpy(grant.reader, reader, 32);
    memcpy(ask.reader, reader, 32);
    memcpy(denial.reader, reader, 32);
    memcpy(withdrawal.grantee, via, 32);
    memcpy(withdrawal.reader, reader, 32);
    enum err err = permit_ask_write(&text, &ask);
    vector_begin("5.10", PERMIT_ASK_TYPE);
    vector_text("object", "indicator--1");
    vector_hex("node", node, NODE_ID_BYTES);
    vector_number("block", 5);
    vector_number("index", 2);
    VECTOR_HEX("leaf", leaf);
    VECTOR_HEX("reader", reader);
    vector_text("reason", "they asked");
    vector_bytes("result", &text);
    vector_end();
    buf_clear(&text);
    if (err == OK) err = permit_grant_write(&text, &grant);
    vector_begin("5.10", PERMIT_GRANT_TYPE);
    vector_text("object", "indicator--1");
    VECTOR_HEX("leaf", leaf);
    VECTOR_HEX("grantee", via);
    VECTOR_HEX("reader", reader);
    vector_number("until", FIXTURE_NOW_MS);
    vector_number("codes", MARKS_H2);
    vector_bytes("result", &text);
    vector_end();
    buf_clear(&text);
    if (err == OK) err = permit_denial_write(&text, &denial);
    vector_begin("5.10", PERMIT_DENY_TYPE);
    vector_text("object", "indicator--1");
    VECTOR_HEX("leaf", leaf);
    VECTOR_HEX("reader", reader);
    vector_text("reason", "no");
    vector_bytes("result", &text);
    vector_end();
    buf_clear(&text);
    if (err == OK) err = permit_withdrawal_write(&text, &withdrawal);
    vector_begin("5.10", PERMIT_WITHDRAW_TYPE);
    vector_text("object", "indicator--1");
    VECTOR_HEX("leaf", leaf);
    VECTOR_HEX("grantee", via);
    VECTOR_HEX("reader", reader);
    vector_text("permission", "comity-permission--1");
    vector_json("heard", "false");
    vector_text("reason", "");
    vector_bytes("result", &text);
    vector_end();
    buf_free(&text);
    assert(err == OK);
}

static struct buf item_of(const char *type, const char *id, enum tlp tlp, struct bytes text, unsigned handling) {
    static struct item item;
    struct marks marks = {.handling = handling};
    struct buf encoded = {0}, marked = {0};
    enum err err = handling ? marks_write(&marked, &marks) : OK;
    assert(err == OK);
    item = (struct item){
        .type = bytes_of_text(type), .id = bytes_of_text(id), .tlp = tlp, .text = text, .marks = bytes_of_buf(&marked)};
    err = item_encode(&encoded, &item);
    assert(err == OK);
    buf_free(&marked);
    return encoded;
}

struct sharing {
    enum tlp tlp;
    unsigned handling, codes; /* the handling codes of the object, and of the permission */
    uint32_t granted_by;      /* AUTHOR or OTHER; 0: no permission is attached */
    uint64_t until_ms;
    bool other_reader, other_version;
};

static void share_vector(const struct sharing *sharing, const struct agency *author, const struct buf *chain,
                         const struct agency *other) {
    static struct item original, scratch;
    struct buf item = item_of("indicator", "indicator--1", sharing->tlp, bytes_of_text("{}"), sharing->handling);
    struct buf object = {0}, text = {0}, permission = {0}, shared = {0};
    struct permit grant = {
        .object_id = bytes_of_text("indicator--1"), .until_ms = sharing->until_ms, .codes = (uint8_t)sharing->codes};
    struct share_way way = {.via = via, .reader = sharing->other_reader ? via : reader};
    struct share_facts facts;
    struct proof proof;
    const char *why;
    fixture_proof(&object, author, AUTHOR, 7, bytes_of_buf(&item));
    enum err err = proof_decode(&proof, bytes_of_buf(&object));
    if (err == OK) err = proof_read(&facts.object, &proof);
    memcpy(grant.leaf, facts.object.leaf, HASH_BYTES);
    memcpy(grant.grantee, via, sizeof via);
    memcpy(grant.reader, reader, sizeof reader);
    grant.leaf[0] ^= sharing->other_version;
    if (err == OK) err = permit_grant_write(&text, &grant);
    struct buf granted = item_of(PERMIT_GRANT_TYPE, "comity-permission--1", TLP_AMBER, bytes_of_buf(&text), 0);
    if (sharing->granted_by)
        fixture_proof(&permission, sharing->granted_by == AUTHOR ? author : other, sharing->granted_by, 9, bytes_of_buf(&granted));
    struct share share = {FIXTURE_NOW_MS, bytes_of_buf(&object), bytes_of_buf(&permission)};
    if (err == OK) err = share_encode(&shared, &share);
    assert(err == OK);
    err = share_verify(&facts, &original, &scratch, bytes_of_buf(&shared), author, &way, &why);
    vector_begin("5.10", err == OK ? "comity-share" : "comity-share that is refused");
    vector_bytes("chain", chain);
    VECTOR_HEX("by", via);
    vector_hex("reader", way.reader, AGENCY_ID_BYTES);
    vector_bytes("share", &shared);
    if (err == OK) {
        vector_bytes("item", &item);
        vector_end();
    } else
        vector_refused(err);
    buf_free(&item);
    buf_free(&object);
    buf_free(&text);
    buf_free(&permission);
    buf_free(&shared);
    buf_free(&granted);
}

static void shares(void) {
    static struct agency author, other;
    struct buf chain = {0}, other_chain = {0};
    static const struct sharing all[] = {
        {.tlp = TLP_AMBER, .granted_by = AUTHOR},
        {.tlp = TLP_GREEN},
        {.tlp = TLP_GREEN, .handling = MARKS_H2, .granted_by = AUTHOR, .codes = MARKS_H2},
        {.tlp = TLP_AMBER},
        {.tlp = TLP_GREEN, .handling = MARKS_H2, .granted_by = AUTHOR},
        {.tlp = TLP_AMBER, .granted_by = OTHER},
        {.tlp = TLP_AMBER, .granted_by = AUTHOR, .until_ms = FIXTURE_NOW_MS - 1},
        {.tlp = TLP_AMBER, .granted_by = AUTHOR, .other_reader = true},
        {.tlp = TLP_AMBER, .granted_by = AUTHOR, .other_version = true},
    };
    fixture_agency(&chain, &author, AUTHOR);
    fixture_agency(&other_chain, &other, OTHER);
    for (size_t i = 0; i < countof(all); i++) share_vector(&all[i], &author, &chain, &other);
    buf_free(&chain);
    buf_free(&other_chain);
}

void vectors_statements(void) {
    static struct roster first;
    vectors_items();
    roster_set(&first, roster_first());
    roster_vector(&first);
    rosters_refused();
    roster_pairs();
    standings();
    agreements();
    permissions();
    shares();
}
