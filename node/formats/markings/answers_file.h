/* answers_file: DIR/markings.yaml, the operator's saved definitions of unknown markings (answers.h). deploy/manual/POLICY.md
   section 4 describes it. Pure. */
#ifndef NODE_ANSWERS_FILE_H
#define NODE_ANSWERS_FILE_H

#include "node/formats/markings/answers.h"

#define ANSWERS_FILE           "markings.yaml"
#define ANSWERS_FILE_BYTES_MAX (256 * 1024)
#define ANSWERS_ERROR_BYTES    1024

/* Parses markings.yaml and adds its definitions to `out`. ERR_SYNTAX: `message` has the file, line, column and remedy, and nothing
   was added. ERR_MEMORY. */
enum err answers_file_read(struct answers *out, struct bytes yaml, char message[static ANSWERS_ERROR_BYTES]);

/* Appends the definition of a marking to the text of markings.yaml, which may be empty. The existing text is kept. */
void answers_file_add(struct buf *yaml, struct bytes source, struct bytes name, struct bytes meaning);

#endif
