/* name_list: names for one line of a message: "a, b, c, d, e and 24 more". Zero-initialise. Pure. */
#ifndef NODE_NAME_LIST_H
#define NODE_NAME_LIST_H

#include "crypto/bytes.h"

#define NAME_LIST_BYTES 120

struct name_list {
    size_t count, named, used;
    char text[NAME_LIST_BYTES + 32]; /* always a whole text */
};

/* The name must be safe to print. Once one has not fitted, the rest are only counted. */
void name_list_add(struct name_list *list, const char *name);

#endif
