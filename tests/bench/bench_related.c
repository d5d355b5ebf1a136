/* bench_related: measures how often the results of `comity related` belong to the same malware family, compared with "shares an
   address" alone. Reads reports from a file: a line "report FAMILY", then "ip VALUE" and "name VALUE" of each. Prints "name value"
   lines.

   A block is an address that several reports name; its pairs are those of reports. Shares are means over the blocks, so that an
   address of a thousand reports counts as one. */
#include "node/base/clock.h"
#include "node/assess/related.h"
#include "node/neverblock/hosted.h"
#include "node/neverblock/suffixes.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define STEPS_MAX  300 /* the most search steps, as in `comity related` */
#define BLOCK_MAX  60  /* the most reports that are paired among those that share one address */
#define FAMILY_MAX 64

struct report {
    char family[FAMILY_MAX];
    uint32_t *values;
    size_t count, capacity;
    size_t names, hosted;
};

struct value {
    bool address;
    uint32_t *reports;
    size_t count, capacity;
};

static struct report *reports;
static struct value *values;
static size_t report_count, value_count;
static struct related names; /* maps value texts to numbers */

static void number_add(uint32_t **list, size_t *count, size_t *capacity, uint32_t number) {
    if (*count > 0 && (*list)[*count - 1] == number) return;
    if (*count == *capacity) {
        *capacity = *capacity ? 2 * *capacity : 4;
        *list = realloc(*list, *capacity * sizeof **list);
        if (*list == NULL) abort();
    }
    (*list)[(*count)++] = number;
}

static void input_read(FILE *file) {
    static char line[4096];
    size_t report_capacity = 0, value_capacity = 0;
    while (fgets(line, sizeof line, file)) {
        char *text = strchr(line, ' ');
        line[strcspn(line, "\n")] = 0;
        if (text == NULL) continue;
        *text++ = 0;
        if (strcmp(line, "report") == 0) {
            if (report_count == report_capacity) {
                report_capacity = report_capacity ? 2 * report_capacity : 1024;
                reports = realloc(reports, report_capacity * sizeof *reports);
                if (reports == NULL) abort();
            }
            reports[report_count] = (struct report){0};
            snprintf(reports[report_count++].family, FAMILY_MAX, "%s", text);
            continue;
        }
        if (report_count == 0) continue;
        struct report *report = &reports[report_count - 1];
        uint32_t number = related_node(&names, false, bytes_of_text(text), bytes_of(NULL, 0));
        if (number >= value_capacity) {
            size_t capacity = value_capacity ? 2 * value_capacity : 1024;
            values = realloc(values, capacity * sizeof *values);
            if (values == NULL) abort();
            memset(values + value_capacity, 0, (capacity - value_capacity) * sizeof *values);
            value_capacity = capacity;
        }
        if (number >= value_count) value_count = number + 1;
        values[number].address = strcmp(line, "ip") == 0;
        report->names += !values[number].address;
        report->hosted += !values[number].address && hosted(suffixes(), bytes_of_text(text));
        number_add(&report->values, &report->count, &report->capacity, number);
        number_add(&values[number].reports, &values[number].count, &values[number].capacity, (uint32_t)report_count - 1);
    }
}

/* Searches for what is related to report `start`, and flags the reports that it reaches in `found`. */
static void search(uint32_t start, uint8_t *found) {
    struct related related = {0};
    uint32_t at = related_node(&related, true, bytes_of(&start, sizeof start), bytes_of(NULL, 0));
    related_start(&related, at);
    for (unsigned steps = 0; steps < STEPS_MAX && (at = related_next(&related)) != 0; steps++) {
        uint32_t number;
        memcpy(&number, related.nodes[at].key.data, sizeof number);
        bool object = related.nodes[at].object;
        const struct report *report = &reports[number];
        const uint32_t *ends = object ? report->values : values[number].reports;
        size_t count = object ? report->count : values[number].count;
        related_found(&related, at, (uint32_t)count,
                      object && report->names > 0 ? (double)report->hosted / (double)report->names : 0);
        for (size_t i = 0; i < count; i++)
            related_link(&related, at, related_node(&related, !object, bytes_of(&ends[i], sizeof ends[i]), bytes_of(NULL, 0)));
    }
    size_t count;
    uint32_t *list = related_list(&related, true, RELATED_SHOWN, &count);
    for (size_t i = 0; i < count; i++) {
        uint32_t number;
        memcpy(&number, related.nodes[list[i]].key.data, sizeof number);
        found[number] = 1;
    }
    free(list);
    related_free(&related);
}

int main(int argc, char **argv) {
    FILE *file = argc > 1 ? fopen(argv[1], "r") : NULL;
    if (file == NULL) return 2;
    suffixes_open();
    input_read(file);
    fclose(file);
    uint8_t **found = calloc(report_count, sizeof *found);
    if (found == NULL) return 1;
    uint64_t begun = clock_monotonic_ns(), searched = 0, blocks = 0, shown = 0, pairs = 0, kept = 0, same = 0, same_kept = 0;
    double alone = 0, related = 0;
    for (size_t v = 0; v < value_count; v++) {
        size_t count = values[v].count < BLOCK_MAX ? values[v].count : BLOCK_MAX, all = 0, good = 0, with = 0, good_with = 0;
        if (!values[v].address || count < 2) continue;
        for (size_t i = 0; i < count; i++) {
            uint32_t one = values[v].reports[i];
            if (found[one] == NULL) {
                found[one] = calloc(report_count, 1);
                if (found[one] == NULL) return 1;
                search(one, found[one]);
                searched++;
            }
            for (size_t k = i + 1; k < count; k++) {
                uint32_t other = values[v].reports[k];
                bool family = strcmp(reports[one].family, reports[other].family) == 0;
                all++;
                good += family;
                with += found[one][other];
                good_with += found[one][other] && family;
            }
        }
        blocks++;
        alone += (double)good / (double)all;
        pairs += all;
        kept += with;
        same += good;
        same_kept += good_with;
        if (with > 0) {
            shown++;
            related += (double)good_with / (double)with;
        }
    }
    printf("blocks %" PRIu64 "\nalone %.4f\nshown %" PRIu64 "\nrelated %.4f\n", blocks, alone / (double)blocks, shown,
           related / (double)shown);
    printf("pairs %" PRIu64 "\npairs_alone %.4f\nkept %" PRIu64 "\npairs_related %.4f\nsame_kept %.4f\n", pairs,
           (double)same / (double)pairs, kept, (double)same_kept / (double)kept, (double)same_kept / (double)same);
    printf("search_us %.1f\n", (double)(clock_monotonic_ns() - begun) / 1000 / (double)searched);
    return 0;
}
