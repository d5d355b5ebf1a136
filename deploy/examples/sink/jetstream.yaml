# comity-sink for NATS JetStream. Copy it to /etc/comity-sink/NAME.yaml; comity-sink(8) is the manual.
version: 1

# The agency's nodes, in the order in which they are tried. `comity client show` prints a node's address and key.
nodes:
  - address: tcp://node1.cert.example:7448
    key: 'rq:rM>}U?@Lns47E1%kR.o@n%FcmmsL/@{H8]yf7'

key_file: sink.key              # of `comity client keygen`; paths start in this file's folder
metrics: 127.0.0.1:9480         # /metrics for Prometheus, without a login

jetstream:
  servers: [tls://nats1.cert.example:4222, tls://nats2.cert.example:4222, tls://nats3.cert.example:4222]
  stream: COMITY_AMBER          # one stream for each label
  subject: comity.amber
  copies: 3                     # when the sink creates the stream
  ca_file: nats.crt             # trusted beside the system's authorities
  credentials_file: sink.creds  # or user and password_file, or token_file
