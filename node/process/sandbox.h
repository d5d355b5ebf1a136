/* sandbox: one table, process x rights. Each role enters the sandbox after reading its settings, and before its first socket or
   untrusted byte. The table in sandbox.c shows the restrictions. */
#ifndef NODE_SANDBOX_H
#define NODE_SANDBOX_H

#include "crypto/err.h"
#include "node/base/role.h"

#include <stddef.h>
#include <stdint.h>

/* The folders in DIR that the engine may write, if they exist when it enters. Null ends them. For single files: scribe.h. */
extern const char *const sandbox_engine_folders[];

/* For ever and for all threads started later; call it with one thread only. `dir` (else null) is what the engine may read,
   and must exist; or what the backup process may write. sodium_init
   must have run. `why` (256 bytes) gets a text on an error: ERR_IO when the kernel refuses
   seccomp, so nothing runs without it. Landlock is used as far as the kernel knows it. */
enum err sandbox_enter(enum role role, const char *dir, char why[static 256]) MUST_USE;
/* The same for a role with several folders (the hook process: the folders of its files; the sso process: the files that it
   reads). A missing folder stays inaccessible.
   ERR_TOO_BIG: too many folders. */
enum err sandbox_enter_folders(enum role role, const char *const *folders, size_t count, char why[static 256]) MUST_USE;
/* The same, where folder n is only read if bit n of `read_only` is set. */
enum err sandbox_enter_mixed(enum role role, const char *const *folders, size_t count, uint64_t read_only,
                             char why[static 256]) MUST_USE;

/* The kernel's Landlock ABI version, for the status; 0 without Landlock. */
int sandbox_landlock_abi(void);

#endif
