//! `node`, `npm` and `yarn`, which run only on the user's machine and not on a node.

use nodejs::Installation;
use shell::ProgramAction;
use shell::report::ErrorReport;

use super::Launch;

/// Starts a command that comes with Node.js.
pub(super) fn run(launch: &mut Launch<'_, '_>) -> Option<ProgramAction> {
    if !is_installed(launch) {
        return None;
    }

    let mut processes = Vec::new();
    let installation = Installation { has_init: true, ..Installation::default() };
    let mut gap_notes = String::new();
    let action =
        nodejs::begin(launch.ask, installation, launch.files, &mut processes, &mut gap_notes);

    if let Some(terminal) = launch.ask.process.terminal {
        for note in gap_notes.lines().map(ErrorReport::gap_note) {
            launch.cluster.workstation_mut().note_error(terminal as usize, note);
        }
    }

    let now = launch.cluster.now();
    for process in processes {
        launch.cluster.note_code_run();
        let local = launch.cluster.workstation_mut().local_programs.get_or_insert_default();
        local.programs.launch(process, now);
    }
    Some(
        action.unwrap_or_else(|feature| {
            ProgramAction::not_simulated(nodejs::unsupported(&feature), 1)
        }),
    )
}

/// Fails a command that no program has taken, if it would come from an npm package.
pub(super) fn reject_package_program(launch: &Launch<'_, '_>) -> Option<ProgramAction> {
    let name = launch.name;
    let is_from_package = name == "npx" || launch.ask.process.get("npm_lifecycle_event").is_some();
    if !is_from_package || !is_installed(launch) {
        return None;
    }

    let feature = format!("the programs of npm packages, such as {name}");
    Some(ProgramAction::not_simulated(nodejs::unsupported(&feature), 127))
}

fn is_installed(launch: &Launch<'_, '_>) -> bool {
    launch.files.root.is_none() && launch.cluster.compat().has(compat::Change::RealPrograms)
}
