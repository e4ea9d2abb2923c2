//! `apt`, `apt-get` and `apk`, which can install only what the terminal already has.

use base::Duration;
use runtime::packages::{Request, programs, without_version};
use shell::ProgramAction;
use shell::report::ErrorKind;

use super::{Launch, unavailable};

/// The exit code of a command that isn't available.
const NOT_AVAILABLE: i32 = 127;

/// Runs a package manager.
pub(super) fn run(launch: &mut Launch<'_, '_>) -> Option<ProgramAction> {
    let lacking: Vec<&str> = match Request::parse(launch.ask.words) {
        Request::Update => return Some(prints("Reading package lists...\n".into())),
        Request::Remove(_) | Request::Other => vec![launch.name],
        Request::Install(packages) => {
            // A package with a version is refused too, because no program here can change its own.
            let lacking = packages.iter().filter(|package| !has_package(package, launch));
            let lacking: Vec<&str> = lacking.map(|package| without_version(package)).collect();
            if lacking.is_empty() {
                let line = |name| format!("{name} is already the newest version.\n");
                return Some(prints(packages.iter().map(line).collect()));
            }

            let missing = lacking.iter().filter(|package| !has_package(package, launch));
            let names = missing.flat_map(|package| programs(package)).map(Into::into);
            let names: Vec<base::Str> = names.collect();
            launch.cluster.workstation_mut().refused_programs.extend(names);
            lacking
        }
    };

    let err: String = lacking.iter().map(|name| message(name, launch)).collect();
    Some(if launch.cluster.compat().has(compat::Change::TerminalPackages) {
        ProgramAction::Fails { kind: ErrorKind::UnavailableProgram, err, status: NOT_AVAILABLE }
    } else {
        ProgramAction::Ends { after: Duration::ZERO, out: String::new(), err, status: 0 }
    })
}

/// Fails a command that no program has taken, if its installation was refused.
pub(super) fn reject_refused_program(launch: &mut Launch<'_, '_>) -> Option<ProgramAction> {
    let is_refused = launch.cluster.workstation().refused_programs.contains(launch.name);
    is_refused.then(|| ProgramAction::Fails {
        kind: ErrorKind::UnavailableProgram,
        err: unavailable::package_message(launch.name),
        status: NOT_AVAILABLE,
    })
}

fn message(package: &str, launch: &Launch<'_, '_>) -> String {
    if package != launch.name && has_package(package, launch) {
        return format!("another version of {package} is not available in this terminal\n");
    }
    unavailable::package_message(package)
}

fn has_package(package: &str, launch: &Launch<'_, '_>) -> bool {
    let has_program = |name: &&str| {
        super::is_installed(name, launch.cluster, launch.files) || shell::commands::knows(name)
    };
    let programs = programs(package);
    programs.is_empty() || programs.iter().any(has_program)
}

fn prints(text: String) -> ProgramAction {
    ProgramAction::success(Duration::ZERO, text)
}
