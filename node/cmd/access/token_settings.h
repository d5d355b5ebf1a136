/* token_settings: what to enter in a tool so that it reads from this node with a new token (`comity token add --for`). */
#ifndef NODE_TOKEN_SETTINGS_H
#define NODE_TOKEN_SETTINGS_H

#include "node/access/tokens.h"
#include "node/config/config.h"

#define TOKEN_SETTINGS_TOOLS "wazuh graylog splunk elastic cortex intelmq misp2sentinel zeek pymisp misp opencti crowdsec firewall"

struct token_tool;
/* Finds the settings template for the tool with this name; null: the tool is unknown. */
const struct token_tool *token_tool_find(const char *name);

/* Appends the address under which tools reach the web process, without a final slash. */
void token_settings_address(struct buf *out, const struct config *config);
/* Appends the settings, with `secret` as the token, and what the tool needs in order to trust the node's certificate. */
void token_settings_write(struct buf *out, const struct token_tool *tool, const struct token *token, const char *secret,
                          const struct config *config, const char *dir);

#endif
