/* page_record: one object or one withdrawal in the body of an ANSWER_PAGE (node/control/protocol.h). The engine writes the records
   one after the other, and its clients read them. Pure. */
#ifndef NODE_PAGE_RECORD_H
#define NODE_PAGE_RECORD_H

#include "crypto/bytes.h"
#include "gossip/records/label.h"
#include "gossip/codec/schema.h"
#include "node/control/protocol.h"
#include "node/assess/verdict.h"

/* A bit in addition to the CONTROL_VERSION_ bits of an ASK_PAGE, reported only on request: the store holds the same version of the
   object several times, from one agency or from several. */
#define PAGE_RECORD_COPIED 128

struct page_record {
    uint64_t cursor, added_us; /* added_us: the time of arrival; for a withdrawal, the number of its tombstone (0: it has none) */
    enum tlp tlp;
    unsigned versions; /* CONTROL_VERSION_ bits, PAGE_RECORD_COPIED */
    /* author: the agency's local name, at most 255 bytes. encoded: the item (gossip/records/item.h). */
    struct bytes author, encoded;
    struct object_verdict verdict;
};
SCHEMA_FOR(page_record);

/* For a withdrawal, as JSON: does another agency still assert the same? Null: not known. */
static inline const char *page_record_asserted(unsigned versions) {
    if (versions & CONTROL_VERSION_ASSERTED) return "true";
    return versions & CONTROL_VERSION_ALONE ? "false" : NULL;
}
static inline bool page_record_gone(const struct page_record *record) { return (record->versions & CONTROL_VERSION_GONE) != 0; }

size_t page_record_bytes(const struct page_record *record); /* the encoded size */
/* Reads the next record of a body; views point into the body. False: the record is not in the engine's format. */
bool page_record_next(struct page_record *out, struct cursor *in) MUST_USE;

#endif
