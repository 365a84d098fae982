# 'status --spec' must name the remedy for a login that has expired.
cluster chance=7 balancer=lb controllers=c0 workers=w0
+0s idle-days 365
+10s apply CertRotation next {"renewIssuedBefore":"NOW"}
+400s idle-days 21
