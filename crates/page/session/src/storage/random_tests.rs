//! Mixes commands, time travel, files, other activities, reloads and crashes, and looks for lost work
//! and for commands that run unseen.

use base::{BTreeMap, Rng};
use cluster::Command as Input;
use history::BranchId;
use protocol::{Clock, Command, FileCommand, FolderFiles, FuturesCommand, Start, TimeCommand};

use super::tests::{create, time, tiny};
use crate::tests::page::{Page, crash};

const STEPS: u32 = 24;
/// Commands that outlast the test.
const ENDLESS: [&str; 4] = [
    "while true; do echo tick; sleep 1; done",
    "sleep 9999; kubectl create configmap late",
    "kubectl get configmaps --watch",
    "read answer",
];

#[test]
fn no_work_is_lost_and_no_command_runs_unseen() {
    let seeds = if std::env::var_os("ORRERY_FULL").is_some() { 500 } else { 24 };
    sweep::in_parallel(sweep::sample(0..seeds), |seed| {
        // A `Page` is large, and unoptimized code keeps a copy on the stack for each move.
        let thread = std::thread::Builder::new().name(format!("seed {seed}")).stack_size(16 << 20);
        thread.spawn(move || check(seed)).unwrap().join().unwrap();
    });
}

/// A user, and the work that they have done.
struct User {
    page: Page,
    rng: Rng,
    config_maps: Vec<String>,
    /// The contents of their files. Each is unique.
    texts: Vec<String>,
}

fn check(seed: u64) {
    let mut user =
        User { page: tiny(), rng: Rng::new(seed), config_maps: Vec::new(), texts: Vec::new() };
    for step in 0..STEPS {
        let name = format!("work-{step:02}");
        match user.rng.below(13) {
            0..=2 => {
                create(&mut user.page, &name);
                user.config_maps.push(name);
            }
            3..=6 => user.travel(),
            7 => user.add_file(name),
            8 | 9 => {
                let line = ENDLESS[user.rng.below(ENDLESS.len() as u64) as usize];
                user.page.start(100 + step, line);
            }
            10 => user.interrupt_oldest(),
            _ => user.leave_and_return(),
        }
        user.find_all_commands();
    }

    user.leave_and_return();
    user.find_all_commands();
    user.find_all_work();
}

impl User {
    fn interrupt_oldest(&mut self) {
        time(&mut self.page, TimeCommand::Now);
        if let Some(id) = self.page.running.keys().next().copied() {
            self.page.interrupt(id);
            assert!(self.page.ended.contains(&id), "Ctrl-C didn't end command {id}");
        }
    }

    /// Checks that the terminal shows as running exactly the commands that the log has left running.
    fn find_all_commands(&mut self) {
        self.page.pass(20.0);
        let run = self.page.host.run().unwrap();
        if run.copy_ends().is_some() {
            return;
        }

        let mut running = Vec::new();
        for (entry, outcome) in run.cluster().log().iter().zip(run.cluster().outcomes()) {
            if let (Input::Terminal(line), None) = (&entry.command, outcome.status) {
                running.push(line.as_str());
            }
        }
        let mut shown: Vec<&str> = self.page.running.values().map(String::as_str).collect();
        running.sort_unstable();
        shown.sort_unstable();
        assert_eq!(shown, running, "the terminal doesn't show what runs");
    }

    fn travel(&mut self) {
        let branches = &self.page.branches.1;
        let branch = &branches[self.rng.below(branches.len() as u64) as usize];
        let command = match self.rng.below(11) {
            0 | 1 => {
                TimeCommand::Go { branch: Some(branch.id), at: self.rng.below(branch.end + 1) }
            }
            2 => TimeCommand::Switch(branch.id),
            3 => TimeCommand::Compare(Some(branch.id)),
            4 => TimeCommand::Undo,
            5 => TimeCommand::Redo,
            6 => TimeCommand::Futures(FuturesCommand::Close),
            _ if self.page.futures.is_none() => TimeCommand::Futures(FuturesCommand::Open),
            _ => TimeCommand::Futures(FuturesCommand::Toggle(self.rng.below(2) as usize)),
        };
        time(&mut self.page, command);
    }

    fn add_file(&mut self, name: String) {
        let text = format!("Contents of {name}");
        self.texts.push(text.clone());
        match self.rng.below(3) {
            0 => self.page.writes(&name, &text),
            1 => self.page.file(FileCommand::Upload { name, text }),
            _ => self.page.file(FileCommand::OpenFolder(FolderFiles {
                name,
                files: vec![("a.txt".into(), text)],
            })),
        }
        self.page.pass(20.0);
    }

    /// Reloads, crashes or visits another activity, and checks that the run is the same afterward.
    fn leave_and_return(&mut self) {
        let page = &mut self.page;
        let before = outline(page);
        page.send(Command::Time(TimeCommand::Keep));
        let mut start = Start::Share(page.fragment.clone());
        let files = page.stored_files.clone();

        match self.rng.below(7) {
            0 => page.send(Command::Boot { start: Start::Lesson("self-heal".into()) }),
            1 => page.send(Command::Boot { start: Start::Share("#scene/2".into()) }),
            2 => {
                page.send(Command::Import {
                    name: "notes.md".into(),
                    bytes: b"# Notes\n".to_vec(),
                });
                page.tick(10.0);
                let run = page.host.run().unwrap();
                assert!(
                    run.futures().is_none() && run.live().log().is_empty(),
                    "a tutorial has a new cluster"
                );
            }
            3 | 4 => {
                start = Start::Report(crash(page));
                *page = Page::default();
            }
            _ => *page = Page::default(),
        }

        page.send(Command::Boot { start });
        page.look_at(protocol::View::Deployment);
        page.stored_files = files.clone();
        page.file(FileCommand::Restore(page.host.boots, files));
        page.pass(30.0);
        page.send(Command::Clock(Clock::Play));

        assert_eq!(page.refused, "");
        assert_ne!(page.repeated.take().and_then(|(_, same)| same), Some(false));
        assert_eq!(outline(page), before);
    }

    /// Switches to every branch, and checks that each piece of work is on one of them.
    fn find_all_work(mut self) {
        let page = &mut self.page;
        time(page, TimeCommand::Futures(FuturesCommand::Close));
        page.send(Command::Clock(Clock::Pause));

        let mut found = String::new();
        for branch in page.branches.1.clone() {
            let run = page.host.run().unwrap();
            let saved = run
                .branch_log(BranchId(branch.id))
                .filter(|_| run.newest(BranchId(branch.id)).is_none());
            let trace = saved.and_then(|log| log.to_share(run.origin().clone()).trace);
            time(page, TimeCommand::Switch(branch.id));

            let run = page.host.run().unwrap();
            assert_eq!(page.branches.0, branch.id);
            assert!(trace.is_none_or(|trace| trace == run.cluster().trace_hash()), "{branch:?}");
            found.extend(page.host.state.workspace.files(run).values().map(|text| text.as_str()));
            page.finish("kubectl get configmaps -o name");
            found += &page.terminal;
        }

        for work in self.config_maps.iter().chain(&self.texts) {
            assert!(found.contains(work), "{work} is lost");
        }
    }
}

/// Describes each branch with its log, and the two futures.
fn outline(page: &Page) -> String {
    let run = page.host.run().unwrap();
    let mut branches = BTreeMap::new();
    for branch in &page.branches.1 {
        let log =
            run.branch_log(BranchId(branch.id)).map(|log| log.to_share(run.origin().clone()).log);
        branches.insert(branch.id, (&branch.name, branch.from, log));
    }
    format!(
        "{:?}",
        (page.branches.0, run.live().log(), branches, run.saved_futures(), run.undone())
    )
}
