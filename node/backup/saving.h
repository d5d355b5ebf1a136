/* saving: writes one backup of a node into its backup folder (snapshot.h). Files that are written only once, which are nearly all
   of the store, are recognised without being read. A new file is checked as the store would check it, and its copy read back. */
#ifndef NODE_SAVING_H
#define NODE_SAVING_H

#include "node/backup/snapshot.h"
#include "node/control/backup_job.h"
#include "node/identity/trust_files.h"

/* Set `settings` and `pulse`, and `lock` to -1; zero the rest. */
struct saving {
    const struct backup_settings *settings;
    struct pulse pulse;
    int lock;
    struct card_file card; /* of the node's agency */
    char subfolder[DIR_PATH_MAX];
    struct snapshot before, now; /* `before` is empty if there is none */
    bool disowned;               /* `before` is not this directory's, and so stays */
    bool rereads;                /* every piece that is there already is checked */
    struct backup_report report; /* says what went wrong after false */
};

/* Finds out whether the folder is the right one, and makes the node's subfolder. It may hang, as everything here. */
bool saving_open(struct saving *saving, const struct backup_job *job);
/* Saves the checkpoint and the node's other files. After a failure the earlier backup is as it was. */
bool saving_write(struct saving *saving, const struct backup_job *job);
void saving_free(struct saving *saving);

/* --- between saving.c and saving_files.c --- */
/* Notes the first error, and returns false. */
bool saving_failed(struct saving *saving, const char *path, enum err err);
bool saving_problem(struct saving *saving, enum backup_problem problem, struct bytes detail);
/* Adds the pieces of all files to saving->now and to the subfolder. */
bool saving_files(struct saving *saving);

#endif
