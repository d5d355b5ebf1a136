#include "node/formats/table/column.h"

#include "node/formats/table/column_names.h"
#include "node/formats/table/rowstatus.h"
#include "node/formats/text/fold.h"
#include "node/formats/markings/scheme.h"

#include <string.h>

#define NAME_BYTES 64 /* size limit of a normalised column name; a longer name is judged by its individual words */

#define DOMAIN KINDS_OF(OBSERVABLE_DOMAIN)
#define URL    KINDS_OF(OBSERVABLE_URL)
#define EMAIL  KINDS_OF(OBSERVABLE_EMAIL)

struct column column_of_name(struct bytes name) {
    char folded[NAME_BYTES];
    struct column column;
    if (fold(folded, sizeof folded, name, true) && column_named(folded, &column)) return column;
    if (scheme_name_of(name) != SCHEME_NAME_NONE) return (struct column){.use = COLUMN_MARKING, .exact = true};
    if (rowstatus_of_name(folded) != ROWSTATUS_NONE) return (struct column){.use = COLUMN_STATUS, .exact = true};
    const enum person_field field = person_field_of(name);
    if (field != PERSON_FIELD_NONE) return (struct column){COLUMN_PERSON, 0, true, field};
    unsigned kinds = kindwords_column(name);
    return (struct column){.use = kinds ? COLUMN_VALUE : COLUMN_LEFT_OUT, .kinds = kinds};
}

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
    {"ja3", COLUMN_VALUE, KINDS_PRINT(TLSPRINT_JA3), NULL},
    {"ja3s", COLUMN_VALUE, KINDS_PRINT(TLSPRINT_JA3S), NULL},
    {"ja4", COLUMN_VALUE, KINDS_PRINT(TLSPRINT_JA4), NULL},
    {"x509", COLUMN_VALUE, KINDS_PRINT(TLSPRINT_CERTIFICATE), NULL},
    {"type", COLUMN_TYPE, 0, "type of the value"},
    {"netmask", COLUMN_PREFIX, 0, "length of the network"},
    {"range_end", COLUMN_END, 0, "end of the range"},
    {"path", COLUMN_PATH, 0, "path on the host"},
    {"marking", COLUMN_MARKING, 0, "marking"},
    {"valid_until", COLUMN_VALID_UNTIL, 0, "valid until"},
    {"description", COLUMN_DESCRIPTION, 0, "description"},
    {"labels", COLUMN_LABELS, 0, "labels"},
    {"confidence", COLUMN_CONFIDENCE, 0, "confidence"},
    {"to_ids", COLUMN_TO_IDS, 0, "whether to raise alarms"},
    {"action", COLUMN_ACTION, 0, "whether to block or allow"},
    {"status", COLUMN_STATUS, 0, "whether the row still holds"},
    {"removed", COLUMN_REMOVED, 0, "whether or when the row was removed"},
    {"none", COLUMN_LEFT_OUT, 0, "left out"},
};

void column_words(struct buf *out) {
    for (size_t i = 0; i < sizeof words / sizeof *words; i++) buf_put_format(out, "%s%s", i > 0 ? ", " : "", words[i].word);
    buf_put_text(out, "; for people: name");
    for (enum person_field field = 1; field < PERSON_FIELD_COUNT; field++) buf_put_format(out, ", %s", person_field_word(field));
}

bool column_of_word(struct bytes word, struct column *out) {
    for (size_t i = 0; i < sizeof words / sizeof *words; i++)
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
    for (size_t i = 0; i < sizeof words / sizeof *words; i++)
        if (words[i].use == column.use) return words[i].text;
    return "id of the object that had the value";
}
