/* changed_by: remembers who changed tokens, live clients or pins while the node was stopped. Each command notes its user in a file.
   At its next start the engine reads that file, and attributes the changes that it finds to those users. Each line of the file has
   the kind of grant (enum access_file) and a login. */
#ifndef NODE_CHANGED_BY_H
#define NODE_CHANGED_BY_H

#include "node/access/access_files.h"

#define CHANGED_BY_FILE "changed-by" /* file name in the node's directory */

enum err changed_by_note(const char *dir, enum access_file kind, uint32_t login);
/* Callback for each line of DIR/changed-by, which says which login changed which kind of grant while the node was stopped. The file
   is deleted after it has been read. */
typedef void changed_by_visit(void *context, enum access_file kind, uint32_t login);
enum err changed_by_take(const char *dir, changed_by_visit *visit, void *context);

#endif
