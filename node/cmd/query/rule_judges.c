#define _GNU_SOURCE /* needed for pipe2, memfd_create and memmem */
#include "node/cmd/query/rule_judges.h"

#include "node/cmd/cli/confined.h"

#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <ftw.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

#define COMPILE_SECONDS 20 /* for one rule */
#define TESTS_MAX       64
#define OUTPUT_BYTES    (256u << 20)

static enum err fail(char *why, enum err err, const char *text) {
    snprintf(why, RULE_WHY_BYTES, "%s", text);
    return err;
}

struct judging {
    struct ruleset *set;
    size_t at;
    const char *config, *folder;
    int rules; /* a file */
};

/* Runs `child` in a process of its own, which writes to `output`. *code: its exit code; -1: it was killed. */
static enum err child_run(void (*child)(const struct judging *judging, int output), const struct judging *judging, struct buf *out,
                          int *code) {
    int ends[2], status = 0;
    if (pipe2(ends, O_CLOEXEC) != 0) return ERR_IO;
    const pid_t pid = fork();
    if (pid == 0) child(judging, ends[1]);
    close(ends[1]);
    buf_clear(out);
    const enum err err = pid > 0 ? confined_read(out, ends[0], OUTPUT_BYTES) : ERR_IO;
    close(ends[0]);
    while (pid > 0 && waitpid(pid, &status, 0) < 0 && errno == EINTR) continue;
    *code = WIFEXITED(status) ? WEXITSTATUS(status) : -1;
    return err;
}

/* --- YARA --- */

/* These functions are the same in all versions 4, and their compiler is opaque. */
struct yara {
    int (*initialize)(void);
    int (*create)(void **compiler);
    void (*set_include_callback)(void *compiler, void *callback, void *release, void *context);
    int (*add_string)(void *compiler, const char *text, const char *space);
    char *(*get_error_message)(void *compiler, char *out, int size);
    void (*destroy)(void *compiler);
};

static bool find(void *function, void *library, const char *name) {
    void *address = dlsym(library, name);
    memcpy(function, &address, sizeof address);
    return address != NULL;
}

static bool yara_load(struct yara *yara) {
    static const char *const names[] = {"libyara.so.10", "libyara.so.9", "libyara.so.8"};
    void *library = NULL;
    for (size_t i = 0; i < sizeof names / sizeof *names && !library; i++) library = dlopen(names[i], RTLD_NOW | RTLD_LOCAL);
#define FIND(name) find(&yara->name, library, "yr_compiler_" #name)
    return library && find(&yara->initialize, library, "yr_initialize") && FIND(create) && FIND(set_include_callback) &&
           FIND(add_string) && FIND(get_error_message) && FIND(destroy) && yara->initialize() == 0;
}

/* Writes an empty line when it is ready, and then one for each entry: its fault, or nothing. */
static _Noreturn void yara_child(const struct judging *judging, int output) {
    struct yara yara;
    confined_enter(open("/dev/null", O_RDONLY | O_CLOEXEC), output);
    if (!yara_load(&yara)) _exit(CONFINED_NOT_INSTALLED);
    confined_write(bytes_of_text("\n"));
    for (size_t i = judging->at; i < judging->set->count; i++) {
        struct ruleset_entry *entry = &judging->set->entries[i];
        char message[RULE_WHY_BYTES] = "";
        void *compiler;
        if (ruleset_entry_written(entry)) {
            alarm(COMPILE_SECONDS);
            buf_put_u8(&entry->text, 0);
            if (entry->text.failed || yara.create(&compiler) != 0) _exit(EXIT_FAILURE);
            yara.set_include_callback(compiler, NULL, NULL, NULL);
            if (yara.add_string(compiler, (const char *)entry->text.data, NULL) != 0) {
                message[0] = ' ';
                yara.get_error_message(compiler, message + 1, sizeof message - 1);
            }
            yara.destroy(compiler);
        }
        confined_write(bytes_of(message, strcspn(message, "\n")));
        confined_write(bytes_of_text("\n"));
    }
    _exit(EXIT_SUCCESS);
}

enum err rule_judge_yara(struct ruleset *set, char why[static RULE_WHY_BYTES]) {
    struct judging judging = {.set = set};
    struct buf output = {0};
    enum err err = OK;
    int code = 0;
    while (err == OK && judging.at < set->count) {
        if ((err = child_run(yara_child, &judging, &output, &code)) != OK) fail(why, err, err_text(err));
        if (err == OK && output.size == 0)
            err = fail(why, ERR_NOT_FOUND,
                       code == CONFINED_NOT_INSTALLED ? "each rule is first compiled with YARA's library: install the package yara"
                                                      : "this system allows no sandbox in which to compile the rules");
        struct bytes lines = bytes_of_buf(&output);
        for ((void)rule_line(&lines); err == OK && lines.size > 0 && judging.at < set->count; judging.at++) {
            const struct bytes line = rule_line(&lines);
            if (line.size > 0)
                rule_broken(&set->entries[judging.at].fault, "YARA says:%.*s", (int)line.size, (const char *)line.data);
        }
        if (err == OK && judging.at < set->count)
            rule_broken(&set->entries[judging.at++].fault, "YARA's compiler crashes or hangs on it");
    }
    buf_free(&output);
    return err;
}

/* --- Suricata --- */

static _Noreturn void suricata_child(const struct judging *judging, int output) {
    if (dup2(judging->rules, 0) == 0 && dup2(output, 1) == 1 && dup2(output, 2) == 2)
        execlp("suricata", "suricata", "-T", "-c", judging->config, "-S", "/proc/self/fd/0", "-l", judging->folder, (char *)NULL);
    _exit(CONFINED_NOT_INSTALLED);
}

/* Writes the rules alone, and for each of their lines the index of its entry. */
static enum err suricata_file_write(const struct judging *judging, struct buf *entries) {
    buf_clear(entries);
    if (ftruncate(judging->rules, 0) != 0 || lseek(judging->rules, 0, SEEK_SET) != 0) return ERR_IO;
    for (size_t i = 0; i < judging->set->count; i++) {
        struct bytes text = bytes_of_buf(&judging->set->entries[i].text);
        if (!ruleset_entry_written(&judging->set->entries[i])) continue;
        if (write(judging->rules, text.data, text.size) != (ssize_t)text.size) return ERR_IO;
        while (rule_line(&text).size > 0) buf_put_u64(entries, i);
    }
    return buf_result(entries);
}

/* Suricata says what is wrong, and in the next line where. Returns the number of entries that it has named. */
static size_t suricata_faults_take(struct ruleset *set, struct bytes output, const struct buf *entries) {
    static const char place[] = "/proc/self/fd/0 at line ";
    size_t count = 0;
    for (struct bytes before = {0}, line; output.size > 0; before = line) {
        line = rule_line(&output);
        size_t end = line.size, number = 0;
        while (end > 0 && line.data[end - 1] >= '0' && line.data[end - 1] <= '9' && line.size - end < 9) end--;
        if (end < strlen(place) || memcmp(line.data + end - strlen(place), place, strlen(place)) != 0) continue;
        for (; end < line.size; end++) number = number * 10 + (line.data[end] - '0');
        if (number == 0 || number > entries->size / 8) continue;
        struct rule_fault *fault = &set->entries[get_be64(entries->data + 8 * (number - 1))].fault;
        count += fault->kind == RULE_FITS;
        rule_broken(fault, "Suricata says: %.*s", (int)before.size, before.size > 0 ? (const char *)before.data : "");
    }
    return count;
}

static int entry_remove(const char *path, const struct stat *status, int type, struct FTW *place) {
    (void)status;
    (void)type;
    (void)place;
    return remove(path);
}

enum err rule_judge_suricata(struct ruleset *set, const char *config, char why[static RULE_WHY_BYTES]) {
    char folder[4096];
    struct buf output = {0}, entries = {0};
    snprintf(folder, sizeof folder, "%s/comity-rules-XXXXXX", getenv("TMPDIR") ? getenv("TMPDIR") : "/tmp");
    const struct judging judging = {set, 0, config, mkdtemp(folder), memfd_create("rules", MFD_CLOEXEC)};
    enum err err = judging.folder && judging.rules >= 0 ? OK : ERR_IO;
    int code = 1;
    for (int tests = 0; err == OK && code != 0 && tests < TESTS_MAX; tests++) {
        err = suricata_file_write(&judging, &entries);
        if (entries.size == 0) code = 0;
        if (err == OK && code != 0) err = child_run(suricata_child, &judging, &output, &code);
        if (err == OK && code != 0 && suricata_faults_take(set, bytes_of_buf(&output), &entries) == 0) break;
    }
    if (err != OK) fail(why, err, "Suricata cannot be run, for want of a temporary folder or of memory");
    if (err == OK && code != 0)
        err = fail(why, ERR_FORMAT,
                   code == CONFINED_NOT_INSTALLED ? "--test-with runs Suricata: install it, and have it on the PATH"
                                                  : "`suricata -T` fails and names no rule: try it with that configuration");
    if (judging.rules >= 0) close(judging.rules);
    if (judging.folder) (void)nftw(folder, entry_remove, 8, FTW_DEPTH | FTW_PHYS);
    buf_free(&output);
    buf_free(&entries);
    return err;
}
