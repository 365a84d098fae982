# A backup every 15 minutes into S3, with an RPO of one hour. For a week nobody can delete it by
# changing this object; the bucket must have been made with Object Lock.
#
#   kubectl -n daytwo-system create secret generic etcd-client --from-file=tls.crt --from-file=tls.key --from-file=ca.crt
#   kubectl -n daytwo-system create secret generic s3-credentials --from-literal=AWS_ACCESS_KEY_ID=… --from-literal=AWS_SECRET_ACCESS_KEY=…
#   (umask 077; set -C; openssl rand -base64 32 > backup.key)       # keep a copy outside the cluster
#   kubectl -n daytwo-system create secret generic etcd-backup-key --from-file=encryption.key=backup.key
apiVersion: daytwo.dev/v1alpha1
kind: EtcdBackup
metadata:
  name: every-quarter-hour
spec:
  source:
    endpoints:
      urls:
        - https://10.240.0.10:2379
        - https://10.240.0.11:2379
        - https://10.240.0.12:2379
      clientCertificateSecret:
        name: etcd-client
  schedule: "*/15 * * * *"
  timeZone: Europe/Berlin
  jitter: 30s
  startingDeadlineSeconds: 600
  store:
    s3:
      bucket: etcd-backups
      prefix: prod
      region: eu-central-1
      credentialsSecret:
        name: s3-credentials
      objectLock:
        mode: Governance
        retainFor: 7d
  encryption:
    keySecret:
      name: etcd-backup-key
  retention:
    keepLast: 8
    keepHourly: 24
    keepDaily: 7
    keepWeekly: 4
  rpo: 1h
