#include "node/formats/office/xml.h"

#include <expat.h>
#include <stdio.h>
#include <stdlib.h>

#define DEPTH_MAX 1024
/* expat reads an unfinished tag anew with each piece, which takes quadratic time. No cell or run has so long a text either. */
#define TAG_BYTES_MAX (4u << 20)

struct walk {
    XML_Parser parser;
    struct xml_walker walker;
    size_t depth;
    size_t silent;     /* bytes since the last tag */
    const char *fault; /* one that expat does not see */
};

static const char *unprefixed(const char *name) {
    const char *colon = strchr(name, ':');
    return colon ? colon + 1 : name;
}

const char *xml_attribute(const char **attributes, const char *name) {
    for (; attributes[0]; attributes += 2)
        if (xml_is(unprefixed(attributes[0]), name) && strncmp(attributes[0], "xmlns", 5) != 0) return attributes[1];
    return "";
}

bool xml_flag(const char **attributes, const char *name) {
    const char *value = xml_attribute(attributes, name);
    return xml_is(value, "1") || xml_is(value, "true");
}

uint32_t xml_number(const char **attributes, const char *name) {
    const unsigned long long value = strtoull(xml_attribute(attributes, name), NULL, 10);
    return value < UINT32_MAX ? (uint32_t)value : UINT32_MAX;
}

static void stop(struct walk *walk, const char *fault) {
    walk->fault = fault;
    XML_StopParser(walk->parser, XML_FALSE);
}

static void on_open(void *context, const char *name, const char **attributes) {
    struct walk *walk = context;
    walk->silent = 0;
    if (++walk->depth > DEPTH_MAX) stop(walk, "elements are nested too deeply");
    if (!walk->fault) walk->walker.open(walk->walker.context, unprefixed(name), attributes);
}

static void on_close(void *context, const char *name) {
    struct walk *walk = context;
    walk->silent = 0;
    walk->depth--;
    if (!walk->fault && walk->walker.close) walk->walker.close(walk->walker.context, unprefixed(name));
}

static void on_text(void *context, const char *text, int size) {
    struct walk *walk = context;
    if (!walk->fault && walk->walker.text) walk->walker.text(walk->walker.context, bytes_of(text, (size_t)size));
}

/* The standard forbids it, and with it entities that expand. */
static void on_type(void *context, const char *name, const char *system, const char *public, int internal) {
    (void)name;
    (void)system;
    (void)public;
    (void)internal;
    stop(context, "it has a document type");
}

static enum err piece_take(void *context, struct bytes piece) {
    struct walk *walk = context;
    walk->silent += piece.size;
    if (walk->silent > TAG_BYTES_MAX) walk->fault = "a tag or a text has more than 4 MB";
    const bool good = !walk->fault && XML_Parse(walk->parser, (const char *)piece.data, (int)piece.size, 0) == XML_STATUS_OK;
    return good ? OK : ERR_SYNTAX;
}

enum err xml_walk(struct package *package, const struct package_member *part, struct xml_walker walker) {
    struct walk walk = {.parser = XML_ParserCreate(NULL), .walker = walker};
    char reason[PACKAGE_REASON_BYTES];
    if (!walk.parser) return package_fail(package, ERR_MEMORY, err_text(ERR_MEMORY));
    XML_SetUserData(walk.parser, &walk);
    XML_SetElementHandler(walk.parser, on_open, on_close);
    XML_SetCharacterDataHandler(walk.parser, on_text);
    XML_SetStartDoctypeDeclHandler(walk.parser, on_type);
    enum err err = package_read(package, part, piece_take, &walk);
    if (err == OK && XML_Parse(walk.parser, "", 0, 1) != XML_STATUS_OK) err = ERR_SYNTAX;
    if (err == ERR_SYNTAX) {
        snprintf(reason, sizeof reason, "this Office file is damaged (%.*s: %s): open it, and save it again",
                 (int)(part->name.size < 80 ? part->name.size : 80), (const char *)part->name.data,
                 walk.fault ? walk.fault : XML_ErrorString(XML_GetErrorCode(walk.parser)));
        err = package_fail(package, ERR_CORRUPT, reason);
    }
    XML_ParserFree(walk.parser);
    return err;
}

bool xml_switched_on(const char **attributes) {
    const char *value = xml_attribute(attributes, "val");
    return !xml_is(value, "0") && !xml_is(value, "false") && !xml_is(value, "off");
}
