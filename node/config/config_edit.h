/* config_edit: the settings of comity.yaml by name, and a change of one in the file's text that leaves every other byte. Pure. */
#ifndef NODE_CONFIG_EDIT_H
#define NODE_CONFIG_EDIT_H

#include "node/config/config.h"
#include "node/formats/yaml/yaml_table.h"

const struct yaml_table *config_table(void);

/* The setting of this name; null: there is none. "log.level" is understood for log_level. */
const struct yaml_field *config_field(const char *name);

/* All settings as a flat map from names to values, spelled as in the file. Release with yaml_tree_free, also after an error. */
enum err config_values(struct yaml_tree *out, const struct config *config);

/* Gives the setting this value where it stands, as "backup.folder:" or in a section "backup:", or else in a new line at the end.
   The value is not checked: config_parse does that. After an error `yaml` is as it was, and `message` says why. */
enum err config_edit(struct buf *yaml, const char *file_name, const struct yaml_field *field, const char *value,
                     char message[static CONFIG_ERROR_TEXT_MAX]);

#endif
