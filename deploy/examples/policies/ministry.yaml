# A foreign or defence ministry: classified material under several authorities, to accredited partners with a treaty. A label is not an
# accreditation: this file only says what the node refuses. Copy it to DIR/policy.yaml. POLICY.md explains every line.
version: 1

# The authorities whose levels are understood. An object that names another authority, or another level, is refused: never guessed, never translated. That a level
# of one state counts for another's is said by agreements that both signed, and nowhere else.
authorities:
  FR: known
  EU: known
  NATO:
    levels: known
    caveats: [ATOMAL]
  # A house's own scale, the lowest first.
  MINISTRY:
    levels: [INTERNAL, RESERVED, CABINET]
    caveats: [MINISTER-ONLY]

own:
  nation: FR
  accreditations:
    FR: SECRET
    EU: S-UE/EU-S
    NATO: NS
    MINISTRY: CABINET
  caveats: [ATOMAL, MINISTER-ONLY]

agencies:
  defence:
    nation: FR
    accreditations: {FR: TRES SECRET, EU: TS-UE/EU-TS, NATO: CTS}
    caveats: [ATOMAL]
  embassy.be:
    nation: FR
    accreditations: {FR: DIFFUSION RESTREINTE, EU: R-UE/EU-R, MINISTRY: RESERVED}
  partner.de:
    nation: DE
    accreditations: {EU: S-UE/EU-S, NATO: NS}
  partner.us:
    nation: US
    accreditations: {NATO: NS}
    label_max: TLP:AMBER+STRICT

clients: [embassy.be]

exits:
  # TLP:RED to one exit, opened by name: the console in the crisis room.
  console: {label_max: TLP:RED}
  search: {label_max: TLP:AMBER}
  feed: closed
  taxii: closed
  live: closed
  hook: closed
  export-stix: {label_max: TLP:AMBER}
  export-list: {label_max: TLP:GREEN}
  export-blocking: {label_max: TLP:GREEN, pap_max: PAP:GREEN}

labels:
  TLP:AMBER: {agreement: needed}
  TLP:AMBER+STRICT: {recipients: named, agreement: needed}
  TLP:RED: {agreement: needed, retention_max: 30 days}
