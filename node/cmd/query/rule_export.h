/* rule_export: the formats of `comity export` that carry detection rules. They are no struct export_format, because a sensor's own
   program judges the whole before a byte is written; hooks and lists do not offer them. */
#ifndef NODE_RULE_EXPORT_H
#define NODE_RULE_EXPORT_H

#include "node/cmd/cli/command.h"
#include "node/formats/rules/rule.h"

enum outcome rule_export(const struct invocation *invocation, const struct rule_format *format) MUST_USE;

#endif
