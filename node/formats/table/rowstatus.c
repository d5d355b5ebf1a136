#include "node/formats/table/rowstatus.h"

#include "node/formats/text/fold.h"

#include <stdio.h>

#define WORDS_BYTES 32

/* Words that, in any column, show that their row is not an indicator. They are normalised by fold(), and separated by bars. */
static const char certain[] =
    "|revoked|benign|inactive|false positive|falsepositive|whitelisted|allowlisted|retracted|withdrawn|not malicious|"
    "non malicious|not for detection|do not block|known good|widerrufen|inaktiv|révoqué|inactif|revocado|inactivo|";
/* Words that mark a table's row as not being an indicator, but only if they stand in a column such as "status". "Offline" is not
   among them: feeds still want an offline server blocked. */
static const char likely[] =
    "|clean|harmless|legitimate|legit|safe|good|fp|expired|deprecated|deleted|removed|disabled|retired|rejected|not active|"
    "allowed|harmlos|gutartig|abgelaufen|bénin|benigno|";
static const char no[] = "|0|0 0|false|f|no|n|off|nein|falsch|non|faux|falso|não|nee|nie|";

static bool among(const char *list, const char *folded) {
    char barred[WORDS_BYTES + 2];
    return folded[0] && snprintf(barred, sizeof barred, "|%s|", folded) < (int)sizeof barred && strstr(list, barred);
}

enum rowstatus rowstatus_of_name(const char *folded) {
    static const char *const fronts[] = {"x opencti ", "x ", "is ", "indicator ", "ioc "};
    static const char *const ends[] = {" at", " on", " date", " flag"};
    char name[WORDS_BYTES];
    for (size_t i = 0; i < sizeof fronts / sizeof *fronts; i++)
        if (strncmp(folded, fronts[i], strlen(fronts[i])) == 0) folded += strlen(fronts[i]);
    if (snprintf(name, sizeof name, "%s", folded) >= (int)sizeof name) return ROWSTATUS_NONE;
    if (among("|status|state|verdict|disposition|reputation|assessment|judgement|judgment|zustand|statut|estado|", name))
        return ROWSTATUS_WORDS;
    if (among("|active|enabled|valid|malicious|detection|detect|for detection|use for detection|ids|block|aktiv|actif|activo|",
              name))
        return ROWSTATUS_FOR;
    if (among("|expired|disabled|deprecated|legitimate|clean|fp|whitelist|allowlist|", name)) return ROWSTATUS_AGAINST;
    for (size_t i = 0; i < sizeof ends / sizeof *ends; i++)
        if (strlen(name) > strlen(ends[i]) && strcmp(name + strlen(name) - strlen(ends[i]), ends[i]) == 0)
            name[strlen(name) - strlen(ends[i])] = 0;
    return among(certain, name) || among("|deleted|revocation|", name) ? ROWSTATUS_AGAINST : ROWSTATUS_NONE;
}

/* A cross or an empty box, where a tick would say yes. */
static bool is_cross(struct bytes cell) {
    static const char *const crosses[] = {"\u274c", "\u274e", "\u2715", "\u2716", "\u2717", "\u2718", "\u2610", "\u00d7", ":x:"};
    for (size_t i = 0; i < sizeof crosses / sizeof *crosses; i++)
        if (cell.size >= strlen(crosses[i]) && memcmp(cell.data, crosses[i], strlen(crosses[i])) == 0) return true;
    return false;
}

bool rowstatus_objects(enum rowstatus column, struct bytes cell) {
    char words[WORDS_BYTES];
    /* fast path for nearly every cell: in an ordinary column, a cell of this size or first byte cannot be a word such as
       "revoked" */
    if (column == ROWSTATUS_NONE && (cell.size < 6 || cell.size > 20 || cell.data[0] < 'A')) return false;
    if ((column == ROWSTATUS_FOR || column == ROWSTATUS_AGAINST) && is_cross(cell)) return column == ROWSTATUS_FOR;
    if (!fold(words, sizeof words, cell, false)) return column == ROWSTATUS_AGAINST;
    if (column == ROWSTATUS_AGAINST) return words[0] && !among(no, words) && !among("|null|none|n a|na|nan|unknown|", words);
    return among(certain, words) || (column != ROWSTATUS_NONE && among(likely, words)) ||
           (column == ROWSTATUS_FOR && among(no, words));
}
