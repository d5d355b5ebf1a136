# shellcheck shell=bash disable=SC2154,SC2086 # demo.sh sets the variables, and the agencies' names have no blanks
# weeks: the invented work of the three agencies, which demo.sh reads in. All names and addresses are reserved for examples.

act() { as "$@" >"$work/act.out" 2>"$work/act.err" || fail "$1 $2: $(cat "$work/act.out" "$work/act.err")"; }
soon() { quiet=1 wait_for 60 "$@"; }
has_matter() { [ "$(as "$1" matter list --kind "$2" --json | jq '.matters | length')" -ge "${3:-1}" ]; }
id_of() { as "$1" search "$2" --json 2>/dev/null | jq -r 'select(.object) | .object.id' | head -n 1; }

later() { # hours ago
    kill "${pid[@]}"
    wait "${pid[@]}"
    hours_ago=$1
    nodes_start
    for node in $A $B $C; do soon "$node is linked again" linked "$node"; done
}

# report AGENCY LABEL TO TITLE SUMMARY VALUE...
report() {
    local to=(--to "$3")
    [ "$3" != all ] || to=(--to-all)
    [ -z "${own_source:-}" ] || to+=(--own-source "$own_source")
    act "$1" publish - --tlp "$2" "${to[@]}" --title "$4" --summary "$5" < <(printf '%s\n' "${@:6}")
}
seen() { # agency, value...
    for value in "${@:2}"; do
        soon "$1 has $value" as "$1" search "$value"
        act "$1" sighting "$(id_of "$1" "$value")" --seen
    done
}
asks() { # asker, asked, value, question; sets `request`
    act "$1" request send --to "$2" --kind context --deadline 3d --about "$3" --text "$4" --json
    request=$(jq -r .id "$work/act.out")
    soon "$2 is asked" as "$2" request show "$request"
}

# An actor, its campaign, two programs, their indicators and techniques.
nightfall() {
    jq -n --arg now "$(date -u -d "$hours_ago hours ago" +%Y-%m-%dT%H:%M:%S.000Z)" '
        def id($type; $n): "\($type)--7d0e5c1a-3b44-4c6f-9a21-\(100000000000 + $n)";
        def thing($type; $n): {type: $type, spec_version: "2.1", id: id($type; $n), created: $now, modified: $now} + .;
        def link($from; $verb; $to): {relationship_type: $verb, source_ref: $from.id, target_ref: $to.id};
        ({name: "Grey Heron"} | thing("intrusion-set"; 1)) as $actor | ({name: "Nightfall"} | thing("campaign"; 2)) as $campaign |
        (["Reedbed", "Mudflat"] | to_entries |
            map(.key as $n | {name: .value, is_family: true} | thing("malware"; 3 + $n))) as $tools |
        ([["T1566.002", "Spearphishing Link", "initial-access"], ["T1485", "Data Destruction", "impact"]] | to_entries |
            map(.key as $n | .value | {name: .[1], external_references: [{source_name: "mitre-attack", external_id: .[0]}],
                kill_chain_phases: [{kill_chain_name: "mitre-attack", phase_name: .[2]}]} |
                thing("attack-pattern"; 5 + $n))) as $steps |
        ([("grid", "meter", "billing", "vpn", "mail" | "domain-name:value = \u0027\(.)-login.example"),
          (17, 18, 19 | "ipv4-addr:value = \u0027198.51.100.\(.)")] | to_entries |
            map(.key as $n | {pattern: "[\(.value)\u0027]", pattern_type: "stix", valid_from: $now} |
                thing("indicator"; 10 + $n))) as $values |
        ([link($campaign; "attributed-to"; $actor), (($tools + $steps)[] | link($campaign; "uses"; .)),
          ($values[:5][] | link(.; "indicates"; $tools[0])), ($values[5:][] | link(.; "indicates"; $tools[1]))] | to_entries |
            map(.key as $n | .value | thing("relationship"; 30 + $n))) as $links |
        {type: "bundle", id: id("bundle"; 0), objects: ([$actor, $campaign] + $tools + $steps + $values + $links)}'
}

# --- settings ---
for node in $A $B $C; do
    sed -i '/^web\.second_factor:/d; /^backup\.other_means:/d' "$work/$node/comity.yaml"
    echo "web.second_factor: optional" >>"$work/$node/comity.yaml"
    echo "backup.other_means: true" >>"$work/$node/comity.yaml" # these nodes are weeks old, and are thrown away
    printf 'version: 1\nexits: {console: {own_records: yes}}\n' >"$work/$node/policy.yaml"
done
echo "agencies: {$B: {hit_no_hit: yes}}" >>"$work/$A/policy.yaml"
echo "agencies: {$A: {hit_no_hit: yes}}" >>"$work/$B/policy.yaml"
echo "portal.north.example" >>"$work/$A/never-block.txt"
mkdir -p "$work/$A/lists/shared-hosting"
jq -n '{name: "Shared hosting", description: "Many customers share these names.", version: 1, type: "hostname",
        matching_attributes: ["domain", "hostname"], list: ["pages.example"]}' >"$work/$A/lists/shared-hosting/list.json"
echo "never_block: {warninglists: $work/$A/lists, flag: all}" >>"$work/$A/policy.yaml"

say "   four weeks ago"
later 690
report $B green all "False parcel fees by text message" "The links lead to copies of a carrier's payment page." \
    parcel-{fee,track,customs,redelivery}.example
report $A green all "Scans for a flaw in VPN gateways" "These hosts have probed gateways since the advisory." \
    vpn-probe-{1..6}.example
seen $A parcel-fee.example
say "   three weeks ago"
later 520
report $C green all "Tax refund phishing" "Mails promise a refund, and ask for the bank's login." refund-{tax,office,portal}.example
report $A green all "A loader in false invoices" "The attachment fetches its second stage from these hosts." \
    invoice-{cdn,files}.example
seen $C invoice-cdn.example
say "   two weeks ago"
later 350
report $B amber "$A,$C" "Shops that never deliver" "Reported by victims; one group seems to run them." \
    {bikes,phones,tools,garden,toys,watches,shoes}-outlet.example https://portal.north.example/files/offer.html
seen $A phones-outlet.example refund-tax.example
say "   last week"
later 195
report $A green all "Password spraying against mail servers" "Slow attempts, from rented servers." spray-{1..4}.example
report $C green all "False job offers to civil servants" "The forms collect service numbers." careers-{state,ministry}.example
seen $B spray-2.example
asks $B $A spray-2.example "This host came up in a case. Since when do you see it?"
later 186
act $A request answer "$request" --text "Since the start of the month, at three of our constituents."
say "   this week"
later 9
nightfall >"$work/nightfall.json" || fail "the report on Nightfall"
act $B publish "$work/nightfall.json" --tlp amber --to "$A,$C" --title "Nightfall: a second wave against energy suppliers" \
    --summary "Since Monday, **Grey Heron** has sent links to copies of two suppliers' login pages. They install the loader \
Reedbed; one victim found the wiper Mudflat three days later."
# The police have told the ministry of another page on that portal, under TLP:AMBER.
own_source="mails to our staff" report $C green all "Pages that copy the portal of $A" \
    "They ask constituents to renew a certificate." \
    https://portal.north.example/renew.html cert-renewal.example north-portal.example north-{login,renew}.pages.example
report $A green all "Servers of the loader Reedbed" "From our analysis of two samples." reedbed-{a,b,c,d,e}.example
report $A amber "$B,$C" "Suspected relay hosts" "Not confirmed yet." relay-{1..3}.example
seen $A grid-login.example vpn-login.example cert-renewal.example
seen $B reedbed-a.example reedbed-c.example
seen $C reedbed-a.example
asks $A $B grid-login.example "Do you know who rented this domain?"
act $B request answer "$request" --text "A reseller abroad; we have asked for its records."
asks $C $A reedbed-b.example "One of our offices called this host once. How bad is that?"
later 5
act $A request answer "$request" --text "Isolate the machine: the host only talks to infected ones."
act $A publication recall relay-1.example --reason "These hosts belong to a research project." --json
erased() { as $A publication show "$1" --json | jq -e '[.readers[].state] == ["erased", "erased"]'; }
soon "both recipients have erased what $A recalled" erased "$(jq -r .id "$work/act.out")"

# A conversation: the CERT proposes a value for the police's report, and both have more to say today.
says() { # agency, the other agency, command...; sets `comment`
    act "$1" comment "${@:3}" --json
    comment=$(jq -r .id "$work/act.out")
    soon "$2 has the comment" as "$2" get "$comment"
}
act $B publication show grid-login.example --json
story=$(jq -r .cover "$work/act.out")
says $A $B add "$story" --text "Two of our constituents got these mails. We have reached both; nobody entered a password."
says $B $A add "$comment" --text "Thank you. Please keep the mails with their headers: we will ask for them."

say "   today"
later 0
says $A $B propose "$story" --value outage-login.example --text "Today's mails link to this name. It is on the same server."
says $B $A dispute "$(id_of $B reedbed-e.example)" --value reedbed-f.example --text "A typing error? Our sample calls reedbed-f."
act $A group create nightfall --tlp-max amber
act $A group add nightfall $B
report $A amber group:nightfall "Operation Nightfall: servers to seize" "For the joint action on Friday." \
    nightfall-{panel,drop}.example
cat >"$work/agreement.yaml" <<END
agreement: Police cooperation
parties: [self, $B]
clauses: [{from: any, to: any, label_max: TLP:RED, reshare: with-permission}]
hit_no_hit: {kinds: [domain, person, phone]}
END
act $A agreement propose "$work/agreement.yaml" --json
soon "$B signs the agreement" as $B agreement sign "$(jq -r .id "$work/act.out")"
grounds=(--purpose investigation --legal-basis "order 7" --retain-until 365d)
for node in $A $B; do
    act "$node" case open Nightfall --tlp amber "${grounds[@]}" --text "Attacks on energy suppliers."
    act "$node" case add Nightfall --value nightfall-panel.example --value "+43 660 555 0123"
done
act $B case add Nightfall --value "Anna Example 1980-03-04"
soon "$B offers its case" as $B hit offer Nightfall --to $A
soon "$A gets a hit" as $A hit ask Nightfall nightfall-panel.example
act $B publish - --format csv --tlp amber --to $A --personal "${grounds[@]}" \
    <<<$'name,date_of_birth,phone,passport\nAnna Example,1980-03-04,+43 660 555 0123,P0000000'
act $B publish "$root/deploy/demo/portrait.png" --file --about "Anna Example" --linked-to "$(id_of $B +436605550123)" \
    --tlp amber --to $A "${grounds[@]}"
# The oldest urgent alert stands first in the inbox, so this one has the tour.
tries="**Things to try in this demo**

- Look up \`https://www.cert-renewal.example/a\`, or Anna Example
- Read the report on Nightfall, and its graph
- Accept the proposal under News
- Answer the request, and decide on the quarantine
- Share two values with a title, then recall them under Sent
- Add Anna Example, born 1980-03-04, to the case Nightfall, and ask hit/no-hit
- Print The week"
act $C alert send --kind warning --no-person --urgent --tlp green --to "$A,$B" --text "$tries"
soon "$A has the tour" has_matter $A alert
soon "$B has the tour" has_matter $B alert
act $B alert send --kind wanted --urgent --about "$(id_of $B +436605550123)" --tlp amber --to $A --personal "${grounds[@]}" \
    --text "Rented the servers of Nightfall. Do not contact her provider."
act $C observed start --purpose "find break-ins"
as $C match --remember - <<<"10.0.0.7 GET http://invoice-portal.example/load 200" >/dev/null 2>&1
report $B amber "$A,$C" "A further host of the invoice loader" "Found on a seized server." invoice-portal.example
asks $B $A reedbed-d.example "This came up in a case of ours. What else do you know?"
asks $A $B 198.51.100.17 "Do you have a sample of the wiper?"

soon "$A has its alerts" has_matter $A alert 2
soon "$C finds a new indicator in its earlier logs" has_matter $C seen
