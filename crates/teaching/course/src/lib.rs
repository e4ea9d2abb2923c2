//! Reads a course in plain Markdown as a tutorial, and checks its commands.
//!
//! A course is a folder of Markdown files and manifests that wasn't written for Orrery. [`outline`]
//! finds its chapters, [`chapter`] converts one to text nodes, [`scenario()`] chooses its cluster, and
//! [`Check`] plays its commands. An optional `orrery.yaml` overrides what these guess.
//!
//! Everything is read through [`Files`], so a host can download files as they are needed.

mod chapter;
mod check;
mod command_scene;
pub mod commands;
mod detect;
pub mod disk;
mod files;
mod folder;
mod front_matter;
mod generator;
pub mod guide;
pub mod here_document;
mod lecture;
mod lookup;
mod markdown;
mod outline;
mod platform;
mod presses;
pub mod report;
mod sections;
mod settings;
mod shown_files;
pub mod site;
pub mod template;

i18n::catalog!("../../..", "course", "course-guide");

pub use chapter::{Chapter, chapter, import_paths, notice, scene_paths};
pub use check::{Check, saved_path};
pub use command_scene::{CommandScene, command_scene};
pub use detect::{TextKind, is_course, may_be_markdown, text_kind};
pub use files::{Files, MemoryFiles, is_markdown};
pub use folder::home_folder;
pub use lecture::lecture_markdown;
pub use markdown::{announces_output, is_deck, killercoda_action};
pub use outline::{Outline, outline};
pub use settings::{SETTINGS_FILES, scenario};
pub use shown_files::ShownFiles;
