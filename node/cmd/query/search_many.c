#include "node/cmd/query/search_many.h"

#include "crypto/units.h"
#include "node/cmd/cli/textfile.h"
#include "node/cmd/query/match_cases.h"
#include "node/cmd/query/search_within.h"
#include "node/control/bodies.h"
#include "node/formats/json/document_map.h"
#include "node/formats/filter/filter.h"
#include "node/formats/json/json_out.h"
#include "node/formats/values/address.h"
#include "node/formats/values/observable.h"
#include "node/formats/values/pasted.h"
#include "node/formats/values/within.h"
#include "node/control/verdict_told.h"
#include "node/formats/text/term.h"

#include <ctype.h>
#include <inttypes.h>
#include <stdlib.h>
#include <unistd.h>

#define PIPELINE_MAX   512           /* the most search requests that are sent to the node and not yet answered */
#define LINE_BYTES_MAX (1024 * 1024) /* the longest input line; large, because one line may list many values */
#define PIECE_BYTES    65536
/* the most IP networks (CIDR) that one scan of all objects searches inside; fewer if the filter expression gets too long */
#define NETWORKS_MAX 256

/* A line of the input, or one of the values that a line was split into. */
struct lookup {
    size_t text_at, text_size; /* offset and size of this lookup's text in the buffer `texts` of struct many */
    size_t parts;              /* number of values that this input line was split into; their lookups follow this one */
    uint64_t count;
    enum verdict_reason verdict;
    bool asked;
    bool incomplete; /* the node could not read everything: `count` may be too low, and the verdict is unknown */
};

/* A network, or the domain of *.DOMAIN. */
struct network {
    size_t lookup;
    enum observable_kind kind;
    size_t size;
    uint8_t value[DOMAIN_BYTES_MAX];
};

struct many {
    struct document_rows *all;     /* gets each value; may be null */
    bool names_told, numbers_told; /* the user knows how names, and telephone numbers without a country, are looked up */
    struct client *client;
    struct buf lookups, texts; /* the struct lookup records of the input lines that are not printed yet, and their texts */
    /* answered: number of lookups that have their answer. waiting: number of requests sent and not yet answered. */
    size_t answered, waiting;
    struct network networks[NETWORKS_MAX];
    size_t network_count;
    struct buf filter; /* a filter expression that matches objects with a value inside one of `networks` */
    struct pasted pasted;
    struct arena arena;
    struct buf body, values, out;
    uint64_t line, found;
    bool quiet; /* the values are only gathered */
    bool own;   /* own records are compared */
    struct match_cases cases;
    uint64_t own_found;
    enum outcome own_outcome; /* of the look-ups in them */
};

static struct lookup *lookup_at(const struct many *many, size_t index) {
    return (struct lookup *)(void *)many->lookups.data + index;
}
static size_t lookup_count(const struct many *many) { return many->lookups.size / sizeof(struct lookup); }

static enum outcome no_memory(const struct many *many) {
    return command_fail(many->client->invocation, OUTCOME_INTERNAL, "%s", err_text(ERR_MEMORY));
}

/* --- answers --- */

/* Of the objects in the reply to a search, only their number is needed. */
static enum err object_count(void *lookup, const struct frame *frame) {
    ((struct lookup *)lookup)->count++;
    return frame->type == FRAME_ANSWER_OBJECT ? OK : ERR_FORMAT;
}

/* Reads the node's answers until at most `left` search requests are still unanswered. */
static enum outcome answers_take(struct many *many, size_t left) {
    enum outcome outcome = OUTCOME_SUCCESS;
    while (outcome == OUTCOME_SUCCESS && many->waiting > left) {
        struct lookup *lookup = lookup_at(many, many->answered++);
        struct link_end end = {0};
        struct told_verdict told = {0};
        if (!lookup->asked) continue;
        const struct link_question heard = {.part = object_count, .context = lookup, TOLD(told_verdict, &told)};
        const enum err err = link_answer(&many->client->link, &heard, &end, -1);
        lookup->incomplete |= end.err != OK;
        lookup->verdict = told.verdict.reason;
        outcome = client_ended_partly(many->client, err, &end);
        many->waiting--;
    }
    return outcome;
}

/* Adds an object to the count of each network that contains one of its values, unless the search in the index has counted it. */
static enum err inner_count(void *context, const struct answer *answer) {
    struct many *many = context;
    for (const struct network *network = many->networks; network < many->networks + many->network_count; network++)
        lookup_at(many, network->lookup)->count +=
            within_only(&answer->item, (struct observable){network->kind, bytes_of(network->value, network->size)});
    return OK;
}

/* Counts the objects inside the networks that were collected. */
static enum outcome networks_count(struct many *many) {
    bool whole = true;
    enum outcome outcome = answers_take(many, 0);
    if (outcome == OUTCOME_SUCCESS && many->network_count > 0)
        outcome = search_within(&(struct client_answers){many->client, inner_count, many}, &many->filter, &whole);
    for (size_t i = 0; i < many->network_count; i++) lookup_at(many, many->networks[i].lookup)->incomplete |= !whole;
    many->network_count = 0;
    buf_clear(&many->filter);
    return outcome;
}

static struct bytes text_of(const struct many *many, const struct lookup *lookup) {
    return bytes_of(many->texts.data + lookup->text_at, lookup->text_size);
}

static void records_json(const struct many *many, struct json_out *json) {
    SCOPED struct buf records = {0};
    match_cases_json(&many->cases, &records);
    json_out_key(json, "records");
    json_out_raw(json, bytes_of_buf(&records));
    json->out->failed |= records.failed;
}

static void count_print(struct many *many, const struct lookup *lookup, const struct lookup *answered) {
    const uint64_t count = answered->count;
    const struct bytes value = text_of(many, lookup);
    const size_t records = many->own ? match_cases_of_text(&many->cases, value) : 0;
    struct json_out json = json_out_of(&many->out);
    many->found += count + records > 0;
    many->own_found += records > 0;
    if (many->own && many->own_outcome == OUTCOME_SUCCESS) many->own_outcome = match_cases_status(&many->cases);
    if (many->own_outcome != OUTCOME_SUCCESS || many->quiet) return;
    if (many->client->invocation->json) {
        json_out_object(&json);
        json_out_keys(&json, KEY("value", value));
        if (count > 0 || !answered->incomplete) json_out_keys(&json, KEY("count", count));
        if (answered->incomplete)
            json_out_keys(&json, KEY("incomplete", (bool)true));
        else
            verdict_json(&json, answered->verdict);
        if (many->own) records_json(many, &json);
        json_out_object_end(&json);
        json_out_line(&json);
    } else {
        buf_put(&many->out, value);
        if (count == 0 && answered->incomplete)
            buf_put_text(&many->out, "\t?");
        else
            buf_put_format(&many->out, "\t%" PRIu64, count);
        if (many->own) buf_put_format(&many->out, "\t%zu\t", records);
        if (many->own) match_cases_names(&many->cases, &many->out);
        buf_put_u8(&many->out, '\n');
    }
    command_print_buf(&many->out);
}

/* Waits for the answers to all lookups, and prints their counts. An input line is printed as written, unless it has several values
   and is not found as a whole: then each value is printed on its own. */
static enum outcome lookups_print(struct many *many) {
    const enum outcome outcome = networks_count(many);
    for (size_t at = 0; outcome == OUTCOME_SUCCESS && at < lookup_count(many); at += 1 + lookup_at(many, at)->parts) {
        const struct lookup *line = lookup_at(many, at);
        const bool whole = line->count > 0 || line->parts == 0;
        const bool open = line->incomplete && (line->parts > 1 || (line->parts == 1 && line[1].count == 0));
        if (whole || open || line->parts == 1) count_print(many, line, whole || open ? line : line + 1);
        const uint64_t own_before = many->own_found;
        for (size_t i = 1; !whole && line->parts > 1 && i <= line->parts; i++) count_print(many, line + i, line + i);
        /* A name between the values is none of the parts. */
        const bool unshown = many->own && !whole && !open && line->parts > 1 && many->own_found == own_before;
        if (unshown && match_cases_of_text(&many->cases, text_of(many, line)) > 0) count_print(many, line, line);
    }
    buf_clear(&many->lookups);
    buf_clear(&many->texts);
    many->answered = 0;
    return outcome == OUTCOME_SUCCESS ? many->own_outcome : outcome;
}

/* --- questions --- */

static enum outcome network_add(struct many *many, struct observable value) {
    if (many->network_count == NETWORKS_MAX || many->filter.size + DOMAIN_BYTES_MAX + sizeof " or within = " > FILTER_BYTES_MAX) {
        const enum outcome outcome = networks_count(many);
        if (outcome != OUTCOME_SUCCESS) return outcome;
    }
    struct network *network = &many->networks[many->network_count];
    *network = (struct network){.lookup = lookup_count(many) - 1, .kind = value.kind, .size = value.value.size};
    memcpy(network->value, value.value.data, value.value.size);
    /* One list costs the engine a binary search for each value; tests joined by `or` would be tried one by one. */
    const bool listed = many->network_count > 0 && (network[-1].kind == OBSERVABLE_DOMAIN) == (value.kind == OBSERVABLE_DOMAIN);
    if (many->network_count++ > 0) buf_put_text(&many->filter, listed ? "," : " or ");
    (listed ? observable_text : within_filter)(&many->filter, value);
    return OUTCOME_SUCCESS;
}

#define MEANINGS_MAX (OBSERVABLE_CANDIDATES_MAX + NAME_KEYS_MAX)

struct meanings {
    struct observable *list;
    size_t count;
    struct arena *arena;
};

static void term_add(void *context, struct bytes term) {
    struct meanings *meanings = context;
    if (meanings->count < MEANINGS_MAX)
        meanings->list[meanings->count++] = (struct observable){OBSERVABLE_TEXT, arena_copy(meanings->arena, term)};
}

static void note_once(struct many *many, bool *told, const char *text) {
    if (!*told) command_fail(many->client->invocation, OUTCOME_SUCCESS, "note: line %" PRIu64 ": %s", many->line, text);
    *told = true;
}

/* No texts are read for a line, so a person or a number without its country is found only by its terms in the index. */
static void terms_add(struct many *many, struct meanings *meanings, struct bytes text) {
    struct identifier identifiers[IDENTIFIER_GUESSES_MAX];
    char room[IDENTIFIER_TERM_BYTES];
    struct name name;
    struct bytes words;
    uint32_t born;
    if (name_split_birth(text, &words, &born) && name_read(&name, words) && name.count > 1) {
        if (born % 10000 != 0) term_persons(&name, born, term_add, meanings);
        note_once(many, &many->names_told,
                  "here a stored person is found only with the full date of birth, by the name's consonants; `comity search NAME` "
                  "finds more");
    } else if (identifier_guess(identifiers, text) > 0 && identifier_national(identifiers) && identifiers->value[0] == '0') {
        term_add(meanings, identifier_national_term(identifiers, room));
        note_once(many, &many->numbers_told, "a telephone number without its country code counts the same number in all countries");
    }
}

static enum outcome lookup_ask(struct many *many, struct bytes text, size_t parts) {
    struct observable candidates[MEANINGS_MAX];
    struct link *link = &many->client->link;
    arena_reset(&many->arena);
    struct meanings meanings = {candidates, observable_guess(candidates, text, &many->arena), &many->arena};
    if (meanings.count > 0 && candidates[0].kind == OBSERVABLE_TEXT && parts == 0) terms_add(many, &meanings, text);
    const size_t count = meanings.count;
    const struct lookup lookup = {many->texts.size, text.size, parts, .asked = count > 0};
    if (count == 0 && parts == 0 && text.size > ITEM_VALUE_BYTES_MAX)
        return command_usage(many->client->invocation, "line %" PRIu64 " is longer than %d bytes", many->line,
                             ITEM_VALUE_BYTES_MAX);
    if (parts == 0 && within_mistyped(text))
        return command_usage(many->client->invocation, "line %" PRIu64 ": " WITHIN_MISTYPED, many->line);
    buf_put(&many->texts, text);
    buf_put_raw(&many->lookups, &lookup, sizeof lookup);
    if (many->texts.failed || many->lookups.failed) return no_memory(many);
    if (count == 0) return OUTCOME_SUCCESS;
    if (many->all && parts == 0) {
        pack_write_str(&many->all->values, text);
        many->all->count++;
    }
    buf_clear(&many->body);
    buf_clear(&many->values);
    (void)ask_values_write(&many->body, &(struct ask_values){observables_list(&many->values, candidates, count)});
    /* Queue the request without waiting for its answer. When PIPELINE_MAX requests are unanswered, read half of the answers before
       sending more, so that neither side waits for single answers. */
    const enum err err = channel_queue(&link->channel, FRAME_ASK_SEARCH, ++link->asked, bytes_of_buf(&many->body));
    if (err != OK) return client_lost(many->client, err);
    const enum outcome outcome = ++many->waiting == PIPELINE_MAX ? answers_take(many, PIPELINE_MAX / 2) : OUTCOME_SUCCESS;
    struct observable outer = candidates[0];
    const bool wide = within_network(outer) || (memchr(text.data, '*', text.size) && within_read(&outer, text, &many->arena));
    return outcome == OUTCOME_SUCCESS && wide ? network_add(many, outer) : outcome;
}

/* A URL may have commas and other names in it, and scripts expect one answer for it. It ends where a separator is followed by a
   scheme. */
static bool one_url(struct bytes line) {
    size_t schemes = 0;
    for (size_t at = 0, word = 0; at < line.size; at++) {
        if (line.data[at] <= ' ') return false;
        const bool scheme = at > word && line.size - at >= 3 && memcmp(line.data + at, "://", 3) == 0;
        if (scheme && (word == 0 || strchr(",;|", line.data[word - 1])) && (schemes++ > 0 || word > 0)) return false;
        if (!isalpha(line.data[at])) word = at + 1;
    }
    return schemes == 1 && line.size <= ITEM_VALUE_BYTES_MAX;
}

static enum outcome line_ask(struct many *many, struct bytes line) {
    many->line++;
    if (line.size > 0 && line.data[line.size - 1] == '\r') line.size--;
    if (line.size == 0) return OUTCOME_SUCCESS;
    if (pasted_read(&many->pasted, line) != OK) return no_memory(many);
    if (many->pasted.count > 1 && one_url(line)) many->pasted.count = 0;
    enum outcome outcome = lookup_ask(many, line, many->pasted.count);
    const char *value = (const char *)many->pasted.values.data;
    for (size_t i = 0; i < many->pasted.count && outcome == OUTCOME_SUCCESS; i++, value += strlen(value) + 1)
        outcome = lookup_ask(many, bytes_of_text(value), 0);
    /* Searching inside an IP network needs a scan of all objects. So once the input has a network, hold back many more lines before
       printing, so that further networks can share that scan. */
    const size_t held_max = many->network_count > 0 ? 2048 * PIPELINE_MAX : 16 * PIPELINE_MAX;
    return outcome == OUTCOME_SUCCESS && lookup_count(many) >= held_max ? lookups_print(many) : outcome;
}

static enum outcome lines_ask(struct many *many, struct textfile *file, struct buf *text) {
    enum outcome outcome = OUTCOME_SUCCESS;
    for (size_t got = 1; outcome == OUTCOME_SUCCESS && got > 0;) {
        if (text->size > LINE_BYTES_MAX)
            return command_usage(many->client->invocation, "line %" PRIu64 " is longer than 1 MB", many->line + 1);
        if (!buf_reserve(text, PIECE_BYTES)) return no_memory(many);
        const enum err err = textfile_read(file, text->data + text->size, PIECE_BYTES, &got);
        if (err != OK) return command_fail(many->client->invocation, OUTCOME_USAGE, "standard input: %s", file->reason);
        text->size += got;
        if (got == 0) buf_put_u8(text, '\n');
        size_t at = 0;
        for (const uint8_t *end; outcome == OUTCOME_SUCCESS && (end = memchr(text->data + at, '\n', text->size - at)) != NULL;) {
            outcome = line_ask(many, bytes_of(text->data + at, (size_t)(end - text->data) - at));
            at = (size_t)(end - text->data) + 1;
        }
        memmove(text->data, text->data + at, text->size - at);
        text->size -= at;
    }
    return outcome == OUTCOME_SUCCESS ? lookups_print(many) : outcome;
}

enum outcome search_many(struct client *client, struct document_rows *values) {
    struct many many = {.client = client, .all = values, .own = command_has(client->invocation, "cases"), .cases.client = client};
    struct textfile file = {.fd = STDIN_FILENO, .encoding_name = command_value(client->invocation, "encoding")};
    struct buf text = {0};
    many.quiet = command_has(client->invocation, "recalled");
    if (!many.own && !many.quiet) match_cases_left_out(client, "--cases compares them");
    enum outcome outcome = many.own ? match_cases_read(&many.cases, true) : OUTCOME_SUCCESS;
    if (outcome == OUTCOME_SUCCESS) outcome = lines_ask(&many, &file, &text);
    match_cases_free(&many.cases);
    struct buf *const buffers[] = {&text,      &many.lookups, &many.texts, &many.filter, &many.pasted.values,
                                   &many.body, &many.values,  &many.out};
    for (size_t i = 0; i < countof(buffers); i++) buf_free(buffers[i]);
    arena_free(&many.arena);
    textfile_close(&file);
    return outcome == OUTCOME_SUCCESS && many.found == 0 ? OUTCOME_NOT_FOUND : outcome;
}
