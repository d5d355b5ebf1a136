/* init_mark: lets `comity init` be repeated after it was killed, for example for lack of memory. DIR_INIT exists, locked, while
   init writes its files. An init that finds it unlocked, and no finished node, removes what the earlier one wrote. Nobody can
   depend on those keys: no node has run with them. */
#ifndef NODE_INIT_MARK_H
#define NODE_INIT_MARK_H

#include "crypto/bytes.h"

/* Removes the files of an init that was killed, if there was one. ERR_BUSY: an init is running there. */
enum err init_mark_recover(const char *dir);
/* Creates the marker file that shows that `comity init` is running; *fd holds its lock. ERR_EXISTS: another init has created it. */
enum err init_mark_set(int *fd, const char *dir);
void init_mark_remove(int fd, const char *dir);

/* Removes the key files and the card that `comity init` writes into `dir`, with their temporary files. */
void init_files_remove(const char *dir);

#endif
