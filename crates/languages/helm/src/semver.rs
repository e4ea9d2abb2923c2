//! Semantic versions and ranges, following `github.com/Masterminds/semver`.

use std::cmp::Ordering;
use std::fmt;

/// A version. Parsing accepts a leading `v` and fills in missing numbers.
#[derive(Clone, Debug, Default)]
pub struct Version {
    /// The major, minor and patch numbers.
    pub numbers: [u64; 3],
    /// The text after `-`.
    pub prerelease: String,
    /// The text after `+`.
    pub metadata: String,
}

impl Version {
    /// Parses a version.
    pub fn parse(text: &str) -> Result<Version, String> {
        let parsed = Version::partial(text, false).map(|(version, _)| version);
        parsed.ok_or_else(|| "invalid semantic version".into())
    }

    /// Parses a version, and counts the numbers before the first wildcard or omission.
    fn partial(text: &str, allows_wildcards: bool) -> Option<(Version, usize)> {
        let (rest, metadata) = text.split_once('+').unwrap_or((text, ""));
        let (core, prerelease) = rest.split_once('-').unwrap_or((rest, ""));
        let is_label = |label: &str| {
            label.bytes().all(|byte| byte.is_ascii_alphanumeric() || b".-".contains(&byte))
        };
        let (mut numbers, mut precision) = ([0; 3], 0);
        for part in core.strip_prefix('v').unwrap_or(core).split('.') {
            if allows_wildcards && matches!(part, "x" | "X" | "*") {
                break;
            }
            *numbers.get_mut(precision)? = part.parse().ok()?;
            precision += 1;
        }
        let version = Version { numbers, prerelease: prerelease.into(), metadata: metadata.into() };
        (is_label(prerelease) && is_label(metadata)).then_some((version, precision))
    }

    /// Compares by precedence, which ignores the metadata.
    pub fn compare(&self, other: &Version) -> Ordering {
        fn identifiers(version: &Version) -> impl Iterator<Item = (u64, &str)> {
            version.prerelease.split('.').map(|part| (part.parse().unwrap_or(u64::MAX), part))
        }
        (self.numbers.cmp(&other.numbers))
            .then(self.prerelease.is_empty().cmp(&other.prerelease.is_empty()))
            .then_with(|| identifiers(self).cmp(identifiers(other)))
    }

    /// Returns the first version that a range names, such as 1.2.0 for `~1.2.x`.
    pub fn first_in(range: &str) -> Option<Version> {
        let alternative = range.split("||").next()?;
        Some(terms(alternative)?.swap_remove(0).bound)
    }

    /// Returns whether the version is in a range such as `>=1.2 <2 || ~3.1`.
    pub fn satisfies(&self, range: &str) -> Result<bool, String> {
        let mut found = false;
        for alternative in range.split("||") {
            let terms =
                terms(alternative).ok_or_else(|| format!("improper constraint: {range}"))?;
            // A prerelease matches only a range that mentions one.
            let is_eligible = self.prerelease.is_empty()
                || terms.iter().any(|term| !term.bound.prerelease.is_empty());
            found |= is_eligible && terms.iter().all(|term| term.admits(self));
        }
        Ok(found)
    }
}

impl fmt::Display for Version {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let [major, minor, patch] = self.numbers;
        write!(f, "{major}.{minor}.{patch}")?;
        for (sign, label) in [('-', &self.prerelease), ('+', &self.metadata)] {
            if !label.is_empty() {
                write!(f, "{sign}{label}")?;
            }
        }
        Ok(())
    }
}

/// One comparison of a range.
struct Term<'a> {
    operator: &'a str,
    bound: Version,
    /// How many of the bound's numbers were written.
    precision: usize,
}

fn terms(text: &str) -> Option<Vec<Term<'_>>> {
    const OPERATORS: [&str; 12] = [">=", "=>", "<=", "=<", "!=", "~>", ">", "<", "=", "~", "^", ""];
    let (mut terms, mut rest) = (Vec::<Term<'_>>::new(), text.trim());
    while !rest.is_empty() {
        let operator;
        if let Some(after) = rest.strip_prefix("- ") {
            terms.last_mut()?.operator = ">=";
            (operator, rest) = ("<=", after);
        } else {
            operator = OPERATORS.into_iter().find(|operator| rest.starts_with(operator))?;
            rest = &rest[operator.len()..];
        }
        rest = rest.trim_start();
        let (word, after) = rest.split_at(rest.find([' ', ',', '<', '>']).unwrap_or(rest.len()));
        let (bound, precision) = Version::partial(word, true)?;
        terms.push(Term { operator, bound, precision });
        rest = after.trim_start_matches([' ', ',']);
    }
    (!terms.is_empty()).then_some(terms)
}

impl Term<'_> {
    fn admits(&self, version: &Version) -> bool {
        let order = version.compare(&self.bound);
        let prefix = |length: usize| version.numbers[..length].cmp(&self.bound.numbers[..length]);
        let coarse = if self.precision == 3 { order } else { prefix(self.precision) };
        match self.operator {
            ">=" | "=>" => order.is_ge(),
            "<" => order.is_lt(),
            "<=" | "=<" => coarse.is_le(),
            ">" => coarse.is_gt(),
            "!=" => coarse.is_ne(),
            "~" | "~>" => order.is_ge() && prefix(self.precision.min(2)).is_eq(),
            "^" => {
                let zeros = self.bound.numbers.iter().take_while(|number| **number == 0).count();
                order.is_ge() && prefix((zeros + 1).min(self.precision)).is_eq()
            }
            _ => order.is_ge() && coarse.is_eq(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::Version;

    fn check(range: &str, inside: &str, outside: &str) {
        let satisfies = |text| Version::parse(text).unwrap().satisfies(range).unwrap();
        assert!(satisfies(inside) && !satisfies(outside), "{range}");
    }

    #[test]
    fn ranges_follow_masterminds() {
        check(">=1.19-0", "v1.19.0-gke.1", "1.18.9");
        check(">= 1.19", "1.19.0", "1.20.0-gke.1");
        check(">1.2, <=2", "2.9.0", "1.2.9");
        check("1.x || ^0.3.1", "0.3.4", "0.4.0");
        check("~1.2.3", "1.2.9", "1.3.0");
        check("1.2 - 1.4", "1.4.7", "1.5.0");
        check(">1.0.0-rc.2", "1.0.0-rc.10", "1.0.0-beta");
        assert!(Version::default().satisfies("soon").is_err());
    }
}
