#include "node/formats/text/text_keys.h"

#include "node/formats/text/identifier_scan.h"

#define KEY_BYTES    160 /* a longer key is cut */
#define EVERYWHERE   UINT64_MAX
#define HALVED_BYTES 9 /* from this length on, half of a word is rare enough to be a key */

/* A key's first byte. */
enum kind { LITERAL = 'l', IDENTIFIER = 'i', SPELLING = 's', FRONT = 'f', BACK = 'b', SOUND = 'c', RECORD = 'r', PERSON = 'p' };
/* The first byte of a seed that is no key. The word's script and its Latin letters follow. */
enum { WORD = 'w', NAME_WORD = 'n' };

struct keys {
    text_key_visit *visit;
    void *context;
};

static void key_tell(const struct keys *keys, enum kind kind, struct bytes one, struct bytes other) {
    uint8_t key[KEY_BYTES];
    size_t size = 1;
    key[0] = (uint8_t)kind;
    for (size_t i = 0; i < one.size && size < KEY_BYTES; i++) key[size++] = one.data[i];
    for (size_t i = 0; i < other.size && size < KEY_BYTES; i++) key[size++] = other.data[i];
    keys->visit(keys->context, bytes_of(key, size));
}

static const struct bytes nothing;

struct bytes text_keys_piece(struct bytes *text) {
    const uint8_t *quote = memchr(text->data, '"', text->size);
    const struct bytes piece = bytes_of(text->data, quote ? (size_t)(quote - text->data) : text->size);
    const size_t taken = piece.size + (quote != NULL);
    *text = bytes_of(text->data + taken, text->size - taken);
    return piece;
}

/* --- the keys of each way to match --- */

static uint32_t lower_next(struct bytes *text) {
    const uint8_t byte = text->data[0];
    if (byte >= 0x80 || byte == '\\') return latin_lower(latin_next(text));
    *text = bytes_of(text->data + 1, text->size - 1);
    return byte >= 'A' && byte <= 'Z' ? byte | 0x20u : byte;
}

/* Tells each word in lower case. One of . - _ @ between letters does not end a word, just as it does not end a literal match. */
static void literal_keys(const struct keys *keys, struct bytes text) {
    uint8_t key[KEY_BYTES] = {LITERAL};
    size_t size = 1;
    uint8_t sign = 0; /* a pending '.', '-', '_' or '@', which belongs to the word only if a letter or digit follows */
    for (bool more = true; more;) {
        more = text.size > 0;
        const uint32_t letter = more ? lower_next(&text) : ' ';
        if ((letter >= 'a' && letter <= 'z') || (letter >= '0' && letter <= '9') || letter >= 0x80) {
            if (sign && size < KEY_BYTES) key[size++] = sign;
            for (uint32_t rest = letter; rest > 0 && size < KEY_BYTES; rest >>= 8) key[size++] = (uint8_t)rest;
            sign = 0;
        } else if (size > 1 && !sign && (letter == '.' || letter == '-' || letter == '_' || letter == '@')) {
            sign = (uint8_t)letter;
        } else if (size > 1) {
            keys->visit(keys->context, bytes_of(key, size));
            size = 1;
            sign = 0;
        }
    }
}

static void identifier_key(const struct keys *keys, const struct identifier *identifier) {
    char room[IDENTIFIER_TERM_BYTES];
    struct identifier dialled;
    const bool phone = identifier->kind == IDENTIFIER_PHONE;
    if (identifier_dialled(&dialled, identifier)) identifier_key(keys, &dialled);
    key_tell(keys, IDENTIFIER, phone ? identifier_national_term(identifier, room) : bytes_of_text(identifier->value), nothing);
}

static void on_identifier(void *context, const struct identifier_found *found) { identifier_key(context, &found->identifier); }

/* Two spellings that differ by one typing error share a key: short ones are equal when a letter of each is left out, and long ones
   have their first or their last four letters in common. A spelling of eight letters has keys of both kinds. */
static void spelling_keys(const struct keys *keys, struct bytes word) {
    const size_t half = HALVED_BYTES / 2;
    if (word.size < HALVED_BYTES) key_tell(keys, SPELLING, word, nothing);
    for (size_t i = 0; word.size > 3 && word.size < HALVED_BYTES && i < word.size; i++)
        key_tell(keys, SPELLING, bytes_of(word.data, i), bytes_of(word.data + i + 1, word.size - i - 1));
    if (word.size + 1 < HALVED_BYTES) return;
    key_tell(keys, FRONT, bytes_of(word.data, half), nothing);
    key_tell(keys, BACK, bytes_of(word.data + word.size - half, half), nothing);
}

static void sound_keys(const struct keys *keys, const struct name_sounds *sounds) {
    for (size_t i = 0; i < sounds->count; i++) key_tell(keys, SOUND, bytes_of_text(sounds->list[i]), nothing);
}

static void word_tell(const struct keys *keys, const struct name_word *word, bool in_name) {
    uint8_t seed[2 + NAME_WORD_BYTES] = {in_name ? NAME_WORD : WORD, (uint8_t)word->script};
    memcpy(seed + 2, word->latin, word->size);
    keys->visit(keys->context, bytes_of(seed, 2 + word->size));
}

void text_keys_expand(struct bytes seed, text_key_visit *visit, void *context) {
    const struct keys keys = {visit, context};
    char spelling[NAME_WORD_BYTES];
    struct name_sounds sounds;
    if (seed.data[0] != WORD && seed.data[0] != NAME_WORD) {
        visit(context, seed);
        return;
    }
    struct name_word word = {.script = (enum latin_script)seed.data[1], .size = seed.size - 2};
    memcpy(word.latin, seed.data + 2, word.size);
    spelling_keys(&keys, bytes_of(spelling, name_spelling(spelling, word.latin, word.size)));
    if (seed.data[0] == WORD) return;
    name_sounds(&sounds, &word);
    sound_keys(&keys, &sounds);
}

bool text_keys_of_word(struct bytes key) {
    return key.data[0] == SPELLING || key.data[0] == FRONT || key.data[0] == BACK || key.data[0] == SOUND;
}

static size_t digits_in(const struct name_word *word) {
    size_t count = 0;
    for (size_t i = 0; i < word->size; i++) count += word->latin[i] >= '0' && word->latin[i] <= '9';
    return count;
}

/* Reports the seeds of a text's words. Each word gets keys for its spelling. One that may be part of a name also gets keys for
   its sound, and for itself joined to the preceding word. A search may skip minor words such as "al", so up to three candidates for
   the preceding word are tried. */
static void name_keys_tell(const struct keys *keys, struct bytes text, bool record) {
    enum { MAJOR, MINOR, CAPITAL_MINOR, BEFORE_COUNT };
    struct name_word word, before[BEFORE_COUNT];
    unsigned known = 0; /* bit i is set if before[i] holds an earlier word that the current word may be joined to */
    while (name_word_next(&word, &text)) {
        const size_t digits = digits_in(&word);
        const bool in_name = digits == 0 && (record || !word.small || (word.hyphenated && known != 0));
        if (word.apart) known = 0;
        if (in_name || (word.size > 2 && digits < 2)) word_tell(keys, &word, in_name);
        for (size_t i = 0; in_name && i < BEFORE_COUNT; i++) {
            if (!(known >> i & 1)) continue;
            const struct name_word both = name_word_joined(&before[i], &word);
            word_tell(keys, &both, true);
        }
        if (!in_name && known == 0) continue;
        const bool minor = name_word_minor(&word);
        if (!minor) known = 0;
        if (!in_name || (minor && word.size == 1)) continue;
        const size_t place = !minor ? MAJOR : word.small ? MINOR : CAPITAL_MINOR;
        before[place] = word;
        known |= 1u << place;
    }
}

void text_keys_literal(struct bytes piece, text_key_visit *visit, void *context) {
    literal_keys(&(struct keys){visit, context}, piece);
}

void text_keys_of(struct bytes piece, bool record, text_key_visit *visit, void *context) {
    struct keys keys = {visit, context};
    literal_keys(&keys, piece);
    identifier_scan(piece, IDENTIFIER_BIT(IDENTIFIER_KIND_COUNT) - 1, on_identifier, &keys);
    name_keys_tell(&keys, piece, record);
    if (record) key_tell(&keys, RECORD, nothing, nothing);
}

struct dated_keys {
    struct keys keys;
    uint32_t born;
};

static void person_key(void *context, const char *key) {
    const struct dated_keys *dated = context;
    uint8_t year[2];
    put_be16(year, (uint16_t)(dated->born / 10000));
    key_tell(&dated->keys, PERSON, bytes_of(year, sizeof year), bytes_of_text(key));
}

void text_keys_person(struct bytes name, uint32_t born, text_key_visit *visit, void *context) {
    struct name words;
    if (born != 0 && name_read(&words, name)) name_keys(&words, person_key, &(struct dated_keys){{visit, context}, born});
}

/* --- where a value may be --- */

struct asking {
    text_key_places *places;
    void *context;
    uint64_t found;
};

static void in_any(void *context, struct bytes key) {
    struct asking *asking = context;
    if (asking->found != EVERYWHERE) asking->found |= asking->places(asking->context, key);
}

static void in_all(void *context, struct bytes key) {
    struct asking *asking = context;
    if (asking->found != 0) asking->found &= asking->places(asking->context, key);
}

/* Returns a bit for each set of texts that may contain the word `number` of the wanted name, alone or joined with a neighbouring
   word. */
static uint64_t word_where(const struct person_wanted *wanted, size_t number, struct asking asking) {
    const struct keys keys = {in_any, &asking};
    for (const struct person_word *word = wanted->words; word < wanted->words + wanted->word_count; word++) {
        if (!(word->words >> number & 1)) continue;
        spelling_keys(&keys, bytes_of(word->spelling, word->size));
        sound_keys(&keys, &word->sounds);
    }
    return asking.found;
}

/* Returns a bit for each set of texts that may contain the wanted name. A match needs all long words of the name; in a person's
   record, any two words are enough. */
static uint64_t name_where(const struct person_wanted *wanted, struct asking asking) {
    size_t long_words = 0;
    uint64_t all = EVERYWHERE, one = 0, two = 0;
    const uint64_t records = wanted->name_words > 2 ? asking.places(asking.context, bytes_of(&(uint8_t){RECORD}, 1)) : 0;
    for (size_t i = 0; i < wanted->name_words; i++) long_words += wanted->words[i].long_word;
    for (size_t i = 0; i < wanted->name_words && (all | records) != 0; i++) {
        const uint64_t found = word_where(wanted, i, asking);
        if (wanted->words[i].long_word || long_words < 2) all &= found;
        two |= one & found;
        one |= found;
    }
    return all | (two & records);
}

uint64_t text_keys_where(const struct person_wanted *wanted, text_key_places *places, void *context) {
    struct asking asking = {places, context, EVERYWHERE};
    literal_keys(&(struct keys){in_all, &asking}, wanted->value);
    for (size_t i = 0; i < wanted->identifier_count; i++) identifier_key(&(struct keys){in_any, &asking}, &wanted->identifiers[i]);
    for (size_t i = 0; i < wanted->key_count; i++)
        person_key(&(struct dated_keys){{in_any, &asking}, wanted->keyed_born}, wanted->keys[i]);
    return asking.found | (wanted->named ? name_where(wanted, (struct asking){places, context, 0}) : 0);
}

uint64_t text_keys_string_where(struct bytes string, text_key_places *places, void *context) {
    struct asking asking = {places, context, EVERYWHERE};
    /* The escapes of these bytes are not all read as what they stand for. */
    for (size_t i = 0; i < string.size; i++)
        if (string.data[i] == '\\' || string.data[i] < ' ') return EVERYWHERE;
    literal_keys(&(struct keys){in_all, &asking}, string);
    return asking.found;
}
