#include "node/cmd/publish/misp_folder.h"

#include "crypto/hash.h"
#include "node/cmd/cli/command.h"
#include "node/base/dir.h"
#include "node/control/readers/audience_rows.h"
#include "node/base/texts.h"

#include <ctype.h>
#include <dirent.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define MEMORY_HEAD      "comity misp feed 3\n"
#define MEMORY_BYTES_MAX (64 * 1024 * 1024)

struct misp_folder {
    const struct invocation *invocation;
    const char *dir;
    struct misp_manifest manifest;
    bool unlisted; /* there is no usable manifest, so `manifest` was made of the files' names */
    bool *settled; /* by event: published, as the manifest has it */
    size_t next, current;
    uint64_t unchanged;
    char path[DIR_PATH_MAX];
    char memory[64]; /* the file's name in the node's directory */
};

/* --- earlier publications --- */

/* Appends the audience behind its size. A partner's ML-KEM key arrives at a moment of its own and changes no reader, so the note
   about it is left out. */
static void readers_put(struct buf *key, struct bytes audience) {
    struct audience_rows rows = audience_rows_of(audience);
    struct audience_row row;
    struct buf readers = {0};
    pack_write_array(&readers, rows.left);
    while (audience_rows_next(&rows, &row)) {
        row.notes &= ~(unsigned)AUDIENCE_NO_ML_KEM;
        if (row.away.size == 0) row.away = bytes_of(NULL, 0); /* only the note made the engine write it */
        (void)audience_row_write(&readers, &row);
    }
    buf_put_u32(key, (uint32_t)readers.size);
    buf_put(key, bytes_of_buf(&readers));
    key->failed |= readers.failed;
    buf_free(&readers);
}

/* Publishing to other recipients, or under another label, starts with an empty memory. */
static enum err memory_name(struct misp_folder *folder, const uint8_t *agency_id, struct bytes audience, enum tlp tlp,
                            const struct marks *marks) {
    struct buf key = {0};
    uint8_t hash[HASH_BYTES];
    char hex[33], *whole = realpath(folder->dir, NULL);
    struct bytes path = bytes_of_text(whole ? whole : folder->dir);
    buf_put_raw(&key, agency_id, AGENCY_ID_BYTES);
    buf_put_u32(&key, (uint32_t)path.size);
    buf_put(&key, path);
    buf_put_u8(&key, (uint8_t)tlp);
    readers_put(&key, audience);
    free(whole);
    enum err err = marks && !marks_empty(marks) ? marks_write(&key, marks) : OK;
    if (err == OK) err = buf_result(&key);
    hash_of(hash, "comity misp feed", bytes_of_buf(&key), bytes_of(NULL, 0));
    hex_encode(hex, bytes_of(hash, 16));
    snprintf(folder->memory, sizeof folder->memory, "misp-feed-%s", hex);
    buf_free(&key);
    return err;
}

static int listed_compare(const void *a, const void *b) {
    return strcmp(((const struct misp_listed *)a)->uuid, ((const struct misp_listed *)b)->uuid);
}

/* "UUID TIMESTAMP": a line that is none is passed over, and costs a reading. */
static void memory_line(struct misp_folder *folder, struct bytes line) {
    struct misp_listed wanted;
    char number[24];
    if (line.size < UUID_CHARS + 2 || line.size - UUID_CHARS > sizeof number || folder->manifest.event_count == 0) return;
    memcpy(wanted.uuid, line.data, UUID_CHARS);
    wanted.uuid[UUID_CHARS] = 0;
    snprintf(number, sizeof number, "%.*s", (int)(line.size - UUID_CHARS - 1), (const char *)line.data + UUID_CHARS + 1);
    const struct misp_listed *event =
        bsearch(&wanted, folder->manifest.events, folder->manifest.event_count, sizeof *folder->manifest.events, listed_compare);
    if (event && event->timestamp > 0 && strtoull(number, NULL, 10) == event->timestamp)
        folder->settled[event - folder->manifest.events] = true;
}

static void memory_read(struct misp_folder *folder) {
    struct buf text = {0};
    size_t head = strlen(MEMORY_HEAD);
    if (dir_read(&text, folder->invocation->dir, folder->memory, MEMORY_BYTES_MAX) == OK && text.size >= head &&
        memcmp(text.data, MEMORY_HEAD, head) == 0) {
        for (size_t i = head, start = head; i < text.size; i++) {
            if (text.data[i] != '\n') continue;
            memory_line(folder, bytes_of(text.data + start, i - start));
            start = i + 1;
        }
    }
    buf_free(&text);
    for (size_t i = 0; i < folder->manifest.event_count; i++) folder->unchanged += folder->settled[i];
}

void misp_folder_remember(const struct misp_folder *folder) {
    struct buf text = {0};
    if (folder->unlisted) return;
    buf_put_text(&text, MEMORY_HEAD);
    for (size_t i = 0; i < folder->manifest.event_count; i++)
        if (folder->settled[i])
            buf_put_format(&text, "%s %" PRIu64 "\n", folder->manifest.events[i].uuid, folder->manifest.events[i].timestamp);
    enum err err = buf_result(&text);
    if (err == OK) err = dir_write(folder->invocation->dir, folder->memory, bytes_of_buf(&text), 0600);
    if (err != OK)
        command_fail(folder->invocation, OUTCOME_SUCCESS,
                     "note: %s/%s cannot be written (%s): the next run reads all events of the feed again", folder->invocation->dir,
                     folder->memory, err_text(err));
    buf_free(&text);
}

/* --- the folder --- */

static int is_event(const struct dirent *entry) {
    return strlen(entry->d_name) == UUID_CHARS + strlen(".json") && strcmp(entry->d_name + UUID_CHARS, ".json") == 0 &&
           uuid_valid(bytes_of(entry->d_name, UUID_CHARS));
}

static enum err files_list(struct misp_folder *folder) {
    struct misp_manifest *manifest = &folder->manifest;
    struct dirent **entries = nullptr;
    const int count = scandir(folder->dir, &entries, is_event, nullptr);
    misp_manifest_free(manifest);
    folder->unlisted = true;
    if (count > 0) manifest->events = calloc((size_t)count, sizeof *manifest->events);
    for (int i = 0; i < count; free(entries[i++]))
        if (manifest->events) uuid_lower(manifest->events[manifest->event_count++].uuid, bytes_of(entries[i]->d_name, UUID_CHARS));
    free(entries);
    if (manifest->events) qsort(manifest->events, manifest->event_count, sizeof *manifest->events, listed_compare);
    return count > 0 && !manifest->events ? ERR_MEMORY : OK;
}

static enum outcome tables_read(struct misp_folder *folder) {
    struct intake_place place = {.line = 1, .column = 1};
    char reason[INTAKE_REASON_BYTES] = "", fault[INTAKE_REASON_BYTES + 64];
    SCOPED struct buf text = {0};
    const enum err unread = dir_read(&text, folder->dir, "manifest.json", MISP_MANIFEST_BYTES_MAX);
    const enum err err = unread != OK ? unread : misp_manifest_read(&folder->manifest, bytes_of_buf(&text), &place, reason);
    const bool empty = bytes_trimmed_of(bytes_of_buf(&text), "{}[] \t\r\n").size == 0;
    if (err == OK && (folder->manifest.event_count > 0 || empty)) return OUTCOME_SUCCESS;
    if (err == ERR_MEMORY || files_list(folder) != OK)
        return command_fail(folder->invocation, OUTCOME_INTERNAL, "%s", err_text(ERR_MEMORY));
    if (unread != OK)
        snprintf(fault, sizeof fault, " %s", err_text(unread));
    else
        snprintf(fault, sizeof fault, "%" PRIu64 ":%" PRIu64 ": %s", place.line, place.column,
                 err == OK ? "it names no event" : reason);
    if (folder->manifest.event_count == 0)
        return command_fail(folder->invocation, unread != OK ? command_outcome(unread) : OUTCOME_REFUSED,
                            "%s/manifest.json:%s; a MISP feed's folder has one, or files named UUID.json", folder->dir, fault);
    return command_fail(folder->invocation, OUTCOME_SUCCESS,
                        "note: %s/manifest.json:%s; the files named UUID.json are read, and no event is recalled for being absent",
                        folder->dir, fault);
}

/* An event that an earlier manifest has dropped may have left its file behind. So only files that were written since are read. */
static void older_settle(struct misp_folder *folder) {
    char path[2 * DIR_PATH_MAX];
    struct stat memory, file;
    snprintf(path, sizeof path, "%s/%s", folder->invocation->dir, folder->memory);
    if (stat(path, &memory) != 0) return;
    for (uint32_t i = 0; i < folder->manifest.event_count; i++) {
        folder->settled[i] = stat(misp_folder_path(folder, i), &file) == 0 && file.st_ctime < memory.st_mtime;
        folder->unchanged += folder->settled[i];
    }
}

enum outcome misp_folder_open(struct misp_folder **out, const struct invocation *invocation, const char *dir) {
    struct misp_folder *folder = calloc(1, sizeof *folder);
    *out = folder;
    if (!folder) return command_fail(invocation, OUTCOME_INTERNAL, "%s", err_text(ERR_MEMORY));
    folder->invocation = invocation;
    folder->dir = dir;
    enum outcome outcome = tables_read(folder);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    folder->settled = calloc(folder->manifest.event_count + 1, sizeof *folder->settled);
    return folder->settled ? OUTCOME_SUCCESS : command_fail(invocation, OUTCOME_INTERNAL, "%s", err_text(ERR_MEMORY));
}

enum err misp_folder_begin(struct misp_folder *folder, const uint8_t agency_id[static AGENCY_ID_BYTES], struct bytes audience,
                           enum tlp tlp, const struct marks *marks) {
    enum err err = memory_name(folder, agency_id, audience, tlp, marks);
    if (err == OK) (folder->unlisted ? older_settle : memory_read)(folder);
    return err;
}

void misp_folder_close(struct misp_folder *folder) {
    if (!folder) return;
    misp_manifest_free(&folder->manifest);
    free(folder->settled);
    free(folder);
}

const char *misp_folder_path(struct misp_folder *folder, uint32_t index) {
    snprintf(folder->path, sizeof folder->path, "%s/%s.json", folder->dir, folder->manifest.events[index].uuid);
    if (access(folder->path, F_OK) == 0) return folder->path;
    /* Some programs write UUIDs in capitals. */
    char other[DIR_PATH_MAX];
    const size_t size = strlen(folder->path);
    memcpy(other, folder->path, size + 1);
    for (size_t i = strlen(folder->dir); i + strlen(".json") < size; i++) other[i] = (char)toupper((unsigned char)other[i]);
    if (access(other, F_OK) == 0) memcpy(folder->path, other, size);
    return folder->path;
}

const char *misp_folder_next(struct misp_folder *folder) {
    while (folder->next < folder->manifest.event_count && folder->settled[folder->next]) folder->next++;
    if (folder->next == folder->manifest.event_count) return NULL;
    folder->current = folder->next++;
    return misp_folder_path(folder, (uint32_t)folder->current);
}

void misp_folder_rewind(struct misp_folder *folder) { folder->next = 0; }

uint32_t misp_folder_index(const struct misp_folder *folder) { return (uint32_t)folder->current; }

bool misp_folder_judge(const struct misp_folder *folder, const struct misp_event *event, char reason[static INTAKE_REASON_BYTES]) {
    return misp_manifest_judge(&folder->manifest, folder->current, event, reason);
}

void misp_folder_done(struct misp_folder *folder, bool whole) { folder->settled[folder->current] = whole; }

const struct misp_manifest *misp_folder_manifest(const struct misp_folder *folder) {
    return folder->unlisted ? nullptr : &folder->manifest;
}

uint64_t misp_folder_number(const struct misp_folder *folder) {
    char *whole = realpath(folder->dir, NULL);
    uint8_t hash[HASH_BYTES];
    hash_of(hash, "comity misp feed", bytes_of_text(whole ? whole : folder->dir), bytes_of(NULL, 0));
    free(whole);
    return get_be64(hash) | 1;
}

uint64_t misp_folder_unchanged(const struct misp_folder *folder) { return folder->unchanged; }
