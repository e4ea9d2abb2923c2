//! The handles of the RBAC diagram, which delete a binding or repeat it in another namespace.

use api::Resource;
use api::object::Key;
use api::rbac::v1::{Role, RoleBinding, Subject};
use base::Str;
use i18n::t;
use protocol::{Handle, HandleKind, Item};

use super::Row;
use crate::diagrams::bounded::is_system;
use crate::item::of_object;
use crate::world::World;

/// Returns a binding's item, with the handle that deletes it unless the cluster needs the binding.
pub fn binding_item(binding: &dyn Resource, key: &Key, subjects: &[Subject]) -> Item {
    let mut item = of_object(binding, key);
    if !is_needed(binding, key, subjects)
        && let Some(delete) = item.delete_handle()
    {
        item.handles.push(Handle { kind: HandleKind::RemoveBinding, ..delete });
    }
    item.is_deletable = false;
    item
}

/// Returns whether a binding belongs to Kubernetes or to an add-on.
fn is_needed(binding: &dyn Resource, key: &Key, subjects: &[Subject]) -> bool {
    let is_reserved = |name: &str| name.starts_with("system:") || name.starts_with("kubeadm:");
    let is_component =
        |subject: &Subject| is_reserved(&subject.name) || is_system(&subject.namespace);

    binding.meta().labels.get("kubernetes.io/bootstrapping").is_some()
        || is_reserved(&key.name)
        || is_system(&key.namespace)
        || subjects.iter().any(is_component)
}

/// Returns the handle that binds a row's subject to its role in another namespace, which is the
/// handle's target. Returns `None` if the subject already has the role there.
pub fn bind(world: &World, rows: &[Row<'_>], row: &Row<'_>, namespace: &Str) -> Option<Handle> {
    let grant = &row.grant;
    let subject = row.subject;
    let is_granted = rows.iter().any(|other| {
        ["", namespace.as_str()].contains(&other.item.namespace.as_str())
            && other.is_same_subject(row)
            && (&other.grant.role_kind, &other.grant.role) == (&grant.role_kind, &grant.role)
    });
    if is_granted {
        return None;
    }

    let is_role = grant.role_kind == "Role";
    let role_flag = format!("--{}={}", grant.role_kind.to_lowercase(), grant.role);
    let subject_flag = match subject.kind.as_str() {
        "ServiceAccount" if subject.namespace.is_empty() => {
            format!("--serviceaccount={}:{}", row.item.namespace, subject.name)
        }
        "ServiceAccount" => format!("--serviceaccount={}:{}", subject.namespace, subject.name),
        kind => format!("--{}={}", kind.to_lowercase(), subject.name),
    };

    let name = free_name(world, &row.item.name, namespace);
    let words = ["create", "rolebinding", &name, &role_flag, &subject_flag];
    let label = t!("rbac-view-bind", who = subject.name, role = grant.role, space = namespace);

    let role = Key::new(namespace.clone(), grant.role.as_str());
    let is_role_missing = is_role && world.get::<Role>(&role).is_none();
    let reason = is_role_missing
        .then(|| t!("rbac-view-role-elsewhere", role = grant.role, space = namespace));
    let handle = Handle::new(HandleKind::AddBinding, label, namespace, &words);
    Some(handle.on(namespace).unless(reason.as_deref()))
}

/// Returns a name like `wanted` that no RoleBinding in the namespace has, and that isn't a flag.
fn free_name(world: &World, wanted: &str, namespace: &Str) -> String {
    let stem = if wanted.starts_with('-') { format!("binding{wanted}") } else { wanted.to_owned() };
    let is_taken =
        |name: &str| world.get::<RoleBinding>(&Key::new(namespace.clone(), name)).is_some();

    let mut name = stem.clone();
    let mut number = 1;
    while is_taken(&name) {
        number += 1;
        name = format!("{stem}-{number}");
    }
    name
}
