# A server that computes nothing between requests, beside a sidecar. Tests replace the two marks in capitals.
apiVersion: apps/v1
kind: Deployment
metadata: {name: front}
spec:
  replicas: 2
  selector: {matchLabels: {app: front}}
  template:
    metadata: {labels: {app: front}}
    spec:
      # KEYS
      terminationGracePeriodSeconds: 1
      securityContext: {runAsNonRoot: true, runAsUser: 1000, seccompProfile: {type: RuntimeDefault}}
      volumes: [{name: state, emptyDir: {}}]
      containers:
        - name: front
          image: debian:bookworm-slim
          securityContext: &limited {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
          volumeMounts: [{name: state, mountPath: /state}]
          readinessProbe: {exec: {command: [grep, -q, ":1F40 00000000:0000 0A", /proc/net/tcp]}, periodSeconds: 2}
          command:
            - perl
            - -MIO::Socket::INET
            - -e
            - |
              # START
              $SIG{PIPE} = "IGNORE";
              $server = IO::Socket::INET->new(LocalPort => 8000, Listen => 128, ReuseAddr => 1);
              while ($client = $server->accept) {
                while (<$client>) { last if /^\r$/ }
                print $client "HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n";
                close $client;
              }
        - {name: sidecar, image: debian:bookworm-slim, command: [sleep, infinity], securityContext: *limited}
---
apiVersion: v1
kind: Service
metadata: {name: front}
spec: {selector: {app: front}, ports: [{port: 80, targetPort: 8000}]}
