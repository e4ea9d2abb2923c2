//! Fills in the manifest of ingress-nginx, for its published URLs and for the `ingress` add-on.

/// The file with the controller, in the `assets` crate.
pub(super) const CONTROLLER_FILE: &str = "ingress.yaml";
/// The file with the webhook's Service, followed by its configuration.
const ADMISSION_FILE: &str = "ingress-admission.yaml";
/// Ends the lines of the controller's file that only the webhook needs.
const ADMISSION_MARK: &str = " # admission";
/// The version of the image in the controller's file.
const VERSION: &str = "v1.14.0";

/// One variant of the manifest.
#[derive(Clone, Copy, Debug)]
pub struct IngressManifest<'a> {
    /// Whether the controller's Service is a LoadBalancer, instead of a NodePort.
    pub has_load_balancer: bool,
    /// Whether the controller serves its admission webhook.
    pub has_webhook: bool,
    /// The image's tag, if not the default. It decides what the webhook rejects.
    pub version: Option<&'a str>,
}

impl<'a> IngressManifest<'a> {
    /// Returns the variant at a URL, which names a kind of cluster and may name a release.
    pub(super) fn at(url: &'a str, has_webhook: bool) -> IngressManifest<'a> {
        let mut tags = url.split('/').filter_map(|segment| segment.strip_prefix("controller-"));
        IngressManifest {
            has_load_balancer: !url.contains("/baremetal/") && !url.contains("/kind/"),
            has_webhook,
            version: tags.find(|tag| has_webhook && tag.starts_with("v1.")),
        }
    }

    /// Returns all objects.
    pub fn text(self) -> String {
        let text = self.without_configuration();
        if self.has_webhook { format!("{text}---\n{}", Self::configuration()) } else { text }
    }

    /// Returns the objects apart from the ValidatingWebhookConfiguration.
    pub fn without_configuration(self) -> String {
        let mut text = String::new();
        for line in assets::text(CONTROLLER_FILE).lines() {
            if self.has_webhook || !line.ends_with(ADMISSION_MARK) {
                text.extend([line.trim_end_matches(ADMISSION_MARK), "\n"]);
            }
        }
        if self.has_webhook {
            text.extend(["---\n", admission_objects().0]);
        }

        let (type_, publish) = if self.has_load_balancer {
            ("LoadBalancer", "--publish-service=$(POD_NAMESPACE)/ingress-nginx-controller")
        } else {
            ("NodePort", "--report-node-internal-ip-address")
        };
        text.replace("SERVICE_TYPE", type_)
            .replace("PUBLISH", publish)
            .replace(VERSION, self.version.unwrap_or(VERSION))
    }

    /// Returns the ValidatingWebhookConfiguration.
    pub fn configuration() -> &'static str {
        admission_objects().1
    }
}

fn admission_objects() -> (&'static str, &'static str) {
    assets::text(ADMISSION_FILE).split_once("---\n").expect("the file has two objects")
}
