//! Checks that each entry of Problems has a true title and the right subject, and that "no problems"
//! is true.

use api::batch::v1::Job;
use api::core::v1::{Node, Pod, PodSpec, Service};
use api::networking::v1::Ingress;
use cluster::{Cluster, ComponentKind};
use protocol::ClusterProblem;

use super::api_objects::{Api, ApiObject, key_of};
use super::claim::{Check, Claim, Rule, ensure};
use super::messages::Text;

/// The titles that are Orrery's own words. The subject is the problem's object or component.
pub const TITLES: &[Rule] = &[
    ("problem-stopped", |claim| {
        let (name, node) = component(claim)?;
        let runs = match ComponentKind::parse(name) {
            Some(ComponentKind::KubeProxy) => !claim.cluster.lacks_proxy(&node.into()),
            Some(ComponentKind::Etcd(id)) => {
                claim.cluster.etcd_members().iter().any(|it| it.id == id && it.running)
            }
            Some(kind) => claim.cluster.is_working(kind),
            None if name == "etcd" => !claim.cluster.is_etcd_stopped(),
            None => claim.cluster.cloud().is_some_and(|cloud| cloud.is_reachable()),
        };
        ensure(!runs, "it runs")
    }),
    ("problem-unreachable", |claim| {
        let is_cut = match component(claim) {
            Ok((name, _)) => claim
                .cluster
                .etcd_members()
                .iter()
                .any(|member| ComponentKind::Etcd(member.id).as_str() == name && member.cut),
            Err(_) => kubelet(claim)?.is_disconnected(),
        };
        ensure(is_cut, "it is connected")
    }),
    ("problem-powered-off", |claim| {
        ensure(!claim.cluster.has_power(&claim.subject()?.name), "it has power")
    }),
    ("problem-kubelet-stopped", |claim| ensure(!kubelet(claim)?.running, "the kubelet runs")),
    ("problem-containerd-stopped", |claim| {
        ensure(claim.cluster.is_containerd_stopped(&claim.subject()?.name), "containerd runs")
    }),
    ("problem-stuck", |claim| ensure(claim.subject()?.is_terminating(), "it isn't being deleted")),
    ("problem-pod-stuck", |claim| any_pod(claim, |pod| pod.is_terminating())),
    ("problem-stuck-in", |claim| {
        let word = claim.argument("word");
        any_pod(claim, |pod| pod.status() == word)
    }),
    ("problem-readiness", has_unready_probed_pod),
    ("problem-probe-port", has_unready_probed_pod),
    ("problem-unready", |claim| {
        any_pod(claim, |pod| pod.typed::<Pod>().status.phase == "Running" && !pod.is_ready())
    }),
    ("problem-pods-not-created", |claim| {
        let workload = claim.subject()?;
        let pods = claim.api.pods_of(workload);
        let live = pods.iter().filter(|pod| pod.is_active()).count();
        let desired = workload.desired().unwrap_or_else(|| claim.api.all("node").count());
        ensure(live < desired, format_args!("it has {live} of {desired} Pods"))
    }),
    ("problem-missing-config", |claim| {
        let (workload, kind) = (claim.subject()?, claim.argument("kind").to_lowercase());
        let names = references(workload.pod_spec().ok_or("it has no Pod template")?, &kind);
        let is_missing = |name: &String| exists(claim, &kind, name) == Ok(false);
        ensure(names.iter().any(is_missing), format_args!("{names:?} all exist"))
    }),
    ("problem-no-endpoints", |claim| {
        let ready = claim.api.ready_endpoints(claim.subject()?);
        ensure(ready == 0, format_args!("{ready} endpoints are ready"))
    }),
    ("problem-target-port", |claim| {
        let service = claim.subject()?;
        let pods = claim.api.pods_of(service);
        let is_refused = pods.iter().any(|pod| refuses(claim.cluster, service, pod));
        ensure(is_refused, "no Pod refuses connections")
    }),
    ("problem-too-wide", |claim| {
        let service = claim.subject()?;
        let pods = claim.api.pods_of(service);

        // A Pod that is starting or stopping may not listen, although its workload does.
        let (refusing, listening): (Vec<_>, Vec<_>) =
            pods.into_iter().partition(|pod| refuses(claim.cluster, service, pod));
        let workload = |pod| claim.api.workload_of(pod).key.as_str();
        let servers: Vec<&str> = listening.into_iter().map(workload).collect();
        let has_other = refusing.into_iter().any(|pod| !servers.contains(&workload(pod)));
        ensure(!servers.is_empty() && has_other, "all of its workloads listen, or none")
    }),
    ("problem-missing-backend", |claim| {
        let rules = &claim.subject()?.typed::<Ingress>().spec.rules;
        let paths = rules.iter().flat_map(|rule| &rule.http).flat_map(|http| &http.paths);
        let mut backends = paths.flat_map(|path| &path.backend.service);
        let namespace = &claim.subject()?.namespace;
        let is_missing = backends.any(|backend| {
            let service = claim.api.get(&key_of("service", namespace, &backend.name));
            service.is_none_or(|service| {
                let mut ports = service.typed::<Service>().spec.ports.iter();
                !ports.any(|port| match backend.port.number {
                    None => port.name == backend.port.name,
                    Some(number) => port.port == number,
                })
            })
        });
        ensure(is_missing, "all backends exist")
    }),
    ("problem-no-controller", |claim| {
        let Ingress { spec, status, .. } = claim.subject()?.typed();
        let class = spec.ingress_class_name.as_deref().unwrap_or_default();
        let has_class = claim.api.get(&key_of("ingressclass", "", class)).is_some();
        ensure(!has_class || status.load_balancer.ingress.is_empty(), "it has an address")
    }),
    ("problem-no-certificate", |claim| {
        let mut tls = claim.subject()?.typed::<Ingress>().spec.tls.iter();
        let is_missing = tls.any(|tls| exists(claim, "secret", &tls.secret_name) == Ok(false));
        ensure(is_missing, "all TLS Secrets exist")
    }),
    ("problem-bad-certificate", |claim| {
        let ingress = claim.subject()?;
        let is_rejected = |tls: &api::networking::v1::IngressTLS| {
            let secret = api::Key::new(ingress.namespace.as_str(), tls.secret_name.clone());
            let error =
                |it: network::Certificate| it.fault(&host(ingress), claim.cluster.now(), true);
            claim.cluster.certificate_in(&secret).is_none_or(|it| error(it).is_some())
        };
        ensure(ingress.typed::<Ingress>().spec.tls.iter().any(is_rejected), "all are valid")
    }),
    ("problem-shadowed", |claim| {
        let ingress = claim.subject()?;
        let mut others = claim.api.all("ingress").filter(|other| other.key != ingress.key);
        let created = |it: &ApiObject| it.object.meta().creation_timestamp;
        let wins = |it: &ApiObject| host(it) == host(ingress) && created(it) <= created(ingress);
        ensure(others.any(wins), "no older Ingress has its host")
    }),
    ("problem-denied", is_policy),
    ("problem-dns-denied", is_policy),
    ("problem-missing-service", |claim| {
        let name = cause_argument(claim, "name")?;
        let name = name.rsplit('/').next().unwrap_or_default();
        let is_missing = |namespace: &ApiObject| {
            claim.api.get(&key_of("service", &namespace.name, name)).is_none()
        };
        let mut namespaces = claim.api.all("namespace").filter(|it| !it.is_system());
        ensure(namespaces.any(is_missing), format_args!("Service {name} exists"))
    }),
    ("problem-title-service-deleted", |claim| {
        let pods = claim.api.pods_of(claim.subject()?);
        let selects = |service: &&ApiObject| {
            let selected = claim.api.pods_of(service);
            pods.iter().any(|pod| selected.iter().any(|other| other.key == pod.key))
        };
        match claim.api.all("service").find(selects) {
            Some(service) => Err(format!("{} selects its Pods", service.key)),
            None => Ok(()),
        }
    }),
    ("problem-requests", has_failed_requests),
    ("problem-requests-twice", has_failed_requests),
    ("problem-forbidden", |claim| {
        any_pod(claim, |pod| {
            let account = &pod.typed::<Pod>().spec.service_account_name;
            let mut records = claim.cluster.evidence().map(|record| &record.evidence);
            records.any(|it| it.reason == "Forbidden" && it.subject.name == *account)
        })
    }),
    ("problem-left-behind", |claim| {
        let has_local_volume = |pod: &ApiObject| {
            let mut volumes = pod.typed::<Pod>().spec.volumes.iter();
            volumes.any(|it| it.host_path.is_some() || it.persistent_volume_claim.is_some())
        };
        match claim.subject()?.kind {
            "persistentvolume" | "persistentvolumeclaim" => Ok(()),
            _ => any_pod(claim, has_local_volume),
        }
    }),
];

/// Checks a title that is a status or a reason in Kubernetes' words.
pub fn check_status(api: &Api, problem: &ClusterProblem) -> Check {
    let subject = api.get(&problem.key).ok_or("it doesn't exist")?;
    let title = problem.title.as_str();

    let pods = if subject.kind == "pod" { vec![subject] } else { api.pods_of(subject) };
    let is_of_pod = subject.kind != "node" && pods.iter().any(|pod| pod_shows(api, pod, title));
    let reporters = api.owned(subject, "replicaset").into_iter().chain(api.owned(subject, "job"));
    let is_reported = reporters.chain([subject]).any(|object| reports(object, title));
    ensure(is_of_pod || is_reported, "neither it nor its Pods have that status")
}

/// Checks the name of a problem's subject, and that its evidence and its impacts exist.
pub fn check_subject(api: &Api, problem: &ClusterProblem) -> Check {
    let label = Text::parse(&problem.object).english;
    let name = problem.key.rsplit('/').next().unwrap_or_default();
    ensure(label.ends_with(name), format_args!("it is filed under {}", problem.key))?;

    let impacts = problem.impacts.iter().map(|impact| &impact.key);
    for key in problem.evidence.iter().chain(impacts) {
        ensure(api.get(key).is_some(), format_args!("{key} doesn't exist"))?;
    }

    let evidence = problem.evidence.as_ref().and_then(|key| api.get(key));
    let Some(pod) = evidence.filter(|it| it.kind == "pod" && it.key != problem.key) else {
        return Ok(());
    };
    let owner = &api.workload_of(pod).key;
    ensure(*owner == problem.key, format_args!("{} belongs to {owner}", pod.key))
}

/// Checks the statement that nothing is wrong or still starting.
pub fn check_all_clear(api: &Api, cluster: &Cluster) -> Check {
    for kind in
        [ComponentKind::ApiServer, ComponentKind::ControllerManager, ComponentKind::Scheduler]
    {
        ensure(cluster.is_working(kind), format_args!("{} is stopped", kind.as_str()))?;
    }
    ensure(!cluster.is_etcd_stopped(), "etcd is stopped")?;
    for node in api.all("node").filter(|node| !node.is_terminating()) {
        ensure(cluster.has_power(&node.name), format_args!("{} has no power", node.name))?;
    }
    for pod in api.all("pod").filter(|pod| pod.is_active() && pod.status() != "Completed") {
        ensure(pod.is_ready(), format_args!("{} is {}, and not ready", pod.key, pod.status()))?;
    }
    Ok(())
}

/// Returns whether a Pod has a status. Those that alternate count as one.
fn pod_shows(api: &Api, pod: &ApiObject, title: &str) -> bool {
    let Pod { spec, status, .. } = pod.typed();
    let containers = || status.init_container_statuses.iter().chain(&status.container_statuses);
    let lacks = |kind| {
        let names = references(spec, kind);
        names.iter().any(|name| api.get(&key_of(kind, &pod.namespace, name)).is_none())
    };

    match title.trim_start_matches("Init:") {
        _ if pod.status() == title => true,
        "Evicted" => status.reason == "Evicted",
        "ImagePullBackOff" => pod.status().ends_with("ErrImagePull"),
        "CrashLoopBackOff" => containers().any(|container| container.restart_count > 0),
        "OOMKilled" => containers().any(|container| {
            let mut runs =
                container.state.terminated.iter().chain(&container.last_state.terminated);
            runs.any(|run| run.reason == "OOMKilled")
        }),
        "FailedScheduling" => {
            status.conditions.iter().any(|it| it.type_ == "PodScheduled" && it.status == "False")
        }
        "FailedMount" => lacks("configmap") || lacks("secret"),
        _ => false,
    }
}

/// Returns whether an object has a status, or a condition with this type or reason.
fn reports(object: &ApiObject, title: &str) -> bool {
    match object.kind {
        "pod" => false,
        "persistentvolumeclaim" => object.status() == title,
        "node" => {
            let mut conditions = object.typed::<Node>().status.conditions.iter();
            object.status().starts_with(title)
                || conditions.any(|it| it.type_ == title && it.status == "True")
        }
        "job" => {
            let mut conditions = object.typed::<Job>().status.conditions.iter();
            conditions.any(|it| it.reason == title && it.status == "True")
        }
        _ => object.object.to_json().to_string().contains(&format!("\"reason\":\"{title}\"")),
    }
}

/// Returns the name and the node of the component that a problem is about.
fn component<'a>(claim: &Claim<'a>) -> Result<(&'a str, &'a str), String> {
    let key = claim.about.and_then(|key| key.strip_prefix("part/")).ok_or("it's no component")?;
    Ok(key.split_once('/').unwrap_or((key, "")))
}

fn kubelet<'a>(claim: &Claim<'a>) -> Result<&'a cluster::Process, String> {
    let process = claim.cluster.process(ComponentKind::Kubelet, &claim.subject()?.name);
    process.ok_or_else(|| "it has no kubelet".into())
}

/// Returns whether an object exists in the subject's namespace.
fn exists(claim: &Claim<'_>, kind: &str, name: &str) -> Result<bool, String> {
    Ok(claim.api.get(&key_of(kind, &claim.subject()?.namespace, name)).is_some())
}

/// Checks that the subject or one of its Pods satisfies a condition.
fn any_pod(claim: &Claim<'_>, holds: impl Fn(&ApiObject) -> bool) -> Check {
    let subject = claim.subject()?;
    let pods = if subject.kind == "pod" { vec![subject] } else { claim.api.pods_of(subject) };
    let statuses: Vec<&str> = pods.iter().map(|pod| pod.status()).collect();
    ensure(pods.into_iter().any(holds), format_args!("its Pods are {statuses:?}"))
}

fn has_unready_probed_pod(claim: &Claim<'_>) -> Check {
    any_pod(claim, |pod| {
        let mut containers = pod.typed::<Pod>().spec.containers.iter();
        !pod.is_ready()
            && containers.any(|it| it.readiness_probe.is_some() || it.startup_probe.is_some())
    })
}

fn is_policy(claim: &Claim<'_>) -> Check {
    ensure(claim.subject()?.kind == "networkpolicy", "it is no NetworkPolicy")
}

fn has_failed_requests(claim: &Claim<'_>) -> Check {
    any_pod(claim, |pod| {
        let key = api::Key::of(pod.object.meta());
        claim.cluster.failed_requests().any(|it| !it.is_over && it.involves_pod(&key))
    })
}

/// Returns an argument of the cause of the subject's problem with this title.
fn cause_argument(claim: &Claim<'_>, name: &str) -> Result<String, String> {
    let mut problems = claim.problems.problems.iter();
    let problem = problems.find(|problem| {
        Some(problem.key.as_str()) == claim.about
            && Text::parse(&problem.title).id() == Some(&claim.message.id)
    });
    let cause = Text::parse(&problem.ok_or("it isn't listed")?.cause);
    let found = cause.messages.iter().find_map(|message| message.argument(name));
    found.map(|text| text.english.clone()).ok_or_else(|| format!("its cause has no ${name}"))
}

/// Returns whether a Pod doesn't listen on one of a Service's target ports.
fn refuses(cluster: &Cluster, service: &ApiObject, pod: &ApiObject) -> bool {
    let Pod { metadata, spec, .. } = pod.typed();
    let Some(kubelet) = cluster.kubelet(&spec.node_name) else { return false };
    let declared = || spec.containers.iter().flat_map(|container| &container.ports);

    service.typed::<Service>().spec.ports.iter().any(|port| {
        let target = port.target_port.as_ref().map_or(port.port.to_string(), ToString::to_string);
        let named = declared().find(|it| it.name == *target).map(|it| it.container_port as u16);
        let number = target.parse().ok().or(named);
        number.is_none_or(|number| kubelet.is_closed(&metadata.uid, number))
    })
}

/// Returns the names of the ConfigMaps or the Secrets that a Pod refers to.
pub fn references(spec: &PodSpec, kind: &str) -> Vec<String> {
    let mut config_maps = Vec::new();
    let mut secrets = Vec::new();
    for volume in &spec.volumes {
        config_maps.extend(volume.config_map.iter().map(|it| it.name.to_string()));
        secrets.extend(volume.secret.iter().map(|it| it.secret_name.to_string()));
    }
    for container in spec.init_containers.iter().chain(&spec.containers) {
        for source in container.env.iter().flat_map(|variable| &variable.value_from) {
            config_maps.extend(source.config_map_key_ref.iter().map(|it| it.name.to_string()));
            secrets.extend(source.secret_key_ref.iter().map(|it| it.name.to_string()));
        }
        for source in &container.env_from {
            config_maps.extend(source.config_map_ref.iter().map(|it| it.name.to_string()));
            secrets.extend(source.secret_ref.iter().map(|it| it.name.to_string()));
        }
    }
    if kind == "secret" { secrets } else { config_maps }
}

/// Returns the host of an Ingress's first rule.
fn host(ingress: &ApiObject) -> String {
    ingress.typed::<Ingress>().spec.rules[0].host.to_string()
}
