/* publish_report: the state of one publication, and its final report. Internal to cmd_publish.c. */
#ifndef NODE_PUBLISH_REPORT_H
#define NODE_PUBLISH_REPORT_H

#include "node/cmd/publish/cmd_publish.h"
#include "node/cmd/publish/neverblock_warning.h"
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
    struct neverblock_warning *neverblock_warning; /* null: no warnings */
    const char *path;                              /* "standard input" for - */
    struct publication *publication;
    struct publication_counts counts;
    struct derived derived; /* the label check on the current input as a whole */
    uint64_t sourceless;    /* objects refused because no own source was named */
    bool lint;
    struct buf refusals; /* JSON: comma-separated objects; text: the line under construction */
    uint64_t refused_here, listed, left_out;
    uint64_t bytes_read, bytes_all; /* all: 0 when unknown */
    struct progress progress;
    bool complete; /* the input was read to its end without error */
    struct misp_side misp;
    struct misp_losses losses; /* its `memory` is null if nothing is published */
    struct {
        struct stixcheck *check;                                  /* null: none was needed yet */
        uint64_t invalid;                                         /* invalid objects that were published unchanged */
        char example[ITEM_ID_BYTES_MAX + STIXCHECK_REASON_BYTES]; /* an example of them, with the reason */
    } sound;
    struct misp_folder *folder; /* the feed's folder; null for a single file */
    struct intake_options options;
    struct column_choices columns; /* the operator's choices for a table's columns */
    struct buf layout;             /* how the columns are read, for lint */
    enum intake_format format;     /* the input's format */
    struct still_recalled recalled;
    const struct publish_task *task;
    struct publish_ids *ids; /* null if the ids were not requested */
};

/* `audience`: the result of audience_open. `committed`: all accepted objects are on disk. */
void publish_report_json(const struct work *work, struct bytes audience, bool committed);
void publish_report_progress(struct work *work); /* call while reading; prints at intervals */
/* callback of intake_options, with which lint shows how a table is read */
void publish_report_layout(void *context, const struct table *table);
void publish_report_text(const struct work *work, struct bytes audience, const struct audience_request *request, bool committed);

#endif
