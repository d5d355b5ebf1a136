#define _GNU_SOURCE /* makes the C library declare memmem */
#include "node/formats/markings/markrefs.h"

#include "gossip/codec/pack.h"
#include "node/base/texts.h"

#include <string.h>

#define KEY        "\"object_marking_refs\""
#define REFS_FIRST KEY ":["

/* Reads the PAP label from an item's encoded marks. The marks are a map with ascending keys, and PAP has the lowest key, so it
   comes first (gossip/records/marks.h). */
enum pap markrefs_pap(struct bytes marks) {
    struct pack_reader reader = pack_reader_of(marks);
    if (marks.size == 0 || pack_read_map(&reader) == 0 || pack_read_uint(&reader) != 1) return PAP_NONE;
    uint64_t pap = pack_read_uint(&reader);
    return !pack_failed(&reader) && pap <= PAP_RED ? (enum pap)pap : PAP_NONE;
}

struct markrefs_label markrefs_label_of(const struct item *item, enum tlp tlp) {
    return (struct markrefs_label){tlp_stricter(item->tlp, tlp), markrefs_pap(item->marks)};
}

/* --- fast path: an object_marking_refs list that holds only the label --- */

static void id_put(struct buf *out, size_t definition) { buf_put_raw(out, markdefs[definition].id, MARKDEFS_ID_BYTES); }

void markrefs_member(struct buf *out, struct markrefs_label label, bool old) {
    size_t tlp = markdefs_of_tlp(label.tlp, old), pap = markdefs_of_pap(label.pap, old);
    if (tlp == MARKDEFS_COUNT && pap == MARKDEFS_COUNT) return;
    buf_put_raw(out, "," REFS_FIRST "\"", sizeof("," REFS_FIRST "\"") - 1);
    if (tlp < MARKDEFS_COUNT) id_put(out, tlp);
    if (tlp < MARKDEFS_COUNT && pap < MARKDEFS_COUNT) buf_put_raw(out, "\",\"", 3);
    if (pap < MARKDEFS_COUNT) id_put(out, pap);
    buf_put_raw(out, "\"]", 2);
}

static bool id_at(const uint8_t *at, size_t definition) { return memcmp(at, markdefs[definition].id, MARKDEFS_ID_BYTES) == 0; }

/* The size in bytes of the object_marking_refs list for this label: ["ID"] for TLP alone, ["ID","ID"] for TLP and PAP. */
static size_t list_bytes(struct markrefs_label label) {
    return 2 + MARKDEFS_ID_BYTES + (label.pap != PAP_NONE ? 3 + MARKDEFS_ID_BYTES : 0) + 2;
}

/* True if the text at offset `at` is an object_marking_refs list with exactly this label's ids: the TLP id, then the PAP id if
   there is one. */
static bool list_says(struct bytes text, size_t at, struct markrefs_label label, bool old, struct markrefs_seen *seen) {
    size_t tlp = markdefs_of_tlp(label.tlp, false), pap = markdefs_of_pap(label.pap, old);
    const uint8_t *list = text.data + at;
    if (tlp == MARKDEFS_COUNT || at > text.size || text.size - at < list_bytes(label) || memcmp(list, "[\"", 2) != 0) return false;
    list += 2;
    if (!id_at(list, tlp) && !id_at(list, tlp = markdefs_of_tlp(label.tlp, true))) return false;
    list += MARKDEFS_ID_BYTES;
    if (pap < MARKDEFS_COUNT) {
        if (memcmp(list, "\",\"", 3) != 0 || !id_at(list + 3, pap)) return false;
        list += 3 + MARKDEFS_ID_BYTES;
        if (seen) seen->known |= 1u << pap;
    }
    if (seen) seen->known |= 1u << tlp;
    return memcmp(list, "\"]", 2) == 0;
}

/* Fast check of an object's JSON text: true if its last member is object_marking_refs with this label's id, as in texts that Comity
   labelled. A JSON string cannot contain an unescaped quote, so a match is the object's own key. False for a PAP label, whose id
   depends on the object's STIX version. */
static bool ends_labelled(struct bytes text, struct markrefs_label label, struct markrefs_seen *seen) {
    static const char key[] = "," KEY ":";
    size_t tail = list_bytes(label) + 1;
    if (label.pap != PAP_NONE || text.size < tail + sizeof key || text.data[text.size - 1] != '}') return false;
    return memcmp(text.data + text.size - tail - (sizeof key - 1), key, sizeof key - 1) == 0 &&
           list_says(text, text.size - tail, label, false, seen);
}

/* --- finding object_marking_refs in any other text --- */

/* Returns the offset after the string that begins at `at`. */
static size_t string_end(struct bytes text, size_t at) {
    for (at++; at < text.size && text.data[at] != '"'; at++)
        if (text.data[at] == '\\') at++;
    return at + 1;
}

/* True if the content of a JSON string equals `word` once its escapes are decoded. */
static bool says(struct bytes text, const char *word) {
    size_t at = 0;
    for (; *word; word++) {
        int c = at < text.size ? text.data[at++] : -1;
        if (c == '\\' && text.size - at >= 5 && text.data[at] == 'u') {
            c = 0;
            for (size_t i = 1; i <= 4; i++) c = c * 16 + hex_digit_value(text.data[at + i]);
            at += 5;
        }
        if (c != (unsigned char)*word) return false;
    }
    return at == text.size;
}

/* Records a top-level JSON key in `places` if it is object_marking_refs, created or spec_version. `end` is the offset after the
   key's closing quote. */
static void key_note(struct markrefs_places *places, struct bytes name, size_t end) {
    bool escaped = name.size > 0 && memchr(name.data, '\\', name.size) != NULL;
    if ((name.size == 19 || escaped) && says(name, "object_marking_refs")) places->refs = end;
    if ((name.size == 7 || escaped) && says(name, "created")) places->created = true;
    places->spec_next = (name.size == 12 || escaped) && says(name, "spec_version");
}

/* Finds where the object's text has object_marking_refs, and which STIX version it is, by tracking strings and brackets as json.c
   does. */
static void places_find(struct markrefs_places *places, struct bytes text) {
    size_t at = 0, depth = 0;
    bool key_next = false;
    *places = (struct markrefs_places){0};
    while (at < text.size) {
        uint8_t c = text.data[at];
        if (c == '"') {
            size_t end = string_end(text, at);
            if (end > text.size) return;
            struct bytes inside = bytes_of(text.data + at + 1, end - at - 2);
            if (depth == 1 && key_next)
                key_note(places, inside, end);
            else if (depth == 1)
                markrefs_value(places, inside);
            key_next = false;
            at = end;
            continue;
        }
        if (c == '{' || c == '[') key_next = depth++ == 0;
        if (c == '}' || c == ']') depth--;
        if (c == ',') key_next = depth == 1;
        at++;
    }
}

/* Returns the text of the JSON value that follows the key that ends at offset `at`, including the value's brackets or quotes. */
static struct bytes value_find(struct bytes text, size_t at) {
    size_t depth = 0;
    while (at < text.size && (text.data[at] <= ' ' || text.data[at] == ':')) at++;
    size_t start = at;
    while (at < text.size) {
        uint8_t c = text.data[at];
        if (depth == 0 && at > start && (c == ',' || c == '}' || c <= ' ')) break;
        at = c == '"' ? string_end(text, at) : at + 1;
        if (c == '[' || c == '{') depth++;
        if ((c == ']' || c == '}') && --depth == 0) break;
    }
    return bytes_of(text.data + start, at - start);
}

/* --- the references of a list --- */

/* Returns the next string of a JSON list, with its quotes, and advances *at past it; empty at the end of the list. */
static struct bytes ref_next(struct bytes list, size_t *at) {
    while (*at < list.size && list.data[*at] != '"') ++*at;
    size_t start = *at;
    if (start == list.size) return bytes_of(NULL, 0);
    *at = string_end(list, start);
    return bytes_of(list.data + start, *at - start);
}

static struct bytes inside(struct bytes string) { return bytes_of(string.data + 1, string.size - 2); }

/* True if this marking id must be removed from the object: it names a weaker label than `label`, or the object is STIX 2.0 (`old`)
   and the id is this program's STIX 2.1 id for the PAP label. Sets *tlp or *pap if the id names a TLP or PAP label that is strict
   enough. */
static bool weaker(struct bytes id, struct markrefs_label label, bool old, bool *tlp, bool *pap) {
    enum tlp says_tlp = tlp_of_marking(id);
    enum pap says_pap = markdefs_pap_of(id);
    if (old && says_pap != PAP_NONE && markdefs_find(id) == markdefs_of_pap(label.pap, false) && says_pap == label.pap) return true;
    /* Few tools know OpenCTI's own ids for TLP labels. So only a standard id shows that the object has its TLP label; without one,
       the caller adds the standard id. */
    if (says_tlp != TLP_NONE && says_tlp >= label.tlp && markdefs_find(id) < MARKDEFS_COUNT) *tlp = true;
    if (says_pap != PAP_NONE && says_pap >= label.pap) *pap = true;
    return (says_tlp != TLP_NONE && says_tlp < label.tlp) || (says_pap != PAP_NONE && says_pap < label.pap);
}

static void seen_note(struct markrefs_seen *seen, struct bytes id) {
    size_t at = seen ? markdefs_find(id) : MARKDEFS_COUNT;
    if (at < MARKDEFS_COUNT)
        seen->known |= 1u << at;
    else if (seen && seen->other)
        seen->other(seen->context, id);
}

static void ref_put(struct buf *out, struct markrefs_seen *seen, struct bytes id, bool *any) {
    buf_put_text(out, *any ? ",\"" : "\"");
    buf_put(out, id);
    buf_put_u8(out, '"');
    *any = true;
    seen_note(seen, id);
}

static void known_put(struct buf *out, struct markrefs_seen *seen, size_t definition, bool *any) {
    if (definition < MARKDEFS_COUNT) ref_put(out, seen, bytes_of(markdefs[definition].id, MARKDEFS_ID_BYTES), any);
}

/* Appends an object's object_marking_refs list. If the list lacks `label` or has a weaker label, it is rebuilt with the ids of
   `label` first, where the weaker label usually was. */
static void refs_put(struct buf *out, struct bytes list, struct markrefs_label label, bool old, struct markrefs_seen *seen) {
    bool tlp = label.tlp == TLP_NONE, pap = label.pap == PAP_NONE, change = false, any = false;
    struct bytes ref;
    for (size_t at = 0; (ref = ref_next(list, &at)).size > 0;) change |= weaker(inside(ref), label, old, &tlp, &pap);
    change |= !tlp || !pap;
    if (!change) buf_put(out, list);
    if (change) buf_put_u8(out, '[');
    if (!tlp) known_put(out, seen, markdefs_of_tlp(label.tlp, old), &any);
    if (!pap) known_put(out, seen, markdefs_of_pap(label.pap, old), &any);
    for (size_t at = 0; (change || seen) && (ref = ref_next(list, &at)).size > 0;)
        if (!change)
            seen_note(seen, inside(ref));
        else if (!weaker(inside(ref), label, old, &tlp, &pap))
            ref_put(out, seen, inside(ref), &any);
    if (change) buf_put_u8(out, ']');
}

/* Appends the object's text with object_marking_refs added as the last member. For objects that lack this member. */
static void refs_add(struct buf *out, struct bytes text, struct markrefs_label label, bool old, struct markrefs_seen *seen) {
    size_t end = text.size;
    while (end > 0 && text.data[end - 1] != '}') end--;
    if (end > 0) end--;
    buf_put(out, bytes_of(text.data, end));
    markrefs_member(out, label, old);
    buf_put(out, bytes_of(text.data + end, text.size - end));
    if (seen && label.tlp != TLP_NONE) seen->known |= 1u << markdefs_of_tlp(label.tlp, old);
    if (seen && label.pap != PAP_NONE) seen->known |= 1u << markdefs_of_pap(label.pap, old);
}

/* True if the text is a non-empty JSON object. */
static bool is_object(struct bytes text) {
    size_t at = 0;
    while (at < text.size && text.data[at] <= ' ') at++;
    if (at == text.size || text.data[at] != '{') return false;
    for (at++; at < text.size && text.data[at] <= ' ';) at++;
    return at < text.size && text.data[at] == '"';
}

/* True for a STIX 2.0 object. An object without spec_version is 2.0 if it has `created`: in 2.1 only observables may omit
   spec_version. */
static bool is_old(const struct markrefs_places *places) { return places->spec_said ? !places->spec_21 : places->created; }

bool markrefs_labelled(struct bytes text, struct markrefs_label label, const struct markrefs_places *places,
                       struct markrefs_seen *seen) {
    bool known = places && places->known;
    bool says = known ? places->refs > 0 && list_says(text, places->refs + 1, label, is_old(places), seen)
                      : ends_labelled(text, label, seen);
    return says || !is_object(text);
}

void markrefs_put_at(struct buf *out, struct bytes text, struct markrefs_label label, const struct markrefs_places *places,
                     struct markrefs_seen *seen) {
    struct markrefs_places found;
    if (markrefs_labelled(text, label, places, seen)) {
        buf_put(out, text);
        return;
    }
    if (!places || !places->known) {
        places_find(&found, text);
        places = &found;
    }
    bool old = is_old(places);
    if (places->refs == 0) {
        refs_add(out, text, label, old, seen);
        return;
    }
    struct bytes list = value_find(text, places->refs);
    const uint8_t *behind = list.data + list.size;
    buf_put(out, bytes_of(text.data, (size_t)(list.data - text.data)));
    /* In some texts from other tools, object_marking_refs is not a list; treat it as an empty list. */
    refs_put(out, list.data[0] == '[' ? list : bytes_of_text("[]"), label, old, seen);
    buf_put(out, bytes_of(behind, (size_t)(text.data + text.size - behind)));
}

void markrefs_put(struct buf *out, struct bytes text, struct markrefs_label label, struct markrefs_seen *seen) {
    markrefs_put_at(out, text, label, NULL, seen);
}

/* --- removing references to labels --- */

/* Copies the ids of an object_marking_refs list to `out`, starting at offset `at` and leaving out the ids of TLP and PAP labels.
   Returns the offset after the closing bracket; 0 if it is not a list of strings. */
static size_t others_put(struct buf *out, struct bytes text, size_t at, bool *any) {
    while (at < text.size && text.data[at] == '"') {
        size_t end = string_end(text, at);
        if (end >= text.size) return 0;
        struct bytes id = bytes_of(text.data + at + 1, end - at - 2);
        if (tlp_of_marking(id) == TLP_NONE && markdefs_pap_of(id) == PAP_NONE) ref_put(out, NULL, id, any);
        at = end + (text.data[end] == ',');
    }
    return at < text.size && text.data[at] == ']' ? at + 1 : 0;
}

void markrefs_strip(struct buf *out, struct bytes text) {
    size_t from = 0;
    for (;;) {
        const uint8_t *found = memmem(text.data + from, text.size - from, REFS_FIRST, strlen(REFS_FIRST));
        if (!found) break;
        size_t key = (size_t)(found - text.data), list = key + strlen(REFS_FIRST);
        bool any = false;
        buf_put(out, bytes_of(text.data + from, list - from));
        size_t before = out->size, end = others_put(out, text, list, &any);
        if (out->failed) return;
        if (end == 0) out->size = before;
        from = end ? end : list;
        if (end == 0) continue;
        if (any) {
            buf_put_u8(out, ']');
            continue;
        }
        /* No reference is left, so remove the key object_marking_refs too, and one comma: the one before the key, or the one after
           the member if it is the first. */
        out->size -= strlen(REFS_FIRST);
        if (out->size > 0 && out->data[out->size - 1] == ',')
            out->size--;
        else if (from < text.size && text.data[from] == ',')
            from++;
    }
    buf_put(out, bytes_of(text.data + from, text.size - from));
}
