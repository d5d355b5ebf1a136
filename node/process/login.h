/* login: finds the user who originally logged in (the login uid), whichever user a process now runs as. */
#ifndef NODE_LOGIN_H
#define NODE_LOGIN_H

#include <stdint.h>
#include <sys/types.h>

/* Linux sets the login uid once for a session and keeps it through sudo, su and setuid programs. For a process without a session,
   such as a service, or one that this process may not inspect, returns `uid`. */
uint32_t login_of(pid_t pid, uint32_t uid);

#endif
