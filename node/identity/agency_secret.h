/* agency_secret: the pre-shared key of an agency with itself. It is mixed into the key that encrypts epoch secrets for the agency's
   own nodes. The mesh never carries it: `comity node add --from` and backups copy its file. The file has the form of any pre-shared
   key's file: one line of 32 bytes in base64, as `wg genpsk` writes it. PROTOCOL.md 5.17 */
#ifndef NODE_AGENCY_SECRET_H
#define NODE_AGENCY_SECRET_H

#include "crypto/pair.h"

#define AGENCY_SECRET_FILE       "agency.secret" /* file name in the node's directory; mode 0600 */
#define PRESHARED_FILE_BYTES_MAX 1024

/* Parses the text of a pre-shared key's file. False if the text is not a key, or the key is all zeros. */
bool preshared_file_read(uint8_t key[static PRESHARED_BYTES], struct bytes text) MUST_USE;
void preshared_file_write(struct buf *out, const uint8_t key[static PRESHARED_BYTES]);

/* Reads the directory's secret into `key`. If the directory has none yet, the given `key` becomes its secret. ERR_FORMAT: the file
   holds no key. Errors of files. After an error `key` is unchanged. */
enum err agency_secret_get(uint8_t key[static PRESHARED_BYTES], const char *dir);
enum err agency_secret_replace(const char *dir, const uint8_t key[static PRESHARED_BYTES]);

#endif
