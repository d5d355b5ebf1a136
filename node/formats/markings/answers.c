#include "node/formats/markings/answers.h"

#include "gossip/codec/pack.h"
#include "node/base/texts.h"
#include "node/formats/markings/scheme.h"

#include <stdlib.h>

void answers_free(struct answers *answers) {
    free(answers->list);
    arena_free(&answers->texts);
    *answers = (struct answers){0};
}

static bool same(struct bytes a, struct bytes b) {
    if (a.size != b.size) return false;
    for (size_t i = 0; i < a.size; i++)
        if (ascii_lower(a.data[i]) != ascii_lower(b.data[i])) return false;
    return true;
}

static bool sound(struct bytes text) {
    if (text.size > ANSWERS_NAME_BYTES_MAX || !pack_utf8_valid(text)) return false;
    for (size_t i = 0; i < text.size; i++)
        if (text.data[i] < ' ' || text.data[i] == 0x7f) return false;
    return true;
}

/* Parses a classification written as AUTHORITY:LEVEL, the form that --level takes. */
static bool level_read(struct bytes text, struct marks *marks) {
    const uint8_t *colon = text.size > 0 ? memchr(text.data, ':', text.size) : NULL;
    if (!colon || colon == text.data || colon + 1 == text.data + text.size) return false;
    size_t size = (size_t)(colon - text.data);
    /* an invalid label such as "TLP:PURPLE" is not a national level */
    if (scheme_name_of(bytes_of(text.data, size)) != SCHEME_NAME_NONE) return false;
    struct marks_level level = {.authority = bytes_of(text.data, size), .level = bytes_of(colon + 1, text.size - size - 1)};
    if (level.authority.size > MARKS_NAME_BYTES_MAX || level.level.size > MARKS_NAME_BYTES_MAX) return false;
    marks->levels[marks->level_count++] = level;
    return true;
}

static bool meaning_read(struct answer *answer) {
    struct bytes text = answer->meaning;
    if (same(text, bytes_of_text(ANSWERS_HARMLESS))) return true;
    if (tlp_parse(&answer->tlp, text)) return true;
    if (scheme_tag(text, &answer->marks, &answer->tlp) == SCHEME_GOOD) return true;
    return level_read(text, &answer->marks);
}

static struct answer *room(struct answers *answers) {
    struct answer *grown = array_room(answers->list, answers->count, &answers->capacity, sizeof *grown);
    if (!grown) return NULL;
    answers->list = grown;
    return &answers->list[answers->count];
}

enum err answers_add(struct answers *answers, struct bytes source, struct bytes name, struct bytes meaning, bool fresh) {
    if (name.size == 0 || !sound(source) || !sound(name) || !sound(meaning)) return ERR_RANGE;
    struct answer one = {.source = arena_copy(&answers->texts, source),
                         .name = arena_copy(&answers->texts, name),
                         .meaning = arena_copy(&answers->texts, meaning),
                         .fresh = fresh};
    if (one.source.size != source.size || one.name.size != name.size || one.meaning.size != meaning.size) return ERR_MEMORY;
    if (!meaning_read(&one)) return ERR_RANGE;
    for (size_t i = 0; i < answers->count; i++)
        if (same(answers->list[i].source, source) && same(answers->list[i].name, name)) {
            answers->list[i] = one;
            return OK;
        }
    if (answers->count == ANSWERS_MAX) return ERR_LIMIT;
    struct answer *place = room(answers);
    if (!place) return ERR_MEMORY;
    *place = one;
    answers->count++;
    return OK;
}

/* Returns the part before the colon: "Classification" for "Classification: Stufe 3". */
static struct bytes head_of(struct bytes name) {
    for (size_t i = 0; i + 1 < name.size; i++)
        if (name.data[i] == ':' && name.data[i + 1] == ' ') return bytes_of(name.data, i);
    return bytes_of(NULL, 0);
}

const struct answer *answers_find(const struct answers *answers, struct bytes source, struct bytes name, struct bytes id) {
    const struct answer *best = NULL;
    struct bytes head = head_of(name);
    int score_best = 0;
    for (size_t i = 0; answers && i < answers->count; i++) {
        const struct answer *one = &answers->list[i];
        int score = same(one->name, name)                    ? 3
                    : id.size > 0 && same(one->name, id)     ? 2
                    : head.size > 0 && same(one->name, head) ? 1
                                                             : 0;
        if (score == 0 || (one->source.size > 0 && !same(one->source, source))) continue;
        if (one->source.size > 0) score += 4;
        if (one->fresh) score += 8; /* a definition entered during this run overrides a saved one */
        if (score > score_best) {
            best = one;
            score_best = score;
        }
    }
    return best;
}
