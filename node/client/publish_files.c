#define _GNU_SOURCE /* memmem */
#include "node/client/publish_files.h"

#include "node/client/publish_events.h"
#include "node/client/publish_send.h"
#include "node/formats/json/jsonpick.h"
#include "node/formats/markings/file_label.h"
#include "node/formats/stix/file_object.h"
#include "node/formats/stix/file_words.h"
#include "node/formats/text/advice.h"
#include "node/formats/values/stixid.h"
#include "node/reader/file_reading.h"

#include <stdio.h>
#include <stdlib.h>

#define RULE_MARKED "file.marked"
#define RULE_TORN   "file.torn"
#define TORN        "a part of its file was refused"
#define NAME_BYTES  256

/* An artifact with content, or a file object that lists some. */
struct held_piece {
    struct intake_place place;
    struct buf encoded, answers; /* empty once it has gone */
    struct buf ids;              /* of a file object's parts, as MessagePack strings */
    uint32_t count;              /* of these */
    size_t file;                 /* of an artifact: one more than the number of a piece that lists it; 0: none does */
};

/* Pieces that are judged as one. */
struct gathered {
    size_t numbers[FILE_OBJECT_PARTS_MAX + 1], count;
    struct file_content file;
    struct bytes name;
    uint8_t room[NAME_BYTES];
    bool partial; /* it has further parts, which are not at hand */
};

struct verdict {
    const char *rule; /* null: the file may go */
    char reason[INTAKE_REASON_BYTES + FILE_FAULT_WORDS_BYTES];
};

static void piece_free(struct publish_files *files, struct held_piece *piece) {
    files->bytes -= piece->encoded.size + (piece->encoded.size > 0 ? sizeof *piece : 0);
    buf_free(&piece->encoded);
    buf_free(&piece->answers);
    buf_free(&piece->ids);
    piece->count = 0;
}

void publish_files_free(struct publish_files *files) {
    for (size_t i = 0; i < files->count; i++) piece_free(files, &files->pieces[i]);
    free(files->pieces);
    hashtable_free(&files->artifacts);
    buf_free(&files->passed);
}

static struct item item_of(const struct held_piece *piece) {
    struct item item;
    return item_decode(&item, bytes_of_buf(&piece->encoded)) == OK ? item : (struct item){};
}

/* --- putting a file together --- */

/* The latest one with this id. SIZE_MAX: none is held. */
static size_t artifact_find(const struct publish_files *files, struct bytes id) {
    size_t found = SIZE_MAX, number;
    for (const void *at = NULL; hashtable_index_next(&files->artifacts, hashtable_hash(id), &at, &number);)
        if ((found == SIZE_MAX || number > found) && bytes_equal(item_of(&files->pieces[number]).id, id)) found = number;
    return found;
}

/* Tells its parts whose they are. Returns how many of them are held. */
static uint32_t parts_claim(struct publish_files *files, size_t file) {
    struct pack_reader ids = pack_reader_of(bytes_of_buf(&files->pieces[file].ids));
    uint32_t found = 0;
    for (uint32_t i = 0; i < files->pieces[file].count; i++) {
        const size_t part = artifact_find(files, pack_read_str(&ids));
        if (part != SIZE_MAX) files->pieces[part].file = file + 1;
        found += part != SIZE_MAX;
    }
    return found;
}

/* True: it is a full part. Base64 that is not quite right may still be legible, so its text stands for it. */
static bool part_gather(struct gathered *out, const struct publish_files *files, size_t number) {
    const struct item item = item_of(&files->pieces[number]);
    const size_t before = out->file.content.size;
    out->numbers[out->count++] = number;
    out->file.damaged = false;
    out->file.content.failed |= file_content_take(&out->file, &item) != OK;
    if (out->file.damaged) buf_put(&out->file.content, item.text);
    out->partial |= out->file.content.size > FILE_PARTS_BYTES_MAX;
    return out->file.content.size - before == FILE_PART_BYTES;
}

static void file_gather(struct gathered *out, const struct publish_files *files, size_t number) {
    const struct held_piece *file = &files->pieces[number];
    struct pack_reader ids = pack_reader_of(bytes_of_buf(&file->ids));
    for (uint32_t i = 0; i < file->count; i++) {
        const size_t part = artifact_find(files, pack_read_str(&ids));
        if (part != SIZE_MAX) (void)part_gather(out, files, part);
    }
    out->partial |= out->count < file->count && (out->count > 0 || (files->spilled && file->count > 1));
    out->numbers[out->count++] = number;
    out->name = jsonpick_string(item_of(file).text, "name", out->room, sizeof out->room);
}

/* Artifacts that no file object lists belong together as long as they are full. */
static void run_gather(struct gathered *out, const struct publish_files *files, size_t number) {
    while (part_gather(out, files, number++) && out->count < FILE_OBJECT_PARTS_MAX && number < files->count) {
        const struct held_piece *next = &files->pieces[number];
        if (next->encoded.size == 0 || next->count > 0 || next->file > 0) return;
    }
}

/* --- judging and sending it --- */

static uint64_t refusals_of(const struct publish_send *send) {
    return send->batches.counts.refused + send->refused_here + send->unread;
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

/* With `decides`, the rest of the file waits for the engine's verdict on this piece. */
static enum err piece_send(struct publish_send *send, const struct held_piece *piece, struct bytes words, bool decides,
                           struct verdict *verdict) {
    struct item item = item_of(piece);
    SCOPED struct buf text = {};
    file_words_add(&text, item.text, words);
    item.text = bytes_of_buf(&text);
    enum err err = decides && !publish_send_drain(send) ? ERR_CLOSED : buf_result(&text);
    const uint64_t refused = refusals_of(send);
    if (err == OK) err = publish_send_item(send, &item, &piece->place, bytes_of_buf(&piece->answers));
    if (err == OK && decides && !publish_send_drain(send)) err = ERR_CLOSED;
    if (decides && refusals_of(send) > refused) *verdict = (struct verdict){RULE_TORN, TORN};
    return err;
}

static int number_compare(const void *one, const void *other) {
    return (*(const size_t *)one > *(const size_t *)other) - (*(const size_t *)one < *(const size_t *)other);
}

/* The pieces go in the order of the input. The first artifact bears all words, so the engine's verdict on it is that on the
   content. A file object in front of it has the hash and the name, and decides too. */
static enum err gathered_send(struct publish_send *send, struct gathered *gathered) {
    struct publish_files *files = &send->files;
    struct file_reading reading = {};
    struct verdict verdict = {};
    enum err err = buf_result(&gathered->file.content);
    enum tlp weakest = TLP_RED;
    qsort(gathered->numbers, gathered->count, sizeof *gathered->numbers, number_compare);
    for (size_t i = 0; i < gathered->count; i++) {
        const enum tlp tlp = item_of(&files->pieces[gathered->numbers[i]]).tlp;
        if (tlp < weakest) weakest = tlp;
    }
    if (err == OK && gathered->file.content.size > 0)
        file_read(&reading, UNPACKER_JUDGE, gathered->name, bytes_of_buf(&gathered->file.content));
    if (gathered->partial && reading.fault == FILE_READ) reading.fault = FILE_PARTIAL;
    reading_judge(&verdict, send, &reading, weakest);
    for (size_t i = 0, artifacts = 0; i < gathered->count; i++) {
        struct held_piece *piece = &files->pieces[gathered->numbers[i]];
        const bool last = i + 1 == gathered->count, first = artifacts == 0;
        artifacts += piece->count == 0;
        if (piece->encoded.size == 0) continue; /* it is listed twice */
        const struct item item = item_of(piece);
        if (err == OK && verdict.rule)
            publish_send_item_refuse(send, &item, &piece->place, verdict.rule, verdict.reason);
        else if (err == OK)
            err = piece_send(send, piece, first && piece->count == 0 ? reading.words : (struct bytes){}, first && !last, &verdict);
        piece_free(files, piece);
    }
    files->unread += !verdict.rule && reading.fault != FILE_READ;
    files->opaque += !verdict.rule && reading.fault == FILE_READ && reading.opaque;
    file_reading_free(&reading);
    return err;
}

/* Sends the file that this piece belongs to. */
static enum err piece_settle(struct publish_send *send, size_t number) {
    const struct publish_files *files = &send->files;
    const struct held_piece *piece = &files->pieces[number];
    struct gathered gathered = {};
    if (piece->file > 0 && files->pieces[piece->file - 1].count > 0) number = piece->file - 1;
    (files->pieces[number].count > 0 ? file_gather : run_gather)(&gathered, files, number);
    const enum err err = gathered_send(send, &gathered);
    file_content_free(&gathered.file);
    return err;
}

/* Sends the oldest files, until no more than `bytes` are held, and closes the gaps. */
static enum err pieces_settle(struct publish_send *send, size_t bytes) {
    struct publish_files *files = &send->files;
    const size_t count = files->count;
    enum err err = OK;
    for (size_t i = 0; i < count; i++) (void)parts_claim(files, i);
    for (size_t i = 0; err == OK && i < count && files->bytes > bytes; i++)
        if (files->pieces[i].encoded.size > 0) err = piece_settle(send, i);
    hashtable_clear(&files->artifacts);
    files->count = 0;
    for (size_t i = 0; i < count; i++) {
        struct held_piece piece = files->pieces[i];
        if (piece.encoded.size == 0) continue;
        piece.file = 0;
        if (piece.count == 0 && !hashtable_index_add(&files->artifacts, hashtable_hash(item_of(&piece).id), files->count))
            err = ERR_MEMORY;
        files->pieces[files->count++] = piece;
    }
    return err;
}

enum err publish_files_end(struct publish_send *send) { return pieces_settle(send, 0); }

/* --- holding --- */

/* Returns their number. */
static uint32_t parts_list(struct buf *ids, const struct item *file) {
    uint8_t room[ITEM_ID_BYTES_MAX];
    if (!memmem(file->text.data, file->text.size, "artifact", strlen("artifact"))) return 0; /* most only describe a file */
    const uint32_t count = file_object_parts(ids, file);
    const struct bytes only = jsonpick_string(file->text, "content_ref", room, sizeof room);
    if (count > 0 || !bytes_equal_text(stixid_type(only), "artifact")) return count;
    pack_write_str(ids, only);
    return 1;
}

/* Takes `piece`, also on error. */
static enum err piece_hold(struct publish_send *send, struct held_piece piece, const struct item *item) {
    struct publish_files *files = &send->files;
    struct held_piece *pieces = array_room(files->pieces, files->count, &files->capacity, sizeof piece);
    enum err err = pieces && !piece.ids.failed ? item_encode(&piece.encoded, item) : ERR_MEMORY;
    if (pieces) files->pieces = pieces;
    piece.place.from = piece.place.references = bytes_of(NULL, 0); /* they last only for the call */
    piece.place.listed = false;
    buf_put(&piece.answers, bytes_of_buf(&send->answers));
    files->bytes += piece.encoded.size + (piece.encoded.size > 0 ? sizeof piece : 0);
    if (piece.answers.failed ||
        (err == OK && piece.count == 0 && !hashtable_index_add(&files->artifacts, hashtable_hash(item->id), files->count)))
        err = ERR_MEMORY;
    if (err != OK)
        piece_free(files, &piece);
    else
        files->pieces[files->count++] = piece;
    return err;
}

enum err publish_files_offer(struct publish_send *send, const struct item *item, const struct intake_place *place, bool *taken) {
    struct publish_files *files = &send->files;
    struct held_piece piece = {.place = *place};
    const bool leaves = !send->stays && !send->unsent;
    const bool artifact = leaves && bytes_equal_text(item->type, "artifact"), read = artifact && file_words_in(item->text);
    if (read) buf_clear(&files->passed);
    if (read) buf_put(&files->passed, item->id);
    const bool of_read = files->passed.size > 0 && memmem(item->text.data, item->text.size, files->passed.data, files->passed.size);
    if (leaves && !of_read && bytes_equal_text(item->type, "file")) piece.count = parts_list(&piece.ids, item);
    *taken = piece.count > 0 || piece.ids.failed || (artifact && !read && jsonpick_exists(item->text, "payload_bin"));
    if (!*taken) return OK;
    enum err err = piece_hold(send, piece, item);
    if (err == OK && piece.count > 0 && parts_claim(files, files->count - 1) == piece.count)
        err = piece_settle(send, files->count - 1);
    if (err != OK || (files->bytes > 0 && files->bytes <= PUBLISH_FILES_BYTES_MAX)) return err;
    files->spilled |= files->bytes > 0;
    return pieces_settle(send, PUBLISH_FILES_BYTES_MAX / 2);
}
