/* rule_judges: lets the sensor's own program judge a joined set of rules, and marks those that it does not load as broken. */
#ifndef NODE_RULE_JUDGES_H
#define NODE_RULE_JUDGES_H

#include "node/formats/rules/ruleset.h"

/* On an error, `why` says what to do. */

/* Compiles each rule by itself with libyara, which only a sandboxed process loads. One rule that does not compile stops YARA from
   loading a file. */
enum err rule_judge_yara(struct ruleset *set, char why[static RULE_WHY_BYTES]) MUST_USE;
/* Runs `suricata -T` with this configuration, until it takes what is left. */
enum err rule_judge_suricata(struct ruleset *set, const char *config, char why[static RULE_WHY_BYTES]) MUST_USE;

#endif
