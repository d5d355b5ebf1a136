#include "node/formats/text/identifier.h"

#include "node/formats/text/blanks.h"
#include "node/formats/text/fold.h"
#include "node/formats/text/latin.h"
#include "node/formats/text/wallet.h"

#include <stdio.h>
#include <stdlib.h>
#include <strings.h>

#define TEXT_BYTES_MAX   160
#define PHONE_DIGITS_MIN 7
#define PHONE_DIGITS_MAX 15 /* most digits in a telephone number (ITU-T E.164) */

static bool digit(char letter) { return letter >= '0' && letter <= '9'; }
static size_t digits_in(const char *text) {
    size_t count = 0;
    for (; *text; text++) count += digit(*text);
    return count;
}

static bool begins(struct bytes *text, const char *front) {
    const size_t size = strlen(front);
    if (text->size < size || strncasecmp((const char *)text->data, front, size) != 0) return false;
    *text = blanks_off(bytes_of(text->data + size, text->size - size));
    return true;
}

/* Returns the Latin capital that a Cyrillic or Greek letter looks like; 0: none. Licence plates in these scripts use only such
   letters, and people copy them as Latin ones. */
static char look_alike(uint32_t letter) {
    static const uint16_t letters[] = u"авекмнорстухіαβεζηικμνορτυχ";
    static const char looks[] = "ABEKMHOPCTYXIABEZHIKMNOPTYX";
    for (size_t i = 0; letters[i]; i++)
        if (letters[i] == latin_lower(letter)) return looks[i];
    return 0;
}

/* Writes the text's letters as capitals, and its digits. False: it has other ASCII signs than `signs`, or is too long. */
static bool compact(char out[static IDENTIFIER_BYTES], struct bytes text, const char *signs) {
    size_t size = 0;
    while (text.size > 0) {
        const uint32_t letter = latin_next(&text);
        if (letter >= 0x80 && look_alike(letter) && size + 1 < IDENTIFIER_BYTES) {
            out[size++] = look_alike(letter);
            continue;
        }
        const struct latin latin = latin_of(letter);
        if (latin.script == LATIN_NONE || size + sizeof latin.text >= IDENTIFIER_BYTES) return false;
        if (letter < 0x80 && !latin.text[0] && (letter == 0 || !strchr(signs, (int)letter))) return false;
        for (const char *at = latin.text; *at; at++) out[size++] = digit(*at) ? *at : (char)(*at & ~0x20);
    }
    out[size] = 0;
    return true;
}

/* --- telephone numbers --- */

/* The length of the country code at the start of these digits. No code is the beginning of another (ITU-T E.164). */
static size_t country_digits(const char *digits) {
    static const char two[] = "20 27 30 31 32 33 34 36 39 40 41 43 44 45 46 47 48 49 51 52 53 54 55 56 57 58 60 61 62 63 64 65 66 "
                              "81 82 84 86 90 91 92 93 94 95 98";
    const char first[3] = {digits[0], digits[1], 0};
    return digits[0] == '1' || digits[0] == '7' ? 1 : fold_find(two, first) ? 2 : 3;
}

/* In Italy and a few other countries a leading zero is part of the number. Elsewhere it is dialled only within the country. */
static bool keeps_zero(const char *digits, size_t size) {
    char code[4] = {0};
    memcpy(code, digits, size);
    return fold_find("39 378 379 225 229 241 242", code) != NULL;
}

static const char *phone_read(char out[static IDENTIFIER_BYTES], struct bytes text) {
    char room[IDENTIFIER_BYTES] = "";
    /* spreadsheets put an apostrophe before a number to keep its leading "+" */
    (void)(begins(&text, "tel:") || begins(&text, "'"));
    (void)begins(&text, "(");
    bool international = begins(&text, "+") || begins(&text, "＋");
    if (!compact(room, text, " -./()") || digits_in(room) != strlen(room))
        return "a telephone number has only digits, and blanks, dashes, dots, slashes or brackets between them";
    char *digits = room;
    if (strncmp(digits, "00", 2) == 0) {
        international = true;
        digits += 2;
    }
    if (strlen(digits) < PHONE_DIGITS_MIN) return "a telephone number has at least 7 digits";
    if (international && digits[0] == '0') return "no country code begins with 0";
    const size_t country = international ? country_digits(digits) : 0;
    while (international && digits[country] == '0' && !keeps_zero(digits, country))
        memmove(digits + country, digits + country + 1, strlen(digits + country));
    if (strlen(digits) > PHONE_DIGITS_MAX || strlen(digits) < PHONE_DIGITS_MIN) return "a telephone number has 7 to 15 digits";
    snprintf(out, IDENTIFIER_BYTES, "%s%.15s", international ? "+" : "", digits);
    return NULL;
}

/* --- IBANs --- */

/* The length of an IBAN of this country (ISO 13616 registry); 0: the country is not listed. */
static size_t iban_length(const char *iban) {
    static const char lengths[] =
        "AD24AE23AL28AT20AZ28BA20BE16BG22BH22BI27BR29BY28CH21CR22CY28CZ24DE22DJ27DK18DO28EE20EG29ES24FI18FK18FO18FR27GB22GE22GI23"
        "GL18GR27GT28HN28HR21HU28IE22IL23IQ23IS26IT27JO30KW30KZ20LB28LC32LI21LT20LU20LV21LY25MC27MD24ME22MK19MN20MR27MT31MU30NI28"
        "NL18NO15OM23PK24PL28PS29PT25QA29RO24RS22RU33SA24SC31SD18SE24SI19SK24SM27SO23ST25SV28TL23TN24TR26UA29VA22VG24XK20YE30";
    for (const char *at = lengths; *at; at += 4)
        if (at[0] == iban[0] && at[1] == iban[1]) return (size_t)(10 * (at[2] - '0') + at[3] - '0');
    return 0;
}

static const char *iban_read(char out[static IDENTIFIER_BYTES], struct bytes text) {
    unsigned rest = 0;
    if (begins(&text, "iban")) (void)begins(&text, ":");
    const size_t size = compact(out, text, " -.") ? strlen(out) : 0;
    if (size < 15 || size > 34 || digit(out[0]) || digit(out[1]) || !digit(out[2]) || !digit(out[3]))
        return "an IBAN has two letters, two digits, and 11 to 30 more letters or digits";
    if (iban_length(out) != 0 && iban_length(out) != size) return "the IBAN has the wrong length for its country";
    for (size_t i = 0; i < size; i++) {
        const char letter = out[(i + 4) % size];
        rest = (digit(letter) ? rest * 10 + (unsigned)(letter - '0') : rest * 100 + (unsigned)(letter - 'A') + 10) % 97;
    }
    return rest == 1 ? NULL : "the IBAN's check digits are wrong: a character is mistyped";
}

/* --- plates, VINs and documents --- */

static size_t code_read(char out[static IDENTIFIER_BYTES], struct bytes text) {
    return compact(out, text, " -./:") ? strlen(out) : 0;
}

static const char *plate_read(char out[static IDENTIFIER_BYTES], struct bytes text) {
    const size_t size = code_read(out, text);
    return size >= 2 && size <= 12 ? NULL : "a plate has 2 to 12 letters and digits";
}

static const char *vin_read(char out[static IDENTIFIER_BYTES], struct bytes text) {
    return code_read(out, text) == 17 && !strpbrk(out, "IOQ") ? NULL : "a VIN has 17 letters and digits, and no I, O or Q";
}

static const char *document_read(char out[static IDENTIFIER_BYTES], struct bytes text) {
    const size_t size = code_read(out, text);
    return size >= 5 && size <= 24 && digits_in(out) > 0 ? NULL : "a document's number has 5 to 24 letters and digits";
}

/* --- all kinds --- */

/* The prefix of a kind's terms, and the function that writes its normal form, or says why the text has none. */
static const struct {
    const char *name;
    const char *(*read)(char out[static IDENTIFIER_BYTES], struct bytes text);
} kinds[IDENTIFIER_KIND_COUNT] = {
    [IDENTIFIER_NONE] = {"", document_read},
    [IDENTIFIER_PHONE] = {"phone", phone_read},
    [IDENTIFIER_IBAN] = {"iban", iban_read},
    [IDENTIFIER_WALLET] = {"wallet", wallet_read},
    [IDENTIFIER_PLATE] = {"plate", plate_read},
    [IDENTIFIER_VIN] = {"vin", vin_read},
    [IDENTIFIER_DOCUMENT] = {"document", document_read},
};

const char *identifier_kind_name(enum identifier_kind kind) { return kinds[kind].name; }

const char *identifier_read(struct identifier *out, enum identifier_kind kind, struct bytes text) {
    out->kind = kind;
    text = blanks_off(text);
    return text.size > TEXT_BYTES_MAX ? "the value is too long for its kind" : kinds[kind].read(out->value, text);
}

/* Digits in groups with dots alone are an address or a version, and those with one dash or slash after four digits a date. */
static bool other_number(struct bytes text) {
    size_t dots = 0, others = 0;
    for (size_t i = 0; i < text.size; i++) {
        dots += text.data[i] == '.';
        others += text.data[i] != '.' && !digit((char)text.data[i]);
    }
    return (dots > 0 && dots < 4 && others == 0) || (text.size == 10 && others == 2 && text.data[4] == '-' && text.data[7] == '-');
}

bool identifier_evident(struct identifier *out, struct bytes text) {
    text = blanks_off(text);
    for (enum identifier_kind kind = IDENTIFIER_PHONE; kind < IDENTIFIER_KIND_COUNT; kind++) {
        struct bytes rest = text;
        if (begins(&rest, kinds[kind].name) && begins(&rest, ":")) return !identifier_read(out, kind, rest);
    }
    size_t digits = 0;
    for (size_t i = 0; i < text.size && i < TEXT_BYTES_MAX; i++) digits += digit((char)text.data[i]);
    if (text.size < PHONE_DIGITS_MIN || (digits == 0 && text.data[0] != '+' && text.size < WALLET_BYTES_MIN)) return false;
    if (!other_number(text) && !identifier_read(out, IDENTIFIER_PHONE, text) && !identifier_national(out)) return true;
    if (!identifier_read(out, IDENTIFIER_IBAN, text) && iban_length(out->value) != 0) return true;
    if (!identifier_read(out, IDENTIFIER_WALLET, text)) return true;
    return text.size == 17 && !identifier_read(out, IDENTIFIER_VIN, text) && digits < 17 && digits_in(out->value + 13) == 4;
}

const char *identifier_mistyped(struct bytes text) {
    struct identifier identifier = {0};
    struct bytes rest = text = blanks_off(text);
    bool capitals = false;
    if (text.size < 15 || text.size > TEXT_BYTES_MAX) return NULL;
    if (compact(identifier.value, text, " ") && strlen(identifier.value) >= 15 &&
        iban_length(identifier.value) == strlen(identifier.value) && digit(identifier.value[2]) && digit(identifier.value[3]))
        return identifier_read(&identifier, IDENTIFIER_IBAN, text);
    for (size_t i = 0; i < text.size; i++) {
        const uint8_t letter = text.data[i] | 0x20;
        if (!digit((char)text.data[i]) && (letter < 'a' || letter > 'z')) return NULL;
        capitals |= text.data[i] > 'F' && text.data[i] <= 'Z'; /* a capital after F shows that the text is no hexadecimal hash */
    }
    const bool bitcoin = (text.data[0] == '1' || text.data[0] == '3') && capitals && text.size >= 32 && text.size <= 35;
    const bool wallet = bitcoin || (text.size == 42 && begins(&rest, "0x")) || (text.size >= 41 && begins(&rest, "bc1"));
    return wallet ? identifier_read(&identifier, IDENTIFIER_WALLET, text) : NULL;
}

size_t identifier_guess(struct identifier out[static IDENTIFIER_GUESSES_MAX], struct bytes text) {
    char room[IDENTIFIER_BYTES + 1] = "+";
    size_t count = 0;
    text = blanks_off(text);
    /* A number that begins with two zeros may also be a document's. */
    if (identifier_evident(out, text)) return 1 + (text.data[0] == '0' && !identifier_read(out + 1, IDENTIFIER_DOCUMENT, text));
    if (text.size > TEXT_BYTES_MAX || other_number(text)) return 0;
    if (!identifier_read(out, IDENTIFIER_PHONE, text)) {
        /* Spreadsheets and call records drop the "+" of a telephone number, so the digits are also tried with a "+" before them. */
        memcpy(room + 1, out[count++].value, IDENTIFIER_BYTES);
        count += room[1] != '0' && !identifier_read(out + count, IDENTIFIER_PHONE, bytes_of_text(room));
    }
    if (!compact(room, text, " -") || digits_in(room) == 0) return count;
    count += !identifier_read(out + count, IDENTIFIER_PLATE, text);
    return count + !identifier_read(out + count, IDENTIFIER_DOCUMENT, text);
}

struct bytes identifier_term(const struct identifier *identifier, char room[static IDENTIFIER_TERM_BYTES]) {
    snprintf(room, IDENTIFIER_TERM_BYTES, "%s:%s", kinds[identifier->kind].name, identifier->value);
    return bytes_of_text(room);
}

struct bytes identifier_national_term(const struct identifier *identifier, char room[static IDENTIFIER_TERM_BYTES]) {
    const char *digits = identifier->value;
    if (identifier->kind != IDENTIFIER_PHONE) return bytes_of(NULL, 0);
    if (digits[0] == '+') digits += 1 + country_digits(digits + 1);
    snprintf(room, IDENTIFIER_TERM_BYTES, "national:%s", digits + strspn(digits, "0"));
    return bytes_of_text(room);
}

bool identifier_dialled(struct identifier *out, const struct identifier *identifier) {
    const bool international = identifier->kind == IDENTIFIER_PHONE && !identifier_national(identifier);
    const struct country *country = international ? country_called(identifier->value + 1) : NULL;
    if (!country || country->trunk[strspn(country->trunk, "0")] == 0) return false;
    out->kind = IDENTIFIER_PHONE;
    snprintf(out->value, sizeof out->value, "%s%.15s", country->trunk, identifier->value + 1 + strlen(country->calling));
    return true;
}

static size_t completion_add(struct identifier *list, size_t count, const char *calling, const char *digits) {
    char text[IDENTIFIER_BYTES];
    size_t same = 0;
    snprintf(text, sizeof text, "+%s%.15s", calling, digits);
    if (identifier_read(&list[count], IDENTIFIER_PHONE, bytes_of_text(text))) return count;
    while (strcmp(list[same].value, list[count].value) != 0) same++;
    return count + (same == count);
}

size_t identifier_complete(struct identifier out[static IDENTIFIER_COMPLETIONS_MAX], const struct identifier *national,
                           const struct country *country) {
    const char *digits = national->value;
    const bool trunk = strncmp(digits, country->trunk, strlen(country->trunk)) == 0;
    size_t count = completion_add(out, 0, country->calling, digits + (trunk ? strlen(country->trunk) : 0));
    /* Where the trunk prefix is 8, area codes begin with 8 too. */
    if (trunk && country->trunk[0] == '8') count = completion_add(out, count, country->calling, digits);
    /* Spreadsheets and call records drop the "+". */
    if (strncmp(digits, country->calling, strlen(country->calling)) == 0) count = completion_add(out, count, "", digits);
    return count;
}
