#include "node/neverblock/front_ends.h"

#include "crypto/units.h"
#include "node/base/dir.h"
#include "node/neverblock/lists_edit.h"
#include "node/neverblock/textlist.h"

#include <stdio.h>
#include <sys/stat.h>
#include <unistd.h>

#define FRESH_MS       (180 * DAY_MS)
#define FILE_BYTES_MAX (16 * 1024 * 1024)

static bool is_named(const struct lists_about *list, const char *name) { return !list->own && strcmp(list->name, name) == 0; }

bool front_ends_has(const struct lists_about *list) { return is_named(list, FRONT_ENDS) || is_named(list, FRONT_ENDS_PLATFORMS); }

const struct lists_about *front_ends_find(const struct lists *lists) {
    for (size_t i = 0; i < lists_count(lists); i++)
        if (is_named(lists_about(lists, i), FRONT_ENDS)) return lists_about(lists, i);
    return nullptr;
}

bool front_ends_old(const struct lists_about *list, uint64_t now_ms) {
    return lists_date_ms(list) != 0 && lists_date_ms(list) + FRESH_MS < now_ms;
}

/* --- the installed file --- */

/* Looks in the program's folder and in those above it, for an installation or a source tree. It stops at a folder such as /tmp,
   where anybody could have put a list. */
static bool file_find(char path[static DIR_PATH_MAX]) {
    static const char *const places[] = {FRONT_ENDS_INSTALLED, "node/neverblock/" FRONT_ENDS ".txt"};
    char folder[DIR_PATH_MAX] = "";
    struct stat about;
    if (readlink("/proc/self/exe", folder, sizeof folder - 1) <= 0) return false;
    for (char *slash; (slash = strrchr(folder, '/'));) {
        *slash = 0;
        if (stat(folder[0] ? folder : "/", &about) != 0 || about.st_mode & S_ISVTX) return false;
        for (size_t i = 0; i < countof(places); i++)
            if (dir_path(path, folder, places[i]) == OK && stat(path, &about) == 0) return true;
    }
    return false;
}

/* Returns null, or what is wrong with the file. */
static const char *file_read(struct lists **out, const char *path, struct textlist_result *result) {
    SCOPED struct buf text = {0};
    struct lists_writer writer = {0};
    enum err err = dir_read_path(&text, path, FILE_BYTES_MAX);
    if (err != OK) return err_text(err);
    textlist_write(&writer, bytes_of_buf(&text), &(struct textlist_options){.file = "line", .list = "unnamed"}, result);
    err = lists_write_end(&writer);
    if (err == OK) err = lists_read(out, bytes_of_buf(&writer.out));
    buf_free(&writer.out);
    if (err != OK) return err_text(err);
    if (result->refused > 0) return result->problem;
    const struct lists_about *list = front_ends_find(*out);
    return list && lists_date_ms(list) != 0 ? nullptr : "it has no dated list " FRONT_ENDS;
}

static bool is_front_end(void *, const struct lists_about *list, enum lists_match, struct observable) {
    return front_ends_has(list);
}

void front_ends_write(struct lists_writer *writer, const struct lists *earlier, struct buf *notes) {
    char path[DIR_PATH_MAX];
    struct textlist_result result;
    struct lists *installed = nullptr;
    const bool found = file_find(path);
    const char *fault = found ? file_read(&installed, path, &result) : "it is missing";
    lists_copy(writer, fault ? earlier : installed, is_front_end, nullptr);
    lists_free(installed);
    if (fault)
        buf_put_format(notes, "%s cannot be used (%s)%s. Install Comity again\n", found ? path : "PREFIX/" FRONT_ENDS_INSTALLED,
                       fault, front_ends_find(earlier) ? ", so its last copy stays in force" : "");
}

/* --- a fetched edition --- */

static bool is_kept(void *fetched, const struct lists_about *list, enum lists_match, struct observable) {
    return list == *(const struct lists_about **)fetched || !front_ends_has(list);
}

enum err front_ends_renew(struct lists **lists) {
    const struct lists_about *installed = front_ends_find(*lists), *fetched = installed;
    for (size_t i = 0; i < lists_count(*lists); i++)
        if (is_named(lists_about(*lists, i), FRONT_ENDS)) fetched = lists_about(*lists, i);
    if (fetched == installed || lists_date_ms(fetched) < lists_date_ms(installed)) return OK;
    struct lists_writer writer = {0};
    struct lists *renewed = nullptr;
    lists_copy(&writer, *lists, is_kept, &fetched);
    enum err err = lists_write_end(&writer);
    if (err == OK) err = lists_read(&renewed, bytes_of_buf(&writer.out));
    buf_free(&writer.out);
    if (err != OK) return err;
    lists_free(*lists);
    *lists = renewed;
    return OK;
}
