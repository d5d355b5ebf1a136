/* Prints the comparison keys of people. Reads one "NAME YYYY-MM-DD" a line, and writes for each a line of its keys, separated by
   tabs; names.py counts the hits. */
#include "node/formats/stix/comparison_keys.h"

#include <stdio.h>

static void on_key(void *context, const struct comparison_key *key) {
    (void)context;
    printf("%s=%.*s\t", comparison_grade_name(key->grade), (int)key->key.size, (const char *)key->key.data);
}

static void on_particular(void *context, const struct particular *particular) {
    (void)comparison_keys(particular, NULL, on_key, context);
}

int main(void) {
    char line[1024];
    while (fgets(line, sizeof line, stdin)) {
        (void)!particulars_of_text(bytes_of_text(line), on_particular, NULL); /* a name that cannot be read has no keys */
        putchar('\n');
    }
    return 0;
}
