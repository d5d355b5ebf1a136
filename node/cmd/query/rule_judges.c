#define _GNU_SOURCE /* needed for pipe2, memfd_create and memmem */
#include "node/cmd/query/rule_judges.h"

#include "node/process/confined.h"
#include "node/cmd/query/yara_child.h"

#include <errno.h>
#include <fcntl.h>
#include <ftw.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

#define TESTS_MAX    64
#define OUTPUT_BYTES (256u << 20)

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

/* Writes an empty line when it is ready, and then one for each entry from judging->at on: its fault, or nothing. */
[[noreturn]] static void each_child(const struct judging *judging, int output) {
    yara_child_begin(output);
    for (size_t i = judging->at; i < judging->set->count; i++) {
        const struct ruleset one = {.language = RULE_YARA, .entries = &judging->set->entries[i], .count = 1};
        yara_child_judge(&one);
    }
    _exit(EXIT_SUCCESS);
}

/* The same with one line, for the file of the entries before judging->at. */
[[noreturn]] static void joined_child(const struct judging *judging, int output) {
    yara_child_begin(output);
    yara_child_judge(&(struct ruleset){.language = RULE_YARA, .entries = judging->set->entries, .count = judging->at});
    _exit(EXIT_SUCCESS);
}

/* `lines`: what the child has written once it was ready. */
static enum err yara_ask(void (*child)(const struct judging *judging, int output), const struct judging *judging,
                         struct buf *output, struct bytes *lines, char *why) {
    int code = 0;
    const enum err err = child_run(child, judging, output, &code);
    *lines = bytes_of_buf(output);
    (void)rule_line(lines);
    if (err != OK) return fail(why, err, err_text(err));
    if (output->size > 0) return OK;
    return fail(why, ERR_NOT_FOUND,
                code == CONFINED_NOT_INSTALLED ? "each rule is first compiled with YARA's library: install the package yara"
                                               : "this system allows no sandbox in which to compile the rules");
}

/* Takes the child's next line. A child that has none has died. */
static void verdict_take(struct rule_fault *fault, struct bytes *lines, const char *where) {
    if (lines->size == 0) rule_broken(fault, "%sYARA's compiler crashes or hangs on it", where);
    const struct bytes line = rule_line(lines);
    if (line.size > 0) rule_broken(fault, "%s%.*s", where, (int)line.size, (const char *)line.data);
}

static enum err each_judge(struct ruleset *set, struct buf *output, char *why) {
    struct judging judging = {.set = set};
    enum err err = OK;
    while (err == OK && judging.at < set->count) {
        struct bytes lines;
        err = yara_ask(each_child, &judging, output, &lines, why);
        for (bool alive = err == OK; alive && judging.at < set->count; judging.at++) {
            alive = lines.size > 0;
            verdict_take(&set->entries[judging.at].fault, &lines, "");
        }
    }
    return err;
}

/* While the file fails, halving finds its shortest beginning that fails, and the last entry of that is left out. This agency's
   rules stand first, so they never yield to a partner's. */
static enum err joined_judge(struct ruleset *set, struct buf *output, char *why) {
    struct rule_fault blame = {0};
    size_t good = 0, bad = 0; /* so many entries load; so many do not, or 0 */
    while (good < set->count) {
        const struct judging judging = {.set = set, .at = bad == 0 ? set->count : good + (bad - good) / 2};
        struct rule_fault fault = {0};
        struct bytes lines;
        const enum err err = yara_ask(joined_child, &judging, output, &lines, why);
        if (err != OK) return err;
        verdict_take(&fault, &lines, "among the other rules, ");
        if (fault.kind != RULE_FITS) blame = fault;
        *(fault.kind == RULE_FITS ? &good : &bad) = judging.at;
        if (bad != good + 1) continue;
        set->entries[good++].fault = blame;
        bad = 0;
    }
    return OK;
}

enum err rule_judge_yara(struct ruleset *set, char why[static RULE_WHY_BYTES]) {
    SCOPED struct buf output = {0};
    enum err err = each_judge(set, &output, why);
    if (err == OK) err = joined_judge(set, &output, why);
    return err;
}

/* --- Suricata --- */

[[noreturn]] static void suricata_child(const struct judging *judging, int output) {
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
    SCOPED struct buf output = {0}, entries = {0};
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
    if (err != OK) (void)fail(why, err, "Suricata cannot be run, for want of a temporary folder or of memory");
    if (err == OK && code != 0)
        err = fail(why, ERR_FORMAT,
                   code == CONFINED_NOT_INSTALLED ? "--test-with runs Suricata: install it, and have it on the PATH"
                                                  : "`suricata -T` fails and names no rule: try it with that configuration");
    if (judging.rules >= 0) close(judging.rules);
    if (judging.folder) (void)nftw(folder, entry_remove, 8, FTW_DEPTH | FTW_PHYS);
    return err;
}
