//! What the controls of several places do, such as opening a run or a lesson. Nothing here renders.

pub mod backup;
pub mod import;
pub mod job;
pub mod lectures;
pub mod lessons;
pub mod notice;
pub mod open_run;
pub mod remote;
pub mod saved_exam;
pub mod scene_link;
pub mod sharing;
pub mod speed;
