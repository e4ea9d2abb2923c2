# The learning path in content/course.yaml, as the guide and the Learn page show it.

path-section = { $section ->
    [core] The core
    [workloads] Workloads
    [networking] Networking
    [configuration] Configuration and packaging
    [security] Security
    [scheduling] Scheduling and nodes
    [architecture] Architecture
    [build] Build and extend
   *[other] { $section }
}
path-section-summary = { $section ->
    [core] From the first failure to deploying and debugging your own application. Take these in order.
    [workloads] Keep applications healthy and run batch work.
    [networking] Route traffic to Pods, and restrict it.
    [configuration] Manage secrets, environments and whole applications.
    [security] Control what users and Pods may do.
    [scheduling] Decide where Pods run, and maintain nodes.
    [architecture] See what each cluster component does.
    [build] Run your own code: applications, controllers and webhooks.
   *[other] More units.
}
path-unit = { $unit ->
    [story] Keep the shop open
    [pod] Pods
    [manifests] Manifests
    [deployment] Deployments
    [service] Services
    [configmap] Configuration
    [storage] Storage
    [containers] Your own application
    [debugging] Debugging
    [labels] Labels and selectors
    [sidecars] Init containers and sidecars
    [probes] Probes
    [resources] Requests and limits
    [rollout-strategies] Rollout strategies
    [autoscaling] Autoscaling
    [statefulset] StatefulSets
    [daemonset] DaemonSets
    [job] Jobs and CronJobs
    [service-types] Service types and DNS
    [kube-proxy] kube-proxy
    [ingress] Ingress and Gateway API
    [network-policy] Network policies
    [secret] Secrets
    [namespace] Namespaces and quotas
    [packaging] Kustomize and Helm
    [custom-resources] Custom resources
    [rbac] Permissions with RBAC
    [admission] Pod security and admission
    [scheduler] The scheduler
    [affinity] Affinity and priority
    [kubelet] The kubelet
    [node-maintenance] Maintenance and resilience
    [cluster] The whole cluster
    [api-server] The API server
    [etcd] etcd
    [troubleshoot-nodes] Troubleshooting a cluster
    [controller-manager] The controller manager
    [cloud-controller-manager] The cloud provider
    [shipping] Shipping new versions
    [extending] Controllers and webhooks
   *[other] { $unit }
}

path-story = The story
path-story-place = The story · Before unit 1 of { $count }
path-core-place = Unit { $number } of { $count } · { $title }
path-place = { $name }, unit { $number } of { $count } · { $title }
path-chapter = Chapter: { $title }
path-read = Read
path-practice = Practice
path-repair = Repair
path-core-end = That's the end of the core. The other units are grouped by interest, so go on in order or pick any under Learn.
path-exam = The exam
path-exam-summary = Solve tasks against the clock, without hints.
path-exam-start = Take a practice exam
