# A cluster of seven machines on 23 December 2026 at 09:00 UTC. One worker is silent, an upgrade is under way.
---
apiVersion: daytwo.dev/v1alpha1
kind: Host
metadata: {name: cp0}
spec: {}
status:
  role: Controller
  kubernetesVersion: v1.36.3
  operatingSystem: Debian GNU/Linux 13 (trixie)
  kernelVersion: 6.12.48
  freeDiskBytes: 21474836480
  reportedAt: 2026-12-23T08:59:40Z
  certificatesExpireAt: 2027-09-14T07:30:00Z
  etcd: {role: Leader, databaseBytes: 167772160, inUseBytes: 104857600, quotaBytes: 2147483648, diskMilliseconds: 8, leaderChanges: 1}
  defragmentation: {completedAt: 2026-12-20T02:00:00Z, message: cp0 gave back 400 MiB}
  agentVersion: 0.1.0
  programs:
    - {name: etcd, unit: etcd.service, version: 3.6.16}
    - {name: kube-apiserver, unit: kube-apiserver.service, version: 1.36.3}
  resources:
    cpus: 4
    loadHundredths: 85
    memoryBytes: 8589934592
    availableMemoryBytes: 5368709120
    disks:
      - {program: system, folder: /, sizeBytes: 42949672960, freeBytes: 21474836480}
      - {program: etcd, folder: /var/lib/etcd, sizeBytes: 42949672960, freeBytes: 4294967296}
  certificates:
    - {path: /var/lib/kubernetes/kubernetes.pem, subject: CN=kubernetes, expiresAt: 2027-09-14T07:30:00Z, served: true}
    - {path: /etc/etcd/etcd.pem, subject: CN=etcd, expiresAt: 2027-09-14T07:31:00Z, served: true}
    - {path: /var/lib/kubernetes/kube-scheduler.kubeconfig, subject: CN=system:kube-scheduler, expiresAt: 2027-11-02T07:30:00Z}
    - {path: /var/lib/kubernetes/ca.pem, subject: CN=Kubernetes, expiresAt: 2031-09-14T07:30:00Z}
---
apiVersion: daytwo.dev/v1alpha1
kind: Host
metadata: {name: cp1}
spec: {}
status:
  role: Controller
  kubernetesVersion: v1.36.3
  operatingSystem: Debian GNU/Linux 13 (trixie)
  kernelVersion: 6.12.48
  freeDiskBytes: 21474836480
  reportedAt: 2026-12-23T08:59:40Z
  certificatesExpireAt: 2027-09-14T07:30:00Z
  etcd: {role: Follower, databaseBytes: 167772160}
  certificates:
    - {path: /var/lib/kubernetes/kubernetes.pem, subject: CN=kubernetes, expiresAt: 2027-09-14T07:30:00Z, served: true}
    - {path: /etc/etcd/etcd.pem, subject: CN=etcd, expiresAt: 2027-09-14T07:31:00Z, served: true}
    - {path: /var/lib/kubernetes/kube-scheduler.kubeconfig, subject: CN=system:kube-scheduler, expiresAt: 2027-11-02T07:30:00Z}
    - {path: /var/lib/kubernetes/ca.pem, subject: CN=Kubernetes, expiresAt: 2031-09-14T07:30:00Z}
---
apiVersion: daytwo.dev/v1alpha1
kind: Host
metadata: {name: cp2}
spec: {}
status:
  role: Controller
  kubernetesVersion: v1.36.3
  operatingSystem: Debian GNU/Linux 13 (trixie)
  kernelVersion: 6.12.48
  freeDiskBytes: 21474836480
  reportedAt: 2026-12-23T08:59:40Z
  certificatesExpireAt: 2027-09-14T07:30:00Z
  etcd: {role: Follower, databaseBytes: 167772160}
  certificates:
    - {path: /var/lib/kubernetes/kubernetes.pem, subject: CN=kubernetes, expiresAt: 2027-09-14T07:30:00Z, served: true}
    - {path: /etc/etcd/etcd.pem, subject: CN=etcd, expiresAt: 2027-09-14T07:31:00Z, served: true}
    - {path: /var/lib/kubernetes/kube-scheduler.kubeconfig, subject: CN=system:kube-scheduler, expiresAt: 2027-11-02T07:30:00Z}
    - {path: /var/lib/kubernetes/ca.pem, subject: CN=Kubernetes, expiresAt: 2031-09-14T07:30:00Z}
---
apiVersion: daytwo.dev/v1alpha1
kind: Host
metadata: {name: lb0}
spec: {}
status:
  role: Balancer
  operatingSystem: Debian GNU/Linux 13 (trixie)
  kernelVersion: 6.12.48
  freeDiskBytes: 21474836480
  reportedAt: 2026-12-23T08:59:40Z
  certificatesExpireAt: 2027-06-30T12:00:00Z
  certificates:
    - {path: /etc/daytwo/agent.pem, subject: CN=daytwo:host:lb0, expiresAt: 2027-06-30T12:00:00Z}
---
apiVersion: daytwo.dev/v1alpha1
kind: Host
metadata: {name: w0}
spec: {}
status:
  role: Worker
  kubernetesVersion: v1.36.3
  operatingSystem: Debian GNU/Linux 13 (trixie)
  kernelVersion: 6.12.48
  freeDiskBytes: 21474836480
  reportedAt: 2026-12-23T08:59:40Z
  certificatesExpireAt: 2027-09-14T07:30:00Z
  certificates:
    - {path: /var/lib/kubelet/kubelet.kubeconfig, subject: CN=system:node:w0, expiresAt: 2027-09-14T07:30:00Z}
    - {path: /var/lib/kube-proxy/kubeconfig, subject: CN=system:kube-proxy, expiresAt: 2027-09-14T07:32:00Z}
    - {path: /var/lib/kubernetes/ca.pem, subject: CN=Kubernetes, expiresAt: 2031-09-14T07:30:00Z}
---
apiVersion: daytwo.dev/v1alpha1
kind: Host
metadata: {name: w1}
spec: {}
status:
  role: Worker
  kubernetesVersion: v1.35.4
  operatingSystem: Debian GNU/Linux 13 (trixie)
  kernelVersion: 6.12.48
  freeDiskBytes: 21474836480
  reportedAt: 2026-12-23T08:59:40Z
  certificatesExpireAt: 2027-01-02T07:30:00Z
  certificates:
    - {path: /var/lib/kubelet/kubelet.kubeconfig, subject: CN=system:node:w1, expiresAt: 2027-01-02T07:30:00Z}
    - {path: /var/lib/kube-proxy/kubeconfig, subject: CN=system:kube-proxy, expiresAt: 2027-09-14T07:32:00Z}
    - {path: /var/lib/kubernetes/ca.pem, subject: CN=Kubernetes, expiresAt: 2031-09-14T07:30:00Z}
---
apiVersion: daytwo.dev/v1alpha1
kind: Host
metadata: {name: w2}
spec: {}
status:
  role: Worker
  kubernetesVersion: v1.35.4
  operatingSystem: Debian GNU/Linux 13 (trixie)
  kernelVersion: 6.12.48
  freeDiskBytes: 21474836480
  reportedAt: 2026-12-23T08:21:14Z
  certificatesExpireAt: 2027-09-14T07:30:00Z
  conditions:
    - type: Reporting
      status: "False"
      reason: Silent
      message: >-
        The agent of w2 has not reported since 2026-12-23 08:21:14Z: check that the machine is up and its clock is right,
        then run 'systemctl status daytwo-agent' on it
      lastTransitionTime: 2026-12-23T08:24:14Z
  certificates:
    - {path: /var/lib/kubelet/kubelet.kubeconfig, subject: CN=system:node:w2, expiresAt: 2027-09-14T07:30:00Z}
    - {path: /var/lib/kube-proxy/kubeconfig, subject: CN=system:kube-proxy, expiresAt: 2027-09-14T07:32:00Z}
    - {path: /var/lib/kubernetes/ca.pem, subject: CN=Kubernetes, expiresAt: 2031-09-14T07:30:00Z}
---
apiVersion: daytwo.dev/v1alpha1
kind: EtcdBackup
metadata: {name: prod}
spec:
  schedule: "0 * * * *"
  source: {endpoints: {urls: [https://10.240.0.10:2379], clientCertificateSecret: {name: etcd-client}}}
  encryption: {keySecret: {name: etcd-backup-key}}
  store: {s3: {bucket: etcd-backups, prefix: prod, region: eu-central-1, credentialsSecret: {name: s3-credentials}}}
  drill: {schedule: "0 4 * * 0"}
  rpo: 2h
status:
  store: s3://etcd-backups/prod
  nextRunTime: 2026-12-23T10:00:00Z
  snapshots: {count: 12, verified: 12, oldest: 2026-12-10T00:00:00Z, newest: 2026-12-23T08:00:00Z}
  lastSuccess: {id: prod-20261223-0800, startedAt: 2026-12-23T08:00:00Z, completedAt: 2026-12-23T08:00:09Z, verifiedAt: 2026-12-23T08:00:09Z, databaseBytes: 167772160, storedBytes: 31457280}
  lastDrill: {snapshot: prod-20261220-0300, host: cp1, startedAt: 2026-12-20T04:00:00Z, completedAt: 2026-12-20T04:00:14Z, duration: 12.4s, result: Succeeded}
  history:
    since: 2026-12-01T00:00:00Z
    promised: 2h
    gaps:
      - {from: 2026-12-14T03:00:00Z, until: 2026-12-14T09:12:00Z, reason: StoreUnreachable}
      - {from: 2026-12-19T22:00:00Z, until: 2026-12-19T23:40:00Z}
  conditions:
    - {type: Ready, status: "True", reason: BackupSucceeded, message: The last run succeeded, lastTransitionTime: 2026-12-23T08:00:00Z}
    - {type: RPOMet, status: "True", reason: WithinPromise, message: The newest good backup is recent, lastTransitionTime: 2026-12-23T08:00:00Z}
---
apiVersion: daytwo.dev/v1alpha1
kind: NodeUpgrade
metadata: {name: to-1-36}
spec: {version: v1.36.3, maxFailedRequests: 50}
status:
  phase: Workers
  hosts: 6
  upgraded: 4
  startedAt: 2026-12-23T08:31:00Z
  parts:
    - {name: ControlPlane, startedAt: 2026-12-23T08:31:00Z, seconds: 412}
    - {name: Workers, startedAt: 2026-12-23T08:38:00Z}
  working: [{name: w1, startedAt: 2026-12-23T08:55:00Z, message: moves 12 pods elsewhere}]
  probe: {requests: 14250, failed: 3, longestGap: 410ms}
  conditions:
    - {type: Ready, status: "False", reason: Waiting, message: "w2 does not report: no further worker starts before it does", lastTransitionTime: 2026-12-23T08:55:00Z}
---
apiVersion: daytwo.dev/v1alpha1
kind: CertRotation
metadata: {name: certificates}
spec: {}
status:
  certificates: 23
  due: 0
  nextRenewalAt: 2027-05-16T07:30:00Z
  lastRenewal: {host: cp2, completedAt: 2026-11-02T07:31:00Z}
  conditions: [{type: Ready, status: "True", reason: Current, message: all are current, lastTransitionTime: 2026-12-23T08:00:00Z}]
---
apiVersion: daytwo.dev/v1alpha1
kind: NodePool
metadata: {name: burst}
spec:
  max: 10
  instances: {types: [m7i.large]}
  ec2: {region: eu-central-1, subnets: [subnet-0a], image: ami-0a}
status:
  workers: 2
  ready: 2
  pricePerHour: "0.1638"
  conditions: [{type: Ready, status: "True", reason: Sufficient, message: No pod waits for a worker of this pool, lastTransitionTime: 2026-12-23T08:00:00Z}]
  recent:
    - {name: burst-c4k9wz, at: 2026-12-23T06:02:00Z, type: Launched, reason: "spot m7i.large in eu-central-1a for $0.0819 per hour, for 14 pods"}
    - {name: burst-x7hq2d, at: 2026-12-23T06:02:00Z, type: Launched, reason: "spot m7i.large in eu-central-1b for $0.0819 per hour, for 9 pods"}
    - {name: burst-p2mzv5, at: 2026-12-23T07:40:00Z, type: Ended, reason: it had no pods}
---
apiVersion: daytwo.dev/v1alpha1
kind: AdmissionRule
metadata: {name: memory-limits}
spec:
  outlet: Webhook
  match: {resourceRules: [{apiGroups: [apps], apiVersions: [v1], operations: [CREATE], resources: [deployments]}]}
  validations: [{expression: "true", message: containers need a memory limit}]
status:
  countedSince: 2026-12-01T08:00:00Z
  counters: {denied: 37, allowed: 1904}
  findings: [{level: Warning, field: spec.match, message: updates of deployments are not checked}]
  exceptions: {active: 1, nextExpiry: 2027-01-15T00:00:00Z}
  conditions: [{type: Ready, status: "True", reason: InForce, message: in force, lastTransitionTime: 2026-12-23T08:00:00Z}]
---
apiVersion: daytwo.dev/v1alpha1
kind: AdmissionRule
metadata: {name: fixed-tags}
spec:
  outlet: Policy
  match: {resourceRules: [{apiGroups: [apps], apiVersions: [v1], operations: [CREATE], resources: [deployments]}]}
  validations: [{expression: "object.sepc.x", message: images need a fixed tag}]
status:
  conditions:
    - {type: Ready, status: "False", reason: CannotBeRendered, message: "spec.validations[0].expression: 'sepc' is not a field of Deployment; 'spec' is", lastTransitionTime: 2026-12-23T08:00:00Z}
    - {type: Stalled, status: "True", reason: CannotBeRendered, message: cannot be rendered, lastTransitionTime: 2026-12-23T08:00:00Z}
---
{apiVersion: daytwo.dev/v1alpha1, kind: EtcdSnapshot, metadata: {name: prod-20261210-0000}, spec: {backupName: prod, id: prod-20261210-0000, store: {s3: {bucket: etcd-backups, prefix: prod}}}, status: {createdAt: 2026-12-10T00:00:00Z, verifiedAt: 2026-12-10T00:00:00Z, storedBytes: 31457280}}
---
{apiVersion: daytwo.dev/v1alpha1, kind: EtcdSnapshot, metadata: {name: prod-20261212-0000}, spec: {backupName: prod, id: prod-20261212-0000, store: {s3: {bucket: etcd-backups, prefix: prod}}}, status: {createdAt: 2026-12-12T00:00:00Z, verifiedAt: 2026-12-12T00:00:00Z, storedBytes: 31457280}}
---
{apiVersion: daytwo.dev/v1alpha1, kind: EtcdSnapshot, metadata: {name: prod-20261214-0000}, spec: {backupName: prod, id: prod-20261214-0000, store: {s3: {bucket: etcd-backups, prefix: prod}}}, status: {createdAt: 2026-12-14T00:00:00Z, verifiedAt: 2026-12-14T00:00:00Z, storedBytes: 31457280}}
---
{apiVersion: daytwo.dev/v1alpha1, kind: EtcdSnapshot, metadata: {name: prod-20261216-0000}, spec: {backupName: prod, id: prod-20261216-0000, store: {s3: {bucket: etcd-backups, prefix: prod}}}, status: {createdAt: 2026-12-16T00:00:00Z, verifiedAt: 2026-12-16T00:00:00Z, storedBytes: 31457280}}
---
{apiVersion: daytwo.dev/v1alpha1, kind: EtcdSnapshot, metadata: {name: prod-20261218-0000}, spec: {backupName: prod, id: prod-20261218-0000, store: {s3: {bucket: etcd-backups, prefix: prod}}}, status: {createdAt: 2026-12-18T00:00:00Z, verifiedAt: 2026-12-18T00:00:00Z, storedBytes: 31457280}}
---
{apiVersion: daytwo.dev/v1alpha1, kind: EtcdSnapshot, metadata: {name: prod-20261220-0000}, spec: {backupName: prod, id: prod-20261220-0000, store: {s3: {bucket: etcd-backups, prefix: prod}}}, status: {createdAt: 2026-12-20T00:00:00Z, verifiedAt: 2026-12-20T00:00:00Z, storedBytes: 31457280}}
---
{apiVersion: daytwo.dev/v1alpha1, kind: EtcdSnapshot, metadata: {name: prod-20261221-0000}, spec: {backupName: prod, id: prod-20261221-0000, store: {s3: {bucket: etcd-backups, prefix: prod}}}, status: {createdAt: 2026-12-21T00:00:00Z, verifiedAt: 2026-12-21T00:00:00Z, storedBytes: 31457280}}
---
{apiVersion: daytwo.dev/v1alpha1, kind: EtcdSnapshot, metadata: {name: prod-20261222-0000}, spec: {backupName: prod, id: prod-20261222-0000, store: {s3: {bucket: etcd-backups, prefix: prod}}}, status: {createdAt: 2026-12-22T00:00:00Z, verifiedAt: 2026-12-22T00:00:00Z, storedBytes: 31457280}}
---
{apiVersion: daytwo.dev/v1alpha1, kind: EtcdSnapshot, metadata: {name: prod-20261223-0500}, spec: {backupName: prod, id: prod-20261223-0500, store: {s3: {bucket: etcd-backups, prefix: prod}}}, status: {createdAt: 2026-12-23T05:00:00Z, verifiedAt: 2026-12-23T05:00:00Z, storedBytes: 31457280}}
---
{apiVersion: daytwo.dev/v1alpha1, kind: EtcdSnapshot, metadata: {name: prod-20261223-0600}, spec: {backupName: prod, id: prod-20261223-0600, store: {s3: {bucket: etcd-backups, prefix: prod}}}, status: {createdAt: 2026-12-23T06:00:00Z, verifiedAt: 2026-12-23T06:00:00Z, storedBytes: 31457280}}
---
{apiVersion: daytwo.dev/v1alpha1, kind: EtcdSnapshot, metadata: {name: prod-20261223-0700}, spec: {backupName: prod, id: prod-20261223-0700, store: {s3: {bucket: etcd-backups, prefix: prod}}}, status: {createdAt: 2026-12-23T07:00:00Z, verifiedAt: 2026-12-23T07:00:00Z, storedBytes: 31457280}}
---
{apiVersion: daytwo.dev/v1alpha1, kind: EtcdSnapshot, metadata: {name: prod-20261223-0800}, spec: {backupName: prod, id: prod-20261223-0800, store: {s3: {bucket: etcd-backups, prefix: prod}}}, status: {createdAt: 2026-12-23T08:00:00Z, verifiedAt: 2026-12-23T08:00:00Z, storedBytes: 31457280}}
---
apiVersion: events.k8s.io/v1
kind: Event
metadata: {name: prod.1, namespace: default}
regarding: {apiVersion: daytwo.dev/v1alpha1, kind: EtcdBackup, name: prod}
eventTime: "2026-12-23T08:00:09.000000Z"
type: Normal
reason: BackupSucceeded
action: Backup
note: Stored prod-20261223-0800 in s3://etcd-backups/prod
reportingController: daytwo.dev/operator
reportingInstance: operator-a
---
apiVersion: events.k8s.io/v1
kind: Event
metadata: {name: w2.1, namespace: default}
regarding: {kind: Node, name: w2}
eventTime: "2026-12-23T08:10:00.000000Z"
series: {count: 3, lastObservedTime: "2026-12-23T08:20:00.000000Z"}
type: Warning
reason: Power lost in rack 7
action: Report
note: The second power supply of w2 has failed
reportingController: example.com/hardware
reportingInstance: rack-7
---
apiVersion: daytwo.dev/v1alpha1
kind: NodeClaim
metadata: {name: burst-c4k9wz}
spec:
  pool: burst
  joinTimeout: 10m
  ec2: {region: eu-central-1, subnets: [subnet-0a], image: ami-0a}
  offerings: [{type: m7i.large, zone: eu-central-1a, subnet: subnet-0a, capacity: Spot, pricePerHour: "0.0819", cpu: 2, memory: 8589934592}]
status:
  launchedAt: 2026-12-23T06:02:00Z
  readyAt: 2026-12-23T06:03:00Z
  attempt:
    number: 1
    token: first
    at: 2026-12-23T06:02:00Z
    offering: {type: m7i.large, zone: eu-central-1a, subnet: subnet-0a, capacity: Spot, pricePerHour: "0.0819", cpu: 2, memory: 8589934592}
