/* conversion: what a reader of documents is asked for, and what it makes. */
#ifndef NODE_CONVERSION_H
#define NODE_CONVERSION_H

#include "node/formats/markings/textlabel.h"
#include "node/formats/text/left_out.h"

enum conversion_purpose {
    CONVERSION_SEARCH, /* all text, hidden or not, to be searched for known values */
    CONVERSION_REPORT, /* the text that a person sees, to take indicators out of */
    CONVERSION_TABLES  /* the rows that a person sees, to be published */
};

struct conversion {
    enum conversion_purpose purpose;
    const char *encoding;   /* of a mail's parts that are not UTF-8 and name none; may be null */
    struct buf text;        /* UTF-8 */
    struct textlabel label; /* that the document names outside `text`; the reader adds it at last */
    struct left_out left;
    /* For a search in a mail: gets each attached file. May be null. */
    void (*attached)(void *context, struct bytes name, struct bytes content);
    void *context;
    bool encrypted; /* a part of the mail is */
};

/* Appends the label to a report's text. */
void conversion_label_put(struct conversion *out);

#endif
