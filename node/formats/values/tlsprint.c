#include "node/formats/values/tlsprint.h"

#include "node/formats/text/fold.h"

#include <ctype.h>

#define NAME_BYTES 160 /* size limit of a name that may denote a fingerprint; a longer text is taken for prose */

static bool begins(const char *word, const char *start) { return strncmp(word, start, strlen(start)) == 0; }

static enum tlsprint word_named(const char *word) {
    if (begins(word, "ja3s") && !begins(word, "ja3str")) return TLSPRINT_JA3S;
    if (begins(word, "ja3")) return TLSPRINT_JA3;
    if (strcmp(word, "ja4") == 0 || begins(word, "ja4hash")) return TLSPRINT_JA4;
    if (begins(word, "ja4") || begins(word, "jarm") || begins(word, "hassh") || begins(word, "imphash") ||
        begins(word, "authentihash") || strcmp(word, "nofile") == 0)
        return TLSPRINT_OTHER;
    if (begins(word, "x509") || begins(word, "certificat") || begins(word, "thumbprint") ||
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

const char *tlsprint_label(enum tlsprint print) {
    static const char *const labels[TLSPRINT_COUNT] = {"", "ja3", "ja3s", "ja4", "x509", "nofile"};
    return labels[print];
}

static bool hexadecimal(const uint8_t *at, size_t size) {
    for (size_t i = 0; i < size; i++)
        if (!isxdigit(at[i])) return false;
    return true;
}

/* True if the text has the form of a JA4 fingerprint as FoxIO defines it: transport, TLS version, whether there is a server name,
   two counts, two characters of ALPN, and two truncated hashes. */
bool tlsprint_ja4(struct bytes text) {
    const uint8_t *at = text.data;
    if (text.size != TLSPRINT_JA4_CHARS || at[10] != '_' || at[23] != '_') return false;
    if ((at[0] != 't' && at[0] != 'q' && at[0] != 'd') || !isalnum(at[1]) || !isdigit(at[2]) || (at[3] != 'd' && at[3] != 'i'))
        return false;
    for (size_t i = 4; i < 8; i++)
        if (!isdigit(at[i])) return false;
    return isalnum(at[8]) && isalnum(at[9]) && hexadecimal(at + 11, 12) && hexadecimal(at + 24, 12);
}

bool tlsprint_fits(enum tlsprint print, struct observable value) {
    const bool text = value.kind == OBSERVABLE_TEXT;
    switch (print) {
    case TLSPRINT_JA3:
    case TLSPRINT_JA3S:
        return value.kind == OBSERVABLE_MD5 || (text && value.value.size == 32 && hexadecimal(value.value.data, 32));
    case TLSPRINT_JA4: return text && tlsprint_ja4(value.value);
    case TLSPRINT_CERTIFICATE: return value.kind >= OBSERVABLE_MD5 && value.kind <= OBSERVABLE_SHA512;
    default: return false;
    }
}
