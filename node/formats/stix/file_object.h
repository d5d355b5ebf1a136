/* file_object: a STIX file object that `comity publish --file` made. Its content is split over artifact objects, which it lists.
   Whatever keeps or removes the file has to do the same with these parts. Pure. */
#ifndef NODE_FILE_OBJECT_H
#define NODE_FILE_OBJECT_H

#include "gossip/records/item.h"

#define FILE_OBJECT_PARTS_KEY "x_comity_parts"
#define FILE_OBJECT_PARTS_MAX 256
#define FILE_PARTS_BYTES_MAX  (32u * 1024 * 1024)
#define FILE_PART_BYTES       (128u * 1024)

/* Appends the ids of the item's parts as MessagePack strings, and returns their number; 0 for any other object. Only ids of
   artifacts count. */
uint32_t file_object_parts(struct buf *ids, const struct item *item);

/* The item's text without an artifact's encoded content, in which any short name occurs by chance. Points into the item or into
   `scratch`. */
struct bytes file_object_words(const struct item *item, struct buf *scratch);

/* A file that is put together again. Begins as zeros. */
struct file_content {
    struct buf ids; /* of its parts, as file_object_parts gives them */
    uint32_t count;
    char sha256[65]; /* as its author says */
    struct buf content;
    bool damaged;
};

/* Takes the file object, and then each of its parts in order. ERR_MEMORY. */
enum err file_content_take(struct file_content *file, const struct item *item);
/* Does the content match its author's hash? */
bool file_content_whole(const struct file_content *file);
void file_content_free(struct file_content *file);

#endif
