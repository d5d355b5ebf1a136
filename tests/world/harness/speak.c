/* Standard error may be redirected to a node's log when a sanitizer reports. This sends reports to the test's original standard
   error. */
#ifdef __SANITIZE_ADDRESS__
#include <fcntl.h>
#include <sanitizer/common_interface_defs.h>
#include <stdint.h>
#include <unistd.h>

__attribute__((constructor)) static void speak(void) {
    __sanitizer_set_report_fd((void *)(intptr_t)fcntl(STDERR_FILENO, F_DUPFD_CLOEXEC, 3));
}
#else
typedef int nothing_to_say; /* ISO C forbids an empty file */
#endif
