/* config: DIR/comity.yaml in, checked settings out, and back. Strict: unknown keys, wrong types and doubled keys are refused with
   line, column and what to write instead. */
#ifndef NODE_CONFIG_H
#define NODE_CONFIG_H

#include "crypto/agency.h"
#include "gossip/records/label.h"

#define CONFIG_TEXT_MAX        256
#define CONFIG_ADVERTISE_BYTES (AGENCY_ENDPOINTS_MAX * (AGENCY_ENDPOINT_BYTES_MAX + 1))

/* For whom a listening node carries (gossip/core/carriers.h). All zeros: for every partner. */
struct config_carrying {
    bool listed;
    char names[1024]; /* then for these, by their names here, each followed by a space */
};
bool config_carries_for(const struct config_carrying *carrying, const char *name);

struct config {
    char agency_name[AGENCY_NAME_BYTES_MAX + 1];
    char listen[CONFIG_TEXT_MAX];           /* mesh listener "tcp://HOST:PORT"; empty: only dials out */
    char advertise[CONFIG_ADVERTISE_BYTES]; /* the endpoints in cards, with commas between; defaults to listen */
    uint64_t payload_quota_bytes;           /* per foreign agency; 0: it follows the disk */
    uint64_t allowance_disk_bytes;          /* per foreign agency, all stored data; 0: it follows the disk */
    uint64_t allowance_entry_bytes;         /* per foreign agency and day; default 64 MiB */
    uint64_t scrub_every_ms;                /* default 7 days */
    uint64_t allowance_time_ms;             /* processor time per foreign agency and day; default 15 minutes */
    uint64_t cache_bytes;                   /* of the store, default 64 MiB */
    bool sync;                              /* fsync before acknowledging, default true */
    char log_level[8];                      /* "warn", "info", "debug" */
    char log_format[8];                     /* "text", "json" */
    char web_listen[CONFIG_TEXT_MAX];       /* the web process's HTTPS listener "HOST:PORT"; empty: there is none */
    char web_guests[CONFIG_TEXT_MAX];       /* its HTTPS listener for guests; empty: there is none */
    char web_metrics[CONFIG_TEXT_MAX];      /* its listener for metrics and health, "HOST:PORT", without TLS; empty: none */
    char web_certificate[CONFIG_TEXT_MAX];  /* PEM files, whole paths; both empty: a certificate of its own, in DIR */
    char web_key[CONFIG_TEXT_MAX];
    char web_url
        [CONFIG_TEXT_MAX]; /* "https://NAME[:PORT][/PATH]" by which clients reach it through a proxy, without a slash at its end; empty: there is none */
    char web_client_ca[CONFIG_TEXT_MAX]; /* PEM file of the CAs for client certificates; empty: none is requested */
    bool web_factor_optional;            /* console users may act without a second factor */
    char live_listen[CONFIG_TEXT_MAX];   /* the live feed's listener (ZeroMQ, CURVE), "HOST:PORT"; empty: there is none */
    char live_pub[CONFIG_TEXT_MAX]; /* its lossy publisher for tools that know MISP's ZeroMQ plugin, on the loopback; empty: none */
    char portal_listen[CONFIG_TEXT_MAX]; /* the listener of the constituents' page, "HOST:PORT"; empty: there is none */
    char portal_url[CONFIG_TEXT_MAX];    /* the address that their links begin with, as web_url */
    char portal_report[CONFIG_TEXT_MAX]; /* where they report an incident: one line of their page */
    char portal_certificate[CONFIG_TEXT_MAX], portal_key[CONFIG_TEXT_MAX]; /* as web_certificate and web_key */
    char proxy_socks5[CONFIG_TEXT_MAX];  /* "HOST:PORT" of the proxy for outbound links; empty: they are direct */
    char proxy_login[CONFIG_TEXT_MAX];   /* file with USER:PASSWORD for it; empty: it asks for none */
    char proxy_except[CONFIG_TEXT_MAX];  /* hosts that are dialled without it (node/net/proxy.h) */
    char backup_folder[CONFIG_TEXT_MAX]; /* where the node backs itself up; empty: it does not */
    bool backup_other_means;             /* the operator backs it up in another way */
    enum tlp live_pub_label_max;         /* strictest label that the lossy publisher sends: CLEAR to AMBER_STRICT */
    struct config_carrying carry_for;
};

struct json_out;
void config_carrying_write(struct json_out *json, const void *carrying, bool yaml); /* "partners", or a list */

/* The defaults for settings that a file omits; the agency's name and the endpoints are empty. */
void config_defaults(struct config *out);

/* Appends the endpoints of `text`, which commas separate, to a value of `advertise`. Null, or the reason why not. */
const char *config_advertise_add(char advertise[static CONFIG_ADVERTISE_BYTES], const char *text);

/* Null when the web process can listen on this "HOST:PORT"; else the reason. */
const char *config_web_problem(const char *text);

/* Null when the live feed's unencrypted publisher may listen on this "HOST:PORT": it is on the loopback; else the reason. */
const char *config_loopback_problem(const char *text);

/* Null when this may be the backup folder; else the reason. */
const char *config_folder_problem(const char *text);

/* Null when this may be an agency's name; else what is wrong with it. */
const char *config_name_problem(const char *name);

#define CONFIG_ERROR_TEXT_MAX 1024
/* On an error, `message` contains "FILE:LINE:COLUMN: problem and fix". */
enum err config_parse(struct config *out, struct bytes yaml, const char *file_name,
                      char message[static CONFIG_ERROR_TEXT_MAX]) MUST_USE;
/* Writes a commented file that config_parse reads back to the same settings. */
enum err config_write(struct buf *out, const struct config *config) MUST_USE;

#endif
