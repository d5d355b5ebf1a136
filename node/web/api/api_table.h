/* api_table: the notation of the files operations_*.c. A field has a name, a description, an example, and then any members of
   struct api_field. */
#ifndef NODE_WEB_API_TABLE_H
#define NODE_WEB_API_TABLE_H

#include "node/web/api/api_call.h"

#define FIELD(kind_, name_, about_, ...)                                                                                           \
    { .kind = (kind_), .name = (name_), .about = (about_), __VA_ARGS__ }

#define TEXT(name, about, text, ...)     FIELD(API_TEXT, name, about, .example = "\"" text "\"", __VA_ARGS__)
#define NUMBER(name, about, number, ...) FIELD(API_NUMBER, name, about, .example = #number, __VA_ARGS__)
#define FLAG(name, about, ...)           FIELD(API_FLAG, name, about, .example = "false", __VA_ARGS__)
#define TIME(name, about, ...)           FIELD(API_TIME, name, about, .example = "\"2027-01-31T12:00:00.000Z\"", __VA_ARGS__)
#define RECORD(name, about, shape, ...)  FIELD(API_RECORD, name, about, .of = &(shape), __VA_ARGS__)
#define OBJECT(name, about, json, ...)   FIELD(API_OBJECT, name, about, .example = (json), __VA_ARGS__)

#define OPTIONAL .optional = true
#define MANY     .many = true
#define OWN      .own = true
#define UNKEPT   .optional = true, .unkept = true
#define IN_PATH  .place = API_IN_PATH, .least = 1, .most = ITEM_ID_BYTES_MAX
#define IN_QUERY .place = API_IN_QUERY, .optional = true

/* Defines a shape whose fields stand before it, in the array VARIABLE_fields. PARAMETERS is for an input without a body. */
#define SHAPE(variable, name, about) static const struct api_shape variable = {name, about, variable##_fields}
#define PARAMETERS(variable)         SHAPE(variable, NULL, NULL)

/* --- fields that many shapes have --- */

#define AN_ID      "indicator--8e2e2d2b-17d4-4cbf-938f-98ee46b3cd3f"
#define AN_AGENCY  "cert.example"
#define NAME_BYTES 256 /* of an agency or group in an input */

const char *api_label_word(uint64_t number); /* TLP:CLEAR to TLP:AMBER+STRICT */
#define LABEL(about, ...) TEXT("tlp", about, "TLP:GREEN", .word = api_label_word, __VA_ARGS__)

#define OBJECT_ID(...) TEXT("id", "The object's STIX id.", AN_ID, IN_PATH, __VA_ARGS__)
#define AUTHOR(...)                                                                                                                \
    TEXT("author", "The agency that wrote it. Needed only if several have published this id.", AN_AGENCY, IN_QUERY,                \
         .most = NAME_BYTES, __VA_ARGS__)
#define OWN_SOURCE(...)                                                                                                            \
    TEXT("own_source", "Where else this agency got the values, if it also holds them as restricted. The ledger keeps it.",         \
         "our own sensor", OPTIONAL, .most = 399, __VA_ARGS__)
/* For the answer of each operation that takes OWN_SOURCE. The flag outlasts a repeat, and the text does not. */
#define WARNING                                                                                                                    \
    FLAG("warned", "It was done, and `warning` has a remark, such as that a value is on a never-block list.",                      \
         .engine = "warning"),                                                                                                     \
        TEXT("warning", "That remark, for people.", "example.com: on the never-block list popular-names", UNKEPT),                 \
        TEXT("freed", "Each restricted value that goes only by an own source, with its label and author.",                         \
             "evil.example (TLP:AMBER of bank.example)", MANY, UNKEPT)

/* All lists page alike. */
#define CURSOR(...) FIELD(API_CURSOR, "cursor", "The `next` of the page before.", .example = "\"MTIz\"", IN_QUERY, __VA_ARGS__)
#define LIMIT(...)                                                                                                                 \
    NUMBER("limit", "About how many items a page has at most.", 50, IN_QUERY, .least = 1, .most = API_LIMIT_MAX,                   \
           .usual = API_LIMIT_USUAL, __VA_ARGS__)
#define ITEMS(shape, ...) RECORD("items", "The items.", shape, MANY, __VA_ARGS__)
#define NEXT                                                                                                                       \
    FIELD(API_CURSOR, "next", "The cursor of the next page; absent on the last. A page before the last may be short or empty.",    \
          .example = "\"MTIz\"", OPTIONAL, .engine = "cursor")

#endif
