apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ .Release.Name }}
  labels: {{- include "lockstep.labels" . | nindent 4 }}
spec:
  serviceName: {{ .Release.Name }}-members
  replicas: {{ .Values.replicas }}
  # Pod N is node N.
  ordinals: { start: 1 }
  # No pod is ready before a majority runs. Updates still go one pod at a time.
  podManagementPolicy: Parallel
  selector:
    matchLabels: {{- include "lockstep.selector" . | nindent 6 }}
  template:
    metadata:
      labels: {{- include "lockstep.labels" . | nindent 8 }}
      annotations: {{ toJson .Values.podAnnotations }}
    spec:
      {{- include "lockstep.pod" . | nindent 6 }}
      # A node drains, hands over leadership and exits within 25 s.
      terminationGracePeriodSeconds: 30
      affinity:
        podAntiAffinity:
          {{- $members := dict "matchLabels" (include "lockstep.selector" . | fromYaml) }}
          {{- $term := dict "topologyKey" .Values.antiAffinity.topologyKey "labelSelector" $members | toJson }}
          {{- if .Values.antiAffinity.required }}
          requiredDuringSchedulingIgnoredDuringExecution: [{{ $term }}]
          {{- else }}
          preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 100, podAffinityTerm: {{ $term }} }]
          {{- end }}
      containers:
        - name: node
          {{- include "lockstep.container" . | nindent 10 }}
          args:
            - --node=$(NODE_ID)
            - --members={{ include "lockstep.members" . }}
            - --cluster={{ int64 .Values.clusterId }}
            - --init=1
            - --init-until={{ int64 .Values.bootstrapUntil }}
            - --data=$(LOCKSTEP_DATA)
            - "--host={{ .Values.listenAddress }}"
            - --secrets=/secrets
            - --production
            - --forward
            - --gateways={{ .Values.gateways }}
            - --drain-seconds={{ if eq (int .Values.replicas) 1 }}0{{ else }}{{ .Values.drainSeconds }}{{ end }}
            {{- if or .Values.publicUrl .Values.ingress.host }}
            - "--public-url={{ .Values.publicUrl | default (print "https://" .Values.ingress.host) }}"
            {{- end }}
            {{- if or .Values.trustProxy .Values.ingress.host }}
            - "--trust-proxy={{ required "an ingress needs trustProxy, the network of its controller" .Values.trustProxy }}"
            {{- end }}
            {{- if .Values.peerTlsSecret }}
            - --peer-tls=/peer-tls
            {{- end }}
            {{- with .Values.backup.url }}
            - "--backup={{ . }}"
            - --backup-key-file=/backup-key/backup.key
            {{- end }}
            {{- range .Values.extraArgs }}
            - {{ quote . }}
            {{- end }}
          env:
            - name: NODE_ID
              valueFrom: { fieldRef: { fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']" } }
            - name: POD_IP
              valueFrom: { fieldRef: { fieldPath: status.podIP } }
            - { name: LOCKSTEP_DATA, value: {{ quote .Values.dataDirectory }} }
            {{- range .Values.extraEnv }}
            - {{ toJson . }}
            {{- end }}
          ports:
            - { name: http, containerPort: 8080 }
            - { name: native, containerPort: 9001 }
            - { name: peer, containerPort: 9101 }
          startupProbe:
            httpGet: { path: /livez, port: http }
            periodSeconds: 1
            timeoutSeconds: 5
            failureThreshold: {{ .Values.startupSeconds }}
          livenessProbe:
            httpGet: { path: /livez, port: http }
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          # An election must not take every pod out of the service.
          readinessProbe:
            httpGet: { path: /readyz, port: http }
            {{- if gt (int .Values.replicas) 1 }}
            # Not minReadySeconds, which evictions and parallel pod management may ignore.
            initialDelaySeconds: {{ .Values.readyDelaySeconds }}
            {{- end }}
            periodSeconds: 1
            timeoutSeconds: 5
            failureThreshold: 5
          volumeMounts:
            - { name: data, mountPath: /data }
            - { name: secrets, mountPath: /secrets, readOnly: true }
            {{- if .Values.peerTlsSecret }}
            - { name: peer-tls, mountPath: /peer-tls, readOnly: true }
            {{- end }}
            {{- include "lockstep.mounts" . | nindent 12 }}
      volumes:
        - name: secrets
          secret:
            secretName: {{ required "set secret to the name of a Secret with the files from lockstep init" .Values.secret | quote }}
            defaultMode: 0440
        {{- with .Values.peerTlsSecret }}
        - name: peer-tls
          secret:
            secretName: {{ quote . }}
            defaultMode: 0440
            items:
              - { key: tls.crt, path: certificate.pem }
              - { key: tls.key, path: key.pem }
              - { key: ca.crt, path: authority.pem }
        {{- end }}
        {{- include "lockstep.volumes" . | nindent 8 }}
  volumeClaimTemplates:
    - metadata: { name: data }
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.storage.className }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources:
          requests: { storage: {{ quote .Values.storage.size }} }
