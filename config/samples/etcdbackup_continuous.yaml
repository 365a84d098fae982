# Every change of etcd within ten seconds, and a full snapshot every hour: any moment of the last week can be restored.
#
#   (umask 077; set -C; openssl rand -base64 32 > backup.key)       # keep a copy outside the cluster
#   kubectl -n daytwo-system create secret generic etcd-backup-key --from-file=encryption.key=backup.key
apiVersion: daytwo.dev/v1alpha1
kind: EtcdBackup
metadata:
  name: continuous
spec:
  source:
    endpoints:
      urls:
        - https://10.240.0.10:2379
        - https://10.240.0.11:2379
        - https://10.240.0.12:2379
      clientCertificateSecret:
        name: etcd-client
  schedule: "@hourly"
  continuous:
    interval: 10s
    keep: 7d
  store:
    s3:
      bucket: etcd-backups
      prefix: prod
      region: eu-central-1
      credentialsSecret:
        name: s3-credentials
  encryption:
    keySecret:
      name: etcd-backup-key
  rpo: 1m
