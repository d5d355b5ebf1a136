/* page_record: one object or one withdrawal in the body of an ANSWER_PAGE (node/control/protocol.h). The engine writes the records
   one after the other, and its clients read them. Pure. */
#ifndef NODE_PAGE_RECORD_H
#define NODE_PAGE_RECORD_H

#include "crypto/bytes.h"
#include "gossip/records/label.h"
#include "gossip/codec/schema.h"
#include "node/control/protocol.h"
#include "node/assess/verdict.h"

/* A flag in a page record's `versions`, beside the CONTROL_VERSION_ bits: the store holds this version of the object several times,
   from one agency or from several. It is set only if the ASK_PAGE request asks for it. */
#define PAGE_RECORD_COPIED 128
/* The same bit for a mirror: the object belongs to a person (node/engine/holdings/objects/personal.h). */
#define PAGE_RECORD_OF_PERSON 128

struct page_record {
    /* added_us: when the object arrived; in the record of a withdrawn object, this field holds the number of its tombstone instead
       (0: it has none) */
    uint64_t cursor, added_us;
    enum tlp tlp;
    unsigned versions; /* flags about this version of the object: the CONTROL_VERSION_ bits and PAGE_RECORD_COPIED */
    /* author: the agency's local name, at most 255 bytes. encoded: the item (gossip/records/item.h). */
    struct bytes author, encoded;
    struct object_verdict verdict;
    /* Only for a mirror (LIVE.md): the author's id, and for each of an indicator's values the enum verdict_reason that this
       indicator alone justifies. verdict.own is then the strongest of them. */
    struct bytes agency, reasons;
};
SCHEMA_FOR(page_record);

/* For a withdrawn object: returns the JSON text "true" if another agency still reports the same values, "false" if none does, and a
   null pointer if that is not known. */
static inline const char *page_record_asserted(unsigned versions) {
    if (versions & CONTROL_VERSION_ASSERTED) return "true";
    return versions & CONTROL_VERSION_ALONE ? "false" : NULL;
}
static inline bool page_record_gone(const struct page_record *record) { return (record->versions & CONTROL_VERSION_GONE) != 0; }

size_t page_record_bytes(const struct page_record *record); /* returns the size of the record when encoded */
/* Reads the next record of a body; views point into the body. False: the record is not in the engine's format. */
bool page_record_next(struct page_record *out, struct cursor *in) MUST_USE;

#endif
