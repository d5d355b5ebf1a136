/* libcurl: the library, for the processes that call web servers. They load it when they start, so no other process or command has
   it, and a node that calls nobody does not need it. */
#ifndef NODE_LIBCURL_H
#define NODE_LIBCURL_H

#include <curl/curl.h>

#define LIBCURL_MISSING "libcurl cannot be loaded: install it; Debian calls it libcurl3-gnutls"
/* What the C library reads to resolve a name; the sandbox has to allow it. */
#define LIBCURL_NAME_FILES "/etc/hosts", "/etc/resolv.conf", "/etc/host.conf", "/etc/gai.conf"

extern struct libcurl {
    CURL *(*init)(void);
    CURLcode (*set)(CURL *handle, CURLoption option, ...);
    CURLcode (*perform)(CURL *handle);
    CURLcode (*get)(CURL *handle, CURLINFO info, ...);
    void (*cleanup)(CURL *handle);
} libcurl;

/* Call it before the sandbox is entered. */
bool libcurl_load(void);
/* The file of certificate authorities that the loaded library trusts by default; the sandbox has to allow it. */
const char *libcurl_authorities(void);
/* A handle that speaks only these protocols, trusts only the authorities in this file, and follows no redirect. `proxy`: "" for
   none. `why`, of CURL_ERROR_SIZE bytes, gets the library's messages. Null on failure. */
CURL *libcurl_handle(const char *protocols, const char *authorities, const char *proxy, char *why);

#endif
