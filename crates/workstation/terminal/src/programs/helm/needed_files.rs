//! Decides which files of a chart's folder rendering needs. When in doubt, a file is needed.

use helm::Chart;
use kubectl::cx::Cx;
use kubectl::flags::Args;

const DEFINING_FILES: [&str; 7] = [
    ".helmignore",
    "Chart.lock",
    "Chart.yaml",
    "requirements.lock",
    "requirements.yaml",
    "values.schema.json",
    "values.yaml",
];
/// The methods of `.Files` that take a path or a pattern.
const METHODS: [&str; 4] = [".Get ", ".GetBytes ", ".Glob ", ".Lines "];

/// Returns whether Helm itself interprets a file of a chart or of one of its subcharts.
pub fn defines_chart(path: &str) -> bool {
    match path.split_once('/') {
        None => DEFINING_FILES.contains(&path),
        Some(("charts", entry)) => {
            entry.split_once('/').is_none_or(|(_, inner)| defines_chart(inner))
        }
        Some((folder, _)) => matches!(folder, "templates" | "crds"),
    }
}

/// The files that templates may read through `.Files`.
#[derive(Default)]
pub struct References {
    /// How their paths begin. An empty prefix stands for a path that is computed.
    prefixes: Vec<String>,
}

impl References {
    /// Searches a chart and the user's values, which `tpl` can run as templates too.
    pub fn find(cx: &mut Cx<'_>, args: &Args, chart: &Chart) -> References {
        let mut references = References::default();
        references.add_chart(chart);
        references.add_template(&args.line());

        let mut paths: Vec<&str> =
            args.all("values").into_iter().flat_map(|paths| paths.split(',')).collect();
        paths.extend(
            args.all("set-file").into_iter().filter_map(|pair| Some(pair.split_once('=')?.1)),
        );
        for path in paths {
            match cx.server.optional_file(path) {
                Some(text) => references.add_template(&text),
                // The values come from a URL or from standard input.
                None => references.prefixes.push(String::new()),
            }
        }
        references
    }

    /// Returns whether a template may read the file at this path, which may be in a subchart.
    pub fn include(&self, path: &str) -> bool {
        self.prefixes.iter().any(|prefix| path.contains(prefix))
    }

    /// Adds the references in a text that may be run as a template.
    pub fn add_template(&mut self, text: &str) {
        for usage in text.split(".Files").skip(1).chain(text.split("\"Files\"").skip(1)) {
            self.prefixes.push(literal_prefix(usage).unwrap_or_default().to_owned());
        }
    }

    fn add_chart(&mut self, chart: &Chart) {
        self.add_template(&chart.values.0.to_string());
        for template in chart.templates.values() {
            self.add_template(template);
        }
        for subchart in &chart.subcharts {
            self.add_chart(subchart);
        }
    }
}

/// Returns the fixed start of the path in a call such as `.Glob "files/*"`.
fn literal_prefix(usage: &str) -> Option<&str> {
    let argument = METHODS.iter().find_map(|method| usage.strip_prefix(method))?;
    let literal = argument.trim_start_matches('\\').strip_prefix('"')?;
    literal.split(['"', '\\', '*', '?', '[', '{']).next()
}
