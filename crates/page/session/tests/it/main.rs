//! Integration tests of `session`, in one binary so that they link once.

mod captions;
mod cells;
mod chapters;
mod cluster;
mod default_cluster;
mod deletion;
mod extensions;
mod fields;
mod handles;
mod inside;
mod large_clusters;
mod layout;
mod manifests;
mod narrow_panes;
mod overview;
mod page;
mod panes;
mod random_apps;
mod scene_pictures;
mod stages;
mod suggested_fixes;
mod task;
mod verdicts;
