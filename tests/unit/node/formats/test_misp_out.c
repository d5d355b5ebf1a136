/* What leaves of a kept MISP event: the same as of its file, by role, on request, and under the label of its tags. */
#include "node/formats/misp/misp_out.h"
#include "node/formats/values/own_list.h"
#include "node/formats/values/stixid.h"
#include "tests/unit/support/fixture_intake.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdint.h>
#include <string.h>
#include <cmocka.h>

#define UUID(number) "0c7a1d52-6b3e-4f09-8a44-0000000000" number
#define EVENT(more, attributes, objects)                                                                                           \
    "{\"Event\":{\"uuid\":\"" UUID("00") "\",\"info\":\"Wave\",\"timestamp\":\"1780000000\"," more "\"Attribute\":[" attributes    \
                                         "],\"Object\":[" objects "]}}"
#define ATTRIBUTE(number, type, value, more)                                                                                       \
    "{\"uuid\":\"" UUID(number) "\",\"type\":\"" type "\",\"value\":\"" value "\",\"to_ids\":true" more "}"
#define OBJECT(number, name, attributes, more)                                                                                     \
    "{\"uuid\":\"" UUID(number) "\",\"name\":\"" name "\",\"Attribute\":[" attributes "]" more "}"
#define REFERENCE(number) "{\"referenced_uuid\":\"" UUID(number) "\",\"relationship_type\":\"uses\"}"
#define GREEN             "\"Tag\":[{\"name\":\"tlp:green\"}],"

static const struct misp_wanted ALL = {.context = true, .texts = true, .files = true};

struct lab {
    struct taking kept, sent;
    struct misp_out *out;
    struct misp_outgoing result;
    struct item item;
};

static void item_set(struct item *out, const struct taken *taken) {
    *out =
        (struct item){.id = bytes_of_text(taken->id), .tlp = taken->tlp, .text = bytes_of_text(taken->text), .marks = taken->marks};
    out->type = stixid_type(out->id);
}

static bool find(void *context, struct bytes id, struct item *out) {
    const struct taking *kept = context;
    for (size_t i = 0; i < kept->item_count; i++) {
        if (!bytes_equal_text(id, kept->items[i].id)) continue;
        item_set(out, &kept->items[i]);
        return true;
    }
    return false;
}

static void ask(struct lab *lab, struct misp_wanted wanted) {
    misp_out_free(lab->out);
    lab->out = misp_out_new(&(struct misp_out_ask){wanted, lab->kept.options.now_ms, &lab->kept, .find = find});
    assert_non_null(lab->out);
}

static void load(struct lab *lab, struct bytes text, struct misp_wanted wanted) {
    taking_run(&lab->kept, text, text.size);
    taking_run(&lab->sent, text, text.size);
    ask(lab, wanted);
}

static enum misp_stay make(struct lab *lab, const char *id) {
    if (!find(&lab->kept, bytes_of_text(id), &lab->item)) fail_msg("%s is not kept", id);
    assert_int_equal(misp_out_make(lab->out, &lab->item, &lab->result), OK);
    return lab->result.stay;
}

static bool copy_has(const struct lab *lab, const char *word) {
    const struct bytes text = lab->result.item->text;
    for (size_t at = 0; at + strlen(word) <= text.size; at++)
        if (memcmp(text.data + at, word, strlen(word)) == 0) return true;
    return false;
}

static int begin(void **state) {
    static struct lab lab;
    lab.out = NULL;
    taking_init(&lab.kept);
    taking_init(&lab.sent);
    lab.kept.options.list = own_list(lab.kept.options.agency_id);
    *state = &lab;
    return 0;
}

static int end(void **state) {
    struct lab *lab = *state;
    misp_out_free(lab->out);
    taking_free(&lab->kept);
    taking_free(&lab->sent);
    return 0;
}

// clang-format off
static const char ROLES[] = EVENT(GREEN,
    ATTRIBUTE("01", "domain", "lure.example", "") ","
    ATTRIBUTE("02", "ip-dst", "192.0.2.9", ",\"category\":\"Targeting data\"") ","
    ATTRIBUTE("03", "email-dst", "desk@harbour.example", "") ","
    ATTRIBUTE("04", "url", "https://tickets.example/7", ",\"category\":\"Internal reference\"") ","
    ATTRIBUTE("05", "text", "It comes by mail", "") ","
    ATTRIBUTE("06", "attachment", "note.txt", ",\"data\":\"aGVsbG8=\"") ","
    ATTRIBUTE("07", "domain", "cellar.example", ",\"distribution\":\"0\""),
    OBJECT("10", "victim", ATTRIBUTE("11", "domain", "harbour.example", ""), "") ","
    OBJECT("12", "credential", ATTRIBUTE("13", "email", "root@harbour.example", ""), "") ","
    OBJECT("14", "annotation", ATTRIBUTE("15", "text", "A remark", ""), "") ","
    OBJECT("16", "file", ATTRIBUTE("17", "filename", "lure.exe", ""),
           ",\"ObjectReference\":[" REFERENCE("01") "," REFERENCE("07") "," REFERENCE("10") "," REFERENCE("14") "]"));
// clang-format on

static void test_roles(void **state) {
    struct lab *lab = *state;
    load(lab, bytes_of_text(ROLES), ALL);
    assert_int_equal(make(lab, "observed-data--" UUID("02")), MISP_VICTIM);
    assert_int_equal(make(lab, "observed-data--" UUID("11")), MISP_VICTIM);
    assert_int_equal(make(lab, "observed-data--" UUID("03")), MISP_RECIPIENT);
    assert_int_equal(make(lab, "observed-data--" UUID("04")), MISP_INTERNAL_REFERENCE);
    assert_int_equal(make(lab, "observed-data--" UUID("13")), MISP_CREDENTIAL);
    assert_int_equal(make(lab, "indicator--" UUID("07")), MISP_INTERNAL);
    assert_string_equal(lab->result.holder, "indicator--" UUID("07"));
    /* The file itself gives partners two values, and takes back what an earlier release has sent. */
    assert_int_equal(lab->sent.item_count, 2);
    assert_null(strstr(lab->sent.items[1].text, UUID("10")));
    buf_put_u8(&lab->sent.withdrawn, 0);
    assert_non_null(strstr((const char *)lab->sent.withdrawn.data, "indicator--" UUID("11")));
}

static void test_on_request(void **state) {
    struct lab *lab = *state;
    load(lab, bytes_of_text(ROLES), (struct misp_wanted){.context = true});
    assert_int_equal(make(lab, "x-misp-event--" UUID("00")), MISP_GOES);
    assert_int_equal(make(lab, "x-misp-attribute--" UUID("05")), MISP_TEXT);
    assert_int_equal(make(lab, "x-misp-attribute--" UUID("06")), MISP_FILE);
    assert_int_equal(make(lab, "x-misp-object--" UUID("16")), MISP_NO_COPY);
    assert_int_equal(make(lab, "indicator--" UUID("17")), MISP_GOES);
    assert_true(copy_has(lab, UUID("01")) && !copy_has(lab, UUID("14")) && !copy_has(lab, "\"rest\""));
    ask(lab, ALL);
    assert_int_equal(make(lab, "indicator--" UUID("17")), MISP_GOES);
    assert_true(copy_has(lab, UUID("14")) && !copy_has(lab, UUID("07")) && !copy_has(lab, UUID("10")));
    assert_int_equal(make(lab, "x-misp-attribute--" UUID("06")), MISP_GOES);
    assert_true(find(&lab->kept, bytes_of_text(lab->result.file), &lab->item));
    assert_int_equal(misp_out_content(lab->out, &lab->item, &lab->result), OK);
    assert_true(lab->result.item->tlp == TLP_GREEN && copy_has(lab, "note.txt"));
}

static void test_labels(void **state) {
    static const struct {
        const char *event;
        enum tlp given, wanted;
    } rows[] = {
#define VALUE ATTRIBUTE("01", "domain", "lure.example", "")
        {EVENT(GREEN "\"published\":false,", VALUE, ""), TLP_NONE, TLP_GREEN},
        {EVENT(GREEN "\"published\":false,", VALUE, ""), TLP_AMBER, TLP_AMBER},
        {EVENT(GREEN "\"published\":false,", VALUE, ""), TLP_AMBER_STRICT, TLP_AMBER_STRICT},
        {EVENT(GREEN "\"distribution\":\"0\",", VALUE, ""), TLP_NONE, TLP_AMBER},
        {EVENT("\"published\":false,\"Tag\":[{\"name\":\"tlp:amber\",\"local\":true}],", VALUE, ""), TLP_CLEAR, TLP_AMBER},
        {EVENT("\"published\":false,", VALUE, ""), TLP_NONE, TLP_NONE},
    };
    struct lab *lab = *state;
    for (size_t i = 0; i < countof(rows); i++) {
        lab->kept.options.tlp = rows[i].given;
        load(lab, bytes_of_text(rows[i].event), ALL);
        const char *id = lab->kept.items[0].id;
        assert_int_equal(lab->kept.items[0].tlp, TLP_AMBER_STRICT);
        assert_non_null(misp_stay_release(make(lab, id)));
        assert_string_equal(lab->result.holder, "x-misp-event--" UUID("00"));
        ask(lab, (struct misp_wanted){.drafts = true, .internal = true});
        assert_int_equal(make(lab, id), MISP_GOES);
        assert_string_equal(lab->result.id, "indicator--" UUID("01"));
        if (lab->result.tlp != rows[i].wanted) fail_msg("row %zu: %s", i, tlp_name(lab->result.tlp));
        assert_int_equal(lab->result.item->tlp, rows[i].wanted == TLP_NONE ? TLP_AMBER_STRICT : rows[i].wanted);
    }
    /* A label that the node has raised stays. */
    lab->kept.options.tlp = TLP_NONE;
    load(lab, bytes_of_text(EVENT(GREEN, VALUE, "")), ALL);
    lab->kept.items[0].tlp = TLP_AMBER_STRICT;
    assert_int_equal(make(lab, "indicator--" UUID("01")), MISP_GOES);
    assert_int_equal(lab->result.item->tlp, TLP_AMBER_STRICT);
}

/* Each copy has the bytes that the file gives partners, and there are no others. */
static void test_same_as_published(void **state) {
    static const char *const paths[] = {"misp/eset-events/xdspy/misp-xdspy-event.json", "misp/eset-events/windigo/ebury.misp.json",
                                        "misp/pymisp-tests/reportlab_testfiles/mainly_objects_1.json"};
    struct lab *lab = *state;
    struct buf text = {0};
    lab->kept.options.tlp = lab->sent.options.tlp = TLP_GREEN;
    for (size_t i = 0; i < countof(paths) && shared_file(&text, paths[i]); i++) {
        size_t next = 0;
        load(lab, bytes_of_buf(&text), (struct misp_wanted){.drafts = true});
        for (size_t k = 0; k < lab->kept.item_count; k++) {
            if (make(lab, lab->kept.items[k].id) != MISP_GOES) continue;
            assert_true(next < lab->sent.item_count);
            const struct bytes copy = lab->result.item->text;
            if (!bytes_equal_text(copy, lab->sent.items[next++].text))
                fail_msg("%s:\n%.*s\n%s", paths[i], (int)copy.size, (const char *)copy.data, lab->sent.items[next - 1].text);
        }
        assert_true(next > 0 && next == lab->sent.item_count);
    }
    buf_free(&text);
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test_setup_teardown(test_roles, begin, end),
                                       cmocka_unit_test_setup_teardown(test_on_request, begin, end),
                                       cmocka_unit_test_setup_teardown(test_labels, begin, end),
                                       cmocka_unit_test_setup_teardown(test_same_as_published, begin, end)};
    return cmocka_run_group_tests_name("misp_out", tests, NULL, NULL);
}
