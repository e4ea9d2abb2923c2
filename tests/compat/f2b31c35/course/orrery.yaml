cluster: {nodes: 2, provider: none, addons: [dns]}
images:
- name: example/tides
  tags: ["1.0"]
  listens: [8080]
  logs: ["tides {{tag}} is listening"]
  routes:
  - {path: /, body: "High water in {{$PORT_NAME|nowhere}}"}
course:
  title: Tide tables on Kubernetes
  chapters:
  - {path: labs/deploy.md, title: Deploy the server}
  - labs/expose.md
  variables:
    namespace: harbor
