//! Packages a lesson and the built page as SCORM 1.2, for a learning management system (LMS).
//!
//! The optional XSD schema files are omitted, because an LMS has its own copies.

use api::json::Json;
use drill::formats::escape;
use i18n::t;
use protocol::NamedBytes;
use scenario::Scenario;

/// The SCORM adapter: identifies the student, reports the score and saves the run in the LMS.
const SCRIPT: &str = concat!(
    include_str!("../../../orrery/src/lesson/scorm-attempt.js"),
    include_str!("../../../orrery/src/lesson/scorm.js"),
);
/// The tag in `index.html` before which the adapter is inserted.
const START: &str = "<script type=\"module\"";

/// Builds the zip file of a package from the `files` of a built page, which then opens the class `link`.
pub fn package(
    lesson: &Scenario,
    link: &str,
    mut files: Vec<NamedBytes>,
) -> Result<Vec<u8>, String> {
    // Leaving the page would end the LMS session, so nothing in a package links to the guide.
    files.retain(|file| !file.name.starts_with(protocol::GUIDE_FOLDER));
    base::sort::by(&mut files, |a, b| a.name.cmp(&b.name));

    let page =
        files.iter_mut().find(|file| file.name == "index.html").ok_or(t!("scorm-no-page"))?;
    let html = String::from_utf8_lossy(&page.bytes);
    let (head, rest) = html.split_once(START).ok_or(t!("scorm-no-page"))?;
    page.bytes = format!("{head}<script src=\"./scorm.js\"></script>\n{START}{rest}").into();

    let script = SCRIPT.replacen("\"LESSON\"", &Json::from(link).to_string(), 1);
    files.push(NamedBytes { name: "scorm.js".into(), bytes: script.into() });

    let names: Vec<&str> = files.iter().map(|file| file.name.as_str()).collect();
    let manifest = manifest(&lesson.name, &lesson.title, &names);
    files.insert(0, NamedBytes { name: "imsmanifest.xml".into(), bytes: manifest.into() });
    crate::zip::write(&files).ok_or_else(|| t!("scorm-too-large").into())
}

fn manifest(name: &str, title: &str, files: &[&str]) -> String {
    let name = escape(name);
    let title = escape(title);
    let files: String =
        files.iter().map(|file| format!("      <file href=\"{}\"/>\n", address(file))).collect();
    format!(
        r#"<?xml version="1.0" encoding="UTF-8"?>
<manifest identifier="orrery-{name}" version="1.2" xmlns="http://www.imsproject.org/xsd/imscp_rootv1p1p2" xmlns:adlcp="http://www.adlnet.org/xsd/adlcp_rootv1p2">
  <metadata><schema>ADL SCORM</schema><schemaversion>1.2</schemaversion></metadata>
  <organizations default="orrery">
    <organization identifier="orrery">
      <title>{title}</title>
      <item identifier="lesson" identifierref="page"><title>{title}</title></item>
    </organization>
  </organizations>
  <resources>
    <resource identifier="page" type="webcontent" adlcp:scormtype="sco" href="index.html">
{files}    </resource>
  </resources>
</manifest>
"#
    )
}

/// Percent-encodes a file path as a URL relative to the package.
fn address(file: &str) -> String {
    let is_plain = |byte: u8| byte.is_ascii_alphanumeric() || b"-._~@/".contains(&byte);
    let part = |byte: u8| {
        if is_plain(byte) { char::from(byte).to_string() } else { format!("%{byte:02X}") }
    };
    file.bytes().map(part).collect()
}
