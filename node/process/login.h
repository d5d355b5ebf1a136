/* login: finds the user who originally logged in (the login uid), whichever user a process now runs as. */
#ifndef NODE_LOGIN_H
#define NODE_LOGIN_H

#include <stdint.h>
#include <sys/types.h>

/* Returns the login uid of process `pid`. Linux sets it once for a session and keeps it through sudo, su and setuid programs.
   Returns `uid` for a process without a session, such as a service, or one that this process may not inspect. */
uint32_t login_of(pid_t pid, uint32_t uid);

#endif
