#include "node/formats/values/tlsprint.h"

#include "node/base/texts.h"
#include "node/formats/text/fold.h"

#include <ctype.h>

#define NAME_BYTES 160 /* size limit of a name that may denote a fingerprint; a longer text is taken for prose */
#define JA4_CHARS  36

static bool hexadecimal(const uint8_t *at, size_t size) {
    for (size_t i = 0; i < size; i++)
        if (!isxdigit(at[i])) return false;
    return true;
}

/* True if the text has the form of a JA4 fingerprint as FoxIO defines it: transport, TLS version, whether there is a server name,
   two counts, two characters of ALPN, and two truncated hashes. */
static bool ja4_form(struct bytes text) {
    const uint8_t *at = text.data;
    if (text.size != JA4_CHARS || at[10] != '_' || at[23] != '_') return false;
    if ((at[0] != 't' && at[0] != 'q' && at[0] != 'd') || !isalnum(at[1]) || !isdigit(at[2]) || (at[3] != 'd' && at[3] != 'i'))
        return false;
    for (size_t i = 4; i < 8; i++)
        if (!isdigit(at[i])) return false;
    return isalnum(at[8]) && isalnum(at[9]) && hexadecimal(at + 11, 12) && hexadecimal(at + 24, 12);
}

#define KIND(name, word, ...) [TLSPRINT_##name] = {.label = word, __VA_ARGS__},
static const struct tlsprint_kind KINDS[TLSPRINT_COUNT] = {
    [TLSPRINT_NONE] = {.label = ""}, [TLSPRINT_OTHER] = {.label = "nofile"}, TLSPRINTS(KIND)};

static enum tlsprint word_named(const char *word) {
    for (enum tlsprint print = TLSPRINT_NONE + 1; print < TLSPRINT_COUNT; print++)
        if (strcmp(word, KINDS[print].label) == 0) return print;
    if (text_begins(word, "ja3s") && !text_begins(word, "ja3str")) return TLSPRINT_JA3S;
    if (text_begins(word, "ja3")) return TLSPRINT_JA3;
    if (text_begins(word, "ja4hash")) return TLSPRINT_JA4;
    if (text_begins(word, "ja4") || text_begins(word, "jarm") || text_begins(word, "hassh") || text_begins(word, "imphash") ||
        text_begins(word, "authentihash"))
        return TLSPRINT_OTHER;
    if (text_begins(word, "x509") || text_begins(word, "certificat") || text_begins(word, "thumbprint") ||
        fold_find("cert certs ssl tls zertifikat", word))
        return TLSPRINT_CERTIFICATE;
    return TLSPRINT_NONE;
}

enum tlsprint tlsprint_named(struct bytes name) {
    char words[NAME_BYTES], *rest;
    enum tlsprint print = TLSPRINT_NONE;
    bool part = false;
    if (!fold(words, sizeof words, name, true)) return TLSPRINT_NONE;
    if (fold_find(words, "ja3 s")) return TLSPRINT_JA3S;
    for (char *word = strtok_r(words, " ", &rest); word; word = strtok_r(NULL, " ", &rest)) {
        const enum tlsprint named = word_named(word);
        /* A specific word overrides one that suggests a certificate: "TLS JA3" names a JA3 fingerprint. */
        if (named != TLSPRINT_NONE && (print == TLSPRINT_NONE || print == TLSPRINT_CERTIFICATE)) print = named;
        part = part || fold_find("serial serials serialnumber key spki client", word);
    }
    return print == TLSPRINT_CERTIFICATE && part ? TLSPRINT_OTHER : print;
}

const struct tlsprint_kind *tlsprint_kind(enum tlsprint print) { return &KINDS[print]; }

enum tlsprint tlsprint_by_form(struct bytes text) {
    for (enum tlsprint print = TLSPRINT_NONE + 1; print < TLSPRINT_OTHER; print++)
        if (KINDS[print].form && KINDS[print].form(text)) return print;
    return TLSPRINT_NONE;
}

bool tlsprint_fits(enum tlsprint print, struct observable value) {
    const bool text = value.kind == OBSERVABLE_TEXT;
    if (print == TLSPRINT_NONE || print >= TLSPRINT_OTHER) return false;
    if (print == TLSPRINT_CERTIFICATE) return value.kind >= OBSERVABLE_MD5 && value.kind <= OBSERVABLE_SHA512;
    if (KINDS[print].form) return text && KINDS[print].form(value.value);
    return value.kind == OBSERVABLE_MD5 || (text && value.value.size == 32 && hexadecimal(value.value.data, 32));
}

bool tlsprint_is_text(struct observable value) {
    for (enum tlsprint print = TLSPRINT_NONE + 1; value.kind == OBSERVABLE_TEXT && print < TLSPRINT_OTHER; print++)
        if (tlsprint_fits(print, value)) return true;
    return false;
}
