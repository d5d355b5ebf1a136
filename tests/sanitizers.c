/* Options of AddressSanitizer. This file is linked into every sanitized program, so they hold in any environment; ASAN_OPTIONS
   overrides them.

   handle_sigill, handle_sigtrap   report the place of undefined behaviour (UBSAN_TRAP in the Makefile)
   exitcode                        the usual 1 would pass for a command's "not found"
   malloc_context_size             callers kept for each allocation. The usual 30 take a sixth of all time, and with fewer than 2 no
                                   leak is
                                   reported. For a longer trace, run the test again with ASAN_OPTIONS=malloc_context_size=30. */
const char *__asan_default_options(void) __attribute__((weak)); /* a test may have its own */
const char *__asan_default_options(void) { return "handle_sigill=1:handle_sigtrap=1:exitcode=70:malloc_context_size=2"; }
