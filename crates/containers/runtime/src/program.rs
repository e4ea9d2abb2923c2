//! Resolves an image and a command line to the program that a container runs.

use std::sync::Arc;

use base::words::shell_quote;
use base::{Duration, Str};
use shell::{Env, Script, compile};
use software::invocation::{ProcessEnv, Tree};
use software::server::Server;

use crate::registry::Image;
use crate::resolve::ImageContext;

/// The program that a container runs.
#[derive(Clone, Debug, PartialEq)]
pub enum Program {
    /// A long-running server.
    Server(Arc<Server>),
    /// A script with its positional parameters.
    Script(Arc<Script>, Vec<Str>),
    /// A task that runs for a fixed time, prints its output and exits.
    Task {
        /// The run time.
        takes: Duration,
        /// The output, printed on exit.
        prints: Str,
        /// The exit code.
        code: i32,
    },
}

/// The parameters for starting a container.
pub struct Start<'a> {
    /// The container's image.
    pub image: &'a Image,
    /// The container's `command`, after variable expansion.
    pub command: &'a [Str],
    /// The container's `args`, after variable expansion.
    pub args: &'a [Str],
    /// The environment variables.
    pub env: &'a Env,
    /// The ports declared in the container spec.
    pub ports: &'a [(u16, network::Protocol)],
    /// The Pod's hostname.
    pub hostname: &'a str,
}

/// Resolves a container's program, or returns the runtime's start error.
pub fn program(start: &Start<'_>) -> Result<Program, String> {
    let image_context = ImageContext {
        has_host_pid: false,
        image: Arc::new(start.image.clone()),
        name: start.image.name.clone(),
        tag: Str::new(),
        folder: Str::new(),
        config_mounts: Vec::new(),
        handler_words: Vec::new(),
        ports: start.ports.to_vec(),
        sibling_ports: Vec::new(),
        runs_to_completion: false,
        alone: false,
        is_operator_image: false,
        is_open: start.image.open,
        compat: Default::default(),
        container: Str::new(),
        declared_ports: start.ports.len(),
        description: None,
    };
    let process_env = ProcessEnv::new(start.env, start.hostname, start.image);
    image_context.program(start.command, start.args, &process_env).map_err(String::from)
}

/// An image's own files, without any mounts.
impl Tree for Image {
    fn read(&self, path: &str) -> Option<Str> {
        self.files.iter().find(|(known, _)| known == path).map(|(_, text)| text.clone())
    }

    fn list(&self, folder: &str) -> Vec<String> {
        let inside =
            |(path, _): &(Str, Str)| Some(path.strip_prefix(folder)?.strip_prefix('/')?.into());
        self.files.iter().filter_map(inside).collect()
    }
}

/// Compiles a script that runs one command with the given literal arguments.
pub fn quoted(words: &[String]) -> Arc<Script> {
    let words: Vec<String> = words.iter().map(|word| shell_quote(word)).collect();
    compile(&words.join(" ")).expect("quoted words are a command")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::registry::{ImageRegistry, Reference};

    fn run(image: &str, command: &[&str], args: &[&str]) -> Result<Program, String> {
        let image_registry = ImageRegistry::default();
        let image = image_registry.find(&Reference::parse(image).unwrap()).clone();
        let words = |words: &[&str]| words.iter().map(|w| Str::from(*w)).collect::<Vec<_>>();
        let (command, args) = (words(command), words(args));
        program(&Start {
            image: &image,
            command: &command,
            args: &args,
            env: &Env::new(),
            ports: &[(1234, network::Protocol::Tcp)],
            hostname: "web-0",
        })
    }

    fn listens(program: Result<Program, String>) -> Vec<u16> {
        match program.unwrap() {
            Program::Server(server) => server.ports.iter().map(|(port, _)| *port).collect(),
            other => panic!("no server: {other:?}"),
        }
    }

    #[test]
    fn images_run_their_own_programs() {
        assert_eq!(listens(run("nginx:1.27", &[], &[])), [80]);
        assert_eq!(listens(run("redis", &[], &["--port", "7000"])), [7000]);
        assert_eq!(
            listens(run(
                "registry.k8s.io/e2e-test-images/agnhost:2.53",
                &[],
                &["netexec", "--http-port=9090"]
            )),
            [9090, 8081]
        );
        assert_eq!(
            listens(run("hashicorp/http-echo", &[], &["-text=hi", "-listen=:8080"])),
            [8080]
        );
    }

    #[test]
    fn an_unknown_image_listens_on_its_ports() {
        assert_eq!(listens(run("acme/shop:7", &[], &[])), [1234]);
    }

    #[test]
    fn a_database_without_its_password_exits() {
        for image in ["mysql:9", "postgres:17", "mariadb"] {
            assert!(matches!(run(image, &[], &[]), Ok(Program::Task { code: 1, .. })), "{image}");
        }
    }

    #[test]
    fn a_command_that_is_not_there_cannot_start() {
        let error = run("busybox", &["nosuch"], &[]).unwrap_err();
        assert!(error.ends_with("exec: \"nosuch\": executable file not found in $PATH: unknown"));
    }
}
