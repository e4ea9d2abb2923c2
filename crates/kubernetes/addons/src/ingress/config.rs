//! The ingress controller's configuration.

use api::Key;
use base::{Str, lit};

use super::admission::Rules;

/// Settings of the controller.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Config {
    /// IngressClasses with this controller are served.
    pub controller: Str,
    /// The class name that Ingresses may give in an annotation.
    pub class: Str,
    /// Ingresses without any class are served, too.
    pub watch_without_class: bool,
    /// The address to publish in Ingress status.
    pub publish: Publish,
    /// Whether HTTP requests to hosts with a certificate are redirected to HTTPS.
    pub ssl_redirect: bool,
    /// The Secret with the certificate for hosts that have none of their own.
    pub default_certificate: Option<Key>,
    /// The domain of a trusted wildcard certificate, which replaces the self-signed one.
    pub wildcard_domain: Option<Str>,
    /// The Service for requests that match no rule.
    pub default_backend: Option<Key>,
    /// The Service of the Pods that serve Gateways, if those aren't the ones that serve Ingresses.
    pub gateway_service: Option<Key>,
    /// Whether a Gateway's HTTPS listener is served only if its Secret exists.
    pub needs_listener_secrets: bool,
    /// The ConfigMap with further settings.
    pub config_map: Option<Key>,
    /// The port of the admission webhook, if the controller serves one.
    pub webhook_port: Option<u16>,
    /// What the controller accepts in an Ingress.
    pub rules: Rules,
    /// Whether the controller stands in for Traefik.
    pub is_traefik: bool,
    /// The flags and the keys of that ConfigMap that have no effect.
    pub unread: Vec<String>,
}

/// The addresses at which the controller is reached.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Publish {
    /// The addresses of a Service.
    Service(Key),
    /// Fixed IP addresses or hostnames.
    Addresses(Vec<Str>),
}

impl Default for Config {
    fn default() -> Config {
        Config {
            controller: lit!("k8s.io/ingress-nginx"),
            class: lit!("nginx"),
            watch_without_class: false,
            publish: Publish::Service(Key::new("ingress-nginx", "ingress-nginx-controller")),
            ssl_redirect: true,
            default_certificate: None,
            wildcard_domain: None,
            default_backend: None,
            gateway_service: None,
            needs_listener_secrets: true,
            config_map: None,
            webhook_port: None,
            rules: Rules::default(),
            is_traefik: false,
            unread: Vec::new(),
        }
    }
}

impl Config {
    /// Parses the arguments of a controller container in `namespace`, whose replicas run on the nodes
    /// at `node_ips`. Other flags are noted as unread.
    pub fn of_args<'a>(
        image: &str,
        args: impl Iterator<Item = &'a Str>,
        namespace: &str,
        node_ips: Vec<Str>,
    ) -> Config {
        let publish = Publish::Addresses(node_ips);
        let mut config = Config { publish, rules: Rules::of_image(image), ..Config::default() };
        let mut args = args.peekable();
        while let Some(arg) = args.next() {
            let Some(flag) = arg.strip_prefix("--") else { continue };
            let (name, value) = flag.split_once('=').unwrap_or_else(|| {
                let value = args.next_if(|next| !next.starts_with('-'));
                (flag, value.map_or("true", Str::as_str))
            });

            let value = value.replace("$(POD_NAMESPACE)", namespace);
            let key = || value.split_once('/').map(|(namespace, name)| Key::new(namespace, name));
            match name {
                "controller-class" => config.controller = value.into(),
                "ingress-class" => config.class = value.into(),
                "watch-ingress-without-class" => config.watch_without_class = value == "true",
                "publish-service" => {
                    config.publish = key().map_or(config.publish, Publish::Service)
                }
                "publish-status-address" => {
                    config.publish = Publish::Addresses(value.split(',').map(Str::from).collect())
                }
                "default-ssl-certificate" => config.default_certificate = key(),
                "default-backend-service" => config.default_backend = key(),
                "configmap" => config.config_map = key(),
                "validating-webhook" => {
                    config.webhook_port = value.rsplit(':').next().and_then(|it| it.parse().ok())
                }
                "enable-annotation-validation" => config.rules.checks_values = value == "true",
                "report-node-internal-ip-address" if value == "true" => {}
                // These don't concern routing, and the usual manifests have them.
                "election-id" | "enable-metrics" | "v" => {}
                _ if name.starts_with("validating-webhook") => {}
                _ => config.unread.push(format!("the controller's --{name}")),
            }
        }
        config
    }

    /// Applies a key of the controller's ConfigMap, or notes it as unread.
    pub fn set(&mut self, key: &str, value: &str) {
        if key == "ssl-redirect" {
            self.ssl_redirect = value != "false";
        } else if !self.rules.set(key, value) {
            self.unread.push(format!("{key} in the controller's ConfigMap"));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(args: &[&str], want: Config) {
        let args: Vec<Str> = args.iter().map(|arg| Str::from(*arg)).collect();
        assert_eq!(
            Config::of_args("controller", args.iter(), "edge", vec![lit!("172.18.0.11")]),
            want
        );
    }

    #[test]
    fn the_arguments_of_the_usual_manifests_are_understood() {
        let service = Publish::Service(Key::new("edge", "front"));
        let args =
            ["/nginx-ingress-controller", "--publish-service=$(POD_NAMESPACE)/front", "--v=2"];
        check(&args, Config { publish: service, ..Config::default() });
        let publish = Publish::Addresses(vec![lit!("172.18.0.11")]);
        let args = ["--watch-ingress-without-class=true", "--ingress-class=inner"];
        let class = lit!("inner");
        check(&args, Config { publish, class, watch_without_class: true, ..Config::default() });
    }

    #[test]
    fn a_flag_needs_no_equals_sign() {
        let args = ["--watch-ingress-without-class", "--publish-status-address", "a.io,b.io"];
        let publish = Publish::Addresses(vec![lit!("a.io"), lit!("b.io")]);
        check(&args, Config { publish, watch_without_class: true, ..Config::default() });
    }
}
