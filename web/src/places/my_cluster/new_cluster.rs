//! The New cluster dialog: platform, nodes, cloud provider and add-ons.

use i18n::{Message, msg, t};
use protocol::{Command, Start};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlFormElement, HtmlInputElement};
use yew::prelude::*;

use crate::kit::field::Field;
use crate::page::{Action, Bus, DialogAction, use_saving_state};
use crate::platform::js::property;

/// Each add-on's name in scenario files, its label, and whether it's enabled by default.
const ADDONS: [(&str, Message, bool); 5] = [
    ("dns", msg!("web-cluster-dns"), true),
    ("ingress", msg!("web-cluster-ingress"), true),
    ("gateway", msg!("web-cluster-gateway"), true),
    ("metrics", msg!("web-cluster-metrics"), true),
    ("storage", msg!("web-cluster-storage"), true),
];

/// Each platform's name in scenario files, and its product name.
const PLATFORMS: [(&str, &str); 7] = [
    ("minikube", "minikube"),
    ("kind", "kind"),
    ("k3d", "k3d"),
    ("docker-desktop", "Docker Desktop"),
    ("kubeadm", "kubeadm"),
    ("aws", "Amazon EKS"),
    ("digitalocean", "DigitalOcean"),
];

/// The numeric fields, with their minimum and maximum.
const BOUNDS: [(&str, (u32, u32)); 3] =
    [("nodes", (0, 5_000)), ("workers", (0, 5_000)), ("etcd", (1, 7))];

/// The values entered in the form.
#[derive(Clone, Debug, PartialEq, Eq)]
struct ClusterForm {
    /// The platform, or empty for none. It replaces `nodes`, `provider`, `addons` and `control_plane`.
    platform: String,
    /// The platform's worker nodes, or empty for its default.
    workers: String,
    nodes: String,
    cpu: String,
    memory: String,
    zones: String,
    provider: String,
    addons: Vec<&'static str>,
    control_plane: bool,
    etcd: String,
    proxy_delay: String,
    seed: String,
}

/// Renders the form.
#[component]
pub fn NewCluster() -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let saving = use_saving_state();
    let is_saved = !saving.is_unavailable && saving.status_of_open_run().is_none();
    let start = bus.callback(move |bus, start: Start| {
        bus.send.emit(Command::Boot { start });
        bus.act.emit(Action::Dialog(DialogAction::Close));
    });

    let onsubmit = {
        let start = start.clone();
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            if let Some(form) = event.target_dyn_into::<HtmlFormElement>() {
                start.emit(Start::File(scenario_file(&read_form(&form))));
            }
        })
    };

    let start_sample = {
        let start = start.clone();
        Callback::from(move |event: MouseEvent| {
            let form = event.target_unchecked_into::<Element>().closest("form").ok().flatten();
            let form = form.and_then(|form| form.dyn_into::<HtmlFormElement>().ok());
            if let Some(form) = form.filter(HtmlFormElement::report_validity) {
                start.emit(Start::Sample(scenario_file(&read_form(&form))));
            }
        })
    };

    let largest = start.reform(|_: MouseEvent| Start::Largest);
    let has_platform = use_state(|| false);
    let choose_platform = {
        let has_platform = has_platform.clone();
        Callback::from(move |event: Event| {
            has_platform.set(!value_of(&event.target_unchecked_into::<Element>()).is_empty());
        })
    };

    html! {
        <>
            <p>{ if is_saved { t!("web-cluster-intro") } else { t!("web-cluster-intro-unsaved") } }</p>
            <form class="form" {onsubmit}>
                <label>
                    <span>{ t!("web-cluster-platform") }</span>
                    <select name="platform" onchange={choose_platform}>
                        <option value="" selected=true>{ t!("web-cluster-platform-none") }</option>
                        { for PLATFORMS.iter().map(|(name, product)| html! { <option value={*name}>{ *product }</option> }) }
                    </select>
                    <span class="quiet">{ t!("web-cluster-platform-note") }</span>
                </label>
                if *has_platform {
                    { field("workers", t!("web-cluster-workers"), "", t!("web-cluster-workers-note")) }
                } else {
                    { field("nodes", t!("web-nodes"), "3", t!("web-cluster-nodes-note")) }
                }
                { field("cpu", t!("web-cluster-cpu"), "4", t!("web-cluster-cpu-note")) }
                { field("memory", t!("web-cluster-memory"), "8Gi", "") }
                { field("zones", t!("web-cluster-zones"), "", "a, b, c") }
                if !*has_platform {
                    <label>
                        <span>{ t!("web-cluster-provider") }</span>
                        <select name="provider">
                            <option value="none" selected=true>{ t!("web-cluster-provider-none") }</option>
                            <option value="aws">{ "AWS" }</option>
                            <option value="digitalocean">{ "DigitalOcean" }</option>
                        </select>
                        <span class="quiet">{ t!("web-cluster-provider-note") }</span>
                    </label>
                    <fieldset>
                        <legend>{ t!("web-cluster-addons") }</legend>
                        { for ADDONS.iter().map(|(name, label, default)| checkbox(name, label.text(), *default)) }
                        { checkbox("control-plane", t!("web-cluster-control-plane"), true) }
                    </fieldset>
                }
                { field("etcd", t!("web-cluster-etcd"), "1", t!("web-cluster-etcd-note")) }
                { field("proxy-delay", t!("web-cluster-proxy-delay"), "", t!("web-cluster-proxy-delay-note")) }
                { field("seed", t!("web-cluster-seed"), "1", t!("web-cluster-seed-note")) }
                <p class="end">
                    <button type="button" class="button" onclick={start_sample}>{ t!("web-cluster-start-sample") }</button>
                    <button type="submit" class="button primary">{ t!("web-cluster-start-empty") }</button>
                </p>
            </form>
            <p class="largest">
                <button type="button" class="button" onclick={largest}>{ t!("web-cluster-largest") }</button>
                <span class="quiet">{ t!("web-cluster-largest-note") }</span>
            </p>
        </>
    }
}

/// Renders a labeled field with its initial value, and a note after it.
fn field(name: &'static str, label: &str, value: &'static str, note: &str) -> Html {
    let bounds = BOUNDS.iter().find(|(field, _)| *field == name).map(|(_, bounds)| *bounds);
    html! {
        <label>
            <span>{ label }</span>
            <Field {name} {value} size="8" {bounds} />
            <span class="quiet">{ note }</span>
        </label>
    }
}

fn checkbox(name: &'static str, label: &str, checked: bool) -> Html {
    html! { <label class="check"><input type="checkbox" {name} {checked} />{ label }</label> }
}

/// Returns the trimmed value of an `<input>` or `<select>`.
fn value_of(field: &Element) -> String {
    property(field, "value").as_string().unwrap_or_default().trim().to_owned()
}

fn read_form(form: &HtmlFormElement) -> ClusterForm {
    let field = |name: &str| form.query_selector(&format!("[name={name}]")).ok().flatten();
    let text = |name: &str| field(name).map(|field| value_of(&field)).unwrap_or_default();
    let checked = |name: &str| {
        let input = field(name).and_then(|field| field.dyn_into::<HtmlInputElement>().ok());
        input.is_some_and(|input| input.checked())
    };
    ClusterForm {
        platform: text("platform"),
        workers: text("workers"),
        nodes: text("nodes"),
        cpu: text("cpu"),
        memory: text("memory"),
        zones: text("zones"),
        provider: text("provider"),
        addons: ADDONS.iter().map(|(name, ..)| *name).filter(|name| checked(name)).collect(),
        control_plane: checked("control-plane"),
        etcd: text("etcd"),
        proxy_delay: text("proxy-delay"),
        seed: text("seed"),
    }
}

/// Builds a scenario file from the form's values. The scenario parser reports invalid ones.
fn scenario_file(values: &ClusterForm) -> String {
    let mut file = format!(
        "apiVersion: orrery.dev/v1\nkind: Scenario\nmetadata: {{name: mine, title: My cluster}}\nseed: {}\ncluster:\n",
        scalar(&values.seed, "1"),
    );

    let has_single_etcd = matches!(&*values.etcd, "" | "1");
    if values.platform.is_empty() {
        file += &format!(
            "  nodes: {}\n  provider: {}\n  addons: [{}]\n",
            scalar(&values.nodes, "3"),
            scalar(&values.provider, "none"),
            values.addons.join(", "),
        );
        // A cloud provider manages the control plane itself, and a single control plane node runs
        // only one etcd member.
        if values.control_plane && values.provider == "none" && has_single_etcd {
            file += "  controlPlane: node\n";
        }
    } else {
        file += &format!("  platform: {}\n", quoted(&values.platform));
    }

    if !values.workers.is_empty() {
        file += &format!("  nodes: {}\n", scalar(&values.workers, "0"));
    }
    if !has_single_etcd {
        file += &format!("  etcd: {}\n", scalar(&values.etcd, "1"));
    }
    for (name, value) in
        [("cpu", &values.cpu), ("memory", &values.memory), ("proxyDelay", &values.proxy_delay)]
    {
        if !value.is_empty() {
            file += &format!("  {name}: {}\n", quoted(value));
        }
    }

    let zones: Vec<String> =
        values.zones.split([',', ' ']).filter(|zone| !zone.is_empty()).map(quoted).collect();
    if !zones.is_empty() {
        file += &format!("  zones: [{}]\n", zones.join(", "));
    }
    file
}

/// Returns a field's text, or else its default, as one YAML value. Only a number stays bare.
fn scalar(text: &str, default: &str) -> String {
    let text = if text.is_empty() { default } else { text };
    if text.bytes().all(|byte| byte.is_ascii_digit()) { text.to_owned() } else { quoted(text) }
}

fn quoted(text: &str) -> String {
    format!("'{}'", text.replace('\'', "''"))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn values(nodes: &str, zones: &str) -> ClusterForm {
        let text = |text: &str| text.to_owned();
        ClusterForm {
            platform: text(""),
            workers: text(""),
            nodes: text(nodes),
            cpu: text("2"),
            memory: text(""),
            zones: text(zones),
            provider: text("none"),
            addons: vec!["dns", "storage"],
            control_plane: true,
            etcd: text("1"),
            proxy_delay: text(""),
            seed: text("7"),
        }
    }

    #[test]
    fn form_becomes_a_scenario_file() {
        let want = "apiVersion: orrery.dev/v1\nkind: Scenario\nmetadata: {name: mine, title: My cluster}\nseed: 7\ncluster:\n  \
                    nodes: 5\n  provider: 'none'\n  addons: [dns, storage]\n  controlPlane: node\n  cpu: '2'\n  zones: ['a', 'b']\n";
        assert_eq!(scenario_file(&values("5", "a, b")), want);
    }
    #[test]
    fn no_control_plane_node_with_a_cloud_or_several_etcd_members() {
        let cloud = scenario_file(&ClusterForm { provider: "aws".into(), ..values("3", "") });
        let members = scenario_file(&ClusterForm { etcd: "3".into(), ..values("3", "") });
        assert!(!cloud.contains("controlPlane") && !members.contains("controlPlane"));
        assert!(members.contains("\n  etcd: 3\n"), "{members}");
    }
    #[test]
    fn a_platform_keeps_its_own_nodes_and_addons() {
        let file = scenario_file(&ClusterForm { platform: "kind".into(), ..values("3", "") });
        assert!(file.ends_with("cluster:\n  platform: 'kind'\n  cpu: '2'\n"), "{file}");
    }
    #[test]
    fn quotes_user_input() {
        let file = scenario_file(&values("3\nprovider: x", "it's"));
        assert!(
            file.contains("nodes: '3\nprovider: x'") && file.contains("zones: ['it''s']"),
            "{file}"
        );
    }
}
