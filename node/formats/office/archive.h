/* archive: the feed in a tar or ZIP archive that has other files too, as one input. It is unpacked in memory, and no name in it is
   ever used as a path. Pure. */
#ifndef NODE_ARCHIVE_H
#define NODE_ARCHIVE_H

#include "node/formats/markings/outer_label.h"
#include "node/formats/office/package.h"

#define ARCHIVE_NAME_BYTES 256
#define ARCHIVE_TOO_BIG    "it unpacks to more than is allowed: raise --max-size if that is right"

struct archive_wish {
    const char *member; /* a pattern of fnmatch(3) for the files to take, with or without their folders; null: their names decide */
    const char *encoding; /* of the files that are joined; may be null */
    bool attached;        /* of a mail, take the table that is attached to it */
    /* What was passed over: */
    uint64_t others;
    char reason[PACKAGE_REASON_BYTES];
    char unread[ARCHIVE_NAME_BYTES]; /* the first read-me that is no text, so that its label is not known; "": there is none */
    bool prose;                      /* the input is a document, and was refused because rows were asked for */
    /* What was taken: */
    char name[ARCHIVE_NAME_BYTES]; /* the file's, if it is only one */
    bool joined;                   /* there are several, and each was converted to UTF-8 */
    struct outer_label label;      /* covers all of the text; each of several lists also has the label of its own path */
};

bool archive_is_tar(struct bytes head);

/* Appends the text of a tar archive, or of the open ZIP archive `package`, within text->size_max. Rule files and JSON are joined;
   several lists become the sheets of a workbook (workbook.h). An error leaves its reason in `package`, which is zeroed for a
   tar. */
enum err archive_read(struct buf *text, struct bytes file, struct package *package, struct archive_wish *wish);

/* Call before the text is read with `options`. Counts the other files as left out, and applies the label, with the results of
   outer_label_apply. */
bool archive_apply(const struct archive_wish *wish, struct intake_options *options, struct marks *room,
                   char reason[static INTAKE_REASON_BYTES]) MUST_USE;

#endif
