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

/* --- 5.3: items --- */

static void item_vector(const struct item *item) {
    struct buf encoded = {0};
    char name[ITEM_ID_BYTES_MAX + 1] = {0};
    enum err err = item_encode(&encoded, item);
    assert(err == OK);
    vector_begin("5.3", "item"), memcpy(name, item->type.data, item->type.size), vector_text("type", name);
    vector_number("modified", item->modified_ms), vector_number("valid_until", item->valid_until_ms),
        vector_number("tlp", item->tlp);
    vector_json("revoked", item->revoked ? "true" : "false"), vector_hex("text", item->text.data, item->text.size);
    memset(name, 0, sizeof name), memcpy(name, item->id.data, item->id.size), vector_text("object", name);
    buf_put_text(&vectors, ", \"observables\": [");
    for (size_t i = 0; i < item->observable_count; i++) {
        char digits[2 * 64 + 1];
        hex_encode(digits, item->observables[i].value);
        buf_put_format(&vectors, "%s[%u, \"%s\"]", i ? ", " : "", (unsigned)item->observables[i].kind, digits);
    }
    buf_put_text(&vectors, "]"), vector_hex("marks", item->marks.data, item->marks.size), vector_bytes("result", &encoded),
        vector_end();
    buf_free(&encoded);
}

/* Behind the first fields of an item, [1, "x", 0, 0, CLEAR, false, "y", "z"], its observables, each one fault away from what is accepted. */
static const char *const observables_refused[] = {
    "9192 03 c404 4576696c",              /* a domain in upper case */
    "9192 03 c405 6576696c2e",            /* with a final dot */
    "9192 01 c405 0a000001 08",           /* an address with bits behind its prefix */
    "9192 01 c404 0a000000",              /* without a prefix */
    "9192 01 c405 0a000000 21",           /* of 33 bits */
    "9192 04 c408 687474703a2f2f2f",      /* a URL without a host */
    "9192 04 c40a 687474703a2f2f41 2f61", /* with one in upper case */
    "9192 05 c403 614062 00",             /* a byte behind the item */
    "9192 05 c402 4062",                  /* an e-mail address of nobody */
    "9192 06 c401 00",                    /* an MD5 of one byte */
    "9192 0a c401 ff",                    /* no UTF-8 */
    "9192 0a c400",                       /* no value */
    "9192 00 c401 61",                    /* a kind that there is not */
    "9192 0a 92 00 02",                   /* a place outside the text */
    "9292 0a c401 62 92 0a c401 61",      /* values that fall */
    "9292 0a c401 61 92 0a c401 61",      /* one that is there twice */
};
static const char *const items_refused[] = {
    "99 04 a178 00 00 01 c2 c40179 a17a 90",        /* a later version */
    "99 02 a178 00 00 01 c2 c40179 a17a 90",        /* marks that are missing */
    "99 01 a178 00 00 06 c2 c40179 a17a 90",        /* a label behind RED */
    "99 01 a178 00 00 01 c2 c400 a17a 90",          /* no text */
    "99 01 a120 00 00 01 c2 c40179 a17a 90",        /* a type that is a blank */
    "99 01 a178 00 00 01 c2 c40179 a0 90",          /* no id */
    "9a 03 a178 00 00 01 c2 c40179 a17a 90 810103", /* marks that need version 2 */
    "9a 02 a178 00 00 01 c2 c40179 a17a 90 80",     /* marks that say nothing */
};

static void item_refused(const char *head, const char *digits) {
    static struct item item;
    struct buf bytes = {0};
    for (int part = 0; part < 2; part++)
        for (const char *at = part ? digits : head; *at; at++) {
            uint8_t byte;
            if (*at == ' ') continue;
            bool decoded = hex_decode(&byte, 1, bytes_of(at++, 2));
            assert(decoded);
            buf_put_u8(&bytes, byte);
        }
    vector_begin("5.3", "item that is refused"), vector_bytes("item", &bytes),
        vector_refused(item_decode(&item, bytes_of_buf(&bytes)));
    buf_free(&bytes);
}

static void items(void) {
    static const uint8_t ipv4[] = {10, 0, 0, 0, 8}, ipv6[17] = {0x20, 1, 0xd, 0xb8, [16] = 32}, hash[64] = {7};
    static struct item item;
    struct marks marks = {.sightings = SIGHTINGS_TO_AUDIENCE};
    struct buf marked = {0};
    item = (struct item){.type = bytes_of_text("indicator"),
                         .id = bytes_of_text("indicator--1"),
                         .modified_ms = 5,
                         .valid_until_ms = 1ull << 40,
                         .tlp = TLP_AMBER,
                         .text = bytes_of_text("{\"id\":\"indicator--1\",\"pattern\":\"evil.example\"}")};
    item_vector(&item);
    const struct observable all[] = {{OBSERVABLE_IPV4, bytes_of(ipv4, sizeof ipv4)},
                                     {OBSERVABLE_IPV6, bytes_of(ipv6, sizeof ipv6)},
                                     {OBSERVABLE_DOMAIN, bytes_of_text("_x.evil.example")},
                                     {OBSERVABLE_DOMAIN, bytes_of_text("evil.example")},
                                     {OBSERVABLE_URL, bytes_of_text("http://Me@evil.example:80/A?b")},
                                     {OBSERVABLE_EMAIL, bytes_of_text("Me@evil.example")},
                                     {OBSERVABLE_MD5, bytes_of(hash, 16)},
                                     {OBSERVABLE_SHA1, bytes_of(hash, 20)},
                                     {OBSERVABLE_SHA256, bytes_of(hash, 32)},
                                     {OBSERVABLE_SHA512, bytes_of(hash, 64)},
                                     {OBSERVABLE_TEXT, bytes_of_text("Any text")}};
    memcpy(item.observables, all, sizeof all), item.observable_count = sizeof all / sizeof *all;
    enum err err = marks_write(&marked, &marks);
    assert(err == OK);
    item.marks = bytes_of_buf(&marked), item.revoked = true;
    item_vector(&item);
    for (size_t i = 0; i < sizeof observables_refused / sizeof *observables_refused; i++)
        item_refused("99 01 a178 00 00 01 c2 c40179 a17a", observables_refused[i]);
    for (size_t i = 0; i < sizeof items_refused / sizeof *items_refused; i++) item_refused("", items_refused[i]);
    buf_free(&marked);
}

/* --- 5.3: marks --- */

static void marks_vector(const struct marks *marks, const char *says) {
    struct buf encoded = {0};
    enum err err = marks_write(&encoded, marks);
    assert(err == OK);
    vector_begin("5.3", "marks"), vector_json("says", says), vector_number("item_version", marks_item_version(marks));
    vector_bytes("result", &encoded), vector_end();
    buf_free(&encoded);
}

static struct marks_names names_of(const char *one, const char *other) {
    return (struct marks_names){.names = {bytes_of_text(one), bytes_of_text(other)}, .count = 2};
}

/* Each is one fault away from marks that are accepted. */
static void marks_refused(void) {
    static const char *const refused[] = {
        "80",                            /* says nothing */
        "8100c0",                        /* a key that there is not */
        "811001",                        /* nor this one */
        "8101cc03",                      /* a number in a longer form than needed */
        "810105",                        /* PAP has four colours */
        "810100",                        /* a key whose value says nothing */
        "8204010103",                    /* keys that fall */
        "8201030103",                    /* and one that is there twice */
        "810103c0",                      /* a byte behind the map */
        "8104cc10",                      /* a handling code behind H3 */
        "8107 92a16ba16a",               /* names that fall */
        "8107 92a16aa16a",               /* a name that is there twice */
        "8107 91a0",                     /* a name without a letter */
        "8108 a16a0a",                   /* a byte behind a text */
        "8108 a10a",                     /* a control character */
        "8108 a1ff",                     /* no UTF-8 */
        "8106 9193a149a0a0",             /* a grading that grades nothing */
        "8103 9193a245 55a15290",        /* a level of three fields */
        "810c c403010203",               /* a group's id of three bytes */
        "8102 99a0000000000000 0000",    /* an exchange policy without an id */
        "8102 99a16a0000 03 0000000000", /* encryption is never forbidden */
        "8102 98a16a0000 00 00000000",   /* eight fields of nine */
        "810f03",                        /* sightings to nobody known */
    };
    for (size_t i = 0; i < sizeof refused / sizeof *refused; i++) {
        uint8_t bytes[64];
        char digits[129];
        size_t size = 0;
        struct marks marks;
        for (const char *at = refused[i]; *at; at++)
            if (*at != ' ') digits[size++] = *at;
        bool decoded = hex_decode(bytes, size / 2, bytes_of(digits, size));
        assert(decoded && size % 2 == 0);
        vector_begin("5.3", "marks that are refused"), vector_hex("marks", bytes, size / 2);
        vector_refused(marks_decode(&marks, bytes_of(bytes, size / 2)));
    }
}

static void marks_vectors(void) {
    static const uint8_t group[MARKS_GROUP_BYTES] = {1, 2, 3};
    struct marks marks = {.pap = PAP_AMBER};
    marks_vector(&marks, "{\"1\": 3}");
    marks.iep =
        (struct marks_iep){bytes_of_text("01234567"), IEP_TLP_AMBER, IEP_INTERNAL, IEP_MUST, IEP_MUST_NOT, IEP_MAY, 0, 5, 0};
    marks.levels[0] = (struct marks_level){bytes_of_text("EU"), bytes_of_text("R-UE/EU-R"), {{{0}}, 0}, names_of("BE", "NL")};
    marks.level_count = 1;
    marks.handling = MARKS_H1 | MARKS_H3, marks.handling_text = bytes_of_text("no use in court");
    marks.grades[0] = (struct marks_grade){bytes_of_text("4x4"), bytes_of_text("A"), bytes_of(NULL, 0)}, marks.grade_count = 1;
    marks.purposes = names_of("crime", "defence");
    marks.legal_basis = bytes_of_text("2016/794"), marks.case_ref = bytes_of_text("K 17");
    marks.retain_until_ms = FIXTURE_NOW_MS, marks.personal = marks.police = true;
    marks.group = bytes_of(group, sizeof group), marks.selector = bytes_of_text("pattern");
    marks_vector(
        &marks, "{\"1\": 3, \"2\": [\"01234567\", 3, 3, 2, 3, 1, 0, 5, 0], \"3\": [[\"EU\", \"R-UE/EU-R\", [], [\"BE\", \"NL\"]]], "
                "\"4\": 10, \"5\": \"no use in court\", \"6\": [[\"4x4\", \"A\", \"\"]], \"7\": [\"crime\", \"defence\"], "
                "\"8\": \"2016/794\", \"9\": \"K 17\", \"10\": 1790000000000, \"11\": 3, "
                "\"12\": \"0102030000000000000000000000000000000000000000000000000000000000\", \"14\": \"pattern\"}");
    marks = (struct marks){.sightings = SIGHTINGS_TO_AUDIENCE};
    marks_vector(&marks, "{\"15\": 2}");
    marks_refused();
}

/* --- 5.7: rosters and standings --- */

static struct roster roster_first(void) {
    static struct roster roster;
    roster = (struct roster){.version = 1, .time_ms = GROUP_MS, .ceiling = TLP_AMBER, .starts_ms = GROUP_MS, .threshold = 1};
    strcpy(roster.name, "nightfall"), strcpy(roster.purpose, "a joint operation");
    for (uint32_t i = 0; i < 3; i++) {
        uint8_t id[32];
        fixture_seed(id, 80 + i);
        enum err err = roster_add(&roster, id);
        assert(err == OK);
        if (i == 0) memcpy(roster.originator, id, sizeof id), memcpy(roster.lead, id, sizeof id);
        if (i < 2) memcpy(roster.admins[roster.admin_count++], id, sizeof id);
    }
    return roster;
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
    vector_begin("5.7", "roster"), vector_number("version", roster->version), VECTOR_HEX("group", roster->group_id);
    VECTOR_HEX("previous", roster->previous), vector_number("time", roster->time_ms), VECTOR_HEX("salt", roster->salt);
    vector_text("group_name", roster->name), vector_text("purpose", roster->purpose), VECTOR_HEX("originator", roster->originator);
    vector_number("ceiling", roster->ceiling), vector_number("start", roster->starts_ms), vector_number("history", roster->history);
    vector_json("hidden", roster->hidden ? "true" : "false");
    vector_hexes("admins", roster->admins, AGENCY_ID_BYTES, roster->admin_count), vector_number("threshold", roster->threshold);
    VECTOR_HEX("lead", roster->lead), vector_number("end", roster->ends_ms),
        vector_json("closed", roster->closed ? "true" : "false");
    buf_put_text(&vectors, ", \"members\": [");
    for (size_t i = 0; i < roster->member_count; i++) {
        char id[2 * AGENCY_ID_BYTES + 1];
        hex_encode(id, bytes_of(roster->members[i].agency_id, AGENCY_ID_BYTES));
        buf_put_format(&vectors, "%s[\"%s\", %llu, %llu]", i ? ", " : "", id, (unsigned long long)roster->members[i].since_ms,
                       (unsigned long long)roster->members[i].removed_ms);
    }
    buf_put_text(&vectors, "]"), vector_bytes("result", &encoded), VECTOR_HEX("hash", hash), vector_end();
    buf_free(&encoded);
}

/* The bytes of one roster with that one changed in which the other differs first. */
static void roster_refused(const struct roster *good, const struct roster *other, uint8_t value) {
    struct buf one = roster_bytes(good), two = roster_bytes(other);
    static struct roster decoded;
    size_t at = 0;
    while (one.data[at] == two.data[at]) at++;
    one.data[at] = value;
    vector_begin("5.7", "roster that is refused"), vector_bytes("roster", &one);
    vector_refused(roster_decode(&decoded, bytes_of_buf(&one)));
    buf_free(&one), buf_free(&two);
}

static void rosters_refused(void) {
    static struct roster good, other, decoded;
    good = other = roster_first(), other.threshold = 2;
    roster_refused(&good, &other, 3); /* more than there are admins */
    other = good, other.ceiling = TLP_GREEN;
    roster_refused(&good, &other, 6);
    other = good, other.history = ROSTER_HISTORY_ALL;
    roster_refused(&good, &other, 2);
    other = good, other.name[0] = 'x';
    roster_refused(&good, &other, '-');
    other = good, memcpy(other.lead, good.admins[1], AGENCY_ID_BYTES);
    roster_refused(&good, &other, (uint8_t)~good.lead[0]); /* no member */
    struct buf bytes = roster_bytes(&good);
    for (size_t cut = 1; cut < bytes.size; cut += 100) {
        vector_begin("5.7", "roster that is refused"), vector_hex("roster", bytes.data, bytes.size - cut);
        vector_refused(roster_decode(&decoded, bytes_of(bytes.data, bytes.size - cut)));
    }
    buf_free(&bytes);
}

/* What may come after a version, and what may not. */
static void roster_pair(const struct roster *before, const struct roster *next, bool good) {
    struct buf one = roster_bytes(before), two = roster_bytes(next);
    uint8_t hash[HASH_BYTES];
    roster_hash(hash, bytes_of_buf(&one));
    enum err err = roster_follows(before, hash, next);
    assert((err == OK) == good);
    vector_begin("5.7", good ? "next version" : "next version that is refused"), vector_bytes("before", &one),
        vector_bytes("next", &two);
    if (good)
        vector_end();
    else
        vector_refused(err);
    buf_free(&one), buf_free(&two);
}

static struct roster roster_next(const struct roster *before) {
    static struct roster next;
    struct buf bytes = roster_bytes(before);
    next = *before;
    roster_hash(next.previous, bytes_of_buf(&bytes));
    if (before->version == 1) memcpy(next.group_id, next.previous, HASH_BYTES);
    next.version++, next.time_ms += 1000;
    buf_free(&bytes);
    return next;
}

static void roster_pairs(void) {
    static struct roster first, second, third;
    uint8_t id[32];
    fixture_seed(id, 84);
    first = roster_first(), second = roster_next(&first);
    enum err err = roster_add(&second, id);
    assert(err == OK);
    second.threshold = 2, roster_vector(&second), roster_pair(&first, &second, true);
    third = roster_next(&second), fixture_seed(id, 82), err = roster_remove(&third, id);
    assert(err == OK);
    roster_vector(&third), roster_pair(&second, &third, true);
    roster_pair(&first, &third, false); /* one version is missing between them */
    third = roster_next(&second), third.previous[0] ^= 1;
    roster_pair(&second, &third, false);
    third = roster_next(&second), third.ceiling = TLP_RED;
    roster_pair(&second, &third, false);
    third = roster_next(&second), third.time_ms = second.time_ms - 1;
    for (size_t i = 0; i < third.member_count; i++) third.members[i].since_ms = first.time_ms;
    roster_pair(&second, &third, false); /* made before the version in front of it */
    third = roster_next(&second), third.members[0].since_ms--;
    roster_pair(&second, &third, false); /* rewrites the past */
    third = roster_next(&second);
    for (size_t i = 0, kept = 0; i < second.member_count; i++) /* a row is gone */
        if (memcmp(second.members[i].agency_id, id, sizeof id) != 0)
            third.members[kept++] = second.members[i], third.member_count = kept;
    roster_pair(&second, &third, false);
    second.closed = true, third = roster_next(&second), third.closed = false;
    roster_pair(&second, &third, false);
}

static void standings(void) {
    static struct roster roster;
    static struct standing standing;
    roster = roster_first();
    struct buf bytes = roster_bytes(&roster), encoded = {0};
    uint8_t id[HASH_BYTES];
    roster_hash(id, bytes_of_buf(&bytes));
    for (int removed = 0; removed < 2; removed++) {
        buf_clear(&encoded), standing_of_roster(&standing, &roster, id, removed);
        enum err err = standing_encode(&encoded, &standing);
        assert(err == OK);
        vector_begin("5.7", "standing"), vector_bytes("roster", &bytes), VECTOR_HEX("group", id);
        vector_json("removed", removed ? "true" : "false"), vector_bytes("result", &encoded), vector_end();
    }
    static const struct {
        size_t from_end;
        uint8_t value;
    } faults[] = {{1, 0}, {1, 3}, {2 + 2 * 34, 0xc2}};
    for (size_t i = 0; i < sizeof faults / sizeof *faults;
         i++) { /* no threshold, more than there are admins, and no list of admins */
        uint8_t *at = encoded.data + encoded.size - faults[i].from_end, before = *at;
        *at = faults[i].value;
        vector_begin("5.7", "standing that is refused"), vector_bytes("standing", &encoded);
        vector_refused(standing_decode(&standing, bytes_of_buf(&encoded)));
        *at = before;
    }
    buf_free(&bytes), buf_free(&encoded);
}

/* --- 5.8: agreements --- */

static void agreements(void) {
    static struct agreement agreement, decoded;
    struct buf encoded = {0};
    uint8_t salt[32], id[HASH_BYTES];
    fixture_seed(salt, 86), memcpy(agreement.salt, salt, AGREEMENT_SALT_BYTES);
    agreement.made_ms = agreement.from_ms = GROUP_MS, agreement.title = bytes_of_text("crime");
    agreement.parties[0][0] = 1, agreement.parties[1][0] = 2, agreement.party_count = 2;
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
    vector_begin("5.8", "agreement"), vector_hex("salt", salt, AGREEMENT_SALT_BYTES), vector_number("made", GROUP_MS);
    vector_text("title", "crime"), vector_hexes("parties", agreement.parties, AGENCY_ID_BYTES, 2), vector_number("from", GROUP_MS);
    vector_number("until", 0), vector_json("clauses", "[[0, 255, 3, [\"indicator\", \"report\"], [], 1000, 1]]");
    vector_json("levels", "[[\"DE\", \"VS-NfD\", \"EU\", \"R-UE/EU-R\"]]"), vector_bytes("result", &encoded), VECTOR_HEX("id", id),
        vector_end();
    encoded.data[1] = 2; /* the format */
    vector_begin("5.8", "agreement that is refused"), vector_bytes("agreement", &encoded);
    vector_refused(agreement_decode(&decoded, bytes_of_buf(&encoded)));
    encoded.data[1] = 1, encoded.data[encoded.size - 1] = '\n';
    vector_begin("5.8", "agreement that is refused"), vector_bytes("agreement", &encoded);
    vector_refused(agreement_decode(&decoded, bytes_of_buf(&encoded)));
    encoded.data[encoded.size - 1] = 'R';
    uint8_t *party = memchr(encoded.data, 0xc4, encoded.size); /* the salt; then the title and both parties */
    while (party[1] != AGENCY_ID_BYTES) party++;
    party[2] = 3; /* parties that fall */
    vector_begin("5.8", "agreement that is refused"), vector_bytes("agreement", &encoded);
    vector_refused(agreement_decode(&decoded, bytes_of_buf(&encoded)));
    buf_free(&encoded);
}

/* --- 5.10: permissions and shares --- */

static const uint8_t via[AGENCY_ID_BYTES] = {2}, reader[AGENCY_ID_BYTES] = {3};

static void permissions(void) {
    struct permit grant = {.object_id = bytes_of_text("indicator--1"), .until_ms = FIXTURE_NOW_MS, .codes = MARKS_H2};
    struct permit ask = {.object_id = bytes_of_text("indicator--1"), .seq = 5, .index = 2, .reason = bytes_of_text("they asked")};
    struct permit denial = {.object_id = bytes_of_text("indicator--1"), .reason = bytes_of_text("no")};
    struct permit withdrawal = {.object_id = bytes_of_text("indicator--1"), .grant_id = bytes_of_text("comity-permission--1")};
    struct buf text = {0};
    uint8_t leaf[32], node[32];
    fixture_seed(leaf, 90), fixture_seed(node, 91);
    memcpy(grant.leaf, leaf, 32), memcpy(ask.leaf, leaf, 32), memcpy(denial.leaf, leaf, 32), memcpy(withdrawal.leaf, leaf, 32);
    memcpy(ask.node_id, node, NODE_ID_BYTES);
    memcpy(grant.grantee, via, 32), memcpy(grant.reader, reader, 32), memcpy(ask.reader, reader, 32),
        memcpy(denial.reader, reader, 32);
    memcpy(withdrawal.grantee, via, 32), memcpy(withdrawal.reader, reader, 32);
    enum err err = permit_ask_write(&text, &ask);
    vector_begin("5.10", PERMIT_ASK_TYPE), vector_text("object", "indicator--1"), vector_hex("node", node, NODE_ID_BYTES);
    vector_number("block", 5), vector_number("index", 2), VECTOR_HEX("leaf", leaf), VECTOR_HEX("reader", reader);
    vector_text("reason", "they asked"), vector_bytes("result", &text), vector_end(), buf_clear(&text);
    if (err == OK) err = permit_grant_write(&text, &grant);
    vector_begin("5.10", PERMIT_GRANT_TYPE), vector_text("object", "indicator--1"), VECTOR_HEX("leaf", leaf),
        VECTOR_HEX("grantee", via);
    VECTOR_HEX("reader", reader), vector_number("until", FIXTURE_NOW_MS), vector_number("codes", MARKS_H2);
    vector_bytes("result", &text), vector_end(), buf_clear(&text);
    if (err == OK) err = permit_denial_write(&text, &denial);
    vector_begin("5.10", PERMIT_DENY_TYPE), vector_text("object", "indicator--1"), VECTOR_HEX("leaf", leaf),
        VECTOR_HEX("reader", reader);
    vector_text("reason", "no"), vector_bytes("result", &text), vector_end(), buf_clear(&text);
    if (err == OK) err = permit_withdrawal_write(&text, &withdrawal);
    vector_begin("5.10", PERMIT_WITHDRAW_TYPE), vector_text("object", "indicator--1"), VECTOR_HEX("leaf", leaf),
        VECTOR_HEX("grantee", via);
    VECTOR_HEX("reader", reader), vector_text("permission", "comity-permission--1"), vector_json("heard", "false"),
        vector_text("reason", "");
    vector_bytes("result", &text), vector_end(), buf_free(&text);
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
    unsigned handling, codes; /* of the object; of the permission */
    uint32_t granted_by;      /* AUTHOR or OTHER; 0: no permission comes along */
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
    memcpy(grant.leaf, facts.object.leaf, HASH_BYTES), memcpy(grant.grantee, via, sizeof via),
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
    vector_begin("5.10", err == OK ? "comity-share" : "comity-share that is refused"), vector_bytes("chain", chain);
    VECTOR_HEX("by", via), vector_hex("reader", way.reader, AGENCY_ID_BYTES), vector_bytes("share", &shared);
    if (err == OK)
        vector_bytes("item", &item), vector_end();
    else
        vector_refused(err);
    buf_free(&item), buf_free(&object), buf_free(&text), buf_free(&permission), buf_free(&shared), buf_free(&granted);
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
    fixture_agency(&chain, &author, AUTHOR), fixture_agency(&other_chain, &other, OTHER);
    for (size_t i = 0; i < sizeof all / sizeof *all; i++) share_vector(&all[i], &author, &chain, &other);
    buf_free(&chain), buf_free(&other_chain);
}

void vectors_statements(void) {
    static struct roster first;
    items(), marks_vectors();
    first = roster_first(), roster_vector(&first), rosters_refused(), roster_pairs(), standings(), agreements();
    permissions(), shares();
}
