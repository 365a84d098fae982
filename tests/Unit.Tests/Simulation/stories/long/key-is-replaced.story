# When the key changes under the same name, a snapshot that it opens follows within three minutes, or 'status' says so.
cluster chance=1 balancer=lb controllers=c0 workers=w0
+30s replace-key
