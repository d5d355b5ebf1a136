#include "node/access/token_settings.h"

#include <string.h>
#include <strings.h>

#define LOOKUP_RATE  5000
#define NO_SIGHTINGS "# This token reports no sightings: that needs one from `comity token add --sightings`.\n"
#define COPIES       "# The tool keeps copies, and does not learn of recalls: let it expire them, or reload all regularly.\n"
#define MISP_FEED(path)                                                                                                            \
    "# Sync Actions, Feeds, Add Feed:\n"                                                                                           \
    "Input source:  Network\n"                                                                                                     \
    "Source format: MISP Feed\n"                                                                                                   \
    "URL:           $U" path "\n"                                                                                                  \
    "Headers:       Authorization: Bearer $T\n"                                                                                    \
    "Distribution:  Inherit from feed\n"

/* Configuration templates for tools that connect to this node with a token. In a template, $U stands for the node's address, $N for
   the token's name, $T for the token, $S for whether the token may report sightings (true or false), and $! for a line that says so
   if it may not. */
static const struct token_tool {
    const char *name;
    unsigned routes; /* all by which the manual connects this tool */
    const char *text;
} tools[] = {
    {"wazuh", TOKEN_MISP_API,
     "<!-- In /var/ossec/etc/ossec.conf, with the script of the MISP project's wazuh-integration: -->\n"
     "<integration>\n"
     "  <name>custom-misp_file_hashes.py</name>\n"
     "  <hook_url>$U</hook_url>\n"
     "  <api_key>$T</api_key>\n"
     "  <group>syscheck</group>\n"
     "  <rule_id>554</rule_id>\n"
     "  <alert_format>json</alert_format>\n"
     "  <options>{\"push_sightings\": $S}</options>\n"
     "</integration>\n"},
    {"graylog", TOKEN_MISP_API,
     "# A data adapter of the type HTTP JSONPath:\n"
     "Lookup URL:            $U/attributes/restSearch?to_ids=1&limit=1&exactValue=${key}\n"
     "Single value JSONPath: $.response.Attribute[0].category\n"
     "HTTP headers:          Authorization: $T\n"
     "# Graylog's URL allowlist has to permit that URL with any key.\n"},
    {"splunk", TOKEN_MISP_API | TOKEN_TAXII,
     "# A MISP instance in the app misp42:\n"
     "MISP URL:     $U\n"
     "MISP API key: $T\n$!"},
    {"elastic", TOKEN_MISP_API | TOKEN_TAXII,
     "# The integration MISP (ti_misp):\n"
     "MISP URL:       $U\n"
     "MISP API token: $T\n"
     "# Its rules alert on every attribute, also on never-block values. So in the advanced options of each stream:\n"
     "MISP API Filters: to_ids: 1\n" COPIES},
    {"cortex", TOKEN_MISP_API,
     "# The analyzer MISP:\n"
     "url: $U\n"
     "key: $T\n"},
    {"intelmq", TOKEN_MISP_API,
     "# The parameters of intelmq.bots.experts.misp.expert:\n"
     "misp_url: $U\n"
     "misp_key: $T\n"},
    {"misp2sentinel", TOKEN_MISP_API,
     "# In config.py. The filter as shipped asks for a workflow tag, which no event here has.\n"
     "misp_domain = '$U'\n"
     "misp_key = '$T'\n"
     "misp_verifycert = 'web.crt'\n"
     "misp_event_filters = {'published': 1, 'publish_timestamp': '14d', 'includeEventTags': True}\n" COPIES},
    {"zeek", TOKEN_MISP_API,
     "# In local.zeek, with the package zeekjs-misp:\n"
     "redef MISP::url = \"$U\";\n"
     "redef MISP::api_key = \"$T\";\n"
     "# The default of 90 days goes by an event's own date, and so misses old events that have just arrived.\n"
     "redef MISP::attributes_search_interval = 0secs;\n$!" COPIES},
    {"pymisp", TOKEN_MISP_API,
     "from pymisp import PyMISP\n"
     "misp = PyMISP('$U', '$T', ssl='web.crt')\n$!"},
    {"misp", TOKEN_MISP_FEED,
     "# This feed carries the recalls of your agency's events too. For the MISP in which your agency writes them, use --for\n"
     "# misp-source: this feed would overwrite them there.\n" MISP_FEED("/misp/others")},
    {"misp-source", TOKEN_MISP_FEED, MISP_FEED("/misp")},
    {"opencti", TOKEN_TAXII | TOKEN_MISP_FEED | TOKEN_MISP_API,
     "# Data, Ingestion, TAXII Feeds:\n"
     "TAXII server URL:    $U/taxii2/api/\n"
     "TAXII version:       TAXII 2.1\n"
     "TAXII collection:    all\n"
     "Authentication type: Bearer token\n"
     "Token:               $T\n"},
    {"crowdsec", TOKEN_CROWDSEC,
     "# In the configuration of a bouncer. Give each bouncer a token of its own.\n"
     "# crowdsec-firewall-bouncer 0.0.25 with nftables blocks only the first address of a network.\n"
     "# Traefik's plugin: crowdsecMode: stream. In live mode it turns visitors away above the token's --rate.\n"
     "api_url: $U/\n"
     "api_key: $T\n"},
    {"firewall", TOKEN_LISTS,
     "# Lists with one value a line, for pfSense, OPNsense, FortiGate, Palo Alto and others. HTTP Basic authentication:\n"
     "Addresses: $U/lists/ipv4.txt\n"
     "           $U/lists/ipv6.txt\n"
     "           $U/lists/all.pfsense\n"
     "Names:     $U/lists/domain.txt\n"
     "URLs:      $U/lists/url.txt\n"
     "           $U/lists/url.paloalto\n"
     "           $U/lists/url.fortinet\n"
     "# Add ?limit=N if the firewall holds only so many: it gets the values with the best scores.\n"
     "User:      $N\n"
     "Password:  $T\n"},
};

const struct token_tool *token_tool_find(struct bytes name) {
    for (size_t i = 0; i < countof(tools); i++)
        if (name.size == strlen(tools[i].name) && strncasecmp((const char *)name.data, tools[i].name, name.size) == 0)
            return &tools[i];
    return NULL;
}

unsigned token_tool_routes(const struct token_tool *tool) { return tool ? tool->routes : 0; }

unsigned token_tool_rate(const struct token_tool *tool) {
    const bool looks_up = tool && (strcmp(tool->name, "crowdsec") == 0 || strcmp(tool->name, "graylog") == 0);
    return looks_up ? LOOKUP_RATE : TOKENS_RATE_DEFAULT;
}

void token_settings_write(struct buf *out, const struct token_tool *tool, const struct token *token, const char *secret,
                          struct bytes address) {
    for (const char *at = tool->text; *at; at++) {
        const char letter = at[0] == '$' && at[1] && strchr("UNTS!", at[1]) ? *++at : 0;
        if (letter == 0) buf_put_u8(out, (uint8_t)*at);
        if (letter == 'U') buf_put(out, address);
        if (letter == 'N') buf_put(out, token->name);
        if (letter == 'T') buf_put_text(out, secret);
        if (letter == 'S') buf_put_text(out, token->sightings ? "true" : "false");
        if (letter == '!' && !token->sightings) buf_put_text(out, NO_SIGHTINGS);
    }
}

void token_settings_authority(struct buf *out, const struct token_tool *tool, const char *dir) {
    const bool xml = tool->text[0] == '<';
    buf_put_format(out, "%sThe tool's machine has to trust the certificate authority in %s/web.crt.%s\n", xml ? "<!-- " : "# ", dir,
                   xml ? " -->" : "");
}
