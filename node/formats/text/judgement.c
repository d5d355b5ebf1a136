#include "node/formats/text/judgement.h"

#include "node/base/texts.h"
#include "node/formats/text/blanks.h"
#include "node/formats/text/fold.h"

#include <ctype.h>
#include <stdio.h>

#define WORDS_BYTES  32
#define TAGS_BYTES   80  /* a longer cell says no role */
#define REMARK_BYTES 240 /* only the beginning of a longer remark is looked at */

/* All lists are normalised by fold(). Blanks separate words, and bars phrases. */
static const char threats[] =
    "adware apt attack backdoor banker beacon bec bot botnet bruteforce c2 cc clickfix cnc coinminer compromised crimeware "
    "cryptojacking cryptominer cryptomining ddga ddos dga disinformation downloader dropper exploit fraud grayware hacktool "
    "infostealer keylogger loader lookalike malicious malspam malvertising malware miner payload phish phishing propaganda pua pup "
    "quishing ransomware rat rdga riskware rootkit scam scanner scanning scareware skimmer smishing spam spearphishing spoofing "
    "spyware stalkerware stealer suspicious tds trojan typosquat typosquatting virus vishing webshell wiper worm";
/* These may stand beside a threat. */
static const char attributes[] = "banking brand credential crypto delivery distribution domain download host investment kit mobile "
                                 "server site spear support tech";
static const char harmless[] =
    "legitimate|legit|benign|harmless|goodware|known good|false positive|false positives|falsepositive|false alarm|allowlist|"
    "whitelist|allowlisted|whitelisted|not malicious|non malicious|legitim|legitime|harmlos|harmlose|gutartig|fehlalarm|"
    "fehlalarme|falsch positiv|légitime|faux positif|faux positifs|legítimo|legittimo|legitiem|falso positivo|falsos positivos|"
    "vals positief|unbedenklich|ungefährlich";
static const char things[] =
    "file files program programs software application applications executable executables binary binaries "
    "tool tools dll dlls hashes site sites website websites domain domains urls hosts addresses ips service services";
static const char lapsed[] = "inactive|not for detection|widerrufen|inaktiv|révoqué|inactif|revocado|inactivo";
static const char no[] = "0|0 0|false|f|no|n|off|nein|falsch|non|faux|falso|não|nee|nie";

static bool listed(const char *list, struct bytes word) {
    char text[WORDS_BYTES];
    if (word.size == 0 || word.size >= sizeof text) return false;
    memcpy(text, word.data, word.size);
    text[word.size] = 0;
    return fold_find(list, text) != nullptr;
}

static struct bytes word_take(const char **folded) {
    const struct bytes word = bytes_of(*folded, strcspn(*folded, " "));
    *folded += word.size + ((*folded)[word.size] == ' ');
    return word;
}

/* If the text begins with one of the phrases, returns the words behind it. */
static const char *behind(const char *phrases, const char *folded) {
    for (size_t size; *phrases; phrases += size + (phrases[size] == '|')) {
        size = strcspn(phrases, "|");
        if (*phrases == *folded && strncmp(folded, phrases, size) == 0 && (folded[size] == 0 || folded[size] == ' '))
            return folded + size + (folded[size] == ' ');
    }
    return nullptr;
}

/* --- threats and victims --- */

bool judgement_threat(struct bytes word) { return listed(threats, word); }

bool judgement_threats(const char *folded) {
    bool threat = false;
    if (fold_among("command and control|brute force", folded)) return true;
    while (*folded) {
        const struct bytes word = word_take(&folded);
        if (!judgement_threat(word) && !listed(attributes, word)) return false;
        threat |= judgement_threat(word);
    }
    return threat;
}

bool judgement_victim(const char *word) {
    return fold_among(
        "victim|victims|affected|opfer|geschädigte|geschädigter|betroffen|betroffene|victime|victimes|víctima|víctimas|"
        "victima|vítima|vítimas|vittima|vittime|slachtoffer|slachtoffers|ofiara|ofiary|infected system|vulnerable system",
        word);
}

/* --- remarks, headings and labels --- */

/* The words behind "legitimate" or "this is a false positive"; null: the text does not begin so. */
static const char *behind_harmless(const char *folded) {
    static const char leading[] = "this is|it is|these are|a|confirmed|verified|known|likely|probably|marked as|classified as";
    const char *rest = nullptr;
    while (folded && !(rest = behind(harmless, folded))) folded = behind(leading, folded);
    return rest;
}

static bool any_listed(const char *list, const char *folded) {
    while (*folded)
        if (listed(list, word_take(&folded))) return true;
    return false;
}

enum verdict { VERDICT_NONE, VERDICT_DOUBTFUL, VERDICT_HARMLESS };

/* What a clause says: "legitimate file" and "signed clean DLL used for sideloading" are verdicts, "legitimate certificate" is none.
   "Clean" alone may be a scanner's result. *bare: no word follows the thing. */
static bool clause_harmless(const char *folded, bool *bare) {
    const char *rest = behind_harmless(folded), *clean = behind("clean", folded), *thing;
    if (clean) rest = behind("file|dll|exe|executable|binary|application|program", clean);
    if (!rest) return false;
    thing = rest;
    if (listed(things, word_take(&thing))) rest = thing;
    *bare = !*rest;
    return *bare || ((clean || rest == thing) && behind("used|abused|misused|signed|by|from", rest));
}

/* The verdict of a part of `remark`, which may begin with "signed". The rest of the remark may show that it is about something
   else, as in "loader, side-loaded by viewer.exe (legitimate binary)". */
static enum verdict part_verdict(struct bytes remark, struct bytes part) {
    static const char disguises[] = "masquerades masquerading mimics mimicking imitates impersonates impersonating disguised fake "
                                    "trojanized trojanised backdoored modified patched tampered contains containing drops";
    char front[REMARK_BYTES], folded[REMARK_BYTES];
    const char *clause = "";
    bool bare = false, qualified = false;
    (void)fold(front, sizeof front, bytes_of(remark.data, (size_t)(part.data - remark.data)), false);
    while (!*clause && part.size > 0) {
        (void)fold(folded, sizeof folded, blanks_part_take(&part, ",;"), false);
        clause = behind("signed|digitally signed|validly signed", folded);
        qualified |= clause != nullptr;
        if (!clause) clause = folded;
    }
    if (!clause_harmless(clause, &bare)) return VERDICT_NONE;
    const bool alone = bare && !qualified && part.size == 0;
    if (alone && fold_among(harmless, clause)) return VERDICT_HARMLESS;
    if (any_listed(disguises, front) || fold_find(front, "loaded by") || fold_find(front, "sideloaded by")) return VERDICT_DOUBTFUL;
    if (!alone && any_listed(threats, front)) return VERDICT_DOUBTFUL;
    while (part.size > 0) { /* "(legitimate binary, malicious DLL)" */
        (void)fold(folded, sizeof folded, blanks_part_take(&part, ",;"), false);
        clause = behind("and|plus|with|a", folded);
        if (!clause) clause = folded;
        const struct bytes word = word_take(&clause);
        if (judgement_threat(word) || listed(disguises, word)) return VERDICT_DOUBTFUL;
    }
    return VERDICT_HARMLESS;
}

/* Parts begin at a bracket or a dash. The remark's beginning is one if behind_harmless() would miss its verdict. */
static enum verdict parts_verdict(struct bytes text, const char *folded) {
    enum verdict all = VERDICT_NONE;
    for (size_t at = !behind("signed|digitally|validly|clean", folded); at < text.size && text.size <= REMARK_BYTES; at++) {
        struct bytes rest = bytes_of(text.data + at, text.size - at);
        if (at > 0 && text.data[at - 1] != '(' && text.data[at - 1] != '[' && !bytes_begins(rest, " - ")) continue;
        const struct bytes part = blanks_part_take(&rest, ")]");
        const enum verdict said = part.size > 0 ? part_verdict(text, part) : VERDICT_NONE;
        if (said > all) all = said;
    }
    return all;
}

bool judgement_doubtful(struct bytes text) {
    char folded[REMARK_BYTES];
    (void)fold(folded, sizeof folded, text, false);
    return fold_find(folded, "clean loader") || parts_verdict(text, folded) == VERDICT_DOUBTFUL;
}

bool judgement_harmless(struct bytes text) {
    static const char removed[] = "removed|delisted|withdrawn|retracted|revoked|unblocked|entfernt|entfernte|zurückgezogen|"
                                  "gestrichen|retiré|retirés|retirado|rimosso|verwijderd|wykreślone";
    /* "Removed from the list" speaks of the value, and "Removed duplicates" does not. */
    static const char removed_what[] = "from on at as after because entries indicators iocs domains hosts ips addresses urls "
                                       "hashes values am einträge le";
    static const char doubts[] = "but compromised hacked hijacked infected hosting hosts serving serves looking like sounding "
                                 "unlikely kompromittiert compromis";
    char folded[REMARK_BYTES];
    const char *rest;
    (void)fold(folded, sizeof folded, text, false);
    if (fold_find(folded, "do not block") || fold_find(folded, "nicht blockieren")) return true;
    if ((rest = behind(removed, folded))) return !*rest || isdigit((uint8_t)*rest) || listed(removed_what, word_take(&rest));
    if (!(rest = behind_harmless(folded)) && parts_verdict(text, folded) != VERDICT_HARMLESS) return false;
    if (!rest) rest = folded;
    if (fold_among("no|none|false|0", rest)) return false; /* "False positives: none" */
    return strcmp(rest, "hosts") == 0 || !any_listed(doubts, rest);
}

bool judgement_harmless_label(struct bytes label) {
    char folded[WORDS_BYTES];
    return label.size < sizeof folded && fold(folded, sizeof folded, label, false) && fold_among(harmless, folded);
}

bool judgement_heads(struct bytes text) {
    char folded[REMARK_BYTES];
    const char *rest = fold(folded, sizeof folded, text, false) ? behind(harmless, folded) : nullptr;
    bool named = false;
    while (rest && *rest) {
        const struct bytes word = word_take(&rest);
        if (named && listed("that which", word)) break;
        if (listed("is are was were has have may might can could will should must do get", word)) return false;
        named |= listed(things, word);
    }
    return named && !behind("whitelist|allowlist", folded); /* these are also verbs */
}

/* --- names --- */

static bool has_stem(const char *folded, const char *const *stems) {
    for (; *stems; stems++)
        for (const char *at = folded; (at = strstr(at, *stems)) != nullptr; at++)
            if (at == folded || at[-1] == ' ') return true;
    return false;
}

/* "DeleteDate", "removed_at", "DataWykreslenia": a word for removal, alone or with words for its time. */
static bool names_removal(char *name) {
    static const char *const stems[] = {"delet",   "remov",   "delist",    "unlist",  "revoc",   "revok",    "withdraw",
                                        "retract", "gelösch", "löschd",    "entfern", "supprim", "suppress", "retrait",
                                        "elimina", "rimo",    "verwijder", "wykreś",  "wykres",  "usuni",    nullptr};
    static const char times[] = "at|on|date|time|timestamp|utc|flag|since|am|datum|le|de|di|op|fecha|data";
    bool removal = false;
    for (char *rest, *word = strtok_r(name, " ", &rest); word; word = strtok_r(nullptr, " ", &rest)) {
        if (has_stem(word, stems))
            removal = true;
        else if (!fold_among(times, word))
            return false;
    }
    return removal;
}

bool judgement_other_dates(const char *folded) {
    static const char *const stems[] = {"last",   "first",  "seen",   "updat",   "modif",   "chang",   "edit",   "creat",
                                        "add",    "insert", "regist", "report",  "submi",   "publi",   "verif",  "check",
                                        "review", "detect", "observ", "scan",    "online",  "offline", "expir",  "compil",
                                        "whois",  "sight",  "letzt",  "zuletzt", "erst",    "geänd",   "aktual", "derni",
                                        "premi",  "últim",  "ultim",  "laatst",  "ostatni", "birth",   "geb",    nullptr};
    return has_stem(folded, stems);
}

bool judgement_key_spares(const char *folded) {
    static const char *const stems[] = {"allow", "white",  "trust",    "exclu", "except", "ignor", "safe",
                                        "legit", "benign", "harmless", "false", "remov",  "delet", "revok",
                                        "refer", "victim", "good",     "clean", "own",    nullptr};
    return has_stem(folded, stems);
}

enum judgement_field judgement_field_of(const char *folded) {
    static const char *const fronts[] = {"x opencti ", "x ", "is ", "indicator ", "ioc "};
    static const char *const ends[] = {" at", " on", " date", " flag"};
    char name[WORDS_BYTES];
    for (size_t i = 0; i < countof(fronts); i++)
        if (strncmp(folded, fronts[i], strlen(fronts[i])) == 0) folded += strlen(fronts[i]);
    if (snprintf(name, sizeof name, "%s", folded) >= (int)sizeof name) return JUDGEMENT_TEXT;
    if (fold_among("status|state|verdict|disposition|reputation|assessment|judgement|judgment|zustand|statut|estado", name))
        return JUDGEMENT_STATUS;
    if (fold_among("active|enabled|valid|malicious|detection|detect|for detection|use for detection|ids|block|aktiv|actif|activo",
                   name))
        return JUDGEMENT_IS_HOSTILE;
    if (fold_among("expired|disabled|deprecated", name)) return JUDGEMENT_IS_LAPSED;
    if (fold_among("legitimate|clean|fp|whitelist|allowlist", name)) return JUDGEMENT_IS_HARMLESS;
    for (size_t i = 0; i < countof(ends); i++)
        if (bytes_ends(bytes_of_text(name), ends[i])) name[strlen(name) - strlen(ends[i])] = 0;
    const bool against =
        fold_among("benign|harmless|false positive|falsepositive|whitelisted|allowlisted|not malicious|non malicious|"
                   "do not block|known good|widerrufen|révoqué|revocado",
                   name);
    if (!against && fold_among(lapsed, name)) return JUDGEMENT_IS_LAPSED;
    return against || names_removal(name) ? JUDGEMENT_IS_HARMLESS : JUDGEMENT_TEXT;
}

/* --- cells --- */

/* A cross or an empty box, where a tick would say yes. */
static bool is_cross(struct bytes cell) {
    static const char *const crosses[] = {"\u274c", "\u274e", "\u2715", "\u2716", "\u2717", "\u2718", "\u2610", "\u00d7", ":x:"};
    for (size_t i = 0; i < countof(crosses); i++)
        if (cell.size >= strlen(crosses[i]) && memcmp(cell.data, crosses[i], strlen(crosses[i])) == 0) return true;
    return false;
}

/* "Offline" is not among these words: feeds still want an offline server blocked. */
static enum judgement status_of(const char *folded) {
    if (fold_among("fp|bénin|benigno", folded)) return JUDGED_HARMLESS;
    if (fold_among(
            "clean|safe|patched|fixed|remediated|not vulnerable|not affected|unaffected|not infected|simulated|simulation|test|"
            "anonymised|anonymized|info|informational",
            folded))
        return JUDGED_VOID;
    return fold_among(
               "good|trusted|expired|deprecated|deleted|disabled|retired|replaced|rejected|not active|allowed|abgelaufen|gelöscht",
               folded)
               ? JUDGED_LAPSED
               : JUDGED_UNKNOWN;
}

static enum judgement text_of(struct bytes cell, const char *folded) {
    /* "whitelist.example" is a name, and no remark. */
    const bool name = memchr(cell.data, '.', cell.size - 1) && !memchr(cell.data, ' ', cell.size);
    if (!name && judgement_harmless(cell)) return JUDGED_HARMLESS;
    return fold_among(lapsed, folded) ? JUDGED_LAPSED : JUDGED_UNKNOWN;
}

static enum judgement tags_of(enum judgement_field field, struct bytes cell) {
    enum judgement all = JUDGED_UNKNOWN;
    char word[WORDS_BYTES];
    while (cell.size > 0) {
        const struct bytes tag = blanks_part_take(&cell, ",;|");
        if (field == JUDGEMENT_TAGS) all = judgement_of_both(all, judgement_of(JUDGEMENT_TEXT, tag));
        if (field == JUDGEMENT_ROLE && fold(word, sizeof word, tag, false) && judgement_victim(word)) all = JUDGED_AFFECTED;
    }
    return all;
}

enum judgement judgement_of(enum judgement_field field, struct bytes cell) {
    static const char allowing[] = "allow|allowed|permit|exclude|ignore|whitelist|allowlist|no action|erlauben|erlaubt|zulassen|"
                                   "zugelassen|autoriser|autorisé|permitir|permitido|consentire|consentito|toestaan|toegestaan";
    char words[WORDS_BYTES];
    if (cell.size == 0 || (field == JUDGEMENT_ROLE && cell.size >= TAGS_BYTES)) return JUDGED_UNKNOWN;
    if (field == JUDGEMENT_TAGS || field == JUDGEMENT_ROLE) return tags_of(field, cell);
    /* Most cells are numbers, dates and links. */
    if (field == JUDGEMENT_TEXT &&
        (cell.size < 5 || (cell.data[0] < 'A' && !memchr(cell.data, '(', cell.size)) || bytes_begins(cell, "http")))
        return JUDGED_UNKNOWN;
    (void)fold(words, sizeof words, cell, false); /* what is cut short is longer than any phrase */
    const bool denied = is_cross(cell) || fold_among(no, words);
    switch (field) {
    case JUDGEMENT_ACTION: return fold_among(allowing, words) ? JUDGED_LAPSED : JUDGED_UNKNOWN;
    case JUDGEMENT_IS_VICTIM: return fold_among("yes|true|1|y|x|ja|oui", words) ? JUDGED_AFFECTED : JUDGED_UNKNOWN;
    case JUDGEMENT_IS_LAPSED:
    case JUDGEMENT_IS_HARMLESS:
        if (denied || !words[0] || fold_among("null|none|n a|na|nan|unknown", words)) return JUDGED_UNKNOWN;
        return field == JUDGEMENT_IS_LAPSED ? JUDGED_LAPSED : JUDGED_HARMLESS;
    case JUDGEMENT_TEXT: return text_of(cell, words);
    default:
        return field == JUDGEMENT_IS_HOSTILE && denied ? JUDGED_LAPSED : judgement_of_both(text_of(cell, words), status_of(words));
    }
}
