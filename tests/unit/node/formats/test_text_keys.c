/* text_keys: an index of these keys never hides a text that person_find would match, and rules out most others. */
#include "node/formats/text/text_keys.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>

#include <cmocka.h>

#define COUNT(table) (countof(table))

static void key_keep(void *context, struct bytes key) {
    buf_put_u8(context, (uint8_t)key.size);
    buf_put(context, key);
}

static void seed_keep(void *context, struct bytes seed) { text_keys_expand(seed, key_keep, context); }

static uint64_t key_places(void *context, struct bytes key) {
    const struct buf *keys = context;
    for (size_t at = 0; at < keys->size; at += 1u + keys->data[at])
        if (bytes_equal(key, bytes_of(keys->data + at + 1, keys->data[at]))) return 1;
    return 0;
}

struct tally {
    size_t matches, others, ruled_out;
};

static void compare(struct tally *tally, const char *value, const char *text, bool record) {
    struct person_wanted wanted;
    struct buf keys = {0};
    for (struct bytes rest = bytes_of_text(text); rest.size > 0;) text_keys_of(text_keys_piece(&rest), record, seed_keep, &keys);
    person_wanted_of(&wanted, bytes_of_text(value));
    const bool match =
        person_find(&wanted, bytes_of_text(text), bytes_of_text(record ? "identity" : "note")).closeness != PERSON_ABSENT;
    const bool possible = text_keys_where(&wanted, key_places, &keys) & 1;
    if (match && !possible) fail_msg("'%s' is hidden in %s (record: %d)", value, text, record);
    tally->matches += match;
    tally->others += !match;
    tally->ruled_out += !possible;
    buf_free(&keys);
}

static uint32_t draw(uint32_t *seed, size_t count) {
    *seed = *seed * 1664525 + 1013904223;
    return (*seed >> 8) % (uint32_t)count;
}

/* Appends the word, one time in three with a typing error. */
static void word_put(struct buf *out, const char *word, uint32_t *seed) {
    const size_t size = strlen(word), start = out->size;
    buf_put_text(out, word);
    if (size < 4 || (word[0] & 0x80) || strpbrk(word, "\\ü")) return;
    uint8_t *at = out->data + start + 1 + draw(seed, size - 2), letter = *at;
    switch (draw(seed, 12)) {
    case 0: *at = (uint8_t)('a' + draw(seed, 26)); break;
    case 1:
        *at = at[1];
        at[1] = letter;
        break;
    case 2: memmove(at, at + 1, (size_t)(out->data + --out->size - at)); break;
    case 3: buf_put_u8(out, 'r'); break;
    default: break;
    }
}

static void test_names(void **state) {
    static const char *const words[] = {"Anna", "anna",     "Müller",      "M\\u00fcller", "Mohamed", "Muhammad",
                                        "محمد", "Сергей",   "Sergey",      "Abdul",        "Rahman",  "al",
                                        "Ben",  "Li",       "Abdulrahman", "Jong",         "un",      "Jongun",
                                        "J.",   "Fernando", "Kowalenko",   "Papadopoulos", "O'Neill", "van"};
    static const char *const gaps[] = {" ", " ", " ", " ", "-", ", ", "\\n", "\",\"", " de "};
    struct tally tally = {0};
    uint32_t seed = 39;
    (void)state;
    for (size_t turn = 0; turn < 6000; turn++) {
        struct buf value = {0}, text = {0};
        const size_t first = draw(&seed, COUNT(words)); /* neighbours in the table, so that many match */
        for (size_t left = 1 + draw(&seed, 3); left > 0; left--)
            buf_put_format(&value, "%s%s", words[(first + draw(&seed, 4)) % COUNT(words)], left > 1 ? " " : "");
        for (size_t left = 1 + draw(&seed, 5); left > 0; left--) {
            word_put(&text, words[(first + draw(&seed, 5)) % COUNT(words)], &seed);
            buf_put_text(&text, gaps[draw(&seed, COUNT(gaps))]);
        }
        buf_put_u8(&value, 0);
        buf_put_u8(&text, 0);
        compare(&tally, (const char *)value.data, (const char *)text.data, turn % 2);
        buf_free(&value);
        buf_free(&text);
    }
    assert_true(tally.matches > 1000 && tally.ruled_out > tally.others / 2);
}

/* Each value matches in its own text, and is ruled out in the others. */
static void test_values(void **state) {
    static const char *const pairs[][2] = {
        {"evil.example", "seen at EVIL.example."},
        {"https://bad.example/a?b=1", "{\"url\":\"https://bad.example/a?b=1\"}"},
        {"box@mail.example", "wrote to:\\nbox\\u0040mail.example"},
        {"192.0.2.77", "from 192.0.2.77, twice"},
        {"+43 660 555 0123", "call 0660/555 01 23"},
        {"GB82WEST12345698765432", "paid to GB82 WEST 1234 5698 7654 32"},
        {"plate:W 12345 X", "a van, W-12345X"},
        {"malware--0c7b5b88-8ff7-4a4d-aa9d-feb398cd0061", "[\"malware--0c7b5b88-8ff7-4a4d-aa9d-feb398cd0061\"]"},
    };
    struct tally tally = {0};
    (void)state;
    for (size_t i = 0; i < COUNT(pairs); i++)
        for (size_t k = 0; k < COUNT(pairs); k++) compare(&tally, pairs[i][0], pairs[k][1], false);
    assert_int_equal(tally.matches, COUNT(pairs));
    assert_int_equal(tally.ruled_out, tally.others);
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_names), cmocka_unit_test(test_values)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
