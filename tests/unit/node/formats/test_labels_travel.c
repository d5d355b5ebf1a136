#define _GNU_SOURCE /* memmem */
/* An object that is exported in any way and is published again never gets a weaker TLP or PAP label. Random objects, stored by this
   version or by one that wrote no labels into texts, go through every export and back through the intake. */
#include "node/export/export.h"
#include "node/formats/json/json_out.h"
#include "node/formats/markings/markrefs.h"
#include "tests/unit/support/fixture_intake.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>

#include <cmocka.h>

#define OBJECTS  400
#define DEFINED  "marking-definition--21111111-2222-4333-8444-555555555555"
#define UUID_END "-2222-4333-8444-555555555555"

/* A stored object, as the engine has it. */
struct held {
    struct buf encoded;
    struct markrefs_label label;
    unsigned number;
};

struct holding {
    struct held held[OBJECTS];
    size_t count;
    bool old; /* stored by the older version, with the authors' texts unchanged */
    struct bytes text;
};

static unsigned dice_state = 20260131;

static unsigned dice(unsigned sides) { /* deterministic on every platform */
    dice_state = dice_state * 1103515245u + 12345u;
    return (dice_state >> 16) % sides;
}

/* The number in an object's value: "n123.example". */
static unsigned number_of(struct bytes text) {
    const uint8_t *dot = memmem(text.data, text.size, ".example", 8);
    assert_non_null(dot);
    while (dot > text.data && dot[-1] != 'n') dot--;
    return (unsigned)strtoul((const char *)dot, NULL, 10);
}

static enum err hold(void *context, const struct item *item, const struct intake_place *place) {
    struct holding *holding = context;
    static struct item copy;
    (void)place;
    if (bytes_equal_text(item->type, "marking-definition")) return OK;
    struct held *held = &holding->held[holding->count++];
    copy = *item;
    if (holding->old) copy.text = holding->text;
    held->label = markrefs_label_of(item, TLP_NONE);
    held->number = number_of(item->text);
    assert_int_equal(item_encode(&held->encoded, &copy), OK);
    return OK;
}

static void refused(void *context, const struct intake_place *place, const char *id, const char *reason) {
    (void)context;
    (void)place;
    fail_msg("%s: %s", id ? id : "an object", reason);
}

/* An object of any of the types that carry values, marked in any of the ways that authors have. */
static void object_make(struct buf *out, unsigned number) {
    static const char *const refs[] = {
        "marking-definition--bab4a63c-aed9-4cf5-a766-dfca5abac2bb", "marking-definition--55d920b0-5e8b-4f79-9ee9-91f868d9b421",
        "marking-definition--34098fce-860f-48ae-8e50-ebd3cc5e41da", "marking-definition--613f2e26-407d-48c7-9eca-b8e91df99dc9",
        "marking-definition--939a9414-2ddd-4d32-a0cd-375ea402b003", DEFINED};
    static const char *const labels[] = {"phishing", "tlp:amber", "PAP:GREEN", "PAP:AMBER", "tlp:clear"};
    bool observable = dice(4) == 0;
    buf_clear(out);
    buf_put_text(out, "{");
    if (dice(2)) buf_put_format(out, "\"object_marking_refs\":[\"%s\",\"%s\"],", refs[dice(6)], refs[dice(6)]);
    buf_put_format(out, "\"type\":\"%s\",\"id\":\"%s--%08x" UUID_END "\"", observable ? "domain-name" : "indicator",
                   observable ? "domain-name" : "indicator", number);
    if (observable || dice(3)) buf_put_text(out, ",\"spec_version\":\"2.1\"");
    if (observable)
        buf_put_format(out, ",\"value\":\"n%u.example\"", number);
    else
        buf_put_format(
            out,
            ",\"created\":\"2026-01-01T00:00:00.000Z\",\"modified\":\"2026-01-01T00:00:00.000Z\",\"pattern_type\":\"stix\","
            "\"pattern\":\"[domain-name:value = 'n%u.example']\",\"valid_from\":\"2026-01-01T00:00:00Z\"",
            number);
    if (!observable && dice(2)) buf_put_format(out, ",\"labels\":[\"%s\",\"%s\"]", labels[dice(5)], labels[dice(5)]);
    if (dice(4) == 0)
        buf_put_format(out, ",\"granular_markings\":[{\"selectors\":[\"id\"],\"marking_ref\":\"%s\"}]", refs[dice(5)]);
    buf_put_text(out, "}");
}

static void hold_all(struct holding *holding) {
    struct buf text = {0}, stream = {0};
    for (unsigned i = 0; i < OBJECTS; i++) {
        struct marks marks = {.pap = (enum pap)dice(5)};
        struct intake_options options = {.format = INTAKE_STIX,
                                         .now_ms = 1790000000000,
                                         .tlp = (enum tlp)(1 + dice(4)),
                                         .marks = marks.pap == PAP_NONE ? NULL : &marks,
                                         .context = holding,
                                         .accept = hold,
                                         .refuse = refused};
        object_make(&text, i);
        holding->text = bytes_of_buf(&text);
        buf_clear(&stream);
        buf_put_text(&stream, "{\"type\":\"marking-definition\",\"id\":\"" DEFINED "\",\"created\":\"2026-01-01T00:00:00.000Z\","
                              "\"definition_type\":\"pap\",\"definition\":{\"pap\":\"red\"}}");
        buf_put(&stream, bytes_of_buf(&text));
        struct intake *intake = intake_new(&options);
        assert_int_equal(intake_feed(intake, bytes_of_buf(&stream)), OK);
        assert_int_equal(intake_finish(intake), OK);
        intake_free(intake);
    }
    assert_int_equal(holding->count, OBJECTS);
    buf_free(&text);
    buf_free(&stream);
}

/* --- every way in which an object leaves the node --- */

static enum err sink_open(void *context, const char *name) {
    (void)context;
    (void)name;
    return OK;
}

static enum err sink_write(void *context, struct bytes text) {
    struct buf *out = context;
    buf_put(out, text);
    return buf_result(out);
}

typedef void visitor(void *context, const struct answer *answer);

static void each(struct holding *holding, visitor *visit, void *context) {
    struct answer_reader *reader = calloc(1, sizeof *reader);
    assert_int_equal(answer_reader_init(reader), OK);
    for (size_t i = 0; i < holding->count; i++) {
        const struct held *held = &holding->held[i];
        assert_int_equal(
            answer_of_item(reader, i + 1, bytes_of_text("a.example"), held->label.tlp, 1790000000000, bytes_of_buf(&held->encoded)),
            OK);
        assert_null(reader->answer.problem);
        visit(context, &reader->answer);
    }
    answer_reader_free(reader);
    free(reader);
}

static void on_export(void *context, const struct answer *answer) { assert_int_equal(export_add(context, answer), OK); }

static void exported(struct holding *holding, const char *format, struct buf *out) {
    const struct export_options options = {
        .format = export_format_find(format), .sink = {out, sink_open, sink_write}, .now_ms = 1790000000000, .distribution = 3};
    struct export *work = export_new(&options);
    each(holding, on_export, work);
    assert_int_equal(export_finish(work), OK);
    export_free(work);
}

/* Posts the object back, as a TAXII client would. */
static void on_envelope(void *context, const struct answer *answer) {
    struct buf *out = context;
    if (out->data[out->size - 1] == '}') buf_put_u8(out, ',');
    markrefs_put(out, answer->item.text, markrefs_label_of(&answer->item, answer->tlp), NULL);
}

/* Publishes the object of each feed line again. */
static void on_feed(void *context, const struct answer *answer) {
    struct buf line = {0};
    answer_json(&line, answer);
    const uint8_t *at = memmem(line.data, line.size, "\"object\":", 9);
    assert_non_null(at);
    buf_put(context, bytes_of(at + 9, line.size - (size_t)(at + 9 - line.data) - 2));
    buf_put_u8(context, '\n');
    buf_free(&line);
}

/* --- publishing the exported objects again --- */

struct back {
    const struct holding *holding;
    bool came[OBJECTS];
    size_t count;
    bool kept; /* the intake refused some of the exported objects */
    const char *exit;
};

static enum err compare(void *context, const struct item *item, const struct intake_place *place) {
    struct back *back = context;
    (void)place;
    if (bytes_equal_text(item->type, "marking-definition")) return OK;
    unsigned number = number_of(item->text);
    struct markrefs_label now = markrefs_label_of(item, TLP_NONE), before = back->holding->held[number].label;
    assert_int_equal(back->holding->held[number].number, number);
    if (now.tlp < before.tlp || now.pap < before.pap)
        fail_msg("%s: %.*s\n was %s %s and came back as %s %s", back->exit, (int)item->text.size, item->text.data,
                 tlp_name(before.tlp), pap_name(before.pap), tlp_name(now.tlp), pap_name(now.pap));
    back->count += !back->came[number];
    back->came[number] = true;
    return OK;
}

/* A TLP:AMBER+STRICT event is exported with distribution 0, so it cannot be published again. */
static void not_back(void *context, const struct intake_place *place, const char *id, const char *reason) {
    struct back *back = context;
    if (strcmp(back->exit, "misp") != 0 || !strstr(reason, "distribution 0")) refused(context, place, id, reason);
    back->kept = true;
}

static void back_in(const struct holding *holding, const char *exit, struct buf *file) {
    struct back back = {.holding = holding, .exit = exit};
    const struct intake_options options = {
        .now_ms = 1790000000000, .tlp = TLP_CLEAR, .context = &back, .accept = compare, .refuse = not_back};
    struct intake *intake = intake_new(&options);
    assert_int_equal(intake_feed(intake, bytes_of_buf(file)), OK);
    assert_int_equal(intake_finish(intake), OK);
    intake_free(intake);
    if (back.count != OBJECTS && !(back.kept && back.count > OBJECTS / 2))
        fail_msg("%s: %zu of %d objects came back", exit, back.count, OBJECTS);
    buf_free(file);
}

static void travel(bool old) {
    static const char *const formats[] = {"stix", "jsonl", "misp", "csv"};
    struct holding *holding = calloc(1, sizeof *holding);
    struct buf file = {0};
    holding->old = old;
    hold_all(holding);
    for (size_t i = 0; i < countof(formats); i++) {
        exported(holding, formats[i], &file);
        back_in(holding, formats[i], &file);
    }
    buf_put_text(&file, "{\"objects\":[");
    each(holding, on_envelope, &file);
    buf_put_text(&file, "]}");
    back_in(holding, "TAXII", &file);
    each(holding, on_feed, &file);
    back_in(holding, "feed", &file);
    for (size_t i = 0; i < holding->count; i++) buf_free(&holding->held[i].encoded);
    free(holding);
}

static void new_texts(void **state) {
    (void)state;
    travel(false);
}

static void old_texts(void **state) {
    (void)state;
    travel(true);
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(new_texts), cmocka_unit_test(old_texts)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
