/* guests: the recipients without a node, as the lines of DIR/guests. A guest comes with its MISP or firewall to one node of the
   agency, and gets what was addressed to it (node/engine/holdings/objects/guest_objects.h).

   A line has these tab-separated fields: name, id, the hash of its key ("-": it has none), label, rights (r, or rw if it may push),
   the node that serves it, and since when in milliseconds (0: no other node ever has).

   Its id is random, and has the form of a kept list's as an author (gossip/records/list_id.h): that list has what it pushes. So one
   id stands for the recipient and the source, and a name that is added again inherits nothing. */
#ifndef NODE_GUESTS_H
#define NODE_GUESTS_H

#include "gossip/records/entry.h"
#include "gossip/records/label.h"
#include "gossip/records/list_id.h"
#include "node/base/fields.h"

#define GUESTS_FILE           "guests"
#define GUESTS_FILE_BYTES_MAX ((size_t)256 * 1024)
#define GUESTS_MAX            500
#define GUESTS_ALL            "guests" /* as a recipient: all present ones */
#define GUEST_AUTHOR_PREFIX   "guest:"
#define GUEST_RULE_QUOTA      "guest.quota"
#define GUEST_NAME_BYTES_MAX  (FIELDS_NAME_BYTES_MAX - (sizeof GUEST_AUTHOR_PREFIX - 1))
#define GUEST_KEY_CHARS       40 /* letters and digits: MISP takes no other key */
#define GUEST_MARK_BYTES      8  /* of an id, which tell guests apart */

struct random;

struct guest_line {
    char name[GUEST_NAME_BYTES_MAX + 1];
    uint8_t id[AGENCY_ID_BYTES];
    uint8_t key_hash[HASH_BYTES]; /* zeros: it has no key */
    enum tlp label_max;           /* CLEAR to AMBER_STRICT */
    bool writes;
    uint8_t node_id[NODE_ID_BYTES];
    uint64_t since_ms;
};

/* Takes the next guest off a file's text. A line that cannot be read admits nobody, and is passed over. */
bool guest_line_next(struct guest_line *out, struct bytes *text);
void guest_line_write(struct buf *out, const struct guest_line *guest);
/* For a command: has DIR/guests this name? With null: any name? */
bool guests_file_has(const char *dir, const char *name);

/* Is it the id of a guest, present or removed? */
bool guest_is(const uint8_t id[static AGENCY_ID_BYTES]);
bool guest_list_is(struct list_id list);
struct list_id guest_list(const uint8_t id[static AGENCY_ID_BYTES]);
void guest_id_make(uint8_t out[static AGENCY_ID_BYTES], struct random *random);

/* Makes a new key, and sets the guest's hash of it. */
void guest_key_issue(struct guest_line *guest, char out[static GUEST_KEY_CHARS + 1], struct random *random);
/* False: the text is no key. */
bool guest_key_hash(uint8_t out[static HASH_BYTES], struct bytes text) MUST_USE;

#endif
