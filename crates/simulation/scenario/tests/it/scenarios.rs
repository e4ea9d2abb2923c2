//! Runs the scripts in `tests/scenarios` and compares their output with the recorded output.
//!
//! `UPDATE_EXPECT=1` rewrites them. `SCENARIO=name` runs only one.

mod storage_fields;

use crate::scripts;

#[test]
fn every_scenario_matches_its_recorded_output() {
    let wrong: Vec<_> = sweep::in_parallel(scripts::all(), check).into_iter().flatten().collect();
    assert!(wrong.is_empty(), "{}\nUPDATE_EXPECT=1 rewrites them.", wrong.join("\n"));
}

/// Plays a script, and returns how its output differs from the recorded one.
fn check(script: scripts::Written) -> Option<String> {
    let played = script.script.play().unwrap_or_else(|why| panic!("{}: {why}", script.name));
    if played.text == script.text {
        return None;
    }

    if std::env::var_os("UPDATE_EXPECT").is_some() {
        std::fs::write(&script.path, &played.text).expect("the scenario can be written");
        return None;
    }
    Some(format!("{}: {}", script.name, difference(&script.text, &played.text)))
}

/// Formats the first lines that differ.
fn difference(written: &str, actual: &str) -> String {
    let same = written.lines().zip(actual.lines()).take_while(|(a, b)| a == b).count();
    let from = |text: &str| text.lines().skip(same).take(6).collect::<Vec<_>>().join("\n  ");
    format!("line {}\n- {}\n+ {}\n", same + 1, from(written), from(actual))
}
