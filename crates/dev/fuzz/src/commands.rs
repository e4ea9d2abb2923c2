//! Random commands for a cluster: the scripts in `tests/scenarios`, with extreme values, other commands and faults
//! mixed in.

use base::{Duration, Rng};
use cluster::{Cluster, Command, ComponentKind, Config, Entry, Fault};

use crate::corpus::{texts, yaml_blocks};
use crate::mutate::{NUMBERS, below, pick, replace_number};

/// The number of commands after which a new cluster starts.
pub const PER_CLUSTER: u64 = 250;
/// A session is interrupted this many sessions later, so that endless commands don't pile up.
const SESSIONS_MAX: usize = 8;

/// The samples that commands are made from.
pub struct Corpus {
    /// The commands of each script, in order. Its YAML files are applied first.
    scripts: Vec<Vec<Command>>,
    lines: Vec<String>,
}

impl Corpus {
    pub fn load() -> Corpus {
        let lines_of = |text: &str| -> Vec<String> {
            let lines = text.lines().filter_map(|line| line.strip_prefix("$ "));
            lines.filter(|line| !line.starts_with("run ")).map(String::from).collect()
        };
        let script = |text: &String| {
            let applied = yaml_blocks(text).filter(|(name, _)| *name != "cluster");
            let applied = applied.map(|(_, yaml)| Command::Apply(yaml.into()));
            applied
                .chain(lines_of(text).iter().map(|line| Command::Terminal(line.into())))
                .collect()
        };
        let texts = [texts("tests/scenarios"), texts("content/data/kubectl-help.txt")].concat();
        let scripts =
            texts.iter().map(script).filter(|commands: &Vec<Command>| !commands.is_empty());
        Corpus {
            scripts: scripts.collect(),
            lines: texts.iter().flat_map(|text| lines_of(text)).collect(),
        }
    }
}

/// One cluster and the source of its commands.
pub struct Run<'a> {
    corpus: &'a Corpus,
    rng: Rng,
    cluster: Cluster,
    /// The rest of the current script.
    script: &'a [Command],
}

impl<'a> Run<'a> {
    pub fn new(corpus: &'a Corpus, seed: u64) -> Run<'a> {
        let mut cluster = Cluster::new(Config { seed, ..Config::default() });
        cluster.run_for(Duration::secs(5));
        Run { corpus, rng: Rng::stream(seed, "commands"), cluster, script: &[] }
    }

    /// Draws the next command.
    pub fn next_entry(&mut self) -> Entry {
        if self.script.is_empty() {
            self.script = pick(&self.corpus.scripts, &mut self.rng).as_slice();
        }
        let command = match below(40, &mut self.rng) {
            0 => Command::Fault(self.fault()),
            1 => {
                let text = *pick(&["y\n", "exit\n", "\x03", "\x04", "ls /\n"], &mut self.rng);
                Command::Input {
                    session: self.cluster.sessions().saturating_sub(1),
                    text: text.into(),
                }
            }
            2..10 => {
                let line = pick(&self.corpus.lines, &mut self.rng);
                Command::Terminal(self.changed(line).into())
            }
            _ => match self.script.split_off_first().expect("no script is empty") {
                Command::Apply(yaml) => Command::Apply(self.changed(yaml).into()),
                Command::Terminal(line) => Command::Terminal(self.changed(line).into()),
                other => other.clone(),
            },
        };
        Entry { at: self.cluster.now(), command }
    }

    /// Returns a text with an extreme number, a word from another command, or no change.
    fn changed(&mut self, text: &str) -> String {
        let rng = &mut self.rng;
        let mut words: Vec<&str> = text.split(' ').collect();
        let at = below(words.len(), rng);
        let others: Vec<&str> = pick(&self.corpus.lines, rng).split(' ').collect();
        let other = *pick(&others, rng);
        match below(8, rng) {
            0 | 1 => {
                let mut bytes = text.as_bytes().to_vec();
                let number = *pick(NUMBERS, rng);
                replace_number(&mut bytes, below(text.len(), rng), number);
                return String::from_utf8_lossy(&bytes).into_owned();
            }
            2 => words[at] = other,
            3 => words.insert(at + 1, other),
            4 => drop(words.remove(at)),
            _ => {}
        }
        words.join(" ")
    }

    fn fault(&mut self) -> Fault {
        let node = format!("node-{}", 1 + below(4, &mut self.rng)).into();
        let components =
            [ComponentKind::Kubelet, ComponentKind::Scheduler, ComponentKind::ControllerManager];
        let component = *pick(&components, &mut self.rng);
        let place =
            if component == ComponentKind::Kubelet { base::Str::clone(&node) } else { "".into() };
        match below(9, &mut self.rng) {
            0 => Fault::NodeOff(node),
            1 | 2 => Fault::NodeOn(node),
            3 => Fault::CutLink(node),
            4 | 5 => Fault::MendLink(node),
            6 => Fault::Unplug(component, place),
            _ => Fault::Plug(component, place),
        }
    }

    /// Runs a command, and lets up to a second pass.
    pub fn apply(&mut self, entry: Entry) {
        self.cluster.command(entry.command);
        self.cluster.run_for(Duration::millis(self.rng.below(1_000) as i64));
        if let Some(session) = self.cluster.sessions().checked_sub(SESSIONS_MAX) {
            self.cluster.command(Command::Interrupt(session));
        }
        self.cluster.take_printed();
    }

    /// Checks that the terminal still works.
    pub fn finish(&mut self) {
        (0..self.cluster.sessions())
            .for_each(|session| self.cluster.command(Command::Interrupt(session)));
        self.cluster.command(Command::Terminal("echo $((6 * 7))".into()));
        self.cluster.run_for(Duration::secs(5));
        let printed = self.cluster.take_printed();
        assert!(
            printed.iter().any(|output| output.text.contains("42\n")),
            "the terminal doesn't answer"
        );
    }
}
