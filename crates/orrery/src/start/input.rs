//! Reads a command's argument, and decides what it is. Nothing runs here.

use std::path::Path;

use anyhow::{Context as _, Result, anyhow, bail, ensure};
use protocol::{Assigned, ClassLink, Mode, SCENE, SCENE_CLUSTER, SceneAddress};
use scenario::{Fragment, InputKind, Origin, Report, Scenario, Scene, Script, Share, classify};

use super::rejection::ManifestFile;
use crate::{files, manifests};

/// A file, a folder or a link.
pub struct Input {
    /// What messages call it.
    pub name: String,
    pub contents: Contents,
}

/// What an input holds.
pub enum Contents {
    /// A scenario, a lesson at its first step, or the objects of a real cluster.
    Scenario {
        scenario: Box<Scenario>,
        origin: Box<Origin>,
    },
    /// Manifests, and the scenario that applies them all.
    Manifests {
        scenario: Box<Scenario>,
        files: Vec<ManifestFile>,
    },
    /// A built-in lesson, and the index of a later step.
    Lesson {
        lesson: Box<Scenario>,
        step: usize,
    },
    /// A scene, and the index of the last stage to play.
    Scene {
        scene: Box<Scene>,
        last: usize,
    },
    Script {
        script: Box<Script>,
        written: String,
    },
    Recording(Box<Report>),
}

impl Input {
    /// Reads an input. With `is_replay`, a file of no known kind is read as a bare log.
    pub fn read(path: &Path, is_replay: bool) -> Result<Input> {
        let name = path.display().to_string();
        if let InputKind::Link(fragment) = classify(&name)
            && !path.exists()
        {
            let name = "the link".to_owned();
            return Ok(Input { contents: read_link(fragment).context(name.clone())?, name });
        }

        let contents = if manifests::needs_assembly(path) {
            read_folder(path, &name)
        } else {
            read_text(files::read(path)?, path, is_replay)
        };
        Ok(Input { contents: contents.context(name.clone())?, name })
    }
}

impl Contents {
    /// Returns this lesson in the variant of a run that was saved without its file.
    pub fn in_variant_of(self, run: &Contents) -> Result<Contents> {
        if let Contents::Scenario { origin, .. } = &self
            && let Contents::Recording(report) = run
            && let Some(origin) = report.origin().and_then(|withheld| withheld.restored(origin))
        {
            let scenario = Box::new(Scenario::parse(&origin.file())?);
            return Ok(Contents::Scenario { scenario, origin: Box::new(origin) });
        }
        Ok(self)
    }

    /// Returns the scenario, and the files that its manifests come from. `name` is the input's.
    pub fn scenario(&self, name: &str) -> Result<(Scenario, Vec<ManifestFile>)> {
        let scenario = match self {
            Contents::Manifests { scenario, files } => {
                return Ok((scenario.as_ref().clone(), files.clone()));
            }
            Contents::Scenario { scenario, .. } | Contents::Lesson { lesson: scenario, .. } => {
                scenario.as_ref().clone()
            }
            Contents::Scene { scene, .. } => scene.scenario.clone(),
            Contents::Script { script, .. } => script.scenario.clone(),
            Contents::Recording(report) if **report == Report::default() => bail!(
                "the replay file is empty: it has no scenario and no commands; save the run again"
            ),
            Contents::Recording(report) if report.origin().is_none() => bail!(
                "the log doesn't include a scenario; pass the scenario file too, \
                 as in `orrery run FILE --replay LOG`"
            ),
            Contents::Recording(report) => {
                report.to_share().scenario().context("the scenario in the log")?
            }
        };

        let files = vec![ManifestFile::embedded(name, &scenario.manifests)];
        Ok((scenario, files))
    }
}

fn read_text(text: String, path: &Path, is_replay: bool) -> Result<Contents> {
    let kind = classify(&text);
    if let InputKind::Link(fragment) = kind {
        return read_link(fragment);
    }

    // A bare log has no title, and its commands may quote manifests.
    let is_markdown = files::has_extension(path, &["md", "markdown"]);
    let is_log = kind == InputKind::Run || is_replay && !is_markdown && kind == InputKind::Unknown;
    match Report::parse(&text) {
        Ok(report) if is_log || !report.log.is_empty() => {
            return Ok(Contents::Recording(Box::new(report)));
        }
        Err(error) if is_log => return Err(error.into()),
        _ => {}
    }

    if is_markdown {
        let stem = path.file_stem().unwrap_or_default().to_string_lossy();
        let script = Box::new(Script::parse(&stem, &text)?);
        return Ok(Contents::Script { script, written: text });
    }

    let (scenario, origin) = files::parse_start(files::with_base(&text, path)?)?;
    read_origin(scenario, &origin, &path.display().to_string())
}

fn read_origin(scenario: Scenario, origin: &Origin, name: &str) -> Result<Contents> {
    let scenario = Box::new(scenario);
    Ok(match origin {
        Origin::File(text) if scenario::is_scene(text) => read_scene(Scene::parse(text)?, None),
        Origin::Bare { manifests, .. } => {
            Contents::Manifests { scenario, files: vec![ManifestFile::whole(name, manifests)] }
        }
        Origin::File(_) | Origin::Lesson(_) => {
            Contents::Scenario { scenario, origin: Box::new(origin.clone()) }
        }
    })
}

/// Reads the manifests of a folder, a chart or a kustomization, as `orrery drill` does.
fn read_folder(path: &Path, name: &str) -> Result<Contents> {
    let sources = manifests::read(&[path.to_owned()], &helm::Values::default())?.sources;
    for source in &sources {
        manifests::ensure_kubernetes(source)?;
        manifest::parse(&source.text)
            .map_err(|error| anyhow!("{}: {}", source.name, error.explained(&source.text)))?;
    }

    let text = Vec::from_iter(sources.iter().map(|source| source.text.as_str())).join("\n---\n");
    ensure!(classify(&text) != InputKind::Unknown, "it has no Kubernetes manifests");

    let (scenario, origin) = files::parse_start(text)?;
    let mut contents = read_origin(scenario, &origin, name)?;
    if let Contents::Manifests { files, .. } = &mut contents {
        *files = sources.iter().map(|it| ManifestFile::whole(&it.name, &it.text)).collect();
    }
    Ok(contents)
}

/// Reads a link's fragment, without its `#`.
fn read_link(fragment: &str) -> Result<Contents> {
    let address = format!("#{}", Mode::split(fragment).1);
    if let Some(path) = address.strip_prefix(SCENE_CLUSTER) {
        let (scene, stage) = linked_scene(&format!("{SCENE}{path}"))?;
        return Ok(read_scene(scene, Some(stage)));
    }
    if address.starts_with(SCENE) {
        // A link to the first stage is the link to the scene.
        let (scene, stage) = linked_scene(&address)?;
        return Ok(read_scene(scene, Some(stage).filter(|stage| *stage > 0)));
    }

    let needs_download = "it leads to a file on the web; download that file, and name it instead";
    ensure!(!address.starts_with("#from/"), needs_download);
    let class = ClassLink::parse(&address);
    let address = match class.as_ref().map(ClassLink::assigned) {
        None => &address,
        Some(Assigned::Lesson(link)) => link,
        Some(Assigned::Address(_)) => bail!(needs_download),
        Some(_) => bail!("it assigns several lessons; name one of them, as in `#lesson/self-heal`"),
    };

    match scenario::parse_fragment(address)? {
        Fragment::Nothing => bail!("it has no cluster; make one with Share"),
        Fragment::Lesson { address, step } => {
            read_share(&Share { step: Some(step as u32), ..Share::new(Origin::Lesson(address)) })
        }
        Fragment::Share(share) => read_share(&share),
    }
}

fn read_share(share: &Share) -> Result<Contents> {
    // The limits on links apply here as in the page.
    let (log, _) = share.run()?;
    if !log.is_empty() || share.moment.is_some() {
        return Ok(Contents::Recording(Box::new(Report::of(share, "unknown")?)));
    }

    let scenario = share.scenario()?;
    match (&share.origin, share.step) {
        (Origin::Lesson(_), Some(step @ 2..)) => {
            Ok(Contents::Lesson { lesson: Box::new(scenario), step: step as usize - 1 })
        }
        (origin, _) => read_origin(scenario, origin, "the link's manifests"),
    }
}

/// Returns the scene at an address that starts with [`SCENE`], and the index of the stage there.
fn linked_scene(fragment: &str) -> Result<(Scene, usize)> {
    let (scene, address) = if let Some((address, link)) = SceneAddress::parse_own(fragment) {
        let Fragment::Share(share) = scenario::parse_fragment(link)? else {
            bail!("it has no scene")
        };
        (Scene::parse(&share.origin.file())?, address)
    } else {
        let missing = "it names no built-in scene, and doesn't contain one; name the scene's file";
        let address = SceneAddress::parse(fragment).context(missing)?;
        (Scene::built_in(address.scene).context(missing)?, address)
    };

    let (_, stage) = scene.locate(address);
    Ok((scene, stage))
}

/// Returns a scene that plays through the stage with the index `last`, or else to its end.
fn read_scene(scene: Scene, last: Option<usize>) -> Contents {
    let count = scene.steps.len();
    let last = last.unwrap_or(count - 1);
    if last + 1 < count {
        eprintln!("note: the link leads to stage {} of {count}, so later ones don't run", last + 1);
    }
    Contents::Scene { scene: Box::new(scene), last }
}
