# Values under data are base64-encoded, not encrypted. These decode to stargazer and n0t$ecret-yet.
apiVersion: v1
kind: Secret
metadata:
  name: test-secret
data:
  username: c3RhcmdhemVy
  password: bjB0JGVjcmV0LXlldA==
