/* A replica makes a cluster equal to the node's messages, in any order of its two sessions; and the sink's settings. */
#include "crypto/units.h"
#include "node/base/dir.h"
#include "node/sink/replica.h"

#include <setjmp.h>
#include <sodium.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>

#include <cmocka.h>

#define OBJECTS 3000
#define NOW_MS  (20000 * DAY_MS)

/* The cluster of these tests keeps of each document its digest, and needs the newest handle to remove it. */
struct scene {
    struct cluster cluster;
    struct replica replica;
    struct holdings kept;
    uint64_t handles, now_ms;
    bool doubt;
};

static bool kept_write(struct cluster *cluster, struct cluster_change *changes, size_t count, struct bytes documents) {
    struct scene *scene = cluster->context;
    static uint32_t call;
    call++;
    for (struct cluster_change *change = changes; change < changes + count; change++) {
        struct holding *row = holdings_add(&scene->kept, change->key);
        assert_int_not_equal(row->batch, call);
        row->batch = call;
        if (change > changes && change->cause[0]) assert_true(change[-1].cause[0]);
        change->rejected = change->size > 2000;
        if (change->rejected) continue;
        if (change->cause[0]) assert_int_equal(change->handle, row->handle);
        row->stored = !change->cause[0];
        row->handle = change->handle = row->stored ? ++scene->handles : 0;
        if (row->stored) row->digest = sink_digest(bytes_of(documents.data + change->at, change->size));
    }
    return true;
}

static int scene_open(void **state) {
    static const struct cluster_kind kind = {
        .document = document_ecs, .part = document_ecs_part, .ages = true, .write = kept_write};
    struct scene *scene = *state = calloc(1, sizeof *scene);
    scene->cluster = (struct cluster){.kind = &kind, .context = scene};
    scene->now_ms = NOW_MS;
    assert_true(replica_init(&scene->replica, &scene->cluster, false));
    replica_pass_begin(&scene->replica);
    return 0;
}

static int scene_close(void **state) {
    struct scene *scene = *state;
    replica_free(&scene->replica);
    holdings_free(&scene->kept);
    free(scene);
    return 0;
}

static const uint8_t agency[AGENCY_ID_BYTES] = {1};

static struct mirror_put indicator(const char *id, uint64_t cursor, const char *text) {
    return (struct mirror_put){.position.cursor = cursor,
                               .agency = bytes_of(agency, sizeof agency),
                               .id = bytes_of_text(id),
                               .type = bytes_of_text("indicator"),
                               .text = bytes_of_text(text),
                               .verdict = bytes_of_text("block")};
}

static void put(struct scene *scene, struct mirror_put message, bool earlier) {
    assert_true(replica_put(&scene->replica, &message, earlier, scene->now_ms));
}

static void drop(struct scene *scene, const char *id, uint64_t version, bool earlier) {
    const struct mirror_drop message = {
        .agency = bytes_of(agency, sizeof agency), .id = bytes_of_text(id), .cause = bytes_of_text("recall"), .version = version};
    assert_true(replica_drop(&scene->replica, &message, earlier, &scene->doubt));
}

/* The digest of what the cluster has; 0: nothing. */
static uint64_t has(struct scene *scene, const char *id) {
    uint8_t key[SINK_KEY_BYTES];
    assert_true(replica_flush(&scene->replica));
    sink_key_of(key, bytes_of(agency, sizeof agency), bytes_of_text(id));
    const struct holding *row = holdings_find(&scene->kept, key);
    return row && row->stored ? row->digest : 0;
}

static void test_a_pass_writes_only_differences(void **state) {
    struct scene *scene = *state;
    char id[16];
    for (int pass = 0; pass < 2; pass++) {
        replica_pass_begin(&scene->replica);
        for (int i = pass; i < OBJECTS; i++) {
            snprintf(id, sizeof id, "%d", i);
            put(scene, indicator(id, 1, pass == 1 && i == 7 ? "{\"name\":\"new\"}" : "{}"), false);
        }
        assert_true(has(scene, "0"));
        assert_int_equal(replica_unnamed(&scene->replica), pass);
        assert_true(replica_sweep(&scene->replica, scene->replica.pass));
    }
    assert_false(has(scene, "0"));
    assert_int_equal(scene->replica.counts.writes, OBJECTS + 1);
    assert_int_equal(scene->replica.counts.stored, OBJECTS - 1);
}

static void test_the_session_before_a_pass_never_overrules_it(void **state) {
    struct scene *scene = *state;
    put(scene, indicator("unreached", 1, "{}"), false);
    replica_pass_begin(&scene->replica);
    put(scene, indicator("reached", 9, "{\"name\":\"new\"}"), false);
    const uint64_t newest = has(scene, "reached");
    put(scene, indicator("reached", 2, "{\"name\":\"old\"}"), true);
    drop(scene, "reached", 0, true);
    assert_true(has(scene, "reached") == newest);
    drop(scene, "unreached", 0, true);
    assert_false(has(scene, "unreached"));
    put(scene, indicator("recalled since", 3, "{}"), true);
    assert_true(has(scene, "recalled since"));
    assert_true(replica_sweep(&scene->replica, scene->replica.pass));
    assert_false(has(scene, "recalled since"));
}

static void test_a_sweep_keeps_what_another_node_has_sent(void **state) {
    struct scene *scene = *state;
    put(scene, indicator("at no node", 1, "{}"), false);
    replica_pass_begin(&scene->replica);
    const uint32_t first = scene->replica.pass;
    put(scene, indicator("at the first", 2, "{}"), false);
    replica_pass_begin(&scene->replica);
    put(scene, indicator("at the first since", 3, "{}"), true);
    put(scene, indicator("at the second", 1, "{}"), false);
    assert_true(replica_sweep(&scene->replica, first));
    assert_true(has(scene, "at the first") && has(scene, "at the first since") && has(scene, "at the second"));
    assert_false(has(scene, "at no node"));
    assert_int_equal(replica_unnamed(&scene->replica), 2);
}

static void test_the_end_of_one_version(void **state) {
    struct scene *scene = *state;
    put(scene, indicator("a", 1, "{}"), false);
    put(scene, indicator("a", 2, "{\"name\":\"new\"}"), false);
    drop(scene, "a", 1, false);
    assert_true(!scene->doubt && scene->replica.counts.stored == 1);
    drop(scene, "a", 2, false);
    assert_true(scene->doubt);
    assert_false(has(scene, "a"));
}

static void test_a_version_that_is_left_out_removes_the_one_before(void **state) {
    struct scene *scene = *state;
    char large[3000];
    snprintf(large, sizeof large, "{\"name\":\"%2500d\"}", 0);
    struct mirror_put later[] = {indicator("a", 2, "{}"), indicator("a", 2, "{}"), indicator("a", 2, "{}"),
                                 indicator("a", 2, "{}"), indicator("a", 2, "[]"), indicator("a", 2, large)};
    later[0].personal = true;
    later[1].verdict = bytes_of_text("context");
    later[2].verdict = bytes_of(NULL, 0);
    later[3].until_ms = NOW_MS;
    for (size_t i = 0; i < countof(later); i++) {
        put(scene, indicator("a", 1, "{}"), false);
        assert_true(has(scene, "a"));
        put(scene, later[i], false);
        assert_false(has(scene, "a"));
        assert_int_equal(scene->replica.counts.withheld, i == 0);
        assert_int_equal(scene->replica.counts.rejected, i == 5);
    }
}

static void test_removals_go_first(void **state) {
    struct scene *scene = *state;
    put(scene, indicator("old", 1, "{}"), false);
    assert_true(has(scene, "old"));
    put(scene, indicator("new", 2, "{}"), false);
    drop(scene, "old", 0, false);
    assert_true(!has(scene, "old") && has(scene, "new"));
}

static void test_time(void **state) {
    struct scene *scene = *state;
    struct mirror_put brief = indicator("brief", 1, "{}");
    brief.until_ms = NOW_MS + 5000;
    put(scene, brief, false);
    put(scene, indicator("lasting", 2, "{}"), false);
    assert_true(replica_expire(&scene->replica, NOW_MS + 4999) && has(scene, "brief"));
    assert_true(replica_expire(&scene->replica, NOW_MS + 5000) && !has(scene, "brief"));
    for (int days = 6; days <= 14; days += 8) {
        scene->now_ms = NOW_MS + days * DAY_MS;
        put(scene, indicator("lasting", 2, "{}"), false);
        assert_true(has(scene, "lasting"));
        assert_int_equal(scene->replica.counts.writes, days == 6 ? 2 : 3);
    }
}

static void test_settings(void **state) {
    static struct sink_settings settings;
    static const struct {
        const char *text;
        bool good;
    } cases[] = {
        {"opensearch: {servers: ['http://127.0.0.1:9200', 'http://[::1]'], index: a}", true},
        {"opensearch: {servers: [http://search.example], index: a, without_tls: allow}", true},
        {"opensearch: {servers: [http://search.example], index: a}", false},
        {"opensearch: {servers: [http://127.0.0.1.example], index: a}", false},
        {"opensearch: {servers: [https://a.example, http://127.0.0.1], index: a}", false},
        {"opensearch: {servers: ['https://user:secret@a.example'], index: a}", false},
        {"opensearch: {servers: [https://a.example], index: 'logs-*'}", false},
        {"opensearch: {servers: [https://a.example], index: _all}", false},
        {"opensearch: {servers: [https://a.example], index: a, user: sink}", false},
        {"jetstream: {servers: [nats://a.example], stream: A, subject: a}", false},
        {"jetstream: {servers: [tls://a.example], stream: A, subject: 'a.>'}", false},
        {"jetstream: {servers: [tls://a.example], stream: A, subject: a}\nopensearch: {servers: [https://a.example], index: a}",
         false},
        {"", false},
    };
    char message[YAML_TREE_ERROR_MAX];
    struct buf text = {0};
    (void)state;
    for (size_t i = 0; i < countof(cases); i++) {
        buf_clear(&text);
        buf_put_format(&text, "version: 1\nkey_file: k\nnodes: [{address: 'tcp://a.example:1', key: '%040d'}]\n%s\n", 0,
                       cases[i].text);
        if ((sink_settings_parse(&settings, bytes_of_buf(&text), "file", message) == OK) != cases[i].good)
            fail_msg("%s", cases[i].text);
    }
    for (int i = 0; i < 2; i++) {
        buf_clear(&text);
        assert_int_equal(dir_read(&text, "deploy/examples/sink", i ? "opensearch.yaml" : "jetstream.yaml", 10000), OK);
        assert_int_equal(sink_settings_parse(&settings, bytes_of_buf(&text), "file", message), OK);
        assert_true(settings.opensearch == i && settings.cluster.tls && !settings.personal);
    }
    buf_free(&text);
}

#define SCENE(test) cmocka_unit_test_setup_teardown(test, scene_open, scene_close)

int main(void) {
    const struct CMUnitTest tests[] = {
        SCENE(test_a_pass_writes_only_differences),
        SCENE(test_the_session_before_a_pass_never_overrules_it),
        SCENE(test_a_sweep_keeps_what_another_node_has_sent),
        SCENE(test_the_end_of_one_version),
        SCENE(test_a_version_that_is_left_out_removes_the_one_before),
        SCENE(test_removals_go_first),
        SCENE(test_time),
        cmocka_unit_test(test_settings),
    };
    return sodium_init() < 0 ? 1 : cmocka_run_group_tests(tests, NULL, NULL);
}
