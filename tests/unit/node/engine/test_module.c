/* A module needs only its own declarations and a row: the row gives it state in each engine and connection, and wakes the loop for
   it. */
#include "node/engine/base/runtime/runtime.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>

#include <cmocka.h>

struct timer {
    uint64_t due_ms;
    uint64_t wake_ms; /* the time that `work` passes to engine_wake_at; 0: it does not call it */
    bool busy;
};
MODULE_STATE(timer);
MODULE_STATE_AS(other_timer, timer);
struct visit {
    unsigned count;
};
CLIENT_STATE(visit);
struct cache {
    unsigned hits;
};
MODULE_LATE_STATE(cache);

static uint64_t timer_due_ms(const struct engine *engine) { return timer_of(engine)->due_ms; }
static uint64_t other_due_ms(const struct engine *engine) { return other_timer_of(engine)->due_ms; }
static bool other_busy(const struct engine *engine) { return other_timer_of(engine)->busy; }

static void timer_work(struct engine *engine) {
    if (timer_of(engine)->wake_ms) engine_wake_at(engine, timer_of(engine)->wake_ms);
}

static void other_work(struct engine *engine) {
    if (other_timer_of(engine)->wake_ms) engine_wake_at(engine, other_timer_of(engine)->wake_ms);
}

static const struct module table[] = {
    {.name = "timer", .state = {&timer_slot, sizeof(struct timer)}, .work = timer_work, .due_ms = timer_due_ms},
    {.name = "without state"},
    {.name = "cache", .state = {&cache_slot, 0}, .client = {&visit_slot, sizeof(struct visit)}},
    {.name = "other timer",
     .state = {&other_timer_slot, sizeof(struct timer)},
     .work = other_work,
     .due_ms = other_due_ms,
     .busy = other_busy},
    {0},
};
static const struct modules modules = {.table = table};

static struct engine *engine_make(void) {
    struct engine *engine = calloc(1, sizeof *engine);
    assert_non_null(engine);
    engine->modules = &modules;
    assert_int_equal(modules_new(engine, &modules), OK);
    return engine;
}

static void engine_drop(struct engine *engine) {
    modules_end(engine, &modules);
    assert_null(timer_of(engine));
    free(engine);
}

static void states_are_separate(void **state) {
    (void)state;
    struct engine *one = engine_make(), *two = engine_make();
    struct cache cache = {0};
    timer_of(one)->due_ms = 7;
    assert_int_equal(timer_of(one)->due_ms, 7);
    assert_int_equal(other_timer_of(one)->due_ms, 0);
    assert_int_equal(timer_of(two)->due_ms, 0);

    cache_set(one, &cache); /* modules_end must not free it */
    assert_ptr_equal(cache_of(one), &cache);
    assert_null(cache_of(two));

    for (size_t i = 0; i < 2; i++) assert_int_equal(modules_client_new(&modules, &one->clients[i]), OK);
    visit_of(&one->clients[0])->count = 3;
    assert_int_equal(visit_of(&one->clients[1])->count, 0);
    for (size_t i = 0; i < 2; i++) modules_client_end(&modules, &one->clients[i]);
    engine_drop(one);
    engine_drop(two);
}

static void the_earliest_module_wakes_the_loop(void **state) {
    (void)state;
    struct engine *engine = engine_make();
    timer_of(engine)->due_ms = other_timer_of(engine)->due_ms = UINT64_MAX;
    modules_round_begin(engine);
    modules_work(engine);
    assert_int_equal(modules_due_ms(engine), UINT64_MAX);
    timer_of(engine)->due_ms = 500;
    other_timer_of(engine)->due_ms = 900;
    assert_int_equal(modules_due_ms(engine), 500);
    other_timer_of(engine)->due_ms = 200;
    assert_int_equal(modules_due_ms(engine), 200);
    other_timer_of(engine)->busy = true;
    assert_int_equal(modules_due_ms(engine), 0);
    engine_drop(engine);
}

static void a_request_to_wake_lasts_one_round_whichever_module_makes_it(void **state) {
    (void)state;
    struct engine *engine = engine_make();
    timer_of(engine)->due_ms = other_timer_of(engine)->due_ms = UINT64_MAX;
    const uint64_t rounds[][3] = {{300, 700, 300}, {700, 400, 400}, {0, 900, 900}, {0, 0, UINT64_MAX}};
    for (size_t i = 0; i < countof(rounds); i++) {
        timer_of(engine)->wake_ms = rounds[i][0];
        other_timer_of(engine)->wake_ms = rounds[i][1];
        modules_round_begin(engine);
        modules_work(engine);
        assert_int_equal(modules_due_ms(engine), rounds[i][2]);
    }
    modules_round_begin(engine);
    engine_wake_at(engine, 200); /* as a deferred reply does, before the modules work */
    modules_work(engine);
    assert_int_equal(modules_due_ms(engine), 200);
    engine_drop(engine);
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(states_are_separate), cmocka_unit_test(the_earliest_module_wakes_the_loop),
                                       cmocka_unit_test(a_request_to_wake_lasts_one_round_whichever_module_makes_it)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
