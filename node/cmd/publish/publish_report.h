/* publish_report: inside cmd_publish.c: one publication, and what is said of it at its end. */
#ifndef NODE_PUBLISH_REPORT_H
#define NODE_PUBLISH_REPORT_H

#include "node/cmd/publish/cmd_publish.h"
#include "node/cmd/publish/forewarn.h"
#include "node/cmd/publish/misp_folder.h"
#include "node/cmd/publish/misp_losses.h"
#include "node/cmd/publish/misp_side.h"
#include "node/cmd/publish/publication.h"
#include "node/cmd/publish/still_recalled.h"
#include "node/cmd/publish/table_options.h"
#include "node/base/progress.h"
#include "node/formats/stix/stixcheck.h"

/* One publication from its file to its report. */
struct work {
    const struct invocation *invocation;
    struct forewarn *forewarn; /* null: it tells nothing */
    const char *path;          /* "standard input" for - */
    struct publication *publication;
    struct publication_counts counts;
    struct derived derived; /* the label check on the current input as a whole */
    uint64_t sourceless;    /* refused for want of a word on their source */
    bool lint;
    struct buf refusals; /* JSON: one object after the other, commas between; text: the line under construction */
    uint64_t refused_here, listed, left_out;
    uint64_t bytes_read, bytes_all; /* all: 0 when unknown */
    struct progress progress;
    bool complete; /* the input was read to a good end */
    struct misp_side misp;
    struct misp_losses losses; /* its memory is null where nothing is published */
    struct {
        struct stixcheck *check;                                  /* null: none was needed yet */
        uint64_t invalid;                                         /* objects that were passed on as they are, */
        char example[ITEM_ID_BYTES_MAX + STIXCHECK_REASON_BYTES]; /* such as this one */
    } sound;
    struct misp_folder *folder; /* a feed's; null: one file */
    struct intake_options options;
    struct column_choices columns; /* the operator's choices for a table's columns */
    struct buf layout;             /* how they are read, for lint */
    enum intake_format format;     /* the input's format */
    struct still_recalled recalled;
    const struct publish_task *task;
    struct publish_ids *ids; /* null: nobody asked for them */
};

/* `audience`: as audience_open gave it. Committed: all that was accepted is on disk. */
void publish_report_json(const struct work *work, struct bytes audience, bool committed);
void publish_report_progress(struct work *work);                      /* while it is being read; now and then */
void publish_report_layout(void *context, const struct table *table); /* of intake_options: lint tells how a table is read */
void publish_report_text(const struct work *work, struct bytes audience, const struct audience_request *request, bool committed);

#endif
