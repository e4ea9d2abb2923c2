//! Kubernetes JSONPath, for kubectl (`-o jsonpath`, `--sort-by`, custom columns) and for the paths
//! in CRDs.
//!
//! Follows `client-go/util/jsonpath`.
//!
//! Known deviations:
//! - Unions of filters aren't supported. As upstream, neither are regular expressions.
//! - `.*` and `..` visit the fields of an object in sorted order. Upstream's order is random.

mod evaluate;
mod parse;

use api::Json;

/// A parsed JSONPath template: literal text, paths and ranges.
#[derive(Clone, Debug)]
pub struct Template {
    nodes: Vec<Node>,
    /// Whether a missing field gives no result instead of an error.
    pub allow_missing: bool,
}

#[derive(Clone, Debug)]
enum Node {
    /// Plain text.
    Text(String),
    /// A path in braces.
    Path(Vec<Step>),
    /// `{range PATH}…{end}`
    Range(Vec<Step>, Vec<Node>),
}

#[derive(Clone, Debug)]
enum Step {
    Field(String),
    /// `.*`
    All,
    /// `..`
    Recurse,
    /// `[from:to:by]`, and `[*]`.
    Slice {
        from: Option<i64>,
        to: Option<i64>,
        by: i64,
    },
    Index(i64),
    /// `[a,b]`. Also `['a.b']`, which is the path `.a.b`.
    Union(Vec<Vec<Step>>),
    /// `[?(left op right)]`. Without a comparison, tests whether `left` exists.
    Filter(Operand, Option<(Comparison, Operand)>),
    /// A literal in braces, such as a quoted string.
    Literal(Json),
}

#[derive(Clone, Debug)]
enum Operand {
    Path(Vec<Step>),
    Literal(Json),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Comparison {
    Eq,
    Ne,
    Lt,
    Le,
    Gt,
    Ge,
}

impl Template {
    /// Parses a template such as `{.items[*].metadata.name}`.
    pub fn parse(text: &str) -> Result<Template, String> {
        Ok(Template { nodes: parse::template(text)?, allow_missing: false })
    }

    /// Parses a single path whose braces and leading dot are optional, as custom columns and
    /// `--sort-by` do. Missing fields are allowed.
    pub fn relaxed(text: &str) -> Result<Template, String> {
        let trimmed = text.trim();
        let inner = match trimmed.strip_prefix('{') {
            Some(rest) => rest
                .strip_suffix('}')
                .ok_or_else(|| format!("unexpected path string, expected a 'name1.name2' or '.name1.name2' or '{{name1.name2}}' or '{{.name1.name2}}'; got {text:?}"))?,
            None => trimmed,
        };
        let inner = inner.strip_prefix('.').unwrap_or(inner);
        let mut template = Template::parse(&format!("{{.{inner}}}"))?;
        template.allow_missing = true;
        Ok(template)
    }

    /// Renders the template for a document.
    pub fn print(&self, document: &Json) -> Result<String, String> {
        let mut out = String::new();
        evaluate::nodes(&self.nodes, document, self.allow_missing, &mut 0, &mut out)?;
        Ok(out)
    }

    /// Returns the values that the template's path selects. Fails unless the template is a single
    /// path.
    pub fn find(&self, document: &Json) -> Result<Vec<Json>, String> {
        match self.nodes.as_slice() {
            [Node::Path(steps)] => evaluate::path(steps, document, self.allow_missing),
            _ => Err("a single path is expected".into()),
        }
    }
}

#[cfg(test)]
mod tests;
