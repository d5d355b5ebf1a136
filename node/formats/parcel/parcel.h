/* parcel: the text of one file that crosses a one-way link, as JSON lines. envelope.h signs and encrypts it. Pure.

     {"comity_parcel":1,"link":ID,"series":S,"number":7,"written_ms":T,"heartbeat_ms":H,
      "names":[{"id":ID,"name":"police"},{"id":ID,"name":"nightfall","ceiling":"TLP:AMBER","starts_ms":T,"ends_ms":0}],
      "inventory":"m1n","unread":"","erased":"Nc","expired":""}
     {"cursor":12,"author":0,"arrived_ms":T,"type":"indicator","id":"indicator--...","label":"TLP:GREEN","modified_ms":T,
      "values":["domain","evil.example"]}
     {"type":"indicator", ...}                      the object, byte for byte
     {"renewed_ms":T,"cursors":"Fd"}

   A name with a ceiling is a group's. An object's line may also have renewed_ms, valid_until_ms, revoked, and its encoded marks in
   hexadecimal. Addresses and hashes are hexadecimal too. So is a text that is no single line of JSON: it stands in "text", and no
   line follows. A reader passes over members that it does not know.

   A set of cursors says in turn how many numbers to skip, from 0 on, and how many to take. A count is its twenties in decimal, if
   any, and one of PARCEL_LETTERS for the rest: a capital to skip, a small one to take. A skip of 1 is left out. So "m1n" takes 9
   and 30, which is 1 to 9 and 11 to 40, and "Nc" is 10 alone. Every parcel has the whole inventory, and a recall's gap mostly
   takes one letter. There are no vowels, lest a guard find words in it. */
#ifndef NODE_PARCEL_H
#define NODE_PARCEL_H

#include "crypto/agency.h"
#include "gossip/codec/schema.h"
#include "gossip/records/item.h"
#include "node/base/spans.h"
#include "node/formats/json/jsontree.h"

#define PARCEL_BYTES_MAX    (32u << 20) /* of a file, and of its text */
#define PARCEL_OBJECTS_MAX  8192
#define PARCEL_NAMES_MAX    4096
#define PARCEL_RENEWALS_MAX 1024
#define PARCEL_LINK_BYTES   16
#define PARCEL_LETTERS      "bcdfghjklmnpqrstvwxzBCDFGHJKLMNPQRSTVWXZ"
#define PARCEL_LETTER_BASE  20
#define PARCEL_CURSOR_MAX   (UINT64_C(1) << 62) /* also of a series, a number and a time */

/* An author or a group, as the outer node calls it. */
struct parcel_name {
    uint8_t id[AGENCY_ID_BYTES];
    char name[AGENCY_NAME_BYTES_MAX + 1];
    bool group;
    enum tlp ceiling;
    uint64_t starts_ms, ends_ms;
};
SCHEMA_FOR(parcel_name);

struct parcel_head {
    uint8_t link[PARCEL_LINK_BYTES];
    uint64_t series, number; /* from 1 */
    uint64_t written_ms;     /* rises with every parcel */
    uint64_t heartbeat_ms;   /* the next one follows within this time */
    struct parcel_name *names;
    size_t name_count;
    struct spans inventory;       /* the outer cursors of all objects that may be inside now */
    struct spans unread;          /* the outer store is damaged there: of these, those stay that were named before */
    struct spans erased, expired; /* hints on why some have left it since the last parcel */
};

struct parcel_object {
    uint64_t cursor; /* rising within a parcel */
    uint64_t author; /* an index of the names */
    uint64_t arrived_ms, renewed_ms;
    size_t at, size; /* once read: of its encoded item, in parcel.items */
};

/* Their authors have published these objects again unchanged. */
struct parcel_renewal {
    uint64_t renewed_ms;
    struct spans cursors;
};

void parcel_cursors_write(struct buf *out, const struct spans *cursors);
/* Into an empty set. ERR_FORMAT, ERR_MEMORY. */
enum err parcel_cursors_read(struct spans *out, struct bytes text);

/* --- parcel_write.c --- */
void parcel_head_write(struct buf *out, const struct parcel_head *head);
struct jsonwalk *parcel_checker_new(void); /* for parcel_object_write; null without memory */
void parcel_object_write(struct buf *out, struct jsonwalk *checker, const struct parcel_object *object, const struct item *item);
void parcel_renewal_write(struct buf *out, const struct parcel_renewal *renewal);
/* Is a value of this kind written as a text, and not in hexadecimal? */
bool parcel_value_is_text(enum observable_kind kind);

/* --- parcel_read.c --- */
struct parcel {
    struct parcel_head head;
    struct parcel_object *objects;
    size_t object_count, object_capacity;
    struct parcel_renewal *renewals;
    size_t renewal_count, renewal_capacity;
    struct buf items;
    struct bytes rest; /* borrowed: the lines that were not read yet */
    struct jsontree tree;
    struct buf scratch;
};
/* Reads the first line. ERR_FORMAT, ERR_VERSION, ERR_MEMORY. Release with parcel_free, also after an error. */
enum err parcel_head_read(struct parcel *out, struct bytes text);
/* Reads all other lines. Every item is then one that item_decode accepts. */
enum err parcel_rest_read(struct parcel *parcel);
void parcel_free(struct parcel *parcel);
static inline struct bytes parcel_item(const struct parcel *parcel, const struct parcel_object *object) {
    return bytes_of(parcel->items.data + object->at, object->size);
}
/* A member that is a whole number; an absent one is 0. False: it is something else. */
bool parcel_number(uint64_t *out, const struct jsontree *tree, uint32_t object, const char *key) MUST_USE;

#endif
