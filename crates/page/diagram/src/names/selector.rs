//! Shortens a label selector so that it can't be read as another one.

use crate::style::TextStyle;
use crate::text::{begin, width_of};

/// Returns as many whole pairs of a selector as fit a width, and counts the rest: `app=web +2`.
///
/// If not even the first pair fits, it loses the prefix of its key, then the first words of its value,
/// which an application's labels tend to share, and only then its end.
pub fn fit_selector(selector: &str, width: f64, style: TextStyle) -> String {
    let width = width + 0.01;
    let ends = pair_ends(selector);
    let rest = |shown: usize| match ends.len() - shown {
        0 => String::new(),
        hidden => format!(" +{hidden}"),
    };

    for (index, end) in ends.iter().enumerate().rev() {
        let text = format!("{}{}", &selector[..*end], rest(index + 1));
        if width_of(&text, style) <= width {
            return text;
        }
    }

    let first = without_prefix(&selector[..ends[0]]);
    let width = width - width_of(&rest(1), style);
    let (key, value) = first.split_once('=').unwrap_or_default();
    let shorter = value.match_indices('-').map(|(at, _)| format!("{key}=…{}", &value[at + 1..]));
    let fitting =
        [first.clone()].into_iter().chain(shorter).find(|it| width_of(it, style) <= width);
    fitting.unwrap_or_else(|| begin(&first, width, style)) + &rest(1)
}

/// Shortens `app.kubernetes.io/name=web` to `…/name=web`.
pub fn without_prefix(pair: &str) -> String {
    let negation = if pair.starts_with('!') { "!" } else { "" };
    pair.split_once('/').map_or_else(|| pair.to_owned(), |(_, rest)| format!("{negation}…/{rest}"))
}

/// Returns where each pair ends. An expression such as `tier in (web,api)` is one pair.
fn pair_ends(selector: &str) -> Vec<usize> {
    let mut ends = Vec::new();
    let mut is_in_set = false;
    for (at, letter) in selector.char_indices() {
        match letter {
            '(' | ')' => is_in_set = letter == '(',
            ',' if !is_in_set => ends.push(at),
            _ => {}
        }
    }
    ends.push(selector.len());
    ends
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::style::T12;

    const HELM: &str = "app.kubernetes.io/component=server,app.kubernetes.io/instance=monitoring,\
                        app.kubernetes.io/name=zabbix";

    /// Checks the selector in a width that has a little to spare for `want`.
    #[track_caller]
    fn check(selector: &str, want: &str) {
        assert_eq!(fit_selector(selector, width_of(want, T12.mono()) + 3.0, T12.mono()), want);
    }

    #[test]
    fn a_selector_shows_whole_pairs_and_counts_the_rest() {
        check(HELM, HELM);
        check(HELM, "app.kubernetes.io/component=server,app.kubernetes.io/instance=monitoring +1");
        check(HELM, "app.kubernetes.io/component=server +2");
        check("tier in (web,api),app=shop", "tier in (web,api) +1");
    }

    #[test]
    fn a_pair_that_is_too_long_shows_where_it_is_cut() {
        check(HELM, "…/component=server +2");
        check(HELM, "…/component=se… +2");
        check("app=recipe-library-frontnd", "app=…library-frontnd");
        check("app=recipe-library-frontnd", "app=…frontnd");
        check("!example.com/canary", "!…/canary");
    }
}
