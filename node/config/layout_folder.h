/* layout_folder: reads DIR/layouts, where the operator keeps the layouts of tables (node/formats/table/layouts.h). */
#ifndef NODE_LAYOUT_FOLDER_H
#define NODE_LAYOUT_FOLDER_H

#include "crypto/bytes.h"

/* Appends the folder's files in the order of their names, for layouts_unpack. What cannot be read is packed with its reason. A
   missing folder has none. */
void layout_folder_pack(struct buf *out, const char *dir);
/* Saves the layout that keeps a fetched list's earlier reading, if it is a sound one. */
enum err layout_folder_keep(const char *dir, const char *list, struct bytes yaml);

#endif
