#include "node/formats/table/column.h"

#include "node/base/texts.h"
#include "node/formats/table/column_names.h"
#include "node/formats/text/judgement.h"
#include "node/base/fields.h"
#include "node/formats/text/fold.h"
#include "node/formats/text/zone_words.h"
#include "node/formats/text/latin.h"
#include "node/formats/markings/scheme.h"

#include <stdio.h>
#include <string.h>

#define NAME_BYTES 64 /* size limit of a normalised column name; a longer name is judged by its individual words */

#define DOMAIN KINDS_OF(OBSERVABLE_DOMAIN)
#define URL    KINDS_OF(OBSERVABLE_URL)
#define EMAIL  KINDS_OF(OBSERVABLE_EMAIL)

/* The meaning of a name as a whole. */
static struct column whole_name(struct bytes name) {
    char folded[NAME_BYTES];
    struct column column;
    if (fold(folded, sizeof folded, name, true) && column_named(folded, &column)) return column;
    if (scheme_name_of(name) != SCHEME_NAME_NONE) return (struct column){.use = COLUMN_MARKING, .exact = true};
    if (judgement_field_of(folded) != JUDGEMENT_TEXT) return (struct column){.use = COLUMN_STATUS, .exact = true};
    const enum person_field field = person_field_of(name);
    return field != PERSON_FIELD_NONE ? (struct column){COLUMN_PERSON, 0, true, field} : (struct column){.use = COLUMN_LEFT_OUT};
}

/* The name in lower case; empty if it is that already, or too long. */
static struct bytes lowered(uint8_t out[static NAME_BYTES], struct bytes name) {
    if (name.size == 0 || name.size > NAME_BYTES) return bytes_of(NULL, 0);
    for (size_t i = 0; i < name.size; i++) {
        const uint8_t c = name.data[i];
        out[i] = ascii_lower(c);
        if (i == 0 || (name.data[i - 1] & 0xe0) != 0xc0 || (c & 0xc0) != 0x80) continue;
        const uint32_t letter = latin_lower((name.data[i - 1] & 0x1fu) << 6 | (c & 0x3f));
        if (letter < 0x80 || letter > 0x7ff) continue;
        out[i - 1] = (uint8_t)(0xc0 | letter >> 6);
        out[i] = (uint8_t)(0x80 | (letter & 0x3f));
    }
    return bytes_of(out, memcmp(out, name.data, name.size) == 0 ? 0 : name.size);
}

/* A capital may begin a word, as in "validUntil", or not, as in "IoC". */
struct column column_of_name(struct bytes name) {
    uint8_t room[NAME_BYTES];
    struct column column = whole_name(name);
    const struct bytes lower = column.use == COLUMN_LEFT_OUT ? lowered(room, name) : bytes_of(NULL, 0);
    if (lower.size > 0) column = whole_name(lower);
    if (column.use != COLUMN_LEFT_OUT) return column;
    struct bytes zone = name; /* "Expires (UTC+2)" */
    column = bytes_ends(name, ")") ? whole_name(fields_split(&zone, '(')) : column;
    if (column.use == COLUMN_VALID_UNTIL && zone_words_heading(zone).known) return column;
    unsigned kinds = kindwords_column(name);
    return (struct column){.use = kinds ? COLUMN_VALUE : COLUMN_LEFT_OUT, .kinds = kinds};
}

/* The last `count` keys of a path. */
static struct bytes path_end(struct bytes path, size_t count) {
    size_t at = path.size;
    while (at > 0 && (path.data[at - 1] != '.' || --count > 0)) at--;
    return bytes_of(path.data + at, path.size - at);
}

struct column column_of_path(struct bytes path) {
    const struct column none = {.use = COLUMN_LEFT_OUT};
    char probe[4 * NAME_BYTES];
    struct column column = column_of_name(path_end(path, 1));
    if (column.use == COLUMN_MARKING || column.use == COLUMN_STATUS || column.use == COLUMN_PERSON || column.use == COLUMN_ID)
        return none;
    if (column.use == COLUMN_LEFT_OUT) column.kinds = kindwords_column(path_end(path, 2));
    if (!column.kinds) return column;
    /* Words anywhere in the path may say that these are somebody else's values, as in "victim.ip". */
    snprintf(probe, sizeof probe, "%s %.*s",
             kinds_print(column.kinds) ? ""
             : column.kinds == URL     ? "url"
                                       : "ioc",
             (int)path.size, (const char *)path.data);
    if (!kinds_print(column.kinds) && kindwords_column(bytes_of_text(probe)) == 0) return none;
    return (struct column){.use = COLUMN_VALUE, .kinds = column.kinds};
}

bool column_choice_read(struct column_choice *out, struct bytes text) {
    size_t at = text.size;
    while (at > 0 && text.data[at - 1] != '=') at--;
    out->name = bytes_of(text.data, at > 0 ? at - 1 : 0);
    return at > 1 && column_of_word(bytes_of(text.data + at, text.size - at), &out->column);
}

bool column_choice_names(const struct column_choice *choice, struct bytes name, bool nested) {
    char own[160], given[160];
    if (name.size == 0 || !fold_scripts(given, sizeof given, choice->name, false)) return false;
    for (;;) {
        if (fold_scripts(own, sizeof own, name, false) && strcmp(own, given) == 0) return true;
        const size_t last = path_end(name, 1).size;
        if (!nested || choice->column.use != COLUMN_LEFT_OUT || last == name.size) return false;
        name.size -= last + 1;
    }
}

bool column_disregarded(const struct column_choices *choices, struct bytes path) {
    for (size_t i = 0; choices && i < choices->count; i++)
        if (choices->list[i].column.use == COLUMN_LEFT_OUT && column_choice_names(&choices->list[i], path, true)) return true;
    return false;
}

#define FINGERPRINT_WORD(name, word, ...) {word, COLUMN_VALUE, KINDS_PRINT(TLSPRINT_##name), NULL},

/* The words by which an operator may say what a column holds, such as "sha256", and the meaning of each. */
static const struct word {
    const char *word;
    enum column_use use;
    unsigned kinds;
    const char *text;
} words[] = {
    {"value", COLUMN_VALUE, KINDS_ANY, NULL},
    {"ip", COLUMN_VALUE, KINDS_ADDRESS, NULL},
    {"ipv4", COLUMN_VALUE, KINDS_OF(OBSERVABLE_IPV4), NULL},
    {"ipv6", COLUMN_VALUE, KINDS_OF(OBSERVABLE_IPV6), NULL},
    {"domain", COLUMN_VALUE, DOMAIN, NULL},
    {"url", COLUMN_VALUE, URL, NULL},
    {"email", COLUMN_VALUE, EMAIL, NULL},
    {"hash", COLUMN_VALUE, KINDS_HASH, NULL},
    {"md5", COLUMN_VALUE, KINDS_OF(OBSERVABLE_MD5), NULL},
    {"sha1", COLUMN_VALUE, KINDS_OF(OBSERVABLE_SHA1), NULL},
    {"sha256", COLUMN_VALUE, KINDS_OF(OBSERVABLE_SHA256), NULL},
    {"sha512", COLUMN_VALUE, KINDS_OF(OBSERVABLE_SHA512), NULL},
    {"cve", COLUMN_VALUE, KINDS_CVE, NULL},
    TLSPRINTS(FINGERPRINT_WORD) /* ja3, x509 ... */
    {"type", COLUMN_TYPE, 0, "type of the value"},
    {"netmask", COLUMN_PREFIX, 0, "length of the network"},
    {"range_end", COLUMN_END, 0, "end of the range"},
    {"path", COLUMN_PATH, 0, "path on the host"},
    {"marking", COLUMN_MARKING, 0, "marking"},
    {"valid_until", COLUMN_VALID_UNTIL, 0, "valid until"},
    {"description", COLUMN_DESCRIPTION, 0, "description"},
    {"labels", COLUMN_LABELS, 0, "labels"},
    {"confidence", COLUMN_CONFIDENCE, 0, "confidence"},
    {"exploited", COLUMN_EXPLOITED, 0, "exploited since"},
    {"fix", COLUMN_FIX, 0, "what cures the vulnerability"},
    {"to_ids", COLUMN_TO_IDS, 0, "whether to raise alarms"},
    {"action", COLUMN_ACTION, 0, "whether to block or allow"},
    {"status", COLUMN_STATUS, 0, "whether the row still holds"},
    {"removed", COLUMN_REMOVED, 0, "whether or when the row was removed"},
    {"id", COLUMN_ID, 0, "id of the object that had the value"},
    {"none", COLUMN_LEFT_OUT, 0, "left out"},
};

void column_words(struct buf *out) {
    for (size_t i = 0; i < countof(words); i++) buf_put_format(out, "%s%s", i > 0 ? ", " : "", words[i].word);
    buf_put_text(out, "; for people: name");
    for (enum person_field field = 1; field < PERSON_FIELD_COUNT; field++) buf_put_format(out, ", %s", person_field_word(field));
}

const char *column_word_at(size_t index) {
    const size_t count = countof(words);
    if (index < count) return words[index].word;
    return index - count + 1 < PERSON_FIELD_COUNT ? person_field_word((enum person_field)(index - count + 1)) : NULL;
}

const char *column_word(char out[static COLUMN_WORD_BYTES], struct column column) {
    size_t size = 0;
    if (column.use == COLUMN_PERSON) return person_field_word(column.field);
    out[0] = 0;
    for (const struct word *word = words; word < words + countof(words); word++) {
        if (word->use != column.use || (word->kinds & ~column.kinds) || (word->use == COLUMN_VALUE && !column.kinds)) continue;
        size += (size_t)snprintf(out + size, COLUMN_WORD_BYTES - size, "%s%s", size > 0 ? "+" : "", word->word);
        column.kinds &= ~word->kinds;
    }
    return out;
}

/* Reads "ip+domain". */
static bool kinds_joined(struct bytes word, struct column *out) {
    struct column part;
    *out = (struct column){.use = COLUMN_VALUE, .exact = true};
    while (word.size > 0) {
        if (!column_of_word(fields_split(&word, '+'), &part) || part.use != COLUMN_VALUE || kinds_print(part.kinds)) return false;
        out->kinds |= part.kinds;
    }
    return true;
}

bool column_of_word(struct bytes word, struct column *out) {
    if (word.size > 0 && memchr(word.data, '+', word.size)) return kinds_joined(word, out);
    for (size_t i = 0; i < countof(words); i++)
        if (bytes_equal_text(word, words[i].word)) {
            *out = (struct column){.use = words[i].use, .kinds = words[i].kinds, .exact = true};
            return true;
        }
    *out = (struct column){COLUMN_PERSON, 0, true, bytes_equal_text(word, "name") ? PERSON_FULL_NAME : person_field_of(word)};
    if (bytes_equal_text(word, "role")) out->field = PERSON_ROLE;
    return out->field != PERSON_FIELD_NONE;
}

const char *column_text(struct column column) {
    if (column.use == COLUMN_VALUE) return kindwords_text(column.kinds);
    if (column.use == COLUMN_PERSON) return person_field_text(column.field);
    for (size_t i = 0; i < countof(words); i++)
        if (words[i].use == column.use) return words[i].text;
    return "unknown";
}
