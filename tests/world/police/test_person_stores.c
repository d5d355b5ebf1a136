/* A person in the stores that hold no objects: what the search lists, what an erasure takes, and what it says that it leaves. */
#include "node/engine/base/ledger/person_data.h"
#include "node/engine/law/privacy/letter_words.h"
#include "node/formats/json/document.h"
#include "tests/world/helpers/casework.h"
#include "tests/world/parts.h"

#include <dirent.h>
#include <fnmatch.h>
#include <inttypes.h>
#include <stdlib.h>

#define NAME "Ingrid Vasquez"
#define HOME "203.0.113.41"
#define MAIL "i.vasquez@post.example"

static bool file_has(struct world *world, size_t node, const char *name, const char *part) {
    struct buf text = {};
    assert_int_equal(dir_read(&text, world_dir(world, node), name, 1 << 20), OK);
    buf_put_u8(&text, 0);
    const bool found = strstr((const char *)text.data, part);
    buf_free(&text);
    return found;
}

/* Each node has one entry in its own file, and the other's as a shared setting. */
static void a_never_block_note_goes_and_its_entry_protects(void **state) {
    (void)state;
    struct world *world = world_open(1, 41);
    const size_t second = police_sibling(world, A);
    world_must(world, A, "never-block add " HOME " --note 'router of " NAME "'");
    world_must(world, A, "never-block add 203.0.113.4 --note 'our mail relay'");
    world_must(world, second, "never-block add 203.0.113.42 --note '" NAME ", second line'");
    world_run(world, SETTLE);
    const char *text = world_must(world, A, "ledger subject '" NAME "'");
    has(text, "held: 2\n");
    has(text, HOME "  # router of " NAME);
    has(world_must(world, second, "ledger subject '203.0.113[.]41'"), "held: 1\n");

    text = world_must(world, A, "ledger erase " HOME " --reason DS-1 --yes");
    has(strstr(text, "not erased, for a person to remove: 1"), "comity never-block remove");
    has(world_must(world, A, "ledger erase '" NAME "' --reason DS-1 --yes --json"), "\"records\":2,");
    world_run(world, 15 * MINUTE);
    for (size_t node = A; node <= second; node += second) {
        text = world_must(world, node, "never-block show");
        says(text, "Vasquez", 0);
        has(text, HOME);
        has(text, "203.0.113.42");
        has(text, "our mail relay");
        assert_int_equal(world_ask(world, node, "ledger subject '" NAME "'"), 1);
        says(world_must(world, node, "matter list"), "has not yet erased", 0);
    }
    world_close(world);
}

/* The file keeps its other bytes. A similar name goes only when a person says so. */
static void comments_of_an_edited_list_are_searched(void **state) {
    (void)state;
    struct world *world = world_open(1, 42);
    const char *list = "# asked for by " NAME "\r\n" HOME ", 203.0.113.43 # " NAME "\r\n203.0.113.44  # Vasquez Ingrid\r\n"
                       "a.example # K\xf6ln";
    assert_int_equal(dir_write(world_dir(world, A), "never-block.txt", bytes_of_text(list), 0600), OK);
    world_must(world, A, "never-block reload");
    has(world_must(world, A, "ledger subject a.example --json"), "never-block remove");
    world_must(world, A, "ledger erase '" NAME "' --reason DS-2 --yes");
    assert_true(file_has(world, A, "never-block.txt",
                         "\r\n" HOME ", 203.0.113.43\r\n203.0.113.44  # Vasquez Ingrid\r\na.example # K\xf6ln"));
    assert_false(file_has(world, A, "never-block.txt", NAME));
    world_must(world, A, "ledger erase '" NAME "' --similar --reason DS-2 --yes");
    assert_false(file_has(world, A, "never-block.txt", "Vasquez"));
    world_close(world);
}

/* Only the second node has read the log. */
static void a_value_seen_in_logs_is_listed_and_said_to_stay(void **state) {
    (void)state;
    struct world *world = world_open(1, 43);
    const size_t second = police_sibling(world, A);
    char line[200];
    snprintf(line, sizeof line, "%s rejected mail of " MAIL "\n", world_date(world, 0));
    world_must(world, second, "observed start --purpose defence");
    (void)world_ask(world, second, "match %s --remember", world_file(world, "smtp.log", line));
    world_run(world, SETTLE);
    has(world_must(world, A, "ledger subject " MAIL), "own logs, with the first and last day, at node");
    has(world_must(world, second, "ledger erase " MAIL " --dry-run --json"), "\"remedy\":\"comity observed erase DAY\"");
    has(world_must(world, second, "ledger erase " MAIL " --reason DS-3 --yes --json"), "\"stays\":1,");
    world_must(world, second, "observed stop");
    assert_int_equal(world_ask(world, A, "ledger subject " MAIL), 1);
    world_close(world);
}

/* These may quote data of any label, so the console does not show them. */
static void notes_on_matters_and_filters_are_found(void **state) {
    (void)state;
    struct world *world = world_of_case(1, 44);
    world_must(world, A, "matter list --json");
    const struct word matter = word_of(police_string(world, "id"));
    world_must(world, A, "matter acknowledge %s --note 'Rang " NAME " at " MAIL "'", matter.text);
    world_must(world, A, "subscription add watch --filter 'value = \"" MAIL "\"'");
    const char *text = world_must(world, A, "ledger subject " MAIL);
    has(text, "held: 2\n");
    has(text, "Rang " NAME);
    has(text, "comity subscription remove");
    says(told(world, "privacy find", "{\"name\":\"" MAIL "\"}"), "type=x-comity", 0);

    has(world_must(world, A, "ledger erase " MAIL " --reason DS-4 --yes"), "not erased, for a person to remove: 1");
    text = world_must(world, A, "matter show %s", matter.text);
    has(text, "acknowledged");
    says(text, "Rang", 0);
    has(world_must(world, A, "subscription list"), "watch");
    world_close(world);
}

/* Her record has her address, which is also the contact of her practice. */
static void a_linked_contact_goes_and_the_constituent_stays(void **state) {
    (void)state;
    struct world *world = world_of_case(1, 45);
    const char *table = "full_name,date_of_birth,email\n" NAME ",1961-05-06," MAIL "\n";
    world_must(world, A, "case add K-1 %s --personal", world_file(world, "persons.csv", table));
    table = "name,networks,contact\nPractice " NAME "," HOME "," MAIL "\n";
    world_must(world, A, "constituent load %s --yes", world_file(world, "table.csv", table));
    has(world_must(world, A, "ledger subject " HOME), "an entry in the table of constituents");
    has(world_must(world, A, "ledger erase '" NAME "' --linked --reason DS-5 --yes"), "comity constituent remove");
    const char *text = world_must(world, A, "constituent list");
    has(text, "Practice");
    says(text, MAIL, 0);
    world_close(world);
}

static void mark_take(void *out, struct bytes row) {
    struct word *mark = out;
    snprintf(mark->text, sizeof mark->text, "%.16s", (const char *)document_string(row, "mark").data);
}

/* An officer ticks one of two notes. An entry that stays has no box, and the letter has all of them. */
static void the_console_erases_the_ticked_note(void **state) {
    (void)state;
    struct world *world = world_of_case(1, 46);
    char body[400];
    struct word mark = {};
    world_must(world, A, "user add dora --role officer --may privacy --max-label amber+strict --groups '*'");
    world_must(world, A, "never-block add " HOME " --note 'router of " NAME "'");
    world_must(world, A, "never-block add 203.0.113.45 --note 'shop of " NAME "'");
    world_run(world, SETTLE);
    struct asker dora;
    asker_of_user(&dora, world, A, "dora");
    assert_int_equal(asker_do(&dora, "privacy find", "{\"name\":\"" HOME "\"}"), OK);
    static const char *const said[] = {"cursors=[]", "remedy=comity never-block remove", "letter.missed.staff"};
    for (size_t i = 0; i < countof(said); i++) has(asker_said(), said[i]);

    world_must(world, A, "ledger subject 'shop of " NAME "' --json");
    const uint64_t number = strtoull(strstr(world_said(world), "\"cursor\":") + strlen("\"cursor\":"), nullptr, 10);
    snprintf(body, sizeof body, "{\"value\":\"" NAME "\",\"cursors\":[%" PRIu64 "]}", number);
    assert_int_equal(document_each(asker_document(&dora, "privacy preview", body), "goes", mark_take, &mark), 1);
    body[strlen(body) - 1] = ',';
    assert_int_equal(asker_do(&dora, "privacy erase", "%s\"marks\":[\"%s\"],\"label\":4,\"reason\":\"DS-6\"}", body, mark.text),
                     OK);
    asker_close(&dora);
    assert_false(file_has(world, A, "never-block.txt", "shop of"));
    assert_true(file_has(world, A, "never-block.txt", "router of"));

    world_must(world, A, "ledger subject '" NAME "' --answer %s/../letter.html", world_dir(world, A));
    assert_true(file_has(world, A, "../letter.html", "A note in the never-block list"));
    assert_true(file_has(world, A, "../letter.html", letter_words("letter.missed.hashes")));
    world_close(world);
}

static bool file_answers(const struct engine *engine, const char *name) {
    bool found = false;
    EACH_PERSON_ANSWER (answer, engine) {
        for (size_t i = 0; answer->files && answer->files[i]; i++) found |= fnmatch(answer->files[i], name, 0) == 0;
    }
    return found;
}

static void files_check(struct world *world, size_t node) {
    DIR *folder = opendir(world_dir(world, node));
    assert_non_null(folder);
    for (const struct dirent *entry; (entry = readdir(folder));)
        if (entry->d_name[strspn(entry->d_name, ".")] && !file_answers(world->nodes[node].engine, entry->d_name))
            fail_msg("say in node/engine/person_answers.c what personal data the file %s has", entry->d_name);
    assert_int_equal(closedir(folder), 0);
}

/* tests/rules/person_answers.py has the names that stand in the source. This has those that nodes really write. */
static void each_gap_is_told_and_each_file_answers(void **state) {
    (void)state;
    struct world *world = world_of_case(2, 47);
    const size_t second = police_sibling(world, A);
    world_publish(world, A, "evil.example", "amber", "b");
    world_must(world, A, "never-block add " HOME);
    world_must(world, A, "token add firewall");
    world_must(world, A, "observed start --purpose defence");
    world_must(world, A, "backup %s/../a.backup", world_dir(world, A));
    world_run(world, SETTLE);
    files_check(world, A);
    files_check(world, second);
    assert_int_equal(world_ask(world, A, "ledger subject '" NAME "'"), 1);
    EACH_PERSON_ANSWER (answer, world->nodes[A].engine) {
        if (answer->gap && !letter_words(answer->gap)[0]) fail_msg("letter_words.c lacks %s", answer->gap);
        if (answer->gap) has(world_said(world), letter_words(answer->gap));
    }
    says(world_must(world, A, "ledger subject " HOME), letter_words("letter.missed.gone"), 0);
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        world_test(a_never_block_note_goes_and_its_entry_protects),  world_test(comments_of_an_edited_list_are_searched),
        world_test(a_value_seen_in_logs_is_listed_and_said_to_stay), world_test(notes_on_matters_and_filters_are_found),
        world_test(a_linked_contact_goes_and_the_constituent_stays), world_test(the_console_erases_the_ticked_note),
        world_test(each_gap_is_told_and_each_file_answers),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
