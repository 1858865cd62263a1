{{/*
As JSON, 'count', the number of read replicas that the Deployment is given, if any, and 'mark', which an annotation keeps for the next
upgrade: the replicaCount of this one, or with autoscaling 'written' or 'omitted'.

kubectl and the autoscaler also set that number. Server-side apply (Helm 4) rejects any other number than theirs. And if the field is
dropped, Kubernetes resets it to 1, unless the apply is server-side and one of them has set it.
*/}}
{{- define "roster.replicaCount" -}}
{{- $name := printf "%s-replica" (include "roster.fullname" .) -}}
{{- $scaling := .Values.readReplicas.autoscaling | default dict -}}
{{- $running := lookup "apps/v1" "Deployment" .Release.Namespace $name -}}
{{- $mark := dig "metadata" "annotations" "roster.dev/replica-count" "" $running -}}
{{- $serverSide := false -}}
{{- $scaled := false -}}
{{- range dig "metadata" "managedFields" list $running -}}
{{- $fields := dig "fieldsV1" "f:spec" dict . -}}
{{- if hasKey $fields "f:selector" -}}{{- $serverSide = or $serverSide (eq .operation "Apply") -}}
{{- else if hasKey $fields "f:replicas" -}}{{- $scaled = true -}}
{{- end -}}
{{- end -}}
{{- $handedOver := and $serverSide $scaled -}}
{{- if not $scaling.enabled -}}
{{- $value := dig "replicaCount" 2 .Values.readReplicas | int -}}
{{- /* The charts before 0.3.0 left no mark. */}}
{{- $keeps := or (eq $mark (toString $value)) (and (not $mark) $handedOver) -}}
{{- dict "count" ($keeps | ternary (dig "spec" "replicas" 1 $running) $value) "mark" (toString $value) | toJson -}}
{{- else if or (not $running) $handedOver (eq $mark "omitted") (and (not $mark) (lookup "autoscaling/v2" "HorizontalPodAutoscaler" .Release.Namespace $name)) -}}
{{- dict "mark" "omitted" | toJson -}}
{{- else -}}
{{- dict "count" (max $running.spec.replicas ($scaling.minReplicas | default 2)) "mark" "written" | toJson -}}
{{- end -}}
{{- end -}}
