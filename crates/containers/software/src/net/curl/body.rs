//! Builds a request body from curl's data, form and upload options.

use base::url::percent_encode;
use shell::files::Kind;

use crate::net::{ClientFiles, Output};

/// The options that add to the body.
pub(super) const OPTIONS: [&str; 7] =
    ["d", "data-raw", "data-binary", "data-urlencode", "json", "T", "F"];

/// The separator of form parts. The real curl's is random.
const BOUNDARY: &str = "------------------------d74496d66958873e";

/// A request body.
#[derive(Clone, Debug, Default)]
pub(super) struct Body {
    encoding: Encoding,
    parts: Vec<String>,
    /// The bytes of uploaded files that aren't stored, as when `dd` filled one from `/dev/zero`.
    unstored_bytes: u64,
}

#[derive(Clone, Copy, Debug, Default, PartialEq)]
enum Encoding {
    #[default]
    UrlEncoded,
    Json,
    Multipart,
    Upload,
}

/// Returns the file that an option uploads, where `-` is stdin.
pub(super) fn source<'a>(option: &str, value: &'a str) -> Option<&'a str> {
    match option {
        "d" | "data-binary" | "json" => value.strip_prefix('@'),
        "data-urlencode" if !value.contains('=') => Some(value.split_once('@')?.1),
        "F" => value.split_once('=')?.1.strip_prefix(['@', '<'])?.split(';').next(),
        "T" => Some(value),
        _ => None,
    }
}

impl Body {
    /// Adds the value of one of [`OPTIONS`].
    pub fn add(
        &mut self,
        option: &str,
        value: &str,
        stdin: &str,
        files: &mut dyn ClientFiles,
    ) -> Result<(), Output> {
        let contents = match source(option, value) {
            None => None,
            Some("-") => Some(stdin.to_string()),
            Some(path) => {
                if let Some(Kind::File(_, unstored)) = files.kind(path) {
                    self.unstored_bytes = self.unstored_bytes.saturating_add(unstored);
                }
                let problem = "error encountered when reading a file";
                Some(files.read(path).ok_or_else(|| option_error(option, problem, 26))?)
            }
        };

        self.parts.push(match (option, contents) {
            ("d", Some(contents)) => contents.replace(['\r', '\n'], ""),
            ("data-urlencode", contents) => encoded_field(value, contents.as_deref()),
            ("F", contents) => form_part(value, contents.as_deref())
                .ok_or_else(|| option_error(option, "is badly used here", 2))?,
            (_, contents) => contents.unwrap_or_else(|| value.into()),
        });
        self.encoding = match option {
            "json" => Encoding::Json,
            "F" => Encoding::Multipart,
            "T" => Encoding::Upload,
            _ => self.encoding,
        };
        Ok(())
    }

    pub fn text(&self) -> String {
        match self.encoding {
            Encoding::UrlEncoded => self.parts.join("&"),
            Encoding::Json | Encoding::Upload => self.parts.concat(),
            Encoding::Multipart => format!("{}--{BOUNDARY}--\r\n", self.parts.concat()),
        }
    }

    /// Returns the method to use without `-X`.
    pub fn method(&self) -> &'static str {
        if self.encoding == Encoding::Upload { "PUT" } else { "POST" }
    }

    pub fn content_type(&self) -> Option<String> {
        match self.encoding {
            Encoding::UrlEncoded => Some("application/x-www-form-urlencoded".into()),
            Encoding::Json => Some("application/json".into()),
            Encoding::Multipart => Some(format!("multipart/form-data; boundary={BOUNDARY}")),
            Encoding::Upload => None,
        }
    }

    /// Returns the `Content-Length`, if a server can't tell it from the text.
    pub fn declared_length(&self) -> Option<String> {
        let stored_bytes = base::bytes::len(&self.text()) as u64;
        (self.unstored_bytes > 0)
            .then(|| self.unstored_bytes.saturating_add(stored_bytes).to_string())
    }
}

fn option_error(option: &str, problem: &str, status: i32) -> Output {
    let dashes = if option.len() == 1 { "-" } else { "--" };
    Output::error(format!("curl: option {dashes}{option}: {problem}\n"), status)
}

/// Encodes `TEXT`, `NAME=TEXT` or `NAME@FILE`.
fn encoded_field(value: &str, contents: Option<&str>) -> String {
    let (name, text) = value.split_once('=').or(value.split_once('@')).unwrap_or(("", value));
    let bytes = base::bytes::bytes(contents.unwrap_or(text));
    let encoded = percent_encode(&bytes).replace("%20", "+");
    if name.is_empty() { encoded } else { format!("{name}={encoded}") }
}

/// Formats `NAME=TEXT`, `NAME=<FILE` or `NAME=@FILE`, which `;type=` and `;filename=` may follow.
fn form_part(value: &str, contents: Option<&str>) -> Option<String> {
    let (name, field) = value.split_once('=')?;
    let (text, parameters) = field.split_once(';').unwrap_or((field, ""));
    let parameter =
        |key: &str| parameters.split(';').find_map(|pair| pair.trim().strip_prefix(key));
    let attachment = text.strip_prefix('@').and_then(|path| path.rsplit('/').next());

    let mut head = format!("Content-Disposition: form-data; name=\"{name}\"");
    if let Some(file_name) = parameter("filename=").or(attachment) {
        head += &format!("; filename=\"{file_name}\"");
    }
    if let Some(kind) = parameter("type=").or(attachment.and(Some("application/octet-stream"))) {
        head += &format!("\r\nContent-Type: {kind}");
    }
    Some(format!("--{BOUNDARY}\r\n{head}\r\n\r\n{}\r\n", contents.unwrap_or(text)))
}
