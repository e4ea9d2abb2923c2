cluster:
  nodes: 2
  addons: [dns]
course:
  title: Kubernetes in an hour
  chapters:
  - lecture.md
  - lab.md
