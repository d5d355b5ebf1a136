/* web_facts: the facts that the web process reads from an object's text before serving it: whether it is JSON and matches its
   author's index data, and when this version was made. The text is untrusted. */
#ifndef NODE_WEB_FACTS_H
#define NODE_WEB_FACTS_H

#include "node/formats/stix/blockable.h"
#include "node/formats/markings/markrefs.h"

#define WEB_FACTS_TEXT_MAX 40

struct web_facts {
    char modified[WEB_FACTS_TEXT_MAX], created[WEB_FACTS_TEXT_MAX]; /* as they stand; "" when there is none */
    char spec_version[8];
    /* The dates that may be earlier than `modified`: `last_seen` of the object or else of its MISP attribute, and that attribute's
       timestamp. 0: it has none. */
    uint64_t last_seen_ms, attribute_ms;
    struct blockable blockable;    /* the values that the object asks to block */
    struct markrefs_places places; /* where its label is written */
};

/* Objects without the property are of STIX 2.0 when they have `created`: in 2.1 only observables may leave it out. */
bool web_facts_stix_20(const struct web_facts *facts);
/* When this version was made, microseconds; 0: it has no time. */
uint64_t web_facts_version_us(const struct web_facts *facts);

struct web_facts_reader;
struct web_facts_reader *web_facts_new(void); /* null without memory; one per thread */
void web_facts_free(struct web_facts_reader *reader);

/* ERR_SYNTAX: the text is no JSON object with the id and type that stand beside it, so it is not shown. */
enum err web_facts_read(struct web_facts_reader *reader, const struct item *item, struct web_facts *out) MUST_USE;

#endif
