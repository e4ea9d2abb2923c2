//! Handles resource URLs: converts an HTTP request to a typed request, and its result to a
//! response.
//!
//! Upstream: `staging/src/k8s.io/apiserver/pkg/endpoints/installer.go`.

use std::sync::Arc;

use api::authentication::v1::UserInfo;
use api::meta::v1::StatusDetails;
use api::object::{Key, Kind, KindInfo};
use api::selector::{FieldSelector, Selector};
use api::wire::{ListOptions, Request, Subresource, Verb, WatchSpec, failure};
use base::{Instant, Str};

use super::path::{ResourcePath, Target};
use super::query::Query;
use super::{Forward, HttpRequest, Reply, Response, Stream};
use super::{bad, body, connect, metrics, negotiate, render, stream};
use crate::access::Action;
use crate::errors::{self, Refusal};
use crate::registry::Row;
use crate::stages::{self, Check, RequestReport};
use crate::{ApiServer, Write, verbs};

pub(super) enum Outcome {
    Reply(Reply),
    Watch(Stream),
    Kubelet(Forward),
    Response(Response),
}

pub(super) fn answer(
    server: &mut ApiServer,
    now: Instant,
    user: UserInfo,
    request: &HttpRequest,
    path: &ResourcePath,
    query: &Query,
) -> Result<Outcome, Refusal> {
    let Some(row) = server.find(&path.group, &path.version, &path.resource) else {
        return no_such_resource(server, path);
    };
    if row.info.namespaced == path.namespace.is_empty() && !fits_all_namespaces(request, row, path)
    {
        return Err(if row.info.namespaced && path.name.is_empty() {
            super::method_not_allowed()
        } else {
            errors::unknown_resource()
        });
    }

    if let Some(connect) = connect::of(row, &path.subresource) {
        return Ok(match connect::answer(server, &user, request, row, path, connect)? {
            connect::ConnectOutcome::Forward(forward) => {
                let write = Write {
                    user: user.into(),
                    is_request: true,
                    ..Write::internal(now, "connect", Str::new())
                };
                connect::admit(server, write, row, path, connect, &forward)?;
                Outcome::Kubelet(forward)
            }
            connect::ConnectOutcome::Redirect(response) => Outcome::Response(response),
        });
    }

    let subresource = subresource(&path.subresource).ok_or_else(errors::unknown_resource)?;
    if !row.has(subresource) || (subresource != Subresource::None && path.name.is_empty()) {
        return Err(errors::unknown_resource());
    }

    // Authorization sees only the method and URL. Rules about an object's content are admission's
    // job.
    server.authorize(
        &user,
        &Action {
            verb: verb_of(request, path, query),
            group: row.info.group,
            resource: row.info.plural,
            subresource: &path.subresource,
            namespace: &path.namespace,
            name: &path.name,
            path: "",
        },
    )?;

    if request.cause.is_some() {
        server.assumptions.note_operator(row);
    }
    if row.info.group == metrics::GROUP {
        return metrics::answer(server, now, request, row, path, query).map(Outcome::Reply);
    }
    if matches!(subresource, Subresource::Log) {
        return connect::forward(server, row, path, query, "log").map(Outcome::Kubelet);
    }

    let method = request.method.as_str();
    let watch = path.watch || query.flag("watch");
    if matches!(method, "GET" | "HEAD") && path.name.is_empty() && watch {
        return stream::open(server, now, request, row, path, query).map(Outcome::Watch);
    }
    if path.watch && matches!(method, "GET" | "HEAD") {
        return stream::open(server, now, request, row, path, query).map(Outcome::Watch);
    }

    let format = negotiate::format(request)?;
    if row.virtual_create.is_some() && format == negotiate::Format::Table {
        return Err(super::not_acceptable());
    }

    let mut write = write_of(now, request, query, subresource)?;
    write.warnings.extend(crate::validation::warnings::deprecation(row.info).map(String::from));
    write.warnings.extend(row.custom.and_then(|custom| custom.deprecation.clone()));
    write.user = Arc::new(user);
    let typed = typed(server, request, row, path, query, subresource, &mut write)?;
    write.verb = verbs::name(&typed);
    warn_about_orphans(row, &typed, &mut write);

    server.report(|report| {
        report.key.name.clone_from(&typed.name);
        report.is_dry_run = write.dry_run;
    });

    let reply = server.answer(&mut write, typed);
    server.end_typed_report(&reply);
    let answer = match reply {
        Ok(answer) => answer,
        Err(status) => {
            return Ok(Outcome::Reply(Reply {
                warnings: write.warnings,
                ..super::of_status(&status)
            }));
        }
    };

    let code = stages::status_code(&answer);
    let content = render::answer(now, row.info, &answer, format, query);
    Ok(Outcome::Reply(Reply { code, warnings: write.warnings, content }))
}

/// Starts the report of a request from its method and URL.
pub(super) fn report_of(
    server: &ApiServer,
    request: &HttpRequest,
    target: &Target,
    query: &Query,
) -> RequestReport {
    // The requests of Pods and add-ons belong to no command.
    let command = Some(request.command).filter(|number| *number > 0 && request.cause.is_none());
    let path = request.path.as_str().into();
    let report = RequestReport { verb: "get", path, command, ..RequestReport::default() };

    let Target::Resource(path) = target else { return report };
    RequestReport {
        verb: verb_of(request, path, query),
        kind: server.find(&path.group, &path.version, &path.resource).map(|row| row.info),
        subresource: path.subresource.clone().into(),
        key: Key::new(path.namespace.as_str(), path.name.as_str()),
        ..report
    }
}

/// Warns a client that deletes a Job without a propagation policy, which leaves its Pods behind.
fn warn_about_orphans(row: &Row, typed: &Request, write: &mut Write) {
    if let Verb::Delete(options) = &typed.verb
        && row.orphans
        && options.propagation_policy.is_none()
        && options.orphan_dependents.is_none()
        && row.info.kind == "Job"
    {
        write.warnings.push(ORPHANS.into());
    }
}

/// Returns the verb used for authorization.
fn verb_of(request: &HttpRequest, path: &ResourcePath, query: &Query) -> &'static str {
    let watch = path.watch || query.flag("watch");
    match (request.method.as_str(), path.name.is_empty()) {
        ("GET" | "HEAD", true) if watch => "watch",
        ("GET" | "HEAD", true) => "list",
        ("GET" | "HEAD", false) => "get",
        ("POST", _) => "create",
        ("PUT", _) => "update",
        ("PATCH", _) => "patch",
        ("DELETE", true) => "deletecollection",
        _ => "delete",
    }
}

const ORPHANS: &str = "child pods are preserved by default when jobs are deleted; set \
    propagationPolicy=Background to remove them or set propagationPolicy=Orphan to suppress this warning";

/// Returns whether the request may omit the namespace, as when listing across all namespaces.
fn fits_all_namespaces(request: &HttpRequest, row: &Row, path: &ResourcePath) -> bool {
    row.info.namespaced
        && path.name.is_empty()
        && (matches!(request.method.as_str(), "GET" | "HEAD")
            || row.virtual_create.is_some() && row.info.kind != "LocalSubjectAccessReview")
}

fn no_such_resource(server: &ApiServer, path: &ResourcePath) -> Result<Outcome, Refusal> {
    let known = server
        .all_rows()
        .any(|row| row.info.group == path.group && row.info.version == path.version);
    if known {
        return Err(errors::unknown_resource());
    }
    Ok(Outcome::Reply(super::text(404, "404 page not found\n".into())))
}

/// The subresources that have a typed request, by their names in a URL.
const SUBRESOURCES: [(&str, Subresource); 11] = [
    ("", Subresource::None),
    ("status", Subresource::Status),
    ("scale", Subresource::Scale),
    ("binding", Subresource::Binding),
    ("eviction", Subresource::Eviction),
    ("ephemeralcontainers", Subresource::EphemeralContainers),
    ("resize", Subresource::Resize),
    ("log", Subresource::Log),
    ("token", Subresource::Token),
    ("approval", Subresource::Approval),
    ("finalize", Subresource::Finalize),
];

fn subresource(name: &str) -> Option<Subresource> {
    SUBRESOURCES.iter().find(|(known, _)| *known == name).map(|(_, subresource)| *subresource)
}

/// Returns a subresource's name in a URL.
pub(crate) fn subresource_name(subresource: Subresource) -> &'static str {
    SUBRESOURCES.iter().find(|(_, known)| *known == subresource).map_or("", |(name, _)| name)
}

/// The kind of the objects that a subresource reads and writes.
fn body_kind(row: &Row, subresource: Subresource) -> &'static KindInfo {
    match subresource {
        Subresource::Scale => api::autoscaling::v1::Scale::INFO,
        Subresource::Binding => api::core::v1::Binding::INFO,
        Subresource::Eviction => api::policy::v1::Eviction::INFO,
        Subresource::Token => api::authentication::v1::TokenRequest::INFO,
        _ => row.info,
    }
}

fn write_of(
    now: Instant,
    request: &HttpRequest,
    query: &Query,
    subresource: Subresource,
) -> Result<Write, Refusal> {
    let dry_run = query.has("dryRun");
    if dry_run && query.text("dryRun") != "All" {
        let text = format!(
            "Unsupported value: [{}]: supported values: \"All\"",
            crate::go_quoted(query.text("dryRun"))
        );
        return Err(invalid_options(request, "dryRun", &text));
    }

    let manager = match query.text("fieldManager") {
        "" => {
            let agent = request.value("user-agent").unwrap_or_default();
            agent.split('/').next().unwrap_or_default()
        }
        name if name.chars().count() > 128 => {
            return Err(invalid_options(
                request,
                "fieldManager",
                "Too long: may not be more than 128 bytes",
            ));
        }
        name if name.chars().any(char::is_control) => {
            let text = format!(
                "Invalid value: {}: should only contain printable characters",
                crate::go_quoted(name)
            );
            return Err(invalid_options(request, "fieldManager", &text));
        }
        name => name,
    };

    Ok(Write {
        subresource,
        managed_as: subresource,
        dry_run,
        cause: ApiServer::cause_of_request(request, manager),
        is_http: true,
        strictness: body::strictness(request, query)?,
        ..Write::internal(now, "", manager.into())
    })
}

fn typed(
    server: &ApiServer,
    request: &HttpRequest,
    row: &'static Row,
    path: &ResourcePath,
    query: &Query,
    subresource: Subresource,
    write: &mut Write,
) -> Result<Request, Refusal> {
    let key = Key::new(path.namespace.as_str(), path.name.as_str());
    let has_name = !path.name.is_empty();
    let kind = body_kind(row, subresource);
    let decode = |write: &mut Write| {
        let object = body::object(request, kind, write.strictness, &mut write.warnings);
        server.report_check(Check::Decoding, object)
    };

    let verb = match (request.method.as_str(), has_name) {
        ("GET" | "HEAD", true) => Verb::Get,
        ("GET" | "HEAD", false) => Verb::List(list_options(row, query)?),
        ("POST", _) if !has_name || posts(subresource) => Verb::Create(decode(write)?),
        ("PUT", true) => Verb::Update(decode(write)?),
        ("PATCH", true) => Verb::Patch(super::patch_body::read(
            request,
            query,
            write.strictness,
            &mut write.warnings,
        )?),
        ("DELETE", true) => Verb::Delete(Box::new(body::delete_options(request, query)?)),
        ("DELETE", false) => Verb::DeleteCollection(
            Box::new(body::delete_options(request, query)?),
            list_options(row, query)?,
        ),
        _ => return Err(super::method_not_allowed()),
    };

    if !allowed(row, &verb, subresource) {
        return Err(super::method_not_allowed());
    }
    Ok(Request { subresource, verb, ..Request::new(row.info, &key, Verb::Get) })
}

/// Returns whether a subresource is used with POST.
fn posts(subresource: Subresource) -> bool {
    matches!(subresource, Subresource::Binding | Subresource::Eviction | Subresource::Token)
}

fn allowed(row: &Row, verb: &Verb, subresource: Subresource) -> bool {
    if subresource != Subresource::None {
        return match verb {
            Verb::Create(_) => posts(subresource),
            Verb::Get | Verb::Patch(_) | Verb::Update(_) => {
                !posts(subresource)
                    && (subresource != Subresource::Finalize || matches!(verb, Verb::Update(_)))
            }
            _ => false,
        };
    }

    let name = match verb {
        Verb::Get => "get",
        Verb::List(_) => "list",
        Verb::Create(_) => "create",
        Verb::Update(_) => "update",
        Verb::Patch(_) => "patch",
        Verb::Delete(_) => "delete",
        Verb::DeleteCollection(..) => "deletecollection",
    };
    row.verbs.contains(&name)
}

/// Parses the selectors and pagination parameters of a list request.
pub(super) fn list_options(row: &Row, query: &Query) -> Result<ListOptions, Refusal> {
    let labels =
        Selector::parse(query.text("labelSelector")).map_err(|error| bad(error.to_string()))?;
    let fields = FieldSelector::parse(query.text("fieldSelector"))
        .map_err(|error| bad(error.to_string()))?;
    for term in fields.terms() {
        if !row.is_selectable(&term.field) {
            return Err(bad(if row.selectable.is_empty() && row.custom.is_none() {
                format!(
                    "{:?} is not a known field selector: only \"metadata.name\", \"metadata.namespace\"",
                    &*term.field
                )
            } else {
                format!("field label not supported: {}", term.field)
            }));
        }
    }

    let limit = query.int("limit")?;
    let resource_version: Str = query.text("resourceVersion").into();
    let resource_version_match: Str = query.text("resourceVersionMatch").into();
    let continue_token: Str = query.text("continue").into();
    check_versions(query, &resource_version, &resource_version_match, &continue_token)?;

    Ok(ListOptions {
        labels,
        fields,
        limit,
        continue_token,
        resource_version,
        resource_version_match,
    })
}

/// Validates the resourceVersion parameters of a list or watch. Follows `ValidateListOptions`.
fn check_versions(
    query: &Query,
    version: &str,
    matching: &str,
    token: &str,
) -> Result<(), Refusal> {
    const MATCH: &str = "resourceVersionMatch";
    let has_initial_events = query.has("sendInitialEvents");
    let mut errors: Vec<(&str, Str)> = Vec::new();
    let mut forbid = |field, text: &str| errors.push((field, format!("Forbidden: {text}").into()));
    let unsupported = |supported: &str| -> Str {
        let quoted = crate::go_quoted(matching);
        format!("Unsupported value: {quoted}: supported values: {supported}").into()
    };
    let with_continue = "resourceVersionMatch is forbidden when continue is provided";

    if query.flag("watch") {
        if has_initial_events && matching != "NotOlderThan" {
            let text = "sendInitialEvents requires setting resourceVersionMatch to NotOlderThan";
            forbid(MATCH, text);
        }
        if !matching.is_empty() {
            if !has_initial_events {
                let text = "resourceVersionMatch is forbidden for watch unless sendInitialEvents is provided";
                forbid(MATCH, text);
            }
            if !token.is_empty() {
                forbid(MATCH, with_continue);
            }
            if matching != "NotOlderThan" {
                errors.push((MATCH, unsupported("\"NotOlderThan\"")));
            }
        }
    } else {
        if !matching.is_empty() {
            if version.is_empty() {
                let text = "resourceVersionMatch is forbidden unless resourceVersion is provided";
                forbid(MATCH, text);
            }
            if !token.is_empty() {
                forbid(MATCH, with_continue);
            }
            if matching == "Exact" && version == "0" {
                let text = "resourceVersionMatch \"exact\" is forbidden for resourceVersion \"0\"";
                forbid(MATCH, text);
            }
            if !matches!(matching, "Exact" | "NotOlderThan") {
                errors.push((MATCH, unsupported("\"Exact\", \"NotOlderThan\"")));
            }
        }
        if has_initial_events {
            let text = "Forbidden: sendInitialEvents is forbidden for list";
            errors.push(("sendInitialEvents", text.into()));
        }
    }

    if !errors.is_empty() {
        return Err(invalid_of("ListOptions", &errors));
    }
    if !token.is_empty() && !version.is_empty() && version != "0" {
        return Err(bad("specifying resource version is not allowed when using continue"));
    }
    Ok(())
}

/// Builds the [`WatchSpec`] of a watch request.
pub(super) fn interest(
    row: &Row,
    path: &ResourcePath,
    query: &Query,
) -> Result<WatchSpec, Refusal> {
    let options = list_options(row, query)?;
    let mut fields = options.fields;
    if !path.name.is_empty() {
        fields = FieldSelector::equals("metadata.name", path.name.as_str());
    }
    Ok(WatchSpec {
        kind: row.info,
        namespace: path.namespace.as_str().into(),
        labels: options.labels,
        fields,
    })
}

fn invalid_of(kind: &str, errors: &[(&str, Str)]) -> Refusal {
    let reason = |text: &str| match text.split(':').next().unwrap_or_default() {
        "Required value" => "FieldValueRequired",
        "Unsupported value" => "FieldValueNotSupported",
        "Forbidden" => "FieldValueForbidden",
        "Too long" => "FieldValueTooLong",
        _ => "FieldValueInvalid",
    };

    let texts: Vec<String> =
        errors.iter().map(|(field, text)| format!("{field}: {text}")).collect();
    let list = api::wire::aggregate(&texts);
    let mut status = failure(422, "Invalid", format!("{kind}.meta.k8s.io \"\" is invalid: {list}"));
    let causes = errors.iter().map(|(field, text)| api::wire::cause(reason(text), field, text));
    status.details = Some(Box::new(StatusDetails {
        group: "meta.k8s.io".into(),
        kind: kind.into(),
        causes: causes.collect(),
        ..StatusDetails::default()
    }));
    status
}

/// 422 for an invalid option of a write request.
pub(super) fn invalid_options(request: &HttpRequest, field: &str, text: &str) -> Refusal {
    let kind = match request.method.as_str() {
        "PUT" => "UpdateOptions",
        "PATCH" => "PatchOptions",
        "DELETE" => "DeleteOptions",
        _ => "CreateOptions",
    };
    invalid_of(kind, &[(field, text.into())])
}

/// 422 for an invalid patch option.
pub(super) fn invalid_patch_options(field: &str, text: &str) -> Refusal {
    invalid_of("PatchOptions", &[(field, text.into())])
}
