#include "node/formats/reports/finding_cells.h"

#include "node/base/fields.h"
#include "node/base/texts.h"
#include "node/formats/affected/credentials.h"
#include "node/formats/text/advice.h"
#include "node/formats/text/excerpt.h"
#include "node/formats/text/fold.h"
#include "node/formats/text/zone_words.h"

#include <stdio.h>

#define SHOWN_BYTES   60
#define COLUMN_CHOICE FOR_SHELL("--column", "column")

/* The columns of any table that say what is wrong, by their keys. */
static const char FLAW_KEYS[] =
    " malware malware_name malware_family malware_type family infection threat threat_name botnet virus trojan "
    "stealer cve cves cve_id cve_ids cve_number vulnerability vulnerability_name vulnerability_title vuln_name nvt_name "
    "plugin_name "
    "finding_name finding_title issue_name check_name ";
/* And those that do so only in a scanner's table. */
static const char SCAN_KEYS[] = " title finding issue alert weakness check_id template_id info_name matcher_name ";

/* --- options --- */

size_t cells_choice_read(const char *choice, struct bytes *name) {
    const char *sign = strrchr(choice, '=');
    *name = bytes_of(choice, sign ? (size_t)(sign - choice) : 0);
    return name->size == 0 ? AFFECTED_NO_WORD : affected_word(bytes_of_text(sign + 1));
}

bool cells_options_check(struct cells_reader *reader) {
    const struct findings_options *options = reader->options;
    char *reason = reader->summary->reason, shown[EXCERPT_BYTES(SHOWN_BYTES)];
    struct bytes name;
    if (options->zone && !zone_words_usual(&reader->zone, bytes_of_text(options->zone)))
        snprintf(reason, FINDINGS_REASON_BYTES, "%s %s: write " ZONE_WORDS_FORMS, FOR_SHELL("--zone", "time zone"),
                 excerpt(shown, SHOWN_BYTES, bytes_of_text(options->zone)));
    for (size_t i = 0; i < options->column_count && !reason[0]; i++)
        if (cells_choice_read(options->columns[i], &name) == AFFECTED_NO_WORD)
            snprintf(reason, FINDINGS_REASON_BYTES, "%s %s: write NAME=WORD, where WORD is " AFFECTED_WORDS, COLUMN_CHOICE,
                     excerpt(shown, SHOWN_BYTES, bytes_of_text(options->columns[i])));
    return !reason[0];
}

/* --- the header --- */

static bool key_among(const char *keys, const char *key) {
    char word[AFFECTED_KEY_BYTES + 2];
    snprintf(word, sizeof word, " %s ", key);
    return strstr(keys, word) != NULL;
}

/* `listed`: the format says that it goes. */
static struct cells_column column_of(struct bytes name, const char *key, bool listed) {
    struct cells_column column = {.use = listed ? CELLS_KEPT : CELLS_OFFERED, .listed = listed, .zone = zone_words_heading(name)};
    if (key_among(FLAW_KEYS, key)) column = (struct cells_column){.use = CELLS_KEPT, .side = CELLS_OF_BOTH};
    if (strcmp(key, "taxonomy") == 0 || strcmp(key, "classification_taxonomy") == 0)
        column.use = listed ? CELLS_TAXONOMY : column.use;
    if (credentials_named(name) || strcmp(key, "raw") == 0 || strcmp(key, "output") == 0) column.use = CELLS_SECRET;
    if (bytes_equal_text(name, "__type")) column.use = CELLS_DROPPED;
    return column;
}

static bool name_taken(const struct cells_plan *plan, struct bytes name) {
    for (size_t i = 0; i < plan->count; i++)
        if (bytes_equal(plan->columns[i].name, name)) return true;
    return false;
}

static bool column_add(struct cells_plan *plan, struct bytes name, const char *key) {
    struct cells_column *column = &plan->columns[plan->count];
    char other[2 * AFFECTED_KEY_BYTES], shown[EXCERPT_BYTES(SHOWN_BYTES)];
    const enum scheme_name scheme = scheme_name_of(name);
    *column = column_of(name, key, name.size > 0 && plan->fit.travels[plan->count]);
    column->may_be_asked = !plan->fit.known && strcmp(key, "host") == 0;
    column->may_be_tried = !plan->fit.known;
    if (scheme == SCHEME_NAME_TLP || scheme == SCHEME_NAME_PAP) column->scheme = scheme;
    (void)excerpt(shown, SHOWN_BYTES, name.size > 0 ? name : bytes_of_text("column"));
    for (size_t number = plan->count + 1; name.size == 0 || name_taken(plan, name); number++) {
        snprintf(other, sizeof other, "%s_%zu", shown, number);
        name = bytes_of_text(other);
    }
    column->name = arena_copy(&plan->names, name);
    plan->count++;
    return column->name.size > 0;
}

static void field_remove(struct affected_fields *fields, size_t field) {
    size_t kept = 0;
    for (size_t i = 0; i < fields->count; i++)
        if (fields->list[i] != field) fields->list[kept++] = fields->list[i];
    fields->count = kept;
}

static size_t column_named(const struct cells_plan *plan, struct bytes name) {
    uint64_t number;
    for (size_t i = 0; i < plan->count; i++)
        if (plan->columns[i].name.size == name.size &&
            strncasecmp((const char *)plan->columns[i].name.data, (const char *)name.data, name.size) == 0)
            return i;
    return fields_number(&number, name, plan->count) && number > 0 ? (size_t)number - 1 : plan->count;
}

/* The first column that is chosen for a part takes the place of the usual ones. */
static void part_choose(struct cells_plan *plan, size_t field, size_t word, unsigned *chosen) {
    struct affected_fields *parts = plan->fit.parts;
    char shown[EXCERPT_BYTES(SHOWN_BYTES)];
    for (size_t other = 0; other < AFFECTED_PARTS; other++) field_remove(&parts[other], field);
    if (word >= AFFECTED_PARTS) return;
    if (credentials_named(plan->columns[field].name))
        snprintf(plan->fault, sizeof plan->fault, "%s %s: a column of passwords is never sent", COLUMN_CHOICE,
                 excerpt(shown, SHOWN_BYTES, plan->columns[field].name));
    if (!(*chosen >> word & 1)) parts[word].count = 0;
    if (parts[word].count < AFFECTED_FIELDS) parts[word].list[parts[word].count++] = field;
    *chosen |= 1u << word;
}

/* A saved layout names every column, so it changes only what differs from the default, and a marking counts even in "none". */
static void layout_apply_word(struct cells_column *column, size_t word) {
    if (column->use == CELLS_SECRET || column->use == CELLS_DROPPED) {
        column->listed = word == AFFECTED_SEND;
    } else if (word == AFFECTED_NONE) {
        column->use = CELLS_OFFERED;
    } else if (word == AFFECTED_SEND && column->use == CELLS_OFFERED) {
        column->use = CELLS_KEPT;
        column->side = CELLS_OF_BOTH;
    }
}

/* --column overrules the layout. Returns whether either has named the column of addresses. */
static bool choices_apply(struct cells_plan *plan, const struct cells_reader *reader, bool whole) {
    const struct findings_options *options = reader->options;
    char shown[EXCERPT_BYTES(SHOWN_BYTES)];
    unsigned by_layout = 0, by_option = 0;
    for (size_t i = 0; i < plan->count; i++) {
        if (reader->words[i] == AFFECTED_NO_WORD) continue;
        part_choose(plan, i, reader->words[i], &by_layout);
        layout_apply_word(&plan->columns[i], reader->words[i]);
    }
    for (size_t i = 0; i < options->column_count; i++) {
        struct bytes name;
        const size_t word = cells_choice_read(options->columns[i], &name), field = column_named(plan, name);
        if (field == plan->count && whole)
            snprintf(plan->fault, sizeof plan->fault, "%s %s: the table has no such column", COLUMN_CHOICE,
                     excerpt(shown, SHOWN_BYTES, name));
        if (field == plan->count) continue;
        struct cells_column *column = &plan->columns[field];
        part_choose(plan, field, word, &by_option);
        column->side = CELLS_OF_BOTH;
        column->listed = true;
        column->may_be_asked = column->may_be_tried = false;
        column->use = word == AFFECTED_NONE ? CELLS_DROPPED : credentials_named(column->name) ? CELLS_SECRET : CELLS_KEPT;
    }
    return (by_layout | by_option) >> AFFECTED_ADDRESS & 1;
}

static bool side_of(const char *key, const char *brief, const char *full) {
    return strncmp(key, brief, strlen(brief)) == 0 || strncmp(key, full, strlen(full)) == 0;
}

/* In a table of no known source, either side of a connection may be the victim. What is said of one side says nothing of the
   other. */
static void sides_settle(struct cells_plan *plan, const struct affected_header *header, bool addressed) {
    struct affected_fields *parts = plan->fit.parts;
    if (parts[AFFECTED_ADDRESS].count == 0) return;
    const char *host = header->keys[parts[AFFECTED_ADDRESS].list[0]];
    for (size_t i = 0; i < header->count; i++) {
        const char *key = header->keys[i];
        for (size_t part = AFFECTED_NAME; side_of(host, "dst", "dest") && side_of(key, "src", "source") && part < AFFECTED_TYPE;
             part++)
            field_remove(&parts[part], i);
        if (!addressed && !plan->fit.known && side_of(host, "src", "source") && side_of(key, "dst", "dest") && text_ends(key, "ip"))
            snprintf(
                plan->fault, sizeof plan->fault,
                ADVISED("either of the columns \"%s\" and \"%s\" could be the affected host", ": name it with --column NAME=ip"),
                host, key);
    }
}

/* What the kind of an unknown table says about its columns. */
static void kind_settle(struct cells_plan *plan, const struct affected_header *header) {
    if (known_fits(known_section("attempts"), header, "")) plan->fit.parts[AFFECTED_ACCOUNT].count = 0;
    if (!known_fits(known_section("scans"), header, "")) return;
    for (size_t i = 0; i < plan->count; i++)
        if (plan->columns[i].use == CELLS_OFFERED && key_among(SCAN_KEYS, header->keys[i])) plan->columns[i].use = CELLS_KEPT;
}

/* What is left of a column that has a part of the finding goes with that part. */
static void parts_keep(struct cells_plan *plan) {
    for (size_t part = 0; part < AFFECTED_PARTS; part++)
        for (size_t i = 0; i < plan->fit.parts[part].count; i++) {
            struct cells_column *column = &plan->columns[plan->fit.parts[part].list[i]];
            if (column->use == CELLS_OFFERED) column->use = part == AFFECTED_SITE ? CELLS_OFFERED : CELLS_KEPT;
            column->side = part == AFFECTED_ACCOUNT ? CELLS_OF_ACCOUNT : CELLS_OF_HOST;
            if (part == AFFECTED_SEEN || part == AFFECTED_CLOCK || part == AFFECTED_TYPE || part == AFFECTED_SITE)
                column->side = CELLS_OF_BOTH;
        }
}

/* Of free text only remarks and tags are heard: a banner or a flaw's description does not judge its row. */
static void judge_settle(struct cells_plan *plan, const struct affected_header *header) {
    plan->judge.count = 0;
    if (!plan->fit.known) affected_voids_add(&plan->fit, known_section("findings"), header);
    for (size_t i = 0; i < plan->count; i++) {
        struct bytes name = plan->columns[i].name;
        while (!plan->fit.known && memchr(name.data, '.', name.size - 1)) (void)fields_split(&name, '.');
        enum judgement_field speaks = rowjudge_field_of(name);
        if (key_among(" comment comments note notes remark remarks tags labels ", header->keys[i])) speaks = JUDGEMENT_TAGS;
        if (text_ends(header->keys[i], "_status")) speaks = JUDGEMENT_STATUS;
        plan->judge.disregarded[i] = plan->columns[i].use == CELLS_DROPPED;
        if (speaks != JUDGEMENT_TEXT && !plan->judge.disregarded[i]) rowjudge_add(&plan->judge, i, speaks);
    }
}

enum err cells_plan_make(struct cells_plan *plan, struct cells_reader *reader, const struct bytes *names, size_t count,
                         bool whole) {
    struct affected_header *header = &reader->header;
    const struct affected_fields *parts = plan->fit.parts;
    arena_reset(&plan->names);
    header->count = plan->count = 0;
    plan->fault[0] = 0;
    for (size_t i = 0; i < count; i++) affected_header_add(header, names[i]);
    affected_fit(&plan->fit, header, reader->file);
    for (size_t i = 0; i < count; i++)
        if (!column_add(plan, names[i], header->keys[i])) return ERR_MEMORY;
    for (size_t i = 0; i < count; i++) /* beside these, a zone says where the host is */
        if (strcmp(header->keys[i], "city") == 0 || strcmp(header->keys[i], "latitude") == 0)
            plan->fit.parts[AFFECTED_ZONE].count = 0;
    if (whole && count == 1 && names[0].size == 0) /* a plain list */
        plan->fit.parts[AFFECTED_ADDRESS] = (struct affected_fields){{0}, 1};
    if (!plan->fit.known) kind_settle(plan, header);
    sides_settle(plan, header, choices_apply(plan, reader, whole));
    parts_keep(plan);
    judge_settle(plan, header);
    if (plan->fault[0]) return OK;
    if (parts[AFFECTED_ADDRESS].count + parts[AFFECTED_SITE].count + parts[AFFECTED_NAME].count + parts[AFFECTED_ACCOUNT].count ==
        0)
        snprintf(plan->fault, sizeof plan->fault, "%s",
                 ADVISED("no column is known to name the affected host or account",
                         ": say --column NAME=ip, NAME=hostname or NAME=account. Without a header, NAME is the column's number"));
    else if (parts[AFFECTED_SEEN].count == 0 && reader->options->seen_ms == 0)
        snprintf(plan->fault, sizeof plan->fault, "%s",
                 ADVISED("no column is known to say when the host was seen",
                         ": name it with --column NAME=seen, or give one time for all rows with --seen"));
    return OK;
}

void cells_skip(struct cells_reader *reader, const struct intake_place *place, const char *reason) {
    struct findings_summary *summary = reader->summary;
    if (summary->skipped++ == 0) {
        snprintf(summary->reason, sizeof summary->reason, "%s", reason);
        summary->place = *place;
    }
    if (reader->options->skip) reader->options->skip(reader->options->context, place, reason);
}
