//! `orrery lesson grade`: grades student submissions by replaying them.

use std::path::{Path, PathBuf};
use std::process::ExitCode;

use anyhow::{Result, anyhow, ensure};
use cluster::download::Request;
use grading::{Assignment, Grader, Rows, Submission, Unavailable, table, transcripts};
use protocol::{ClassReport, FROM};
use scenario::catalog;

/// Arguments of `orrery lesson grade`.
#[derive(clap::Args)]
pub struct Args {
    /// Files that contain submission codes, or - for stdin. Other text in them is ignored.
    #[arg(required = true)]
    files: Vec<PathBuf>,
    /// Print the results as CSV.
    #[arg(long)]
    csv: bool,
    /// What was assigned: a class link, a lesson or course file, or a built-in lesson. Without it,
    /// each submission is graded against the lesson that it contains.
    #[arg(long, value_name = "LINK|FILE|NAME")]
    assigned: Option<String>,
    /// Download the lessons that --assigned names by URL, with curl.
    #[arg(long, requires = "assigned")]
    allow_downloads: bool,
    /// Also print each student's commands and their output.
    #[arg(long, conflicts_with = "csv")]
    transcripts: bool,
}

/// Grades all submission codes in the files and prints the results.
pub fn main(args: &Args) -> Result<ExitCode> {
    let mut text = String::new();
    for file in &args.files {
        // Codes have their own checksums, and may be in a binary file such as a saved email.
        let contents = manifest::decode(&crate::files::read_bytes(file)?);
        if args.files.len() > 1 && Submission::read_all(&contents).is_empty() {
            eprintln!("warning: {} has no submission code", file.display());
        }
        text.extend([&contents, "\n"]);
    }

    let assignment =
        args.assigned.as_ref().map(|assigned| assignment(assigned, args.allow_downloads));
    let report = repeat(&text, assignment.transpose()?.as_ref())?;
    ensure!(
        !report.all.is_empty(),
        "no submissions found; a submission code starts with \"handin:\""
    );

    print!("{}", if args.csv { report.csv.clone() } else { table(&report) });
    if args.transcripts {
        print!("{}", transcripts(&report));
    }
    Ok(ExitCode::SUCCESS)
}

/// Resolves the value of `--assigned`.
fn assignment(assigned: &str, allows_downloads: bool) -> Result<Assignment> {
    let path = Path::new(assigned);
    let is_file = path.is_file();
    let link = if is_file {
        let name = path.file_name().unwrap_or_default();
        format!("{FROM}{}", base::url::percent_encode(name.as_encoded_bytes()))
    } else if catalog::exists(assigned) {
        format!("#lesson/{assigned}")
    } else {
        ensure!(
            assigned.contains('#'),
            "--assigned: {assigned} isn't a class link, a file or a built-in lesson"
        );
        assigned.to_owned()
    };

    let read = |url: &str| -> Result<Vec<u8>> {
        if is_file && !url.contains("://") {
            let path = path
                .with_file_name(&*percent_encoding::percent_decode_str(url).decode_utf8_lossy());
            return Ok(crate::files::text_of(&path)?.into_bytes());
        }
        ensure!(
            allows_downloads,
            "the assignment needs {url}; add --allow-downloads, or name a local copy"
        );
        let request = Request {
            url: url.into(),
            bytes_max: manifest::TEXT_BYTES_MAX as u32,
            is_immutable: false,
        };
        crate::download::send(&request).map_err(|error| anyhow!("can't download {url}: {error}"))
    };
    Assignment::resolve(&link, &mut |url| read(url).map_err(|error| format!("{error:#}").into()))
        .map_err(|error| match error {
            Unavailable::Failed(reason) => anyhow!("--assigned: {reason}"),
            Unavailable::Pending => unreachable!("files are read synchronously"),
        })
}

/// Grades all submission codes in `text`, in parallel.
pub fn repeat(text: &str, assignment: Option<&Assignment>) -> Result<ClassReport> {
    let threads = std::thread::available_parallelism().map_or(1, usize::from);
    let part = |first| {
        let mut grader = Grader::part(text, version::VERSION, first, threads)
            .with_assignment(assignment.cloned());
        while grader.work() {}
        grader.into_rows()
    };
    let parts = std::thread::scope(|scope| {
        let started: Vec<_> = (0..threads).map(|first| scope.spawn(move || part(first))).collect();
        started.into_iter().map(|part| part.join()).collect::<Result<Vec<Rows>, _>>()
    });
    let parts = parts.map_err(|_| anyhow!("a submission crashed the simulator"))?;
    Ok(Rows::join(parts).report())
}
