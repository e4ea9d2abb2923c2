//! Pairs the fields that name an object, a key, a port or a volume with what they name.
//!
//! Most are the fields for which `values.txt` offers the names of live objects as completions.

use api::core::v1::Service;
use api::schema::Schema;
use api::{Json, Kind as _, KindInfo, Object};
use diagnosis::FieldRef;
use i18n::t;
use protocol::{Field, Fit};
use scenario::advice::schema_of;

use super::{Search, Template, field_of};
use crate::{Authored, fields, paths};

/// A role with more rules shows only its name beside a binding.
const RULES_MAX: usize = 4;

impl Search<'_> {
    pub(super) fn references(&mut self) {
        let kind = self.object.info();

        // Of the references that Kubernetes assigns, only a claim's are of interest.
        let authored = Authored::of(self.object).fields;
        let json = if kind.kind == "PersistentVolumeClaim" { self.json } else { &authored };
        self.names_in(kind.schema, json, "");
        self.mounts(json);

        match kind.kind {
            "Ingress" => self.backends(),
            "HTTPRoute" => {
                self.backends();
                for (path, _) in paths::items(self.json, "spec.parentRefs") {
                    self.object_reference(&path);
                }
            }
            "RoleBinding" | "ClusterRoleBinding" => self.binding(),
            "HorizontalPodAutoscaler" => {
                if let Some(target) = self.object_reference("spec.scaleTargetRef") {
                    for limit in ["spec.minReplicas", "spec.maxReplicas"] {
                        let replicas = field_of(&target, "spec.replicas");
                        self.add(limit, vec![replicas], Fit::Plain, String::new());
                    }
                }
            }
            "ResourceQuota" => {
                let namespace = format!("namespace/{}", self.object.namespace());
                let name = Field::new(&namespace, "metadata.name");
                self.add("spec.hard", vec![name], Fit::Plain, String::new());
            }
            _ => {}
        }
    }

    /// Pairs the names in the struct or list of structs at `path`, and in all those below it.
    fn names_in(&mut self, schema: &Schema, document: &Json, path: &str) {
        let Some(holder) = paths::value(document, path) else { return };
        if matches!(schema.name(), "ObjectMeta" | "IngressServiceBackend") {
            return;
        }

        for (path, _) in paths::items(document, path) {
            self.names_in(schema, document, &path);
        }
        for (key, value) in holder.fields() {
            if let Some(inner) = schema.field(key).and_then(|field| schema_of(&field.ty)) {
                self.names_in(inner, document, &paths::field(path, key));
            } else if let Some(name) = value.as_str().filter(|name| !name.is_empty())
                && let Some(resource) = fields::values(schema, key).strip_prefix('@')
                && let Some(kind) = api::KINDS.iter().find(|info| info.plural == resource)
            {
                // A claim can bind by the mere name of a class, and a StatefulSet runs without its Service.
                let is_optional = holder.get("optional") == Some(&Json::Bool(true))
                    || kind.kind == "StorageClass"
                        && paths::text(self.json, "status.phase") != "Pending"
                    || kind.kind == "Service";
                let target = place(kind, self.object.namespace(), name);
                if let Some(target) = self.name(&paths::field(path, key), &target, is_optional) {
                    self.keys(document, path, &target, is_optional);
                }
            }
        }
    }

    /// Pairs a field with the name of an object, and returns that object if it exists.
    fn name(&mut self, path: &str, target: &FieldRef, is_optional: bool) -> Option<Object> {
        let object = target.get(self.cluster);
        let ends = vec![Field::new(&target.object(), "metadata.name")];

        if object.is_some() {
            self.check(path, ends, None);
        } else {
            let note = t!("manifest-no-object", kind = target.kind.kind, name = &target.key.name);
            self.add(path, ends, if is_optional { Fit::Plain } else { Fit::Differs }, note);
        }
        object
    }

    /// Pairs the keys that the reference at `path` reads with those of a ConfigMap or Secret.
    fn keys(&mut self, document: &Json, path: &str, source: &Object, is_optional: bool) {
        let items = paths::items(document, &paths::field(path, "items"));
        for holder in items.iter().map(|(path, _)| path.as_str()).chain([path]) {
            let path = paths::field(holder, "key");
            let key = paths::text(document, &path);
            if key.is_empty() {
                continue;
            }

            let json = source.to_json();
            let entry = |key: &str| vec![field_of(source, &paths::field("data", key))];
            if ["data", "binaryData"].iter().any(|map| json.at(&[map, key]).is_some()) {
                self.check(&path, entry(key), None);
                continue;
            }

            let keys = json.get("data").map(Json::fields).unwrap_or_default();
            let nearest =
                diagnosis::suggest::nearest(key, keys.iter().map(|(key, _)| key.as_str()));
            let fit = if is_optional { Fit::Plain } else { Fit::Differs };
            let note = t!("manifest-no-key", kind = source.info().kind, name = source.name(), key);
            let intended = if self.hides_causes { key } else { nearest.unwrap_or(key) };
            self.add(&path, entry(intended), fit, note);
        }
    }

    /// Pairs mounts with their volumes. The API server rejects a mount that has none.
    fn mounts(&mut self, document: &Json) {
        let Some(Template { prefix, .. }) = Template::of(self.object) else { return };
        let list = |name: &str| paths::items(document, &format!("{prefix}spec.{name}"));

        let claims = paths::items(document, "spec.volumeClaimTemplates").into_iter();
        let mut volumes: Vec<String> = claims.map(|(path, _)| path + ".metadata.name").collect();
        volumes.extend(list("volumes").into_iter().map(|(path, _)| path + ".name"));

        for (container, _) in [list("initContainers"), list("containers")].concat() {
            for (path, mount) in paths::items(document, &format!("{container}.volumeMounts")) {
                let name = paths::text(mount, "name");
                let volume = volumes.iter().find(|path| paths::text(document, path) == name);
                self.check(&path, Vec::from_iter(volume.map(|it| field_of(self.object, it))), None);
            }
        }
    }

    fn backends(&mut self) {
        for backend in diagnosis::backends(self.object, self.json) {
            let target = place(Service::INFO, &backend.service.namespace, &backend.service.name);
            let Some(object) = self.name(&format!("{}.name", backend.field), &target, false) else {
                continue;
            };
            let Some(service) =
                object.get::<Service>().filter(|it| it.spec.type_ != "ExternalName")
            else {
                continue;
            };

            let path = format!("{}.port", backend.field);
            let is_named = !paths::text(self.json, &format!("{path}.name")).is_empty();
            let used = backend.port_of(service);
            let mut ends = Vec::new();
            for (index, port) in service.spec.ports.iter().enumerate() {
                if used.is_none_or(|used| used == port) {
                    let key = if is_named && !port.name.is_empty() { "name" } else { "port" };
                    let item = paths::item("spec.ports", index, &port.name);
                    ends.push(field_of(&object, &paths::field(&item, key)));
                }
            }
            let fault =
                used.is_none().then(|| t!("manifest-no-service-port", name = object.name()));
            self.check(&path, ends, fault);
        }
    }

    fn binding(&mut self) {
        if let Some(role) = self.object_reference("roleRef")
            && (1..=RULES_MAX).contains(&paths::items(&role.to_json(), "rules").len())
        {
            self.add("roleRef.name", vec![field_of(&role, "rules")], Fit::Plain, String::new());
        }

        for (path, subject) in paths::items(self.json, "subjects") {
            if paths::text(subject, "kind") == "ServiceAccount" {
                self.object_reference(&path);
            }
        }
    }

    /// Pairs a struct of `kind`, `name` and an optional `namespace` with its object.
    fn object_reference(&mut self, path: &str) -> Option<Object> {
        let reference = paths::value(self.json, path)?;
        // Only a route's parent can leave out its kind.
        let kind = reference.get("kind").and_then(Json::as_str).unwrap_or("Gateway");
        let kind = super::kind_named(self.cluster, kind)?;

        let namespace = reference.get("namespace").and_then(Json::as_str);
        let namespace = namespace.unwrap_or(self.object.namespace());
        let target = place(kind, namespace, paths::text(reference, "name"));
        self.name(&paths::field(path, "name"), &target, false)
    }
}

fn place(kind: &'static KindInfo, namespace: &str, name: &str) -> FieldRef {
    FieldRef::named(kind, if kind.namespaced { namespace } else { "" }, name, "")
}
