/* The policy checks messages that contain free text (requests for information and their answers) and messages about an object. It
   treats them as objects with their own marks. */
#include "node/engine/base/ledger/ledger.h"
#include "node/engine/sharing/publish/addressing.h"
#include "node/engine/base/ownlog/node_levels.h"
#include "node/engine/sharing/publish/omitted.h"
#include "node/engine/sharing/publish/sender.h"
#include "node/engine/base/runtime/acting.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/exchange/leaving.h"
#include "node/engine/sharing/exchange/dialogue.h"

#include <string.h>

/* The policy's verdict on the last message checked, and its recipient; static because they are large and there is one thread. */
static struct verdict verdict;
static uint8_t reader[AGENCY_ID_BYTES];

static bool allowed(struct engine *engine, const struct dialogue_said *said, struct ledger_basis *cause) {
    const struct item item = {.type = bytes_of_text(said->type), .tlp = said->tlp, .marks = bytes_of_buf(&said->encoded)};
    const struct leaving_question leaving = {.item = &item, .exception = acting_of(engine)->exception, .reply = said->known_there};
    memcpy(reader, said->to, AGENCY_ID_BYTES);
    if (!leaving_allowed(engine, &leaving, reader, &verdict, cause)) return false;
    if (!said->known_there) acting_undeclared(engine, acting_without(engine, REQUEST_DISCLOSES));
    ledger_basis_add(cause, &item, NULL);
    return true;
}

bool dialogue_gate_leaves_out(struct engine *engine, const struct dialogue_said *said) {
    if (!level_leave_out(engine, said->to, &(struct item){.type = bytes_of_text(said->type)}, &verdict)) return false;
    memcpy(reader, said->to, AGENCY_ID_BYTES);
    omitted_basic(engine, said->to);
    return true;
}

enum err dialogue_gate(struct engine *engine, struct dialogue_said *said, struct ledger_basis *cause) {
    for (;;) {
        buf_clear(&said->encoded);
        enum err err = marks_empty(said->marks) ? OK : marks_write(&said->encoded, said->marks);
        if (err != OK || memcmp(said->to, engine->agency_id, AGENCY_ID_BYTES) == 0 || allowed(engine, said, cause)) return err;
        if (said->kept_until_ms == 0 || said->marks->retain_until_ms != 0 || strcmp(verdict.rule, "agreement.retention") != 0)
            return ERR_DENIED;
        said->marks->retain_until_ms = said->kept_until_ms;
    }
}

enum err dialogue_gate_person(struct engine *engine, struct store_batch *batch, const struct dialogue_said *said,
                              const struct schema *schema) {
    struct dialogue_person *person = said->person;
    struct sender user;
    struct stricter_answer answer;
    struct buf text = {0};
    if (!said->of_group && !addressing_agencies(engine, bytes_of(said->to, AGENCY_ID_BYTES))) return ERR_DENIED;
    enum err err = sender_of_client(&user, person->client, person->own_source);
    if (err == OK) err = schema_write(&text, schema, said->message);
    const struct item item = {
        .type = bytes_of_text(said->type), .tlp = said->tlp, .text = bytes_of_buf(&text), .marks = bytes_of_buf(&said->encoded)};
    const struct stricter_question question = {.user = &user, .item = &item, .readers = bytes_of(said->to, AGENCY_ID_BYTES)};
    if (err == OK) stricter_judge(engine, &question, &answer);
    buf_free(&text);
    if (err != OK) return err;
    if (answer.err == ERR_DENIED)
        return acting_refuse(engine, server_refuse_as(person->client, ERR_DENIED, "message.policy",
                                                      WITH(agency, engine_agency_name(engine, said->to)), WITH(rule, answer.rule),
                                                      WITH(reason, answer.reason)));
    if (answer.err == OK) stricter_record(engine, batch, person->client, &user);
    return answer.err;
}

enum err dialogue_gate_refuse(const struct engine *engine, struct client *client) {
    if (acting_of(engine)->refused) return ERR_DENIED; /* not by the policy */
    return server_refuse_as(client, ERR_DENIED, "message.policy", WITH(agency, engine_agency_name(engine, reader)),
                            WITH(rule, verdict.rule), WITH(reason, verdict.reason));
}
