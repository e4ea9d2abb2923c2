//! Database client programs: parses their command lines into queries and formats the results.
//!
//! Known deviations:
//! - The client sends its output format with the query, and the server formats the result.

mod password;

use std::sync::{Arc, OnceLock};

use base::{Duration, Str};
use images::catalog::catalog;
use images::fill::{Known, fill};
use network::{
    Call, HopKind, HttpRequest, Origin, Outcome, Payload, Protocol, Response, To, Trace,
};
use shell::compile;
use shell::tools::shell_quoted;

use super::{EXPORT, Question, WORD};
use crate::invocation::{ProcessEnv, ProgramAction};

/// The switches of `mysqldump` that select what the server writes.
const DUMP_SWITCHES: [&str; 6] = ["-A", "--all-databases", "-B", "--databases", "-d", "--no-data"];

/// A client program.
#[derive(Clone, Debug, PartialEq)]
pub struct Client(images::Client);

impl std::ops::Deref for Client {
    type Target = images::Client;

    fn deref(&self) -> &images::Client {
        &self.0
    }
}

/// A client request that is ready to send.
#[derive(Clone, Debug, PartialEq)]
pub struct Ask {
    /// The server's host. `localhost` is the Pod itself.
    pub host: Str,
    /// The server's port.
    pub port: u16,
    /// The request payload.
    pub payload: Payload,
    client: Arc<Client>,
    /// Whether the client only connects, in place of a subcommand that isn't simulated.
    is_skipped: bool,
    /// See [`Call::is_guess`].
    is_guess: bool,
}

/// A parsed client command line.
#[derive(Default)]
struct ParsedArgs {
    question: Question,
    host: String,
    port: Option<u16>,
    page: String,
    has_query: bool,
    /// The file to run, from `psql -f`.
    script: Option<String>,
    prompt: password::Prompt,
    is_guess: bool,
}

impl ParsedArgs {
    fn set(&mut self, what: &str, value: &str) {
        let question = &mut self.question;
        match what {
            "host" => {
                let (host, port) = value.rsplit_once(':').unwrap_or((value, ""));
                self.host = host.into();
                self.port = port.parse().ok().or(self.port);
            }
            "port" => self.port = value.parse().ok(),
            "user" => question.user = value.into(),
            "password" => question.password = value.into(),
            "database" if value.contains("://") => self.url(value),
            "database" => question.database = value.into(),
            "page" => {
                let url = base::Url::parse(value);
                self.page = url.request_target();
                self.set("host", url.address);
            }
            "text" => {
                question.text += &format!("{}{value}", if self.has_query { ";\n" } else { "" });
                self.has_query = true;
            }
            _ => {}
        }
    }

    /// Makes the query the contents of a file, if `-f`, `source` or `\i` names one.
    fn load_script(
        &mut self,
        client: &str,
        folder: &str,
        process_env: &ProcessEnv<'_>,
    ) -> Result<(), String> {
        let query = self.question.text.trim().trim_end_matches(';');
        let included =
            ["source ", "SOURCE ", "\\i "].iter().find_map(|word| query.strip_prefix(word));
        let Some(name) = self.script.as_deref().or(included).filter(|name| *name != "-") else {
            return Ok(());
        };

        let path = shell::files::join(folder, name.trim());
        let Some(text) = process_env.files.read(&path) else {
            process_env.fail_on_file(&path);
            return Err(format!("{client}: error: {name}: No such file or directory"));
        };
        self.question.text = text.to_string();
        self.has_query = true;
        Ok(())
    }

    /// Parses a connection URL of the form `scheme://user:password@host:port/database?…`.
    fn url(&mut self, url: &str) {
        let url = base::Url::parse_connection_string(url);
        let login = url.userinfo.unwrap_or_default();
        let (user, password) = login.split_once(':').unwrap_or((login, ""));

        self.set("host", url.address);
        self.set("user", user);
        self.set("password", password);
        self.question.database = url.path.trim_start_matches('/').into();
    }
}

impl Client {
    /// Looks up a client program of the catalog by name. Its description is parsed on first use.
    pub fn find(name: &str) -> Option<&'static Arc<Client>> {
        static CLIENTS: OnceLock<Vec<OnceLock<Arc<Client>>>> = OnceLock::new();

        let position = catalog().client_position(name)?;
        let clients = CLIENTS.get_or_init(|| vec![OnceLock::new(); catalog().client_count()]);
        Some(clients[position].get_or_init(|| Arc::new(Client(catalog().client(position)))))
    }

    /// Runs the client with a command line. `input` is its stdin, or `None` if stdin is still open.
    pub fn act(
        self: &Arc<Client>,
        words: &[String],
        input: Option<&str>,
        folder: &str,
        process_env: &ProcessEnv<'_>,
    ) -> ProgramAction {
        let mut parsed = self.read(words, process_env);

        // psql's default role has the name of the operating system's user.
        let is_root = process_env.is_root && process_env.compat.has(compat::Change::StrictSql);
        if self.names[0] == "psql" && parsed.question.user.is_empty() && is_root {
            parsed.question.user = "root".into();
        }

        password::apply_answer(&mut parsed, process_env);
        if let Err(why) = parsed.load_script(&self.names[0], folder, process_env) {
            return ProgramAction::Fails(why);
        }

        let reads_queries = !parsed.has_query && !self.pings && !self.reads;
        let is_interactive = reads_queries && input.is_none();
        let mut args: Vec<Str> = words[1..].iter().map(Str::from).collect();

        if (is_interactive || process_env.has_keyboard)
            && let Some(script) =
                password::script(&words[0], self, &parsed, is_interactive, process_env)
        {
            if reads_queries && let Some(text) = input {
                args.extend(["--line".into(), text.into()]);
            }
            return run_script(&script, args);
        }
        if is_interactive {
            let names = [&parsed.question.database, &parsed.question.user];
            let database = names.into_iter().find(|name| !name.is_empty()).cloned();
            let database = shell_quoted(&database.unwrap_or_default());
            return run_script(&format!("database={database}\n{}", self.open), args);
        }
        if reads_queries {
            parsed.question.text = input.unwrap_or_default().into();
        }

        let payload = match (self.pings, self.reads) {
            (true, _) => Payload::Connect,
            (_, true) => {
                Payload::Http(HttpRequest::get(parsed.host.as_str(), parsed.page.as_str()))
            }
            _ => Payload::Text(parsed.question.write().into()),
        };
        let is_skipped = !self.is_simulated(&words[1..]);
        if is_skipped {
            process_env.assume(format!(
                "The simulator only checks that {} can connect, and assumes that its command succeeds and changes nothing.",
                self.names[0]
            ));
        }

        let host = if parsed.host.is_empty() { "localhost" } else { &parsed.host };
        let port = parsed.port.unwrap_or(self.port);
        ProgramAction::Asks(Box::new(Ask {
            host: host.into(),
            port,
            payload,
            client: self.clone(),
            is_skipped,
            is_guess: parsed.is_guess,
        }))
    }

    /// Returns whether the subcommand among these arguments is simulated.
    fn is_simulated(&self, args: &[String]) -> bool {
        let Some(subcommands) = &self.simulates else { return true };
        subcommands.iter().any(|subcommand| args.iter().any(|arg| subcommand == arg))
    }

    /// Parses a command line, on top of the settings in the environment.
    fn read(&self, words: &[String], process_env: &ProcessEnv<'_>) -> ParsedArgs {
        let mut parsed = ParsedArgs::default();
        for (parameter, names) in &self.options {
            let mut variables = names.iter().filter_map(|name| name.strip_prefix('$'));
            if let Some(value) = variables.find_map(|name| process_env.env.get(name)) {
                parsed.set(parameter, value);
            }
        }
        parsed.question.pretty = process_env.env.get("TERM").is_some_and(|name| name != "dumb");

        let operands = self.read_flags(&words[1..], &mut parsed, process_env);
        if self.names[0] == "mysqldump" {
            let switches = words.iter().filter(|word| DUMP_SWITCHES.contains(&word.as_str()));
            let args: Vec<&str> = switches.map(String::as_str).chain(operands).collect();
            parsed.set("text", &format!("{EXPORT}{}", args.join(&WORD.to_string())));
            return parsed;
        }

        match (operands.first(), self.first.as_str()) {
            (None, _) => {}
            (Some(_), "") => {
                parsed.question.apart = true;
                parsed.set("text", &operands.join(&WORD.to_string()));
            }
            (Some(operand), parameter) => parsed.set(parameter, operand),
        }
        if let [_, port] = operands[..]
            && self.first == "host"
        {
            parsed.set("port", port);
        }
        parsed
    }

    /// Applies the flags among the arguments, and returns the other arguments.
    fn read_flags<'w>(
        &self,
        args: &'w [String],
        parsed: &mut ParsedArgs,
        process_env: &ProcessEnv<'_>,
    ) -> Vec<&'w str> {
        let mut operands = Vec::new();
        let mut rest = args.iter().map(String::as_str);
        while let Some(word) = rest.next() {
            // If the operands are a command, as for redis-cli, `-5` after the first is part of it.
            let takes_flags = operands.is_empty() || !self.first.is_empty();

            // An option that also takes a password asks only if none follows.
            let takes_value = matches!(self.option(word), Some((_, None)));
            let lacks_value = rest.clone().next().is_none_or(|next| next.starts_with('-'));
            if self.effect(word) == Some("asks") && (!takes_value || lacks_value) {
                if self.option(word).is_some() {
                    parsed.question.password.clear();
                }
                parsed.prompt = password::Prompt::Always;
                continue;
            }

            match word {
                "--pretty" => (parsed.question.pretty, parsed.question.talks) = (true, true),
                "-f" | "--file" if self.names[0] == "psql" => {
                    parsed.script = rest.next().map(String::from)
                }
                _ if let Some(path) = word.strip_prefix("--file=") => {
                    parsed.script = Some(path.into());
                }
                "--line" => parsed.set("text", rest.next().unwrap_or_default()),
                _ if word.starts_with('-') && word.len() > 1 && takes_flags => {
                    let found = self.option(word);
                    for switch in switches(word, found) {
                        self.apply_switch(&switch, parsed, process_env);
                    }
                    if let Some((parameter, value)) = found {
                        parsed.set(parameter, value.or_else(|| rest.next()).unwrap_or_default());
                    }
                }
                _ => operands.push(word),
            }
        }
        operands
    }

    /// Returns the group of `switches` that lists a flag.
    fn effect(&self, switch: &str) -> Option<&str> {
        let known = self.switches.iter().find(|(_, names)| names.iter().any(|name| name == switch));
        known.map(|(effect, _)| effect.as_str())
    }

    fn apply_switch(&self, switch: &str, parsed: &mut ParsedArgs, process_env: &ProcessEnv<'_>) {
        match self.effect(switch) {
            Some("pretty") => parsed.question.pretty = true,
            Some("bare") => parsed.question.bare = true,
            Some("guesses") => parsed.is_guess = true,
            Some("asks") => parsed.prompt = password::Prompt::Always,
            Some("neverAsks") => parsed.prompt = password::Prompt::Never,
            None if !self.pings && !self.reads => process_env.assume(format!(
                "The simulator ignores the option {switch} of {}, so its output can differ from the real one.",
                self.names[0]
            )),
            _ => {}
        }
    }

    /// Returns the parameter that a flag sets, and its value if it is in the same argument.
    fn option<'w>(&self, word: &'w str) -> Option<(&Str, Option<&'w str>)> {
        let flags = self
            .options
            .iter()
            .flat_map(|(parameter, names)| names.iter().map(move |name| (parameter, name)));

        // A flag defined as `-p=` takes its value only from the same argument.
        let mut joined = None;
        for (parameter, name) in flags {
            let bare_name = name.strip_suffix('=').unwrap_or(name);
            match word.strip_prefix(bare_name) {
                Some("") if bare_name.len() < name.len() => return Some((parameter, Some(""))),
                Some("") => return Some((parameter, None)),
                Some(rest) if bare_name.starts_with("--") => {
                    if let Some(value) = rest.strip_prefix('=') {
                        return Some((parameter, Some(value)));
                    }
                }
                Some(rest) => joined = Some((parameter, Some(rest))),
                None => {}
            }

            // In combined flags such as `-tAc TEXT`, the last one takes the value.
            let is_short = !word.starts_with("--") && bare_name.len() == 2;
            if joined.is_none()
                && is_short
                && word.len() > 2
                && word.ends_with(&bare_name[1..])
                && word[1..].chars().all(char::is_alphabetic)
            {
                joined = Some((parameter, None));
            }
        }
        joined
    }
}

fn run_script(source: &str, args: Vec<Str>) -> ProgramAction {
    match compile(source) {
        Ok(script) => ProgramAction::Runs(script, args),
        Err(why) => ProgramAction::Ends {
            takes: Duration::ZERO,
            note: Str::new(),
            prints: why.to_string().into(),
            code: 2,
        },
    }
}

/// Returns the flags in an argument, apart from the one that `found` identifies. For `-tAc`, these are `-t` and `-A`.
fn switches(word: &str, found: Option<(&Str, Option<&str>)>) -> Vec<String> {
    if word.starts_with("--") {
        return word.split('=').take(usize::from(found.is_none())).map(String::from).collect();
    }
    let mut letters: Vec<String> =
        word.chars().skip(1).map(|letter| format!("-{letter}")).collect();
    match found {
        Some((_, Some(_))) => letters.clear(),
        Some((_, None)) => drop(letters.pop()),
        None => {}
    }
    letters
}

impl Ask {
    /// Returns whether the client is `psql`.
    pub(crate) fn is_psql(&self) -> bool {
        self.client.names.iter().any(|name| name == "psql")
    }

    /// Returns the network call for this request.
    pub fn call(&self, from: Origin) -> Call {
        let to = self.host.parse().map_or_else(|_| To::Name(self.host.clone()), To::Ip);
        let mut call = Call::new(from, to, self.port, self.payload.clone());
        call.timeout = Duration::secs(10);
        call.is_guess = self.is_guess;
        call
    }

    /// Returns whether the query asks about the server's own state, most of which isn't simulated.
    pub fn inspects_server(&self) -> bool {
        matches!(&self.payload, Payload::Text(text) if Question::inspects_server(text))
    }

    /// Returns the query's first word, such as `ROLE`. The rest may come from a Secret.
    pub fn verb(&self) -> Option<String> {
        let Payload::Text(text) = &self.payload else { return None };
        let query = Question::read(text)?.text;
        let verb =
            query.trim_start().split(|c: char| !c.is_ascii_alphabetic() && c != '.').next()?;
        (!verb.is_empty()).then(|| verb.to_owned())
    }

    /// Returns the client's stdout, stderr and exit code for a completed call.
    pub fn answered(&self, trace: &Trace) -> (String, String, i32) {
        let client = &self.client;
        match &trace.outcome {
            Outcome::Answered(_) if self.is_skipped => {
                let note = format!(
                    "orrery: this command of {} isn't simulated, and is assumed to succeed\n",
                    client.names[0]
                );
                (String::new(), note, 0)
            }
            Outcome::Answered(Response::Text(text)) => {
                let (out, err) = text.split_once(WORD).unwrap_or((text, ""));
                (out.into(), err.into(), i32::from(!err.is_empty()))
            }
            Outcome::Answered(Response::Http(page)) if page.status >= 400 => {
                (String::new(), format!("{} {}\n", page.status, page.reason()), 1)
            }
            Outcome::Answered(_) => (self.message(&client.up, trace), String::new(), 0),
            _ if client.code == 2 => (self.message(&client.down, trace), String::new(), 2),
            _ => (String::new(), self.message(&client.down, trace), 1),
        }
    }

    /// Expands one of the client's messages for the outcome of a call.
    fn message(&self, template: &str, trace: &Trace) -> String {
        if template.is_empty() {
            return String::new();
        }

        let reason = match &trace.outcome {
            Outcome::Unresolved { .. } => "Name or service not known",
            Outcome::ConnectTimeout(_) | Outcome::AnswerTimeout(_) => "Connection timed out",
            _ => "Connection refused",
        };
        // A replica or a proxy may have failed to reach another server than the client's.
        let (host, port) = match &trace.outcome {
            Outcome::Unresolved { name, .. } => (name.to_string(), self.port),
            _ => failed_upstream(trace).unwrap_or_else(|| (self.host.to_string(), self.port)),
        };
        let value_of = |name: &str| {
            Known::Value(match name {
                "host" => host.clone(),
                "port" => port.to_string(),
                "ip" => {
                    trace.place.as_ref().map(|place| place.at.ip().to_string()).unwrap_or_default()
                }
                _ => reason.into(),
            })
        };
        fill(template, &value_of).trim_end().to_string() + "\n"
    }
}

/// Returns the host and port to which a server couldn't forward a query, if that is what failed.
fn failed_upstream(trace: &Trace) -> Option<(String, u16)> {
    let (Outcome::Refused(to) | Outcome::ConnectTimeout(to)) = &trace.outcome else { return None };
    let relay = trace.hops.iter().rposition(|hop| {
        matches!(&hop.what, HopKind::Arrive { place, listening: true, .. } if place.protocol == Protocol::Tcp)
    })?;

    let name = trace.hops[relay..].iter().find_map(|hop| match &hop.what {
        HopKind::Resolve { name, .. } => Some(name.to_string()),
        _ => None,
    });
    Some((name.unwrap_or_else(|| to.ip().to_string()), to.port()))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::testing::EmptyTree;
    use shell::Env;

    /// Checks the server address and query that a command line produces.
    fn check(line: &str, want: &str) {
        let words: Vec<String> = line.split(' ').map(str::to_string).collect();
        let env: Env = [("PGPASSWORD".into(), "word".into())].into_iter().collect();
        let process_env = ProcessEnv::new(&env, "a", &EmptyTree);
        let got = match Client::find(&words[0]).unwrap().act(&words, None, "", &process_env) {
            ProgramAction::Asks(ask) => {
                let parsed = match &ask.payload {
                    Payload::Text(text) => {
                        text.trim_matches('\u{1f}').replace(['\u{1f}', WORD], " ")
                    }
                    Payload::Http(request) => format!("{} {}", request.method, request.path),
                    other => format!("{other:?}"),
                };
                format!("{}:{} {parsed}", ask.host, ask.port)
            }
            ProgramAction::Runs(..) => "reads".into(),
            other => format!("{other:?}"),
        };
        assert_eq!(got, want, "{line}");
    }

    #[test]
    fn options_are_understood_as_each_client_writes_them() {
        check("redis-cli -h kv -p 7000 set a -5", "kv:7000 1     set a -5");
        check("mysql -hdb -uroot -psecret shop -e select", "db:3306 root secret shop select");
        check("psql --host=db -U me -tAc select", "db:5432 1 me word  select");
        check("psql postgres://me:pw@db:5433/shop -c select", "db:5433 me pw shop select");
        check("mongosh mongodb://m-0.m:27017/test --eval db", "m-0.m:27017 test db");
        check("mysql -te select", "localhost:3306 1       select");
        check("mysql --table -e select", "localhost:3306 1       select");
        check("mysql -Ae select", "localhost:3306 select");
        check("pg_isready -U me", "localhost:5432 Connect");
        check("reach db 80", "db:80 Connect");
        check("fetch http://web:8080/a", "web:8080 GET /a");
        check("mysql -psecret", "reads");
    }
}
