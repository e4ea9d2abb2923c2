//! Parses the `<link data-trunk rel="…" …>` tags in index.html, so that `trunk build` and `cargo
//! xtask build` share one source page.

/// A `<link data-trunk>` tag.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Link<'a> {
    /// The tag's source text.
    pub tag: &'a str,
}

impl<'a> Link<'a> {
    /// Returns the value of an attribute, or `""` if it is missing.
    pub fn get(self, name: &str) -> &'a str {
        let start = format!(" {name}=\"");
        let value = self.tag.split_once(&start).map_or("", |(_, rest)| rest);
        value.split('"').next().unwrap_or_default()
    }
}

/// Returns the page's `<link data-trunk>` tags in order.
pub fn links(page: &str) -> Vec<Link<'_>> {
    let starts = page.match_indices("<link data-trunk ").map(|(at, _)| at);
    starts
        .filter_map(|at| page[at..].find('>').map(|end| Link { tag: &page[at..=at + end] }))
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parses_trunk_links() {
        let page = "<link rel=\"x\"><link data-trunk rel=\"css\" href=\"web/page.css\">\n";
        let [link] = links(page)[..] else { panic!("one link") };
        assert_eq!((link.get("rel"), link.get("href")), ("css", "web/page.css"));
        assert_eq!(link.get("data-bin"), "");
    }
}
