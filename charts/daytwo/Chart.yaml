apiVersion: v2
name: daytwo
description: Backups of etcd, certificate renewal, upgrades, node pools and admission rules for Kubernetes clusters that were built by hand
type: application
version: 0.1.0
appVersion: 0.1.0
kubeVersion: ">=1.30.0-0"
keywords: [etcd, backup, certificates, upgrade, admission, operator]
