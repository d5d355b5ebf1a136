#include "node/formats/table/rowstatus.h"

#include "node/formats/text/date.h"
#include "node/formats/text/fold.h"
#include "node/formats/text/verdict_words.h"

#include <stdio.h>

#define WORDS_BYTES 32

/* Words that, in any column, show that their row is not an indicator, besides those of verdict_words.h. They are normalised by
   fold(), and separated by bars. */
static const char certain[] = "|inactive|not for detection|widerrufen|inaktiv|révoqué|inactif|revocado|inactivo|";
/* Words that mark a table's row as not being an indicator, but only if they stand in a column such as "status". "Offline" is not
   among them: feeds still want an offline server blocked. */
static const char likely[] = "|clean|safe|good|fp|trusted|expired|deprecated|deleted|disabled|retired|replaced|rejected|not "
                             "active|allowed|abgelaufen|gelöscht|"
                             "bénin|benigno|";
static const char no[] = "|0|0 0|false|f|no|n|off|nein|falsch|non|faux|falso|não|nee|nie|";

static bool among(const char *list, const char *folded) {
    char barred[WORDS_BYTES + 2];
    return folded[0] && snprintf(barred, sizeof barred, "|%s|", folded) < (int)sizeof barred && strstr(list, barred);
}

static bool has_stem(const char *folded, const char *const *stems) {
    for (; *stems; stems++)
        for (const char *at = folded; (at = strstr(at, *stems)) != NULL; at++)
            if (at == folded || at[-1] == ' ') return true;
    return false;
}

/* "DeleteDate", "removed_at", "DataWykreslenia": a word for removal, alone or with words for its time. */
static bool names_removal(char *name) {
    static const char *const stems[] = {"delet",   "remov",   "delist",    "unlist",  "revoc",   "revok",    "withdraw",
                                        "retract", "gelösch", "löschd",    "entfern", "supprim", "suppress", "retrait",
                                        "elimina", "rimo",    "verwijder", "wykreś",  "wykres",  "usuni",    NULL};
    static const char times[] = "|at|on|date|time|timestamp|utc|flag|since|am|datum|le|de|di|op|fecha|data|";
    bool removal = false;
    for (char *rest, *word = strtok_r(name, " ", &rest); word; word = strtok_r(NULL, " ", &rest)) {
        if (has_stem(word, stems))
            removal = true;
        else if (!among(times, word))
            return false;
    }
    return removal;
}

bool rowstatus_other_dates(const char *folded) {
    static const char *const stems[] = {"last",   "first",  "seen",   "updat",   "modif",   "chang",   "edit",   "creat",
                                        "add",    "insert", "regist", "report",  "submi",   "publi",   "verif",  "check",
                                        "review", "detect", "observ", "scan",    "online",  "offline", "expir",  "compil",
                                        "whois",  "sight",  "letzt",  "zuletzt", "erst",    "geänd",   "aktual", "derni",
                                        "premi",  "últim",  "ultim",  "laatst",  "ostatni", "birth",   "geb",    NULL};
    return has_stem(folded, stems);
}

enum rowstatus rowstatus_of_name(const char *folded) {
    static const char *const fronts[] = {"x opencti ", "x ", "is ", "indicator ", "ioc "};
    static const char *const ends[] = {" at", " on", " date", " flag"};
    char name[WORDS_BYTES];
    for (size_t i = 0; i < countof(fronts); i++)
        if (strncmp(folded, fronts[i], strlen(fronts[i])) == 0) folded += strlen(fronts[i]);
    if (snprintf(name, sizeof name, "%s", folded) >= (int)sizeof name) return ROWSTATUS_NONE;
    if (among("|status|state|verdict|disposition|reputation|assessment|judgement|judgment|zustand|statut|estado|", name))
        return ROWSTATUS_WORDS;
    if (among("|active|enabled|valid|malicious|detection|detect|for detection|use for detection|ids|block|aktiv|actif|activo|",
              name))
        return ROWSTATUS_FOR;
    if (among("|expired|disabled|deprecated|legitimate|clean|fp|whitelist|allowlist|", name)) return ROWSTATUS_AGAINST;
    for (size_t i = 0; i < countof(ends); i++)
        if (strlen(name) > strlen(ends[i]) && strcmp(name + strlen(name) - strlen(ends[i]), ends[i]) == 0)
            name[strlen(name) - strlen(ends[i])] = 0;
    const bool against = among(certain, name) || among("|benign|harmless|false positive|falsepositive|whitelisted|allowlisted|"
                                                       "not malicious|non malicious|do not block|known good|",
                                                       name);
    return against || names_removal(name) ? ROWSTATUS_AGAINST : ROWSTATUS_NONE;
}

/* A cross or an empty box, where a tick would say yes. */
static bool is_cross(struct bytes cell) {
    static const char *const crosses[] = {"\u274c", "\u274e", "\u2715", "\u2716", "\u2717", "\u2718", "\u2610", "\u00d7", ":x:"};
    for (size_t i = 0; i < countof(crosses); i++)
        if (cell.size >= strlen(crosses[i]) && memcmp(cell.data, crosses[i], strlen(crosses[i])) == 0) return true;
    return false;
}

bool rowstatus_objects(enum rowstatus column, struct bytes cell) {
    char words[WORDS_BYTES];
    uint64_t moment_ms;
    if (column == ROWSTATUS_DATED) return date_parse(&moment_ms, cell, DATE_ORDER_UNKNOWN) != DATE_NONE;
    /* fast path for numbers, dates and links, which cannot be words such as "revoked" */
    if (column == ROWSTATUS_NONE && (cell.size < 5 || cell.data[0] < 'A' || memcmp(cell.data, "http", 4) == 0)) return false;
    /* "whitelist.example" is a name, and no remark. */
    const bool name = memchr(cell.data, '.', cell.size - 1) && !memchr(cell.data, ' ', cell.size);
    if (column != ROWSTATUS_AGAINST && !name && verdict_words_harmless(cell)) return true;
    if ((column == ROWSTATUS_FOR || column == ROWSTATUS_AGAINST) && is_cross(cell)) return column == ROWSTATUS_FOR;
    if (!fold(words, sizeof words, cell, false)) return column == ROWSTATUS_AGAINST;
    if (column == ROWSTATUS_AGAINST) return words[0] && !among(no, words) && !among("|null|none|n a|na|nan|unknown|", words);
    return among(certain, words) || (column != ROWSTATUS_NONE && among(likely, words)) ||
           (column == ROWSTATUS_FOR && among(no, words));
}
