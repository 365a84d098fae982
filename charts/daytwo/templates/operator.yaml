{{- $args := list }}
{{- $kinds := include "daytwo.kinds" .Values.kinds }}
{{- if ne $kinds (include "daytwo.kinds" list) }}
  {{- $args = list (printf "--kinds=%s" $kinds) }}
{{- end }}
{{- $env := list }}
{{- with .Values.notifySecret }}
  {{- $env = list (dict "name" "DAYTWO_NOTIFY_SECRET" "value" .) }}
{{- end }}
{{- $values := deepCopy .Values.operator }}
{{- range $field, $value := include "daytwo.placement" $values | fromJson }}
  {{- $_ := set $values $field $value }}
{{- end }}
{{- include "daytwo.deployment" (dict "root" $ "file" "manager/deployment.yaml" "values" $values "args" $args "env" $env) }}
{{- include "daytwo.file" (list $ "manager/service.yaml") }}
{{- include "daytwo.file" (list $ "manager/pod_disruption_budget.yaml") }}
{{- if contains "NodeUpgrade" $kinds }}
  {{- include "daytwo.file" (list $ "manager/network_test.yaml") }}
{{- end }}
