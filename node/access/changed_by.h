/* changed_by: who changed tokens, live clients or pins while the node was stopped. Commands note it in a file, and the engine takes
   it at its next start as the principal of the changes that it finds. A line has the kind of grant (enum access_file) and a
   login. */
#ifndef NODE_CHANGED_BY_H
#define NODE_CHANGED_BY_H

#include "node/access/access_files.h"

#define CHANGED_BY_FILE "changed-by" /* file name in the node's directory */

enum err changed_by_note(const char *dir, enum access_file kind, uint32_t login) MUST_USE;
/* Callback for each line of the changed-by file, which is deleted after it has been read. */
typedef void changed_by_visit(void *context, enum access_file kind, uint32_t login);
enum err changed_by_take(const char *dir, changed_by_visit *visit, void *context) MUST_USE;

#endif
