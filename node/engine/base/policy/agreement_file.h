/* agreement_file: parses an agreement's YAML file, as described in deploy/manual/GROUPS.md. Strict. Pure except for name
   look-ups. */
#ifndef NODE_AGREEMENT_FILE_H
#define NODE_AGREEMENT_FILE_H

#include "gossip/statements/agreement.h"
#include "node/formats/yaml/yaml_tree.h"

#define AGREEMENT_FILE_TEXT_MAX YAML_TREE_ERROR_MAX

/* Looks up the id of an agency that the file names; false if the name is unknown. */
typedef bool agreement_file_name(void *context, const char *name, uint8_t agency_id[static AGENCY_ID_BYTES]);

/* Appends the encoded agreement; `salt` distinguishes it from others with the same text. On an error `message` holds
   "FILE:LINE:COLUMN: problem and remedy". ERR_SYNTAX, ERR_TOO_BIG, ERR_MEMORY. */
enum err agreement_file_read(struct buf *out, struct bytes yaml, const char *file_name,
                             const uint8_t salt[static AGREEMENT_SALT_BYTES], uint64_t now_ms, agreement_file_name *resolve,
                             void *context, char message[static AGREEMENT_FILE_TEXT_MAX]) MUST_USE;

#endif
