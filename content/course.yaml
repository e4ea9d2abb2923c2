# The learning path: the order of the guide, of the Learn page and of every Next button. The practice exam follows it.
#
# A unit has a chapter, then lessons, then incidents. Outside the core, it may lack any of them. Each is `NAME: ID`, for the guide's
# page guide/NAME/, the file content/lessons/NAME.yaml or the file content/incidents/NAME.yaml. An incident also has a level from 1 to 3.
#
# Progress codes store the IDs, so never change or reuse one. Chapters and lessons share one series, and incidents have another:
# give a new one the lowest unused ID.
#
# A class link can assign a track, so a lesson never leaves its track. That is its section's, unless the lesson names another.
#
# The titles of sections and units are in content/locales/*/path.ftl.
sections:
- section: core
  track: fundamentals
  units:
  - unit: story
    chapter: {story: 49}
  - unit: pod
    chapter: {pod: 50}
    lessons: {self-heal: 0}
    incidents: {does-not-start: {id: 23, level: 1}}
  - unit: manifests
    chapter: {manifests: 51}
    lessons: {first-manifest: 24}
    incidents: {vanished: {id: 12, level: 1}}
  - unit: deployment
    chapter: {deployment: 52}
    lessons: {deployment: 11}
    incidents: {half-rolled-out: {id: 10, level: 1}}
  - unit: service
    chapter: {service: 53}
    lessons: {service: 16}
    incidents: {nobody-answers: {id: 11, level: 1}}
  - unit: configmap
    chapter: {configmap: 54}
    lessons: {configmap: 18}
    incidents: {old-greeting: {id: 7, level: 1}}
  - unit: storage
    chapter: {storage: 55}
    lessons: {storage: {id: 20, track: storage}}
    incidents: {uploads-waits: {id: 5, level: 2}}
  - unit: containers
    chapter: {containers: 56}
    lessons: {containerize: {id: 43, track: build}}
    incidents: {connection-refused: {id: 6, level: 1}}
  - unit: debugging
    chapter: {debugging: 57}
    lessons: {debugging: {id: 48, track: build}}
    incidents: {runs-without-visitors: {id: 20, level: 1}}
- section: workloads
  track: workloads
  units:
  - unit: labels
    chapter: {labels: 58}
    lessons: {labels: {id: 9, track: fundamentals}}
    incidents: {one-too-many: {id: 4, level: 1}, never-the-same: {id: 25, level: 3}}
  - unit: sidecars
    lessons: {pods: {id: 10, track: fundamentals}}
  - unit: probes
    chapter: {probes: 59}
    lessons: {probes: 25}
    incidents: {crashes-again: {id: 1, level: 2}, restart-storm: {id: 26, level: 3}}
  - unit: resources
    chapter: {resources: 60}
    lessons: {resources: 26}
    incidents: {killed-again: {id: 13, level: 1}}
  - unit: rollout-strategies
    lessons: {rollout-strategies: 27}
    incidents: {release-empties-service: {id: 30, level: 2}}
  - unit: autoscaling
    chapter: {autoscaling: 61}
    lessons: {autoscaling: 28}
    incidents: {does-not-scale: {id: 18, level: 2}, replicas-reset: {id: 31, level: 3}}
  - unit: statefulset
    chapter: {statefulset: 62}
    lessons: {statefulset: 13}
    incidents: {where-is-the-data: {id: 22, level: 1}}
  - unit: daemonset
    chapter: {daemonset: 63}
    lessons: {daemonset: 12}
  - unit: job
    chapter: {job: 64}
    lessons: {job: 14, cronjob: 15}
    incidents: {no-backup: {id: 19, level: 1}, never-done: {id: 15, level: 2}, jobs-pile-up: {id: 29, level: 2}}
- section: networking
  track: networking
  units:
  - unit: service-types
    chapter: {service-types: 65}
    lessons: {dns: 29}
    incidents: {moved-client: {id: 14, level: 1}}
  - unit: kube-proxy
    chapter: {kube-proxy: 66}
    lessons: {kube-proxy: 8}
  - unit: ingress
    chapter: {ingress: 67}
    lessons: {ingress: 17, gateway-api: 30}
    incidents: {error-page: {id: 3, level: 2}}
  - unit: network-policy
    chapter: {network-policy: 68}
    lessons: {network-policy: 31}
    incidents: {no-such-host: {id: 8, level: 2}, policy-too-wide: {id: 33, level: 3}}
- section: configuration
  track: storage
  units:
  - unit: secret
    chapter: {secret: 69}
    lessons: {secret: 19}
    incidents: {expired-certificate: {id: 35, level: 2}}
  - unit: namespace
    chapter: {namespace: 70}
    lessons: {namespace: {id: 21, track: fundamentals}}
    incidents: {fourth-pod: {id: 21, level: 2}, quota-blocks-pods: {id: 34, level: 2}}
  - unit: packaging
    lessons: {kustomize: 32, helm: 41}
  - unit: custom-resources
    lessons: {custom-resources: 33, crd-validation: 39}
- section: security
  track: security
  units:
  - unit: rbac
    chapter: {rbac: 71}
    lessons: {rbac: 34}
    incidents: {forbidden-in-prod: {id: 9, level: 1}, created-but-empty: {id: 16, level: 2}}
  - unit: admission
    lessons: {pod-security: 35, admission-policies: 40}
    incidents: {webhook-outage: {id: 36, level: 3}}
- section: scheduling
  track: scheduling
  units:
  - unit: scheduler
    chapter: {scheduler: 72}
    lessons: {scheduler: 5}
    incidents: {training-waits: {id: 0, level: 1}}
  - unit: affinity
    lessons: {affinity: 36}
    incidents: {preempted: {id: 28, level: 3}, one-zone: {id: 32, level: 3}}
  - unit: kubelet
    chapter: {kubelet: 73}
    lessons: {kubelet: 7}
    incidents: {dark-node: {id: 17, level: 2}}
  - unit: node-maintenance
    lessons: {node-maintenance: 37, resilience: 42}
    incidents: {drain-stuck: {id: 27, level: 2}}
- section: architecture
  track: architecture
  units:
  - unit: cluster
    chapter: {cluster: 74}
    lessons: {cluster: 1}
  - unit: api-server
    chapter: {api-server: 75}
    lessons: {api-server: 2}
  - unit: etcd
    chapter: {etcd: 76}
    lessons: {etcd: 3, etcd-members: 22}
    incidents: {will-not-go: {id: 24, level: 2}}
  - unit: troubleshoot-nodes
    lessons: {troubleshoot-nodes: 38}
    incidents: {nothing-new-starts: {id: 2, level: 2}}
  - unit: controller-manager
    chapter: {controller-manager: 77}
    lessons: {controller-manager: 4}
  - unit: cloud-controller-manager
    chapter: {cloud-controller-manager: 78}
    lessons: {cloud-controller-manager: 6, digitalocean: 23}
- section: build
  track: build
  units:
  - unit: shipping
    lessons: {new-version: 44, graceful-shutdown: 45}
  - unit: extending
    lessons: {write-controller: 46, write-webhook: 47}
