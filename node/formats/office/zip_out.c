#include "node/formats/office/zip_out.h"

#include <minizip/zip.h>
#include <sys/param.h>
#include <time.h>

#define MADE_ON_UNIX (3 << 8 | 20)
#define NAME_IS_UTF8 (1 << 11)

/* --- minizip writes to memory. It goes back only within the file that it is adding --- */

static voidpf memory_open(voidpf zip, const void *name, int mode) {
    (void)name;
    (void)mode;
    return zip;
}

static uLong memory_write(voidpf opaque, voidpf stream, const void *data, uLong size) {
    struct zip_out *zip = opaque;
    const size_t back = zip->size - zip->at, over = MIN(back, size);
    (void)stream;
    if (back > zip->out->size) return 0;
    if (over > 0) memcpy(zip->out->data + zip->out->size - back, data, over);
    buf_put_raw(zip->out, (const uint8_t *)data + over, size - over);
    zip->at += size;
    zip->size += size - over;
    return zip->out->failed ? 0 : size;
}

static ZPOS64_T memory_tell(voidpf zip, voidpf stream) {
    (void)stream;
    return ((struct zip_out *)zip)->at;
}

static long memory_seek(voidpf opaque, voidpf stream, ZPOS64_T offset, int origin) {
    struct zip_out *zip = opaque;
    (void)stream;
    if (origin != ZLIB_FILEFUNC_SEEK_SET || offset > zip->size) return -1;
    zip->at = offset;
    return 0;
}

static int memory_fine(voidpf zip, voidpf stream) {
    (void)zip;
    (void)stream;
    return 0;
}

/* --- the archive --- */

enum err zip_out_open(struct zip_out *zip, struct buf *out, uint64_t made_ms) {
    zlib_filefunc64_def calls = {.zopen64_file = memory_open,
                                 .zwrite_file = memory_write,
                                 .ztell64_file = memory_tell,
                                 .zseek64_file = memory_seek,
                                 .zclose_file = memory_fine,
                                 .zerror_file = memory_fine,
                                 .opaque = zip};
    *zip = (struct zip_out){.out = out, .made_ms = made_ms};
    zip->zip = zipOpen2_64("", APPEND_STATUS_CREATE, NULL, &calls);
    return zip->zip ? OK : ERR_MEMORY;
}

enum err zip_out_add(struct zip_out *zip, const char *path, struct bytes content) {
    const time_t seconds = (time_t)(zip->made_ms / 1000);
    struct tm made = {0};
    gmtime_r(&seconds, &made);
    const int day = MAX(made.tm_year - 80, 0) << 9 | (made.tm_mon + 1) << 5 | made.tm_mday;
    const int clock = made.tm_hour << 11 | made.tm_min << 5 | made.tm_sec / 2;
    const zip_fileinfo about = {.dosDate = (uLong)day << 16 | (uLong)clock, .external_fa = 0100600ul << 16};
    const bool good =
        content.size < UINT32_MAX &&
        zipOpenNewFileInZip4_64(zip->zip, path, &about, NULL, 0, NULL, 0, NULL, 0, 0, 0, 0, 0, 0, NULL, 0, MADE_ON_UNIX,
                                NAME_IS_UTF8, 0) == ZIP_OK &&
        zipWriteInFileInZip(zip->zip, content.size > 0 ? content.data : (const void *)"", (unsigned)content.size) == ZIP_OK &&
        zipCloseFileInZip(zip->zip) == ZIP_OK;
    return good ? OK : ERR_MEMORY;
}

enum err zip_out_close(struct zip_out *zip) {
    const bool good = !zip->zip || zipClose(zip->zip, NULL) == ZIP_OK;
    zip->zip = NULL;
    return good ? OK : ERR_MEMORY;
}
