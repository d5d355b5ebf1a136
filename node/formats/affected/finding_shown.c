#include "node/formats/affected/finding_shown.h"

#include "node/base/fields.h"
#include "node/formats/values/cve.h"
#include "node/formats/values/observable.h"

#define URL_BYTES_MAX 500

static const char KNOWN[] =
    "adb adload afp agenttesla amadey amqp android-hummer andromeda asyncrat avalanche azorult bacnet badbox bamital banjori "
    "bashlite bazarloader bedep beebone bumblebee chargen cldap coap cobalt-strike cobaltstrike coinminer conficker corebot "
    "cryptolocker cutwail cwmp danabot darkcomet darkgate dns dnschanger docker dorkbot downadup dridex ebury elasticsearch "
    "emotet expiro flubot formbook freak ftp gafgyt gamarue gameover gootkit gootloader gozi hajime heartbleed icedid imap "
    "ipmi ipp isakmp kaiten kelihos kovter kubernetes latrodectus ldap lethic lockbit locky lokibot lumma m0yv matsnu mdns "
    "memcached mirai modbus mongodb moobot mozi mqtt mssql mylobot mysql nanocore necurs netbios netwire njrat ntp nymaim "
    "phorpiex pikabot plugx poodle pop3 portmapper postgres prometei pseudomanuscrypt pushdo pykspa qakbot qbot qotd qsnatch "
    "raccoon ramnit ranbyus raspberry-robin rdp redis redline remcos rhadamanthys rovnix rsync sality shiz simda sip slp smb "
    "smokeloader smtp snmp socgholish socks socks5systemz ssdp ssh stealc suppobox systembc telnet tftp tinba tofsee triada "
    "trickbot tsunami ubiquiti ursnif vidar vipersoftx virut vnc vo1d vpnfilter wannacry webshell xdmcp xmrig xorddos xworm "
    "zeroaccess zeus zloader ";

static bool has_word(const char *name, struct bytes word) {
    for (const char *at = name; at; at = strchr(at, '-')) {
        at += *at == '-';
        if (strncmp(at, (const char *)word.data, word.size) == 0 && (at[word.size] == 0 || at[word.size] == '-')) return true;
    }
    return false;
}

struct bytes finding_shown_problem(const struct problem_name *name) {
    struct bytes longest = {};
    if (cve_read((uint8_t[CVE_BYTES_MAX]){}, bytes_of_text(name->text)).size > 0) return bytes_of_text(name->text);
    for (struct bytes rest = bytes_of_text(KNOWN); name->text[0] && rest.size > 0;) {
        const struct bytes word = fields_split(&rest, ' ');
        if (word.size > longest.size && has_word(name->text, word)) longest = word;
    }
    return longest;
}

static bool is_at_host(const struct finding *row, struct bytes url) {
    char address[ADDRESS_TEXT_BYTES] = "", name[FINDING_DOMAIN_BYTES];
    if (url.size > URL_BYTES_MAX || !(bytes_begins_any_case(url, "http://") || bytes_begins_any_case(url, "https://")))
        return false;
    for (size_t i = 0; i < url.size; i++)
        if (url.data[i] <= ' ' || url.data[i] == 0x7f) return false;
    (void)fields_split(&url, '/');
    (void)fields_split(&url, '/');
    struct bytes site = fields_split(&url, '/');
    const struct bytes host = bytes_trimmed_of(fields_split(&site, bytes_begins(site, "[") ? ']' : ':'), "[.");
    if (row->address.size > 0) address_text(address, row->address);
    text_cut_copy(name, sizeof name, row->name);
    return host.size > 0 && (site.size == 0 || !memchr(site.data, '@', site.size)) &&
           (bytes_same_any_case(host, address) || bytes_same_any_case(host, name));
}

struct bytes finding_shown_url(const struct finding *row) {
    static const char *const headings[] = {"url", "source.url", "uri", "link", "phish_url", "phishing_url", "sourceurl"};
    for (const struct finding_column *column = row->columns; column < row->columns + row->column_count; column++)
        for (size_t i = 0; i < countof(headings); i++)
            if (bytes_same_any_case(column->name, headings[i]) && is_at_host(row, column->value)) return column->value;
    return bytes_of(nullptr, 0);
}
