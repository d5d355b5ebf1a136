/* document_open: a map of a document (document.h) whose keys are written by several calls. The writer counts them at the end.

       const size_t map = document_open(out);
       document_keys(out, KEY("agency", name), KEY_IF(late, KEY("days", days)));
       partners_put(engine, out);
       document_close(out, map);

   Maps may nest. A map that one call can write needs neither function (document_map.h). Pure. */
#ifndef NODE_DOCUMENT_OPEN_H
#define NODE_DOCUMENT_OPEN_H

#include "crypto/bytes.h"

/* Returns where the map begins. No reader accepts the map until it is closed. */
size_t document_open(struct buf *out) MUST_USE;
/* Closes the map that begins at `map`, in the shortest encoding; the bytes behind its beginning may move. Sets out->failed unless
   they are whole pairs of a text and a value. */
void document_close(struct buf *out, size_t map);

#endif
