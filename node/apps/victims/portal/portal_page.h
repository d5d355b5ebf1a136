/* portal_page: a constituent's hosts as plain HTML, in English or German, and as CSV. It reads the engine's answer to "constituent
   page", and escapes all of it. The page has no script. Pure. */
#ifndef NODE_PORTAL_PAGE_H
#define NODE_PORTAL_PAGE_H

#include "crypto/bytes.h"

enum portal_language { PORTAL_ENGLISH, PORTAL_GERMAN, PORTAL_LANGUAGES };

/* What a page says in the place of hosts, or above them. */
enum portal_note { NOTE_NONE, NOTE_FIXED, NOTE_DISOWNED, NOTE_UNDONE, NOTE_NOTHING, NOTE_NO_LINK, NOTE_BAD, NOTE_BUSY, NOTE_COUNT };

struct portal_view {
    struct bytes link; /* hexadecimal digits */
    enum portal_language language;
    enum portal_note note;
    bool ticked;         /* all hosts that can be answered */
    struct bytes answer; /* the engine's documents, one behind the other: the lines, the alerts, and the head last */
};

extern const char portal_style[];
const char *portal_language_code(enum portal_language language);
/* The head of the engine's answer. */
struct bytes portal_head(struct bytes answer);

void portal_page(struct buf *out, const struct portal_view *view);
void portal_csv(struct buf *out, struct bytes answer);
/* A page without hosts. It has both languages, and is the same for everybody. */
void portal_refusal(struct buf *out, enum portal_note note);

#endif
