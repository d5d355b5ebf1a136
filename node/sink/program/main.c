/* comity-sink: keeps an index or a stream equal to what a client of the live feed may see. */
#include "node/base/dir.h"
#include "node/base/log.h"
#include "node/base/version.h"
#include "node/sink/program/engines.h"
#include "node/sink/program/sink_metrics.h"
#include "node/sink/verify.h"

#include <errno.h>
#include <fcntl.h>
#include <libgen.h>
#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/file.h>
#include <unistd.h>

/* As those of comity. */
enum exit_code { EXIT_GOOD = 0, EXIT_DIFFERENT = 1, EXIT_USAGE = 2, EXIT_REFUSED = 3, EXIT_UNREACHED = 4, EXIT_INTERNAL = 5 };

static const char usage[] =
    "usage: comity-sink run FILE [--once]      keep the cluster equal to what this client may see\n"
    "       comity-sink verify FILE [--json]   compare both sides, and change nothing\n"
    "       comity-sink check FILE             check the settings and the client's key, without connecting\n"
    "       comity-sink version\n"
    "FILE has the settings; see `man comity-sink`.\n"
    "Exit codes: 1 the sides differ, 2 wrong settings, 3 a sink with this FILE runs, 4 a side cannot be read.\n";

struct sink {
    const char *verb, *path;
    bool once, json;
    struct sink_settings settings;
    uint8_t keys[2 * CURVE_KEY_BYTES];
    struct follower follower;
};

static volatile sig_atomic_t stopped;

static void on_signal(int number) {
    (void)number;
    stopped = 1;
}

static void signals_take(void) {
    struct sigaction action = {.sa_handler = on_signal, .sa_flags = (int)SA_RESETHAND};
    sigemptyset(&action.sa_mask);
    sigaction(SIGINT, &action, NULL);
    sigaction(SIGTERM, &action, NULL);
    signal(SIGPIPE, SIG_IGN);
}

static bool arguments_read(struct sink *sink, int count, char **words) {
    sink->verb = count > 1 ? words[1] : "";
    const bool runs = strcmp(sink->verb, "run") == 0, verifies = strcmp(sink->verb, "verify") == 0;
    for (int i = 2; i < count; i++) {
        if (runs && strcmp(words[i], "--once") == 0)
            sink->once = true;
        else if (verifies && strcmp(words[i], "--json") == 0)
            sink->json = true;
        else if (words[i][0] != '-' && !sink->path)
            sink->path = words[i];
        else
            return false;
    }
    return sink->path && (runs || verifies || strcmp(sink->verb, "check") == 0);
}

static bool settings_read(struct sink *sink) {
    SCOPED struct buf text = {0};
    char message[YAML_TREE_ERROR_MAX] = "";
    enum err err = dir_read_path(&text, sink->path, YAML_TREE_BYTES_MAX);
    if (err == OK) err = sink_settings_parse(&sink->settings, bytes_of_buf(&text), sink->path, message);
    if (err != OK && message[0]) log_fatal("%s", message);
    if (err != OK && !message[0]) log_fatal("%s cannot be read: %s", sink->path, err_text(err));
    return err == OK;
}

/* Paths in the settings start in their folder. */
static bool keys_read(struct sink *sink) {
    char folder[DIR_PATH_MAX], why[CLUSTER_WHY_BYTES];
    struct buf text = {0};
    snprintf(folder, sizeof folder, "%s", sink->path);
    bool good = chdir(dirname(folder)) == 0;
    if (!good) snprintf(why, sizeof why, "the folder of the settings cannot be entered: %s", strerror(errno));
    good = good && sink_secret_read(&text, sink->settings.key_file, why);
    if (good && curve_certificate_parse(sink->keys, bytes_of_buf(&text)) != OK) {
        snprintf(why, sizeof why, "%s is not a file of `comity client keygen`", sink->settings.key_file);
        good = false;
    }
    sink_secret_free(&text);
    if (!good) log_fatal("%s", why);
    return good;
}

/* Two writers would bring removed objects back. The lock is held until the program ends. */
static bool alone(const struct sink *sink) {
    const int fd = open(sink->path, O_RDONLY | O_CLOEXEC);
    if (fd < 0 || flock(fd, LOCK_EX | LOCK_NB) == 0 || errno != EWOULDBLOCK) return true;
    log_fatal("another comity-sink runs with %s: a cluster may have only one writer", sink->path);
    close(fd);
    return false;
}

static enum exit_code run(struct sink *sink) {
    struct follower *follower = &sink->follower;
    const char *listen = sink->settings.metrics;
    if (sink->once) return follower_once(follower) ? EXIT_GOOD : EXIT_UNREACHED;
    struct MHD_Daemon *metrics = listen[0] ? sink_metrics_start(listen, &follower->gauges) : NULL;
    if (listen[0] && !metrics) {
        log_fatal("metrics: cannot listen on %s; is the port in use?", listen);
        return EXIT_USAGE;
    }
    follower_run(follower);
    sink_metrics_stop(metrics);
    return EXIT_GOOD;
}

static enum exit_code verify(struct sink *sink) {
    struct verification verification;
    SCOPED struct buf out = {0};
    if (!verify_run(&sink->follower, &verification)) return EXIT_UNREACHED;
    verify_report(&out, &sink->follower, &verification, sink->json);
    const bool written = !out.failed && fwrite(out.data, 1, out.size, stdout) == out.size && fflush(stdout) == 0;
    return !written ? EXIT_INTERNAL : verify_equal(&verification) ? EXIT_GOOD : EXIT_DIFFERENT;
}

static enum exit_code carry_out(struct sink *sink) {
    const bool runs = strcmp(sink->verb, "run") == 0;
    if (!settings_read(sink)) return EXIT_USAGE;
    if (runs && !alone(sink)) return EXIT_REFUSED;
    if (!keys_read(sink)) return EXIT_USAGE;
    if (strcmp(sink->verb, "check") == 0) {
        char key[CURVE_KEY_CHARS + 1];
        curve_key_text(key, sink->keys);
        printf("The settings are valid. The nodes must admit the key %s\n", key);
        return EXIT_GOOD;
    }
    enum exit_code code = EXIT_INTERNAL;
    signals_take();
    if (follower_init(&sink->follower, &sink->settings, sink->settings.opensearch ? &opensearch_kind : &jetstream_kind, sink->keys,
                      &stopped))
        code = runs ? run(sink) : verify(sink);
    else
        log_fatal("%s", sink->follower.cluster.why);
    follower_free(&sink->follower);
    return code;
}

static bool said(int count, char **words, const char *word, const char *option) {
    return count >= 2 && (strcmp(words[1], word) == 0 || strcmp(words[count - 1], option) == 0);
}

int main(int count, char **words) {
    static struct sink sink;
    if (said(count, words, "help", "--help")) return fputs(usage, stdout) < 0 ? EXIT_INTERNAL : EXIT_GOOD;
    if (said(count, words, "version", "--version")) return puts("comity-sink " COMITY_VERSION) < 0 ? EXIT_INTERNAL : EXIT_GOOD;
    if (!arguments_read(&sink, count, words)) {
        fputs(usage, stderr);
        return EXIT_USAGE;
    }
    log_open("sink", LOG_LEVEL_INFO);
    const enum exit_code code = sodium_init() < 0 ? EXIT_INTERNAL : carry_out(&sink);
    sodium_memzero(sink.keys, sizeof sink.keys);
    return (int)code;
}
