/* cve: the number of a vulnerability, such as CVE-2024-3400. Pure. */
#ifndef NODE_CVE_H
#define NODE_CVE_H

#include "node/base/texts.h"

#define CVE_BYTES_MAX 28

/* Each of these returns a number in capitals and with plain hyphens, in `room`; empty: there is none. */

/* The whole text. */
struct bytes cve_read(uint8_t room[static CVE_BYTES_MAX], struct bytes text);
/* The first number in the text that is no part of a longer name. *rest then begins behind it. */
struct bytes cve_next(uint8_t room[static CVE_BYTES_MAX], struct bytes *rest);

/* Does the text consist of one number or several, and separators? */
bool cve_only(struct bytes text);
/* "CVE", "CVEs" or "cveID", above a list of them. */
bool cve_heading(struct bytes text);

#endif
