{{/* Name of all objects. Short enough for '-headless' and '-<ordinal>' behind it. */}}
{{- define "roster.fullname" -}}
{{- if .Values.fullnameOverride -}}
{{- .Values.fullnameOverride | trunc 48 | trimSuffix "-" -}}
{{- else -}}
{{- $name := default .Chart.Name .Values.nameOverride -}}
{{- if contains $name .Release.Name -}}
{{- .Release.Name | trunc 48 | trimSuffix "-" -}}
{{- else -}}
{{- printf "%s-%s" .Release.Name $name | trunc 48 | trimSuffix "-" -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{- define "roster.headless" -}}
{{- printf "%s-headless" (include "roster.fullname" .) -}}
{{- end -}}

{{/* What selects the members' pods: never changes between versions. */}}
{{- define "roster.selectorLabels" -}}
app.kubernetes.io/name: {{ default .Chart.Name .Values.nameOverride | trunc 63 | trimSuffix "-" }}
app.kubernetes.io/instance: {{ .Release.Name }}
{{- end -}}

{{- define "roster.labels" -}}
{{ include "roster.selectorLabels" . }}
app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
helm.sh/chart: {{ printf "%s-%s" .Chart.Name .Chart.Version | replace "+" "_" }}
{{- end -}}

{{- define "roster.serviceAccountName" -}}
{{- if .Values.serviceAccount.create -}}
{{- default (include "roster.fullname" .) .Values.serviceAccount.name -}}
{{- else -}}
{{- default "default" .Values.serviceAccount.name -}}
{{- end -}}
{{- end -}}

{{- define "roster.image" -}}
{{- if .Values.image.digest -}}
{{- printf "%s@%s" .Values.image.repository .Values.image.digest -}}
{{- else -}}
{{- printf "%s:%s" .Values.image.repository (default .Chart.AppVersion .Values.image.tag) -}}
{{- end -}}
{{- end -}}

{{- define "roster.tlsSecret" -}}
{{- default (printf "%s-cluster-tls" (include "roster.fullname" .)) .Values.tls.existingSecret -}}
{{- end -}}

{{/*
Whether the chart makes the master key: empty if not. A server on its own makes one itself, in its volume. What is set by 'properties' or
'extraEnv' would contradict one of ours. And outside the cluster nobody knows which key there is: then a secret that has to be there
already, as that with the certificates, is not found.
*/}}
{{- define "roster.makesMasterKey" -}}
{{- $makes := and (gt (int .Values.replicaCount) 1) (not (.Values.secrets).masterKeySecret) -}}
{{- range $name, $_ := .Values.properties -}}
{{- if hasPrefix "roster.secrets.masterkey" (lower $name | replace "-" "") -}}{{- $makes = false -}}{{- end -}}
{{- end -}}
{{- range .Values.extraEnv -}}
{{- if hasPrefix "ROSTERSECRETSMASTERKEY" (upper .name | replace "_" "") -}}{{- $makes = false -}}{{- end -}}
{{- end -}}
{{- if and $makes .Values.tls.existingSecret -}}
{{- $makes = lookup "v1" "Secret" .Release.Namespace .Values.tls.existingSecret | empty | not -}}
{{- end -}}
{{- if $makes -}}true{{- end -}}
{{- end -}}

{{/* The secret with the master key, empty if there is none. */}}
{{- define "roster.masterKeySecret" -}}
{{- if include "roster.makesMasterKey" . -}}
{{- printf "%s-master-key" (include "roster.fullname" .) -}}
{{- else -}}
{{- (.Values.secrets).masterKeySecret | default "" -}}
{{- end -}}
{{- end -}}

{{/* DNS name of a member's pod, the same as long as the release lives. Called with a dict of root and ordinal. */}}
{{- define "roster.memberHost" -}}
{{- printf "%s-%d.%s.%s.svc" (include "roster.fullname" .root) (int .ordinal) (include "roster.headless" .root) .root.Release.Namespace -}}
{{- end -}}

{{/* All members as the server wants them: id=host:port, with commas. */}}
{{- define "roster.members" -}}
{{- $members := list -}}
{{- range $ordinal := until (int .Values.replicaCount) -}}
{{- $host := include "roster.memberHost" (dict "root" $ "ordinal" $ordinal) -}}
{{- $members = append $members (printf "%s-%d=%s:7401" (include "roster.fullname" $) $ordinal $host) -}}
{{- end -}}
{{- join "," $members -}}
{{- end -}}

{{/* The TCP ports of the protocols by name, as JSON. Clients of Nacos look for gRPC 1000 above the port that they are given. */}}
{{- define "roster.protocolPorts" -}}
{{- $ports := deepCopy (.Values.protocols | default dict) -}}
{{- with $ports.nacos -}}
{{- $_ := set $ports "nacos-grpc" (add (int .) 1000) -}}
{{- end -}}
{{- toJson $ports -}}
{{- end }}

{{/* Refuses what a schema cannot express. */}}
{{- define "roster.check" -}}
{{- $taken := dict (toString (int .Values.service.port)) "service.port" -}}
{{- range $name, $port := include "roster.protocolPorts" . | fromJson -}}
{{- with get $taken (toString (int $port)) -}}
{{- fail (printf "protocols.%s is %d, and so is %s: give each a port of its own" $name (int $port) .) -}}
{{- end -}}
{{- $_ := set $taken (toString (int $port)) (printf "protocols.%s" $name) -}}
{{- end -}}
{{- $replicas := int .Values.replicaCount -}}
{{- if eq (mod $replicas 2) 0 -}}
{{- fail (printf "replicaCount must be odd (1, 3, 5 or 7) and is %d: an even number of members survives no more failures than one member less" $replicas) -}}
{{- end -}}
{{- $running := lookup "apps/v1" "StatefulSet" .Release.Namespace (include "roster.fullname" .) -}}
{{- if $running -}}
{{- $before := int $running.spec.replicas -}}
{{- if eq $before 0 -}}
{{- fail (printf "the members are stopped: the StatefulSet has 0 replicas. Start them before you upgrade, as many as there were: kubectl -n %s scale statefulset %s --replicas=%d" .Release.Namespace (include "roster.fullname" .) $replicas) -}}
{{- end -}}
{{- if and (ne $before $replicas) (or (eq $before 1) (eq $replicas 1)) -}}
{{- fail (printf "replicaCount cannot change from %d to %d: a single server knows no other members. Install another release with replicaCount=%d and restore a backup of this one there (docs/operating/backup.md)" $before $replicas $replicas) -}}
{{- end -}}
{{- if gt $replicas $before -}}
{{- include "roster.checkMore" (dict "root" . "before" $before) -}}
{{- else if lt $replicas $before -}}
{{- include "roster.checkFewer" (dict "root" . "before" $before) -}}
{{- end -}}
{{- include "roster.checkMajority" (dict "root" . "replicas" (min $before $replicas)) -}}
{{- end -}}
{{- end -}}

{{/* Refuses members that the others could not believe, or that would start with the data of an earlier one. */}}
{{- define "roster.checkMore" -}}
{{- $root := .root -}}
{{- $namespace := $root.Release.Namespace -}}
{{- $secret := include "roster.tlsSecret" $root -}}
{{- $certificate := dig "data" "tls.crt" "" (lookup "v1" "Secret" $namespace $secret) | b64dec -}}
{{- /* The names stand in a certificate as they are, so they are found without a function that reads one. */}}
{{- $names := regexReplaceAll "-----[A-Z ]+-----|\\s" $certificate "" | b64dec -}}
{{- range $ordinal := untilStep .before (int $root.Values.replicaCount) 1 -}}
{{- $host := include "roster.memberHost" (dict "root" $root "ordinal" $ordinal) -}}
{{- if not (or $root.Values.tls.existingSecret (contains $host $names)) -}}
{{- fail (printf "replicaCount cannot change from %d to %d yet: the members' certificate does not name %s. Renew it first, which restarts all members together: kubectl -n %s delete secret %s, upgrade with replicaCount=%d, kubectl -n %s delete pod -l app.kubernetes.io/instance=%s" $.before (int $root.Values.replicaCount) $host $namespace $secret $.before $namespace $root.Release.Name) -}}
{{- end -}}
{{- $claim := printf "data-%s-%d" (include "roster.fullname" $root) $ordinal -}}
{{- if lookup "v1" "PersistentVolumeClaim" $namespace $claim -}}
{{- fail (printf "the volume claim %s has the data of a member that was removed, and one that is added begins without data: kubectl -n %s delete pvc %s" $claim $namespace $claim) -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{/*
Refuses to take away members that still have a vote: the others would count them as failed for ever. One that was removed ends with exit
code 0, and when Kubernetes starts it again, it says why it ends.
*/}}
{{- define "roster.checkFewer" -}}
{{- $root := .root -}}
{{- $there := list -}}
{{- range $ordinal := untilStep (int $root.Values.replicaCount) .before 1 -}}
{{- $name := printf "%s-%d" (include "roster.fullname" $root) $ordinal -}}
{{- $pod := lookup "v1" "Pod" $root.Release.Namespace $name -}}
{{- $removed := false -}}
{{- range dig "status" "containerStatuses" list $pod -}}
{{- if eq .name "roster" -}}
{{- range list (dig "state" "terminated" dict .) (dig "lastState" "terminated" dict .) -}}
{{- if and . (or (eq (int .exitCode) 0) (contains "This member was removed from the cluster" (.message | default ""))) -}}
{{- $removed = true -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- if or (not $removed) (eq (include "roster.isReady" $pod) "True") -}}{{- $there = append $there $name -}}{{- end -}}
{{- end -}}
{{- if $there -}}
{{- fail (printf "replicaCount cannot change from %d to %d yet: %s still may have a vote. Remove them from the cluster first, one after the other: bin/roster members remove %s (helm/README.md)" .before (int $root.Values.replicaCount) (join ", " $there) (last $there)) -}}
{{- end -}}
{{- end -}}

{{/* Whether a pod is ready: True, or something else. */}}
{{- define "roster.isReady" -}}
{{- range dig "status" "conditions" list . -}}
{{- if eq .type "Ready" -}}{{- .status -}}{{- end -}}
{{- end -}}
{{- end -}}

{{/* Refuses an upgrade whose first step would take the majority away: Kubernetes begins with the last pod, whatever the others do. */}}
{{- define "roster.checkMajority" -}}
{{- $root := .root -}}
{{- $replicas := int .replicas -}}
{{- $majority := add1 (div $replicas 2) | int -}}
{{- $ready := list -}}
{{- $others := list -}}
{{- range $ordinal := until $replicas -}}
{{- $name := printf "%s-%d" (include "roster.fullname" $root) $ordinal -}}
{{- if eq (include "roster.isReady" (lookup "v1" "Pod" $root.Release.Namespace $name)) "True" -}}{{- $ready = append $ready $ordinal -}}{{- else -}}{{- $others = append $others $name -}}{{- end -}}
{{- end -}}
{{- $left := without $ready (sub $replicas 1 | int) -}}
{{- if and (ge (len $ready) $majority) (lt (len $left) $majority) (gt $replicas 1) (not $root.Values.upgradeWithoutMajority) -}}
{{- fail (printf "not ready: %s. An upgrade begins with %s-%d, and the cluster would lose its majority. Wait until all members are ready or repair them first; upgradeWithoutMajority=true upgrades all the same" (join ", " $others) (include "roster.fullname" $root) (sub $replicas 1)) -}}
{{- end -}}
{{- end -}}
