/* What tools get from a node: each exit, and each follower, must have what `comity feed` shows, cut by its label. */
#include "node/base/dir.h"
#include "tests/world/histories/run.h"
#include "tests/world/histories/site.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

static const unsigned ceilings[FOLLOWERS] = {GREEN, STRICT};

static const char *token_name(unsigned slot, unsigned level) {
    static char name[16];
    (void)snprintf(name, sizeof name, "tool-%c%u", slot_names[slot][0], level);
    return name;
}

void exits_make(struct run *run, unsigned slot) {
    for (unsigned level = 0; level < FOLLOWERS; level++) {
        char token[128];
        const char *said = mesh_must(run, slot, "token add %s --tlp-max %s --gets personal-data,hidden-groups --json",
                                     token_name(slot, level), tlp_names[ceilings[level]]);
        int found = sscanf(strstr(said, "\"token\":"), "\"token\":\"%127[^\"]", token);
        assert(found == 1);
        (void)world_file(run->world, token_name(slot, level), token);
    }
}

/* Returns the body, which is valid until the next call; null unless the answer is 200. `position` may be null. */
static const char *get_body(struct run *run, unsigned slot, unsigned level, const char *path, struct site_query query,
                            char position[64]) {
    static struct site_answer answer;
    struct world_node *node = mesh_node(run, slot);
    struct buf token = {0};
    uint64_t left = node->crash_at > node->writes ? node->crash_at - node->writes : 0;
    enum err err = dir_read(&token, run->world->dir, token_name(slot, level), 128);
    assert(err == OK);
    buf_put_u8(&token, 0);
    buf_free(&answer.body);
    node->crash_at = 0; /* as in mesh_look */
    site_get(node, (const char *)token.data, path, query, &answer);
    if (left) node->crash_at = node->writes + left;
    buf_free(&token);
    const char *body = answer.body.data ? (const char *)answer.body.data : "";
    if (run->trace > 999 || (run->trace && answer.status != 200))
        printf("      %s GET %s -> %u %.*s\n", slot_names[slot], path, answer.status, run->trace, body);
    if (answer.status != 200) return NULL;
    if (position) memcpy(position, answer.position, sizeof answer.position);
    return body;
}

/* The same, but empty in place of null. */
static const char *get(struct run *run, unsigned slot, unsigned level, const char *path, struct site_query query,
                       char position[64]) {
    const char *body = get_body(run, slot, level, path, query, position);
    return body ? body : "";
}

bool exits_admit(struct run *run, unsigned slot, const char *token_file) {
    struct site_answer answer;
    struct buf token = {0};
    enum err err = dir_read(&token, run->world->dir, token_file, 128);
    assert(err == OK);
    buf_put_u8(&token, 0);
    site_get(mesh_node(run, slot), (const char *)token.data, "/lists/all.txt", (struct site_query){0}, &answer);
    buf_free(&token);
    buf_free(&answer.body);
    return answer.status != 401;
}

static const char *page_of(struct run *run, unsigned slot, unsigned level, const char *path) {
    return get(run, slot, level, path, (struct site_query){0}, NULL);
}

const char *exits_added(struct run *run, unsigned slot, char date[static 64]) {
    const struct site_query query = {.added_after = date[0] ? date : NULL};
    return get(run, slot, FOLLOWERS - 1, "/taxii2/api/collections/all/objects/", query, date);
}

/* Fetches changes once, and again after a reset. So what it has fetched last is not confirmed. */
static void changes_take(struct run *run, unsigned slot, unsigned level, const char *subscription, struct view *view,
                         char position[64]) {
    for (int page = 0; page < 3; page++) {
        const struct site_query query = {position[0] ? position : subscription ? NULL : "0.0", subscription, NULL};
        const char *lines = get(run, slot, level, "/feed.jsonl", query, position);
        feed_apply(run, slot, view, lines);
        if (!strstr(lines, "\"reset\"")) break;
    }
}

static unsigned careless_level(unsigned slot) { return slot % FOLLOWERS; }

/* In turn it has lost its position, has lost it and is cut off after one line, and knows it. */
static void careless_poll(struct run *run, unsigned slot) {
    struct careless *client = &run->places[slot].careless;
    const unsigned turn = client->polls++ % 3, level = careless_level(slot);
    char name[16];
    (void)snprintf(name, sizeof name, "%s-%u", slot_names[slot], FOLLOWERS);
    if (turn < 2) client->position[0] = '\0';
    if (turn == 1) {
        const char *lines = get(run, slot, level, "/feed.jsonl", (struct site_query){.subscription = name}, NULL);
        char *first = strndup(lines, strcspn(lines, "\n"));
        assert(first);
        const char *position = strstr(first, "\"position\":");
        if (position) (void)sscanf(position, "\"position\":\"%63[^\"]", client->position);
        feed_apply(run, slot, &client->view, first);
        free(first);
    }
    changes_take(run, slot, level, name, &client->view, client->position);
}

void exits_poll(struct run *run, unsigned slot) {
    struct place *place = &run->places[slot];
    char line[160];
    for (unsigned number = 0; number <= FOLLOWERS && !place->subscribed; number++) {
        (void)snprintf(line, sizeof line, "subscription add %s-%u --filter '' --tlp-max %s --exit live --from start",
                       slot_names[slot], number, tlp_names[ceilings[number < FOLLOWERS ? number : careless_level(slot)]]);
        (void)mesh_look(run, slot, line);
    }
    place->subscribed = true;
    for (unsigned level = 0; level < FOLLOWERS; level++) {
        struct follower *follower = &place->followers[level];
        (void)snprintf(line, sizeof line, "feed --subscription %s-%u --json", slot_names[slot], level);
        if (mesh_look(run, slot, line) == 1 && !mesh_said(run, "{")) place->subscribed = false; /* a restore may lose it */
        feed_apply(run, slot, &follower->subscription, world_said(run->world));
        changes_take(run, slot, level, NULL, &follower->feed, follower->position);
    }
    careless_poll(run, slot);
}

/* The version that a fresh reader with this label gets. */
static int current_of(const struct run *run, unsigned slot, unsigned level, unsigned object) {
    int current = newest_in(&run->places[slot].shown, object);
    if (current == NOTHING) return NOTHING;
    const unsigned labels = model_labels(&run->model.objects[object].versions[current], slot);
    const unsigned below = labels & (BIT(ceilings[level] + 1) - 1);
    /* If the model leaves the label open, the exits still have to agree. */
    if (below && below != labels) return run->places[slot].followers[level].feed.versions[object] ? current : NOTHING;
    return below ? current : NOTHING;
}

static void follower_check(struct run *run, unsigned slot, unsigned level, const char *exit, const struct view *view) {
    for (unsigned object = 0; object < OBJECTS; object++)
        if (newest_in(view, object) != current_of(run, slot, level, object))
            run_fault(run, FAULT_FOLLOWER, "%s o%u: %s up to %s has v%d, not v%d", slot_names[slot], object, exit,
                      tlp_names[ceilings[level]], newest_in(view, object), current_of(run, slot, level, object));
}

/* An exit that `blocks` leaves revoked indicators out. */
static void values_check(struct run *run, unsigned slot, unsigned level, const char *exit, bool blocks, const char *text) {
    for (unsigned number = 0; number < OBJECTS; number++) {
        const struct object *object = &run->model.objects[number];
        int current = current_of(run, slot, level, number);
        const struct version *version = current == NOTHING ? NULL : &object->versions[current];
        for (unsigned value = 0; value < object->count; value++) {
            bool wanted =
                version && version->value == value && !(blocks && (version->how == HOW_REVOKED || version->how == HOW_ENDED));
            if ((strstr(text, value_text(number, value)) != NULL) != wanted)
                run_fault(run, FAULT_EXIT, "%s o%u: %s up to %s %s x%u", slot_names[slot], number, exit, tlp_names[ceilings[level]],
                          wanted ? "lacks" : "has", value);
        }
    }
}

void exits_check(struct run *run, unsigned slot) {
    exits_poll(run, slot);
    if (!run->places[slot].subscribed) exits_poll(run, slot);
    follower_check(run, slot, careless_level(slot), "a subscription over HTTP", &run->places[slot].careless.view);
    for (unsigned level = 0; level < FOLLOWERS; level++) {
        follower_check(run, slot, level, "a subscription", &run->places[slot].followers[level].subscription);
        follower_check(run, slot, level, "/feed.jsonl", &run->places[slot].followers[level].feed);
        (void)mesh_ask(run, slot, "export list --tlp-max %s", tlp_names[ceilings[level]]);
        values_check(run, slot, level, "export list", true, world_said(run->world));
        values_check(run, slot, level, "/lists", true, page_of(run, slot, level, "/lists/all.txt"));
        values_check(run, slot, level, "TAXII", false, page_of(run, slot, level, "/taxii2/api/collections/all/objects/"));
    }
}

/* The node keeps its blocklist up to date by changes, from summaries of the pages. An export reads the pages anew. A refusal is
   no fault here: the store may be unreadable, or the node still catching up. */
void exits_agree(struct run *run, unsigned slot) {
    const unsigned level = FOLLOWERS - 1;
    char line[64];
    (void)snprintf(line, sizeof line, "export list --tlp-max %s", tlp_names[ceilings[level]]);
    if (mesh_look(run, slot, line) != 0) return;
    const char *listed = get_body(run, slot, level, "/lists/all.txt", (struct site_query){0}, NULL);
    for (unsigned number = 0; listed && number < OBJECTS; number++)
        for (unsigned value = 0; value < run->model.objects[number].count; value++) {
            const bool exported = mesh_said(run, value_text(number, value));
            if (exported != (strstr(listed, value_text(number, value)) != NULL))
                run_fault(run, FAULT_EXIT, "%s o%u: /lists %s x%u, unlike the export", slot_names[slot], number,
                          exported ? "lacks" : "has", value);
        }
}

/* An object is hidden at its end, and followers are told at the node's next pass, within a second. */
static bool just_expired(const struct run *run, unsigned number) {
    const struct object *object = &run->model.objects[number];
    const uint64_t now_ms = world_now_ms(run->world);
    for (const struct version *version = object->versions; version < object->versions + object->count; version++)
        if (version->until_ms <= now_ms && now_ms <= version->until_ms + SECOND) return true;
    return false;
}

void exits_followed(struct run *run, unsigned slot) {
    const struct place *place = &run->places[slot];
    if (disk_harmed(run, slot) || !check_node(run, slot)) return;
    for (unsigned level = 0; level < FOLLOWERS; level++)
        for (unsigned object = 0; object < OBJECTS; object++) {
            const int kept = newest_in(&place->followers[level].feed, object);
            if (kept != NOTHING && kept != newest_in(&place->shown, object) && !just_expired(run, object))
                run_fault(run, FAULT_FOLLOWER, "%s o%u: /feed.jsonl up to %s keeps v%d, which the node does not show",
                          slot_names[slot], object, tlp_names[ceilings[level]], kept);
        }
}
