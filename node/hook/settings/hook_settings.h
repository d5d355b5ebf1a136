/* hook_settings: FRAME_SETTINGS of the hook process: DIR, and the text of the file with the hooks, which `comity run` read and found good. The engine gets
   the same: it tells what each hook may see. */
#ifndef NODE_HOOK_SETTINGS_H
#define NODE_HOOK_SETTINGS_H

#include "crypto/agency.h"
#include "gossip/codec/schema.h"
#include "node/hook/settings/hook_file.h"
#include "node/base/dir.h"
#include "node/base/log.h"

#define HOOK_SETTINGS_WHY 1100

struct hook_settings {
    enum log_level log_level;
    char dir[DIR_PATH_MAX];
    char agency[AGENCY_NAME_BYTES_MAX + 1]; /* this agency's name */
    struct bytes file;                      /* borrowed */
};
SCHEMA_FOR(hook_settings);

/* Reads DIR/hooks.yaml and checks it wholly: the settings of a hook process for it, or nothing when there is no file, or it names no hooks. An error
   with a text for the operator. `dir` is a whole path. */
enum err hook_settings_make(const char *dir, enum log_level level, struct buf *out, uint32_t *count,
                            char why[static HOOK_SETTINGS_WHY]) MUST_USE;

#endif
