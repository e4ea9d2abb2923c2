//! Compares the shell and its tools with results recorded from bash 5.2 and the GNU tools.
//!
//! Each file in `tests/recorded` has two lines per case: a script, in which `⏎` is a newline, and then `= `
//! with its exit status and its stdout in quotes. `UPDATE_EXPECT=1` runs the scripts with the real `bash`
//! in a temporary directory and records the results. `RECORDED=DIRECTORY` uses other files.

use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use super::{Harness, Terminal};

/// Creates the files that the scripts work on.
const SETUP: &str = r#"exec 2> /dev/null
printf '%s\n' 'NAME    READY   STATUS    RESTARTS' 'web-1   1/1     Running   0' 'web-2   0/1     Pending   3' '' 'db-0    1/1     Running   12' 'Web_3   1/2     Error     7' > pods
printf '%s\n' 'kind: Pod' 'metadata:' '  name: web # the name' 'spec:' '  containers:' '  - image: nginx:1.27' '    name: a.b' '  - image: redis' '    args: [a, "b c", /x/y]' > pod.yaml
printf 'b:2:x\na:10:y\nc:2:z\na:10:y' > list
mkdir -p d/e; echo web > d/a.txt; echo 'db web' > d/e/b.yaml
"#;

fn result(status: i32, output: &str) -> String {
    format!("= {status} {output:?}")
}

fn simulated(script: &str) -> String {
    let script = format!("cd /tmp; {SETUP}{script}");
    let mut harness = Harness::new("bash", Some(&script), Terminal::default());
    harness.host.is_terminal = true;
    let output = harness.run(100);
    result(harness.processes.take_ended().first().map_or(-1, |ended| ended.status), &output)
}

fn real(script: &str) -> String {
    let directory = std::env::temp_dir().join(format!("orrery-shell-{}", std::process::id()));
    std::fs::create_dir_all(&directory).expect("the directory can be created");
    let mut bash = Command::new("timeout");
    bash.args(["5", "bash", "-c", &format!("{SETUP}{script}")]).current_dir(&directory);
    let output = bash
        .envs([("LC_ALL", "C.UTF-8"), ("PATH", "/usr/bin:/bin")])
        .stdin(Stdio::null())
        .output()
        .expect("bash runs");
    std::fs::remove_dir_all(&directory).expect("the directory can be removed");
    result(output.status.code().unwrap_or(-1), &base::bytes::text(&output.stdout))
}

#[test]
fn scripts_match_the_real_programs() {
    let default = || Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/recorded");
    let directory = std::env::var_os("RECORDED").map_or_else(default, PathBuf::from);
    let (mut count, mut wrong) = (0, Vec::new());
    for entry in std::fs::read_dir(directory).expect("the directory exists") {
        let path = entry.expect("the directory can be read").path();
        let mut text = std::fs::read_to_string(&path).expect("the file can be read");
        if std::env::var_os("UPDATE_EXPECT").is_some() {
            let scripts = text.lines().filter(|line| !line.starts_with("= "));
            text = scripts
                .map(|script| format!("{script}\n{}\n", real(&script.replace('⏎', "\n"))))
                .collect();
            std::fs::write(&path, &text).expect("the file can be written");
        }
        for case in text.lines().collect::<Vec<_>>().chunks(2) {
            let got = std::panic::catch_unwind(|| simulated(&case[0].replace('⏎', "\n")))
                .unwrap_or_default();
            count += 1;
            if got != case[1] {
                wrong.push(format!("{}\n  real {}\n  ours {got}", case[0], case[1]));
            }
        }
    }
    assert!(
        count > 0 && wrong.is_empty(),
        "{}\n{} of {count} differ",
        wrong.join("\n"),
        wrong.len()
    );
}
