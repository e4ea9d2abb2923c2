//! The kinds of fault that `injection` injects. `$APP` and the like stand for generated names.

use base::Str;
use cluster::{ComponentKind, Fault};

/// A way to break the application, and the question that a user would then ask.
pub struct Kind {
    pub name: &'static str,
    /// A harmless command or manifest that the fault needs.
    pub setup: &'static str,
    pub injection: Injection,
    /// A harmless command after which the fault shows.
    pub trigger: &'static str,
    /// The object and field to ask about.
    pub question: &'static str,
    /// The object at which the answer must end, and a part of its field. Empty for a fault.
    pub cause: &'static str,
    pub needs_deployment: bool,
}

#[derive(Clone, Copy)]
pub enum Injection {
    /// Sets a field of the server's Pod spec, given as a JSON pointer and a value.
    Spec(&'static str, &'static str),
    /// Runs a command line or applies a manifest.
    Enter(&'static str),
    /// Injects a fault, given the node of one of the server's Pods.
    Node(fn(Str) -> Fault),
    /// Kills the client's process.
    Crash,
}

const fn kind(name: &'static str, injection: Injection, cause: &'static str) -> Kind {
    let question = "$KIND/$NS/$APP status.readyReplicas";
    Kind { name, setup: "", injection, trigger: "", question, cause, needs_deployment: false }
}

const fn spec(
    name: &'static str,
    path: &'static str,
    value: &'static str,
    cause: &'static str,
) -> Kind {
    kind(name, Injection::Spec(path, value), cause)
}

const fn enter(name: &'static str, text: &'static str, cause: &'static str) -> Kind {
    kind(name, Injection::Enter(text), cause)
}

impl Kind {
    const fn after(self, setup: &'static str) -> Kind {
        Kind { setup, ..self }
    }

    const fn then(self, trigger: &'static str) -> Kind {
        Kind { trigger, ..self }
    }

    const fn ask(self, question: &'static str) -> Kind {
        Kind { question, ..self }
    }

    const fn on_restart(self) -> Kind {
        self.then("kubectl -n $NS rollout restart $KIND/$APP")
    }

    /// Adds a client that exits when its request to the server fails, and asks about its restarts.
    const fn seen_by_client(self) -> Kind {
        let client = "kubectl -n $NS run client --image=busybox:1.36 --command -- sh -c 'while wget -q -T 2 -O /dev/null http://$APP:$PORT/; do sleep 3; done; exit 1'";
        Kind {
            needs_deployment: true,
            ..self.after(client).ask("pod/$NS/client status.containerStatuses[client].restartCount")
        }
    }
}

const HPA: &str = "kubectl -n $NS autoscale $KIND $APP --min=2 --max=4 --cpu=80%";
const JOB: &str = "job/$NS/$NEW Failed";
const PDB: &str = "pdb/$NS/$APP status.disruptionsAllowed";

#[rustfmt::skip]
pub const KINDS: &[Kind] = &[
    // Scheduling
    spec("cpu-request", "containers/0/resources/requests/cpu", r#""64""#, "$KIND/$NS/$APP requests.cpu"),
    spec("node-selector", "nodeSelector", r#"{"disk": "$NEW"}"#, "$KIND/$NS/$APP nodeSelector"),
    spec("node-affinity", "affinity", r#"{"nodeAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": {"nodeSelectorTerms": [{"matchExpressions": [{"key": "$NEW", "operator": "Exists"}]}]}}}"#, "$KIND/$NS/$APP affinity"),
    spec("pod-affinity", "affinity", r#"{"podAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [{"topologyKey": "kubernetes.io/hostname", "labelSelector": {"matchLabels": {"app": "$NEW"}}}]}}"#, "$KIND/$NS/$APP podAffinity"),
    spec("anti-affinity", "affinity", r#"{"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [{"topologyKey": "kubernetes.io/os", "labelSelector": {"matchLabels": {"app": "$OTHER"}}}]}}"#, "$KIND/$NS/$APP podAntiAffinity"),
    spec("topology-spread", "topologySpreadConstraints", r#"[{"maxSkew": 1, "topologyKey": "$NEW", "whenUnsatisfiable": "DoNotSchedule", "labelSelector": {"matchLabels": {"app": "$APP"}}}]"#, "$KIND/$NS/$APP topologySpreadConstraints"),
    spec("scheduler-name", "schedulerName", r#""$NEW""#, "$KIND/$NS/$APP schedulerName"),
    spec("scheduling-gate", "schedulingGates", r#"[{"name": "example.com/$NEW"}]"#, "$KIND/$NS/$APP schedulingGates"),
    spec("missing-claim", "volumes", r#"[{"name": "settings", "persistentVolumeClaim": {"claimName": "$NEW"}}]"#, "$KIND/$NS/$APP claimName"),
    enter("taint", "kubectl taint nodes --all $NEW=yes:NoSchedule", "").on_restart(),
    enter("cordon", "kubectl cordon node-1 node-2 node-3", "").on_restart(),
    enter("node-label", "kubectl label node node-3 pool-", "node/node-3 labels.pool")
        .after(r#"kubectl label node node-3 pool=$NEW && kubectl -n $NS patch $KIND $APP -p '{"spec":{"template":{"spec":{"nodeSelector":{"pool":"$NEW"}}}}}'"#).on_restart(),
    enter("too-many-replicas", "kubectl -n $NS scale $KIND $APP --replicas=8", "$KIND/$NS/$APP spec.replicas")
        .after("kubectl -n $NS set resources $KIND $APP --requests=cpu=1500m"),
    enter("preemption", r#"{apiVersion: apps/v1, kind: Deployment, metadata: {name: $NEW, namespace: $NS}, spec: {replicas: 3, selector: {matchLabels: {app: $NEW}},
        template: {metadata: {labels: {app: $NEW}}, spec: {priorityClassName: urgent, containers: [{name: main, image: "example.com/$NEW:1", resources: {requests: {cpu: 3}}}]}}}}"#, "deployment/$NS/$NEW priorityClassName")
        .after("kubectl create priorityclass urgent --value=1000 && kubectl -n $NS set resources $KIND $APP --requests=cpu=1500m"),
    kind("scheduler-stopped", Injection::Node(|_| Fault::Unplug(ComponentKind::Scheduler, Str::new())), "").on_restart(),
    // Containers
    spec("image-tag", "containers/0/image", r#""nginx:1.82""#, "$KIND/$NS/$APP image"),
    spec("pull-policy", "containers", r#"[{"name": "$BOX", "image": "redis:7", "imagePullPolicy": "Never"}]"#, "$KIND/$NS/$APP imagePullPolicy"),
    spec("memory-limit", "containers/0/resources/limits/memory", r#""1Mi""#, "$KIND/$NS/$APP limits.memory"),
    spec("failing-command", "containers/0/command", r#"["sh", "-c", "echo no $NEW; exit 3"]"#, "$KIND/$NS/$APP command"),
    spec("missing-program", "containers/0/command", r#"["/opt/$NEW"]"#, "$KIND/$NS/$APP command"),
    spec("readiness-port", "containers/0/readinessProbe/httpGet/port", "8081", "$KIND/$NS/$APP readinessProbe"),
    spec("liveness-path", "containers/0/livenessProbe", r#"{"httpGet": {"path": "/$NEW", "port": 80}, "periodSeconds": 2}"#, "$KIND/$NS/$APP livenessProbe"),
    spec("startup-probe", "containers/0/startupProbe", r#"{"tcpSocket": {"port": 81}, "periodSeconds": 2}"#, "$KIND/$NS/$APP startupProbe"),
    spec("init-container", "initContainers", r#"[{"name": "$NEW", "image": "busybox:1.36", "command": ["false"]}]"#, "$KIND/$NS/$APP initContainers"),
    spec("post-start-hook", "containers/0/lifecycle", r#"{"postStart": {"exec": {"command": ["false"]}}}"#, "$KIND/$NS/$APP postStart"),
    spec("run-as-non-root", "securityContext", r#"{"runAsNonRoot": true}"#, "$KIND/$NS/$APP runAsNonRoot"),
    spec("secret-key", "containers/0/env/1/valueFrom/secretKeyRef/key", r#""$NEW""#, "$KIND/$NS/$APP secretKeyRef.key"),
    spec("config-volume", "volumes/0/configMap/name", r#""$NEW""#, "$KIND/$NS/$APP configMap"),
    enter("config-key-removed", r#"kubectl -n $NS patch configmap $APP -p '{"data":{"mode":null}}'"#, "configmap/$NS/$APP data").on_restart(),
    enter("secret-deleted", "kubectl -n $NS delete secret $APP", "secret/$NS/$APP").on_restart(),
    kind("process-killed", Injection::Crash, "").seen_by_client(),
    // Admission
    spec("service-account", "serviceAccountName", r#""$NEW""#, "$KIND/$NS/$APP serviceAccountName"),
    spec("priority-class", "priorityClassName", r#""$NEW""#, "$KIND/$NS/$APP priorityClassName"),
    enter("quota", "kubectl -n $NS create quota $NEW --hard=pods=1", "resourcequota/$NS/$NEW hard.pods").on_restart(),
    enter("limit-range", "{apiVersion: v1, kind: LimitRange, metadata: {name: $NEW, namespace: $NS}, spec: {limits: [{type: Container, max: {memory: 128Mi}}]}}", "limitrange/$NS/$NEW spec.limits").on_restart(),
    enter("pod-security", "kubectl label namespace $NS pod-security.kubernetes.io/enforce=restricted", "namespace/$NS enforce").on_restart(),
    enter("admission-policy", r#"{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicy, metadata: {name: $NEW}, spec: {validations: [{expression: "'team' in object.metadata.labels"}],
        matchConstraints: {resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]}}}"#, "validatingadmissionpolicy/$NEW validations")
        .after("{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicyBinding, metadata: {name: $NEW}, spec: {policyName: $NEW, validationActions: [Deny]}}").on_restart(),
    enter("webhook-down", "kubectl -n $NS scale deployment hook --replicas=0", "deployment/$NS/hook spec.replicas")
        .after(r#"{apiVersion: v1, kind: List, items: [
        {apiVersion: apps/v1, kind: Deployment, metadata: {name: hook, namespace: $NS}, spec: {selector: {matchLabels: {app: hook}}, template: {metadata: {labels: {app: hook}},
          spec: {terminationGracePeriodSeconds: 0, containers: [{name: main, image: "example.com/hook:1", ports: [{containerPort: 443}]}]}}}},
        {apiVersion: v1, kind: Service, metadata: {name: hook, namespace: $NS}, spec: {selector: {app: hook}, ports: [{port: 443}]}},
        {apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingWebhookConfiguration, metadata: {name: $NEW}, webhooks: [{name: check.example.com, sideEffects: None,
          admissionReviewVersions: [v1], clientConfig: {service: {namespace: $NS, name: hook}}, objectSelector: {matchLabels: {app: $APP}},
          rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]}]}]}"#).on_restart(),
    enter("role-binding-deleted", "kubectl -n $NS delete rolebinding $NEW", "rolebinding/$NS/$NEW")
        .after(r#"kubectl -n $NS create rolebinding $NEW --clusterrole=view --serviceaccount=$NS:default && kubectl -n $NS run client --image=bitnami/kubectl --command -- sh -c 'while kubectl get pods; do sleep 5; done; exit 1'"#)
        .ask("pod/$NS/client status.containerStatuses[client].restartCount"),
    // Nodes
    kind("power-loss", Injection::Node(Fault::NodeOff), ""),
    kind("partition", Injection::Node(Fault::CutLink), ""),
    kind("kubelet-stopped", Injection::Node(|node| Fault::Unplug(ComponentKind::Kubelet, node)), ""),
    enter("no-execute-taint", "kubectl taint nodes --all $NEW=yes:NoExecute", ""),
    // Network
    enter("selector", "kubectl -n $NS set selector service $APP app=$NEW", "service/$NS/$APP selector").seen_by_client(),
    enter("target-port", r#"kubectl -n $NS patch service $APP -p '{"spec":{"ports":[{"port":$PORT,"targetPort":81}]}}'"#, "service/$NS/$APP targetPort").seen_by_client(),
    enter("service-deleted", "kubectl -n $NS delete service $APP", "service/$NS/$APP").seen_by_client(),
    enter("scaled-to-zero", "kubectl -n $NS scale $KIND $APP --replicas=0", "$KIND/$NS/$APP spec.replicas").seen_by_client(),
    enter("ingress-policy", "{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: $NEW, namespace: $NS}, spec: {podSelector: {matchLabels: {app: $APP}}, ingress: [{from: [{podSelector: {matchLabels: {app: $OTHER}}}]}]}}", "networkpolicy/$NS/$NEW spec.ingress").seen_by_client(),
    enter("egress-policy", "{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: $NEW, namespace: $NS}, spec: {podSelector: {}, policyTypes: [Egress], egress: [{to: [{podSelector: {}}]}]}}", "networkpolicy/$NS/$NEW spec.egress").seen_by_client(),
    enter("dns-scaled-to-zero", "kubectl -n kube-system scale deployment coredns --replicas=0", "deployment/kube-system/coredns spec.replicas").seen_by_client(),
    // Other controllers
    enter("budget", r#"kubectl -n $NS patch pdb $APP --type=merge -p '{"spec":{"minAvailable":$REPLICAS}}'"#, "poddisruptionbudget/$NS/$APP minAvailable")
        .after("kubectl -n $NS create pdb $APP --selector=app=$APP --min-available=1").ask(PDB),
    enter("hpa-without-requests", r#"kubectl -n $NS patch $KIND $APP --type=json -p '[{"op":"remove","path":"/spec/template/spec/containers/0/resources/requests"}]'"#, "$KIND/$NS/$APP requests.cpu")
        .after(HPA).ask("hpa/$NS/$APP ScalingActive"),
    enter("storage-class-deleted", "kubectl delete storageclass $NEW", "storageclass/$NEW")
        .after("{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: $NEW}, provisioner: rancher.io/local-path, volumeBindingMode: WaitForFirstConsumer}")
        .then(r#"{apiVersion: v1, kind: List, items: [
        {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: $NEW, namespace: $NS}, spec: {storageClassName: $NEW, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}},
        {apiVersion: v1, kind: Pod, metadata: {name: $NEW, namespace: $NS}, spec: {volumes: [{name: data, persistentVolumeClaim: {claimName: $NEW}}], containers: [{name: main, image: "nginx:1.27"}]}}]}"#)
        .ask("pod/$NS/$NEW status.phase"),
    enter("finalizer", r#"kubectl -n $NS patch configmap $NEW --type=merge -p '{"metadata":{"finalizers":["example.com/keep"]}}'"#, "configmap/$NS/$NEW finalizers")
        .after("kubectl -n $NS create configmap $NEW").then("kubectl -n $NS delete configmap $NEW --wait=false").ask("configmap/$NS/$NEW metadata.deletionTimestamp"),
    enter("job-backoff-limit", r#"kubectl -n $NS patch configmap $APP -p '{"data":{"mode":"$NEW"}}'"#, "configmap/$NS/$APP data.mode")
        .then(r#"{apiVersion: batch/v1, kind: Job, metadata: {name: $NEW, namespace: $NS}, spec: {backoffLimit: 1, template: {spec: {restartPolicy: Never,
          containers: [{name: main, image: "busybox:1.36", envFrom: [{configMapRef: {name: $APP}}], command: [sh, -c, 'test "$mode" = fast']}]}}}}"#).ask(JOB),
];
