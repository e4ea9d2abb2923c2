//! Recognizes likely credentials: in files by their names, and in text and objects by the rules of
//! [`redact`](crate::redact).

use api::Json;
use base::path::base_name;
use base::words::is_among;

pub use crate::redact::find::{Occurrence, first_in_text, in_object, in_secret_entry, in_text};
pub use crate::redact::names::refers_to_secret;

const NAMES: &str = ".env .envrc .git-credentials .htpasswd .netrc .npmrc .pgpass .pypirc .yarnrc.yml \
    admin.conf id_dsa id_ecdsa id_ed25519 id_rsa";
/// An extension may have others after it, as in `.env.production` and `terraform.tfstate.backup`.
const EXTENSIONS: &str = "env jks kdbx key keystore p12 pem pfx ppk tfstate tfvars";
const DIRECTORIES: &str = ".aws .azure .docker .gnupg .kube .ssh";
const WORDS: &str = "credential kubeconfig passwd password secret token";
/// The last extensions of files that are meant to be published.
const PUBLIC_EXTENSIONS: &str = "example md pub sample template tpl";

/// Returns whether a path suggests that the file holds passwords, tokens or private keys.
///
/// Use it for warnings and defaults. A file with any other name may hold credentials too.
pub fn is_credential_file(path: &str) -> bool {
    let path = path.to_ascii_lowercase();
    let (directory, name) = path.rsplit_once('/').unwrap_or(("", &path));
    let extensions = name.split('.').skip(1);
    if extensions.clone().last().is_some_and(|last| is_among(last, PUBLIC_EXTENSIONS)) {
        return false;
    }

    is_among(name, NAMES)
        || extensions.into_iter().any(|extension| is_among(extension, EXTENSIONS))
        || directory.split('/').any(|part| is_among(part, DIRECTORIES))
        || WORDS.split(' ').any(|word| path.contains(word))
}

/// Returns whether a file's name makes all of its text a likely credential. It never does for
/// manifests, whose contents say what they hold.
pub fn counts_by_name(path: &str, text: &str) -> bool {
    is_credential_file(path) && !has_only_manifests(path, text)
}

fn has_only_manifests(path: &str, text: &str) -> bool {
    match manifest::parse(text) {
        _ if base_name(path).starts_with("kustomization.y") => true,
        // A chart's template is YAML only once it's rendered.
        _ if text.contains("{{") && text.lines().any(|line| line.starts_with("kind: ")) => true,
        Ok(documents) => {
            let mut values = documents.iter().map(|it| &it.value).filter(|it| !it.is_null());
            values.next().is_some_and(is_object) && values.all(is_object)
        }
        Err(_) => false,
    }
}

/// Returns whether a document is a Kubernetes object, or a list of them.
pub fn is_object(value: &Json) -> bool {
    value.get("kind").is_some()
        && ["metadata", "items"].iter().any(|field| value.get(field).is_some())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[track_caller]
    fn check(paths: &str, expected: bool) {
        for path in paths.split(' ') {
            assert_eq!(is_credential_file(path), expected, "{path}");
        }
    }

    #[test]
    fn recognizes_common_names() {
        check("proj/.env .env.production prod.env a/.npmrc terraform.tfstate.backup", true);
        check("certs/TLS.KEY secrets/a.txt k8s/db-secret.yaml .kube/config id_rsa", true);
    }

    #[test]
    fn leaves_out_ordinary_and_public_files() {
        check("k8s/app.yaml env.js key Dockerfile .gitignore monkey.txt", false);
        check(".env.example .ssh/id_rsa.pub 08-secrets/README.md templates/_secrets.tpl", false);
    }
}
