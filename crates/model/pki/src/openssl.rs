//! Simulates the `openssl` subcommands that create and inspect keys, requests and certificates.
//!
//! The output is valid PEM, so real tools can parse it, but they reject its signatures.
//!
//! Known deviations:
//! - Every key looks like a 2048-bit RSA key and has no passphrase.
//! - `req` doesn't print its prompts for piped answers, and drops a request's extra attributes.
//! - Only the subject, alternative names and `CA:TRUE` are read from a configuration file, in any
//!   section.
//! - `-text` omits key and signature values, and unsupported extensions.

mod error;
mod make;
mod show;
#[cfg(test)]
mod tests;

use base::{Instant, Rng};
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;

pub use error::OpensslError;
pub use make::{QUESTIONS, Question};
pub use show::date;

/// The environment of an `openssl` command.
pub struct OpensslEnv<'a> {
    /// The current virtual time.
    pub now: Instant,
    /// The random number generator for keys and serial numbers.
    pub rng: Rng,
    /// Reads a file; `-` is the standard input.
    pub read: &'a dyn Fn(&str) -> Option<String>,
}

/// The output of an `openssl` command.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct Made {
    /// The text for stdout.
    pub out: String,
    /// The paths and contents of the files to write.
    pub files: Vec<(String, String)>,
}

/// The flags that take no value. All others take one.
const SWITCHES: &str = "new x509 nodes noenc noout text subject issuer dates startdate enddate serial \
    req CAcreateserial sha256 sha384 sha512 genkey batch base64 hex d A verify traditional pubout \
    pubkey check quiet utf8";
/// The maximum number of bytes that `openssl rand` generates.
const RANDOM_MAX: usize = 4_096;

/// Runs an `openssl` command. After an error, it exits with code 1.
pub fn run(args: &[&str], env: OpensslEnv<'_>) -> Result<Made, OpensslError> {
    let (command, rest) = args.split_first().unwrap_or((&"", &[]));
    let mut call = Call { flags: flags(rest), env, made: Made::default() };
    match *command {
        "genrsa" | "genpkey" | "ecparam" => make::key(&mut call).map(drop),
        "req" => make::req(&mut call),
        "x509" if call.has("req") => make::sign(&mut call),
        "x509" => show::x509(&mut call),
        "verify" => show::verify(&mut call),
        "rand" => rand(&mut call),
        "base64" => base64(&mut call),
        "version" => call.put("out", "OpenSSL 3.5.1 1 Jul 2025\n".into()),
        _ => Err(
            "openssl: the simulator supports only genrsa, genpkey, ecparam, req, x509, verify, \
                  s_client, rand, base64 and version\n"
                .into(),
        ),
    }?;
    Ok(call.made)
}

/// Parses arguments into flag and value pairs. Positional arguments get an empty name.
fn flags<'a>(args: &[&'a str]) -> Vec<(&'a str, &'a str)> {
    let (mut args, mut all) = (args.iter().copied(), Vec::new());
    while let Some(arg) = args.next() {
        let name = arg.trim_start_matches('-');
        all.push(match name.split_once('=') {
            _ if name == arg => ("", arg),
            Some(both) => both,
            None if SWITCHES.split_whitespace().any(|switch| switch == name) => (name, ""),
            None => (name, args.next().unwrap_or_default()),
        });
    }
    all
}

/// The state of a running command.
struct Call<'a> {
    flags: Vec<(&'a str, &'a str)>,
    env: OpensslEnv<'a>,
    made: Made,
}

impl<'a> Call<'a> {
    fn value(&self, name: &str) -> Option<&'a str> {
        self.flags.iter().rfind(|flag| flag.0 == name).map(|flag| flag.1)
    }

    fn has(&self, name: &str) -> bool {
        self.value(name).is_some()
    }

    fn read(&self, path: &str) -> Result<String, OpensslError> {
        (self.env.read)(path).ok_or_else(|| OpensslError::MissingFile(path.into()))
    }

    /// Parses the file named by `flag`, or stdin. `what` names the expected content in errors.
    fn load<T>(
        &self,
        flag: &str,
        what: &str,
        read: fn(&str) -> Option<T>,
    ) -> Result<T, OpensslError> {
        let path = self.value(flag);
        read(&self.read(path.unwrap_or("-"))?).ok_or_else(|| {
            format!("Could not find {what} from {}\n", path.unwrap_or("<stdin>")).into()
        })
    }

    /// Writes to the file named by `flag`, or to stdout.
    fn put(&mut self, flag: &str, text: String) -> Result<(), OpensslError> {
        match self.value(flag).filter(|path| !matches!(*path, "-" | "/dev/stdout")) {
            None => self.made.out += &text,
            // A key and its certificate may share a file.
            Some(path) => match self.made.files.iter_mut().find(|file| file.0 == path) {
                Some(file) => file.1 += &text,
                None => self.made.files.push((path.into(), text)),
            },
        }
        Ok(())
    }

    fn random_bytes(&mut self, count: usize) -> Vec<u8> {
        (0..count).map(|_| self.env.rng.below(256) as u8).collect()
    }
}

fn rand(call: &mut Call<'_>) -> Result<(), OpensslError> {
    let count = call.value("").and_then(|count| count.parse().ok()).filter(|n| *n <= RANDOM_MAX);
    let bytes = call.random_bytes(count.ok_or("rand: name a number of bytes, 4096 at most\n")?);
    let text = match call.has("base64") {
        true => crate::wrapped(&bytes),
        false => bytes.iter().map(|byte| format!("{byte:02x}")).collect::<String>() + "\n",
    };
    call.put("out", text)
}

fn base64(call: &mut Call<'_>) -> Result<(), OpensslError> {
    let text = call.read(call.value("in").unwrap_or("-"))?;
    let text = if call.has("d") {
        let bytes = STANDARD.decode(text.split_whitespace().collect::<String>());
        String::from_utf8_lossy(&bytes.map_err(|_| "error reading input file\n")?).into_owned()
    } else if call.has("A") {
        STANDARD.encode(text)
    } else {
        crate::wrapped(text.as_bytes())
    };
    call.put("out", text)
}
