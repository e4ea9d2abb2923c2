//! Completes the placeholder in `index.html` with the live page's own welcome and English messages.

use anyhow::{Context, Result};

use super::{read_dir, replace_once};
use crate::process;

const WELCOME: &str = "web/loader/welcome.html";

/// Returns `index.html` with the welcome, and with the text of each `{message-id}`.
pub fn page() -> Result<String> {
    let read = |path| std::fs::read_to_string(process::root().join(path));
    let page = replace_once(&read("index.html")?, &format!("<!-- {WELCOME} -->"), &read(WELCOME)?)?;

    let catalogs = read_dir(&process::root().join("content/locales/en"))?;
    let catalog = String::from_utf8(Vec::from_iter(catalogs.into_values()).join(&b'\n'))?;
    fill(&page, &catalog)
}

fn fill(template: &str, catalog: &str) -> Result<String> {
    let mut parts = template.split('{');
    let mut page = parts.next().unwrap_or_default().to_owned();

    for part in parts {
        let (id, rest) = part.split_once('}').context("index.html has an unclosed `{`")?;
        let text = catalog.lines().find_map(|line| line.strip_prefix(id)?.strip_prefix(" = "));
        let text = text.with_context(|| format!("index.html needs the English message `{id}`"))?;
        page.push_str(&text.replace('&', "&amp;").replace('<', "&lt;"));
        page.push_str(rest);
    }
    Ok(page)
}

#[cfg(test)]
mod tests {
    use super::*;

    const CATALOG: &str = "tab-files = Files & <folders>\ntab = Tab\n";

    #[test]
    fn messages_become_text() {
        let page = fill("<p>{tab}: {tab-files}</p>", CATALOG).unwrap();
        assert_eq!(page, "<p>Tab: Files &amp; &lt;folders></p>");
    }

    #[test]
    fn an_unknown_message_fails_the_build() {
        let error = fill("{tabs}", CATALOG).unwrap_err().to_string();
        assert!(error.contains("`tabs`"), "{error}");
    }
}
