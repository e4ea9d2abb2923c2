//! Finds what a Corefile says that the plugin chain doesn't read, or that CoreDNS may reject.

use base::Str;
use network::corefile::{Corefile, Plugin, upstream};

/// Lists those plugins, arguments and options.
pub(super) fn inputs(corefile: &Corefile) -> Vec<String> {
    let mut unread: Vec<String> = corefile.ignored_plugins().iter().map(Str::to_string).collect();
    for plugin in corefile.servers.iter().flat_map(|server| &server.plugins) {
        unread.extend(argument(plugin));

        for option in &plugin.options {
            let words: Vec<&str> = option.iter().map(Str::as_str).collect();
            if let Some(name) = words.first()
                && is_unread_option(&plugin.name, &words)
            {
                unread.push(format!("{} {name}", plugin.name));
            }
        }
    }
    unread
}

fn argument(plugin: &Plugin) -> Option<String> {
    let name = &plugin.name;
    if let Some(variable) = plugin.args.iter().find(|arg| arg.contains("{$")) {
        return Some(format!("{name} {variable}"));
    }

    match name.as_str() {
        "hosts" => plugin.args.first().map(|file| format!("hosts {file}")),
        "forward" => {
            let is_other_file =
                |target: &&Str| upstream(target).is_none() && **target != "/etc/resolv.conf";
            plugin.args.iter().skip(1).find(is_other_file).map(|file| format!("forward {file}"))
        }
        "rewrite" => rewrite_rule(plugin),
        _ => None,
    }
}

fn rewrite_rule(plugin: &Plugin) -> Option<String> {
    let words = plugin.args.iter().chain(plugin.options.iter().flatten());
    let words: Vec<&str> = words.map(Str::as_str).collect();
    let rule = &words[usize::from(matches!(words.first(), Some(&("stop" | "continue"))))..];

    match *rule {
        // Without `answer`, CoreDNS responds for the new name, which many resolvers discard.
        ["name", kind @ ("prefix" | "suffix" | "substring" | "regex"), ..] => {
            let has_answer = rule.contains(&"answer");
            (!has_answer).then(|| format!("the lack of an answer rule in rewrite name {kind}"))
        }
        ["name", _, _, ..] => None,
        _ => Some(format!("rewrite {}", rule.first().unwrap_or(&"without a rule"))),
    }
}

/// Returns whether a line in a plugin's block changes answers in CoreDNS, or isn't one of its options.
fn is_unread_option(plugin: &str, words: &[&str]) -> bool {
    let known = match plugin {
        "kubernetes" if matches!(words, ["pods", "insecure" | "disabled"]) => return false,
        "kubernetes" => "fallthrough namespaces ttl",
        "forward" => "except max_concurrent",
        "cache" => "denial disable keepttl prefetch serve_stale servfail success",
        "errors" => "consolidate stacktrace",
        "health" => "lameduck",
        "ready" => "monitor",
        "loadbalance" | "loop" | "prometheus" | "reload" => "",
        _ => return false,
    };
    !known.split(' ').any(|option| words.first() == Some(&option))
}
