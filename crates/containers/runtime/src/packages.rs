//! Simulates the package managers of Debian and Alpine.
//!
//! An installation writes a placeholder for each of a package's programs. Those that the simulator
//! has then run, and any other name counts as an unknown program.
//!
//! Known deviations:
//! - Nothing is downloaded, so any package installs, without a network and without `apt-get update`.
//!   Each installation is an assumption, which names the packages whose programs the simulator lacks.
//! - Nothing is upgraded or removed. Removing a program that the simulator has is an assumption.

use base::Duration;
use base::words::is_among;
use shell::commands::INSTALLED;
use shell::{Files, ProgramAction};
use software::assumption::Assumption;
use software::database::client::Client;
use software::startup::make_dirs;

use crate::resolve::tools::is_simulated_tool;

/// The commands of the package managers.
pub const MANAGERS: [&str; 3] = ["apk", "apt", "apt-get"];

const LISTS_DIRECTORY: &str = "/var/lib/apt/lists";
/// A file that `apt-get update` leaves, and that images delete with the lists of packages.
const LISTS_MARKER: &str = "/var/lib/apt/lists/lock";
/// The options whose value is the next word.
const VALUE_OPTIONS: &str = "-o -t -X --option --repository --target-release --virtual";
/// Common packages that have no program.
const WITHOUT_PROGRAMS: &str = "apt-transport-https bash-completion ca-certificates tzdata";
/// The programs of the packages that aren't named after their only one. A trailing `*` matches any suffix.
const PROGRAMS: [(&str, &str); 16] = [
    ("amqp-tools", "amqp-declare-queue amqp-publish amqp-consume"),
    ("bind* dnsutils", "dig nslookup host"),
    ("busybox-extras inetutils-telnet", "telnet"),
    ("default-mysql-client mariadb-client mysql-client", "mysql mysqladmin mysqldump"),
    ("gettext*", "envsubst"),
    ("inetutils-ping iputils*", "ping"),
    ("iproute*", "ip ss"),
    ("iptables", "iptables iptables-save"),
    ("nano vim*", "vi vim nano"),
    ("ncat netcat* nmap-ncat", "nc netcat"),
    ("net-tools", "netstat ifconfig route"),
    ("nodejs", "node"),
    ("postgresql-client*", "psql pg_isready"),
    ("procps*", "ps top free uptime watch pgrep pkill pidof"),
    ("psmisc", "killall"),
    ("redis-tools", "redis-cli"),
];

/// What a package manager is asked to do.
pub enum Request<'a> {
    /// Download the list of packages.
    Update,
    /// Install these packages, each as `NAME` or `NAME=VERSION`.
    Install(Vec<&'a str>),
    /// Remove these packages.
    Remove(Vec<&'a str>),
    /// Anything else.
    Other,
}

impl<'a> Request<'a> {
    /// Parses a command line, which starts with one of [`MANAGERS`].
    pub fn parse(words: &'a [String]) -> Request<'a> {
        let mut operands = Vec::new();
        let mut rest = words[1..].iter().map(String::as_str);
        while let Some(word) = rest.next() {
            if is_among(word, VALUE_OPTIONS) {
                rest.next();
            } else if !word.starts_with('-') {
                operands.push(word);
            }
        }

        match operands.split_first() {
            Some((&"update", _)) => Request::Update,
            Some((&("add" | "install"), packages)) => Request::Install(packages.to_vec()),
            Some((&("del" | "purge" | "remove"), packages)) => Request::Remove(packages.to_vec()),
            _ => Request::Other,
        }
    }
}

/// Returns a package's name without the version that may follow it.
pub fn without_version(package: &str) -> &str {
    package.split(['=', '~', '<', '>']).next().unwrap_or(package)
}

/// Returns the programs of a package, as far as they are known.
pub fn programs(package: &str) -> Vec<&str> {
    let matches = |pattern: &str| images::tags::matches_wildcard(pattern, package);
    match PROGRAMS.iter().find(|(patterns, _)| patterns.split(' ').any(matches)) {
        Some((_, programs)) => programs.split(' ').collect(),
        None if is_among(package, WITHOUT_PROGRAMS) => Vec::new(),
        None => vec![package],
    }
}

/// Returns whether a container can run one of a package's programs.
fn has_simulated_program(package: &str) -> bool {
    programs(package)
        .iter()
        .any(|name| is_simulated_tool(name) || nodejs::knows(name) || Client::find(name).is_some())
}

/// Runs a package manager in a container.
pub(crate) fn run(
    manager: &str,
    words: &[String],
    container: &str,
    compat: compat::Compat,
    files: &mut Files<'_>,
    assumed: &mut Vec<Assumption>,
) -> ProgramAction {
    let is_apk = manager == "apk";
    match Request::parse(words) {
        Request::Install(packages) => {
            return install(is_apk, &packages, container, compat, files, assumed);
        }
        Request::Update if !is_apk => return update_lists(files),
        Request::Remove(mut packages) => {
            packages.retain(|package| has_simulated_program(package));
            if !packages.is_empty() {
                let list = packages.join(", ");
                assumed.push(Assumption::from(format!(
                    "The simulator doesn't remove {list} from container {container}. On a real cluster, a later \
                     use fails."
                )));
            }
        }
        Request::Update | Request::Other => {}
    }
    prints(if is_apk { "OK: 8 MiB in 16 packages\n" } else { "" })
}

fn update_lists(files: &mut Files<'_>) -> ProgramAction {
    // Without the permission for this, the installation fails too, and says why.
    let _ = make_dirs(files, LISTS_DIRECTORY).and_then(|()| files.write(LISTS_MARKER, "", false));
    files.set_failure(None);
    prints("Reading package lists...\n")
}

fn install(
    is_apk: bool,
    packages: &[&str],
    container: &str,
    compat: compat::Compat,
    files: &mut Files<'_>,
    assumed: &mut Vec<Assumption>,
) -> ProgramAction {
    let names: Vec<&str> = packages.iter().map(|package| without_version(package)).collect();
    for name in &names {
        if let Err(why) = write_placeholders(name, files)
            && (!is_apk || compat.has(compat::Change::ProgramErrors))
        {
            return locked(is_apk, why);
        }
    }

    let (simulated, lacking): (Vec<&str>, Vec<&str>) =
        names.iter().partition(|name| programs(name).is_empty() || has_simulated_program(name));
    let mut statement = format!(
        "The simulator downloads no packages for container {container}, and assumes that the package repository \
         is reachable and has them."
    );
    let mut err = String::new();
    if !lacking.is_empty() {
        let list = lacking.join(", ");
        statement += &format!(" The programs of {list} aren't run.");
        err = format!(
            "orrery: the simulator doesn't have the programs of {list}, and assumes that the installation works.\n"
        );
    }
    if !is_apk && files.node(LISTS_MARKER).is_none() {
        statement += " In most images, the installation fails unless apt-get update runs first.";
    }
    assumed.push(statement.into());

    ProgramAction::Ends { after: Duration::ZERO, out: progress(is_apk, &simulated), err, status: 0 }
}

fn write_placeholders(package: &str, files: &mut Files<'_>) -> Result<(), &'static str> {
    // A package without programs still has files that the simulator doesn't know.
    let mut names = programs(package);
    if names.is_empty() {
        names.push(package);
    }
    names.iter().try_for_each(|name| files.write(&format!("/usr/bin/{name}"), INSTALLED, false))
}

/// Returns what a package manager prints while it installs packages.
fn progress(is_apk: bool, packages: &[&str]) -> String {
    if !is_apk {
        let lines: String =
            packages.iter().map(|name| format!("Setting up {name} ...\n")).collect();
        return format!("Reading package lists...\nBuilding dependency tree...\n{lines}");
    }

    let count = packages.len();
    let mut text = String::from(
        "fetch https://dl-cdn.alpinelinux.org/alpine/v3.23/main/x86_64/APKINDEX.tar.gz\n",
    );
    for (index, name) in packages.iter().enumerate() {
        text += &format!("({}/{count}) Installing {name}\n", index + 1);
    }
    text + &format!("OK: {} MiB in {} packages\n", 8 + count, 16 + count)
}

/// Fails as a package manager does without root, or on a read-only filesystem.
fn locked(is_apk: bool, why: &str) -> ProgramAction {
    let (message, status) = if is_apk {
        (format!("ERROR: Unable to lock database: {why}\n"), 99)
    } else {
        (format!("E: Could not open lock file /var/lib/dpkg/lock-frontend - open ({why})\n"), 100)
    };
    ProgramAction::failure(Duration::ZERO, message, status)
}

fn prints(text: &str) -> ProgramAction {
    ProgramAction::success(Duration::ZERO, text.to_string())
}
