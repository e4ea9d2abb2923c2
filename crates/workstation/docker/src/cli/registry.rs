//! `docker login`, `logout`, `push` and `pull`.
//!
//! A new repository is private if the user is logged in to its registry, as with most hosted
//! registries. On Docker Hub it's public, unless its name has the word "private".

use std::sync::Arc;

use api::Json;
use base::Duration;
use base64::Engine as _;
use kubectl::json_ext::{JsonExt, object};
use kubectl::kubeconfig::HOME;
use runtime::registry::pushed::repository_name;
use runtime::{Image, Reference};
use shell::files::{Kind, join};

use super::{Args, Command};
use crate::store::{self, ENTRIES_MAX, built, familiar};
use crate::{Error, Result};

// These two are in the home directory.
const CONFIG_DIRECTORY: &str = ".docker";
const CONFIG: &str = ".docker/config.json";
const HUB: &str = "docker.io";

fn config(command: &Command<'_, '_>) -> Result<Json> {
    let Some(text) = command.call.files.read(&join(HOME, CONFIG)) else {
        return Ok(Json::object());
    };
    let parsed = Json::parse(text.as_bytes()).ok().filter(Json::is_object);
    parsed.ok_or(format!("~/{CONFIG} isn't a JSON object; fix or remove it").into())
}

/// Returns the registry that a server address stands for.
fn host(server: &str) -> &str {
    let address =
        server.rsplit("://").next().and_then(|rest| rest.split('/').next()).unwrap_or_default();
    if address.ends_with(".docker.io") { HUB } else { address }
}

/// Returns the registries that the user is logged in to.
pub fn logins(command: &Command<'_, '_>) -> Vec<String> {
    let config = config(command).unwrap_or_default();
    config.look("auths").fields().iter().map(|(server, _)| host(server).into()).collect()
}

/// Stores or removes the credentials for the registry on the command line, and returns its address.
fn set_credentials(
    command: &mut Command<'_, '_>,
    args: &Args,
    credentials: Option<Json>,
) -> Result<String> {
    let server = match args.operands.first().map_or(HUB, |server| host(server)) {
        HUB => "https://index.docker.io/v1/",
        other => other,
    };
    let mut config = config(command)?;
    let mut servers = config.look("auths").fields().to_vec();
    servers.retain(|(known, _)| known != server);
    servers.extend(credentials.map(|credentials| (server.into(), credentials)));
    config.set("auths", Json::Object(servers));

    // If this fails for another reason than that it exists, so does the write.
    let _ = command.call.files.make(&join(HOME, CONFIG_DIRECTORY), Kind::Dir, 0o700);
    let written = command.call.files.write(&join(HOME, CONFIG), &(config.pretty() + "\n"), false);
    written.map(|()| server.into()).map_err(|why| format!("error saving credentials: {why}").into())
}

pub fn login(command: &mut Command<'_, '_>, args: &Args) -> Result<()> {
    if args.is("password-stdin") && command.awaits_stdin() {
        return Ok(());
    }

    // There is no prompt, which would invite a real password into the run's log.
    let user = args.text("username").unwrap_or("student");
    let password =
        args.text("password").or(command.call.ask.stdin).unwrap_or("password").trim_end();
    let token = base64::engine::general_purpose::STANDARD.encode(format!("{user}:{password}"));
    set_credentials(command, args, Some(object([("auth", token.into())])))?;

    command.note("The simulated registry accepts any login. Don't use a real password: share links contain your commands.");
    command.print("Login Succeeded");
    Ok(())
}

pub fn logout(command: &mut Command<'_, '_>, args: &Args) -> Result<()> {
    let server = set_credentials(command, args, None)?;
    command.print(&format!("Removing login credentials for {server}"));
    Ok(())
}

pub fn push(command: &mut Command<'_, '_>, args: &Args) -> Result<()> {
    let name = &args.operands[0];
    let repository = format!("{}:", repository_name(&store::reference(name)?));
    let tags: Vec<base::Str> = match args.is("all-tags") {
        true => {
            command.store.tags.keys().filter(|tag| tag.starts_with(&repository)).cloned().collect()
        }
        false => command.store.find_tag(name).into_iter().collect(),
    };
    if tags.is_empty() {
        return Err(Error::missing_object(format!(
            "An image does not exist locally with the tag: {name}"
        )));
    }

    for tag in tags {
        let image = command.store.tags[&tag].clone();
        let destination =
            args.operands.get(1).map_or(tag.as_str(), |name| name.trim_start_matches("docker://"));
        let progress = upload(command, &image, &store::reference(destination)?)?;
        command.print(if args.is("quiet") { destination } else { progress.trim_end() });
    }
    Ok(())
}

/// Pushes an image, and returns the progress to print.
pub fn upload(
    command: &mut Command<'_, '_>,
    image: &Arc<Image>,
    target: &Reference,
) -> Result<String> {
    let repository = repository_name(target);
    let is_logged_in = logins(command).contains(&target.registry.to_string());
    let pushed = command.store.registry.pushed.clone();
    if target.registry == HUB && !target.short().contains('/') {
        command.note(
            "Only official images have such a short name. Tag yours as USER/NAME or REGISTRY/NAME.",
        );
        return Err("denied: requested access to the resource is denied".into());
    }
    check_connection(command, target)?;
    if !is_logged_in
        && (pushed.is_private(target) || command.store.registry.find(target).is_private)
    {
        return Err("unauthorized: authentication required".into());
    }
    if pushed.manifests.len() >= ENTRIES_MAX {
        return Err(Error::not_simulated(format!(
            "denied: the simulator keeps at most {ENTRIES_MAX} pushed tags and digests"
        )));
    }

    let mut progress = format!("The push refers to repository [{repository}]\n");
    let digest_prefix = format!("{repository}@");
    for layer in built(image).history.iter().rev().filter(|layer| layer.bytes > 0) {
        let mut earlier =
            pushed.manifests.iter().filter(|(name, _)| name.starts_with(&digest_prefix));
        let exists =
            earlier.any(|(_, image)| built(image).history.iter().any(|it| it.id == layer.id));
        progress += &format!(
            "{}: {}\n",
            &layer.id[..12],
            if exists { "Layer already exists" } else { "Pushed" }
        );
    }
    let digest = built(image).digest();
    let manifest_bytes = 110 + 210 * progress.lines().count();
    progress += &format!("{}: digest: {digest} size: {manifest_bytes}\n", target.tag);

    if !pushed.has_repository(target) {
        create_repository(command, target, is_logged_in);
    }
    let manifests = &mut command.store.pushed_mut().manifests;
    manifests.insert(target.full(), image.clone());
    manifests.insert((digest_prefix + &digest).into(), image.clone());
    command.duration = command.duration + Duration::millis(500);
    Ok(progress)
}

/// Fails if no registry can have the name of a push's target.
fn check_connection(command: &mut Command<'_, '_>, target: &Reference) -> Result<()> {
    let Some(error) = runtime::registry::connection_error(target) else { return Ok(()) };
    let registry = &target.registry;
    if runtime::registry::is_local_registry(registry) || command.call.reaches_every_registry {
        command.note(&format!(
            "The simulator assumes that a registry runs at {registry}, and that the nodes reach it under that name."
        ));
        return Ok(());
    }

    command.note(&format!(
        "No registry runs at {registry}. Tag the image as REGISTRY/NAME, or load it onto the nodes."
    ));
    Err(error.into())
}

fn create_repository(command: &mut Command<'_, '_>, target: &Reference, is_logged_in: bool) {
    let sounds_private =
        target.repository.split(['/', '-', '_', '.']).any(|word| word == "private");
    let is_private = is_logged_in && (target.registry != HUB || sounds_private)
        || command.store.registry.find(target).is_private;

    let pushed = command.store.pushed_mut();
    pushed.repositories.insert(repository_name(target));
    if is_private {
        pushed.private.insert(repository_name(target));
        command.note("The registry is simulated. This repository is private, so Pods need an image pull Secret.");
    } else {
        command.note("The registry is simulated, and this repository is public. Nothing leaves your computer.");
    }
}

pub fn pull(command: &mut Command<'_, '_>, args: &Args) -> Result<()> {
    let reference = store::reference(&args.operands[0])?;
    let progress = download(command, &reference)
        .map_err(|why| why.with_prefix("Error response from daemon"))?;
    if !args.is("quiet") {
        command.out += &progress;
    }
    command.print(&reference.full());
    Ok(())
}

/// Pulls an image, and returns the progress to print.
pub fn download(command: &mut Command<'_, '_>, reference: &Reference) -> Result<String> {
    let is_logged_in = logins(command).contains(&reference.registry.to_string());
    let image = command.store.fetch(reference, is_logged_in)?;
    let name = reference.full();
    let is_current = command.store.tags_of(&image).contains(&name);
    command.store.add(&image, std::slice::from_ref(reference))?;

    if image.is_unknown() {
        command.note(&format!(
            "The simulator doesn't know {}, and assumes that it exists.",
            familiar(&name)
        ));
    }
    command.duration = Duration::millis(500);
    let status = if is_current { "Image is up to date" } else { "Downloaded newer image" };
    Ok(format!(
        "{}: Pulling from {}\nDigest: {}\nStatus: {status} for {}\n",
        reference.tag,
        reference.repository,
        built(&image).digest(),
        familiar(&name)
    ))
}
