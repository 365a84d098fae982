# Encrypted before it leaves, in an S3-compatible server with an own certificate authority, locked for a week.
# Keep a copy of backup.key outside the cluster: without it no snapshot can be restored.
#
#   (umask 077; set -C; openssl rand -base64 32 > backup.key)
#   kubectl -n daytwo-system create secret generic etcd-backup-key --from-file=encryption.key=backup.key
#   kubectl -n daytwo-system create secret generic s3-ca --from-file=ca.crt
apiVersion: daytwo.dev/v1alpha1
kind: EtcdBackup
metadata:
  name: hourly-encrypted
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
  jitter: 5m
  store:
    s3:
      bucket: etcd-backups
      prefix: encrypted
      endpoint: https://s3.example.com:9000
      forcePathStyle: true
      caSecret:
        name: s3-ca
      credentialsSecret:
        name: s3-credentials
      serverSideEncryption:
        type: SSE-S3
      objectLock:
        mode: Governance
        retainFor: 7d
  encryption:
    keySecret:
      name: etcd-backup-key
  verification: Full
  retention:
    keepHourly: 48
    keepDaily: 30
    maxAge: 2160h
  rpo: 2h
