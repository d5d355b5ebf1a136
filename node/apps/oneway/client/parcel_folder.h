/* parcel_folder: moves the parcels of a one-way link between the engine and a folder, for the hook process and for
   `comity parcel read`. It looks into no file. */
#ifndef NODE_PARCEL_FOLDER_H
#define NODE_PARCEL_FOLDER_H

#include "node/client/link.h"
#include "node/apps/oneway/requests.h"

#define PARCEL_WHY_BYTES 320

struct parcel_folder {
    const char *path;
    /* Makes a request, always over the same connection. A refusal leaves its text in `why`. */
    enum err (*ask)(void *context, const struct link_question *question, char why[static PARCEL_WHY_BYTES]);
    void *context;
};

/* --- outside --- */
struct parcel_writer {
    const char *name; /* of the link; a file is called NAME-SERIES-NUMBER.parcel */
    unsigned mode;
    uint64_t lost;                 /* the number of a parcel whose file could not be written; 0: none */
    uint64_t objects, unconfirmed; /* as in told_parcel */
    uint64_t written;              /* files so far */
};
/* Writes the next parcel if one is due; with `all`, a full round begins. *more: call again at once. */
enum err parcel_folder_write(const struct parcel_folder *folder, struct parcel_writer *writer, bool all, bool *more,
                             char why[static PARCEL_WHY_BYTES]);
/* Deletes the link's files from before this time, and those that a killed process has left unfinished. */
void parcel_folder_prune(const struct parcel_folder *folder, const struct parcel_writer *writer, uint64_t before_ms);

/* --- inside --- */
#define PARCEL_LATEST 16
/* A file that has changed lately. A diode may still be writing it, which does not change its folder's time. */
struct parcel_latest {
    char name[256];
    int64_t changed_ms;
};

struct parcel_reader {
    /* Told of each file that was not taken, with the reason. May be null. */
    void (*refused)(void *context, const char *name, const char *reason);
    void *context;
    uint64_t read, known, refusals; /* files so far */
    uint64_t stored, removed;       /* objects so far */
    /* A mark of each file as it was when it was last handed over, sorted; such a file is passed over. */
    struct buf marks;
    uint64_t keys; /* as the engine told them then */
    /* Whether a turn has to look at every file: */
    struct parcel_latest latest[PARCEL_LATEST];
    uint64_t stamp;          /* of the folder and of `latest` */
    uint64_t quiet, skipped; /* turns in a row that found nothing new; that did not look */
    bool stamp_lies;
    uint64_t looked; /* files so far, whether they were new or not */
};
/* Hands over every plain file whose name does not begin with a dot, and waits until the engine has removed what has left. It never
   writes in the folder. */
enum err parcel_folder_read(const struct parcel_folder *folder, struct parcel_reader *reader, char why[static PARCEL_WHY_BYTES]);
void parcel_reader_forget(struct parcel_reader *reader); /* frees the marks */

#endif
