/* The kept texts of files (node/engine/law/files/file_texts.h), and what a case's export and a person's search find in them. */
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "tests/world/helpers/casework.h"
#include "tests/world/parts.h"

static bool row_count(void *count, const struct stored_row *row) {
    (void)row;
    ++*(size_t *)count;
    return true;
}

static size_t texts_kept(struct world *world, size_t node) {
    size_t count = 0;
    assert_int_equal(rows_each(world->nodes[node].engine->store, ROW_RANGE(ROW_FILE_TEXT), row_count, &count), OK);
    return count;
}

static bool row_drop(void *batch, const struct stored_row *row) {
    rows_drop(batch, row->key);
    return true;
}

/* Leaves the store as a release did that kept no texts. */
static void texts_lose(struct world *world, size_t node) {
    struct store *store = world->nodes[node].engine->store;
    struct store_batch *batch = store_batch_new(store);
    assert_int_equal(rows_each(store, ROW_RANGE(ROW_FILE_READ), row_drop, batch), OK);
    assert_int_equal(rows_each(store, ROW_RANGE(ROW_FILE_TEXT), row_drop, batch), OK);
    store_commit(store, batch, 0);
    store_wait(store);
    world_stop(world, node);
    world_start(world, node);
}

static void text_is_kept_and_ends_with_its_file(void **state) {
    (void)state;
    struct world *world = world_of_case(2, 61);
    world_must(world, A, "case add K-1 %s --file", world_file(world, "kept.rtf", "{\\rtf1 Seen: Ylva \\u197?kesson.}"));
    world_must(world, B, "publish %s --file --tlp green --to a", world_file(world, "sent.txt", "Ask Ylva Åkes-\nson."));
    world_must(world, B, "publish %s --file --tlp green --to a --unread", world_file(world, "torn.pdf", "%PDF-1.4 torn"));
    world_run(world, SETTLE);
    assert_int_equal(texts_kept(world, A), 3);
    texts_lose(world, A);
    world_run(world, 2 * MINUTE);
    assert_int_equal(texts_kept(world, A), 3);
    texts_lose(world, A); /* a search does not wait for the background */
    const char *text = world_must(world, A, "ledger subject 'Ylva Åkesson'");
    has(text, "kept.rtf");
    has(text, "sent.txt");
    has(strstr(text, "files that could not be searched"), "torn.pdf");
    lacks(world_must(world, A, "ledger subject 'Nils Other'"), "sent.txt");

    world_must(world, B, "ledger erase 'Ylva Åkesson' --linked --reason DS-3 --yes");
    world_run(world, 2 * MINUTE);
    assert_int_equal(texts_kept(world, B), 1);
    assert_int_equal(texts_kept(world, A), 2);
    world_must(world, A, "case erase K-1 --reason done --yes");
    world_run(world, MINUTE);
    assert_int_equal(texts_kept(world, A), 1);
    world_close(world);
}

static void export_finds_wrapped_words(void **state) {
    static const char *const hers[][2] = {
        {"a.rtf", "{\\rtf1\\ansi Mrs Lind\\'71v{\\b ist} said}"},
        {"b.eml", "From: Desk\nContent-Transfer-Encoding: quoted-printable\n\nMrs Lind=\n=71vist said"},
        {"c.html", "<p>Mrs Lindq&#118;ist said</p>"},
        {"d.txt", "So Mrs Lind-\nqvist said"},
        {"e.txt", "Paid from NL91 ABNA 04\n17 1643 00, she said"},
        {"f.txt", "Born on 14 September 1952, at 3 Mill Lane, she said"},
        {"g.txt", "Geb. 14.09.52, she said"},
        {"h.txt", "TXJzIExpbmRxdmlzdCB3YXMgaGVyZQ== it said"},
        {"i.txt", "Then Kranich, Ilse said"},
        {"Lindqvist_statement.txt", "It was dark, she said"}};
    (void)state;
    struct world *world = world_of_case(1, 62);
    victim_add(world);
    world_must(world, A, "case open K-2 --tlp green " GROUNDS);
    world_must(world, A, "case add K-2 --value 'Ilse Kranich 1970-01-02' --value 'Otto Brandner 1979-01-30' --role witness");
    for (size_t i = 0; i < countof(hers); i++)
        world_must(world, A, "case add K-1 %s --file", world_file(world, hers[i][0], hers[i][1]));
    world_must(world, A, "case add K-1 %s --file",
               world_file(world, "order.rtf", "{\\rtf1 Search Otto Brandner, born 30.01.1979, and ask Ilse.}"));
    const char *text = archive(world, "");
    for (size_t i = 0; i < countof(hers); i++) lacks(text, hers[i][0]);
    has(text, "and ask Ilse");
    lacks(text, "could not be searched");
    world_close(world);
}

/* The case's legal basis stands beside each of its records. */
static void legal_basis_is_judged(void **state) {
    (void)state;
    struct world *world = world_of_case(1, 63);
    victim_add(world);
    world_must(world, A, "case add K-1 --value 'Jan Rook 1981-02-03' --legal-basis 'complaint of Greta Lindqvist'");
    world_must(world, A, "case add K-1 %s --file --legal-basis 'complaint of Greta Lindqvist'",
               world_file(world, "order.txt", "The court orders a search."));
    const char *text = archive(world, "");
    has(text, "Jan Rook");
    has(text, "orders a search");
    has(text, "withheld");
    lacks(text, "Lindqvist");
    lacks(world_must(world, A, "case export K-1"), "Lindqvist");
    world_close(world);
}

int main(int count, char **words) {
    const struct CMUnitTest tests[] = {world_test(text_is_kept_and_ends_with_its_file), world_test(export_finds_wrapped_words),
                                       world_test(legal_basis_is_judged)};
    if (count > 1) cmocka_set_test_filter(words[1]);
    return cmocka_run_group_tests(tests, NULL, NULL);
}
