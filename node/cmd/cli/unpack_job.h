/* unpack_job: the child of node/process/unpacker.h. It reads a file for the web process as a command would (textfile.h). */
#ifndef NODE_UNPACK_JOB_H
#define NODE_UNPACK_JOB_H

void unpack_job(void);

#endif
