#include "node/https/libcurl.h"

#include "node/base/library.h"

#include <limits.h>
#include <stdio.h>

/* From the C library's nss.h, which a header of the same name from Mozilla's NSS may hide. */
int names_configure(const char *database, const char *sources) __asm__("__nss_configure_lookup");

struct libcurl libcurl;

static char system_authorities[PATH_MAX];

const char *libcurl_authorities(void) { return system_authorities; }

/* Debian's libcurl for GnuTLS names only a folder. The sandbox can list no folder, so the bundle in it is taken. */
static bool authorities_ask(void) {
    const char *file = NULL, *folder = NULL;
    CURL *handle = libcurl.init();
    if (!handle) return false;
    const bool told =
        libcurl.get(handle, CURLINFO_CAINFO, &file) == CURLE_OK && libcurl.get(handle, CURLINFO_CAPATH, &folder) == CURLE_OK;
    if (told && (file || folder))
        snprintf(system_authorities, sizeof system_authorities, "%s%s", file ? file : folder, file ? "" : "/ca-certificates.crt");
    libcurl.cleanup(handle);
    return told;
}

bool libcurl_load(void) {
    CURLcode (*global_init)(long flags);
    const bool found = library_find(&global_init, LIBRARY_CURL, "curl_global_init") &&
                       library_find(&libcurl.init, LIBRARY_CURL, "curl_easy_init") &&
                       library_find(&libcurl.set, LIBRARY_CURL, "curl_easy_setopt") &&
                       library_find(&libcurl.perform, LIBRARY_CURL, "curl_easy_perform") &&
                       library_find(&libcurl.get, LIBRARY_CURL, "curl_easy_getinfo") &&
                       library_find(&libcurl.cleanup, LIBRARY_CURL, "curl_easy_cleanup");
    /* These two sources of names are part of the C library. Any other would be loaded as code, which the sandbox forbids. */
    return found && names_configure("hosts", "files dns") == 0 && global_init(CURL_GLOBAL_DEFAULT) == CURLE_OK && authorities_ask();
}

CURL *libcurl_handle(const char *protocols, const char *authorities, const char *proxy, char *why) {
    CURL *handle = libcurl.init();
    if (!handle) return NULL;
    int failed = libcurl.set(handle, CURLOPT_PROTOCOLS_STR, protocols) != CURLE_OK;
    failed |= libcurl.set(handle, CURLOPT_SSLVERSION, (long)CURL_SSLVERSION_TLSv1_2) != CURLE_OK;
    failed |= libcurl.set(handle, CURLOPT_CAINFO, authorities) != CURLE_OK;
    failed |= libcurl.set(handle, CURLOPT_CAPATH, (const char *)NULL) != CURLE_OK;
    /* Empty texts, so that no variable of the environment adds a proxy or exempts a host. */
    failed |= libcurl.set(handle, CURLOPT_PROXY, proxy) != CURLE_OK;
    failed |= libcurl.set(handle, CURLOPT_NOPROXY, "") != CURLE_OK;
    failed |= libcurl.set(handle, CURLOPT_NOSIGNAL, 1L) != CURLE_OK;
    failed |= libcurl.set(handle, CURLOPT_USERAGENT, "Comity") != CURLE_OK;
    failed |= libcurl.set(handle, CURLOPT_ERRORBUFFER, why) != CURLE_OK;
    if (failed) libcurl.cleanup(handle);
    return failed ? NULL : handle;
}
