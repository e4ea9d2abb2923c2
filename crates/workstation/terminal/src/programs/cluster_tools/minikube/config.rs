//! `minikube config`, and the file in which it keeps the settings.

use api::Json;
use base::{Duration, Str};
use kubectl::failure::{Result, fail};
use kubectl::flags::Args;
use kubectl::json_ext::scalar;
use kubectl::kubeconfig::HOME;
use shell::ProgramAction;
use shell::files::Kind;

use super::ClusterToolCall;

/// The setting with the cluster that `minikube profile NAME` has selected.
pub(super) const PROFILE: &str = "profile";

/// The file, below the home directory.
const FILE: &str = ".minikube/config/config.json";
/// minikube's exit code for a mistake in a command line.
const USAGE_ERROR: i32 = 14;

const DRIVERS: &str = "docker kvm2 none podman qemu qemu2 ssh virtualbox vmware";
const RUNTIMES: &str = "containerd cri-o crio docker";

/// The values that a setting takes.
#[derive(Clone, Copy)]
enum Takes {
    Text,
    Switch,
    Number,
    /// A number with an optional unit, `max` or `no-limit`.
    Amount,
    OneOf(&'static str),
}

/// The settings of a new cluster's machine.
const MACHINE_SETTINGS: &[(&str, Takes)] = &[
    ("driver vm-driver", Takes::OneOf(DRIVERS)),
    ("container-runtime", Takes::OneOf(RUNTIMES)),
    ("cpus memory disk-size", Takes::Amount),
    ("feature-gates", Takes::Text),
];
const OTHER_SETTINGS: &[(&str, Takes)] = &[
    ("profile kubernetes-version bootstrapper insecure-registry iso-url", Takes::Text),
    ("host-only-cidr hyperv-virtual-switch log_dir", Takes::Text),
    ("v MaxAuditEntries ReminderWaitPeriodInHours", Takes::Number),
    ("EmbedCerts disable-driver-mounts native-ssh rootless", Takes::Switch),
    ("WantUpdateNotification WantBetaUpdateNotification", Takes::Switch),
    ("WantNoneDriverWarning WantVirtualBoxDriverWarning", Takes::Switch),
];

impl Takes {
    fn parse(self, text: &str) -> Option<Json> {
        let is_valid = match self {
            Takes::Switch => return text.parse::<bool>().ok().map(Json::from),
            Takes::Number => return text.parse::<i64>().ok().map(Json::from),
            Takes::Text => true,
            Takes::Amount => {
                let number = text.trim_end_matches(|letter| "kKmMgGtTiIbB".contains(letter));
                matches!(text, "max" | "no-limit") || number.parse().is_ok_and(|it: f64| it > 0.0)
            }
            Takes::OneOf(values) => values.split(' ').any(|value| value == text),
        };
        is_valid.then(|| text.into())
    }

    fn describe(self) -> String {
        match self {
            Takes::Text => "text".into(),
            Takes::Switch => "true or false".into(),
            Takes::Number => "a whole number".into(),
            Takes::Amount => "a positive amount, max or no-limit".into(),
            Takes::OneOf(values) => format!("one of {}", values.replace(' ', ", ")),
        }
    }
}

pub(super) fn set(call: &mut ClusterToolCall<'_, '_>, args: &Args) -> Result<ProgramAction> {
    let [name, text] = &args.words[..] else {
        return fail("usage: minikube config set PROPERTY_NAME PROPERTY_VALUE");
    };
    let of_machine = find(MACHINE_SETTINGS, name);
    let Some(takes) = of_machine.or(find(OTHER_SETTINGS, name)) else {
        return fail(format!("property name {name:?} not found"));
    };
    let Some(value) = takes.parse(text) else {
        return fail(format!("{name} {text:?} is not supported; use {}", takes.describe()));
    };
    store(call, name, Some(value))?;

    if of_machine.is_some() {
        call.notes +=
            "! These changes will take effect upon a minikube delete and then a minikube start\n";
    }
    let is_docker_driver = name.ends_with("driver") && text == "docker";
    if name != PROFILE && !is_docker_driver {
        call.note(&format!("{name} has no effect in Orrery"));
    }
    call.print("")
}

pub(super) fn get(call: &mut ClusterToolCall<'_, '_>, args: &Args) -> Result<ProgramAction> {
    let [name] = &args.words[..] else { return fail("usage: minikube config get PROPERTY_NAME") };
    let Some(value) = load(call)?.get(name).map(scalar) else {
        let text = "Error: specified key could not be found in config\n";
        return Ok(ProgramAction::failure(Duration::ZERO, text.into(), USAGE_ERROR));
    };
    call.print(value + "\n")
}

pub(super) fn unset(call: &mut ClusterToolCall<'_, '_>, args: &Args) -> Result<ProgramAction> {
    let [name] = &args.words[..] else { return fail("usage: minikube config unset PROPERTY_NAME") };
    store(call, name, None)?;
    call.print("")
}

pub(super) fn view(call: &mut ClusterToolCall<'_, '_>, _: &Args) -> Result<ProgramAction> {
    let settings = load(call)?;
    let line = |(name, value): &(Str, Json)| format!("- {name}: {}\n", scalar(value));
    call.print(settings.fields().iter().map(line).collect::<String>())
}

/// Returns the cluster that commands are for, if one has been selected.
pub(super) fn selected_profile(call: &ClusterToolCall<'_, '_>) -> Option<Str> {
    load(call).ok()?.get(PROFILE)?.as_str().map(Str::from)
}

/// Changes or removes a setting.
pub(super) fn store(
    call: &mut ClusterToolCall<'_, '_>,
    name: &str,
    value: Option<Json>,
) -> Result<()> {
    let mut settings = load(call)?;
    settings.remove(name);
    if let Some(value) = value {
        settings.set(name, value);
    }

    for (end, _) in FILE.match_indices('/') {
        // The directory may exist, and any other error comes up again below.
        let _ = call.files.make(&format!("{HOME}/{}", &FILE[..end]), Kind::Dir, 0o755);
    }
    let path = format!("{HOME}/{FILE}");
    let written = call.files.write(&path, &(settings.sorted().pretty() + "\n"), false);
    written.or_else(|why| fail(format!("write {path}: {why}")))
}

fn load(call: &ClusterToolCall<'_, '_>) -> Result<Json> {
    let path = format!("{HOME}/{FILE}");
    let Some(text) = call.files.read(&path) else { return Ok(Json::object()) };
    match Json::parse(text.as_bytes()) {
        Ok(settings) if settings.is_object() => Ok(settings),
        _ => fail(format!("{path} isn't a JSON object; correct or remove it")),
    }
}

fn find(settings: &[(&str, Takes)], name: &str) -> Option<Takes> {
    let row = settings.iter().find(|(names, _)| names.split(' ').any(|known| known == name));
    row.map(|(_, takes)| *takes)
}
