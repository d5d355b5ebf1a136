#include "node/formats/text/latin.h"

#include <assert.h>
#include <pthread.h>
#include <stdlib.h>
#include <unistr.h>

#define LETTERS_MAX 0x32400 /* the end of the Chinese characters; no letter comes later */

static const uint8_t letters_text[] = {
#embed "node/formats/text/letters.txt" suffix(, 0)
};
static const uint8_t letters_former_text[] = {
#embed "node/formats/text/letters_former.txt" suffix(, 0)
};

static struct latin today[LETTERS_MAX], former[LETTERS_MAX];
static uint32_t lowers[LETTERS_MAX];       /* 0: the letter has no other lower-case form */
static uint64_t changed[LETTERS_MAX / 64]; /* a bit for each letter that `former` has */
static pthread_once_t once = PTHREAD_ONCE_INIT;

/* --- reading the tables --- */

static uint32_t code_take(const char **at) {
    char *end;
    const uint32_t code = (uint32_t)strtoul(*at, &end, 16);
    assert(end > *at && code < LETTERS_MAX);
    *at = end;
    return code;
}

static enum latin_script script_take(const char **at) {
    static const char *const names[] = {" gap", " mark", " plain", " cyrillic", " greek", " abjad", " syllable", " other", " none"};
    enum latin_script script = LATIN_GAP;
    while (script < LATIN_NONE && strncmp(*at, names[script], strlen(names[script])) != 0) script++;
    *at += strlen(names[script]);
    return script;
}

/* Reads one letter's entry, which may be empty, and returns its end. */
static const char *letter_take(struct latin *table, uint32_t letter, enum latin_script script, const char *at) {
    struct latin *latin = &table[letter];
    uint32_t lower = letter;
    if (*at == '?') script = LATIN_NONE;
    *latin = (struct latin){.script = script & 0x7f};
    for (size_t size = 0; (*at >= 'a' && *at <= 'z') || (*at >= '0' && *at <= '9'); size++) latin->text[size] = *at++;
    latin->small = *at == '*';
    at += *at == '*' || *at == '-' || *at == '?';
    if (*at == '=') {
        at++;
        lower = code_take(&at);
    }
    if (script == LATIN_NONE) (void)u8_uctomb((uint8_t *)latin->text, lower, 4);
    if (table == former) changed[letter / 64] |= 1ull << letter % 64;
    if (table == today && lower != letter) lowers[letter] = lower;
    return at;
}

static void table_read(struct latin *table, const char *at) {
    for (; *at; at = strchr(at, '\n') + 1) {
        if (*at == '#') continue;
        uint32_t letter = code_take(&at), last = 0;
        if (*at == '.') {
            at += 2;
            last = code_take(&at);
        }
        const enum latin_script script = script_take(&at);
        for (; letter <= last; letter++) (void)letter_take(table, letter, script, "");
        for (; *at == ' '; letter++) at = letter_take(table, letter, script, at + 1);
    }
}

static void tables_read(void) {
    table_read(today, (const char *)letters_text);
    table_read(former, (const char *)letters_former_text);
}

/* Is the letter within the tables? Reads them at the first call. */
static bool tabled(uint32_t letter) { return letter >= 0x80 && letter < LETTERS_MAX && pthread_once(&once, tables_read) == 0; }

/* --- letters --- */

/* From a table, since a struct that is put together byte by byte is slow to return. */
#define DIGIT(c)  [c] = {{c}, LATIN_PLAIN, 1}
#define LETTER(c) DIGIT(c), [(c)-0x20] = {{c}, LATIN_PLAIN, 0}
static const struct latin ascii[0x80] = {DIGIT('0'),
                                         DIGIT('1'),
                                         DIGIT('2'),
                                         DIGIT('3'),
                                         DIGIT('4'),
                                         DIGIT('5'),
                                         DIGIT('6'),
                                         DIGIT('7'),
                                         DIGIT('8'),
                                         DIGIT('9'),
                                         LETTER('a'),
                                         LETTER('b'),
                                         LETTER('c'),
                                         LETTER('d'),
                                         LETTER('e'),
                                         LETTER('f'),
                                         LETTER('g'),
                                         LETTER('h'),
                                         LETTER('i'),
                                         LETTER('j'),
                                         LETTER('k'),
                                         LETTER('l'),
                                         LETTER('m'),
                                         LETTER('n'),
                                         LETTER('o'),
                                         LETTER('p'),
                                         LETTER('q'),
                                         LETTER('r'),
                                         LETTER('s'),
                                         LETTER('t'),
                                         LETTER('u'),
                                         LETTER('v'),
                                         LETTER('w'),
                                         LETTER('x'),
                                         LETTER('y'),
                                         LETTER('z'),
                                         ['\''] = {.script = LATIN_MARK}};

struct latin latin_of(uint32_t letter) {
    return letter < 0x80 ? ascii[letter] : tabled(letter) ? today[letter] : (struct latin){0};
}

bool latin_changed(uint32_t letter) { return tabled(letter) && (changed[letter / 64] >> letter % 64 & 1); }

struct latin latin_former(uint32_t letter) {
    return latin_changed(letter) ? former[letter] : latin_of(letter);
}

uint32_t latin_lower(uint32_t letter) {
    if (letter < 0x80) return letter >= 'A' && letter <= 'Z' ? letter | 0x20 : letter;
    return tabled(letter) && lowers[letter] != 0 ? lowers[letter] : letter;
}

/* Decodes an escape such as "\u00fc" at the start of the text; 0 if there is none. */
static uint32_t escaped(const uint8_t *at, size_t size) {
    uint8_t unit[2];
    return size >= 6 && at[0] == '\\' && at[1] == 'u' && hex_decode(unit, 2, bytes_of(at + 2, 4)) ? get_be16(unit) : 0;
}

uint32_t latin_next(struct bytes *text) {
    const uint8_t *at = text->data;
    if (at[0] < 0x80 && at[0] != '\\') {
        *text = bytes_of(at + 1, text->size - 1);
        return at[0];
    }
    ucs4_t letter = escaped(at, text->size);
    int size = 1;
    if (letter != 0) {
        const uint32_t trail = letter >> 10 == 0xd800 >> 10 ? escaped(at + 6, text->size - 6) : 0;
        size = trail >> 10 == 0xdc00 >> 10 ? 12 : 6;
        if (size == 12) letter = 0x10000 + ((letter & 0x3ff) << 10 | (trail & 0x3ff));
    } else if (at[0] == '\\' && text->size > 1 && (at[1] == 'n' || at[1] == 'r' || at[1] == 't')) {
        letter = ' ';
        size = 2;
    } else if (at[0] < 0x80) {
        letter = at[0];
    } else if ((size = u8_mbtoucr(&letter, at, text->size)) < 0) {
        letter = ' ';
        size = 1;
    }
    *text = bytes_of(at + size, text->size - (size_t)size);
    return letter;
}
