//! The bundled manifests that stand in for those at well-known URLs.

/// URL endings for manifests in `content/data/`, which the simulator also applies itself.
const ADD_ONS: &[(&str, &str)] = &[
    ("orbit-cafe.yaml", "orbit-cafe.yaml"),
    ("gateway-api/releases/download/*/standard-install.yaml", "gateway.yaml"),
    ("gateway-api/releases/latest/download/standard-install.yaml", "gateway.yaml"),
    ("gateway-api/releases/download/*/experimental-install.yaml", "gateway.yaml"),
    ("gateway-api/releases/latest/download/experimental-install.yaml", "gateway.yaml"),
    ("ingress-nginx/*/deploy/static/provider/*/deploy.yaml", "ingress.yaml"),
    ("metrics-server/releases/latest/download/components.yaml", "metrics.yaml"),
    ("metrics-server/releases/download/*/components.yaml", "metrics.yaml"),
    ("metrics-server/releases/latest/download/high-availability-1.21+.yaml", "metrics.yaml"),
];

/// The same for what the kustomizations in Git repositories build.
const KUSTOMIZATIONS: &[(&str, &str)] = &[
    ("github.com/kubernetes-sigs/gateway-api/config/crd", "gateway.yaml"),
    ("github.com/kubernetes-sigs/gateway-api/config/crd/experimental", "gateway.yaml"),
    ("github.com/*/nginx-gateway-fabric/config/crd/gateway-api/standard", "gateway.yaml"),
    ("github.com/*/nginx-gateway-fabric/config/crd/gateway-api/experimental", "gateway.yaml"),
];

/// More URL endings for manifests in `content/manifests/`.
const ALIASES: &[(&str, &str)] = &[
    ("controllers/fluentd-daemonset.yaml", "controllers/daemonset.yaml"),
    ("admin/namespace-dev.json", "admin/namespace-dev.yaml"),
    ("admin/namespace-prod.json", "admin/namespace-prod.yaml"),
];

/// The kinds of the Gateway API that `gateway.yaml` lacks.
const MISSING_GATEWAY_KINDS: [&str; 6] =
    ["BackendTLSPolicy", "GRPCRoute", "ListenerSet", "TCPRoute", "TLSRoute", "UDPRoute"];

/// Explains an unknown kind, if a real add-on defines it and its stand-in doesn't.
pub(super) fn missing_kind_note(api_version: &str, kind: &str) -> Option<String> {
    let is_missing = api_version.starts_with("gateway.networking.k8s.io/")
        && MISSING_GATEWAY_KINDS.contains(&kind);
    is_missing.then(|| {
        format!("{kind} isn't simulated, so Orrery's version of the Gateway API's CRDs lacks it")
    })
}

/// Returns the bundled stand-in for the manifest at a URL: an example from the Kubernetes
/// documentation (under any of its URLs) or a popular add-on.
pub fn example(url: &str) -> Option<&'static str> {
    let url = url.split(['?', '#']).next()?.trim_end_matches('/');
    if let Some(name) = look_up(ADD_ONS.iter().copied(), url) {
        return Some(assets::text(name));
    }

    let url = look_up(ALIASES.iter().copied(), url).unwrap_or(url);
    look_up(assets::folder("manifests"), url)
}

/// Returns the bundled stand-in for the objects of a remote kustomization.
pub(crate) fn example_kustomization(address: &str) -> Option<&'static str> {
    // Kustomize also allows `.git` and a double slash between the repository and the directory.
    let address = address.split('?').next()?.replace(".git/", "/").replace("//", "/");
    look_up(KUSTOMIZATIONS.iter().copied(), address.trim_end_matches('/')).map(assets::text)
}

/// Returns the value of the first row whose key the URL ends with. `*` matches any one segment.
fn look_up<'a>(mut rows: impl Iterator<Item = (&'a str, &'a str)>, url: &str) -> Option<&'a str> {
    let row = rows.find(|(ending, _)| {
        let mut segments = url.rsplit('/');
        ending.rsplit('/').all(|pattern| {
            segments.next().is_some_and(|segment| pattern == "*" || pattern == segment)
        })
    });
    row.map(|(_, value)| value)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_example_is_a_good_manifest() {
        assert!(assets::folder("manifests").count() > 100);

        for (ending, _) in assets::folder("manifests").chain([ADD_ONS, ALIASES].concat()) {
            let yaml = example(&format!("https://example.com/{ending}?raw")).expect(ending);
            let documents =
                manifest::parse_strict(yaml).unwrap_or_else(|error| panic!("{ending}: {error}"));

            for document in documents {
                let field =
                    |name| document.value.get(name).and_then(api::Json::as_str).unwrap_or("");
                let is_registered = api::KINDS.iter().any(|info| {
                    info.kind == field("kind") && info.api_version() == field("apiVersion")
                });
                assert!(
                    is_registered || field("kind") == "APIService",
                    "{ending}: {}",
                    field("kind")
                );
            }
        }
    }

    #[test]
    fn a_kustomization_is_known_by_its_whole_address() {
        let is_known = |address| example_kustomization(address).is_some();

        assert!(is_known("https://github.com/kubernetes-sigs/gateway-api/config/crd/?ref=v1.0.0"));
        assert!(is_known("github.com/kubernetes-sigs/gateway-api.git//config/crd/experimental"));
        assert!(!is_known("gateway-api/config/crd"));
        assert!(!is_known("github.com/example/gateway-api/config/crd"));
    }

    /// Saved runs record only the URL, and their later commands name the objects.
    #[test]
    fn released_urls_still_create_the_same_objects() {
        let released = include_str!("../../../../../tests/compat/f2b31c35/example-urls.txt");
        let lines: Vec<&str> = released.lines().filter(|line| !line.starts_with('#')).collect();
        assert_eq!(lines.len(), 152);

        for line in lines {
            let (path, expected) = line.split_once(' ').expect(line);
            let yaml = example(&format!("https://k8s.io/examples/{path}")).expect(path);
            let documents =
                manifest::parse_strict(yaml).unwrap_or_else(|error| panic!("{path}: {error}"));

            let mut objects = Vec::new();
            for document in documents {
                let kind = document.value.get("kind").and_then(api::Json::as_str).expect(path);
                let metadata = document.value.get("metadata").expect(path);
                let name = metadata.get("name").and_then(api::Json::as_str).expect(path);
                objects.push(format!("{kind}/{name}"));
            }
            assert_eq!(objects.join(" "), expected, "{path}");
        }
    }
}
