/* The prescan finds every text that can carry a label or a reference, wherever the input is split. */
#include "node/client/first_pass.h"
#include "node/formats/intake.h"
#include "node/formats/stix/references.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#define GREEN "marking-definition--bab4a63c-aed9-4cf5-a766-dfca5abac2bb"
#define AMBER "marking-definition--55d920b0-5e8b-4f79-9ee9-91f868d9b421"
#define OTHER "marking-definition--0f6c6a58-7d0e-4f3a-9f5e-2f0d8f6f7a10"
#define FILL  20000

/* Scans the text after `before` bytes of filler, in pieces of this size. */
static struct prescan looked(const char *text, size_t before, size_t piece) {
    struct prescan prescan = {0};
    size_t size = before + strlen(text) + FILL, have = 0, at = 0;
    uint8_t *all = malloc(size), *window = malloc(piece);
    memset(all, 'x', size);
    for (size_t i = 0; text[i]; i++) all[before + i] = (uint8_t)text[i];
    for (bool last = false; !last;) {
        size_t more = size - at < piece - have ? size - at : piece - have;
        memcpy(window + have, all + at, more);
        at += more;
        have += more;
        last = at == size;
        size_t done = prescan_feed(&prescan, bytes_of(window, have), last);
        assert_true(done <= have && (last || done > 0));
        memmove(window, window + done, have - done);
        have -= done;
    }
    free(all);
    free(window);
    return prescan;
}

/* Scans `text` in the middle of an input that is split into two halves. */
static struct prescan halved(const char *text, size_t before) {
    struct prescan prescan = {0};
    size_t size = 2 * FILL;
    uint8_t *all = malloc(size);
    memset(all, 'x', size);
    for (size_t i = 0; text[i]; i++) all[before + i] = (uint8_t)text[i];
    const struct bytes input = bytes_of(all, size);
    assert_int_equal(first_pass_prescan(&prescan, intake_input_of(&input), size, size), OK);
    free(all);
    return prescan;
}

static void finds_labels_and_references(void **state) {
    static const struct {
        const char *text;
        /* expected results: a reference is found; labels differ with a minimum of TLP:GREEN; labels differ with no minimum */
        bool refers, mixed_green, mixed_none;
    } rows[] = {
        {"{\"object_marking_refs\":[\"" GREEN "\"],\"created_by_ref\":\"identity--1\"}", false, false, false},
        {"{\"object_marking_refs\" : [ \"" GREEN "\" , \"" AMBER "\" ]}", false, true, true},
        {"{\"object_marking_refs\":[\"" AMBER "\"]}", false, true, false},
        {"{\"object_marking_refs\":[\"" OTHER "\"]}", false, true, true},
        {"{\"granular_markings\":[{\"marking_ref\":\"" AMBER "\"}]}", false, true, false},
        {"{\"labels\":[\"tlp:red\"]}", false, true, false},
        {"{\"labels\":[\" TLP:Green\"]}", false, false, false},
        {"{\"definition\":{\"tlp\":\"red\"}}", false, true, true},
        {"{\"labels\":[\"\\u0074lp:red\"]}", false, true, true},
        {"{\"name\":\"mytlp.example caf\\u00e9 /tlp/\"}", false, false, false},
        {"{\"definition\":{\"statement\":\"Shared (TLP:RED) only\"}}", false, true, false},
        {"{\"x_house_tlp\":\"amber\"}", false, true, true},
        {"{\"classification\":\"AMBER\"}", false, true, true},
        {"{\"labels\":[\"TLPv2:RED\"]}", false, true, true},
        {"{\"name\":\"red.example\",\"labels\":[\"greedy\"]}", false, false, false},
        {"{\"source_ref\":\"malware--1\"}", true, false, false},
        {"{\"object_refs\":[]}", true, false, false},
    };
    (void)state;
    for (size_t i = 0; i < countof(rows); i++)
        for (size_t before = 0; before < 6000; before += before < 100 ? 7 : 997) {
            struct prescan prescan = looked(rows[i].text, before, 9000);
            assert_int_equal(prescan.refers, rows[i].refers);
            assert_int_equal(prescan_mixed(&prescan, TLP_GREEN), rows[i].mixed_green);
            assert_int_equal(prescan_mixed(&prescan, TLP_NONE), rows[i].mixed_none);
        }
    for (size_t i = 0; i < countof(rows); i++)
        for (size_t before = FILL - 250; before < FILL + 50; before++) {
            struct prescan prescan = halved(rows[i].text, before);
            assert_int_equal(prescan.refers, rows[i].refers);
            assert_int_equal(prescan_mixed(&prescan, TLP_GREEN), rows[i].mixed_green);
            assert_int_equal(prescan_mixed(&prescan, TLP_NONE), rows[i].mixed_none);
        }
}

/* --- against the parser --- */

#define MALWARE "\"malware--3a1c5e7f-9b2d-4f60-8a1c-5e7f9b2d4f60\""

/* Members that may bring a label or a reference, or only look so. The members of one row have the same key. */
static const char *const members[][5] = {
    {"\"object_marking_refs\":[\"" GREEN "\"]", "\"object_marking_refs\":[\"" AMBER "\"]",
     "\"object_marking_refs\":[\"" GREEN "\",\"" AMBER "\"]"},
    {"\"granular_markings\":[{\"selectors\":[\"name\"],\"marking_ref\":\"" AMBER "\"}]"},
    {"\"labels\":[\"tlp:red\"]", "\"labels\":[\"TLP:AMBER+STRICT\"]", "\"labels\":[\"tlp:green\"]", "\"labels\":[\"TLP Amber\"]",
     "\"labels\":[\"tlp-red\"]"},
    {"\"description\":\"TLP:RED\"", "\"description\":\"see\\nTLP:AMBER\"", "\"description\":\"at /tlp/ in red\"",
     "\"description\":\"TLP: RED\""},
    {"\"x_tlp\":\"amber\"", "\"x_tlp\":\"RED\"", "\"x_tlp\":\"white\""},
    {"\"x_sample_ref\":" MALWARE, "\"x_sample_refs\":[" MALWARE "]", "\"x_used_by_refs\":[" MALWARE "]",
     "\"x_in\":[{\"a_ref\":" MALWARE "}]"},
    {"\"created_by_ref\":\"identity--3a1c5e7f-9b2d-4f60-8a1c-5e7f9b2d4f61\""},
};

static uint32_t below(uint64_t *seed, uint32_t bound) {
    *seed = *seed * 6364136223846793005u + 1442695040888963407u;
    return (uint32_t)(*seed >> 33) % bound;
}

/* Appends JSON with the same meaning: sometimes with blanks between its tokens, and with a character as an escape. */
static void respell(struct buf *out, const char *text, uint64_t *seed) {
    const size_t escaped = below(seed, 3) == 0 ? below(seed, (uint32_t)strlen(text)) : SIZE_MAX;
    bool in_string = false;
    for (size_t i = 0; text[i]; i++) {
        const bool plain = text[i] != '"' && text[i] != '\\' && (i == 0 || text[i - 1] != '\\');
        if (!in_string && below(seed, 4) == 0) buf_put_text(out, below(seed, 2) ? " " : "\r\n\t");
        if (in_string && plain && i == escaped)
            buf_put_format(out, "\\u%04x", (unsigned)text[i]);
        else
            buf_put_u8(out, (uint8_t)text[i]);
        in_string ^= text[i] == '"';
    }
}

static void object_put(struct buf *out, unsigned number, uint64_t *seed) {
    buf_put_format(out,
                   "{\"type\":\"tool\",\"spec_version\":\"2.1\",\"id\":\"tool--3a1c5e7f-9b2d-4f60-8a1c-%012u\",\"name\":\"t\","
                   "\"created\":\"2026-01-01T00:00:00.000Z\",\"modified\":\"2026-01-01T00:00:00.000Z\"",
                   number);
    for (size_t i = 0; i < countof(members); i++) {
        const char *member = members[i][below(seed, 5)];
        if (!member || below(seed, 5) != 0) continue;
        buf_put_u8(out, ',');
        respell(out, member, seed);
    }
    buf_put_text(out, "}\n");
}

struct parsed {
    unsigned labels; /* the labels found, one bit for each enum tlp */
    bool refers;
};

static void on_reference(void *context, struct bytes id, enum reference_kind kind) {
    (void)id;
    ((struct parsed *)context)->refers |= kind == REFERENCE_PROPERTY;
}

static enum err on_object(void *context, const struct item *item, const struct intake_place *place) {
    (void)place;
    if (item->tlp != TLP_NONE) ((struct parsed *)context)->labels |= 1u << item->tlp;
    return references_each(item->text, on_reference, context);
}

static void on_refusal(void *context, const struct intake_place *place, const char *id, const char *reason) {
    (void)context;
    (void)place;
    fail_msg("%s is refused: %s", id ? id : "the input", reason);
}

/* If the parser finds two labels or a reference, the prescan asks for the full pass. */
static void misses_nothing_that_the_parser_finds(void **state) {
    unsigned mixed = 0, referring = 0, spared = 0;
    (void)state;
    for (uint64_t round = 0; round < 4000; round++) {
        uint64_t seed = round;
        struct buf text = {0};
        struct parsed parsed = {0};
        struct prescan prescan = {0};
        const enum tlp least = round % 2 ? TLP_GREEN : TLP_NONE;
        const struct intake_options options = {
            .format = INTAKE_STIX, .tlp = least, .context = &parsed, .accept = on_object, .refuse = on_refusal};
        object_put(&text, 1, &seed);
        object_put(&text, 2, &seed);
        struct intake *intake = intake_new(&options);
        assert_int_equal(intake_feed(intake, bytes_of_buf(&text)), OK);
        assert_int_equal(intake_finish(intake), OK);
        intake_free(intake);
        assert_int_equal(prescan_feed(&prescan, bytes_of_buf(&text), true), text.size);
        const bool differ = (parsed.labels & (parsed.labels - 1)) != 0, full_pass = prescan_mixed(&prescan, least);
        if (!full_pass && (differ || (parsed.refers && !prescan.refers)))
            fail_msg("missed in %.*s", (int)text.size, (char *)text.data);
        mixed += differ;
        referring += parsed.refers;
        spared += !full_pass && !prescan.refers;
        buf_free(&text);
    }
    assert_true(mixed > 300 && referring > 300 && spared > 300); /* the inputs reach all three outcomes */
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(finds_labels_and_references),
                                       cmocka_unit_test(misses_nothing_that_the_parser_finds)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
