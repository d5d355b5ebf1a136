/* jsoncells: one JSON object as the cells of a row. A cell is a value with the dotted path of the keys above it, and arrays add
   nothing to a path: {"url": "u", "address": [{"ip": "a"}, {"ip": "b"}]} has the cells url, address.ip and address.ip. An
   object in an array is a record, and jsoncells_split makes a row of each. Pure. */
#ifndef NODE_JSONCELLS_H
#define NODE_JSONCELLS_H

#include "node/formats/json/jsonwalk.h"
#include "node/formats/markings/textlabel.h"

#define JSONCELLS_PATH_BYTES 256 /* a longer path is cut */

struct jsoncell {
    struct bytes path, key;  /* `key` is the path's last one */
    struct bytes value;      /* each key of the object itself has an empty cell before its others */
    enum scheme_name scheme; /* what the keys say of a nested value */
    bool nested;             /* it stands in an object inside the row's */
};

/* An object such as {"name": "tlp", "value": "red"}, in which one member says what the other is. Zeros at its beginning. */
struct jsoncells_pair {
    enum scheme_name scheme;
    bool at_value; /* the current key is "value" */
    uint8_t size, value[32];
};

/* Zero-initialise it, and free `packed`. */
struct jsoncells {
    struct buf packed; /* the cells so far, for jsoncells_next */
    size_t depth;      /* of objects */
    struct jsoncells_level {
        size_t key_at, end; /* of the current key in `path` */
        enum scheme_name scheme;
        struct jsoncells_pair pair;
        size_t arrays;    /* that are open under the current key */
        size_t record_at; /* of the last record under it in `packed` */
    } levels[JSON_DEPTH_MAX + 2];
    uint8_t path[JSONCELLS_PATH_BYTES];
};

/* For a walk whose context is a struct jsoncells. */
extern const struct jsonwalk_events jsoncells_events;
void jsoncells_clear(struct jsoncells *cells); /* before each object */

/* Takes the next cell off packed ones; its texts are views into them. */
bool jsoncells_next(struct bytes *packed, struct jsoncell *out);

/* Appends a cell to packed ones. */
void jsoncells_put(struct buf *packed, struct bytes name, struct bytes value);
/* The known format of an object with these cells; null: it has none. */
const struct known *jsoncells_format(struct bytes packed);

/* Gives `row` the cells once for each record that has a cell which `bears`, with the cells around that record, and the path of its
   list. Without such a record there is one row, and `list` is empty. The other records are left out, unless `asides`. ERR_LIMIT:
   the rows would be many times larger than the object. */
struct jsoncells_split {
    void *context;
    bool (*bears)(void *context, const struct jsoncell *cell);
    enum err (*row)(void *context, struct bytes cells, struct bytes list);
    bool asides;
};
enum err jsoncells_split(struct bytes packed, const struct jsoncells_split *split);

/* What a key says of the values below it, if the key above it says `above`. */
enum scheme_name jsoncells_scheme(struct bytes key, enum scheme_name above);

/* Give these each key and each text of an object. The second returns the value once it is known to be one of pair->scheme; else
   nothing. */
void jsoncells_pair_key(struct jsoncells_pair *pair, struct bytes key);
struct bytes jsoncells_pair_text(struct jsoncells_pair *pair, struct bytes text);

#endif
