/* stored_file: reads the content of a file that a case or the store holds, for a case's export and for a person's search. */
#ifndef NODE_STORED_FILE_H
#define NODE_STORED_FILE_H

#include "node/engine/base/runtime/principal.h"
#include "node/formats/stix/file_object.h"

struct engine;

/* Where the file's parts are, and who reads them. */
struct stored_file {
    struct engine *engine;
    const struct principal *principal; /* null: all parts are read, whatever their label */
    const uint8_t *case_id;            /* of an own record; null: it is an object of `author` */
    const uint8_t *author;
};

/* Gets one part. Reads pages; the item is valid until the next one is read. False: it is not here, or not for this reader. */
bool stored_file_part(const struct stored_file *place, struct bytes id, struct item *out, struct buf *room);

/* Puts the file together, into a zeroed `out`. ERR_NOT_FOUND: the item has no content. ERR_TRUNCATED: a part is missing or
   damaged. ERR_MEMORY. */
enum err stored_file_read(const struct stored_file *place, const struct item *file, struct file_content *out);

#endif
