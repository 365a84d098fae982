# An edit asks for another try. While that try waits for its window, 'status' must still name the failure.
cluster chance=3 balancer=lb controllers=c0 workers=w0,w1
+0s apply NodeUpgrade next {"version":"v1.36.2","drain":{"timeout":"1s"}}
+200s patch NodeUpgrade next {"drain":null,"window":{"schedule":"0 3 1 6 *","duration":"1h"}}
+200s patch NodeUpgrade next {"window":null}
