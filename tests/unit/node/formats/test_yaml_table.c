/* A table reads every kind of field, reports each mistake with its position and remedy, and writes back what it reads. */
#include "node/formats/yaml/yaml_table.h"

#include "crypto/units.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdint.h>
#include <string.h>
#include <cmocka.h>

struct room {
    char name[9];
    enum tlp label;
};

struct house {
    struct bytes street;
    unsigned floors;
    bool garden;
    enum { WOOD, STONE, BRICK } walls;
    uint64_t lease_ms;
    unsigned notice_days;
    struct room rooms[2];
    size_t room_count;
    char guests[3][9];
    size_t guest_count;
    unsigned windows;
};

static const char *street_problem(const char *text) { return text[0] == '5' ? "it begins with its number" : NULL; }

/* A custom field reader that stores the sum of the node's children. */
static bool windows_add(struct yaml_tree *tree, const struct yaml_node *node, void *member) {
    unsigned *sum = member;
    *sum += (unsigned)(node->text[0] - '0');
    return node->text[0] < '6' || yaml_tree_refuse(tree, node, "too many");
}

static bool whole(struct yaml_tree *tree, const struct yaml_node *map, void *record) {
    const struct house *house = record;
    return house->walls != WOOD || house->floors < 3 || yaml_tree_refuse(tree, yaml_tree_find(map, "floors"), "too high for wood");
}

static YAML_TABLE(room_table, room, "line of a room", NULL,
                  {
                      TEXT("name", name, .needed = "hall"),
                      LABEL("label", label, .most = TLP_GREEN),
                  });

static YAML_TABLE(house_table, house, "line of a house", whole,
                  {
                      TEXT("street", street, .needed = "High Street", .most = 20, .problem = street_problem, .such = "Ash Lane 5"),
                      NUMBER("floors", floors, 1, 9),
                      FLAG("garden", garden, "no", "yes"),
                      WORDS("walls", walls, "wood", "stone", "brick"),
                      DURATION("lease", lease_ms, DAY_MS / 24, 30 * DAY_MS),
                      DURATION("notice", notice_days, 1000, 30 * DAY_MS, .unit = DAY_MS, .json = "notice_days"),
                      TABLES("rooms", rooms, room_count, room_table),
                      TEXTS("guests", guests, guest_count, .unique = true, .least_rows = 1),
                      OWN("windows", windows, .read = windows_add, .each = YAML_MAP),
                  });

static bool read_text(struct house *house, const char *yaml, char message[static YAML_TREE_ERROR_MAX]) {
    struct yaml_tree tree;
    *house = (struct house){.walls = STONE, .floors = 2, .guest_count = 3};
    assert_int_equal(yaml_tree_parse(&tree, bytes_of_text(yaml), "F"), OK);
    bool good = yaml_table_read(&tree, tree.root, house_table(), house);
    memcpy(message, tree.message, YAML_TREE_ERROR_MAX);
    yaml_tree_free(&tree);
    return good;
}

static void test_values(void **state) {
    char message[YAML_TREE_ERROR_MAX];
    struct house house;
    (void)state;
    assert_true(read_text(&house, "street: Ünit 5\n", message));
    assert_true(house.walls == STONE && house.floors == 2 && house.guest_count == 3);
    assert_true(read_text(&house,
                          "guests: [Eve]\nstreet: A\nfloors: 3\ngarden: yes\nwalls: brick\nlease: 36 hours\nnotice: 48 hours\n"
                          "rooms:\n- name: hall\n  label: green\n- {name: attic678}\nwindows: {north: 2, south: 5}\n",
                          message));
    assert_true(house.floors == 3 && house.garden && house.walls == BRICK && house.windows == 7);
    assert_true(house.lease_ms == DAY_MS * 3 / 2 && house.notice_days == 2);
    assert_true(house.room_count == 2 && house.rooms[0].label == TLP_GREEN && house.rooms[1].label == TLP_NONE);
    assert_string_equal(house.rooms[1].name, "attic678");
    assert_int_equal(house.guest_count, 1);
    assert_string_equal(house.guests[0], "Eve");
}

static void test_mistakes(void **state) {
    static const struct {
        const char *yaml, *message;
    } rows[] = {
        {"", "F:1:1: the file is empty; begin with \"street: High Street\""},
        {"[a]", "F:1:1: a section is expected here: indented lines of \"name: value\""},
        {"floors: 2", "F:1:1: street is missing; for example \"street: High Street\""},
        {"street: A\nfloor: 2", "F:2:1: floor: there is no such line of a house; valid values: street, floors, garden, walls, "
                                "lease, notice, rooms, guests, "
                                "windows"},
        {"street: 5 Ash Lane", "F:1:9: street: it begins with its number; for example Ash Lane 5"},
        {"street: {a: b}", "F:1:9: street: one value is expected here"},
        {"street: ''", "F:1:9: street: 1 to 20 bytes without control characters are expected here"},
        {"street: \"a\\tb\"", "F:1:9: street: 1 to 20 bytes without control characters are expected here"},
        {"street: a23456789012345678901", "F:1:9: street: 1 to 20 bytes without control characters are expected here"},
        {"street: A\nfloors: 0", "F:2:9: floors: a number from 1 to 9 is expected here"},
        {"street: A\nfloors: 10", "F:2:9: floors: a number from 1 to 9 is expected here"},
        {"street: A\nfloors: 2x", "F:2:9: floors: a number from 1 to 9 is expected here"},
        {"street: A\nfloors: -1", "F:2:9: floors: a number from 1 to 9 is expected here"},
        {"street: A\nfloors: 99999999999999999999", "F:2:9: floors: a number from 1 to 9 is expected here"},
        {"street: A\ngarden: true", "F:2:9: garden: \"true\" is neither yes nor no; write one of them"},
        {"street: A\nwalls: ''", "F:2:8: walls: \"\" is neither brick nor stone nor wood; write one of them"},
        {"street: A\nlease: 31 days",
         "F:2:8: lease: \"31 days\" is not a valid duration here; write one from \"1 hour\" to \"30 days\""},
        {"street: A\nlease: 90 minutes",
         "F:2:8: lease: \"90 minutes\" is not a valid duration here; write one from \"1 hour\" to \"30 days\""},
        {"street: A\nlease: 99999999999999999999 days", "F:2:8: lease: \"99999999999999999999 days\" is not a valid duration "
                                                        "here; write one from \"1 hour\" to \"30 days\""},
        {"street: A\nnotice: 36 hours",
         "F:2:9: notice: \"36 hours\" is not a valid duration here; write one from \"1 day\" to \"30 days\", in whole days"},
        {"street: A\nrooms: {name: hall}", "F:2:8: rooms: a list is expected here, such as [one, two]"},
        {"street: A\nrooms: [hall]", "F:2:9: a section is expected here: indented lines of \"name: value\""},
        {"street: A\nrooms:\n- label: green", "F:3:3: name is missing; for example \"name: hall\""},
        {"street: A\nrooms: [{name: a, label: amber}]",
         "F:2:26: label: \"amber\" is not a valid label here; write one of TLP:CLEAR, TLP:GREEN"},
        {"street: A\nrooms: [{name: a}, {name: b}, {name: c}]", "F:2:8: rooms: more than 2 are too many"},
        {"street: A\nguests: []", "F:2:9: guests: 1 or more are expected here"},
        {"street: A\nguests: [Eve, Bob, Eve]", "F:2:20: \"Eve\" appears twice; remove one"},
        {"street: A\nguests: [Ebenezer9]", "F:2:10: 1 to 8 bytes without control characters are expected here"},
        {"street: A\nwindows: {north: 6}", "F:2:18: north: too many"},
        {"street: A\nfloors: 3\nwalls: wood", "F:2:9: floors: too high for wood"},
    };
    char message[YAML_TREE_ERROR_MAX];
    struct house house;
    (void)state;
    for (size_t i = 0; i < countof(rows); i++) {
        assert_false(read_text(&house, rows[i].yaml, message));
        assert_string_equal(message, rows[i].message);
    }
}

static void check_text(struct buf *text, const char *expected) {
    buf_put_u8(text, 0);
    assert_string_equal((const char *)text->data, expected);
    buf_free(text);
}

/* Writes YAML that parses to the same record, and JSON for programs. */
static void test_written(void **state) {
    static const char yaml[] = "street: \"A \\\"b\\\" \\\\c: #\"\nfloors: 1\ngarden: yes\nwalls: stone\nnotice: 1 day\n"
                               "rooms: [{name: hall, label: TLP:GREEN}, {name: yes}]\nguests: [Eve, \"- x\"]\n";
    char message[YAML_TREE_ERROR_MAX];
    struct buf text = {0};
    struct house house = {.street = bytes_of_text("A \"b\" \\c: #"),
                          .garden = true,
                          .walls = STONE,
                          .notice_days = 1,
                          .rooms = {{"hall", TLP_GREEN}, {"yes", TLP_NONE}},
                          .room_count = 2,
                          .guests = {"Eve", "- x"},
                          .guest_count = 2};
    (void)state;
    yaml_table_print(&text, house_table(), &house);
    check_text(&text, yaml);
    struct json_out json = json_out_of(&text);
    yaml_table_write(&json, house_table(), &house, false);
    check_text(
        &text,
        "\"street\":\"A \\\"b\\\" \\\\c: #\",\"floors\":1,\"garden\":true,\"walls\":\"stone\",\"lease\":null,\"notice_days\":1,"
        "\"rooms\":[{\"name\":\"hall\",\"label\":\"TLP:GREEN\"},{\"name\":\"yes\",\"label\":null}],\"guests\":[\"Eve\",\"- x\"]");
    assert_true(read_text(&house, yaml, message));
    assert_true(house.floors == 1 && house.garden && house.notice_days == 1 && house.room_count == 2 &&
                house.rooms[1].label == TLP_NONE);
    assert_string_equal(house.guests[1], "- x");
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_values), cmocka_unit_test(test_mistakes),
                                       cmocka_unit_test(test_written)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
