/* cmd_publish: publishing a file, for the commands whose answer is one. */
#ifndef NODE_CMD_PUBLISH_H
#define NODE_CMD_PUBLISH_H

#include "gossip/records/marks.h"
#include "node/client/publish_send.h"
#include "node/cmd/publish/audience.h"
#include "node/cmd/publish/marking_questions.h"
#include "node/formats/cover.h"
#include "node/formats/table/list.h"

#define PUBLISH_IDS_MAX 256

/* The ids of the objects that went out or were out already, in the order of the file: canonical str, one after the other. */
struct publish_ids {
    struct buf packed;
    uint32_t count;
    uint64_t left_out; /* beyond PUBLISH_IDS_MAX */
};

/* Where a task's `data` stands in a stream (follow.h), and what became of it. Only a durable part is reported. */
struct publish_part {
    enum intake_format format;
    uint64_t lines, lines_before, bytes_before;
    const struct list_section *before; /* where the stream's headings stand before this part; null: headings do not count */
    struct list_section after;         /* and after it */
    uint64_t resume_line;              /* the line from which to send the stream again, as long as this part is not durable */
    bool durable;                      /* each line is on disk or refused */
    bool cut_short;                    /* a fault in one line ended the reading, and other lines may follow it */
};

/* The line from which to send the stream again once the part is durable. It stays before a heading whose values are not
   indicators. */
uint64_t publish_part_resume_line(const struct publish_part *part);
/* Writes the end of a stream's report for people. */
void publish_part_text(struct buf *out, uint64_t durable_line, uint64_t resume_line);

struct publish_task {
    const struct audience_request *request;
    const struct marks *marks;      /* null: none */
    bool basis_yields, case_yields; /* as in struct intake_options */
    const char *path;               /* of the file; "-": standard input; what `data` is called, when that is given */
    struct bytes data;              /* STIX in place of a file; empty: none */
    struct publish_part *part;      /* null: `data` is no part of a stream */
    struct publish_ids *ids;        /* null: nobody asks for them */
    struct marking_talk *talk;      /* null: markings that are not understood are refused object by object */
    uint64_t *sourceless;           /* how many were refused for want of a word on their source; null: likewise */
    struct cover_words cover;       /* of the report that is made of the input; no title: none */
    /* The id of the publication that the input continues, or ""; afterwards, that of its own. Null: a publication of its own. */
    char *continues;
    bool whole;            /* `data` is a file and its content, which go together or not at all */
    bool silent;           /* it is reported only if something is refused */
    bool closed;           /* comments on it are not passed on to its other readers */
    bool strict;           /* objects that are no valid STIX are refused */
    bool drafts;           /* MISP events go although they are not published */
    bool recall_missing;   /* of MISP events and feeds: however much is gone from them */
    uint64_t *recalled;    /* how many objects stay recalled; null: likewise */
    uint64_t *unpublished; /* how many MISP events need `drafts`, if nothing else went; null: likewise */
    uint64_t *missing;     /* how many attributes were kept, because too much was gone; null: likewise */
};

/* Publishes as `comity publish` does, and reports it. The options format (for a file), verbose and quiet must stand in the invocation's
   table. */
enum outcome publish_run(const struct invocation *invocation, const struct publish_task *task) MUST_USE;

#endif
