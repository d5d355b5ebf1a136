#include "node/formats/text/name_list.h"

#include <stdio.h>
#include <string.h>

void name_list_add(struct name_list *list, const char *name) {
    char *end = list->text + list->used;
    const size_t room = sizeof list->text - list->used;
    if (list->count++ == list->named && (list->named == 0 || list->used + strlen(name) + 2 <= NAME_LIST_BYTES))
        list->used += (size_t)snprintf(end, room, "%s%.*s", list->named++ > 0 ? ", " : "", NAME_LIST_BYTES - 2, name);
    else
        (void)snprintf(end, room, " and %zu more", list->count - list->named);
}
