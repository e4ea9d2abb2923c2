//! The ordinary things that users do to a cluster, each with its repair.

use base::Str;
use cluster::ComponentKind::{self, ApiServer, ControllerManager, KubeProxy, Kubelet, Scheduler};
use cluster::Fault;

use Action::{Apply, Inject, Reapply, Request, Run};

/// Something that can be done to an object.
pub struct Operation {
    /// What it applies to: a kind, such as `deployment`, or a kind and a name, such as `service/web`.
    /// System objects match only by name.
    pub targets: &'static [&'static str],
    pub action: Action,
    /// What undoes it, some operations later.
    pub repair: Option<Action>,
}

/// One input to the cluster.
///
/// In a text, `$KIND`, `$NAME` and `$NS` stand for the target, `$OBJECT` for `KIND/NAME -n NS`, and
/// `$N` for a number from 0 to 4.
#[derive(Clone, Copy)]
pub enum Action {
    /// Runs a line in the terminal.
    Run(&'static str),
    /// Applies a manifest.
    Apply(&'static str),
    /// Applies the applications' manifests again.
    Reapply,
    /// Injects a fault, given the target's namespace and name.
    Inject(fn(Str, Str) -> Fault),
    /// Requests a URL from the target if that is a Pod, and otherwise from outside the cluster.
    Request(&'static str),
}

/// Creates an operation that needs no repair.
pub const fn change(targets: &'static [&'static str], action: Action) -> Operation {
    Operation { targets, action, repair: None }
}

/// Creates an operation that is undone later.
pub const fn fault(targets: &'static [&'static str], action: Action, repair: Action) -> Operation {
    Operation { targets, action, repair: Some(repair) }
}

/// The workloads whose Pod template can change. Their first container is always called `app`.
pub const WORKLOADS: &[&str] = &["deployment", "statefulset", "daemonset"];
/// The target of an operation on the whole cluster.
pub const CLUSTER: &[&str] = &["namespace/default"];

const SCALABLE: &[&str] = &["deployment", "statefulset"];
const NODE: &[&str] = &["node"];
const POD: &[&str] = &["pod"];
const UNDO: Action = Run("kubectl rollout undo $OBJECT");
const DELETE: Action = Run("kubectl delete $OBJECT --wait=false");
const DELETE_WITH_FINALIZER: Action = Run(
    r#"kubectl patch $OBJECT --type=merge -p '{"metadata":{"finalizers":["example.com/hold"]}}'; kubectl delete $OBJECT --wait=false"#,
);
const REMOVE_FINALIZER: Action =
    Run(r#"kubectl patch $OBJECT --type=merge -p '{"metadata":{"finalizers":null}}'"#);
const UNCORDON: Action = Run("kubectl uncordon $NAME");

fn unplug(component: ComponentKind) -> Fault {
    Fault::Unplug(component, Str::default())
}

fn plug(component: ComponentKind) -> Fault {
    Fault::Plug(component, Str::default())
}

pub const OPERATIONS: &[Operation] = &[
    // Workloads.
    change(SCALABLE, Run("kubectl scale $OBJECT --replicas=$N")),
    fault(
        SCALABLE,
        Run("kubectl scale $OBJECT --replicas=0"),
        Run("kubectl scale $OBJECT --replicas=2"),
    ),
    change(WORKLOADS, Run("kubectl rollout restart $OBJECT")),
    change(WORKLOADS, Run("kubectl set env $OBJECT RELEASE=$N")),
    fault(
        &["deployment"],
        Run("kubectl set env $OBJECT PAUSED=$N; kubectl rollout pause $OBJECT"),
        Run("kubectl rollout resume $OBJECT"),
    ),
    fault(WORKLOADS, Run("kubectl set image $OBJECT app=ngnix:1.27"), UNDO),
    fault(WORKLOADS, Run("kubectl set resources $OBJECT -c app --requests=cpu=64"), UNDO),
    fault(
        WORKLOADS,
        Run(
            r#"kubectl patch $OBJECT -p '{"spec":{"template":{"spec":{"containers":[{"name":"app","readinessProbe":{"$patch":"replace","tcpSocket":{"port":81},"periodSeconds":2}}]}}}}'"#,
        ),
        UNDO,
    ),
    fault(
        WORKLOADS,
        Run(
            r#"kubectl patch $OBJECT -p '{"spec":{"template":{"spec":{"containers":[{"name":"app","livenessProbe":{"tcpSocket":{"port":81},"periodSeconds":4}}]}}}}'"#,
        ),
        UNDO,
    ),
    fault(
        WORKLOADS,
        Run(
            r#"kubectl patch $OBJECT -p '{"spec":{"template":{"spec":{"containers":[{"name":"app","command":["sh","-c","exit $N"]}]}}}}'"#,
        ),
        UNDO,
    ),
    fault(
        WORKLOADS,
        Run(
            r#"kubectl patch $OBJECT -p '{"spec":{"minReadySeconds":90}}'; kubectl rollout restart $OBJECT"#,
        ),
        Run(r#"kubectl patch $OBJECT -p '{"spec":{"minReadySeconds":0}}'"#),
    ),
    fault(
        &["job", "cronjob"],
        Run(r#"kubectl patch $OBJECT -p '{"spec":{"suspend":true}}'"#),
        Run(r#"kubectl patch $OBJECT -p '{"spec":{"suspend":false}}'"#),
    ),
    fault(&["cronjob"], Run("kubectl set image $OBJECT app=bussybox:1.36"), Reapply),
    change(&["cronjob"], Run("kubectl create job $NAME-manual-$N --from=$OBJECT")),
    change(
        &["deployment/search"],
        Run("kubectl annotate $OBJECT load.orrery.dev/cpu=$N00m --overwrite"),
    ),
    // Pods.
    change(POD, DELETE),
    change(POD, Run("kubectl delete $OBJECT --force --grace-period=0")),
    change(
        POD,
        Inject(|namespace, pod| Fault::Crash { namespace, pod, container: "".into(), code: 1 }),
    ),
    fault(POD, Run("kubectl label $OBJECT app=stray --overwrite"), DELETE),
    fault(POD, DELETE_WITH_FINALIZER, REMOVE_FINALIZER),
    // Deletion.
    fault(&["deployment", "statefulset", "daemonset", "job", "cronjob"], DELETE, Reapply),
    fault(&["service", "ingress", "horizontalpodautoscaler", "networkpolicy"], DELETE, Reapply),
    fault(
        &["configmap", "secret", "persistentvolumeclaim", "role", "rolebinding"],
        DELETE,
        Reapply,
    ),
    fault(&["deployment", "service", "configmap"], DELETE_WITH_FINALIZER, REMOVE_FINALIZER),
    // Namespaces.
    fault(
        CLUSTER,
        Apply(include_str!("applications/staging.yaml")),
        Run("kubectl delete namespace staging --wait=false"),
    ),
    fault(
        WORKLOADS,
        Run("kubectl create quota pods -n $NS --hard=pods=$N; kubectl rollout restart $OBJECT"),
        Run("kubectl delete quota pods -n $NS"),
    ),
    fault(
        WORKLOADS,
        Run(
            "kubectl create quota memory -n $NS --hard=requests.memory=4Gi; kubectl rollout restart $OBJECT",
        ),
        Run("kubectl delete quota memory -n $NS"),
    ),
    // The network.
    fault(&["service"], Run("kubectl set selector $OBJECT app=nothing"), Reapply),
    fault(
        &["service"],
        Run(
            r#"kubectl patch $OBJECT --type=json -p '[{"op":"replace","path":"/spec/ports/0/targetPort","value":81}]'"#,
        ),
        Reapply,
    ),
    fault(
        &["namespace"],
        Apply(
            "{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, \
             metadata: {name: deny-all, namespace: $NAME}, spec: {podSelector: {}, policyTypes: [Ingress]}}",
        ),
        Run("kubectl delete networkpolicy deny-all -n $NAME"),
    ),
    change(POD, Request("http://web.default")),
    change(POD, Request("http://web.default:81")),
    change(&["ingress"], Request("http://shop.example/")),
    change(
        &["configmap/settings"],
        Run(r#"kubectl patch $OBJECT -p '{"data":{"mode":"mode-$N"}}'"#),
    ),
    // Nodes.
    fault(NODE, Run("kubectl cordon $NAME"), UNCORDON),
    fault(
        NODE,
        Run("kubectl drain $NAME --ignore-daemonsets --force --delete-emptydir-data --timeout=60s"),
        UNCORDON,
    ),
    fault(
        NODE,
        Run("kubectl taint node $NAME maintenance=true:NoExecute"),
        Run("kubectl taint node $NAME maintenance-"),
    ),
    fault(NODE, Inject(|_, node| Fault::NodeOff(node)), Inject(|_, node| Fault::NodeOn(node))),
    fault(NODE, Inject(|_, node| Fault::CutLink(node)), Inject(|_, node| Fault::MendLink(node))),
    // Components.
    fault(
        NODE,
        Inject(|_, node| Fault::Unplug(Kubelet, node)),
        Inject(|_, node| Fault::Plug(Kubelet, node)),
    ),
    fault(
        NODE,
        Inject(|_, node| Fault::Unplug(KubeProxy, node)),
        Inject(|_, node| Fault::Plug(KubeProxy, node)),
    ),
    fault(
        CLUSTER,
        Inject(|_, _| unplug(ControllerManager)),
        Inject(|_, _| plug(ControllerManager)),
    ),
    fault(CLUSTER, Inject(|_, _| unplug(Scheduler)), Inject(|_, _| plug(Scheduler))),
    fault(CLUSTER, Inject(|_, _| unplug(ApiServer)), Inject(|_, _| plug(ApiServer))),
];
