//! Generates `licenses.txt`: the notices of the third-party code in something that Orrery ships.
//!
//! The texts come from the sources that the build has used, so this needs no network after a build.

mod crates;
mod standard_library;

use std::collections::BTreeMap;
use std::path::Path;

use anyhow::{Context, Result, ensure};

use crate::{build, process, tools};
use standard_library::Toolchain;

/// The name of the notices in `dist/`, the npm package and a release archive.
pub const FILE: &str = "licenses.txt";

/// The byte order mark tells a browser the encoding, whatever the server says.
const INTRODUCTION: &str = "\u{feff}Third-party licenses\n\n\
    Orrery is licensed under the Apache License 2.0. This build contains the following work of others.\n\
    Each license text appears once, below the components that it applies to.\n";

/// Code and data that no installed package has a notice for: name, license and copyright holders.
const UNPACKAGED: [(&str, &str, &str); 6] = [
    ("Kubernetes API schemas and field descriptions", "Apache-2.0", "The Kubernetes Authors"),
    (
        "QuickJS-NG, in quickjs-wasi",
        "MIT",
        "Fabrice Bellard, Charlie Gordon, Ben Noordhuis and Saúl Ibarra Corretgé",
    ),
    ("Unicode data, in QuickJS-NG", "Unicode-3.0", "Unicode, Inc."),
    ("wasi-libc, in quickjs-wasi", "Apache-2.0", "the wasi-libc contributors"),
    ("musl, in wasi-libc", "MIT", "Rich Felker, et al."),
    ("cloudlibc, in wasi-libc", "BSD-2-Clause", "Nuxi (https://nuxi.nl/) and contributors"),
];

/// The credit for `content/manifests`, which every artifact has. Its license accepts a link for its text.
const EXAMPLES_CREDIT: &str = "Copyright (c) The Kubernetes Authors\n\n\
    The manifests that Orrery provides for https://k8s.io/examples/ are adapted from the examples in\n\
    the Kubernetes documentation, https://kubernetes.io/docs/. The objects follow those examples, and\n\
    many have the same fields and values. Comments, scripts, messages and sample data were replaced.\n\n\
    The examples are licensed under Creative Commons Attribution 4.0 International, without warranties:\n\
    https://creativecommons.org/licenses/by/4.0/";

/// Where Linux distributions keep the license of the GNU C Library.
const GLIBC_LICENSE_PATHS: [&str; 3] = [
    "/usr/share/common-licenses/LGPL-2.1",
    "/usr/share/licenses/glibc/COPYING.LIB",
    "/usr/share/licenses/spdx/LGPL-2.1-or-later.txt",
];

/// Something that is shipped to users.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Artifact<'a> {
    /// `dist/` and the single HTML file.
    Page,
    /// The npm package, which has the page and the simulator for Node.js.
    NpmPackage,
    /// A release's `orrery` binary, for `target` or else for the host.
    Binary { target: Option<&'a str> },
}

/// A library or other work, with its license texts.
#[derive(Debug, PartialEq, Eq)]
struct Component {
    /// Its name, with its version if it has one.
    name: String,
    /// Its SPDX license expression.
    license: String,
    texts: Vec<String>,
}

/// Returns the notices for an artifact that has been built. Fails if a component has no license text.
pub fn notices(artifact: Artifact<'_>, nodejs_files: &[(String, String)]) -> Result<String> {
    let toolchain = Toolchain::find()?;
    let (packages, target): (&[&str], &str) = match artifact {
        Artifact::Page => (&["web", "worker"], tools::WASM_TARGET),
        Artifact::NpmPackage => (&["web", "worker", "headless"], tools::WASM_TARGET),
        Artifact::Binary { target } => (&["orrery"], target.unwrap_or(&toolchain.host)),
    };

    let mut components = crates::linked(packages, target, &toolchain)?;
    components.extend(toolchain.standard_library(target)?);
    if target == tools::WASM_TARGET {
        components.extend(editor_and_font()?);
    } else if target.ends_with("-linux-musl") {
        components.extend(musl_runtime(&toolchain)?);
    } else if target.ends_with("-linux-gnu") {
        components.push(glibc()?);
    }

    for (name, license, holders) in UNPACKAGED {
        let texts = vec![toolchain.license_text(license, holders)?];
        components.push(Component { name: name.into(), license: license.into(), texts });
    }
    components.push(Component {
        name: "Example manifests, adapted from kubernetes.io".into(),
        license: "CC-BY-4.0".into(),
        texts: vec![EXAMPLES_CREDIT.into()],
    });
    components.extend(nodejs_packages(nodejs_files, &toolchain)?);
    render(&components)
}

/// Lists the components, and then each distinct text below those that have it.
fn render(components: &[Component]) -> Result<String> {
    let mut output = format!("{INTRODUCTION}\n");
    let mut sections: Vec<(Vec<&str>, &str)> = Vec::new();
    let mut section_of_text = BTreeMap::new();

    for Component { name, license, texts } in components {
        ensure!(texts.iter().any(|text| !text.trim().is_empty()), "{name} has no license text");
        output += &format!("{name} ({license})\n");

        for text in texts {
            // Copies of one license differ in their indentation and line breaks.
            let words: Vec<&str> = text.split_whitespace().collect();
            let index = *section_of_text.entry(words).or_insert(sections.len());
            if index == sections.len() {
                sections.push((Vec::new(), text));
            }
            sections[index].0.push(name);
        }
    }

    for (mut names, text) in sections {
        names.dedup();
        let text = text.replace('\r', "");
        let text = text.trim_start_matches('\n').trim_end();
        output += &format!("\n{}\n{}\n\n{text}\n", "=".repeat(80), names.join("\n"));
    }
    Ok(output)
}

/// Returns the npm packages that the page is built from, which are all but the development tools.
fn editor_and_font() -> Result<Vec<Component>> {
    let lock = std::fs::read(process::root().join("package-lock.json"))?;
    let lock: serde_json::Value = serde_json::from_slice(&lock)?;
    let packages = lock["packages"].as_object().context("package-lock.json has no packages")?;

    let mut components = Vec::new();
    for (folder, package) in packages.iter().filter(|(_, package)| package["dev"] != true) {
        let Some((_, name)) = folder.rsplit_once("node_modules/") else { continue };
        components.push(Component {
            name: format!("{name} {}", package["version"].as_str().unwrap_or_default()),
            license: package["license"].as_str().unwrap_or("see below").into(),
            texts: license_files(&process::root().join(folder))?,
        });
    }
    Ok(components)
}

/// Reads the notices that `web/nodejs/installed.mjs` has collected for the engine and the bundles.
/// Each is a line `NAME VERSION (LICENSE)`, followed by the package's license files if it has any.
fn nodejs_packages(
    nodejs_files: &[(String, String)],
    toolchain: &Toolchain,
) -> Result<Vec<Component>> {
    let file = format!("{}{FILE}", build::nodejs::PREFIX);
    let notices = nodejs_files.iter().find(|(name, _)| *name == file);
    let (_, notices) = notices.with_context(|| format!("{file} is missing"))?;

    let mut components = Vec::new();
    for notice in notices.trim_end().split(&format!("\n\n{}\n\n", "-".repeat(80))) {
        let (heading, text) = notice.split_once("\n\n").unwrap_or((notice, ""));
        let fields = heading.strip_suffix(')').and_then(|heading| heading.split_once(" ("));
        let (name, license) =
            fields.with_context(|| format!("{file} has the heading {heading}"))?;

        let text = match (text, license) {
            ("", "MIT" | "ISC") => {
                toolchain.license_text(license, &format!("the authors of {name}"))?
            }
            ("", "Apache-2.0") => toolchain.license_text(license, "")?,
            _ => text.to_owned(),
        };
        components.push(Component {
            name: name.into(),
            license: license.into(),
            texts: vec![text],
        });
    }
    Ok(components)
}

/// Returns the C libraries that come with Rust's musl targets, and are linked statically.
fn musl_runtime(toolchain: &Toolchain) -> Result<[Component; 2]> {
    let musl = Component {
        name: "musl, https://musl.libc.org/".into(),
        license: "MIT".into(),
        texts: vec![toolchain.license_text("MIT", "Rich Felker, et al.")?],
    };
    let llvm = Component {
        name: "LLVM's libunwind and compiler-rt".into(),
        license: "Apache-2.0 WITH LLVM-exception".into(),
        texts: vec![
            toolchain.license_text("Apache-2.0", "")?,
            toolchain.license_text("LLVM-exception", "")?,
        ],
    };
    Ok([musl, llvm])
}

/// Returns the C library that a Linux binary links statically without `--musl`.
fn glibc() -> Result<Component> {
    let text = GLIBC_LICENSE_PATHS.iter().find_map(|path| std::fs::read_to_string(path).ok());
    let text =
        text.with_context(|| format!("glibc's license is in none of {GLIBC_LICENSE_PATHS:?}"))?;

    Ok(Component {
        name: "GNU C Library, https://www.gnu.org/software/libc/".into(),
        license: "LGPL-2.1-or-later".into(),
        texts: vec![text],
    })
}

/// Reads the license files of a package at any depth, because bundled C code has its own.
fn license_files(dir: &Path) -> Result<Vec<String>> {
    let entries = std::fs::read_dir(dir).with_context(|| format!("reading {}", dir.display()))?;
    let mut entries = entries.collect::<Result<Vec<_>, _>>()?;
    entries.sort_by_key(std::fs::DirEntry::file_name);

    let mut texts = Vec::new();
    for entry in entries {
        if entry.file_type()?.is_dir() {
            texts.extend(license_files(&entry.path())?);
        } else if is_license_file(&entry.file_name().to_string_lossy()) {
            texts.push(String::from_utf8_lossy(&std::fs::read(entry.path())?).into_owned());
        }
    }
    Ok(texts)
}

fn is_license_file(name: &str) -> bool {
    const PREFIXES: [&str; 6] =
        ["license", "licence", "unlicense", "copying", "copyright", "notice"];
    const SOURCE_EXTENSIONS: [&str; 5] = [".rs", ".js", ".ts", ".c", ".h"];

    let name = name.to_lowercase();
    PREFIXES.iter().any(|prefix| name.starts_with(prefix))
        && !SOURCE_EXTENSIONS.iter().any(|extension| name.ends_with(extension))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn component(name: &str, texts: &[&str]) -> Component {
        let texts = texts.iter().map(ToString::to_string).collect();
        Component { name: name.into(), license: "MIT".into(), texts }
    }

    #[test]
    fn a_shared_text_appears_once_below_its_components() {
        let components = [
            component("a 1", &["Use it\nfreely.", "By A"]),
            component("b 2", &[" Use it freely."]),
        ];
        let rule = "=".repeat(80);
        let body = format!(
            "\na 1 (MIT)\nb 2 (MIT)\n\n{rule}\na 1\nb 2\n\nUse it\nfreely.\n\n{rule}\na 1\n\nBy A\n"
        );
        assert_eq!(render(&components).unwrap(), format!("{INTRODUCTION}{body}"));
    }

    #[test]
    fn a_component_without_a_text_is_an_error() {
        for texts in [&[][..], &["\n"]] {
            let error = render(&[component("a 1", texts)]).unwrap_err();
            assert_eq!(error.to_string(), "a 1 has no license text");
        }
    }

    #[test]
    fn the_toolchain_has_the_texts_for_a_musl_binary() {
        let text = render(&musl_runtime(&Toolchain::find().unwrap()).unwrap()).unwrap();
        assert!(text.contains("Copyright (c) Rich Felker") && text.contains("LLVM Exceptions"));
    }

    #[test]
    fn the_binary_has_the_notices_of_what_it_links() {
        let packages = format!("express 5 (MIT)\n\nBy TJ\n\n{}\n\nbare 1 (MIT)\n", "-".repeat(80));
        let nodejs_files = [("nodejs.licenses.txt".to_owned(), packages)];
        let text = notices(Artifact::Binary { target: None }, &nodejs_files).unwrap();

        for part in [
            "\ntokio 1.",
            "Copyright (c) Tokio Contributors",
            // The C code in libmimalloc-sys and ring.
            "Microsoft Corporation, Daan Leijen",
            "Brian Smith",
            "the fiat-crypto authors",
            "Michael Färber",
            "Fabrice Bellard",
            "adapted from kubernetes.io (CC-BY-4.0)",
            "https://creativecommons.org/licenses/by/4.0/",
            "The Rust Project Developers",
            "\nexpress 5\n\nBy TJ\n",
            "\nbare 1\n\nCopyright (c) the authors of bare 1\n",
        ] {
            assert!(text.contains(part), "{part}");
        }
        // The page's crates, procedural macros, dependencies of tests and our own crates.
        for name in ["yew", "serde_derive", "kube", "cluster"] {
            assert!(!text.contains(&format!("\n{name} ")), "{name}");
        }
    }
}
