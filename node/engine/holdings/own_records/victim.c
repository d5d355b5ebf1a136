#define _GNU_SOURCE /* memmem */
#include "node/engine/holdings/own_records/victim.h"

#include "node/base/fields.h"
#include "node/base/texts.h"
#include "node/engine/base/policy/constituents.h"
#include "node/formats/text/fold.h"
#include "node/formats/text/name.h"
#include "node/formats/values/observable.h"
#include "node/formats/values/url_form.h"

#include <libpsl.h>
#include <stdio.h>

#define INSIDE_FROM  8 /* so many letters are no chance inside a longer word */
#define TELLING_FROM 4 /* letters of a word that tells something together with its neighbour */
#define WORDS_MAX    64
#define LEGAL_FORMS  "ab|ag|as|bv|co|ev|ggmbh|gmbh|inc|kg|limited|llc|ltd|nv|oy|plc|sa|sarl|sas|se|spa|srl|sro|the"

/* Words that many organisations have in their names and domains, and that a notice may need. */
static const char COMMON[] =
    "academy|access|account|admin|administration|agency|air|airlines|airport|airways|alliance|amt|and|app|apps|association|"
    "austria|austrian|authority|auto|bahn|bank|banking|board|bundes|bundesamt|business|campus|capital|care|center|central|centre|"
    "centro|chemical|chemicals|city|clinic|clinica|clinics|clinique|cloud|college|commission|communications|company|control|corp|"
    "corporation|council|county|credit|cyber|das|data|dem|den|department|der|des|deutsche|deutschland|die|digital|district|dns|"
    "drinking|east|electric|electricity|energia|energie|energy|engineering|enterprise|europe|european|example|exchange|federal|"
    "finance|financial|first|food|foods|for|foundation|france|fuer|fur|gas|gemeinde|general|german|germany|global|government|"
    "grid|group|gruppe|health|healthcare|holding|home|hopital|hospital|hospitals|host|hosting|ict|industrial|industries|industry|"
    "info|information|infrastructure|institut|institute|insurance|international|internet|intranet|klinik|kliniken|klinikum|"
    "krankenhaus|land|lines|login|logistics|mail|managed|management|manufacturing|market|media|medical|ministerium|ministry|"
    "mobile|municipal|municipality|national|net|network|networks|netz|netze|new|north|office|oil|online|open|operator|ospedale|"
    "osterreich|osterreichische|pharma|police|port|portal|post|postal|power|private|public|rail|railway|railways|regional|remote|"
    "research|royal|saint|sankt|school|secure|security|server|service|services|shop|smart|software|solutions|south|space|spital|"
    "stadt|stadtwerke|state|supply|support|system|systems|tech|technical|technologies|technology|telecom|test|trade|traffic|"
    "transport|trust|und|union|united|universitaet|universitat|university|utilities|utility|van|verband|von|vpn|wasser|waste|"
    "water|waterworks|web|webmail|werke|west|with|works|www|zentrum";
/* Sectors of Directive 2022/2555, and the like. */
static const char COMMON_PAIRS[] =
    "digital infrastructure|drinking water|financial market|health care|incident response|"
    "market infrastructure|postal services|public administration|service management|waste management|"
    "waste water";
/* Words before the @ of an address that are nobody's name. */
static const char ROLES[] =
    "abuse|admins|administrator|alarm|alert|alerts|an|assistance|at|bereitschaft|buero|call|cdc|ceo|cert|cio|cirt|ciso|compliance|"
    "contact|contacts|csirt|cto|cybersecurity|datenschutz|defence|defense|desk|director|dpo|duty|edv|emergency|hello|help|helpdesk|"
    "hostmaster|hotline|in|incident|incidents|informatik|infosec|isb|it|itsec|itsecurity|kontakt|lead|legal|leitung|manager|"
    "monitoring|netadmin|no|noc|noreply|notfall|notification|notifications|officer|on|oncall|operations|ops|postmaster|press|"
    "privacy|psirt|reception|reply|report|reports|response|risk|root|sec|secops|sekretariat|servicedesk|sicherheit|soc|staff|"
    "sysadmin|team|technik|threat|ticket|tickets|vulnerability|webmaster";
/* Names that are everyday words, and so count only with a capital. */
static const char WORDLIKE[] =
    "best|bill|black|block|case|chance|chase|cross|field|free|gates|good|grant|green|hall|hope|lang|little|"
    "lock|long|major|mark|north|page|park|power|price|read|rich|short|small|strong|weeks|west|white|will|young";
/* Anybody has an address there, attackers too. */
static const char MAIL_PROVIDERS[] =
    "abv|aol|aon|bluewin|btinternet|centrum|chello|email|fastmail|free|freemail|freenet|gmail|gmx|googlemail|hotmail|icloud|inbox|"
    "interia|laposte|libero|live|mail|mailbox|me|msn|onet|orange|outlook|pm|posteo|proton|protonmail|sapo|seznam|sfr|skynet|"
    "t-online|telenet|tiscali|tuta|tutanota|ukr|virgilio|wanadoo|web|wp|yahoo|yandex|ziggo|zoho";

/* --- names --- */

/* A text's Latin letters and digits, without anything between them. */
struct letters {
    struct buf text, begins; /* for each letter: does a word begin there? */
};

static void letters_add(struct letters *letters, const struct name_word *word, bool alike) {
    char spelling[NAME_WORD_BYTES];
    const size_t size = alike ? name_spelling(spelling, word->latin, word->size) : word->size;
    buf_put_raw(&letters->text, alike ? spelling : word->latin, size);
    for (size_t i = 0; i < size; i++) buf_put_u8(&letters->begins, i == 0);
}

static void letters_free(struct letters *letters) {
    buf_free(&letters->text);
    buf_free(&letters->begins);
}

static bool word_ends_at(const struct letters *letters, size_t at) { return at == letters->text.size || letters->begins.data[at]; }

static bool letters_have(const struct letters *letters, struct bytes sought) {
    const struct bytes folded = bytes_of_buf(&letters->text);
    for (size_t at = 0; sought.size > 0 && at + sought.size <= folded.size; at++) {
        const uint8_t *found = memmem(folded.data + at, folded.size - at, sought.data, sought.size);
        if (!found) return false;
        at = (size_t)(found - folded.data);
        const size_t end = at + sought.size;
        const bool ends = word_ends_at(letters, end) || (folded.data[end] == 's' && word_ends_at(letters, end + 1));
        if (sought.size >= INSIDE_FROM || (letters->begins.data[at] && ends)) return true;
    }
    return false;
}

static bool words_in(struct bytes text, const struct name_word *words, size_t count) {
    bool found = false;
    for (int alike = 0; alike <= 1 && !found; alike++) {
        struct letters all = {}, sought = {};
        struct name_word word;
        for (size_t i = 0; i < count; i++) letters_add(&sought, &words[i], alike);
        /* Short names would meet too many other words if letters stood for each other. */
        const bool tried = !alike || sought.text.size >= TELLING_FROM;
        for (struct bytes rest = text; tried && name_word_next(&word, &rest);) letters_add(&all, &word, alike);
        found = all.text.failed || all.begins.failed || sought.text.failed || letters_have(&all, bytes_of_buf(&sought.text));
        letters_free(&all);
        letters_free(&sought);
    }
    return found;
}

static size_t words_read(struct name_word words[static WORDS_MAX], struct bytes text) {
    size_t count = 0;
    while (count < WORDS_MAX && name_word_next(&words[count], &text)) count++;
    return count;
}

bool victim_words_in(struct bytes text, struct bytes words) {
    struct name_word list[WORDS_MAX];
    return words_in(text, list, words_read(list, words));
}

static bool pair_in(struct bytes text, struct bytes name) {
    struct name_word words[WORDS_MAX];
    char pair[2 * NAME_WORD_BYTES];
    for (size_t i = 1, count = words_read(words, name); i < count; i++) {
        if (words[i - 1].size < TELLING_FROM || words[i].size < TELLING_FROM) continue;
        snprintf(pair, sizeof pair, "%.63s %.63s", words[i - 1].latin, words[i].latin);
        if (!fold_among(COMMON_PAIRS, pair) && words_in(text, &words[i - 1], 2)) return true;
    }
    return false;
}

/* Three letters tell something only as capitals: "AKH". */
static bool word_tells(const struct name_word *word, struct bytes written) {
    bool capitals = word->size == TELLING_FROM - 1, letters = false;
    for (size_t i = 0; i < written.size; i++) capitals &= written.data[i] < 'a' || written.data[i] > 'z';
    for (size_t i = 0; i < word->size; i++) letters |= word->latin[i] > '9';
    if (!letters || (word->size < TELLING_FROM && !capitals)) return false;
    return !fold_among(COMMON, word->latin) && !fold_among(LEGAL_FORMS, word->latin);
}

/* A word of the name that gives it away alone. Empty: the text has none. */
static struct bytes word_find(struct bytes text, struct bytes name) {
    struct name_word word;
    while (name_word_next(&word, &name)) {
        const struct bytes written = bytes_of(word.at, (size_t)(name.data - word.at));
        if (word_tells(&word, written) && words_in(text, &word, 1)) return written;
    }
    return (struct bytes){};
}

/* Windows domains and phishing domains repeat the name in a victim's domain. That is its first label that tells something: later
   ones may be a provider's. Empty: the text lacks it. */
static struct bytes label_in(struct bytes text, struct bytes domain) {
    for (struct bytes label; label = fields_split(&domain, '.'), domain.size > 0;) {
        struct name_word words[WORDS_MAX];
        const size_t count = words_read(words, label);
        if (count == 0 || (count == 1 && !word_tells(words, label))) continue;
        return words_in(text, words, count) ? label : (struct bytes){};
    }
    return (struct bytes){};
}

static struct bytes label_find(const struct constituent *known, struct bytes text, struct arena *arena) {
    struct bytes label = {};
    struct route_scope scope;
    for (struct bytes claims = known ? known->claims : (struct bytes){}; label.size == 0 && claims.size > 0;)
        if (route_scope_read(&scope, fields_split(&claims, '\n'), arena) && scope.kind == ROUTE_DOMAIN)
            label = label_in(text, scope.name);
    return label;
}

static bool name_in(struct bytes text, struct bytes name) {
    struct name_word words[WORDS_MAX];
    size_t first = 0, end = words_read(words, name);
    while (end > 1 && (words[end - 1].size == 1 || fold_among(LEGAL_FORMS, words[end - 1].latin))) end--;
    if (end > 1 && strcmp(words[0].latin, "the") == 0) first++;
    /* Nothing is left of "A.B.C." but an initial. */
    const bool bare = end - first > 1 || (end > first && words[first].size > 1);
    return victim_words_in(text, name) || (bare && words_in(text, words + first, end - first)) || pair_in(text, name);
}

/* --- hosts --- */

/* Also if two claim it. */
static bool is_claimed(const struct engine *engine, struct route_host host) {
    const struct route_table *claims = &constituents_of(engine)->claims;
    return claims->count > 0 && route_table_find(claims, &host).entry;
}

static bool word_claimed(const struct engine *engine, struct bytes word, struct arena *arena) {
    static const enum observable_kind kinds[] = {OBSERVABLE_IPV4, OBSERVABLE_IPV6, OBSERVABLE_DOMAIN};
    struct observable host;
    const char *reason;
    const uint32_t number = bytes_begins_any_case(word, "as") ? route_as_read(word) : 0;
    if (number != 0) return is_claimed(engine, (struct route_host){.asn = number});
    if (word.size == 0 || (!memchr(word.data, '.', word.size) && !memchr(word.data, ':', word.size))) return false;
    for (size_t i = 0; i < countof(kinds); i++) {
        struct route_host asked = {};
        if (observable_normalise(&host, kinds[i], word, arena, &reason) != OK) continue;
        *(host.kind == OBSERVABLE_DOMAIN ? &asked.domain : &asked.address) = host.value;
        if (is_claimed(engine, asked)) return true;
    }
    return false;
}

static bool in_ipv4(uint8_t c) { return c == '.' || (c >= '0' && c <= '9'); }
static bool in_ipv6(uint8_t c) { return c == ':' || hex_digit_value(c) >= 0; }
static bool in_name(uint8_t c) { return in_ipv4(c) || c == '-' || (ascii_lower(c) >= 'a' && ascii_lower(c) <= 'z'); }
static bool in_wide_name(uint8_t c) { return in_name(c) || c >= 0x80; }

/* Each kind of host ends at other signs: "IP:192.0.2.5-9". Empty: the text has none. */
static struct bytes host_find(const struct engine *engine, struct bytes text, struct arena *arena) {
    static bool (*const parts[])(uint8_t) = {in_ipv4, in_ipv6, in_name, in_wide_name};
    for (size_t i = 0; i < countof(parts); i++)
        for (size_t at = 0, end = 0; at < text.size; at = ++end) {
            while (end < text.size && parts[i](text.data[end])) end++;
            const struct bytes word = bytes_of(text.data + at, end - at), trimmed = bytes_trimmed_of(word, ".:-");
            struct bytes labelled = word; /* the "6" of "IPv6:2001:db8::1" */
            (void)fields_split(&labelled, ':');
            if (word_claimed(engine, word, arena) || (trimmed.size < word.size && word_claimed(engine, trimmed, arena)) ||
                word_claimed(engine, labelled, arena))
                return trimmed;
        }
    return (struct bytes){};
}

/* --- contacts --- */

static bool word_personal(const struct name_word *word) {
    if (word->size < 2 || word->latin[0] <= '9' || name_word_minor(word) || fold_among(ROLES, word->latin)) return false;
    return fold_among(WORDLIKE, word->latin) || !fold_among(COMMON, word->latin);
}

/* Is a word with a capital this part of an address, or one of its ends? "Huber" is in "ahuber" and "huber2", and "Li" in "li". */
static bool capital_in(struct bytes text, const struct name_word *part) {
    char whole[NAME_WORD_BYTES], piece[NAME_WORD_BYTES];
    const struct bytes spelled = bytes_of(whole, name_spelling(whole, part->latin, part->size));
    for (struct name_word word; name_word_next(&word, &text);) {
        if (word.small || !word_personal(&word)) continue;
        if (strcmp(word.latin, part->latin) == 0) return true;
        const size_t size = name_spelling(piece, word.latin, word.size);
        if (word.size < TELLING_FROM || size == 0 || size > spelled.size) continue;
        if (memcmp(whole, piece, size) == 0 || memcmp(whole + spelled.size - size, piece, size) == 0) return true;
    }
    return false;
}

/* The table has only addresses, so a contact's name is what stands before the @. */
static bool person_in(struct bytes text, struct bytes mailbox) {
    struct bytes rest = mailbox;
    for (struct name_word part; name_word_next(&part, &rest);) {
        if (!word_personal(&part)) continue;
        if (capital_in(text, &part) || pair_in(text, mailbox)) return true;
        if (part.size >= TELLING_FROM && !fold_among(WORDLIKE, part.latin) && words_in(text, &part, 1)) return true;
    }
    return false;
}

/* A contact's domain is the victim's, or that of its parent or its provider of IT, whether or not the table lists it. */
static bool employer_in(struct bytes text, struct bytes domain) {
    char name[CONSTITUENT_CONTACT_BYTES_MAX + 1], first[sizeof name];
    text_cut_copy(name, sizeof name, domain);
    const char *registered = psl_registrable_domain(psl_builtin(), name);
    if (!registered) registered = name;
    text_cut_copy(first, sizeof first, bytes_of(registered, strcspn(registered, ".")));
    if (fold_among(MAIL_PROVIDERS, first)) return false;
    return victim_words_in(text, bytes_of_text(registered)) || label_in(text, domain).size > 0 ||
           label_in(text, bytes_of_text(registered)).size > 0;
}

static struct bytes contact_find(const struct constituent *known, struct bytes text) {
    for (struct bytes rest = known ? known->contact : (struct bytes){}; rest.size > 0;) {
        const struct bytes address = fields_split(&rest, '\n');
        struct bytes domain = address;
        const struct bytes mailbox = fields_split(&domain, '@');
        if (victim_words_in(text, address) || person_in(text, mailbox) || employer_in(text, domain)) return address;
    }
    return (struct bytes){};
}

/* --- the whole --- */

static void percent_undo(struct buf *out, struct bytes text) {
    for (size_t at = 0; at < text.size; at++) {
        uint8_t byte;
        const bool escape = text.data[at] == '%' && at + 2 < text.size && hex_decode(&byte, 1, bytes_of(text.data + at + 1, 2));
        buf_put_u8(out, escape ? byte : text.data[at]);
        if (escape) at += 2;
    }
}

enum victim_trace victim_in_text(const struct engine *engine, const struct incident *incident, struct bytes text,
                                 struct buf *found) {
    SCOPED struct buf plain = {};
    struct arena arena = {};
    percent_undo(&plain, text);
    if (plain.size > 0) text = observable_refang(bytes_of_buf(&plain), &arena);
    enum victim_trace trace = VICTIM_HOST;
    const struct constituent *known = constituent_named(engine, incident->constituent);
    struct bytes culprit = host_find(engine, text, &arena);
    if (culprit.size == 0) {
        trace = VICTIM_NAME;
        culprit =
            plain.failed || name_in(text, incident->constituent) ? incident->constituent : word_find(text, incident->constituent);
        if (culprit.size == 0) culprit = label_find(known, text, &arena);
    }
    if (culprit.size == 0) {
        culprit = contact_find(known, text);
        trace = culprit.size > 0 ? VICTIM_CONTACT : VICTIM_ABSENT;
    }
    if (found && trace != VICTIM_ABSENT) buf_put(found, pack_utf8_valid(culprit) ? culprit : incident->constituent);
    arena_free(&arena);
    return trace;
}

/* The host that a browser would reach counts, however the URL spells it. */
enum victim_trace victim_in_value(const struct engine *engine, const struct incident *incident, struct observable value,
                                  struct buf *found) {
    SCOPED struct buf text = {};
    struct url_comparable url;
    observable_text(&text, value);
    if (value.kind == OBSERVABLE_URL && url_comparable(&url, value.value)) {
        buf_put_u8(&text, '\n');
        observable_text(&text, url.site);
    }
    return text.failed ? VICTIM_NAME : victim_in_text(engine, incident, bytes_of_buf(&text), found);
}
