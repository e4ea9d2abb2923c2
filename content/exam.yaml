tasks:
- {name: exam-canary, domain: deployment, weight: 6, review: rollout-strategies}
- {name: exam-previous-logs, domain: observability, weight: 3, review: pods}
- {name: exam-probes, domain: observability, weight: 5, review: probes}
- {name: exam-allow-frontend, domain: networking, weight: 6, review: network-policy}
- {name: exam-role, domain: architecture, weight: 5, review: rbac}
