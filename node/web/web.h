/* web: the process that response teams' tools talk to: TAXII 2.1 and feeds over HTTPS, on libmicrohttpd with GnuTLS. It holds neither
   store nor keys of the mesh: it is a client of the control socket, and may open no file and no connection.

   FRAME_SETTINGS of the role: u8 version 1, u8 log level, then each with u32 length: listener and metrics listener ("tcp://ADDRESS:PORT",
   one of them may be empty; without the first, certificates and key are as well), DIR, agency id, agency name, certificate and key, and the
   authorities of clients' certificates (PEM; may be empty), the URL by which clients reach the process through a proxy (may be empty),
   the guests' listener (may be empty; it needs certificate and key too). */
#ifndef NODE_WEB_H
#define NODE_WEB_H

#include "gossip/codec/schema.h"
#include "crypto/agency.h"
#include "node/base/dir.h"
#include "node/base/endpoint.h"
#include "node/base/log.h"

#define WEB_PEM_BYTES_MAX (256 * 1024)

#define WEB_URL_BYTES_MAX 256

struct web_settings {
    enum log_level log_level;
    char listen[ENDPOINT_BYTES_MAX];
    char metrics[ENDPOINT_BYTES_MAX];
    char guests[ENDPOINT_BYTES_MAX];
    char dir[DIR_PATH_MAX];
    char url[WEB_URL_BYTES_MAX]; /* "https://taxii.agency.example"; "": no proxy */
    uint8_t agency_id[AGENCY_ID_BYTES];
    char agency_name[AGENCY_NAME_BYTES_MAX + 1];
    struct bytes certificate, key, client_ca; /* borrowed */
};
SCHEMA_FOR(web_settings);

#endif
