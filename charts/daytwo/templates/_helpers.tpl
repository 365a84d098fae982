{{/* A file of config/, as it is. Takes (list $ NAME). */}}
{{- define "daytwo.file" }}
{{- $name := printf "config/%s" (last .) }}
---
{{ (first .).Files.Get $name | required (printf "%s is missing: run charts/generate.sh" $name) }}
{{- end }}

{{/* The selected custom resources and those that they need, as 'daytwo operator --kinds' takes them. Takes a list; empty means all. */}}
{{- define "daytwo.kinds" }}
  {{- $machines := list "Host" "HostTask" "NodeClaim" }}
  {{- $needMachines := list "CertRotation" "NodeUpgrade" "NodePool" }}
  {{- $families := list (list "EtcdBackup" "EtcdSnapshot") (list "AdmissionRule" "RuleException") $machines }}
  {{- $selected := list }}
  {{- range $kind := . | default (concat $needMachines (list "EtcdBackup" "AdmissionRule")) }}
    {{- if has $kind $needMachines }}
      {{- $selected = concat $selected $machines (list $kind) }}
    {{- end }}
    {{- range $families }}
      {{- if has $kind . }}
        {{- $selected = concat $selected . }}
      {{- end }}
    {{- end }}
  {{- end }}
  {{- $selected | uniq | sortAlpha | join "," }}
{{- end }}

{{- define "daytwo.image" }}
  {{- .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}
  {{- with .Values.image.digest }}@{{ . }}{{ end }}
{{- end }}

{{/* There is no registry at daytwo.dev: nodes must never ask one for that image. */}}
{{- define "daytwo.pullPolicy" }}
  {{- .Values.image.pullPolicy | default (hasPrefix "daytwo.dev/" .Values.image.repository | ternary "Never" "IfNotPresent") }}
{{- end }}

{{/*
The Nodes that 'daytwo install' selects for the operator, as JSON with nodeSelector and replicas. It is empty where the user chose
nodes, where no such Node would take the pods, and without a cluster, as in 'helm template'. Takes the operator's values.
*/}}
{{- define "daytwo.placement" }}
  {{- $controlPlane := "node-role.kubernetes.io/control-plane" }}
  {{- $labels := list "node-restriction.kubernetes.io/daytwo" $controlPlane }}
  {{- $present := lookup "apps/v1" "Deployment" "daytwo-system" "daytwo-operator" | dig "spec" "template" "spec" "nodeSelector" dict }}
  {{- $required := .affinity | default dict | dig "nodeAffinity" "requiredDuringSchedulingIgnoredDuringExecution" dict }}
  {{- $tolerates := contains $controlPlane (toJson .tolerations) }}
  {{- $placement := dict }}
  {{- if not (or .nodeSelector $required (omit $present (first $labels) $controlPlane)) }}
    {{- $nodes := (lookup "v1" "Node" "" "").items }}
    {{- range $label := $labels }}
      {{- $values := list }}
      {{- $selector := dict }}
      {{- range $node := $nodes }}
        {{- $own := dig "metadata" "labels" dict $node }}
        {{- if hasKey $own $label }}
          {{- $values = append $values (get $own $label) }}
          {{- $takes := not (dig "spec" "unschedulable" false $node) }}
          {{- range dig "spec" "taints" list $node }}
            {{- $isTolerated := and $tolerates (eq .key $controlPlane) (eq .effect "NoSchedule") }}
            {{- $takes = and $takes (or $isTolerated (eq .effect "PreferNoSchedule")) }}
          {{- end }}
          {{- /* That its Nodes are down or cordoned just now is no reason to move to workers. */}}
          {{- if or $takes (and (hasKey $present $label) (eq (get $present $label) (get $own $label))) }}
            {{- $selector = pick $own $label }}
          {{- end }}
        {{- end }}
      {{- end }}
      {{- if and $selector (not $placement) }}
        {{- /* The budget of a second pod would let no drain of the only Node end. */}}
        {{- $count := sub (len $values) (len (without $values (get $selector $label))) }}
        {{- $placement = dict "nodeSelector" $selector "replicas" (eq $count 1 | ternary (min 1 $.replicas) $.replicas) }}
      {{- end }}
    {{- end }}
  {{- end }}
  {{- toJson $placement }}
{{- end }}

{{/* A Deployment of config/ with the values of its component. Takes a dict of root, file, values, and further args and env. */}}
{{- define "daytwo.deployment" }}
  {{- $deployment := include "daytwo.file" (list .root .file) | fromYaml }}
  {{- $meta := $deployment.spec.template.metadata }}
  {{- $pod := $deployment.spec.template.spec }}
  {{- $container := first $pod.containers }}
  {{- $_ := set $deployment.spec "replicas" .values.replicas }}
  {{- range $label, $value := $meta.labels }}
    {{- if ne $value (dig $label $value ($.values.podLabels | default dict)) }}
      {{- fail (printf "podLabels changes %s, which Daytwo sets itself. It must stay %q: use another label" $label $value) }}
    {{- end }}
  {{- end }}
  {{- $_ = merge $meta.labels (.values.podLabels | default dict) }}
  {{- $_ = mergeOverwrite $meta.annotations (.values.podAnnotations | default dict) }}
  {{- $_ = set $container "image" (include "daytwo.image" .root) }}
  {{- $_ = set $container "imagePullPolicy" (include "daytwo.pullPolicy" .root) }}
  {{- $_ = set $container "resources" (.values.resources | default dict) }}
  {{- $_ = set $container "args" (concat $container.args .args) }}
  {{- $_ = set $container "env" (concat $container.env .env (.values.extraEnv | default list)) }}
  {{- with .root.Values.imagePullSecrets }}
    {{- $_ = set $pod "imagePullSecrets" . }}
  {{- end }}
  {{- range $field := list "nodeSelector" "tolerations" "priorityClassName" }}
    {{- $_ = unset $pod $field }}
    {{- with get $.values $field }}
      {{- $_ = set $pod $field . }}
    {{- end }}
  {{- end }}
  {{- with .values.affinity }}
    {{- $_ = set $pod "affinity" (merge (deepCopy .) (hasKey . "nodeAffinity" | ternary dict ($pod.affinity | default dict))) }}
  {{- end }}
  {{- with .values.topologySpreadConstraints }}
    {{- $_ = set $pod "topologySpreadConstraints" . }}
  {{- end }}
  {{- with .values.extraVolumes }}
    {{- $_ = set $pod "volumes" (concat ($pod.volumes | default list) .) }}
  {{- end }}
  {{- with .values.extraVolumeMounts }}
    {{- $_ = set $container "volumeMounts" (concat ($container.volumeMounts | default list) .) }}
  {{- end }}
---
{{ toYaml $deployment }}
{{- end }}
