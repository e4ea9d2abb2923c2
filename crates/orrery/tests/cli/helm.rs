//! Tests how `orrery helm template` reads its files, with the 1 MiB main stack of Windows.

#![cfg(unix)]

use std::path::Path;
use std::process::Command;

/// Renders a chart with one template. `flags` can name the file `input`.
#[track_caller]
fn check(name: &str, template: &str, input: &[u8], flags: &str, expected: &str) {
    let chart = Path::new(env!("CARGO_TARGET_TMPDIR")).join("helm").join(name);
    std::fs::create_dir_all(chart.join("templates")).unwrap();
    std::fs::write(chart.join("Chart.yaml"), "name: demo\nversion: 1.0.0").unwrap();
    std::fs::write(chart.join("templates/a.yaml"), template).unwrap();
    std::fs::write(chart.join("input"), input).unwrap();

    let script = format!("ulimit -s 1024; \"$0\" helm template . {flags} 2>&1");
    let mut shell = Command::new("sh");
    shell.current_dir(chart).args(["-c", &script, env!("CARGO_BIN_EXE_orrery")]);
    let output = String::from_utf8(shell.output().unwrap().stdout).unwrap();

    assert!(output.contains(expected), "{output}");
}

#[test]
fn set_file_keeps_every_byte() {
    check("bytes", "a: {{ b64enc .Values.a }}", b"\xff\r\n", "--set-file a=input", "a: /w0K");
}

#[test]
fn a_mistake_in_a_values_file_is_explained() {
    check("indentation", "", b"a:\n\tb: 1\n", "-f input", "tab");
}

#[test]
fn no_break_spaces_in_a_values_file_are_an_error_only_as_indentation() {
    let indented = "a:\n\u{a0}\u{a0}b: 1\n";
    check(
        "no-break",
        "",
        indented.as_bytes(),
        "-f input",
        "Line 2: This line has a no-break space",
    );

    let block_scalar = "a: |\n  \u{a0}b: 1\n";
    check("no-break-text", "a: rendered", block_scalar.as_bytes(), "-f input", "a: rendered");
}

#[test]
fn a_template_that_includes_itself_is_an_error() {
    let template = r#"{{ define "a" }}{{ include "a" . }}{{ end }}{{ include "a" . }}"#;
    check("recursion", template, b"", "", "include itself");
}
