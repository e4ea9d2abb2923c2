//! Share links: a scenario's inputs and what was done since, in the fragment of an address.
//!
//! `#1<length>.<payload>.<checksum>`: the version, the number of characters of the payload, the
//! payload (fields, deflated against a preset dictionary, base64url) and a checksum of all before it.
//! Nothing of it is state: who opens the link replays it.
//!
//! `#lesson/<name>/<step>` is the short form of a built-in lesson.
//!
//! The same text is the short code of what somebody has done: an answer, or what a class hands in. To make one, fill a
//! [`Share`] and call [`Share::to_fragment`]; [`parse_fragment`] reads it back, with or without its `#`. Its `by` says who
//! did it, and [`Share::done_since`] what.

mod fields;
mod squeeze;
mod talk;

use i18n::t;
use base::{Duration, Instant, Str};
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use cluster::{Command, Entry, read_log};

use crate::catalogue;
use crate::file::{ClusterSpec, Scenario, ViewSpec};
use crate::read::{Invalid, distance};
use crate::session::LessonProgress;

pub use talk::Talk;

/// The longest link that is looked at, in characters. Longer ones travel as files.
pub const LINK_CHARS_MAX: usize = 200_000;

/// The most that a link may unpack to, in bytes.
pub const UNPACKED_BYTES_MAX: usize = 1 << 20;

/// The longest run that is repeated for a link.
const RUN_MAX: Duration = Duration::secs(24 * 3_600);

const VERSION: char = '1';
pub(crate) const CHECKSUM_CHARS: usize = 6;

/// What a fragment says.
#[derive(Clone, Debug, PartialEq)]
pub enum Fragment {
    /// Nothing: the address has none.
    Nothing,
    /// A built-in lesson and its step, counted from 1.
    Lesson {
        /// The address of the lesson, which exists; see [`catalogue`].
        address: Str,
        /// The step, which exists.
        step: usize,
    },
    /// A share link.
    Share(Box<Share>),
}

/// What a link carries.
#[derive(Clone, Debug, PartialEq)]
pub struct Share {
    /// Where it starts.
    pub origin: Origin,
    /// What was done since, as `cluster::write_log` writes it.
    pub log: Str,
    /// The moment it is about, since the start; none for the start itself.
    pub moment: Option<Duration>,
    /// What is shown.
    pub view: Option<ViewSpec>,
    /// The open step of a lesson, counted from 1.
    pub step: Option<u32>,
    /// Since when that step is open; none for the start.
    pub opened: Option<Duration>,
    /// The trace hash at that moment: who opens the link can tell whether the run is the same.
    pub trace: Option<u64>,
    /// The places of the made-up names in the log, see [`places`](crate::places()).
    pub places: Vec<u32>,
    /// A question about that moment, or the answer to one.
    pub talk: Option<Talk>,
    /// Who did it; empty where nobody says.
    pub by: Str,
    /// Where they stand in the open step. A link for others leaves it out, and so gives no answer away.
    pub standing: Option<LessonProgress>,
    /// The lesson that they record, see [`Recorder::keep`](crate::Recorder::keep); empty where there is none.
    pub recording: Str,
}

/// Where a shared run starts.
#[derive(Clone, Debug, PartialEq)]
pub enum Origin {
    /// From a built-in lesson, by its address.
    Lesson(Str),
    /// From a scenario or lesson file, byte for byte.
    File(Str),
    /// From a cluster and manifests, byte for byte.
    Bare {
        /// The cluster.
        cluster: ClusterSpec,
        /// Where chance comes from.
        seed: u64,
        /// What is applied at the start.
        manifests: Str,
    },
}

impl Origin {
    /// The scenario file that starts the same run.
    pub fn file(&self) -> String {
        match self {
            Origin::Lesson(address) => catalogue::text(address).unwrap_or_default(),
            Origin::File(text) => text.to_string(),
            Origin::Bare { cluster, seed, manifests } => {
                crate::file::bare_text(cluster, *seed, manifests)
            }
        }
    }
}

/// Why a link cannot be opened.
#[derive(Clone, Debug, PartialEq, thiserror::Error)]
pub enum LinkError {
    /// The fragment is something else.
    #[error("{}", t!("link-error-not-a-link"))]
    NotALink,
    /// It comes from a newer program.
    #[error("{}", t!("link-error-version", version = .0))]
    Version(char),
    /// Its end is missing.
    #[error("{}", t!("link-error-truncated", arrived = .arrived, expected = .expected))]
    Cut {
        /// Characters that are there.
        arrived: usize,
        /// Characters that it had.
        expected: usize,
    },
    /// Something in it was changed.
    #[error("{}", t!("link-error-checksum"))]
    Damaged,
    /// It asks for too much.
    #[error("{}", t!("link-error-invalid", reason = .0))]
    Refused(String),
    /// It names a lesson that is not there.
    #[error("{}", unknown_lesson(.name, .hint))]
    NoLesson {
        /// The name.
        name: String,
        /// A better one.
        hint: String,
    },
    /// Its scenario file is wrong.
    #[error("{}", t!("link-error-scenario", reason = .0))]
    Invalid(#[from] Invalid),
}

/// Why what a link holds is not repeated.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Unrepeatable {
    /// Its log cannot be read.
    #[error("{}", t!("replay-error-log", reason = .0))]
    Damaged(String),
    /// It holds a command that is there for tests of crashes.
    #[error("{}", t!("replay-error-crash"))]
    Stops,
    /// Nobody waits for its end.
    #[error("{}", t!("replay-error-too-long"))]
    Long,
    /// No run writes its log so.
    #[error("{}", t!("replay-error-order"))]
    Disordered,
}

/// How a link of some length travels.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Meter {
    /// Anywhere, also as a QR code.
    Green,
    /// Through most programs.
    Amber,
    /// Some programs cut it.
    Red,
    /// Many programs cut it.
    Long,
    /// Only as a file.
    File,
}

impl Meter {
    /// For a link with so many characters.
    pub fn of(chars: usize) -> Meter {
        match chars {
            0..=300 => Meter::Green,
            301..=1_900 => Meter::Amber,
            1_901..=8_000 => Meter::Red,
            8_001..=30_000 => Meter::Long,
            _ => Meter::File,
        }
    }
}

impl Share {
    /// A link to a start at which nothing was done.
    pub fn new(origin: Origin) -> Share {
        Share {
            origin,
            log: Str::default(),
            moment: None,
            view: None,
            step: None,
            opened: None,
            trace: None,
            places: Vec::new(),
            talk: None,
            by: Str::default(),
            standing: None,
            recording: Str::default(),
        }
    }

    /// The short form of a link to a built-in lesson; none where there is more to say.
    pub fn short(&self) -> Option<String> {
        let Origin::Lesson(address) = &self.origin else { return None };
        let plain = Share { step: self.step, ..Share::new(self.origin.clone()) };
        let step = self.step.filter(|step| *step > 1).map(|step| format!("/{step}"));
        (*self == plain).then(|| format!("#lesson/{address}{}", step.unwrap_or_default()))
    }

    /// The fragment, with its `#`.
    pub fn to_fragment(&self) -> String {
        let payload = URL_SAFE_NO_PAD.encode(squeeze::pack(&fields::write(self)));
        let body = format!("{VERSION}{}.{payload}", payload.len());
        format!("#{body}.{}", checksum(&body))
    }

    /// What was done, to be repeated, and the moment at which that ends.
    pub fn run(&self) -> Result<(Vec<Entry>, Instant), Unrepeatable> {
        let log = read_log(&self.log).map_err(|why| Unrepeatable::Damaged(why.to_string()))?;
        if log.iter().any(|entry| matches!(entry.command, Command::Panic(_))) {
            return Err(Unrepeatable::Stops);
        }
        if !log.is_sorted_by_key(|entry| entry.at) {
            return Err(Unrepeatable::Disordered);
        }
        let moment = Instant::START + self.moment.unwrap_or_default();
        let end = log.last().map_or(moment, |last| last.at.max(moment));
        if end - Instant::START > RUN_MAX {
            return Err(Unrepeatable::Long);
        }
        Ok((log, end))
    }

    /// The scenario it starts from.
    pub fn scenario(&self) -> Result<Scenario, LinkError> {
        match &self.origin {
            Origin::Lesson(address) => catalogue::lesson(address).ok_or_else(|| no_lesson(address)),
            Origin::File(text) => Ok(Scenario::parse(text)?),
            Origin::Bare { cluster, seed, manifests } => {
                Ok(Scenario::bare(cluster.clone(), *seed, manifests.clone()))
            }
        }
    }
}

/// Reads a fragment, with or without its `#`. The work is bounded by [`LINK_CHARS_MAX`] and
/// [`UNPACKED_BYTES_MAX`] whatever the text is.
pub fn parse_fragment(text: &str) -> Result<Fragment, LinkError> {
    let text = text.trim();
    let text = text.strip_prefix('#').unwrap_or(text);
    if text.is_empty() {
        return Ok(Fragment::Nothing);
    }
    if text.len() > LINK_CHARS_MAX {
        return Err(LinkError::Refused(t!("link-reason-too-long", max = LINK_CHARS_MAX)));
    }
    let text = without_marks(text);
    match text.strip_prefix("lesson/") {
        Some(rest) => lesson(rest),
        None => share(text).map(|share| Fragment::Share(Box::new(share))),
    }
}

/// A link without what a sentence or a program put behind it: a full stop, a bracket, a quote as a browser writes it.
fn without_marks(mut text: &str) -> &str {
    loop {
        text = text.trim_end_matches(|c: char| !c.is_ascii_alphanumeric() && !"-_/".contains(c));
        match text.as_bytes() {
            [before @ .., b'%', _, _] => text = &text[..before.len()],
            _ => return text,
        }
    }
}

fn lesson(rest: &str) -> Result<Fragment, LinkError> {
    let (name, step) = rest.split_once('/').unwrap_or((rest, "1"));
    let step = step.trim_end_matches('/');
    let Some(lesson) = catalogue::lesson(name) else { return Err(no_lesson(name)) };
    let count = lesson.steps.len();
    let step = match step {
        "" => Some(1),
        step => step.parse().ok().filter(|step| (1..=count).contains(step)),
    };
    match step {
        Some(step) => Ok(Fragment::Lesson { address: Str::from(name), step }),
        None => Err(LinkError::Refused(t!("link-reason-step", name, count))),
    }
}

fn unknown_lesson(name: &str, suggestion: &str) -> String {
    match suggestion {
        "" => t!("link-error-no-lesson", name),
        _ => t!("link-error-no-lesson-suggestion", name, suggestion),
    }
}

fn no_lesson(name: &str) -> LinkError {
    let near = catalogue::names().map(|known| (distance(known, name), known));
    let hint = match near.min().filter(|(distance, _)| *distance <= 4) {
        Some((_, known)) => known.to_owned(),
        None => String::new(),
    };
    LinkError::NoLesson { name: name.chars().take(63).collect(), hint }
}

fn share(text: &str) -> Result<Share, LinkError> {
    let text = text.trim_end_matches('/');
    let version = text.chars().next().filter(char::is_ascii_digit).ok_or(LinkError::NotALink)?;
    let digits = text[1..].bytes().take_while(u8::is_ascii_digit).count();
    if digits == 0 || digits > 6 {
        return Err(LinkError::NotALink);
    }
    if version != VERSION {
        return Err(LinkError::Version(version));
    }
    let length: usize = text[1..1 + digits].parse().map_err(|_| LinkError::NotALink)?;
    let head = 1 + digits + 1;
    let expected = head + length + 1 + CHECKSUM_CHARS;
    if text.len() < expected {
        return Err(LinkError::Cut { arrived: text.chars().count().min(expected - 1), expected });
    }
    let bytes = text.as_bytes();
    let framed = bytes[head - 1] == b'.' && bytes[head + length] == b'.';
    if !framed || text.len() > expected || !text.is_ascii() {
        return Err(LinkError::Damaged);
    }
    let (body, sum) = (&text[..head + length], &text[head + length + 1..]);
    if checksum(body) != sum {
        return Err(LinkError::Damaged);
    }
    let packed = URL_SAFE_NO_PAD.decode(&body[head..]).map_err(|_| LinkError::Damaged)?;
    let unpacked = squeeze::unpack(&packed, UNPACKED_BYTES_MAX)
        .map_err(|reason| LinkError::Refused(reason.to_owned()))?;
    let share = fields::read(&unpacked).map_err(LinkError::Refused)?;
    if let Origin::Lesson(address) = &share.origin
        && !catalogue::is_address(address)
    {
        return Err(LinkError::Refused(t!("link-reason-lesson-name").into()));
    }
    Ok(share)
}

/// Six characters that change when any other does: CRC-32 in base64url.
pub(crate) fn checksum(text: &str) -> String {
    URL_SAFE_NO_PAD.encode(crc32(text.as_bytes()).to_be_bytes())
}

/// CRC-32, as zip files have it.
fn crc32(bytes: &[u8]) -> u32 {
    !bytes.iter().fold(!0u32, |crc, byte| {
        (0..8).fold(crc ^ u32::from(*byte), |crc, _| {
            if crc & 1 == 1 { (crc >> 1) ^ 0xedb8_8320 } else { crc >> 1 }
        })
    })
}

#[cfg(test)]
mod tests;
