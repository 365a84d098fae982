# The disk of a machine is lost during its restore test, while a restore is not finished. The remedies of 'status' must end that task.
cluster chance=23175 balancer=update controllers=the,backup,key workers=agent origin=adopted kit=yes
+3s apply AdmissionRule next {"match":{"resourceRules":[{"apiGroups":[""],"apiVersions":["v1"],"operations":["CREATE"],"resources":["configmaps"]}]},"validations":[{"expression":"object.metadata.name != 'forbidden'","message":"no"}]}
+60s lose-control-plane
+10s daytwo reboot the
+20s daytwo reboot key
+10s daytwo install
+3s power-cut update 18
+0s daytwo restore apply --kit --yes
+60s kill 136 daytwo restore apply --kit --yes
+20s crash-agent update 16
+0s daytwo restore apply --kit --yes
+60s kill 63 daytwo restore apply --kit --yes
+40s daytwo restore apply --kit --yes
+90s daytwo resume --yes
+60s lose-control-plane
+40s daytwo install
+20s power-cut backup 19
+0s daytwo restore apply --kit --yes
+20s interrupt 124 daytwo restore apply --kit --yes
+60s daytwo drain agent --delete-emptydir-data --timeout 5m
+20s kill 85 daytwo restore apply --kit --yes
+10s apply NodeUpgrade next {"version":"v1.37.0","maxBackupAge":"2m"}
+20s kill 108 daytwo restore apply --kit --yes
+10s crash-loop the kube-scheduler 100
+3s interrupt 110 daytwo restore apply --kit --yes
+40s daytwo restore apply --kit --yes
+3s apply NodeUpgrade next {"version":"v1.36.1"}
+20s interrupt 31 daytwo reboot the
+90s daytwo resume --yes
+20s lose-disk key
+20s power-cut key 11
+0s daytwo cluster replace key --kit --yes
