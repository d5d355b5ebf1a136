#include "node/formats/markings/levelwords.h"

#include "node/formats/text/fold.h"

#include <string.h>

/* Normalised (fold.h) names of the levels that a policy file knows (node/engine/base/policy/policy_agencies.c). A longer name comes
   before the names that it contains. */
static const struct named {
    const char *words, *authority, *level;
} names[] = {
    {"cosmic top secret", "NATO", "CTS"},
    {"nato secret", "NATO", "NS"},
    {"nato confidential", "NATO", "NC"},
    {"nato restricted", "NATO", "NR"},
    {"nato unclassified", "NATO", "NU"},
    {"très secret ue eu top secret", "EU", "TS-UE/EU-TS"},
    {"tres secret ue eu top secret", "EU", "TS-UE/EU-TS"},
    {"eu top secret", "EU", "TS-UE/EU-TS"},
    {"ts ue eu ts", "EU", "TS-UE/EU-TS"},
    {"secret ue eu secret", "EU", "S-UE/EU-S"},
    {"eu secret", "EU", "S-UE/EU-S"},
    {"s ue eu s", "EU", "S-UE/EU-S"},
    {"confidentiel ue eu confidential", "EU", "C-UE/EU-C"},
    {"eu confidential", "EU", "C-UE/EU-C"},
    {"c ue eu c", "EU", "C-UE/EU-C"},
    {"restreint ue eu restricted", "EU", "R-UE/EU-R"},
    {"eu restricted", "EU", "R-UE/EU-R"},
    {"restreint ue", "EU", "R-UE/EU-R"},
    {"r ue eu r", "EU", "R-UE/EU-R"},
    {"diffusion restreinte", "FR", "DIFFUSION RESTREINTE"},
    {"vs nur für den dienstgebrauch", "DE", "VS-NfD"},
    {"vs nur fuer den dienstgebrauch", "DE", "VS-NfD"},
    {"vs nfd", "DE", "VS-NfD"},
    {"vs vertraulich", "DE", "VS-VERTRAULICH"},
};

/* Level names that several authorities use, or whose authority is not known here. */
static const char *const shared_names[] = {
    "top secret",
    "secret",
    "confidential",
    "restricted",
    "classified",
    "official sensitive",
    "streng geheim",
    "geheim",
    "vertraulich",
    "verschlusssache",
    "très secret",
    "tres secret",
    "secret défense",
    "secret defense",
    "confidentiel",
    "segreto",
    "segretissimo",
    "riservato",
    "riservatissimo",
    "secreto",
    "reservado",
    "confidencial",
    "difusión limitada",
    "difusion limitada",
    "departementaal vertrouwelijk",
    "stg geheim",
    "zeer geheim",
    "vertrouwelijk",
    "hemlig",
    "begränset hemlig",
    "fortrolig",
    "strengt fortrolig",
    "hemmelig",
    "tjenestebrug",
    "tajne",
    "ściśle tajne",
    "scisle tajne",
    "poufne",
    "zastrzeżone",
    "zastrzezone",
    "vyhrazené",
    "vyhrazene",
    "důvěrné",
    "top secret sci",
    "secret noforn",
    "top secret noforn",
    "law enforcement sensitive",
    "for official use only",
    "fouo",
    "controlled unclassified information",
    "cui",
};

/* Phrases for organisations' internal classification levels. They are recognised as levels only inside a longer text; a tag that
   consists of such a phrase is treated as free text. */
static const char *const house_names[] = {"internal use", "internal only", "company internal"};

#define COUNT(list) (countof(list))

static enum scheme_said level_add(struct marks *marks, const struct named *name) {
    for (size_t i = 0; i < marks->level_count; i++)
        if (bytes_equal_text(marks->levels[i].authority, name->authority) && bytes_equal_text(marks->levels[i].level, name->level))
            return SCHEME_GOOD;
    if (marks->level_count == MARKS_LEVELS_MAX) return SCHEME_UNKNOWN;
    marks->levels[marks->level_count++] =
        (struct marks_level){.authority = bytes_of_text(name->authority), .level = bytes_of_text(name->level)};
    return SCHEME_GOOD;
}

enum scheme_said levelwords_read(const char *folded, struct marks *marks) {
    for (size_t i = 0; i < COUNT(names); i++)
        if (folded[0] == names[i].words[0] && strcmp(folded, names[i].words) == 0) return level_add(marks, &names[i]);
    for (size_t i = 0; i < COUNT(shared_names); i++)
        if (folded[0] == shared_names[i][0] && strcmp(folded, shared_names[i]) == 0) return SCHEME_UNKNOWN;
    return SCHEME_OTHER;
}

/* True if the text has the word in capitals. */
static bool in_capitals(struct bytes text, const char *word) {
    size_t size = strlen(word);
    for (size_t at = 0; at + size <= text.size; at++) {
        size_t i = 0;
        while (i < size && text.data[at + i] == (word[i] >= 'a' && word[i] <= 'z' ? word[i] - 0x20 : word[i])) i++;
        bool before = at > 0 && text.data[at - 1] >= 'A' && text.data[at - 1] <= 'Z';
        bool behind = at + size < text.size && text.data[at + size] >= 'A' && text.data[at + size] <= 'Z';
        if (i == size && !before && !behind) return true;
    }
    return false;
}

enum scheme_said levelwords_within(struct bytes text, const char *folded, struct marks *marks) {
    const struct named *found = NULL;
    if (strcmp(folded, "custom") == 0 || strcmp(folded, "internal") == 0) return SCHEME_UNKNOWN;
    enum scheme_said said = levelwords_read(folded, marks);
    if (said != SCHEME_OTHER) return said;
    for (size_t i = 0; i < COUNT(names); i++) {
        if (!fold_find(folded, names[i].words)) continue;
        if (found && strcmp(found->level, names[i].level) != 0) return SCHEME_UNKNOWN;
        found = &names[i];
    }
    if (found) return level_add(marks, found);
    for (size_t i = 0; i < COUNT(shared_names); i++)
        if (fold_find(folded, shared_names[i]) && in_capitals(text, shared_names[i])) return SCHEME_UNKNOWN;
    for (size_t i = 0; i < COUNT(house_names); i++)
        if (fold_find(folded, house_names[i])) return SCHEME_UNKNOWN;
    return SCHEME_OTHER;
}

void levelwords_put(struct buf *out, const struct marks_level *level) {
    for (size_t i = 0; i < COUNT(names); i++) {
        if (!bytes_equal_text(level->authority, names[i].authority) || !bytes_equal_text(level->level, names[i].level)) continue;
        for (const char *c = names[i].words; *c; c++) buf_put_u8(out, (uint8_t)(*c >= 'a' && *c <= 'z' ? *c - 0x20 : *c));
        return;
    }
    buf_put(out, level->authority);
    buf_put_u8(out, ':');
    buf_put(out, level->level);
}
