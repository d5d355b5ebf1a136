/* prose: heuristics that tell a report from a list: sentences, the headings of sections with references or file names, and domain
   names that are more likely file names. Pure. */
#ifndef NODE_PROSE_H
#define NODE_PROSE_H

#include "node/formats/values/tlsprint.h"

/* Is most of this text sentences, and not values with their notes? Comments do not count. */
bool prose_mostly(struct bytes text);

/* Has the line something that can be published, perhaps defanged? */
bool prose_valued(struct bytes line);

enum prose_heading { PROSE_NO_HEADING, PROSE_REFERENCES, PROSE_FILES, PROSE_HARMLESS, PROSE_OTHER };

/* If this line is a heading, returns the kind of section that it begins. */
enum prose_heading prose_heading(struct bytes line);

/* If this text ends in a label for digits that only look like a file hash ("Thumbprint:", "JA3 hash"), what they are. */
enum tlsprint prose_fingerprint(struct bytes label);

/* The same for the title of a list or table: "# JA3", "SSL Certificate Blacklist (SHA1 Fingerprints)". */
enum tlsprint prose_fingerprint_title(struct bytes line);

/* The same for a note behind such digits: "# JA3 of the loader", "(TLS certificate)". */
enum tlsprint prose_fingerprint_note(struct bytes note);

/* Why a value in this section is no indicator, as the first half of a message; null: it is one. */
const char *prose_aside(enum prose_heading section, struct observable value, bool defanged);

/* If this line is the header row of a table of values, returns its delimiter, a comma or a semicolon; else 0. */
uint8_t prose_table_header(struct bytes line);

/* Is this valid domain as likely a file's name ("invoice.zip", "setup.py")? */
bool prose_file_name(struct bytes name);

#endif
