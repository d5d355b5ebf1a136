/* alert_list: the output of `comity alert`: all stored alerts (including own ones), oldest first; a single alert; and the
   agencies that have received and seen own alerts. */
#ifndef NODE_ALERT_LIST_H
#define NODE_ALERT_LIST_H

#include "node/cmd/cli/command.h"

enum outcome alert_list(const struct invocation *invocation) MUST_USE;
/* prints one alert in full, and notifies its author that a person has seen it */
enum outcome alert_show(const struct invocation *invocation) MUST_USE;
enum outcome alert_status(const struct invocation *invocation) MUST_USE;

#endif
