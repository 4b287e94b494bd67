{{- define "lockstep.selector" -}}
app.kubernetes.io/name: lockstep
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{- define "lockstep.labels" -}}
{{ include "lockstep.selector" . }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
{{- end }}

{{/* Members go by their names in the headless service, which a node resolves anew for every connection. */}}
{{- define "lockstep.members" -}}
{{- range $at, $id := untilStep 1 (add1 .Values.replicas | int) 1 -}}
{{ if $at }},{{ end }}{{ $id }}={{ $.Release.Name }}-{{ $id }}.{{ $.Release.Name }}-members.{{ $.Release.Namespace }}.svc
{{- end -}}
{{- end }}

{{/* What the nodes' pods share with the backup's verification. Both meet the "restricted" Pod Security Standard. */}}
{{- define "lockstep.pod" -}}
{{- with .Values.serviceAccountName -}}
serviceAccountName: {{ quote . }}
{{ end -}}
automountServiceAccountToken: false
enableServiceLinks: false
imagePullSecrets: {{ toJson .Values.imagePullSecrets }}
nodeSelector: {{ toJson .Values.nodeSelector }}
tolerations: {{ toJson .Values.tolerations }}
securityContext:
  runAsNonRoot: true
  runAsUser: 1000
  runAsGroup: 1000
  fsGroup: 1000
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: { type: RuntimeDefault }
{{- end }}

{{- define "lockstep.container" -}}
image: {{ required "set image to the one that you have built and pushed" .Values.image | quote }}
resources: {{ toJson .Values.resources }}
securityContext:
  readOnlyRootFilesystem: true
  allowPrivilegeEscalation: false
  capabilities: { drop: [ALL] }
{{- with .Values.backup.credentialsSecret }}
envFrom:
  - secretRef: { name: {{ quote . }} }
{{- end }}
{{- end }}

{{- define "lockstep.mounts" -}}
- { name: tmp, mountPath: /tmp }
{{- if .Values.backup.url }}
- { name: backup-key, mountPath: /backup-key, readOnly: true }
{{- end }}
{{- range .Values.extraVolumeMounts }}
- {{ toJson . }}
{{- end }}
{{- end }}

{{- define "lockstep.volumes" -}}
- { name: tmp, emptyDir: {} }
{{- if .Values.backup.url }}
- name: backup-key
  secret:
    secretName: {{ required "a backup needs backup.keySecret, a Secret with backup.key" .Values.backup.keySecret | quote }}
    defaultMode: 0440
{{- end }}
{{- range .Values.extraVolumes }}
- {{ toJson . }}
{{- end }}
{{- end }}
