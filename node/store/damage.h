/* damage: the files of a store that could not be read. Every read error ends up here, whoever met it, on whichever thread.

   inspection.h checks files past RocksDB, watermark.h shows a missing end, and salvage.h copies what can be read.
   node/engine/operation/repair/ uses them, and tests/world/test_damage.c damages each kind of file. */
#ifndef NODE_DAMAGE_H
#define NODE_DAMAGE_H

#include "node/store/families.h"
#include "node/store/rocks_format.h"

#define DAMAGE_FILES_MAX 32 /* more are only counted */

enum damage_kind {
    DAMAGE_CHANGED = 1, /* it fails its checksum, or is cut */
    DAMAGE_MISSING,
    DAMAGE_UNREADABLE, /* the system reported an error */
    DAMAGE_RECORD,     /* a record fails the store's own tag or seal, although its file passes RocksDB's checks */
};
enum damage_kind damage_kind_of(enum err error);

struct damage_file {
    char name[FILE_NAME_BYTES]; /* in the store's folder; empty: not known */
    enum rocks_family family;   /* ROCKS_FAMILY_COUNT: a file that they share */
    enum damage_kind kind;
};

/* Zero-initialise. */
struct damage {
    struct damage_file files[DAMAGE_FILES_MAX];
    size_t count;
    uint64_t errors; /* each time that one was met */
};

void damage_add(struct damage *damage, enum rocks_family family, const char *name, enum damage_kind kind);
bool damage_in(const struct damage *damage, enum rocks_family family);
/* "000012.sst (pages) is cut or changed, CURRENT is missing and 3 more", without a terminating zero. */
void damage_text(struct buf *out, const struct damage *damage, size_t files_max);

#endif
