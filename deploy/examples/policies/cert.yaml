# A national CERT: much goes out, quickly, to a wide community; little of it is secret. Copy it to DIR/policy.yaml, put in the names
# under which your partners are pinned (`comity trust list`), and check it: `comity policy check`. POLICY.md explains every line.
version: 1

own:
  nation: PL
  purposes: [network-defence, incident-response, research]

# The agencies that TLP:GREEN may reach. Once this section is there, nobody else gets it.
communities:
  national-csirts: [cert.at, cert.ee, csirt.fr]
  sector: [energy-isac, bank-isac]

# Hospitals and ministries that this CERT serves: TLP:AMBER from others may be passed on to them.
clients: [health-csirt, gov-soc]

agencies:
  cert.at: {nation: AT}
  cert.ee: {nation: EE}
  csirt.fr: {nation: FR}
  # A vendor that helps with incidents: nothing above TLP:GREEN, and nothing for other purposes.
  vendor-lab:
    label_max: TLP:GREEN
    purposes: [incident-response]

exits:
  # The collection that partners poll, and the list that the resolvers load.
  taxii: {label_max: TLP:AMBER, pap_max: PAP:AMBER}
  export-list: {label_max: TLP:GREEN, pap_max: PAP:GREEN}
  export-blocking: {label_max: TLP:AMBER, pap_max: PAP:GREEN}
  # The page on the Internet.
  export-stix: {label_max: TLP:CLEAR, world: yes}
  hook: closed

labels:
  TLP:AMBER:
    retention_max: 180 days
  TLP:AMBER+STRICT:
    recipients: named
    retention_max: 90 days

purposes: [network-defence, incident-response, research]
legal_bases: [nis2-art-29, consent]
