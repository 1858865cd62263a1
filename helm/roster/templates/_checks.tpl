{{/* Refuses what a schema cannot express. */}}
{{- define "roster.check" -}}
{{- $taken := dict (toString (int .Values.service.port)) "service.port" -}}
{{- range $name, $port := include "roster.protocolPorts" . | fromJson -}}
{{- with get $taken (toString (int $port)) -}}
{{- fail (printf "protocols.%s is %d, and so is %s: give each a port of its own" $name (int $port) .) -}}
{{- end -}}
{{- $_ := set $taken (toString (int $port)) (printf "protocols.%s" $name) -}}
{{- end -}}
{{- include "roster.checkChoices" . -}}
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
{{- include "roster.checkVolumes" (dict "root" . "running" $running) -}}
{{- include "roster.checkMasterKey" (dict "root" . "pod" (dig "spec" "template" "spec" dict $running)) -}}
{{- if gt $replicas $before -}}
{{- include "roster.checkMore" (dict "root" . "before" $before) -}}
{{- else if and (lt $replicas $before) $running.status (not ($running.status).readyReplicas) -}}
{{- fail (printf "replicaCount cannot change from %d to %d: no member is ready, and only a running cluster can remove members. Repair it first, by an upgrade with replicaCount=%d. If it has never run, uninstall the release, delete its volume claims, and install again: kubectl -n %s delete pvc -l app.kubernetes.io/instance=%s" $before $replicas $before .Release.Namespace .Release.Name) -}}
{{- else if and (lt $replicas $before) (not (include "roster.shrinks" .)) -}}
{{- fail (printf "replicaCount cannot change from %d to %d: the secret %s of tls.existingSecret is not there, and members are removed with it" $before $replicas .Values.tls.existingSecret) -}}
{{- end -}}
{{- include "roster.checkMajority" (dict "root" . "replicas" (min $before $replicas)) -}}
{{- else -}}
{{- $first := lookup "v1" "Pod" .Release.Namespace (printf "%s-0" (include "roster.fullname" .)) -}}
{{- include "roster.checkMasterKey" (dict "root" . "pod" (dig "spec" dict $first)) -}}
{{- /* The StatefulSet was deleted without its pods, to enlarge volumes. A new one would stop surplus members that still vote. */}}
{{- $surplus := printf "%s-%d" (include "roster.fullname" .) $replicas -}}
{{- if and .Release.IsUpgrade (lookup "v1" "Pod" .Release.Namespace $surplus) -}}
{{- fail (printf "replicaCount cannot change to %d while the StatefulSet is deleted and %s runs: upgrade with the previous replicaCount first" $replicas $surplus) -}}
{{- end -}}
{{- include "roster.checkMajority" (dict "root" . "replicas" $replicas) -}}
{{- end -}}
{{- end -}}

{{/* Rejects changes of the claim template, which Kubernetes forbids only after Helm has changed other objects. Called with a dict of root and running. */}}
{{- define "roster.checkVolumes" -}}
{{- $wanted := .root.Values.persistence -}}
{{- $name := include "roster.fullname" .root -}}
{{- $kubectl := printf "kubectl -n %s" .root.Release.Namespace -}}
{{- $recreate := printf "%s delete statefulset %s --cascade=orphan" $kubectl $name -}}
{{- $claims := list -}}
{{- range until (int .running.spec.replicas) -}}{{- $claims = append $claims (printf "data-%s-%d" $name .) -}}{{- end -}}
{{- range .running.spec.volumeClaimTemplates -}}
{{- $size := .spec.resources.requests.storage -}}
{{- $growth := subf (include "roster.bytes" $wanted.size) (include "roster.bytes" $size) -}}
{{- if le $growth -1.0 -}}
{{- fail (printf "persistence.size is %s, but the volumes have %s and cannot shrink: set persistence.size=%s" $wanted.size $size $size) -}}
{{- else if ge $growth 1.0 -}}
{{- $patch := dict "spec" (dict "resources" (dict "requests" (dict "storage" $wanted.size))) | toJson -}}
{{- fail (printf "persistence.size cannot change from %s to %s by an upgrade alone. Run these commands, which keep the pods running, and repeat the upgrade with the same chart version and no other change ('Enlarge the volumes' in helm/README.md):\n  %s patch pvc %s -p '%s'\n  %s" $size $wanted.size $kubectl (join " " $claims) $patch $recreate) -}}
{{- end -}}
{{- $class := .spec.storageClassName | default "" -}}
{{- if and $wanted.storageClass (ne (trimPrefix "-" $wanted.storageClass) $class) -}}
{{- fail (printf "persistence.storageClass cannot change from '%s' to '%s', since volumes keep their class: set it back, or restore a backup into a new release" $class $wanted.storageClass) -}}
{{- end -}}
{{- $annotations := .metadata.annotations | default dict -}}
{{- range $key, $value := $wanted.annotations -}}
{{- if ne $value (get $annotations $key) -}}
{{- fail (printf "persistence.annotations cannot change by an upgrade alone. Run these commands, which keep the pods running, and repeat the upgrade:\n  %s annotate --overwrite pvc %s '%s=%s'\n  %s" $kubectl (join " " $claims) $key $value $recreate) -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{/*
Rejects an upgrade that has lost the value with the master key, and would give members a generated one. Called with a dict of root
and pod (the spec of a running member).
*/}}
{{- define "roster.checkMasterKey" -}}
{{- include "roster.checkKeyProvider" . -}}
{{- $root := .root -}}
{{- $made := include "roster.masterKeySecret" $root -}}
{{- if include "roster.makesMasterKey" $root -}}
{{- range (dig "containers" list .pod | first | default dict).env -}}
{{- $name := lower .name | replace "_" "" | replace "." "" | replace "-" "" -}}
{{- if and (hasPrefix "rostersecretsmasterkey" $name) (ne (.value | default "") "/etc/roster/secrets/master-key") -}}
{{- fail (printf "the values name no master key, but the members get theirs from the variable %s, and could not decrypt secrets with another: keep it in the values, or name a secret with that key in secrets.masterKeySecret" .name) -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- range dig "volumes" list .pod -}}
{{- $used := (.secret).secretName -}}
{{- if and (eq .name "secrets") (include "roster.makesMasterKey" $root) (ne $used $made) -}}
{{- $keys := (lookup "v1" "Secret" $root.Release.Namespace $used).data -}}
{{- if and $keys (not (deepEqual $keys (lookup "v1" "Secret" $root.Release.Namespace $made).data)) -}}
{{- fail (printf "secrets.masterKeySecret is empty, but the members use the master key in the secret %s, and could not decrypt secrets with another: set secrets.masterKeySecret=%s" $used $used) -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{/* A quantity in bytes. Kubernetes stores 1.5Gi as 1536Mi, and 1.1Gi in thousandths of a byte. */}}
{{- define "roster.bytes" -}}
{{- $units := dict "m" 0.001 "" 1 "k" 1e3 "M" 1e6 "G" 1e9 "T" 1e12 "P" 1e15 "Ki" 1024 "Mi" 1048576 "Gi" 1073741824 "Ti" 1099511627776 "Pi" 1125899906842624 -}}
{{- mulf (regexFind "^[0-9.]+" .) (get $units (regexFind "[A-Za-z]*$" .)) -}}
{{- end -}}

{{/* Without access to the cluster, rejects values with which keys would be generated anew, or the members would have no master key. */}}
{{- define "roster.checkOffline" -}}
{{- if not (or (include "roster.sees" .) (.Values.secrets).generateOffline) -}}
{{- $missing := list -}}
{{- $hint := "" -}}
{{- if and (include "roster.clustered" .) (not .Values.tls.existingSecret) (not (.Values.certManager).members) -}}
{{- $missing = append $missing "tls.existingSecret or certManager.members=true" -}}
{{- end -}}
{{- if not (or (include "roster.hasGivenMasterKey" .) (.Values.secrets).allowNoMasterKey) -}}
{{- $missing = append $missing "secrets.masterKeySecret" -}}
{{- $hint = " If the key comes from elsewhere, set secrets.allowNoMasterKey=true instead: a single server that has run without such a secret has its key in its volume, and must keep it." -}}
{{- end -}}
{{- if $missing -}}
{{- $name := include "roster.fullname" . -}}
{{- fail (printf "the chart is rendered without access to the cluster (helm template, Argo CD, --dry-run), so it cannot find existing keys. Set %s.%s If Helm has installed the release, its secrets are %s-cluster-tls and %s-master-key: copy them to other names first and set both, or Argo CD prunes them. For a preview that is never applied, use --dry-run=server or set secrets.generateOffline=true. See 'Argo CD, Flux and helm template' in helm/README.md" (join ", and " $missing) $hint $name $name) -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{/* Refuses values that exclude each other, and those that lack another one. */}}
{{- define "roster.checkChoices" -}}
{{- $certManager := .Values.certManager | default dict -}}
{{- if and $certManager.members .Values.tls.existingSecret -}}
{{- fail "certManager.members and tls.existingSecret both say where the members' certificate comes from: keep one of them" -}}
{{- end -}}
{{- if and $certManager.clients .Values.service.tlsSecret -}}
{{- fail "certManager.clients and service.tlsSecret both say where the certificate for clients comes from: keep one of them" -}}
{{- end -}}
{{- if and $certManager.clients $certManager.dnsNames (not (has (include "roster.calledHost" .) $certManager.dnsNames)) (not .Values.service.tlsHost) -}}
{{- fail (printf "certManager.dnsNames lacks %s, which the chart's jobs call: add it, or name one of them in service.tlsHost" (include "roster.serviceHost" .)) -}}
{{- end -}}
{{- range $job := list "serviceMonitor" "backup" "apply" -}}
{{- $values := get $.Values $job | default dict -}}
{{- if and (or $values.enabled $values.files) $values.tokenSecret $values.userSecret -}}
{{- fail (printf "%s has both tokenSecret and userSecret: remove them, and it gets a token of its own" $job) -}}
{{- end -}}
{{- end -}}
{{- $backup := .Values.backup | default dict -}}
{{- if $backup.enabled -}}
{{- if eq (empty $backup.existingClaim) (empty $backup.s3Url) -}}
{{- fail "backup needs one of existingClaim and s3Url, which say where backups go" -}}
{{- end -}}
{{- if and $backup.s3Url $backup.s3Endpoint (not (regexMatch "\\.(amazonaws\\.com(\\.cn)?|aws)(/|$)" $backup.s3Endpoint)) (not $backup.s3Secret) -}}
{{- fail "backup.s3Endpoint needs backup.s3Secret, a secret with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY: only AWS accepts the role of a service account" -}}
{{- end -}}
{{- end -}}
{{- $settings := include "roster.settings" . | fromJson -}}
{{- range $property := list "server.port" "management.server.port" -}}
{{- $port := get $settings (replace "." "" $property) -}}
{{- if not (has $port (list "" "7400" "?")) -}}
{{- fail (printf "%s is %s in properties or extraEnv, but probes and services use port 7400 of the pods: remove it, and set service.port for clients" $property $port) -}}
{{- end -}}
{{- end -}}
{{- range $name, $_ := .Values.secretProperties -}}
{{- if hasKey ($.Values.properties | default dict) $name -}}
{{- fail (printf "%s is in properties and in secretProperties: keep one of them" $name) -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{/* Refuses members that the others could not hear or believe, or that would start with the data of another cluster. */}}
{{- define "roster.checkMore" -}}
{{- $root := .root -}}
{{- $name := include "roster.fullname" $root -}}
{{- $namespace := $root.Release.Namespace -}}
{{- $refusal := printf "replicaCount cannot change from %d to %d yet" .before (int $root.Values.replicaCount) -}}
{{- $secret := include "roster.tlsSecret" $root -}}
{{- $data := dig "data" dict (lookup "v1" "Secret" $namespace $secret) -}}
{{- $names := include "roster.certificateBytes" (get $data "tls.crt") -}}
{{- $last := include "roster.memberHost" (dict "root" $root "ordinal" (sub $root.Values.replicaCount 1)) -}}
{{- $named := or $root.Values.tls.existingSecret ($root.Values.certManager).members (contains $last $names) -}}
{{- $renewed := and (not $named) (contains (include "roster.memberHost" (dict "root" $root "ordinal" 0)) $names) -}}
{{- if or (eq .before 1) $renewed -}}
{{- range $ordinal := until .before -}}
{{- $pod := lookup "v1" "Pod" $namespace (printf "%s-%d" $name $ordinal) -}}
{{- if not (contains "ROSTER_DEPLOYMENT_PODUID" (toJson $pod)) -}}
{{- fail (printf "%s: %s-%d does not run this chart's pod template, and would not accept new members. Upgrade with replicaCount=%d first, and wait until that is done: kubectl -n %s rollout status statefulset/%s" $refusal $name $ordinal $.before $namespace $name) -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- if not (or $named (hasKey $data "next.crt")) -}}
{{- fail (printf "%s: the members' certificate does not name %s. Renew it first, which restarts all members together: kubectl -n %s delete secret %s, upgrade with replicaCount=%d, kubectl -n %s delete pod -l app.kubernetes.io/instance=%s" $refusal (include "roster.memberHost" (dict "root" $root "ordinal" .before)) $namespace $secret .before $namespace $root.Release.Name) -}}
{{- end -}}
{{- /* A member that was removed sets its data aside. Members of an earlier installation would go on as a cluster of their own. */}}
{{- $begun := dig "metadata" "creationTimestamp" "9" (lookup "v1" "PersistentVolumeClaim" $namespace (printf "data-%s-0" $name)) -}}
{{- range $ordinal := untilStep .before (int $root.Values.replicaCount) 1 -}}
{{- $claim := printf "data-%s-%d" $name $ordinal -}}
{{- with lookup "v1" "PersistentVolumeClaim" $namespace $claim -}}
{{- if lt (.metadata.creationTimestamp | default "0") $begun -}}
{{- fail (printf "%s: the volume claim %s is older than that of the first member, and may have the data of another cluster: kubectl -n %s delete pvc %s" $refusal $claim $namespace $claim) -}}
{{- end -}}
{{- end -}}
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
{{- fail (printf "not ready: %s. An upgrade begins with %s-%d, and the cluster would lose its majority. Wait until all members are ready or repair them first; upgradeWithoutMajority=true upgrades anyway" (join ", " $others) (include "roster.fullname" $root) (sub $replicas 1)) -}}
{{- end -}}
{{- end -}}
