/* rulefile: reads a file of rules for intake.h. Each rule becomes an indicator whose pattern is the rule. Its id depends on the
   agency and on the rule's name (YARA), id (Sigma) or sid (Suricata), so a changed rule is the next version. A broken rule costs
   only itself. A file that exceeds its budget (node/base/budget.h) is refused whole.

   ruleset.h joins the rules of several authors, node/engine/holdings/blocking/rule_gate.h keeps their releases, and
   node/cmd/query/rule_judges.h asks YARA and Suricata. */
#ifndef NODE_RULEFILE_H
#define NODE_RULEFILE_H

#include "node/formats/rules/rule.h"
#include "node/formats/text/input.h"

#define RULEFILE_BYTES_MAX (128u << 20) /* it is read whole, because a label at its end holds for all of it */

/* The format of rules that a text begins with; INTAKE_AUTO: none. */
enum intake_format rulefile_format(struct bytes head);
static inline bool rulefile_reads(enum intake_format format) { return format >= INTAKE_YARA && format <= INTAKE_SURICATA; }

/* Returns OK even if rules were refused; ERR_SYNTAX if the whole file was; otherwise what options->accept returned, or
   ERR_MEMORY. */
enum err rulefile_read(const struct intake_options *options, enum intake_format format, struct bytes text);

#endif
