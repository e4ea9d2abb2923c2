//! The commands that the terminal adds to the shell's own, and the destination of its output.

use base::words::shell_quote;

use super::*;

/// The [`Host`] of the terminal's shells, which collects their requests during one step.
pub(super) struct Shells<'a> {
    pub cluster: &'a mut Cluster,
    /// The commands to start: shell command ID, session number, invocation and working directory.
    pub started: Vec<(u64, usize, Call, Directory)>,
    pub ended: Vec<u64>,
    pub typed: Vec<(u64, String)>,
    /// The files to open, each with the ID of its shell command.
    pub edits: Vec<(u64, EditRequest)>,
}

impl<'a> Shells<'a> {
    pub fn new(cluster: &'a mut Cluster) -> Shells<'a> {
        Shells {
            cluster,
            started: Vec::new(),
            ended: Vec::new(),
            typed: Vec::new(),
            edits: Vec::new(),
        }
    }
}

impl Host for Shells<'_> {
    fn ends_when_full(&self) -> bool {
        false
    }

    fn knows(&self, name: &str) -> bool {
        matches!(name, "watch" | "ssh" | "scp" | "docker" | "podman")
            || node_tools::NAMES.contains(&name)
            || self.cluster.has_cluster_tool(name)
            || editor::knows(name)
            || runtime::nodejs::knows(name)
            || terminal::knows(name)
    }

    fn command(&mut self, ask: &Ask<'_>, files: &mut Files<'_>) -> Option<ProgramAction> {
        let name = ask.words.first()?;
        if name == "watch" {
            return Some(watch(&ask.words[1..]));
        }
        let program = name.rsplit('/').next().unwrap_or_default();
        if editor::knows(program) {
            return Some(self.open_editor(program, ask, files));
        }
        if let Some(act) = self.cluster.run_network_tool(ask, files) {
            return Some(act);
        }
        if let Some(action) = self.cluster.run_cluster_tool(program, ask, files) {
            return Some(action);
        }
        match program {
            "ssh" => {
                return Some(self.cluster.ssh(&ask.words[1..], files).unwrap_or_else(|act| act));
            }
            "scp" => return Some(self.cluster.scp(ask, files).unwrap_or_else(|act| act)),
            "su" if let Some(root) = &files.root => {
                return Some(ProgramAction::Enters(root.clone(), vec!["bash".into()]));
            }
            _ if node_tools::NAMES.contains(&program) => {
                return Some(self.cluster.run_node_tool_in_shell(ask, files));
            }
            _ => {}
        }
        if let Some(action) = self.cluster.start_nodejs(program, ask, files) {
            return Some(action);
        }
        if !terminal::answers(name) {
            return None;
        }
        if ask.stdin.is_none() && ask.piped && terminal::reads_input(ask.words) {
            return Some(ProgramAction::Reads);
        }
        let line = ask.process.terminal?;
        let call = Call {
            words: ask.words.to_vec(),
            stdin: ask.stdin.map(String::from),
            env: ask.process.environment().into_iter().chain(ask.env.iter().cloned()).collect(),
            tty: ask.tty,
        };
        let directory = Directory { path: ask.process.cwd.clone(), root: files.root.clone() };
        self.started.push((ask.id, line as usize, call, directory));
        Some(ProgramAction::Waits)
    }

    fn print(&mut self, terminal: u32, stream: u8, text: &str) {
        let (session, text) = (terminal as usize, text.replace("\r\n", "\n"));
        if self.cluster.pagers.switch(session, &text) {
            return;
        }
        // The ANSI sequence that clears the screen.
        let (_, rest) = text.rsplit_once("\x1b[H\x1b[J").unwrap_or(("", &text));
        if rest.len() < text.len() {
            self.cluster.printed.push(TerminalOutput {
                session,
                fresh: true,
                ..Default::default()
            });
        }
        let pager = self.cluster.pagers.of(session).filter(|_| stream == 1);
        self.cluster.print_paged(session, rest, None, pager);
    }

    fn input(&mut self, id: u64, text: &str) {
        self.cluster.with_docker_sessions(&|containers, now| containers.input(id, text, now));
        self.typed.push((id, text.into()));
    }

    fn end(&mut self, id: u64) {
        self.cluster.with_docker_sessions(&|containers, now| containers.interrupt(id, now));
        self.ended.push(id);
    }
}

/// Implements `watch` as a loop that clears the screen on each iteration.
fn watch(words: &[String]) -> ProgramAction {
    let (mut pause, mut words) = ("2".to_string(), words);
    while let [flag, rest @ ..] = words
        && flag.starts_with('-')
    {
        words = rest;
        let joined = flag.strip_prefix("-n").or(flag.strip_prefix("--interval="));
        match (joined, rest) {
            (Some(""), [seconds, rest @ ..]) => (pause, words) = (seconds.clone(), rest),
            (Some(seconds), _) => pause = seconds.into(),
            _ => {}
        }
    }
    let command = match words {
        [] => {
            return ProgramAction::Ends(
                Duration::ZERO,
                String::new(),
                "Usage: watch [-n SECONDS] COMMAND\n".into(),
                1,
            );
        }
        [line] => line.clone(),
        words => words.iter().map(|word| shell_quote(word)).collect::<Vec<_>>().join(" "),
    };
    let title = shell_quote(&format!("Every {pause}s: {}", words.join(" ")));
    match compile(&format!("while clear; do echo {title}; echo; {command}\nsleep {pause}; done")) {
        Ok(script) => ProgramAction::Runs(script, Vec::new()),
        Err(why) => ProgramAction::Ends(Duration::ZERO, String::new(), format!("{why}\n"), 2),
    }
}
