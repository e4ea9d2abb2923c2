//! Assembles the built files into a static site.
//!
//! - Every script is a file, so the Content-Security-Policy needs no exception for inline scripts.
//! - Every name except `index.html` and `sw.js` has a content hash, so a page never loads a stale
//!   worker, and a deployment removes only the files that have changed.
//! - A service worker caches every file except archived lessons and stills, so a reload works offline.
//!   It adds the files for Node.js programs once one of them is used.
//! - Every URL is relative, so the site works under any path.

mod manifest;

use std::collections::BTreeMap;

use anyhow::{Context, Result, ensure};
use serde_json::json;

use super::{CONTENT_SECURITY_POLICY, Files, content_hash, head, nodejs, replace_once};

/// The style sheets that the placeholder in index.html needs. The start script applies the others.
const PLACEHOLDER_STYLES: [&str; 3] =
    ["web/styles/tokens.css", "web/styles/still.css", "web/styles/terminal-welcome.css"];
const UPDATE: &str = include_str!("../../../../../web/loader/update.js");
const SERVICE_WORKER: &str = include_str!("../../../../../web/loader/service-worker.js");

/// The web app manifest's icons in `web/icons`, as (name, sizes, purpose).
pub const ICONS: [(&str, &str, &str); 3] = [
    ("icon-192.png", "192x192", "any"),
    ("icon-512.png", "512x512", "any"),
    ("icon-mask.png", "512x512", "maskable"),
];
/// The prefix of each language's Fluent catalog among the input files.
pub const LOCALES: &str = "locales/";

/// The directory of the lazily loaded files.
const LATE_FOLDER: &str = "late-files/";
/// The length of their hashes, which is short because the start script lists hundreds of them.
const LATE_HASH_DIGITS: usize = 8;

/// Appended to the bindings. The loaders instantiate the modules themselves, because a split binary has
/// imports that wasm-bindgen doesn't know.
const LOADER_EXPORTS: &str =
    "export { __wbg_get_imports as imports, __wbg_finalize_init as start };\n";

/// The name and contents of a lazily loaded file, such as a lesson.
pub type Late<'a> = (&'a str, &'a str);

/// A minifier, which takes the file type (`js` or `css`) and the contents.
pub type Pack = fn(&str, Vec<u8>) -> Result<Vec<u8>>;

/// Turns the build outputs into the published site and returns the build ID. `texts` is the data
/// that the simulator needs at startup, and `late` holds the lazily loaded files.
pub fn finish(
    files: &mut Files,
    mut page: String,
    texts: &str,
    late: &[Late<'_>],
    pack: Pack,
) -> Result<String> {
    let (mut placeholder_style, mut style) = (Vec::new(), Vec::new());
    for link in head::links(&page.clone()) {
        let tag = match link.get("rel") {
            "rust" => String::new(),
            "css" => {
                let name = link.get("href");
                let is_first = PLACEHOLDER_STYLES.contains(&name);
                let bundle = if is_first { &mut placeholder_style } else { &mut style };
                bundle.extend(files.remove(name).context("a style sheet is missing")?);
                String::new()
            }
            rel => {
                let name = rename(files, link.get("href"))?;
                format!("<link rel=\"{rel}\" href=\"./{name}\">")
            }
        };
        page = replace_once(&page, link.tag, &tag)?;
    }

    // Each request costs a round trip, so there is one script, and one style sheet that blocks rendering.
    let placeholder_style = add(files, "page-first.css", pack("css", placeholder_style)?);
    let style = add(files, "page.css", pack("css", style)?);
    let start = start_script(files, texts, late, pack)?;
    let install = install(files)?;
    page = replace_once(
        &page,
        "</head>",
        &format!(
            "{install}<link rel=\"stylesheet\" href=\"./{placeholder_style}\">\n\
             <link rel=\"preload\" as=\"style\" href=\"./{style}\">\n\
             <script type=\"module\" src=\"./{start}\"></script>\n</head>"
        ),
    )?;
    page = replace_once(
        &page,
        "<meta charset=\"utf-8\">",
        &format!(
            "<meta charset=\"utf-8\">\n\
             <meta http-equiv=\"Content-Security-Policy\" content=\"{CONTENT_SECURITY_POLICY}\">"
        ),
    )?;
    let build_id = hash_all(files, &page);
    page = replace_once(
        &page,
        "name=\"orrery-build\" content=\"dev\"",
        &format!("name=\"orrery-build\" content=\"{build_id}\""),
    )?;
    check_self_contained(files, &page)?;
    let (on_first_use, mut precached): (Vec<_>, Vec<_>) =
        files.keys().partition(|name| name.contains(&format!("/{}", nodejs::PREFIX)));
    precached.retain(|name| !super::is_archived_lesson(name) && !name.starts_with("stills/"));
    let on_first_use = serde_json::to_string(&on_first_use)?;
    let names = serde_json::to_string(&precached)?;
    let service_worker = replace_once(SERVICE_WORKER, "\"BUILD_ID\"", &format!("\"{build_id}\""))?;
    let service_worker = replace_once(&service_worker, "[\"FILES\"]", &names)?;
    let service_worker = replace_once(&service_worker, "[\"NODEJS_FILES\"]", &on_first_use)?;
    files.insert("sw.js".to_owned(), service_worker.into_bytes());
    files.insert("index.html".to_owned(), page.into_bytes());
    Ok(build_id)
}

/// Lists the guide's files, which are added after [`finish`], in the service worker.
pub fn store_guide_offline(files: &mut Files) -> Result<()> {
    let script = take_text(files, "sw.js")?;
    let names =
        files.keys().filter(|name| name.starts_with("guide/") || *name == "embed/orrery.js");
    let urls = Vec::from_iter(names.map(|name| name.trim_end_matches("index.html")));

    let script = replace_once(&script, "[\"GUIDE_FILES\"]", &serde_json::to_string(&urls)?)?;
    files.insert("sw.js".to_owned(), script.into_bytes());
    Ok(())
}

/// Adds the web app manifest and icons, and returns the tags that link to them.
fn install(files: &mut Files) -> Result<String> {
    let mut icons = Vec::new();
    for (name, sizes, purpose) in ICONS {
        let src = rename(files, name)?;
        icons.push(json!({"src": src, "sizes": sizes, "type": "image/png", "purpose": purpose}));
    }
    let touch = format!(
        "<link rel=\"apple-touch-icon\" href=\"./{}\">\n",
        icons[0]["src"].as_str().unwrap_or_default()
    );
    // Without an `id`, the app is identified by `start_url`. A relative `id` would resolve against
    // the origin, and make all sites there the same app.
    let manifest = json!({
        "name": "Orrery: a Kubernetes simulator", "short_name": "Orrery",
        "start_url": "./", "scope": "./", "display": "standalone", "icons": icons,
    });
    let manifest = add(files, "orrery.webmanifest", manifest.to_string().into_bytes());
    Ok(format!("<link rel=\"manifest\" href=\"./{manifest}\">\n{touch}"))
}

/// Adds the script that starts the page and its worker, and returns its name.
fn start_script(files: &mut Files, texts: &str, late: &[Late<'_>], pack: Pack) -> Result<String> {
    for (name, script) in
        files.iter_mut().filter(|(name, _)| ["web.js", "worker.js"].contains(&name.as_str()))
    {
        script.extend(LOADER_EXPORTS.bytes());
        *script = pack("js", std::mem::take(script)).with_context(|| format!("in {name}"))?;
    }

    // A split worker has the texts in its first module.
    let texts = files.contains_key("worker_bg.wasm").then(|| add(files, "texts.txt", texts.into()));
    let mut page = manifest::page(files)?;
    page["script"] = rename(files, "web.js")?.into();

    let mut worker = manifest::worker(files)?;
    let script = rename(files, "worker.js")?;
    let start =
        replace_once(&take_text(files, "worker-start.js")?, "./worker.js", &format!("./{script}"))?;
    worker["start"] = add(files, "worker-start.js", pack("js", start.into_bytes())?).into();
    worker["scriptBytes"] = miniz_oxide::deflate::compress_to_vec(&files[&script], 6).len().into();
    worker["script"] = script.into();

    let editor = rename(files, "editor.js")?;
    let figure = rename(files, "figure.js")?;
    let font = rename(files, "inter.woff2")?;
    let sandbox = rename(files, "sandbox.js")?;
    let mut packed = |name: &str| -> Result<String> {
        let script = files.remove(name).with_context(|| format!("{name} is missing"))?;
        Ok(add(files, name, pack("js", script)?))
    };
    let (runs, remote) = (packed("runs.js")?, packed("remote.js")?);
    let update = add(files, "update.js", UPDATE.into());
    let catalogs: Vec<String> =
        files.keys().filter(|name| name.starts_with(LOCALES)).cloned().collect();
    let mut languages = BTreeMap::new();
    for name in catalogs {
        let language = name.trim_start_matches(LOCALES).trim_end_matches(".ftl").to_owned();
        languages.insert(language, rename(files, &name)?);
    }
    let late = add_late(files, late);
    let mut scenes = BTreeMap::new();
    for scene in super::page_modules::scenes() {
        scenes.extend(scene.keys.map(|key| (key, lessons::scene_asset(scene.number - 1))));
    }
    let names = json!({
        "page": page, "worker": worker, "texts": texts, "late": late, "editor": editor, "figure": figure,
        "runs": runs, "remote": remote, "scenes": scenes, "stills": super::stills::manifest(files),
        "update": update, "languages": languages, "font": font, "sandbox": sandbox,
    });
    let script = replace_once(&take_text(files, "start.js")?, "\"FILES\"", &names.to_string())?;
    Ok(add(files, "start.js", pack("js", script.into_bytes())?))
}

/// Adds the lazily loaded files as `NAME.HASH.yaml`, and returns their directory and hashes. Each has
/// its own hash, so that an open tab still finds it after other files have changed.
fn add_late(files: &mut Files, late: &[Late<'_>]) -> serde_json::Value {
    let mut hashes = BTreeMap::new();
    for (name, text) in late {
        let mut hash = content_hash([text.as_bytes()]);
        hash.truncate(LATE_HASH_DIGITS);
        files.insert(format!("{LATE_FOLDER}{name}.{hash}.yaml"), text.as_bytes().to_vec());
        hashes.insert(name, hash);
    }
    json!({"folder": LATE_FOLDER, "hashes": hashes})
}

/// Removes a file and returns its text.
fn take_text(files: &mut Files, name: &str) -> Result<String> {
    Ok(String::from_utf8(files.remove(name).with_context(|| format!("{name} is missing"))?)?)
}

/// Adds a content hash to a file's name and returns the new name.
fn rename(files: &mut Files, name: &str) -> Result<String> {
    let content = files.remove(name).with_context(|| format!("{name} is missing"))?;
    Ok(add(files, name.rsplit('/').next().unwrap_or(name), content))
}

/// Adds a file under a content-hashed name and returns that name.
fn add(files: &mut Files, name: &str, content: Vec<u8>) -> String {
    let (stem, extension) = name.split_once('.').unwrap_or((name, "txt"));
    let name = format!("{stem}-{}.{extension}", content_hash([&content[..]]));
    files.insert(name.clone(), content);
    name
}

/// Fails if the page has an inline script or a URL that isn't relative.
fn check_self_contained(files: &Files, page: &str) -> Result<()> {
    for tag in page.split("<script").skip(1) {
        let tag = tag.split('>').next().unwrap_or_default();
        ensure!(tag.contains(" src=\""), "index.html contains an inline script: <script{tag}>");
    }
    for attribute in ["src=\"", "href=\""] {
        for value in page.split(attribute).skip(1) {
            let value = value.split('"').next().unwrap_or_default();
            let foreign = value.starts_with('/') || value.contains("://");
            ensure!(!foreign, "index.html refers to {value}; all URLs must be relative");
        }
    }
    for (name, content) in files.iter().filter(|(name, _)| name.ends_with(".css")) {
        let style = String::from_utf8_lossy(content);
        for value in style.split("url(").skip(1) {
            let value = value.trim_start_matches(['"', '\'', ' ']);
            let foreign = value.starts_with("http") || value.starts_with('/');
            ensure!(!foreign, "{name} refers to a URL outside the site");
        }
    }
    Ok(())
}

fn hash_all(files: &Files, page: &str) -> String {
    let parts = files.iter().flat_map(|(name, content)| [name.as_bytes(), content.as_slice()]);
    content_hash(parts.chain([page.as_bytes()]))
}

#[cfg(test)]
mod tests {
    use super::*;

    const PAGE: &str = "<head>\n<meta charset=\"utf-8\">\n\
        <meta name=\"orrery-build\" content=\"dev\">\n\
        <link data-trunk rel=\"css\" href=\"web/page.css\">\n\
        <link data-trunk rel=\"rust\" data-bin=\"web\">\n</head>";

    const AS_IT_IS: Pack = |_, text| Ok(text);
    const LESSONS: &[Late<'_>] = &[("quota", "kind: Lesson\n")];

    fn built() -> Files {
        let names = [
            "editor.js",
            "figure.js",
            "icon-192.png",
            "icon-512.png",
            "icon-mask.png",
            "inter.woff2",
            "locales/de.ftl",
            "remote.js",
            "runs.js",
            "sandbox.js",
            "web.js",
            "web/page.css",
            "web_bg.wasm",
            "worker.js",
            "worker_bg.bin",
            "worker_rest.bin",
        ];
        let mut files = Files::from(names.map(|name| (name.to_owned(), name.as_bytes().to_vec())));
        files.insert("start.js".to_owned(), br#"const FILES = "FILES";"#.to_vec());
        files.insert("worker-start.js".to_owned(), br#"import "./worker.js";"#.to_vec());
        let manifest = json!({"modules": ["worker_bg.bin", "worker_rest.bin"], "visits": {}});
        files.insert("worker.json".to_owned(), manifest.to_string().into_bytes());
        files
    }

    fn text_of(files: &Files, start: &str) -> String {
        let (_, content) = files.iter().find(|(name, _)| name.starts_with(start)).unwrap();
        String::from_utf8(content.clone()).unwrap()
    }

    fn finished() -> Files {
        let mut files = built();
        finish(&mut files, PAGE.to_owned(), "texts", LESSONS, AS_IT_IS).unwrap();
        files
    }

    fn refuses(page: &str, because: &str) {
        let error =
            finish(&mut built(), page.to_owned(), "", &[], AS_IT_IS).unwrap_err().to_string();
        assert!(error.contains(because), "{error}");
    }

    #[test]
    fn every_referenced_file_exists() {
        let files = finished();
        for from in ["index.html", "worker-start-"] {
            let text = text_of(&files, from);
            let names: Vec<_> = text.split("\"./").skip(1).collect();
            assert!(!names.is_empty(), "{text}");
            for name in names {
                let name = name.split('"').next().unwrap();
                assert!(files.contains_key(name), "{name}");
            }
        }
        let told = text_of(&files, "start-")
            + &text_of(&files, "orrery-")
            + &text_of(&files, "index.html").replace("\"./", "\"");
        for name in
            files.keys().filter(|name| !name.ends_with(".css")).take_while(|n| *n != "sw.js")
        {
            let is_entry = ["index.html", "start-"].iter().any(|prefix| name.starts_with(prefix));
            // For lessons, only the directory is referenced.
            let known =
                name.split_once('/').map_or(name.clone(), |(folder, _)| format!("{folder}/"));
            assert!(is_entry || told.contains(&format!("\"{known}\"")), "{name}");
        }
    }

    #[test]
    fn each_lesson_is_a_separate_file() {
        let lesson = text_of(&finished(), "late-");
        assert_eq!(lesson, LESSONS[0].1);
    }

    #[test]
    fn editing_a_lesson_renames_no_other_late_file() {
        let late_names = |lesson| {
            let mut files = built();
            let late = [("job", lesson), ("nodejs.index", "index"), ("quota", "unchanged")];
            finish(&mut files, PAGE.to_owned(), "texts", &late, AS_IT_IS).unwrap();
            files.into_keys().filter(|name| name.starts_with(LATE_FOLDER)).collect::<Vec<_>>()
        };

        let before = late_names("first");
        let after = late_names("second");
        assert_eq!(after.len(), 3);
        assert_ne!(before[0], after[0]);
        assert_eq!(before[1..], after[1..]);
    }

    #[test]
    fn the_installed_app_is_identified_by_its_folder() {
        let manifest: serde_json::Value =
            serde_json::from_str(&text_of(&finished(), "orrery-")).unwrap();
        assert_eq!(manifest.get("id"), None);
        assert_eq!(manifest["start_url"], "./");
    }

    #[test]
    fn no_script_stays_inline() {
        let page = text_of(&finished(), "index.html");
        assert!(page.contains("script-src 'self' 'wasm-unsafe-eval';"), "{page}");
        assert!(!page.contains("data-trunk"), "{page}");
    }

    #[test]
    fn a_changed_worker_gets_a_new_file_name() {
        let before = finished();
        let mut after = built();
        after.insert("worker_bg.bin".to_owned(), b"other".to_vec());
        finish(&mut after, PAGE.to_owned(), "texts", LESSONS, AS_IT_IS).unwrap();
        let new: Vec<_> = after.keys().filter(|name| !before.contains_key(*name)).collect();
        let [start, worker] = new[..] else { panic!("{new:?}") };
        assert!(start.starts_with("start-") && worker.starts_with("worker_bg-"));
    }

    #[test]
    fn the_same_files_give_the_same_build() {
        assert_eq!(finished(), finished());
    }

    #[test]
    fn the_service_worker_caches_all_other_files() {
        let files = finished();
        let service_worker = text_of(&files, "sw.js");
        for name in files.keys().filter(|name| !["index.html", "sw.js"].contains(&name.as_str())) {
            assert!(service_worker.contains(&format!("\"{name}\"")), "{name}");
        }
    }

    #[test]
    fn the_service_worker_skips_archived_lessons() {
        let mut files = built();
        let lessons = [("web", "current"), ("web@1", "archived")];
        finish(&mut files, PAGE.to_owned(), "texts", &lessons, AS_IT_IS).unwrap();
        assert!(files.keys().any(|name| name.contains("/web@1.")));
        let service_worker = text_of(&files, "sw.js");
        assert!(service_worker.contains("/web.") && !service_worker.contains("/web@1."));
    }

    #[test]
    fn the_service_worker_stores_a_chapter_by_its_address() {
        let mut files = finished();
        files.insert("guide/pod/index.html".to_owned(), Vec::new());
        store_guide_offline(&mut files).unwrap();
        assert!(text_of(&files, "sw.js").contains(r#"["guide/pod/"]"#));
    }

    #[test]
    fn rejects_absolute_urls() {
        refuses(
            &PAGE.replace("</head>", "<link href=\"https://a.example/x.css\"></head>"),
            "a.example",
        );
        refuses(&PAGE.replace("</head>", "<link href=\"/x.css\"></head>"), "/x.css");
    }

    #[test]
    fn rejects_inline_scripts() {
        refuses(&PAGE.replace("</head>", "<script>1</script></head>"), "inline script");
    }
}
