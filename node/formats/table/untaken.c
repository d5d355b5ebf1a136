#include "node/formats/table/untaken.h"

#include "gossip/codec/pack.h"
#include "node/base/texts.h"
#include "node/formats/text/identifier_scan.h"

#include <string.h>
#include <strings.h>

#define IBAN_GROUPS_MAX 9

static const char *const names[UNTAKEN_KINDS][2] = {
    [UNTAKEN_WALLET] = {"wallet", "wallets"},
    [UNTAKEN_IBAN] = {"iban", "bank accounts"},
    [UNTAKEN_PHONE] = {"phone", "telephone numbers"},
    [UNTAKEN_TECHNIQUE] = {"technique", "ATT&CK techniques"},
    [UNTAKEN_NETWORK_NUMBER] = {"autonomous-system", "autonomous systems"},
    [UNTAKEN_HANDLE] = {"handle", "chat handles"},
    [UNTAKEN_REGISTRY_KEY] = {"registry-key", "registry keys"},
    [UNTAKEN_PATH] = {"path", "file paths"},
};

const char *untaken_kind_name(enum untaken_kind kind) { return names[kind][0]; }
const char *untaken_kind_words(enum untaken_kind kind) { return names[kind][1]; }

struct looking {
    untaken_visit *visit;
    void *context;
    struct identifier_found phone; /* waits, for a longer reading of it may follow; without a text: none */
    const uint8_t *iban_end;       /* "0044 0532" within an IBAN is no telephone number */
    const uint8_t *begin;
};

static bool is_digit(uint8_t byte) { return byte >= '0' && byte <= '9'; }
static bool is_letter(uint8_t byte) { return (byte | 32) >= 'a' && (byte | 32) <= 'z'; }

static void add(void *context, enum untaken_kind kind, struct bytes text) {
    struct untaken *untaken = context;
    struct untaken_values *values = &untaken->kinds[kind];
    if (text.size >= UNTAKEN_VALUE_BYTES) text.size = UNTAKEN_VALUE_BYTES - 1;
    while (text.size > 0 && !pack_utf8_valid(text)) text.size--;
    for (size_t i = 0; i < values->count; i++)
        if (bytes_equal_text(text, values->list[i])) return;
    values->more |= values->count == UNTAKEN_NAMED_MAX;
    if (!values->more) memcpy(values->list[values->count++], text.data, text.size);
}

static void phone_tell(struct looking *looking) {
    if (looking->phone.text.size > 0) looking->visit(looking->context, UNTAKEN_PHONE, looking->phone.text);
    looking->phone.text.size = 0;
}

/* Does `at` continue groups of four that begin like "DE89"? A mistyped IBAN is not found as one, and has no telephone either. */
static bool continues_iban(const uint8_t *begin, const uint8_t *at) {
    if (!is_digit(*at)) return false;
    for (int groups = 0; groups < IBAN_GROUPS_MAX && at - begin >= 5 && at[-1] == ' '; groups++) {
        at -= 5;
        if (is_letter(at[0]) && is_letter(at[1]) && is_digit(at[2]) && is_digit(at[3])) return true;
        if (!is_digit(at[0]) || !is_digit(at[1]) || !is_digit(at[2]) || !is_digit(at[3])) return false;
    }
    return false;
}

static void identifier_look(void *context, const struct identifier_found *found) {
    struct looking *looking = context;
    const enum identifier_kind kind = found->identifier.kind;
    /* Any long number can be read as a telephone number without its "+". */
    if (kind == IDENTIFIER_PHONE && (found->guessed || identifier_national(&found->identifier))) return;
    if (found->text.data < looking->iban_end) return;
    if (kind == IDENTIFIER_PHONE && continues_iban(looking->begin, found->text.data)) return;
    if (!looking->phone.cut || looking->phone.text.data != found->text.data) phone_tell(looking);
    if (kind == IDENTIFIER_IBAN) looking->iban_end = found->text.data + found->text.size;
    if (kind == IDENTIFIER_PHONE)
        looking->phone = *found;
    else
        looking->visit(looking->context, kind == IDENTIFIER_WALLET ? UNTAKEN_WALLET : UNTAKEN_IBAN, found->text);
}

/* --- single words --- */

/* Has the word this form? In `form`, '9' is a digit, '*' any further digits, and a letter itself in either case. */
static bool has_form(struct bytes word, const char *form) {
    size_t at = 0;
    for (; *form; form++) {
        while (*form == '*' && at < word.size && is_digit(word.data[at])) at++;
        if (*form == '*') continue;
        if (at == word.size) return false;
        const uint8_t byte = word.data[at++];
        if (*form == '9' ? !is_digit(byte) : (is_letter(byte) ? byte & ~32 : byte) != *form) return false;
    }
    return at == word.size;
}

/* "@name", or the 76 digits of a Tox id, or the 66 of a Session id. */
static bool is_handle(struct bytes word) {
    size_t plain = 0, hex = 0;
    for (size_t i = 0; i < word.size; i++) {
        plain += is_digit(word.data[i]) || is_letter(word.data[i]) || word.data[i] == '_';
        hex += is_digit(word.data[i]) || ((word.data[i] | 32) >= 'a' && (word.data[i] | 32) <= 'f');
    }
    if (word.data[0] == '@') return word.size > 3 && plain == word.size - 1;
    return hex == word.size && (hex == 76 || (hex == 66 && bytes_begins_any_case(word, "05")));
}

static bool is_path(struct bytes word) {
    const bool rooted =
        word.size > 3 && word.data[0] == '/' && is_letter(word.data[1]) && memchr(word.data + 2, '/', word.size - 2);
    if (rooted || bytes_begins_any_case(word, "~/")) return true;
    const bool drive = word.size > 3 && is_letter(word.data[0]) && word.data[1] == ':' && word.data[2] == '\\';
    return drive || (word.size > 3 && word.data[0] == '%' && memchr(word.data, '\\', word.size));
}

static enum untaken_kind kind_of(struct bytes word) {
    if (has_form(word, "T1999") || has_form(word, "T1999.999") || has_form(word, "T0999")) return UNTAKEN_TECHNIQUE;
    if (has_form(word, "AS999*") || has_form(word, "ASN999*")) return UNTAKEN_NETWORK_NUMBER;
    if (bytes_begins_any_case(word, "HKEY_") || bytes_begins_any_case(word, "HKLM\\") || bytes_begins_any_case(word, "HKCU\\"))
        return UNTAKEN_REGISTRY_KEY;
    return is_handle(word) ? UNTAKEN_HANDLE : is_path(word) ? UNTAKEN_PATH : UNTAKEN_KINDS;
}

/* Quotation marks, dashes and blanks beyond ASCII end a word too; so do letters there, which only cuts a path short. */
static bool separates(uint8_t byte) { return byte <= ' ' || byte >= 0x7f || strchr("\"'`()[]<>{},;|*", byte); }

static void word_look(const struct looking *looking, struct bytes word) {
    while (word.size > 0 && strchr(".:!?", word.data[word.size - 1])) word.size--;
    if (word.size == 0) return;
    const enum untaken_kind kind = kind_of(word);
    if (kind != UNTAKEN_KINDS) looking->visit(looking->context, kind, word);
    /* "T1486/T1490", "id:T1486" */
    for (size_t at = 0, from = 0; kind == UNTAKEN_KINDS && at <= word.size; at++) {
        if (at < word.size && !strchr("/:=", word.data[at])) continue;
        const struct bytes piece = bytes_of(word.data + from, at - from);
        if (piece.size > 0 && kind_of(piece) <= UNTAKEN_HANDLE) looking->visit(looking->context, kind_of(piece), piece);
        from = at + 1;
    }
}

void untaken_find(struct untaken *untaken, struct bytes text) { untaken_each(text, add, untaken); }

void untaken_each(struct bytes text, untaken_visit *visit, void *context) {
    struct looking looking = {.visit = visit, .context = context, .iban_end = text.data, .begin = text.data};
    identifier_scan(text, IDENTIFIERS_EVIDENT, identifier_look, &looking);
    phone_tell(&looking);
    for (size_t at = 0, from = 0; at <= text.size; at++) {
        if (at < text.size && !separates(text.data[at])) continue;
        if (at > from) word_look(&looking, bytes_of(text.data + from, at - from));
        from = at + 1;
    }
}
