/* subject_rules: what counts as data about a value or a person. `comity ledger subject` applies these rules to the data of the
   local node, and the agency's other nodes apply the same rules to their own data (nodes/subject_look.h), so that all nodes answer
   alike. */
#ifndef NODE_SUBJECT_RULES_H
#define NODE_SUBJECT_RULES_H

#include "gossip/records/disclosure.h"
#include "gossip/records/entry.h"
#include "node/formats/text/person.h"
#include "node/formats/values/observable.h"
#include "node/engine/base/ledger/ledger_values.h"

/* The possible interpretations of a search term: an observable of some kind, plain text, or an object's id (kind 0). */
struct subject_meanings {
    struct observable list[OBSERVABLE_CANDIDATES_MAX + 1];
    struct bytes keys[OBSERVABLE_CANDIDATES_MAX + 1]; /* the search key of each, if that differs from it */
    size_t count;
    /* if the term is a name: the texts that ledger rows have hashes of, for that name and for those that sound like it */
    struct bytes names[LEDGER_NAME_FORMS], sounds[NAME_KEYS_MAX];
    size_t name_count, sound_count;
    struct person_wanted wanted;
    struct arena arena; /* memory for these values; the caller frees it */
};

/* Lists the possible interpretations of `value` in `out`, which must be zeroed and borrows `value`. False: the value is empty or
   too long. */
bool subject_meanings_guess(struct subject_meanings *out, struct bytes value) MUST_USE;

enum subject_match { SUBJECT_ABSENT, SUBJECT_SIMILAR_NAME, SUBJECT_EXACT };
/* Searches one item for `value`, as a scan of the store does. Only an exact match is erased without a person's judgement. */
enum subject_match subject_in_kept(const struct item *item, struct bytes value);
/* The same for many items: preparing a name takes longer than comparing it. */
enum subject_match subject_in_item(const struct item *item, const struct person_wanted *wanted);

/* The meanings of what is erased. The one without a kind is the term as it was typed. */
struct subject_asked {
    const struct observable *list;
    size_t count;
};
/* Does an item that no index has tell of it? */
bool subject_told(struct subject_asked asked, const struct item *item);

/* Do the details of a ledger row record a request for the value, or its disclosure as personal data? */
enum subject_match subject_in_row(const struct subject_meanings *meanings, struct bytes details,
                                  const uint8_t salt[static DISCLOSURE_SALT_BYTES]);
/* Does a text that somebody typed into the row have the value: a reason, or what an act was about? Such a text is never erased. */
enum subject_match subject_in_reason(const struct subject_meanings *meanings, struct bytes details);
/* Extracts the node id and number of the block that a ledger row records as sent or received. False: the row is of another kind. */
bool subject_row_block(const struct disclosure_row *row, struct bytes details, uint8_t node_id[static NODE_ID_BYTES],
                       uint64_t *seq);

#endif
