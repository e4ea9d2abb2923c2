//! Names for the hidden files of a static site.
//!
//! The upload to GitHub Pages drops every name that starts with a dot, and many web servers refuse
//! them. A built course therefore has a visible copy of each such file.

/// What precedes a hidden name in the path of its copy.
const PREFIX: &str = "dot-";

/// Returns where the visible copy of a file is, by its path or URL: `app/dot-.env` for `app/.env`.
/// Returns `None` if no part of the path is hidden.
pub fn visible_copy(path: &str) -> Option<String> {
    let rename = |name: &str| match name.starts_with('.') {
        true => format!("{PREFIX}{name}"),
        false => name.to_owned(),
    };
    let renamed = path.split('/').map(rename).collect::<Vec<_>>().join("/");
    (renamed != path).then_some(renamed)
}

#[cfg(test)]
mod tests {
    use crate::download::{DownloadError, Resolver, Unresolved};

    /// Gets the listed file `.config/.env` from a site that serves only one path.
    fn download(served: &str) -> Result<String, DownloadError> {
        let mut resolver = Resolver::default();
        loop {
            match resolver.resolve("file 3 https://a.example/course/.config/.env") {
                Ok(text) => return Ok(text.to_string()),
                Err(Unresolved::Failed(error)) => return Err(error),
                Err(Unresolved::Needs(request)) => {
                    let is_served = request.url == format!("https://a.example/course/{served}");
                    let body = is_served.then(|| b"A=1".to_vec());
                    resolver.receive(request, body.ok_or(DownloadError::Status(404)));
                }
            }
        }
    }

    #[test]
    fn a_hidden_file_comes_from_its_visible_copy() {
        assert_eq!(download("dot-.config/dot-.env"), Ok("A=1".into()));
    }

    #[test]
    fn a_site_without_copies_serves_the_hidden_name() {
        assert_eq!(download(".config/.env"), Ok("A=1".into()));
        assert_eq!(download("other"), Err(DownloadError::Status(404)));
    }
}
