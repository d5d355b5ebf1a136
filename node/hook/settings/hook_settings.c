#include "node/hook/settings/hook_settings.h"

#include "gossip/codec/schema_table.h"
#include "node/identity/trust_files.h"

#include <stdio.h>

static bool sound(const void *record) { return ((const struct hook_settings *)record)->dir[0] != 0; }

LAYOUT_WITH(hook_settings, 0, sound, IS8(1), U8(log_level), CHARS32(dir), CHARS32(agency), BIN32(file, 1));

/* Without a card the name stays empty; the engine does not start then. */
static void agency_read(struct hook_settings *settings, const char *dir) {
    struct card_file own = {0};
    char path[DIR_PATH_MAX];
    if (dir_path(path, dir, DIR_CARD) == OK && card_file_read(&own, path) == OK)
        snprintf(settings->agency, sizeof settings->agency, "%s", own.card.agency.name);
    card_file_free(&own);
}

enum err hook_settings_make(const char *dir, enum log_level level, struct buf *out, uint32_t *count,
                            char why[static HOOK_SETTINGS_WHY]) {
    struct hook_settings settings = {.log_level = level};
    struct hook_file hooks = {0};
    struct buf text = {0};
    char path[DIR_PATH_MAX];
    *count = 0;
    why[0] = 0;
    enum err err = dir_path(path, dir, DIR_HOOKS);
    if (err == OK) err = dir_read_path(&text, path, HOOKS_FILE_BYTES_MAX);
    bool found = err != ERR_NOT_FOUND;
    if (!found) err = OK;
    if (err == OK && found) err = hook_file_parse(&hooks, bytes_of_buf(&text), path, dir);
    if (err == OK && hooks.count > 0) {
        snprintf(settings.dir, sizeof settings.dir, "%s", dir);
        agency_read(&settings, dir);
        settings.file = bytes_of_buf(&text);
        *count = (uint32_t)hooks.count;
        err = hook_settings_write(out, &settings);
    }
    if (err == ERR_SYNTAX)
        snprintf(why, HOOK_SETTINGS_WHY, "%s", hooks.tree.message);
    else if (err != OK)
        snprintf(why, HOOK_SETTINGS_WHY, "%.900s/%s: %s", dir, DIR_HOOKS, err_text(err));
    hook_file_free(&hooks);
    buf_free(&text);
    return err;
}
