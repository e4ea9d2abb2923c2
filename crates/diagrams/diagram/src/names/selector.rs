//! Shortens a label selector so that it can't be read as another one.

use crate::style::TextStyle;
use crate::text::{ROUNDING, begin, width_of};

/// Returns as many whole pairs of a selector as fit a width, and counts the rest: `app=web +2`.
///
/// If not even the first pair fits, it loses the prefix of its key, then the rest of its key, then
/// the first words of its value, which an application's labels tend to share, and only then its
/// end.
pub fn fit_selector(selector: &str, width: f64, style: TextStyle) -> String {
    let width = width + ROUNDING;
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

    fit_pair(&selector[..ends[0]], width - width_of(&rest(1), style), style) + &rest(1)
}

/// Shortens one pair. A key that has lost anything has an ellipsis.
fn fit_pair(pair: &str, width: f64, style: TextStyle) -> String {
    let pair = without_prefix(pair);
    let Some((key, value)) = pair.split_once('=') else { return begin(&pair, width, style) };
    let (key, operator) = key.strip_suffix('!').map_or((key, "="), |key| (key, "!="));

    let name = key.trim_start_matches("…/");
    let mut keys = vec![key.to_owned()];
    keys.extend(name.char_indices().rev().map(|(at, _)| format!("{}…", &name[..at])));
    let mut values = vec![value.to_owned()];
    values.extend(value.match_indices('-').map(|(at, _)| format!("…{}", &value[at + 1..])));

    for value in &values {
        for key in &keys {
            let text = format!("{key}{operator}{value}");
            if width_of(&text, style) <= width {
                return text;
            }
        }
    }
    begin(&format!("…{operator}{value}"), width, style)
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
        check(HELM, "…=se… +2");
        check("app=recipe-library-frontnd", "app=…library-frontnd");
        check("app=recipe-library-frontnd", "app=…frontnd");
        check("!example.com/canary", "!…/canary");
    }

    #[test]
    fn a_key_is_shortened_before_its_value() {
        check(HELM, "compo…=server +2");
        check(HELM, "…=server +2");
        check("environment!=pre-prod", "env…!=pre-prod");
    }
}
