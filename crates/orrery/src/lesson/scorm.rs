//! `orrery lesson scorm`: packages a lesson and the built page as a SCORM 1.2 zip file for a learning
//! management system (LMS).

use std::path::{Path, PathBuf};
use std::process::ExitCode;

use anyhow::{Context as _, Result, anyhow, ensure};
use authoring::scorm::package;
use protocol::{ClassLink, Locks, NamedBytes};
use scenario::{Scenario, catalog};

/// Arguments of `orrery lesson scorm`.
#[derive(clap::Args)]
pub struct Args {
    /// The name of a built-in lesson, or a lesson file.
    lesson: String,
    /// The directory that contains the built page.
    #[arg(long, default_value = "dist")]
    page: PathBuf,
    /// The zip file to write.
    #[arg(short, long)]
    output: PathBuf,
    /// Hide hints.
    #[arg(long)]
    no_hints: bool,
    /// Hide solutions.
    #[arg(long)]
    no_solution: bool,
}

/// Writes the package.
pub fn main(args: &Args) -> Result<ExitCode> {
    let (lesson, link) = lesson(&args.lesson)?;
    ensure!(!lesson.steps.is_empty(), "{} has no steps, so an LMS can't grade it", args.lesson);
    let locks = Locks { hints: args.no_hints, solution: args.no_solution };
    let link = ClassLink { locks, lesson: link }.to_string();

    let no_page = || {
        format!(
            "{} doesn't contain a built page; run `cargo xtask build` first, or name the page's \
             directory with --page",
            args.page.display()
        )
    };
    let mut files = Vec::new();
    collect(&args.page, "", &mut files).with_context(no_page)?;
    let package = package(&lesson, &link, files).map_err(anyhow::Error::msg);
    let package = package.with_context(no_page)?;

    let (name, size) = (args.output.display(), package.len() / 1_000);
    std::fs::write(&args.output, package).with_context(|| format!("writing {name}"))?;
    println!("{name}: {}, {size} KB", lesson.title);
    Ok(ExitCode::SUCCESS)
}

/// Loads a lesson by file path or built-in name, and returns it with its link fragment.
fn lesson(name: &str) -> Result<(Scenario, String)> {
    let path = Path::new(name);
    if path.exists() {
        return Ok((crate::files::read_scenario(path)?, crate::fragment(path)?));
    }
    let lesson = catalog::lesson(name);
    let lesson = lesson.ok_or_else(|| anyhow!("no built-in lesson or file is named {name:?}"))?;
    Ok((lesson, format!("lesson/{name}")))
}

/// Reads all files below `folder` into `files`.
fn collect(folder: &Path, prefix: &str, files: &mut Vec<NamedBytes>) -> Result<()> {
    let reading = || format!("reading {}", folder.display());
    for entry in std::fs::read_dir(folder).with_context(reading)? {
        let path = entry.with_context(reading)?.path();
        let name = format!("{prefix}{}", path.file_name().unwrap_or_default().to_string_lossy());
        if path.is_dir() {
            collect(&path, &format!("{name}/"), files)?;
        } else {
            files.push(NamedBytes { name, bytes: std::fs::read(&path).with_context(reading)? });
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use std::collections::{BTreeMap, BTreeSet};
    use std::io::{Cursor, Read as _};

    use super::*;

    const PAGE: &str = "<head>\n<script type=\"module\" src=\"./start.js\"></script>\n</head>";

    /// Extracts the files of a package.
    fn unzipped(package: Vec<u8>) -> BTreeMap<String, String> {
        let mut zip = zip::ZipArchive::new(Cursor::new(package)).unwrap();
        let mut files = BTreeMap::new();
        for at in 0..zip.len() {
            let mut file = zip.by_index(at).unwrap();
            let mut text = String::new();
            file.read_to_string(&mut text).unwrap();
            files.insert(file.name().unwrap().into_owned(), text);
        }
        files
    }

    /// Runs `orrery lesson scorm` on a minimal page and returns the package's files.
    fn written(lesson: &str) -> BTreeMap<String, String> {
        let folder = std::env::temp_dir().join(format!("orrery-scorm-{}", std::process::id()));
        std::fs::create_dir_all(folder.join("page/late")).unwrap();
        std::fs::write(folder.join("page/index.html"), PAGE).unwrap();
        std::fs::write(folder.join("page/late/a lesson@1.yaml"), "kind: Lesson").unwrap();
        let (page, output) = (folder.join("page"), folder.join("lesson.zip"));
        let (lesson, no_hints, no_solution) = (lesson.to_owned(), true, false);
        let args = Args { lesson, page, output: output.clone(), no_hints, no_solution };
        assert_eq!(main(&args).unwrap(), ExitCode::SUCCESS);
        let package = std::fs::read(output).unwrap();
        std::fs::remove_dir_all(folder).unwrap();
        unzipped(package)
    }

    #[test]
    fn package_conforms_to_scorm_1_2() {
        const PACKAGING: &str = "http://www.imsproject.org/xsd/imscp_rootv1p1p2";
        const SCORM: &str = "http://www.adlnet.org/xsd/adlcp_rootv1p2";
        let files = written("self-heal");
        let text = &files["imsmanifest.xml"];
        let document = roxmltree::Document::parse(text).unwrap();
        let all = |name: &str| {
            let named = document.descendants().filter(|node| node.has_tag_name((PACKAGING, name)));
            named.collect::<Vec<_>>()
        };
        let only = |name: &str| match &all(name)[..] {
            [node] => *node,
            nodes => panic!("{} of {name} in {text}", nodes.len()),
        };
        assert_eq!(document.root_element(), only("manifest"));
        assert_eq!(only("schema").text(), Some("ADL SCORM"));
        assert_eq!(only("schemaversion").text(), Some("1.2"));
        // The references must resolve: default organization, item, resource, page.
        assert_eq!(
            only("organizations").attribute("default"),
            only("organization").attribute("identifier")
        );
        assert_eq!(
            only("item").attribute("identifierref"),
            only("resource").attribute("identifier")
        );
        assert!(all("title").iter().all(|title| title.text() == Some("Self-healing")));
        let resource = only("resource");
        assert_eq!(resource.attribute("type"), Some("webcontent"));
        assert_eq!(resource.attribute((SCORM, "scormtype")), Some("sco"));
        assert_eq!(resource.attribute("href"), Some("index.html"));
        let names = document.descendants().filter_map(|node| node.attribute("identifier"));
        let names: Vec<&str> = names.collect();
        assert_eq!(names.iter().collect::<BTreeSet<_>>().len(), names.len());
        // Every file is listed, by a relative URL.
        let listed = all("file").into_iter().filter_map(|file| file.attribute("href"));
        let listed: BTreeSet<String> = listed.map(|href| href.replace("%20", " ")).collect();
        let mut packed: BTreeSet<String> = files.keys().cloned().collect();
        packed.remove("imsmanifest.xml");
        assert_eq!(listed, packed);
        assert!(listed.iter().all(|name| !name.starts_with('/') && !name.contains([':', '\\'])));
    }

    #[test]
    fn adapter_loads_before_the_page() {
        let files = written("self-heal");
        let page = &files["index.html"];
        assert!(page.find("./scorm.js") < page.find("./start.js"), "{page}");
        assert!(files["scorm.js"].contains("\"#class/no-hints/lesson/self-heal\""));
    }

    #[test]
    fn manifest_escapes_titles_and_paths() {
        let (mut lesson, link) = lesson("self-heal").unwrap();
        lesson.title = "</title><x a=\"&\">\u{1}\u{ffff}".into();
        let files = ["index.html", "ä?.js"]
            .map(|name| NamedBytes { name: name.into(), bytes: PAGE.into() });
        let text = unzipped(package(&lesson, &link, files.into()).unwrap())
            .remove("imsmanifest.xml")
            .unwrap();
        let document = roxmltree::Document::parse(&text).unwrap();
        let titles = document.descendants().filter(|node| node.tag_name().name() == "title");
        let titles: Vec<_> = titles.map(|title| title.text()).collect();
        assert_eq!(titles, [Some("</title><x a=\"&\">\u{fffd}"); 2]);
        assert!(text.contains("<file href=\"%C3%A4%3F.js\"/>"), "{text}");
    }

    #[test]
    fn rejects_a_missing_page_or_lesson() {
        let (lesson, link) = lesson("self-heal").unwrap();
        assert!(package(&lesson, &link, Vec::new()).is_err());
        assert!(super::lesson("none").is_err());
    }
}
