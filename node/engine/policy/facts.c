#include "node/engine/policy/facts.h"

#include "node/engine/runtime/runtime.h"
#include "node/engine/policy/agreements.h"
#include "node/engine/policy/groups.h"
#include "node/engine/policy/suspended.h"

#include <string.h>

#define PERMISSIONS_MAX 256

enum { SLOT_READER, SLOT_AUTHOR }; /* of agreements */

/* Can each node of this agency be sealed to with ML-KEM beside X25519? */
static bool ml_kem_reaches(const struct engine *engine, const uint8_t *agency_id) {
    const struct agency *agency = engine_agency(engine, agency_id);
    size_t nodes = 0, reached = 0;
    for (size_t i = 0; agency && i < agency->node_count; i++) {
        const uint8_t *node_id = agency->nodes[i].id;
        const struct prekey *prekey = agency->nodes[i].revoked ? NULL : gossip_prekey(engine->gossip, node_id);
        if (!prekey || memcmp(node_id, engine->node_id, NODE_ID_BYTES) == 0) continue;
        nodes++;
        for (size_t k = 0; k < kem_keys_of(engine)->count; k++) {
            const struct pair_key *key = &kem_keys_of(engine)->list[k];
            reached += memcmp(key->node_id, node_id, NODE_ID_BYTES) == 0 && key->prekey_id == prekey->id;
        }
    }
    return nodes > 0 && reached == nodes;
}

static uint64_t serials;

void policy_context_fill(struct policy_facts *out, struct engine *engine, enum policy_exit exit, const uint8_t *agency_id) {
    struct policy_reader *reader = &out->reader;
    *out = (struct policy_facts){.context = {.settings = &engine->policy, .now_ms = engine_wall_ms(engine)}, .serial = ++serials};
    *reader = (struct policy_reader){.exit = exit, .recipients = 1, .named = true, .agency = &engine->policy.own};
    if (agency_id) {
        memcpy(reader->agency_id, agency_id, AGENCY_ID_BYTES);
        reader->name = engine_agency_name(engine, agency_id);
        reader->agency = policy_settings_agency(&engine->policy, reader->name);
        reader->suspended = partner_suspended(engine, agency_id);
        if (engine_agency_by_policy(engine, agency_id)) reader->label_max = engine->policy.introductions.label_max;
        if (exit == POLICY_PUBLISH || exit == POLICY_RESHARE) reader->ml_kem = ml_kem_reaches(engine, agency_id);
        reader->agreement_count = agreements_facts(engine, SLOT_READER, agency_id, &reader->agreements);
    }
    /* A group whose roster this node lacks is not in the facts, so its objects are refused. */
    reader->group_count = groups_facts(engine, exit, agency_id ? agency_id : engine->agency_id, &reader->groups);
}

void policy_context_author(struct policy_facts *facts, struct engine *engine, const uint8_t author_id[static AGENCY_ID_BYTES]) {
    static struct policy_permission permissions[PERMISSIONS_MAX];
    struct policy_context *context = &facts->context;
    facts->serial = ++serials;
    context->author_agreement_count = agreements_facts(engine, SLOT_AUTHOR, author_id, &context->author_agreements);
    if (facts->reader.exit != POLICY_RESHARE) return;
    /* The author's permissions for this agency to pass objects on to the reader. Only the author can give them for its objects. */
    context->permissions = permissions;
    context->permission_count = permission_facts(engine, permissions, PERMISSIONS_MAX, NULL, author_id, facts->reader.agency_id);
}

bool policy_object_of(struct policy_object *out, struct marks *marks, const struct item *item) {
    *out = (struct policy_object){
        .tlp = item->tlp, .valid_until_ms = item->valid_until_ms, .id = item->id, .type = item->type, .marks = marks};
    if (marks_decode(marks, item->marks) != OK) return false;
    if (item->marks.size == 0) out->marks = NULL;
    return true;
}
