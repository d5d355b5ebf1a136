#define _GNU_SOURCE /* memmem */
#include "node/client/publish_files.h"

#include "node/client/publish_events.h"
#include "node/client/publish_send.h"
#include "node/formats/markings/file_label.h"
#include "node/formats/stix/file_object.h"
#include "node/formats/stix/file_words.h"
#include "node/formats/text/advice.h"
#include "node/reader/file_reading.h"

#include <stdio.h>

#define RULE_MARKED "file.marked"
#define RULE_TORN   "file.torn"
#define TORN        "a part of its file was refused"

struct verdict {
    const char *rule; /* null: the file may go */
    char reason[INTAKE_REASON_BYTES + FILE_FAULT_WORDS_BYTES];
};

void publish_files_free(struct publish_files *files) {
    buf_free(&files->held);
    buf_free(&files->content);
    buf_free(&files->refused);
    buf_free(&files->latest);
    buf_free(&files->orphans);
}

static uint64_t refusals_of(const struct publish_send *send) {
    return send->batches.counts.refused + send->refused_here + send->unread;
}

static bool lists(struct bytes text, struct bytes id) {
    return text.size > 0 && id.size > 0 && memmem(text.data, text.size, id.data, id.size);
}

static void reading_judge(struct verdict *out, const struct publish_send *send, const struct file_reading *reading, enum tlp tlp) {
    char why[FILE_FAULT_WORDS_BYTES];
    if (!file_label_bind(&reading->label, tlp_stricter(tlp, send->options.tlp), &(struct marks){}, out->reason)) {
        out->rule = RULE_MARKED;
    } else if (reading->fault != FILE_READ && !send->unread_too) {
        out->rule = PUBLISH_RULE_UNREAD;
        snprintf(out->reason, sizeof out->reason, "its file cannot be checked, since %s. Read it yourself; if it may go, %s",
                 file_fault_words(why, reading), FOR_SHELL("give --unread", "attach it as a file, or set `unread`"));
    }
}

/* The first part bears all words, so the engine's verdict on it is that on the file. */
static enum err first_send(struct publish_send *send, struct item item, const struct intake_place *place, struct bytes words,
                           bool more, struct verdict *verdict) {
    struct buf text = {};
    file_words_add(&text, item.text, words);
    item.text = bytes_of_buf(&text);
    enum err err = more && !publish_send_drain(send) ? ERR_CLOSED : buf_result(&text);
    const uint64_t refused = refusals_of(send);
    if (err == OK) err = publish_send_item(send, &item, place);
    if (err == OK && more && !publish_send_drain(send)) err = ERR_CLOSED;
    if (more && refusals_of(send) > refused) *verdict = (struct verdict){RULE_TORN, TORN};
    buf_free(&text);
    return err;
}

enum err publish_files_end(struct publish_send *send) {
    struct publish_files *files = &send->files;
    if (files->held.size == 0) return buf_result(&files->held);
    struct buf held = files->held;
    struct cursor rest = cursor_of(bytes_of_buf(&held));
    struct file_reading reading = {};
    struct verdict verdict = {};
    struct intake_place place;
    struct item item = {};
    enum err err = held.failed || files->content.failed ? ERR_MEMORY : OK;
    files->held = (struct buf){};
    if (err == OK) file_read(&reading, UNPACKER_JUDGE, bytes_of_text(""), bytes_of_buf(&files->content));
    const bool several = files->content.size > FILE_PART_BYTES;
    for (bool first = true; err == OK && rest.left > 0; first = false) {
        memcpy(&place, cursor_take(&rest, sizeof place).data, sizeof place);
        if ((err = item_decode(&item, cursor_take(&rest, cursor_u32(&rest)))) != OK) break;
        if (first) reading_judge(&verdict, send, &reading, item.tlp);
        if (verdict.rule)
            publish_send_item_refuse(send, &item, &place, verdict.rule, verdict.reason);
        else if (first)
            err = first_send(send, item, &place, reading.words, several || reading.words.size > 0, &verdict);
        else
            err = publish_send_item(send, &item, &place);
    }
    buf_clear(&files->refused);
    if (verdict.rule) buf_put(&files->refused, item.id);
    files->unread += !verdict.rule && reading.fault != FILE_READ;
    files->opaque += !verdict.rule && reading.fault == FILE_READ && reading.opaque;
    buf_clear(&files->content);
    file_reading_free(&reading);
    buf_free(&held);
    return err;
}

static enum err artifact_hold(struct publish_files *files, const struct item *item, struct intake_place place,
                              struct bytes content) {
    struct buf encoded = {};
    const enum err err = item_encode(&encoded, item);
    place.from = place.references = bytes_of(NULL, 0); /* they last only for the call */
    place.listed = false;
    buf_put_raw(&files->held, &place, sizeof place);
    buf_put_u32(&files->held, (uint32_t)encoded.size);
    buf_put(&files->held, bytes_of_buf(&encoded));
    buf_put(&files->content, content);
    buf_free(&encoded);
    return err;
}

/* A file object that comes before its content has the hash and the name, so the content waits for the engine's verdict on it. */
static enum err leading_send(struct publish_send *send, const struct item *file, const struct intake_place *place, bool *taken) {
    struct buf *parts = &send->files.orphans;
    buf_clear(parts);
    *taken = file_object_parts(parts, file) > 0;
    if (!*taken || parts->failed) return buf_result(parts);
    if (!publish_send_drain(send)) return ERR_CLOSED;
    const uint64_t refused = refusals_of(send);
    const enum err err = publish_send_item(send, file, place);
    if (err == OK && !publish_send_drain(send)) return ERR_CLOSED;
    if (refusals_of(send) == refused) buf_clear(parts);
    return err;
}

enum err publish_files_offer(struct publish_send *send, const struct item *item, const struct intake_place *place, bool *taken) {
    struct publish_files *files = &send->files;
    struct file_content part = {};
    const bool artifact = bytes_equal_text(item->type, "artifact"), leaves = !send->stays && !send->unsent;
    *taken = artifact && lists(bytes_of_buf(&files->orphans), item->id);
    if (*taken) {
        publish_send_item_refuse(send, item, place, RULE_TORN, TORN);
        return OK;
    }
    if (artifact) buf_clear(&files->latest);
    if (artifact) buf_put(&files->latest, item->id);
    if (!artifact || !leaves || file_words_in(item->text)) {
        const enum err err = publish_files_end(send);
        if (err != OK || !bytes_equal_text(item->type, "file")) return err;
        *taken = lists(item->text, bytes_of_buf(&files->refused));
        if (*taken) publish_send_item_refuse(send, item, place, RULE_TORN, TORN);
        return *taken || !leaves || lists(item->text, bytes_of_buf(&files->latest)) ? OK : leading_send(send, item, place, taken);
    }
    enum err err = file_content_take(&part, item);
    *taken = part.content.size > 0;
    if (err == OK && *taken) err = artifact_hold(files, item, *place, bytes_of_buf(&part.content));
    if (err == OK && (part.content.size != FILE_PART_BYTES || files->content.size >= FILE_PARTS_BYTES_MAX))
        err = publish_files_end(send);
    file_content_free(&part);
    return err;
}
