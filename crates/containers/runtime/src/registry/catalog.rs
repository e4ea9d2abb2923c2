//! The built-in images, each built from its description on first use.

use std::sync::{Arc, OnceLock};

use images::catalog::catalog as descriptions;

use crate::registry::Image;

/// The images that have been built, by their position in the catalog.
pub struct ImageCatalog {
    images: Vec<OnceLock<Arc<Image>>>,
}

/// Returns the catalog of well-known images.
pub fn catalog() -> &'static ImageCatalog {
    static CATALOG: OnceLock<ImageCatalog> = OnceLock::new();
    CATALOG.get_or_init(ImageCatalog::new)
}

impl ImageCatalog {
    fn new() -> ImageCatalog {
        ImageCatalog { images: vec![OnceLock::new(); descriptions().count()] }
    }

    /// Looks up an image by its repository name, or by the longest matching path suffix.
    pub fn find(&self, repository: &str) -> Option<&Arc<Image>> {
        descriptions().position(repository).map(|position| self.image(position))
    }

    fn image(&self, position: usize) -> &Arc<Image> {
        self.images[position].get_or_init(|| {
            let description = descriptions().description(position);
            Arc::new(Image::built_in(descriptions().name(position), &description))
        })
    }

    /// Returns the Docker Official Images that might have a program.
    pub fn official(&self, program: &str) -> impl Iterator<Item = &Arc<Image>> {
        descriptions().official_mentioning(program).map(|position| self.image(position))
    }

    /// Returns the names of the Docker Official Images.
    pub fn library_names(&self) -> impl Iterator<Item = &'static str> + use<> {
        images::names::list("official")
    }

    /// Returns whether a list in `names.yaml` has a word.
    pub fn has_word(&self, list: &str, word: &str) -> bool {
        images::names::has(list, word)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use shell::compile;
    use software::behavior::ProgramKind;

    #[test]
    fn every_entry_builds_and_its_scripts_compile() {
        let images = (0..descriptions().count()).map(|position| catalog().image(position));
        for program in images.flat_map(|image| image.programs.iter()) {
            if let ProgramKind::Script(text) = &program.does {
                compile(text).unwrap_or_else(|why| panic!("{}: {why}", program.names[0]));
            }
        }

        for position in 0..descriptions().client_count() {
            let client = descriptions().client(position);
            compile(&client.open).unwrap_or_else(|why| panic!("{}: {why}", client.names[0]));
        }
        assert!(descriptions().count() > 100 && descriptions().client_count() > 7);
    }

    #[test]
    fn only_the_entries_in_use_are_parsed() {
        let catalog = ImageCatalog::new();
        catalog.find("library/nginx");
        assert_eq!(catalog.official("my-server").count(), 0);

        assert_eq!(catalog.images.iter().filter(|image| image.get().is_some()).count(), 1);
    }

    #[test]
    fn images_match_by_path_suffix() {
        let name = |text: &str| catalog().find(text).map_or("", |image| image.name.as_str());
        assert_eq!(name("library/nginx"), "nginx");
        assert_eq!(name("google-samples/containers/gke/gb-frontend"), "gb-frontend");
        assert_eq!(
            name("google-samples/microservices-demo/frontend"),
            "microservices-demo/frontend"
        );
        assert_eq!(name("team/frontend"), "");
        assert_eq!(name("calico/node"), "");
        assert_eq!(name("docker-hub/node"), "node");
        assert_eq!(name("bitnami/python"), "python");
    }
}
