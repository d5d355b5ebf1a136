/* Every ending holds at every exit, or the table below says why not. tests/world/exits/exits.h describes the scene.
   deploy/manual/SECURITY.md has the same table; COMITY_GOLDEN_UPDATE=1 writes it there. EXITS_ENDING=NAME runs one column.

   test_markers.c covers what requests answer, such as matters, news, topics and objections, and needs no probe for them. Any other
   new exit gets a probe (exits/probes.c), and a place in the row whose deciding function it shares, or a row of its own. A new
   ending gets a name in exits.h, a function in exits/endings.c, and a cell in each row. */
#include "node/base/dir.h"
#include "node/engine/holdings/objects/standing.h"
#include "node/engine/holdings/recall/withdrawals/tombstones.h"
#include "tests/world/exits/exits.h"
#include "tests/world/helpers/police.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#define COUNT(array) (countof(array))
#define DOORS_MAX    12

/* --- the table --- */

enum outcome_of_cell {
    CELL_GONE,  /* the exit shows its subject before the ending, and not afterwards */
    CELL_STAYS, /* an exception: it shows its subject before and afterwards */
    CELL_NONE,  /* an exception: the ending cannot happen to this subject, which is therefore still shown */
    CELL_NEVER  /* it shows none of the subjects at any time */
};

struct cell {
    enum outcome_of_cell outcome;
    const char *reason;
};
/* clang-format off */
#define GONE          {CELL_GONE, NULL}
#define NEVER         {CELL_NEVER, NULL}
#define STAYS(reason) {CELL_STAYS, reason}
#define NONE(reason)  {CELL_NONE, reason}
/* clang-format on */

static const char READABLE[] = "Expulsion and quarantine stop the blocking of a partner's values. Its objects stay readable, and "
                               "its alerts and requests say that it is expelled.";
static const char LOGIN[] = "The login that owns the node's directory reads every label, and has no right that could be removed.";
static const char WHOLE[] = "A backup is the whole store, with all that is restricted or hidden; a restored node applies the same "
                            "restrictions. An earlier backup also keeps what has ended since.";
static const char PERMITTED[] = "The quarantine decides only what this agency blocks. A person may still pass the object on, with "
                                "its author's permission.";
static const char PARTNERS_ONLY[] = "The quarantine holds only partners' indicators.";
static const char HELD[] =
    "The letter lists all that the node still holds about a person. What a stolen node wrote is hidden, but not erased.";
static const char PAST[] = "The ledger says what was disclosed, whatever has been decided since.";
static const char OWN_NODES[] =
    "All nodes of the agency hold all its cases. What a stolen node has added stays until a person removes it.";
static const char STATEMENT[] =
    "A profile is for all members of its group, and has neither a label nor a retention of its own. Only "
    "its agency changes it.";
static const char ONE_VERSION[] =
    "`comity notify` makes no new versions. To change the label, recall the notification and send it again.";
static const char NO_OBJECT[] =
    "A fetch sends the list's address and credentials, and no stored data. No node takes over the lists of another.";

struct row {
    const char *subject; /* what the exits are asked for */
    struct door {
        const char *name;
        probe *shows;
    } doors[DOORS_MAX];
    const struct cell *cells;
};
/* Does not compile unless there is one cell for each ending. */
#define CELLS(...)                                                                                                                 \
    (const struct cell[ENDINGS + 0 * sizeof(char[COUNT(((struct cell[]){__VA_ARGS__})) == ENDINGS ? 1 : -1])]) { __VA_ARGS__ }

/* clang-format off */
static const struct row rows[] = {
    /*    recall, erasure, expiry, label, expulsion, quarantine, right, theft */
    {"a later copy of an own indicator", {{"`publish`", copy_sent}},
     CELLS(GONE, GONE, GONE, GONE, GONE, NONE(PARTNERS_ONLY), GONE, GONE)},
    {"a partner's indicator", {{"`reshare`", passed_on}},
     CELLS(GONE, GONE, GONE, GONE, GONE, STAYS(PERMITTED), GONE, GONE)},
    {"a partner's indicator",
     {{"`search`", search_shows}, {"`feed`", feed_shows}, {"`export-stix`", stix_shows}, {"`export-list`", csv_shows},
      {"`taxii`", taxii_shows}, {"`/api/v1`", api_shows}, {"`live`", live_shows}, {"`console`", console_shows},
      {"`hook`", hook_shows}},
     CELLS(GONE, GONE, GONE, GONE, STAYS(READABLE), STAYS(READABLE), GONE, GONE)},
    {"a partner's indicator", {{"`export-blocking`", blocklist_shows}, {"`oneway`", inner_node_blocks}},
     CELLS(GONE, GONE, GONE, GONE, GONE, GONE, GONE, GONE)},
    {"a partner's indicator", {{"`local`", local_shows}, {"evidence files", evidence_shows}},
     CELLS(GONE, GONE, GONE, STAYS(LOGIN), STAYS(READABLE), STAYS(READABLE), NONE(LOGIN), GONE)},
    {"a partner's indicator", {{"the privacy letter", letter_shows}},
     CELLS(GONE, GONE, GONE, STAYS(LOGIN), STAYS(READABLE), STAYS(READABLE), NONE(LOGIN), STAYS(HELD))},
    {"any value", {{"`metrics`", metrics_show}, {"ledger exports", ledger_export_shows}},
     CELLS(NEVER, NEVER, NEVER, NEVER, NEVER, NEVER, NEVER, NEVER)},
    {"an indicator that was passed on", {{"`ledger show --objects`", ledger_lists}},
     CELLS(GONE, GONE, GONE, STAYS(LOGIN), STAYS(PAST), STAYS(PAST), STAYS(PAST), STAYS(PAST))},
    {"a partner's indicator", {{"a new backup", backup_holds}},
     CELLS(GONE, GONE, GONE, STAYS(WHOLE), STAYS(WHOLE), STAYS(WHOLE), STAYS(WHOLE), STAYS(WHOLE))},
    {"a record of a listed case", {{"hit/no-hit", record_hits}},
     CELLS(GONE, GONE, GONE, GONE, GONE, NONE(PARTNERS_ONLY), GONE, GONE)},
    {"a record of a case", {{"copies to the agency's other nodes", sibling_holds}},
     CELLS(GONE, GONE, GONE, STAYS(OWN_NODES), NONE(OWN_NODES), NONE(PARTNERS_ONLY), NONE(OWN_NODES), STAYS(OWN_NODES))},
    {"a member's profile", {{"statements", profile_shown}},
     CELLS(GONE, NONE(STATEMENT), NONE(STATEMENT), NONE(STATEMENT), GONE, NONE(PARTNERS_ONLY), NONE(STATEMENT), GONE)},
    {"a partner's finding", {{"`notify rows`, `notify export`", finding_shown}},
     CELLS(GONE, GONE, GONE, NONE(ONE_VERSION), STAYS(READABLE), NONE(PARTNERS_ONLY), NONE(LOGIN), GONE)},
    {"a partner's finding", {{"findings in the console", finding_in_console}},
     CELLS(GONE, GONE, GONE, NONE(ONE_VERSION), STAYS(READABLE), NONE(PARTNERS_ONLY), GONE, GONE)},
    {"a partner's finding", {{"a constituent's token", finding_at_constituent}},
     CELLS(GONE, GONE, GONE, NONE(ONE_VERSION), GONE, NONE(PARTNERS_ONLY), GONE, GONE)},
    {"a partner's finding", {{"other tokens, live clients, hooks, parcels and exports", finding_at_tools}},
     CELLS(NEVER, NEVER, NEVER, NEVER, NEVER, NEVER, NEVER, NEVER)},
    {"a member's comment that its object's author has passed on", {{"`comment list`", passed_comment_shown}},
     CELLS(GONE, GONE, GONE, GONE, STAYS(READABLE), NONE(PARTNERS_ONLY), GONE, GONE)},
    {"a list's credentials", {{"outgoing fetches", list_fetched}},
     CELLS(NONE(NO_OBJECT), NONE(NO_OBJECT), NONE(NO_OBJECT), NONE(NO_OBJECT), NONE(NO_OBJECT), NONE(NO_OBJECT),
           GONE, NONE(NO_OBJECT))},
};
/* clang-format on */

/* --- nothing is missing from it: a new constant of these enums stops the build here --- */

#pragma GCC diagnostic error "-Wswitch"

static probe *probe_of(enum policy_exit exit) {
    switch (exit) {
    case POLICY_PUBLISH: return copy_sent;
    case POLICY_RESHARE: return passed_on;
    case POLICY_LOCAL: return local_shows;
    case POLICY_SEARCH: return search_shows;
    case POLICY_FEED: return feed_shows;
    case POLICY_STIX: return stix_shows;
    case POLICY_LIST: return csv_shows;
    case POLICY_BLOCKING: return blocklist_shows;
    case POLICY_TAXII: return taxii_shows;
    case POLICY_LIVE: return live_shows;
    case POLICY_HOOK: return hook_shows;
    case POLICY_CONSOLE: return console_shows;
    case POLICY_METRICS: return metrics_show;
    case POLICY_ONEWAY: return inner_node_blocks;
    case POLICY_EXIT_END: break;
    }
    return NULL;
}

/* Causes that remove an object in the same way share a column. */
static enum ending ending_of_cause(enum tombstone_cause cause) {
    switch (cause) {
    case TOMBSTONE_RECALL:
    case TOMBSTONE_GROUP: return RECALL;
    case TOMBSTONE_EXPIRY:
    case TOMBSTONE_RETENTION: return EXPIRY;
    case TOMBSTONE_ERASURE: return ERASURE;
    case TOMBSTONE_NEWER: return LABEL;
    case TOMBSTONE_REVOKED: return THEFT;
    case TOMBSTONE_CAUSE_END: break;
    }
    return ENDINGS;
}

[[maybe_unused]] static enum ending ending_of_end(enum end_kind kind) {
    switch (kind) {
    case END_RECALLED:
    case END_DROPPED:
    case END_IMPLIED:
    case END_LEFT: return RECALL;
    case END_ERASED: return ERASURE;
    case END_EXPIRED: return EXPIRY;
    case END_AGAIN:
    case END_ALONE:
    case END_UNSEEN: break; /* these end nothing */
    }
    return ENDINGS;
}

static void every_exit_and_cause_has_its_place(void **state) {
    (void)state;
    for (enum policy_exit exit = POLICY_PUBLISH; exit < POLICY_EXIT_END; exit++) {
        size_t places = 0;
        for (const struct row *row = rows; row < rows + COUNT(rows); row++)
            for (const struct door *door = row->doors; door->name; door++)
                places += door->shows == probe_of(exit) && strstr(door->name, policy_exit_name(exit));
        if (places != 1) fail_msg("the exit %s needs one place in the table", policy_exit_name(exit));
    }
    for (enum tombstone_cause cause = TOMBSTONE_RECALL; cause < TOMBSTONE_CAUSE_END; cause++)
        assert_int_not_equal(ending_of_cause(cause), ENDINGS);
}

/* --- the cells are true --- */

static size_t wrong_cells(struct scene *scene) {
    size_t wrong = 0;
    for (const struct row *row = rows; row < rows + COUNT(rows); row++) {
        const enum outcome_of_cell outcome = row->cells[scene->ending].outcome;
        const bool expected = outcome != CELL_NEVER && !(scene->ended && outcome == CELL_GONE);
        for (const struct door *door = row->doors; door->name; door++) {
            if (door->shows(scene) == expected) continue;
            print_error("%s %s %s %s the ending '%s'\n", door->name, expected ? "does not show" : "shows", row->subject,
                        scene->ended ? "after" : "before", endings[scene->ending].name);
            wrong++;
        }
    }
    return wrong;
}

static void column_holds(void **state) {
    static struct scene scene;
    const struct ending_row *ending = *state;
    const char *only = getenv("EXITS_ENDING");
    if (only && strcmp(only, ending->name) != 0) skip();
    scene_open(&scene, (enum ending)(ending - endings));
    size_t wrong = wrong_cells(&scene);
    scene_end(&scene);
    wrong += wrong_cells(&scene);
    scene_close(&scene);
    assert_int_equal(wrong, 0);
}

/* --- the manual shows them --- */

#define MANUAL_DIR  "deploy/manual"
#define MANUAL_PAGE "SECURITY.md"
#define TABLE_BEGIN "| exit | what it is asked for |"

/* Numbers the reasons in the order of their first use. */
static size_t reason_number(const char **reasons, const char *reason) {
    size_t at = 0;
    while (reasons[at] && reasons[at] != reason) at++;
    reasons[at] = reason;
    return at + 1;
}

static void table_write(struct buf *out) {
    static const char *const words[] = {[CELL_GONE] = "gone", [CELL_STAYS] = "stays", [CELL_NONE] = "n/a", [CELL_NEVER] = "never"};
    const char *reasons[COUNT(rows) * ENDINGS + 1] = {0};
    buf_put_text(out, TABLE_BEGIN);
    for (size_t i = 0; i < ENDINGS; i++) buf_put_format(out, " %s |", endings[i].name);
    buf_put_text(out, "\n|---|---|");
    for (size_t i = 0; i < ENDINGS; i++) buf_put_text(out, "---|");
    for (const struct row *row = rows; row < rows + COUNT(rows); row++) {
        for (const struct door *door = row->doors; door->name; door++)
            buf_put_format(out, "%s%s", door == row->doors ? "\n| " : ", ", door->name);
        buf_put_format(out, " | %s |", row->subject);
        for (const struct cell *cell = row->cells; cell < row->cells + ENDINGS; cell++) {
            buf_put_format(out, " %s", words[cell->outcome]);
            if (cell->reason) buf_put_format(out, " (%zu)", reason_number(reasons, cell->reason));
            buf_put_text(out, " |");
        }
    }
    buf_put_text(out, "\n\n");
    for (size_t i = 0; reasons[i]; i++) buf_put_format(out, "%zu. %s\n", i + 1, reasons[i]);
    buf_put_text(out, "\n| ending | what happens |\n|---|---|\n");
    for (size_t i = 0; i < ENDINGS; i++) buf_put_format(out, "| %s | %s |\n", endings[i].name, endings[i].meaning);
}

static void the_manual_has_this_table(void **state) {
    struct buf page = {0};
    const char *text = police_read(MANUAL_DIR "/" MANUAL_PAGE), *begin = strstr(text, TABLE_BEGIN);
    (void)state;
    assert_non_null(begin);
    assert_non_null(strstr(begin, "\n## "));
    buf_put_raw(&page, text, (size_t)(begin - text));
    table_write(&page);
    buf_put_text(&page, strstr(begin, "\n## "));
    const bool same = bytes_equal_text(bytes_of_buf(&page), text), writes = getenv("COMITY_GOLDEN_UPDATE") != NULL;
    if (!same && writes) assert_int_equal(dir_write(MANUAL_DIR, MANUAL_PAGE, bytes_of_buf(&page), 0644), OK);
    buf_free(&page);
    if (!same && !writes) fail_msg(MANUAL_PAGE " has another table: COMITY_GOLDEN_UPDATE=1 writes this one");
}

int main(void) {
    struct CMUnitTest tests[2 + ENDINGS] = {cmocka_unit_test(every_exit_and_cause_has_its_place),
                                            cmocka_unit_test(the_manual_has_this_table)};
    for (size_t i = 0; i < ENDINGS; i++)
        tests[2 + i] = (struct CMUnitTest){endings[i].name, column_holds, NULL, world_teardown, (void *)(uintptr_t)&endings[i]};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
