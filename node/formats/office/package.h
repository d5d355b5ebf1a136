/* package: a ZIP archive in memory, such as an Office file, and its members. All that is unpacked from it counts against one limit
   (decompress_plausible). Pure. */
#ifndef NODE_PACKAGE_H
#define NODE_PACKAGE_H

#include "node/formats/text/arena.h"

#define PACKAGE_NAME_BYTES   512
#define PACKAGE_REASON_BYTES 256
#define PACKAGE_BYTES_MAX    (1024u << 20) /* of all that is unpacked, whatever the ratio */

struct package_member {
    struct bytes name; /* in lower case, with forward slashes */
    uint64_t directory_at, number;
    uint64_t size; /* unpacked, as the archive claims */
};

struct package {
    struct bytes file;
    uint64_t at; /* where minizip reads in `file` */
    void *zip;
    struct package_member *members; /* sorted by name; without folders and what macOS adds */
    size_t count, capacity;
    struct arena names;
    uint64_t unpacked;
    char reason[PACKAGE_REASON_BYTES]; /* the message of the first error */
};

/* Reads the archive's directory. `file` is borrowed. Call package_close also after an error. */
enum err package_open(struct package *package, struct bytes file);
void package_close(struct package *package);

/* Sets the reason unless there is one, and returns `err`. */
enum err package_fail(struct package *package, enum err err, const char *reason);

const struct package_member *package_find(const struct package *package, const char *name); /* null: there is none */
bool package_named(const struct package_member *member, const char *start, const char *end);

/* The comment of a member, or (null) of the archive, in `room`; empty: it has none. */
#define PACKAGE_COMMENT_BYTES 4096
struct bytes package_comment(struct package *package, const struct package_member *member, char room[static PACKAGE_COMMENT_BYTES]);

/* Hands the member's content to `take` piece by piece, until that returns an error. */
typedef enum err package_take(void *context, struct bytes piece);
enum err package_read(struct package *package, const struct package_member *member, package_take *take, void *context);

/* The most text that may be made of this package, and the error if `text`, which has that limit, has failed. */
size_t package_text_max(const struct package *package);
enum err package_text_result(struct package *package, const struct buf *text);

#endif
