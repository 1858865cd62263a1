{{/* The pod template of a voter or a read replica. Called with a dict of root and replica (a boolean). */}}
{{- define "roster.memberPod" -}}
{{- $replica := .replica -}}
{{- with .root -}}
{{- $own := $replica | ternary .Values.readReplicas dict -}}
{{- $clustered := include "roster.clustered" . -}}
{{- $clientTlsSecret := include "roster.clientTlsSecret" . -}}
{{- $masterKeySecret := include "roster.masterKeySecret" . -}}
{{- $secretProperties := include "roster.secretProperties" . | fromJson -}}
{{- $authVolumes := include "roster.authVolumes" . | fromJson -}}
{{- with include "roster.vaultFiles" . | fromJson -}}
{{- $sources := list -}}
{{- range . -}}{{- $sources = append $sources . -}}{{- end -}}
{{- $_ := set $authVolumes "vault-files" (dict "projected" (dict "defaultMode" 0440 "sources" $sources)) -}}
{{- end -}}
{{- with include "roster.jobTokens" . | fromJson -}}
{{- $sources := list -}}
{{- /* Optional, so that a member starts while a token is being replaced. */ -}}
{{- range $job, $secret := . -}}
{{- $sources = append $sources (dict "secret" (dict "name" $secret "optional" true "items" (list (dict "key" "token" "path" $job)))) -}}
{{- end -}}
{{- $_ := set $authVolumes "job-tokens" (dict "projected" (dict "defaultMode" 0440 "sources" $sources)) -}}
{{- end -}}
{{- $preStop := hasKey .Values "preStopSeconds" | ternary .Values.preStopSeconds 5 | int -}}
{{- /* The image has no shell, and the kubelet sleeps only from 1.30. Before that, the server waits after SIGTERM. */}}
{{- $kubeletSleeps := semverCompare ">=1.30.0-0" .Capabilities.KubeVersion.Version -}}
metadata:
  labels:
    {{- include "roster.labelsWith" (list (include "roster.labels" .) (omit (.Values.podLabels | default dict) "app.kubernetes.io/name" "app.kubernetes.io/instance")) | nindent 4 }}
    {{- if $replica }}
    {{ include "roster.replicaLabel" . }}
    {{- end }}
  {{- with .Values.podAnnotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  serviceAccountName: {{ include "roster.serviceAccountName" . }}
  automountServiceAccountToken: false
  enableServiceLinks: false
  terminationGracePeriodSeconds: {{ add $preStop .Values.terminationGracePeriodSeconds }}
  {{- with .Values.imagePullSecrets }}
  imagePullSecrets:
    {{- toYaml . | nindent 4 }}
  {{- end }}
  {{- with $own.priorityClassName | default .Values.priorityClassName }}
  priorityClassName: {{ . }}
  {{- end }}
  {{- include "roster.podSecurity" . | nindent 2 }}
  {{- with .Values.extraInitContainers }}
  initContainers:
    {{- toYaml . | nindent 4 }}
  {{- end }}
  containers:
    - name: roster
      image: {{ include "roster.image" . | quote }}
      imagePullPolicy: {{ .Values.image.pullPolicy }}
      # The status of the pod says why a member has ended: 'kubectl describe pod'.
      terminationMessagePolicy: FallbackToLogsOnError
      {{- with .Values.properties }}
      args:
        {{- /* Numbers as JSON has them: Helm holds 1000000 as a float, which would be written 1e+06. */}}
        {{- range $name, $value := . }}
        - {{ printf "--%s=%s" $name (kindIs "string" $value | ternary $value (toJson $value)) | quote }}
        {{- end }}
      {{- end }}
      env:
        {{- include "roster.envWith" (list (include "roster.memberEnv" (dict "root" . "replica" $replica "stopDelay" ($kubeletSleeps | ternary 0 $preStop))) .Values.extraEnv) | nindent 8 }}
      {{- with .Values.extraEnvFrom }}
      envFrom:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      ports:
        - name: http
          containerPort: 7400
        {{- range $name, $port := include "roster.protocolPorts" . | fromJson }}
        - name: {{ $name }}
          containerPort: {{ int $port }}
        {{- end }}
        {{- with (.Values.protocols).dns }}
        - name: dns-udp
          containerPort: {{ int . }}
          protocol: UDP
        {{- end }}
        {{- if $clustered }}
        - name: raft
          containerPort: 7401
        {{- end }}
      {{- if and $preStop $kubeletSleeps }}
      lifecycle:
        preStop:
          sleep:
            seconds: {{ $preStop }}
      {{- end }}
      startupProbe:
        httpGet:
          path: /actuator/health/liveness
          port: http
          {{- if $clientTlsSecret }}
          scheme: HTTPS
          {{- end }}
        periodSeconds: 5
        failureThreshold: {{ max 1 (div (int .Values.probes.startupSeconds) 5) }}
      livenessProbe:
        httpGet:
          path: /actuator/health/liveness
          port: http
          {{- if $clientTlsSecret }}
          scheme: HTTPS
          {{- end }}
        periodSeconds: {{ int64 .Values.probes.periodSeconds }}
        timeoutSeconds: 5
        failureThreshold: 6
      # What the two mean: probes.serviceLeadsTo.
      readinessProbe:
        httpGet:
          path: /actuator/health/{{ $replica | ternary "" .Values.probes.serviceLeadsTo | default "readiness" }}
          port: http
          {{- if $clientTlsSecret }}
          scheme: HTTPS
          {{- end }}
        periodSeconds: {{ int64 .Values.probes.periodSeconds }}
        timeoutSeconds: 5
        failureThreshold: 2
      resources:
        {{- toYaml ($own.resources | default .Values.resources) | nindent 8 }}
      {{- include "roster.containerSecurity" . | nindent 6 }}
      volumeMounts:
        - name: data
          mountPath: /var/lib/roster
        - name: tmp
          mountPath: /tmp
        {{- if .Values.admin.passwordSecret }}
        - name: admin
          mountPath: /etc/roster/admin
          readOnly: true
        {{- end }}
        {{- if $masterKeySecret }}
        - name: secrets
          mountPath: /etc/roster/secrets
          readOnly: true
        {{- end }}
        {{- if $clientTlsSecret }}
        - name: tls
          mountPath: /etc/roster/tls
          readOnly: true
        {{- end }}
        {{- if $clustered }}
        - name: cluster-tls
          mountPath: /etc/roster/cluster-tls
          readOnly: true
        {{- end }}
        {{- if $secretProperties }}
        - name: properties
          mountPath: /etc/roster/properties
          readOnly: true
        {{- end }}
        {{- range $index, $name := .Values.secretFiles }}
        - name: files-{{ $index }}
          mountPath: /etc/roster/files/{{ $name }}
          readOnly: true
        {{- end }}
        {{- range $name, $_ := $authVolumes }}
        - name: {{ $name }}
          mountPath: /etc/roster/{{ $name }}
          readOnly: true
        {{- end }}
        {{- with .Values.extraVolumeMounts }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
    {{- with .Values.extraContainers }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
  volumes:
    - name: tmp
      emptyDir: {}
    {{- if $replica }}
    - name: data
      emptyDir: {}
    {{- end }}
    {{- with .Values.admin.passwordSecret }}
    - name: admin
      secret:
        secretName: {{ . }}
        defaultMode: 0440
        items:
          - key: password
            path: password
    {{- end }}
    {{- with $masterKeySecret }}
    - name: secrets
      secret:
        secretName: {{ . }}
        defaultMode: 0440
        items:
          - key: master-key
            path: master-key
    {{- end }}
    {{- with $clientTlsSecret }}
    - name: tls
      secret:
        secretName: {{ . }}
        defaultMode: 0440
    {{- end }}
    {{- if $clustered }}
    - name: cluster-tls
      secret:
        secretName: {{ include "roster.tlsSecret" . }}
        defaultMode: 0440
    {{- end }}
    {{- with $secretProperties }}
    - name: properties
      projected:
        defaultMode: 0440
        sources:
          {{- range $property, $from := . }}
          - secret:
              name: {{ $from.name | quote }}
              items:
                - key: {{ $from.key | quote }}
                  path: {{ $property | quote }}
          {{- end }}
    {{- end }}
    {{- range $index, $name := .Values.secretFiles }}
    - name: files-{{ $index }}
      secret:
        secretName: {{ $name | quote }}
        defaultMode: 0440
    {{- end }}
    {{- range $name, $source := $authVolumes }}
    - name: {{ $name }}
      {{- toYaml $source | nindent 6 }}
    {{- end }}
    {{- with .Values.extraVolumes }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
  {{- with .Values.topologySpread }}
  topologySpreadConstraints:
    {{- range . }}
    - topologyKey: {{ .topologyKey }}
      maxSkew: {{ .maxSkew }}
      {{- toYaml (omit . "topologyKey" "maxSkew") | nindent 6 }}
      labelSelector:
        {{- include "roster.roleSelector" $ | nindent 8 }}
    {{- end }}
  {{- end }}
  {{- with $own.nodeSelector | default .Values.nodeSelector }}
  nodeSelector:
    {{- toYaml . | nindent 4 }}
  {{- end }}
  {{- with $own.tolerations | default .Values.tolerations }}
  tolerations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
  {{- with $replica | ternary $own.affinity .Values.affinity }}
  affinity:
    {{- toYaml . | nindent 4 }}
  {{- end }}
{{- end -}}
{{- end -}}

{{/* The chart's environment variables of that pod, as a YAML list. Called with the same dict, and stopDelay in seconds. */}}
{{- define "roster.memberEnv" -}}
{{- $replica := .replica -}}
{{- with .root -}}
{{- $clustered := include "roster.clustered" . }}
- name: SERVER_ADDRESS
  value: 0.0.0.0
- name: SERVER_PORT
  value: "7400"
- name: ROSTER_DATADIR
  value: /var/lib/roster
{{- with $.stopDelay }}
- name: ROSTER_DEPLOYMENT_STOPDELAY
  value: {{ . }}s
{{- end }}
{{- if .Values.admin.passwordSecret }}
- name: ROSTER_SECURITY_ADMINPASSWORDFILE
  value: /etc/roster/admin/password
{{- end }}
{{- if include "roster.masterKeySecret" . }}
- name: ROSTER_SECRETS_MASTERKEYFILE
  value: /etc/roster/secrets/master-key
{{- end }}
{{- if include "roster.clientTlsSecret" . }}
- name: SERVER_SSL_CERTIFICATE
  value: /etc/roster/tls/tls.crt
- name: SERVER_SSL_CERTIFICATEPRIVATEKEY
  value: /etc/roster/tls/tls.key
{{- end }}
- name: ROSTER_CLUSTER_MEMBER
  valueFrom:
    fieldRef:
      fieldPath: metadata.name
{{- if $clustered }}
{{- $voters := include "roster.members" (dict "root" . "ordinals" (until (int .Values.replicaCount))) }}
{{- if $replica }}
- name: POD_IP
  valueFrom:
    fieldRef:
      fieldPath: status.podIP
{{- /* IPv6 needs the brackets, and IPv4 may have them. */}}
- name: ROSTER_CLUSTER_MEMBERS
  value: "{{ $voters }},$(ROSTER_CLUSTER_MEMBER)=[$(POD_IP)]:7401"
- name: ROSTER_CLUSTER_REPLICA
  value: "true"
{{- else }}
- name: ROSTER_CLUSTER_DEPLOYEDREVISION
  valueFrom:
    fieldRef:
      fieldPath: metadata.labels['controller-revision-hash']
- name: ROSTER_DEPLOYMENT_PODUID
  valueFrom:
    fieldRef:
      fieldPath: metadata.uid
- name: ROSTER_CLUSTER_MEMBERS
  value: {{ $voters | quote }}
- name: ROSTER_CLUSTER_JOINSBYITSELF
  value: "true"
{{- end }}
{{- if (.Values.readReplicas).enabled }}
{{- /* All pods share one certificate, which cannot name the addresses of replicas. */}}
- name: ROSTER_CLUSTER_TLS_SHAREDNAME
  value: {{ include "roster.memberHost" (dict "root" . "ordinal" 0) | quote }}
{{- end }}
- name: ROSTER_CLUSTER_BINDADDRESS
  value: 0.0.0.0
- name: ROSTER_CLUSTER_PORT
  value: "7401"
- name: ROSTER_CLUSTER_TLS_CERTIFICATE
  value: /etc/roster/cluster-tls/tls.crt
- name: ROSTER_CLUSTER_TLS_PRIVATEKEY
  value: /etc/roster/cluster-tls/tls.key
- name: ROSTER_CLUSTER_TLS_CA
  value: /etc/roster/cluster-tls/ca.crt
{{- end }}
{{- if .Values.protocols }}
- name: ROSTER_PROTOCOL_ENABLED
  value: {{ keys .Values.protocols | sortAlpha | join "," | quote }}
{{- if not $clustered }}
- name: ROSTER_PROTOCOL_ADVERTISEDHOST
  value: {{ include "roster.memberHost" (dict "root" $.root "ordinal" 0) | quote }}
{{- end }}
{{- range $name, $port := .Values.protocols }}
- name: ROSTER_PROTOCOL_{{ upper $name }}_PORT
  value: {{ int $port | quote }}
{{- end }}
{{- end }}
{{- if eq (.Values.logFormat | default "text") "json" }}
- name: LOGGING_STRUCTURED_FORMAT_CONSOLE
  value: ecs
{{- end }}
{{- with (.Values.tracing).endpoint }}
- name: ROSTER_TRACING_ENDPOINT
  value: {{ . | quote }}
{{- end }}
{{- if include "roster.secretProperties" . | fromJson }}
- name: SPRING_CONFIG_IMPORT
  value: configtree:/etc/roster/properties/
{{- end }}
{{- with .Values.trustedProxies }}
- name: ROSTER_HTTP_TRUSTEDPROXIES
  value: {{ join "," . | quote }}
{{- end }}
{{- if include "roster.jobTokens" . | fromJson }}
- name: ROSTER_DEPLOYMENT_JOBTOKENS
  value: /etc/roster/job-tokens
{{- end }}
{{- if include "roster.controllerSignsIn" . }}
- name: ROSTER_DEPLOYMENT_MANIFEST
  value: {{ include "roster.controllerManifest" . | quote }}
{{- end }}
{{- with include "roster.authEnv" . | trim }}
{{- . | nindent 0 }}
{{- end }}
{{- end -}}
{{- end -}}

{{/*
Variables without duplicates, which server-side apply rejects. Called with a list of the chart's as YAML, and the user's, which win. One
keeps the place of the chart's, where later ones may refer to it, unless it refers to another itself.
*/}}
{{- define "roster.envWith" -}}
{{- $given := dict -}}
{{- range last . -}}{{- $_ := set $given .name . -}}{{- end -}}
{{- $all := list -}}
{{- range first . | fromYamlArray -}}
{{- $replacement := get $given .name -}}
{{- if not (contains "$(" (toJson $replacement)) -}}
{{- $all = append $all ($replacement | default .) -}}
{{- $_ := unset $given .name -}}
{{- end -}}
{{- end -}}
{{- range last . -}}
{{- if hasKey $given .name -}}{{- $all = append $all . -}}{{- end -}}
{{- end -}}
{{- toYaml $all -}}
{{- end -}}

{{/*
Read replicas have the voters' labels and this one, so that services and the network policy include them. Another label for those to
select would leave the services without endpoints during the upgrade that adds it.
*/}}
{{- define "roster.replicaLabel" -}}
roster.dev/role: replica
{{- end -}}

{{/* Selects only the voters, or only the read replicas. Called with a dict of root and replica. */}}
{{- define "roster.roleSelector" -}}
matchLabels:
  {{- include "roster.selectorLabels" .root | nindent 2 }}
{{- if .replica }}
  {{ include "roster.replicaLabel" .root }}
{{- else if (.root.Values.readReplicas).enabled }}
matchExpressions:
  - {key: roster.dev/role, operator: NotIn, values: [replica]}
{{- end }}
{{- end -}}
