# A nightly backup into a directory. The operator needs a volume there that outlives the etcd machines, such as NFS, mounted
# in every replica.
#
#   (umask 077; set -C; openssl rand -base64 32 > backup.key)       # keep a copy outside the cluster
#   kubectl -n daytwo-system create secret generic etcd-backup-key --from-file=encryption.key=backup.key
apiVersion: daytwo.dev/v1alpha1
kind: EtcdBackup
metadata:
  name: nightly
spec:
  source:
    endpoints:
      urls:
        - https://10.240.0.10:2379
        - https://10.240.0.11:2379
        - https://10.240.0.12:2379
      clientCertificateSecret:
        name: etcd-client
  schedule: "30 2 * * *"
  timeZone: Europe/Berlin
  store:
    filesystem:
      directory: /var/lib/daytwo/backups
  encryption:
    keySecret:
      name: etcd-backup-key
  retention:
    keepDaily: 14
    maxAge: 720h
