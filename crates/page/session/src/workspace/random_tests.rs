//! Mixes editor changes, terminal changes, reloads and two tabs, and compares the files with a model.
//!
//! `tests/browser/files.test.mjs` does the same with the browser's real storage.

use base::Rng;
use protocol::{FileCommand, Start, StoredFiles};

use super::tests::SCENARIO;
use crate::tests::page::Page;

/// A scenario's file, a folder's file and a new file.
const PATHS: [&str; 3] = ["note.txt", "app/a.txt", "new.txt"];

/// A browser tab, and what each of [`PATHS`] should contain in it.
struct Tab {
    page: Page,
    expected: [String; 3],
}

#[test]
fn no_edit_is_lost() {
    let seeds = if std::env::var_os("ORRERY_FULL").is_some() { 100 } else { 2 };

    // A `Page` is large, and unoptimized code keeps a copy on the stack for each move.
    let thread = std::thread::Builder::new().stack_size(16 << 20);
    thread.spawn(move || (0..seeds).for_each(check)).unwrap().join().unwrap();
}

fn check(seed: u64) {
    let mut rng = Rng::new(seed);
    let mut page = Page::with_files(Start::File(SCENARIO.into()), StoredFiles::default());
    page.drop_folder(&[("a.txt", "a\n")]);
    let mut tabs = [page.reloaded(), page]
        .map(|page| Tab { page, expected: ["one\n", "a\n", ""].map(String::from) });

    for step in 0..50 {
        tabs.swap(0, rng.below(2) as usize);
        let [tab, other] = &mut tabs;
        let file = rng.below(3) as usize;
        match rng.below(12) {
            0 => tab.page = tab.page.reloaded(),
            1 => *other = Tab { page: tab.page.reloaded(), expected: tab.expected.clone() },
            2 => tab.page.file(FileCommand::Close(PATHS[file].into())),
            3 => tab.page.file(FileCommand::Save(PATHS[file].into())),
            4 | 5 => tab.overwrite_draft(file, step, &mut rng),
            6 | 7 => {
                tab.page.prints(&format!("echo appended {step} >> {}", PATHS[file]));
                tab.expected[file] += &format!("appended {step}\n");
            }
            _ => tab.type_line(file, step),
        }

        for (path, expected) in PATHS.iter().zip(&tab.expected) {
            assert_eq!(&tab.page.shows(path), expected, "seed {seed}, step {step}");
            assert!(!tab.page.front().has_conflict, "seed {seed}, step {step}");
        }
    }

    for Tab { mut page, expected } in tabs {
        let line = format!("cat {} 2>/dev/null", PATHS.join(" "));
        assert_eq!(page.prints(&line), expected.concat(), "seed {seed}");
    }
}

impl Tab {
    fn type_line(&mut self, file: usize, step: u32) {
        self.expected[file] += &format!("typed {step}\n");
        self.page.writes(PATHS[file], &self.expected[file]);
    }

    /// Causes a conflict and resolves it either way, sometimes after a reload.
    fn overwrite_draft(&mut self, file: usize, step: u32, rng: &mut Rng) {
        let path = PATHS[file];
        self.type_line(file, step);
        self.page.prints(&format!("echo replaced {step} > {path}"));
        if rng.below(3) == 0 {
            self.page = self.page.reloaded();
        }
        assert!(self.page.front().has_conflict);

        if rng.below(2) == 0 {
            self.page.file(FileCommand::KeepDraft(path.into()));
        } else {
            self.page.file(FileCommand::Discard(path.into()));
            self.expected[file] = format!("replaced {step}\n");
        }
    }
}
