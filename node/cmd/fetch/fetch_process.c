/* The fetch process does one job of the engine (node/engine/serving/tools/fetcher.h), in two halves. A child with the network, the
   credentials and no connection to the node gathers the input in memory. Then this process gives up the network and the files, and
   runs `comity publish` on that input, over a connection on which the engine accepts only the next edition of this list.
   A report about affected hosts goes to `comity notify` in the same way, and a never-block list into a file for the engine. */
#define _GNU_SOURCE /* memfd_create */
#include "node/base/apps.h"
#include "node/base/texts.h"
#include "node/base/dir.h"
#include "node/base/fields.h"
#include "node/cmd/cli/client.h"
#include "node/cmd/cli/cmd.h"
#include "node/cmd/publish/edition.h"
#include "node/cmd/publish/source.h"
#include "node/formats/affected/finding_fate.h"
#include "node/fetcher/gather.h"
#include "node/fetcher/origin_url.h"
#include "node/formats/json/jsonpick.h"
#include "node/formats/json/jsontree.h"
#include "node/config/layout_folder.h"
#include "node/formats/table/layouts.h"
#include "node/neverblock/collect.h"
#include "node/neverblock/misplist.h"
#include "node/neverblock/textlist.h"
#include "node/process/proc.h"
#include "node/process/program_mark.h"
#include "node/process/sandbox_program.h"
#include "node/formats/text/encoding.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#define ARGUMENTS_MAX (FETCHER_WORDS_MAX + 20)
#define CPU_SECONDS   3600
#define REFUSALS_MAX  5 /* that the account keeps */
#define NOTES_MAX     6
#define COUNT(array)  (countof(array))

struct fetching {
    char encoding[ENCODING_NAME_BYTES]; /* that the server names; "": none */
    struct proc_child child;
    struct link link;
    struct fetcher_job job;
    struct ask_fetch_done done;
    int input;
    bool certain, partial; /* as in struct gathered */
    char cache[DIR_PATH_MAX], cache_new[DIR_PATH_MAX];
};

#define FAIL(fetching, ...) (snprintf((fetching)->done.error, FETCHER_ERROR_BYTES, __VA_ARGS__), false)

/* The whole of an open file; empty on failure. It stays mapped. */
static struct bytes mapped(int fd) {
    struct stat facts;
    if (fd < 0 || fstat(fd, &facts) != 0 || facts.st_size == 0) return bytes_of(NULL, 0);
    const void *data = mmap(NULL, (size_t)facts.st_size, PROT_READ, MAP_PRIVATE, fd, 0);
    return data == MAP_FAILED ? bytes_of(NULL, 0) : bytes_of(data, (size_t)facts.st_size);
}

/* --- gathering --- */

static void cache_open(const struct fetching *fetching, struct event_cache *cache) {
    char folder[DIR_PATH_MAX];
    if (dir_path(folder, fetching->job.dir, EVENT_CACHE_FOLDER) != OK || dir_make(folder) != OK) return;
    const int old = open(fetching->cache, O_RDONLY | O_CLOEXEC);
    cache->old = mapped(old);
    if (old >= 0) close(old);
    cache->fd = open(fetching->cache_new, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
}

[[noreturn]] static void child_gather(struct fetching *fetching, pid_t parent, struct gathered *out) {
    struct event_cache cache = {.key = fetching->job.key, .fd = -1};
    if (prctl(PR_SET_PDEATHSIG, SIGKILL) != 0 || getppid() != parent) _exit(PROC_EXIT_FAILED);
    close(fetching->link.channel.fd);
    close(fetching->child.parent.fd);
    if (!fetcher_kind_is_file(fetching->job.wish.kind)) cache_open(fetching, &cache);
    gather(&fetching->job, fetching->input, &cache, out);
    _exit(0);
}

/* Of the child's result nothing is believed: its texts are cut and escaped. */
static void text_take(char *out, size_t size, const char *text) { log_escape(out, size, bytes_of(text, strnlen(text, size - 1))); }

static void validator_take(char out[static FETCHER_VALIDATOR_BYTES], const char *text) {
    size_t size = 0;
    while (size < FETCHER_VALIDATOR_BYTES - 1 && text[size] >= ' ' && text[size] <= '~') size++;
    snprintf(out, FETCHER_VALIDATOR_BYTES, "%.*s", (int)size, text);
}

/* True if there is a new input. */
static bool input_gather(struct fetching *fetching) {
    struct ask_fetch_done *done = &fetching->done;
    struct gathered *result = mmap(NULL, sizeof *result, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
    const pid_t self = getpid();
    int status = 0;
    snprintf(fetching->cache, DIR_PATH_MAX, "%s/" EVENT_CACHE_FOLDER "/%s.events", fetching->job.dir, fetching->job.name);
    snprintf(fetching->cache_new, DIR_PATH_MAX, "%s/" EVENT_CACHE_FOLDER "/new", fetching->job.dir);
    fetching->input = memfd_create("input", MFD_CLOEXEC);
    const pid_t pid = result != MAP_FAILED && fetching->input >= 0 ? fork() : -1;
    if (pid == 0) child_gather(fetching, self, result);
    if (pid < 0 || waitpid(pid, &status, 0) != pid) return FAIL(fetching, "the download cannot start: %s", strerror(errno));
    if (status != 0 || !result->cached || rename(fetching->cache_new, fetching->cache) != 0) unlink(fetching->cache_new);
    if (status == 0 && result->forgets) unlink(fetching->cache);
    if (WIFSIGNALED(status)) return FAIL(fetching, "the download was ended by signal %d", WTERMSIG(status));
    done->wait_ms = result->wait_ms;
    done->same = result->same;
    done->resumes = result->resumes;
    fetching->certain = fetching->job.certain || result->certain;
    fetching->partial = result->partial;
    (void)!encoding_declared(fetching->encoding, bytes_of(result->type, strnlen(result->type, sizeof result->type)));
    for (size_t i = 0; i < result->remarks.count && i < FETCHER_REMARKS_MAX; i++) {
        const struct fetcher_remark *remark = &result->remarks.list[i];
        fetcher_remarks_add(&done->downloading, remark->kind == FETCHER_LEFT_OUT ? FETCHER_LEFT_OUT : FETCHER_NOTE, remark->count,
                            bytes_of(remark->text, strnlen(remark->text, sizeof remark->text)));
    }
    done->seen.dated_ms = result->seen.dated_ms;
    done->seen.size = result->seen.size;
    done->seen.line_end = result->seen.line_end;
    if (!result->whole) text_take(done->error, sizeof done->error, result->error[0] ? result->error : "the download failed");
    validator_take(done->seen.etag, result->seen.etag);
    validator_take(done->seen.modified, result->seen.modified);
    memcpy(done->seen.digest, result->seen.digest, HASH_BYTES);
    return result->whole && result->changed;
}

/* --- publishing --- */

/* Of the node's directory the command needs only files that hold no secret. */
static bool sandbox_enter_publishing(struct fetching *fetching) {
    static const char *const names[] = {DIR_CARD, DIR_CONFIG, "markings.yaml", LAYOUTS_FOLDER};
    char own[COUNT(names)][DIR_PATH_MAX], why[256];
    struct landlock_path paths[4 + COUNT(names)] = {{"/usr", LANDLOCK_READ, true},
                                                    {"/lib", LANDLOCK_READ, true},
                                                    {"/etc/ld.so.cache", LANDLOCK_READ, true},
                                                    {"/dev/null", LANDLOCK_READ | LANDLOCK_WRITE, false}};
    for (size_t i = 0; i < COUNT(names); i++) {
        snprintf(own[i], DIR_PATH_MAX, "%s/%s", fetching->job.dir, names[i]);
        paths[4 + i] = (struct landlock_path){own[i], LANDLOCK_READ, true};
    }
    channel_close(&fetching->child.parent);
    sodium_memzero(fetching->job.key, sizeof fetching->job.key);
    if (!program_mark_set()) return FAIL(fetching, "no sandbox: %s", strerror(errno));
    const struct sandbox_program wish = {paths, COUNT(paths), .network = false, .cpu_seconds = CPU_SECONDS};
    return sandbox_program_enter(&wish, why) == OK || FAIL(fetching, "no sandbox: %s", why);
}

static void command_run(struct fetching *fetching) {
    const struct fetcher_job *job = &fetching->job;
    const bool notifies = job->wish.kind == FETCHER_REPORT;
    char size[48], encoding[sizeof "--encoding=" + ENCODING_NAME_BYTES];
    struct origin_url address;
    static struct buf kept = {.size_max = LAYOUT_BYTES_MAX};
    const struct command *table[] = {&cmd_publish, nullptr, nullptr};
    EACH_APP_ENTRY (command, commands)
        if (strcmp((*command)->name, "notify") == 0) table[1] = *command;
    static char words[FETCHER_WORDS_MAX][FETCHER_PATH_BYTES];
    const char *arguments[ARGUMENTS_MAX] = {"comity",
                                            notifies ? "notify" : "publish",
                                            "-",
                                            "--json",
                                            "--dir",
                                            job->dir,
                                            notifies ? "--source" : "--edition",
                                            job->name,
                                            "--to",
                                            job->to,
                                            "--tlp",
                                            tlp_name(job->wish.tlp)};
    struct pack_reader reader = pack_reader_of(job->wish.words.values);
    int count = 0;
    while (arguments[count]) count++;
    snprintf(size, sizeof size, "--max-size=%llu", (unsigned long long)job->wish.bytes_max);
    if (fetcher_kind_is_file(job->wish.kind)) arguments[count++] = size;
    if (fetcher_kind_is_file(job->wish.kind) && !origin_url_read(&address, job->wish.url))
        source_downloaded(bytes_of(job->wish.url + address.path_at, address.query_at - address.path_at), job->keeps ? &kept : NULL);
    if (!notifies) arguments[count++] = "--quiet";
    if (!notifies && fetching->certain) arguments[count++] = "--recall-missing";
    if (fetching->partial) edition_partial();
    if (job->wish.kind == FETCHER_MISP_SERVER) edition_of_misp_server();
    bool named = false;
    for (uint32_t i = 0; i < job->wish.words.count && i < FETCHER_WORDS_MAX; i++) {
        const struct bytes word = pack_read_str(&reader);
        snprintf(words[i], sizeof words[i], "%.*s", (int)word.size, (const char *)word.data);
        arguments[count++] = words[i];
        named = named || bytes_begins(word, "--encoding=");
    }
    snprintf(encoding, sizeof encoding, "--encoding=%s", fetching->encoding);
    if (!named && fetching->encoding[0] && !encoding_evident(mapped(fetching->input))) arguments[count++] = encoding;
    command_main(table, count, (char **)(uintptr_t)arguments);
    command_flush();
    if (!kept.failed) fetching->done.layout = bytes_of_buf(&kept);
}

static uint64_t number_of(const struct jsontree *tree, uint32_t object, const char *key) {
    const uint32_t member = jsontree_member(tree, object, bytes_of_text(key));
    uint64_t number = 0;
    return member && fields_number(&number, jsontree_at(tree, member)->text, UINT32_MAX) ? number : 0;
}

/* The command's next message, without its name in front, nor the name that it has for the download. */
static struct bytes message_next(struct bytes *messages) {
    static const char *const names[] = {"comity publish: ", "comity notify: ", "standard input: ", "-: ", "-, ", NULL};
    struct bytes line = fields_split(messages, '\n');
    for (const char *const *name = names; *name; name++)
        if (bytes_begins(line, *name)) line = bytes_of(line.data + strlen(*name), line.size - strlen(*name));
    return line;
}

static void error_take(struct ask_fetch_done *done, struct bytes messages) {
    SCOPED struct buf text = {0};
    while (messages.size > 0 && text.size < sizeof done->error) {
        buf_put_text(&text, text.size > 0 ? "; " : "");
        buf_put(&text, message_next(&messages));
    }
    if (text.size == 0) buf_put_text(&text, done->refusal[0] ? done->refusal : "it was not published");
    log_escape(done->error, sizeof done->error, text.failed ? bytes_of_text(err_text(ERR_MEMORY)) : bytes_of_buf(&text));
}

static uint32_t first_of(const struct jsontree *tree, uint32_t object, const char *key) {
    const uint32_t list = jsontree_member(tree, object, bytes_of_text(key));
    return list ? jsontree_at(tree, list)->child : 0;
}

static void refusals_read(struct ask_fetch_done *done, const struct jsontree *tree, uint32_t root) {
    char text[FETCHER_ERROR_BYTES];
    uint32_t node = first_of(tree, root, "refusals");
    for (size_t count = 0; node && count < REFUSALS_MAX; node = jsontree_at(tree, node)->next, count++) {
        const struct bytes reason = jsontree_string(tree, node, "reason");
        const struct intake_place place = {.line = number_of(tree, node, "line"),
                                           .sheet = (uint32_t)number_of(tree, node, "sheet")};
        char line[INTAKE_LINE_BYTES];
        snprintf(text, sizeof text, "%s: %.*s", intake_line_text(line, &place), (int)reason.size, (const char *)reason.data);
        fetcher_remarks_add(&done->reading, FETCHER_REFUSAL, 0, bytes_of_text(text));
        if (count == 0) log_escape(done->refusal, sizeof done->refusal, bytes_of_text(text));
    }
}

/* Reads the command's report. Rows that it refused do not keep the edition from counting. */
static void report_read(struct fetching *fetching, struct bytes report) {
    struct ask_fetch_done *done = &fetching->done;
    struct jsontree tree;
    struct jsonwalk_fault fault;
    uint32_t root;
    if (jsontree_init(&tree) == OK && jsontree_add(&tree, report, &root, &fault) == OK) {
        const uint32_t list = jsontree_member(&tree, root, bytes_of_text("list"));
        uint32_t note = first_of(&tree, root, "notes");
        done->objects = number_of(&tree, root, "accepted") + number_of(&tree, root, "known");
        done->refused = number_of(&tree, root, "refused");
        done->ended = list ? number_of(&tree, list, "ended") : 0;
        done->published = jsonpick_true(report, "list.taken");
        refusals_read(done, &tree, root);
        for (size_t count = 0; note && count < NOTES_MAX; note = jsontree_at(&tree, note)->next, count++)
            fetcher_remarks_add(&done->reading, FETCHER_NOTE, 0, jsontree_at(&tree, note)->text);
        for (uint32_t left = first_of(&tree, root, "left_out"); left; left = jsontree_at(&tree, left)->next)
            fetcher_remarks_add(&done->reading, FETCHER_LEFT_OUT, number_of(&tree, left, "count"),
                                jsontree_string(&tree, left, "reason"));
    }
    jsontree_free(&tree);
}

/* The sentences of a notification's account. */
static void notes_read(struct fetcher_remarks *out, const struct jsontree *tree, uint32_t root) {
    const struct bytes id = jsontree_string(tree, root, "id"), warning = jsontree_string(tree, root, "warning");
    char text[FETCHER_REMARK_BYTES];
    snprintf(text, sizeof text, "%llu new rows went out: `comity notify status %.*s`",
             (unsigned long long)number_of(tree, root, "sent"), (int)id.size, (const char *)id.data);
    if (id.size > 0) fetcher_remarks_add(out, FETCHER_NOTE, 0, bytes_of_text(text));
    if (warning.size > 0) fetcher_remarks_add(out, FETCHER_NOTE, 0, warning);
    for (uint32_t member = first_of(tree, root, "members"); member; member = jsontree_at(tree, member)->next) {
        const struct bytes name = jsontree_string(tree, member, "agency"), why = jsontree_string(tree, member, "why");
        snprintf(text, sizeof text, "%.*s gets nothing: %.*s", (int)name.size, (const char *)name.data, (int)why.size,
                 (const char *)why.data);
        if (why.size > 0) fetcher_remarks_add(out, FETCHER_NOTE, 0, bytes_of_text(text));
    }
}

/* Reads what `comity notify` has printed. Rows that go nowhere do not make the fetch fail, unless none could be read. */
static void notified_read(struct ask_fetch_done *done, struct bytes report, struct bytes messages) {
    struct jsontree tree;
    struct jsonwalk_fault fault;
    uint32_t root;
    if (jsontree_init(&tree) == OK && jsontree_add(&tree, report, &root, &fault) == OK &&
        jsontree_member(&tree, root, bytes_of_text("members"))) {
        done->objects = number_of(&tree, root, "sent") + number_of(&tree, root, "repeated");
        done->refused = number_of(&tree, root, "unreadable");
        done->published = done->refused == 0 || number_of(&tree, root, "rows") > 0;
        for (enum finding_fate fate = FATE_UNROUTED; fate < FATE_COUNT; fate++)
            fetcher_remarks_add(&done->reading, FETCHER_LEFT_OUT, number_of(&tree, root, finding_fate_name(fate)),
                                bytes_of_text(finding_fate_text(fate)));
        for (size_t count = 0; messages.size > 0 && count < REFUSALS_MAX && count < done->refused; count++)
            fetcher_remarks_add(&done->reading, FETCHER_REFUSAL, 0, message_next(&messages));
        notes_read(&done->reading, &tree, root);
    }
    jsontree_free(&tree);
}

/* The process that reads the list may write no file, and neither may the engine write layouts. So a child, which reads nothing
   else, saves the one layout that keeps the list's reading. It gets the text on `ends[1]`, and answers a byte on `ends[0]`. */
static bool keeper_start(const struct fetcher_job *job, int ends[static 2]) {
    int down[2], up[2];
    if (pipe2(down, O_CLOEXEC) != 0 || pipe2(up, O_CLOEXEC) != 0) return false;
    const pid_t pid = fork();
    if (pid == 0) {
        static uint8_t text[LAYOUT_BYTES_MAX];
        size_t size = 0;
        close(down[1]);
        for (ssize_t got; (got = read(down[0], text + size, sizeof text - size)) > 0;) size += (size_t)got;
        _exit(size > 0 && layout_folder_keep(job->dir, job->name, bytes_of(text, size)) == OK && write(up[1], "", 1) == 1 ? 0 : 1);
    }
    close(down[0]);
    close(up[1]);
    ends[0] = up[0];
    ends[1] = down[1];
    return pid > 0;
}

static void keeper_end(struct fetching *fetching, const int ends[static 2]) {
    const struct bytes layout = fetching->done.layout;
    char answer;
    if (!fetching->done.published || layout.size == 0) return;
    const bool given = write(ends[1], layout.data, layout.size) == (ssize_t)layout.size;
    close(ends[1]);
    if (given && read(ends[0], &answer, 1) == 1) return;
    fetching->done.published = false;
    (void)FAIL(fetching, "the layout that keeps its reading cannot be saved: let the node's user write to DIR/" LAYOUTS_FOLDER);
}

static void input_publish(struct fetching *fetching) {
    int keeper[2] = {-1, -1};
    const bool kept = !fetching->job.keeps || keeper_start(&fetching->job, keeper);
    const int report = memfd_create("report", MFD_CLOEXEC), messages = memfd_create("messages", MFD_CLOEXEC);
    if (!kept || report < 0 || messages < 0 || lseek(fetching->input, 0, SEEK_SET) != 0 ||
        dup2(fetching->input, STDIN_FILENO) < 0 || dup2(report, STDOUT_FILENO) < 0 || dup2(messages, STDERR_FILENO) < 0) {
        (void)FAIL(fetching, "it cannot be published: %s", strerror(errno));
    } else if (sandbox_enter_publishing(fetching)) {
        fetching->done.read = true;
        client_given(fetching->link.channel.fd);
        command_run(fetching);
        if (fetching->job.wish.kind == FETCHER_REPORT)
            notified_read(&fetching->done, mapped(report), mapped(messages));
        else
            report_read(fetching, mapped(report));
        if (!fetching->done.published) error_take(&fetching->done, mapped(messages));
        keeper_end(fetching, keeper);
    }
}

/* --- a never-block list --- */

static enum err never_block_read(struct lists_writer *writer, struct bytes input, struct ask_fetch_done *done) {
    struct misplist_result misp = {0};
    struct textlist_result text = {0};
    const bool json = bytes_begins(bytes_trimmed(input), "{");
    const enum err err = json ? misplist_write(writer, input, "the list", "list", true, &misp) : OK;
    if (!json) textlist_write(writer, input, &(struct textlist_options){.file = "the list", .list = "list"}, &text);
    done->objects = misp.taken + text.taken;
    done->refused = misp.refused + text.refused;
    log_escape(done->refusal, sizeof done->refusal, bytes_of_text(json ? misp.problem : text.problem));
    return err == OK && done->refused > done->objects ? ERR_SYNTAX : err == OK ? lists_write_end(writer) : err;
}

static void never_block_offer(struct fetching *fetching) {
    struct ask_fetch_done *done = &fetching->done;
    struct lists_writer writer = {0};
    char path[DIR_PATH_MAX];
    const bool named = dir_path(path, fetching->job.dir, COLLECT_OFFERED) == OK;
    const int fd = named ? open(path, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600) : -1;
    FILE *file = fd >= 0 ? fdopen(fd, "w") : NULL;
    if (!file) (void)FAIL(fetching, COLLECT_OFFERED " cannot be written: %s", strerror(errno));
    if (!file || !sandbox_enter_publishing(fetching)) return;
    done->read = true;
    const enum err err = never_block_read(&writer, mapped(fetching->input), done);
    done->published = err == OK && fwrite(writer.out.data, writer.out.size, 1, file) == 1 && fflush(file) == 0;
    if (!done->published)
        (void)FAIL(fetching, "it is not taken as a never-block list: %.300s",
                   err == ERR_SYNTAX ? done->refusal : err_text(err == OK ? ERR_IO : err));
    buf_free(&writer.out);
}

/* --- the process --- */

static bool start(struct fetching *fetching) {
    struct proc_child *child = &fetching->child;
    if (!fetcher_job_read(&fetching->job, bytes_of(child->settings, child->settings_bytes))) return false;
    log_open("fetch", fetching->job.log_level);
    return proc_child_link(child, &fetching->link.channel) == OK &&
           channel_send(&fetching->link.channel, FRAME_ASK_AS, 0, bytes_of(fetching->job.ticket, FETCHER_KEY_BYTES)) == OK;
}

int fetch_main(int parent_fd) {
    static struct fetching fetching;
    struct link_end end;
    if (proc_child_start(&fetching.child, ROLE_FETCH, parent_fd) != OK || !start(&fetching)) return PROC_EXIT_FAILED;
    if (input_gather(&fetching)) (fetching.job.wish.kind == FETCHER_NEVER_BLOCK ? never_block_offer : input_publish)(&fetching);
    const enum err err = link_ask(&fetching.link, QUESTION_OF(FETCH, ask_fetch_done, &fetching.done), &end);
    /* The sandbox leaves the leak checker no way to run. */
    _exit(err == OK ? 0 : PROC_EXIT_FAILED);
}
