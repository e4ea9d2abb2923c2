# $(NAME) expands only if NAME comes earlier in the list. A doubled $ prevents the expansion.
apiVersion: v1
kind: Pod
metadata:
  name: dependent-envars-demo
spec:
  containers:
  - name: dependent-envars-demo
    image: busybox:1.28
    command:
    - sh
    - -c
    - |
      printenv | grep -E '_(REFERENCE|ADDRESS)=' | sort
      sleep 1d
    env:
    - name: SERVICE_IP
      value: 192.0.2.10
    - name: SERVICE_PORT
      value: "8443"
    - name: UNCHANGED_REFERENCE
      value: $(SERVICE_IP) speaks $(PROTOCOL)
    - name: PROTOCOL
      value: grpc
    - name: SERVICE_ADDRESS
      value: $(SERVICE_IP):$(SERVICE_PORT) over $(PROTOCOL)
    - name: ESCAPED_REFERENCE
      value: $$(PROTOCOL) expands to $(PROTOCOL)
