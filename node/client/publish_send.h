/* publish_send: the one way from an input to a publication. The command, a fetch, the console, the API and TAXII are its *doors*. A
   door supplies bytes and options, and words the result. What goes, is refused or ends is decided here and in the engine.
   It needs no file and no global, so the web process's threads can use it.

       publish_send_open(send);
       publish_send_look(send, input, size);  publish_send_read(send);        for each input
       publish_send_end(send);
       publish_send_free(send);

   Of a list or bundle, the good objects go although others are refused. A *whole*, such as a report with its parts or a file with
   its content, goes at the commit or not at all: one refusal *tears* it. A dry run takes the same steps, and the engine keeps
   nothing of it. */
#ifndef NODE_PUBLISH_SEND_H
#define NODE_PUBLISH_SEND_H

#include "node/client/publish_batches.h"
#include "node/client/publish_files.h"
#include "node/formats/account.h"
#include "node/formats/cover.h"
#include "node/formats/derived.h"
#include "node/formats/stix/stixcheck.h"
#include "node/formats/table/survey.h"
#include "node/formats/text/uuid.h"

#define PUBLISH_ID_BYTES     17 /* a publication's id as a text */
#define PUBLISH_RULE_MARKING "marking.unknown"

struct misp_manifest;
struct publish_send;

enum publish_state {
    PUBLISH_GOES,     /* told only in a dry run, or with a remark */
    PUBLISH_KNOWN,    /* all recipients have it */
    PUBLISH_RECALLED, /* it was recalled, and stays so. This and the next count as known */
    PUBLISH_REPLACED, /* it has a later version, and goes to no further recipient */
    PUBLISH_LEFT_OUT, /* the account has it, and nothing else counts it */
    PUBLISH_REFUSED
};

struct publish_verdict {
    enum publish_state state;
    const struct intake_place *place; /* as the door has left it */
    struct bytes id;                  /* empty: it has none */
    struct bytes rule;                /* empty: the entry cannot be read */
    struct bytes reason;
    bool sound;              /* it is refused, but the account has it as left out too */
    const struct item *item; /* null: the entry became no object */
};

enum publish_choice { PUBLISH_TAKE, PUBLISH_LEAVE, PUBLISH_STOP };

/* What a door hears. Only `told` is needed. A door may change a place, as for the number of its row in `source`. */
struct publish_door {
    /* Before an object goes. */
    enum publish_choice (*offer)(struct publish_send *send, const struct item *item, struct intake_place *place);
    /* Before an entry that became no object is refused. False: it is passed over. */
    bool (*heeds)(struct publish_send *send, struct intake_place *place);
    /* The engine's verdicts come later than their objects were offered. */
    void (*told)(struct publish_send *send, const struct publish_verdict *verdict);
    /* Takes an object with markings that are not understood, in place of `heeds` and `told`. It counts as refused. */
    void (*unsure)(struct publish_send *send, const struct intake_place *place, struct bytes id, const struct intake_unsure *unsure,
                   size_t count);
    /* A note for each restricted value that goes only because the sender has named a source of its own. */
    void (*freed)(struct publish_send *send, const struct intake_place *place, const char *text);
    void (*answered)(struct publish_send *send, const struct answer *answer, struct bytes source);
    /* Is this object to be published although it was recalled? */
    bool (*again)(struct publish_send *send, struct bytes id);
    /* Before the verdict on a row whose value was corrected: `right` goes in its place. `again` would send the row itself. */
    void (*corrected)(struct publish_send *send, const struct intake_place *place, const struct item *row, struct bytes right);
    /* As intake_options.misp_judge. */
    bool (*event)(struct publish_send *send, const struct misp_event *event, char reason[static INTAKE_REASON_BYTES]);
    void (*progress)(struct publish_send *send, size_t bytes); /* so many more are read */
};

/* What the MISP events have ended, or would (node/engine/sharing/publish/events.h). */
struct publish_losses {
    uint64_t withdrawn, events_gone, twins;
    uint64_t kept, kept_events;   /* attributes that stay because so many are missing that the export may be broken; their events */
    uint64_t parts;               /* those that stay because their event's timestamp has not risen */
    uint64_t barred;              /* those that stay because they went to others than the token's recipients */
    uint64_t outdated, drafts;    /* events that were left out */
    uint64_t internal;            /* events that were refused for their distribution */
    char example[UUID_CHARS + 1]; /* one of the kept events */
};

/* Zero-initialise. It is the first member of a door's own state, which the hooks and the callbacks in `options` get so. */
struct publish_send {
    /* --- the door sets these --- */
    struct link *link;
    const struct publish_door *door;
    /* Of the callbacks, only `note`, `layout` and `unsent` are the door's. Markings that are not understood are refused here if
       there are `answers`, and otherwise by the engine. */
    struct intake_options options;
    struct cover_words words; /* a title adds a report, and makes a whole */
    bool dry;
    bool unsent;     /* a dry run that only reads: the engine gets no object */
    bool whole;      /* there is no title, but the input is a whole */
    bool covers;     /* there is no title, but `cover` is to note the objects */
    bool strict;     /* objects that are no valid STIX are refused */
    bool edition;    /* the input is all that a list has: sound entries are only left out, and the list ends the rest */
    bool certain;    /* what is missing from MISP events is recalled, however much it is */
    bool drafts;     /* a person says that MISP events go although they are not published, as in a vendor's file */
    bool unread_too; /* a person says that files go although they cannot be read (publish_files.h) */
    bool named;      /* the publication's id is wanted */
    bool stream;     /* the input is a part of a stream, so each line is judged by itself */
    struct list_section *section; /* as for intake_continue */
    uint64_t feed;                /* a number for the MISP feed that the events are of; 0: none */

    /* --- the result --- */
    struct publish_batches batches; /* its `lost` and `end` are the first failure, and `reached` is how far the input came */
    struct publish_counts counts;   /* `refused`: objects */
    uint64_t unread;                /* further refusals: entries that became no object which could be sent */
    uint64_t recalled;              /* of the known objects */
    uint64_t labels[TLP_RED + 1];   /* the accepted objects, by the label under which they went */
    uint64_t stale;                 /* of them, indicators that are too old to be blocked */
    uint64_t undetected;            /* of them, indicators whose own text has detection off */
    bool cut;                       /* an input was not read to its end; a door may say so too */
    bool committed, torn;
    enum intake_format format;
    struct buf audience; /* node/control/readers/audience_rows.h */
    struct account account;
    struct survey survey;
    struct cover cover;
    struct publish_losses losses;
    uint64_t raised; /* objects that are kept under a stricter label than they came with */
    char raised_examples[400];
    uint64_t invalid; /* objects that are no valid STIX, and go unchanged */
    char invalid_example[ITEM_ID_BYTES_MAX + STIXCHECK_REASON_BYTES];
    char id[PUBLISH_ID_BYTES]; /* "": nothing went out, or it was not wanted */

    /* --- internal --- */
    struct intake_input input;
    struct derived derived;
    struct publish_files files;
    bool stays; /* the objects are kept, and go to no partner */
    struct stixcheck *check;
    struct web_facts_reader *facts;
    struct buf early;      /* items that the engine wants again (CONTROL_RULE_EARLY): for each its place, then its row */
    struct buf references; /* of the item that is being added */
    struct buf answers;    /* the operator's meanings of its markings, one a line, for the ledger */
    uint64_t refused_here; /* objects that the input itself speaks against */
    uint64_t uncounted;    /* refusals of the engine that count as left out */
    bool begun, further;   /* an input was begun; the next item is the first of a further one */
    bool worded;           /* an input had more than blanks */
    struct {
        struct buf gone; /* packed ids that the engine has not been told yet */
        uint32_t gone_count;
        bool took_back;             /* an event marks attributes as gone */
        bool told;                  /* the engine has something to settle */
        bool repeated;              /* the event under way has the timestamp with which it was published last */
        unsigned draft, draft_told; /* enum control_draft: of the event under way, and as the engine has it */
    } events;
};
void publish_send_free(struct publish_send *send);

static inline bool publish_send_failed(const struct publish_send *send) { return publish_batches_failed(&send->batches); }
static inline bool publish_send_whole(const struct publish_send *send) { return send->whole || send->words.title.size > 0; }

/* Begins the publication, and completes `options`. False, here and below: publish_send_failed. */
bool publish_send_open(struct publish_send *send, const struct ask_publish *ask) MUST_USE;
/* The first pass over an input, with the results of first_pass. The input is borrowed until it has been read. */
enum err publish_send_look(struct publish_send *send, struct intake_input input, uint64_t size);
/* Reads the input that was looked at, and sends its objects. Fails with ERR_IO, which sets errno, or ERR_MEMORY. A door passes
   further objects to options.accept. */
enum err publish_send_read(struct publish_send *send);
/* Refuses an entry, as a reader of formats does. */
void publish_send_refuse(struct publish_send *send, const struct intake_place *place, const char *reason);
/* Waits for all verdicts so far. True: nothing speaks against a whole. */
bool publish_send_sound(struct publish_send *send);
/* Call when all events of the feed are read: those that it no longer lists end. */
void publish_send_listed(struct publish_send *send, const struct misp_manifest *manifest);
/* Adds the report, commits, and recalls what the events have ended. A publication that was opened needs this also after an error of
   the door, which sets `cut`. */
bool publish_send_end(struct publish_send *send);
/* After a dry run, appends a document for each agency, as "publication rehearsal" gives them. */
bool publish_send_rehearsal(struct publish_send *send, struct buf *documents);

/* After the end: why all of the input was left out, and the way on. Null: something went, was known or has ended, or each
   entry has its own refusal. A door reports it as a refusal. */
const char *publish_send_idle(const struct publish_send *send);

/* Remarks on the publication, in words for every door: old values, invalid STIX, unchecked files, and what is not recalled. */
typedef void publish_remark(void *context, const char *text);
void publish_send_remarks(const struct publish_send *send, publish_remark *remark, void *context);

#endif
