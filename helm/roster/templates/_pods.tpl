{{/*
The security context of every pod. The defaults of values.yaml are repeated here, because 'helm upgrade --reuse-values' from an earlier
chart brings none. Where Helm has merged them (valuesVersion is there), an id that is missing was set to null.
*/}}
{{- define "roster.podSecurity" -}}
{{- $given := .Values.podSecurityContext | default dict -}}
{{- $ids := dict "runAsUser" 7400 "runAsGroup" 7400 "fsGroup" 7400 -}}
{{- $context := dict "runAsNonRoot" true "fsGroupChangePolicy" "OnRootMismatch" "seccompProfile" (dict "type" "RuntimeDefault") -}}
{{- if not (and .Values.valuesVersion $given) -}}{{- $context = merge $context $ids -}}{{- end -}}
{{- include "roster.securityContext" (dict "root" . "defaults" $context "given" $given) -}}
{{- end -}}

{{/* The security context of the chart's own containers. */}}
{{- define "roster.containerSecurity" -}}
{{- $context := dict "allowPrivilegeEscalation" false "readOnlyRootFilesystem" true "capabilities" (dict "drop" (list "ALL")) -}}
{{- include "roster.securityContext" (dict "root" . "defaults" $context "given" .Values.securityContext) -}}
{{- end -}}

{{/* Called with a dict of root, defaults and given. Not by 'merge', which ignores false and null. */}}
{{- define "roster.securityContext" -}}
{{- $context := .defaults -}}
{{- range $key, $value := .given -}}
{{- if kindIs "invalid" $value -}}{{- $_ := unset $context $key -}}{{- else -}}{{- $_ := set $context $key $value -}}{{- end -}}
{{- end -}}
{{- $mode := ((((.root.Values.global).compatibility).openshift).adaptSecurityContext) | default "auto" -}}
{{- $assigned := and (eq $mode "auto") (include "roster.openShiftAssignsIds" .root) -}}
{{- range $id := list "runAsUser" "runAsGroup" "fsGroup" -}}
{{- if or (eq $mode "force") (and $assigned (eq (int (get $context $id)) 7400)) -}}{{- $_ := unset $context $id -}}{{- end -}}
{{- end -}}
securityContext:
  {{- toYaml $context | nindent 2 }}
{{- end -}}

{{/* Whether the ids are left to OpenShift: empty if not. Members that it has admitted with fixed ids keep them, since these own the data. */}}
{{- define "roster.openShiftAssignsIds" -}}
{{- if .Capabilities.APIVersions.Has "security.openshift.io/v1" -}}
{{- $running := lookup "apps/v1" "StatefulSet" .Release.Namespace (include "roster.fullname" .) -}}
{{- $fixed := and (dig "status" "replicas" 0 $running) (dig "spec" "template" "spec" "securityContext" "runAsUser" 0 $running) -}}
{{- /* While volumes are enlarged, the pods run without a StatefulSet. */}}
{{- if not $running -}}
{{- $fixed = dig "spec" "securityContext" "runAsUser" 0 (lookup "v1" "Pod" .Release.Namespace (printf "%s-0" (include "roster.fullname" .))) -}}
{{- end -}}
{{- if not $fixed -}}true{{- end -}}
{{- end -}}
{{- end -}}

{{/* What selects the pods of jobs. They have a name of their own, or services and the disruption budget would take them for members. */}}
{{- define "roster.jobSelectorLabels" -}}
app.kubernetes.io/name: {{ default .Chart.Name .Values.nameOverride | trunc 59 | trimSuffix "-" }}-job
app.kubernetes.io/instance: {{ .Release.Name }}
{{- end -}}

{{/* Called with a dict of root and component. */}}
{{- define "roster.jobLabels" -}}
{{- $labels := printf "%s\napp.kubernetes.io/component: %s\n%s" (include "roster.jobSelectorLabels" .root) .component (include "roster.versionLabels" .root) -}}
{{- include "roster.labelsWith" (list $labels (.root.Values.jobs).podLabels) -}}
{{- end -}}

{{/*
The spec of a pod that runs one command of the jar. Called with a dict of root, component, serviceAccount, args and, where there are any,
env and mounts. A mount is a dict of name, source (that of a volume) and, if it is written to, writable; it is at /etc/roster/<name>, or
at its path.
*/}}
{{- define "roster.jobPod" -}}
{{- $values := .root.Values -}}
restartPolicy: Never
serviceAccountName: {{ .serviceAccount }}
automountServiceAccountToken: false
enableServiceLinks: false
{{- with $values.imagePullSecrets }}
imagePullSecrets:
  {{- toYaml . | nindent 2 }}
{{- end }}
{{ include "roster.podSecurity" .root }}
containers:
  - name: {{ .component }}
    image: {{ include "roster.image" .root | quote }}
    imagePullPolicy: {{ $values.image.pullPolicy }}
    terminationMessagePolicy: FallbackToLogsOnError
    args:
      {{- range .args }}
      - {{ . | quote }}
      {{- end }}
    {{- with .env }}
    env:
      {{- toYaml . | nindent 6 }}
    {{- end }}
    resources:
      {{- ($values.jobs).resources | default (dict "requests" (dict "cpu" "100m" "memory" "512Mi") "limits" (dict "memory" "512Mi")) | toYaml | nindent 6 }}
    {{- include "roster.containerSecurity" .root | nindent 4 }}
    volumeMounts:
      - name: tmp
        mountPath: /tmp
      {{- range .mounts }}
      - name: {{ .name }}
        mountPath: {{ .path | default (printf "/etc/roster/%s" .name) }}
        readOnly: {{ not .writable }}
      {{- end }}
volumes:
  - name: tmp
    emptyDir: {}
  {{- range .mounts }}
  - name: {{ .name }}
    {{- toYaml .source | nindent 4 }}
  {{- end }}
{{- with $values.nodeSelector }}
nodeSelector:
  {{- toYaml . | nindent 2 }}
{{- end }}
{{- with $values.tolerations }}
tolerations:
  {{- toYaml . | nindent 2 }}
{{- end }}
{{- end -}}

{{/* As YAML, the mount that has one key of a secret as /etc/roster/<name>/<file>. Called with a dict of name, secret, key and file. */}}
{{- define "roster.keyMount" -}}
name: {{ .name }}
source:
  secret:
    secretName: {{ .secret | quote }}
    defaultMode: 0440
    items:
      - key: {{ .key | quote }}
        path: {{ .file }}
{{- end -}}

{{/* As YAML, the mount that has /etc/roster/trust/ca.crt, and not the server's key. */}}
{{- define "roster.trustMount" -}}
{{- include "roster.keyMount" (dict "name" "trust" "secret" (include "roster.clientTlsSecret" .) "key" (include "roster.trustKey" .) "file" "ca.crt") -}}
{{- end -}}
