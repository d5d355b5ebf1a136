#include "node/engine/sharing/passing/correct_text.h"

#include "node/engine/base/runtime/runtime.h"
#include "node/formats/json/json_out.h"
#include "node/formats/json/jsonpick.h"

#include <stdio.h>
#include <string.h>

#define PATTERN_BYTES (4 * ITEM_VALUE_BYTES_MAX)

/* The one item of a text. */
struct reading {
    struct buf encoded;
    struct item item;
    char why[INTAKE_REASON_BYTES];
};

static enum err on_accept(void *context, const struct item *item, const struct intake_place *place) {
    struct reading *reading = context;
    (void)place;
    if (reading->encoded.size == 0) return item_encode(&reading->encoded, item);
    snprintf(reading->why, sizeof reading->why, "it is more than one object or value");
    return OK;
}

static void on_refuse(void *context, const struct intake_place *place, const char *id, const char *reason) {
    struct reading *reading = context;
    (void)place;
    (void)id;
    snprintf(reading->why, sizeof reading->why, "%s", reason);
}

/* False: `why` is set. */
static bool text_read(struct reading *out, struct engine *engine, enum intake_format format, struct bytes text, enum tlp tlp) {
    struct intake_options options = {
        .format = format, .now_ms = engine_wall_ms(engine), .tlp = tlp, .context = out, .accept = on_accept, .refuse = on_refuse};
    memcpy(options.agency_id, engine->agency_id, sizeof options.agency_id);
    buf_clear(&out->encoded);
    enum err err = intake_read(&options, intake_input_of(&text), NULL);
    if (err == OK) err = item_decode(&out->item, bytes_of_buf(&out->encoded));
    if (err != OK && !out->why[0])
        snprintf(out->why, sizeof out->why, "%s", format == INTAKE_LIST ? "the new value is no indicator" : err_text(err));
    return !out->why[0];
}

enum tlp correct_text_label(struct engine *engine, struct bytes text, enum tlp least) {
    struct reading reading = {0};
    const enum tlp tlp = text.size > 0 && text_read(&reading, engine, INTAKE_STIX, text, least) ? reading.item.tlp : least;
    buf_free(&reading.encoded);
    return tlp_stricter(tlp, least);
}

/* --- the value --- */

/* Appends the value of a pattern that compares one address, name, URL or hash. False: it is another pattern. */
static bool value_take(struct buf *out, struct bytes pattern) {
    static const char *const paths[] = {"[ipv4-addr:value", "[ipv6-addr:value",  "[domain-name:value",
                                        "[url:value",       "[email-addr:value", "[file:hashes."};
    size_t at = 0;
    for (size_t i = 0; i < countof(paths); i++)
        if (pattern.size > strlen(paths[i]) && memcmp(pattern.data, paths[i], strlen(paths[i])) == 0) at = strlen(paths[i]);
    if (at == 0) return false;
    while (at < pattern.size && !strchr(" =!<>", pattern.data[at])) at++;
    while (at < pattern.size && pattern.data[at] == ' ') at++;
    if (at == pattern.size || pattern.data[at++] != '=') return false;
    while (at < pattern.size && pattern.data[at] == ' ') at++;
    if (at == pattern.size || pattern.data[at++] != '\'') return false;
    for (; at < pattern.size && pattern.data[at] != '\''; at++) {
        if (pattern.data[at] == '\\' && at + 1 < pattern.size) at++;
        buf_put_u8(out, pattern.data[at]);
    }
    do at++;
    while (at < pattern.size && pattern.data[at] == ' ');
    return at + 1 == pattern.size;
}

static bool string_set(struct buf *text, const char *key, struct bytes value) {
    struct buf string = {0}, changed = {0};
    struct json_out json = json_out_of(&string);
    json_out_string(&json, value);
    const bool good = !string.failed && correction_member_set(&changed, bytes_of_buf(text), key, bytes_of_buf(&string));
    buf_free(&string);
    buf_free(text);
    *text = changed;
    return good;
}

/* Does the list's indicator have the value as it was typed, and of the same kind? */
static bool is_as_typed(const struct item *listed, const struct item *corrected, struct bytes typed) {
    uint8_t room[PATTERN_BYTES];
    SCOPED struct buf value = {0};
    const bool same =
        value_take(&value, jsonpick_string(listed->text, "pattern", room, sizeof room)) && bytes_equal(bytes_of_buf(&value), typed);
    return same && listed->observable_count > 0 && corrected->observable_count > 0 &&
           listed->observables->kind == corrected->observables->kind;
}

/* If a list would make another value of the changed one, `mended` gets the object with that. False: corrected->why is set. */
static bool value_judge(struct engine *engine, struct reading *corrected, const struct item *before, struct buf *mended) {
    uint8_t rooms[2][PATTERN_BYTES];
    SCOPED struct buf value = {0};
    struct reading listed = {0};
    const struct bytes text = corrected->item.text, pattern = jsonpick_string(text, "pattern", rooms[0], PATTERN_BYTES);
    const bool changed = !bytes_equal(pattern, jsonpick_string(before->text, "pattern", rooms[1], PATTERN_BYTES));
    const bool judged = changed && value_take(&value, pattern);
    if (judged && text_read(&listed, engine, INTAKE_LIST, bytes_of_buf(&value), before->tlp) &&
        !is_as_typed(&listed.item, &corrected->item, bytes_of_buf(&value))) {
        const bool named = bytes_equal(jsonpick_string(text, "name", rooms[1], PATTERN_BYTES), bytes_of_buf(&value));
        buf_put(mended, text);
        if (!string_set(mended, "pattern", jsonpick_string(listed.item.text, "pattern", rooms[0], PATTERN_BYTES)) ||
            (named && !string_set(mended, "name", jsonpick_string(listed.item.text, "name", rooms[0], PATTERN_BYTES))))
            snprintf(listed.why, sizeof listed.why, "%s", err_text(ERR_MEMORY));
    }
    memcpy(corrected->why, listed.why, sizeof corrected->why);
    buf_free(&listed.encoded);
    return !corrected->why[0];
}

/* --- the object --- */

static bool corrected_read(struct reading *out, struct engine *engine, const struct correction *correction, enum tlp tlp) {
    SCOPED struct buf text = {0};
    const char *why = correction_write(&text, correction);
    if (why) snprintf(out->why, sizeof out->why, "%s", why);
    if (!why && text_read(out, engine, INTAKE_STIX, bytes_of_buf(&text), tlp) && out->item.tlp > tlp)
        snprintf(out->why, sizeof out->why, "its text asks for a stricter label: give that with --tlp");
    return !out->why[0];
}

enum err correct_text_make(struct engine *engine, struct buf *out, const struct item *before, struct correction correction,
                           enum tlp tlp, char why[static INTAKE_REASON_BYTES]) {
    struct reading reading = {0};
    SCOPED struct buf mended = {0};
    tlp = tlp_stricter(tlp, before->tlp);
    correction.before = before->text;
    correction.relabels = tlp > before->tlp;
    bool good = corrected_read(&reading, engine, &correction, tlp) && value_judge(engine, &reading, before, &mended);
    if (good && mended.size > 0) {
        correction.text = bytes_of_buf(&mended);
        correction.changes = (struct schema_list){0};
        good = corrected_read(&reading, engine, &correction, tlp);
    }
    reading.item.tlp = tlp;
    reading.item.marks = before->marks;
    /* The end that --valid-for gave it is not in its text. */
    if (reading.item.valid_until_ms == 0 && !jsonpick_exists(before->text, "valid_until"))
        reading.item.valid_until_ms = before->valid_until_ms;
    const enum err err = good ? item_encode(out, &reading.item) : ERR_DENIED;
    memcpy(why, reading.why, sizeof reading.why);
    buf_free(&reading.encoded);
    return err;
}
