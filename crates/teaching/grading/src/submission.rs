//! Submission codes: a student's name and a share link to their run.
//!
//! The format is `handin:<length>.<about>.<link>.<checksum>`, where `about` is metadata in
//! base64url and `link` is a share link without the `#`. Codes survive line wrapping and quoting in
//! email: characters outside the code's alphabet are skipped, and the checksum verifies the rest.
//! The code for a track, a course or an exam has one link per lesson, separated by `..`.

use base::BTreeSet;
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use i18n::t;
use protocol::Locks;
use scenario::legacy::SubmissionFormat;
use scenario::{CHECKSUM_CHARS, checksum};

use crate::assignment::PARTS_MAX;
use crate::{mail, plain_name};

/// The prefix of every code.
pub(crate) const MARK: &str = "handin:";
/// Separates the links of a code. No link contains it.
const LINK_SEPARATOR: &str = "..";
/// The line of the metadata that [`SubmissionFormat::V1`] lacks.
const FORMAT: &str = "2";
/// Maximum length of a code.
pub(crate) const CODE_CHARS_MAX: usize = 900_000;
/// Maximum number of digits in the length field.
const DIGITS_MAX: usize = 6;
/// Minimum length of a code. A smaller number after the prefix is a date or other ordinary text.
const LENGTH_MIN: usize = 32;
/// A word at least this long is taken to be a wrapped line of a code rather than ordinary text.
const LINE_MIN: usize = 20;

/// A student's submission.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Submission {
    /// The student's name.
    pub name: String,
    /// The help that the class link disabled.
    pub locks: Locks,
    /// The Orrery version that created the submission.
    pub build: String,
    /// The index of the quiz option chosen in the current step.
    pub answer: Option<usize>,
    /// The share link to the run, including the `#`.
    pub link: String,
    /// The links to the runs of an assignment's further lessons.
    pub other_links: Vec<String>,
    /// The format of the code, which selects the grading rules.
    pub format: SubmissionFormat,
}

/// An alias of [`Submission`].
pub type HandIn = Submission;

/// A submission code that can't be decoded.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DecodeError {
    /// The student's name if it could be recovered, otherwise empty.
    pub name: String,
    /// The error message.
    pub why: String,
}

impl Submission {
    /// Encodes the submission.
    pub fn to_code(&self) -> String {
        let Submission { name, locks, build, answer, link, other_links, format } = self;
        let answer = answer.map_or_else(String::new, |answer| answer.to_string());
        let mut about = format!("{}\n{locks}\n{build}\n{answer}", plain_name(name));
        if *format == SubmissionFormat::V2 {
            about.extend(["\n", FORMAT]);
        }

        let mut body =
            format!("{}.{}", URL_SAFE_NO_PAD.encode(about), link.trim_start_matches('#'));
        for link in other_links {
            body.extend([LINK_SEPARATOR, link.trim_start_matches('#')]);
        }
        format!("{MARK}{}.{body}.{}", body.len(), checksum(&body))
    }

    /// Decodes every code in `text`, in order. Duplicates, such as quoted replies, appear once.
    pub fn read_all(text: &str) -> Vec<Result<Submission, DecodeError>> {
        let text = mail::plain(text);
        // Mobile keyboards capitalize the first letter of a line.
        let marks: Vec<usize> =
            text.to_ascii_lowercase().match_indices(MARK).map(|(at, _)| at).collect();
        let ends = marks.iter().copied().skip(1).chain([text.len()]);

        let mut all = Vec::new();
        let mut seen = BTreeSet::new();
        for (at, end) in marks.iter().zip(ends) {
            let rest = &text[at + MARK.len()..end];
            let Some(code) = read(rest) else { continue };
            let identity = match &code {
                Ok(submission) => submission.to_code(),
                // Without a name, only its characters tell one student's damaged code from another's.
                Err(DecodeError { name, why }) if name.is_empty() => {
                    let start = words(rest).flat_map(str::chars).take(LENGTH_MIN);
                    why.chars().chain(start).collect()
                }
                Err(DecodeError { name, why }) => format!("{name}\n{why}"),
            };
            if seen.insert(identity) {
                all.push(code);
            }
        }
        all
    }
}

/// Decodes the text after a prefix. Returns `None` if it isn't a code.
fn read(text: &str) -> Option<Result<Submission, DecodeError>> {
    let mut chars = words(text).flat_map(str::chars).peekable();
    let digits = std::iter::from_fn(|| chars.next_if(char::is_ascii_digit));
    let digits: String = digits.take(DIGITS_MAX).collect();
    let length = digits.parse::<usize>().ok().filter(|length| *length >= LENGTH_MIN)?;
    let error = |name: String, why: String| Some(Err(DecodeError { name, why }));
    if chars.next() != Some('.') {
        return error(String::new(), t!("submission-bad-checksum").into())
            .filter(|_| text.starts_with(&digits));
    }
    if length > CODE_CHARS_MAX {
        return error(String::new(), t!("submission-too-long", max = CODE_CHARS_MAX));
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
            return error(name, t!("submission-bad-checksum").into());
        }
        let arrived = arrived(text).saturating_sub(digits.len() + 1).min(expected - 1);
        return error(name, t!("submission-truncated", arrived, expected));
    }

    let links = rest.get(..rest.len().checked_sub(1 + CHECKSUM_CHARS)?)?;
    if links.split(LINK_SEPARATOR).count() > PARTS_MAX {
        return error(name, t!("submission-too-many-lessons", max = PARTS_MAX));
    }

    let mut links = links.split(LINK_SEPARATOR).map(|link| format!("#{link}"));
    let (locks, _) = Locks::read(lines.next().unwrap_or_default());
    Some(Ok(Submission {
        name,
        locks,
        build: lines.next().unwrap_or_default().to_owned(),
        answer: lines.next().and_then(|answer| answer.parse().ok()),
        format: lines.next().map_or(SubmissionFormat::V1, |_| SubmissionFormat::V2),
        link: links.next()?,
        other_links: links.collect(),
    }))
}

/// Splits `text` into runs of characters from the code alphabet.
fn words(text: &str) -> impl Iterator<Item = &str> {
    let is_other = |c: char| !c.is_ascii_alphanumeric() && !"-_.".contains(c);
    text.split(is_other).filter(|word| !word.is_empty())
}

/// Returns whether a word of `text` ends like a complete code, with the link's checksum and then
/// the code's. `right` is the code with a correct checksum. If a word ends inside that checksum,
/// the code is truncated and the next word is ordinary text.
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

/// Returns the length of a truncated code, not counting the ordinary text after it.
fn arrived(text: &str) -> usize {
    let mut lengths = words(text).map(str::len);
    lengths.next().unwrap_or(0) + lengths.take_while(|length| *length >= LINE_MIN).sum::<usize>()
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    fn submission(name: &str) -> Submission {
        Submission {
            name: name.into(),
            locks: Locks { hints: true, solution: false },
            build: "dev".into(),
            answer: Some(2),
            link: "#1286.eNqVkl-u81uzAM.aBc-_1".into(),
            ..Submission::default()
        }
    }

    fn why(code: &str) -> (String, String) {
        let read = Submission::read_all(code);
        let [Err(DecodeError { name, why })] = &read[..] else { panic!("{read:?}") };
        (name.clone(), why.clone())
    }

    #[test]
    fn finds_wrapped_and_quoted_codes() {
        let (anna, ben) = (submission("Anna <b>"), submission("=1+1"));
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
        assert_eq!(Submission::read_all(&text), [Ok(anna), Ok(ben)]);
    }

    #[test]
    fn codes_survive_email_encodings() {
        let anna = submission("Anna");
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
                Submission::read_all(&format!("Hi,\n{text}\nAnna")),
                [Ok(anna.clone())],
                "{text}"
            );
        }
    }

    /// Encodes a text as the body of an email.
    fn base64_body(bytes: &[u8], width: usize, line_break: &str) -> String {
        let encoded = base64::engine::general_purpose::STANDARD.encode(bytes);
        let lines = encoded.as_bytes().chunks(width).map(|line| str::from_utf8(line).unwrap());
        lines.collect::<Vec<_>>().join(line_break)
    }

    #[test]
    fn codes_in_base64_bodies_are_found() {
        let (anna, ben) = (submission("Anna"), submission("Ben"));
        // The greeting's length decides the padding.
        for greeting in ["Grüße", "Grüße!", "Grüße!!"] {
            let text = format!("{greeting}\r\n<div>{}</div>", anna.to_code());
            let body = base64_body(text.as_bytes(), 76, "\r\n");
            let utf16: Vec<u8> = text.encode_utf16().flat_map(u16::to_le_bytes).collect();

            for body in [
                base64_body(text.as_bytes(), 64, "\n> "),
                base64_body(text.as_bytes(), 1_000, ""),
                base64_body(&utf16, 76, "\n"),
                base64_body(format!("Subject: Fwd\r\n\r\n{body}").as_bytes(), 76, "\r\n"),
                format!("{body}\r\n\r\n--boundary\r\n\r\n{body}"),
                body,
            ] {
                let email =
                    format!("Content-Transfer-Encoding: base64\r\n\r\n{body}\r\n{}", ben.to_code());
                assert_eq!(
                    Submission::read_all(&email),
                    [Ok(anna.clone()), Ok(ben.clone())],
                    "{email}"
                );
            }
        }
    }

    #[test]
    fn a_truncated_base64_body_is_reported_with_its_name() {
        let body = base64_body(submission("Anna").to_code().as_bytes(), 76, "\n");
        let (name, reason) = why(&body[..body.len() - 15]);
        assert_eq!((&*name, &reason[..22]), ("Anna", "The code is truncated:"));
    }

    #[test]
    fn a_wrapped_code_that_looks_like_base64_is_left_alone() {
        let anna = Submission { link: format!("#1.{}", "QUJD".repeat(60)), ..submission("Anna") };
        let code = anna.to_code();
        let lines = code.as_bytes().chunks(76).map(|line| str::from_utf8(line).unwrap());
        assert_eq!(Submission::read_all(&lines.collect::<Vec<_>>().join("\n")), [Ok(anna)]);
    }

    #[test]
    fn every_code_of_a_large_class_is_read() {
        let class: Vec<_> = (0..1_200).map(|number| submission(&format!("S{number}"))).collect();
        let text: String = class.iter().map(|student| student.to_code() + "\n").collect();
        assert_eq!(Submission::read_all(&text), class.into_iter().map(Ok).collect::<Vec<_>>());
    }

    #[test]
    fn damaged_codes_without_a_name_are_counted_separately() {
        assert_eq!(
            Submission::read_all("handin:999999.abc handin:999999.def handin:999999.abc").len(),
            2
        );
    }

    #[test]
    fn a_code_with_too_many_lessons_is_refused() {
        let anna = Submission { other_links: vec!["#1.a".into(); PARTS_MAX], ..submission("Anna") };
        assert_eq!(why(&anna.to_code()).1, "The code has more than 500 lessons.");
    }

    #[test]
    fn a_truncated_code_is_not_reported_as_edited() {
        let code = submission("Anna").to_code();
        let regards =
            "\n\nBest regards,\nAnna Berg, class 10b. Sent from my telephone, as you see.";
        for lost in 1..36 {
            let cut = &code[..code.len() - lost];
            assert!(why(cut).1.starts_with("The code is truncated: "), "{cut}");
            assert_eq!(why(&format!("{cut}{regards}")), why(cut), "{cut}");
        }
        for edit in ["eNqW", "eNq", "eNqVV"] {
            assert_eq!(
                why(&(code.replace("eNqV", edit) + regards)).1,
                t!("submission-bad-checksum"),
                "{edit}"
            );
        }
    }

    #[test]
    fn a_code_that_was_changed_or_cut_is_refused_with_its_name_and_the_reason() {
        let code = submission("Anna").to_code();
        let (name, reason) = why(&code[..code.len() - 9]);
        assert_eq!(name, "Anna");
        assert!(reason.starts_with("The code is truncated: "), "{reason}");
        let (name, reason) = why(&code.replace("eNqV", "eNqW"));
        assert_eq!((&*name, &reason[..19]), ("Anna", "The code was edited"));
        let (_, reason) = why("handin:999999.abc");
        assert!(reason.contains("longer than"), "{reason}");
    }

    #[test]
    fn every_changed_character_is_noticed() {
        let code = submission("Anna").to_code();
        for at in MARK.len()..code.len() {
            let mut other = code.clone().into_bytes();
            other[at] = if other[at] == b'A' { b'B' } else { b'A' };
            let read = Submission::read_all(&String::from_utf8(other).expect("it is ASCII"));
            assert!(!read.iter().any(Result::is_ok), "{at}: {read:?}");
        }
    }

    proptest! {
        #[test]
        fn no_text_makes_it_panic(text in "(handin:)?[0-9]{0,8}[.]?[-a-zA-Z0-9_.é \n<>=&;]{0,60}") {
            Submission::read_all(&text);
        }
    }
}
