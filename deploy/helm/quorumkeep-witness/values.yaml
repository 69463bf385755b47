# Two values are required: image.repository and tlsSecret. See docs/operations/witnesses.md.

image:
  repository: ""
  # Defaults to the chart's version.
  tag: ""
  pullSecrets: []

# A Secret with tls.crt and tls.key, for the name by which the nodes reach the witness.
tlsSecret: ""

# The output of "quorumkeep audit keys": --set-file trust=clusters.keys. A change needs no restart.
trust: ""

# Further flags of "quorumkeep witness", such as --bucket, and the variables that they need.
args: []
env: []

# The volume holds the witness's key and its latest checkpoints. It survives an uninstall.
storage: {size: 1Gi, className: ""}

service: {type: LoadBalancer, annotations: {}}

resources:
  requests: {cpu: 50m, memory: 256Mi}
  limits: {memory: 256Mi}
