#include "node/store/damage.h"

#include <stdio.h>

enum damage_kind damage_kind_of(enum err error) {
    return error == ERR_CORRUPT ? DAMAGE_CHANGED : error == ERR_NOT_FOUND ? DAMAGE_MISSING : DAMAGE_UNREADABLE;
}

void damage_add(struct damage *damage, enum rocks_family family, const char *name, enum damage_kind kind) {
    size_t at = 0;
    damage->errors++;
    while (at < damage->count && (damage->files[at].family != family || strcmp(damage->files[at].name, name) != 0)) at++;
    if (at < damage->count || at == DAMAGE_FILES_MAX) return;
    struct damage_file *file = &damage->files[damage->count++];
    *file = (struct damage_file){.family = family, .kind = kind};
    snprintf(file->name, sizeof file->name, "%s", name);
}

bool damage_in(const struct damage *damage, enum rocks_family family) {
    for (size_t i = 0; i < damage->count; i++)
        if (damage->files[i].family == family) return true;
    return false;
}

void damage_text(struct buf *out, const struct damage *damage, size_t files_max) {
    static const char *const words[] = {[DAMAGE_CHANGED] = "is cut or changed",
                                        [DAMAGE_MISSING] = "is missing",
                                        [DAMAGE_UNREADABLE] = "cannot be read",
                                        [DAMAGE_RECORD] = "has a record that fails its check"};
    for (size_t i = 0; i < damage->count && i < files_max; i++) {
        const struct damage_file *file = &damage->files[i];
        buf_put_format(out, "%s%s", i > 0 ? ", " : "", file->name[0] ? file->name : "a file");
        if (file->family != ROCKS_FAMILY_COUNT) buf_put_format(out, " (%s)", rocks_family_name(file->family));
        buf_put_format(out, " %s", words[file->kind]);
    }
    if (damage->count > files_max) buf_put_format(out, ", and at least %zu more", damage->count - files_max);
}
