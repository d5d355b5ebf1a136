/* extract: the values in a report, each with the sentence around it. Pure. */
#ifndef NODE_EXTRACT_H
#define NODE_EXTRACT_H

#include "node/formats/values/tlsprint.h"

#define EXTRACT_SENTENCE_BYTES 400

/* Lines around a text that the report only encloses, such as an attached mail. Its author did not defang it, and its headings are
   not the report's. */
#define EXTRACT_ENCLOSED_BEGIN "\v[[\v"
#define EXTRACT_ENCLOSED_END   "\v]]\v"
/* In a line with a value of the person who has forwarded a mail. */
#define EXTRACT_FORWARDER_SIGN "\v>>\v"

/* Reasons why a value found in a report is set aside as probably not an indicator. */
enum extract_aside {
    EXTRACT_INDICATOR,
    /* the value is not defanged although the report defangs others of its kind: it is probably a source, victim or vendor */
    EXTRACT_PLAIN,
    EXTRACT_CITED, /* the value appears only in the report's references section, as a Markdown link, or as a mail's recipient */
    /* the value appears only as a file name, a folder, an identifier in code, or a piece of a concatenated string */
    EXTRACT_CODE,
    EXTRACT_FINGERPRINT, /* labelled as a certificate's thumbprint or serial number, a JA3 or the like: not a file hash */
    EXTRACT_BROKEN,      /* an e-mail address on a line of its own whose top-level domain does not exist */
    EXTRACT_HARMLESS,    /* the report strikes it through, or lists it under a heading such as "Legitimate domains" */
    EXTRACT_LINKED,      /* it appears only as the target of a link behind a document's text (LINK_BEHIND_TEXT) */
    EXTRACT_FORWARDER,   /* it belongs to whoever has forwarded a mail: its reporter, or a sender who pretends to be one */
    EXTRACT_ASIDE_COUNT
};

struct extract_value {
    struct observable value;
    bool defanged; /* the value is defanged somewhere in the report (refang.h) */
    enum extract_aside aside;
    enum tlsprint print; /* if the value was set aside as EXTRACT_FINGERPRINT: which kind of fingerprint it is */
    /* the sentence around the value's first occurrence, on one line and at most EXTRACT_SENTENCE_BYTES long */
    struct bytes sentence;
};

/* Called for each value found. The texts in `found` are valid only during the call. */
typedef void extract_found(void *context, const struct extract_value *found);

/* Reports each value once, in the order of the text. A value is what valuescan.h finds and could be published, or a CVE number;
   values that were wrapped over lines are joined first (unwrap.h). */
enum err extract_text(struct bytes text, extract_found *found, void *context);

#endif
