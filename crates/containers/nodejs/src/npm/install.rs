//! `npm install`, `npm ci` and `npm uninstall`.

use api::json::Json;
use base::words::shell_quote;
use base::{Duration, Str};
use shell::files::{Files, join};
use shell::{Env, ProgramAction};

use super::{NpmCall, Project, error, file_error};
use crate::files::make_directories;
use crate::launchers;
use crate::message::Message;
use crate::packages::{Catalog, field, major};

const LOCK_FILE: &str = "package-lock.json";
/// The sections of `package.json` that list packages. Only the last isn't needed in production.
const SECTIONS: [&str; 3] = ["dependencies", "optionalDependencies", "devDependencies"];
/// Name prefixes of the packages that no program loads, even if they're among its dependencies.
const DEVELOPMENT_TOOLS: [&str; 5] = ["@types/", "eslint", "jest", "mocha", "prettier"];
const INSTALL_TIME: Duration = Duration::secs(1);

pub(super) fn run(
    line: &NpmCall<'_>,
    directory: &str,
    is_manifest_optional: bool,
    env: &Env,
    files: &mut Files<'_>,
    gap_notes: &mut String,
) -> Result<ProgramAction, ProgramAction> {
    if line.has(&["-g", "--global"]) {
        return Ok(global(&line.operands, files, gap_notes));
    }

    let named: Vec<&str> =
        line.operands.iter().copied().filter(|operand| *operand != ".").collect();
    let has_no_manifest = Project::root(directory, files).is_none();
    let installs_nothing =
        has_no_manifest && named.is_empty() && is_manifest_optional && line.command == "install";
    let mut project = if installs_nothing || (has_no_manifest && !named.is_empty()) {
        Project { directory: directory.into(), manifest: Json::object() }
    } else {
        Project::find(directory, files)?
    };
    let catalog = Catalog::load();
    let lock = files.read(&join(&project.directory, LOCK_FILE));
    let lock =
        lock.and_then(|text| Json::parse(text.trim_start_matches('\u{feff}').as_bytes()).ok());

    if line.command == "ci" {
        project.check_lock(lock.as_ref())?;
    }
    for specifier in &named {
        project.change_dependency(specifier, line, &catalog, files)?;
    }

    let sections = if omits_development(line, env) { &SECTIONS[..2] } else { &SECTIONS };
    let (count, mut notes) = project.install(sections, &catalog, files)?;
    gap_notes.push_str(&notes);
    if installs_nothing && !line.is_yarn {
        let path = join(directory, "package.json");
        notes += &format!("npm WARN saveError ENOENT: no such file or directory, open '{path}'\n");
    }

    if line.command != "ci" && !line.has(&["--no-save"]) {
        if !named.is_empty() {
            project.write("package.json", &project.manifest, files)?;
        }
        if !line.is_yarn && !line.has(&["--no-package-lock"]) {
            project.update_lock(lock, files)?;
        }
    }

    let summary = match count {
        _ if line.has(&["-s", "--silent"]) => String::new(),
        0 => "\nup to date in 1s\n".into(),
        1 => "\nadded 1 package in 1s\n".into(),
        count => format!("\nadded {count} packages in 1s\n"),
    };
    let hooks =
        ["preinstall", "install", "postinstall"].map(|name| project.hook(name, line)).concat();
    if hooks.is_empty() || !named.is_empty() {
        return Ok(ProgramAction::Ends {
            after: INSTALL_TIME,
            out: summary,
            err: notes,
            status: 0,
        });
    }
    project.launch(&format!(
        "{hooks}printf %s {}\nprintf %s {} >&2\n",
        shell_quote(&summary),
        shell_quote(&notes)
    ))
}

/// Installs global packages, of which only launchers and package managers do anything.
pub(super) fn global(
    specifiers: &[&str],
    files: &mut Files<'_>,
    gap_notes: &mut String,
) -> ProgramAction {
    let mut unsupported = Vec::new();
    for specifier in specifiers.iter().filter(|word| !word.starts_with('-')) {
        let (name, _) = split_specifier(specifier);
        if launchers::PACKAGES.contains(&name) {
            // A user who may not write there has usually chosen another prefix.
            let directory = format!("{}/node_modules/{name}", launchers::GLOBAL_DIRECTORY);
            let _ = make_directories(&directory, files);
        } else if !crate::knows(name) {
            unsupported.push(name);
        }
    }

    let mut note = String::new();
    if !unsupported.is_empty() {
        note = format!(
            "orrery: the simulator doesn't run the programs of {}.\n",
            unsupported.join(", ")
        );
    }
    gap_notes.push_str(&note);
    ProgramAction::Ends { after: INSTALL_TIME, out: String::new(), err: note, status: 0 }
}

/// Returns the name and the version range of a specifier such as `express@4`.
fn split_specifier(specifier: &str) -> (&str, &str) {
    specifier.rsplit_once('@').filter(|(name, _)| !name.is_empty()).unwrap_or((specifier, "*"))
}

fn omits_development(line: &NpmCall<'_>, env: &Env) -> bool {
    if line.options.contains(&("--include", "dev"))
        || line.options.contains(&("--production", "false"))
    {
        return false;
    }
    line.has(&["--production", "--prod"])
        || line.options.contains(&("--omit", "dev"))
        || line.value(&["--only"]).is_some_and(|only| only.starts_with("prod"))
        || env.get("NODE_ENV").is_some_and(|mode| mode == "production")
}

impl Project {
    fn dependencies<'a>(&'a self, sections: &'a [&str]) -> impl Iterator<Item = &'a (Str, Json)> {
        sections.iter().filter_map(|section| self.manifest.get(section)).flat_map(Json::fields)
    }

    /// Returns whether the running program may load a package, as opposed to its development tools.
    fn needs_in_production(&self, name: &str) -> bool {
        self.dependencies(&SECTIONS[..2]).any(|(listed, _)| listed == name)
            && !launchers::PACKAGES.contains(&name)
            && !DEVELOPMENT_TOOLS.iter().any(|start| name.starts_with(start))
    }

    /// Returns the directory of an installed package.
    fn package_path(&self, name: &str) -> Result<String, ProgramAction> {
        let is_valid = |part: &str| !part.is_empty() && !part.starts_with('.');
        if name.len() > 214 || !name.split('/').all(is_valid) {
            return Err(error(
                &format!("code EINVALIDPACKAGENAME\nInvalid package name \"{name}\""),
                1,
            ));
        }
        Ok(join(&self.directory, &format!("node_modules/{name}")))
    }

    /// Adds or removes the package of a specifier such as `express@4`.
    fn change_dependency(
        &mut self,
        specifier: &str,
        line: &NpmCall<'_>,
        catalog: &Catalog,
        files: &mut Files<'_>,
    ) -> Result<(), ProgramAction> {
        let (name, range) = split_specifier(specifier);
        let path = self.package_path(name)?;
        for section in SECTIONS {
            if let Some(packages) = self.manifest.get_mut(section) {
                packages.remove(name);
            }
        }

        if line.command == "uninstall" {
            if files.node(&path).is_some() {
                files.remove(&path).map_err(|why| file_error("rmdir", &path, why))?;
            }
            return Ok(());
        }

        let range = match catalog.release(name, range) {
            Some(release) if major(range).is_none() => format!("^{}", field(release, "version")),
            _ => range.into(),
        };
        let section =
            if line.has(&["-D", "--save-dev", "--dev"]) { SECTIONS[2] } else { SECTIONS[0] };
        self.manifest.entry(section).set(name, range);
        Ok(())
    }

    /// Installs the packages of some sections. Returns how many are new, and notes on what the simulator lacks.
    fn install(
        &self,
        sections: &[&str],
        catalog: &Catalog,
        files: &mut Files<'_>,
    ) -> Result<(usize, String), ProgramAction> {
        let mut count = 0;
        let mut notes = String::new();
        let mut unsupported = Vec::new();

        for (name, range) in self.dependencies(sections) {
            let range = range.as_str().unwrap_or_default();
            let Some(release) = catalog.release(name, range) else {
                count += usize::from(self.add_package(
                    name,
                    range.trim_start_matches(['^', '~']),
                    files,
                )?);
                let is_missing = !catalog.is_observer(name) && !catalog.is_builtin(name);
                let is_listed = unsupported.contains(&name.as_str());
                if is_missing && !is_listed && self.needs_in_production(name) {
                    unsupported.push(name.as_str());
                }
                continue;
            };

            let version = field(release, "version");
            count += usize::from(self.add_package(name, version, files)?);
            let is_other_major =
                major(range).is_some() && major(range) != major(version) && !range.starts_with('>');
            if is_other_major && release.get("isImitation").is_none() {
                notes += &format!(
                    "orrery: the simulator has {name} {version}, and uses that for {range}.\n"
                );
            }

            let hoisted =
                release.get("provides").into_iter().flat_map(Json::items).filter_map(Json::as_str);
            for name in
                hoisted.filter(|name| self.dependencies(sections).all(|(direct, _)| direct != name))
            {
                let version =
                    catalog.release(name, "").map_or("", |release| field(release, "version"));
                count += usize::from(self.add_package(name, version, files)?);
            }
        }

        if !unsupported.is_empty() {
            notes += &format!(
                "orrery: the simulator doesn't have {}, and assumes that the installation works. A program runs only until it uses a missing package.\n",
                unsupported.join(", ")
            );
        }
        Ok((count, notes))
    }

    /// Writes the file that stands for a package. Returns `false` if it, or the real package, is there.
    fn add_package(
        &self,
        name: &str,
        version: &str,
        files: &mut Files<'_>,
    ) -> Result<bool, ProgramAction> {
        let directory = self.package_path(name)?;
        let path = format!("{directory}/package.json");
        let marker =
            Message::empty().with("name", name).with("version", version).with("orrery", true).0;

        let existing = files.node(&path).and_then(|node| Json::parse(node.text()?.as_bytes()).ok());
        if existing.is_some_and(|existing| existing == marker || existing.get("orrery").is_none()) {
            return Ok(false);
        }

        make_directories(&directory, files).map_err(|why| file_error("mkdir", &directory, why))?;
        self.write(&path, &marker, files).map(|()| true)
    }

    /// Returns a dependency that a lock file doesn't have.
    fn unlocked(&self, lock: &Json) -> Option<&(Str, Json)> {
        self.dependencies(&SECTIONS).find(|(name, _)| {
            lock.at(&["dependencies", name]).is_none()
                && lock.at(&["packages", &format!("node_modules/{name}")]).is_none()
                && SECTIONS
                    .iter()
                    .all(|section| lock.at(&["packages", "", section, name]).is_none())
        })
    }

    fn check_lock(&self, lock: Option<&Json>) -> Result<(), ProgramAction> {
        let problem = match lock.map(|lock| self.unlocked(lock)) {
            Some(None) => return Ok(()),
            None => {
                "The `npm ci` command can only install with an existing package-lock.json".into()
            }
            Some(Some((name, _))) => format!(
                "`npm ci` can only install packages when your package.json and package-lock.json are in sync.\n\
                 Missing: {name} from lock file"
            ),
        };
        Err(error(&format!("code EUSAGE\n\n{problem}"), 1))
    }

    /// Records the direct dependencies. The rest of a real lock file stays as it is.
    fn update_lock(&self, lock: Option<Json>, files: &mut Files<'_>) -> Result<(), ProgramAction> {
        if lock.as_ref().is_some_and(|lock| self.unlocked(lock).is_none()) {
            return Ok(());
        }

        let mut lock = lock.unwrap_or_else(|| Message::empty().with("lockfileVersion", 3_i64).0);
        let root = lock.entry("packages").entry("");
        for name in ["name", "version"].into_iter().chain(SECTIONS) {
            if let Some(value) = self.manifest.get(name) {
                root.set(name, value.clone());
            }
        }
        self.write(LOCK_FILE, &lock, files)
    }
}
