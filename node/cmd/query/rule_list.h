/* rule_list: the detection rules of the node, for the commands that show and export them. */
#ifndef NODE_RULE_LIST_H
#define NODE_RULE_LIST_H

#include "node/cmd/cli/client.h"
#include "node/formats/json/document.h"

/* Visits each rule's row of "rule list" (node/control/requests_rules.h), as far as --from lets it. */
enum outcome rule_list_each(struct client *client, document_visit *visit, void *context) MUST_USE;
/* Does the rule of this row wait for a person? */
bool rule_row_waits(struct bytes row);

#endif
