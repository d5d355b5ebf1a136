/* publish_report: the state of one publication, and its final report. Internal to cmd_publish.c. */
#ifndef NODE_PUBLISH_REPORT_H
#define NODE_PUBLISH_REPORT_H

#include "node/cmd/publish/budget_options.h"
#include "node/cmd/publish/cmd_publish.h"
#include "node/cmd/publish/edition.h"
#include "node/cmd/publish/neverblock_warning.h"
#include "node/cmd/publish/misp_folder.h"
#include "node/cmd/publish/publish_screen.h"
#include "node/cmd/publish/still_recalled.h"
#include "node/cmd/publish/table_options.h"
#include "node/base/progress.h"

/* The state of publishing one input, from reading the file to printing the report. */
struct work {
    struct publish_send send;
    const struct invocation *invocation;
    const struct publish_task *task;
    struct client *client;
    /* collects values that are on a never-block list, to warn about them; null: no warnings */
    struct neverblock_warning *neverblock_warning;
    const char *path; /* the input's name for messages; "standard input" for "-" */
    /* number of objects refused because the node holds their values under a stricter label, and the user did not declare that the
       agency also got those values from another source */
    uint64_t sourceless;
    /* the report on refused objects: with --json, all of them as comma-separated JSON objects; otherwise only the line of text
       being built */
    struct buf refusals;
    uint64_t listed, left_out;
    struct publish_screen screen;
    bool victims;                   /* a row was refused as a victim's */
    struct buf notes;               /* as comma-separated JSON strings */
    uint64_t bytes_read, bytes_all; /* progress through the input; bytes_all is 0 if its size is unknown */
    struct progress progress;
    struct budget budget;
    struct buf unsent; /* packed ids of refused entries */
    uint32_t unsent_count;
    bool unsent_cut;            /* there were too many to ask for all */
    struct buf still_published; /* the node's document of those that are */
    struct edition_run edition;
    struct misp_folder *folder;    /* the folder of a MISP feed; null if the input is a single file */
    struct marks marks;            /* of the options, if the input's name or archive adds some */
    struct column_choices columns; /* the operator's choices for a table's columns */
    struct layouts layouts;
    struct buf layout; /* the report, for `comity lint`, on how each column of a table is read */
    struct still_recalled recalled;
    struct buf corrected; /* rows whose corrections go in their place: lines, or with --json comma-separated objects */
    uint64_t corrected_count;
    const char *idle;  /* as publish_send_idle says, where the input is all that there is to do */
    uint64_t replaced; /* known objects that go to no further recipient, because they have a later version */
    uint64_t older;    /* accepted objects that do not count, because they have a later version */
    char older_example[2 * ITEM_ID_BYTES_MAX];
    struct buf omitted;      /* the node's document of recipients that were left out; empty: none can be */
    struct buf rehearsal;    /* of a dry run, the node's document for each agency */
    struct publish_ids *ids; /* collects the ids of the published objects; null if they were not requested */
};

/* Prints the publication's report. `outcome`: of all steps so far. */
void publish_report(struct work *work, enum outcome outcome);
void publish_report_progress(struct work *work); /* call while the input is being read; prints the progress at intervals */
/* A callback for struct intake_options, with which `comity lint` reports how each column of a table is read. */
void publish_report_layout(void *context, const struct table *table);
/* Notes an object that goes, if its rule is CONTROL_RULE_OLDER or CONTROL_RULE_DISPLACES. */
void publish_report_remark(struct work *work, const struct publish_verdict *verdict);

/* The door's `corrected`. */
void publish_report_corrected(struct publish_send *send, const struct intake_place *place, const struct item *row,
                              struct bytes right);

/* publish_refusals.c */
/* The file in which a place is: answers come later than their objects were read. */
const char *publish_path_of(const struct work *work, const struct intake_place *place);
/* The --value that a place stands for; null: the input is a file. */
const char *publish_value_typed(const struct work *work, const struct intake_place *place);
/* Reports an object that is refused or, in a dry run, any object. */
void publish_verdict_put(struct work *work, const struct publish_verdict *verdict);
/* Append what a dry run would do at each agency. */
void publish_rehearsal_text(const struct work *work, struct buf *out);
void publish_rehearsal_json(const struct work *work, struct json_out *json);
void publish_note(struct work *work, const struct intake_place *place, const char *text);

#endif
