#define _GNU_SOURCE /* makes the C library declare memmem */
#include "node/formats/table/blockfile.h"

#include "gossip/codec/pack.h"
#include "node/base/texts.h"
#include "node/formats/text/blanks.h"
#include "node/formats/table/blockrule.h"
#include "node/formats/table/generate.h"
#include "node/formats/table/survey.h"
#include "node/formats/markings/markline.h"
#include "node/formats/values/reading.h"
#include "node/formats/markings/scheme.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define LINE_BYTES_MAX (64 * 1024)
#define NAME_BYTES     256

enum grammar { GRAMMAR_NONE, GRAMMAR_ZONE, GRAMMAR_NFTABLES, GRAMMAR_SURICATA };

struct blockfile {
    const struct intake_options *options;
    enum grammar grammar;
    struct buf line; /* the incomplete line at the end of the last chunk */
    /* the name in the zone file's previous record; a record for "*." plus that name is skipped as a duplicate */
    char last[NAME_BYTES];
    char origin[NAME_BYTES]; /* the zone's name, with a dot on each side */
    struct blockrule rule;
    struct intake_place place;
    struct arena arena;
    struct generate generate;
    enum err error; /* the first error; all later calls return it */
};

struct blockfile *blockfile_new(const struct intake_options *options, uint64_t offset_first) {
    struct blockfile *file = calloc(1, sizeof *file);
    if (!file) return NULL;
    file->options = options;
    buf_init(&file->line, LINE_BYTES_MAX);
    file->place = (struct intake_place){.byte_offset = offset_first, .line = 1, .sheet = options->sheet};
    generate_init(&file->generate, options);
    return file;
}

void blockfile_free(struct blockfile *file) {
    if (!file) return;
    buf_free(&file->line);
    buf_free(&file->rule.value);
    arena_free(&file->arena);
    generate_free(&file->generate);
    free(file);
}

static bool has(struct bytes text, const char *part) {
    return text.size > 0 && memmem(text.data, text.size, part, strlen(part)) != NULL;
}

static enum err refuse(struct blockfile *file, const char *reason) {
    file->options->refuse(file->options->context, &file->place, NULL, reason);
    return OK;
}

static enum err value_put(struct blockfile *file, enum observable_kind kind, struct bytes text, struct bytes label) {
    struct generate_source source = {.confidence = GENERATE_NO_CONFIDENCE};
    struct marks marks = {0};
    struct reading reading;
    const char *reason;
    enum err err = reading_value(&reading, kind, READING_PUBLISH, text, &file->arena, &reason);
    if (err != OK) return refuse(file, reason);
    if (label.size > 0 && scheme_statement(label, &marks, &source.tlp) == SCHEME_UNKNOWN)
        source.unknown[source.unknown_count++] = label;
    source.observable = reading.value;
    source.written = reading.written;
    return generate_indicator(&file->generate, &source, file->place);
}

/* --- response policy zones --- */

/* Converts an RPZ name to a network: "24.0.2.0.192" is 192.0.2.0/24, and "128.1.zz.db8.2001" is 2001:db8::1/128. */
static struct bytes network_of(struct blockfile *file, struct bytes name) {
    struct bytes parts[10];
    size_t count = 0, size = 0;
    for (size_t i = 0, start = 0; i <= name.size && count < 10; i++) {
        if (i < name.size && name.data[i] != '.') continue;
        parts[count++] = bytes_of(name.data + start, i - start);
        start = i + 1;
    }
    bool ipv4 = count == 5 && !has(name, "zz");
    uint8_t *out = arena_take(&file->arena, name.size + 4);
    if (!out || count < 2) return name;
    for (size_t i = count; i-- > 1;) {
        bool zeros = bytes_equal_text(parts[i], "zz");
        if (zeros && i == count - 1) out[size++] = ':';
        if (!zeros) memcpy(out + size, parts[i].data, parts[i].size);
        size += zeros ? 0 : parts[i].size;
        if (i > 1 || zeros) out[size++] = ipv4 ? '.' : ':';
    }
    out[size++] = '/';
    memcpy(out + size, parts[0].data, parts[0].size);
    return bytes_of(out, size + parts[0].size);
}

static void keep(char out[static NAME_BYTES], struct bytes name) {
    size_t size = name.size < NAME_BYTES ? name.size : 0;
    memcpy(out, name.data, size);
    out[size < NAME_BYTES ? size : 0] = 0;
}

static enum err zone_read(struct blockfile *file, struct bytes line) {
    static const char address[] = ".rpz-ip";
    struct bytes name = blanks_word_take(&line), word, target = {0};
    bool alias = false;
    if (bytes_equal_text(name, "$ORIGIN")) keep(file->origin, blanks_word_take(&line));
    if (name.size == 0 || name.data[0] == '$' || name.data[0] == '@') return OK;
    while ((word = blanks_word_take(&line)).size > 0 && word.data[0] != ';') {
        if (alias) target = word;
        alias = bytes_equal_text(word, "CNAME") || bytes_equal_text(word, "cname");
    }
    size_t origin = strlen(file->origin);
    if (origin > 1 && name.size > origin + 1 && memcmp(name.data + name.size - origin, file->origin, origin) == 0)
        name.size -= origin + 1; /* the name is fully qualified, so cut off the zone's own name */
    if (target.size == 0) return refuse(file, "no CNAME record: a zone blocks by these");
    if (bytes_begins(target, "rpz-passthru")) {
        const struct intake_place place = intake_retracted(file->place);
        file->options->refuse(file->options->context, &place, NULL, "the zone allows this name, so it is not an indicator");
        return OK;
    }
    if (bytes_begins(name, "*.")) name = bytes_of(name.data + 2, name.size - 2);
    if (bytes_equal_text(name, file->last)) return OK;
    keep(file->last, name);
    file->place.index++;
    size_t tail = sizeof address - 1;
    if (name.size <= tail || memcmp(name.data + name.size - tail, address, tail) != 0)
        return value_put(file, OBSERVABLE_DOMAIN, name, bytes_of(NULL, 0));
    return value_put(file, OBSERVABLE_TEXT, network_of(file, bytes_of(name.data, name.size - tail)), bytes_of(NULL, 0));
}

/* --- nftables --- */

static enum err elements_read(struct blockfile *file, struct bytes line) {
    const uint8_t *open = memchr(line.data, '{', line.size), *close = memrchr(line.data, '}', line.size);
    enum err err = OK;
    /* only "add element" lines hold values; skip the lines that define nftables tables, sets and rules */
    if (!bytes_begins(line, "add element ")) return OK;
    if (!open || !close) return refuse(file, "the elements have no braces around them");
    for (const uint8_t *at = open + 1; err == OK && at < close;) {
        const uint8_t *comma = memchr(at, ',', (size_t)(close - at)), *end = comma ? comma : close;
        struct bytes element = blanks_off(bytes_of(at, (size_t)(end - at)));
        file->place.index++;
        if (element.size > 0) err = value_put(file, OBSERVABLE_TEXT, element, bytes_of(NULL, 0));
        at = end + 1;
    }
    return err;
}

/* --- reading lines of any of these formats --- */

static enum err rule_read(struct blockfile *file, struct bytes line) {
    bool known;
    if (!blockrule_read(&file->rule, line, &known))
        return refuse(file, "only Suricata rules that `comity export` wrote can be read");
    if (known) return OK;
    file->place.index++;
    return value_put(file, file->rule.kind, bytes_of_buf(&file->rule.value), file->rule.label);
}

static enum grammar grammar_of(struct bytes line) {
    if (bytes_begins(line, "$ORIGIN") || bytes_begins(line, "$TTL") || (bytes_begins(line, "@") && has(line, "SOA")))
        return GRAMMAR_ZONE;
    if (bytes_begins(line, "add table ") || bytes_begins(line, "add element ")) return GRAMMAR_NFTABLES;
    return bytes_begins(line, "alert ") && has(line, "(msg:\"") ? GRAMMAR_SURICATA : GRAMMAR_NONE;
}

static enum err line_read(struct blockfile *file, struct bytes line) {
    line = blanks_off(line);
    arena_reset(&file->arena);
    if (line.size == 0) return OK;
    if (line.data[0] == '#' || line.data[0] == ';' || markline_of(line).size > 0) {
        generate_comment(&file->generate, line);
        return OK;
    }
    if (!pack_utf8_valid(line)) {
        survey_undecoded(file->generate.options, &file->place);
        return OK;
    }
    if (file->grammar == GRAMMAR_NONE) file->grammar = grammar_of(line);
    switch (file->grammar) {
    case GRAMMAR_ZONE: return zone_read(file, line);
    case GRAMMAR_NFTABLES: return elements_read(file, line);
    case GRAMMAR_SURICATA: return rule_read(file, line);
    case GRAMMAR_NONE: break;
    }
    return refuse(file, "not a line of a response policy zone, of nftables or of Suricata");
}

enum err blockfile_feed(struct blockfile *file, struct bytes chunk) {
    while (file->error == OK && chunk.size > 0) {
        const uint8_t *newline = memchr(chunk.data, '\n', chunk.size);
        size_t size = newline ? (size_t)(newline - chunk.data) : chunk.size;
        buf_put_raw(&file->line, chunk.data, size);
        chunk = bytes_of(chunk.data + size + (newline != NULL), chunk.size - size - (newline != NULL));
        if (!newline) break;
        file->error =
            file->line.failed ? refuse(file, "the line is longer than 65536 bytes") : line_read(file, bytes_of_buf(&file->line));
        file->place.byte_offset += file->line.size + 1;
        file->place.line++;
        buf_clear(&file->line);
    }
    return file->error;
}

enum err blockfile_finish(struct blockfile *file) {
    static const uint8_t newline = '\n';
    return file->line.size > 0 ? blockfile_feed(file, bytes_of(&newline, 1)) : file->error;
}

bool blockfile_likely(struct bytes head) {
    while (head.size > 0) {
        const uint8_t *newline = memchr(head.data, '\n', head.size);
        size_t size = newline ? (size_t)(newline - head.data) : head.size;
        struct bytes line = blanks_off(bytes_of(head.data, size));
        if (line.size > 0 && line.data[0] != '#' && line.data[0] != ';') return grammar_of(line) != GRAMMAR_NONE;
        head = bytes_of(head.data + size + (newline != NULL), head.size - size - (newline != NULL));
    }
    return false;
}
