/* affected_layouts: the built-in layouts of reports about affected hosts: Shadowserver's, IntelMQ's, n6's and Comity's own. They
   say which column has the host, and what is wrong with it. `notify` reads by them (reports/findings_file.h), and `publish` knows
   by them what not to block (victims.h). Pure.

   An operator's layout (layouts.h) names a whole header. These name a few columns, because Shadowserver alone has 170 headers. */
#ifndef NODE_AFFECTED_LAYOUTS_H
#define NODE_AFFECTED_LAYOUTS_H

#include "node/formats/affected/finding.h"
#include "node/formats/text/csvrow.h"

#define AFFECTED_KEY_BYTES 64
#define AFFECTED_FIELDS    4 /* the most columns that one part is looked for in */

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

/* Which rows are about victims, so that `publish` leaves them out. */
enum affected_rows {
    AFFECTED_IF_SAID,        /* those that say so: a table of no known source */
    AFFECTED_ALL,            /* all */
    AFFECTED_UNLESS_HOSTILE, /* those with a known type that is not one of attackers, as c2-server is */
    AFFECTED_BESIDE_URL      /* none, but only the column "url" is hostile: the host may serve others too */
};

/* A table's names as they are compared: "Source IP" and "source.ip" are "source_ip". */
struct affected_header {
    char keys[CSV_COLUMNS_MAX][AFFECTED_KEY_BYTES];
    size_t count;
};
void affected_header_add(struct affected_header *header, struct bytes name);

/* How one table is read. */
struct affected_fit {
    const char *source; /* "Shadowserver"; "a table" if no source's layout fits */
    enum affected_rows rows;
    bool utc;                        /* the source writes UTC without saying so */
    bool known;                      /* the format is a known one */
    bool travels[CSV_COLUMNS_MAX];   /* it lists this column as one that goes along with a finding */
    bool n6;                         /* its types are n6's categories */
    const struct finding_type *type; /* of the whole report; null: its rows say it, or nothing does */
    struct affected_fields {
        size_t list[AFFECTED_FIELDS], count; /* the first that has a value counts */
    } parts[AFFECTED_PARTS];
};

/* `file` tells reports with one header apart; it may be null. */
void affected_fit(struct affected_fit *out, const struct affected_header *header, const char *file);

/* What a cell in the column of types says. */
struct affected_said {
    const struct finding_type *type; /* null: the word is not known */
    bool hostile;                    /* the row's host attacks others, and may be blocked */
    bool contacted;                  /* the row's name is the one that the victim has contacted, and not its own */
};
struct affected_said affected_said(const struct affected_fit *fit, struct bytes cell);

#endif
