#include "node/cmd/query/related_look.h"

#include "node/control/requests_objects.h"
#include "node/formats/values/observable.h"
#include "node/formats/stix/references.h"
#include "node/formats/text/uuid.h"
#include "node/neverblock/hosted.h"
#include "node/neverblock/suffixes.h"

#include <stdlib.h>
#include <string.h>

/* STIX types for which all objects that refer to one of them are related. */
static const char *const asserting[] = {"malware", "campaign",       "intrusion-set", "threat-actor",
                                        "tool",    "infrastructure", "incident"};

struct related_held {
    bool known;
    struct bytes ends; /* the object's neighbours in the graph, each as u8 kind (0: an object), u16 length, value or id */
    double hosted;
};

enum outcome related_look_open(struct related_look *look, const struct invocation *invocation) {
    *look = (struct related_look){0};
    look->client.link.channel.fd = -1;
    suffixes_open();
    if (jsontree_init(&look->tree) != OK) return command_fail(invocation, OUTCOME_INTERNAL, "%s", err_text(ERR_MEMORY));
    return client_open(&look->client, invocation);
}

void related_look_close(struct related_look *look) {
    client_close(&look->client);
    jsontree_free(&look->tree);
    related_free(&look->related);
    arena_free(&look->arena);
    free(look->held);
    free(look->ends);
}

/* --- nodes --- */

static uint32_t value_node(struct related_look *look, struct observable value) {
    uint8_t key[1 + ITEM_VALUE_BYTES_MAX];
    struct buf label = {0};
    key[0] = (uint8_t)value.kind;
    memcpy(key + 1, value.value.data, value.value.size);
    observable_text(&label, value);
    uint32_t node =
        label.failed ? 0 : related_node(&look->related, false, bytes_of(key, 1 + value.value.size), bytes_of_buf(&label));
    buf_free(&label);
    return node;
}

uint32_t related_look_node(struct related_look *look, struct bytes text) {
    struct observable candidates[OBSERVABLE_CANDIDATES_MAX];
    if (references_is_id(text)) return related_node(&look->related, true, text, text);
    return observable_guess(candidates, text, &look->arena) > 0 ? value_node(look, candidates[0]) : 0;
}

static struct related_held *held_of(struct related_look *look, uint32_t node) {
    if (node >= look->held_count) {
        size_t count = 2 * (size_t)node + 64;
        struct related_held *held = realloc(look->held, count * sizeof *held);
        if (held == NULL) {
            look->related.failed = true;
            return NULL;
        }
        memset(held + look->held_count, 0, (count - look->held_count) * sizeof *held);
        look->held = held;
        look->held_count = count;
    }
    return &look->held[node];
}

static void end_add(struct related_look *look, uint32_t node) {
    if (look->end_count == look->end_capacity) {
        size_t capacity = look->end_capacity ? 2 * look->end_capacity : 256;
        uint32_t *ends = realloc(look->ends, capacity * sizeof *ends);
        look->related.failed = look->related.failed || ends == NULL;
        if (ends == NULL) return;
        look->ends = ends;
        look->end_capacity = capacity;
    }
    for (size_t i = 0; i < look->end_count; i++)
        if (look->ends[i] == node) return;
    if (node != 0) look->ends[look->end_count++] = node;
}

/* --- an object's references --- */

static void end_put(struct buf *ends, uint8_t kind, struct bytes text) {
    buf_put_u8(ends, kind);
    buf_put_u16(ends, (uint16_t)text.size);
    buf_put(ends, text);
}

static void on_reference(void *context, struct bytes id, enum reference_kind kind) {
    (void)kind;
    end_put(context, 0, id);
}

/* Appends an object's display name, such as "malware Emotet (cert.example)". */
static void label_put(struct related_look *look, struct buf *out, const struct answer *answer) {
    struct jsonwalk_fault fault;
    uint32_t root;
    jsontree_clear(&look->tree);
    buf_put(out, answer->item.type);
    bool read = jsontree_add(&look->tree, answer->item.text, &root, &fault) == OK,
         joins = bytes_equal_text(answer->item.type, "relationship");
    struct bytes name = read ? jsontree_string(&look->tree, root, joins ? "relationship_type" : "name") : bytes_of(NULL, 0);
    if (name.size > 0 && !bytes_equal_text(answer->item.type, "indicator")) {
        buf_put_u8(out, ' ');
        buf_put(out, name);
    }
    buf_put_text(out, " (");
    buf_put(out, answer->author);
    buf_put_text(out, ")");
}

static uint32_t object_take(struct related_look *look, const struct answer *answer) {
    const struct item *item = &answer->item;
    struct buf ends = {0}, label = {0};
    size_t names = 0, hosted_names = 0;
    label_put(look, &label, answer);
    uint32_t node = related_node(&look->related, true, item->id, bytes_of_buf(&label));
    struct related_held *held = node ? held_of(look, node) : NULL;
    if (held && !held->known && !item->revoked) {
        struct related_node *read = &look->related.nodes[node];
        read->label = arena_copy(&look->arena, bytes_of_buf(&label)); /* until now only its id may have been known */
        for (size_t i = 0; i < sizeof asserting / sizeof *asserting; i++)
            read->asserts |= bytes_equal_text(item->type, asserting[i]);
        for (size_t i = 0; i < item->observable_count; i++) {
            const struct observable *value = &item->observables[i];
            if (observable_doubles(item, i)) continue;
            end_put(&ends, (uint8_t)value->kind, value->value);
            names += value->kind == OBSERVABLE_DOMAIN;
            hosted_names += value->kind == OBSERVABLE_DOMAIN && hosted(suffixes(), value->value);
        }
        if (!references_indexed(item, on_reference, &ends)) look->related.failed = true;
        *held = (struct related_held){true, arena_copy(&look->arena, bytes_of_buf(&ends)),
                                      names ? (double)hosted_names / (double)names : 0};
        look->related.failed = look->related.failed || ends.failed || label.failed || held->ends.size != ends.size;
    }
    buf_free(&ends);
    buf_free(&label);
    return node;
}

/* --- requests to the node --- */

struct asking {
    struct related_look *look;
    uint32_t only;
};

static enum err answer_take(void *context, const struct answer *answer) {
    const struct asking *asking = context;
    const uint32_t node = object_take(asking->look, answer);
    if (asking->only == 0) end_add(asking->look, node);
    asking->look->objects++;
    return OK;
}

/* Runs a query, and adds every object in the answer as a neighbour. With `only`, the answer describes that one node instead. */
static enum outcome ask(struct related_look *look, const struct link_question *question, uint32_t only) {
    struct client_answers answers = {&look->client, answer_take, &(struct asking){look, only}};
    return client_exchange(&look->client, question, client_answer, &answers, NULL);
}

static enum outcome search(struct related_look *look, struct observable value) {
    struct buf list = {0};
    enum outcome outcome = ask(look, QUESTION(SEARCH, ask_values, observables_list(&list, &value, 1)), 0);
    buf_free(&list);
    return outcome;
}

/* Returns the node for an object id. The id is its label until the object is read. */
static uint32_t id_node(struct related_look *look, struct bytes id) {
    static const char event[] = "MISP event ";
    char label[sizeof event + UUID_CHARS];
    bool is_event =
        id.size == sizeof REFERENCES_EVENT - 1 + UUID_CHARS && memcmp(id.data, REFERENCES_EVENT, sizeof REFERENCES_EVENT - 1) == 0;
    if (!is_event) return related_node(&look->related, true, id, id);
    memcpy(label, event, sizeof event - 1);
    memcpy(label + sizeof event - 1, id.data + sizeof REFERENCES_EVENT - 1, UUID_CHARS);
    return related_node(&look->related, true, id, bytes_of((const uint8_t *)label, sizeof event - 1 + UUID_CHARS));
}

/* Follows the references from the object and to the object. */
static enum outcome object_look(struct related_look *look, uint32_t number, struct bytes id) {
    enum outcome outcome = OUTCOME_SUCCESS;
    struct related_held *held = held_of(look, number);
    if (held && !held->known) outcome = ask(look, QUESTION(GET, ask_get, .id = id), number);
    held = held_of(look, number);
    if (outcome != OUTCOME_SUCCESS || !held) return outcome;
    struct cursor in = cursor_of(held->ends);
    while (in.left > 0 && !in.failed) {
        enum observable_kind kind = (enum observable_kind)cursor_u8(&in);
        struct bytes text = cursor_take(&in, cursor_u16(&in));
        if (!in.failed) end_add(look, kind == 0 ? id_node(look, text) : value_node(look, (struct observable){kind, text}));
    }
    return search(look, (struct observable){OBSERVABLE_TEXT, id});
}

enum outcome related_look_at(struct related_look *look, uint32_t number) {
    const struct related_node node = look->related.nodes[number];
    look->end_count = 0;
    enum outcome outcome = node.object ? object_look(look, number, node.key)
                                       : search(look, (struct observable){(enum observable_kind)node.key.data[0],
                                                                          bytes_of(node.key.data + 1, node.key.size - 1)});
    if (outcome != OUTCOME_SUCCESS) return outcome;
    const struct related_held *held = node.object ? held_of(look, number) : NULL;
    related_found(&look->related, number, (uint32_t)look->end_count, held ? held->hosted : 0);
    for (size_t i = 0; i < look->end_count; i++) related_link(&look->related, number, look->ends[i]);
    return look->related.failed ? command_fail(look->client.invocation, OUTCOME_INTERNAL, "%s", err_text(ERR_MEMORY))
                                : OUTCOME_SUCCESS;
}
