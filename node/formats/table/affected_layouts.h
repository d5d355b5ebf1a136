/* affected_layouts: what a table is as a report about hosts: its known format (known_formats.txt), which column has the host, what
   is wrong with it, and who is hostile. `notify` reads by that (reports/findings_file.h), and `publish` knows by it what to block
   (victims.h). Pure.

   An operator's layout (layouts.h) names a whole header. A format names a few columns, because Shadowserver alone has 170. */
#ifndef NODE_AFFECTED_LAYOUTS_H
#define NODE_AFFECTED_LAYOUTS_H

#include "node/formats/affected/finding.h"
#include "node/formats/affected/known.h"

#define AFFECTED_FIELDS 4 /* the most columns that one part is looked for in */

#define AFFECTED_VOIDS 16

enum affected_part {
    AFFECTED_SEEN,
    AFFECTED_ADDRESS,
    AFFECTED_NAME,
    AFFECTED_ACCOUNT,
    AFFECTED_PORT,
    AFFECTED_ASN,
    AFFECTED_COUNTRY,
    AFFECTED_TYPE,
    AFFECTED_CLOCK,   /* the time of day, if AFFECTED_SEEN has only the day */
    AFFECTED_REVERSE, /* a name that the address resolves to, which says nothing about who answers for the host */
    AFFECTED_ZONE,
    AFFECTED_SITE, /* where a stolen account logs in */
    AFFECTED_PARTS
};

/* What an operator's word for a column says: a part, or one of these. */
enum { AFFECTED_NONE = AFFECTED_PARTS, AFFECTED_SEND, AFFECTED_NO_WORD };
#define AFFECTED_WORDS "ip, hostname, reverse, account, site, seen, clock, zone, port, asn, country, type, send or none"
size_t affected_word(struct bytes word);
const char *affected_word_text(size_t word);

/* What a type says. */
struct affected_said {
    const struct finding_type *type; /* null: the word is not known, or says nothing of that */
    struct bytes hostile;            /* the kinds to block, as known_formats.txt writes them; empty: none */
    bool open;                       /* it leaves that to the row's other types */
    bool contacted;                  /* the row's name is the one that the victim has contacted, and not its own */
};

/* How one table is read. */
struct affected_fit {
    const struct known *format;      /* for a table of no known format, the usual names */
    const char *source;              /* "Shadowserver", or "a table" */
    bool known;                      /* the format is a known one */
    bool utc;                        /* the source writes UTC without saying so */
    bool n6;                         /* its tables list addresses, AS numbers and countries in parallel */
    const struct finding_type *type; /* of the whole report; null: its rows say it, or nothing does */
    struct bytes hostile;            /* likewise */
    bool travels[CSV_COLUMNS_MAX];   /* the format lists this column as one that goes along with a finding */
    struct affected_fields {
        size_t list[AFFECTED_FIELDS], count; /* the first that has a value counts */
    } parts[AFFECTED_PARTS];
    struct affected_void {
        size_t fields[2];
        struct bytes words[2]; /* the second may be empty */
    } voids[AFFECTED_VOIDS];   /* the lines "void" whose fields the table has */
    size_t void_count;
};

/* `file` tells reports with one header apart; it may be null. */
void affected_fit(struct affected_fit *out, const struct affected_header *header, const char *file);
void affected_voids_add(struct affected_fit *fit, const struct known *section, const struct affected_header *header);
bool affected_voids(const struct affected_void *rule, const struct bytes *cells);
/* Does the format judge its rows by a column of this name? */
bool affected_judges(const struct known *format, struct bytes name);
/* The known format alone; null: none fits. */
const struct known *affected_format(const struct affected_header *header, const char *file);
/* The part that the format gives to a column of this name; AFFECTED_PARTS: none. A null format means the usual names. */
enum affected_part affected_part_of(const struct known *format, struct bytes name);

/* Of a cell in a column of types. If it has several, all must be known and none a victim's for anything to be hostile. */
struct affected_said affected_said(const struct affected_fit *fit, struct bytes cell);
/* A cell in the format's field of markings, as others write it: "TLP:AMBER" for n6's "need-to-know". Any other cell stays. */
struct bytes affected_label(const struct affected_fit *fit, struct bytes cell);

/* Gives each column that the format names for `publish` with its kind, those of one kind in their order. The walk begins as
   zeros. */
struct affected_walk {
    const struct known_line *line;
    struct bytes word, rest;
};
bool affected_next(const struct affected_fit *fit, const struct affected_header *header, struct affected_walk *walk, size_t *field);

#endif
