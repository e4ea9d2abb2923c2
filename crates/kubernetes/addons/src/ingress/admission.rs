//! The validating admission webhook of ingress-nginx, which rejects Ingresses that it can't serve safely.
//!
//! Upstream: `CheckIngress` in ingress-nginx's `internal/ingress/controller/controller.go`.
//!
//! Known deviations:
//! - Only the values in `admission/annotations.txt` are checked, even if another annotation leaves
//!   them unused. An Ingress reports the annotations that aren't simulated as unread inputs.
//! - Of several problems, the first in that table is reported. Upstream picks one at random.
//! - Releases before 1.12.1 also had nginx test the new configuration.

mod annotation_rules;

use api::networking::v1::{HTTPIngressPath, Ingress};
use api::{Decode, Json, Key, Kind as _, Object};
use base::{Str, lit};
use network::{HttpRequest, HttpResponse};

use super::IngressController;
use super::annotations::{Annotations, PREFIX};
use annotation_rules::{Risk, findings};

/// The directories that no path may mention, and the mark of Lua directives.
const FORBIDDEN_IN_PATHS: [&str; 7] = [
    "/etc/passwd",
    "/etc/shadow",
    "/etc/group",
    "/etc/nginx",
    "/etc/ingress-controller",
    "/var/run/secrets",
    "_by_lua",
];

/// What a controller accepts in an Ingress.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Rules {
    /// Whether only `ImplementationSpecific` paths may have special characters.
    is_path_strict: bool,
    /// The punctuation that isn't special.
    path_punctuation: &'static str,
    allows_snippets: bool,
    risk_max: Risk,
    pub(super) checks_values: bool,
    blocked_words: Vec<Str>,
}

impl Default for Rules {
    fn default() -> Rules {
        Rules::of_version([1, 14, 0])
    }
}

impl Rules {
    /// Returns the defaults of the release that an image's tag names, or else of the latest.
    pub fn of_image(image: &str) -> Rules {
        let name = image.split('@').next().unwrap_or(image);
        let tag = name.rsplit_once(':').map_or("", |(_, tag)| tag.trim_start_matches('v'));
        let numbers: Vec<u32> = tag.split('.').map_while(|number| number.parse().ok()).collect();
        numbers.try_into().map_or_else(|_| Rules::default(), Rules::of_version)
    }

    fn of_version(version: [u32; 3]) -> Rules {
        let is_hardened = version >= [1, 12, 0];
        let allows_dots = version >= [1, 13, 2] || ([1, 12, 6]..[1, 13, 0]).contains(&version);
        Rules {
            is_path_strict: is_hardened,
            path_punctuation: if allows_dots { "/_-." } else { "/_-" },
            allows_snippets: version < [1, 9, 0],
            risk_max: if is_hardened { Risk::High } else { Risk::Critical },
            checks_values: is_hardened,
            blocked_words: Vec::new(),
        }
    }

    /// Applies a key of the controller's ConfigMap. Returns whether it is one of these rules.
    pub(super) fn set(&mut self, key: &str, value: &str) -> bool {
        let flag = Annotations::parse_flag(value);
        match key {
            "strict-validate-path-type" => {
                self.is_path_strict = flag.unwrap_or(self.is_path_strict)
            }
            "allow-snippet-annotations" => {
                self.allows_snippets = flag.unwrap_or(self.allows_snippets)
            }
            "annotations-risk-level" => self.risk_max = Risk::parse(value),
            "annotation-value-word-blocklist" => {
                let words = value.split(',').map(str::trim).filter(|word| !word.is_empty());
                self.blocked_words = words.map(Str::from).collect();
            }
            _ => return false,
        }
        true
    }

    /// Checks an Ingress of the controller's class on its own. The error is the webhook's message.
    pub(super) fn check(&self, ingress: &Ingress) -> Result<(), String> {
        let path_problems = self.path_problems(ingress);
        if self.is_path_strict && !path_problems.is_empty() {
            return Err(format!("ingress contains invalid paths: {}", path_problems.join("\n")));
        }
        self.check_annotations(Annotations(&ingress.metadata))
    }

    /// Checks what the controller also checks without its webhook.
    pub(super) fn check_annotations(&self, annotations: Annotations<'_>) -> Result<(), String> {
        for (name, value) in annotations.all() {
            if let Some(word) = self.blocked_words.iter().find(|word| value.contains(word.as_str()))
            {
                return Err(format!("{PREFIX}{name} annotation contains invalid word {word}"));
            }
        }

        let snippet = annotations.0.annotations.keys().find(|name| name.ends_with("-snippet"));
        if !self.allows_snippets
            && let Some(name) = snippet
        {
            return Err(format!(
                "{name} annotation cannot be used. Snippet directives are disabled by the Ingress administrator"
            ));
        }

        for finding in findings(annotations) {
            if finding.risk > self.risk_max {
                let group = finding.group;
                return Err(format!(
                    "annotation group {group} contains risky annotation based on ingress configuration"
                ));
            }
            if self.checks_values && finding.is_strict && !finding.is_valid {
                return Err(format!("annotation {PREFIX}{} contains invalid value", finding.name));
            }
        }
        Ok(())
    }

    /// Lists the annotations whose values the controller admits, but doesn't use.
    pub(super) fn skipped_annotations(&self, annotations: Annotations<'_>) -> Vec<String> {
        let mut findings = findings(annotations);
        findings.retain(|finding| self.checks_values && !finding.is_strict && !finding.is_valid);
        findings.iter().map(|finding| format!("{PREFIX}{}", finding.name)).collect()
    }

    fn path_problems(&self, ingress: &Ingress) -> Vec<String> {
        let is_plain = |c: char| c.is_ascii_alphanumeric() || self.path_punctuation.contains(c);

        let mut problems = Vec::new();
        for (_, HTTPIngressPath { path, path_type, .. }) in paths(ingress) {
            if let Some(type_ @ ("Exact" | "Prefix")) = path_type.as_deref()
                && !path.chars().all(is_plain)
            {
                problems.push(format!("path {path} cannot be used with pathType {type_}"));
            }
        }
        problems
    }
}

impl IngressController {
    /// Answers an AdmissionReview. `stored` has the cluster's Ingresses, because the controller's own
    /// cache would miss one that the same command has just created.
    pub fn review(&self, request: &HttpRequest, stored: &[Object]) -> HttpResponse {
        let review = Json::parse(request.body.as_bytes()).unwrap_or_default();
        let Some(object) = review.at(&["request", "object"]).filter(|it| it.is_object()) else {
            return HttpResponse::new(400, "");
        };
        if api::json::text_at(object, &["kind"]) != Ingress::INFO.kind {
            return HttpResponse::new(500, "");
        }
        let object = Object::decode(Ingress::INFO, object.clone(), &mut Decode::new());
        let ingress = object.get::<Ingress>().expect("it was decoded as one");

        let mut response = Json::object();
        response.set("uid", api::json::text_at(&review, &["request", "uid"]));
        response.set("allowed", true);
        if ingress.metadata.deletion_timestamp.is_none() {
            let warnings = self.config.rules.path_problems(ingress);
            response.set("warnings", Json::Array(warnings.into_iter().map(Json::str).collect()));

            if let Err(message) = self.admit(ingress, stored) {
                response.set("allowed", false);
                let status = response.entry("status");
                status.set("code", 400_i64);
                status.set("reason", "BadRequest");
                status.set("message", message);
            }
        }

        let mut reply = Json::object();
        reply.set("kind", "AdmissionReview");
        reply.set("apiVersion", "admission.k8s.io/v1");
        reply.set("response", response);
        let headers = vec![(lit!("Content-Type"), lit!("application/json"))];
        HttpResponse { status: 200, headers, body: reply.to_string().into() }
    }

    fn admit(&self, ingress: &Ingress, stored: &[Object]) -> Result<(), String> {
        inspect_paths(ingress)?;
        if !self.is_ours(ingress) {
            return Ok(());
        }
        self.config.rules.check(ingress)?;

        let key = Key::of(&ingress.metadata);
        let mut others: Vec<&Ingress> = stored.iter().filter_map(Object::get).collect();
        others.retain(|other| Key::of(&other.metadata) != key && self.is_ours(other));
        check_overlap(ingress, &others)
    }
}

/// Rejects a path that could reach the controller's own files, whatever the Ingress's class.
fn inspect_paths(ingress: &Ingress) -> Result<(), String> {
    for (_, HTTPIngressPath { path, .. }) in paths(ingress) {
        let is_directive =
            |name: &&str| path.split_once(name).is_some_and(|(_, rest)| rest.contains(';'));
        if ["alias", "root"].iter().any(is_directive)
            || FORBIDDEN_IN_PATHS.iter().any(|forbidden| path.contains(forbidden))
        {
            let key = Key::of(&ingress.metadata);
            return Err(format!(
                "invalid object: invalid rule in ingress {key}: invalid http path: invalid value found: {path}"
            ));
        }
    }
    Ok(())
}

/// Rejects a host and path that another Ingress has, unless one of the two has the `canary` annotation.
fn check_overlap(ingress: &Ingress, others: &[&Ingress]) -> Result<(), String> {
    let claimed = locations(ingress);
    for other in others {
        if let Some((host, path)) = locations(other).into_iter().find(|it| claimed.contains(it)) {
            let key = Key::of(&other.metadata);
            return Err(format!(
                "host \"{host}\" and path \"{path}\" is already defined in ingress {key}"
            ));
        }
    }
    Ok(())
}

/// Lists the hosts and paths that an Ingress claims for itself, as nginx names them.
fn locations(ingress: &Ingress) -> Vec<(&str, &str)> {
    if Annotations(&ingress.metadata).text("canary").is_some() {
        return Vec::new();
    }

    let mut locations = Vec::new();
    for (host, HTTPIngressPath { path, backend, .. }) in paths(ingress) {
        if backend.service.is_some() {
            let host = if host.is_empty() { "_" } else { host.as_str() };
            locations.push((host, if path.is_empty() { "/" } else { path.as_str() }));
        }
    }
    locations
}

/// Lists the paths of all rules, each with its rule's host.
fn paths(ingress: &Ingress) -> impl Iterator<Item = (&Str, &HTTPIngressPath)> {
    ingress.spec.rules.iter().flat_map(|rule| {
        rule.http.iter().flat_map(|http| &http.paths).map(|path| (&rule.host, path))
    })
}
