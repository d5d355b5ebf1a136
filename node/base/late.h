/* late: libraries that the program loads when it first calls them. RocksDB, ZeroMQ and GnuTLS with all that they bring take most of
   a command's start, and few commands need them.

   The Makefile names these libraries (LATE), and links the program with late_calls.S in their place. That file has a stub for each
   of their functions that the program calls, so callers know nothing of this. Variables of these libraries cannot be used: the
   link fails. Tests, the sanitized build and processors other than x86-64 link the libraries as usual, and have no stubs.

   library.h is for the libraries that need not be installed. */
#ifndef NODE_LATE_H
#define NODE_LATE_H

#include <stddef.h>

/* Both end the process with the loader's exit status, 127, if a library or a function is missing. */
/* For a process that will enter a sandbox, in which it could load nothing. */
void late_load_all(void);
/* For the stubs: loads the library of the function with this number. */
void late_load(size_t function);

#endif
