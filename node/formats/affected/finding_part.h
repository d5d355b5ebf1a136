/* finding_part: findings travel as STIX objects of the type x-comity-findings. Each is a *part* of a notification, with rows for
   one agency. A part has no pattern, no reference and no observables, so no release and no tool takes it for an indicator. An
   erasure removes whole objects, so a row with an account has a part of its own, and the sender replaces any other part by its
   *rest*. Pure. PROTOCOL.md 5.11 */
#ifndef NODE_FINDING_PART_H
#define NODE_FINDING_PART_H

#include "crypto/agency.h"
#include "gossip/records/item.h"
#include "gossip/statements/findings_answer.h"
#include "node/formats/affected/finding.h"
#include "node/formats/json/jsontree.h"

#define FINDING_PART_TYPE       "x-comity-findings"
#define FINDING_RULE            "findings"  /* keeps a part from an exit or an agency */
#define FINDING_PART_FULL_BYTES (96 * 1024) /* a part of this size takes no further row */
#define FINDING_TEXT_BYTES_MAX  2000

struct finding_head {
    uint64_t notification; /* the author's id of the publication; never 0 */
    uint8_t to[AGENCY_ID_BYTES];
    struct bytes text; /* the sender's words; may be empty */
};

static inline bool finding_part_is(const struct item *item) { return bytes_equal_text(item->type, FINDING_PART_TYPE); }
/* Reads all but `text`, and no rows. False: it is not well formed. */
bool finding_head_pick(struct finding_head *out, const struct item *item) MUST_USE;

/* The sender's words, which lie in the item or in `room`. */
struct bytes finding_words_pick(const struct item *item, uint8_t room[static FINDING_TEXT_BYTES_MAX]);

/* --- writing --- */

/* The rows of a part that is being made. Zero-initialise. */
struct finding_draft {
    struct buf rows;  /* JSON, with commas between */
    struct buf names; /* of the columns, each behind its size (4 bytes) */
    size_t count, name_count;
};
void finding_draft_free(struct finding_draft *draft);
/* False: the part is full, and stays as it is. An empty one takes any valid row. */
bool finding_draft_add(struct finding_draft *draft, const struct finding *row) MUST_USE;
/* Appends the object without its rows. */
void finding_head_write(struct buf *out, const struct finding_head *head, const char *id, uint64_t now_ms, uint64_t until_ms);
/* Appends the object `head`, to which a label may have been added, with the rows. The draft is empty afterwards. */
void finding_draft_finish(struct finding_draft *draft, struct bytes head, struct buf *out);

/* --- reading --- */

/* Zero-initialise; one reader serves many parts. Its views are valid until the next part is opened. */
struct finding_reader {
    struct finding_head head;
    size_t count;
    struct jsontree tree;
    bool ready;
    uint32_t rows[FINDINGS_ROWS_MAX], root, names;
    uint8_t address[ADDRESS_IPV6_BYTES];
    struct finding_column columns[FINDING_COLUMNS_MAX];
};
void finding_reader_free(struct finding_reader *reader);
/* ERR_FORMAT: it is no well-formed part. ERR_MEMORY. */
enum err finding_reader_open(struct finding_reader *reader, const struct item *item);
/* `out` is valid until the next call. False: that row is not well formed. */
bool finding_reader_row(struct finding_reader *reader, size_t index, struct finding *out) MUST_USE;

/* Where a row, or the list of the columns' names, stands in the item's text. */
struct finding_span {
    uint32_t at, size;
};
#define FINDING_SPAN_COLUMNS SIZE_MAX
/* `item` is the open part. */
struct finding_span finding_reader_span(const struct finding_reader *reader, const struct item *item, size_t index);
/* Reads one row by its spans, and nothing else of the part. No part is open afterwards, and `head` has no text. */
enum err finding_reader_pick(struct finding_reader *reader, const struct item *item, struct finding_span columns,
                             struct finding_span row, struct finding *out);

/* --- the rest of a part --- */

/* The parts in whose place the open one stands, the latest first, and where each of its rows stood there. */
#define FINDING_EARLIER_MAX 8
struct finding_earlier {
    size_t count;
    struct finding_replaced {
        struct bytes id;
        uint8_t places[FINDINGS_ROWS_MAX];
    } list[FINDING_EARLIER_MAX];
};
void finding_reader_earlier(const struct finding_reader *reader, struct finding_earlier *out);
/* The partner's part of which a recipient keeps a rest. */
struct finding_origin {
    uint8_t agency_id[AGENCY_ID_BYTES], node_id[NODE_ID_BYTES];
    uint64_t block, index;
};
/* False: the open part is no such rest. Believe it only of an own part. */
bool finding_reader_origin(const struct finding_reader *reader, struct finding_origin *out);
/* Appends the open part `item` under another id, with only the rows at these places. `words`: with the sender's words. `origin` is
   null for an own part. */
void finding_rest_write(struct buf *out, const struct finding_reader *reader, const struct item *item, const char *id,
                        struct bytes places, bool words, const struct finding_origin *origin);

#endif
