/* confined: a forked child that lets a large library read foreign data. It can read only installed software, write no
   file, and open no socket. */
#ifndef NODE_CONFINED_H
#define NODE_CONFINED_H

#include "crypto/bytes.h"

/* Exit codes of the child. */
enum { CONFINED_NO_SANDBOX = 126, CONFINED_NOT_INSTALLED = 127 };

/* In the child: makes these its standard input and output, and enters the sandbox, or exits. */
void confined_enter(int input, int output);
/* Lowers the memory that it may take. */
void confined_memory_limit(uint64_t bytes);
void confined_write(struct bytes text);
/* Becomes an installed program. An untrusted file is given on standard input, and never by its name. */
[[noreturn]] void confined_run(const char *const *arguments);

/* In the parent: appends all that the child writes. ERR_TOO_BIG, ERR_IO, ERR_MEMORY. */
enum err confined_read(struct buf *out, int fd, size_t bytes_max);

#endif
