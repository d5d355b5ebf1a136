/* api_operation: the rows of the API. A shape is a JSON object as a table of its fields. The engine may call a field otherwise, and
   what it tells beyond a shape's fields is not passed on, so that the engine can change while the API stays. */
#ifndef NODE_WEB_API_OPERATION_H
#define NODE_WEB_API_OPERATION_H

#include "node/access/user_rights.h"
#include "node/formats/json/json_out.h"

#define API_LIMIT_USUAL      50
#define API_LIMIT_MAX        200
#define API_WORDS_END        32 /* the words of a field have numbers below this */
#define API_KEY_BYTES_MAX    128
#define API_REASON_BYTES_MAX 150

enum api_kind {
    API_TEXT,
    API_NUMBER,
    API_FLAG,
    API_TIME,   /* RFC 3339; for the engine, milliseconds */
    API_CURSOR, /* the engine's place in a list, as an opaque text */
    API_RECORD,
    API_OBJECT /* any JSON object */
};
enum api_place { API_IN_BODY, API_IN_PATH, API_IN_QUERY };

struct api_field {
    enum api_kind kind;
    const char *name, *about;
    const char *example; /* as JSON, of one value */
    const char *engine;  /* its name in the engine's request or document; null: the same */
    bool optional;       /* an answer leaves it out if it has no value */
    bool many;           /* it is an array */
    const struct api_shape *of;
    const char *(*word)(uint64_t number); /* the only texts that it may have; null for a number without one */

    /* Of an input. */
    enum api_place place;
    bool own;             /* the operation's function reads it, and the engine does not get it as it is */
    bool spelled;         /* the engine takes the word, and not its number */
    uint64_t least, most; /* a text's bytes, or a number */
    uint64_t usual;       /* the number, or that of the word, if none is given */
    uint32_t count_max;

    /* Of an answer. */
    const char *pick;      /* the engine has a record for each value, with the value under this name */
    bool slug;             /* the engine's words have blanks, for which this has hyphens */
    bool unkept;           /* it is content, so the answer to a repeated write lacks it */
    const char *kept_with; /* of these records, that answer has only those with this member */
};

struct api_shape {
    const char *name, *about;
    const struct api_field *fields; /* ends with one without a name */
};

struct api_call;
struct api_operation {
    const char *id, *method, *path; /* the path is below API_ROOT, with at most one {name} */
    const char *summary, *details;
    enum user_right right; /* for the description: what the engine demands besides RIGHT_QUERY */
    bool writes;           /* it takes an Idempotency-Key */
    bool resumable;        /* made again, it does nothing twice; so a repeat with its key completes one that was broken off */
    bool reasoned;         /* the policy may demand a reason */
    const struct api_shape *in, *out;
    const char *example; /* of its body */
    const char *request; /* a name of node/control/requests.h */
    /* Writes further members of the request. False: it has refused the call. */
    bool (*more)(struct api_call *call, struct json_out *json);
    /* For an operation that is not one request with one document. It answers or refuses the call. */
    void (*make)(struct api_call *call);
};

/* The last fields of a row may be left out. */
#pragma GCC diagnostic ignored "-Wmissing-field-initializers"

/* Operations of one subject. They end with one without an id. */
struct api_subject {
    unsigned place;           /* the description has them by this number, which stands once */
    const char *name, *about; /* `about` null: it continues the one before it */
    const struct api_operation *operations;
    /* Not null: they stand beside the API, and its description does not have them. Their paths are not below API_ROOT, and their
       answers have this media type. */
    const char *media;
};
extern const struct api_subject api_reading, api_publishing, api_exchanges, api_tags, api_node, api_partners;
/* The core's and the applications', by their places. Begins and ends with null. */
const struct api_subject *api_subject_after(const struct api_subject *subject);
#define EACH_API_SUBJECT(subject) for (const struct api_subject *subject = nullptr; (subject = api_subject_after(subject));)

/* Appends the OpenAPI description. */
void api_description(struct buf *out);

#endif
