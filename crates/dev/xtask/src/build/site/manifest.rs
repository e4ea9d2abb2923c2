//! Adds hashes to the names of the wasm modules, and lists them as `web/loader/visit.js` describes.

use anyhow::{Context, Result};
use serde_json::{Value, json};

use super::rename;
use crate::build::{Files, page_modules};

/// Returns the page's manifest.
pub fn page(files: &mut Files) -> Result<Value> {
    if files.contains_key("web_bg.wasm") {
        return unsplit(files, "web_bg.wasm");
    }

    let all_bases = page_modules::bases(page_modules::marker::REST);
    let mut modules = Vec::new();
    for (index, name) in page_modules::names().iter().enumerate() {
        // The decoder keeps a module for later ones if it's among its own bases.
        let mut bases = page_modules::bases(index);
        bases.extend(all_bases.contains(&index).then_some(index));

        let mut module = entry(files, &format!("{name}.bin"), &bases)?;
        module["needs"] = json!(page_modules::marker::needs(index));
        modules.push(module);
    }

    let visits = page_modules::visits().into_iter();
    let visits =
        visits.map(|(key, visit)| (key, json!({"start": visit.start, "later": visit.later})));
    Ok(json!({"modules": modules, "visits": Value::from_iter(visits)}))
}

/// Returns the worker's manifest, which replaces `worker.json`.
pub fn worker(files: &mut Files) -> Result<Value> {
    let Some(manifest) = files.remove("worker.json") else {
        return unsplit(files, "worker_bg.wasm");
    };

    let mut manifest: Value = serde_json::from_slice(&manifest)?;
    for module in manifest["modules"].as_array_mut().context("worker.json has no modules")? {
        *module = entry(files, module.as_str().context("a module has no name")?, &[0])?;
    }
    for visit in
        manifest["visits"].as_object_mut().context("worker.json has no visits")?.values_mut()
    {
        *visit = json!({"start": visit["start"], "later": visit["later"]});
    }
    Ok(manifest)
}

/// Only a release is split and compressed.
fn unsplit(files: &mut Files, name: &str) -> Result<Value> {
    let module = entry(files, name, &[])?;
    Ok(json!({"modules": [module], "visits": {"link": {"start": [0], "later": []}}}))
}

fn entry(files: &mut Files, name: &str, bases: &[usize]) -> Result<Value> {
    let name = rename(files, name)?;
    Ok(json!({"name": name, "bytes": files[&name].len(), "bases": bases}))
}
