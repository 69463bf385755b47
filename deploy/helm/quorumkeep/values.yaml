# Two values have no default, because nobody can guess them: image.repository, and one way to open
# the root key under "seal". docs/operations/kubernetes.md leads through an installation.

image:
  # Where your cluster pulls the image from. deploy/bin/image makes it.
  repository: ""
  # Empty: the version of this chart.
  tag: ""
  # Wins over the tag, such as sha256:0123…
  digest: ""
  pullPolicy: IfNotPresent
  # Names of secrets for a registry that asks for a password.
  pullSecrets: []

# How many nodes run. docs/operations/kubernetes.md says what it means to change this.
replicas: 3

# Whether the members of the cluster follow "replicas": new pods come in by themselves, and those with
# the highest numbers leave before you get fewer. If not, an administrator does that by command.
followReplicas: true

# More nodes, which answer requests like the others but never vote. They make room for more clients
# that use keys. They are pods of the StatefulSet FULLNAME-listener.
listeners:
  # How many run.
  replicas: 0
  # Lets Kubernetes choose how many run, by how much processor time they need. "replicas" does not
  # count then. This needs followReplicas, and the metrics server in your cluster.
  autoscaling:
    enabled: false
    minReplicas: 1
    maxReplicas: 5
    # The aim, in percent of what "resources" requests.
    cpuPercent: 70
  # Empty: the same as for all other nodes.
  resources: {}

# How many nodes form the cluster when it is installed. Never change it afterwards: nodes that
# come later join these.
firstMembers: 3

cluster:
  # For people.
  name: quorumkeep
  # The SPIFFE trust domain of all certificates. It cannot be changed later.
  trustDomain: quorumkeep.local

# The SPIFFE id of the first administrator. Empty: spiffe://TRUST-DOMAIN/admin
admin: ""

# The id of an earlier cluster whose keys you give up, so that empty disks may form a new one.
# See "Empty disks" in docs/operations/operations.md.
abandonCluster: ""

# What opens the root key: see docs/operations/root-of-trust.md. Choose at least one.
seal:
  # The file that "quorumkeep unseal-key" wrote: --set-file seal.unsealKey=unseal-key.pem
  # It is no secret. People have the shares.
  unsealKey: ""
  # A secret with the key "passphrase". For development only.
  passphraseSecret: ""
  # PKCS#11 tokens: {library: /opt/hsm/pkcs11.so, slot: 0}. Bring the library with extraVolumes.
  tokens: []
  # A secret with the key "pin", for all tokens.
  pinSecret: ""

# For backups and the archive: certificates of recovery keys, each under a name of your choice, such as
# --set-file recoveryCertificates.main=recovery.pem. They are no secrets; docs/guides/archive.md explains them.
recoveryCertificates: {}

# Backups by a CronJob. docs/operations/kubernetes.md says what it needs before it can work.
backup:
  # When, as in cron and in UTC, such as "30 2 * * *". Empty: never.
  schedule: ""
  # How many earlier backups stay beside the newest one. Only for those in the volume.
  keep: 7
  # Where else they go: what "quorumkeep backup create --to" takes. {time} in it stands for the time.
  # Empty: the volume claim FULLNAME-backup.
  target: ""
  # Variables for the command, as in a pod, if the target needs any.
  env: []
  # Its service account is FULLNAME-backup. Annotations can give that a role in your cloud, such as
  # {eks.amazonaws.com/role-arn: arn:aws:iam::111122223333:role/backup}
  serviceAccount: {annotations: {}}
  storage:
    # A backup is about as large as the keys, grants and audit records of one node.
    size: 20Gi
    # Empty: the default class of your cluster.
    className: ""

# Lets OTHER Kubernetes clusters encrypt their secrets with this one: see docs/guides/kubernetes-kms.md. Never do
# that for the cluster that these nodes run in, because they need its secrets to start.
kubernetesKms:
  # Their names, such as [production]. Each uses the key kubernetes/NAME. It gets a certificate in the secret
  # FULLNAME-kms-NAME, and its static pod and settings in the ConfigMap of the same name.
  clusters: []
  # Where their machines reach the nodes, such as [keys.example.org:7443].
  nodes: []

certificates:
  # true: cert-manager makes all certificates. false: you make these secrets, each with tls.crt,
  # tls.key (PKCS#8) and ca.crt: FULLNAME-client, and FULLNAME-peer-0, FULLNAME-peer-1 and so on.
  # docs/operations/kubernetes.md lists them all.
  issue: true
  # Who signs the certificates of nodes for clients, and those of clients: {name, kind, group} of a
  # cert-manager issuer. Empty: an authority of this cluster's own.
  clientIssuer: {}
  # Who signs the certificates that nodes show each other. It must not be the same issuer.
  # Empty: an authority of this cluster's own.
  peerIssuer: {}
  # How long certificates are valid, and how long before their end they are renewed.
  duration: 8760h
  renewBefore: 1440h
  # Makes the secret FULLNAME-admin for the first administrator, who may do everything. "helm test"
  # needs it. Turn it off as soon as people have certificates and grants of their own.
  admin: true
  # Certificates are made for this number of nodes, and of listeners if there are any, so that new ones
  # find theirs. No more can run.
  nodes: 9
  # More names by which clients reach the nodes, such as keys.example.org.
  dnsNames: []

# Everything else in the configuration of the nodes, with the names and defaults of
# docs/reference/configuration.md. Example: config.audit.kafka.bootstrapServers
config: {}

# A secret with the key "jaas.conf", if Kafka asks for a password. It has a section KafkaClient.
kafkaLoginSecret: ""

# ERROR, WARN, INFO or DEBUG. Messages with keys in them are never logged.
logLevel: INFO

storage:
  # For the log, the state and the audit records of one node. Kubernetes does not let a chart change
  # this later: enlarge the volume claims instead.
  size: 20Gi
  # Empty: the default class of your cluster. It should be a fast disk.
  className: ""

# A node uses half of the memory limit for the Java heap, and most of the rest for its caches.
resources:
  requests: {cpu: "1", memory: 3Gi}
  limits: {memory: 3Gi}

# Whether a node may run where another one runs already: ScheduleAnyway if there is no other
# place, or DoNotSchedule. In production, use DoNotSchedule for hosts.
spread:
  hosts: ScheduleAnyway
  zones: ScheduleAnyway

nodeSelector: {}
tolerations: []
priorityClassName: ""
podAnnotations: {}

# More variables, volumes and mounts for the nodes, as in a pod.
extraEnv: []
extraVolumes: []
extraVolumeMounts: []

# JSON, Vault's transit API and AWS KMS over HTTPS, on port 7446 of the same services. Callers without a
# certificate can reach this port. networkPolicy.clients holds for it too.
http:
  enabled: false

service:
  type: ClusterIP
  annotations: {}

networkPolicy:
  # Nodes talk only to each other on their own port. This needs a network plugin with policies.
  enabled: true
  # Who reaches the ports for clients, as in "from" of a policy. Empty: everybody, and the
  # certificates decide.
  clients: []
  # Who reads metrics.
  monitoring:
    - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: monitoring}}

# These three need the Prometheus operator, and Grafana with its sidecar for dashboards.
monitoring:
  podMonitor: false
  alerts: false
  dashboard: false
  # Labels by which your Prometheus finds monitors and alerts, such as {release: prometheus}.
  labels: {}
  # Where your people read docs/operations/runbooks.md. Alerts link to it.
  runbooks: docs/operations/runbooks.md
