/* news_lead: how a module makes news. Say B answers a question that A has asked. The module that keeps requests has a member
   `.news` (module.h), which offers a *lead* for each answer, from memory alone. node/apps/discussions/engine/news/news.h drops the
   leads that the user has read, gives each partner its turn, and calls `tell` for the others. `tell` reads the words where they are
   stored now, and passes them to `show`, which checks label and groups. So news is no copy of anything, and ends with its
   source. */
#ifndef NODE_NEWS_LEAD_H
#define NODE_NEWS_LEAD_H

#include "crypto/agency.h"
#include "crypto/units.h"
#include "node/control/secrecy.h"

#define NEWS_KEPT_MS (90 * DAY_MS) /* for so long something is news */

struct client;
struct engine;
struct news_desk;
struct news_lead;
struct said;

/* Views are valid during the call that gets it. */
struct news {
    uint64_t key;
    const char *kind; /* the console has a sentence "news.kind.KIND" for each */
    uint64_t at_ms;
    const char *agency;   /* who did it */
    struct bytes about;   /* an object's id; empty: it is about a request, a group or a node */
    const char *request;  /* or "" */
    struct bytes comment; /* its id, if the news is one */
    struct bytes title, text;
    bool no_record;                /* the text is a request's answer that says so */
    struct bytes value;            /* a proposed value, a node, or the agency that a permission is for */
    struct bytes group, case_name; /* where it happened, if the page to open is a group's or a case's */
    struct bytes type;             /* the STIX type of an object that has ended, and so has no title */
    uint64_t further;              /* reports or objects that it covers besides */
    struct secrecy secrecy;
};

/* `news` has the lead's key, kind and time. Fills in the rest and calls desk->show, or does nothing if there is no such news. */
typedef void news_tell(struct news_desk *desk, const struct news_lead *lead, struct news *news);

struct news_lead {
    news_tell *tell;
    size_t index; /* for `tell`, such as that of a row */
    const char *kind;
    uint8_t agency_id[AGENCY_ID_BYTES]; /* whose turn it takes */
    uint64_t key, at_ms;                /* of several leads with one key, the user gets one */
    struct secrecy least;               /* zeros, or what the news has at least: who may not see that costs no `tell` */
};

struct news_desk {
    struct engine *engine;
    struct client *client;
    struct said *said; /* room for `tell` to load an object into (node/apps/discussions/engine/comments/comment_news.h) */
    void (*offer)(struct news_desk *desk, const struct news_lead *lead);
    void (*show)(struct news_desk *desk, const struct news *news);
    enum err err; /* set by a module that has failed */
};

/* Names one piece of news, alike at all nodes of the agency. Another `number` makes it news again. */
uint64_t news_key(const char *kind, const uint8_t agency_id[static AGENCY_ID_BYTES], struct bytes id, uint64_t number);

/* A lead with the key that news_key makes, and without `tell`, `index` and `at_ms`. */
struct news_lead news_lead_of(const char *kind, const uint8_t agency_id[static AGENCY_ID_BYTES], struct bytes id, uint64_t number);
/* Completes the lead, and offers it. */
void news_offer(struct news_desk *desk, struct news_lead lead, news_tell *tell, size_t index, uint64_t at_ms);

#endif
