apiVersion: apps/v1
kind: StatefulSet
metadata: {name: store}
spec:
  serviceName: store
  selector: {matchLabels: {app: store}}
  {{- if .Values.claim }}
  volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]
  {{- end }}
  template:
    metadata: {labels: {app: store}}
    spec: {{ include "pod" . | nindent 6 }}
      volumes: [{name: code, configMap: {name: code}}{{ if not .Values.claim }}, {name: data, emptyDir: {}}{{ end }}]
      containers:
        - name: store
          image: {{ .Values.storeImage }}
          command: [perl, /code/store.pl, correct, /data, "8080"]
          volumeMounts: [{name: code, mountPath: /code}, {name: data, mountPath: /data}]
          readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 1}
          {{ include "container" . }}
---
apiVersion: v1
kind: Service
metadata: {name: store}
spec: {selector: {app: store}, ports: [{port: 8080}]}
