/* policy_file: parses DIR/policy.yaml into the settings of gossip/policy/policy_facts.h. Strict: anything not fully understood is refused,
   with file, line, column and a correction. deploy/manual/POLICY.md is the manual of the language. */
#ifndef NODE_POLICY_FILE_H
#define NODE_POLICY_FILE_H

#include "gossip/policy/policy_facts.h"
#include "node/formats/yaml/yaml_tree.h"

#define POLICY_FILE_ERROR_MAX    YAML_TREE_ERROR_MAX
#define POLICY_FILE_AGENCIES_MAX 1024

/* `out` is always set: to the file's settings on OK, else to the defaults. Release it with policy_file_free. ERR_SYNTAX or
   ERR_TOO_BIG with the message filled in; ERR_MEMORY. */
enum err policy_file_parse(struct policy_settings *out, struct bytes yaml, const char *file_name,
                           char message[static POLICY_FILE_ERROR_MAX]) MUST_USE;
void policy_file_free(struct policy_settings *settings);

/* The table that describes the file. It also writes settings, as JSON or as a policy file that parses to the same settings. */
const struct yaml_table *policy_table(void); /* node/formats/yaml/yaml_table.h */

/* Does the policy declare a partner to be police? */
static inline bool policy_names_police(const struct policy_settings *settings) {
    for (size_t i = 0; i < settings->agency_count; i++)
        if (settings->agencies[i].police) return true;
    return false;
}

/* The limits for sources with false reports: from the file, or the defaults. */
const struct policy_errors *policy_errors_of(const struct policy_settings *settings);
const struct policy_preservation *policy_preservation_of(const struct policy_settings *settings);

/* Reads a policy file. As policy_file_parse, and ERR_DENIED, ERR_TOO_BIG, ERR_IO; ERR_NOT_FOUND leaves the defaults. Every error
   sets a human-readable message. */
enum err policy_file_read(struct policy_settings *out, const char *path, char message[static POLICY_FILE_ERROR_MAX]) MUST_USE;

/* Reads DIR/policy.yaml. A missing file is not an error: the defaults apply, and *found is false. */
enum err policy_file_read_dir(struct policy_settings *out, const char *dir, bool *found,
                              char message[static POLICY_FILE_ERROR_MAX]) MUST_USE;

#endif
