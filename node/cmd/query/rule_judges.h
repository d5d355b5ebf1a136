/* rule_judges: lets the sensor's own program judge a joined set of rules, and marks those that it does not load as broken. */
#ifndef NODE_RULE_JUDGES_H
#define NODE_RULE_JUDGES_H

#include "node/formats/rules/ruleset.h"

/* On an error, `why` says what to do. */

/* Has YARA compile each rule by itself, so that none leans on another author's, and then the joined file (yara_child.h). */
enum err rule_judge_yara(struct ruleset *set, char why[static RULE_WHY_BYTES]);
/* Runs `suricata -T` with this configuration, until it takes what is left. */
enum err rule_judge_suricata(struct ruleset *set, const char *config, char why[static RULE_WHY_BYTES]);

#endif
