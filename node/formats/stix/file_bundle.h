/* file_bundle: represents a file, such as a photograph or a warrant, as objects (file_object.h). Pure. */
#ifndef NODE_FILE_BUNDLE_H
#define NODE_FILE_BUNDLE_H

#include "node/formats/stix/file_object.h"
#include "node/formats/text/uuid.h"

#define FILE_ID_BYTES        64
#define FILE_LINKS_MAX       16
#define FILE_ABOUT_BYTES_MAX 256

/* The texts after `content` may be empty. */
struct file_bundle {
    uint8_t uuid[UUID_BYTES]; /* random; it is the file object's, and the other objects' are derived from it */
    struct bytes name;
    struct bytes content;                /* 1 to FILE_PARTS_BYTES_MAX bytes */
    bool read;                           /* for leaving, and so `words` count */
    struct bytes words;                  /* that its text names (file_words.h) */
    struct bytes about;                  /* the person in the file */
    struct bytes answers;                /* the value of REQUEST_ANSWERED_KEY */
    struct bytes linked[FILE_LINKS_MAX]; /* the ids of the objects that the file belongs to, up to an empty one */
    uint64_t now_ms;
};

/* Appends a STIX bundle: the parts, and then the file object, whose id it gives. */
void file_bundle_write(struct buf *out, const struct file_bundle *file, char id[static FILE_ID_BYTES]);

#endif
