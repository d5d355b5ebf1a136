/* login: the user who logged in, whoever that user's program runs as by now. */
#ifndef NODE_LOGIN_H
#define NODE_LOGIN_H

#include <stdint.h>
#include <sys/types.h>

/* Linux sets it once for a session and keeps it through sudo, su and setuid programs. Of a program without a session, such as a
   service, or one that this process may not look at: `uid`, as whom it runs. */
uint32_t login_of(pid_t pid, uint32_t uid);

#endif
