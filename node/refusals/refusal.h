/* refusal: why the node did not do what was asked, as a stable id with named values. Programs decide by the id. Each reader has
   its own words: the command line, the API and English pages have the sentence of the id's row (refusal_rows.h), and a
   translation of the console has the text refusal.ID.

       return server_refuse_as(client, ERR_LIMIT, "login.too-many", WITH(seconds, wait_ms / 1000));

   A refusal without a row has a general id, by its kind of error, and no values. A value must name nothing that the asker may not
   see. tests/rules/refusals.py holds calls, rows and catalogues against each other. Pure. */
#ifndef NODE_REFUSAL_H
#define NODE_REFUSAL_H

#include "node/formats/json/document_map.h"

#define REFUSAL_TEXT_BYTES   400  /* a longer value but the last is cut, at a character's boundary */
#define REFUSAL_VALUES_BYTES 1024 /* all values, with their names */
#define REFUSAL_WORDS_BYTES  512

struct refusal_row {
    const char *id;       /* such as "case.closed"; it never changes its meaning */
    const char *sentence; /* the cause, for any reader. {name} stands for a value. */
    const char *advice;   /* what follows the sentence on the command line: commands, options and settings; null: nothing */
};

/* All zeros: a general refusal. */
struct refusal {
    const struct refusal_row *row;
    size_t size;
    uint8_t values[REFUSAL_VALUES_BYTES]; /* a document (document.h) of texts and numbers */
};

/* One named value: a text (const char *, struct bytes), or a number that is not negative. */
#define WITH(name, value)                                                                                                          \
    _Generic((value), char *: document_key_chars, const char *: document_key_chars, struct bytes: document_key_text,               \
             default: document_key_uint)(#name, value)
/* Sets `out` from an id, which is a literal or a choice of literals, and its values. */
#define refusal_set(out, ...)     REFUSAL_SET(out, __VA_ARGS__, {0})
#define REFUSAL_SET(out, id, ...) refusal_make(out, id, (const struct document_key[]){__VA_ARGS__})
void refusal_make(struct refusal *out, const char *id, const struct document_key *values);
/* Sets `out` from what another process sent. An unknown id gives a general refusal. */
void refusal_take(struct refusal *out, struct bytes id, struct bytes values);

/* The row's id, or else the general id of `err`, such as "general.not-found". */
const char *refusal_id(const struct refusal *refusal, enum err err);
struct bytes refusal_values(const struct refusal *refusal); /* a document; an empty one for a general refusal */
/* Writes the values as one JSON object. */
void refusal_values_json(struct json_out *json, const struct refusal *refusal);

enum refusal_reader { REFUSAL_FOR_ANYBODY, REFUSAL_FOR_SHELL };
/* Writes the English sentence; for the shell, with its advice. A general refusal has none, and gives "". */
void refusal_words(char out[static REFUSAL_WORDS_BYTES], const struct refusal *refusal, enum refusal_reader reader);

/* Walks all rows, the general ones first. Null: past the last. */
const struct refusal_row *refusal_row_at(size_t index);

#endif
