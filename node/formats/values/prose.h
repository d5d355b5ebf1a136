/* prose: heuristics that tell a report from a list: sentences, the headings of sections with references or file names, and domain
   names that are more likely file names. Pure. */
#ifndef NODE_PROSE_H
#define NODE_PROSE_H

#include "node/formats/values/tlsprint.h"

/* True if most of the text is sentences, as in a report, rather than a list of values with notes. Comment lines are ignored. */
bool prose_mostly(struct bytes text);

/* True if the text is one line of running text with commas, and so no row of a table: words stand before its first value, with no
   delimiter between. */
bool prose_sentence(struct bytes text);

/* True if the line contains a value that can be published, even a defanged one. */
bool prose_valued(struct bytes line);

/* PROSE_POINTERS, such as "See also", are less sure than PROSE_REFERENCES: a defanged link among them is an indicator. */
enum prose_heading { PROSE_NO_HEADING, PROSE_REFERENCES, PROSE_POINTERS, PROSE_FILES, PROSE_HARMLESS, PROSE_OTHER };

static inline bool prose_cites(enum prose_heading section) { return section == PROSE_REFERENCES || section == PROSE_POINTERS; }
/* The section after a line that is no known heading. Words without a value may be an unknown one, which ends the references. */
enum prose_heading prose_section_after(enum prose_heading section, struct bytes line);

/* If this line is a heading, returns the kind of section that it begins. */
enum prose_heading prose_heading(struct bytes line);
/* The same, but a subheading of Markdown's stays in a harmless section. *depth, at first 0, keeps that section's level. */
enum prose_heading prose_heading_within(struct bytes line, unsigned *depth);

/* If the text ends in a label that introduces a fingerprint rather than a file hash ("Thumbprint:", "JA3 hash"), returns the kind
   of fingerprint; otherwise TLSPRINT_NONE. */
enum tlsprint prose_fingerprint(struct bytes label);

/* The same for the title of a list or table: "# JA3", "SSL Certificate Blacklist (SHA1 Fingerprints)". */
enum tlsprint prose_fingerprint_title(struct bytes line);

/* The same for a note behind such digits: "# JA3 of the loader", "(TLS certificate)". */
enum tlsprint prose_fingerprint_note(struct bytes note);

/* Why a value in this section is no indicator, as the first half of a message; null: it is one. */
const char *prose_aside(enum prose_heading section, struct observable value, bool defanged);

#define PROSE_STRUCK "values that are struck through" /* the reason for leaving them out */

/* If the text begins with a passage that has a value and is struck through in Markdown's way ("~~a.example~~", or <del>),
   returns its size. */
size_t prose_struck_size(struct bytes text);

/* If this line is the header row of a table of values, returns its delimiter, a comma or a semicolon; else 0. */
uint8_t prose_table_header(struct bytes line);

/* True if this valid domain name could as well be a file's name ("invoice.zip", "setup.py"). */
bool prose_file_name(struct bytes name);

#endif
