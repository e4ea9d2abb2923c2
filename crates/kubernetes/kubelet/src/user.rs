//! Resolves a container's user and groups from its security context and its image, as containerd does.
//!
//! Known deviations:
//! - Root doesn't join the groups that list it in `/etc/group`, such as `wheel`.
//! - The ID range of a user namespace follows from the Pod's UID, so two Pods can share one.

use api::core::v1::{Container, ContainerUser, LinuxContainerUser, Pod};
use runtime::registry::ASSUMED_USER;
use runtime::resolve::ImageContext;
use runtime::rootfs::account_file;
use shell::files::User;

/// Returns the user and groups that a container's processes run as.
pub(crate) fn resolve(pod: &Pod, spec: &Container, context: &ImageContext) -> User {
    // An image whose user is unknown runs as root, unless the manifest says that it doesn't.
    let image = &context.image;
    let image_user =
        if image.user == 0 && forbids_root(pod, spec) { ASSUMED_USER } else { image.user };

    let container_context = spec.security_context.as_deref();
    let pod_context = pod.spec.security_context.as_deref();
    let run_as_user =
        container_context.and_then(|c| c.run_as_user).or(pod_context.and_then(|c| c.run_as_user));
    let run_as_group =
        container_context.and_then(|c| c.run_as_group).or(pod_context.and_then(|c| c.run_as_group));

    let uid = run_as_user.map_or(image_user, |uid| uid as u32);
    let account = if uid == 0 { None } else { account(context, uid) };
    let gid = match (run_as_group, run_as_user) {
        (Some(gid), _) => gid as u32,
        (None, Some(_)) => account.as_ref().map_or(0, |account| account.gid),
        (None, None) => image.built.as_ref().map_or(image_user, |built| built.group),
    };

    let policy = pod_context.and_then(|c| c.supplemental_groups_policy.as_deref());
    let mut groups = match account {
        Some(account) if policy != Some("Strict") => account.groups,
        _ => Vec::new(),
    };
    for group in pod_context.iter().flat_map(|c| c.fs_group.iter().chain(&c.supplemental_groups)) {
        if !groups.contains(&(*group as u32)) {
            groups.push(*group as u32);
        }
    }
    User { uid, gid, groups, ..User::default() }
}

/// A user's groups according to an image.
struct Account {
    gid: u32,
    groups: Vec<u32>,
}

/// Looks a user up in the image's `/etc/passwd` and `/etc/group`.
fn account(context: &ImageContext, uid: u32) -> Option<Account> {
    let passwd = account_file(context, "/etc/passwd")?;
    let entry = passwd.lines().find(|line| column(line, 2).parse::<u32>() == Ok(uid))?;
    let name = column(entry, 0);

    let group_file = account_file(context, "/etc/group").unwrap_or_default();
    let memberships =
        group_file.lines().filter(|line| column(line, 3).split(',').any(|member| member == name));
    let groups = memberships.filter_map(|line| column(line, 2).parse().ok()).collect();
    Some(Account { gid: column(entry, 3).parse().ok()?, groups })
}

fn column(line: &str, index: usize) -> &str {
    line.split(':').nth(index).unwrap_or_default()
}

/// Returns the first of the node's 65,536 IDs that a Pod with `hostUsers: false` gets, or else zero.
pub(crate) fn host_uid(pod: &Pod) -> u32 {
    if pod.spec.host_users != Some(false) {
        return 0;
    }
    let range = 1 + base::fnv::fnv64a(pod.metadata.uid.as_bytes()) % 65_534;
    range as u32 * 65_536
}

/// Returns the `user` of a container's status.
pub(crate) fn status(user: &User) -> ContainerUser {
    let others = user.groups.iter().filter(|group| **group != user.gid);
    let groups = std::iter::once(&user.gid).chain(others);
    let linux = LinuxContainerUser {
        uid: user.uid.into(),
        gid: user.gid.into(),
        supplemental_groups: groups.map(|group| i64::from(*group)).collect(),
    };
    ContainerUser { linux: Some(Box::new(linux)) }
}

/// Returns whether `runAsNonRoot` applies to a container.
pub(crate) fn forbids_root(pod: &Pod, spec: &Container) -> bool {
    let container_setting =
        spec.security_context.as_ref().and_then(|context| context.run_as_non_root);
    container_setting.or_else(|| pod.spec.security_context.as_ref()?.run_as_non_root) == Some(true)
}
