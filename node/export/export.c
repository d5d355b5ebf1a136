#include "node/export/export.h"

#include "node/export/export_value.h"
#include "node/formats/misp/misp_back.h"
#include "node/formats/markings/conditions.h"
#include "node/formats/json/jsonpick.h"
#include "node/formats/text/input.h"

#include <stdlib.h>
#include <string.h>

#define FLUSH_BYTES (256 * 1024)

struct export {
    struct export_options options;
    struct export_counts counts;
    struct arena arena;
    struct export_rows rows;
    size_t row_count;                  /* to be written */
    struct bytes author_last, id_last; /* the arena's copies */
    struct bytes marks_last;           /* likewise, and the conditions that they say */
    struct bytes conditions_last;
    struct buf out;
    enum err error;
    void *state;
    bool opened;
};

const struct export_format *const export_formats[] = {
    &export_list,
    &export_csv,
    &export_hosts,
    &export_rpz,
    &export_nftables,
    &export_paloalto,
    &export_fortinet,
    &export_pfsense,
    &export_zeek,
    &export_suricata,
    &export_suricata_datasets,
    &export_stix,
    &export_jsonl,
    &export_misp,
    &export_misp_feed,
    NULL,
};

const struct export_format *export_format_find(const char *name) {
    for (size_t i = 0; export_formats[i]; i++)
        if (strcmp(export_formats[i]->name, name) == 0) return export_formats[i];
    return NULL;
}

enum policy_exit export_exit(const struct export_format *format) {
    return format->blocking ? POLICY_BLOCKING : format->row || format->values ? POLICY_LIST : POLICY_STIX;
}

unsigned export_kinds(const struct export_format *format, unsigned wanted) {
    const unsigned prints = format->takes ? EXPORT_ALL_KINDS & ~(EXPORT_KIND(OBSERVABLE_MD5) - 1) : 0;
    return (format->kinds | prints) & (wanted ? wanted : ~0u);
}

/* It stands in the file as it is: labels of letters, digits, '-' and '_' with a dot between them, and room for names before it. */
bool export_zone_valid(const char *zone) {
    static const char *const KNOWN = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_";
    size_t size = strlen(zone);
    if (size == 0 || size > EXPORT_ZONE_BYTES_MAX) return false;
    for (;;) {
        size_t label = strspn(zone, KNOWN);
        if (label == 0 || label > 63) return false;
        if (zone[label] == 0) return true;
        if (zone[label] != '.') return false;
        zone += label + 1;
    }
}

static const struct {
    const char *name, *text;
} reasons[EXPORT_REASON_COUNT] = {
    [EXPORT_FITS] = {"fits", "it was written"},
    [EXPORT_REVOKED] = {"revoked", "its author withdrew it"},
    [EXPORT_UNSOUND] = {"unsound", "its text is not what its author indexed"},
    [EXPORT_CONJUNCTION] = {"conjunction",
                            "its pattern joins values by AND or FOLLOWEDBY, or negates: no single value is an indicator"},
    [EXPORT_OBSERVED] = {"observation", "an observation, not an indicator: seen, but not meant to be blocked"},
    [EXPORT_OBSERVABLE] = {"observable", "an observable, not an indicator: not meant to be blocked"},
    [EXPORT_BENIGN] = {"benign", "an indicator of something benign"},
    [EXPORT_TO_IDS] = {"to-ids", "its author switched MISP's to_ids or OpenCTI's detection off: not meant to be blocked"},
    [EXPORT_FUTURE] = {"not-yet-valid", "an indicator that is not valid yet"},
    [EXPORT_EXPIRED] = {"expired", "an indicator that is no longer valid"},
    [EXPORT_VALUELESS] = {"no-value", "its pattern names no single value (LIKE, MATCHES, another language, ...)"},
    [EXPORT_UNASKED] = {"not-in-text", "a value that its author indexed, but that its pattern does not ask to block"},
    [EXPORT_MISSING] =
        {"not-indexed",
         "a value of its pattern that did not come with it: it waits for a decision (`comity held`), or was not indexed"},
    [EXPORT_OVERRULED] = {"overruled", "a value that its author or this agency has called benign, or that this agency revoked"},
    [EXPORT_OTHER_TYPE] = {"other-type", "neither an indicator nor an observable"},
    [EXPORT_OTHER_KIND] = {"other-kind", "a kind of value that this format does not carry"},
    [EXPORT_WIDE] = {"wide-network", "a network wider than /8, or /16 of IPv6"},
    [EXPORT_LOCAL] = {"local-address", "an address that is not in public use"},
    [EXPORT_SUFFIX] = {"public-suffix", "a public suffix: it would block every domain below it"},
    [EXPORT_NOTHING] = {"empty-file", "the hash of an empty file: it would match every empty file"},
    [EXPORT_NAME] = {"bad-name",
                     "invalid host name: a label over 63 octets, over 253 in all, other characters, or the ending .rpz-*"},
    [EXPORT_CHARACTERS] = {"bad-characters", "characters that the format cannot carry"},
    [EXPORT_SCHEME] = {"other-scheme", "a URL that does not use HTTP"},
    [EXPORT_LONG] = {"too-long", "a URL that is longer than the format allows"},
    [EXPORT_PORT] = {"port", "a URL of only a host and a port: without the port it would block the whole host"},
    [EXPORT_STALE] = {"stale", "a value that was not reported again within the policy's stale_after"},
    [EXPORT_SITE] = {"whole-site", "a URL that would block its whole site, such as one with nothing but a #fragment"},
};

const char *export_reason_name(enum export_reason reason) { return reasons[reason].name; }
const char *export_reason_text(enum export_reason reason) { return reasons[reason].text; }

struct export *export_new(const struct export_options *options) {
    struct export *work = calloc(1, sizeof *work);
    if (!work) return NULL;
    work->options = *options;
    if (!work->options.zone) work->options.zone = "rpz.comity";
    return work;
}

void export_free(struct export *work) {
    if (!work) return;
    arena_free(&work->arena);
    buf_free(&work->out);
    export_rows_free(&work->rows);
    if (work->state && work->options.format->release) work->options.format->release(work->state);
    free(work->state);
    free(work);
}

const struct export_counts *export_counted(const struct export *work) { return &work->counts; }
struct buf *export_out(struct export *work) {
    return &work->out;
}
const struct export_options *export_options_of(const struct export *work) { return &work->options; }
size_t export_row_count(const struct export *work) { return work->row_count; }
void export_written(struct export *work) { work->counts.values++; }
struct bytes export_keep(struct export *work, struct bytes text) {
    return arena_copy(&work->arena, text);
}

void *export_state(struct export *work, size_t size) {
    if (!work->state) work->state = calloc(1, size);
    if (!work->state) work->error = ERR_MEMORY;
    return work->state;
}

void export_leave_out(struct export *work, enum export_reason reason, struct bytes id) {
    if (work->counts.left_out[reason]++ == 0) work->counts.example[reason] = export_keep(work, id);
}

/* --- conditions of use --- */

void export_conditions_add(struct export_conditions *conditions, struct bytes line) {
    size_t at = 0;
    int order = 1;
    if (line.size == 0 || (conditions->count > 0 && line.data == conditions->last)) return;
    conditions->last = line.data;
    while (at < conditions->count && (order = bytes_compare(conditions->lines[at], line)) < 0) at++;
    if (at < conditions->count && order == 0) return;
    const bool full = conditions->count == EXPORT_CONDITIONS_MAX;
    conditions->more |= full;
    if (at == EXPORT_CONDITIONS_MAX) return;
    memmove(conditions->lines + at + 1, conditions->lines + at, (conditions->count - full - at) * sizeof *conditions->lines);
    conditions->lines[at] = line;
    conditions->count += !full;
}

void export_conditions_line(struct buf *out, struct bytes encoded) {
    struct marks marks;
    if (encoded.size == 0 || marks_decode(&marks, encoded) != OK) return;
    marks.pap = PAP_NONE;
    conditions_line(out, &marks);
}

bool export_conditions_told(const struct export_format *format) { return format->conditions || format->remark; }

/* --- output --- */

static void flush(struct export *work) {
    if (work->out.failed && work->error == OK) work->error = ERR_MEMORY;
    if (work->error == OK && work->out.size > 0)
        work->error = work->options.sink.write(work->options.sink.context, bytes_of_buf(&work->out));
    buf_clear(&work->out);
}

void export_put_long(struct export *work, struct bytes text) {
    flush(work);
    while (work->error == OK && text.size > 0) {
        size_t size = text.size < FLUSH_BYTES ? text.size : FLUSH_BYTES;
        work->error = work->options.sink.write(work->options.sink.context, bytes_of(text.data, size));
        text = bytes_of(text.data + size, text.size - size);
    }
}

void export_file(struct export *work, const char *name) {
    flush(work);
    if (work->error == OK) work->error = work->options.sink.open(work->options.sink.context, name);
}

static void begin(struct export *work) {
    if (work->opened) return;
    work->opened = true;
    if (!work->options.format->folder) export_file(work, NULL);
    if (work->options.format->head) work->options.format->head(work);
    if (work->options.format->dated) flush(work);
}

/* --- taking objects --- */

bool export_carries_values(struct bytes type) {
    static const char *const types[] = {"indicator", "ipv4-addr",  "ipv6-addr", "domain-name",
                                        "url",       "email-addr", "file",      "observed-data"};
    for (size_t i = 0; i < sizeof types / sizeof *types; i++)
        if (bytes_equal_text(type, types[i])) return true;
    return false;
}

/* The verdict on an object's text, in the terms of an export's report. */
static enum export_reason reason_of(enum verdict_reason verdict, const struct item *item) {
    /* An observation (in MISP: an attribute without to_ids) is not a request to block the value. */
    if (bytes_equal_text(item->type, "observed-data")) return EXPORT_OBSERVED;
    switch (verdict) {
    case VERDICT_REPORTED: return EXPORT_FITS;
    case VERDICT_REVOKED: return EXPORT_REVOKED;
    case VERDICT_BENIGN: return EXPORT_BENIGN;
    case VERDICT_TO_IDS: return EXPORT_TO_IDS;
    case VERDICT_CONJUNCTION: return EXPORT_CONJUNCTION;
    case VERDICT_PATTERN: return EXPORT_VALUELESS;
    case VERDICT_UNSOUND: return EXPORT_UNSOUND;
    case VERDICT_NOT_YET_VALID: return EXPORT_FUTURE;
    case VERDICT_EXPIRED: return EXPORT_EXPIRED;
    default: return EXPORT_OBSERVABLE;
    }
}

struct bytes export_pair_in(const struct export_format *format, const struct blockable *said) {
    const struct bytes rest =
        bytes_of(said->pair.rest, format->pairs && said->answer == BLOCKABLE_JOINED ? said->pair.rest_size : 0);
    const bool unfit = paired_form_of(rest) == PAIRED_NAME_ADDRESS && export_value_judge(paired_address(rest)) != EXPORT_FITS;
    return unfit ? bytes_of(NULL, 0) : rest;
}

static enum export_reason object_judge(const struct export_format *format, const struct answer *answer) {
    if (answer->problem) return EXPORT_UNSOUND;
    if (!format->row && !format->values) return EXPORT_FITS;
    if (answer->item.revoked) return EXPORT_REVOKED;
    if (format->persons && bytes_equal_text(answer->item.type, "identity") &&
        jsonpick_exists(answer->item.text, "extensions." PERSON_EXTENSION))
        return EXPORT_FITS;
    /* MISP's formats also write an event's texts, reports and files. */
    if (format->values && !format->row && (misp_back_context(answer->item.type) || misp_back_carried(answer->item.type)))
        return EXPORT_FITS;
    if (!export_carries_values(answer->item.type)) return EXPORT_OTHER_TYPE;
    if (export_pair_in(format, &answer->blockable).size > 0) return EXPORT_FITS;
    return format->blocking ? reason_of(verdict_of_text(&answer->blockable), &answer->item) : EXPORT_FITS;
}

bool export_object_fits(const struct export_options *options, const struct answer *answer) {
    return object_judge(options->format, answer) == EXPORT_FITS;
}

static enum export_reason moment_judge(const struct export_options *options, const struct answer *answer) {
    const struct blockable *said = &answer->blockable;
    if (!options->format->blocking) return EXPORT_FITS;
    return reason_of(verdict_in_time(VERDICT_REPORTED, said->from_ms, said->until_ms, options->now_ms), &answer->item);
}

/* Was this kind not asked for, or is it the second half of a pair, or another value in the form of older versions? */
static bool value_passed_over(const struct export_options *options, const struct answer *answer, size_t index) {
    const struct item *item = &answer->item;
    if (export_pair_in(options->format, &answer->blockable).size > 0 && index != answer->blockable.pair.index) return true;
    const unsigned unwanted = export_kinds(options->format, 0) & ~export_kinds(options->format, options->kinds_wanted);
    if (unwanted & EXPORT_KIND(item->observables[index].kind)) return true;
    return observable_doubles(item, index);
}

static enum export_reason form_judge(const struct export_format *format, struct observable value, enum tlsprint print) {
    if (format->takes && print != TLSPRINT_NONE ? !format->takes(print, value.kind) : !(format->kinds & EXPORT_KIND(value.kind)))
        return EXPORT_OTHER_KIND;
    const enum export_reason reason = format->blocking ? export_value_judge(value) : EXPORT_FITS;
    return reason == EXPORT_FITS && format->judge ? format->judge(value) : reason;
}

static enum export_reason value_judge(const struct export_format *format, const struct answer *answer, size_t index) {
    const struct blockable *said = &answer->blockable;
    if (format->blocking && !blockable_names(said, index) && export_pair_in(format, said).size == 0) return EXPORT_UNASKED;
    return form_judge(format, answer->item.observables[index], (enum tlsprint)said->prints[index]);
}

bool export_value_fits(const struct export_options *options, const struct answer *answer, size_t index) {
    return !value_passed_over(options, answer, index) && value_judge(options->format, answer, index) == EXPORT_FITS;
}

/* Objects that come one after the other mostly have the same. */
static struct bytes conditions_of(struct export *work, struct bytes encoded) {
    struct buf line = {0};
    if (encoded.size == 0 || bytes_equal(encoded, work->marks_last)) return encoded.size == 0 ? encoded : work->conditions_last;
    export_conditions_line(&line, encoded);
    work->marks_last = export_keep(work, encoded), work->conditions_last = export_keep(work, bytes_of_buf(&line));
    if (line.failed || work->conditions_last.size != line.size) work->error = ERR_MEMORY;
    buf_free(&line);
    return work->conditions_last;
}

static void row_keep(struct export *work, struct export_row row, struct bytes marks) {
    uint8_t room[ITEM_VALUE_BYTES_MAX];
    struct export_row kept = row;
    if (work->options.format->blocking) row.value = export_value_sent(row.value, room);
    if (!bytes_equal(work->author_last, row.author)) work->author_last = export_keep(work, row.author);
    if (!bytes_equal(work->id_last, row.id)) work->id_last = export_keep(work, row.id);
    kept.author = work->author_last;
    kept.id = work->id_last;
    kept.pap = markrefs_pap(marks);
    kept.value.value = export_keep(work, row.value.value);
    if (row.pair.size > 0) kept.pair = export_keep(work, row.pair);
    if (export_conditions_told(work->options.format)) kept.conditions = conditions_of(work, marks);
    if (kept.value.value.size != row.value.value.size || kept.pair.size != row.pair.size) work->error = ERR_MEMORY;
    if (work->error == OK) work->error = export_rows_add(&work->rows, &kept);
}

enum err export_add_row(struct export *work, struct export_row row, struct bytes marks) {
    const enum export_reason reason = form_judge(work->options.format, row.value, row.print);
    if (reason == EXPORT_FITS)
        row_keep(work, row, marks);
    else
        export_leave_out(work, reason, row.id);
    return work->error;
}

static void values_take(struct export *work, const struct answer *answer) {
    const struct item *item = &answer->item;
    struct export_row row = {.pair = export_pair_in(work->options.format, &answer->blockable),
                             .id = item->id,
                             .author = answer->author,
                             .tlp = answer->tlp,
                             .modified_ms = item->modified_ms,
                             .arrived_ms = answer->arrived_ms,
                             .valid_until_ms = item->valid_until_ms};
    for (size_t i = 0; i < item->observable_count && work->error == OK; i++) {
        row.value = item->observables[i];
        row.print = (enum tlsprint)answer->blockable.prints[i];
        if (value_passed_over(&work->options, answer, i)) continue;
        const enum export_reason reason = value_judge(work->options.format, answer, i);
        if (reason == EXPORT_FITS)
            row_keep(work, row, item->marks);
        else
            export_leave_out(work, reason, item->id);
    }
    const enum verdict_reason stripped = answer->verdict.own;
    for (size_t i = 0; work->options.format->blocking && i < answer->blockable.missing; i++)
        export_leave_out(work, stripped == VERDICT_POLICY ? EXPORT_STALE : stripped ? EXPORT_OVERRULED : EXPORT_MISSING, item->id);
}

static void label_count(struct export_counts *counts, const struct answer *answer) {
    struct marks marks;
    counts->label = tlp_stricter(counts->label, answer->tlp);
    if (counts->label >= TLP_AMBER || answer->item.marks.size == 0) return;
    if (marks_decode(&marks, answer->item.marks) != OK || marks.personal || marks.police) counts->label = TLP_AMBER;
}

enum err export_add(struct export *work, const struct answer *answer) {
    begin(work);
    work->counts.objects++;
    enum export_reason reason = object_judge(work->options.format, answer);
    if (reason == EXPORT_FITS) reason = moment_judge(&work->options, answer);
    /* The node itself chooses what a MISP feed has. */
    if (reason == EXPORT_FITS || work->options.format == &export_misp_feed) label_count(&work->counts, answer);
    if (reason != EXPORT_FITS) {
        export_leave_out(work, reason, answer->item.id);
    } else if (work->options.format->object) {
        work->options.format->object(work, answer);
        if (!work->options.format->values) work->counts.values++;
    } else {
        values_take(work, answer);
    }
    if (work->out.size >= FLUSH_BYTES) flush(work);
    return work->error;
}

/* --- writing values --- */

static void label_remark(struct export *work, struct markrefs_label label) {
    if (!work->options.format->remark || label.tlp == TLP_NONE) return;
    buf_put_format(&work->out, "%sstrictest label of what follows: %s", work->options.format->remark, tlp_name(label.tlp));
    if (label.pap != PAP_NONE) buf_put_format(&work->out, ", %s", pap_name(label.pap));
    buf_put_u8(&work->out, '\n');
}

/* Of whoever reads the file back each line holds for all of it (generate.c). */
static void conditions_remark(struct export *work, const struct export_conditions *conditions) {
    const char *remark = work->options.format->remark;
    for (size_t i = 0; remark && conditions && i < conditions->count; i++) {
        buf_put_format(&work->out, "%s" CONDITIONS_REMARK, remark);
        buf_put(&work->out, conditions->lines[i]);
        buf_put_u8(&work->out, '\n');
    }
    if (remark && conditions && conditions->more)
        buf_put_format(&work->out, "%s" CONDITIONS_REMARK "others, which `comity export csv` tells with each value\n", remark);
}

/* Counts the values that a format left out at write time because it cannot represent them. */
static uint64_t left_by_format(const struct export *work) {
    const uint64_t *left = work->counts.left_out;
    return left[EXPORT_NAME] + left[EXPORT_CHARACTERS] + left[EXPORT_SCHEME];
}

static void rows_write(struct export *work, const struct export_source *source) {
    const struct export_format *format = work->options.format;
    struct export_row row, before_it;
    work->row_count = source->count;
    label_remark(work, source->label);
    conditions_remark(work, source->conditions);
    for (bool first = true; work->error == OK && source->next(source->context, &row); first = false) {
        bool twice = format->unique && !first && export_rows_same(&row, &before_it);
        before_it = row;
        if (twice) {
            work->counts.doubles++;
            continue;
        }
        uint64_t before = left_by_format(work);
        format->row(work, &row);
        work->counts.values += before == left_by_format(work);
        if (work->out.size >= FLUSH_BYTES) flush(work);
    }
}

struct gathered {
    const struct export_rows *rows;
    size_t at;
};

static bool gathered_next(void *context, struct export_row *row) {
    struct gathered *gathered = context;
    if (gathered->at == gathered->rows->count) return false;
    *row = *export_rows_at(gathered->rows, gathered->at++);
    return true;
}

enum err export_write_rows(struct export *work, const struct export_source *source) {
    begin(work);
    rows_write(work, source);
    if (work->options.format->tail) work->options.format->tail(work);
    flush(work);
    return work->error;
}

static struct markrefs_label rows_label(const struct export_rows *rows) {
    struct markrefs_label label = {TLP_NONE, PAP_NONE};
    for (size_t i = 0; i < rows->count; i++) {
        label.tlp = tlp_stricter(label.tlp, rows->rows[i].tlp);
        if (rows->rows[i].pap > label.pap) label.pap = rows->rows[i].pap;
    }
    return label;
}

enum err export_finish(struct export *work) {
    struct gathered gathered = {.rows = &work->rows};
    struct export_conditions conditions = {0};
    begin(work);
    if (work->options.format->row && work->error == OK) {
        work->error = export_rows_sort(&work->rows);
        const struct export_limit *limit = &work->options.limit;
        /* A merged network may have parts with other labels and conditions than its first. */
        const struct markrefs_label label = rows_label(&work->rows);
        for (size_t i = 0; limit->merges && i < work->rows.count; i++)
            export_conditions_add(&conditions, work->rows.rows[i].conditions);
        if (work->error == OK && (limit->values > 0 || limit->merges))
            work->error = export_limit_apply(limit, work->options.format->below, &work->rows, &work->arena, &work->counts.limit);
        for (size_t i = 0; i < work->rows.count; i++) export_conditions_add(&conditions, work->rows.rows[i].conditions);
        rows_write(work, &(struct export_source){&gathered, work->rows.count, limit->merges ? label : rows_label(&work->rows),
                                                 &conditions, gathered_next});
    }
    if (work->options.format->tail) work->options.format->tail(work);
    flush(work);
    return work->error;
}
