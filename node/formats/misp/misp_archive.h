/* misp_archive: how a kept list holds a MISP event whole. An event can be larger than any object, and a copy of its file would
   keep what was recalled. So each fact stands in one *part*:

       the event                            x-misp-event--UUID, its head
       an attribute with a value to match   indicator, observed-data or vulnerability, as for partners
       any other attribute                  x-misp-attribute--UUID, which blocks nothing
       an object, with its references       x-misp-object--UUID
       an event report                      x-misp-report--UUID
       an attachment, a sample, a long text a file (file_bundle.h), which is never unpacked

   Each part names its event in the extension. There, `rest` has its members as MISP wrote them, without the server's numbers and
   without what stands elsewhere in the part. Members that MISP shows to fewer people, such as local tags, proposals, notes and
   sharing groups, and all members that are not known here, stand in a further part, x-misp-rest, under TLP:AMBER+STRICT at least.
   `parts` lists what ends with a part: that rest, a file, a person's attributes, or a head's reports. Pure. */
#ifndef NODE_MISP_ARCHIVE_H
#define NODE_MISP_ARCHIVE_H

#include "gossip/records/item.h"

#define MISP_ID_BYTES  64
#define MISP_HEAD_TYPE "x-misp-event"
#define MISP_REST_TYPE "x-misp-rest"
#define MISP_UUID_TAKEN                                                                                                            \
    "another kept event has a part with this UUID: give this one a new UUID, or load that event without it first"

/* Is the item such a part, and not its copy (misp_out.h)? */
bool misp_archive_has(const struct item *item);
/* As much of a text as serves as the name of its part. */
struct bytes misp_archive_title(struct bytes value);
/* Appends the ids in the item's `parts` as MessagePack strings, and returns their number. */
uint32_t misp_archive_parts(struct buf *ids, const struct item *item);
/* The id of the file among them. False: there is none. */
bool misp_archive_file(char out[static MISP_ID_BYTES], const struct item *item);
/* An export without attachments deletes none. If an attribute's new `text` lacks the file that the same value had `before`, appends
   it with that file, and returns true. */
bool misp_archive_file_keep(struct buf *out, struct bytes text, struct bytes before) MUST_USE;
/* When was the attribute last seen, or else last changed? 0: the item is no attribute, or does not say. */
uint64_t misp_archive_date_ms(const struct item *item);

#endif
