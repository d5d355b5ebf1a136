#include "node/formats/reports/constituent_columns.h"

#include "node/formats/text/fold.h"

#include <string.h>
#include <strings.h>

static const char *const KINDS[] = {"name",    "networks", "asns",    "domains",   "sector",
                                    "contact", "language", "netmask", "range_end", [HOLDS_NONE] = "none"};

/* Beside the roles up to HOLDS_PERSON, a word may say which end of a range, or which contact, is meant. */
enum { WORD_FIRST = HOLDS_PERSON + 1, WORD_DUTY, WORD_COUNT };
static const char *const WORDS[WORD_COUNT] = {
    [FIELD_NAME] = "name constituent organisation organization org institution einrichtung",
    [FIELD_NETWORKS] = ("network networks net netblock netblocks prefix prefixes cidr cidrs range ranges subnet subnets ip ips "
                        "ipv4 ipv6 netz netze netzwerk netzwerke subnetz netzbereich netzbereiche adressbereich adressbereiche "
                        "netzadresse iprange"),
    [FIELD_ASNS] = "as asn asns",
    [FIELD_DOMAINS] = "domain domains fqdn fqdns domäne domänen",
    [FIELD_SECTOR] = "sector industry sektor branche",
    [FIELD_CONTACT] = "mail email emails mails mailadresse",
    [FIELD_LANGUAGE] = "language lang sprache",
    [HOLDS_MASK] = "mask netmask subnetmask maske netzmaske subnetzmaske length prefixlen prefixlength präfixlänge bits maskbits",
    [HOLDS_LAST] = "last end to bis ende letzte endip lastip endadresse",
    [HOLDS_PERSON] = "contact contacts kontakt abuse",
    [WORD_FIRST] = "first start from begin von anfang erste startip firstip startadresse",
    [WORD_DUTY] = "security it cert soc sicherheit"};
static const char FILLERS[] = "e number numbers nummer nummern bereich bereiche and or und";
static const char ADDRESS[] = "address addresses adresse adressen";

#define HAS(word) (1u << (word))

/* "Contact e-mail" and "organisation name" have a role, and "AS name" has none. */
static unsigned role_named(struct bytes name) {
    char words[96], *rest;
    unsigned seen = 0;
    bool address = false;
    if (!fold(words, sizeof words, name, false)) return HOLDS_UNKNOWN;
    const bool domain = fold_find(words, "domain");
    for (char *word = strtok_r(words, " ", &rest); word; word = strtok_r(NULL, " ", &rest)) {
        unsigned own = 0;
        while (own < WORD_COUNT && !fold_find(WORDS[own], word)) own++;
        address |= fold_find(ADDRESS, word) != nullptr;
        if (fold_find(FILLERS, word) || fold_find(ADDRESS, word) || (domain && fold_find("name names", word))) continue;
        if (own == WORD_COUNT) return HOLDS_UNKNOWN;
        seen |= HAS(own);
    }
    const unsigned beside = seen & ~HAS(FIELD_NETWORKS);
    address |= beside != seen;
    if (beside == HAS(HOLDS_MASK)) return HOLDS_MASK;
    if (beside == HAS(WORD_FIRST)) return address ? FIELD_NETWORKS : HOLDS_MAYBE_FIRST;
    if (beside == HAS(HOLDS_LAST)) return address ? HOLDS_LAST : HOLDS_MAYBE_LAST;
    if (beside == (HAS(WORD_FIRST) | HAS(HOLDS_LAST)) && address) return FIELD_NETWORKS;
    if (seen == (HAS(FIELD_NETWORKS) | HAS(FIELD_ASNS))) return HOLDS_CLAIMS;
    if ((seen & ~(HAS(HOLDS_PERSON) | HAS(WORD_DUTY))) == HAS(FIELD_CONTACT)) return FIELD_CONTACT;
    if (seen == (HAS(HOLDS_PERSON) | HAS(WORD_DUTY))) return HOLDS_MAYBE_CONTACT;
    return seen != 0 && (seen & (seen - 1)) == 0 && seen <= HAS(HOLDS_PERSON) ? (unsigned)__builtin_ctz(seen) : HOLDS_UNKNOWN;
}

unsigned constituent_choice_read(const char *choice, struct bytes *name) {
    const char *sign = strrchr(choice, '=');
    *name = bytes_of(choice, sign ? (size_t)(sign - choice) : 0);
    for (unsigned role = 0; sign && sign > choice && role < countof(KINDS); role++)
        if (KINDS[role] && strcmp(sign + 1, KINDS[role]) == 0) return role;
    return HOLDS_UNKNOWN;
}

unsigned constituent_column_role(const struct constituent_file *file, struct bytes name, bool *chosen) {
    for (size_t i = file->column_count; i-- > 0;) {
        struct bytes named;
        const unsigned role = constituent_choice_read(file->columns[i], &named);
        *chosen = named.size == name.size && strncasecmp((const char *)named.data, (const char *)name.data, name.size) == 0;
        if (*chosen) return role;
    }
    *chosen = false;
    return role_named(name);
}
