/* publish_files: the files inside an input, such as a STIX artifact or an attachment of a MISP event, are read before they leave
   (node/reader/file_reading.h). A larger file comes as a run of artifacts, of which all but the last are full
   (node/formats/stix/file_object.h), so such a run is held until it ends. A file that its door has read already passes. */
#ifndef NODE_PUBLISH_FILES_H
#define NODE_PUBLISH_FILES_H

#include "gossip/records/item.h"
#include "node/formats/text/input.h"

#define PUBLISH_RULE_UNREAD "file.unread"

struct publish_send;

struct publish_files {
    struct buf held;         /* for each artifact of the run its place, its size and the item */
    struct buf content;      /* of those */
    struct buf refused;      /* the id of the last artifact that was refused: the file object that lists it is refused too */
    struct buf latest;       /* the id of the last artifact */
    struct buf orphans;      /* the parts of the last file object, if that came before them and was refused */
    uint64_t opaque, unread; /* files that went so */
};
void publish_files_free(struct publish_files *files);

/* Takes each object of the input. *taken: it is held or refused; otherwise the caller sends it. */
enum err publish_files_offer(struct publish_send *send, const struct item *item, const struct intake_place *place,
                             bool *taken) MUST_USE;
/* Judges what is held, and sends it. */
enum err publish_files_end(struct publish_send *send) MUST_USE;

/* --- publish_send.c, for publish_files.c --- */
enum err publish_send_item(struct publish_send *send, const struct item *item, const struct intake_place *place) MUST_USE;
void publish_send_item_refuse(struct publish_send *send, const struct item *item, const struct intake_place *place,
                              const char *rule, const char *reason);

#endif
