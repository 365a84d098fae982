# One backup, now: before an upgrade, say. Its spec may not change; delete it when it has served (the snapshot stays
# until 'daytwo backup delete').
#
#   (umask 077; set -C; openssl rand -base64 32 > backup.key)       # keep a copy outside the cluster
#   kubectl -n daytwo-system create secret generic etcd-backup-key --from-file=encryption.key=backup.key
#   kubectl wait --for=condition=Complete etcdbackup/before-upgrade
apiVersion: daytwo.dev/v1alpha1
kind: EtcdBackup
metadata:
  name: before-upgrade
spec:
  source:
    endpoints:
      urls:
        - https://10.240.0.10:2379
        - https://10.240.0.11:2379
        - https://10.240.0.12:2379
      clientCertificateSecret:
        name: etcd-client
  store:
    s3:
      bucket: etcd-backups
      prefix: before-upgrade
      region: eu-central-1
      credentialsSecret:
        name: s3-credentials
  encryption:
    keySecret:
      name: etcd-backup-key
