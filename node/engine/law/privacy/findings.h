/* findings: a citizen asks what the agency holds on them. The answer is gathered from the index, from all texts, from own records,
   from copies that a court keeps, from the other stores (ledger/person_data.h), from the agency's other nodes and from their
   ledgers.

   This file: what has been found so far, and who got it. The engine fills it (privacy_find.h), and hands it to
   `comity ledger subject` as it is. letter.h writes the answer from it. Pure.

   ledger/subject_rules.h says what counts, and nodes/subject_look.h answers the agency's other nodes. erase_order.h and
   erasure/erase.h erase it. */
#ifndef NODE_FINDINGS_H
#define NODE_FINDINGS_H

#include "node/control/requests_records.h"
#include "node/control/requests_ledger.h"
#include "node/engine/base/ledger/subject_rules.h"
#include "node/formats/stix/particular_terms.h"
#include "node/identity/trust_files.h"

#define FINDINGS_MAX 10000 /* for a login; with more, the name is too common to mean one person */

/* A stored object that concerns the subject, with the log entry of the block that carried it. */
struct subject_object {
    uint64_t cursor, seq, arrived_ms;
    uint8_t node_id[NODE_ID_BYTES];
    char author[TRUST_NAME_BYTES_MAX + 1];
    bool personal;                 /* the object is marked as personal or police data */
    bool by_text;                  /* found by the text scan, not by the index */
    bool named;                    /* the object contains the value itself, not just a similar name */
    struct particular_match match; /* how closely the object matches the searched value or name, if the text scan found it */
    bool on_hold;                  /* a court order will keep a copy even after an erasure */
    bool kept;                     /* no longer searchable, but kept under a court order */
    bool undated;                  /* it has the name, and no date of birth to compare with the one that was asked for */
    bool linked;                   /* it was found by the id or an identifier of the person's record, or by a file's content */
    bool answers;                  /* it was found as a reply to a request that is listed, and counts as that does */
    bool by_content;               /* it is a file, and the match is in its content */
    bool unread;                   /* it is a file whose content could not be searched */
    uint64_t thing;                /* a hash of the object's id */
    uint64_t version;              /* question_version_mark */
    bool own_record;               /* it is kept under a case, and has no log entry */
    bool earlier;                  /* it is the earlier text of such a record */
    bool stays;                    /* it is an entry that erasures leave (person_entry_remedy) */
    /* id, in hexadecimal, of the sibling that holds the object; empty: this node holds it, and perhaps siblings do too */
    char at[2 * NODE_ID_BYTES + 1];
    struct buf encoded;
    struct buf blocks;          /* further ones that carried it or a recalled version of it: node id and entry number */
    struct buf readers;         /* ids of the agencies that the object was disclosed to according to the ledger, each once */
    struct buf version_readers; /* those of them that may have got this version */
};

struct findings {
    struct bytes value; /* borrowed */
    struct subject_meanings meanings;
    struct subject_object *held;
    size_t count, capacity, most;
    bool more; /* more objects are stored than are listed */
    bool memory_failed;
    /* the objects now arriving come from the scan of all texts, which follows the search in the index */
    bool scanning;
    size_t indexed_count; /* objects that were found through the index, before the scan */
    struct buf readers;   /* ids of all agencies that got data on the subject, also data that are gone */
    struct buf gaps;      /* what is never searched: person_data_gaps */
    /* hexadecimal id of the sibling node whose search results are being read; empty: the results are this node's own */
    char at[2 * NODE_ID_BYTES + 1];
};

/* `most`: how many objects are listed. False: the value is empty or too long. Release with findings_free in any case. */
bool findings_begin(struct findings *out, struct bytes value, size_t most) MUST_USE;
void findings_free(struct findings *findings);

/* Adds a stored item of this node, unless it is listed. */
void findings_stored(struct findings *findings, const struct told_held *told);
/* Adds a copy that only a court's order keeps. */
void findings_kept(struct findings *findings, const struct told_held *told);
/* Adds a version that the sibling `at` has, unless it is listed. */
void findings_elsewhere(struct findings *findings, const struct told_held *told, bool kept);
void findings_record(struct findings *findings, const struct told_own_record *told, const char *own_name);

/* Adds a file for its content, which has the value; or a link or one word of the name; or cannot be read. `told` has the passage.
   A file may hold much else, so even the exact value makes it only `linked`. */
enum file_finding { FILE_UNCONCERNED, FILE_HAS_VALUE, FILE_HAS_LINK, FILE_UNREAD };
void findings_file(struct findings *findings, const struct told_held *told, enum file_finding how);
/* Adds a reply to the listed request at this index, or a note or file that answers it. It need not name the person. */
void findings_answer(struct findings *findings, size_t request, const struct told_held *told);
/* Notes a further block that carried the object which was added last. */
void findings_block(struct findings *findings, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq);
/* What this node has at this cursor, if that is listed. */
const struct subject_object *findings_at(const struct findings *findings, uint64_t cursor);

/* How does a ledger row concern the subject: through its hashes, or by naming the block of an object that was found? */
enum subject_match findings_in_row(const struct findings *findings, const struct disclosure_row *row,
                                   const struct disclosure_record *record);
/* Adds the recipients in a row `out` to the objects that it disclosed; with `of_subject`, also to `readers`. */
void findings_readers(struct findings *findings, const struct disclosure_record *record, bool of_subject);

/* Records, objects and requests may be about the person without the name. Appends what to search for to find them: the ids and
   identifiers of the person's records, each with a zero byte behind it. Also counts what is `undated` as `named`. */
void findings_links(struct findings *findings, struct buf *out);
/* Moves over what such a search has found: all that has an identifier, and what is about a record. Files and accounts that are tied
   to a record become further links, so `links` may move. */
void findings_linked(struct findings *findings, struct findings *other, struct buf *links);

/* Was it found by a link alone? */
static inline bool finding_only_linked(const struct subject_object *held) {
    return held->linked && held->match.closeness == PERSON_ABSENT;
}

/* The findings as documents, for a login: first their sum, then each. findings_read takes either, and adds to *texts_read. */
void findings_sum_write(struct buf *out, const struct findings *findings, uint64_t texts_read);
void finding_write(struct buf *out, const struct subject_object *held);
void findings_read(struct findings *findings, struct bytes document, uint64_t *texts_read);

/* Sorts the objects: those with personal data first, then the oldest first. */
void findings_sort(struct findings *findings);
/* Decodes an object, also one that an agency passed on. */
bool finding_object(const struct subject_object *held, struct item *item, bool *passed_on) MUST_USE;
/* Are both versions or copies of one object, or the same own record? */
bool finding_same_thing(const struct subject_object *one, const struct subject_object *other);

/* The places that may have personal data and are never searched, as ids of letter_words.h; null past the last. */
const char *findings_not_searched(const struct findings *findings, size_t index);

#endif
