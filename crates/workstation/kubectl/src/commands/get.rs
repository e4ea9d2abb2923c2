//! `kubectl get`: prints objects as a table or in an `-o` format.
//!
//! Known deviations:
//! - `--raw` only sends GET requests, `--subresource` only supports `status` and `scale`, and a
//!   custom `--chunk-size` is only partly supported.

use api::Json;

use super::watch::Watch;
use super::{Command, Follow, Outcome, Pause};
use crate::cx::{CHUNK, Cx, JSON, OBJECTS_MAX, TABLE, unable};
use crate::failure::{Failure, Result, fail, usage};
use crate::flags::{Args, Flag, switch, text};
use crate::json_ext::{JsonExt, object};
use crate::resource::{self, Kind, Target};
use crate::text::output::{self, Format};
use crate::text::sort;
use crate::text::table::{Options, Printer};

pub(crate) const COMMAND: Command = Command {
    name: "get",
    brief: "Display one or many resources",
    usage: "kubectl get TYPE[,TYPE] [NAME...] [-l LABELS] [-o wide|yaml|json|name|jsonpath=...|custom-columns=...] [-w]\n\
            kubectl get TYPE/NAME ...",
    flags: FLAGS,
    run,
};

const FLAGS: &[Flag] = &[
    text("output").short('o'),
    text("template"),
    switch("all-namespaces").short('A'),
    text("selector").short('l'),
    text("field-selector"),
    switch("watch").short('w'),
    switch("watch-only"),
    switch("output-watch-events"),
    switch("show-labels"),
    switch("show-kind"),
    switch("show-managed-fields"),
    text("label-columns").short('L'),
    switch("no-headers"),
    text("sort-by"),
    switch("ignore-not-found"),
    text("raw"),
    text("chunk-size"),
    text("subresource"),
    switch("server-print"),
    switch("allow-missing-template-keys"),
    text("filename").short('f'),
];

const HINT: &str = "You must specify the type of resource to get. Use \"kubectl api-resources\" for \
    a complete list of supported resources.\n\n";

fn run(cx: &mut Cx<'_>, args: &Args) -> Result<Outcome> {
    if let Some(path) = args.text("raw") {
        let text = cx.raw(path)?;
        cx.print(&text);
        return Ok(Outcome::Done);
    }

    let format = Format::of(args)?;
    if args.has_files() {
        return of_files(cx, args, format);
    }
    if args.words.is_empty() {
        cx.eprint(HINT);
        return usage(
            "get",
            "Required resource not specified.\nUse \"kubectl explain <resource>\" for a detailed \
             description of that resource (e.g. kubectl explain pods).",
        );
    }

    let targets = resource::targets(cx, &args.words)?;
    check(args, &targets)?;
    show(cx, args, &targets, format)
}

fn show(cx: &mut Cx<'_>, args: &Args, targets: &[Target], format: Format) -> Result<Outcome> {
    if args.is("watch") || args.is("watch-only") {
        return watch(cx, args, targets, format);
    }
    match &format {
        Format::Table { wide } => tables(cx, args, targets, *wide),
        format => documents(cx, args, targets, format),
    }
}

/// Implements `get -f`, which gets the objects that a manifest names.
fn of_files(cx: &mut Cx<'_>, args: &Args, format: Format) -> Result<Outcome> {
    let (loaded, failures) = crate::load::load(cx, args)?;
    let targets: Vec<Target> = loaded
        .into_iter()
        .map(|manifest| Target {
            kind: manifest.kind,
            name: Some(manifest.name.into()),
            namespace: Some(manifest.namespace.into()),
        })
        .collect();

    let loading = end(cx, failures);
    if loading.is_ok() {
        return show(cx, args, &targets, format);
    }
    if !targets.is_empty() && !args.is("watch") && !args.is("watch-only") {
        show(cx, args, &targets, format)?;
    }
    loading
}

fn check(args: &Args, targets: &[Target]) -> Result<()> {
    let is_named = targets.iter().any(|target| target.name.is_some());
    if is_named && args.is("all-namespaces") {
        return fail("a resource cannot be retrieved by name across all namespaces");
    }
    if is_named && args.has("selector") {
        return fail("name cannot be provided when a selector is specified");
    }
    Ok(())
}

/// Returns the namespace to query, or an empty string for all namespaces.
fn scope(cx: &Cx<'_>, args: &Args, target: &Target) -> String {
    if let Some(namespace) = &target.namespace {
        return namespace.to_string();
    }
    if args.is("all-namespaces") { String::new() } else { cx.place.namespace.to_string() }
}

fn path_of(cx: &Cx<'_>, args: &Args, target: &Target) -> Result<String> {
    let mut path = match &target.name {
        Some(name) => resource::path(&target.kind, &scope(cx, args, target), name)?,
        None => resource::collection(&target.kind, &scope(cx, args, target)),
    };
    if let Some(subresource) = args.text("subresource") {
        path = format!("{path}/{subresource}");
    }

    let query = match target.name {
        Some(_) => vec![],
        None => vec![
            ("labelSelector", args.text("selector").unwrap_or("")),
            ("fieldSelector", args.text("field-selector").unwrap_or("")),
        ],
    };
    Ok(resource::with_query(&path, &query))
}

fn table_options(args: &Args, kind: Kind, wide: bool) -> Options {
    let label_columns = args.all("label-columns");
    Options {
        wide,
        no_headers: args.is("no-headers"),
        namespaces: args.is("all-namespaces") && kind.namespaced,
        show_labels: args.is("show-labels"),
        label_columns: label_columns
            .iter()
            .flat_map(|list| list.split(','))
            .map(str::to_string)
            .collect(),
        prefix: args.is("show-kind").then(|| kind.word()),
        events: args.is("output-watch-events"),
    }
}

/// Fetches a list page by page, calling `page` for each. It returns false once it holds `OBJECTS_MAX`
/// objects, and the user is then warned if there are more.
fn pages(
    cx: &mut Cx<'_>,
    kind: Kind,
    path: &str,
    is_list: bool,
    accept: &str,
    mut page: impl FnMut(&mut Cx<'_>, Json) -> bool,
) -> Result<()> {
    if !is_list {
        let answer = cx.request("GET", path, None, accept)?;
        page(cx, answer);
        return Ok(());
    }

    let mut token = String::new();
    let limit = CHUNK.to_string();
    loop {
        let path = resource::with_query(path, &[("limit", &limit), ("continue", &token)]);
        let answer = cx.request("GET", &path, None, accept);
        let answer = answer.map_err(|failure| unable(failure, &kind, &path))?;
        let next = answer.text("metadata.continue").to_string();
        let wants_more = page(cx, answer);
        if next.is_empty() || next == token || cx.out.is_full() {
            return Ok(());
        }
        if !wants_more {
            cx.warn_of_truncated_list(&kind);
            return Ok(());
        }
        token = next;
    }
}

/// Prints a table for each run of targets of the same kind.
fn tables(cx: &mut Cx<'_>, args: &Args, targets: &[Target], wide: bool) -> Result<Outcome> {
    let groups: Vec<&[Target]> = targets.chunk_by(|a, b| a.kind == b.kind).collect();
    let mut tables = Tables {
        args,
        has_several_kinds: groups.len() > 1,
        has_printed: false,
        failures: Vec::new(),
    };
    for group in groups {
        tables.print_kind(cx, group, wide)?;
    }

    if !tables.has_printed && tables.failures.is_empty() && !args.is("ignore-not-found") {
        let namespaced = targets.iter().any(|target| target.kind.namespaced);
        say_empty(cx, namespaced && !args.is("all-namespaces"));
    }
    end(cx, tables.failures)
}

/// The state that the tables of one command share.
struct Tables<'a> {
    args: &'a Args,
    /// Whether names get their kind as a prefix, and an empty line separates the tables.
    has_several_kinds: bool,
    has_printed: bool,
    failures: Vec<Failure>,
}

impl Tables<'_> {
    /// Prints the table of one or more targets that have the same kind.
    fn print_kind(&mut self, cx: &mut Cx<'_>, targets: &[Target], wide: bool) -> Result<()> {
        let args = self.args;
        let kind = targets[0].kind;
        let mut options = table_options(args, kind, wide);
        if self.has_several_kinds {
            options.prefix = Some(kind.word());
        }
        let mut printer = Printer::new(options);

        // Pages are printed as they arrive, unless the rows must be sorted or several objects
        // requested by name must be aligned in one table.
        let is_buffered = args.has("sort-by") || targets.len() > 1;
        let mut rows = Vec::new();
        for target in targets {
            let mut path = path_of(cx, args, target)?;
            if args.has("sort-by") {
                path = resource::with_query(&path, &[("includeObject", "Object")]);
            }

            let mut is_first_page = true;
            let outcome = pages(cx, kind, &path, target.name.is_none(), TABLE, |cx, mut table| {
                if is_buffered {
                    rows.append(&mut take_rows(&mut table));
                    if rows.len() <= CHUNK {
                        printer.columns_of(&table);
                    }
                } else if !table.list("rows").is_empty() {
                    if std::mem::take(&mut is_first_page) && !printer.is_started() {
                        self.separate(cx);
                    }
                    self.has_printed = true;
                    cx.print(&printer.print(&table, ""));
                }
                rows.len() < OBJECTS_MAX
            });
            match outcome {
                Ok(()) => {}
                Err(failure) if failure.is_not_found() && args.is("ignore-not-found") => {
                    self.has_printed = true;
                }
                Err(failure) => self.failures.push(failure),
            }
        }
        if rows.is_empty() {
            return Ok(());
        }

        if let Some(path) = args.text("sort-by") {
            sort::sort(&mut rows, path, |row| row.look("object"))?;
        }
        self.separate(cx);
        self.has_printed = true;
        cx.print(&printer.print(&object([("rows", Json::Array(rows))]), ""));
        Ok(())
    }

    /// Prints the empty line between the previous table and the next.
    fn separate(&self, cx: &mut Cx<'_>) {
        if self.has_printed && self.has_several_kinds {
            cx.print("\n");
        }
    }
}

fn take_rows(table: &mut Json) -> Vec<Json> {
    table.entry("rows").as_array_mut().map(std::mem::take).unwrap_or_default()
}

pub(crate) fn say_empty(cx: &mut Cx<'_>, in_namespace: bool) {
    let text = if in_namespace {
        format!("No resources found in {} namespace.\n", cx.place.namespace)
    } else {
        "No resources found\n".to_string()
    };
    cx.eprint(&text);
}

/// Prints the errors. If there are any, the command exits with code 1.
pub(crate) fn end(cx: &mut Cx<'_>, failures: Vec<Failure>) -> Result<Outcome> {
    if failures.is_empty() {
        return Ok(Outcome::Done);
    }
    for failure in &failures {
        cx.print_error(failure);
    }
    Err(Failure::Code(1))
}

fn documents(cx: &mut Cx<'_>, args: &Args, targets: &[Target], format: &Format) -> Result<Outcome> {
    let mut objects = Vec::new();
    let mut failures = Vec::new();
    for target in targets {
        match fetch(cx, args, target, &path_of(cx, args, target)?, format, &mut objects) {
            Ok(()) => {}
            Err(failure) if failure.is_not_found() && args.is("ignore-not-found") => {}
            Err(failure) => failures.push(failure),
        }
    }

    if !args.is("show-managed-fields") {
        objects.iter_mut().for_each(output::without_managed_fields);
    }
    if let Some(path) = args.text("sort-by") {
        sort::sort(&mut objects, path, |object| object)?;
    }

    let single = targets.len() == 1 && targets[0].name.is_some();
    if objects.is_empty() && (!failures.is_empty() || single) {
        return end(cx, failures);
    }
    print(cx, args, objects, format, single)?;
    end(cx, failures)
}

/// Appends a target's objects to `objects`, each with its `apiVersion` and `kind`.
fn fetch(
    cx: &mut Cx<'_>,
    args: &Args,
    target: &Target,
    path: &str,
    format: &Format,
    objects: &mut Vec<Json>,
) -> Result<()> {
    let api_version = target.kind.api_version();
    let is_name_format = matches!(format, Format::Name);

    pages(cx, target.kind, path, target.name.is_none(), JSON, |_, mut answer| {
        let Some(items) = answer.get_mut("items").and_then(Json::as_array_mut) else {
            objects.push(answer);
            return true;
        };

        for mut item in std::mem::take(items) {
            // Keeping only the names lets `-o name` list any number of objects.
            if is_name_format && !args.has("sort-by") {
                item =
                    object([("metadata", object([("name", item.text("metadata.name").into())]))]);
            }
            item.set("apiVersion", api_version.clone());
            item.set("kind", target.kind.kind);
            objects.push(item);
        }
        objects.len() < OBJECTS_MAX || is_name_format
    })
}

/// Prints full objects in an `-o` format.
pub(crate) fn print(
    cx: &mut Cx<'_>,
    args: &Args,
    objects: Vec<Json>,
    format: &Format,
    single: bool,
) -> Result<()> {
    let text = match format {
        Format::Name => {
            objects.iter().map(|object| format!("{}\n", output::name_of(object))).collect()
        }
        Format::Columns(columns) => columns.print(&objects, !args.is("no-headers"))?,
        Format::Json => output::document(&output::gather(objects, single), false),
        Format::Yaml => output::document(&output::gather(objects, single), true),
        Format::Kyaml => crate::text::kyaml::document(&output::gather(objects, single)),
        Format::JsonPath(template) => match template.print(&output::gather(objects, single)) {
            Ok(text) => text,
            Err(error) => return fail(format!("error executing jsonpath: {error}")),
        },
        Format::GoTemplate(template) => {
            output::templated(template, &output::gather(objects, single))?
        }
        Format::Table { .. } => String::new(),
    };
    cx.print(&text);
    Ok(())
}

fn watch(cx: &mut Cx<'_>, args: &Args, targets: &[Target], format: Format) -> Result<Outcome> {
    let [target] = targets else {
        return fail("you may only specify a single resource type");
    };

    let mut path = path_of(cx, args, &Target { name: None, ..target.clone() })?;
    if let Some(name) = &target.name {
        // Check that the object exists, then watch it by name.
        let namespace = scope(cx, args, target);
        cx.object(&target.kind, &namespace, name)?;
        let field = format!("metadata.name={name}");
        path = resource::with_query(
            &resource::collection(&target.kind, &namespace),
            &[("fieldSelector", &field)],
        );
    }

    let wide = matches!(format, Format::Table { wide: true });
    let printer = Printer::new(table_options(args, target.kind, wide));
    let accept = if format.is_table() { TABLE } else { JSON };
    let list = cx.request("GET", &path, None, accept)?;
    let revision = list.text("metadata.resourceVersion").to_string();

    let mut watching = Watching { watch: None, printer, format };
    if !args.is("watch-only") {
        watching.show_existing(cx, target.kind, &list)?;
    }
    watching.watch = Some(Watch::open(cx, &path, &revision, accept)?);
    Ok(Outcome::Follow(Box::new(watching)))
}

/// A running `kubectl get --watch`.
#[derive(Clone, Debug)]
struct Watching {
    watch: Option<Watch>,
    printer: Printer,
    format: Format,
}

impl Watching {
    /// Prints the objects that existed before the watch began.
    fn show_existing(&mut self, cx: &mut Cx<'_>, kind: Kind, list: &Json) -> Result<()> {
        if self.format.is_table() {
            if !list.list("rows").is_empty() {
                self.show(cx, "ADDED", list)?;
            }
            return Ok(());
        }

        for item in list.list("items") {
            let mut item = item.clone();
            item.set("apiVersion", kind.api_version());
            item.set("kind", kind.kind);
            self.show(cx, "ADDED", &item)?;
        }
        Ok(())
    }

    fn show(&mut self, cx: &mut Cx<'_>, change: &str, object: &Json) -> Result<()> {
        if self.format.is_table() {
            let text = self.printer.print(object, change);
            cx.print(&text);
            return Ok(());
        }

        let mut object = object.clone();
        output::without_managed_fields(&mut object);
        let text = match &self.format {
            Format::Yaml => format!("---\n{}", output::document(&object, true)),
            format => {
                let mut text = output::changed(format, &object, "")?;
                if matches!(format, Format::JsonPath(_)) && !text.ends_with('\n') {
                    text.push('\n');
                }
                text
            }
        };
        cx.print(&text);
        Ok(())
    }
}

impl Follow for Watching {
    fn step(&mut self, cx: &mut Cx<'_>) -> Result<Pause> {
        let Some(watch) = &self.watch else { return Ok(Pause::Over) };
        for event in watch.events(cx.server) {
            match event.change.as_str() {
                "BOOKMARK" => {}
                "ERROR" => return Err(Failure::Status(Box::new(event.object))),
                change => self.show(cx, change, &event.object)?,
            }
        }
        if cx.out.is_full() {
            return Ok(Pause::Over);
        }
        Ok(Pause::Events)
    }

    fn close(&mut self, cx: &mut Cx<'_>) {
        if let Some(watch) = &mut self.watch {
            watch.close(cx.server);
        }
    }

    fn copy(&self) -> Box<dyn Follow> {
        Box::new(self.clone())
    }
}
