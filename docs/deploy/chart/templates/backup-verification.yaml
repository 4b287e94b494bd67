{{- if and .Values.backup.url .Values.backup.verifySchedule }}
apiVersion: batch/v1
kind: CronJob
metadata:
  name: {{ .Release.Name }}-verify
  labels: {{- include "lockstep.labels" . | nindent 4 }}
spec:
  schedule: {{ quote .Values.backup.verifySchedule }}
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 1
      # Without the members' labels, which would put it behind their service.
      template:
        spec:
          {{- include "lockstep.pod" . | nindent 10 }}
          restartPolicy: Never
          containers:
            - name: verify
              {{- include "lockstep.container" . | nindent 14 }}
              command: [lockstep]
              args: [backup, verify, {{ quote .Values.backup.url }}, --backup-key-file=/backup-key/backup.key]
              env: {{ toJson .Values.extraEnv }}
              volumeMounts: {{- include "lockstep.mounts" . | nindent 16 }}
          volumes: {{- include "lockstep.volumes" . | nindent 12 }}
{{- end }}
