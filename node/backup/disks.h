/* disks: what the machine knows about where a backup folder lies. */
#ifndef NODE_DISKS_H
#define NODE_DISKS_H

/* Does the table (/etc/fstab) have a file system for the folder, or for one above it, that is not mounted? */
bool disks_unmounted(const char *folder, const char *table);

/* Are both on one file system, or on partitions or volumes of one disk? False if that is not known. */
bool disks_same(const char *one, const char *other);

#endif
