# An agreement between two agencies: cert.b may get indicators and malware for the defence of networks, and gives indicators back.
# `comity agreement propose agreement.yaml` signs it and sends it to the other party; comity-agreement(5) describes each line.
agreement: "Exchange of threat indicators between CERT A and CERT B, 2026"
parties: [self, cert.b]
from: 2026-01-01T00:00:00Z
until: 2031-01-01T00:00:00Z
clauses:
  - from: self
    to: cert.b
    label_max: TLP:AMBER
    kinds: [indicator, malware]
    reshare: with-permission
  - from: cert.b
    to: self
    label_max: TLP:GREEN
    kinds: [indicator]
    reshare: "no"
equivalences:
  - authority: A
    level: RESTRICTED
    counts_as_authority: B
    counts_as_level: LIMITED
