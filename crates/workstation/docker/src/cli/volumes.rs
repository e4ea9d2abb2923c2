//! `docker volume`.

use std::sync::Arc;

use api::Json;
use api::time::Time;
use base::Str;
use kubectl::json_ext::object;
use runtime::registry::hex;

use super::format::{self, Column};
use super::{Args, Command};
use crate::containers::Volume;
use crate::{Error, Result};

/// `--quiet` prints the hidden field `ID`.
const COLUMNS: [Column; 3] = [("Driver", "DRIVER"), ("Name", "VOLUME NAME"), ("ID", "")];

pub fn create(command: &mut Command<'_, '_>, args: &Args) -> Result<()> {
    let name = args.operands.first().cloned().unwrap_or_else(|| unique_id(command).to_string());
    let is_valid = name.starts_with(|c: char| c.is_ascii_alphanumeric())
        && name.chars().all(|c| c.is_ascii_alphanumeric() || "_.-".contains(c));
    if !is_valid {
        return Err(format!(
            "Error response from daemon: create {name}: \"{name}\" includes invalid characters for a \
             local volume name, only \"[a-zA-Z0-9][a-zA-Z0-9_.-]\" are allowed"
        )
        .into());
    }

    find_or_create(command, &name);
    command.print(&name);
    Ok(())
}

/// Returns the volume with a name. As in Docker, mounting a volume also creates it.
pub fn find_or_create(command: &mut Command<'_, '_>, name: &str) -> Volume {
    if let Ok(volume) = find(command, name) {
        return volume;
    }

    let volume = Volume {
        name: name.into(),
        node: command.call.daemon.clone(),
        created: command.call.now,
        disk: format!("{name}@{}", unique_id(command)).into(),
    };
    command.containers.volumes.push(volume.clone());
    volume
}

/// Returns an ID that is this command's own, and leaves the containers' random stream alone.
pub fn unique_id(command: &Command<'_, '_>) -> Str {
    hex(&format!("{} {}", command.call.now.0, command.call.ask.id)).into()
}

pub fn list(command: &mut Command<'_, '_>, args: &Args) -> Result<()> {
    if !command.call.nodes.is_empty() {
        command.note("The volumes of the cluster's nodes aren't simulated.");
    }

    let mut names: Vec<String> = all(command).iter().map(|it| it.name.to_string()).collect();
    base::sort::naturally(&mut names);

    let rows = names.into_iter().map(|name| vec!["local".into(), name.clone(), name]).collect();
    command.out = format::table(&COLUMNS, rows, "ID", args)?;
    Ok(())
}

pub fn inspect(command: &mut Command<'_, '_>, args: &Args) -> Result<()> {
    let mut documents = Vec::new();
    for name in &args.operands {
        let Volume { name, created, .. } = find(command, name)?;
        documents.push(object([
            ("CreatedAt", Time::from(created).to_string().into()),
            ("Driver", "local".into()),
            ("Labels", Json::Null),
            ("Mountpoint", format!("/var/lib/docker/volumes/{name}/_data").into()),
            ("Name", name.into()),
            ("Options", Json::Null),
            ("Scope", "local".into()),
        ]));
    }

    command.note("In Orrery, a volume's files aren't at its Mountpoint. Mount it to see them.");
    command.out = format::documents(documents, args)?;
    Ok(())
}

pub fn remove(command: &mut Command<'_, '_>, args: &Args) -> Result<()> {
    command.for_each(args, &|command, name| {
        match find(command, name) {
            Ok(volume) => delete(command, &volume)?,
            Err(_) if args.is("force") => {}
            Err(why) => return Err(why),
        }
        command.print(name);
        Ok(())
    })
}

pub fn prune(command: &mut Command<'_, '_>, args: &Args) -> Result<()> {
    // Without `--all`, Docker removes only the volumes without a name.
    if !args.is("all") {
        command.print("Total reclaimed space: 0B");
        return Ok(());
    }

    let mut unused = all(command);
    unused.retain(|volume| users(command, volume).is_empty());
    if !unused.is_empty() {
        command.print("Deleted Volumes:");
    }
    for volume in unused {
        delete(command, &volume)?;
        command.print(&volume.name);
    }
    Ok(())
}

/// Deletes a volume and its files, unless a container has it, even a stopped one.
fn delete(command: &mut Command<'_, '_>, volume: &Volume) -> Result<()> {
    let users = users(command, volume);
    if !users.is_empty() {
        let Volume { name, .. } = volume;
        let ids = users.join(", ");
        return Err(format!(
            "Error response from daemon: remove {name}: volume is in use - [{ids}]"
        )
        .into());
    }

    command.containers.volumes.retain(|other| other.disk != volume.disk);
    command.containers.machine.insert_disk(volume.disk.clone(), Arc::default());
    Ok(())
}

/// Returns the IDs of the containers that mount a volume.
fn users(command: &Command<'_, '_>, volume: &Volume) -> Vec<String> {
    let users = command.containers.visible().filter(|it| it.launch.mounts_disk(&volume.disk));
    users.map(|container| container.id.to_string()).collect()
}

/// Returns the volumes of the command's daemon.
fn all(command: &Command<'_, '_>) -> Vec<Volume> {
    let volumes = command.containers.volumes.iter();
    volumes.filter(|volume| volume.node == command.call.daemon).cloned().collect()
}

fn find(command: &Command<'_, '_>, name: &str) -> Result<Volume> {
    all(command).into_iter().find(|volume| volume.name == name).ok_or_else(|| {
        Error::missing_object(format!("Error response from daemon: get {name}: no such volume"))
    })
}
