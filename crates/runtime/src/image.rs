//! Container images: their names, what is known of each, and which of them can be pulled.

use std::sync::Arc;

use base::{BTreeMap, Duration, Rng, Str};

use super::images::behaviour::Behaviour;
use super::images::book::book;
use super::images::{base_name, is_command, wrappers};
use super::program::Program;
use super::server::Server;

/// What is known of an image.
#[derive(Clone, Debug)]
pub struct Image {
    /// The repository without registry and tag: `nginx`, `hashicorp/http-echo`. Empty if nobody knows it.
    pub name: Str,
    /// Bytes to pull.
    pub size: i64,
    /// How long an undisturbed pull takes.
    pub pull: Duration,
    /// What always runs first.
    pub entrypoint: Vec<Str>,
    /// Its arguments where the container names none.
    pub cmd: Vec<Str>,
    /// Whether there is a shell with its userland.
    pub shell: bool,
    /// The user as whom its programs run: 0 for root.
    pub user: u32,
    /// Variables that it sets.
    pub env: Vec<(Str, Str)>,
    /// A variable without which it ends at once, with what it prints then.
    pub needs: Option<(Vec<Str>, Str)>,
    /// The tags that exist.
    pub tags: Tags,
    /// What it does, whatever command it is given: images of scenario files.
    pub program: Option<Program>,
    /// Its own programs.
    pub programs: Arc<[Behaviour]>,
    /// Client programs that it has.
    pub clients: Vec<Str>,
    /// Any program may be in it: only its author knows.
    pub open: bool,
    /// It runs programs of a language.
    pub language: bool,
    /// Files that it brings beside those of every system, by full path.
    pub files: Arc<[(Str, Str)]>,
    /// Secrets that it leaves in its namespace, with their keys.
    pub leaves: Vec<(Str, Vec<Str>)>,
    /// Resident memory in bytes while it runs.
    pub memory: i64,
}

/// Which tags of an image exist.
#[derive(Clone, Debug, PartialEq)]
pub enum Tags {
    /// Nobody knows.
    Any,
    /// Versions up to this major and minor number, and the usual words.
    UpTo(u32, u32),
    /// These.
    Only(Vec<Str>),
}

impl Image {
    /// An image that is known by its command line only.
    pub fn new(name: &str, megabytes: i64, entrypoint: &[&str], cmd: &[&str]) -> Image {
        let strings = |words: &[&str]| words.iter().map(|word| Str::from(*word)).collect();
        let image = Image {
            name: name.into(),
            size: 0,
            pull: Duration::ZERO,
            entrypoint: strings(entrypoint),
            cmd: strings(cmd),
            shell: true,
            user: 0,
            env: Vec::new(),
            needs: None,
            tags: Tags::Any,
            program: None,
            programs: Arc::new([]),
            clients: Vec::new(),
            open: false,
            language: false,
            files: Arc::new([]),
            leaves: Vec::new(),
            memory: 12 << 20,
        };
        image.sized(megabytes)
    }

    /// The same with another size.
    pub fn sized(mut self, megabytes: i64) -> Image {
        self.size = megabytes * 1_000_000 + 3_517;
        self.pull = Duration::millis(300 + megabytes * 16);
        self
    }

    /// The same as one whose command line nobody knows. It does not run as root: most are made so, and manifests ask
    /// for it.
    pub fn opened(self) -> Image {
        let user = if self.user == 0 { 65_532 } else { self.user };
        Image { open: true, user, entrypoint: vec![base::lit!("/app")], ..self }
    }

    /// An image of a scenario file: a server on these ports.
    pub fn server(name: &str, server: Server) -> Image {
        Image {
            program: Some(Program::Server(Arc::new(server))),
            ..Image::new(name, 50, &["/app"], &[])
        }
    }

    /// The command line of a container, without the wrapper scripts that images begin with.
    pub fn command_line(&self, command: &[Str], args: &[Str]) -> Vec<String> {
        // Of an image that nobody knows the arguments may be a whole command.
        let whole = self.open && args.first().is_some_and(|word| is_command(base_name(word)));
        let entry = match command {
            [] if whole => &[],
            [] => &self.entrypoint[..],
            command => command,
        };
        let args = match (args.is_empty(), command.is_empty()) {
            (false, _) => args,
            (true, true) => &self.cmd[..],
            (true, false) => &[],
        };
        let mut words: Vec<String> = entry.iter().chain(args).map(Str::to_string).collect();
        words.drain(..wrappers(&words));
        // Options and addresses alone go to the image's own program, as its entrypoint script does it.
        let is_command = |word: &String| !word.starts_with('-') && !word.contains("://");
        if words.first().is_some_and(|word| !is_command(word))
            && let Some(own) = self.cmd.first()
        {
            words.insert(0, own.to_string());
        }
        words
    }

    /// Whether there is such a tag.
    fn has_tag(&self, tag: &str) -> bool {
        match &self.tags {
            Tags::Any => true,
            Tags::Only(tags) => tag.is_empty() || tags.iter().any(|own| own == tag),
            Tags::UpTo(major, minor) => {
                let first = tag.split('-').next().unwrap_or_default();
                let numbers = first.strip_prefix('v').unwrap_or(first);
                if !numbers.starts_with(|c: char| c.is_ascii_digit()) {
                    let end = |c: char| c.is_ascii_digit() || c == '.';
                    return tag.is_empty() || book().is_tag(first.trim_end_matches(end));
                }
                let mut parts = numbers.split('.').map(|part| {
                    let end = part.find(|c: char| !c.is_ascii_digit()).unwrap_or(part.len());
                    part[..end].parse::<u32>().unwrap_or(0)
                });
                (parts.next().unwrap_or(0), parts.next().unwrap_or(0)) <= (*major, *minor)
            }
        }
    }
}

/// The name of an image taken apart.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reference {
    /// `docker.io`, `registry.k8s.io`, …
    pub registry: Str,
    /// `library/nginx`, `pause`, …
    pub repository: Str,
    /// `latest` where none is given; empty with a digest.
    pub tag: Str,
    /// `sha256:…`; empty if none is given.
    pub digest: Str,
}

impl Reference {
    /// Reads an image name; the error is what the reference parser says.
    pub fn parse(text: &str) -> Result<Reference, String> {
        let bad = || "invalid reference format".to_string();
        let (rest, digest) = text.split_once('@').unwrap_or((text, ""));
        let (path, tag) = match rest.rsplit_once(':') {
            Some((path, tag)) if !tag.contains('/') => {
                if tag.is_empty() {
                    return Err(bad());
                }
                (path, tag)
            }
            _ => (rest, ""),
        };
        let (registry, repository) = match path.split_once('/') {
            Some((first, rest)) if first.contains(['.', ':']) || first == "localhost" => {
                (first, rest.to_string())
            }
            Some(_) => ("docker.io", path.to_string()),
            None => ("docker.io", format!("library/{path}")),
        };
        if repository.chars().any(|c| c.is_ascii_uppercase()) {
            let why = format!("repository name ({repository}) must be lowercase");
            return Err(format!("invalid reference format: {why}"));
        }
        let part = |part: &str| {
            let edge = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit();
            !part.is_empty()
                && part.starts_with(edge)
                && part.ends_with(edge)
                && part.chars().all(|c| edge(c) || "._-".contains(c))
        };
        let word = |c: char| c.is_ascii_alphanumeric() || "._-".contains(c);
        if path.is_empty() || !repository.split('/').all(part) || !tag.chars().all(word) {
            return Err(bad());
        }
        let tag = if tag.is_empty() && digest.is_empty() { "latest" } else { tag };
        Ok(Reference {
            registry: registry.into(),
            repository: repository.into(),
            tag: tag.into(),
            digest: digest.into(),
        })
    }

    /// The full name with tag or digest.
    pub fn full(&self) -> Str {
        let mut name = format!("{}/{}", self.registry, self.repository);
        if !self.tag.is_empty() {
            name += &format!(":{}", self.tag);
        } else if !self.digest.is_empty() {
            name += &format!("@{}", self.digest);
        }
        name.into()
    }

    /// The full name with the digest of its content.
    pub fn id(&self) -> Str {
        let digest = match self.digest.as_str() {
            "" => format!("sha256:{}", hex(&self.full())),
            digest => digest.to_string(),
        };
        format!("{}/{}@{digest}", self.registry, self.repository).into()
    }

    /// The repository as the catalogue names it.
    pub fn short(&self) -> &str {
        self.repository.strip_prefix("library/").unwrap_or(&self.repository)
    }
}

/// 64 hexadecimal digits that depend on the text only.
pub fn hex(text: &str) -> String {
    let mut rng = Rng::stream(0, text);
    (0..4).map(|_| format!("{:016x}", rng.next_u64())).collect()
}

/// All images that can be pulled, with their behaviours.
#[derive(Clone, Debug)]
pub struct Catalogue {
    /// Those that a scenario adds to the known ones.
    images: BTreeMap<Str, Arc<Image>>,
    /// An image of which nothing is known.
    other: Arc<Image>,
    /// Names that cannot be pulled if they contain one of these.
    missing: Vec<Str>,
    /// Every pull takes so long and has so many bytes, for runs compared with recordings.
    uniform: Option<(Duration, i64)>,
}

impl Default for Catalogue {
    fn default() -> Catalogue {
        Catalogue {
            images: BTreeMap::new(),
            other: Arc::new(Image { memory: 8 << 20, ..Image::new("", 50, &[], &[]).opened() }),
            missing: [
                "nope",
                "nonexist",
                "non-exist",
                ":bad",
                "does-not-exist",
                "doesnotexist",
                "no-such",
            ]
            .map(Str::from)
            .to_vec(),
            uniform: None,
        }
    }
}

impl Catalogue {
    /// Adds an image, or replaces the one of its name. A name with a tag stands for that tag only.
    pub fn add(&mut self, image: Image) {
        self.images.insert(image.name.clone(), Arc::new(image));
    }

    /// Makes an image that cannot be pulled of every name that contains `text`.
    pub fn forbid(&mut self, text: impl Into<Str>) {
        self.missing.push(text.into());
    }

    /// Lets every pull take this time and have this size.
    pub fn uniform(mut self, pull: Duration, size: i64) -> Catalogue {
        self.uniform = Some((pull, size));
        self
    }

    /// What is known of an image. Mirrors count: the same name under another registry or organisation.
    pub fn find(&self, reference: &Reference) -> &Arc<Image> {
        self.added(reference).or_else(|| book().find(&reference.repository)).unwrap_or(&self.other)
    }

    /// An image of which nothing is known.
    pub fn unknown(&self) -> Arc<Image> {
        self.other.clone()
    }

    fn added(&self, reference: &Reference) -> Option<&Arc<Image>> {
        let short = reference.short();
        let tagged = format!("{short}:{}", reference.tag);
        let full = format!("{}/{short}", reference.registry);
        let names = [tagged.as_str(), short, reference.repository.as_str(), &full];
        names.into_iter().find_map(|name| self.images.get(name))
    }

    /// Bytes and time of a pull.
    pub fn pull(&self, image: &Image) -> (i64, Duration) {
        self.uniform.map_or((image.size, image.pull), |(pull, size)| (size, pull))
    }

    /// Why an image cannot be pulled, in the words of the runtime. `secrets` tells whether the pod brings credentials for
    /// its registry; `None` if it names none.
    pub fn refusal(
        &self,
        text: &str,
        reference: &Reference,
        secrets: Option<bool>,
    ) -> Option<String> {
        if self.added(reference).is_some() {
            return None;
        }
        let full = reference.full();
        let what = format!("failed to pull and unpack image \"{full}\"");
        let resolve = format!("{what}: failed to resolve reference \"{full}\"");
        let known = self.find(reference);
        let (short, hub) = (reference.short(), reference.registry == "docker.io");
        let official = hub && !short.contains('/');
        let absent = self.missing.iter().any(|part| text.contains(part.as_str()));
        // Who names a secret for an image that nobody knows has a private one.
        let private = short.split('/').any(|part| part.contains("private"));
        let locked = known.name.is_empty()
            && !official
            && (secrets == Some(false) || private && secrets.is_none());
        if absent && known.name.is_empty() && hub
            || official && !book().in_library(short)
            || locked && hub
        {
            return Some(format!(
                "{resolve}: pull access denied, repository does not exist or may require \
                 authorization: server message: insufficient_scope: authorization failed"
            ));
        }
        if locked {
            let (registry, repository, tag) =
                (&reference.registry, &reference.repository, &reference.tag);
            return Some(format!(
                "{resolve}: unexpected status from HEAD request to \
                 https://{registry}/v2/{repository}/manifests/{tag}: 401 Unauthorized"
            ));
        }
        // A mirror may have tags of its own.
        let own = hub && short == known.name || known.name.contains('/');
        if absent || own && !known.has_tag(&reference.tag) {
            return Some(format!("rpc error: code = NotFound desc = {resolve}: {full}: not found"));
        }
        None
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(text: &str, want: &str) {
        let got = Reference::parse(text).map_or_else(|e| e, |r| r.full().to_string());
        assert_eq!(got, want, "{text}");
    }

    #[test]
    fn names_are_completed() {
        check("nginx", "docker.io/library/nginx:latest");
        check("nginx:1.27", "docker.io/library/nginx:1.27");
        check("hashicorp/http-echo:1.0", "docker.io/hashicorp/http-echo:1.0");
        check("registry.k8s.io/pause:3.10", "registry.k8s.io/pause:3.10");
        check("localhost:5000/a/b", "localhost:5000/a/b:latest");
        check("nginx@sha256:abc", "docker.io/library/nginx@sha256:abc");
    }

    #[test]
    fn wrong_names_are_refused() {
        check("nginx:", "invalid reference format");
        check("ngi nx", "invalid reference format");
        check(
            "Nginx",
            "invalid reference format: repository name (library/Nginx) must be lowercase",
        );
    }

    fn refused(text: &str, secrets: Option<bool>, want: &str) {
        let reference = Reference::parse(text).unwrap();
        let why = Catalogue::default().refusal(text, &reference, secrets).unwrap_or_default();
        assert!(why.contains(want) && why.is_empty() == want.is_empty(), "{text}: {why}");
    }

    #[test]
    fn names_that_the_library_lacks_are_refused() {
        for text in ["ngnix:1.27", "postgress", "nonexist:1", "my-app:v1"] {
            refused(text, None, "pull access denied, repository does not exist");
        }
        for text in ["tomcat:10", "docker.io/library/nginx", "someone/app:7", "ghcr.io/ngnix:1"] {
            refused(text, None, "");
        }
    }

    #[test]
    fn tags_that_never_existed_are_refused() {
        let never = [
            "nginx:1.161",
            "nginx:9.9",
            "nginx:latst",
            "redis:99-alpine",
            "nginx:bad",
            "gcr.io/google-samples/kubernetes-bootcamp:v10",
            "jocatalin/kubernetes-bootcamp:v3",
        ];
        never.iter().for_each(|text| refused(text, None, "not found"));
        let there = [
            "nginx:1.27",
            "nginx",
            "nginx:stable-alpine3.20",
            "debian:bookworm-slim",
            "nginx@sha256:abc",
            "python:3.13-rc-slim",
            "my.registry/nginx:v77",
            "jocatalin/kubernetes-bootcamp:v2",
        ];
        there.iter().for_each(|text| refused(text, None, ""));
    }

    #[test]
    fn private_images_want_a_secret() {
        refused("jane/private-app:1", None, "pull access denied");
        refused("example.com/team/app:1", Some(false), "401 Unauthorized");
        refused("example.com/team/app:1", Some(true), "");
        refused("example.com/team/app:1", None, "");
        refused("nginx:1.27", Some(false), "");
    }

    #[test]
    fn a_digest_depends_on_the_name_only() {
        let id = |text: &str| Reference::parse(text).unwrap().id();
        assert_eq!(id("nginx"), id("docker.io/library/nginx:latest"));
        assert_ne!(id("nginx"), id("nginx:1.27"));
        assert_eq!(id("nginx").len(), "docker.io/library/nginx@sha256:".len() + 64);
    }
}
