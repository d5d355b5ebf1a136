/* portal_words: the texts of the constituents' page, and this agency's advice for each kind of problem. Each is HTML. Pure. */
#ifndef NODE_PORTAL_WORDS_H
#define NODE_PORTAL_WORDS_H

#include "node/apps/victims/portal/portal_page.h"

/* Returns "" for an unknown id. */
const char *portal_words(const char *id, enum portal_language language);
const char *portal_note_words(enum portal_note note, enum portal_language language);

struct portal_advice {
    const char *id; /* a type or class of the taxonomy (formats/affected/finding.h) */
    const char *title[PORTAL_LANGUAGES], *text[PORTAL_LANGUAGES];
};
/* It ends with the advice for all else, which has no id. */
extern const struct portal_advice portal_advices[];
const struct portal_advice *portal_advice_for(struct bytes class_name, struct bytes type);

#endif
