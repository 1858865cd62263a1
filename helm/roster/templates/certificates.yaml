{{- $certManager := .Values.certManager | default dict }}
{{- $name := include "roster.fullname" . }}
{{- $hours := mul .Values.tls.validityDays 24 }}
{{- $members := list }}
{{- range $ordinal := until 7 }}
{{- $members = append $members (include "roster.memberHost" (dict "root" $ "ordinal" $ordinal)) }}
{{- end }}
{{- /* Two authorities, because members believe whoever theirs has signed. */}}
{{- $authorities := list }}
{{- if $certManager.members }}{{ $authorities = append $authorities "members" }}{{ end }}
{{- if and $certManager.clients (not $certManager.issuerRef) }}{{ $authorities = append $authorities "clients" }}{{ end }}
{{- if $authorities }}
---
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  name: {{ $name }}-self-signed
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "roster.labels" . | nindent 4 }}
spec:
  selfSigned: {}
{{- end }}
{{- range $authorities }}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: {{ $name }}-{{ . }}-ca
  namespace: {{ $.Release.Namespace }}
  labels:
    {{- include "roster.labels" $ | nindent 4 }}
spec:
  isCA: true
  commonName: {{ $name }}-{{ . }}-ca
  secretName: {{ $name }}-{{ . }}-ca
  # A third of it is left when it is renewed, so it outlasts all that it signs.
  duration: {{ min (mul 3 (max $hours 87600)) 1752000 }}h
  privateKey:
    algorithm: ECDSA
    size: 256
    encoding: PKCS8
    # With the same key, certificates from before and after its renewal are believed by all.
    rotationPolicy: Never
  issuerRef:
    name: {{ $name }}-self-signed
    kind: Issuer
---
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  name: {{ $name }}-{{ . }}
  namespace: {{ $.Release.Namespace }}
  labels:
    {{- include "roster.labels" $ | nindent 4 }}
spec:
  ca:
    secretName: {{ $name }}-{{ . }}-ca
{{- end }}
{{- if $certManager.members }}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: {{ $name }}-members
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "roster.labels" . | nindent 4 }}
spec:
  commonName: {{ $name }}
  secretName: {{ include "roster.tlsSecret" . }}
  # As many as there may ever be, so that no member has to wait for a new certificate.
  dnsNames:
    {{- toYaml $members | nindent 4 }}
  duration: {{ $hours }}h
  # Early, because members read it only when they start.
  renewBefore: {{ div $hours 2 }}h
  usages:
    - digital signature
    - server auth
    - client auth
  privateKey:
    algorithm: ECDSA
    size: 256
    encoding: PKCS8
    rotationPolicy: Always
  issuerRef:
    name: {{ $name }}-members
    kind: Issuer
{{- end }}
{{- if $certManager.clients }}
{{- $service := include "roster.serviceHost" . }}
{{- $inCluster := list $service $name (printf "%s.%s" $name .Release.Namespace) (printf "%s.cluster.local" $service) "localhost" }}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: {{ $name }}-clients
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "roster.labels" . | nindent 4 }}
spec:
  secretName: {{ include "roster.clientTlsSecret" . }}
  dnsNames:
    {{- $certManager.dnsNames | default (concat $inCluster $members (list (include "roster.calledHost" .)) | uniq) | toYaml | nindent 4 }}
  usages:
    - digital signature
    - server auth
  privateKey:
    algorithm: ECDSA
    size: 256
    encoding: PKCS8
    rotationPolicy: Always
  issuerRef:
    {{- $certManager.issuerRef | default (dict "name" (printf "%s-clients" $name) "kind" "Issuer") | toYaml | nindent 4 }}
{{- end }}
