#include "node/formats/markings/scheme.h"

#include "node/base/texts.h"
#include "node/formats/text/fold.h"
#include "node/formats/markings/leveltag.h"
#include "node/formats/markings/levelwords.h"
#include "node/formats/markings/markdefs.h"
#include "node/formats/text/judgement.h"

#include <string.h>

#define WORDS_BYTES 160 /* size limit of a tag or value; a longer one is not read as a classification level */
/* size limit of a marking statement's text, once normalised by fold(); a longer statement is treated as an unknown marking */
#define STATEMENT_BYTES 8192
#define MARKING_ID      "marking-definition--"
#define SEPARATORS      ",;|" /* separators of several values in one text */

static bool among(const char *words, const char *const *list, size_t count) {
    for (size_t i = 0; i < count; i++)
        if (strcmp(words, list[i]) == 0) return true;
    return false;
}
#define AMONG(words, list) among(words, list, countof(list))

/* --- TLP and PAP colours --- */

/* If `words` begins with `word`, returns the rest. */
static const char *past(const char *words, const char *word) {
    size_t size = strlen(word);
    if (strncmp(words, word, size) != 0 || (words[size] != ' ' && words[size] != 0)) return NULL;
    return words[size] == ' ' ? words + size + 1 : words + size;
}

/* Returns the TLP label whose colour begins these words, which follow "TLP" in a tag. Filler words before the colour are skipped,
   as in "TLP 2.0: AMBER" or tlp:color="red". TLP_NONE: no colour. *rest: the words after the colour. */
static enum tlp colour_first(const char *words, const char **rest) {
    static const char *const fillers[] = {"v1", "v2", "1", "2", "0", "color", "colour", "marking", "level", "label"};
    static const struct {
        const char *word;
        enum tlp tlp;
    } colours[] = {{"amber strict", TLP_AMBER_STRICT},
                   {"amberstrict", TLP_AMBER_STRICT},
                   {"amber", TLP_AMBER},
                   {"white", TLP_CLEAR},
                   {"clear", TLP_CLEAR},
                   {"green", TLP_GREEN},
                   {"red", TLP_RED}};
    for (size_t i = 0; i < countof(fillers); i++) {
        const char *behind = past(words, fillers[i]);
        if (behind && *behind) {
            words = behind;
            i = (size_t)-1;
        }
    }
    for (size_t i = 0; i < countof(colours); i++)
        if ((*rest = past(words, colours[i].word))) return colours[i].tlp;
    return TLP_NONE;
}

/* Returns the TLP label if the words are exactly one TLP colour, such as "amber"; otherwise TLP_NONE. */
static enum tlp colour_of(const char *words) {
    const char *rest;
    enum tlp tlp = colour_first(words, &rest);
    return tlp != TLP_NONE && *rest == 0 ? tlp : TLP_NONE;
}

static enum scheme_said tlp_add(enum tlp colour, enum tlp *tlp) {
    *tlp = tlp_stricter(*tlp, colour);
    return colour == TLP_NONE ? SCHEME_UNKNOWN : SCHEME_GOOD;
}

static enum scheme_said pap_add(enum tlp colour, struct marks *marks) {
    static const enum pap paps[] = {[TLP_CLEAR] = PAP_CLEAR,
                                    [TLP_GREEN] = PAP_GREEN,
                                    [TLP_AMBER] = PAP_AMBER,
                                    [TLP_AMBER_STRICT] = PAP_NONE,
                                    [TLP_RED] = PAP_RED};
    if (paps[colour] == PAP_NONE) return SCHEME_UNKNOWN;
    if (paps[colour] > marks->pap) marks->pap = paps[colour];
    return SCHEME_GOOD;
}

/* --- tags --- */

/* If the words begin a TLP label, however it is joined ("tlpv2 red", "tlpred"), returns what follows "tlp"; otherwise null. */
static const char *tlp_words(const char *words) {
    const char *named = past(words, "traffic light protocol");
    if (named) return named;
    if (strncmp(words, "tlp", 3) != 0) return NULL;
    words += 3;
    if (*words == ' ') return words + 1;
    if (*words == 0 || (*words >= '0' && *words <= '9') || (*words == 'v' && words[1] >= '0' && words[1] <= '9')) return words;
    return colour_of(words) != TLP_NONE ? words : NULL;
}

/* Reads a PAP tag. "paper" and "pap smear" are not PAP tags. */
static enum scheme_said pap_tag(struct bytes tag, const char *words, struct marks *marks) {
    const char *behind = past(words, "pap");
    if (!behind) return SCHEME_OTHER;
    enum scheme_said said = pap_add(colour_of(behind), marks);
    bool parted = tag.size > 3 && strchr(":=_", tag.data[3]) != NULL;
    return said == SCHEME_GOOD || parted ? said : SCHEME_OTHER;
}

/* Reads a machine tag whose name shows that it is a classification: classification:secret, marking="x". */
static enum scheme_said named_tag(struct bytes tag, struct marks *marks, enum tlp *tlp) {
    size_t at = 0;
    while (at < tag.size && tag.data[at] != ':' && tag.data[at] != '=') at++;
    if (at == 0 || at + 1 >= tag.size || scheme_name_of(bytes_of(tag.data, at)) != SCHEME_NAME_LEVEL) return SCHEME_OTHER;
    return scheme_value(SCHEME_NAME_LEVEL, bytes_of(tag.data + at + 1, tag.size - at - 1), marks, tlp);
}

enum scheme_said scheme_tag(struct bytes tag, struct marks *marks, enum tlp *tlp) {
    char words[WORDS_BYTES];
    tag = bytes_trimmed_of(tag, " \t\r\n");
    if (tag.size == 0) return SCHEME_OTHER;
    switch (leveltag_read(tag, marks)) {
    case LEVELTAG_GOOD: return SCHEME_GOOD;
    case LEVELTAG_UNKNOWN: return SCHEME_UNKNOWN;
    case LEVELTAG_OTHER: break;
    }
    bool whole = fold_wide(words, sizeof words, tag);
    const char *behind = tlp_words(words);
    /* A tag that ends in '+', such as "TLP:AMBER+", was cut short, so it is treated as an unknown marking. */
    const bool cut = tag.data[tag.size - 1] == '+' || (tag.size > 3 && memcmp(tag.data + tag.size - 3, "＋", 3) == 0);
    if (behind) return tlp_add(whole && !cut ? colour_of(behind) : TLP_NONE, tlp);
    enum scheme_said said = pap_tag(tag, words, marks);
    if (said == SCHEME_OTHER && whole) said = levelwords_read(words, marks);
    return said == SCHEME_OTHER ? named_tag(tag, marks, tlp) : said;
}

/* --- values --- */

/* True for placeholders that mean "no marking", and for threats and scanners' verdicts, which are also called classifications. */
static bool says_nothing(const char *words, enum scheme_name name) {
    static const char *const empty[] = {"", "n a", "na", "nan", "null", "undefined", "not set", "not specified"};
    static const char *const open[] = {
        "none",          "public",     "unclassified", "not classified", "unmarked",   "not protectively marked",
        "benign",        "unknown",    "clean",        "harmless",       "undetected", "unrated",
        "informational", "legitimate", "goodware"};
    return AMONG(words, empty) || (name == SCHEME_NAME_LEVEL && (AMONG(words, open) || judgement_threats(words)));
}

/* If `id` is the id of a well-known marking-definition, adds that definition's meaning to `marks` and `tlp`. */
static enum scheme_said id_value(struct bytes id, struct marks *marks, enum tlp *tlp) {
    enum pap pap = markdefs_pap_of(id);
    if (pap > marks->pap) marks->pap = pap;
    if (markdefs_statement(id)) return SCHEME_OTHER;
    return pap != PAP_NONE ? SCHEME_GOOD : tlp_add(tlp_of_marking(id), tlp);
}

static enum scheme_said one_value(enum scheme_name name, struct bytes value, struct marks *marks, enum tlp *tlp) {
    char words[WORDS_BYTES];
    if (value.size > strlen(MARKING_ID) && memcmp(value.data, MARKING_ID, strlen(MARKING_ID)) == 0)
        return id_value(value, marks, tlp);
    enum scheme_said said = scheme_tag(value, marks, tlp);
    if (said != SCHEME_OTHER || name == SCHEME_NAME_TAGS) return said;
    bool whole = fold(words, sizeof words, value, false);
    if (whole && says_nothing(words, name)) return SCHEME_OTHER;
    enum tlp colour = whole ? colour_of(words) : TLP_NONE;
    if (colour != TLP_NONE) return name == SCHEME_NAME_PAP ? pap_add(colour, marks) : tlp_add(colour, tlp);
    return name == SCHEME_NAME_LABEL ? SCHEME_OTHER : SCHEME_UNKNOWN;
}

bool scheme_part(struct bytes *list, struct bytes *part) {
    size_t size = 0;
    if (list->size == 0) return false;
    while (size < list->size && (list->data[size] == 0 || !strchr(SEPARATORS, list->data[size]))) size++;
    *part = bytes_trimmed_of(bytes_of(list->data, size), " \t\r\n[]'");
    /* Strip the quotes from a value that begins with one ("x"), but leave a machine tag such as x="y" as it is. */
    if (part->size > 1 && part->data[0] == '"') *part = bytes_trimmed_of(*part, "\"");
    size_t taken = size < list->size ? size + 1 : size;
    *list = bytes_of(list->data + taken, list->size - taken);
    return true;
}

enum scheme_said scheme_value(enum scheme_name name, struct bytes value, struct marks *marks, enum tlp *tlp) {
    enum scheme_said all = SCHEME_OTHER;
    struct bytes part;
    while (name != SCHEME_NAME_NONE && scheme_part(&value, &part)) {
        enum scheme_said said = part.size > 0 ? one_value(name, part, marks, tlp) : SCHEME_OTHER;
        if (said > all) all = said;
    }
    return all;
}

/* --- names --- */

static const char *word_last(const char *words) {
    const char *space = strrchr(words, ' ');
    return space ? space + 1 : words;
}

enum scheme_name scheme_name_of(struct bytes name) {
    static const char *const levels[] = {"classification level",
                                         "classification marking",
                                         "security classification",
                                         "marking refs",
                                         "data classification",
                                         "national classification",
                                         "document classification",
                                         "information classification",
                                         "protective marking",
                                         "object marking refs",
                                         "confidentiality level",
                                         "secrecy level",
                                         "einstufung",
                                         "geheimhaltungsgrad",
                                         "vs einstufung",
                                         "vs grad",
                                         "klassifizierung",
                                         "niveau de classification",
                                         "mention de protection",
                                         "marquage",
                                         "clasificación",
                                         "clasificacion",
                                         "clasificación de seguridad",
                                         "grado de clasificación",
                                         "nivel de clasificación",
                                         "classificação",
                                         "classificacao",
                                         "classificação de segurança",
                                         "grau de classificação",
                                         "classifica",
                                         "classifica di segretezza",
                                         "classificazione",
                                         "rubricering",
                                         "classificatie",
                                         "klauzula",
                                         "klauzula tajności"};
    static const char *const level_ends[] = {"classification", "marking", "markings", "secrecy", "caveat", "caveats"};
    static const char *const labels[] = {"label",         "sensitivity",     "sensitivity label", "confidentiality",
                                         "handling",      "restrictions",    "dissemination",     "releasability",
                                         "sharing level", "handling caveats"};
    static const char *const tag_ends[] = {"tag", "tags", "labels"};
    char text[64];
    if (name.size < 3 || !fold(text, sizeof text, name, true)) return SCHEME_NAME_NONE;
    const char *words = past(text, "x"), *last = word_last(text);
    bool own = words != NULL; /* the name begins with the word "x", so it names a custom property, such as x_acme_classification */
    if (!own) words = text;
    if (strcmp(last, "version") == 0) return SCHEME_NAME_NONE; /* "tlp_version" */
    if (fold_find(text, "tlp") || fold_find(text, "traffic light protocol") || tlp_words(text)) return SCHEME_NAME_TLP;
    if (strncmp(text, "tlpmarking", 10) == 0 || strcmp(text, "tlplevel") == 0) return SCHEME_NAME_TLP;
    if (fold_find(text, "pap")) return SCHEME_NAME_PAP;
    /* A name such as "malware classification" gives the category of a thing, not a classification level. */
    bool of_something = strcmp(last, "classification") == 0 && last != words && !(own && strchr(words, ' ') == last - 1);
    if (AMONG(words, levels) || (AMONG(last, level_ends) && !of_something)) return SCHEME_NAME_LEVEL;
    if (AMONG(words, labels)) return SCHEME_NAME_LABEL;
    return AMONG(last, tag_ends) ? SCHEME_NAME_TAGS : SCHEME_NAME_NONE;
}

/* --- statements --- */

/* Returns the colour that follows `word` ("tlp" or "pap") anywhere in the text. Sets *mentioned if the word occurs, and *unclear if
   it occurs with different colours. */
static enum tlp colours_named(const char *text, const char *word, bool *mentioned, bool *unclear) {
    enum tlp found = TLP_NONE;
    const char *rest;
    for (const char *at = text; (at = strstr(at, word)) != NULL; at += strlen(word)) {
        if (at > text && at[-1] != ' ') continue;
        const char *behind = strcmp(word, "tlp") == 0 ? tlp_words(at) : past(at, word);
        /* Read only the TLP or PAP colour that directly follows the keyword, also in a joined form such as "tlpred". Ignore the
           text after the colour, because the sentence may go on. */
        enum tlp colour = behind ? colour_first(behind, &rest) : TLP_NONE;
        if (behind) *mentioned = true;
        if (colour != TLP_NONE && found != TLP_NONE && colour != found) *unclear = true;
        if (colour != TLP_NONE) found = colour;
    }
    return found;
}

enum scheme_said scheme_statement(struct bytes text, struct marks *marks, enum tlp *tlp) {
    char words[STATEMENT_BYTES];
    bool tlp_there = false, pap_there = false, unclear = false;
    if (!fold_wide(words, sizeof words, text)) return SCHEME_UNKNOWN;
    enum scheme_said said = scheme_tag(text, marks, tlp);
    if (said == SCHEME_GOOD) return said;
    if (colour_of(words) != TLP_NONE) return tlp_add(colour_of(words), tlp);
    enum tlp colour = colours_named(words, "tlp", &tlp_there, &unclear);
    enum tlp named = colours_named(words, "traffic light protocol", &tlp_there, &unclear);
    enum tlp actions = colours_named(words, "pap", &pap_there, &unclear);
    if (colour != TLP_NONE && named != TLP_NONE && colour != named) unclear = true;
    if (colour == TLP_NONE) colour = named;
    if (unclear || (tlp_there && colour == TLP_NONE)) return SCHEME_UNKNOWN;
    said = levelwords_within(text, words, marks);
    if (said == SCHEME_UNKNOWN) return said;
    if (colour != TLP_NONE) said = tlp_add(colour, tlp);
    if (actions != TLP_NONE) said = pap_add(actions, marks);
    return said;
}
