//! The Pod annotation that describes images. Its value is YAML that maps container names to
//! descriptions.

use api::core::v1::Pod;

use crate::description::{Description, container_fields};
use crate::read::{self, Error, Value};

/// The name of the annotation.
pub const ANNOTATION: &str = "orrery.dev/images";

/// Returns the description of a Pod's container, if it has one, or what is wrong with the annotation.
pub fn description(pod: &Pod, container: &str) -> Result<Option<Description>, String> {
    let Some(text) = pod.metadata.annotations.text(ANNOTATION) else { return Ok(None) };
    let wrong = |why: String| format!("annotation {ANNOTATION}: {why}");

    let documents = manifest::parse(text).map_err(|why| wrong(format!("must be YAML: {why}")))?;
    let Some(document) = documents.first() else { return Ok(None) };
    if !document.value.is_object() {
        return Err(wrong("must map container names to descriptions".into()));
    }

    let containers = || pod.spec.init_containers.iter().chain(&pod.spec.containers);
    let mut names = document.value.fields().iter().map(|(name, _)| name);
    if let Some(name) = names.find(|name| containers().all(|known| known.name != **name)) {
        return Err(wrong(format!("the Pod has no container named {name}")));
    }

    let Some(json) = document.value.get(container) else { return Ok(None) };
    parse(&Value::new(json, container)).map(Some).map_err(|Error { path, message }| {
        let line = document.locate(&path).map_or(1, |place| place.mark().line);
        wrong(format!("{path}: {message} (line {line})"))
    })
}

fn parse(value: &Value<'_>) -> read::Result<Description> {
    let mut fields = value.fields()?;
    let description = container_fields(&mut fields)?;
    fields.finish(&[])?;
    Ok(description)
}
