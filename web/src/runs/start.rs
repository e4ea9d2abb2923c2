//! Decides which cluster a URL names.

use protocol::{ClassLink, Start};

use crate::platform::query;
use crate::runs::{location, presentation, student};

/// Returns the cluster that the page's URL names.
pub fn start_from_url() -> Start {
    let Some(window) = web_sys::window() else {
        return Start::Default;
    };
    if let Some(link) = location::class_link() {
        return class_start(link);
    }
    start_of(&window.location().search().unwrap_or_default(), &location::hash())
}

fn start_of(search: &str, hash: &str) -> Start {
    let bench = query::value(search, "bench");
    if let Some((nodes, pods)) = bench.and_then(|size| size.split_once(['/', 'x']))
        && let (Ok(nodes), Ok(pods)) = (nodes.parse(), pods.parse())
    {
        return Start::Bench { nodes, pods };
    }

    // Such an address only names a saved run. Without that, it's a new cluster.
    if hash.starts_with(location::OWN) {
        return Start::Default;
    }

    let hash = presentation::split(hash).map_or(hash, |(_, link)| link);
    // Email and chat apps add spaces around links, which browsers encode as %20.
    let hash = hash.trim_start_matches('#').replace("%20", "");
    let hash = hash.trim();
    if hash.is_empty() { Start::Default } else { Start::Share(format!("#{hash}")) }
}

/// Returns how to start a class link's lesson: the student's variant, or any one until a
/// name is known.
pub fn class_start(link: ClassLink) -> Start {
    Start::Student { lesson: link.lesson, name: student::name().unwrap_or_default() }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(search: &str, hash: &str, want: Start) {
        assert_eq!(start_of(search, hash), want);
    }

    #[test]
    fn empty_url_opens_the_default_cluster() {
        check("", "", Start::Default);
        check("?embed=1", "#", Start::Default);
        check("", "#own/3", Start::Default);
    }

    #[test]
    fn a_fragment_is_a_share_link() {
        check("", "#13.abc.x", Start::Share("#13.abc.x".into()));
    }

    #[test]
    fn trims_spaces_around_a_link() {
        check("", "#13.abc.x%20", Start::Share("#13.abc.x".into()));
    }

    #[test]
    fn a_lesson_has_a_short_link_with_its_step() {
        check("", "#lesson/self-heal/2", Start::Share("#lesson/self-heal/2".into()));
    }

    #[test]
    fn presentation_link_opens_its_run() {
        check("", "#tour/5.pod..a/13.abc.x", Start::Share("#13.abc.x".into()));
    }

    #[test]
    fn query_starts_a_benchmark() {
        check("?bench=100/1000", "", Start::Bench { nodes: 100, pods: 1000 });
        check("?bench=many", "", Start::Default);
    }
}
