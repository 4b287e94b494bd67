apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}
  labels: {{- include "lockstep.labels" . | nindent 4 }}
spec:
  selector: {{- include "lockstep.selector" . | nindent 4 }}
  ports:
    - { name: http, port: 8080, targetPort: http }
---
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}-members
  labels: {{- include "lockstep.labels" . | nindent 4 }}
spec:
  clusterIP: None
  # Members must find each other to become ready, and while one hands over leadership.
  publishNotReadyAddresses: true
  selector: {{- include "lockstep.selector" . | nindent 4 }}
  ports:
    - { name: http, port: 8080 }
    - { name: native, port: 9001 }
    - { name: peer, port: 9101 }
