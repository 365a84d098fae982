# A day passes while a worker renews its last certificate, so its task is given up, and still ends. The CertRotation does not stay red.
# The restart puts kubelet's certificates last, of which one takes 90 s.
cluster chance=1 balancer=lb controllers=c0 workers=w0
+0s stop w0 kubelet 5
+120s apply CertRotation next {"renewIssuedBefore":"NOW"}
+10s idle-days 1
