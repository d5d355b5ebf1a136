/* export: writes a node's objects as files that other tools load. Pure: rows in, text out through a sink. Each format has its own
   file (export_*.c). A value that does not fit a format is left out, with a count and a reason, and never corrupts the file. */
#ifndef NODE_EXPORT_H
#define NODE_EXPORT_H

#include "gossip/policy/policy_facts.h"
#include "node/export/export_limit.h"
#include "node/control/answer.h"
#include "node/formats/text/arena.h"
#include "node/formats/markings/markrefs.h"

/* Where the text goes. A format that makes several files opens each by its name; the others are opened once, without one. */
struct export_sink {
    void *context;
    enum err (*open)(void *context, const char *name);
    enum err (*write)(void *context, struct bytes text);
};

/* Why something was left out. */
enum export_reason {
    EXPORT_FITS,
    EXPORT_REVOKED,     /* its author withdrew it */
    EXPORT_UNSOUND,     /* its text is not what its author indexed */
    EXPORT_CONJUNCTION, /* a pattern that joins values by AND or FOLLOWEDBY, negates, or counts: no value alone means anything */
    EXPORT_OBSERVED,    /* observed-data: a value that was seen, not one to block */
    EXPORT_OBSERVABLE,  /* a bare observable: it says that a value is there, not that it is to be blocked */
    EXPORT_BENIGN,      /* an indicator of something harmless */
    EXPORT_TO_IDS,      /* MISP's to_ids is off */
    EXPORT_FUTURE,      /* not in force yet */
    EXPORT_EXPIRED,     /* no longer in force */
    EXPORT_VALUELESS,   /* a pattern that names no value */
    EXPORT_UNASKED,     /* a value that its author indexed, and that the object's text does not ask to block */
    EXPORT_MISSING,     /* a value that the text asks to block, and that did not come with it */
    EXPORT_OVERRULED,   /* a value that its author or this agency has called benign, or that this agency has revoked */
    EXPORT_OTHER_TYPE,  /* neither an indicator nor an observable */
    EXPORT_OTHER_KIND,  /* a kind of value that the format has no place for */
    EXPORT_WIDE,        /* a network wider than /8 (IPv6: /16) */
    EXPORT_LOCAL,       /* an address that is not a public one */
    EXPORT_SUFFIX,      /* a name that is a public suffix (publicsuffix.org): it would hit everybody below it */
    EXPORT_NOTHING,     /* the hash of an empty file */
    EXPORT_NAME,        /* a name with a label over 63 octets, over 253 in all, or with characters that the format cannot carry */
    EXPORT_CHARACTERS,  /* a value with characters that the format cannot carry */
    EXPORT_SCHEME,      /* a URL that is not asked for by HTTP */
    EXPORT_LONG,        /* a URL that is longer than the format allows */
    EXPORT_PORT,        /* a URL that is only a host and a port, in a format without ports */
    EXPORT_STALE,       /* not reported again within the policy's stale_after */
    EXPORT_SITE,        /* a URL that differs from its site's front page only in what the format drops */
    EXPORT_REASON_COUNT
};
const char *export_reason_name(enum export_reason reason); /* "public-suffix" */
const char *export_reason_text(enum export_reason reason); /* a sentence for people */

struct export;

/* A format. `row` is called for every value, in order, doubles dropped when `unique`; `object` for every object, at once. */
struct export_format {
    const char *name, *summary;
    unsigned kinds; /* a bit for each observable_kind that it can carry */
    bool blocking;  /* tools that load this format block or raise alarms */
    bool unique;
    bool below;   /* a name in it also blocks all names below it */
    bool folder;  /* makes several files */
    bool values;  /* takes objects for the sake of their values: those that hold none are left out; counts by export_written */
    bool persons; /* it also has a form for the records of persons (person_record.h) */
    /* Comment prefix, such as "# ". Comments after the header give the file's strictest label and the conditions of use. Null: the
       format has no comments. */
    const char *remark;
    bool conditions; /* each row tells the conditions of its object */
    bool dated;      /* its head tells the moment of its making; the sink gets the head alone, before all else */
    /* Can it carry this fingerprint? Null: it knows none, and `kinds` alone decides. */
    bool (*takes)(enum tlsprint print, enum observable_kind kind);
    bool pairs; /* it can look for both halves of a pair (paired.h) */
    /* Why it cannot carry this value of one of its kinds; null: it carries all. */
    enum export_reason (*judge)(struct observable value);
    void (*head)(struct export *work);
    void (*row)(struct export *work, const struct export_row *row);
    void (*object)(struct export *work, const struct answer *answer);
    void (*tail)(struct export *work);
    void (*release)(void *state); /* frees what the format's own memory points to */
};
/* All formats, ended by null. */
extern const struct export_format *const export_formats[];
const struct export_format *export_format_find(const char *name);
/* The policy's exit for files of this format. */
enum policy_exit export_exit(const struct export_format *format);
/* The kinds of values that the format may carry, of those that are wanted (0: all). */
unsigned export_kinds(const struct export_format *format, unsigned wanted);
/* May a response policy zone have this name? */
#define EXPORT_ZONE_BYTES_MAX 128
bool export_zone_valid(const char *zone);

struct export_options {
    const struct export_format *format;
    struct export_sink sink;
    uint64_t now_ms;
    const char *zone;      /* of the response policy zone; null: "rpz.comity" */
    unsigned kinds_wanted; /* 0: all that the format carries */
    unsigned distribution; /* of MISP events: at most this (core format 2.2.1.14), 0 to 3, and no wider than the label says */
    /* This agency's name, if the MISP that loads the export may be the source of this agency's events; null: it is not. */
    const char *misp_source;
    const char *spool;         /* a folder where attachments wait until they are written; null: in memory */
    struct export_limit limit; /* of a format with `unique`, for export_finish */
};

/* Borrows nothing but the sink. Null without memory. */
struct export *export_new(const struct export_options *options);
void export_free(struct export *work);
/* Takes one object. ERR_MEMORY, or what the sink returned. */
enum err export_add(struct export *work, const struct answer *answer) MUST_USE;
/* Of a format with `row`, takes one value of an object that was judged already. The row's PAP and conditions are set from `marks`. */
enum err export_add_row(struct export *work, struct export_row row, struct bytes marks) MUST_USE;
/* Ids of marking-definitions that objects refer to and that were not added: at most `max`, and only of formats that carry whole STIX objects.
   They live as long as the export. Returns how many there are. */
size_t export_definitions_missing(struct export *work, struct bytes *ids, size_t max);
/* Writes what is left. */
enum err export_finish(struct export *work) MUST_USE;

/* The conditions of use of all that a file holds, each once and in order, whichever came first: lines of node/formats/markings/conditions.h, without PAP, which is a label.
   Views. */
#define EXPORT_CONDITIONS_MAX 8
struct export_conditions {
    struct bytes lines[EXPORT_CONDITIONS_MAX];
    size_t count;
    bool more;           /* than there is room for */
    const uint8_t *last; /* the line that was added last: mostly the next one is the same */
};
void export_conditions_add(struct export_conditions *conditions, struct bytes line);
/* Such a line of an object's encoded marks; appends nothing where they say nothing. */
void export_conditions_line(struct buf *out, struct bytes marks);
/* Does the format tell them, with each row or at its head? */
bool export_conditions_told(const struct export_format *format);

/* Rows that somebody else gathered and keeps, in the order of export_rows_sort: how many, and the next one. False: there is none. */
struct export_source {
    void *context;
    size_t count;
    struct markrefs_label label; /* the strictest of them, of TLP and of PAP */
    const struct export_conditions *conditions;
    bool (*next)(void *context, struct export_row *row);
};
/* Of a format with `row`, instead of export_add and export_finish: writes the whole file of these rows. Views of a row live until the end. */
enum err export_write_rows(struct export *work, const struct export_source *source) MUST_USE;
/* Do objects of this STIX type stand for their values in the formats that carry values? */
bool export_carries_values(struct bytes type);
/* Does export_add accept values of this object while the object is in force, and which ones? Values that it would leave out or skip
   do not fit. */
bool export_object_fits(const struct export_options *options, const struct answer *answer);
bool export_value_fits(const struct export_options *options, const struct answer *answer, size_t index);
/* If the object is a pair, and the format carries it: what goes with its first value. Otherwise empty. */
struct bytes export_pair_in(const struct export_format *format, const struct blockable *said);

struct export_counts {
    uint64_t objects; /* taken */
    uint64_t values;  /* written; of formats that carry objects: objects written */
    uint64_t doubles; /* written once already */
    enum tlp label;   /* the strictest of what was taken; personal and police data count as TLP:AMBER at least */
    struct export_cut limit;
    uint64_t left_out[EXPORT_REASON_COUNT];
    struct bytes example[EXPORT_REASON_COUNT]; /* the id of the first object that was left out for it */
};
const struct export_counts *export_counted(const struct export *work);

/* --- for the formats --- */
void export_written(struct export *work);                     /* one more value */
size_t export_row_count(const struct export *work);           /* from the first `row` on: all that there are, doubles included */
struct buf *export_out(struct export *work);                  /* the text under construction: taken away as it grows */
void export_put_long(struct export *work, struct bytes text); /* behind that, in pieces and without a copy of the whole */
const struct export_options *export_options_of(const struct export *work);
void export_file(struct export *work, const char *name); /* closes the file under way and opens the next one */
void export_leave_out(struct export *work, enum export_reason reason, struct bytes id);
void *export_state(struct export *work,
                   size_t size); /* the format's own memory: zeros at first, freed by export_free; null without memory */
struct bytes export_keep(struct export *work, struct bytes text); /* a copy that lives as long as the export */

#define EXPORT_KIND(kind) (1u << (kind))
#define EXPORT_ADDRESSES  (EXPORT_KIND(OBSERVABLE_IPV4) | EXPORT_KIND(OBSERVABLE_IPV6))
#define EXPORT_HASHES                                                                                                              \
    (EXPORT_KIND(OBSERVABLE_MD5) | EXPORT_KIND(OBSERVABLE_SHA1) | EXPORT_KIND(OBSERVABLE_SHA256) | EXPORT_KIND(OBSERVABLE_SHA512))
#define EXPORT_ALL_KINDS ((1u << OBSERVABLE_KIND_COUNT) - 2)

extern const struct export_format export_list, export_csv, export_hosts, export_rpz, export_nftables, export_zeek, export_suricata,
    export_suricata_datasets, export_stix, export_jsonl, export_misp, export_misp_feed, export_paloalto, export_fortinet,
    export_pfsense;

#endif
