/* evidence_file: turns the engine's reply to "evidence export" into the JSON file that others can check without a node. Pure. */
#ifndef NODE_EVIDENCE_FILE_H
#define NODE_EVIDENCE_FILE_H

#include "crypto/agency.h"
#include "node/control/answer.h"
#include "node/control/frame.h"
#include "node/control/requests_wholes.h"
#include "node/formats/json/json_out.h"

struct evidence_file {
    struct answer_reader reader;
    struct buf chains, versions, parts;
    struct json_out chains_json, versions_json, parts_json;
    struct json_out *json;    /* where the next version goes: among the object's versions, or among a file's parts */
    struct buf agencies;      /* ids of the agencies whose chains were written */
    uint64_t missing;         /* parts of a file that are not here */
    uint64_t count, unproved; /* the versions so far, and those of them without a proof of their author */
    /* Of a report with its parts (evidence_file_step): the last step's reply, and whether `parts` is an open array. */
    struct told_whole_export whole;
    bool parts_open;
};

/* The struct must not move afterwards. ERR_MEMORY; otherwise release it with evidence_file_free. */
enum err evidence_file_init(struct evidence_file *file);
void evidence_file_free(struct evidence_file *file);
/* Takes a frame of the reply; `context` is the struct evidence_file. */
enum err evidence_file_take(void *context, const struct frame *frame);
/* Takes the body of ANSWER_DONE of a step of "whole export"; `whole.after` is then for the next one. False: the whole has changed
   since the first step, and the file would lack something. */
bool evidence_file_step(struct evidence_file *file, struct bytes done) MUST_USE;
#define EVIDENCE_FILE_CHANGED "the report or one of its parts has changed during the export: try again"
/* Appends the file, once the reply is complete. */
void evidence_file_write(struct buf *out, struct evidence_file *file, struct bytes id, const char *agency_name,
                         const uint8_t agency_id[static AGENCY_ID_BYTES], uint64_t now_ms);

#endif
