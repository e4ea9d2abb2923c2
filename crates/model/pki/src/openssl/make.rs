//! The `openssl` subcommands that create keys, requests and certificates.

use base::Duration;

use super::{Call, OpensslError, show};
use crate::issue::{Signer, Terms, signed};
use crate::key::Key;
use crate::{AlternativeName, CERTIFICATE, Certificate, Name, REQUEST, Request, to_pem};

const DAYS: i64 = 30;
/// The maximum validity in days, which keeps the expiration year at four digits.
const DAYS_MAX: i64 = 365_000;
const DAY: i64 = 86_400;

/// A part of the subject that `req` asks for.
pub struct Question {
    /// The attribute's short name, such as `CN`.
    pub field: &'static str,
    /// The prompt, without the default.
    pub text: &'static str,
    /// The value of an empty answer.
    pub default: &'static str,
}

const fn question(field: &'static str, text: &'static str, default: &'static str) -> Question {
    Question { field, text, default }
}

/// The questions of OpenSSL's standard configuration, in order.
pub const QUESTIONS: [Question; 7] = [
    question("C", "Country Name (2 letter code)", "AU"),
    question("ST", "State or Province Name (full name)", "Some-State"),
    question("L", "Locality Name (eg, city)", ""),
    question("O", "Organization Name (eg, company)", "Internet Widgits Pty Ltd"),
    question("OU", "Organizational Unit Name (eg, section)", ""),
    question("CN", "Common Name (e.g. server FQDN or YOUR name)", ""),
    question("emailAddress", "Email Address", ""),
];

/// Generates a key and writes it to the command's output.
pub(super) fn key(call: &mut Call<'_>) -> Result<Key, OpensslError> {
    let key = Key::from_seed(&call.random_bytes(32));
    let is_beside = ["newkey", "new", "x509"].iter().any(|flag| call.has(flag));
    call.put(if is_beside { "keyout" } else { "out" }, key.to_pem())?;
    Ok(key)
}

/// Runs `req`, which creates a request or a self-signed certificate, or prints a request.
pub(super) fn req(call: &mut Call<'_>) -> Result<(), OpensslError> {
    if !["newkey", "new", "x509", "key"].iter().any(|flag| call.has(flag)) {
        return show::req(call);
    }
    let config = settings(call, "config")?;
    let subject = match call.value("subj") {
        Some(text) => Name::parse(text.strip_prefix('/').ok_or(SUBJECT)?.split('/')),
        None => Name::parse(config.lines()),
    };
    let names = names(&config)?;
    let key = match call.has("key") {
        true => call.load("key", "private key", Key::of_pem)?,
        false => key(call)?,
    };
    let is_given = !subject.0.is_empty() || call.has("subj");
    let subject = if is_given { subject } else { prompted(call)? };
    let request = Request::new(subject, &key, names);
    if call.has("x509") {
        // OpenSSL's default configuration creates a CA certificate.
        return certify(call, &request, !config.contains("CA:FALSE"));
    }
    call.put("out", to_pem(&request.write(), REQUEST))
}

/// Builds the subject from the answers to `req`'s prompts. An empty line takes the default of
/// OpenSSL's standard configuration, and a dot omits the field.
fn prompted(call: &Call<'_>) -> Result<Name, OpensslError> {
    let input = if call.has("batch") { "\n".repeat(QUESTIONS.len()) } else { call.read("-")? };
    let mut answers = input.lines();
    let mut subject = Name::default();
    for Question { field, default, .. } in QUESTIONS {
        let answer = answers.next().ok_or(OpensslError::NoAnswers)?;
        let value = if answer.is_empty() { default } else { answer };
        if !matches!(value, "" | ".") {
            subject.0.push((field, value.to_owned()));
        }
    }
    if subject.0.is_empty() {
        Err("Error: No objects specified in config file\n".into())
    } else {
        Ok(subject)
    }
}

const SUBJECT: &str = "req: subject name is expected to be in the format \
    /type0=value0/type1=value1/type2=... where characters may be escaped by \\.\n";

/// Runs `x509 -req`, which signs a request.
pub(super) fn sign(call: &mut Call<'_>) -> Result<(), OpensslError> {
    let read = |text: &str| Request::of_pem(text.as_bytes());
    let mut request = call.load("in", "certificate request", read)?;
    let config = settings(call, "extfile")?;
    // As in OpenSSL, requested extensions such as alternative names are dropped without
    // `-copy_extensions`.
    if !matches!(call.value("copy_extensions"), Some("copy" | "copyall")) {
        request = request.with_names(names(&config)?);
    }
    if !["CA", "signkey", "key"].iter().any(|flag| call.has(flag)) {
        return Err(
            "We need a private key to sign with, use -key or -CAkey or -CA with private key\n"
                .into(),
        );
    }
    certify(call, &request, config.contains("CA:TRUE"))
}

/// Issues a certificate for a request, signed by the given CA or else self-signed.
fn certify(call: &mut Call<'_>, request: &Request, is_authority: bool) -> Result<(), OpensslError> {
    let days = call.value("days").map_or(Ok(DAYS), str::parse::<i64>).ok();
    let days =
        days.filter(|days| (-1..=DAYS_MAX).contains(days)).ok_or("Invalid number of days\n")?;
    let signer = match call.has("CA") {
        true => authority(call)?,
        false => Signer { name: request.subject.clone(), key: Some(request.key_der.clone()) },
    };
    let (serial, now) = (call.random_bytes(19), call.env.now);
    let not_after = now + Duration::secs(days * DAY);
    let terms = Terms { serial: &serial, not_before: now, not_after, usages: &[] };
    call.put("out", to_pem(&signed(request, &terms, is_authority, &signer), CERTIFICATE))
}

fn authority(call: &Call<'_>) -> Result<Signer, OpensslError> {
    let ca = call.load("CA", "CA certificate", |text| Certificate::of_pem(text.as_bytes()))?;
    let flag = if call.has("CAkey") { "CAkey" } else { "CA" };
    if call.load(flag, "CA private key", Key::of_pem)?.public() != ca.key_der {
        return Err("CA certificate and CA private key do not match\n".into());
    }

    let is_cluster_ca = ca.key_der == crate::issue::cluster_key().public();
    Ok(Signer { name: ca.subject, key: (!is_cluster_ca).then_some(ca.key_der) })
}

/// Returns the configuration file named by `flag`, plus any `-addext` lines.
fn settings(call: &Call<'_>, flag: &str) -> Result<String, OpensslError> {
    let mut text = call.value(flag).map_or(Ok(String::new()), |path| call.read(path))?;
    let added = call.flags.iter().filter(|(name, _)| *name == "addext");
    added.for_each(|(_, line)| text.extend(["\n", line]));
    Ok(text)
}

/// Parses the alternative names in a configuration: `subjectAltName = DNS:a,IP:10.0.0.1` or `DNS.1
/// = a`.
fn names(config: &str) -> Result<Vec<AlternativeName>, String> {
    let mut pairs = Vec::new();
    for (key, value) in config.lines().filter_map(|line| line.split_once('=')) {
        let (key, value) = (key.trim(), value.trim());
        if key == "subjectAltName" && !value.starts_with('@') {
            let each = value.split(',').map(str::trim).filter(|name| *name != "critical");
            pairs.extend(each.map(|name| name.split_once(':').unwrap_or(("", name))));
        } else if let Some((kind @ ("DNS" | "IP" | "URI" | "email"), _)) = key.split_once('.') {
            pairs.push((kind, value));
        }
    }
    let read = |(kind, text): (&str, &str)| {
        AlternativeName::parse(kind, text.trim())
            .ok_or_else(|| format!("Error adding extensions: bad subjectAltName {kind}:{text}\n"))
    };
    pairs.into_iter().map(read).collect()
}
