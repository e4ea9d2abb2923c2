//! Describes CertificateSigningRequests.

use api::{Bytes, Decode, Json, Value};
use base::Duration;
use pki::{AlternativeName, Request};

use super::sheet::Describer;
use crate::failure::{Result, fail};
use crate::json_ext::JsonExt;
use crate::text::human::{duration, rfc1123};
use crate::text::table;

pub(super) fn request(object: &Json, sheet: &mut Describer) -> Result<()> {
    let meta = object.look("metadata");
    let spec = object.look("spec");
    let mut bytes = Bytes::default();
    bytes.take(spec.look("request").clone(), &mut Decode::new());
    let Some(request) = Request::of_pem(&bytes.0) else {
        return fail("Error parsing CSR: PEM block type must be CERTIFICATE REQUEST");
    };

    sheet.field(0, "Name", meta.text("name"));
    for (title, key) in [("Labels", "labels"), ("Annotations", "annotations")] {
        sheet.field(0, title, table::labels(meta.look(key)));
    }
    sheet.field(0, "CreationTimestamp", rfc1123(meta.look("creationTimestamp")));
    sheet.field(0, "Requesting User", spec.text("username"));
    sheet.field_if(0, "Signer", spec.text("signerName"));
    if spec.has("expirationSeconds") {
        let span = Duration::secs(spec.int("expirationSeconds"));
        sheet.field(0, "Requested Duration", duration(span));
    }
    sheet.field(0, "Status", status(object.look("status")));

    subject(&request, sheet);
    alternative_names(&request, sheet);
    Ok(())
}

fn subject(request: &Request, sheet: &mut Describer) {
    sheet.line(0, "Subject:");
    sheet.line(0, format!("\tCommon Name:\t{}", request.subject.common_name()));
    sheet.line(0, "\tSerial Number:\t");

    let attributes = [
        ("Organization", "O"),
        ("Organizational Unit", "OU"),
        ("Country", "C"),
        ("Locality", "L"),
        ("Province", "ST"),
    ];
    for (title, key) in attributes {
        let values = request.subject.0.iter().filter(|(attribute, _)| *attribute == key);
        list(title, values.map(|(_, text)| text.clone()).collect(), sheet);
    }
}

fn alternative_names(request: &Request, sheet: &mut Describer) {
    if !request.names.is_empty() {
        sheet.line(0, "Subject Alternative Names:");
    }

    let types: [(&str, fn(&AlternativeName) -> bool); 4] = [
        ("DNS Names", |name| matches!(name, AlternativeName::Dns(_))),
        ("Email Addresses", |name| matches!(name, AlternativeName::Email(_))),
        ("URIs", |name| matches!(name, AlternativeName::Uri(_))),
        ("IP Addresses", |name| matches!(name, AlternativeName::Ip(_))),
    ];
    for (title, has_type) in types {
        let names = request.names.iter().filter(|name| has_type(name));
        list(title, names.map(ToString::to_string).collect(), sheet);
    }
}

/// Prints a titled list with one value per line, unless it is empty.
fn list(title: &str, values: Vec<String>, sheet: &mut Describer) {
    for (index, value) in values.iter().enumerate() {
        let head = if index == 0 { format!("{title}:") } else { String::new() };
        sheet.line(0, format!("\t{head}\t{value}"));
    }
}

fn status(status: &Json) -> String {
    let has = |kind: &str| {
        status.list("conditions").iter().any(|condition| condition.text("type") == kind)
    };
    let first = match (has("Denied"), has("Approved")) {
        (true, _) => "Denied",
        (_, true) => "Approved",
        _ => "Pending",
    };
    let failed = if has("Failed") { ",Failed" } else { "" };
    let issued = if status.text("certificate").is_empty() { "" } else { ",Issued" };
    format!("{first}{failed}{issued}")
}
