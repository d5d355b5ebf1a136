/* correction: a version of a STIX object by which its author says that the earlier ones were wrong. It gives the reason in
   `x_comity_correction`, and repeats its `modified` in `x_comity_corrected`, so that a later version which copies both is no
   correction. `x_comity_changed` lists the fields that it changes. Pure. */
#ifndef NODE_CORRECTION_H
#define NODE_CORRECTION_H

#include "gossip/codec/schema.h"

#define CORRECTION_REASON_BYTES_MAX 512

struct correction {
    struct bytes before;        /* the text of the version that is corrected */
    struct bytes text;          /* the whole new text; empty: `before` with the changes */
    struct schema_list changes; /* strings "PROPERTY=VALUE"; without a value, the property is removed */
    struct bytes reason;
    uint64_t modified_ms;
    bool relabels; /* it gets a stricter label, which is a change even if it is the only one */
};

/* Appends the corrected object. Its type, id, creation and markings are those of the earlier version. Returns null, or why there is
   no such correction; `out` may have failed in either case. */
const char *correction_write(struct buf *out, const struct correction *correction) MUST_USE;

/* Appends `other`, a further version of the object, with the changes from `before` to `after`, as far as it said the same as
   `before`. So its readers get nothing that only `before` had. ERR_NOT_FOUND: none concerns it. ERR_DENIED: one concerns it and
   cannot be made. ERR_MEMORY. */
enum err correction_transfer(struct buf *out, struct bytes other, struct bytes before, struct bytes after);

/* Returns the reason of a correction, decoded into `room`; empty if the text is no correction. */
struct bytes correction_reason(struct bytes text, uint8_t room[static CORRECTION_REASON_BYTES_MAX]);
bool correction_is(struct bytes text);
/* False for nearly every text that is no correction, without parsing it. Also for one that escapes letters of the key, so nothing
   but a hint may depend on it. */
bool correction_may_be(struct bytes text);
/* When the correction was made that the text is, or that was carried into it; 0: there is none. */
uint64_t correction_made_ms(struct bytes text);
/* Has that correction changed this property or extension? Of earlier corrections it knows only what correction_carry needs. */
bool correction_changed(struct bytes text, const char *field);

/* Appends the corrected object with the tags, confidence, label and event that `input` has from its MISP event or table, unless
   these were corrected. Under a later date the result is an ordinary version, without the reason. False: a text is no JSON object,
   or memory ran out. */
bool correction_carry(struct buf *out, struct bytes corrected, struct bytes input, uint64_t modified_ms) MUST_USE;

/* Visits each property that differs between two versions, with its values as JSON; an absent one is empty. False: a text is not a
   JSON object, or memory ran out. */
typedef void correction_visit(void *context, struct bytes property, struct bytes before, struct bytes after);
bool correction_changes(struct bytes before, struct bytes after, correction_visit *visit, void *context);
/* The same for people: a person's record field by field, and values as plain text. */
bool correction_fields(struct bytes before, struct bytes after, correction_visit *visit, void *context);
/* Visits the fields that the correction itself names, without their earlier values. False: it names none. */
bool correction_fields_said(struct bytes text, correction_visit *visit, void *context);

/* Appends the object with this member set to `value`, which is JSON, or without it if that is empty. False: the text is no
   object, or memory ran out. */
bool correction_member_set(struct buf *out, struct bytes text, const char *key, struct bytes value) MUST_USE;
/* Likewise without a correction's reason, which may quote the wrong value. */
bool correction_without_reason(struct buf *out, struct bytes text) MUST_USE;

#endif
