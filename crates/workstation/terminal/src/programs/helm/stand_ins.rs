//! Finds the charts that stand in for well-known ones, and tells the user about them.

use api::{Json, Key};
use compat::Change;
use helm::release::Release;
use helm::stand_in::{Notice, Repository};
use helm::{Files, Rendered};
use kubectl::cx::Cx;
use kubectl::failure::{Result, not_simulated};
use kubectl::json_ext::{JsonExt, object, put};

use super::objects;

/// How to get a chart that the simulator can't provide.
pub const ADVICE: &str = "pull the chart yourself and drop its archive on the page";

/// Where a revision keeps its assumptions. The real Helm ignores a field that it doesn't know.
const ASSUMPTIONS: &str = "chart.orrery_assumptions";

/// Returns the stand-ins for the repository or registry at an address.
pub fn at(cx: &Cx<'_>, url: &str) -> Option<Repository> {
    if !cx.server.compat().has(Change::StandInCharts) {
        return None;
    }
    Repository::at(url)
}

/// Says which of a repository's charts the simulator has.
pub fn contents(repository: Repository, url: &str) -> String {
    let names: Vec<&str> = repository.charts().map(|chart| chart.name).collect();
    format!("doesn't download from {url}, and has its own stand-ins only for {}", names.join(", "))
}

/// Returns the stand-in for a chart of the repository at `url`, in a version that is in a range.
pub fn find(repository: Repository, url: &str, name: &str, range: Option<&str>) -> Result<Files> {
    let Some(stand_in) = repository.chart(name) else {
        let contents = contents(repository, url);
        return not_simulated(format!("the simulator {contents}; to use {name}, {ADVICE}"));
    };

    match stand_in.files(range) {
        Some(files) => Ok(files),
        None => not_simulated(format!(
            "the simulator knows no version of {name} that matches {}. The newest that it knows is {}",
            range.unwrap_or_default(),
            stand_in.versions().next().map_or("", |newest| newest.version)
        )),
    }
}

/// Says how each stand-in in a rendered chart differs from the real one.
pub fn warn(cx: &mut Cx<'_>, rendered: &Rendered) {
    for Notice { introduction, differences, ignored_values, .. } in &rendered.stand_ins {
        cx.warn(introduction);
        for difference in differences {
            cx.warn(difference);
        }
        if !ignored_values.is_empty() {
            let list = api::unread::list(ignored_values);
            cx.warn(&format!("The stand-in ignores these values: {list}."));
        }
    }
}

/// Stores in a revision what is assumed about each stand-in's main workload, because it isn't the real
/// chart's. A rollback can't find that out again, since a revision doesn't keep its subcharts.
pub fn store_assumptions(release: &mut Release, rendered: &Rendered) {
    let mut all = Vec::new();
    for notice in &rendered.stand_ins {
        let workload = rendered.manifests.iter().find(|manifest| {
            manifest.source.starts_with(&notice.source_prefix)
                && matches!(manifest.kind(), "Deployment" | "StatefulSet")
        });
        let Some(workload) = workload else { continue };

        let values = notice.ignored_values.iter();
        let unread: Vec<String> = values.map(|path| format!("the Helm value {path}")).collect();
        let mut messages = vec![notice.introduction.clone()];
        messages.extend(notice.differences.iter().cloned());
        messages.extend(api::unread::message(&unread));

        let identity = ["apiVersion", "kind", "metadata"];
        all.push(object([
            ("workload", object(identity.map(|key| (key, workload.object.look(key).clone())))),
            ("messages", messages.into_iter().map(Json::from).collect()),
        ]));
    }

    if !all.is_empty() {
        put(&mut release.0, ASSUMPTIONS, Json::Array(all));
    }
}

/// Records a revision's assumptions. Applying a workload withdraws them, so that comes first.
pub fn record_assumptions(cx: &mut Cx<'_>, release: &Release) -> Result<()> {
    for assumptions in release.0.list(ASSUMPTIONS) {
        let workload = objects::resolve(cx, assumptions.look("workload").clone())?;
        let key = Key::new(workload.namespace.as_str(), workload.name.as_str());
        for message in assumptions.list("messages").iter().filter_map(Json::as_str) {
            cx.server.assume(workload.kind.0, &key, message);
        }
    }
    Ok(())
}
