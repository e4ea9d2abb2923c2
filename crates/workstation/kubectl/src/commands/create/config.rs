//! `kubectl create` generators for ConfigMaps and Secrets.

use api::{Bytes, Json};

use super::{name_at, pair, plain};
use crate::cx::Cx;
use crate::failure::{Result, fail, missing_file};
use crate::flags::Args;
use crate::json_ext::{JsonExt, object, put};
use crate::kustomize::generate::content_hash;

/// Generates the object for `create configmap`.
pub(super) fn config_map(cx: &mut Cx<'_>, args: &Args, name: &str) -> Result<Json> {
    let mut config_map = plain("v1", "ConfigMap", name);
    for (key, value) in entries(cx, args)? {
        if config_map.look("data").get(&key).is_some() {
            return fail(format!(
                "cannot add key \"{key}\", another key by that name already exists in Data for ConfigMap \"{name}\""
            ));
        }
        config_map.entry("data").set(key, value);
    }
    Ok(config_map)
}

/// Generates the object for `create secret generic|tls|docker-registry`.
pub(super) fn secret(cx: &mut Cx<'_>, args: &Args, subtype: &str) -> Result<Json> {
    let fill = match subtype {
        "generic" => fill_generic,
        "tls" => fill_tls,
        "docker-registry" => fill_docker_registry,
        _ => return fail("must specify one of the secret types: docker-registry, generic, tls"),
    };

    let mut secret = plain("v1", "Secret", name_at(args, 2)?);
    fill(cx, args, &mut secret)?;
    Ok(secret)
}

fn fill_generic(cx: &mut Cx<'_>, args: &Args, secret: &mut Json) -> Result<()> {
    for (key, value) in entries(cx, args)? {
        secret.entry("data").set(key, encoded(&value));
    }
    if let Some(secret_type) = args.text("type") {
        secret.set("type", secret_type);
    }
    Ok(())
}

fn fill_tls(cx: &mut Cx<'_>, args: &Args, secret: &mut Json) -> Result<()> {
    for (flag, key) in [("cert", "tls.crt"), ("key", "tls.key")] {
        let Some(path) = args.text(flag) else {
            return fail("key and cert must be specified");
        };
        let Some(text) = cx.server.file(path) else {
            let cause = format!("open {path}: no such file or directory");
            return missing_file(path, format!("Cannot read file {path}, {cause}"));
        };
        secret.entry("data").set(key, encoded(&text));
    }

    secret.set("type", "kubernetes.io/tls");
    Ok(())
}

fn fill_docker_registry(cx: &mut Cx<'_>, args: &Args, secret: &mut Json) -> Result<()> {
    if args.has("from-file") {
        for (_, value) in entries(cx, args)? {
            secret.entry("data").set(".dockerconfigjson", encoded(&value));
        }
        secret.set("type", "kubernetes.io/dockerconfigjson");
        return Ok(());
    }

    let config = docker_config(args)?;
    secret.set("type", "kubernetes.io/dockerconfigjson");
    secret.entry("data").set(".dockerconfigjson", encoded(&config.to_string()));
    Ok(())
}

/// Builds Docker's `config.json` from the `--docker-*` flags.
fn docker_config(args: &Args) -> Result<Json> {
    let user = args.text("docker-username").unwrap_or("");
    let password = args.text("docker-password").unwrap_or("");
    if user.is_empty() || password.is_empty() {
        return fail(
            "either --from-file or the combination of --docker-username, --docker-password and --docker-server is required",
        );
    }

    let mut login = object([("username", user.into()), ("password", password.into())]);
    if let Some(email) = args.text("docker-email") {
        login.set("email", email);
    }
    login.set("auth", encoded(&format!("{user}:{password}")));

    let server = args.text("docker-server").unwrap_or("https://index.docker.io/v1/");
    Ok(object([("auths", object([(server, login)]))]))
}

/// Appends a hash of a ConfigMap's or Secret's content to its name.
pub(super) fn append_hash(manifest: &mut Json) {
    let kind = manifest.text("kind");
    let name = manifest.text("metadata.name");
    let data = if manifest.has("data") { manifest.look("data").clone() } else { Json::object() };
    let mut fields = object([("data", data), ("kind", kind.into()), ("name", name.into())]);
    if kind == "Secret" {
        fields.set("type", manifest.text("type"));
    }

    let name = format!("{name}-{}", content_hash(fields));
    put(manifest, "metadata.name", name);
}

/// Collects the keys and values of `--from-file`, `--from-literal` and `--from-env-file`.
fn entries(cx: &mut Cx<'_>, args: &Args) -> Result<Vec<(String, String)>> {
    let mut entries = Vec::new();
    for source in args.all("from-file") {
        entries.extend(file_entries(cx, source)?);
    }

    for literal in args.all("from-literal") {
        let (key, value) = pair(literal, "literal")?;
        let unquote = |quote: char| value.strip_circumfix(quote, quote);
        let value = unquote('\'').or_else(|| unquote('"')).unwrap_or(value);
        entries.push((key.to_string(), value.to_string()));
    }

    for path in args.all("from-env-file") {
        let Some(text) = cx.server.file(path) else {
            return missing_file(
                path,
                format!("env config file {path} cannot be read: no such file or directory"),
            );
        };
        for line in text.lines().map(str::trim) {
            if !line.is_empty() && !line.starts_with('#') {
                let (key, value) = pair(line, "env")?;
                entries.push((key.to_string(), value.to_string()));
            }
        }
    }
    Ok(entries)
}

/// Reads `[KEY=]PATH`. A directory gives one entry for each of its files.
fn file_entries(cx: &mut Cx<'_>, source: &str) -> Result<Vec<(String, String)>> {
    let file_name = source.rsplit('/').next().unwrap_or(source);
    let (key, path) = source.split_once('=').unwrap_or((file_name, source));
    if let Some(text) = cx.server.file(path) {
        return Ok(vec![(key.to_string(), text)]);
    }

    let folder = path.trim_end_matches('/');
    let mut entries = Vec::new();
    for name in cx.server.folder(folder) {
        if let Some(text) = cx.server.file(&format!("{folder}/{name}")) {
            entries.push((name, text));
        }
    }
    if entries.is_empty() {
        return missing_file(path, format!("error reading {path}: no such file or directory"));
    }
    Ok(entries)
}

/// Encodes text as base64, the API's format for bytes.
pub(crate) fn encoded(text: &str) -> Json {
    api::Value::to_json(&Bytes(text.bytes().collect()))
}
