/* known: the tables of known_formats.txt, whose head explains their lines, and how a header is compared with them. Pure. */
#ifndef NODE_KNOWN_H
#define NODE_KNOWN_H

#include "node/formats/text/csvrow.h"

#define AFFECTED_KEY_BYTES 64

/* A table's names as they are compared: "Source IP" and "source.ip" are "source_ip", and "Time (CET)" is "time". */
struct affected_header {
    char keys[CSV_COLUMNS_MAX][AFFECTED_KEY_BYTES];
    size_t count;
};
void affected_header_add(struct affected_header *header, struct bytes name);

/* A format or a section. All of it is static. */
struct known {
    char name[32];
    bool format;
    const struct known_line { struct bytes verb, rest; } * lines, *end;
};

const struct known *known_at(size_t index); /* null after the last */
const struct known *known_section(const char *name);

/* Gives the rest of each line with this verb. *line begins as null. */
bool known_next(const struct known *known, const char *verb, const struct known_line **line, struct bytes *rest);

/* The first column from `from` on that this field names; header->count: there is none. */
size_t known_column(const struct affected_header *header, struct bytes field, size_t from);
/* Has the header what `needs` lists, such as "A B|C"? The words of `given` count as fields that it has. */
bool known_has(const struct affected_header *header, struct bytes needs, const char *given);
/* Does one of its lines "needs" hold? */
bool known_fits(const struct known *known, const struct affected_header *header, const char *given);

/* Adds a name to the header if it is new, and some format needs it. For JSON, whose objects may have any number of members. */
void known_header_add(struct affected_header *header, struct bytes name);

#endif
