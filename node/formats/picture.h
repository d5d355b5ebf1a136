/* picture: recognises a JPEG or PNG file by its bytes, and reads its size in pixels without decoding it. Pure. */
#ifndef NODE_PICTURE_H
#define NODE_PICTURE_H

#include "crypto/bytes.h"

/* "image/jpeg" or "image/png", from the file's first 8 bytes; null for anything else. */
const char *picture_type(struct bytes content);
/* Width times height, as the file declares them; 0 if it is no such picture, or does not say. */
uint64_t picture_pixels(struct bytes content);

#endif
