#include "node/apps/oneway/client/parcel_folder.h"

#include "node/base/outfile.h"
#include "node/formats/parcel/envelope.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/param.h>
#include <sys/stat.h>
#include <unistd.h>

#define SUFFIX      ".parcel"
#define NAME_BYTES  (LINK_NAME_BYTES_MAX + 64)
#define QUIET_TURNS 3  /* a folder's time may have steps of two seconds, so it is read again after it has seemed unchanged */
#define TURN_FILES  16 /* what a turn may cost on average while nothing changes */

/* --- outside --- */

/* A transfer tool must not take an unfinished file, so its name begins with a dot. */
static enum err file_write(struct outfile *file, const struct parcel_folder *folder, const struct parcel_writer *writer,
                           const struct told_parcel *told, struct bytes parcel) {
    char name[NAME_BYTES], hidden[DIR_PATH_MAX], path[DIR_PATH_MAX];
    snprintf(name, sizeof name, ".%s.tmp-%ld", writer->name, (long)getpid());
    enum err err = dir_path(hidden, folder->path, name);
    snprintf(name, sizeof name, "%s-%013" PRIu64 "-%09" PRIu64 SUFFIX, writer->name, told->series, told->number);
    if (err == OK) err = dir_path(path, folder->path, name);
    if (err == OK) err = outfile_open_as(file, path, hidden, writer->mode);
    if (err == OK) err = outfile_write(file, parcel);
    if (err == OK) err = outfile_place(file);
    outfile_drop(file);
    return err;
}

enum err parcel_folder_write(const struct parcel_folder *folder, struct parcel_writer *writer, bool all, bool *more,
                             char why[static PARCEL_WHY_BYTES]) {
    SCOPED struct buf parcel = {0};
    struct outfile file = {.fd = -1};
    struct told_parcel told = {0};
    const struct ask_parcel_next ask = {all, writer->lost};
    *more = false;
    enum err err = access(folder->path, W_OK | X_OK) == 0 ? OK : dir_err_of(errno);
    if (err != OK) {
        outfile_problem(why, PARCEL_WHY_BYTES, folder->path, err, 0);
        return err;
    }
    err = folder->ask(folder->context,
                      QUESTION_OF(PARCEL, ask_parcel_next, &ask, .part = link_bytes, .context = &parcel, TOLD(told_parcel, &told)),
                      why);
    if (err == OK) {
        writer->objects = told.objects;
        writer->unconfirmed = told.unconfirmed;
        if (told.number != 0) err = parcel.failed ? ERR_MEMORY : file_write(&file, folder, writer, &told, bytes_of_buf(&parcel));
        writer->lost = err == OK ? 0 : told.number;
        writer->written += err == OK && told.number != 0;
        *more = err == OK && told.more;
        if (err != OK) outfile_problem(why, PARCEL_WHY_BYTES, folder->path, err, file.too_open);
    }
    return err;
}

/* What follows the digits at the front of a text, if `sign` is next; null otherwise. */
static const char *past_digits(const char *text, char sign) {
    const size_t count = text ? strspn(text, "0123456789") : 0;
    return count > 0 && text[count] == sign ? text + count + (sign != 0) : NULL;
}

static const char *past(const char *text, const char *prefix) {
    return text && strncmp(text, prefix, strlen(prefix)) == 0 ? text + strlen(prefix) : NULL;
}

void parcel_folder_prune(const struct parcel_folder *folder, const struct parcel_writer *writer, uint64_t before_ms) {
    DIR *dir = opendir(folder->path);
    struct stat facts;
    for (const struct dirent *entry; dir && (entry = readdir(dir)) != NULL;) {
        const char *name = entry->d_name, *suffix = past_digits(past_digits(past(past(name, writer->name), "-"), '-'), '.');
        const bool unfinished = past_digits(past(past(past(name, "."), writer->name), ".tmp-"), 0) != NULL;
        const bool old = suffix && strcmp(suffix - 1, SUFFIX) == 0 && fstatat(dirfd(dir), name, &facts, AT_SYMLINK_NOFOLLOW) == 0 &&
                         (uint64_t)facts.st_mtim.tv_sec < before_ms / 1000;
        if (unfinished || old) (void)unlinkat(dirfd(dir), name, 0);
    }
    if (dir) closedir(dir);
}

/* --- inside --- */

/* Changes when the file is written or replaced. */
static uint64_t mark_of(const char *name, const struct stat *facts) {
    const uint64_t numbers[] = {facts->st_ino,
                                (uint64_t)facts->st_size,
                                (uint64_t)facts->st_mtim.tv_sec,
                                (uint64_t)facts->st_mtim.tv_nsec,
                                (uint64_t)facts->st_ctim.tv_sec,
                                (uint64_t)facts->st_ctim.tv_nsec};
    uint8_t hash[HASH_BYTES];
    hash_of(hash, "comity-parcel-file", bytes_of(numbers, sizeof numbers), bytes_of_text(name));
    return get_be64(hash);
}

static int mark_compare(const void *a, const void *b) { return memcmp(a, b, sizeof(uint64_t)); }

static bool is_marked(const struct buf *marks, uint64_t mark) {
    uint8_t key[sizeof mark];
    put_be64(key, mark);
    return marks->size > 0 && bsearch(key, marks->data, marks->size / sizeof mark, sizeof mark, mark_compare);
}

/* Changes when a file comes or goes, or one of the latest is written on. */
static uint64_t stamp_of(const struct parcel_folder *folder, const struct parcel_latest latest[static PARCEL_LATEST]) {
    char path[DIR_PATH_MAX];
    struct stat facts;
    uint64_t stamp = stat(folder->path, &facts) == 0 ? mark_of("", &facts) : 0;
    for (const struct parcel_latest *each = latest; each < latest + PARCEL_LATEST; each++)
        if (each->name[0] && dir_path(path, folder->path, each->name) == OK && lstat(path, &facts) == 0)
            stamp += mark_of(each->name, &facts);
    return stamp;
}

static void latest_note(struct parcel_reader *reader, const char *name, const struct stat *facts) {
    const int64_t changed_ms = (int64_t)facts->st_ctim.tv_sec * 1000 + facts->st_ctim.tv_nsec / 1000000;
    struct parcel_latest *place = reader->latest;
    for (struct parcel_latest *each = reader->latest; each < reader->latest + PARCEL_LATEST; each++) {
        const bool same = strcmp(each->name, name) == 0;
        if (same || each->changed_ms < place->changed_ms) place = each;
        if (same) break;
    }
    if (changed_ms < place->changed_ms) return;
    place->changed_ms = changed_ms;
    snprintf(place->name, sizeof place->name, "%s", name);
}

static void refuse(struct parcel_reader *reader, const char *name, const char *reason) {
    reader->refusals++;
    if (reader->refused) reader->refused(reader->context, name, reason);
}

static enum err file_hand_over(const struct parcel_folder *folder, struct parcel_reader *reader, const char *name,
                               struct bytes file, char why[static PARCEL_WHY_BYTES]) {
    static const char *const reasons[PARCEL_OUTCOMES] = {
        [PARCEL_UNSIGNED] =
            "no trusted key has signed it: it is incomplete, changed, of an earlier or later key, of another link, or no parcel",
        [PARCEL_MALFORMED] = "it is signed, but cannot be decrypted or is not well formed",
        [PARCEL_LATER] = "a later release has written it: upgrade this node"};
    struct told_parcel_read told = {0};
    enum err err = OK;
    for (struct ask_parcel_put ask = {0}; err == OK && !ask.last; ask.offset += ask.piece.size) {
        ask.piece = bytes_of(file.data + ask.offset, MIN(file.size - ask.offset, PARCEL_PIECE_BYTES));
        ask.last = ask.offset + ask.piece.size == file.size;
        err = folder->ask(folder->context, QUESTION_OF(PARCEL, ask_parcel_put, &ask, TOLD(told_parcel_read, &told)), why);
    }
    if (err != OK) return err;
    reader->read += told.outcome == PARCEL_READ;
    reader->known += told.outcome == PARCEL_KNOWN;
    reader->stored += told.stored;
    reader->removed += told.removed;
    if (reasons[told.outcome]) refuse(reader, name, reasons[told.outcome]);
    return OK;
}

static enum err file_read(const struct parcel_folder *folder, struct parcel_reader *reader, const char *name, struct buf *marks,
                          char why[static PARCEL_WHY_BYTES]) {
    char path[DIR_PATH_MAX];
    struct stat facts;
    SCOPED struct buf file = {0};
    if (dir_path(path, folder->path, name) != OK || lstat(path, &facts) != 0 || !S_ISREG(facts.st_mode)) return OK;
    const uint64_t mark = mark_of(name, &facts);
    enum err err = OK, read = OK;
    reader->looked++;
    if (!is_marked(&reader->marks, mark)) {
        reader->quiet = 0;
        latest_note(reader, name, &facts);
        read = facts.st_size > PARCEL_BYTES_MAX ? ERR_TOO_BIG : dir_read_path(&file, path, PARCEL_BYTES_MAX);
        if (read == OK && file.size > 0)
            err = file_hand_over(folder, reader, name, bytes_of_buf(&file), why);
        else if (read != ERR_NOT_FOUND)
            refuse(reader, name,
                   read == OK            ? "it is empty"
                   : read == ERR_TOO_BIG ? "it is larger than any parcel"
                                         : err_text(read));
    }
    if (err == OK && read != ERR_IO && read != ERR_MEMORY) buf_put_u64(marks, mark);
    return err;
}

static enum err settle(const struct parcel_folder *folder, struct parcel_reader *reader, char why[static PARCEL_WHY_BYTES]) {
    struct ask_number keys = {0};
    const struct ask_verb ask = {bytes_of_text("settle")};
    const enum err err = folder->ask(folder->context, QUESTION_OF(PARCEL, ask_verb, &ask, TOLD(ask_number, &keys)), why);
    if (err != OK) return err;
    if (keys.number != reader->keys) parcel_reader_forget(reader);
    reader->keys = keys.number;
    if (keys.number == 0) snprintf(why, PARCEL_WHY_BYTES, "this node trusts no one-way link yet: `comity parcel trust KEY-FILE`");
    return keys.number == 0 ? ERR_NOT_FOUND : OK;
}

static int is_visible(const struct dirent *entry) { return entry->d_name[0] != '.'; }

static enum err files_read(const struct parcel_folder *folder, struct parcel_reader *reader, char why[static PARCEL_WHY_BYTES]) {
    struct dirent **entries = NULL;
    struct buf marks = {0};
    const int count = scandir(folder->path, &entries, is_visible, alphasort);
    enum err err = count < 0 ? dir_err_of(errno) : OK;
    if (err != OK) snprintf(why, PARCEL_WHY_BYTES, "%.200s cannot be read as a folder: %s", folder->path, strerror(errno));
    /* Any order ends the same. But the last name is usually the newest parcel, and then nothing is stored only to be removed. */
    for (int i = 0; err == OK && i < count; i++)
        err = file_read(folder, reader, entries[(i + count - 1) % count]->d_name, &marks, why);
    for (int i = 0; i < count; i++) free(entries[i]);
    free(entries);
    if (marks.size > 0) qsort(marks.data, marks.size / sizeof(uint64_t), sizeof(uint64_t), mark_compare);
    if (err != OK) {
        buf_free(&marks);
        return err;
    }
    buf_free(&reader->marks);
    reader->marks = marks;
    return OK;
}

/* Nothing empties the folder, and after a year it has 35,000 files. So while its stamp stays, all of them are looked at only as
   often as TURN_FILES allows. If that finds a file which the stamp did not show, the stamp is not believed again. */
enum err parcel_folder_read(const struct parcel_folder *folder, struct parcel_reader *reader, char why[static PARCEL_WHY_BYTES]) {
    const enum err settled = settle(folder, reader, why);
    if (settled != OK && settled != ERR_CORRUPT) return settled; /* a damaged page must not keep other recalls out */
    const uint64_t stamp = stamp_of(folder, reader->latest);
    if (stamp != reader->stamp) reader->quiet = 0;
    const bool quiet = reader->quiet >= QUIET_TURNS;
    if (quiet && !reader->stamp_lies && ++reader->skipped * TURN_FILES < reader->marks.size / sizeof(uint64_t)) return settled;
    reader->stamp = stamp;
    reader->skipped = 0;
    reader->quiet += !quiet;
    struct parcel_latest watched[PARCEL_LATEST];
    memcpy(watched, reader->latest, sizeof watched);
    const enum err err = files_read(folder, reader, why);
    if (err != OK) {
        reader->quiet = 0;
        return err;
    }
    reader->stamp_lies |= quiet && reader->quiet == 0 && stamp_of(folder, watched) == stamp;
    return settle(folder, reader, why);
}

void parcel_reader_forget(struct parcel_reader *reader) {
    buf_free(&reader->marks);
    reader->quiet = 0;
}
