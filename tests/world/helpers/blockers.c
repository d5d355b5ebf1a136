#include "tests/world/helpers/blockers.h"

#include "node/base/moment.h"
#include "node/formats/values/observable.h"
#include "tests/world/parts.h"

#include <ctype.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

const char *said_id(unsigned id) {
    static char text[64];
    snprintf(text, sizeof text, "indicator--6b1d7c30-52e4-4a9f-8d17-%012u", id);
    return text;
}

void said_publish(struct world *world, size_t node, struct said said) {
    char created[MOMENT_TEXT_BYTES], now[MOMENT_TEXT_BYTES], from[MOMENT_TEXT_BYTES], until[64] = "", text[1024];
    moment_text(created, world->start_ms - HOUR);
    moment_text(now, world_now_ms(world));
    moment_text(from, said.starts_ms ? world_now_ms(world) + said.starts_ms : world->start_ms - HOUR);
    if (said.expires_ms) snprintf(until, sizeof until, ",\"valid_until\":\"%s\"", world_date(world, said.expires_ms));
    snprintf(text, sizeof text,
             "{\"type\":\"indicator\",\"spec_version\":\"2.1\",\"id\":\"%s\",\"created\":\"%s\",\"modified\":\"%s\","
             "\"valid_from\":\"%s\"%s,\"pattern_type\":\"stix\",\"pattern\":\"[%s:value = '%s']\"%s}",
             said_id(said.id), created, now, from, until, isdigit(said.value[0]) ? "ipv4-addr" : "domain-name", said.value,
             said.more ? said.more : "");
    world_must(world, node, "publish %s %s --own-source 'our own sensors'", world_file(world, "said.json", text),
               said.how ? said.how : "--tlp green --to-all");
    world_run(world, 2 * SECOND);
}

void asker_exchange(struct asker *asker, const struct link_question *question) {
    struct frame frame;
    struct buf body = {0};
    assert_int_equal(schema_write(&body, question->schema, question->record), OK);
    assert_int_equal(channel_send(&asker->channel, question->type, 1, bytes_of_buf(&body)), OK);
    buf_free(&body);
    for (;;) {
        assert_int_equal(channel_wait(&asker->channel, &frame, MINUTE), OK);
        assert_int_not_equal(frame.type, FRAME_ANSWER_ERROR);
        if (frame.type == FRAME_ANSWER_DONE) break;
        if (question->part) assert_int_equal(question->part(question->context, &frame), OK);
    }
    if (question->told) assert_int_equal(schema_read(question->told, question->told_schema, frame.body), OK);
}

static enum err changes_keep(void *context, const struct frame *frame) {
    buf_put(context, frame->body);
    return OK;
}

static void change_apply(struct blocker *blocker, const struct blocklist_change *change) {
    struct buf text = {0};
    size_t at = 0;
    while (at < blocker->count && blocker->values[at].key != change->key) at++;
    assert_int_equal(at == blocker->count, change->value.value.size > 0);
    if (at < blocker->count) {
        blocker->values[at] = blocker->values[--blocker->count];
        return;
    }
    assert_true(blocker->count++ < BLOCKER_VALUES_MAX);
    observable_text(&text, change->value);
    blocker->values[at].key = change->key;
    snprintf(blocker->values[at].value, sizeof blocker->values[at].value, "%.*s", (int)text.size, (const char *)text.data);
    buf_free(&text);
}

void blocker_follow(struct blocker *blocker, struct asker *asker) {
    struct buf changes = {0};
    struct blocklist_change change;
    const struct ask_blocklist ask = {.position = blocker->told.position};
    asker_exchange(asker, QUESTION_OF(BLOCKLIST, ask_blocklist, &ask, .part = changes_keep, .context = &changes,
                                      TOLD(told_blocklist, &blocker->told)));
    if (blocker->told.reset) blocker->count = 0;
    for (struct pack_reader reader = pack_reader_of(bytes_of_buf(&changes)); reader.cursor.left > 0;) {
        assert_true(schema_next(&change, blocklist_change_schema(), &reader));
        change_apply(blocker, &change);
    }
    assert_false(blocker->told.more);
    buf_free(&changes);
}

bool blocker_has(const struct blocker *blocker, const char *value) {
    for (size_t i = 0; i < blocker->count; i++)
        if (strcmp(blocker->values[i].value, value) == 0) return true;
    return false;
}
