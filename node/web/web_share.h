/* web_share: what the console's Share and the API have in common as doors to node/client/publish_send.h: a text or file from a
   request, and a row for each of its entries. */
#ifndef NODE_WEB_SHARE_H
#define NODE_WEB_SHARE_H

#include "node/client/publish_send.h"
#include "node/client/kept_read.h"
#include "node/formats/markings/answers.h"
#include "node/formats/office/archive.h"
#include "node/formats/table/layouts.h"
#include "node/formats/table/report.h"
#include "node/web/web_state.h"

#define WEB_SHARE_ENTRIES_MAX 20000                           /* of one input; a larger file needs `comity publish` */
#define WEB_SHARE_ROWS_MAX    (2 * WEB_SHARE_ENTRIES_MAX + 1) /* with a report, its context and the parts that it keeps */
#define WEB_SHARE_KINDS_MAX   64
#define WEB_SHARE_RULE_WHOLE  "report.whole"

enum web_share_state { SHARE_READ, SHARE_LEFT, SHARE_GOES, SHARE_KNOWN, SHARE_REFUSED, SHARE_UNLISTED, SHARE_STATE_COUNT };

/* One object of the input, or one error in it. The texts are in the arena. */
struct web_share_row {
    uint64_t line, values;
    struct bytes id, type, value, rule, reason;
    enum tlp tlp;
    enum web_share_state state;
    const char *kind, *value_kind;
    struct bytes wrong; /* the input's value, if `value` is its correction */
    bool sound;         /* it is refused, but the account has it as left out */
    bool attached;      /* it is a file or its content, and cannot be left out by its number */
    bool unmatched;     /* it is an alert about a name by which no record is found */
};

/* Why nothing more was done. */
enum web_share_fault { SHARE_FAULT_NONE, SHARE_FAULT_ENGINE, SHARE_FAULT_INPUT, SHARE_FAULT_FILE };

struct web_sharing {
    struct publish_send send;
    /* --- the door sets these, and the options in `send` --- */
    struct ask_publish ask; /* its label, own_source, to_all and exit */
    struct bytes to;        /* a set expression */
    struct bytes text;
    struct ask_outgoing kept; /* with an id, that kept object takes the place of the text */
    struct bytes name;        /* of its file, which may have a label, and decides among layouts */
    struct bytes again;       /* the ids of corrected rows whose own values are to go, with commas between */
    struct bytes encoding;    /* of a file that is not UTF-8 */
    bool file;                /* the text is a file's content, and may be packed, a workbook or a document */
    bool prose;               /* only the indicators are taken out of it: its sentences may say more than the user wants to share */
    bool documents;           /* a document is read as prose unasked; `prose` is then set */
    struct column_choices choices;
    uint8_t left[WEB_SHARE_ROWS_MAX / 8 + 1];    /* a bit for each row that the user leaves out */
    enum err (*more)(struct web_sharing *share); /* passes further objects to options.accept; may be null */

    bool attaching; /* set while `more` passes files on: all their pieces share one row, and no report names them */

    /* --- the result --- */
    enum web_share_fault fault;
    struct link_end end; /* of the fault */
    struct web_share_row *rows;
    size_t count;
    struct report report; /* of prose */
    bool victims;         /* a row was refused as a victim's */

    /* --- internal --- */
    struct web *web;
    struct kept_read outgoing;
    struct answers answers;
    struct layouts layouts;
    struct archive_wish archive;
    struct marks marks; /* of the options, if the file's name or archive adds some */
    char file_name[ARCHIVE_NAME_BYTES];
    struct buf notes; /* each ended by a zero */
    struct buf unpacked, table, rehearsal, scratch;
    struct arena arena;
    size_t capacity, rows_max, kind_count;
    size_t pieces; /* 1 + the number of their row; 0: there is none */
    struct web_share_kind {
        enum tlp tlp;
        struct bytes type, marks;
        uint64_t objects;
    } kinds[WEB_SHARE_KINDS_MAX]; /* for which the page can ask who would get them */
};

/* Gets the node's layouts into zeroed ones. */
void web_layouts_load(struct layouts *layouts, struct web *web);

/* `share` is zeroed. Loads the node's layouts and markings, over connections of their own. */
void web_share_init(struct web_sharing *share, struct web *web);
void web_share_free(struct web_sharing *share);

/* Once the file is unpacked: takes `choices.file` and the label in `archive` from its name. */
void web_share_named(struct web_sharing *share);

/* Publishes, or rehearses that, for the user or token with this proof. False: `fault` and `end` say why it stopped. */
bool web_share_run(struct web_sharing *share, const struct web_proof *proof) MUST_USE;
/* If the report is torn, refuses its rows that would have gone. */
void web_share_tear(struct web_sharing *share);

size_t web_share_count(const struct web_sharing *share, enum web_share_state state);
/* Writes the members that console_share.c describes into an open object. */
void web_share_json(struct json_out *json, struct web_sharing *share);

/* web_unpack.c: has the unpacker (node/process/unpacker.h) turn `text` into UTF-8, and fills in `archive`. False: `end` says why
   not. */
bool web_unpack(struct web_sharing *share) MUST_USE;

#endif
