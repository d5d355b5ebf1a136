/* Fuzzes the parsers of markings (tags, cells, statements, conditions of use) and of the file in which the operator defines unknown
   markings. Conditions that parse must be writable. */
#include "node/formats/markings/answers_file.h"
#include "node/formats/markings/conditions.h"
#include "node/formats/markings/scheme.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);
int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size) {
    const struct bytes text = bytes_of(data, size);
    struct marks marks = {0}, conditions = {0};
    enum tlp tlp = TLP_GREEN;
    struct buf line = {0};
    struct answers answers = {0};
    char message[ANSWERS_ERROR_BYTES] = "";
    bool good = scheme_tag(text, &marks, &tlp) == SCHEME_GOOD;
    good |= scheme_statement(text, &marks, &tlp) == SCHEME_GOOD;
    good |= scheme_value(SCHEME_NAME_LEVEL, text, &marks, &tlp) == SCHEME_GOOD;
    good |= scheme_value(scheme_name_of(text), text, &marks, &tlp) == SCHEME_GOOD;
    assert(tlp >= TLP_GREEN); /* the label starts as TLP:GREEN, and no marking may lower it */
    if (good) conditions_line(&line, &marks);
    if (conditions_line_read(&conditions, text) || conditions_tag_read(&conditions, text)) conditions_line(&line, &conditions);
    if (answers_file_read(&answers, text, message) == ERR_SYNTAX) assert(message[0] != 0);
    answers_free(&answers);
    buf_free(&line);
    return 0;
}
