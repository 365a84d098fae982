# The copies of a rebuilt machine have a new key, and bring it back once more.
cluster chance=1 balancer=lb controllers=c0,c1,c2 workers=w0 origin=adopted kit=yes
+10s lose-disk c1
+10s daytwo cluster replace c1 --kit --yes
+240s lose-disk c1
+10s daytwo cluster replace c1 --kit --yes
