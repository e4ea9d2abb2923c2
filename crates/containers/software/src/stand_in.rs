//! The responses of a server that stands in for an unknown program.
//!
//! The page identifies the Pod and shows its configuration, so that load balancing, a rollout and a
//! changed ConfigMap are visible with any image. It never shows anything that came from a Secret.

use base::Str;
use base::posix_regex::Regex;
use network::{HttpRequest, HttpResponse, IpAddr};
use shell::Env;
use shell::files::Files;

use crate::server::typed;

/// The header that marks a response as invented. Proxies pass it on.
pub const HEADER: &str = network::outside::STAND_IN_HEADER;
/// The answer to a database client, whose protocol a stand-in doesn't speak.
pub const NO_DATABASE: &str = "orrery: a stand-in accepted the query, but didn't run it.\n";
/// The template of the access log line.
pub const ACCESS_LOG: &str = "{{now}} {{client}} \"{{method}} {{path}}\" {{status}}";

/// The maximum number of variables shown, and of files.
const ITEMS_MAX: usize = 50;
/// The maximum number of directory entries visited in one volume.
const ENTRIES_MAX: usize = 200;
const VALUE_CHARS_MAX: usize = 200;
const FILE_CHARS_MAX: usize = 1_000;
/// Once the page is this long, files are listed without their contents.
const PAGE_BYTES_MAX: usize = 8 << 10;

/// The part of a container's configuration that holds nothing from a Secret.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct PublicConfig {
    /// The Pod's namespace.
    pub namespace: Str,
    /// The names of environment variables.
    pub variables: Vec<Str>,
    /// The mount paths of ConfigMap volumes.
    pub mounts: Vec<Str>,
}

/// The container that a stand-in's page describes.
#[derive(Clone, Copy)]
pub struct Subject<'a> {
    /// The Pod's name.
    pub pod: &'a str,
    /// The Pod's IP address.
    pub ip: Option<IpAddr>,
    /// The image's full name, with its tag.
    pub image: &'a str,
    /// What the page may show of the container's configuration. `None` for a known image.
    pub config: Option<&'a PublicConfig>,
    /// The container's environment variables, of which the page shows only those in `config`.
    pub env: &'a Env,
}

impl Subject<'_> {
    /// Returns the page, as plain text.
    pub fn page(&self, request: &HttpRequest, client: IpAddr, files: &Files<'_>) -> Str {
        let Subject { pod, ip, image, config, env } = *self;
        let mut page = format!(
            "OK from Pod {pod}, image {image}\nThis response is a stand-in: Orrery doesn't run the real program.\n"
        );

        let request_line = clip(&format!("{} {}", request.method, request.path), VALUE_CHARS_MAX);
        page += &format!("\nRequest: {} HTTP/1.1\nClient IP: {client}\n", escape(&request_line));
        if let Some(ip) = ip {
            page += &format!("Pod IP: {ip}\n");
        }

        let Some(config) = config else { return page.into() };

        page += &format!("Namespace: {}\n", config.namespace);
        if !config.variables.is_empty() {
            page += "\nEnvironment, without values from Secrets:\n";
        }
        for name in config.variables.iter().take(ITEMS_MAX) {
            let value = env.get(name).map_or("", Str::as_str);
            page += &format!("  {}\n", escape(&format!("{name}={}", clip(value, VALUE_CHARS_MAX))));
        }

        let paths = config.mounts.iter().flat_map(|mount| files_of(mount, files));
        for path in paths.take(ITEMS_MAX) {
            let Some(text) = files.read(&path) else { continue };
            page += &format!("\nFile {}:\n", escape(&path));

            let chars_max = if page.len() < PAGE_BYTES_MAX { FILE_CHARS_MAX } else { 0 };
            for line in clip(&text, chars_max).lines() {
                page += &format!("  {}\n", escape(line));
            }
        }
        page.into()
    }
}

/// Builds a successful response that is marked as invented.
pub fn response(body: Str) -> HttpResponse {
    let mut response = typed(200, body);
    response.headers.push((HEADER.into(), base::lit!("true")));
    response
}

/// Returns whether a request comes from the kubelet, which reads only the status.
pub fn is_probe(request: &HttpRequest) -> bool {
    request.header("User-Agent").is_some_and(|agent| agent.starts_with("kube-probe/"))
}

/// Paths for which the real server may have a response although the simulated one has none.
#[derive(Clone, Debug, PartialEq)]
pub enum GuessedPaths {
    /// One path or, with a trailing `*`, all that start with it.
    Pattern(Str),
    /// The paths that match a regular expression.
    Regex {
        /// The expression.
        source: Str,
        /// Whether it ignores case.
        ignores_case: bool,
    },
}

impl GuessedPaths {
    /// Returns whether a path without its query is one of these.
    pub fn contain(&self, path: &str) -> bool {
        match self {
            GuessedPaths::Pattern(pattern) => match pattern.strip_suffix('*') {
                Some(start) => path.starts_with(start),
                None => *pattern == path,
            },
            // An expression that only PCRE understands may match anything.
            GuessedPaths::Regex { source, ignores_case } => {
                Regex::new(source, *ignores_case).ok().is_none_or(|regex| regex.is_match(path))
            }
        }
    }
}

/// Returns the paths of the files in a mount, without those of other volumes mounted inside it.
fn files_of(mount: &str, files: &Files<'_>) -> Vec<String> {
    let mut found = Vec::new();
    let mut pending = vec![mount.to_string()];

    for _ in 0..ENTRIES_MAX {
        let Some(path) = pending.pop() else { break };
        let real_path = files.real_path(&path);
        if files.mounted(&real_path).is_none_or(|(owner, _)| owner.path != mount) {
            continue;
        }
        if !files.is_dir(&path) {
            found.push(path);
            continue;
        }

        // The kubelet's `..data` directory holds the same files again.
        let names = files.list(&real_path).into_iter().filter(|name| !name.starts_with(".."));
        pending.extend(names.rev().map(|name| format!("{path}/{name}")));
    }
    found
}

fn clip(text: &str, chars_max: usize) -> String {
    match text.char_indices().nth(chars_max) {
        Some((end, _)) => format!("{}...", &text[..end]),
        None => text.into(),
    }
}

/// Escapes what a terminal would act on, and what would start a tag if a page included the text.
fn escape(text: &str) -> String {
    let mut escaped = String::with_capacity(text.len());
    for character in text.chars() {
        match character {
            '<' => escaped.push_str("&lt;"),
            '\t' => escaped.push(character),
            _ if character.is_control() => escaped.extend(character.escape_default()),
            _ => escaped.push(character),
        }
    }
    escaped
}
