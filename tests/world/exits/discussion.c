/* The subject of a group's discussion: c's comment on a note of a, which a's node has passed on to b. */
#include "tests/world/exits/exits.h"
#include "tests/world/helpers/talking.h"

#include <stdio.h>
#include <string.h>

#define NOTE_ID "note--4e8a1c62-95d3-4b07-8f2e-0000000000d1"

static struct talk_id comment;

static void note_publish(struct world *world, const char *how, const char *kept) {
    char text[400];
    snprintf(text, sizeof text,
             "{\"type\":\"note\",\"spec_version\":\"2.1\",\"id\":\"" NOTE_ID "\",\"created\":\"2020-01-01T00:00:00Z\","
             "\"modified\":\"%s\",\"content\":\"Minutes\",\"object_refs\":[\"" NOTE_ID "\"]}",
             world_date(world, 0));
    world_must(world, A, "publish %s %s %s", world_file(world, "note.json", text), how, kept);
    world_run(world, TALK_SETTLE);
}

void discussion_make(struct scene *scene, uint64_t kept_ms) {
    struct world *world = scene->world;
    char kept[64] = "";
    if (scene->ending == EXPIRY) snprintf(kept, sizeof kept, "--retain-until %s", world_date(world, kept_ms));
    note_publish(world, "--tlp green --to group:net", kept);
    comment = talk_say(world, scene->partners_writer, "add", (struct talk_id){NOTE_ID}, "--readers --text 'For all readers'");
}

void discussion_end(struct scene *scene) {
    struct world *world = scene->world;
    if (scene->ending == RECALL) world_must(world, C, "recall %s --reason mistaken", comment.text);
    if (scene->ending == ERASURE) world_must(world, B, "ledger erase %s --reason 'order 5'", comment.text);
    if (scene->ending != LABEL) return;
    world_must(world, A, "trust accept b");
    note_publish(world, "--tlp red --to b", "");
}

bool passed_comment_shown(struct scene *scene) {
    asker_prove(&scene->user);
    return asker_do(&scene->user, "comment list", "{\"id\":\"" NOTE_ID "\"}") == OK && strstr(asker_said(), "For all readers");
}
