//! The code that a pupil hands in: the link to the run as it stands, and whose it is.
//!
//! `handin:<length>.<about>.<link>.<checksum>`, where `about` is a text in base64url and `link` a share link without its
//! `#`. What mail programs do to a long line does no harm: of what stands inside only the characters of a code
//! count, and the checksum tells whether they are the right ones.

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use i18n::t;
use protocol::Locks;

use super::{mail, plain_name};
use crate::link::{CHECKSUM_CHARS, LINK_CHARS_MAX, checksum};

/// What a code begins with.
const MARK: &str = "handin:";
/// Of the length that stands behind it.
const DIGITS_MAX: usize = 6;
/// No code is shorter: such a number is a date, or counts something else.
const LENGTH_MIN: usize = 32;
/// A word of so many characters is a line of a code, and none of a greeting.
const LINE_MIN: usize = 20;
/// Of more codes in one text the first are read.
const CODES_MAX: usize = 500;

/// What a pupil hands in.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HandIn {
    /// Whose it is.
    pub name: String,
    /// What the class link had locked.
    pub locks: Locks,
    /// The build of the page that it was made with.
    pub build: String,
    /// The answer to the question of the open step, counted from 0.
    pub answer: Option<usize>,
    /// The link to the run as it stands, with its `#`.
    pub link: String,
}

/// A code that cannot be read.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Unread {
    /// Whose it seems to be; empty where that cannot be told.
    pub name: String,
    /// What is wrong with it.
    pub why: String,
}

impl HandIn {
    /// The code.
    pub fn to_code(&self) -> String {
        let HandIn { name, locks, build, answer, link } = self;
        let answer = answer.map_or_else(String::new, |answer| answer.to_string());
        let about = format!("{}\n{locks}\n{build}\n{answer}", plain_name(name));
        let body = format!("{}.{}", URL_SAFE_NO_PAD.encode(about), link.trim_start_matches('#'));
        format!("{MARK}{}.{body}.{}", body.len(), checksum(&body))
    }

    /// Every code in a text, in their order. One that is quoted again is there once.
    pub fn read_all(text: &str) -> Vec<Result<HandIn, Unread>> {
        let text = mail::plain(text);
        // A telephone begins a line with a capital letter.
        let marks: Vec<usize> =
            text.to_ascii_lowercase().match_indices(MARK).map(|(at, _)| at).collect();
        let ends = marks.iter().copied().skip(1).chain([text.len()]);
        let mut all = Vec::new();
        for code in marks.iter().zip(ends).filter_map(|(at, end)| read(&text[at + MARK.len()..end]))
        {
            if all.len() < CODES_MAX && !all.contains(&code) {
                all.push(code);
            }
        }
        all
    }
}

/// Reads what stands behind a mark; none where that is no code.
fn read(text: &str) -> Option<Result<HandIn, Unread>> {
    let mut chars = words(text).flat_map(str::chars).peekable();
    let digits = std::iter::from_fn(|| chars.next_if(char::is_ascii_digit));
    let digits: String = digits.take(DIGITS_MAX).collect();
    let length = digits.parse::<usize>().ok().filter(|length| *length >= LENGTH_MIN)?;
    let unread = |name: String, why: String| Some(Err(Unread { name, why }));
    if chars.next() != Some('.') {
        return unread(String::new(), t!("submission-bad-checksum").into()).filter(|_| text.starts_with(&digits));
    }
    if length > LINK_CHARS_MAX {
        return unread(String::new(), t!("submission-too-long", max = LINK_CHARS_MAX));
    }
    let expected = length + 1 + CHECKSUM_CHARS;
    let code: String = chars.take(expected).collect();
    let (about, rest) = code.split_once('.').unwrap_or_default();
    let about = URL_SAFE_NO_PAD.decode(about).ok().and_then(|about| String::from_utf8(about).ok());
    let about = about.unwrap_or_default();
    let mut lines = about.lines();
    let name = plain_name(lines.next().unwrap_or_default());
    let whole = code.split_at_checked(length);
    if whole.is_none_or(|(body, sum)| sum.strip_prefix('.') != Some(&checksum(body))) {
        let right = whole.map(|(body, _)| format!("{digits}.{body}.{}", checksum(body)));
        if has_end(text, &right.unwrap_or_default()) {
            return unread(name, t!("submission-bad-checksum").into());
        }
        let arrived = arrived(text).saturating_sub(digits.len() + 1).min(expected - 1);
        return unread(name, t!("submission-truncated", arrived, expected));
    }
    let (locks, _) = Locks::read(lines.next().unwrap_or_default());
    Some(Ok(HandIn {
        name,
        locks,
        build: lines.next().unwrap_or_default().to_owned(),
        answer: lines.next().and_then(|answer| answer.parse().ok()),
        link: format!("#{}", rest.get(..rest.len().checked_sub(1 + CHECKSUM_CHARS)?)?),
    }))
}

/// The pieces of a text that may belong to a code.
fn words(text: &str) -> impl Iterator<Item = &str> {
    let is_other = |c: char| !c.is_ascii_alphanumeric() && !"-_.".contains(c);
    text.split(is_other).filter(|word| !word.is_empty())
}

/// Whether a word of a text ends as a code does: with the checksum of its link, and its own. `right` is the code
/// with the checksum that fits: where a word ends within that, the next one is a greeting and not the rest of it.
fn has_end(text: &str, right: &str) -> bool {
    let mut seen = String::new();
    let mut ends = words(text).map_while(|word| {
        seen.push_str(word);
        if right.strip_prefix(&seen).is_some_and(|rest| rest.len() <= CHECKSUM_CHARS) {
            return None;
        }
        let sums = &seen.as_bytes()[..seen.len() - usize::from(seen.ends_with('.'))];
        let sums = sums.rchunks_exact(1 + CHECKSUM_CHARS).take(2);
        Some(sums.filter(|sum| sum[0] == b'.' && !sum[1..].contains(&b'.')).count() == 2)
    });
    ends.any(|is_end| is_end)
}

/// How much there is of a code that has no end, without the words that follow it.
fn arrived(text: &str) -> usize {
    let mut lengths = words(text).map(str::len);
    lengths.next().unwrap_or(0) + lengths.take_while(|length| *length >= LINE_MIN).sum::<usize>()
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    fn hand_in(name: &str) -> HandIn {
        HandIn {
            name: name.into(),
            locks: Locks { hints: true, solution: false },
            build: "dev".into(),
            answer: Some(2),
            link: "#1286.eNqVkl-u81uzAM.aBc-_1".into(),
        }
    }

    fn why(code: &str) -> (String, String) {
        let read = HandIn::read_all(code);
        let [Err(Unread { name, why })] = &read[..] else { panic!("{read:?}") };
        (name.clone(), why.clone())
    }

    #[test]
    fn codes_are_found_in_a_mail_with_all_that_mail_programs_do() {
        let (anna, ben) = (hand_in("Anna <b>"), hand_in("=1+1"));
        let wrapped: Vec<String> = anna
            .to_code()
            .as_bytes()
            .chunks(20)
            .map(|part| String::from_utf8_lossy(part).into())
            .collect();
        let text = format!(
            "Hello, my handin: it is here.\n> {}\nRegards, Anna\n{}.",
            wrapped.join("\n> "),
            ben.to_code()
        );
        assert_eq!(HandIn::read_all(&text), [Ok(anna), Ok(ben)]);
    }

    #[test]
    fn a_code_is_whole_in_whatever_way_it_was_delivered() {
        let anna = hand_in("Anna");
        let code = anna.to_code();
        let lines: Vec<&str> =
            code.as_bytes().chunks(25).map(|line| str::from_utf8(line).unwrap()).collect();
        let between = [
            "=\r\n",
            "=\n> ",
            "=20\n",
            "=C2=AD",
            "=E2=80=8B",
            "\n| ",
            "\r\n>> ",
            "\n\n",
            "<br>",
            "<br />\n&gt; ",
            "</div><div dir=3D\"ltr\">",
            "<wbr>",
            "&shy;",
            "&#8203;",
            "\u{ad}",
            "\u{200b}",
            "\u{a0}",
        ];
        let others = [
            code.replace("handin:", "Handin:"),
            code.replace("handin:", "HANDIN: "),
            code.replace("handin:", "hand=\nin=3A"),
            code.replace("handin:", "hand\u{ad}in:"),
            code.replace('-', "\u{2011}"),
            format!("<{code}>"),
            format!("Subject: Handin: 12.03.2026\nMy handin: 2026-03-12, handin: 3 files\n{code}"),
            format!("{code}\n\nOn Monday Anna wrote:\n> {code}"),
        ];
        for text in between.map(|between| lines.join(between)).into_iter().chain(others) {
            assert_eq!(
                HandIn::read_all(&format!("Hi,\n{text}\nAnna")),
                [Ok(anna.clone())],
                "{text}"
            );
        }
    }

    #[test]
    fn what_follows_a_cut_code_does_not_make_it_an_edited_one() {
        let code = hand_in("Anna").to_code();
        let regards =
            "\n\nBest regards,\nAnna Berg, class 10b. Sent from my telephone, as you see.";
        for lost in 1..36 {
            let cut = &code[..code.len() - lost];
            assert!(why(cut).1.starts_with("The code is truncated: "), "{cut}");
            assert_eq!(why(&format!("{cut}{regards}")), why(cut), "{cut}");
        }
        for edit in ["eNqW", "eNq", "eNqVV"] {
            assert_eq!(why(&(code.replace("eNqV", edit) + regards)).1, t!("submission-bad-checksum"), "{edit}");
        }
    }

    #[test]
    fn a_code_that_was_changed_or_cut_is_refused_with_its_name_and_the_reason() {
        let code = hand_in("Anna").to_code();
        let (name, told) = why(&code[..code.len() - 9]);
        assert_eq!(name, "Anna");
        assert!(told.starts_with("The code is truncated: "), "{told}");
        let (name, told) = why(&code.replace("eNqV", "eNqW"));
        assert_eq!((&*name, &told[..19]), ("Anna", "The code was edited"));
        let (_, told) = why("handin:999999.abc");
        assert!(told.contains("longer than"), "{told}");
    }

    #[test]
    fn every_changed_character_is_noticed() {
        let code = hand_in("Anna").to_code();
        for at in MARK.len()..code.len() {
            let mut other = code.clone().into_bytes();
            other[at] = if other[at] == b'A' { b'B' } else { b'A' };
            let read = HandIn::read_all(&String::from_utf8(other).expect("it is ASCII"));
            assert!(!read.iter().any(Result::is_ok), "{at}: {read:?}");
        }
    }

    proptest! {
        #[test]
        fn no_text_makes_it_panic(text in "(handin:)?[0-9]{0,8}[.]?[-a-zA-Z0-9_.é \n<>=&;]{0,60}") {
            HandIn::read_all(&text);
        }
    }
}
