//! Tests of how `orrery lesson grade` reads its files.

use std::path::PathBuf;
use std::process::Command;

use grading::Submission;

#[test]
fn every_submission_gets_a_row_and_a_file_without_one_is_named() {
    let dir = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join("grade");
    std::fs::create_dir_all(&dir).unwrap();

    // A submission with an unreadable run gets its row without a replay.
    let code = |number| {
        let link = format!("#1.{}", "a".repeat(30));
        Submission { name: format!("S{number}"), link, ..Submission::default() }.to_code() + "\n"
    };
    std::fs::write(dir.join("codes.txt"), (1..=520).map(code).collect::<String>()).unwrap();
    std::fs::write(dir.join("empty.eml"), "I forgot the code.").unwrap();

    let mut command = Command::new(env!("CARGO_BIN_EXE_orrery"));
    command.args(["lesson", "grade", "--csv", "codes.txt", "empty.eml"]).current_dir(&dir);
    let output = command.output().unwrap();

    let csv = String::from_utf8(output.stdout).unwrap();
    assert_eq!(csv.lines().count(), 521);
    assert!(csv.lines().last().unwrap().contains("S520"));
    assert_eq!(
        String::from_utf8(output.stderr).unwrap(),
        "warning: empty.eml has no submission code\n"
    );
}
