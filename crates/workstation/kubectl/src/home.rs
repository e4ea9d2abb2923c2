//! Terminal state that persists between commands: the kubeconfig and forwarded ports.

use api::Json;
use base::{Str, lit};
use pki::Certificate;

use crate::failure::{Result, fail, missing_file};
use crate::json_ext::{JsonExt, object, put};

/// A terminal's persistent state. Clones are independent.
#[derive(Clone, Debug)]
pub struct Home {
    /// The kubeconfig.
    pub(crate) config: Json,
    /// The files behind the kubeconfig, or `None` if it exists only in memory.
    pub(crate) loaded: Option<std::sync::Arc<crate::kubeconfig::Loaded>>,
    /// The kubeconfig's clusters that another one has replaced.
    pub stopped_clusters: Vec<Str>,
    /// The local ports that `port-forward` and `proxy` listen on.
    pub ports: Vec<Port>,
    /// The repositories that `helm repo add` has added.
    pub repositories: Vec<ChartRepository>,
}

/// A Helm repository.
#[derive(Clone, Debug)]
pub struct ChartRepository {
    /// The name that the user gave it.
    pub name: String,
    /// The URL, without a trailing slash.
    pub url: String,
    /// Its `index.yaml`. Empty for the built-in repository.
    pub index: Str,
}

/// A local port that is forwarded into the cluster.
#[derive(Clone, Debug)]
pub struct Port {
    /// The local port.
    pub number: u16,
    /// The node whose `localhost` has the port, or `None` for the user's machine.
    pub node: Option<Str>,
    /// The target `namespace/pod` and port, or `None` for the API server.
    pub to: Option<(String, u16)>,
    /// The number of connections received.
    pub connections: u32,
    /// The authentication and impersonation headers that `kubectl proxy` adds to each request.
    pub credentials: Vec<(Str, Str)>,
}

/// The name of the initial context and its cluster.
pub(crate) const CONTEXT: &str = "orrery";
pub(crate) const USER: &str = "kubernetes-admin";
/// The API server's URL in the kubeconfig, unless the platform has its own.
pub(crate) const SERVER: &str = "https://kubernetes.default:6443";

impl Home {
    /// Returns the configuration inside a Pod, whose namespace is the default.
    pub fn in_namespace(namespace: &str) -> Home {
        let mut home = Home::default();
        put(home.named_mut("contexts", "context", CONTEXT).0, "context.namespace", namespace);
        home
    }

    /// Returns the `namespace/pod` and port that `kubectl port-forward` connects a local port to.
    pub fn forwarded(&self, local: u16) -> Option<&(String, u16)> {
        self.ports.iter().find(|port| port.number == local)?.to.as_ref()
    }
}

impl Default for Home {
    fn default() -> Home {
        let named = |name: &str, key: &str, value: Json| {
            Json::Array(vec![object([(key, value), ("name", name.into())])])
        };
        let context = object([("cluster", CONTEXT.into()), ("user", USER.into())]);
        let config = object([
            ("apiVersion", "v1".into()),
            ("clusters", named(CONTEXT, "cluster", object([("server", SERVER.into())]))),
            ("contexts", named(CONTEXT, "context", context)),
            ("current-context", CONTEXT.into()),
            ("kind", "Config".into()),
            ("preferences", Json::object()),
            ("users", named(USER, "user", Json::object())),
        ]);
        Home {
            config,
            loaded: None,
            stopped_clusters: Vec::new(),
            ports: Vec::new(),
            repositories: Vec::new(),
        }
    }
}

/// Decodes a base64 string.
pub(crate) fn decoded(text: &str) -> String {
    let read = |_: &str| Some(text.to_string());
    shell::tools::run("base64", &["-d"], &read).map(|done| done.out).unwrap_or_default()
}

impl Home {
    /// Returns the name of the current context.
    pub fn context(&self) -> &str {
        self.config.text("current-context")
    }

    /// Returns the current context's namespace.
    pub fn namespace(&self) -> Str {
        self.namespace_of(self.context())
    }

    pub(crate) fn namespace_of(&self, context: &str) -> Str {
        let context = self.named("contexts", context);
        match context.map_or("", |context| context.text("context.namespace")) {
            "" => base::lit!("default"),
            namespace => namespace.into(),
        }
    }

    /// Returns the API server's URL in a context.
    pub(crate) fn server_of(&self, context: &str) -> Option<Str> {
        let name = self.named("contexts", context)?.text("context.cluster");
        let server = self.named("clusters", name)?.text("cluster.server");
        (!server.is_empty()).then(|| server.trim_end_matches('/').into())
    }

    /// Returns the error of every request through a context, if it leads to no running cluster.
    pub(crate) fn connection_error(&self, context: &str) -> Option<String> {
        let Some(entry) = self.named("contexts", context) else {
            return Some(format!(
                "The connection to the server localhost:8080 was refused - did you specify the right host or port?\n\
                 # {} has no current context; see `kubectl config get-contexts`\n",
                self.path()
            ));
        };

        let cluster = entry.text("context.cluster");
        self.stopped_clusters.iter().any(|stopped| stopped == cluster).then(|| {
            format!(
                "Unable to connect to the server: the cluster of context \"{context}\" isn't running\n\
                 # Orrery runs one cluster at a time; delete the newer one to start this one again, empty\n"
            )
        })
    }

    /// Finds an entry by name in a kubeconfig list such as `users`.
    pub(crate) fn named(&self, list: &str, name: &str) -> Option<&Json> {
        self.config.list(list).iter().find(|entry| entry.text("name") == name)
    }

    /// Finds or creates an entry in a kubeconfig list. Also returns whether it already existed.
    pub(crate) fn named_mut(&mut self, list: &str, key: &str, name: &str) -> (&mut Json, bool) {
        let entries = self.config.entry(list);
        if entries.as_array().is_none() {
            *entries = Json::Array(Vec::new());
        }
        let entries = entries.as_array_mut().expect("a list was put there");
        let at = entries.iter().position(|entry| entry.text("name") == name);
        let place = at.unwrap_or_else(|| {
            entries.push(object([(key, Json::object()), ("name", name.into())]));
            entries.len() - 1
        });
        (&mut entries[place], at.is_some())
    }

    /// Returns the headers that authenticate a kubeconfig user. The administrator needs none.
    ///
    /// A client certificate issued by the cluster authenticates as its subject, as it would over
    /// TLS.
    pub(crate) fn headers_of(
        &self,
        user: &str,
        mut read: impl FnMut(&str) -> Option<String>,
    ) -> Result<Vec<(Str, Str)>> {
        let Some(entry) = self.named("users", user) else { return Ok(default_headers(user)) };

        let file = entry.text("user.client-certificate");
        let data = entry.text("user.client-certificate-data");
        if !data.is_empty() {
            return certificate_headers(&decoded(data));
        }
        if !file.is_empty() {
            let Some(pem) = read(file) else {
                return missing_file(
                    file,
                    format!("unable to read client-cert {file}: no such file or directory"),
                );
            };
            return certificate_headers(&pem);
        }

        Ok(match entry.text("user.token") {
            "" => default_headers(user),
            token => vec![("Authorization".into(), format!("Bearer {token}").into())],
        })
    }

    /// Returns the kubeconfig as `config view` shows it, with secrets redacted unless `raw` is set.
    pub(crate) fn shown(&self, raw: bool) -> Json {
        let mut config = self.config.clone();
        if raw {
            return config;
        }
        for cluster in config.entry("clusters").as_array_mut().into_iter().flatten() {
            if cluster.has("cluster.certificate-authority-data") {
                put(cluster, "cluster.certificate-authority-data", "DATA+OMITTED");
            }
        }
        for user in config.entry("users").as_array_mut().into_iter().flatten() {
            for (key, what) in [
                ("token", "REDACTED"),
                ("password", "REDACTED"),
                ("client-key-data", "DATA+OMITTED"),
                ("client-certificate-data", "DATA+OMITTED"),
            ] {
                if user.look("user").has(key) {
                    put(user, &format!("user.{key}"), what);
                }
            }
        }
        config
    }
}

/// Returns the headers of a user without credentials, who is anonymous unless it's the administrator.
fn default_headers(user: &str) -> Vec<(Str, Str)> {
    match user {
        "" | USER => Vec::new(),
        _ => vec![
            (lit!("X-Remote-User"), lit!("system:anonymous")),
            (lit!("X-Remote-Group"), lit!("system:unauthenticated")),
        ],
    }
}

/// Returns the headers that name the subject of a client certificate.
fn certificate_headers(pem: &str) -> Result<Vec<(Str, Str)>> {
    let Some(certificate) = Certificate::of_pem(pem.as_bytes()) else {
        return fail("tls: failed to find any PEM data in certificate input");
    };
    if !certificate.is_cluster_signed {
        return fail("You must be logged in to the server (Unauthorized)");
    }

    let subject = &certificate.subject;
    let mut headers = vec![(lit!("X-Remote-User"), subject.common_name().into())];
    headers.extend(subject.organizations().map(|group| (lit!("X-Remote-Group"), group.into())));
    headers.push((lit!("X-Remote-Group"), lit!("system:authenticated")));
    Ok(headers)
}
