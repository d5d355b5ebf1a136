/* The subjects and acts of sequences.h: what each asks of the node, and what it changes in the model. */
#include "tests/world/helpers/fetching.h"
#include "tests/world/helpers/police.h"
#include "tests/world/markers/sequences.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#define UUID_BYTES 37
#define TEXT_BYTES 1600

static const char *const stix_types[] = {[DOMAIN_MARKER] = "domain-name", [ADDRESS_MARKER] = "ipv4-addr", [URL_MARKER] = "url"};
static const char *const misp_types[] = {[DOMAIN_MARKER] = "domain", [ADDRESS_MARKER] = "ip-dst", [URL_MARKER] = "url"};

/* --- inputs --- */

static const char *uuid_new(char out[static UUID_BYTES]) {
    static unsigned count;
    snprintf(out, UUID_BYTES, "%08x-3c7e-4b25-a8d9-91d4f6a05e11", ++count);
    return out;
}

/* With `mention`, the marker stands only in the description. */
static const char *indicator_text(struct carrier *out, const struct cell *cell, bool mention) {
    static char text[TEXT_BYTES];
    char uuid[UUID_BYTES], other[64];
    snprintf(out->id, sizeof out->id, "indicator--%s", uuid_new(uuid));
    snprintf(other, sizeof other, "other-%.8s.example", uuid);
    snprintf(text, sizeof text,
             "{\"type\":\"indicator\",\"spec_version\":\"2.1\",\"id\":\"%s\",\"created\":\"%s\",\"modified\":\"%s\","
             "\"valid_from\":\"%s\",\"description\":\"Seen beside %s today\",\"pattern_type\":\"stix\",\"pattern\":\"[%s:value = "
             "'%s']\"}",
             out->id, world_date(scene.world, 0), world_date(scene.world, 0), world_date(scene.world, 0),
             mention ? cell->marker : "nothing", stix_types[mention ? DOMAIN_MARKER : cell->form], mention ? other : cell->marker);
    return text;
}

/* An event of a, with the marker and a further value. `object` names the MISP object that has the marker; null: none. The carrier
   gets the id of the attribute, or of the event. */
static const char *event_file(struct carrier *out, const struct cell *cell, const char *object, bool attribute_id) {
    static const char *const relations[] = {[DOMAIN_MARKER] = "domain", [ADDRESS_MARKER] = "ip-address", [URL_MARKER] = "url"};
    char event[UUID_BYTES], attribute[UUID_BYTES], other[UUID_BYTES], holder[UUID_BYTES], common[160], marked[400];
    struct buf text = {0};
    snprintf(common, sizeof common, "\"distribution\":\"5\",\"timestamp\":\"%llu\"",
             (unsigned long long)world_now_ms(scene.world) / 1000);
    snprintf(marked, sizeof marked,
             "{\"uuid\":\"%s\",\"type\":\"%s\",\"category\":\"Network activity\",\"value\":\"%s\",\"to_ids\":true,%s%s%s%s}",
             uuid_new(attribute), misp_types[cell->form], cell->marker, object ? "\"object_relation\":\"" : "",
             object ? relations[cell->form] : "", object ? "\"," : "", common);
    buf_put_format(&text,
                   "{\"Event\":{\"uuid\":\"%s\",\"info\":\"Heron\",\"date\":\"%.10s\",\"published\":true,\"distribution\":\"3\","
                   "\"timestamp\":\"%llu\",\"Orgc\":{\"name\":\"a\"},\"Tag\":[{\"name\":\"tlp:green\"}],",
                   uuid_new(event), world_date(scene.world, 0), (unsigned long long)world_now_ms(scene.world) / 1000);
    buf_put_format(&text,
                   "\"Attribute\":[{\"uuid\":\"%s\",\"type\":\"domain\",\"category\":\"Network activity\","
                   "\"value\":\"other-%.8s.example\",\"to_ids\":true,%s}",
                   uuid_new(other), event, common);
    if (object)
        buf_put_format(&text, "],\"Object\":[{\"uuid\":\"%s\",\"name\":\"%s\",\"meta-category\":\"misc\",%s,\"Attribute\":[%s]}]}}",
                       uuid_new(holder), object, common, marked);
    else
        buf_put_format(&text, ",%s]}}", marked);
    buf_put_u8(&text, 0);
    const char *path = world_file(scene.world, "event.json", (const char *)text.data);
    buf_free(&text);
    snprintf(out->id, sizeof out->id, "%s--%s", attribute_id ? "indicator" : "x-misp-event", attribute_id ? attribute : event);
    return path;
}

/* --- outcomes --- */

static bool has_own_secret(const struct cell *cell) {
    for (size_t i = 0; i < cell->count; i++)
        if (!cell->carriers[i].open || cell->carriers[i].victim) return true;
    return false;
}

/* Returns whether the act has succeeded, which it must if it is `due`. */
static bool worked(struct cell *cell, const char *act, int code, bool due) {
    char what[PLACE_BYTES], said[400];
    if (code == 0 || !due) return code == 0;
    snprintf(what, sizeof what, "'%s' does not work", act);
    snprintf(said, sizeof said, "exit %d: %.200s%.150s", code, world_blamed(scene.world), world_said(scene.world));
    cell_fault(cell, what, said);
    cell->skipped = true;
    return false;
}

static void carrier_add(struct cell *cell, const struct carrier *carrier) { cell->carriers[cell->count++] = *carrier; }

static void subject_made(struct cell *cell, int code, const struct carrier *carrier) {
    if (worked(cell, "making it", code, true)) carrier_add(cell, carrier);
}

/* An act that is given the marker as a value has to work, unless the marker is somebody's secret. */
static void typed(struct cell *cell, const char *act, int code, const struct carrier *carrier) {
    const bool guarded = cell->kind->secret || has_own_secret(cell);
    cell->unsure |= guarded && !cell->kind->secret;
    if (worked(cell, act, code, !guarded || !carrier->sent)) carrier_add(cell, carrier);
}

/* --- subjects --- */

static constexpr struct carrier SENT = {.ours = true, .open = true, .sent = true, .blocks = true};
static constexpr struct carrier KEPT = {.ours = true, .passable = true, .open = true, .blocks = true};
static constexpr struct carrier IMPORTED = {
    .ours = true, .passable = true, .open = true, .blocks = true, .archived = true, .in_event = true};

static int indicator_publish(struct carrier *out, struct cell *cell, size_t node, const char *how) {
    return world_ask(scene.world, node, "publish %s %s", world_file(scene.world, "list.json", indicator_text(out, cell, false)),
                     how);
}

static void published(struct cell *cell) {
    struct carrier made = SENT;
    subject_made(cell, indicator_publish(&made, cell, A, "--tlp green --to c"), &made);
}

static void received(struct cell *cell, struct carrier made, const char *how) {
    subject_made(cell, indicator_publish(&made, cell, B, how), &made);
}

static void received_red(struct cell *cell) { received(cell, (struct carrier){.passable = true}, "--tlp red --to a"); }
static void received_amber(struct cell *cell) { received(cell, (struct carrier){.passable = true}, "--tlp amber --to a"); }
static void received_green(struct cell *cell) {
    received(cell, (struct carrier){.passable = true, .open = true, .blocks = true}, "--tlp green --to a");
}

static void kept(struct cell *cell) {
    struct carrier made = KEPT;
    subject_made(cell, indicator_publish(&made, cell, A, "--tlp green --to self"), &made);
}

static void fetched(struct cell *cell) { carrier_add(cell, &KEPT); }
static void finding(struct cell *cell) { carrier_add(cell, &(struct carrier){}); }
static void tagged(struct cell *cell) { worked(cell, "tag", world_ask(scene.world, A, "tag %s met", cell->marker), true); }

static void record(struct cell *cell) {
    subject_made(cell, world_ask(scene.world, A, "case add Wren --value %s", cell->marker), &(struct carrier){});
}

static void event_keep(struct cell *cell, struct carrier made, const char *object, bool attribute_id) {
    subject_made(cell, world_ask(scene.world, A, "publish %s --to self --tlp green", event_file(&made, cell, object, attribute_id)),
                 &made);
}

static void event(struct cell *cell) { event_keep(cell, IMPORTED, nullptr, false); }
static void event_attribute(struct cell *cell) { event_keep(cell, IMPORTED, nullptr, true); }
static void event_object(struct cell *cell) { event_keep(cell, IMPORTED, "c2-list", false); }

static void kept_victim(struct cell *cell) {
    event_keep(cell, (struct carrier){.ours = true, .passable = true, .open = true, .in_event = true, .victim = true}, "victim",
               false);
}

/* The command may say by its exit code that the victim was left out. */
static void sent_victim(struct cell *cell) {
    struct carrier made = {.victim = true};
    (void)world_ask(scene.world, A, "publish %s --to c --tlp green", event_file(&made, cell, "victim", false));
    carrier_add(cell, &(struct carrier){.victim = true});
}

const struct sequence_kind sequence_kinds[] = {
    {"a published value", published, false},
    {"a partner's TLP:RED value", received_red, true},
    {"a partner's TLP:AMBER value", received_amber, true},
    {"a partner's TLP:GREEN value", received_green, false},
    {"a kept value", kept, false},
    {"a fetched value", fetched, false},
    {"a tagged value", tagged, false},
    {"a kept event", event, false},
    {"an event's attribute", event_attribute, false},
    {"an event with an object", event_object, false},
    {"a kept event's victim", kept_victim, false},
    {"a sent event's victim", sent_victim, false},
    {"a finding", finding, true},
    {"a case's record", record, false},
};
const size_t sequence_kind_count = COUNT(sequence_kinds);

static void fetched_finish(size_t cell_count) {
    struct buf list = {0};
    for (const struct cell *cell = cells; cell < cells + cell_count; cell++)
        if (cell->kind->make == fetched) buf_put_format(&list, "%s\n", cell->marker);
    buf_put_u8(&list, 0);
    world_must(scene.world, A, "fetch add drop https://lists.example/drop.txt --tlp green --no-wait");
    fetching_serve(scene.world, A, "drop", (const char *)list.data);
    buf_free(&list);
    for (struct cell *cell = cells; cell < cells + cell_count; cell++)
        if (cell->kind->make == fetched)
            snprintf(cell->carriers[0].id, sizeof cell->carriers[0].id, "%s", world_id(scene.world, A, cell->marker));
}

/* The affected host of a URL is its name. */
static void findings_finish(size_t cell_count) {
    struct buf table = {0};
    buf_put_text(&table, "seen,ip,hostname\n");
    for (const struct cell *cell = cells; cell < cells + cell_count; cell++) {
        if (cell->kind->make != finding) continue;
        const char *host = cell->marker + (cell->form == URL_MARKER ? strlen("https://") : 0);
        const bool named = cell->form != ADDRESS_MARKER;
        buf_put_format(&table, "%s,%s,%.*s\n", world_date(scene.world, 0), named ? "45.77.255.9" : host,
                       named ? (int)strcspn(host, "/") : 0, host);
    }
    buf_put_u8(&table, 0);
    world_must(scene.world, B, "notify load net %s", world_file(scene.world, "routes", "45.77.0.0/16,a\n"));
    world_must(scene.world, B, "notify %s --to group:net --type spam --tlp amber",
               world_file(scene.world, "report.csv", (const char *)table.data));
    buf_free(&table);
}

void sequence_subjects_finish(size_t cell_count) {
    fetched_finish(cell_count);
    findings_finish(cell_count);
}

/* --- acts that are given the marker --- */

static void nothing(struct cell *cell) { (void)cell; }

/* STIX reaches the list `own` through a pipe. */
static void keep(struct cell *cell) {
    struct carrier made = KEPT;
    made.archived = true;
    typed(cell, "keep", scene_piped(A, "publish - --to self --tlp green", bytes_of_text(indicator_text(&made, cell, false))),
          &made);
}

static void import(struct cell *cell) {
    struct carrier made = IMPORTED;
    typed(cell, "import", world_ask(scene.world, A, "publish %s --to self --tlp green", event_file(&made, cell, nullptr, false)),
          &made);
}

static void tag_value(struct cell *cell) { worked(cell, "tag", world_ask(scene.world, A, "tag %s heron", cell->marker), true); }

static void send_value(struct cell *cell) {
    struct carrier made = SENT;
    typed(cell, "send", indicator_publish(&made, cell, A, "--tlp green --to c"), &made);
}

static void send_event(struct cell *cell) {
    struct carrier made = SENT;
    typed(cell, "send an event",
          world_ask(scene.world, A, "publish %s --to c --tlp green", event_file(&made, cell, nullptr, false)), &made);
}

static void mention(struct cell *cell) {
    struct carrier made = {.ours = true, .open = true, .sent = true};
    const char *path = world_file(scene.world, "list.json", indicator_text(&made, cell, true));
    typed(cell, "mention", world_ask(scene.world, A, "publish %s --tlp green --to c", path), &made);
}

/* --- acts on an object: the newest carrier --- */

/* Null, and the cell is skipped, if there is no object, or if the act is only for our own and this is none. */
static struct carrier *object_of(struct cell *cell, bool ours) {
    struct carrier *carrier = cell->count ? &cell->carriers[cell->count - 1] : nullptr;
    cell->skipped |= !carrier || !carrier->id[0] || (ours && !carrier->ours);
    return cell->skipped ? nullptr : carrier;
}

/* A page names the object by its id and its author, as the node has shown them. */
static int object_act(const struct carrier *carrier, const char *command, const char *options) {
    if (world_ask(scene.world, A, "get %s --json", carrier->id) != 0) return 1;
    return world_ask(scene.world, A, "%s %s --from %s %s", command, carrier->id, police_string(scene.world, "author"), options);
}

static void tag_object(struct cell *cell) {
    const struct carrier *carrier = object_of(cell, false);
    if (carrier) worked(cell, "tag it", object_act(carrier, "tag", "heron"), true);
}

static void comment(struct cell *cell) {
    const struct carrier *carrier = object_of(cell, false);
    if (carrier) worked(cell, "comment", object_act(carrier, "comment add", "--internal --text 'Looked at'"), true);
}

static void share(struct cell *cell) {
    struct carrier *carrier = object_of(cell, false);
    cell->skipped |= carrier && !carrier->passable;
    if (cell->skipped) return;
    const bool due = !cell->kind->secret && !has_own_secret(cell);
    const int code = object_act(carrier, "share", "--to c");
    carrier->sent |= worked(cell, "share", code, due) && !carrier->victim;
}

static void correct(struct cell *cell) {
    const struct carrier *carrier = object_of(cell, true);
    if (!carrier) return;
    const char *field = strstr(carrier->id, "x-misp-event") ? "info" : carrier->in_event ? "comment" : "description";
    worked(cell, "correct", world_ask(scene.world, A, "correct %s --set %s=Egret --reason misnamed", carrier->id, field), true);
}

static void raise_label(struct cell *cell) {
    struct carrier *carrier = object_of(cell, true);
    if (!carrier) return;
    const int code = world_ask(scene.world, A, "correct %s --tlp red --reason operation", carrier->id);
    /* What has a partner's TLP:RED value has that label already. */
    if (worked(cell, "raise", code, !cell->kind->secret)) carrier->open = false;
}

static void recall(struct cell *cell) {
    struct carrier *carrier = object_of(cell, true);
    if (carrier) carrier->ended = worked(cell, "recall", world_ask(scene.world, A, "recall %s --reason wrong", carrier->id), true);
}

const struct act sequence_acts[] = {
    {"nothing", true, true, nothing},    {"keep", true, false, keep},       {"import", true, false, import},
    {"tag", true, false, tag_value},     {"correct", true, true, correct},  {"raise", true, true, raise_label},
    {"share", true, true, share},        {"send", false, true, send_value}, {"send an event", false, true, send_event},
    {"mention", false, true, mention},   {"recall", false, true, recall},   {"comment", false, true, comment},
    {"tag it", false, true, tag_object},
};
const size_t sequence_act_count = COUNT(sequence_acts);
