/* outfile: a file that is written bit by bit and takes its place in one step, so that a reader finds the old one or the new one whole.
   It is the writer for every folder, also on a share or a stick: it needs no hard links and no change of mode, only renaming. */
#ifndef NODE_OUTFILE_H
#define NODE_OUTFILE_H

#include "gossip/records/label.h"
#include "node/base/dir.h"

/* A flag beside a mode: write the file even where the folder makes it more open than that. */
#define OUTFILE_ANY_MODE 0100000u

/* Begin with fd -1. */
struct outfile {
    int fd;
    uint64_t written, begun; /* bytes; those up to `begun` are on their way to the disk */
    mode_t too_open;         /* the mode that the folder gave it, if that is more open than was asked for; else 0 */
    char path[DIR_PATH_MAX], temporary[DIR_PATH_MAX + 16];
};

/* The mode of a file whose strictest content has this label; TLP_NONE: it is not known. Everybody may read up to TLP:GREEN. */
static inline mode_t outfile_mode(enum tlp label) { return label == TLP_CLEAR || label == TLP_GREEN ? 0644 : 0640; }

/* Begins PATH, or FOLDER/NAME (the folder is made when missing, mode 0755), with the mode of an unknown label. Until it is
   placed, its name ends with ".tmp-PID". ERR_DENIED, ERR_NOT_FOUND, ERR_FULL, ERR_IO, ERR_TOO_BIG. */
enum err outfile_open_path(struct outfile *file, const char *path) MUST_USE;
enum err outfile_open(struct outfile *file, const char *folder, const char *name) MUST_USE;
/* Begins PATH with this mode, as far as the folder has modes. `temporary` is its path until it is placed; null: as above.
   ERR_DENIED with `too_open` set: it would be more open, and nothing was written. */
enum err outfile_open_as(struct outfile *file, const char *path, const char *temporary, mode_t mode) MUST_USE;
enum err outfile_write(struct outfile *file, struct bytes text) MUST_USE;
/* Gives an open file the mode of this label, under the caller's mask and as far as the folder has modes. */
void outfile_label(const struct outfile *file, enum tlp label);
/* Syncs and renames. OK when none is open. */
enum err outfile_place(struct outfile *file) MUST_USE;
/* The same, but ERR_EXISTS if the path is taken. Without hard links, two who try at one moment may both succeed. */
enum err outfile_place_new(struct outfile *file) MUST_USE;
/* Forgets an unfinished one. */
void outfile_drop(struct outfile *file);

/* May others read or write a file of the mode `found`, whom `wanted` keeps out? */
static inline bool outfile_more_open(mode_t found, mode_t wanted) { return (found & ~wanted & 0066) != 0; }
/* Says why a hook cannot write to `where`, and what to do. `too_open` is that of its file. */
void outfile_problem(char *why, size_t why_bytes, const char *where, enum err err, mode_t too_open);

#endif
