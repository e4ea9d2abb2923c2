//! Starter manifests, one for each kind, and a starter scene.

use protocol::Template;

/// Returns the manifests in `templates.yaml`. The demo application comes last.
pub fn templates() -> Vec<Template> {
    let texts = assets::text("templates.yaml").split("\n---\n");
    let demo = Template {
        kind: "Orbit Café".into(),
        about: "A demo application with a frontend, an API and a database.".into(),
        text: assets::text("orbit-cafe.yaml").into(),
    };
    texts.filter_map(read).chain([demo]).collect()
}

/// Reads a manifest that starts with a comment that describes it. It's listed under its kind, unless
/// a line such as `# Name: Scene` comes before that comment.
fn read(text: &str) -> Option<Template> {
    let text = text.trim();
    let (name, text) = match text.strip_prefix("# Name: ") {
        Some(named) => named.split_once('\n')?,
        None => (text.lines().find_map(|line| line.strip_prefix("kind: "))?, text),
    };

    let (about, text) = text.strip_prefix("# ")?.split_once('\n')?;
    Some(Template { kind: name.into(), about: about.into(), text: format!("{text}\n") })
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Kinds that need no template: the cluster creates them, or they are requests rather than
    /// stored objects.
    const NOT_WRITTEN: &[&str] = &[
        "Binding",
        "CertificateSigningRequest",
        "ComponentStatus",
        "ControllerRevision",
        "EndpointSlice",
        "Endpoints",
        "Event",
        "Eviction",
        "IPAddress",
        "Lease",
        "PodTemplate",
        "ResourceSlice",
        "Scale",
        "VolumeAttachment",
        "CSINode",
        "CSIStorageCapacity",
        "APIService",
    ];

    #[test]
    fn every_user_created_kind_has_a_template() {
        let templates = templates();
        let written = api::KINDS.iter().map(|info| info.kind).filter(|kind| {
            !kind.ends_with("Review") && *kind != "TokenRequest" && !NOT_WRITTEN.contains(kind)
        });
        let missing: Vec<_> = written
            .filter(|kind| !templates.iter().any(|template| template.kind == *kind))
            .collect();
        assert!(missing.is_empty(), "{missing:?}");
    }

    #[test]
    fn templates_are_valid() {
        for template in templates() {
            assert_eq!(crate::problems(&template.text), [], "{}", template.kind);
        }
    }
}
