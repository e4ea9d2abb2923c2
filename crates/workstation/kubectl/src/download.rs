//! Why a command didn't get a file from the real network.

use std::fmt;

/// The reason that a download failed. Saved runs contain its [code](DownloadError::code).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DownloadError {
    /// The program runs where nothing is ever downloaded, such as in a Pod.
    NoNetwork,
    /// The host application didn't download the file before the command started.
    NotRequested,
    /// The same for an asset of a GitHub release, which a web page can't download at all.
    ReleaseAsset,
    /// The user didn't allow the request.
    Declined,
    /// The address isn't HTTPS, or has credentials.
    Address,
    /// The site doesn't allow requests to other hosts.
    TurnedOff,
    /// The server responded with this error status.
    Status(u16),
    /// The response is over the size limit.
    TooLarge,
    /// The response didn't arrive within the time limit.
    Slow,
    /// The browser got no response, or one without a CORS header. It doesn't say which.
    Cors,
    /// The request got no response.
    Unreachable,
    /// The address is a page of GitHub that isn't a file.
    NotAFile,
    /// The address isn't one of a repository, or the response isn't an archive or listing.
    NotARepository,
    /// The request to GitHub got no response that the browser may read. A refusal without a CORS
    /// header looks the same as a lost connection.
    Unanswered,
    /// This IP address has used up its hourly requests to GitHub's API.
    RateLimited {
        /// The time until the limit resets, if the response states it.
        minutes: Option<u16>,
    },
    /// The host has refused the request because of any other rate limit.
    Throttled {
        /// The time to wait, if the response states it.
        minutes: Option<u16>,
    },
    /// The repository has too many files, or GitHub has truncated its listing.
    TooManyFiles,
    /// A path in an archive or listing leaves its folder.
    UnsafePath,
    /// The file differs from what its listing or a link says.
    Changed,
}

/// The codes of the errors that have no number. `web/storage/remote.js` reports the same words.
const CODES: [(&str, DownloadError); 18] = [
    ("no-network", DownloadError::NoNetwork),
    ("not-requested", DownloadError::NotRequested),
    ("release-asset", DownloadError::ReleaseAsset),
    ("declined", DownloadError::Declined),
    ("address", DownloadError::Address),
    ("off", DownloadError::TurnedOff),
    ("large", DownloadError::TooLarge),
    ("slow", DownloadError::Slow),
    ("cors", DownloadError::Cors),
    ("unreachable", DownloadError::Unreachable),
    ("raw", DownloadError::NotAFile),
    ("repository", DownloadError::NotARepository),
    ("unanswered", DownloadError::Unanswered),
    ("limited", DownloadError::RateLimited { minutes: None }),
    ("throttled", DownloadError::Throttled { minutes: None }),
    ("truncated", DownloadError::TooManyFiles),
    ("path", DownloadError::UnsafePath),
    ("changed", DownloadError::Changed),
];

impl DownloadError {
    /// Returns the error for a resource that the host application hasn't downloaded.
    pub fn not_requested(resource: &str) -> DownloadError {
        let is_release_asset = resource.starts_with("https://github.com/")
            && ["/releases/download/", "/releases/latest/download/"]
                .iter()
                .any(|part| resource.contains(part));
        if is_release_asset { DownloadError::ReleaseAsset } else { DownloadError::NotRequested }
    }

    /// Returns the error as one word. For `Status`, that is the number. A rate limit's minutes follow
    /// a hyphen, as in `limited-12`.
    pub fn code(self) -> String {
        match self {
            DownloadError::Status(status) => status.to_string(),
            DownloadError::RateLimited { minutes: Some(minutes) } => format!("limited-{minutes}"),
            DownloadError::Throttled { minutes: Some(minutes) } => format!("throttled-{minutes}"),
            _ => {
                let row = CODES.iter().find(|(_, error)| *error == self);
                row.map_or("", |(code, _)| code).into()
            }
        }
    }

    /// Parses a [code](DownloadError::code). An unknown one is `Unreachable`.
    pub fn from_code(code: &str) -> DownloadError {
        if let Some((_, error)) = CODES.iter().find(|(known, _)| *known == code) {
            return *error;
        }

        match code.split_once('-') {
            Some(("limited", wait)) => DownloadError::RateLimited { minutes: wait.parse().ok() },
            Some(("throttled", wait)) => DownloadError::Throttled { minutes: wait.parse().ok() },
            _ => code.parse().map_or(DownloadError::Unreachable, DownloadError::Status),
        }
    }
}

/// Says when to try again.
fn retry_time(minutes: Option<u16>) -> String {
    match minutes {
        None => "later".into(),
        Some(1) => "in 1 minute".into(),
        Some(minutes) => format!("in {minutes} minutes"),
    }
}

impl fmt::Display for DownloadError {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(match self {
            DownloadError::Status(status) => {
                return write!(formatter, "the server responded with status {status}");
            }
            DownloadError::NoNetwork => "there is no internet access here",
            DownloadError::NotRequested => {
                "this command has no internet access; in the browser, run it on a line of its own \
                 (on a slide, press / and type it), and with `orrery run`, add --allow-downloads"
            }
            DownloadError::ReleaseAsset => {
                "this command has no internet access, and GitHub doesn't let web pages read release \
                 assets; in the browser, download the file yourself and drop it on the page, and with \
                 `orrery run`, add --allow-downloads"
            }
            DownloadError::Declined => "you didn't allow the download",
            DownloadError::Address => {
                "the simulator downloads only from https:// addresses without a user name or password"
            }
            DownloadError::TurnedOff => {
                "this site doesn't download from other hosts; download the file yourself and drop \
                 it on the page"
            }
            DownloadError::TooLarge => {
                "the download is over the simulator's limit of 3 MB for a file, or 32 MiB for a \
                 repository's archive"
            }
            DownloadError::Slow => "the download took more than 20 seconds",
            DownloadError::Cors => {
                "the host is unreachable, or doesn't let web pages read the file (CORS), for which it \
                 must send \"Access-Control-Allow-Origin: *\"; download the file yourself and drop \
                 it on the page"
            }
            DownloadError::Unreachable => "the host is unreachable",
            DownloadError::NotAFile => {
                "GitHub lets web pages read only the files in a repository (CORS), not its pages or \
                 release assets; download the file yourself and drop it on the page"
            }
            DownloadError::NotARepository => {
                "the address isn't a GitHub repository, a zip or tar.gz archive, or an \
                 orrery-files.json listing"
            }
            DownloadError::Unanswered => {
                "GitHub is unreachable, or is limiting requests from your network, and the browser \
                 doesn't say which; check your connection, or try again later"
            }
            DownloadError::RateLimited { minutes } => {
                return write!(
                    formatter,
                    "GitHub's limit of 60 API requests an hour for your network's IP address is \
                     used up; try again {}, or download the repository as a ZIP file and drop it on \
                     the page",
                    retry_time(*minutes)
                );
            }
            DownloadError::Throttled { minutes } => {
                return write!(
                    formatter,
                    "the host is limiting requests from your network; try again {}",
                    retry_time(*minutes)
                );
            }
            DownloadError::TooManyFiles => {
                "the repository has too many files to list; use the address of one of its folders"
            }
            DownloadError::UnsafePath => "the repository has a path that leaves its folder",
            DownloadError::Changed => "the file has changed since it was listed",
        })
    }
}

impl std::error::Error for DownloadError {}
