/* console_dossiers: the API of the pages for reading: dossiers, lists of subjects, and values. */
#ifndef NODE_CONSOLE_DOSSIERS_H
#define NODE_CONSOLE_DOSSIERS_H

#include "node/web/console/console.h"

#define CONSOLE_PASTED_MAX 100000 /* values in one text */

console_answer console_dossier;  /* id: as dossier_json writes it */
console_answer console_subjects; /* words, class, hours, before, limit: the document of "dossier list" */
console_answer console_value;    /* value: the document of "dossier value" */
console_answer console_values;   /* values, one a line: an array of the documents of "dossier values" */
/* text: {values: [...], words: it also has other words}. No values: the text is itself one value, or has none. */
console_answer console_pasted;

#endif
