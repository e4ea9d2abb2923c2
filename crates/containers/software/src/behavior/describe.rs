//! Applies the description of a program to its definition.

use std::sync::Arc;

use base::{Duration, Str};
use images::{Program, Route, Sigterm, StaticFiles, Unmatched};

use super::{Behavior, ProgramKind};
use crate::database::{DbProtocol, Store};
use crate::server::dependencies::{Dependency, DependentRoute};
use crate::server::triggers::Trigger;
use crate::server::{Answer, DefaultResponse, Row, Server, Term};
use crate::startup::DataDir;

/// The run time of a program that only states its output.
const TASK_TIME: Duration = Duration::millis(20);
/// The run time of a server that only states its exit code.
const CRASH_TIME: Duration = Duration::secs(1);

impl Behavior {
    /// Creates the definition of a named program.
    pub fn new(program: &Program) -> Behavior {
        let mut behavior = Behavior {
            names: program.names.clone(),
            first: program.subcommands.clone(),
            tags: program.tags.clone(),
            when: program.when.clone(),
            ..Behavior::default()
        };
        behavior.describe(program);
        behavior
    }

    /// Changes what a description states, and keeps the rest.
    pub fn describe(&mut self, program: &Program) {
        let new_server = || Box::new(Server::new(&[], DefaultResponse::Connects));
        let server = self.server.get_or_insert_with(new_server);
        describe_responses(server, program);
        describe_lifecycle(server, program);
        describe_storage(server, program);

        replace(&mut self.ports, &program.listens);
        replace(&mut self.binds, &program.address_from);
        replace(&mut self.settings, &program.config_format);
        replace(&mut self.version, &program.version);
        replace(&mut self.reloads, &program.reloads);
        replace(&mut self.dependencies.requires, &program.requires);
        replace(&mut self.dependencies.calls, &program.calls);
        replace(&mut self.dependencies.health_paths, &program.health_paths);
        if let Some(database) = &program.database {
            replace(&mut self.set, &database.settings);
        }
        self.texts.splice(..0, program.texts.iter().cloned());
        self.takes.extend(program.usage_from.iter().cloned());
        self.is_assumed |= program.is_assumed;

        self.describe_kind(program);
    }

    fn describe_kind(&mut self, program: &Program) {
        if let Some(script) = &program.script {
            self.does = ProgramKind::Script(script.clone());
        } else if let Some(name) = &program.script_file {
            self.does = ProgramKind::ScriptFile(name.clone());
        } else if let Some(signals) = &program.signals {
            self.does = ProgramKind::Signals(signals.clone());
        } else if program.is_busybox_httpd {
            self.does = ProgramKind::FileServer;
        } else if program.output.is_some() && !matches!(self.does, ProgramKind::Ends { .. }) {
            self.does = ProgramKind::Ends {
                code: 0,
                takes: TASK_TIME,
                note: Str::new(),
                prints: Str::new(),
            };
        }

        if let ProgramKind::Ends { code, takes, note, prints } = &mut self.does {
            replace(code, &program.exit_code);
            replace(takes, &program.runs_for);
            if program.logs.is_some() || program.output.is_some() {
                let logs: String =
                    program.logs.iter().flatten().map(|line| format!("{line}\n")).collect();
                *note = Str::new();
                *prints = (logs + program.output.as_deref().unwrap_or_default()).into();
            }
        } else if let Some(server) = &mut self.server
            && (program.runs_for.is_some() || program.exit_code.is_some())
        {
            let (runs_for, code) = server.ends.get_or_insert((CRASH_TIME, 0));
            replace(runs_for, &program.runs_for);
            replace(code, &program.exit_code);
        }
    }
}

fn replace<T: Clone>(field: &mut T, stated: &Option<T>) {
    if let Some(value) = stated {
        field.clone_from(value);
    }
}

fn describe_responses(server: &mut Server, program: &Program) {
    if program.listens.is_some() {
        server.any_port = false;
        server.loopback.clear();
    }
    server.rows = program.routes.iter().map(row).chain(server.rows.iter().cloned()).collect();

    if let Some(StaticFiles { root, server: name, index }) = &program.static_files {
        server.says =
            DefaultResponse::Files(root.trim_end_matches('/').into(), index.clone(), name.clone());
    }
    match program.unmatched {
        Some(Unmatched::Ok) => server.says = DefaultResponse::Fine,
        Some(Unmatched::Grpc) => server.says = DefaultResponse::Grpc,
        None => {}
    }

    if let Some(triggers) = &program.triggers {
        let trigger = |description: &images::Trigger| Trigger {
            remaining: description.count,
            rows: description.routes.iter().map(row).collect(),
            description: description.clone(),
        };
        server.triggers = triggers.iter().map(trigger).collect();
    }

    replace(&mut server.errors_per_mille, &program.errors_per_mille);
    replace(&mut server.work, &program.latency);
    replace(&mut server.cost, &program.request_cpu);
    replace(&mut server.each, &program.access_log);
}

fn describe_lifecycle(server: &mut Server, program: &Program) {
    replace(&mut server.starts_in, &program.starts_in);
    server.is_start_time_guessed &= program.starts_in.is_none();
    replace(&mut server.startup_cpu, &program.startup_cpu);
    replace(&mut server.load, &program.cpu);
    replace(&mut server.bind_error, &program.port_in_use);
    replace(&mut server.greeting, &program.logs);

    server.term = match program.on_sigterm {
        Some(Sigterm::Exit(code, delay)) => Term::Ends(code, delay),
        Some(Sigterm::Drain(duration)) => Term::Drains(duration),
        Some(Sigterm::Ignore) => Term::Ignores,
        None => server.term,
    };
}

fn describe_storage(server: &mut Server, program: &Program) {
    replace(&mut server.logs, &program.log_files);
    replace(&mut server.writes, &program.writes);
    if let Some(steps) = &program.as_root {
        server.root_steps = steps.as_slice().into();
    }

    let protocol = program.database.as_ref().and_then(|database| database.protocol.as_deref());
    if let Some(speaks) = protocol.and_then(DbProtocol::of) {
        server.store =
            Some(Arc::new(Store { speaks, folder: base::lit!("/data"), set: Vec::new() }));
    }

    let Some(stated) = &program.data_dir else { return };
    let new_directory = || match stated.is_generic {
        true => DataDir::generic(),
        false => DataDir { path: base::lit!("/data"), is_image_volume: true, ..DataDir::default() },
    };
    let data = Arc::make_mut(server.data.get_or_insert_with(|| Arc::new(new_directory())));
    replace(&mut data.path, &stated.path);
    replace(&mut data.denied, &stated.not_writable);
    replace(&mut data.locked, &stated.locked);
    replace(&mut data.unclean, &stated.not_empty);
    replace(&mut data.created, &stated.created);
    replace(&mut data.reused, &stated.reused);
    replace(&mut data.refused_mounts, &stated.refused_mounts);
    replace(&mut data.entries, &stated.entries);
    replace(&mut data.files, &stated.files);

    if let Some(store) = &mut server.store {
        replace(&mut Arc::make_mut(store).folder, &stated.path);
    }
}

fn row(route: &Route) -> Row {
    let answer = if !route.proxy.is_empty() {
        Answer::proxy(route.proxy.clone())
    } else if route.calls.is_empty() {
        Answer::Text(route.response.0, route.response.1.clone())
    } else {
        let dependency = |images::Call { name, url, query }| Dependency { name, url, query };
        Answer::Calls(Arc::new(DependentRoute {
            response: route.response.clone(),
            failure: route.on_failure.clone(),
            calls: route.calls.iter().cloned().map(dependency).collect(),
        }))
    };
    Row {
        path: route.path.clone(),
        after: route.after,
        method: route.method.clone(),
        when: route.when.clone(),
        work: route.latency,
        cost: route.request_cpu,
        answer,
    }
}
