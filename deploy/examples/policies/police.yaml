# A cybercrime unit: records about persons and cases, to named partners only, for stated purposes, never longer than needed. Copy it to
# DIR/policy.yaml and put in your partners' names. POLICY.md explains every line.
version: 1

own:
  nation: NL
  police: yes
  accreditations: {EU: R-UE/EU-R}
  purposes: [crime-prevention, investigation, judicial-proceedings]

authorities:
  EU: known

agencies:
  # Police of other states: may have police data and H0.
  europol:
    police: yes
    accreditations: {EU: C-UE/EU-C}
    purposes: [crime-prevention, investigation]
  bka:
    nation: DE
    police: yes
    accreditations: {EU: R-UE/EU-R}
    purposes: [crime-prevention, investigation, judicial-proceedings]
  # A prosecutor: H1 data stay away from it unless their provider permits.
  prosecutor:
    nation: NL
    police: yes
    purposes: [judicial-proceedings]
  # The national CERT is no police: no police data, no H0, nothing above TLP:AMBER.
  ncsc:
    nation: NL
    label_max: TLP:AMBER
    purposes: [network-defence]

# Nobody gets TLP:GREEN by being pinned alone.
communities:
  law-enforcement: [europol, bka]

exits:
  # Records are read here, by people. No machine takes them further.
  # (The node's own user and root read through `local`, which stays open: `feed` and `search` are those of other users and tokens.)
  search: {label_max: TLP:AMBER+STRICT}
  console: {label_max: TLP:AMBER+STRICT}
  feed: closed
  taxii: closed
  live: closed
  hook: closed
  export-stix: closed
  export-list: {label_max: TLP:GREEN, pap_max: PAP:GREEN}
  export-blocking: {label_max: TLP:GREEN, pap_max: PAP:CLEAR}

labels:
  TLP:GREEN: {recipients: named}
  TLP:AMBER: {recipients: named, retention_max: 365 days}
  TLP:AMBER+STRICT: {recipients: named, retention_max: 365 days, agreement: needed}
  TLP:RED: {retention_max: 90 days, agreement: needed}

purposes: [crime-prevention, investigation, judicial-proceedings, network-defence]
legal_bases: [police-act-8, wpg-art-17, court-order]
