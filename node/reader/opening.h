/* opening: the work of the reader's confined child (file_reading.h). opening.c tells a file's kind by its bytes, and has the texts;
   each open_*.c has one kind of container, and hands the members back to opening_member. */
#ifndef NODE_OPENING_H
#define NODE_OPENING_H

#include "node/formats/office/conversion.h"
#include "node/reader/file_reading.h"

#define OPENING_DEPTH_MAX   8 /* containers around a member */
#define OPENING_MEMBERS_MAX 20000
/* All members together may unpack to OPENING_RATIO times the file's size, within these bounds. */
#define OPENING_RATIO       100
#define OPENING_BYTES_LEAST (32u << 20)
#define OPENING_BYTES_MAX   (256u << 20)

struct opening {
    bool keeps; /* `found` gets the text; otherwise the values that the text names */
    struct buf found;
    struct outer_label label;
    enum file_fault fault; /* the first one */
    char member[FILE_MEMBER_NAME_BYTES];
    bool opaque;
    unsigned depth;
    unsigned programs; /* containers around the member that are programs, in which nothing is a document */
    size_t members;
    uint64_t bytes_left; /* that may still be unpacked */
};

/* Fills a zeroed `opening`. */
void opening_run(struct opening *opening, bool keeps, struct bytes name, struct bytes content);

/* Reads a member of the container under way, with its name. */
void opening_member(struct opening *opening, struct bytes name, struct bytes content);
void opening_name(struct opening *opening, struct bytes name);
/* Takes a text in any encoding. In a `document`, a word such as SECRET may be a marking. */
void opening_text(struct opening *opening, struct bytes name, struct bytes text, bool document);
/* Takes what HTML or XML shows, if the text is such. */
void opening_markup(struct opening *opening, struct bytes name, struct bytes text);
/* Takes and frees a text that has no markings. */
void opening_words(struct opening *opening, struct buf *text);
/* Takes and frees what a reader of documents has made, which ended with `err`. */
void opening_conversion(struct opening *opening, struct bytes name, struct conversion *conversion, enum err err);
/* Takes the plain strings of binary data. */
void opening_strings(struct opening *opening, struct bytes content);
void opening_fault(struct opening *opening, struct bytes name, enum file_fault fault);
enum file_fault opening_fault_of(enum err err);
/* Counts unpacked bytes. False: they are too many, which is the fault of `name`, and nothing more is unpacked. */
bool opening_spend(struct opening *opening, struct bytes name, uint64_t size);

bool open_archive_is(struct bytes content);
void open_archive(struct opening *opening, struct bytes name, struct bytes content);
/* False: it is no Office or OpenDocument file. */
bool open_office(struct opening *opening, struct bytes name, struct bytes content);
void open_pdf(struct opening *opening, struct bytes name, struct bytes content);
/* Appends its bookmarks. If it hides a layer or an annotation, `revealed` gets a PDF that shows them. */
enum err open_pdf_objects(struct opening *opening, struct bytes name, struct bytes content, struct buf *bookmarks,
                          struct buf *revealed);

#endif
