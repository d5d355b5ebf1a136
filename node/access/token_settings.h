/* token_settings: the routes that a tool needs, and what to enter in it so that it reads from this node with a new token (`comity
   token add --for`). */
#ifndef NODE_TOKEN_SETTINGS_H
#define NODE_TOKEN_SETTINGS_H

#include "node/access/tokens.h"

#define TOKEN_SETTINGS_TOOLS                                                                                                       \
    "wazuh graylog splunk elastic cortex intelmq misp2sentinel zeek pymisp misp misp-source opencti crowdsec firewall"

struct token_tool;
/* Finds the settings template for the tool with this name; null: the tool is unknown. */
const struct token_tool *token_tool_find(struct bytes name);

/* The routes that a token for this tool opens (struct token); 0, which is all, for null. */
unsigned token_tool_routes(const struct token_tool *tool);
/* The default rate of a token for this tool, which may be null. It is higher for those that ask once for each visitor or log
   line. */
unsigned token_tool_rate(const struct token_tool *tool);

/* Appends the settings, with `secret` as the token. `address` is the web process's, without a final slash. */
void token_settings_write(struct buf *out, const struct token_tool *tool, const struct token *token, const char *secret,
                          struct bytes address);
/* Appends a comment which says that the tool has to trust the certificate authority that the node in `dir` made. */
void token_settings_authority(struct buf *out, const struct token_tool *tool, const char *dir);

#endif
