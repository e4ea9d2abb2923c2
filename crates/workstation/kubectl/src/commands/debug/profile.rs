//! The profiles of `kubectl debug`, which decide what a debug container may do.

use api::core::v1::CONTAINER_TABLE;
use api::{Json, patch};

use crate::cx::Cx;
use crate::failure::{Result, fail, missing_file};
use crate::flags::Args;
use crate::json_ext::{JsonExt, object, put, texts};

/// The profile of `--profile`, and the partial container of `--custom`.
pub(super) struct Profile {
    name: Name,
    custom: Option<Json>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Name {
    Legacy,
    General,
    Baseline,
    Restricted,
    Netadmin,
    Sysadmin,
}

/// Where a debug container runs.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Style {
    Ephemeral,
    Copy,
    Node,
}

impl Profile {
    pub fn of(cx: &mut Cx<'_>, args: &Args) -> Result<Profile> {
        let name = match args.text("profile").unwrap_or("general") {
            "legacy" => Name::Legacy,
            "general" => Name::General,
            "baseline" => Name::Baseline,
            "restricted" => Name::Restricted,
            "netadmin" => Name::Netadmin,
            "sysadmin" => Name::Sysadmin,
            other => return fail(format!("unknown profile: {other}")),
        };
        let custom = args.text("custom").map(|path| read_custom(cx, path)).transpose()?;
        Ok(Profile { name, custom })
    }

    pub fn is_legacy(&self) -> bool {
        self.name == Name::Legacy
    }

    /// Changes a container's `securityContext`, and then merges the custom profile into it.
    pub fn apply(&self, container: &mut Json, style: Style) -> Result<()> {
        match self.name {
            Name::Legacy => {}
            Name::General if style == Style::Node => {}
            Name::General => add_capabilities(container, &["SYS_PTRACE"]),
            Name::Netadmin => add_capabilities(container, &["NET_ADMIN", "NET_RAW"]),
            Name::Sysadmin => put(container, "securityContext.privileged", true),
            Name::Baseline => container.set("securityContext", Json::Null),
            Name::Restricted => {
                let context = object([
                    ("allowPrivilegeEscalation", false.into()),
                    ("capabilities", object([("drop", texts(["ALL"]))])),
                    ("runAsNonRoot", true.into()),
                    ("seccompProfile", object([("type", "RuntimeDefault".into())])),
                ]);
                container.set("securityContext", context);
            }
        }

        if let Some(custom) = &self.custom {
            let merged =
                patch::strategic::apply(container.clone(), custom.clone(), &CONTAINER_TABLE);
            *container = merged.or_else(|error| fail(error.to_string()))?;
        }
        Ok(())
    }

    /// Gives a node's debug Pod as much of the host as the profile allows.
    pub fn open_host(&self, cx: &Cx<'_>, spec: &mut Json, container: &mut Json) {
        let is_limited = cx.server.compat().has(compat::Change::KubectlRequests);
        if is_limited && matches!(self.name, Name::Baseline | Name::Restricted) {
            return;
        }
        for field in ["hostIPC", "hostNetwork", "hostPID"] {
            spec.set(field, true);
        }
        if is_limited && self.name == Name::Netadmin {
            return;
        }

        let volume =
            object([("hostPath", object([("path", "/".into())])), ("name", "host-root".into())]);
        let mount = object([("mountPath", "/host".into()), ("name", "host-root".into())]);
        spec.set("volumes", Json::Array(vec![volume]));
        container.set("volumeMounts", Json::Array(vec![mount]));
    }
}

fn add_capabilities(container: &mut Json, names: &[&str]) {
    const PATH: &str = "securityContext.capabilities.add";
    let mut added = container.list(PATH).to_vec();
    added.extend(names.iter().map(|name| Json::from(*name)));
    put(container, PATH, Json::Array(added));
}

fn read_custom(cx: &mut Cx<'_>, path: &str) -> Result<Json> {
    let Some(text) = cx.server.file(path) else {
        let cause = format!("open {path}: no such file or directory");
        let message = format!("must pass a container spec json file for custom profile: {cause}");
        return missing_file(path, message);
    };
    let custom = match manifest::documents(&text).next() {
        Some(Ok(document)) if document.value.is_object() => document.value,
        _ => return fail(format!("{path} does not contain a valid container spec")),
    };

    if ["name", "image", "command", "lifecycle", "volumeDevices"].iter().any(|it| custom.has(it)) {
        return fail(
            "name, command, image, lifecycle and volume devices are not modifiable via custom profile",
        );
    }
    Ok(custom)
}

/// Warns if a container has privileges that it can't use, because its Pod doesn't run as root.
pub(super) fn warn_of_non_root(cx: &mut Cx<'_>, spec: &Json, container: &Json) {
    let context = container.look("securityContext");
    let is_root =
        spec.int("securityContext.runAsUser") == 0 || context.look("runAsUser").as_i64() == Some(0);
    if !is_root && (context.is("privileged") || !context.list("capabilities.add").is_empty()) {
        cx.warn(
            "Non-root user is configured for the entire target Pod, and some capabilities granted by \
             debug profile may not work. Please consider using \"--custom\" with a custom profile that \
             specifies \"securityContext.runAsUser: 0\".",
        );
    }
}
