# An empty machine gets no agent: it would report Ready, and could no longer be rebuilt.
cluster chance=1 balancer=lb controllers=c0,c1,c2 workers=w0 origin=adopted kit=yes
+10s lose-disk c1
+20s daytwo install
+120s daytwo cluster replace c1 --kit --yes
+60s lose-disk lb
+20s daytwo install
