#include "node/engine/sharing/siblings/two_persons.h"

#include "node/base/dir.h"
#include "node/engine/base/policy/policy_gain.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/siblings/shared_access.h"

#include <stdio.h>
#include <string.h>

/* The acts for which the policy can require a second person's approval. The order is fixed: an act's index is its bit in the stored
   set of such acts. */
static const char *const acts[] = {"sign", "close", "erase"};
#define ACT_COUNT countof(acts)

static uint64_t bits_of(const struct policy_names *names) {
    uint64_t bits = 0;
    for (size_t i = 0; i < ACT_COUNT; i++) bits |= (uint64_t)policy_names_has(names, bytes_of_text(acts[i])) << i;
    return bits;
}

static bool file_bits(uint64_t *out, struct bytes file) {
    struct policy_settings *settings = policy_text_parse(file);
    const bool parsed = settings != NULL;
    if (parsed) *out = bits_of(&settings->two_persons);
    policy_text_free(settings);
    return parsed;
}

static enum err enforce(struct engine *engine, uint64_t bits) {
    struct policy_names *names = &engine->policy.two_persons;
    names->count = 0;
    for (size_t i = 0; i < ACT_COUNT; i++)
        if (bits >> i & 1) snprintf(names->names[names->count++], POLICY_NAME_BYTES, "%s", acts[i]);
    if (bits == two_persons_of(engine)->in_force) return OK;
    two_persons_of(engine)->in_force = bits;
    struct store_batch *batch = store_batch_new(engine->store);
    rows_put_numbers(batch, ROW_KEY(ROW_TWO_PERSONS), &bits, 1);
    store_commit(engine->store, batch, 0);
    return OK;
}

enum err two_persons_load(struct engine *engine) {
    struct two_persons *state = two_persons_of(engine);
    enum err err = rows_get_numbers(engine->store, ROW_KEY(ROW_TWO_PERSONS), &state->in_force, 1, NULL);
    state->in_file = bits_of(&engine->policy.two_persons);
    return err == OK ? enforce(engine, state->in_force | state->in_file) : err;
}

void two_persons_adopt(struct engine *engine, struct bytes file, bool here) {
    uint64_t bits;
    if (!file_bits(&bits, file)) return;
    if (here) two_persons_of(engine)->in_file = bits;
    if (enforce(engine, two_persons_of(engine)->in_force | bits) != OK) engine_fail(engine, "out of memory for two_persons");
}

bool two_persons_contested(const struct engine *engine) {
    return (two_persons_of(engine)->in_force & ~two_persons_of(engine)->in_file) != 0;
}

/* Converts a comma-separated list of acts to a bit set. Returns 0 if any word in the list is not an act that currently needs two
   persons at this node. */
static uint64_t bits_in_force(const struct engine *engine, struct bytes list) {
    const uint64_t in_force = bits_of(&engine->policy.two_persons);
    uint64_t ended = 0;
    do {
        const struct bytes act = fields_split(&list, ',');
        size_t i = 0;
        while (i < ACT_COUNT && !bytes_equal_text(act, acts[i])) i++;
        if (i == ACT_COUNT || (in_force >> i & 1) == 0) return 0;
        ended |= (uint64_t)1 << i;
    } while (list.size > 0);
    return ended;
}

bool two_persons_in_force(const struct engine *engine, struct bytes list) { return bits_in_force(engine, list) != 0; }

void two_persons_list(const struct engine *engine, char out[static TWO_PERSONS_LIST_BYTES]) {
    const struct policy_names *names = &engine->policy.two_persons;
    size_t used = 0;
    *out = 0;
    for (size_t i = 0; i < names->count && used < TWO_PERSONS_LIST_BYTES; i++)
        used += (size_t)snprintf(out + used, TWO_PERSONS_LIST_BYTES - used, "%s%s", i > 0 ? ", " : "", names->names[i]);
}

enum err two_persons_end(struct engine *engine, struct bytes list) {
    struct two_persons *state = two_persons_of(engine);
    SCOPED struct buf file = {0};
    const uint64_t ended = bits_in_force(engine, list);
    if (ended == 0) return ERR_NOT_FOUND;
    const bool read = policy_here(&file, engine) == OK && file_bits(&state->in_file, bytes_of_buf(&file));
    if (!read || (ended & state->in_file)) return ERR_DENIED;
    enum err err = enforce(engine, state->in_force & ~ended);
    if (err == OK) policy_tell(engine);
    return err;
}

void two_persons_matters(struct engine *engine, const struct matter_visitor *visitor) {
    const struct two_persons *state = two_persons_of(engine);
    struct matter matter = {.source = secrecy_of_agency()};
    char list[32] = "", node[9];
    if (!two_persons_contested(engine)) return;
    for (size_t i = 0; i < ACT_COUNT; i++) {
        const size_t size = strlen(list);
        if ((state->in_force & ~state->in_file) >> i & 1)
            snprintf(list + size, sizeof list - size, "%s%s", size ? "," : "", acts[i]);
    }
    hex_encode(node, bytes_of(engine->node_id, 4));
    matter_id(&matter, MATTER_SIGNATURE, "two-persons-%s", node);
    matter_cause(&matter, "policy.two-persons",
                 DIR_POLICY " lacks two_persons: [%s], which stays in force at this node until two persons end it. Until then, "
                            "changes of this file are not sent to the agency's other nodes",
                 list);
    matter_command(&matter, "comity grant one-person %s", list);
    visitor->visit(visitor->context, &matter);
}
