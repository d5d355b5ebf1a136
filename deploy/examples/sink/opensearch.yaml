# comity-sink for OpenSearch or Elasticsearch. Copy it to /etc/comity-sink/NAME.yaml; comity-sink(8) is the manual.
version: 1

# The agency's nodes, in the order in which they are tried. `comity client show` prints a node's address and key.
nodes:
  - address: tcp://node1.cert.example:7448
    key: 'rq:rM>}U?@Lns47E1%kR.o@n%FcmmsL/@{H8]yf7'
  - address: tcp://node2.cert.example:7448
    key: 'rq:rM>}U?@Lns47E1%kR.o@n%FcmmsL/@{H8]yf7'

key_file: sink.key              # of `comity client keygen`; paths start in this file's folder
# subscription: indicators      # only the objects of this subscription
personal_data: refuse           # or allow: the cluster's files keep deleted data for a while
metrics: 127.0.0.1:9479         # /metrics for Prometheus, without a login
compare_every: 6 hours

opensearch:
  servers: [https://search1.cert.example:9200, https://search2.cert.example:9200]
  index: logs-ti_comity.amber   # Elastic's rules read logs-ti_*; one index for each label
  ca_file: search.crt           # default: the system's authorities
  user: comity-sink
  password_file: search.password
  # api_key_file: search.key    # Elasticsearch's encoded API key, instead of user and password
  # certificate_file: sink.crt  # with key_file: a client certificate
  # key_file: sink.tls.key
