/* root_file: what a thief would get from a root key's file. */
#ifndef NODE_ROOT_FILE_H
#define NODE_ROOT_FILE_H

enum root_file {
    ROOT_FILE_ABSENT,
    ROOT_FILE_OPEN, /* the node's passphrase, or none, may open it; also a file that cannot be read */
    ROOT_FILE_SAFE  /* a recovery phrase seals it, or it only names a hardware token: a backup may have it */
};
enum root_file root_file_of(const char *dir, const char *name);

#endif
