#include "node/formats/table/affected_layouts.h"

#include "node/base/fields.h"
#include "node/base/texts.h"
#include "node/formats/text/blanks.h"

#include <ctype.h>
#include <fnmatch.h>

#define WORD_BYTES 64

const char *affected_word_text(size_t word) {
    static const char *const words[] = {"seen", "ip",    "hostname", "account", "port", "asn",  "country",
                                        "type", "clock", "reverse",  "zone",    "site", "none", "send"};
    return words[word];
}

size_t affected_word(struct bytes word) {
    size_t at = 0;
    if (bytes_equal_text(word, "domain")) return AFFECTED_NAME;
    if (bytes_equal_text(word, "time")) return AFFECTED_SEEN;
    while (at < AFFECTED_NO_WORD && !bytes_equal_text(word, affected_word_text(at))) at++;
    return at;
}

static bool matches(struct bytes patterns, const char *text) {
    char pattern[WORD_BYTES];
    while (patterns.size > 0) {
        const struct bytes next = fields_split(&patterns, '|');
        if (isalnum(next.data[0]) && next.data[0] != (uint8_t)text[0]) continue;
        text_cut_copy(pattern, sizeof pattern, next);
        if (fnmatch(pattern, text, 0) == 0) return true;
    }
    return false;
}

/* Takes TYPE and HOSTILE off a line. */
static struct affected_said said_of(struct bytes *rest) {
    const struct finding_type *type = finding_type_named(fields_split(rest, ' '));
    const struct bytes hostile = fields_split(rest, ' ');
    return (struct affected_said){type, hostile.size > 1 ? hostile : bytes_of(NULL, 0), bytes_equal_text(hostile, "*"),
                                  bytes_equal_text(*rest, "contacted")};
}

/* --- the header --- */

/* "scan_ssh" of "reports/2026-12-01-scan_ssh-example-asn.csv". */
static void report_name(char out[static WORD_BYTES], const char *file) {
    static const char dated[] = "[12][0-9][0-9][0-9]-[0-9][0-9]-[0-9][0-9]-*";
    const char *base = !file ? "" : strrchr(file, '/') ? strrchr(file, '/') + 1 : file, *date = base;
    while (*date && !(isdigit((unsigned char)*date) && fnmatch(dated, date, 0) == 0)) date++;
    if (*date) base = date + strlen("2026-12-01-");
    text_cut_copy(out, WORD_BYTES, bytes_of(base, strcspn(base, "-. (")));
    for (char *letter = out; *letter; letter++) *letter = (char)tolower((unsigned char)*letter);
}

/* Finds the report by its name or, without one, by its fields. */
static bool report_find(const struct known *format, const char *name, const struct affected_header *header,
                        struct affected_said *out) {
    struct bytes rest;
    for (const struct known_line *line = NULL; known_next(format, "report", &line, &rest);) {
        const struct bytes names = fields_split(&rest, ' ');
        if (name && !matches(names, name)) continue;
        const struct affected_said said = said_of(&rest);
        if (!name && (rest.size == 0 || !known_has(header, rest, ""))) continue;
        *out = said;
        return true;
    }
    return false;
}

const struct known *affected_format(const struct affected_header *header, const char *file) {
    char name[WORD_BYTES];
    struct affected_said said;
    const struct known *format;
    report_name(name, file);
    const bool named = name[0] && report_find(known_section("shadowserver"), name, header, &said);
    const bool targets =
        named ? text_ends(name, "_ddos_target")
              : known_has(header, bytes_of_text("attack"), "") &&
                    known_column(header, bytes_of_text("dst_ip"), 0) < known_column(header, bytes_of_text("src_ip"), 0);
    for (size_t i = 0; (format = known_at(i)) != NULL; i++)
        if (format->format && known_fits(format, header, targets ? "report targets" : named ? "report" : "")) break;
    return format;
}

static void parts_find(struct affected_fit *out, const struct known *format, const struct affected_header *header) {
    struct bytes rest;
    *out = (struct affected_fit){.format = format, .source = format->format ? format->name : "a table", .known = format->format};
    out->utc = known_next(format, "utc", &(const struct known_line *){NULL}, &rest);
    out->n6 = strcmp(format->name, "n6") == 0;
    for (size_t part = 0; part < AFFECTED_PARTS; part++) {
        struct affected_fields *fields = &out->parts[part];
        const struct affected_fields *seen = &out->parts[AFFECTED_SEEN];
        for (const struct known_line *line = NULL; known_next(format, affected_word_text(part), &line, &rest);)
            while (rest.size > 0 && fields->count < AFFECTED_FIELDS) {
                const size_t at = known_column(header, fields_split(&rest, ' '), 0);
                if (at == header->count || (part == AFFECTED_CLOCK && (seen->count == 0 || seen->list[0] == at))) continue;
                fields->list[fields->count++] = at;
                out->travels[at] = out->known;
            }
    }
}

/* IntelMQ has other formats' fields under "extra.". */
static void travels_find(struct affected_fit *out, const struct affected_header *header) {
    struct affected_header bare;
    struct bytes rest;
    for (bare.count = 0; bare.count < header->count; bare.count++) {
        const char *key = header->keys[bare.count];
        key += strncmp(key, "extra_", strlen("extra_")) == 0 ? strlen("extra_") : 0;
        memcpy(bare.keys[bare.count], key, strlen(key) + 1);
    }
    for (const struct known_line *line = NULL; known_next(out->format, "send", &line, &rest);)
        while (rest.size > 0) {
            const struct bytes field = fields_split(&rest, ' ');
            for (size_t at = 0; (at = known_column(&bare, field, at)) < bare.count; at++) out->travels[at] = true;
        }
}

void affected_voids_add(struct affected_fit *fit, const struct known *section, const struct affected_header *header) {
    struct bytes rest;
    for (const struct known_line *line = nullptr; known_next(section, "void", &line, &rest);) {
        struct bytes fields = fields_split(&rest, ' ');
        struct affected_void rule = {.words = {fields_split(&rest, ' ')}};
        if (rest.size > 0) rule.fields[1] = known_column(header, fields_split(&rest, ' '), 0);
        rule.words[1] = rest;
        while (fields.size > 0 && rule.fields[1] < header->count && fit->void_count < AFFECTED_VOIDS)
            if ((rule.fields[0] = known_column(header, fields_split(&fields, '|'), 0)) < header->count)
                fit->voids[fit->void_count++] = rule;
    }
}

bool affected_judges(const struct known *format, struct bytes name) {
    struct affected_header header;
    struct affected_fit fit;
    header.count = 0;
    affected_header_add(&header, name);
    parts_find(&fit, format, &header);
    affected_voids_add(&fit, format, &header);
    return fit.void_count > 0 || (fit.known && fit.parts[AFFECTED_TYPE].count > 0);
}

void affected_fit(struct affected_fit *out, const struct affected_header *header, const char *file) {
    const struct known *format = affected_format(header, file);
    struct affected_said said = {0};
    char name[WORD_BYTES];
    parts_find(out, format ? format : known_section("hosts"), header);
    affected_voids_add(out, out->format, header);
    if (!format) return;
    travels_find(out, header);
    report_name(name, file);
    if (!report_find(format, name, header, &said)) (void)report_find(format, NULL, header, &said);
    out->type = said.type;
    out->hostile = said.hostile;
}

enum affected_part affected_part_of(const struct known *format, struct bytes name) {
    struct affected_header header;
    struct affected_fit fit;
    enum affected_part part = 0;
    header.count = 0;
    affected_header_add(&header, name);
    parts_find(&fit, format ? format : known_section("hosts"), &header);
    while (part < AFFECTED_PARTS && fit.parts[part].count == 0) part++;
    return part;
}

bool affected_next(const struct affected_fit *fit, const struct affected_header *header, struct affected_walk *walk,
                   size_t *field) {
    do {
        if (walk->rest.size == 0) {
            if (!known_next(fit->format, "column", &walk->line, &walk->rest)) return false;
            walk->word = fields_split(&walk->rest, ' ');
        }
        *field = known_column(header, fields_split(&walk->rest, ' '), 0);
    } while (*field == header->count);
    return true;
}

/* --- a cell --- */

static const char *word_compared(char text[static WORD_BYTES], struct bytes word) {
    text_cut_copy(text, WORD_BYTES, word);
    for (char *letter = text; *letter; letter++) *letter = strchr(" _", *letter) ? '-' : (char)ascii_lower((uint8_t)*letter);
    return text;
}

static bool has_word(struct bytes words, struct bytes cell) {
    char text[WORD_BYTES];
    while (cell.size > 0)
        if (matches(words, word_compared(text, blanks_off(fields_split(&cell, ','))))) return true;
    return false;
}

bool affected_voids(const struct affected_void *rule, const struct bytes *cells) {
    return has_word(rule->words[0], cells[rule->fields[0]]) &&
           (rule->words[1].size == 0 || has_word(rule->words[1], cells[rule->fields[1]]));
}

/* Finds the line with this verb that the word fits, and gives its rest. `text` gets the word as it is compared. */
static bool word_find(const struct known *format, const char *verb, struct bytes word, char text[static WORD_BYTES],
                      struct bytes *rest) {
    (void)word_compared(text, word);
    for (const struct known_line *line = NULL; text[0] && known_next(format, verb, &line, rest);)
        if (matches(fields_split(rest, ' '), text)) return true;
    return false;
}

struct affected_said affected_said(const struct affected_fit *fit, struct bytes cell) {
    struct affected_said all = {.open = cell.size > 0};
    bool spares = false;
    while (cell.size > 0) {
        char text[WORD_BYTES];
        struct bytes rest;
        const struct affected_said said = word_find(fit->format, "event", blanks_off(fields_split(&cell, ',')), text, &rest)
                                              ? said_of(&rest)
                                              : (struct affected_said){.type = finding_type_named(bytes_of_text(text))};
        if (!all.type) all.type = said.type;
        if (all.hostile.size == 0) all.hostile = said.hostile;
        all.open &= said.open;
        all.contacted |= said.contacted;
        spares |= !said.open && said.hostile.size == 0;
    }
    if (spares) all.hostile = bytes_of(NULL, 0);
    return all;
}

struct bytes affected_label(const struct affected_fit *fit, struct bytes cell) {
    char text[WORD_BYTES];
    struct bytes rest;
    return word_find(fit->format, "label", cell, text, &rest) ? rest : cell;
}
