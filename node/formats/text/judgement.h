/* judgement: what a sender says of one of its rows, and the words with which it does so. Every reader asks here: of a cell, a
   remark, a heading, a key or a label. table/rowjudge.h puts together what a row's cells say. Pure. */
#ifndef NODE_JUDGEMENT_H
#define NODE_JUDGEMENT_H

#include "crypto/bytes.h"

/* Of several, the last in this order counts. */
enum judgement {
    JUDGED_UNKNOWN,
    JUDGED_HOSTILE,
    /* Not blocked: */
    JUDGED_AFFECTED,
    JUDGED_LAPSED, /* inactive, expired, allowed or not for detection; its host may still need a warning */
    /* Nor notified: */
    JUDGED_VOID,    /* patched, simulated, anonymised, a test or mere information; earlier reports of the value stand */
    JUDGED_HARMLESS /* legitimate, a false positive or removed; an earlier indicator is taken back */
};

static inline enum judgement judgement_of_both(enum judgement a, enum judgement b) { return a > b ? a : b; }

/* How a field speaks. */
enum judgement_field {
    JUDGEMENT_TEXT,   /* only by words that are clear anywhere, such as "false positive" */
    JUDGEMENT_TAGS,   /* the same for each of its tags */
    JUDGEMENT_STATUS, /* also by words such as "clean" and "patched" */
    JUDGEMENT_ACTION, /* by "allow" */
    JUDGEMENT_ROLE,   /* by "victim" among its tags */
    /* Its name is the statement, and the cell says yes or no: */
    JUDGEMENT_IS_HOSTILE, /* "active" */
    JUDGEMENT_IS_VICTIM,
    JUDGEMENT_IS_LAPSED,  /* "expired": all but "no" says yes, even a date */
    JUDGEMENT_IS_HARMLESS /* "revoked": likewise */
};

/* Arguments called `folded` are normalised by fold(). */

/* JUDGEMENT_TEXT if the name is not that of a status, or of a statement about hostility. */
enum judgement_field judgement_field_of(const char *folded);
/* Does the name show that a column's dates are of something other than a removal ("last_seen")? */
bool judgement_other_dates(const char *folded);
enum judgement judgement_of(enum judgement_field field, struct bytes cell);

/* Does this remark or heading call its values harmless? "False positive, see ticket 7" and "viewer.exe (legitimate)" do.
   "Legitimate site, compromised" and "Imitates a legitimate site" do not. */
bool judgement_harmless(struct bytes text);
/* For a remark that does not: may it be meant so all the same? "Backdoor (legitimate binary, signed)" may. */
bool judgement_doubtful(struct bytes text);
/* As judgement_harmless(), for a label of STIX, which has to say nothing else. */
bool judgement_harmless_label(struct bytes label);
/* Is such a text, of any length, surely a heading? "Legitimate files that load it" is, and "Legitimate sites may be listed" not. */
bool judgement_heads(struct bytes text);
/* Does this path of JSON keys speak against blocking its values, as "whitelist.domains" does? */
bool judgement_key_spares(const char *folded);

bool judgement_victim(const char *word);  /* "victim", "Opfer"; folded */
bool judgement_threat(struct bytes word); /* "phishing", "malvertising"; folded */
/* Do these words name a threat and nothing else ("credential phishing", "malware c2")? */
bool judgement_threats(const char *folded);

#endif
