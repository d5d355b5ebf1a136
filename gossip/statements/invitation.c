#include "gossip/statements/invitation.h"

#include "crypto/hash.h"
#include "crypto/prekey.h"
#include "gossip/codec/schema_table.h"

#include <stdio.h>
#include <string.h>

/* --- the invitation code --- */

/* Crockford's Base32 alphabet: it omits I, L, O and U, which are easily confused with other characters. */
static const char alphabet[] = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";

#define GROUP_CHARS 4
/* The 26 characters of an invitation code have this many bits to spare beside the secret. They hold a checksum, which catches three
   of four typing errors. */
#define CHECK_BITS 2

static unsigned check_of(const uint8_t secret[static INVITATION_SECRET_BYTES]) {
    uint8_t hash[HASH_BYTES];
    hash_of(hash, "comity-invite-check", bytes_of(secret, INVITATION_SECRET_BYTES), bytes_of(NULL, 0));
    return hash[0] >> (8 - CHECK_BITS);
}

void invitation_code_write(char out[static INVITATION_CODE_BYTES], const struct invitation_code *code) {
    char port[8] = "", text[INVITATION_SECRET_CHARS + INVITATION_SECRET_CHARS / GROUP_CHARS + 1];
    size_t size = 0;
    uint32_t bits = 0;
    unsigned held = 0, next = 0;
    for (unsigned i = 0; i < INVITATION_SECRET_CHARS; i++) {
        while (held < 5 && next < INVITATION_SECRET_BYTES) {
            bits = bits << 8 | code->secret[next++];
            held += 8;
        }
        if (held < 5) {
            bits = bits << CHECK_BITS | check_of(code->secret);
            held += CHECK_BITS;
        }
        if (i > 0 && i % GROUP_CHARS == 0) text[size++] = '-';
        held -= 5;
        text[size++] = alphabet[bits >> held & 31];
    }
    text[size] = 0;
    if (code->port != INVITATION_PORT) snprintf(port, sizeof port, ":%u", (unsigned)code->port);
    snprintf(out, INVITATION_CODE_BYTES, "%s%s/%s", code->host, port, text);
}

/* The value of a character, 0 to 31; -1 if it is not in the alphabet. */
static int value_of(char c) {
    if (c >= 'a' && c <= 'z') c = (char)(c - 'a' + 'A');
    if (c == 'O') c = '0';
    if (c == 'I' || c == 'L') c = '1';
    if (c == 'U') c = 'V';
    const char *at = c ? strchr(alphabet, c) : NULL;
    return at ? (int)(at - alphabet) : -1;
}

/* Keeps only printable ASCII other than spaces and quotes. This also drops the Unicode dashes and spaces that mail programs
   insert. */
static size_t text_clean(char *out, size_t size, struct bytes text) {
    size_t count = 0;
    for (size_t i = 0; i < text.size; i++) {
        char c = (char)text.data[i];
        if (c <= ' ' || c > '~' || strchr("\"'`<>", c)) continue;
        if (count + 1 >= size) return SIZE_MAX;
        out[count++] = c;
    }
    out[count] = 0;
    return count;
}

static enum err secret_read(struct invitation_code *out, const char *text, char problem[static INVITATION_PROBLEM_BYTES]) {
    uint32_t bits = 0;
    unsigned held = 0, count = 0, next = 0;
    for (; *text; text++) {
        if (strchr("-_.,", *text)) continue;
        int value = value_of(*text);
        if (value < 0) {
            snprintf(problem, INVITATION_PROBLEM_BYTES, "'%c' is not valid in a code: letters and digits only", *text);
            return ERR_SYNTAX;
        }
        count++;
        if (count > INVITATION_SECRET_CHARS) continue;
        bits = bits << 5 | (uint32_t)value;
        held += 5;
        if (held >= 8 && next < INVITATION_SECRET_BYTES) {
            held -= 8;
            out->secret[next++] = (uint8_t)(bits >> held);
        }
    }
    if (count != INVITATION_SECRET_CHARS) {
        snprintf(problem, INVITATION_PROBLEM_BYTES, "there are %u characters after the last '/', and a code has %d: %s", count,
                 INVITATION_SECRET_CHARS, count < INVITATION_SECRET_CHARS ? "some are missing" : "there are too many");
        return ERR_SYNTAX;
    }
    if ((bits & ((1u << CHECK_BITS) - 1)) == check_of(out->secret)) return OK;
    snprintf(problem, INVITATION_PROBLEM_BYTES, "one of its characters is wrong: compare them one by one");
    return ERR_SYNTAX;
}

/* Returns 0 if the text is not a port number. */
static unsigned port_read(const char *text) {
    unsigned port = 0;
    for (; *text; text++) {
        if (*text < '0' || *text > '9' || port > UINT16_MAX) return 0;
        port = port * 10 + (unsigned)(*text - '0');
    }
    return port <= UINT16_MAX ? port : 0;
}

static enum err host_read(struct invitation_code *out, char *host, char problem[static INVITATION_PROBLEM_BYTES]) {
    unsigned port = INVITATION_PORT;
    if (strncmp(host, "tcp://", 6) == 0) host += 6;
    char *colon = strrchr(host, ':');
    if (colon && !strchr(colon, ']')) {
        port = port_read(colon + 1);
        *colon = 0;
    }
    const bool bracketed = host[0] == '[' && host[strlen(host) - 1] == ']';
    if (port == 0 || !*host || strchr(host, '/') || (!bracketed && strpbrk(host, ":[]")) || strlen(host) >= sizeof out->host) {
        snprintf(problem, INVITATION_PROBLEM_BYTES,
                 "an address must come before the last '/', such as node.cert.example or node.cert.example:7447");
        return ERR_SYNTAX;
    }
    out->port = (uint16_t)port;
    for (size_t i = 0; i <= strlen(host); i++)
        out->host[i] = host[i] >= 'A' && host[i] <= 'Z' ? (char)(host[i] - 'A' + 'a') : host[i];
    return OK;
}

enum err invitation_code_read(struct invitation_code *out, struct bytes text, char problem[static INVITATION_PROBLEM_BYTES]) {
    static const char command[] = "comity join ";
    char clean[2 * INVITATION_CODE_BYTES] = "";
    *out = (struct invitation_code){0};
    if (text.size >= sizeof command && memcmp(text.data, command, sizeof command - 1) == 0)
        text = bytes_of(text.data + sizeof command - 1, text.size - (sizeof command - 1));
    if (text_clean(clean, sizeof clean, text) == SIZE_MAX) {
        snprintf(problem, INVITATION_PROBLEM_BYTES, "it is far too long");
        return ERR_SYNTAX;
    }
    char *slash = strrchr(clean, '/');
    if (!slash || slash == clean) {
        snprintf(problem, INVITATION_PROBLEM_BYTES, "%s",
                 slash ? "the address before its '/' is missing"
                       : "it has no '/': the address of your partner's node comes before it");
        return ERR_SYNTAX;
    }
    *slash = 0;
    enum err err = secret_read(out, slash + 1, problem);
    return err == OK ? host_read(out, clean, problem) : err;
}

/* --- keys that both sides derive from the code --- */

void invitation_keys_make(struct invitation_keys *out, const uint8_t secret[static INVITATION_SECRET_BYTES]) {
    const struct bytes nothing = bytes_of(NULL, 0);
    hash_of(out->seal, "comity-invite", bytes_of(secret, INVITATION_SECRET_BYTES), nothing);
    hash_derive(out->host_secret, out->seal, "comity-invite-host", nothing);
    hash_derive(out->guest_secret, out->seal, "comity-invite-guest", nothing);
    prekey_public_of_secret(out->host_public, out->host_secret);
    prekey_public_of_secret(out->guest_public, out->guest_secret);
}

/* --- messages between inviter and guest --- */

static void sum_of(uint8_t out[static HASH_BYTES], const struct invitation_keys *keys, bool by_host,
                   const struct invitation_message *message) {
    uint8_t key[HASH_BYTES];
    uint8_t about[6 + INVITATION_TEXT_MAX] = {(uint8_t)message->kind, by_host};
    put_be32(about + 2, message->more);
    size_t text_bytes = message->text.size <= INVITATION_TEXT_MAX ? message->text.size : 0;
    if (text_bytes > 0) memcpy(about + 6, message->text.data, text_bytes);
    hash_derive(key, keys->seal, "comity-invite-about", bytes_of(about, 6 + text_bytes));
    hash_derive(out, key, "comity-invite-card", message->card);
}

enum err invitation_write(struct buf *out, const struct invitation_keys *keys, bool by_host, struct invitation_message *message) {
    sum_of(message->sum, keys, by_host, message);
    return invitation_message_write(out, message);
}

enum err invitation_read(struct invitation_message *out, const struct invitation_keys *keys, bool by_host, struct bytes bytes) {
    uint8_t sum[HASH_BYTES], differs = 0;
    enum err err = schema_read(out, invitation_message_schema(), bytes);
    if (err != OK) return err;
    sum_of(sum, keys, by_host, out);
    for (size_t i = 0; i < sizeof sum; i++) differs |= sum[i] ^ out->sum[i];
    return differs == 0 ? OK : ERR_HASH;
}

/* Checks that an invitation message has a card if its kind is INVITATION_CARD, and that no other kind except INVITATION_INTRODUCED
   has one. An INVITATION_INTRODUCED without a card is the guest's request for an introduced agency's card. */
static bool sound(const void *record) {
    const struct invitation_message *message = record;
    return message->card.size > 0 ? message->kind <= INVITATION_INTRODUCED : message->kind != INVITATION_CARD;
}

SCHEMA_WITH(invitation_message, 0, sound, IS(1), UINT(kind, INVITATION_CARD, INVITATION_REFUSED), BIN(card, 0, INVITATION_CARD_MAX),
            FIXED(sum), UINT(more, 0, 1024), STR(text, 0, INVITATION_TEXT_MAX));
