//! Routes the editor's commands, and the files and folders that the user opens. Some of those need
//! another cluster.

use i18n::t;
use protocol::{
    Command, FileCommand, FolderFiles, LessonCommand, Message, Start, StoredFiles, TerminalCommand,
    TerminalMessage,
};
use scenario::Report;

use super::{Host, RunState};
use crate::activity::scene;
use crate::import::{self, FolderCluster, Import};
use crate::storage::export_review::notes;
use crate::workspace::Folder;

impl Host {
    pub(super) fn route_files(&mut self, command: FileCommand, wall: f64) {
        let Some(run) = &mut self.run else { return };
        let workspace = &mut self.state.workspace;
        workspace.follow_branch(run);

        match command {
            FileCommand::Restore(run_number, stored) => {
                workspace.restore(run_number, notes::receive(stored, run), &mut self.waiting);
            }
            FileCommand::Upload { name, text } => match import::decode_upload(&text) {
                Ok(text) if Report::has_title(&text) => self.boot(&Start::File(text), wall),
                _ => self.upload(&[(name, text)], wall),
            },
            FileCommand::UploadAll(files) => match import::as_course(&files) {
                Some(folder) => self.open_folder(folder, wall),
                None => self.upload(&files, wall),
            },
            FileCommand::OpenFolder(folder) => self.open_folder(folder, wall),
            FileCommand::LinkScene(path) => {
                let text = workspace.read(&path, run).unwrap_or_default();
                self.out.push(scene::link_or_problems(&text));
            }
            FileCommand::RecordScene(bookmarks) => {
                scene::recording::open_in_editor(run, &bookmarks, &mut self.out)
            }
            command => {
                if let Some(id) = workspace.handle(command, run, &mut self.out) {
                    self.act(Command::Terminal(TerminalCommand::CloseEditor { id }));
                }
            }
        }
    }

    /// Sends what has changed in the file tree.
    pub(super) fn send_files(&mut self) {
        let RunState { workspace, lesson, terminals, .. } = &mut self.state;
        let Some(run) = self.run.as_ref().filter(|run| workspace.is_ready(run)) else { return };
        self.out.extend(workspace.update_view(run, lesson.state(), &terminals.command_ids()));

        let Some(change) = workspace.take_editor_change(run) else { return };
        // A draft may have moved to the log, so store that before the draft is forgotten.
        if change.has_log_changed {
            self.send_run_to_store();
        }
        self.out.push(change.message);
    }

    /// Downloads the files that the editor or a tutorial has asked for. Returns whether one of them
    /// has arrived or failed.
    pub(super) fn fetch_wanted_files(&mut self) -> bool {
        let Some(run) = &self.run else { return false };
        self.downloads.fetch_files(&mut self.state.workspace, run, &mut self.out)
    }

    /// Opens what a file has turned out to be.
    pub(super) fn import(&mut self, import: Result<Import, String>, wall: f64) {
        match import {
            Err(reason) => self.out.refuse(reason),
            Ok(Import::Nothing) => {}
            Ok(Import::Link(fragment)) => self.out.push(Message::OpenLink(fragment)),
            Ok(Import::Cluster(start)) => self.boot(&start, wall),
            Ok(Import::Lesson(start)) => self.boot_activity(&start, wall),
            Ok(Import::Text { name, text, has_workloads }) => {
                if has_workloads {
                    self.leave_sample(wall);
                }
                self.out.push(Message::Terminal(TerminalMessage::Edit {
                    name,
                    text,
                    program: None,
                }));
            }
            Ok(Import::Folder(folder)) => {
                self.waiting.push_back(Command::Files(FileCommand::OpenFolder(folder)))
            }
            Ok(Import::FolderAddress(address)) => {
                self.downloads.begin_folder(&address, &mut self.out);
                self.boot_downloaded(wall);
            }
            Ok(Import::RemoteNotes(notes)) => {
                let Ok((folder, first)) = Folder::open(notes) else { return };
                let start =
                    import::course_cluster(&folder).unwrap_or_else(|_| import::empty_cluster());
                self.boot(&start, wall);
                self.skip_stored_files(wall);
                self.add_folder(folder, &first);
            }
            Ok(Import::RemoteManifests { name, text }) => {
                self.boot(&import::empty_cluster(), wall);
                if let Some(run) = &mut self.run {
                    run.set_title(&name);
                }
                // The editor shows the file, and any errors from applying it.
                self.waiting.push_back(Command::Apply { yaml: text.clone() });
                self.out.push(Message::Terminal(TerminalMessage::Edit {
                    name,
                    text,
                    program: None,
                }));
            }
            Ok(Import::Course { course, is_requested }) => {
                // The lesson list appears only while no lesson is open.
                if is_requested && self.run.as_ref().is_some_and(|run| run.lesson().is_some()) {
                    self.act(Command::Lesson(LessonCommand::Leave));
                }
                self.out.push(Message::Course(course));
            }
        }
    }

    /// Opens files for editing, and names those that can't be opened in one notice.
    fn upload(&mut self, files: &[(String, String)], wall: f64) {
        let mut failures = Vec::new();
        for (name, contents) in files {
            match import::decode_upload(contents).and_then(import::for_editor) {
                Ok((text, has_workloads)) => {
                    if has_workloads {
                        self.leave_sample(wall);
                    }
                    if let Some(run) = &self.run {
                        self.state.workspace.add(name, text, run);
                    }
                }
                Err(reason) => failures.push(t!("file-unreadable", name, reason)),
            }
        }

        if !failures.is_empty() {
            self.out.notice(failures.join(" "));
        }
    }

    fn open_folder(&mut self, dropped: FolderFiles, wall: f64) {
        let Some(run) = &self.run else { return };
        let (folder, first) = match import::folder(dropped) {
            Ok(opened) => opened,
            Err(reason) => return self.out.notice(reason),
        };

        let RunState { workspace, tutorial, .. } = &self.state;
        let (cluster, notice) = import::cluster_for(&folder, run, workspace, tutorial.is_open());
        match cluster {
            FolderCluster::Current => {}
            FolderCluster::WithoutSample => self.leave_sample(wall),
            FolderCluster::Restarted(start) => self.boot_with_files(&start, wall),
            FolderCluster::New(start) => {
                self.boot_activity(&start, wall);
                self.skip_stored_files(wall);
            }
        }
        self.out.notices(notice);
        self.add_folder(folder, &first);
    }

    fn add_folder(&mut self, folder: Folder, first: &str) {
        let Some(run) = &self.run else { return };
        let RunState { workspace, tutorial, .. } = &mut self.state;
        workspace.open_folder(folder, first, run, &mut self.out, &mut |name, workspace| {
            tutorial.read_again(name, workspace)
        });
    }

    /// Lets a new run go on without waiting for stored files, of which it has none.
    fn skip_stored_files(&mut self, wall: f64) {
        self.route_files(FileCommand::Restore(self.boots, StoredFiles::default()), wall);
    }

    /// Restarts the default cluster without its sample workloads, unless the user has worked in it.
    fn leave_sample(&mut self, wall: f64) {
        if self.run.as_ref().is_some_and(import::is_untouched_sample) {
            self.boot_with_files(&import::empty_cluster(), wall);
            self.out.notice(t!("open-sample-removed"));
        }
    }

    fn boot_activity(&mut self, start: &Start, wall: f64) {
        self.out.push(Message::NewActivity);
        self.boot(start, wall);
    }

    fn boot_with_files(&mut self, start: &Start, wall: f64) {
        let workspace = self.state.workspace.clone();
        self.boot(start, wall);
        self.state.workspace.continue_from(workspace);
    }
}
