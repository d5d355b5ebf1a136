/* console_dossiers: the API of the pages for reading: dossiers, lists of subjects, and values. */
#ifndef NODE_CONSOLE_DOSSIERS_H
#define NODE_CONSOLE_DOSSIERS_H

#include "node/apps/console/web/console.h"

#define CONSOLE_PASTED_MAX 100000 /* values in one text */

console_answer console_dossier; /* takes the field `id`, and responds with that dossier as dossier_json writes it */
/* takes the fields words, class, hours, before and limit, and responds with the engine's reply to "dossier list" */
console_answer console_subjects;
console_answer console_value; /* takes the field `value`, and responds with the engine's reply to "dossier value" */
/* takes the field `values`, one in each line, and responds with an array of the engine's replies to "dossier values" */
console_answer console_values;
/* Finds the values in the field `text`, and responds with {values: [...], words: whether the text also has other words}. `values`
   is empty if the text is itself one value, or has none. */
console_answer console_pasted;
console_answer console_export; /* console_export.c */

#endif
