/* place: code shared by `init` and `node add`: the endpoints on the command line, an empty directory, sealed key files. */
#ifndef NODE_PLACE_H
#define NODE_PLACE_H

#include "crypto/keyfile.h"
#include "node/cmd/cli/command.h"
#include "node/config/config.h"

/* A value as its setting has it, in `room` or as it was typed: an endpoint of "listen" or "advertise" gets its tcp://, and the
   folder of "backup" or "backup.folder" becomes absolute. Null stays null. */
#define PLACE_TYPED_BYTES (2 * CONFIG_ADVERTISE_BYTES)
const char *place_typed(char room[static PLACE_TYPED_BYTES], const char *name, const char *typed);
/* For a person who has named a backup folder: creates it if that is safe, and appends all that is still to be done about it. */
void place_backup_prepare(struct buf *out, const char *dir, const char *folder);

/* All values of --advertise, as the setting has them. */
enum outcome place_advertise(const struct invocation *invocation, char out[static CONFIG_ADVERTISE_BYTES]);
/* Defaults, the agency's name, and --listen and --advertise, each checked. */
enum outcome place_config(const struct invocation *invocation, const char *agency, struct config *config) MUST_USE;

/* Makes the directory, or sees that it is empty. */
enum outcome place_empty(const struct invocation *invocation) MUST_USE;

/* Seals a key file and writes it. ERR_EXISTS when NAME is there. */
enum err place_key_write(const char *dir, const char *name, const struct keyfile *keyfile, struct bytes passphrase,
                         struct random *random) MUST_USE;
/* Lets a finished node be backed up under its passphrase before its first start. If that fails, the start makes up for it. */
void place_seal_keep(const char *dir, const struct keyfile *keys);

#endif
