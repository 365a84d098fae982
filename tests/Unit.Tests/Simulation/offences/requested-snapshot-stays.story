cluster chance=1 balancer=lb controllers=c0 workers=w0
+0s daytwo backup now
+20s offend delete-snapshot newest
breaks RequestedSnapshotStays
