/* verdict_words: the words with which a file judges one of its values: as a sort of threat, or as harmless. Pure. */
#ifndef NODE_VERDICT_WORDS_H
#define NODE_VERDICT_WORDS_H

#include "crypto/bytes.h"

/* Is this word, normalised by fold(), in the fixed list of threats ("phishing", "malvertising")? */
bool verdict_words_threat(struct bytes word);
/* Do these words, normalised by fold(), name a threat and nothing else ("credential phishing", "malware c2")? */
bool verdict_words_threats(const char *folded);

/* Does this cell, note or heading call its values legitimate, removed or false positives? "False positive, see ticket 7" does.
   "Legitimate site, compromised" and "Imitates a legitimate site" do not. */
bool verdict_words_harmless(struct bytes text);

#endif
