# Machines remember their last restore. A new installation must not ask for 'resume' again.
cluster chance=7 balancer=lb controllers=c0 workers=w0
+0s daytwo restore apply --from-host c0 --yes
+200s daytwo resume --yes
+120s daytwo uninstall --keep-namespace
+120s daytwo install
