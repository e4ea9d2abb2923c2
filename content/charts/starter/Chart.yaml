apiVersion: v2
name: <CHARTNAME>
description: A Helm chart for Kubernetes
type: application

# Appears in `helm list` and in the package's file name. Raise it for each change that you publish.
version: 0.1.0

# Used as the image tag unless values.yaml sets one. Without the quotes, YAML would read 1.20 as 1.2.
appVersion: "1.16.0"
