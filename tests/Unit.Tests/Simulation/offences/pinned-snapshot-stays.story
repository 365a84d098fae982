cluster chance=1 balancer=lb controllers=c0 workers=w0
+0s daytwo restore apply --yes
+90s offend delete-snapshot pinned
breaks PinnedSnapshotStays
