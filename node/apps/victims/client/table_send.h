/* table_send: sends a table of constituents or of routes that was read from files, for the command and for the console. */
#ifndef NODE_TABLE_SEND_H
#define NODE_TABLE_SEND_H

#include "node/apps/victims/requests.h"
#include "node/client/link.h"
#include "node/formats/reports/constituent_file.h"
#include "node/formats/reports/route_file.h"

struct table_door {
    /* False: the request has failed, and the door has said why. */
    bool (*ask)(void *context, const struct link_question *question);
    void *context;
};

/* Both replace `answer`. ERR_CLOSED: a request has failed. ERR_MEMORY. */

/* The answer of "constituent load", and {unread, notes: [{text}...], constituents: what was understood, as [{name, sector, contact,
   language, claims, addresses: how many of IPv4, joined}...]}. */
enum err constituents_send(struct table_door door, const struct constituent_file *file, const struct ask_constituents_load *ask,
                           struct buf *answer);
/* The answer of "notify load" or "notify compare", and {left_out, ties}. */
enum err routes_send(struct table_door door, const struct route_file *file, struct bytes group, bool loads, struct buf *answer);

/* Reads the texts of routing files, the plain tables first. ERR_SYNTAX: file->problem says what is wrong with the text *at, or with
   all if that is `count`. */
enum err routes_read_all(struct route_file *file, const struct bytes *texts, size_t count, size_t *at);

#endif
