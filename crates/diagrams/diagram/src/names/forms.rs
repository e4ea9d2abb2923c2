//! The short forms of one name, from the most to the least readable.

use std::ops::Range;

/// The characters between the words of a name.
const SEPARATORS: [char; 5] = ['-', '.', '/', ':', '_'];
/// The length of the suffix that Kubernetes adds to a `generateName`.
const SUFFIX_LEN: usize = 5;
const HASH_LEN_MIN: usize = 8;
/// Fewer letters of a word say nothing.
const LETTERS_MIN: usize = 3;
/// A shorter end of a name, such as `v1`, doesn't say what the object is.
const COMPONENT_LEN_MIN: usize = 6;

/// A name, divided into the part that a person chose and the part that Kubernetes added.
pub struct Parts<'a> {
    whole: &'a str,
    /// The chosen part, which the Pods of a workload share.
    pub stem: &'a str,
    /// The added part without its hash, such as `-…x7k2p` or `-0`.
    tail: String,
    has_random_tail: bool,
}

/// A short form of a name.
pub struct Form<'a> {
    /// The stem, with an ellipsis for each part that is left out.
    stem: String,
    tail: &'a str,
}

impl<'a> Parts<'a> {
    pub fn of(name: &'a str) -> Parts<'a> {
        // All nodes of a cloud share its private domain.
        let whole = match name.split_once('.') {
            Some((host, domain)) if domain.ends_with(".internal") => host,
            _ => name,
        };
        let (before, last) = whole.rsplit_once('-').unwrap_or_default();
        let (workload, previous) = before.rsplit_once('-').unwrap_or_default();

        let (stem, tail) = match last {
            _ if last.starts_with('…') => (before, format!("-{last}")),
            _ if is_suffix(last) && is_hash(previous) => (workload, format!("-…{last}")),
            _ if is_suffix(last) => (before, format!("-{last}")),
            // Several numbers are an address rather than an ordinal.
            _ if is_number(last) && !is_number(previous) => (before, format!("-{last}")),
            _ if is_hash(last) => (before, format!("-{}…", &last[..SUFFIX_LEN])),
            _ => (whole, String::new()),
        };
        Parts { whole, stem, has_random_tail: !tail.is_empty() && !is_number(last), tail }
    }

    /// Returns the end that tells the name from others with its stem, such as `x7k2p` or `0`.
    pub fn id(&self) -> &str {
        self.tail.trim_start_matches(['-', '…'])
    }

    /// Returns where the longest prefix that the stem shares with another one ends, and where the
    /// longest shared suffix starts. The two can overlap.
    pub fn core(&self, others: &mut dyn Iterator<Item = &str>) -> Range<usize> {
        let stem = self.stem;
        let mut core = 0..stem.len();

        // `shop-web-config` is no reason to think that `shop` says nothing about `shop-web`.
        for other in others.filter(|other| !other.starts_with(stem) && !other.ends_with(stem)) {
            let prefix = stem.bytes().zip(other.bytes().chain(*b"-")).take_while(|(a, b)| a == b);
            let suffix = stem.bytes().rev().zip(other.bytes().rev()).take_while(|(a, b)| a == b);
            core = core.start.max(prefix.count())..core.end.min(stem.len() - suffix.count());
        }
        core
    }

    /// Returns the forms that leave out shared words, and then those that keep at most `length_max`
    /// letters. A name that `is_alone` with its stem gives up a random tail before any letter.
    pub fn forms(
        &self,
        core: Range<usize>,
        is_alone: bool,
        length_max: usize,
    ) -> impl Iterator<Item = Form<'_>> {
        let stem = self.stem;
        // A form keeps the core, and starts and ends between words.
        let breaks = || stem.match_indices(SEPARATORS).map(|(at, _)| at);
        let mut starts = vec![0];
        starts.extend(breaks().map(|at| at + 1).filter(|start| *start <= core.start));
        let mut ends = vec![stem.len()];
        ends.extend(breaks().rev().filter(|end| *end >= core.end));

        // With nothing to compare it to, a long name is most likely Helm's RELEASE-CHART-COMPONENT.
        if starts.len() == 1 && ends.len() == 1 && breaks().count() >= 2 && !stem.contains('.') {
            starts.extend(
                breaks().map(|at| at + 1).filter(|start| start + COMPONENT_LEN_MIN <= stem.len()),
            );
        }

        let mut words: Vec<String> = generated_host_forms(stem).collect();
        for end in ends {
            let short = starts.iter().filter(|start| end <= *start + 2 * length_max);
            words.extend(short.filter_map(|start| excerpt(stem, *start..end)));
        }

        // Then come the forms that cut a word: at the end, and at last in the middle.
        let lengths = move || (LETTERS_MIN..length_max.min(stem.len())).rev();
        let cut_at_end = starts.into_iter().rev().flat_map(move |start| {
            lengths().filter_map(move |len| excerpt(stem, start..start + len))
        });
        let cut_in_middle = lengths().filter_map(move |len| {
            Some(format!("{}…{}", stem.get(..len - len / 2)?, stem.get(stem.len() - len / 2..)?))
        });

        let tail = if is_alone && self.has_random_tail { "-…" } else { &self.tail };
        let with_whole_tail = words.clone().into_iter().map(|stem| Form { stem, tail: &self.tail });
        let shorter = words.into_iter().chain(cut_at_end).chain(cut_in_middle);
        with_whole_tail.chain(shorter.map(move |stem| Form { stem, tail }))
    }

    /// Returns the last resort: the tail, and then every part of the name, the longest first.
    pub fn excerpts(&self, length_max: usize) -> impl Iterator<Item = String> {
        let whole = self.whole;
        let tail = Form { stem: "…".into(), tail: &self.tail }.label();
        let parts = (1..length_max.min(whole.len())).rev().flat_map(move |len| {
            (len..=whole.len()).rev().filter_map(move |end| excerpt(whole, end - len..end))
        });
        (tail != "…").then_some(tail).into_iter().chain(parts)
    }
}

impl Form<'_> {
    /// Returns the text to draw.
    pub fn label(&self) -> String {
        let is_cut = self.stem.ends_with('…');
        let tail = if is_cut { self.tail.trim_start_matches(['-', '…']) } else { self.tail };
        [&self.stem, tail].concat()
    }

    /// Returns whether a reader could take this for a form of another stem.
    pub fn matches(&self, stem: &str) -> bool {
        let Some((start, rest)) = self.stem.split_once('…') else { return false };
        let (middle, end) = rest.rsplit_once('…').unwrap_or(("", rest));
        let between = stem.strip_circumfix(start, end);
        between.is_some_and(|between| between != middle && between.contains(middle))
    }
}

/// Returns a part of a text, with an ellipsis at each end that is cut.
fn excerpt(text: &str, part: Range<usize>) -> Option<String> {
    let before = if part.start > 0 { "…" } else { "" };
    let after = if part.end < text.len() { "…" } else { "" };
    let kept = text.get(part)?.trim_matches('…');
    (!kept.is_empty()).then(|| [before, kept, after].concat())
}

/// Returns the forms of a hostname that starts with a hash. Its domain names the provider.
fn generated_host_forms(host: &str) -> impl Iterator<Item = String> {
    let is_generated = host.split(SEPARATORS).next().is_some_and(is_hash);
    let domains = host.match_indices('.').map(|(dot, _)| &host[dot + 1..]);
    domains
        .filter(move |domain| is_generated && domain.contains('.'))
        .flat_map(|domain| [4, 0].map(|kept| format!("{}…{domain}", &host[..kept])))
}

fn is_number(word: &str) -> bool {
    !word.is_empty() && word.bytes().all(|byte| byte.is_ascii_digit())
}

fn is_suffix(word: &str) -> bool {
    word.len() == SUFFIX_LEN && is_random(word)
}

fn is_hash(word: &str) -> bool {
    word.len() >= HASH_LEN_MIN
        && (is_random(word) || word.bytes().all(|byte| byte.is_ascii_hexdigit()))
}

/// Returns whether a word has only the characters of `rand.String` in Kubernetes' apimachinery.
fn is_random(word: &str) -> bool {
    word.bytes().all(|byte| b"bcdfghjklmnpqrstvwxz2456789".contains(&byte))
}
