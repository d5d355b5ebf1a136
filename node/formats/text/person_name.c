/* Finds a name in a text. Implements the last part of person.h. */
#include "node/formats/text/person.h"

/* in prose, the words of a name may lie this many bytes from one of them, times the number of words in the name */
#define NEAR_BYTES  32
#define SLACK_WORDS 2 /* other words that may stand among those of a name, such as middle names */

/* True if the words differ by at most one inserted, deleted or replaced letter, or one transposition. */
static bool nearly(const char *a, size_t a_size, const char *b, size_t b_size) {
    size_t same = 0, end = 0;
    if (a_size > b_size) return nearly(b, b_size, a, a_size);
    if (b_size - a_size > 1) return false;
    while (same < a_size && a[same] == b[same]) same++;
    while (end < a_size - same && a[a_size - 1 - end] == b[b_size - 1 - end]) end++;
    size_t rest = a_size - same - end;
    if (b_size > a_size) return rest == 0;
    return rest <= 1 || (rest == 2 && a[same] == b[same + 1] && a[same + 1] == b[same]);
}

/* --- quick filter: a word's set of letters rules out most words --- */

#define LETTER(letter) (1u << ((letter) - 'a'))
#define DIGIT          (1u << 26)
/* flag for a byte that may belong to a word, but whose letter is known only after decoding: a backslash, an apostrophe or a
   non-ASCII byte */
#define SPECIAL (1u << 27)

#define BOTH(letter, bits) [(letter)] = (bits), [(letter) - 'a' + 'A'] = (bits)

/* For each ASCII character, a bit set of the letters that it may become in a word's spelling-independent search key. 0: the
   character separates words. */
static const uint32_t GIVES[128] = {
    BOTH('a', LETTER('a')), BOTH('b', LETTER('b')), BOTH('c', LETTER('k')), BOTH('d', LETTER('d')),
    BOTH('e', LETTER('e')), BOTH('f', LETTER('f')), BOTH('g', LETTER('g')), BOTH('h', LETTER('h')),
    BOTH('i', LETTER('i')), BOTH('j', LETTER('i')), BOTH('k', LETTER('k')), BOTH('l', LETTER('l')),
    BOTH('m', LETTER('m')), BOTH('n', LETTER('n')), BOTH('o', LETTER('o')), BOTH('p', LETTER('p') | LETTER('f')),
    BOTH('q', LETTER('k')), BOTH('r', LETTER('r')), BOTH('s', LETTER('s')), BOTH('t', LETTER('t') | LETTER('z')),
    BOTH('u', LETTER('u')), BOTH('v', LETTER('v')), BOTH('w', LETTER('v')), BOTH('x', LETTER('k') | LETTER('s')),
    BOTH('y', LETTER('i')), BOTH('z', LETTER('z')), ['0'] = DIGIT,          ['1'] = DIGIT,
    ['2'] = DIGIT,          ['3'] = DIGIT,          ['4'] = DIGIT,          ['5'] = DIGIT,
    ['6'] = DIGIT,          ['7'] = DIGIT,          ['8'] = DIGIT,          ['9'] = DIGIT,
    ['\\'] = SPECIAL,       ['\''] = SPECIAL};

static uint32_t gives(uint8_t byte) { return byte < 0x80 ? GIVES[byte] : SPECIAL; }

static uint32_t letters_of(const char *key) {
    uint32_t letters = 0;
    for (; *key; key++) letters |= *key >= 'a' && *key <= 'z' ? LETTER(*key) : DIGIT;
    return letters;
}

/* --- comparing two words --- */

static bool spelled_alike(const struct person_word *wanted, const char *spelling, size_t size, enum person_closeness *out) {
    const bool same = size == wanted->size && memcmp(spelling, wanted->spelling, size) == 0;
    const bool slips = size > 3 && wanted->size > 3 && wanted->script != LATIN_SYLLABLE && wanted->script != LATIN_NONE;
    *out = same ? PERSON_SAME_WORDS : PERSON_SPELLING;
    return same || (slips && nearly(spelling, size, wanted->spelling, wanted->size));
}

static void word_prepare(struct person_word *out, const struct name_word *word, unsigned words) {
    out->size = name_spelling(out->spelling, word->latin, word->size);
    name_sounds(&out->sounds, word);
    out->script = word->script;
    out->words = words;
    out->long_word = word->size > 2 && word->script != LATIN_SYLLABLE;
}

/* The word's first vowel as 'a', 'e' (e, i) or 'o' (o, u). The i of "iu" stands for a y. */
static char vowel_first(const char *spelling) {
    const char *at = strpbrk(spelling, "aeiou");
    if (at && at[0] == 'i' && at[1] && strchr("aou", at[1])) at++;
    return !at ? 0 : *at == 'i' ? 'e' : *at == 'u' ? 'o' : *at;
}

/* Returns the length of a phonetic key (a string of consonant classes) that both words have; 0: there is none. A key of one or two
   consonants says little, so the first vowels must then be alike too, unless a script omits vowels. */
static size_t sound_shared(const struct person_word *a, const struct person_word *b) {
    const bool vowels =
        a->script == LATIN_ABJAD || b->script == LATIN_ABJAD || vowel_first(a->spelling) == vowel_first(b->spelling);
    for (size_t i = 0; i < a->sounds.count; i++)
        for (size_t k = 0; k < b->sounds.count; k++)
            if (strcmp(a->sounds.list[i], b->sounds.list[k]) == 0 && (vowels || strlen(a->sounds.list[i]) > 2))
                return strlen(a->sounds.list[i]);
    return 0;
}

/* True if the spellings differ only in their vowels. */
static bool consonants_equal(const char *a, const char *b) {
    for (;; a++, b++) {
        a += strspn(a, "aeiou");
        b += strspn(b, "aeiou");
        if (*a != *b || *a == 0) return *a == *b;
    }
}

/* Returns how closely a word of the text matches a word of the wanted name. `wary` demands a closer likeness of sound; it is set
   when a one-word name is sought in prose, where many words sound like any given one. */
static enum person_closeness words_compare(const struct person_word *wanted, const struct person_word *word, bool wary) {
    enum person_closeness closeness;
    const bool latin = wanted->script == LATIN_PLAIN && word->script == LATIN_PLAIN;
    if (wary && word->script == LATIN_SYLLABLE) return PERSON_ABSENT;
    if (spelled_alike(wanted, word->spelling, word->size, &closeness)) return closeness;
    /* Within Chinese or Korean script nobody respells a syllable. */
    if (wanted->script == LATIN_SYLLABLE && word->script == LATIN_SYLLABLE) return PERSON_ABSENT;
    const size_t shared = sound_shared(wanted, word);
    if (wary && (shared < 4 || (latin && !consonants_equal(wanted->spelling, word->spelling)))) return PERSON_ABSENT;
    return shared > 0 ? PERSON_CONSONANTS : PERSON_ABSENT;
}

/* --- the longer words, anywhere in the text --- */

/* A quick test whether a word with this set of `letters` can be spelled like the wanted one. One typing error takes at most one
   wanted letter away, and "x" is the only letter whose spelling is longer. */
static bool may_be(const struct person_word *wanted, uint32_t wanted_letters, uint32_t letters, size_t size) {
    const uint32_t missing = wanted_letters & ~letters;
    return (missing & (missing - 1)) == 0 && size + 2 >= wanted->size && __builtin_popcount(letters & ~wanted_letters) <= 5;
}

static struct person_match word_anywhere(const struct person_word *wanted, struct bytes text) {
    const uint8_t *at = text.data, *const end = text.data + text.size;
    const uint32_t wanted_letters = letters_of(wanted->spelling);
    struct person_match match;
    struct name_word word;
    char spelling[NAME_WORD_BYTES];
    while (at < end) {
        const uint8_t *const first = at;
        uint32_t letters = 0, bits = 0;
        for (; at < end && (bits = gives(*at)) != 0 && bits != SPECIAL; at++) letters |= bits;
        const size_t size = (size_t)(at - first);
        if ((at == end || bits != SPECIAL) && (size < 3 || !may_be(wanted, wanted_letters, letters, size))) {
            at += at < end;
            continue;
        }
        struct bytes rest = bytes_of(first, (size_t)(end - first));
        if (!name_word_next(&word, &rest)) break;
        at = rest.data;
        match.at = word.at;
        if (word.size < 3 || word.script == LATIN_SYLLABLE) continue;
        if (spelled_alike(wanted, spelling, name_spelling(spelling, word.latin, word.size), &match.closeness)) return match;
    }
    return (struct person_match){PERSON_ABSENT, NULL};
}

static struct person_match scattered_find(const struct person_wanted *wanted, struct bytes text) {
    struct person_match match = {PERSON_ABSENT, NULL};
    for (size_t turn = 0; wanted->by_words && turn < wanted->name_words; turn++) {
        const size_t i = (wanted->anchor + turn) % wanted->name_words;
        if (!wanted->words[i].long_word) continue;
        match = word_anywhere(&wanted->words[i], text);
        if (match.closeness == PERSON_ABSENT) return match;
    }
    if (wanted->by_words && wanted->name_words > 1) match.closeness = PERSON_SCATTERED;
    return match;
}

/* --- all words, together --- */

/* Words that follow each other in the text and may be a name. */
struct run {
    const struct person_wanted *wanted;
    bool record;
    struct name_word last;
    size_t count;
    /* bit i is set if word i of this run of the text's words has matched a word of the wanted name; only the first 64 words have a
       bit */
    uint64_t used;
    /* for each word of the wanted name: the position, from 1, of the text's word that last matched it, and how close that match
       was */
    size_t places[NAME_WORDS_MAX];
    struct person_match matches[NAME_WORDS_MAX], best;
};

/* Has this word of the wanted name matched one of the latest words read from the text? Older matches do not count. */
static bool run_has(const struct run *run, size_t word) {
    return run->places[word] > 0 && run->count - run->places[word] < run->wanted->name_words + SLACK_WORDS;
}

/* Matches the latest word read from the text, or the latest two joined (`span`), to that word of the wanted name whose match it
   improves most. */
static void run_assign(struct run *run, const struct name_word *text_word, size_t span) {
    const struct person_wanted *wanted = run->wanted;
    const struct person_word *chosen = NULL;
    struct person_word word;
    unsigned most = 0;
    enum person_closeness reached = PERSON_ABSENT;
    word_prepare(&word, text_word, 0);
    for (const struct person_word *each = wanted->words; each < wanted->words + wanted->word_count; each++) {
        const size_t first = (size_t)__builtin_ctz(each->words);
        const bool pair = each >= wanted->words + wanted->name_words;
        const enum person_closeness closeness = words_compare(each, &word, wanted->name_words == 1 && !run->record);
        if (closeness == PERSON_ABSENT || (pair && span > 1)) continue;
        /* Two words of the text, joined, count only if they are the same as the wanted word, or if neither of them has matched by
           itself. */
        if (span > 1 && closeness < PERSON_SAME_WORDS && run->count <= 64 && run->used >> (run->count - 2) != 0) continue;
        if (pair && closeness < PERSON_SAME_WORDS && chosen) continue;
        const unsigned gain = 2 * closeness + 1 + (run_has(run, first) ? 0 : 2 * PERSON_EXACT);
        if (gain <= most) continue;
        most = gain;
        chosen = each;
        reached = closeness;
    }
    for (size_t i = 0; chosen && i < wanted->name_words; i++) {
        if (!(chosen->words >> i & 1) || (run_has(run, i) && run->matches[i].closeness > reached)) continue;
        run->places[i] = run->count;
        run->matches[i] = (struct person_match){reached, text_word->at};
        if (run->count <= 64) run->used |= (span > 1 ? 3ull : 1ull) << (run->count - span);
    }
}

/* Returns how closely a run of consecutive words in the text matches the wanted name, which is as closely as its worst matching
   word. *found is the number of the name's words in the run. */
static struct person_match run_match(const struct run *run, size_t *found) {
    struct person_match match = {PERSON_SAME_WORDS, NULL};
    *found = 0;
    for (size_t i = 0; i < run->wanted->name_words; i++) {
        if (!run_has(run, i)) continue;
        ++*found;
        if (run->matches[i].closeness < match.closeness) match.closeness = run->matches[i].closeness;
        if (!match.at || run->matches[i].at < match.at) match.at = run->matches[i].at;
    }
    return match;
}

static void run_add(struct run *run, const struct name_word *word) {
    size_t found;
    run->count++;
    run_assign(run, word, 1);
    if (run->count > 1) {
        const struct name_word both = name_word_joined(&run->last, word);
        run_assign(run, &both, 2);
    }
    run->last = *word;
    const struct person_match match = run_match(run, &found);
    if (found == run->wanted->name_words && match.closeness > run->best.closeness) run->best = match;
}

static void run_end(struct run *run) {
    size_t found;
    if (run->count == 0) return;
    const struct person_match match = run_match(run, &found);
    const bool all_used = run->count >= 2 && run->count < 64 && run->used == (1ull << run->count) - 1;
    if (run->record && all_used && found >= 2 && run->best.closeness == PERSON_ABSENT)
        run->best = (struct person_match){PERSON_SHORTER_NAME, match.at};
    run->count = run->used = 0;
    memset(run->places, 0, sizeof run->places);
}

/* Skips to the next word that has a capital, or a letter beyond ASCII. */
static struct bytes small_words_skip(struct bytes text) {
    const uint8_t *at = text.data, *const end = text.data + text.size;
    while (at < end && *at < 0x80 && *at != '\\' && (*at < 'A' || *at > 'Z')) at++;
    while (at < end && at > text.data && gives(at[-1]) != 0) at--;
    return bytes_of(at, (size_t)(end - at));
}

/* --- ruling prose out quickly --- */

/* Bits for the consonant classes (name_sounds) of a letter. MAY: the letter can give this class. SURE: it always does, which also
   sets the bit in the upper 32 bits. */
#define MAY(class)  LETTER((class) | 0x20)
#define SURE(class) ((uint64_t)MAY(class) << 32 | MAY(class))
static const uint64_t CLASSES[26] = {['b' - 'a'] = MAY('P') | MAY('F'),
                                     ['c' - 'a'] = MAY('K') | MAY('S'),
                                     ['d' - 'a'] = MAY('T') | MAY('S'),
                                     ['f' - 'a'] = SURE('F'),
                                     ['g' - 'a'] = MAY('K'),
                                     ['j' - 'a'] = MAY('S') | MAY('K'),
                                     ['k' - 'a'] = MAY('K'),
                                     ['l' - 'a'] = MAY('L'),
                                     ['m' - 'a'] = SURE('M'),
                                     ['n' - 'a'] = SURE('N'),
                                     ['p' - 'a'] = MAY('P') | MAY('F'),
                                     ['q' - 'a'] = SURE('K'),
                                     ['r' - 'a'] = SURE('R'),
                                     ['s' - 'a'] = SURE('S'),
                                     ['t' - 'a'] = MAY('T') | MAY('S'),
                                     ['u' - 'a'] = MAY('F'),
                                     ['v' - 'a'] = SURE('F'),
                                     ['w' - 'a'] = MAY('F'),
                                     ['x' - 'a'] = MAY('K') | SURE('S'),
                                     ['z' - 'a'] = SURE('S')};

/* Finds the first word of the text that, alone or joined to the word before it, may match the wanted name's anchor (its word with
   the most consonants); null: there is none. Any word with a letter beyond ASCII may match. */
static const uint8_t *anchor_find(const struct person_wanted *wanted, struct bytes text) {
    const struct person_word *anchor = &wanted->words[wanted->anchor];
    const uint32_t anchor_letters = letters_of(anchor->spelling);
    const uint8_t *at = text.data, *const end = text.data + text.size, *last_end = at;
    uint32_t before = 0; /* the consonant classes of the previous word, if that word may be part of the name */
    for (; (at = small_words_skip(bytes_of(at, (size_t)(end - at))).data) < end; last_end = at) {
        uint64_t classes = 0;
        uint32_t letters = 0;
        const uint8_t *const first = at;
        /* the previous word is too far away to be joined with this one: the gap is longer than a particle such as " al-" needs */
        if (first - last_end > 6) before = 0;
        for (; at < end && *at < 0x80 && *at != '\\' && (gives(*at) != 0 || (*at == '-' && at > first)); at++) {
            letters |= gives(*at);
            if (*at > '9') classes |= CLASSES[(*at | 0x20) - 'a'];
        }
        const bool fits = !(classes >> 32 & ~wanted->classes), hyphenated = memchr(first, '-', (size_t)(at - first)) != NULL;
        if ((fits || hyphenated) && !(wanted->anchor_classes & ~(classes | before))) return first;
        if (at > first && may_be(anchor, anchor_letters, letters & ~SPECIAL, (size_t)(at - first))) return first;
        before = fits ? (uint32_t)classes : 0;
        if (at == end || (*at < 0x80 && *at != '\\')) continue;
        struct bytes rest = bytes_of(at, (size_t)(end - at));
        if (latin_of(latin_next(&rest)).script > LATIN_MARK) return first;
        at = rest.data;
    }
    return NULL;
}

/* Finds the best match in which the words of the wanted name stand together. In prose, only words that begin with a capital, or are
   in a script without capitals, can be part of a name. In a person's record case does not matter, if the name has several words. */
static struct person_match together_find(const struct person_wanted *wanted, struct bytes text, bool record) {
    struct run run = {.wanted = wanted, .record = record};
    struct name_word word;
    const bool any_case = record && wanted->name_words > 1;
    bool minor_wanted = false;
    for (size_t i = 0; i < wanted->name_words; i++) minor_wanted |= wanted->words[i].size <= 3;
    while (run.best.closeness < PERSON_SAME_WORDS) {
        if (run.count == 0 && !any_case) text = small_words_skip(text);
        if (!name_word_next(&word, &text)) break;
        if (word.apart) run_end(&run);
        /* Minor words of the text are skipped, unless they may belong to the wanted name, as "Ben" and "Le" may; "de" and "al"
           never do. */
        if (name_word_minor(&word) && (!minor_wanted || word.size == 1 || (word.small && !any_case))) continue;
        if (strpbrk(word.latin, "0123456789") || (word.small && !any_case && !(word.hyphenated && run.count > 0)))
            run_end(&run);
        else
            run_add(&run, &word);
    }
    run_end(&run);
    return run.best;
}

/* Searches prose for a name, comparing only the text around words that may match the name's anchor (its word with the most
   consonants). These excerpts end at ASCII separators, so that no word or escape is cut. */
static struct person_match prose_find(const struct person_wanted *wanted, struct bytes text) {
    const size_t reach = NEAR_BYTES * wanted->name_words;
    const uint8_t *const end = text.data + text.size;
    struct person_match best = {PERSON_ABSENT, NULL};
    for (const uint8_t *at = text.data; best.closeness < PERSON_SAME_WORDS && at < end;) {
        const uint8_t *anchor = anchor_find(wanted, bytes_of(at, (size_t)(end - at)));
        if (!anchor) break;
        const uint8_t *from = (size_t)(anchor - text.data) > reach ? anchor - reach : text.data;
        while (from > at && gives(from[-1]) != 0) from--;
        while (from < anchor && from > text.data && gives(from[-1]) != 0) from++;
        for (at = (size_t)(end - anchor) > reach ? anchor + reach : end; at < end && gives(*at) != 0;) at++;
        const uint8_t *until = (size_t)(end - at) > reach ? at + reach : end;
        while (until > at && until < end && gives(*until) != 0) until--;
        const struct person_match match = together_find(wanted, bytes_of(from, (size_t)(until - from)), false);
        if (match.closeness > best.closeness) best = match;
    }
    return best;
}

/* --- both --- */

void person_name_prepare(struct person_wanted *out, const struct name *name) {
    size_t long_words = 0;
    out->name_words = out->word_count = name->count;
    out->anchor = out->anchor_classes = out->classes = 0;
    for (size_t i = 0; i < name->count; i++) {
        const struct person_word *word = &out->words[i];
        unsigned always = ~(MAY('H') | MAY('A'));
        word_prepare(&out->words[i], &name->words[i], 1u << i);
        long_words += word->long_word;
        for (size_t k = 0; k < word->sounds.count; k++) {
            unsigned classes = 0;
            for (const char *at = word->sounds.list[k]; word->script != LATIN_NONE && *at >= 'A'; at++) classes |= MAY(*at);
            always &= classes;
            out->classes |= classes;
        }
        if (__builtin_popcount(always) <= __builtin_popcount(out->anchor_classes)) continue;
        out->anchor = i;
        out->anchor_classes = always;
    }
    out->by_words = long_words > 1 || long_words == name->count;
    for (size_t i = 1; i < name->count; i++) {
        const struct name_word both = name_word_joined(&name->words[i - 1], &name->words[i]);
        word_prepare(&out->words[out->word_count++], &both, 3u << (i - 1));
    }
}

struct person_match person_name_find(const struct person_wanted *wanted, struct bytes text, bool record) {
    if (text.size == 0) return (struct person_match){PERSON_ABSENT, NULL};
    const struct person_match together = record ? together_find(wanted, text, true) : prose_find(wanted, text);
    if (together.closeness == PERSON_SAME_WORDS) return together;
    const struct person_match scattered = scattered_find(wanted, text);
    return scattered.closeness > together.closeness ? scattered : together;
}
