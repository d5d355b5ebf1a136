#define _GNU_SOURCE /* memmem */
#include "node/formats/table/adblock.h"
#include "node/base/texts.h"
#include "node/formats/stix/value_kind.h"
#include "node/formats/table/column.h"
#include "node/formats/table/hostsfile.h"
#include "node/formats/table/list.h"

#include "gossip/codec/pack.h"
#include "node/formats/text/blanks.h"
#include "node/formats/text/excerpt.h"
#include "node/formats/text/fold.h"
#include "node/formats/text/foreign.h"
#include "node/formats/table/generate.h"
#include "node/formats/markings/markline.h"
#include "node/formats/table/survey.h"
#include "node/formats/text/judgement.h"
#include "node/formats/values/prose.h"
#include "node/formats/values/reading.h"
#include "node/formats/markings/scheme.h"
#include "node/formats/values/valuescan.h"
#include "node/formats/text/advice.h"
#include "node/formats/values/spaced_url.h"
#include "node/formats/values/cve.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define REASON_BYTES      256
#define SHOWN_BYTES_MAX   80
#define BLANKS_TOLD_MAX   20
#define HEADING_BYTES_MAX 32 /* of a comment with one # that is surely a heading; a longer one may be a sentence */

struct list {
    const struct intake_options *options;
    struct buf line; /* the incomplete line at the end of the last chunk */
    bool skipping;   /* the line is too long: its rest is left out */
    uint64_t line_bytes;
    struct intake_place place; /* of the line being read */
    struct arena arena;
    struct generate generate;
    struct marks marks; /* of the value under way */
    enum err error;     /* sticky */
    struct list_section section;
    struct list_section *continued; /* as given to list_continue; null: the input is a whole list */
    struct bytes written;           /* the line under way */
    struct bytes remark;            /* the comment behind it */
    bool indented;                  /* the line under way */
    bool entered;                   /* the last value began its line, so indented lines are its details */
    bool rules;                     /* this is an ad blocker's list */
    bool hosts;                     /* this is a hosts file */
    bool bulleted;                  /* that line */
    enum tlsprint print;            /* the hashes that follow are these fingerprints, as the last heading or comment says */
    enum tlsprint labelled;         /* the same for the line under way, by its label */
    enum person_field field;        /* the lines hold this field of persons, as the first line says */
    unsigned blanks_told[2];        /* notes on URLs that were taken up to a blank, and whole */
};

struct list *list_new(const struct intake_options *options, uint64_t offset_first) {
    struct list *list = calloc(1, sizeof *list);
    if (list == NULL) return NULL;
    list->options = options;
    buf_init(&list->line, LIST_LINE_BYTES_MAX);
    list->place = (struct intake_place){.byte_offset = offset_first, .line = 1, .sheet = options->sheet};
    generate_init(&list->generate, options);
    return list;
}

void list_of_rules(struct list *list) { list->rules = true; }
void list_of_hosts(struct list *list) { list->hosts = true; }

void list_continue(struct list *list, struct list_section *section) {
    list->section = *section;
    list->continued = section;
}

void list_free(struct list *list) {
    if (list == NULL) return;
    buf_free(&list->line);
    arena_free(&list->arena);
    generate_free(&list->generate);
    free(list);
}

static bool blank(uint8_t c) { return c == ' ' || c == '\t' || c == '\r' || c == '\v' || c == '\f'; }

static struct bytes trimmed(struct bytes text) {
    while (text.size > 0 && blank(text.data[0])) text = bytes_of(text.data + 1, text.size - 1);
    while (text.size > 0 && blank(text.data[text.size - 1])) text.size--;
    return text;
}

/* True if the # at `at` numbers a label and begins no comment: "C2 #1: 192.0.2.1". */
static bool numbers_label(struct bytes line, size_t at) {
    size_t end = at + 1;
    while (end < line.size && isdigit(line.data[end])) end++;
    const struct bytes label = trimmed(bytes_of(line.data, at));
    return end > at + 1 && end < line.size && line.data[end] == ':' && label.size > 0 && !prose_valued(label);
}

/* Without its comment, the blanks around, and the mark of a list's point. */
static struct bytes bared(struct bytes line) {
    static const char *const bullets[] = {"- ", "* ", "\u2022 ", "\u2013 "};
    for (size_t i = 0; i < line.size; i++)
        if ((line.data[i] == '#' || line.data[i] == ';') && (i == 0 || blank(line.data[i - 1])) && !numbers_label(line, i))
            line.size = i;
    line = trimmed(line);
    for (size_t i = 0; i < sizeof bullets / sizeof *bullets; i++)
        if (bytes_begins(line, bullets[i]))
            line = trimmed(bytes_of(line.data + strlen(bullets[i]), line.size - strlen(bullets[i])));
    bool remark = bytes_begins(line, "!") || bytes_begins(line, "//") ||
                  ((bytes_begins(line, "[Adblock") || bytes_begins(line, "[uBlock")) && line.data[line.size - 1] == ']');
    return remark ? bytes_of(line.data, 0) : line;
}

static void refuse_at(struct list *list, struct intake_place place, struct bytes value, const char *reason) {
    char text[REASON_BYTES];
    char shown[EXCERPT_BYTES(SHOWN_BYTES_MAX)];
    snprintf(text, sizeof text, "\"%s\": %s", excerpt(shown, SHOWN_BYTES_MAX, value), reason);
    list->options->refuse(list->options->context, &place, NULL, text);
}

static void refuse(struct list *list, struct bytes value, const char *reason) { refuse_at(list, list->place, value, reason); }

/* The line is refused because it is no line of a list at all. It may be a sentence that names the whole text's label. */
static void unreadable(struct list *list, struct bytes text, const char *reason) {
    if (!list->rules && !(list->indented && list->entered)) survey_unreadable(list->options->survey, text);
    survey_sentence(list->options->survey, text);
    refuse(list, text, reason);
}

/* A score, a count, a date: no word that says anything. */
static bool number(struct bytes word) {
    size_t dots = 0;
    for (size_t i = 0; i < word.size; i++) {
        uint8_t c = word.data[i];
        dots += c == '.';
        if (!(c >= '0' && c <= '9') && !strchr(".-+:%", c)) return false;
    }
    return dots < 3;
}

/* A comment or note behind a value classifies that one. */
static void comment_read(struct list *list, struct bytes comment, struct generate_source *source) {
    comment = trimmed(comment);
    while (comment.size > 0 && strchr("#;-", comment.data[0])) comment = trimmed(bytes_of(comment.data + 1, comment.size - 1));
    if (comment.size == 0) return;
    if (scheme_value(SCHEME_NAME_TAGS, comment, &list->marks, &source->tlp) == SCHEME_UNKNOWN)
        source->unknown[source->unknown_count++] = comment;
    /* Among other words, as in "C2 server (TLP:RED)", a marking can only raise the label. */
    struct textlabel label = {0};
    const enum tlp given = tlp_stricter(source->tlp, tlp_stricter(list->options->tlp, list->generate.heading.tlp));
    if (given != TLP_NONE && textlabel_possible(comment) && textlabel_read(&label, comment) && label.tlp > given)
        source->tlp = label.tlp;
    if (!marks_empty(&list->marks)) source->marks = &list->marks;
}

/* "*.name" means the name with all below it. */
static struct bytes name_bared(struct bytes text) {
    return bytes_begins(text, "*.") ? bytes_of(text.data + 2, text.size - 2) : text;
}

static bool is_hash(struct observable value) { return value.kind >= OBSERVABLE_MD5 && value.kind <= OBSERVABLE_SHA512; }

static enum err value_read(struct list *list, struct reading *out, struct bytes text, const char **reason) {
    *out = (struct reading){.value = {OBSERVABLE_TEXT, cve_read((uint8_t[CVE_BYTES_MAX]){}, bytes_trimmed_of(text, ",;"))}};
    if ((out->value.value = arena_copy(&list->arena, out->value.value)).size > 0) return OK;
    const enum err err = reading_value(out, OBSERVABLE_TEXT, READING_PUBLISH, name_bared(text), &list->arena, reason);
    const enum tlsprint print = list->labelled != TLSPRINT_NONE ? list->labelled : list->print;
    /* A hash that has a label of its own, such as "md5:", is what that says. */
    if (err != OK || print == TLSPRINT_NONE || !is_hash(out->value) || out->print || memchr(text.data, ':', text.size)) return err;
    return reading_fingerprint(out, print, text, &list->arena, reason);
}

/* Why a value is no indicator, in a list that has headings like a report; null: it is one. */
static const char *aside(struct list *list, struct observable value) {
    const enum prose_heading section = list->section.commented && !list->bulleted ? PROSE_NO_HEADING : list->section.heading;
    if (section == PROSE_NO_HEADING || (list->options->format == INTAKE_LIST && !list->continued)) return NULL;
    return prose_aside(section, value, !bytes_equal(observable_refang(list->written, &list->arena), list->written));
}

static enum err value_put(struct list *list, struct generate_source *source, const struct reading *reading) {
    const char *reason = aside(list, reading->value);
    if (reason) {
        char advice[REASON_BYTES / 2];
        snprintf(advice, sizeof advice, ADVISED("%s", " or say --format list"), reason);
        const bool harmless = list->section.heading == PROSE_HARMLESS;
        refuse_at(list, (harmless ? intake_retracted : intake_other_kind)(list->place), list->written, advice);
        return OK;
    }
    source->observable = reading->value;
    source->written = reading->written;
    source->port = reading->port;
    source->print = reading->print;
    if (judgement_harmless(list->remark) || judgement_harmless(source->description)) {
        generate_disown(&list->generate, source);
        refuse_at(list, intake_retracted(list->place), list->written, "its note says that it is no indicator");
        return OK;
    }
    generate_remark(&list->generate, list->remark, &list->place);
    list->entered = !list->indented;
    if (list->indented) survey_indented(list->options->survey);
    return generate_indicator(&list->generate, source, list->place);
}

static enum err networks_put(struct list *list, struct generate_source *source, const struct observable *networks, size_t count) {
    enum err err = OK;
    for (size_t i = 0; i < count && err == OK; i++) {
        err = value_put(list, source, &(struct reading){.value = networks[i]});
    }
    return err;
}

/* All words but numbers are values. */
static enum err words_put(struct list *list, struct generate_source *source, struct bytes text) {
    struct bytes word;
    enum err err = OK;
    while (err == OK && (word = blanks_word_take(&text)).size > 0) {
        struct reading reading;
        const char *reason;
        if (!number(word) && value_read(list, &reading, word, &reason) == OK) err = value_put(list, source, &reading);
    }
    return err;
}

static enum err hosts_read(struct list *list, struct generate_source *source, struct bytes text) {
    struct bytes word, rest = text;
    struct reading reading;
    const char *reason;
    while ((word = blanks_word_take(&rest)).size > 0)
        if (!hostsfile_own_name(word) && value_read(list, &reading, word, &reason) != OK) {
            refuse(list, word, reason);
            return OK;
        }
    enum err err = OK;
    while (err == OK && (word = blanks_word_take(&text)).size > 0)
        if (!hostsfile_own_name(word) && value_read(list, &reading, word, &reason) == OK) err = value_put(list, source, &reading);
    return err;
}

/* "HASH: file.exe" has a colon that belongs to neither. */
static struct bytes colon_bared(struct bytes word) {
    uint8_t room[VALUESCAN_HASH_BYTES];
    const struct bytes front = bytes_of(word.data, word.size - 1);
    return word.data[front.size] == ':' && valuescan_hash(room, front).kind != OBSERVABLE_TEXT ? front : word;
}

/* Does the URL take in all of `text`? Wherever the words behind it may belong to it, the report says how they were read. */
static bool url_continued(struct list *list, struct reading *url, struct bytes text) {
    const enum spaced_url read = spaced_url_read(url, text, &list->arena);
    const bool whole = read == SPACED_URL_WHOLE;
    char note[REASON_BYTES];
    if (read == SPACED_URL_NONE || !list->options->note || list->blanks_told[whole] == BLANKS_TOLD_MAX) return whole;
    snprintf(note, sizeof note, "%s%s",
             whole ? "the URL has a blank, and was taken whole, with %20; if a note follows it, put # before that"
                   : "the URL was taken up to the blank; if the rest belongs to it, write %20 for each blank",
             ++list->blanks_told[whole] == BLANKS_TOLD_MAX ? " (further such lines are read alike, and not named)" : "");
    list->options->note(list->options->context, &list->place, note);
    return whole;
}

/* More than one word: several values, or one with what belongs to it. */
static enum err words_read(struct list *list, struct generate_source *source, struct bytes text) {
    struct bytes rest = text, first = blanks_word_take(&rest), behind = trimmed(rest), word;
    struct reading reading, other;
    const char *reason, *ignored;
    size_t values = 0, notes = 0;
    if (hostsfile_nowhere(first)) return hosts_read(list, source, rest);
    if (list->hosts && hostsfile_address(first)) {
        if (list->options->leave_out)
            list->options->leave_out(list->options->context, &list->place, "addresses to which a hosts file leads its names", 1);
        return hosts_read(list, source, rest);
    }
    if (list->labelled == TLSPRINT_NONE) list->labelled = prose_fingerprint_note(behind);
    if (value_read(list, &reading, colon_bared(first), &reason) != OK) {
        const bool later = !prose_valued(first) && prose_valued(behind);
        unreadable(list, text,
                   later ? ADVISED("words stand before the value; begin the line with the value", ", or use `comity extract`")
                         : reason);
        return OK;
    }
    if (strchr("\"'`", first.data[first.size - 1]) && strchr("+&.%", behind.data[0])) {
        unreadable(list, text, "this is code that puts a value together from pieces; write the whole value");
        return OK;
    }
    if (url_continued(list, &reading, text)) return value_put(list, source, &reading);
    const bool defanged = memmem(list->written.data, list->written.size, "[.]", 3) != NULL;
    bool note = strchr("(\"'", behind.data[0]) != NULL;
    while ((word = blanks_word_take(&rest)).size > 0) {
        if (!note && number(word)) continue;
        bool value = !note && (cve_only(first) || !cve_only(word)) && value_read(list, &other, word, &ignored) == OK;
        /* Behind a hash stands its file's name, even if that could be a domain. */
        if (value && is_hash(reading.value) && other.value.kind == OBSERVABLE_DOMAIN && !defanged) value = false;
        values += value, notes += !value;
    }
    if (values > 0 && notes > 0) {
        unreadable(list, text, "more than one value in a line, with other words; put each value on a line of its own");
        return OK;
    }
    if (values > 0) return words_put(list, source, text);
    if (notes > 0) source->description = behind;
    if (notes > 0) comment_read(list, behind, source);
    return value_put(list, source, &reading);
}

/* Takes the label off "C2 Host/IP #1: 192.0.2.1". Any other label, such as "URL:", may also stand before a source or a victim. */
static struct bytes server_unlabelled(struct bytes text) {
    char folded[2 * HEADING_BYTES_MAX];
    const uint8_t *colon = memmem(text.data, text.size < HEADING_BYTES_MAX ? text.size : HEADING_BYTES_MAX, ": ", 2);
    if (!colon) return text;
    const struct bytes label = bytes_of(text.data, (size_t)(colon - text.data));
    const struct bytes rest = trimmed(bytes_of(colon + 1, text.size - label.size - 1));
    const bool server = fold(folded, sizeof folded, label, false) && fold_find(folded, "c2") == folded;
    return server && !prose_valued(label) && (kindwords_column(label) & KINDS_PLACE) && prose_valued(rest) ? rest : text;
}

/* "a.example,b.example". False: the line is no such enumeration. */
static bool several_put(struct list *list, struct generate_source *source, struct bytes text, enum err *err) {
    const size_t room = text.size / 4;
    struct reading *readings = calloc(room + 1, sizeof *readings);
    const size_t count = readings ? reading_several(readings, room, READING_PUBLISH, text, &list->arena) : 0;
    const char *reason;
    *err = readings ? OK : ERR_MEMORY;
    for (size_t i = 0; i < count && *err == OK; i++) {
        if (list->print != TLSPRINT_NONE && readings[i].print == TLSPRINT_NONE && is_hash(readings[i].value)) {
            char digits[2 * 64 + 1];
            hex_encode(digits, readings[i].value.value);
            if (reading_fingerprint(&readings[i], list->print, bytes_of_text(digits), &list->arena, &reason) != OK) {
                refuse(list, bytes_of_text(digits), reason);
                continue;
            }
        }
        *err = value_put(list, source, &readings[i]);
    }
    free(readings);
    return count > 0 || *err != OK;
}

/* A table with a single column is a list whose first line names the column. */
static bool heading(struct list *list, struct bytes text) {
    const struct column column = column_of_name(cve_heading(text) ? bytes_of_text("value") : text);
    const bool people = person_field_identifier(column.field) != IDENTIFIER_NONE || column.field == PERSON_FULL_NAME;
    if (list->section.begun || list->place.index != 1 || (column.use != COLUMN_VALUE && !people) || prose_valued(text))
        return false;
    if (people) list->field = column.field;
    list->section.begun = true;
    list->print = kinds_print(column.kinds);
    /* Where no domains are announced, "invoice.zip" is a file, as it is below any other heading. */
    if (!people && !(kinds_accepted(column.kinds) & KINDS_OF(OBSERVABLE_DOMAIN))) list->section.heading = PROSE_OTHER;
    list->place.index = 0;
    return true;
}

/* A heading of Markdown's, or a comment that is neither a sentence nor a field ("# Reference:"), that sets its values aside. */
static bool sets_aside(struct bytes line, enum prose_heading section) {
    const bool brief = line.size <= HEADING_BYTES_MAX && !memchr(line.data, ':', line.size);
    return section != PROSE_OTHER && (brief || judgement_heads(line) || bytes_begins(line, "## ") || bytes_begins(line, "### "));
}

static void section_note(struct list *list, struct bytes line, bool comment) {
    const enum prose_heading section = prose_heading_within(line, &list->section.depth);
    const enum tlsprint print = comment || !prose_valued(line) ? prose_fingerprint_title(line) : TLSPRINT_NONE;
    unsigned kinds;
    if (print != TLSPRINT_NONE || section != PROSE_NO_HEADING || kindwords_type(line, &kinds) == KINDWORDS_KINDS)
        list->print = print;
    /* Where the references themselves are comments, the values below them are none. */
    if (section == PROSE_NO_HEADING && comment && prose_cites(list->section.heading)) list->section.commented = true;
    list->section.heading = section == PROSE_NO_HEADING ? prose_section_after(list->section.heading, line) : section;
    if (section != PROSE_NO_HEADING) list->section.commented = comment && !sets_aside(line, section);
}

/* Publishes a line that is a chat handle or an identifier, or that begins with one as its first word. False: it is none. */
static bool identifier_put(struct list *list, struct generate_source *source, struct bytes text, enum err *err) {
    struct identifier identifier;
    struct bytes rest = text;
    enum person_field field = list->field;
    *err = OK;
    if (field == PERSON_FIELD_NONE && value_kind_handle(identifier.value, text)) {
        const char *fault = generate_handle(&list->generate, source, identifier.value, list->place, err);
        if (fault) refuse(list, list->written, fault);
        return true;
    }
    if (identifier_evident(&identifier, text)) {
        if (person_field_identifier(field) == IDENTIFIER_NONE) field = (enum person_field)identifier.kind;
        if (person_field_identifier(field) == identifier.kind) text = arena_copy(&list->arena, bytes_of_text(identifier.value));
    } else if (field == PERSON_FIELD_NONE && identifier_mistyped(text)) {
        refuse(list, list->written, identifier_mistyped(text));
        return true;
    } else if (field == PERSON_FIELD_NONE) {
        text = blanks_word_take(&rest);
        /* The first group of a telephone number is not the number. */
        if (!identifier_evident(&identifier, text) || identifier.kind == IDENTIFIER_PHONE) return false;
        field = (enum person_field)identifier.kind;
        source->description = trimmed(rest);
        comment_read(list, source->description, source);
    }
    const char *fault = generate_field(&list->generate, source, field, text, list->place, err);
    if (fault) refuse(list, list->written, fault);
    return true;
}

/* If the line under way is nothing but a marking, applies it to the values that follow. */
static bool marking_line(struct list *list) {
    if (markline_of(list->written).size == 0) return false;
    generate_comment(&list->generate, list->written);
    generate_comment(&list->generate, list->remark);
    list->place.index--;
    return true;
}

/* False: the line is no rule of an ad blocker. */
static bool rule_put(struct list *list, struct generate_source *source, struct bytes text, enum err *err) {
    struct bytes target;
    const char *fault = NULL;
    struct reading reading;
    const enum adblock_said said = adblock_rule(text, list->rules, &target);
    const char *reason = said == ADBLOCK_CANCELS
                             ? "an exception in an ad blocker's list is not an indicator"
                             : "this rule of an ad blocker does not block a whole site, so it is not an indicator";
    *err = OK;
    if (said == ADBLOCK_NO_RULE) return false;
    const bool valued = said != ADBLOCK_OTHER && value_read(list, &reading, target, &fault) == OK;
    if (valued && said == ADBLOCK_CANCELS) survey_cancel(list->options->survey, reading.value);
    if (said == ADBLOCK_BLOCKS) reason = valued ? "another rule of the list cancels this one" : fault;
    if (valued && said == ADBLOCK_BLOCKS && !survey_cancelled(list->options->survey, reading.value))
        *err = value_put(list, source, &reading);
    else if (said == ADBLOCK_BLOCKS)
        refuse_at(list, valued ? intake_retracted(list->place) : list->place, text, reason);
    else
        refuse_at(list, intake_other_kind(list->place), text, reason);
    return true;
}

static enum err text_read(struct list *list, struct generate_source *source, struct bytes text) {
    struct observable networks[READING_NETWORKS_MAX];
    struct reading reading;
    const char *reason, *why;
    struct bytes plain = reading_plain(text, &list->arena);
    enum tlsprint print;
    enum err err;
    if (rule_put(list, source, plain, &err)) return err;
    bool words = memchr(plain.data, ' ', plain.size) || memchr(plain.data, '\t', plain.size);
    if (words) plain = observable_refang(plain, &list->arena); /* a defanged name may have blanks in it */
    struct bytes rest = plain;
    words = words && blanks_word_take(&rest).size < plain.size;
    if (!words && value_read(list, &reading, plain, &reason) == OK) return value_put(list, source, &reading);
    if (marking_line(list)) return OK;
    if (identifier_put(list, source, plain, &err)) return err;
    const struct bytes unlabelled = words ? server_unlabelled(reading_labelled(plain, &print)) : plain;
    if (unlabelled.size < plain.size) {
        if (print != TLSPRINT_NONE) list->labelled = print;
        return text_read(list, source, unlabelled);
    }
    size_t count = reading_networks(networks, plain, &list->arena, &why);
    if (count > 0) return networks_put(list, source, networks, count);
    const bool listed = !words || memchr(plain.data, ',', plain.size) || memchr(plain.data, ';', plain.size);
    if (!why && listed && several_put(list, source, plain, &err)) return err;
    if (heading(list, plain)) return OK;
    if (!list->bulleted) section_note(list, plain, false);
    if (words && !why) return words_read(list, source, plain);
    unreadable(list, text, why ? why : reason);
    return OK;
}

/* "=====" below a heading */
static bool ruler(struct bytes text) {
    for (size_t i = 0; i < text.size; i++)
        if (!strchr("=-*_~+", text.data[i])) return false;
    return true;
}

static struct bytes unhashed(struct bytes line) {
    while (bytes_begins(line, "#")) line = bytes_of(line.data + 1, line.size - 1);
    return line;
}

/* For a part of the line that may be a marking. */
static struct bytes legible(struct list *list, struct bytes part) {
    const struct bytes text = textlabel_legible(&list->generate.scratch, part);
    return text.data == part.data ? part : arena_copy(&list->arena, text);
}

static enum err line_read(struct list *list, struct bytes line) {
    struct bytes text = bared(line);
    survey_line(list->options->survey, &list->place);
    if (text.size == 0 || ruler(text)) {
        if (line.size > 0) generate_comment(&list->generate, line);
        if (bytes_begins(line, "#") && markline_of(unhashed(line)).size == 0) section_note(list, line, true);
        return OK;
    }
    list->place.index++;
    list->indented = blank(line.data[0]);
    const uint8_t *end = text.data + text.size;
    arena_reset(&list->arena);
    list->written = legible(list, text);
    list->remark = legible(list, bytes_of(end, (size_t)(line.data + line.size - end)));
    if (!pack_utf8_valid(text)) {
        if (!marking_line(list)) survey_undecoded(list->options, &list->place);
        return OK;
    }
    if (prose_struck_size(text) > 0) {
        refuse_at(list, intake_retracted(list->place), text, "it is struck through");
        return OK;
    }
    struct generate_source source = {.confidence = GENERATE_NO_CONFIDENCE};
    list->labelled = prose_fingerprint_note(list->remark);
    list->bulleted = text.data != trimmed(line).data;
    list->marks = (struct marks){0};
    comment_read(list, list->remark, &source);
    return text_read(list, &source, text);
}

/* A whole line; `rest` is its last part, and its first, too, unless something was left over from earlier chunks. */
static void line_end(struct list *list, struct bytes rest) {
    if (list->line.size + rest.size > LIST_LINE_BYTES_MAX) list->skipping = true;
    if (list->skipping) {
        list->place.index++;
        char reason[REASON_BYTES];
        snprintf(reason, sizeof reason, "the line has %llu bytes and at most %d are allowed",
                 (unsigned long long)(list->line_bytes + rest.size), LIST_LINE_BYTES_MAX);
        list->options->refuse(list->options->context, &list->place, NULL, reason);
    } else if (list->line.size == 0) {
        list->error = line_read(list, rest);
    } else {
        buf_put(&list->line, rest);
        list->error = list->line.failed ? ERR_MEMORY : line_read(list, bytes_of_buf(&list->line));
    }
    list->place.byte_offset += list->line_bytes + rest.size + 1;
    list->place.line++;
    list->line_bytes = 0;
    list->skipping = false;
    buf_clear(&list->line);
}

/* The input is no list: said once, at its begin. */
static enum err known_file(struct list *list, struct bytes head) {
    const char *reason = list->place.line == 1 && list->line_bytes == 0 ? foreign_file(head) : NULL;
    if (!reason) return OK;
    list->options->refuse(list->options->context, &list->place, NULL, reason);
    return ERR_SYNTAX;
}

enum err list_feed(struct list *list, struct bytes chunk) {
    if (list->error == OK) list->error = known_file(list, chunk);
    const uint8_t *at = chunk.data, *end = chunk.data + chunk.size;
    while (list->error == OK && at < end) {
        const uint8_t *newline = memchr(at, '\n', (size_t)(end - at));
        if (newline == NULL) break;
        line_end(list, bytes_of(at, (size_t)(newline - at)));
        at = newline + 1;
    }
    if (list->error != OK || at == end) return list->error;
    size_t rest = (size_t)(end - at);
    list->line_bytes += rest;
    if (list->line.size + rest > LIST_LINE_BYTES_MAX) list->skipping = true;
    if (!list->skipping) buf_put_raw(&list->line, at, rest);
    if (list->line.failed) list->error = ERR_MEMORY;
    return list->error;
}

enum err list_finish(struct list *list) {
    if (list->error == OK && list->line_bytes > 0) line_end(list, bytes_of(NULL, 0));
    if (list->place.index > 0) list->section.begun = true;
    if (list->continued) *list->continued = list->section;
    return list->error == OK ? generate_finish(&list->generate, &list->place) : list->error;
}

bool list_section_aside(const struct list_section *section) {
    return section->heading != PROSE_NO_HEADING && section->heading != PROSE_OTHER;
}

bool list_heads(struct bytes line, enum tlp tlp) {
    const struct bytes text = bared(line);
    const bool comment = text.size == 0;
    if (prose_fingerprint_title(comment ? line : text) != TLSPRINT_NONE && (comment || !prose_valued(text))) return true;
    if (!comment && markline_of(text).size == 0) {
        struct textlabel label = {0};
        const bool sentence = memchr(text.data, ' ', text.size) && !prose_valued(text);
        return sentence && textlabel_read(&label, text) && textlabel_beyond(&label, tlp);
    }
    const struct intake_options options = {0};
    struct list *list = list_new(&options, 0);
    if (!list) return true;
    const uint8_t *end = text.data + text.size;
    generate_comment(&list->generate, comment ? line : text);
    if (!comment) generate_comment(&list->generate, bytes_of(end, (size_t)(line.data + line.size - end)));
    const bool marks = textlabel_beyond(&list->generate.heading, tlp) || (!comment && !list->generate.marked);
    list_free(list);
    return marks;
}
