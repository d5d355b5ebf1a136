#include "gossip/records/item.h"
#include "gossip/records/marks.h"
#include "tests/unit/support/fixture_gossip.h"
#include "tests/unit/support/vectors.h"

#include <assert.h>
#include <string.h>

/* --- PROTOCOL.md 5.3: items --- */

static void item_vector(const struct item *item) {
    struct buf encoded = {0};
    char name[ITEM_ID_BYTES_MAX + 1] = {0};
    enum err err = item_encode(&encoded, item);
    assert(err == OK);
    vector_begin("5.3", "item");
    memcpy(name, item->type.data, item->type.size);
    vector_text("type", name);
    vector_number("modified", item->modified_ms);
    vector_number("valid_until", item->valid_until_ms);
    vector_number("tlp", item->tlp);
    vector_json("revoked", item->revoked ? "true" : "false");
    vector_hex("text", item->text.data, item->text.size);
    memset(name, 0, sizeof name);
    memcpy(name, item->id.data, item->id.size);
    vector_text("object", name);
    buf_put_text(&vectors, ", \"observables\": [");
    for (size_t i = 0; i < item->observable_count; i++) {
        char digits[2 * 64 + 1];
        hex_encode(digits, item->observables[i].value);
        buf_put_format(&vectors, "%s[%u, \"%s\"]", i ? ", " : "", (unsigned)item->observables[i].kind, digits);
    }
    buf_put_text(&vectors, "]");
    vector_hex("marks", item->marks.data, item->marks.size);
    vector_bytes("result", &encoded);
    vector_end();
    buf_free(&encoded);
}

/* Invalid lists of observables, each with exactly one fault. They follow the first fields of an item: [1, "x", 0, 0, CLEAR, false,
   "y", "z"]. */
static const char *const observables_refused[] = {
    "9192 03 c404 4576696c",              /* a domain in upper case */
    "9192 03 c405 6576696c2e",            /* a domain with a final dot */
    "9192 01 c405 0a000001 08",           /* an address with bits set after its prefix */
    "9192 01 c404 0a000000",              /* an address without a prefix length */
    "9192 01 c405 0a000000 21",           /* a prefix of 33 bits */
    "9192 04 c408 687474703a2f2f2f",      /* a URL without a host */
    "9192 04 c40a 687474703a2f2f41 2f61", /* a URL with a host in upper case */
    "9192 05 c403 614062 00",             /* a byte after the item */
    "9192 05 c402 4062",                  /* an e-mail address without a local part */
    "9192 06 c401 00",                    /* an MD5 of one byte */
    "9192 0a c401 ff",                    /* invalid UTF-8 */
    "9192 0a c400",                       /* an empty value */
    "9192 00 c401 61",                    /* an unknown kind */
    "9192 0a 92 00 02",                   /* an offset outside the text */
    "9292 0a c401 62 92 0a c401 61",      /* values in descending order */
    "9292 0a c401 61 92 0a c401 61",      /* a duplicate value */
};
static const char *const items_refused[] = {
    "99 05 a178 00 00 01 c2 c40179 a17a 90",        /* a later version */
    "99 02 a178 00 00 01 c2 c40179 a17a 90",        /* item version 2, which requires markings, without any */
    "99 01 a178 00 00 06 c2 c40179 a17a 90",        /* a label above RED */
    "99 01 a178 00 00 01 c2 c400 a17a 90",          /* no text */
    "99 01 a120 00 00 01 c2 c40179 a17a 90",        /* a type that is a space */
    "99 01 a178 00 00 01 c2 c40179 a0 90",          /* no id */
    "9a 03 a178 00 00 01 c2 c40179 a17a 90 810103", /* the wrong item version: these markings need version 2 */
    "9a 02 a178 00 00 01 c2 c40179 a17a 90 80",     /* an empty map of markings */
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
    vector_begin("5.3", "item that is refused");
    vector_bytes("item", &bytes);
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
    memcpy(item.observables, all, sizeof all);
    item.observable_count = countof(all);
    enum err err = marks_write(&marked, &marks);
    assert(err == OK);
    item.marks = bytes_of_buf(&marked);
    item.revoked = true;
    item_vector(&item);
    for (size_t i = 0; i < countof(observables_refused); i++)
        item_refused("99 01 a178 00 00 01 c2 c40179 a17a", observables_refused[i]);
    for (size_t i = 0; i < countof(items_refused); i++) item_refused("", items_refused[i]);
    buf_free(&marked);
}

/* --- PROTOCOL.md 5.3: markings --- */

static void marks_vector(const struct marks *marks, const char *says) {
    struct buf encoded = {0};
    enum err err = marks_write(&encoded, marks);
    assert(err == OK);
    vector_begin("5.3", "marks");
    vector_json("says", says);
    vector_number("item_version", marks_item_version(marks));
    vector_bytes("result", &encoded);
    vector_end();
    buf_free(&encoded);
}

static struct marks_names names_of(const char *one, const char *other) {
    return (struct marks_names){.names = {bytes_of_text(one), bytes_of_text(other)}, .count = 2};
}

/* Writes vectors of invalid encoded markings, each with exactly one fault. */
static void marks_refused(void) {
    static const char *const refused[] = {
        "80",                            /* an empty map */
        "8100c0",                        /* an unknown key */
        "811001",                        /* another unknown key */
        "8101cc03",                      /* a number in a longer form than needed */
        "810105",                        /* PAP level 5, but there are only four */
        "810100",                        /* a key with an empty value */
        "8204010103",                    /* keys in descending order */
        "8201030103",                    /* a duplicate key */
        "810103c0",                      /* a byte after the map */
        "8104cc10",                      /* a handling code above H3 */
        "8107 92a16ba16a",               /* names in descending order */
        "8107 92a16aa16a",               /* a duplicate name */
        "8107 91a0",                     /* an empty name */
        "8108 a16a0a",                   /* a byte after a text */
        "8108 a10a",                     /* a control character */
        "8108 a1ff",                     /* invalid UTF-8 */
        "8106 9193a149a0a0",             /* an empty grading */
        "8103 9193a245 55a15290",        /* a classification level with only three fields */
        "810c c403010203",               /* a group's id of three bytes */
        "8102 99a0000000000000 0000",    /* an exchange policy without an id */
        "8102 99a16a0000 03 0000000000", /* an invalid value that would forbid encryption */
        "8102 98a16a0000 00 00000000",   /* an exchange policy with eight fields instead of nine */
        "810f03",                        /* an unknown recipient of sightings */
    };
    for (size_t i = 0; i < countof(refused); i++) {
        uint8_t bytes[64];
        char digits[129];
        size_t size = 0;
        struct marks marks;
        for (const char *at = refused[i]; *at; at++)
            if (*at != ' ') digits[size++] = *at;
        bool decoded = hex_decode(bytes, size / 2, bytes_of(digits, size));
        assert(decoded && size % 2 == 0);
        vector_begin("5.3", "marks that are refused");
        vector_hex("marks", bytes, size / 2);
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
    marks.handling = MARKS_H1 | MARKS_H3;
    marks.handling_text = bytes_of_text("no use in court");
    marks.grades[0] = (struct marks_grade){bytes_of_text("4x4"), bytes_of_text("A"), bytes_of(NULL, 0)};
    marks.grade_count = 1;
    marks.purposes = names_of("crime", "defence");
    marks.legal_basis = bytes_of_text("2016/794");
    marks.case_ref = bytes_of_text("K 17");
    marks.retain_until_ms = FIXTURE_NOW_MS;
    marks.personal = marks.police = true;
    marks.group = bytes_of(group, sizeof group);
    marks.selector = bytes_of_text("pattern");
    marks_vector(
        &marks, "{\"1\": 3, \"2\": [\"01234567\", 3, 3, 2, 3, 1, 0, 5, 0], \"3\": [[\"EU\", \"R-UE/EU-R\", [], [\"BE\", \"NL\"]]], "
                "\"4\": 10, \"5\": \"no use in court\", \"6\": [[\"4x4\", \"A\", \"\"]], \"7\": [\"crime\", \"defence\"], "
                "\"8\": \"2016/794\", \"9\": \"K 17\", \"10\": 1790000000000, \"11\": 3, "
                "\"12\": \"0102030000000000000000000000000000000000000000000000000000000000\", \"14\": \"pattern\"}");
    marks = (struct marks){.sightings = SIGHTINGS_TO_AUDIENCE};
    marks_vector(&marks, "{\"15\": 2}");
    marks_refused();
}

void vectors_items(void) {
    items();
    marks_vectors();
}
