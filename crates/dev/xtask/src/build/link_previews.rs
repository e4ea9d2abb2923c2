//! Completes the Open Graph tags of the site's pages, from which chats and social networks preview a link.
//!
//! Most of those services need an absolute address for the picture. It's the only one in the site.

use anyhow::{Context, Result, ensure};

use super::Files;

/// The path of the picture in the site.
pub const PICTURE: &str = "guide/preview.png";

/// The environment variable with the address at which the site will be published.
const SITE_VARIABLE: &str = "ORRERY_SITE";
const PICTURE_TAG: &str = r#"<meta property="og:image" content=""#;

/// Returns the site's address with a final slash, if the environment has one.
pub fn site_address() -> Result<Option<String>> {
    let address = std::env::var(SITE_VARIABLE).ok().filter(|address| !address.is_empty());
    address.as_deref().map(parse_address).transpose()
}

/// Gives the picture its absolute address in every page that has the tag.
pub fn use_absolute_picture(files: &mut Files, site_address: &str) -> Result<()> {
    let picture = base::xml::escape(&format!("{site_address}{PICTURE}"));

    for (name, content) in files.iter_mut().filter(|(name, _)| name.ends_with(".html")) {
        let page = std::str::from_utf8(content)?;
        let Some((before, rest)) = page.split_once(PICTURE_TAG) else { continue };
        let (_, after) = rest.split_once('"').with_context(|| format!("{name} is cut off"))?;
        *content = format!("{before}{PICTURE_TAG}{picture}\"{after}").into_bytes();
    }
    Ok(())
}

fn parse_address(text: &str) -> Result<String> {
    let folder = text.trim().trim_end_matches("index.html").trim_end_matches('/');
    let has_scheme = folder.starts_with("https://") || folder.starts_with("http://");
    ensure!(
        has_scheme && !folder.contains(['?', '#', ' ']),
        "{SITE_VARIABLE} is `{text}`, but must be the site's address, such as https://example.org/orrery/"
    );
    Ok(format!("{folder}/"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn accepts_an_address_as_people_copy_it() {
        for ending in ["", "/", "/index.html", "/\n"] {
            let address = parse_address(&format!("https://example.org/orrery{ending}"));
            assert_eq!(address.unwrap(), "https://example.org/orrery/");
        }

        for text in ["example.org", "https://", "https://example.org/#learn"] {
            assert!(parse_address(text).is_err(), "{text}");
        }
    }

    #[test]
    fn the_page_and_the_guide_get_the_same_picture() {
        let page = std::fs::read(crate::process::root().join("index.html")).unwrap();
        let chapter = format!("{PICTURE_TAG}../../{PICTURE}\">").into_bytes();
        let mut files =
            Files::from([("index.html".into(), page), ("guide/pod/index.html".into(), chapter)]);

        use_absolute_picture(&mut files, "https://example.org/a&b/").unwrap();

        let tag = format!("{PICTURE_TAG}https://example.org/a&amp;b/guide/preview.png\">");
        for (name, content) in files {
            assert!(String::from_utf8(content).unwrap().contains(&tag), "{name}");
        }
    }
}
