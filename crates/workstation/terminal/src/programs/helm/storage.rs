//! Reads and writes releases, one Secret per revision.

use helm::release::Release;
use kubectl::cx::{Cx, JSON};
use kubectl::failure::{Result, fail};
use kubectl::resource::{self, known};

/// Returns the revisions whose Secrets match a label selector, oldest first. An empty namespace
/// means all namespaces.
pub fn query(cx: &mut Cx<'_>, namespace: &str, selector: &str) -> Result<Vec<Release>> {
    let selector = format!("owner=helm,{selector}");
    let query = [("labelSelector", selector.trim_end_matches(','))];
    let secrets = cx.list(&known("secrets"), namespace, &query)?;
    let mut releases: Vec<Release> = secrets.iter().filter_map(Release::from_secret).collect();
    base::sort::by_key(&mut releases, Release::revision);
    Ok(releases)
}

/// Returns the revisions of a release in the current namespace, oldest first.
pub fn history(cx: &mut Cx<'_>, name: &str) -> Result<Vec<Release>> {
    if helm::check_release_name(name).is_err() {
        return fail(format!("release name is invalid: {name}"));
    }
    query(cx, &cx.place.namespace.clone(), &format!("name={name}"))
}

/// Returns one revision of a release, by default the latest.
pub fn get(cx: &mut Cx<'_>, name: &str, revision: Option<i64>) -> Result<Release> {
    let is_wanted = |release: &Release| revision.is_none_or(|wanted| wanted == release.revision());
    history(cx, name)?.into_iter().rfind(is_wanted).map_or_else(|| fail("release: not found"), Ok)
}

fn path(release: &Release) -> Result<String> {
    resource::path(&known("secrets"), release.namespace(), &release.secret_name())
}

pub fn create(cx: &mut Cx<'_>, release: &Release) -> Result<()> {
    write(cx, "POST", &resource::collection(&known("secrets"), release.namespace()), release)
        .map_err(|why| why.with_prefix("create: failed to create"))
}

pub fn update(cx: &mut Cx<'_>, release: &Release) -> Result<()> {
    let path = path(release)?;
    write(cx, "PUT", &path, release).map_err(|why| why.with_prefix("update: failed to update"))
}

fn write(cx: &mut Cx<'_>, method: &str, path: &str, release: &Release) -> Result<()> {
    let secret = release.to_secret(cx.now);
    cx.request(method, &format!("{path}?fieldManager=helm"), Some((JSON, &secret)), JSON).map(drop)
}

pub fn delete(cx: &mut Cx<'_>, release: &Release) -> Result<()> {
    cx.delete(&path(release)?, &api::Json::object()).map(drop)
}
