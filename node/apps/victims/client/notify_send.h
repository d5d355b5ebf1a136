/* notify_send: reads a report, and streams its rows to the engine, which routes and seals them
   (node/apps/victims/engine/notify/notify_run.h). The report is read twice: first for its label, its faults and its affected hosts,
   so that a broken one sends nothing, and no row names another row's host. */
#ifndef NODE_NOTIFY_SEND_H
#define NODE_NOTIFY_SEND_H

#include "node/client/link.h"
#include "node/apps/victims/requests.h"
#include "node/formats/markings/outer_label.h"
#include "node/formats/reports/findings_file.h"

/* Gets the rows that go nowhere, as lines of CSV; the first call also brings the header. An error ends the sending. */
typedef enum err notify_unsent(void *context, struct bytes lines);

struct notify_send {
    struct link *link;
    struct ask_notify_begin ask; /* without its marks. A stricter label of the report takes the place of `tlp` */
    struct marks marks;
    struct outer_label label;        /* that stands outside the report's text */
    struct findings_options options; /* without `context` and `visit`; `skip` is called once for each row */
    struct intake_input input;
    void *context;
    notify_unsent *unsent; /* may be null */

    struct findings_summary summary;
    uint64_t others_left_out; /* cells that named another row's host or account */
    enum err lost;            /* these two are what link_ask gave last */
    struct link_end end;
};

/* Appends the reply of "notify end". ERR_SYNTAX: the report is refused, and `summary.reason` says why. */
enum err notify_send(struct notify_send *send, struct buf *document);

#endif
