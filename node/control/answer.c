#include "node/control/answer.h"

#include "crypto/agency.h"
#include "gossip/codec/schema_table.h"
#include "node/control/status_told.h"
#include "node/formats/markings/conditions.h"
#include "node/formats/json/document_map.h"
#include "node/formats/json/json_out.h"
#include "node/formats/markings/markrefs.h"
#include "node/base/log.h"
#include "node/base/moment.h"
#include "node/formats/stix/roles.h"
#include "node/formats/values/observable.h"
#include "node/formats/json/oneline.h"
#include "node/control/verdict_told.h"
#include "node/formats/stix/particulars.h"
#include "node/formats/stix/title.h"
#include "node/formats/stix/value_kind.h"

#include <inttypes.h>
#include <string.h>

#define TEXT_NOT_JSON    "its text is not valid JSON"
#define SHOWN_BYTES      400
#define CONDITIONS_BYTES 4096

/* --- comparing the text with the index, and finding the values to block --- */

enum { EXPECT_NONE, EXPECT_ID, EXPECT_TYPE };

struct agreeing {
    const struct item *item;
    struct blockable_reader *blockable;
    unsigned depth;
    int expect;
    bool id_agrees, type_agrees, named;
    struct markrefs_places *places;
};

static void on_open(void *context, bool object) {
    struct agreeing *agreeing = context;
    blockable_open(agreeing->blockable, object);
    agreeing->depth++;
    agreeing->expect = EXPECT_NONE;
}

static void on_close(void *context, bool object) {
    struct agreeing *agreeing = context;
    (void)object;
    blockable_close(agreeing->blockable);
    agreeing->depth--;
}

static void on_key(void *context, struct bytes key) {
    struct agreeing *agreeing = context;
    blockable_key(agreeing->blockable, key);
    agreeing->expect = EXPECT_NONE;
    if (agreeing->depth == 1) markrefs_key(agreeing->places, agreeing->item->text, key);
    if (agreeing->depth != 1 || key.size < 2 || key.size > 4) return;
    agreeing->named |= bytes_equal_text(key, "name");
    if (bytes_equal_text(key, "id")) agreeing->expect = EXPECT_ID;
    if (bytes_equal_text(key, "type")) agreeing->expect = EXPECT_TYPE;
}

static void on_string(void *context, struct bytes value) {
    struct agreeing *agreeing = context;
    blockable_string(agreeing->blockable, value);
    if (agreeing->depth == 1) markrefs_value(agreeing->places, value);
    if (agreeing->expect == EXPECT_ID) agreeing->id_agrees = bytes_equal(value, agreeing->item->id);
    if (agreeing->expect == EXPECT_TYPE) agreeing->type_agrees = bytes_equal(value, agreeing->item->type);
    agreeing->expect = EXPECT_NONE;
}

static void on_scalar(void *context, enum jsonwalk_scalar scalar, struct bytes number) {
    struct agreeing *agreeing = context;
    blockable_scalar(agreeing->blockable, scalar, number);
    agreeing->expect = EXPECT_NONE;
}

static const struct jsonwalk_events events = {on_open, on_close, on_key, on_string, on_scalar};

static const char *text_problem(struct answer_reader *reader, const struct item *item, struct blockable *blockable) {
    struct agreeing agreeing = {.item = item, .blockable = reader->blockable, .places = &reader->answer.places};
    struct jsonwalk_fault fault;
    reader->answer.places = (struct markrefs_places){.known = true};
    blockable_begin(reader->blockable, item, blockable);
    enum err err = jsonwalk_run(reader->walk, item->text, &agreeing, &fault);
    blockable_end(reader->blockable);
    reader->answer.named = agreeing.named;
    if (err != OK) return TEXT_NOT_JSON;
    if (!agreeing.id_agrees) return "its text has a different id than its author indexed";
    return agreeing.type_agrees ? NULL : "its text has a different type than its author indexed";
}

/* --- reading --- */

enum err answer_reader_init(struct answer_reader *reader) {
    reader->walk = jsonwalk_new(&events);
    reader->blockable = blockable_reader_new();
    if (reader->walk && reader->blockable) return OK;
    answer_reader_free(reader);
    return ERR_MEMORY;
}

void answer_reader_free(struct answer_reader *reader) {
    jsonwalk_free(reader->walk);
    blockable_reader_free(reader->blockable);
    reader->walk = NULL, reader->blockable = NULL;
}

SCHEMA(sighter_told, STR(name), UINT(counts[0]), UINT(counts[1]), UINT(counts[2]), UINT(opinion));
SCHEMA(sightings_told, UINT(counts[0]), UINT(counts[1]), UINT(counts[2]), UINT(agencies), RECORDS(by, sighter_told));
SCHEMA(evidence_told, BOOL(own), BOOL(passed_on), BOOL(well_known), UINT(renewed_ms), UINT(sighted_ms), STRS(doubters));
#define TOLD_OBJECT                                                                                                                \
    UINT(cursor), STR(author), BIN(agency_id, AGENCY_ID_BYTES, AGENCY_ID_BYTES), UINT(tlp, 0, TLP_RED), UINT(arrived_ms),          \
        BIN(encoded), STR_OR_NIL(via)
#define TOLD_VERDICT UINT(verdict.value, 0, VERDICT_REASON_END - 1), UINT(verdict.own, 0, VERDICT_REASON_END - 1)
SCHEMA_WITH(told_object, 8, NULL, TOLD_OBJECT, NIL, TOLD_VERDICT, STR(standing));
SCHEMA_NAMED(told_counted, told_object, SCHEMA_ARRAY, 8, NULL, TOLD_OBJECT, RECORD(sightings, sightings_told), UINT(trust, 0, 100),
             UINT(voice), TOLD_VERDICT, RECORD(evidence, evidence_told), RECORDS(status, status_told), STR(standing));

static enum err item_judge(struct answer_reader *reader, struct bytes encoded) {
    struct marks marks;
    struct answer *answer = &reader->answer;
    if (item_decode(&answer->item, encoded) != OK || marks_decode(&marks, answer->item.marks) != OK) return ERR_FORMAT;
    answer->sightings_to = marks.sightings;
    answer->problem = text_problem(reader, &answer->item, &answer->blockable);
    answer->conjunction = answer->blockable.joined;
    return OK;
}

enum err answer_read(struct answer_reader *reader, struct bytes body) {
    struct answer *answer = &reader->answer;
    struct pack_reader fields = pack_reader_of(body);
    struct told_object told;
    answer->counted = !told_object_read(&told, body);
    if (answer->counted && !told_counted_read(&told, body)) return ERR_FORMAT;
    answer->cursor = told.cursor, answer->arrived_ms = told.arrived_ms, answer->tlp = told.tlp;
    answer->author = told.author, answer->agency_id = told.agency_id, answer->via = told.via;
    const size_t prefix = strlen(ANSWER_LINK_PREFIX);
    const bool carried = told.via.size > prefix && memcmp(told.via.data, ANSWER_LINK_PREFIX, prefix) == 0;
    answer->link = carried ? bytes_of(told.via.data + prefix, told.via.size - prefix) : bytes_of(NULL, 0);
    if (carried) answer->via = bytes_of(NULL, 0);
    answer->sightings = told.sightings, answer->voice = told.voice;
    answer->verdict = told.verdict;
    answer->trust = answer->counted && pack_read_array(&fields) > told_counted_schema()->least ? told.trust : 100;
    answer->evidence = told.evidence;
    answer->status = told.status;
    answer->standing = told.standing;
    return item_judge(reader, told.encoded);
}

enum err answer_of_item(struct answer_reader *reader, uint64_t cursor, struct bytes author, enum tlp tlp, uint64_t arrived_ms,
                        struct bytes encoded) {
    struct answer *answer = &reader->answer;
    answer->cursor = cursor;
    answer->author = author;
    answer->agency_id = answer->via = answer->link = answer->standing = bytes_of(NULL, 0);
    answer->arrived_ms = arrived_ms;
    answer->tlp = tlp;
    answer->counted = false;
    answer->verdict = (struct object_verdict){0};
    answer->sightings = (struct sightings_told){0};
    answer->trust = 100, answer->voice = 0;
    answer->evidence = (struct evidence_told){0};
    answer->status = (struct schema_list){0};
    return item_judge(reader, encoded);
}

/* --- printing --- */

bool answer_text_is_json(const struct answer *answer) { return !answer->problem || strcmp(answer->problem, TEXT_NOT_JSON) != 0; }

void answer_object(struct buf *out, const struct answer *answer) { answer_object_seen(out, answer, NULL); }

void answer_object_seen(struct buf *out, const struct answer *answer, struct markrefs_seen *seen) {
    if (!answer_text_is_json(answer)) {
        struct json_out json = json_out_of(out);
        json_out_string(&json, answer->item.text);
        return;
    }
    size_t start = out->size;
    markrefs_put_at(out, answer->item.text, markrefs_label_of(&answer->item, answer->tlp), &answer->places, seen);
    oneline(out, start);
}

void answer_line(struct buf *out, const struct answer *answer) {
    buf_put_format(out, "%" PRIu64 "\t", answer->cursor);
    buf_put(out, answer->author);
    buf_put_format(out, "\t%s\t", tlp_name(answer->tlp));
    answer_object(out, answer);
    buf_put_u8(out, '\n');
}

static void counts_json(struct json_out *json, const uint64_t counts[static SIGHTING_KINDS]) {
    for (int kind = 0; kind < SIGHTING_KINDS; kind++) {
        json_out_keys(json, KEY(sighting_kind_name((enum sighting_kind)kind), counts[kind]));
    }
}

static void sightings_json(struct json_out *json, const struct answer *answer) {
    struct pack_reader rows = pack_reader_of(answer->sightings.by.values);
    struct sighter_told told;
    json_out_key(json, "sightings");
    json_out_object(json);
    counts_json(json, answer->sightings.counts);
    json_out_keys(json, KEY("agencies", answer->sightings.agencies), KEY("to", sightings_to_name(answer->sightings_to)));
    json_out_key(json, "by");
    json_out_array(json);
    while (schema_next(&told, sighter_told_schema(), &rows)) {
        json_out_object(json);
        json_out_keys(json, KEY("agency", told.name));
        counts_json(json, told.counts);
        json_out_keys(json, opinion_name(told.opinion) ? KEY("opinion", opinion_name(told.opinion)) : KEY_NIL("opinion"));
        json_out_object_end(json);
    }
    json_out_array_end(json);
    json_out_object_end(json);
}

/* Readers see the conditions before the content. */
static void put_conditions_json(struct json_out *json, const struct answer *answer) {
    struct marks marks;
    if (answer->item.marks.size == 0 || marks_decode(&marks, answer->item.marks) != OK) return;
    json_out_key(json, "conditions");
    json_out_object(json);
    conditions_json(json, &marks);
    json_out_object_end(json);
}

void answer_json(struct buf *out, const struct answer *answer) {
    struct title title;
    struct json_out json = json_out_of(out);
    json_out_object(&json);
    json_out_keys(&json, KEY("author", answer->author));
    json_out_key(&json, "agency");
    json_out_hex(&json, answer->agency_id);
    json_out_keys(&json, KEY("tlp", tlp_name(answer->tlp)));
    put_conditions_json(&json, answer);
    json_out_keys(&json, KEY("cursor", answer->cursor), KEY_MOMENT("arrived", answer->arrived_ms));
    if (answer->via.size > 0) {
        json_out_keys(&json, KEY("via", answer->via));
    }
    if (answer->standing.size > 0) json_out_keys(&json, KEY("standing", answer->standing));
    if (answer->link.size > 0) json_out_keys(&json, KEY("link", answer->link));
    if (answer->counted) sightings_json(&json, answer);
    verdict_json(&json, answer->verdict.value);
    status_json(&json, answer->status);
    if (answer->problem) {
        json_out_keys(&json, KEY("problem", answer->problem));
    }
    json_out_keys(&json, KEY("title", (answer->named ? title_of : title_of_unnamed)(&title, &answer->item)));
    const char *value_kind = value_kind_of_item(&answer->item);
    json_out_keys(&json, VALUE_KIND_KEY(value_kind));
    json_out_key(&json, "object");
    answer_object(out, answer);
    buf_put_text(out, "}\n");
}

static void put_safe(struct buf *out, const char *label, struct bytes text) {
    char safe[SHOWN_BYTES * 4 + 16];
    bool cut = text.size > SHOWN_BYTES;
    if (cut) text.size = SHOWN_BYTES;
    log_escape(safe, sizeof safe, text);
    buf_put_format(out, "%-9s %s%s\n", label, safe, cut ? "..." : "");
}

static void put_counts(struct buf *out, const uint64_t counts[static SIGHTING_KINDS]) {
    for (int kind = 0; kind < SIGHTING_KINDS; kind++)
        buf_put_format(out, "%s%s %" PRIu64, kind > 0 ? ", " : "", sighting_kind_name((enum sighting_kind)kind), counts[kind]);
}

static void put_all(struct buf *out, const struct answer *answer) {
    put_counts(out, answer->sightings.counts);
    buf_put_format(out, " (by %" PRIu64 " agenc%s)\n", answer->sightings.agencies, answer->sightings.agencies == 1 ? "y" : "ies");
}

void answer_conditions(struct buf *out, const struct answer *answer) {
    struct marks marks;
    char safe[4 * CONDITIONS_BYTES + 16];
    struct buf line = {0};
    if (answer->item.marks.size == 0 || marks_decode(&marks, answer->item.marks) != OK) return;
    conditions_line(&line, &marks);
    log_escape(safe, sizeof safe, bytes_of(line.data, line.size < CONDITIONS_BYTES ? line.size : CONDITIONS_BYTES));
    buf_put_text(out, safe);
    buf_free(&line);
}

void answer_line_marked(struct buf *out, const struct answer *answer) {
    struct buf conditions = {0};
    answer_line(out, answer);
    answer_conditions(&conditions, answer);
    if (conditions.size > 0 && !out->failed) {
        out->data[out->size - 1] = '\t'; /* instead of the line's end */
        buf_put(out, bytes_of_buf(&conditions));
        buf_put_u8(out, '\n');
    }
    buf_free(&conditions);
}

void answer_line_sighted(struct buf *out, const struct answer *answer) {
    answer_line(out, answer);
    if (answer->sightings.agencies == 0 || out->failed) return;
    out->data[out->size - 1] = '\t'; /* instead of the line's end */
    put_all(out, answer);
}

static void put_sightings(struct buf *out, const struct answer *answer) {
    struct pack_reader rows = pack_reader_of(answer->sightings.by.values);
    struct sighter_told told;
    buf_put_format(out, "%-10s", "sightings");
    put_all(out, answer);
    while (schema_next(&told, sighter_told_schema(), &rows)) {
        char safe[SHOWN_BYTES * 4 + 16];
        if (told.name.size > SHOWN_BYTES) told.name.size = SHOWN_BYTES;
        log_escape(safe, sizeof safe, told.name);
        buf_put_format(out, "%-10s%s: ", "", safe);
        put_counts(out, told.counts);
        if (opinion_name(told.opinion)) buf_put_format(out, ", opinion %s", opinion_name(told.opinion));
        buf_put_u8(out, '\n');
    }
}

static void put_condition(void *context, const char *name, struct bytes text) { put_safe(context, name, text); }

struct particulars_shown {
    struct buf *out;
    size_t persons;
    struct bytes value;
    const char *kind;
};

static void person_show(void *context, const struct particular *particular) {
    struct particulars_shown *shown = context;
    struct buf text = {0};
    if (particular->kind != PARTICULAR_PERSON || shown->persons++ >= 8) return;
    particular_text(&text, particular);
    put_safe(shown->out, "person", bytes_of_buf(&text));
    buf_free(&text);
}

static void kind_find(void *context, const struct particular *particular) {
    struct particulars_shown *shown = context;
    if (particular->kind == PARTICULAR_IDENTIFIER && bytes_equal_text(shown->value, particular->identifier.value))
        shown->kind = identifier_kind_name(particular->identifier.kind);
}

/* "phone" says more than "text". */
static const char *kind_shown(const struct item *item, struct observable value) {
    struct particulars_shown shown = {.value = value.value, .kind = observable_kind_name(value.kind)};
    if (value.kind == OBSERVABLE_TEXT) (void)!particulars_of_item(item, kind_find, &shown);
    return shown.kind;
}

static void roles_show(struct buf *out, const struct item *item) {
    struct buf text = {0};
    if (item->marks.size > 0) roles_text(&text, roles_of(item->text));
    if (text.size > 0) put_safe(out, "ROLE", bytes_of_buf(&text));
    buf_free(&text);
}

void answer_facts(struct buf *out, const struct answer *answer) {
    struct marks marks;
    const struct item *item = &answer->item;
    char moment[MOMENT_TEXT_BYTES];
    put_safe(out, "author", answer->author);
    if (answer->standing.size > 0) put_safe(out, "WHO IS", answer->standing);
    if (answer->via.size > 0) put_safe(out, "via", answer->via);
    if (answer->link.size > 0)
        buf_put_format(out, "%-9s the one-way link %.*s; the author is the outer node's word\n", "came by", (int)answer->link.size,
                       (const char *)answer->link.data);
    put_safe(out, "label", bytes_of_text(tlp_name(answer->tlp)));
    if (item->marks.size > 0 && marks_decode(&marks, item->marks) == OK) conditions_each(&marks, put_condition, out);
    put_safe(out, "title", bytes_of_text(TITLE_OF(item)));
    put_safe(out, "type", item->type);
    put_safe(out, "id", item->id);
    if (bytes_equal_text(item->type, "identity"))
        out->failed |= !particulars_of_item(item, person_show, &(struct particulars_shown){.out = out});
    roles_show(out, item);
    status_lines(out, answer->status);
    for (size_t i = 0; i < item->observable_count; i++) {
        struct buf text = {0};
        const char *kind = kind_shown(item, item->observables[i]);
        if (observable_doubles(item, i)) continue;
        if (i == 8) {
            buf_put_format(out, "%-10s... and %zu more\n", "", item->observable_count - i);
            break;
        }
        observable_text(&text, item->observables[i]);
        put_safe(out, kind ? kind : "value", bytes_of_buf(&text));
        buf_free(&text);
    }
    if (item->modified_ms) {
        moment_text(moment, item->modified_ms);
        put_safe(out, "modified", bytes_of_text(moment));
    }
    if (item->valid_until_ms) {
        moment_text(moment, item->valid_until_ms);
        put_safe(out, "until", bytes_of_text(moment));
    }
    moment_text(moment, answer->arrived_ms);
    put_safe(out, "arrived", bytes_of_text(moment));
    if (item->revoked) put_safe(out, "revoked", bytes_of_text("yes: its author withdrew it"));
    if (answer->counted && answer->sightings_to == SIGHTINGS_TO_AUDIENCE)
        put_safe(out, "told to", bytes_of_text("its audience: sightings and opinions, with the agency's name"));
    if (answer->sightings.agencies > 0) put_sightings(out, answer);
    if (answer->problem) put_safe(out, "BEWARE", bytes_of_text(answer->problem));
}

void answer_block(struct buf *out, const struct answer *answer) {
    answer_facts(out, answer);
    buf_put_format(out, "%-10s%" PRIu64 "\n\n", "cursor", answer->cursor);
}
