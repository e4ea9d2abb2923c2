//! `helm repo index`.

use base::bytes;
use helm::index::Index;
use kubectl::cx::Cx;
use kubectl::failure::{Result, missing_file};
use kubectl::flags::Args;

use super::{Outcome, charts, plain};

/// Writes the `index.yaml` of the chart archives in a folder.
pub fn write(cx: &mut Cx<'_>, args: &Args, folder: &str) -> Result<Outcome> {
    let mut index = Index::default();
    for path in archives(cx, folder) {
        let Some(packed) = cx.server.file(&format!("{folder}/{path}")) else { continue };
        let url = match args.text("url").unwrap_or_default() {
            "" => path,
            base => format!("{}/{path}", base.trim_end_matches('/')),
        };
        index.add_archive(&bytes::bytes(&packed), &url, cx.now);
    }

    if let Some(path) = args.text("merge") {
        match cx.server.file(path) {
            Some(other) => index
                .merge(&other)
                .map_err(|why| plain(format!("merge failed: error loading {path}: {why}")))?,
            None => charts::write(cx, path, &encode(cx, args, &Index::default()))?,
        }
    }

    // Unlike `charts::write`, this doesn't create the folder.
    let path = format!("{folder}/index.yaml");
    let text = encode(cx, args, &index);
    match cx.server.write(&path, &text) {
        Ok(()) => Ok(Outcome::Done),
        Err(why) => missing_file(folder, format!("open {path}: {}", why.to_lowercase())),
    }
}

/// Returns the relative paths of the archives in a folder and its immediate subfolders.
fn archives(cx: &mut Cx<'_>, folder: &str) -> Vec<String> {
    let mut paths = cx.server.folder(folder);
    for name in paths.clone() {
        let children = cx.server.folder(&format!("{folder}/{name}"));
        paths.extend(children.iter().map(|child| format!("{name}/{child}")));
    }
    paths.retain(|path| path.ends_with(".tgz"));
    paths
}

fn encode(cx: &Cx<'_>, args: &Args, index: &Index) -> String {
    let document = index.to_json(cx.now);
    if args.is("json") { document.pretty() } else { manifest::to_yaml(&document) }
}
