/* file_texts: the text of each stored file, and of each file in a case. The engine opens no document, so its unpacker reads each
   file once (node/reader/file_reading.h): when the file is added or arrives, or in the background if it was here before. The text
   is sealed in the store, and is erased with the file or any of its parts. Until it is there, the file is unread.

   A file is known by its *number*: its cursor, or CASE_CURSOR with the number of its row. ROW_FILE_READ has the reader's version,
   the fault, whether it is opaque (a byte each), a mark of the file object's text, and a mark of each part's id (8 bytes each).
   ROW_FILE_TEXT and ROW_FILE_WORDS have the reading's `text` and `filter`. */
#ifndef NODE_FILE_TEXTS_H
#define NODE_FILE_TEXTS_H

#include "node/base/hashtable.h"
#include "node/engine/holdings/own_records/stored_file.h"
#include "node/engine/serving/query/plan.h"
#include "node/engine/base/runtime/module.h"
#include "node/engine/base/runtime/multimap.h"
#include "node/engine/base/runtime/state.h"
#include "node/reader/file_reading.h"

#define FILE_TEXTS_PATIENCE_MS 10000 /* for which one search or export waits for files that are still to be read */
#define FILE_TEXTS_STEP_MS     4     /* after which a job that waits looks again */

struct file_texts {
    struct hashtable files; /* by number */
    struct multimap parts;  /* from the mark of a part's id to the numbers of its files */
    struct buf queue;       /* numbers to look at, from `queue_at` on */
    size_t queue_at;
    uint64_t awaited;          /* the number that somebody waits for, which goes first; 0: none */
    uint64_t cursor, end;      /* the files that were stored at the start are queued up to `cursor` */
    uint64_t row, case_losses; /* the same for own records; cases_losses at the last look */
    uint64_t review_ms;        /* monotonic: when each text is next checked for its file */
    bool settled;              /* the first such check was made, and the files from before the start are looked for */
    struct buf gone;           /* numbers whose rows are still to be erased */
    struct {
        uint64_t number; /* 0: the unpacker is idle */
        struct unpacker_wish wish;
        struct file_content file;
        struct unpacking unpacking;
        struct file_reading reading;
    } job;
};
MODULE_STATE(file_texts);

enum err file_texts_load(struct engine *engine);
void file_texts_free(struct engine *engine);
void file_texts_work(struct engine *engine);
void file_texts_arrived(struct engine *engine, struct store_batch *batch, const struct arrived *object);
void file_texts_withdrawn(struct engine *engine, struct store_batch *batch, const struct withdrawn *object);

/* For a walk that wants the files with content (query/plan.h). */
struct plan file_texts_plan(void);

/* What is known of one file. Begins as zeros. */
struct file_text {
    uint64_t number; /* 0: it has no text here */
    bool waits;      /* it is read next: ask again, or take it as unread */
    bool unread;     /* it should have text that is missing */
    bool opaque;     /* it is or holds a photograph or a sample */
    struct buf filter, text;
};
void file_text_free(struct file_text *text);

/* Fills all but `text`, for the file object at `cursor`; 0 for an own record. False: the item is no file with content. */
bool file_text_find(struct file_text *out, const struct stored_file *place, const struct item *file, uint64_t cursor);
/* Adds the text. If that fails, or a part is not for this reader, the file is unread. Reads pages. */
void file_text_load(struct file_text *text, const struct stored_file *place, const struct item *file);

#endif
