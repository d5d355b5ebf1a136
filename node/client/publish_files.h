/* publish_files: the files inside an input, such as a STIX artifact or an attachment of a MISP event, are read before they leave
   (node/reader/file_reading.h). A larger file comes in parts, which its file object lists (node/formats/stix/file_object.h), in any
   order. So these *pieces* are held until the file object comes as the last of them, or the input ends. Artifacts that no file
   object lists belong together while they are full. A file that its door has read already passes. */
#ifndef NODE_PUBLISH_FILES_H
#define NODE_PUBLISH_FILES_H

#include "gossip/records/item.h"
#include "node/base/hashtable.h"
#include "node/formats/text/input.h"

#define PUBLISH_RULE_UNREAD "file.unread"
/* With more held, the older half goes. The other half has room for the largest file in Base64. */
#define PUBLISH_FILES_BYTES_MAX (96u << 20)

struct publish_send;

struct publish_files {
    struct held_piece *pieces; /* in the order of the input */
    size_t count, capacity, bytes;
    struct hashtable artifacts; /* an index of the pieces that are such, by their ids */
    bool spilled;               /* pieces have gone for lack of room */
    struct buf passed;          /* the id of the last artifact that its door had read */
    uint64_t opaque, unread;    /* files that went so */
};
void publish_files_free(struct publish_files *files);

/* Takes each object of the input. *taken: it is held or refused; otherwise the caller sends it. */
enum err publish_files_offer(struct publish_send *send, const struct item *item, const struct intake_place *place, bool *taken);
/* Judges what is held, and sends it. */
enum err publish_files_end(struct publish_send *send);

/* --- publish_send.c, for publish_files.c --- */
enum err publish_send_item(struct publish_send *send, const struct item *item, const struct intake_place *place,
                           struct bytes answers);
void publish_send_item_refuse(struct publish_send *send, const struct item *item, const struct intake_place *place,
                              const char *rule, const char *reason);

#endif
