/* group_task: the plan of a joint operation: tasks, a common time of action, and what was done. They are objects of the group (type
   x-comity-task), so that its members get them and its end deletes them. */
#ifndef NODE_GROUP_TASK_H
#define NODE_GROUP_TASK_H

#include "node/cmd/cli/command.h"

enum outcome
/* runs `comity group task NAME --text TEXT [--for AGENCY] [--deadline TIME]`, or with `--at TIME` */
group_task(const struct invocation *invocation) MUST_USE;
enum outcome group_done(const struct invocation *invocation) MUST_USE; /* runs `comity group done NAME TASK-ID` */
enum outcome group_plan(const struct invocation *invocation) MUST_USE; /* runs `comity group plan NAME` */

#endif
