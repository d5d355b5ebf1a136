#include "node/formats/affected/credentials.h"

#include "node/base/texts.h"
#include "node/formats/text/fold.h"
#include "node/formats/values/reading.h"

#include <ctype.h>
#include <sys/param.h>

#define HIDDEN      "***"
#define NAME_BYTES  64
#define REACH_BYTES 512 /* how far one sign makes us look ahead */
#define LOGIN_ENDS  ":;|,"

/* The parameters whose values a hoster needs to find a page. */
static const char PAGE_PARAMETERS[] = "id page pageid itemid cat category lang language view action option task cmd file filename "
                                      "type mod module route controller ver version charset";
static const char LAST_WORDS[] =
    "pass pwd pw passphrase passcode kennwort passe senha hasło haslo heslo wachtwoord contraseña пароль "
    "secret token cookie cookies authorization credential credentials creds apikey privatekey "
    "session sessionid sid jwt ntlm pin otp totp cvv cvc";

bool credentials_named(struct bytes name) {
    char words[4 * NAME_BYTES];
    if (!fold_scripts(words, sizeof words, name, true)) return true;
    const char *last = strrchr(words, ' ') ? strrchr(words, ' ') + 1 : words;
    return strstr(words, "passw") || text_ends(words, "sessid") || text_ends(words, "sessionid") ||
           text_ends(words, "session id") || text_ends(words, "api key") || text_ends(words, "private key") ||
           text_ends(words, "secret key") || text_ends(words, "access key") || (last[0] && fold_find(LAST_WORDS, last));
}

static struct bytes part_of(struct bytes text, size_t from, size_t end) { return bytes_of(text.data + from, end - from); }
static bool is_at(struct bytes text, size_t at, const char *signs) {
    return at < text.size && text.data[at] != 0 && strchr(signs, text.data[at]);
}

/* Where the first blank or one of the signs stands, from `at` on. */
static size_t until(struct bytes text, size_t at, const char *signs) {
    while (at < text.size && text.data[at] > ' ' && !is_at(text, at, signs)) at++;
    return at;
}

static size_t line_until(struct bytes text, size_t at, const char *signs) {
    while (at < text.size && !is_at(text, at, "\r\n") && !is_at(text, at, signs)) at++;
    return at;
}

static size_t host_end(struct bytes text, size_t at) {
    while (at < text.size && (isalnum(text.data[at]) || text.data[at] >= 0x80 || is_at(text, at, ".-_"))) at++;
    return at;
}

/* Skips the port that stands at `at`, if there is one. */
static size_t port_end(struct bytes text, size_t at) {
    size_t end = at + 1;
    while (end < text.size && isdigit(text.data[end])) end++;
    return is_at(text, at, ":") && end > at + 1 && end <= at + 6 && until(text, end, ":/?#") == end ? end : at;
}

/* The "@" that ends the user and password which begin at `from`; `from` if there are none. Stolen passwords are seldom escaped, so
   what stands behind a colon and is no port may have a slash. */
static size_t userinfo_end(struct bytes text, size_t from) {
    size_t end = until(text, from, "/?#");
    const size_t colon = until(text, from, ":/?#@[");
    if (is_at(text, colon, ":") && port_end(text, colon) < end) end = until(text, until(text, from, "@"), "/?#");
    while (end > from && text.data[end - 1] != '@') end--;
    return end > from ? end - 1 : from;
}

/* The colon behind a URL's host and path, if a login and a password follow it; else 0. */
static size_t login_colon(struct bytes text, size_t host) {
    const size_t colon = until(text, port_end(text, host_end(text, host)), ":");
    const size_t second = until(text, colon + 1, ":");
    return !is_at(text, host, "[") && is_at(text, colon, ":") && !is_at(text, colon + 1, "/") && is_at(text, second, ":") ? colon
                                                                                                                          : 0;
}

/* Is what seems to be a URL's user followed by more than a host and a port? Then it is a site's login, with its password. */
static bool is_listed(struct bytes text, size_t user) { return is_at(text, port_end(text, host_end(text, user + 1)), LOGIN_ENDS); }

struct span {
    size_t at, end;
};

static struct span url_secret(struct bytes text, size_t host) {
    const struct bytes near = bytes_of(text.data, MIN(text.size, host + REACH_BYTES));
    const size_t user = userinfo_end(near, host), colon = login_colon(near, host);
    const bool listed = colon > 0 && (user == host || is_listed(near, user));
    if (listed && colon < until(near, host, "?")) return (struct span){colon + 1, line_until(text, colon, "")};
    return (struct span){host, user};
}

/* The value behind the sign at `sign`, if its name or its place says that it may be a credential. */
static struct span value_secret(struct bytes text, size_t sign) {
    char folded[2 * NAME_BYTES];
    size_t end = sign, at = sign + 1;
    while (end > 0 && sign - end < 4 && is_at(text, end - 1, "\"'\\ ")) end--;
    size_t start = end;
    while (start > 0 && end - start < NAME_BYTES &&
           (isalnum(text.data[start - 1]) || text.data[start - 1] >= 0x80 || is_at(text, start - 1, "_-.[]%$")))
        start--;
    const struct bytes name = part_of(text, start, end), near = bytes_of(text.data, MIN(text.size, at + REACH_BYTES));
    if (name.size > 0 && credentials_named(name)) {
        while (is_at(text, at, " \t\\")) at++;
        if (!is_at(text, at, "\"'")) return (struct span){at, line_until(text, at, text.data[sign] == '=' ? "&" : "")};
        for (end = at + 1; end < text.size && text.data[end] != text.data[at];) end += text.data[end] == '\\' ? 2 : 1;
        return (struct span){at + 1, MIN(end, text.size)};
    }
    const bool asked = text.data[sign] == '=' && end == sign && name.size > 0 &&
                       ((start > 0 && is_at(text, start - 1, "?&;#")) || is_at(near, until(near, at, "&"), "&"));
    if (!asked || (fold(folded, sizeof folded, name, false) && folded[0] && fold_find(PAGE_PARAMETERS, folded)))
        return (struct span){0};
    end = until(text, at, "&");
    return end - at > strlen(HIDDEN) ? (struct span){at, end} : (struct span){0};
}

/* "kim:PASSWORD@host" without a scheme, and "Basic a2ltOng=" without its header's name. */
static struct span word_secret(struct bytes text, size_t at) {
    const struct bytes near = bytes_of(text.data, MIN(text.size, at + REACH_BYTES)), word = part_of(text, at, text.size);
    const size_t colon = until(near, at, ":/=@\"[");
    if (is_at(near, colon, ":") && !is_at(near, colon + 1, "/") && !bytes_begins_any_case(word, "mailto:"))
        return (struct span){at, is_at(near, until(near, colon, "@"), "@") ? userinfo_end(near, at) : at};
    if (!bytes_begins_any_case(word, "basic ") && !bytes_begins_any_case(word, "bearer ")) return (struct span){0};
    const size_t start = until(text, at, "") + 1, end = until(text, start, "\"'");
    size_t lower = start + 1;
    while (lower < end && (islower(text.data[lower]) || is_at(text, lower, ",."))) lower++;
    return end - start >= 8 && lower < end ? (struct span){start, end} : (struct span){0};
}

static struct span secret_next(struct bytes text, size_t from) {
    for (size_t i = from; i < text.size; i++) {
        struct span span = {0};
        if (text.data[i] == ':' && bytes_begins(part_of(text, i, text.size), "://")) {
            span = url_secret(text, i + 3);
        } else if (text.data[i] == ':' || text.data[i] == '=') {
            span = value_secret(text, i);
        } else if (text.data[i] == '@') {
            const size_t end = host_end(text, i + 1);
            if (end > i + 1 && is_at(text, end, ":|") && until(text, end + 1, "") > end + 1 &&
                !(i == from && port_end(text, end) > end))
                span = (struct span){end + 1, until(text, end, "")};
        } else if (i == 0 || text.data[i - 1] <= ' ' || text.data[i - 1] == '"') {
            span = word_secret(text, i);
        }
        if (span.end > span.at) return span;
    }
    return (struct span){0};
}

struct bytes credentials_hide(struct bytes text, struct arena *arena) {
    uint8_t *out = NULL;
    size_t size = 0, done = 0;
    for (struct span span; (span = secret_next(text, done)).end > 0; done = span.end) {
        /* A secret has a byte or more. */
        if (!out && !(out = arena_take(arena, strlen(HIDDEN) * text.size))) return bytes_of(NULL, 0);
        memcpy(out + size, text.data + done, span.at - done);
        size += span.at - done;
        memcpy(out + size, HIDDEN, sizeof HIDDEN - 1);
        size += sizeof HIDDEN - 1;
    }
    if (!out) return text;
    memcpy(out + size, text.data + done, text.size - done);
    return bytes_of(out, size + text.size - done);
}

/* Finds the site with which a cell may begin, and returns where its account begins. */
static size_t site_take(struct bytes cell, struct bytes *site) {
    const size_t colon = until(cell, 0, ":@"), host = bytes_begins(part_of(cell, colon, cell.size), "://") ? colon + 3 : 0;
    const size_t end = host_end(cell, host), path = port_end(cell, end), next = until(cell, path, LOGIN_ENDS);
    const size_t user = host > 0 ? userinfo_end(cell, host) : host;
    if (user > host && !is_listed(cell, user) && !is_at(cell, path, "/")) {
        *site = part_of(cell, user + 1, host_end(cell, user + 1));
        return host;
    }
    const struct bytes name = part_of(cell, host, end);
    const size_t mail = until(cell, MIN(next + 1, cell.size), LOGIN_ENDS "@");
    const bool listed = is_at(cell, path, "/") || (is_at(cell, mail, "@") && is_at(cell, host_end(cell, mail + 1), LOGIN_ENDS));
    if (host == 0 &&
        !(next < cell.size && !is_at(cell, end, "@") && listed && memchr(name.data, '.', name.size) && reading_top_known(name)))
        return 0;
    *site = name;
    return MIN(next + 1, cell.size);
}

struct credentials_login credentials_login(struct bytes cell) {
    struct credentials_login login = {0};
    const size_t angle = line_until(cell, 0, ":;|@<");
    size_t at = is_at(cell, angle, "<") && bytes_ends(cell, ">") ? angle + 1 : bytes_begins_any_case(cell, "mailto:") ? 7 : 0;
    if (at == 0) at = site_take(cell, &login.site);
    size_t end = until(cell, at, LOGIN_ENDS "@>");
    if (is_at(cell, end, "@") && !(login.site.size > 0 && login.site.data == cell.data + end + 1)) end = host_end(cell, end + 1);
    login.account = part_of(cell, at, end);
    login.more = end < cell.size && !is_at(cell, end, ">");
    return login;
}
