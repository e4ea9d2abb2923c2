//! Share links, which store a scenario and the user's actions in a URL fragment.
//!
//! The format is `#1<length>.<payload>.<checksum>`: the version, the payload's length in
//! characters, the payload (tagged fields, deflated with a preset dictionary, in base64url) and a
//! checksum of everything before it. A link holds no cluster state. Opening it replays the actions.
//!
//! `#lesson/<name>/<step>` is the short form for a built-in lesson.
//!
//! Answers to questions and student submissions use the same encoding. To create one, fill in a
//! [`Share`] and call [`Share::to_fragment`]. [`parse_fragment`] reads it back, with or without the
//! `#`. The `by` field names the author, and [`Share::done_since`] returns their actions.

mod actions;
mod compress;
pub(crate) mod fields;
mod pauses;
mod question;
mod withheld;

use base::words::edit_distance;
use base::{Duration, Instant, Str};
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use cluster::{Cluster, Command, CommandOutcome, Entry, read_log, write_log};
use i18n::t;

use crate::catalog;
use crate::file::{ClusterSpec, Scenario, ViewSpec};
use crate::read::Invalid;
use crate::session::LessonProgress;

pub use question::{Question, Talk};

/// Maximum length of a link, in characters. Longer runs must be shared as files.
pub const LINK_CHARS_MAX: usize = 200_000;

/// Maximum size of a decompressed payload, in bytes.
pub const UNPACKED_BYTES_MAX: usize = 1 << 20;

const VERSION: char = '1';

/// The length of a [`checksum`].
pub const CHECKSUM_CHARS: usize = 6;

/// A parsed URL fragment.
#[derive(Clone, Debug, PartialEq)]
pub enum Fragment {
    /// The fragment is empty.
    Nothing,
    /// A step of a built-in lesson.
    Lesson {
        /// The address of an existing lesson. See [`catalog`].
        address: Str,
        /// The number of an existing step, starting at 1.
        step: usize,
    },
    /// A share link.
    Share(Box<Share>),
}

/// The contents of a share link.
#[derive(Clone, Debug, PartialEq)]
pub struct Share {
    /// The scenario that the run starts from.
    pub origin: Origin,
    /// The user's commands, in the format of `cluster::write_log`.
    pub log: Str,
    /// The virtual time to open the run at, or `None` for the start.
    pub moment: Option<Duration>,
    /// The diagram to show.
    pub view: Option<ViewSpec>,
    /// The current lesson step, starting at 1.
    pub step: Option<u32>,
    /// The virtual time at which that step opened, or `None` for the start. Without a lesson, the
    /// time from which the opened link plays its history.
    pub opened: Option<Duration>,
    /// The trace hash at `moment`, used to verify that a replay matches the original run.
    pub trace: Option<u64>,
    /// The creation order of the generated names in the log. See [`places`](crate::places()).
    pub places: Vec<u32>,
    /// The outcome of each command in the log at `moment`. Empty if they weren't recorded.
    pub outcomes: Vec<CommandOutcome>,
    /// A question about this moment, and its answer if there is one.
    pub talk: Option<Question>,
    /// The author's name. May be empty.
    pub by: Str,
    /// Progress in the current step. Links meant for other people omit that, so that they don't
    /// reveal answers. They have only the run's releases here, as does a run outside a lesson.
    pub standing: Option<LessonProgress>,
    /// The lesson editor's draft, as JSON. Empty if there is none.
    pub recording: Str,
}

/// The scenario that a shared run starts from.
#[derive(Clone, Debug, PartialEq)]
#[allow(clippy::large_enum_variant, reason = "a run has one, and its fields are part of `Share`")]
pub enum Origin {
    /// A built-in lesson, by address.
    Lesson(Str),
    /// The verbatim text of a scenario or lesson file.
    File(Str),
    /// A cluster configuration and manifests, without a file.
    Bare {
        /// The cluster configuration.
        cluster: ClusterSpec,
        /// The random seed.
        seed: u64,
        /// The manifests to apply at the start, verbatim.
        manifests: Str,
    },
}

impl Origin {
    /// Returns the start of a cluster with the default configuration and a file's manifests.
    /// Fails with the explanation of a YAML error.
    pub fn of_manifests(text: &str) -> Result<Origin, String> {
        manifest::parse(text).map_err(|error| error.explained(text))?;
        Ok(Origin::Bare { cluster: ClusterSpec::default(), seed: 1, manifests: text.into() })
    }

    /// Returns a scenario file that starts the same run.
    pub fn file(&self) -> String {
        match self {
            Origin::Lesson(address) => catalog::text(address).unwrap_or_default(),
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
    /// The fragment isn't an Orrery link.
    #[error("{}", t!("link-error-not-a-link"))]
    NotALink,
    /// The link uses an unsupported format version.
    #[error("{}", t!("link-error-version", version = .0))]
    Version(char),
    /// The link is truncated.
    #[error("{}", t!("link-error-truncated", arrived = .arrived, expected = .expected))]
    Cut {
        /// The actual length, in characters.
        arrived: usize,
        /// The length that the link's header implies.
        expected: usize,
    },
    /// The framing or the checksum is wrong.
    #[error("{}", t!("link-error-checksum"))]
    Damaged,
    /// The link exceeds a limit or has invalid contents, for the given reason.
    #[error("{}", t!("link-error-invalid", reason = .0))]
    Refused(String),
    /// The link refers to an unknown lesson.
    #[error("{}", unknown_lesson(.name, .hint))]
    NoLesson {
        /// The lesson name in the link.
        name: String,
        /// The closest known name, or empty if none is close.
        hint: String,
    },
    /// The lesson exists, but its file couldn't be downloaded.
    #[error("{}", t!("link-error-download", name = .0))]
    Download(String),
    /// The file of the lesson with this name is [withheld](Origin::withheld).
    #[error("{}", t!("link-error-withheld", name = .0))]
    Withheld(String),
    /// The scenario file in the link is invalid.
    #[error("{}", t!("link-error-scenario", reason = .0))]
    Invalid(#[from] Invalid),
}

/// Why the run in a link can't be replayed.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ReplayError {
    /// The command log can't be parsed.
    #[error("{}", t!("replay-error-log", reason = .0))]
    Damaged(String),
    /// The log contains the `panic` command, which exists only to test crash handling.
    #[error("{}", t!("replay-error-crash"))]
    Stops,
    /// The run is longer than 24 hours of virtual time.
    #[error("{}", t!("replay-error-too-long"))]
    Long,
    /// The log entries aren't sorted by time.
    #[error("{}", t!("replay-error-order"))]
    Disordered,
}

/// A rating of how reliably a link of a given length can be shared.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LinkSize {
    /// Works everywhere, including QR codes.
    Green,
    /// Works in most applications.
    Amber,
    /// Some applications truncate it.
    Red,
    /// Many applications truncate it.
    Long,
    /// Too long for a link, so it must be shared as a file.
    File,
}

impl LinkSize {
    /// Rates a link that is `chars` characters long.
    pub fn of(chars: usize) -> LinkSize {
        match chars {
            0..=300 => LinkSize::Green,
            301..=1_900 => LinkSize::Amber,
            1_901..=8_000 => LinkSize::Red,
            8_001..=30_000 => LinkSize::Long,
            _ => LinkSize::File,
        }
    }
}

impl Share {
    /// Maximum virtual time that a link replays.
    pub const RUN_MAX: Duration = Duration::secs(24 * 3_600);

    /// Creates a share for the start of a run, with no actions.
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
            outcomes: Vec::new(),
            talk: None,
            by: Str::default(),
            standing: None,
            recording: Str::default(),
        }
    }

    /// Records a cluster's run so far, with everything that a [`Replayer`](crate::Replayer) uses.
    pub fn of_run(origin: Origin, cluster: &Cluster) -> Share {
        Share {
            log: write_log(cluster.log()).into(),
            moment: Some(cluster.since_start()),
            trace: Some(cluster.trace_hash()),
            places: crate::places(cluster.log(), cluster),
            outcomes: cluster.outcomes(),
            standing: Some(LessonProgress::of_releases(cluster.releases())),
            ..Share::new(origin)
        }
    }

    /// Returns the learner's progress, unless the share has none or only its releases.
    pub fn progress(&self) -> Option<&LessonProgress> {
        self.standing.as_ref().filter(|progress| !progress.has_only_releases)
    }

    /// Returns the learner's progress. If there is none, `initial` becomes it, with the run's releases.
    pub fn progress_or_insert(&mut self, initial: LessonProgress) -> &mut LessonProgress {
        let releases = crate::legacy::saved_releases(self);
        self.standing.take_if(|progress| progress.has_only_releases);
        self.standing.get_or_insert(LessonProgress { releases, ..initial })
    }

    /// Returns the short `#lesson/…` form, or `None` if the share holds more than a built-in lesson
    /// and a step.
    pub fn short(&self) -> Option<String> {
        let Origin::Lesson(address) = &self.origin else { return None };
        let plain = Share { step: self.step, ..Share::new(self.origin.clone()) };
        let step = self.step.filter(|step| *step > 1).map(|step| format!("/{step}"));
        (*self == plain).then(|| format!("#lesson/{address}{}", step.unwrap_or_default()))
    }

    /// Encodes the share as a URL fragment, including the `#`.
    pub fn to_fragment(&self) -> String {
        encode(&fields::write(self))
    }

    /// Like [`Share::to_fragment`], but returns `None` if the link would be too long to open.
    pub fn to_link(&self) -> Option<String> {
        Some(encode(&self.fields_within_limits()?)).filter(|link| link.len() <= LINK_CHARS_MAX)
    }

    /// Returns the uncompressed payload, or `None` if a link with it wouldn't open.
    fn fields_within_limits(&self) -> Option<Vec<u8>> {
        let fields = fields::write(self);
        let fits =
            self.moment.unwrap_or_default() <= Share::RUN_MAX && fields.len() <= UNPACKED_BYTES_MAX;
        fits.then_some(fields)
    }

    /// Returns the commands to replay and the time at which the replay ends.
    pub fn run(&self) -> Result<(Vec<Entry>, Instant), ReplayError> {
        self.run_within(Share::RUN_MAX)
    }

    /// Like [`Share::run`], with another limit on the run's virtual time.
    pub fn run_within(&self, max: Duration) -> Result<(Vec<Entry>, Instant), ReplayError> {
        let log = read_log(&self.log).map_err(|why| ReplayError::Damaged(why.to_string()))?;
        if log.iter().any(|entry| matches!(entry.command, Command::Panic(_))) {
            return Err(ReplayError::Stops);
        }
        if !log.is_sorted_by_key(|entry| entry.at) {
            return Err(ReplayError::Disordered);
        }
        let moment = Instant::START + self.moment.unwrap_or_default();
        let end = log.last().map_or(moment, |last| last.at.max(moment));
        if end - Instant::START > max {
            return Err(ReplayError::Long);
        }
        Ok((log, end))
    }

    /// Loads the scenario that the run starts from.
    pub fn scenario(&self) -> Result<Scenario, LinkError> {
        if let Some(name) = self.origin.withheld_lesson() {
            return Err(LinkError::Withheld(name.into()));
        }

        match &self.origin {
            Origin::Lesson(address) => catalog::lesson(address).ok_or_else(|| no_lesson(address)),
            Origin::File(text) => Ok(Scenario::parse(text)?),
            Origin::Bare { cluster, seed, manifests } => {
                Ok(Scenario::bare(cluster.clone(), *seed, manifests.clone()))
            }
        }
    }
}

fn encode(fields: &[u8]) -> String {
    let payload = URL_SAFE_NO_PAD.encode(compress::deflate(fields));
    let body = format!("{VERSION}{}.{payload}", payload.len());
    format!("#{body}.{}", checksum(&body))
}

/// Parses a fragment, with or without the `#`. For any input, the work is bounded by
/// `LINK_CHARS_MAX` and `UNPACKED_BYTES_MAX`.
pub fn parse_fragment(text: &str) -> Result<Fragment, LinkError> {
    let text = text.trim();
    let (_, text) = protocol::Mode::split(text.strip_prefix('#').unwrap_or(text));
    if text.is_empty() {
        return Ok(Fragment::Nothing);
    }
    if text.len() > LINK_CHARS_MAX {
        return Err(LinkError::Refused(t!("link-reason-too-long", max = LINK_CHARS_MAX)));
    }
    let text = trim_punctuation(text);
    match text.strip_prefix("lesson/") {
        Some(rest) => lesson(rest),
        None => share(text).map(|share| Fragment::Share(Box::new(share))),
    }
}

/// Strips trailing punctuation that was copied with a link, such as a period, a bracket or a
/// percent-encoded quote.
fn trim_punctuation(mut text: &str) -> &str {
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
    let Some(lesson) = catalog::lesson(name) else { return Err(no_lesson(name)) };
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
    if catalog::exists(name) {
        return LinkError::Download(name.to_owned());
    }
    let near = catalog::names().map(|known| (edit_distance(known, name), known));
    let hint = match near.min().filter(|(distance, _)| *distance <= 4) {
        Some((_, known)) => known.to_owned(),
        None => String::new(),
    };
    LinkError::NoLesson { name: name.chars().take(63).collect(), hint }
}

fn share(text: &str) -> Result<Share, LinkError> {
    let payload = unwrap_payload(text.trim_end_matches('/'))?;
    let packed = URL_SAFE_NO_PAD.decode(payload).map_err(|_| LinkError::Damaged)?;
    let unpacked = compress::inflate(&packed, UNPACKED_BYTES_MAX)
        .map_err(|reason| LinkError::Refused(reason.to_owned()))?;

    let share = fields::read(&unpacked).map_err(LinkError::Refused)?;
    if let Origin::Lesson(address) = &share.origin
        && !catalog::is_address(address)
    {
        return Err(LinkError::Refused(t!("link-reason-lesson-name").into()));
    }
    Ok(share)
}

/// Checks a link's version, length and checksum, and returns the payload between them.
fn unwrap_payload(text: &str) -> Result<&str, LinkError> {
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
    let is_framed = bytes[head - 1] == b'.' && bytes[head + length] == b'.';
    if !is_framed || text.len() > expected || !text.is_ascii() {
        return Err(LinkError::Damaged);
    }

    let body = &text[..head + length];
    if checksum(body) != text[head + length + 1..] {
        return Err(LinkError::Damaged);
    }
    Ok(&body[head..])
}

/// Returns the six-character checksum of `text`: its CRC-32 in base64url.
pub fn checksum(text: &str) -> String {
    URL_SAFE_NO_PAD.encode(crc32(text.as_bytes()).to_be_bytes())
}

/// Computes the CRC-32 used by zip files.
fn crc32(bytes: &[u8]) -> u32 {
    !bytes.iter().fold(!0u32, |crc, byte| {
        (0..8).fold(crc ^ u32::from(*byte), |crc, _| {
            if crc & 1 == 1 { (crc >> 1) ^ 0xedb8_8320 } else { crc >> 1 }
        })
    })
}

#[cfg(test)]
mod tests;
