/* A member is found by its place in the object, however the text spells it, and nowhere else. */
#include "node/formats/json/jsonpick.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>

#include <cmocka.h>

static void finds_the_member_at_a_path(void **state) {
    static const struct {
        const char *text, *string;
        bool exists, has_v, is_true;
    } rows[] = {
        {"{\"a\":{\"b\":\"v\"}}", "v", true, true, false},
        {"{ \"x\":{\"b\":1}, \"\\u0061\" : {\"c\":{\"b\":2}, \"\\u0062\":\"\\u0076\"}, \"b\":\"w\" }", "v", true, true, false},
        {"{\"a\":{\"b\":\"w\\\"\\/\",\"c\":\"v\"}}", "w\"/", true, false, false},
        {"{\"a\":{\"b\":\"longer than v\"}}", "", true, false, false},
        {"{\"a\":{\"b\":true}}", "", true, false, true},
        {"{\"a\":{\"b\":false,\"c\":true}}", "", true, false, false},
        {"{\"a\":{\"b\":[[1],{\"b\":true},\"v\"]}}", "", true, true, false},
        {"{\"a\":{\"b\":[[\"v\"],true],\"c\":[\"v\"]},\"d\":{\"b\":[\"v\"]}}", "", true, false, false},
        {"{\"a\":{\"b\":{\"b\":\"v\"}}}", "", true, false, false},
        {"{\"a\":{},\"c\":{\"b\":\"v\"}}", "", false, false, false},
        {"{\"a\":1,\"b\":\"v\"}", "", false, false, false},
        {"{\"a\":[{\"b\":\"v\"}]}", "", false, false, false},
        {"{\"x\":{\"a\":{\"b\":\"v\"}}}", "", false, false, false},
        {"{\"a.b\":\"v\"}", "", false, false, false},
        {"[{\"a\":{\"b\":\"v\"}}]", "", false, false, false},
        {"{\"a\":{\"b\":\"v\",\"b\":\"w\"}}", "", false, false, false},
        {"{\"a\":{\"b\":\"v\"}", "", false, false, false},
        {"", "", false, false, false},
    };
    uint8_t room[8];
    (void)state;
    for (size_t i = 0; i < countof(rows); i++) {
        const struct bytes text = bytes_of_text(rows[i].text);
        struct jsonpick_member member = {.key = "b", .room = room, .room_bytes = sizeof room};
        jsonpick_strings(text, "a", &member, 1);
        if (!bytes_equal_text(member.string, rows[i].string) ||
            !bytes_equal_text(jsonpick_string(text, "a.b", room, sizeof room), rows[i].string) ||
            jsonpick_exists(text, "a.b") != rows[i].exists || jsonpick_has(text, "a.b", "v") != rows[i].has_v ||
            jsonpick_true(text, "a.b") != rows[i].is_true)
            fail_msg("row %zu: %s", i, rows[i].text);
    }
    assert_true(jsonpick_has(bytes_of_text("{\"a\":\"x\\/y\"}"), "a", "x/y"));
}

static void finds_several_members_at_once(void **state) {
    uint8_t rooms[3][8];
    struct jsonpick_member members[] = {{.key = "c", .room = rooms[0], .room_bytes = 8},
                                        {.key = "d", .room = rooms[1], .room_bytes = 8},
                                        {.key = "e", .room = rooms[2], .room_bytes = 8}};
    (void)state;
    jsonpick_strings(bytes_of_text("{\"a\":{\"b\":{\"e\":\"one\",\"d\":[\"list\"],\"c\":\"two\"},\"d\":\"above\"}}"), "a.b",
                     members, 3);
    assert_true(bytes_equal_text(members[0].string, "two"));
    assert_int_equal(members[1].string.size, 0);
    assert_true(bytes_equal_text(members[2].string, "one"));
}

/* The quick check reads sixteen bytes at a time. */
static void finds_a_member_at_any_offset(void **state) {
    (void)state;
    for (int before = 0; before < 40; before++)
        for (int after = 0; after < 40; after++) {
            char text[128];
            snprintf(text, sizeof text, "{%*s\"kxy\":1,\"key\":1%*s}", before, "", after, "");
            assert_true(jsonpick_exists(bytes_of_text(text), "key"));
        }
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(finds_the_member_at_a_path),
                                       cmocka_unit_test(finds_several_members_at_once),
                                       cmocka_unit_test(finds_a_member_at_any_offset)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
