#define _GNU_SOURCE /* memmem */
#include "node/engine/sharing/publish/outgoing.h"

#include "gossip/statements/share.h"
#include "node/engine/base/ownlog/statement.h"
#include "node/engine/sharing/publish/sender.h"
#include "node/engine/sharing/publish/stricter.h"
#include "node/engine/base/runtime/acting.h"
#include "node/engine/base/runtime/commonplace.h"
#include "node/formats/stix/named.h"

/* `words` stand for the statement, whose own text is not read. */
static void words_judge(struct engine *engine, struct stricter_question question, enum tlp tlp, struct stricter_answer *out) {
    const struct item item = {.type = bytes_of_text(STRICTER_WORDS_TYPE), .tlp = tlp};
    question.item = &item;
    stricter_judge(engine, &question, out);
}

struct typed {
    struct bytes said;
    struct buf words;
};

static void on_typed(void *context, struct bytes text) {
    struct typed *typed = context;
    if (text.size == 0 || !memmem(typed->said.data, typed->said.size, text.data, text.size)) return;
    buf_put(&typed->words, text);
    buf_put_u8(&typed->words, '\n');
}

enum err outgoing_statement(struct engine *engine, const struct statement *statement) {
    const struct acting *acting = acting_of(engine);
    const struct bytes readers = bytes_of(statement->agencies, statement->agency_count * AGENCY_ID_BYTES);
    struct typed typed = {.said = statement->text};
    struct sender user;
    /* A share is its author's text, and goes by its author's permission. */
    if (!acting->client || readers.size == 0 || statement->judged || strcmp(statement->type, SHARE_TYPE) == 0) return OK;
    packed_strings(acting->body, on_typed, &typed);
    struct stricter_answer answer = {.err = OK};
    enum err err = buf_result(&typed.words);
    if (err == OK && typed.words.size > 0) {
        const struct stricter_question question = {.user = &user, .readers = readers, .words = bytes_of_buf(&typed.words)};
        err = sender_of_client(&user, acting->client, acting_client_of(acting->client)->own_source);
        if (err == OK) words_judge(engine, question, statement->tlp, &answer);
    }
    buf_free(&typed.words);
    if (err != OK) return err;
    if (answer.err == ERR_BUSY) return server_refuse_as(acting->client, ERR_BUSY, "node.starting");
    if (answer.err != ERR_DENIED) return answer.err;
    const uint8_t *reader =
        readers.data + (readers.size > AGENCY_ID_BYTES && agency_is_own(engine, readers.data)) * AGENCY_ID_BYTES;
    return acting_refuse(engine, server_refuse_as(acting->client, ERR_DENIED, "message.policy",
                                                  WITH(agency, engine_agency_name(engine, reader)), WITH(rule, answer.rule),
                                                  WITH(reason, answer.reason)));
}

enum err outgoing_to_group(struct engine *engine, struct client *client, struct bytes group, const uint8_t *group_id,
                           struct bytes words, enum tlp tlp, struct bytes own_source) {
    static const uint8_t anybody[AGENCY_ID_BYTES];
    struct sender user;
    struct stricter_answer answer;
    const enum err err = sender_of_client(&user, client, own_source);
    if (err != OK || words.size == 0) return err;
    const struct stricter_question question = {
        .user = &user, .readers = bytes_of(group_id ? group_id : anybody, AGENCY_ID_BYTES), .more_readers = true, .words = words};
    words_judge(engine, question, tlp, &answer);
    if (answer.relies) stricter_record(engine, NULL, client, &user);
    if (answer.err == ERR_BUSY) return server_refuse_as(client, ERR_BUSY, "node.starting");
    if (answer.err != ERR_DENIED) return answer.err;
    return server_refuse_as(client, ERR_DENIED, "message.policy", WITH(agency, group), WITH(rule, answer.rule),
                            WITH(reason, answer.reason));
}

bool outgoing_reason(struct engine *engine, struct bytes reason, enum tlp tlp, struct bytes readers) {
    struct sender node;
    struct stricter_answer answer;
    if (!sender_take(&node, &(struct ask_publish){0})) return false;
    words_judge(engine, (struct stricter_question){.user = &node, .readers = readers, .words = reason}, tlp, &answer);
    return answer.err == OK;
}
