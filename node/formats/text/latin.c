#include "node/formats/text/latin.h"

#include <assert.h>
#include <pthread.h>
#include <stdatomic.h>
#include <unicode/uchar.h>
#include <unicode/udata.h>
#include <unicode/uscript.h>
#include <unicode/utrans.h>

#define LETTERS_MAX 0x32400 /* the end of the Chinese characters; no letter comes later */
#define UNITS_MAX   32

/* ICU's general transliteration is the scholars', whose accents carry what passports write with two letters. So the romanisations
   of maps come first, and before them the letters that ICU lacks (Urdu, Tajik) or that names pronounce in two ways. */
static const UChar rules[] =
    u"[ةۃع] > a; [ضظ] > dh; [ہھۀ] > h; ے > y; ٹ > t; ڈ > d; ڑ > r; ں > n; ב > bh; [פף] > ph; [כך] > kh; [אע] > a;"
    u"υ > u; [её] > e; ҳ > h; ҷ > j; [ђџ] > dj; ー > ; [っッ] > ;"
    u"::Russian-Latin/BGN; ::Ukrainian-Latin/BGN; ::Kazakh-Latin/BGN; ::Greek-Latin/UNGEGN; ::Any-Latin; ::Latin-ASCII;"
    u"[əǝ] > e;";
static const UChar chinese_rules[] = u"::Han-Latin/Names; ::Latin-ASCII;";

static _Atomic uint64_t known[LETTERS_MAX]; /* each letter's struct latin; 0: not converted yet, or a gap */
static_assert(sizeof(struct latin) == sizeof(uint64_t), "a letter's Latin form is stored atomically");

static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER; /* ICU's transliterators serve one thread at a time */

/* Returns the number of UTF-16 units in `out`; -1 if ICU fails. */
static int32_t transliterate(UChar out[static UNITS_MAX], uint32_t letter, bool chinese) {
    static UTransliterator *opened[2];
    UErrorCode error = U_ZERO_ERROR;
    int32_t size = 0;
    U16_APPEND_UNSAFE(out, size, letter);
    int32_t end = size;
    pthread_mutex_lock(&lock);
    if (!opened[0] && !opened[1]) udata_setFileAccess(UDATA_NO_FILES, &error);
    if (!opened[chinese])
        opened[chinese] = utrans_openU(u"Names", -1, UTRANS_FORWARD, chinese ? chinese_rules : rules, -1, NULL, &error);
    if (U_SUCCESS(error)) utrans_transUChars(opened[chinese], out, &size, UNITS_MAX, 0, &end, &error);
    pthread_mutex_unlock(&lock);
    return U_SUCCESS(error) ? size : -1;
}

static enum latin_script script_of(uint32_t letter) {
    UErrorCode error = U_ZERO_ERROR;
    switch (uscript_getScript((UChar32)letter, &error)) {
    case USCRIPT_LATIN: return LATIN_PLAIN;
    case USCRIPT_CYRILLIC: return LATIN_CYRILLIC;
    case USCRIPT_GREEK: return LATIN_GREEK;
    case USCRIPT_ARABIC:
    case USCRIPT_HEBREW:
    case USCRIPT_SYRIAC: return LATIN_ABJAD;
    case USCRIPT_HAN:
    case USCRIPT_HANGUL: return LATIN_SYLLABLE;
    default: return LATIN_OTHER;
    }
}

static struct latin convert(uint32_t letter) {
    UChar units[UNITS_MAX];
    /* Georgian letters count as lower case, but no word begins with a capital. */
    struct latin latin = {.script = script_of(letter) & 0x7f, .small = u_totitle((UChar32)letter) != (UChar32)letter};
    const uint32_t lower = latin_lower(letter);
    const bool chinese = u_hasBinaryProperty((UChar32)letter, UCHAR_IDEOGRAPHIC);
    const int32_t count = transliterate(units, lower, chinese);
    size_t size = 0;
    bool unchanged = count < 0;
    for (int32_t i = 0; i < count; i++) {
        const UChar unit = units[i] >= 'A' && units[i] <= 'Z' ? units[i] | 0x20 : units[i];
        if (unit >= 'a' && unit <= 'z' && size + 1 < sizeof latin.text) latin.text[size++] = (char)unit;
        unchanged |= unit == (lower > 0xffff ? U16_LEAD(lower) : lower);
    }
    if (size > 0 || !unchanged) return latin;
    U8_APPEND_UNSAFE(latin.text, size, lower);
    latin.script = LATIN_NONE;
    return latin;
}

static struct latin ascii_of(uint32_t letter) {
    const uint32_t lower = latin_lower(letter);
    if ((lower < 'a' || lower > 'z') && (lower < '0' || lower > '9'))
        return (struct latin){.script = letter == '\'' ? LATIN_MARK : LATIN_GAP};
    return (struct latin){.text = {(char)lower}, .script = LATIN_PLAIN, .small = lower == letter};
}

struct latin latin_of(uint32_t letter) {
    struct latin latin = {0};
    if (letter < 0x80) return ascii_of(letter);
    if (letter >= LETTERS_MAX) return latin;
    uint64_t word = atomic_load_explicit(&known[letter], memory_order_relaxed);
    memcpy(&latin, &word, sizeof latin);
    if (word != 0) return latin;
    const uint32_t category = U_GET_GC_MASK((UChar32)letter);
    const enum latin_script script = script_of(letter);
    /* The marks of Indic scripts and of Thai are vowels and nasals; those of the other scripts are accents. */
    const bool accent = (category & U_GC_M_MASK) && (script != LATIN_OTHER || letter < 0x900);
    if (category & U_GC_ND_MASK)
        latin = ascii_of('0' + (uint32_t)u_charDigitValue((UChar32)letter));
    else if (accent || letter == 0x2019 || (category & (U_GC_LM_MASK | U_GC_CF_MASK)))
        latin.script = LATIN_MARK;
    else if (category & (U_GC_L_MASK | U_GC_M_MASK))
        latin = convert(letter);
    memcpy(&word, &latin, sizeof word);
    atomic_store_explicit(&known[letter], word, memory_order_relaxed);
    return latin;
}

uint32_t latin_lower(uint32_t letter) {
    if (letter < 0x80) return letter >= 'A' && letter <= 'Z' ? letter | 0x20 : letter;
    return (uint32_t)u_tolower((UChar32)letter);
}

/* Decodes an escape such as "\u00fc" at the start of the text; 0 if there is none. */
static uint32_t escaped(const uint8_t *at, size_t size) {
    uint8_t unit[2];
    return size >= 6 && at[0] == '\\' && at[1] == 'u' && hex_decode(unit, 2, bytes_of(at + 2, 4)) ? get_be16(unit) : 0;
}

uint32_t latin_next(struct bytes *text) {
    const uint8_t *at = text->data;
    UChar32 letter = (UChar32)escaped(at, text->size);
    int32_t size = 0;
    if (letter != 0) {
        const uint32_t trail = U16_IS_LEAD(letter) ? escaped(at + 6, text->size - 6) : 0;
        size = U16_IS_TRAIL(trail) ? 12 : 6;
        if (size == 12) letter = U16_GET_SUPPLEMENTARY(letter, trail);
    } else if (at[0] == '\\' && text->size > 1 && (at[1] == 'n' || at[1] == 'r' || at[1] == 't')) {
        letter = ' ';
        size = 2;
    } else {
        const int32_t most = text->size < 4 ? (int32_t)text->size : 4;
        U8_NEXT(at, size, most, letter);
    }
    *text = bytes_of(at + size, text->size - (size_t)size);
    return letter < 0 ? ' ' : (uint32_t)letter;
}

unsigned latin_version(void) { return U_ICU_VERSION_MAJOR_NUM; }
