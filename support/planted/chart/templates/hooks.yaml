apiVersion: v1
kind: Secret
metadata: {name: key, annotations: {helm.sh/hook: pre-install}}
stringData: {KEY: value-of-the-key}
---
apiVersion: batch/v1
kind: Job
metadata: {name: prepare, annotations: {helm.sh/hook: "pre-install,pre-upgrade", helm.sh/hook-weight: "1"}}
spec:
  backoffLimit: 0
  template:
    spec: {{ include "pod" . | nindent 6 }}
      restartPolicy: Never
      containers:
        - name: prepare
          image: {{ .Values.image }}
          command: [sh, -c, {{ .Values.prepare | default "test -n \"$KEY\"" | quote }}]
          envFrom: [secretRef: {name: key}]
          {{ include "container" . }}
---
apiVersion: batch/v1
kind: Job
metadata: {name: smoke, annotations: {helm.sh/hook: test}}
spec:
  template:
    spec: {{ include "pod" . | nindent 6 }}
      restartPolicy: Never
      volumes: [{name: code, configMap: {name: code}}]
      containers:
        - name: smoke
          image: {{ .Values.image }}
          command: [env, "FRONT=front:80", bash, /code/call-test.sh]
          volumeMounts: [{name: code, mountPath: /code}]
          {{ include "container" . }}
