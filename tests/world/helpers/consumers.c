#include "tests/world/helpers/consumers.h"

#include "node/control/requests_objects.h"
#include "node/client/link.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#define LABELS  (1u << TLP_CLEAR | 1u << TLP_GREEN | 1u << TLP_AMBER | 1u << TLP_AMBER_STRICT)
#define WAIT_MS 60000

static void told(struct consumer *consumer, const char *text, size_t node, bool elsewhere) {
    char *end;
    const char *at = strstr(text, "'v");
    unsigned long number = at ? strtoul(at + 2, &end, 10) : 0;
    if (!at || strncmp(end, ".example'", 9) != 0) return;
    assert_true(number < CONSUMER_VALUES_MAX);
    bool again = consumer->seen[number] != 0;
    if (again && (!elsewhere || consumer->seen[number] == node + 1))
        fail_msg("%s is told of v%lu.example twice", consumer->name, number);
    consumer->repeats += again;
    consumer->seen[number] = (uint8_t)(node + 1);
}

struct showing {
    struct consumer *consumer;
    size_t node;
    bool taxii;
    uint64_t last_us;
};

static enum err record_take(void *context, const struct page_record *record) {
    struct showing *page = context;
    static struct item item;
    char text[4096];
    if (page_record_gone(record)) return OK;
    assert_int_equal(item_decode(&item, record->encoded), OK);
    page->last_us = record->added_us;
    (void)snprintf(text, sizeof text, "%.*s", (int)item.text.size, (const char *)item.text.data);
    told(page->consumer, text, page->node, page->taxii);
    return OK;
}

static void ask(struct world *world, struct showing *page, struct link_question question) {
    struct link_end end;
    question.timeout_ms = WAIT_MS;
    question.part = link_page;
    question.context = &(struct link_records){record_take, page};
    assert_int_equal(link_once(world_dir(world, page->node), &question, &end), OK);
    if (end.err != OK) fail_msg("%s is refused: %s", page->consumer->name, end.why);
}

void consumer_taxii(struct world *world, size_t node, struct consumer *consumer) {
    struct showing page = {.consumer = consumer, .node = node, .taxii = true};
    struct told_page_end end = {.more = true};
    while (end.more) {
        const struct ask_page asked = {.after = end.after,
                                       .after_us = end.after ? 0 : consumer->after_us,
                                       .labels = LABELS,
                                       .limit = 100,
                                       .exit = POLICY_TAXII,
                                       .who = bytes_of_text(consumer->name),
                                       .scope.any = true};
        ask(world, &page, *QUESTION_OF(PAGE, ask_page, &asked, TOLD(told_page_end, &end)));
    }
    if (page.last_us) consumer->after_us = page.last_us;
}

static void begin_anew(struct consumer *consumer) {
    memset(consumer->seen, 0, sizeof consumer->seen);
    consumer->resets++;
}

void consumer_feed(struct world *world, size_t node, struct consumer *consumer) {
    struct showing page = {.consumer = consumer, .node = node};
    struct fetch_end end = {.more = true};
    while (end.more) {
        const struct fetch_question question = {.exit = POLICY_LIVE,
                                                .who = bytes_of_text(consumer->name),
                                                .labels = LABELS,
                                                .limit = 100,
                                                .at = consumer->at,
                                                .scope.any = true,
                                                .fresh = !consumer->begun,
                                                .kind = FETCH_KIND_TOKEN};
        ask(world, &page, *QUESTION_OF(TAKE, fetch_question, &question, TOLD(fetch_end, &end)));
        if (end.reset) begin_anew(consumer);
        consumer->at = end.at;
        consumer->begun = true;
    }
}

void consumer_subscription(struct world *world, size_t node, struct consumer *consumer) {
    const char *line = world_must(world, node, "feed --subscription %s --json", consumer->name);
    char text[4096];
    while (*line) {
        const char *end = strchr(line, '\n');
        assert_non_null(end);
        (void)snprintf(text, sizeof text, "%.*s", (int)(end - line), line);
        if (strcmp(text, "{\"reset\":true}") == 0)
            begin_anew(consumer);
        else
            told(consumer, text, node, false);
        line = end + 1;
    }
}

void consumer_has(const struct consumer *consumer, unsigned count) {
    for (unsigned i = 0; i < count; i++)
        if (!consumer->seen[i]) fail_msg("%s was never told of v%u.example", consumer->name, i);
}
