/* A remedy does what it says. Each cause of a matter has a story in remedies/, which opens the matter and runs its command as it
   stands. Then one of three things holds: the matter is closed; or it is about a past event, and says that acknowledging closes it;
   or it says what else it waits for, and closes when the story has seen to that.

   The causes are the texts "cause.ID" of the console, which tests/rules/languages.py keeps equal to those in the source. A new one
   fails this test until a story tries it, or `unreached` says why none can. */
#include "tests/world/remedies/remedies.h"

#include <stdlib.h>

#define COUNT(array) (countof(array))
#define CATALOGUE    "node/languages/en.json"

static struct row {
    const char *name;
    story *tell;
    bool told;
} rows[] = {
#define ROW(name)                                                                                                                  \
    { #name, story_##name, false }
    ROW(alerts),
    ROW(tasks),
    ROW(requests),
    ROW(preservation),
    ROW(permissions),
    ROW(corrections),
    ROW(objections),
    ROW(findings),
    ROW(constituents),
    ROW(cases),
    ROW(hits),
    ROW(police_data),
    ROW(quarantine),
    ROW(agreements),
    ROW(signatures),
    ROW(introductions),
    ROW(new_nodes),
    ROW(incomplete_nodes),
    ROW(preshared_keys),
    ROW(required_keys),
    ROW(followed_group),
    ROW(many_members),
    ROW(own_policy),
    ROW(places),
    ROW(full_lists),
    ROW(certificates),
    ROW(tools),
    ROW(filters),
    ROW(root_keys),
    ROW(clocks),
    ROW(backups),
    ROW(allowances),
    ROW(lists),
    ROW(weak_labels),
    ROW(damage),
    ROW(absent_partner),
    ROW(no_path),
    ROW(carriers),
    ROW(incidents),
    ROW(alarm),
    ROW(absent_sibling),
    ROW(older_sibling),
    ROW(theft),
    ROW(restore),
    ROW(one_way),
    ROW(late_correction),
    ROW(unpinned_members),
    ROW(years),
    ROW(damaged_store),
    ROW(lost_log),
    ROW(restored_beside_a_sibling),
    ROW(restored_unknown),
    ROW(restored_admin),
    ROW(restored_outbox),
    ROW(forked_group),
    ROW(retired_sender),
    ROW(stolen_rights),
    ROW(two_histories),
    ROW(two_chains),
    ROW(surge),
};

/* Each id stands between spaces. */
static const struct {
    const char *causes, *why;
} unreached[] = {
    {" backup.absent backup.damaged backup.denied backup.failed backup.foreign backup.full backup.hangs backup.kept backup.retired"
     " backup.same-disk backup.unmounted ",
     "a world has no backup process"},
    {" certificate.web.early certificate.web.ended certificate.web.ends certificate.web.name certificate.web.unlimited theft.sso ",
     "a world has no web process"},
    {" hooks.failed hooks.set-aside matter.withheld ", "a world has no hook process"},
    {" trust.invited restored.outdated ", "invitations and a restored node's introduction need the real network process"},
    {" backup.first policy.changed ", "they are warnings, and never matters"},
    {" disk.full disk.low ", "a world cannot fill its file system"},
    {" delivery.waits.least held.errors.least held.jump.least log.forked.some ",
     "other words for a user who may not see all; the matter and its command are tried under the id without the last word"},
    {" findings.shunned findings.unjoined findings.several findings.disowned ", "notify/test_findings.c and test_hosts.c try them"},
    {" sibling.unapplied.access sibling.unapplied.file sibling.unapplied.record ", "siblings/test_unapplied.c tries them"},
    {" sibling.unapplied.policy-invalid sibling.unapplied.policy-unread sibling.unapplied.policy-unwritten ",
     "siblings/test_unapplied.c tries them"},
    {" delivery.unreadable ", "it takes a partner that seals wrongly"},
    {" hold.earlier theft.passed-on ", "it takes a store or a node of an earlier release"},
    {" hold.failed oneway.damage ", "it takes a disk that fails at one moment; no story has one yet"},
    {" oneway.lacking restored.may-lack theft.codes ", "no story has been written yet"},
};

static void row_test(void **state) {
    struct row *row = *state;
    row->told = true;
    remedies_end(NULL);
    remedies_end(row->tell());
}

static bool is_excused(const char *cause) {
    char word[100];
    snprintf(word, sizeof word, " %s ", cause);
    for (size_t i = 0; i < COUNT(unreached); i++)
        if (strstr(unreached[i].causes, word)) return true;
    return false;
}

static void every_cause_has_its_row(void **state) {
    struct buf catalogue = {0};
    size_t tried = 0, excused = 0, wrong = 0, listed = 0;
    (void)state;
    for (struct row *row = rows; row < rows + COUNT(rows); row++)
        if (!row->told) row_test(&(void *){row});
    assert_int_equal(dir_read_path(&catalogue, CATALOGUE, 1 << 24), OK);
    buf_put_u8(&catalogue, 0);
    for (const char *at = (const char *)catalogue.data; (at = strstr(at, "\n  \"cause.")); at++) {
        char cause[64];
        assert_int_equal(sscanf(at, " \"cause.%63[^\"]", cause), 1);
        tried += remedy_tried(cause);
        excused += is_excused(cause);
        if (remedy_tried(cause) != is_excused(cause)) continue;
        print_error("%s: %s\n", cause, is_excused(cause) ? "a story tries it: take it out of `unreached`" : "no story tries it");
        wrong++;
    }
    buf_free(&catalogue);
    for (size_t i = 0; i < COUNT(unreached); i++)
        for (const char *at = unreached[i].causes + 1; (at = strchr(at, ' ')); at++) listed++;
    print_message("%zu causes were tried, and %zu are out of reach\n", tried, excused);
    assert_int_equal(wrong, 0);
    assert_int_equal(listed, excused);
    for (enum matter_kind kind = MATTER_NONE + 1; kind < MATTER_KIND_END; kind++)
        if (!remedy_kind_tried(kind)) fail_msg("no story tries a matter of the kind %s", matter_kind_name(kind));
}

int main(int count, char **words) {
    struct CMUnitTest tests[COUNT(rows) + 1];
    for (size_t i = 0; i < COUNT(rows); i++) tests[i] = (struct CMUnitTest){rows[i].name, row_test, NULL, world_teardown, &rows[i]};
    tests[COUNT(rows)] = (struct CMUnitTest)world_test(every_cause_has_its_row);
    if (count > 1) cmocka_set_test_filter(words[1]);
    return cmocka_run_group_tests(tests, NULL, NULL);
}
