//! Inlines the modules that a script in `web/loader` imports, which saves round trips.
//!
//! An import must be one line of the form `import { a, b } from "./name.js";`, and an export must be
//! a declaration.

use anyhow::{Context, Result};

/// Returns the source of a file in `web/loader`.
pub fn read(name: &str) -> Result<String> {
    let path = crate::process::root().join("web/loader").join(name);
    std::fs::read_to_string(path).with_context(|| format!("reading web/loader/{name}"))
}

/// Returns the script with each module once, in a scope of its own. The import of `external` stays.
pub fn with_imports(script: &str, external: Option<&str>) -> Result<String> {
    let mut bundle = Bundle { external, names: Vec::new(), text: String::new() };
    let script = bundle.resolve(script)?;
    Ok(bundle.text + &script)
}

struct Bundle<'a> {
    external: Option<&'a str>,
    /// The modules in `text`. The exports of each are in a constant that is named after its index.
    names: Vec<String>,
    text: String,
}

impl Bundle<'_> {
    /// Adds the modules that `source` imports, and returns it with references to them.
    fn resolve(&mut self, source: &str) -> Result<String> {
        let mut resolved = String::new();
        for line in source.lines() {
            match parse_import(line).filter(|(_, name)| Some(*name) != self.external) {
                Some((bindings, name)) => {
                    resolved += &format!("const {bindings} = $module{};", self.add(name)?)
                }
                None => resolved += line.strip_prefix("export ").unwrap_or(line),
            }
            resolved.push('\n');
        }
        Ok(resolved)
    }

    fn add(&mut self, name: &str) -> Result<usize> {
        if let Some(index) = self.names.iter().position(|added| added == name) {
            return Ok(index);
        }

        let source = read(name)?;
        let body = self.resolve(&source)?;
        let exports = Vec::from_iter(source.lines().filter_map(exported_name)).join(", ");

        let index = self.names.len();
        self.names.push(name.to_owned());
        self.text +=
            &format!("const $module{index} = (() => {{\n{body}return {{ {exports} }};\n}})();\n");
        Ok(index)
    }
}

/// Returns an import's bindings and file name.
fn parse_import(line: &str) -> Option<(&str, &str)> {
    line.strip_prefix("import ")?.strip_suffix("\";")?.split_once(" from \"./")
}

fn exported_name(line: &str) -> Option<&str> {
    line.strip_prefix("export ")?.trim_start_matches("async ").split([' ', '(']).nth(1)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_start_script_has_each_module_once_and_imports_nothing() {
        let script = with_imports(&read("start.js").unwrap(), None).unwrap();
        assert!(!script.contains("\nimport ") && !script.contains("\nexport "));
        assert_eq!(script.matches("async function retried(").count(), 1);
    }

    #[test]
    fn finds_the_name_of_each_kind_of_export() {
        for line in ["export const a = 1;", "export class a {", "export async function a(b) {"] {
            assert_eq!(exported_name(line), Some("a"));
        }
    }
}
