{{- if .Values.monitoring.podMonitor }}
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ .Release.Name }}
  labels: {{- include "lockstep.labels" . | nindent 4 }}
    {{- with .Values.monitoring.labels }}{{ toYaml . | nindent 4 }}{{ end }}
spec:
  selector:
    matchLabels: {{- include "lockstep.selector" . | nindent 6 }}
  podMetricsEndpoints:
    - port: http
      # The labels that the alerts and the dashboard expect. A pod keeps its name, but not its address.
      relabelings:
        - { targetLabel: job, replacement: lockstep }
        - { targetLabel: cluster, replacement: {{ .Release.Namespace }}/{{ .Release.Name }} }
        - { targetLabel: instance, sourceLabels: [__meta_kubernetes_pod_name] }
{{- end }}
{{- if .Values.monitoring.alerts }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ .Release.Name }}
  labels: {{- include "lockstep.labels" . | nindent 4 }}
    {{- with .Values.monitoring.labels }}{{ toYaml . | nindent 4 }}{{ end }}
spec: {{- .Values.monitoring.alerts | nindent 2 }}
{{- end }}
{{- if .Values.monitoring.dashboard }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .Release.Name }}-dashboard
  labels: {{- include "lockstep.labels" . | nindent 4 }}
    grafana_dashboard: "1"
data:
  lockstep.json: {{ toJson .Values.monitoring.dashboard }}
{{- end }}
