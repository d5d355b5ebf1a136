#include "node/formats/table/kindwords.h"

#include "node/formats/text/fold.h"
#include "node/formats/text/judgement.h"

#include <string.h>

#define WORDS_BYTES 160 /* size limit of a column's name or a type; a longer text is taken for prose */

#define DOMAIN KINDS_OF(OBSERVABLE_DOMAIN)
#define URL    KINDS_OF(OBSERVABLE_URL)
#define EMAIL  KINDS_OF(OBSERVABLE_EMAIL)

/* Words in column names and types, such as "ip", each with the kinds of value that it stands for. */
static const struct noun {
    const char *word;
    unsigned kinds;
} nouns[] = {
    {"ip", KINDS_ADDRESS},
    {"ips", KINDS_ADDRESS},
    {"ipv4", KINDS_OF(OBSERVABLE_IPV4)},
    {"ipv6", KINDS_OF(OBSERVABLE_IPV6)},
    {"ipaddress", KINDS_ADDRESS},
    {"ipaddresses", KINDS_ADDRESS},
    {"ipaddr", KINDS_ADDRESS},
    {"ip4addr", KINDS_OF(OBSERVABLE_IPV4)},
    {"ip6addr", KINDS_OF(OBSERVABLE_IPV6)},
    {"dstip", KINDS_ADDRESS},
    {"srcip", KINDS_ADDRESS},
    {"cidr", KINDS_ADDRESS},
    {"subnet", KINDS_ADDRESS},
    {"netblock", KINDS_ADDRESS},
    {"domain", DOMAIN},
    {"domains", DOMAIN},
    {"domainname", DOMAIN},
    {"hostname", DOMAIN},
    {"hostnames", DOMAIN},
    {"host", DOMAIN},
    {"hosts", DOMAIN},
    {"fqdn", DOMAIN},
    {"fqdns", DOMAIN},
    {"url", URL},
    {"urls", URL},
    {"uri", URL},
    {"uris", URL},
    {"email", EMAIL},
    {"emails", EMAIL},
    {"emailaddress", EMAIL},
    {"emailsender", EMAIL},
    {"mailfrom", EMAIL},
    {"sender", EMAIL},
    {"md5", KINDS_OF(OBSERVABLE_MD5)},
    {"md5s", KINDS_OF(OBSERVABLE_MD5)},
    {"md5sum", KINDS_OF(OBSERVABLE_MD5)},
    {"sha1", KINDS_OF(OBSERVABLE_SHA1)},
    {"sha1s", KINDS_OF(OBSERVABLE_SHA1)},
    {"sha1sum", KINDS_OF(OBSERVABLE_SHA1)},
    {"sha256", KINDS_OF(OBSERVABLE_SHA256)},
    {"sha256s", KINDS_OF(OBSERVABLE_SHA256)},
    {"sha256sum", KINDS_OF(OBSERVABLE_SHA256)},
    {"sha512", KINDS_OF(OBSERVABLE_SHA512)},
    {"sha512sum", KINDS_OF(OBSERVABLE_SHA512)},
    {"hash", KINDS_HASH},
    {"hashes", KINDS_HASH},
    {"filehash", KINDS_HASH},
    {"checksum", KINDS_HASH},
    /* the nouns for kinds of value again, in German, French, Spanish, Portuguese, Italian, Dutch and Polish */
    {"domäne", DOMAIN},
    {"domänen", DOMAIN},
    {"domaine", DOMAIN},
    {"domaines", DOMAIN},
    {"dominio", DOMAIN},
    {"dominios", DOMAIN},
    {"domínio", DOMAIN},
    {"domínios", DOMAIN},
    {"domini", DOMAIN},
    {"domein", DOMAIN},
    {"domeinen", DOMAIN},
    {"domeinnaam", DOMAIN},
    {"domena", DOMAIN},
    {"domeny", DOMAIN},
    {"courriel", EMAIL},
    {"courriels", EMAIL},
    {"correo", EMAIL},
    {"prüfsumme", KINDS_HASH},
    {"pruefsumme", KINDS_HASH},
    {"prüfsummen", KINDS_HASH},
    {"empreinte", KINDS_HASH},
    {"empreintes", KINDS_HASH},
};

static bool among(const char *word, size_t size, const char *const *list) {
    for (; *list; list++)
        if (strlen(*list) == size && memcmp(*list, word, size) == 0) return true;
    return false;
}

static unsigned noun(const char *word, size_t size) {
    for (size_t i = 0; i < countof(nouns); i++)
        if (strlen(nouns[i].word) == size && memcmp(nouns[i].word, word, size) == 0) return nouns[i].kinds;
    return 0;
}

/* Joins "sha 256" and "e mail" into one word each. */
static void join(char *words) {
    static const char *const pairs[] = {"sha 1", "sha 256", "sha 512", "md 5", "e mail", "ip v4", "ip v6"};
    for (size_t i = 0; i < countof(pairs); i++) {
        char *at = strstr(words, pairs[i]);
        size_t size = strlen(pairs[i]);
        if (!at || (at > words && at[-1] != ' ') || (at[size] != 0 && at[size] != ' ')) continue;
        char *space = strchr(at, ' ');
        memmove(space, space + 1, strlen(space));
    }
}

/* The nouns that stand for values of any kind, and for places. */
static const char *const any[] = {"ioc",         "iocs",     "indicator", "indicators", "observable",
                                  "observables", "artifact", "artefact",  NULL};
static const char *const places[] = {"c2", "c2s", "cnc", NULL};

/* A capital begins a new word, as in "dstIp", unless the letters make a noun only together, as in "IoC" or "CnC". */
static bool words_of(char words[static WORDS_BYTES], struct bytes name) {
    char whole[WORDS_BYTES];
    if (!fold(words, WORDS_BYTES, name, true)) return false;
    (void)fold(whole, sizeof whole, name, false);
    char *to = words;
    for (const char *from = words, *run = whole; *run;) {
        const size_t size = strcspn(run, " ");
        const bool known = noun(run, size) || among(run, size, any) || among(run, size, places);
        for (size_t letters = 0; letters < size; from++) {
            letters += *from != ' ';
            if (*from != ' ' || !known) *to++ = *from;
        }
        run += size + (run[size] == ' ');
        if (*from == ' ') *to++ = *from++;
    }
    *to = 0;
    join(words);
    return words[0] != 0;
}

/* Returns the union of two sets of kinds, except that a specific hash kind replaces "any hash": "MD5 hash" means only MD5. */
static unsigned narrowed(unsigned kinds, unsigned more) {
    if ((kinds & KINDS_HASH) == KINDS_HASH && (more & KINDS_HASH)) return (kinds & ~KINDS_HASH) | more;
    if ((more & KINDS_HASH) == KINDS_HASH && (kinds & KINDS_HASH)) return kinds;
    return kinds | more;
}

/* Moves *word to the next word and returns its size; 0 at the end. */
static size_t next(const char **word) {
    while (**word == ' ') ++*word;
    return strcspn(*word, " ");
}

/* If a column's name or a type names only a TLS fingerprint ("ja3_md5", "SSL certificate SHA-1"), returns that fingerprint's bit
   for a set of kinds. Otherwise, as for "certificate issuer", returns 0. */
static unsigned fingerprint_kind(struct bytes name, const char *words) {
    static const char *const fillers[] = {"hash", "hashes", "fingerprint", "fingerprints", "digest", "value",
                                          "s",    "client", "server",      "intel",        "c2",     NULL};
    const enum tlsprint print = tlsprint_named(name);
    if (print == TLSPRINT_NONE || print == TLSPRINT_OTHER) return 0;
    for (size_t size; (size = next(&words)) > 0; words += size)
        if (!(noun(words, size) & KINDS_HASH) && !among(words, size, fillers) && !tlsprint_named(bytes_of(words, size))) return 0;
    return KINDS_PRINT(print);
}

enum kindwords_said kindwords_type(struct bytes type, unsigned *kinds) {
    /* Filler words, which do not change the kind of value that a name refers to. */
    static const char *const fillers[] = {
        "address", "addr",    "name",      "value",       "port",        "path",       "dst",         "src",   "intel",
        "type",    "file",    "source",    "dest",        "indicator",   "observable", "destination", "full",  "host",
        "range",   "adresse", "dirección", "direccion",   "endereço",    "endereco",   "indirizzo",   "adres", "nom",
        "de",      "d",       "di",        "electrónico", "electronico", NULL};
    static const char *const others[] = {
        "file",        "filename",      "filenames", "filepath", "path",    "mutex", "mutant",  "command", "commandline",
        "registry",    "regkey",        "cve",       "yara",     "sigma",   "snort", "ja3",     "ja3s",    "imphash",
        "ssdeep",      "tlsh",          "pdb",       "process",  "service", "name",  "text",    "link",    "description",
        "certificate", "x509",          "serial",    "user",     "asn",     "phone", "bitcoin", "btc",     "wallet",
        "package",     "vulnerability", "tool",      "comment",  "email",   "pipe",  "port",    "string",  "windows",
        "other",       "technique",     "malware",   NULL};
    /* These begin a note behind the type: "Domain used by a loader". */
    static const char *const joints[] = {"used", "seen", "hosting", "serving", "associated", "related", "contacted", NULL};
    /* Words that name a kind of value only if they are the whole name of a column or type. */
    static const struct noun alone[] = {{"address", KINDS_ADDRESS},    {"addr", KINDS_ADDRESS},     {"network", KINDS_ADDRESS},
                                        {"intel addr", KINDS_ADDRESS}, {"file", KINDS_HASH},        {"ioc", KINDS_ANY},
                                        {"indicator", KINDS_ANY},      {"cve", KINDS_CVE},          {"cves", KINDS_CVE},
                                        {"cve id", KINDS_CVE},         {"vulnerability", KINDS_CVE}};
    char words[WORDS_BYTES];
    *kinds = 0;
    if (!words_of(words, type)) return KINDWORDS_UNKNOWN;
    if ((*kinds = fingerprint_kind(type, words)) != 0) return KINDWORDS_KINDS;
    for (size_t i = 0; i < countof(alone); i++)
        if (strcmp(words, alone[i].word) == 0) {
            *kinds = alone[i].kinds;
            return KINDWORDS_KINDS;
        }
    bool foreign = false, other = false, threat = false, note = false;
    const char *word = words;
    for (size_t size; !note && (size = next(&word)) > 0; word += size) {
        const unsigned more = noun(word, size);
        const bool threatens = judgement_threat(bytes_of(word, size));
        if (more) *kinds = narrowed(*kinds, more);
        note = among(word, size, joints);
        foreign = foreign || (!more && !threatens && !note && !among(word, size, fillers));
        other = other || among(word, size, others);
        threat = threat || threatens;
    }
    if (*kinds && !foreign && !note) return KINDWORDS_KINDS;
    /* Other words may say whose hash it is ("implant_SHA256"), unless they name something that is no indicator. */
    const bool algorithm = (*kinds & KINDS_HASH) == *kinds && *kinds != KINDS_HASH;
    if (*kinds && (algorithm || !foreign) && kindwords_column(type) != 0) return KINDWORDS_KINDS;
    if (threat && !*kinds) return KINDWORDS_THREAT;
    return other || *kinds ? KINDWORDS_OTHER : KINDWORDS_UNKNOWN;
}

unsigned kindwords_column(struct bytes name) {
    /* Words in a column's name that show that the column holds no indicator values, but for example a property of the value, the
       report that named it, or somebody other than the attacker. */
    static const char *const others[] = {
        "status",     "type",       "types",       "use",        "usage",        "purpose",     "count",       "counts",
        "number",     "total",      "port",        "ports",      "asn",          "country",     "city",        "region",
        "owner",      "org",        "isp",         "registrar",  "registrant",   "registry",    "age",         "rank",
        "score",      "date",       "time",        "created",    "creation",     "updated",     "expiry",      "expiration",
        "registered", "seen",       "reference",   "references", "ref",          "refs",        "report",      "reports",
        "detail",     "details",    "link",        "links",      "permalink",    "referrer",    "referer",     "family",
        "category",   "id",         "ids",         "version",    "title",        "subject",     "body",        "length",
        "size",       "victim",     "victims",     "target",     "targets",      "targeted",    "affected",    "internal",
        "client",     "legitimate", "benign",      "clean",      "whitelist",    "whitelisted", "allowlist",   "mac",
        "bitcoin",    "btc",        "wallet",      "contact",    "abuse",        "reporter",    "submitter",   "screenshot",
        "protocol",   "provider",   "virustotal",  "vt",         "scan",         "analysis",    "sandbox",     "urlscan",
        "imphash",    "ssdeep",     "tlsh",        "reputation", "verdict",      "blog",        "article",     "news",
        "serial",     "thumbprint", "certificate", "signature",  "algorithm",    "method",      "path",        "comment",
        "note",       "notes",      "description", "opfer",      "geschädigter", "betroffen",   "betroffene",  "victime",
        "victimes",   "víctima",    "víctimas",    "victima",    "vítima",       "vittima",     "slachtoffer", "ofiara",
        "intern",     "interne",    "interna",     "interno",    "kontakt",      "contacto",    "contato",     "contatto",
        "melder",     "anzahl",     "feed",        NULL};
    char words[WORDS_BYTES];
    unsigned kinds = 0;
    bool named = false, source = false;
    if (!words_of(words, name)) return 0;
    if ((kinds = fingerprint_kind(name, words)) != 0) return kinds;
    const char *word = words;
    for (size_t size; (size = next(&word)) > 0; word += size) {
        unsigned more = noun(word, size);
        if (!more && among(word, size, others)) return 0;
        if (among(word, size, any)) more = KINDS_ANY;
        if (among(word, size, places)) more = KINDS_PLACE;
        named = named || (size == 4 && memcmp(word, "name", 4) == 0);
        source = source || (size == 6 && memcmp(word, "source", 6) == 0);
        /* A specific word narrows a general one such as "C2": the column "C2 IP" holds only addresses, and "C2 domain" only domain
           names. */
        if (kinds == KINDS_PLACE && more && (more & ~KINDS_PLACE) == 0) kinds = 0;
        if (more != KINDS_PLACE || kinds == 0) kinds = narrowed(kinds, more);
    }
    if (fold_find(words, "c c") || fold_find(words, "command and control")) kinds = kinds ? kinds : KINDS_PLACE;
    if ((kinds & KINDS_HASH) && !(kinds & ~KINDS_HASH) && tlsprint_named(name)) return 0;
    if (named && !(kinds & DOMAIN)) return 0;  /* "File name" is not a column of values, unlike "Domain name" */
    return source && kinds == URL ? 0 : kinds; /* a source URL is the report's address, not an indicator */
}

const char *kindwords_text(unsigned kinds) {
    static const struct noun texts[] = {
        {"IPv4 addresses", KINDS_OF(OBSERVABLE_IPV4)},
        {"IPv6 addresses", KINDS_OF(OBSERVABLE_IPV6)},
        {"IP addresses", KINDS_ADDRESS},
        {"domains", DOMAIN},
        {"URLs", URL},
        {"e-mail addresses", EMAIL},
        {"MD5 hashes", KINDS_OF(OBSERVABLE_MD5)},
        {"SHA-1 hashes", KINDS_OF(OBSERVABLE_SHA1)},
        {"SHA-256 hashes", KINDS_OF(OBSERVABLE_SHA256)},
        {"SHA-512 hashes", KINDS_OF(OBSERVABLE_SHA512)},
        {"hashes", KINDS_HASH},
        {"CVE numbers", KINDS_CVE},
        {"addresses, domains and URLs", KINDS_PLACE},
        {"domains and IP addresses", DOMAIN | KINDS_ADDRESS},
    };
    const enum tlsprint print = kinds_print(kinds);
    if (kinds == KINDS_PRINT(print) && tlsprint_kind(print)->plural) return tlsprint_kind(print)->plural;
    for (size_t i = 0; i < countof(texts); i++)
        if (texts[i].kinds == kinds) return texts[i].word;
    return "values of any kind";
}
