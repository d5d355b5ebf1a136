/* bench_patterns: measures how many STIX patterns are parsed and compiled per second of processor time. Prints "patterns N",
   "patterns_us N". */
#include "node/formats/pattern/pattern_plan.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <time.h>

/* Typical patterns in feeds: mostly one value or hash, some with several, a few with qualifiers or a regular expression. @ is
   replaced by a number, # by a three-digit number. */
static const char *const forms[] = {
    "[ipv4-addr:value = '198.51.@.@']",
    "[domain-name:value = 'h@.site@.example']",
    "[url:value = 'https://h@.example/a/path/that/goes/on/@?session=1']",
    "[domain-name:value = 'a@.example' OR domain-name:value = 'b@.example']",
    "[file:hashes.'SHA-256' = 'aec070645fe53ee3b3763059376134f058cc337247c978add178b6ccdf##']",
    "[file:hashes.MD5 = '79054025255fb1a26e4bc422ae##' AND file:size > 4096]",
    "[network-traffic:dst_ref.value = '203.0.@.@' AND network-traffic:dst_port = 443]",
    "[ipv4-addr:value ISSUBSET '198.@.@.0/24']",
    "([file:name = 'a@.dll'] FOLLOWEDBY [windows-registry-key:key = 'HKLM\\\\Software\\\\x@']) WITHIN 300 SECONDS",
    "[process:command_line MATCHES 'x@\\\\.exe -[a-z]+ @$']",
};
#define FORMS countof(forms)

/* This thread's processor time, which is meaningful even on a shared machine. */
static uint64_t cpu_us(void) {
    struct timespec now;
    clock_gettime(CLOCK_THREAD_CPUTIME_ID, &now);
    return (uint64_t)now.tv_sec * 1000000 + (uint64_t)now.tv_nsec / 1000;
}

static void pattern_make(struct buf *out, const char *form, unsigned first, unsigned second) {
    buf_clear(out);
    for (unsigned number = first; *form; form++) {
        if (*form != '@' && *form != '#') {
            buf_put_u8(out, (uint8_t)*form);
            continue;
        }
        buf_put_format(out, *form == '@' ? "%u" : "%03u", number);
        number = second;
    }
}

int main(int argc, char **argv) {
    unsigned count = argc > 1 ? (unsigned)strtoul(argv[1], NULL, 10) : 1000000;
    struct pattern_plan plan = {0};
    struct pattern_fault fault;
    uint64_t us = 0;
    static struct buf text[1000];
    for (unsigned done = 0; done < count; done += 1000) {
        for (unsigned i = 0; i < 1000; i++) pattern_make(&text[i], forms[i % FORMS], i % 250, done / 1000 % 250);
        uint64_t begun = cpu_us();
        for (unsigned i = 0; i < 1000; i++) {
            if (pattern_plan_make(&plan, bytes_of_buf(&text[i]), PATTERN_21, &fault) == OK) continue;
            fprintf(stderr, "%.*s: %s\n", (int)text[i].size, (const char *)text[i].data, fault.reason);
            return 1;
        }
        us += cpu_us() - begun;
    }
    pattern_plan_free(&plan);
    for (unsigned i = 0; i < 1000; i++) buf_free(&text[i]);
    printf("patterns %u\npatterns_us %" PRIu64 "\n", count, us);
    return 0;
}
