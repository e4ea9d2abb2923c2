//! Suggests the intended name for a misspelled one.

/// The maximum edit distance of a suggestion.
const DISTANCE_MAX: usize = 2;

/// Returns the name most similar to `wrong`, or `None` if none is close.
pub fn nearest<'a>(wrong: &str, names: impl Iterator<Item = &'a str>) -> Option<&'a str> {
    let close = names.filter(|name| *name != wrong).filter_map(|name| {
        let edit_distance = edit_distance(wrong, name);
        // In a short name, more than half of the characters must match.
        let most = DISTANCE_MAX.min(wrong.len().saturating_sub(1) / 2).max(1);
        let longer = name.len() > 3 && (wrong.starts_with(name) || name.starts_with(wrong));
        (edit_distance <= most || (longer && wrong.len() > 3)).then_some((edit_distance, name))
    });
    close.min().map(|(_, name)| name)
}

/// Returns the edit distance, counting substitutions, insertions, deletions and adjacent
/// transpositions.
fn edit_distance(a: &str, b: &str) -> usize {
    let (a, b) = (a.as_bytes(), b.as_bytes());
    if a.len().abs_diff(b.len()) > 2 * DISTANCE_MAX {
        return usize::MAX;
    }
    let mut before = vec![0; b.len() + 1];
    let mut last: Vec<usize> = (0..=b.len()).collect();
    for i in 0..a.len() {
        let mut row = vec![i + 1];
        for j in 0..b.len() {
            let mut best =
                (last[j] + usize::from(a[i] != b[j])).min(last[j + 1] + 1).min(row[j] + 1);
            if i > 0 && j > 0 && a[i] == b[j - 1] && a[i - 1] == b[j] {
                best = best.min(before[j - 1] + 1);
            }
            row.push(best);
        }
        before = std::mem::replace(&mut last, row);
    }
    last[b.len()]
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(wrong: &str, names: &str, want: Option<&str>) {
        assert_eq!(nearest(wrong, names.split(' ')), want);
    }

    #[test]
    fn suggests_names_for_typos() {
        check("wep", "api web db", Some("web"));
        check("ngnix", "redis nginx", Some("nginx"));
        check("app-config", "app-conf other", Some("app-conf"));
    }
    #[test]
    fn does_not_suggest_unrelated_names() {
        check("cart", "shop web", None);
        check("a", "bcd", None);
        check("web", "web", None);
    }
}
