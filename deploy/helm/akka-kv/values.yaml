# If the repository is empty, build deploy/Dockerfile and push the image to your registry.
# The tag is required, except in the chart of a release, where it defaults to the release's version.
image:
  repository: ""
  tag: ""
  pullPolicy: IfNotPresent
imagePullSecrets: []

# For a parent chart's `condition`.
# enabled: true

# Objects are named fullnameOverride, or else <release>-<nameOverride>, or else <release>.
# Choose before you install: another name is another ring, on empty volumes.
nameOverride: ""
fullnameOverride: ""

# At least 3; or 1 for development, or 0 to stop the ring.
# Raising it joins nodes. Before lowering it, have the nodes leave the ring: docs/operate/kubernetes.md.
replicas: 3

# Copies of each key, at most one in each pod.
copies: 3

# How a pod with an empty volume starts. Changing these restarts no pod.
ring:
  # How many pods, counted from 0, found the ring together, if there are so many. All others join it.
  founders: 3
  # auto = a founder joins the existing ring, or else waits for all founders to found one.
  # false = it only joins. true = it does not look for an existing ring first, as in a restore of all pods.
  bootstrap: auto
  # A folder in the pods that holds one backup for each, under the pod's name. Empty = no restore.
  restoreFrom: ""
  # Lets backups of a ring that used transactions found a ring, which may then hold only part of a transaction.
  allowSplitTransactions: false

# Founds a new ring from this snapshot in snapshots.place: its id, or "newest". Pods of an existing ring ignore it.
# The nodes then get snapshots.s3, snapshots.secret and snapshots.claim too, and restart when those change.
fromSnapshot: ""
# With a follower's snapshots: loads the newest point no later than this, as "2030-01-31T12:00:00Z". Empty = the newest.
fromSnapshotAt: ""

# Keeps the copies of each key in different zones: docs/operate/kubernetes.md.
zones:
  # Puts a new pod into the zone with the fewest, if it has room.
  # Gives each node the zone in its pod's label topology.kubernetes.io/zone.
  enabled: false
  # The zones to use, if the cluster has more than the ring should. Name every zone that has a volume. Empty = all.
  names: []
  # Before Kubernetes 1.35, pods lack that label. true = an init container reads it from the Node, with a ClusterRole.
  # It connects to the API server, which any egress policy of yours must allow.
  fromNode: false

# Without secure.secret, the chart installs only if this is true. Every pod in the cluster then has full access.
insecure: false

# Names of Secrets: docs/operate/kubernetes.md. Nodes reload them without a restart.
secure:
  # Turns on HTTPS, API keys and TLS between nodes. Holds ca.pem, node.pem, node.key, access.conf and monitor.key.
  secret: ""
  # Optional: ca.crt, tls.crt and tls.key, as cert-manager writes them, in place of the first three.
  tlsSecret: ""
  # Optional: a ca.crt with the CAs to trust, in place of those above.
  caSecret: ""
  # Optional: tls.crt and tls.key of a second certificate, for the HTTPS clients that ask for one of its names.
  httpsSecret: ""

# A CronJob or a follower that backs up the whole ring: docs/operate/kubernetes.md. Changing these restarts no node.
snapshots:
  # In cron's form, as "0 3 * * *". Empty = no CronJob, as with replicas=0.
  schedule: ""
  # true = in place of the CronJob, a Deployment saves snapshots and every change: docs/operate/continuous-backup.md.
  follow: false
  # How often the follower saves a new snapshot, as "12h". Empty = daily.
  snapshotEvery: ""
  # The follower's pod is ready while the newest point has all writes up to this long ago. At least 40s.
  maxLag: 60s
  # s3://bucket/path; or, with a claim, /snapshots or a folder below it.
  place: ""
  # How many snapshots of this ring the CronJob keeps. With keepFor, whatever either keeps stays. 0 and no keepFor = all.
  keep: 0
  # How long to keep a snapshot and its changes, as "30d". Empty = 7d for a follower.
  keepFor: ""
  # A Secret whose keys become variables: KV_API_KEY for a secured ring, AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY for S3.
  secret: ""
  # An existing PersistentVolumeClaim, mounted at /snapshots.
  claim: ""
  s3:
    # The URL of an S3-compatible store. Empty = Amazon S3.
    endpoint: ""
    region: ""
    # path or virtual: whether the bucket is named in the URL's path or in its host. Empty = path with an endpoint.
    addressing: ""
    # A Secret whose ca.crt holds the private CA that signed the endpoint's certificate.
    caSecret: ""
  # true = starts no save, or stops the follower, and so prunes nothing.
  suspend: false
  # How long a save may take. No other one starts meanwhile. A follower's save goes on, but its rollout counts as failed.
  deadlineSeconds: 21600
  resources:
    requests:
      cpu: 250m
      memory: 256Mi
    limits:
      memory: 1Gi

# Admits only this release's pods to the ports between nodes.
networkPolicy:
  enabled: false

# sqlite or segments: docs/operate/production.md. A change restarts the pods one at a time, and converts their volumes.
# Empty = a volume keeps its journal, and a new one gets sqlite.
journal: ""

# HOCON for every node, as "kv.hints.window = 12h". Variables override it, those of the image and the chart too.
config: ""

# In the form of a pod's specification: for passwords and backups.
extraEnv: []
extraVolumes: []
extraVolumeMounts: []

# To change these after the installation, see docs/operate/kubernetes.md, "Enlarging volumes".
persistence:
  size: 10Gi
  # Empty = the cluster's default.
  storageClass: ""

# A node needs at least 512Mi, and sizes its caches by the memory limit: without one, by the whole machine.
# There is no CPU limit, because throttling delays every quorum.
resources:
  requests:
    cpu: "1"
    memory: 1Gi
  limits:
    memory: 1Gi

service:
  type: ClusterIP
  port: 8080
  # With secure.secret. The port above then serves only /health/.
  httpsPort: 8443
  annotations: {}

# Part of every node's name in the ring, so it cannot change later.
clusterDomain: cluster.local

# How long a node may take to open its HTTP port. A restore or a salvage reads all data first.
startupSeconds: 86400

stop:
  # How long a terminating pod goes on serving, so that the Service stops sending it connections.
  drainSeconds: 5
  # How long it then waits for every partition to have an intact majority without it.
  quorumSeconds: 300

antiAffinity:
  # false = pods may share a machine when there are too few. Its failure then takes several copies.
  required: true
  topologyKey: kubernetes.io/hostname
nodeSelector: {}
tolerations: []
# DoNotSchedule on zones can keep a pod from returning to its volume, and so block a drain.
topologySpreadConstraints: []
priorityClassName: ""
podAnnotations: {}

# These two also apply to the snapshots' pods.
podLabels: {}
# An existing ServiceAccount. zones.fromNode grants its ClusterRole to this one instead of creating its own.
serviceAccountName: ""

podSecurityContext:
  runAsNonRoot: true
  runAsUser: 1654
  runAsGroup: 1654
  fsGroup: 1654
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile:
    type: RuntimeDefault

# Needs the Prometheus Operator.
serviceMonitor:
  enabled: false
  interval: 30s
  labels: {}
