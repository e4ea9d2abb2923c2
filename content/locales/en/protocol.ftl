### Diagram titles, the question that each diagram answers, and empty states.
view-application-title = Application
view-application-question = Which workloads call each other, and which calls fail?
view-application-empty = There are no workloads here. Apply your manifests, or create a Deployment.
view-cluster-title = Cluster
view-cluster-question = Which components talk to each other, and what stops when one fails?
view-cluster-empty = The cluster is starting…
view-node-resources-title = Node resources
view-node-resources-question = Why doesn't a Pod fit on a node that is half idle?
view-node-resources-empty = There are no nodes.
view-all-nodes-title = All nodes
view-all-nodes-question = Where are the problems in a large cluster?
view-all-nodes-empty = There are no nodes.
view-pod-title = Pod
view-pod-question = What happens inside a Pod, and why do its containers restart?
view-pod-empty = There are no Pods to show.
view-labels-title = Labels
view-labels-question = Which objects does this selector match?
view-labels-empty = There is no Deployment or Service with a selector.
view-deployment-title = Deployment
view-deployment-question = How does a new revision roll out, and what if it is broken?
view-deployment-empty = There are no Deployments to show.
view-daemonset-title = DaemonSet
view-daemonset-question = Does every node run one of its Pods?
view-daemonset-empty = There are no DaemonSets to show.
view-statefulset-title = StatefulSet
view-statefulset-question = Which name and volume does each Pod keep?
view-statefulset-empty = There are no StatefulSets to show.
view-autoscaler-title = Autoscaler
view-autoscaler-question = Why did the HPA choose this number of replicas?
view-autoscaler-empty = There are no HorizontalPodAutoscalers to show.
view-service-title = Service
view-service-question = Which Pods are ready endpoints of this Service?
view-service-empty = There are no Services to show.
view-ingress-title = Ingress
view-ingress-question = Where is an external request routed, and which Pod responds?
view-ingress-empty = There is no Ingress to show.
view-network-policies-title = Network policies
view-network-policies-question = Which connections are allowed, and which policy denies the others?
view-network-policies-empty = There are no namespaces to show.
view-pod-timeline-title = Pod timeline
view-pod-timeline-question = What did each component do while a Pod started or terminated, and which requests failed?
view-pod-timeline-empty = There are no Services to show.
view-storage-title = Storage
view-storage-question = Which PVC is bound to which volume, and why is one Pending?
view-storage-empty = There are no PersistentVolumeClaims to show.
view-configmap-title = ConfigMap
view-configmap-question = When does a changed key reach the Pod?
view-configmap-empty = There are no ConfigMaps to show.
view-secret-title = Secret
view-secret-question = Does the Pod get its password, and who can read it?
view-secret-empty = There are no Secrets to show.
view-job-title = Job
view-job-question = How many completions are done, and how many retries are left?
view-job-empty = There are no Jobs to show.
view-cronjob-title = CronJob
view-cronjob-question = When did the CronJob last run, and when does it run next?
view-cronjob-empty = There are no CronJobs to show.
view-namespace-title = Namespace
view-namespace-question = What is in this namespace, and how much quota is left?
view-namespace-empty = There are no namespaces to show.
view-api-server-title = API server
view-api-server-question = Which stages does a request pass, and which one refuses it?
view-etcd-title = etcd
view-etcd-question = How does a write become a revision?
view-controllers-title = Controller manager
view-controllers-question = What did a controller compare, and what did it do about it?
view-scheduler-title = Scheduler
view-scheduler-question = Which nodes can take a Pod, and which one scores highest?
view-cloud-title = Cloud controller manager
view-cloud-question = What does the cluster ask of the cloud provider?
view-kubelet-title = kubelet
view-kubelet-question = How does a Pod on a node become running containers?
view-kube-proxy-title = kube-proxy
view-kube-proxy-question = Which iptables rules send a connection to a Pod?
view-request-path-title = Request path
view-request-path-question = Which hops did a request pass, and where did it fail?
view-shop-title = Shop
view-shop-question = Where do the customers' requests go, and how many are served?
view-shop-empty = There is no shop yet. Create a Pod and a Service.
view-inside-empty = There is no decision to show yet.
view-rbac-title = RBAC
view-rbac-question = Who has which permissions, and in which namespace?
view-rbac-empty = There are no role bindings to show.

## Row labels of the inspector's summary.

property-owner = Owner
property-created = Created
property-qos-class = QoS class
property-power = Power
property-network = Network
property-desired = Desired
property-current = Current
property-up-to-date = Up to date
property-strategy = Strategy
property-type = Type

exam-domain = { $domain ->
    [design] Application design and build
    [deployment] Application deployment
    [observability] Observability and maintenance
    [configuration] Configuration and security
    [networking] Services and networking
    [storage] Storage
    [troubleshooting] Troubleshooting
    [scheduling] Workloads and scheduling
   *[architecture] Cluster architecture
}
help-used-hints = { $count ->
    [one] 1 hint
   *[other] { $count } hints
}
help-used-solution = solution opened
transcript-solution = solution, run by Skip or Reset step
transcript-replaced = typed, then replaced by the solution
help-used-quiz = { $count ->
    [one] 1 quiz attempt
   *[other] { $count } quiz attempts
}

## Handles

handle-delete = Delete { $object }
handle-needs-word = Type one word that doesn't start with a hyphen.
handle-needs-labels = Write labels as key=value, separated by commas.
