#include "node/formats/text/verdict_words.h"

#include "node/formats/text/fold.h"

#include <ctype.h>

#define WORD_BYTES   32
#define REMARK_BYTES 240 /* only the beginning of a longer remark is looked at */

static const char threats[] =
    "adware apt attack backdoor banker beacon bec bot botnet bruteforce c2 cc clickfix cnc coinminer compromised crimeware "
    "cryptojacking cryptominer cryptomining ddga ddos dga disinformation downloader dropper exploit fraud grayware hacktool "
    "infostealer keylogger loader lookalike malicious malspam malvertising malware miner payload phish phishing propaganda pua pup "
    "quishing ransomware rat rdga riskware rootkit scam scanner scanning scareware skimmer smishing spam spearphishing spoofing "
    "spyware stalkerware stealer suspicious tds trojan typosquat typosquatting virus vishing webshell wiper worm";
/* These may stand beside a threat. */
static const char attributes[] = "banking brand credential crypto delivery distribution domain download host investment kit mobile "
                                 "server site spear support tech";

static bool listed(const char *list, struct bytes word) {
    char text[WORD_BYTES];
    if (word.size == 0 || word.size >= sizeof text) return false;
    memcpy(text, word.data, word.size);
    text[word.size] = 0;
    return fold_find(list, text) != NULL;
}

static struct bytes word_take(const char **folded) {
    const struct bytes word = bytes_of(*folded, strcspn(*folded, " "));
    *folded += word.size + ((*folded)[word.size] == ' ');
    return word;
}

bool verdict_words_threat(struct bytes word) { return listed(threats, word); }

bool verdict_words_threats(const char *folded) {
    bool threat = false;
    if (strcmp(folded, "command and control") == 0 || strcmp(folded, "brute force") == 0) return true;
    while (*folded) {
        const struct bytes word = word_take(&folded);
        if (verdict_words_threat(word))
            threat = true;
        else if (!listed(attributes, word))
            return false;
    }
    return threat;
}

/* If the text begins with one of the phrases, which bars separate, returns the words behind it. */
static const char *behind(const char *phrases, const char *folded) {
    for (size_t size; *phrases; phrases += size + (phrases[size] == '|')) {
        size = strcspn(phrases, "|");
        if (*phrases == *folded && strncmp(folded, phrases, size) == 0 && (folded[size] == 0 || folded[size] == ' '))
            return folded + size + (folded[size] == ' ');
    }
    return NULL;
}

bool verdict_words_harmless(struct bytes text) {
    static const char harmless[] =
        "legitimate|legit|benign|harmless|goodware|known good|false positive|false positives|falsepositive|false alarm|allowlist|"
        "whitelist|allowlisted|whitelisted|not malicious|non malicious|legitim|legitime|harmlos|harmlose|gutartig|fehlalarm|"
        "fehlalarme|falsch positiv|légitime|faux positif|faux positifs|legítimo|legittimo|legitiem|falso positivo|falsos positivos|"
        "vals positief|unbedenklich|ungefährlich";
    static const char removed[] = "removed|delisted|withdrawn|retracted|revoked|unblocked|entfernt|entfernte|zurückgezogen|"
                                  "gestrichen|retiré|retirés|retirado|rimosso|verwijderd|wykreślone";
    /* "Removed from the list" speaks of the value, and "Removed duplicates" does not. */
    static const char removed_what[] = "from on at as after because entries indicators iocs domains hosts ips addresses urls "
                                       "hashes values am einträge le";
    static const char doubts[] = "but compromised hacked hijacked infected hosting hosts serving serves looking like sounding "
                                 "unlikely kompromittiert compromis";
    static const char leading[] = "this is|it is|these are|a|confirmed|verified|known|likely|probably|marked as|classified as";
    char folded[REMARK_BYTES];
    const char *rest;
    (void)fold(folded, sizeof folded, text, false);
    if (fold_find(folded, "do not block") || fold_find(folded, "nicht blockieren")) return true;
    if ((rest = behind(removed, folded))) return !*rest || isdigit((uint8_t)*rest) || listed(removed_what, word_take(&rest));
    for (const char *start = folded; !(rest = behind(harmless, start));)
        if (!(start = behind(leading, start))) return false;
    if (behind("no|none|false|0", rest) && !strchr(rest, ' ')) return false; /* "False positives: none" */
    if (strcmp(rest, "hosts") == 0) return true;
    while (*rest)
        if (listed(doubts, word_take(&rest))) return false;
    return true;
}
