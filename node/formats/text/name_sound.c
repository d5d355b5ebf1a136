/* The keys that different spellings of a name share. Implements the second half of name.h. Indexes, ledgers and other agencies hold
   these keys: see comparison_keys.h before you change them. */
#include "node/formats/text/name.h"

#include "node/base/hashtable.h"
#include "node/base/texts.h"

#include <stdio.h>
#include <stdlib.h>
#include <sys/param.h>

#define COUNT(table) (countof(table))
/* most letters with two pronunciations that vary independently in one word; any later ones vary together with the last of these */
#define CHOICES_MAX 3

static bool vowel(char letter) {
    return letter == 'a' || letter == 'e' || letter == 'i' || letter == 'o' || letter == 'u' || letter == 'y';
}

/* A quick test whether any row of the tables of spellings and sounds can match at `text`: each row has one of a few letters in
   first place, or one of a few in second place. */
static bool row_possible(const char *text, size_t size) {
    switch (text[0]) {
    case 'c':
    case 'g':
    case 'j':
    case 'q':
    case 'w':
    case 'x':
    case 'y': return true;
    default: break;
    }
    if (size < 2) return false;
    switch (text[1]) {
    case 'e':
    case 'u': return text[0] == 'a' || text[0] == 'o' || text[0] == 'u';
    case 'c':
    case 'h':
    case 'j':
    case 's':
    case 'z': return !vowel(text[0]);
    default: return false;
    }
}

/* --- spelling --- */

static const struct {
    const char *from, *to;
} alike[] = {{"sch", "s"}, {"ae", "a"}, {"oe", "o"}, {"ue", "u"}, {"sh", "s"}, {"ch", "h"}, {"kh", "h"},
             {"zh", "z"},  {"ts", "z"}, {"tz", "z"}, {"ph", "f"}, {"th", "t"}, {"ck", "k"}, {"ou", "u"},
             {"y", "i"},   {"j", "i"},  {"w", "v"},  {"c", "k"},  {"q", "k"},  {"x", "ks"}};

size_t name_spelling(char out[static NAME_WORD_BYTES], const char *latin, size_t size) {
    size_t length = 0;
    for (size_t at = 0; at < size && length + 2 < NAME_WORD_BYTES;) {
        const char single[2] = {latin[at], 0}, *to = single;
        size_t taken = 1;
        for (size_t i = row_possible(latin + at, size - at) ? 0 : COUNT(alike); i < COUNT(alike); i++) {
            if (alike[i].from[0] != latin[at]) continue;
            const size_t from = strlen(alike[i].from);
            if (from > size - at || memcmp(latin + at, alike[i].from, from) != 0) continue;
            to = alike[i].to;
            taken = from;
            break;
        }
        for (; *to; to++) {
            const bool doubled = length > 0 && out[length - 1] == *to && *to >= 'a' && *to <= 'z'; /* "Anna" is "Ana" */
            if (!doubled) out[length++] = *to;
        }
        at += taken;
    }
    out[length] = 0;
    return length;
}

static int spelling_compare(const void *a, const void *b) { return strcmp(a, b); }

void name_sorted(char out[static NAME_SORTED_BYTES], const struct name *name) {
    char words[NAME_WORDS_MAX][NAME_WORD_BYTES];
    for (size_t i = 0; i < name->count; i++) name_spelling(words[i], name->words[i].latin, name->words[i].size);
    qsort(words, name->count, sizeof *words, spelling_compare);
    out[0] = 0;
    for (size_t i = 0, size = 0; i < name->count; i++)
        size += (size_t)snprintf(out + size, NAME_SORTED_BYTES - size, "%s%s", i > 0 ? " " : "", words[i]);
}

/* --- the consonants of a word --- */

/* A row of the table of sounds: a sequence of letters, and its consonant classes in the first and the second pronunciation (null:
   the same). The first row that fits is used. */
struct sound {
    const char *from, *first, *second;
    enum latin_script script; /* the row holds only for words of this script; 0: for all */
};

static const struct sound sounds[] = {
    {"bh", "P", "F", LATIN_ABJAD},
    {"ph", "F", "P", LATIN_ABJAD},
    {"dh", "T", "S", LATIN_ABJAD},
    {"th", "T", "S", LATIN_ABJAD},
    {"j", "S", "K", LATIN_ABJAD},    /* in Arabic and Hebrew script, j has two pronunciations: Jamal, Gamal */
    {"g", "K", "H", LATIN_CYRILLIC}, /* in Cyrillic, g has two readings: Sergey, Serhiy */
    {"ch", "S", NULL, LATIN_CYRILLIC},
    {"j", "S", NULL, LATIN_SYLLABLE},
    {"chtch", "S", NULL, 0},
    {"tsch", "S", NULL, 0},
    {"dsch", "S", NULL, 0},
    {"shch", "S", NULL, 0},
    {"sch", "S", NULL, 0},
    {"tch", "S", NULL, 0},
    {"tsh", "S", NULL, 0},
    {"dzh", "S", NULL, 0},
    {"chr", "KR", "HR", 0},
    {"chl", "KL", "HL", 0},
    {"ch", "S", "H", 0}, /* ch sounds like S in English and French, and like H in German */
    {"kh", "K", "H", 0},
    {"sh", "S", NULL, 0},
    {"zh", "S", NULL, 0},
    {"ts", "S", NULL, 0},
    {"tz", "S", NULL, 0},
    {"dj", "S", "T", 0}, /* dj sounds like S in the French Djamel, and like T in the German Fedja */
    {"dz", "S", NULL, 0},
    {"cz", "S", NULL, 0},
    {"ph", "F", NULL, 0},
    {"th", "T", NULL, 0},
    {"dh", "T", NULL, 0},
    {"gh", "K", NULL, 0},
    {"bh", "P", NULL, 0},
    {"ck", "K", NULL, 0},
    {"cr", "KR", NULL, 0},
    {"cl", "KL", NULL, 0},
    {"ct", "KT", NULL, 0},
    {"cc", "K", "S", 0},
    {"c", "K", "S", 0},
    {"x", "KS", "S", 0},
    {"j", "S", "", 0},
};

/* The class of each letter from a to z; a blank: none. */
static const char classes[] = " PKT FKH SKLMN PKRST FFS S";

/* Returns the sound classes of the letters at `at`, and in *taken how many letters they cover. The result may point into
   `single`. */
static struct sound sound_at(const struct name_word *word, size_t at, size_t *taken, char single[static 2]) {
    const char *text = word->latin + at;
    *taken = 2;
    /* The Arabic article, alone and in "Abdul...". Names such as Alexander get a second reading, which does no harm. */
    const bool article = (at == 0 || ((at == 3 || at == 4) && text_begins(word->latin, "abd"))) && vowel(text[0]) && text[1] == 'l';
    if (article && word->size >= at + 5 && (at > 0 || (strchr("ae", text[0]) && (!vowel(text[2]) || word->script == LATIN_ABJAD))))
        return (struct sound){.first = "L", .second = ""};
    /* an initial "ou" before a vowel sounds like w: Oualid, Walid */
    if (at == 0 && text_begins(text, "ou") && vowel(text[2])) return (struct sound){.first = "F"};
    for (size_t i = row_possible(text, word->size - at) ? 0 : COUNT(sounds); i < COUNT(sounds); i++) {
        if (sounds[i].from[0] != text[0] || !text_begins(text, sounds[i].from)) continue;
        if (sounds[i].script != 0 && sounds[i].script != word->script) continue;
        *taken = strlen(sounds[i].from);
        return sounds[i];
    }
    *taken = 1;
    if (text[0] == 'w' && at > 0 && (!vowel(text[1]) || text[1] == 'y')) return (struct sound){.first = "", .second = "F"};
    single[0] = text[0] >= 'a' && text[0] <= 'z' ? classes[text[0] - 'a'] : text[0];
    single[1] = 0;
    return (struct sound){.first = single[0] == ' ' ? "" : single};
}

/* Writes one reading; each bit of `choices` picks the second class of one ambiguous letter. Returns the number of these letters. */
static unsigned reading_write(char out[static NAME_SOUND_BYTES], const struct name_word *word, unsigned choices) {
    unsigned ambiguous = 0;
    size_t size = 0, taken;
    for (size_t at = 0; at < word->size; at += taken) {
        char single[2];
        const struct sound sound = sound_at(word, at, &taken, single);
        const char *put = sound.first;
        if (sound.second && choices >> (ambiguous < CHOICES_MAX ? ambiguous : CHOICES_MAX - 1) & 1) put = sound.second;
        ambiguous += sound.second != NULL;
        /* A class counts once even across vowels, because Arabic script does not show whether there was one. */
        for (; *put && size + 1 < NAME_SOUND_BYTES; put++)
            if (size == 0 || out[size - 1] != *put) out[size++] = *put;
    }
    if (size > 1 && out[size - 1] == 'H') size--; /* a final H is dropped, so that Fatimah sounds like Fatima */
    if (size == 0) out[size++] = 'A';
    out[size] = 0;
    return ambiguous;
}

static void reading_add(struct name_sounds *out, const struct name_word *word, unsigned choices) {
    size_t same = 0;
    reading_write(out->list[out->count], word, choices);
    while (strcmp(out->list[same], out->list[out->count]) != 0) same++;
    out->count += same == out->count;
}

/* --- other spellings of a word --- */

/* Ways to write a word in Latin letters that look at more than one letter at a time: that of passports (ELOT 743 in Greece,
   "sht" and "h" in Bulgaria), and two by sound, which keep or drop the nasals within a Greek word. */
enum { PASSPORT = 1, NASAL = 2, PLAIN = 4, ALL_WAYS = 7 };
enum place { ANYWHERE, AT_START, AT_END };

/* `from` is in the letters of latin_of, which gives y for an accented υ. The first row that fits is used. */
static const struct respelling {
    enum latin_script script;
    unsigned ways;
    enum place place;
    const char *from, *to;
} respellings[] = {
    {LATIN_CYRILLIC, PASSPORT, ANYWHERE, "shch", "sht"},
    {LATIN_CYRILLIC, PASSPORT, ANYWHERE, "kh", "h"},
    {LATIN_GREEK, ALL_WAYS, ANYWHERE, "ay", "av"},
    {LATIN_GREEK, ALL_WAYS, ANYWHERE, "ey", "ev"},
    {LATIN_GREEK, ALL_WAYS, ANYWHERE, "iy", "iv"},
    {LATIN_GREEK, ALL_WAYS, ANYWHERE, "iu", "iv"},
    {LATIN_GREEK, ALL_WAYS, AT_START, "mp", "b"},
    {LATIN_GREEK, ALL_WAYS, AT_END, "mp", "b"},
    {LATIN_GREEK, ALL_WAYS, ANYWHERE, "gx", "nx"},
    {LATIN_GREEK, ALL_WAYS, ANYWHERE, "gch", "nch"},
    {LATIN_GREEK, PASSPORT | NASAL, ANYWHERE, "gg", "ng"},
    {LATIN_GREEK, NASAL | PLAIN, AT_START, "nt", "d"},
    {LATIN_GREEK, NASAL | PLAIN, AT_START, "gk", "g"},
    {LATIN_GREEK, NASAL | PLAIN, AT_START, "gi", "y"},
    {LATIN_GREEK, NASAL | PLAIN, AT_START, "ge", "ye"},
    {LATIN_GREEK, NASAL | PLAIN, ANYWHERE, "ch", "h"},
    {LATIN_GREEK, NASAL, ANYWHERE, "gk", "ng"},
    {LATIN_GREEK, PLAIN, ANYWHERE, "mp", "b"},
    {LATIN_GREEK, PLAIN, ANYWHERE, "nt", "d"},
    {LATIN_GREEK, PLAIN, ANYWHERE, "gg", "g"},
    {LATIN_GREEK, PLAIN, ANYWHERE, "gi", "y"},
};

static const struct respelling *respelling_at(const struct name_word *word, size_t at, unsigned way) {
    for (const struct respelling *row = respellings; row < respellings + COUNT(respellings); row++) {
        if (row->script != word->script || !(row->ways & way) || !text_begins(word->latin + at, row->from)) continue;
        if (row->place == ANYWHERE || (row->place == AT_START ? at == 0 : at + strlen(row->from) == word->size)) return row;
    }
    return NULL;
}

/* False: this way changes nothing. No row makes a word longer. */
static bool respell(struct name_word *out, const struct name_word *word, unsigned way) {
    bool changed = false;
    *out = (struct name_word){.script = LATIN_PLAIN};
    for (size_t at = 0; at < word->size;) {
        const struct respelling *row = respelling_at(word, at, way);
        const size_t size = row ? strlen(row->to) : 1;
        memcpy(out->latin + out->size, row ? row->to : word->latin + at, size);
        out->size += size;
        at += row ? strlen(row->from) : 1;
        changed |= row != NULL;
    }
    return changed;
}

void name_sounds(struct name_sounds *out, const struct name_word *word) {
    struct name_word other;
    out->count = out->own = 1;
    if (word->script == LATIN_NONE) {
        /* A word without a Latin form matches only itself. Its key is a hash, so that all letters of a long word count. */
        uint64_t hash = 0xcbf29ce484222325;
        hash = fnv_add(hash, bytes_of(word->latin, word->size));
        snprintf(out->list[0], NAME_SOUND_BYTES, "#%016llx", (unsigned long long)hash);
        return;
    }
    const unsigned ambiguous = reading_write(out->list[0], word, 0);
    for (unsigned choices = 1; choices < 1u << (ambiguous < CHOICES_MAX ? ambiguous : CHOICES_MAX); choices++)
        reading_add(out, word, choices);
    out->own = out->count;
    /* One reading is enough, for whoever has that spelling makes all of them. */
    for (unsigned way = PASSPORT; way <= PLAIN && (word->script == LATIN_GREEK || word->script == LATIN_CYRILLIC); way *= 2)
        if (respell(&other, word, way)) reading_add(out, &other, 0);
}

/* --- the keys of a whole name --- */

/* A word of a name, or two neighbours as one. */
struct unit {
    struct name_sounds sounds;
    unsigned words; /* a bit for each word in it */
};

#define OWN_KEYS_MAX       32
#define RESPELLED_KEYS_MAX 12

struct keys {
    char list[NAME_KEYS_MAX][NAME_KEY_BYTES];
    size_t count, most;
};

static void key_add(struct keys *keys, const char *a, const char *b) {
    if (keys->count == keys->most) return;
    const bool turned = b[0] && strcmp(a, b) > 0;
    size_t same = 0;
    snprintf(keys->list[keys->count], NAME_KEY_BYTES, "%s%s%s", turned ? b : a, b[0] ? " " : "", turned ? a : b);
    while (strcmp(keys->list[same], keys->list[keys->count]) != 0) same++;
    keys->count += same == keys->count;
}

/* Do others write these neighbours as one word? So it is with the given names of East Asia: "Jong-un", "Jong Un", "Jongun". */
static bool joinable(const struct name *name, size_t second) {
    const struct name_word *a = &name->words[second - 1], *b = &name->words[second];
    return name->count > 2 && (b->hyphenated || b->script == LATIN_SYLLABLE || (name->count == 3 && a->size + b->size <= 9));
}

static size_t units_of(struct unit units[static 2 * NAME_WORDS_MAX], const struct name *name) {
    size_t count = 0;
    for (; count < name->count; count++) {
        name_sounds(&units[count].sounds, &name->words[count]);
        units[count].words = 1u << count;
    }
    for (size_t i = 1; i < name->count; i++) {
        if (!joinable(name, i)) continue;
        const struct name_word both = name_word_joined(&name->words[i - 1], &name->words[i]);
        name_sounds(&units[count].sounds, &both);
        units[count++].words = 3u << (i - 1);
    }
    return count;
}

static size_t readings_of(const struct unit *unit, bool respelled) { return respelled ? unit->sounds.count : unit->sounds.own; }

/* Makes a key from the sounds of each pair of words. The likelier pronunciations of all pairs come first, so that the limit on keys
   drops only rare ones. */
static void pairs_add(struct keys *keys, const struct unit *units, size_t count, bool respelled) {
    size_t longest = 0;
    for (size_t i = 0; i < count; i++) longest = MAX(longest, readings_of(&units[i], respelled));
    for (size_t i = 0; count == 1 && i < longest; i++) key_add(keys, units[0].sounds.list[i], "");
    for (size_t rank = 0; rank + 1 < 2 * longest; rank++)
        for (const struct unit *a = units; a < units + count; a++)
            for (const struct unit *b = a + 1; b < units + count; b++)
                for (size_t i = 0; !(a->words & b->words) && i <= rank && i < readings_of(a, respelled); i++)
                    if (rank - i < readings_of(b, respelled)) key_add(keys, a->sounds.list[i], b->sounds.list[rank - i]);
}

/* --- words that the Arabic article joins --- */

#define COMPOUND_UNITS_MAX 2
#define SUN_LETTERS        "tdrzsn" /* before these the article's l is not spoken: "Nur al-Din", "Nureddin" */

/* Is this the article, as a word of its own before `next`: "al", or "ur" before "Rahman"? */
static bool article_alone(const char *word, size_t size, const struct name_word *next) {
    const bool assimilated = size > 1 && strchr(SUN_LETTERS, word[1]) && text_begins(next->latin, word + 1);
    return size > 1 && size < 4 && vowel(word[0]) && (assimilated || strcmp(word + 1, "l") == 0);
}

/* Takes the article off the one of two neighbours that has it: "Nurul Islam", "نور الإسلام". False: neither has. */
static bool article_off(struct name_word *first, struct name_word *second) {
    if (second->script == LATIN_ABJAD && second->size > 3 && text_begins(second->latin, "al")) {
        second->size -= 2;
        memmove(second->latin, second->latin + 2, second->size + 1);
        return true;
    }
    if (first->script != LATIN_PLAIN || first->size < 4 || !strchr("uo", first->latin[first->size - 2])) return false;
    if (!article_alone(first->latin + first->size - 2, 2, second)) return false;
    first->latin[--first->size] = 0;
    return true;
}

/* The sounds of two words that are written as one, with the article between them. */
static void compound_sounds(struct name_sounds *out, const struct name_word *first, const struct name_word *second) {
    /* A y adds no consonant, and keeps its neighbours from being read as one. */
    static const struct name_word links[] = {{.latin = "l", .size = 1}, {.latin = "y", .size = 1}};
    out->count = 0;
    for (size_t i = 0; i < (strchr(SUN_LETTERS, second->latin[0]) ? 2 : 1); i++) {
        const struct name_word front = name_word_joined(first, &links[i]);
        struct name_word whole = name_word_joined(&front, second);
        char room[NAME_SOUND_BYTES];
        whole.script = LATIN_ABJAD;
        const unsigned ambiguous = reading_write(room, &whole, 0);
        for (unsigned choices = 0; choices < 1u << MIN(ambiguous, 2); choices++) reading_add(out, &whole, choices);
    }
    out->own = out->count;
}

/* Reads the name with one unit for any two words that the article joins: "Dhu al-Faqar" is "Zulfiqar". Returns the number of units;
   0: it joins none, or the name is so long that its other words meet anyway. */
static size_t compounds_of(struct unit units[static COMPOUND_UNITS_MAX], struct bytes text) {
    struct name_word last = {.size = 0}, word, next;
    size_t count = 0;
    bool joined = false, article = false;
    for (bool more = name_word_next(&next, &text); more;) {
        word = next;
        more = name_word_next(&next, &text);
        if (more && word.script == LATIN_PLAIN && article_alone(word.latin, word.size, &next)) {
            article = true;
            continue;
        }
        if (name_word_minor(&word)) continue;
        if (last.size > 0 && word.script != LATIN_NONE && (article || article_off(&last, &word))) {
            compound_sounds(&units[count - 1].sounds, &last, &word);
            last.size = 0;
            joined = true;
        } else {
            if (count == COMPOUND_UNITS_MAX) return 0;
            name_sounds(&units[count].sounds, &word);
            units[count].words = 1u << count;
            count++;
            last = word;
            if (word.script == LATIN_NONE) last.size = 0;
        }
        article = false;
    }
    return joined && count > 1 ? count : 0;
}

void name_keys(const struct name *name, name_key_visit *visit, void *context) {
    struct unit units[2 * NAME_WORDS_MAX];
    struct keys keys = {.most = OWN_KEYS_MAX};
    struct name former;
    const size_t count = units_of(units, name);
    bool respelled = false;
    pairs_add(&keys, units, count, false);
    for (size_t i = 0; i < count; i++) respelled |= units[i].sounds.count > units[i].sounds.own;
    keys.most += RESPELLED_KEYS_MAX;
    if (respelled) pairs_add(&keys, units, count, true);
    keys.most = NAME_KEYS_MAX;
    if (name_read_former(&former, name)) pairs_add(&keys, units, units_of(units, &former), false);
    if (name->count > 1) pairs_add(&keys, units, compounds_of(units, name->text), false);
    for (size_t i = 0; i < keys.count; i++) visit(context, keys.list[i]);
}
