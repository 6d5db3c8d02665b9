apiVersion: v1
kind: ConfigMap
metadata: {name: code}
data: {{ (.Files.Glob "code/*").AsConfig | nindent 2 }}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: front, namespace: {{ .Release.Namespace }}}
spec:
  replicas: 2
  selector: {matchLabels: {app: front}}
  template:
    metadata: {labels: {app: front}}
    spec: {{ include "pod" . | nindent 6 }}
      volumes: [{name: code, configMap: {name: code}}]
      containers:
        - name: front
          image: {{ .Values.image }}
          command: [sh, -c, 'sleep 2; exec perl /code/front.pl {{ .Values.variant }}']
          volumeMounts: [{name: code, mountPath: /code}]
          lifecycle: {preStop: {sleep: {seconds: 3}}}
          {{ include "container" . }}
          {{- if .Values.readiness }}
          readinessProbe: {tcpSocket: {port: 8000}, periodSeconds: 1, failureThreshold: 600}
          {{- end }}
          {{- if .Values.livenessAsksStore }}
          livenessProbe: {exec: {command: [timeout, "2", bash, -c, ': </dev/tcp/store/8080']}, timeoutSeconds: 5}
          {{- end }}
---
apiVersion: v1
kind: Service
metadata: {name: front}
spec: {type: NodePort, selector: {app: front}, ports: [{port: 80, targetPort: 8000, nodePort: 30080}]}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: front}
spec: {minAvailable: {{ .Values.minAvailable }}, selector: {matchLabels: {app: front}}}
