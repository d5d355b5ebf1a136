#include "node/engine/serving/query/selection_flaws.h"

#include "crypto/units.h"
#include "node/base/log.h"
#include "node/base/texts.h"
#include "node/control/matter.h"
#include "node/engine/holdings/blocking/sight.h"
#include "node/engine/base/policy/groups.h"
#include "node/engine/base/policy/principals.h"
#include "node/engine/base/policy/secrecy_of.h"
#include "node/engine/serving/query/plan.h"
#include "node/engine/serving/query/selection.h"
#include "node/engine/base/runtime/carried.h"
#include "node/engine/base/runtime/list_rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/siblings/shared_pins.h"
#include "node/formats/values/own_list.h"
#include "node/hook/settings/hook_file.h"

#include <stdio.h>
#include <string.h>

#define POLLED_MS (26 * HOUR_MS) /* some tools poll once a day */

/* --- what this node knows --- */

struct scene {
    struct filter_scene filter;
    struct engine *engine;
    const struct principal *principal;
    struct buf names;
    struct arena ids;
};

static void name_add(struct scene *scene, struct filter_name name) {
    if (name.id) name.id = arena_copy(&scene->ids, bytes_of(name.id, AGENCY_ID_BYTES)).data;
    buf_put_raw(&scene->names, &name, sizeof name);
}

/* Partners' names are suggested only to people who can list them. A group that the principal may not see is not known to it. */
static void names_gather(struct scene *scene) {
    struct engine *engine = scene->engine;
    const bool told = scene->principal->role & (BY_LOGIN | BY_ANALYSTS);
    const struct carried *carried = carried_of(engine);
    const struct list_rows *lists = list_rows_of(engine);
    uint8_t id[AGENCY_ID_BYTES];
    struct pin pin;
    name_add(scene, (struct filter_name){bytes_of_text(engine->own_name), engine->agency_id, .told = true});
    name_add(scene, (struct filter_name){.name = bytes_of_text(CONTROL_NAMELESS)});
    list_author(id, own_list(engine->agency_id));
    name_add(scene, (struct filter_name){bytes_of_text(OWN_LIST_AUTHOR), id, .told = true});
    for (size_t i = 0; i < engine->name_count; i++)
        name_add(scene, (struct filter_name){bytes_of_text(engine->names[i].name), engine->names[i].agency_id, .told = told});
    for (size_t i = 0; carried && i < carried->author_count; i++)
        name_add(scene, (struct filter_name){bytes_of_text(carried->authors[i].name), carried->authors[i].id, .told = told});
    for (size_t i = 0; i < lists->count; i++) {
        if (!list_kept(lists->rows[i].id)) continue;
        list_author(id, lists->rows[i].id);
        name_add(scene, (struct filter_name){bytes_of_text(lists->rows[i].author), id, .told = scene->principal->role == BY_LOGIN});
    }
    for (size_t i = 0; (i = dialogue_next(engine, &dialogue_pins, i, NULL, 0, &pin)) != SIZE_MAX; i++)
        if (!engine_agency(engine, pin.agency_id)) name_add(scene, (struct filter_name){pin.name, pin.agency_id, .former = true});
    for (size_t i = 0; i < groups_of(engine)->count; i++) {
        const struct group_known *known = groups_of(engine)->list[i];
        const struct scope *scope = &scene->principal->scope;
        const struct bytes group = bytes_of(known->id, HASH_BYTES);
        if (scope_takes(scope, group) && !(scope->withheld & secrecy_group_kinds(engine, group)))
            name_add(scene, (struct filter_name){bytes_of_text(group_name(known)), .group = true, .told = told});
    }
    scene->filter.names = scene->names.failed ? NULL : (const struct filter_name *)(const void *)scene->names.data;
    scene->filter.name_count = scene->names.size / sizeof(struct filter_name);
}

/* What cannot be read may have the value. */
static bool stored(void *context, const char *field, struct bytes value) {
    const struct scene *scene = context;
    struct walk walk = {.engine = scene->engine, .depth = WALK_OBJECTS, .backwards = true};
    struct selection selection = {0};
    struct filter_problem problem;
    struct object_view view;
    SCOPED struct buf text = {0};
    struct sight sight;
    filter_and(&text, field, "=", value);
    bool found = text.failed || filter_parse(&selection.asked, bytes_of_buf(&text), &problem) != OK;
    struct plan plan = {.filters = {selection.asked}};
    sight_of_person(&sight, scene->engine, scene->principal);
    plan_walk(&plan, &walk);
    while (!found && walk_next(&walk, &view)) found = selection_matches(&selection, &sight, &view) && sight_shows(&sight, &view);
    found |= walk_end(&walk) != OK;
    plan_free(&plan);
    selection_free(&selection);
    return found;
}

/* Without a principal the scene is the operator's, for filters that are kept. */
static void scene_open(struct scene *out, struct engine *engine, const struct principal *principal, enum policy_exit exit) {
    static struct principal operator;
    principal_of_login(&operator, 0);
    *out = (struct scene){{.stored = stored, .context = out, .kept = !principal}, engine,
                          .principal = principal ? principal : &operator};
    out->filter.use = exit == POLICY_BLOCKING ? FILTER_FOR_BLOCKING : exit == POLICY_LIST ? FILTER_FOR_VALUES : FILTER_FOR_OBJECTS;
}

static void scene_close(struct scene *scene) {
    buf_free(&scene->names);
    arena_free(&scene->ids);
}

/* --- requests --- */

static struct polled_flaw flaw_of(const char *who, const struct filter_flaw *flaw) {
    struct polled_flaw out = {.field = flaw->field};
    snprintf(out.who, sizeof out.who, "%s", who);
    log_escape(out.value, sizeof out.value, flaw->value);
    return out;
}

/* A tool has one place, so that it cannot push out the others. */
static void poll_note(struct engine *engine, const struct principal *principal, const struct filter_flaw *flaw) {
    struct polled_flaw *all = selection_flaws_of(engine)->polled, *place = all;
    for (struct polled_flaw *each = all; each < all + FLAWS_POLLED_MAX && strcmp(place->who, principal->name) != 0; each++)
        if (each->until_ms < place->until_ms || strcmp(each->who, principal->name) == 0) place = each;
    *place = flaw_of(principal->name, flaw);
    place->token = principal->role == BY_TOKEN;
    place->until_ms = engine_monotonic_ms(engine) + POLLED_MS;
}

enum err selection_flaws_check(struct engine *engine, struct client *client, const struct filter *filter, enum policy_exit exit) {
    const struct principal *principal = &client->principal;
    const bool polls = principal->role & (BY_TOKEN | BY_CLIENT);
    struct refusal why;
    struct filter_flaw flaw;
    struct scene scene;
    if (principal->role == BY_HOOK) return OK;
    scene_open(&scene, engine, polls ? NULL : principal, exit);
    if (filter_asks_names(filter)) names_gather(&scene);
    if (polls) scene.filter.stored = NULL; /* a poll must stay cheap */
    if (polls && filter_flaw_find(filter, &scene.filter, &flaw)) poll_note(engine, principal, &flaw);
    const enum err err = polls ? OK : filter_check(filter, &scene.filter, &why);
    scene_close(&scene);
    /* Over HTTP, "not found" would be said of the address. */
    return err == OK ? OK : server_refuse_with(client, principal->role == BY_LOGIN ? err : ERR_RANGE, &why);
}

/* --- matters --- */

static void tell(const struct matter_visitor *visitor, const struct polled_flaw *flaw, const char *keeper) {
    struct matter matter = {.source = secrecy_of_agency()};
    matter_id(&matter, MATTER_PROBLEM, "filter-%c%08x", keeper[0], (unsigned)fnv_add(FNV_START, bytes_of_text(flaw->who)));
    matter_cause(&matter, "filter.flawed",
                 "the filter of %s goes on running, but its test of %s for %s matches nothing here. Correct the filter", flaw->who,
                 flaw->field, flaw->value);
    matter_command(&matter, "comity %s list", keeper);
    visitor->visit(visitor->context, &matter);
}

/* True: it has a flaw. */
static bool kept_tell(const struct matter_visitor *visitor, struct scene *scene, const char *keeper, const char *name,
                      const char *text) {
    struct filter_problem problem;
    struct filter_flaw flaw;
    struct filter *filter;
    if (!text || !text[0] || filter_parse(&filter, bytes_of_text(text), &problem) != OK) return false;
    const bool flawed = filter_flaw_find(filter, &scene->filter, &flaw);
    if (flawed) {
        const struct polled_flaw told = flaw_of(name, &flaw);
        tell(visitor, &told, keeper);
    }
    filter_free(filter);
    return flawed;
}

void selection_flaws_matters(struct engine *engine, const struct matter_visitor *visitor) {
    const struct polled_flaw *polled = selection_flaws_of(engine)->polled;
    const struct hook *hook;
    struct scene scene;
    uint64_t names = 0;
    scene_open(&scene, engine, NULL, POLICY_LOCAL);
    names_gather(&scene);
    for (size_t i = 0; scene.filter.names && i < scene.filter.name_count; i++)
        names += hashtable_hash(scene.filter.names[i].name) << scene.filter.names[i].former;
    for (size_t i = 0; i < subscriptions_of(engine)->count; i++) {
        struct subscription *each = subscriptions_of(engine)->list[i];
        if (each->sound_for == names || bytes_begins(bytes_of_text(each->name), HOOK_PLACE_PREFIX)) continue;
        if (!kept_tell(visitor, &scene, "subscription", each->name, each->filter)) each->sound_for = names;
    }
    for (size_t i = 0; (hook = principals_hook_at(engine, i)) != NULL; i++)
        (void)kept_tell(visitor, &scene, "hook", hook->name, hook->filter);
    for (const struct polled_flaw *each = polled; each < polled + FLAWS_POLLED_MAX; each++)
        if (each->until_ms > engine_monotonic_ms(engine)) tell(visitor, each, each->token ? "token" : "client");
    scene_close(&scene);
}
