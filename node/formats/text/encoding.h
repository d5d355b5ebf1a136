/* encoding: an input's bytes become UTF-8 with line feeds. An input is UTF-8, unless its byte order mark says otherwise or, failing
   that, somebody has named its encoding; iconv converts it. A name means what it does in browsers (encoding_labels.txt). Bytes
   that the encoding does not have stay invalid as UTF-8, and the reader that would store them refuses the input. */
#ifndef NODE_ENCODING_H
#define NODE_ENCODING_H

#include "crypto/bytes.h"
#include "node/formats/text/advice.h"

#include <iconv.h>

#define ENCODING_NAME_BYTES 40
#define ENCODING_REFUSAL                                                                                                           \
    FOR_SHELL("this is not UTF-8: name the encoding, as in --encoding windows-1250, or save the file as UTF-8",                    \
              "this is not UTF-8: name the encoding, such as windows-1250, or save the file as UTF-8")

/* The conversion of one input. The caller may set `name`, zeroes the rest, and calls encoding_free. */
struct encoding {
    const char *name; /* one that encoding_known accepts, borrowed; null: UTF-8 */
    bool begun;       /* the first bytes have shown whether there is a byte order mark */
    bool converts;    /* `converter` is open */
    bool carriage;    /* the input's lines end in a carriage return alone */
    iconv_t converter;
    size_t unit;     /* bytes of a code unit */
    struct buf kept; /* the incomplete character at the end of the last piece */
    struct buf text; /* fails without memory, or if iconv lacks the encoding */
};

void encoding_free(struct encoding *encoding);

bool encoding_known(const char *name);
/* The same for a name that is no C string yet. An empty one is accepted, and leaves `encoding` as it is. */
bool encoding_choose(struct encoding *encoding, char room[static ENCODING_NAME_BYTES], struct bytes name) MUST_USE;
/* Copies the known name that follows "charset=" or "encoding=" in a header or declaration. False: there is none. */
bool encoding_declared(char out[static ENCODING_NAME_BYTES], struct bytes text) MUST_USE;

/* The C library loads a converter as code, which a sandbox forbids. This loads those that encoding_legible needs and, with
   `common`, all that programs commonly save in. After entering the sandbox, a process knows no others. */
void encoding_load(bool common);

/* Converts the next piece, and at last what is left over. A byte order mark stays in the text. The result is the piece itself, or a
   view that is valid until the next call. */
struct bytes encoding_read(struct encoding *encoding, struct bytes piece);
struct bytes encoding_end(struct encoding *encoding);
/* The same for a whole input. */
struct bytes encoding_whole(struct encoding *encoding, struct bytes input);

/* Finds out from the converted start of the input whether its lines end in a carriage return alone, and returns that start with
   line feeds. `last`: no more follows. */
struct bytes encoding_lines(struct encoding *encoding, struct bytes start, bool last);

/* The number of the first line that is not UTF-8, from 1; 0: there is none. */
uint64_t encoding_fault_line(struct bytes text);
/* Does the text begin as UTF-16 without a byte order mark does? Such bytes are valid UTF-8, but no reader finds a word in them. */
bool encoding_unmarked_wide(struct bytes text);
/* Is the text UTF-8, whatever its server, page or mail says? Many name one encoding for all that they send. */
bool encoding_evident(struct bytes text);

/* For text that is never stored, but may hold a known word: a marking in a comment, or a column's name. Returns UTF-8 as it is.
   Other bytes are read in each of the usual code pages; the first reading to which `sense` gives the most is returned, in
   `room`. */
struct bytes encoding_legible(struct buf *room, struct bytes text, size_t (*sense)(struct bytes reading, void *context),
                              void *context);

#endif
