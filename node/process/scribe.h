/* scribe: the process that replaces single files in the node's directory for the engine.

   Landlock grants rights on a folder with all that is in it. A process that may replace DIR/policy.yaml could also replace
   DIR/hooks.yaml, and so name a program for the parent to start. The engine therefore only reads DIR itself, and its calls of
   dir_write, dir_create and dir_remove for DIR go to the scribe. The scribe knows a list of names, and reads no file's content. */
#ifndef NODE_SCRIBE_H
#define NODE_SCRIBE_H

#include "crypto/err.h"

#include <sys/types.h>

#define SCRIBE_REMOVES_ONLY 0

struct scribe_file {
    const char *name; /* in DIR, as a pattern of fnmatch(3); null ends the list */
    mode_t mode;      /* of the file when it is written, or SCRIBE_REMOVES_ONLY */
};

/* Forks the scribe. Call it with one thread, before the sandbox closes. Any other name is ERR_DENIED from then on. If the scribe
   dies, the next change ends the caller too, as a crash would. ERR_IO with errno. */
enum err scribe_start(const char *dir, const struct scribe_file *files);
/* Between two changes this descriptor becomes readable only when the scribe has died; -1: there is no scribe. */
int scribe_fd(void);
/* Says so and ends the caller, whose parent starts it again. */
[[noreturn]] void scribe_lost(void);
/* Ends the scribe, if there is one, and waits for it. */
void scribe_stop(void);

#endif
