#include "node/formats/stix/roles.h"

#include "node/formats/json/jsontree.h"
#include "node/formats/stix/correction.h"
#include "node/formats/text/fold.h"

#define WORDS_BYTES 512

/* As fold_scripts() writes them, in the order of enum policy_role. */
static const char *const WORDS[POLICY_ROLES] = {
    "witness zeuge zeugin témoin testigo testimone testemunha getuige świadek μαρτυρας свидетел свидетелка свидетель свідок شاهد",
    "victim opfer geschädigter geschädigte victime víctima vittima vítima slachtoffer ofiara θυμα жертва пострадал пострадала "
    "потерпевший потерпевшая потерпілий ضحية",
    "minor child juvenile minderjährig minderjährige minderjähriger mineur mineure menor minorenne minderjarig minderjarige "
    "małoletni ανηλικος ανηλικη непълнолетен непълнолетна несовершеннолетний несовершеннолетняя неповнолітній قاصر"};

unsigned roles_of(struct bytes text) {
    struct jsonwalk_fault fault;
    struct jsontree tree;
    uint32_t root;
    unsigned roles = 0;
    if (jsontree_init(&tree) != OK) return POLICY_ROLES_ALL;
    const enum err err = jsontree_add(&tree, text, &root, &fault);
    const uint32_t list = err == OK ? jsontree_member(&tree, root, bytes_of_text(ROLES_KEY)) : 0;
    bool only;
    if (list && jsontree_at(&tree, list)->kind == JSONTREE_STRING) roles = roles_of_words(jsontree_at(&tree, list)->text, &only);
    for (uint32_t at = list ? jsontree_at(&tree, list)->child : 0; at; at = jsontree_at(&tree, at)->next)
        roles |= roles_of_words(jsontree_at(&tree, at)->text, &only);
    jsontree_free(&tree);
    return err == ERR_MEMORY ? POLICY_ROLES_ALL : roles;
}

static void list_put(struct json_out *json, unsigned roles) {
    json_out_array(json);
    for (unsigned i = 0; i < POLICY_ROLES; i++)
        if (roles >> i & 1) json_out_text(json, policy_role_name(i));
    json_out_array_end(json);
}

void roles_member(struct json_out *json, unsigned roles) {
    if (roles == 0) return;
    json_out_key(json, ROLES_KEY);
    list_put(json, roles);
}

bool roles_set(struct buf *out, struct bytes text, unsigned roles) {
    SCOPED struct buf list = {0};
    struct json_out json = json_out_of(&list);
    if (roles != 0) list_put(&json, roles);
    return !list.failed && correction_member_set(out, text, ROLES_KEY, bytes_of_buf(&list));
}

void roles_text(struct buf *out, unsigned roles) {
    for (unsigned i = 0; i < POLICY_ROLES; i++)
        if (roles >> i & 1) buf_put_format(out, "%s%s", roles & ((1u << i) - 1) ? ", " : "", policy_role_name(i));
}

void roles_rows(struct document_rows *out, unsigned roles) {
    for (unsigned i = 0; i < POLICY_ROLES; i++) {
        if (!(roles >> i & 1)) continue;
        pack_write_str(&out->values, bytes_of_text(policy_role_name(i)));
        out->count++;
    }
}

unsigned roles_of_words(struct bytes words, bool *only) {
    char folded[WORDS_BYTES], *rest;
    unsigned roles = 0;
    *only = fold_scripts(folded, sizeof folded, words, false);
    for (const char *word = strtok_r(folded, " ", &rest); word; word = strtok_r(NULL, " ", &rest)) {
        unsigned role = 0;
        while (role < POLICY_ROLES && !fold_find(WORDS[role], word)) role++;
        if (role < POLICY_ROLES) roles |= 1u << role;
        *only &= role < POLICY_ROLES;
    }
    return roles;
}

bool roles_column(struct bytes name) {
    char folded[WORDS_BYTES];
    return fold_scripts(folded, sizeof folded, name, true) && folded[0] && !strchr(folded, ' ') &&
           fold_find("role roles rolle rôle rol ruolo papel rola ρολος ιδιοτητα роля роль الصفة", folded);
}
