# A completed upgrade gets a new version while a restore holds it. It must not be Complete before it has run.
cluster chance=5 balancer=lb controllers=c0 workers=w0,w1
+0s apply NodeUpgrade next {"version":"v1.36.1"}
+20s daytwo restore apply --from-host c0 --yes
+120s patch NodeUpgrade next {"version":"v1.36.2"}
