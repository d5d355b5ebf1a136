/* sigma_values: whether pySigma 1.5 loads a field's values with its modifiers. One that it does not costs the whole file. Pure. */
#ifndef NODE_SIGMA_VALUES_H
#define NODE_SIGMA_VALUES_H

#include "node/formats/rules/rule.h"

/* What PyYAML makes of a scalar, by YAML 1.1. */
enum sigma_type { SIGMA_STRING, SIGMA_NUMBER, SIGMA_BOOL, SIGMA_NULL, SIGMA_DATE, SIGMA_UNREADABLE };
/* `text` is terminated. `plain`: it stands in no quotes. */
enum sigma_type sigma_type_of(const char *text, bool plain);

/* "2024-01-31" or "2024/1/31", and that day exists. */
bool sigma_date(const char *text);

/* Checks one value of a key such as "Image|endswith". Null: the key has no value, and only its modifiers are checked. */
void sigma_value_check(const char *key, const char *value, enum sigma_type type, struct rule_fault *fault);

#endif
