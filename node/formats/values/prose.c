#define _GNU_SOURCE /* makes the C library declare memmem and memrchr */
#include "node/formats/values/prose.h"

#include "node/base/texts.h"
#include "node/formats/text/date.h"
#include "node/formats/text/fold.h"
#include "node/formats/text/judgement.h"
#include "node/formats/values/reading.h"
#include "node/formats/values/valuescan.h"

#include <ctype.h>

#define SENTENCE_WORDS_MIN 6
#define REPORT_WORDS_MIN   40 /* the fewest words of prose that make a text a report; a list may have a few lines of introduction */
#define WORD_BYTES_MAX     24 /* limit on a line's average word length; above it, the line is encoded data, not prose */
#define HEADING_BYTES_MAX  100
#define LABEL_BYTES_MAX    64
#define TITLE_BYTES_MAX    40 /* of a title that only ends in a fingerprint's name; a longer line may merely mention it */
#define HEADER_BYTES_MAX   400

struct line {
    struct bytes text;
    bool valued; /* something in the line may be a value */
    bool known;  /* something in the line may be an indicator value, not counting domain names whose top-level domain is unknown */
    bool entry;  /* an indicator value stands at the start of the line, or at the start of one of its table cells */
};

static void token_note(void *context, const struct valuescan_token *token) {
    struct line *line = context;
    const uint8_t *at = token->text.data;
    if (token->kind == VALUESCAN_PATH || token->unsure) return;
    line->valued = true;
    line->known = line->known || token->kind != VALUESCAN_NAME || reading_top_known(token->text);
    line->entry = line->entry || (at > line->text.data && at[-1] && strchr(",;\t|", at[-1]));
    while (at > line->text.data && !isalpha(at[-1]) && token->text.data - at < 8) at--;
    line->entry = line->entry || at == line->text.data;
}

static struct line line_of(struct bytes text) {
    struct line line = {.text = text};
    valuescan_text(text, token_note, &line);
    for (size_t i = 0, blanks = 0; i + 2 < text.size; i++) {
        blanks += text.data[i] == ' ' && i > 4;
        if (memcmp(text.data + i, "[.]", 3) != 0) continue;
        line.valued = line.known = true;
        line.entry = line.entry || blanks == 0;
    }
    return line;
}

bool prose_valued(struct bytes line) { return line_of(line).known; }

/* Counts words: runs of letters followed by a space. In scripts without spaces, two letters count as one word. */
static size_t words_count(struct bytes text) {
    size_t halves = 0;
    for (size_t i = 0; i < text.size; i++) {
        halves += valuescan_unspaced(bytes_of(text.data + i, text.size - i)) > 0;
        if (text.data[i] == ' ' && i > 0 && (isalpha(text.data[i - 1]) || text.data[i - 1] >= 0x80)) halves += 2;
    }
    return halves / 2 + 1;
}

bool prose_mostly(struct bytes text) {
    size_t words = 0, prose_bytes = 0, other_bytes = 0;
    for (size_t at = 0, size; at < text.size; at += size + 1) {
        const uint8_t *newline = memchr(text.data + at, '\n', text.size - at);
        size = newline ? (size_t)(newline - text.data) - at : text.size - at;
        const struct bytes line = bytes_of(text.data + at, size);
        /* Skip comments, and indented lines, which are details of the list entry above them: neither counts as prose. */
        if (size < 2 || strchr("#;!/\t", line.data[0]) || memcmp(line.data, "  ", 2) == 0) continue;
        const size_t count = words_count(line);
        const bool sentence = count >= SENTENCE_WORDS_MIN && !line_of(line).entry;
        words += sentence ? count : 0;
        if (sentence)
            prose_bytes += size < count * WORD_BYTES_MAX ? size : count * WORD_BYTES_MAX;
        else
            other_bytes += size;
    }
    return words >= REPORT_WORDS_MIN && prose_bytes > other_bytes;
}

bool prose_sentence(struct bytes text) {
    while (text.size > 0 && text.data[0] <= ' ') text = bytes_of(text.data + 1, text.size - 1);
    while (text.size > 0 && text.data[text.size - 1] <= ' ') text.size--;
    if (text.size == 0 || memchr(text.data, '\n', text.size) || memchr(text.data, '\r', text.size)) return false;
    if (!memmem(text.data, text.size, ", ", 2) && !memmem(text.data, text.size, "; ", 2)) return false;
    for (size_t start = 0, at = 0; at <= text.size; at++) {
        if (at < text.size && !strchr(",;\t|", text.data[at])) continue;
        const struct line part = line_of(bytes_of(text.data + start, at - start));
        if (part.known) return !part.entry && words_count(part.text) > 1;
        start = at + 1;
    }
    return false;
}

static bool has_word(const char *folded, const char *const *words) {
    while (*words && !fold_find(folded, *words)) words++;
    return *words != NULL;
}

/* "Legitimate domains" and "Do not block", unlike "Domains that imitate legitimate ones" and "False positives removed". */
static bool says_harmless(struct bytes line, const char *folded) {
    static const char *const others[] = {"removed", "excluded", "filtered", "applied", "contact", "report", "no", "none", NULL};
    if (!judgement_harmless(line)) return false;
    if (fold_find(folded, "do not block")) return true;
    /* A number at the end counts something, unless it is a date. */
    uint64_t moment_ms;
    const size_t day = strlen("2031-01-31");
    const bool dated = line.size > day && line.data[line.size - day - 1] == ' ' && !memchr(line.data, ':', line.size) &&
                       date_parse(&moment_ms, bytes_of(line.data + line.size - day, day), DATE_DAY_FIRST) != DATE_NONE;
    return !has_word(folded + strcspn(folded, " "), others) && (dated || !isdigit(folded[strlen(folded) - 1]));
}

/* "Droppers" and "Malicious libraries" end a harmless section. */
static bool names_threat(const char *folded) {
    const size_t size = strcspn(folded, " ");
    return judgement_threat(bytes_of(folded, size - (folded[size - 1] == 's'))) || judgement_threat(bytes_of(folded, size));
}

/* A heading may mention a file ("Loaded by viewer.exe:"), and any value if capitals and a colon mark it. */
static bool heads_despite_value(struct line line, bool capitals) {
    const bool colon = bytes_ends(line.text, ":");
    if (line.entry || !(isalnum(line.text.data[0]) || bytes_begins(line.text, "##"))) return false;
    return line.known ? capitals && colon : colon || line.text.data[0] == '#' || (capitals && words_count(line.text) > 4);
}

enum prose_heading prose_heading(struct bytes line) {
    static const char *const references[] = {"references", "reference",   "bibliography", "footnotes",   "referenzen", "quellen",
                                             "références", "referencias", "referências",  "riferimenti", "bronnen",    "źródła",
                                             NULL};
    static const char *const pointers[] = {"further reading", "related reading", "see also", "read more", "more information", NULL};
    static const char *const files[] = {"file name",   "file names",       "filename",   "filenames", "files",
                                        "attachments", "attachment names", "dateinamen", NULL};
    static const char *const values[] = {"ioc",     "iocs", "indicator", "indicators", "domain",         "domains",
                                         "url",     "urls", "host",      "hosts",      "hosting",        "traffic",
                                         "servers", "c2",   "hashes",    "addresses",  "infrastructure", NULL};
    char folded[2 * HEADING_BYTES_MAX];
    bool small = false;
    while (line.size > 0 && line.data[line.size - 1] <= ' ') line.size--;
    if (line.size == 0 || line.size > HEADING_BYTES_MAX) return PROSE_NO_HEADING;
    for (size_t i = 0; i < line.size; i++) small = small || islower(line.data[i]);
    const struct line scanned = line_of(line);
    if (scanned.valued && !heads_despite_value(scanned, !small)) return PROSE_NO_HEADING;
    if (!fold(folded, sizeof folded, line, false) || !folded[0]) return PROSE_NO_HEADING;
    const bool marked = !small || line.data[0] == '#' || line.data[line.size - 1] == ':', brief = words_count(line) <= 4;
    const uint8_t *remark = line.data[line.size - 1] == ')' ? memchr(line.data, '(', line.size) : NULL;
    const bool titled =
        isupper(line.data[0]) && line.data[line.size - 1] != '.' &&
        (brief || judgement_heads(line) || (remark && words_count(bytes_of(line.data, (size_t)(remark - line.data))) <= 4));
    if ((marked || titled) && says_harmless(line, folded)) return PROSE_HARMLESS;
    if (!marked && !brief) return PROSE_NO_HEADING;
    if (has_word(folded, values)) return PROSE_OTHER;
    if (has_word(folded, references)) return marked || titled ? PROSE_REFERENCES : PROSE_POINTERS;
    if (has_word(folded, pointers) || strcmp(folded, "sources") == 0) return PROSE_POINTERS;
    if (has_word(folded, files)) return PROSE_FILES;
    return marked || (titled && names_threat(folded)) ? PROSE_OTHER : PROSE_NO_HEADING;
}

enum prose_heading prose_section_after(enum prose_heading section, struct bytes line) {
    for (size_t i = 0; section == PROSE_REFERENCES && i < line.size; i++)
        if (isalpha(line.data[i]) || line.data[i] >= 0x80) return prose_valued(line) ? section : PROSE_POINTERS;
    return section;
}

enum prose_heading prose_heading_within(struct bytes line, unsigned *depth) {
    static const char *const against[] = {"malicious", "c2", "ioc", "iocs", "blocklist", "blacklist", NULL};
    const enum prose_heading heading = prose_heading(line);
    char folded[2 * HEADING_BYTES_MAX];
    unsigned level = 0;
    if (heading == PROSE_NO_HEADING) return heading;
    while (level < line.size && line.data[level] == '#') level++;
    if (*depth > 0 && level > *depth && fold(folded, sizeof folded, line, false) && !has_word(folded, against))
        return PROSE_HARMLESS;
    *depth = heading == PROSE_HARMLESS ? level : 0;
    return heading;
}

/* Returns the kind of fingerprint that a label's last three words name ("JA3 fingerprint", "certificate serial"); TLSPRINT_OTHER if
   they name no specific one. */
static enum tlsprint fingerprint_named(const char *folded) {
    const char *start = folded + strlen(folded);
    for (size_t words = 0; start > folded && words < 3;) words += *--start == ' ';
    const enum tlsprint print = tlsprint_named(bytes_of_text(start));
    return print != TLSPRINT_NONE ? print : TLSPRINT_OTHER;
}

#define LABEL(name, word, ...) " " word

enum tlsprint prose_fingerprint(struct bytes label) {
    static const char fillers[] = "md5 sha sha1 sha256 sha512 1 256 512 hash hashes digest value number numbers no is was";
    static const char names[] =
        "thumbprint thumbprints fingerprint fingerprints serial serials serialnumber certificate certificates "
        "cert ja3hash jarm nofile hassh hasshserver imphash imphashes authentihash" TLSPRINTS(LABEL);
    char folded[2 * LABEL_BYTES_MAX];
    size_t start = label.size;
    while (start > 0 && label.size - start < LABEL_BYTES_MAX && label.data[start - 1] != '\n' &&
           !(start < label.size && label.data[start - 1] == '.' && label.data[start] == ' '))
        start--;
    if (start == label.size || !fold(folded, sizeof folded, bytes_of(label.data + start, label.size - start), false))
        return TLSPRINT_NONE;
    /* A label such as "Samples signed with this certificate:" introduces hashes of files, not fingerprints of certificates. */
    if (fold_find(folded, "file fingerprint") ||
        (fold_find(folded, "signed") && !fold_find(folded, "thumbprint") && !fold_find(folded, "serial")))
        return TLSPRINT_NONE;
    for (bool filled = false; folded[0]; filled = true) {
        char *blank = strrchr(folded, ' ');
        const char *word = blank ? blank + 1 : folded;
        if (fold_find(names, word) || (filled && fold_find("ssl tls", word))) return fingerprint_named(folded);
        if (!fold_find(fillers, word)) break;
        *(blank ? blank : folded) = 0;
    }
    return TLSPRINT_NONE;
}

enum tlsprint prose_fingerprint_title(struct bytes line) {
    static const char *const names[] = {"fingerprint", "fingerprints", "thumbprint", "thumbprints", NULL};
    static const char *const others[] = {"and", "with", "by", "not", "no", "see", "signed", "file", "files", "samples", NULL};
    char folded[2 * HEADING_BYTES_MAX];
    if (line.size > HEADING_BYTES_MAX || !fold(folded, sizeof folded, line, false)) return TLSPRINT_NONE;
    const enum tlsprint print = has_word(folded, names) && !has_word(folded, others) ? tlsprint_named(line) : TLSPRINT_NONE;
    return print == TLSPRINT_NONE && line.size <= TITLE_BYTES_MAX ? prose_fingerprint(line) : print;
}

enum tlsprint prose_fingerprint_note(struct bytes note) {
    static const char *const joints[] = {"of", "for", "from", "used", "seen", "on", "in", NULL};
    char folded[2 * HEADING_BYTES_MAX];
    if (note.size == 0) return TLSPRINT_NONE;
    (void)fold(folded, sizeof folded, note, false); /* only the first words count */
    for (const char *const *joint = joints; *joint; joint++) {
        const char *at = fold_find(folded, *joint);
        if (at) folded[at - folded] = 0;
    }
    /* The note's first word must name the fingerprint: a hash with the note "Dropper with a stolen certificate" is a file's. */
    if (tlsprint_named(bytes_of(folded, strcspn(folded, " "))) == TLSPRINT_NONE) return TLSPRINT_NONE;
    return prose_fingerprint(bytes_of_text(folded));
}

const char *prose_aside(enum prose_heading section, struct observable value, bool defanged) {
    if (section == PROSE_HARMLESS) return "its heading says that it is harmless; if it is an indicator, move it";
    if (value.kind == OBSERVABLE_URL && (defanged ? section == PROSE_REFERENCES : prose_cites(section)))
        return "it stands among the references; if it is an indicator, move it";
    if (section == PROSE_NO_HEADING || defanged) return NULL;
    if (value.kind == OBSERVABLE_DOMAIN && (section == PROSE_FILES || prose_file_name(value.value)))
        return "it looks like a file's name; if it is a domain, defang it";
    return NULL;
}

size_t prose_struck_size(struct bytes text) {
    static const char *const marks[][2] = {{"~~", "~~"}, {"<del>", "</del>"}, {"<s>", "</s>"}, {"<strike>", "</strike>"}};
    if (text.size < 5 || (text.data[0] != '~' && text.data[0] != '<') || text.data[2] == '~') return 0;
    for (size_t i = 0; i < countof(marks); i++) {
        if (!bytes_begins(text, marks[i][0])) continue;
        const uint8_t *start = text.data + strlen(marks[i][0]), *last = text.data + text.size;
        const uint8_t *end = memmem(start, (size_t)(last - start), marks[i][1], i == 0 ? 2 : 1); /* no tag may stand between */
        const size_t inner = end ? (size_t)(end - start) : 0;
        if (!end || !bytes_begins(bytes_of(end, (size_t)(last - end)), marks[i][1])) return 0;
        return prose_valued(bytes_of(start, inner)) ? strlen(marks[i][0]) + inner + strlen(marks[i][1]) : 0;
    }
    return 0;
}

uint8_t prose_table_header(struct bytes line) {
    static const char *const names[] = {"value", "indicator", "indicators", "ioc",         "iocs",
                                        "url",   "urls",      "type",       "description", NULL};
    char folded[2 * HEADER_BYTES_MAX];
    uint8_t delimiter = 0;
    if (line.size > HEADER_BYTES_MAX) return 0;
    for (size_t i = 0; i + 1 < line.size; i++) {
        const uint8_t c = line.data[i];
        if (c == ':' || c == '=' || ((c == ',' || c == ';') && line.data[i + 1] == ' ')) return 0;
        if (!delimiter && (c == ',' || c == ';')) delimiter = c;
    }
    if (!delimiter || line_of(line).valued || !fold(folded, sizeof folded, line, true)) return 0;
    return has_word(folded, names) ? delimiter : 0;
}

bool prose_file_name(struct bytes name) {
    char ending[8];
    const uint8_t *dot = name.size > 0 ? memrchr(name.data, '.', name.size) : NULL;
    return dot && fold(ending, sizeof ending, bytes_of(dot + 1, (size_t)(name.data + name.size - dot) - 1), false) && ending[0] &&
           fold_find("zip mov sh py so md cab one java lib o", ending);
}
