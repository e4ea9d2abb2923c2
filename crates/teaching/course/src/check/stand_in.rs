//! Recognizes commands that involve a stand-in: a container whose program the simulator doesn't run.

use api::Kind as _;
use api::core::v1::{Pod, Service};
use api::wire::WatchSpec;
use base::Str;

use super::command_kind::has_word;
use super::output;
use super::player::Player;

/// Returns whether a command is aimed at a container whose program isn't run.
pub(super) fn names_stand_in(words: &[&str], player: &Player) -> bool {
    let stand_ins = player.stand_ins();
    let is_named = |word: &&str| {
        let name = base_name_of_target(word);
        stand_ins.iter().any(|known| {
            name.strip_prefix(known.as_str())
                .is_some_and(|rest| rest.is_empty() || rest.starts_with('-'))
        })
    };

    let has_variable = words.iter().any(|word| word.to_lowercase().contains("$pod"));
    words.iter().any(is_named) || has_variable && !stand_ins.is_empty()
}

/// Returns whether a command's output comes from a stand-in's response or log.
pub(super) fn reads_stand_in(words: &[&str], printed: &str, player: &Player) -> bool {
    if has_word(words, "describe events get") && has_word(words, "kubectl k") {
        return false;
    }

    // A filter hides the marks of a stand-in.
    let is_filtered = has_word(words, "| -o -I") && !printed.lines().any(output::is_error);
    output::shows_stand_in(printed)
        || has_word(words, "logs port-forward") && names_stand_in(words, player)
        || has_word(words, "curl wget") && is_filtered && !player.stand_ins().is_empty()
}

/// Returns the UIDs of the Services that select a stand-in.
pub(super) fn exposing_services(player: &Player) -> Vec<Str> {
    let server = player.cluster().server();
    let list = |spec: WatchSpec| server.list(&spec).map(|list| list.items).unwrap_or_default();
    let pods = list(WatchSpec::all(Pod::INFO));
    let services = list(WatchSpec::all(Service::INFO));

    let selects_stand_in = |service: &&Service| {
        pods.iter().any(|pod| {
            pod.meta().namespace == service.metadata.namespace
                && service.selects(&pod.meta().labels)
                && server.assumptions_of(pod).iter().any(|it| output::assumes_stand_in(&it.message))
        })
    };
    let exposing =
        services.iter().filter_map(|object| object.get::<Service>()).filter(selects_stand_in);
    exposing.map(|service| service.metadata.uid.clone()).collect()
}

/// Returns `web` for `deploy/web`, `app=web` and `web:/tmp/a`.
fn base_name_of_target(word: &str) -> &str {
    let target = word.split(':').next().unwrap_or_default();
    target.rsplit(['/', '=']).next().unwrap_or_default()
}
