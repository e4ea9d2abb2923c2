//! Ad hoc static file servers: BusyBox `httpd` and Python's `http.server`.

use base::Str;
use base::words::shell_quote;
use shell::compile;

use crate::invocation::{ProgramAction, ends};
use crate::server::{DefaultResponse, Server, Term};

/// Runs `httpd [-f] [-p [ADDRESS:]PORT] [-h DIR]`. Without `-f`, it runs in the background.
pub fn httpd(words: &[String], folder: &str) -> ProgramAction {
    let mut port = 80;
    let mut home = folder.to_string();
    let mut is_foreground = false;
    let mut is_local = false;

    let mut rest = words.iter().skip(1);
    while let Some(word) = rest.next() {
        let Some(flags) = word.strip_prefix('-') else { continue };
        for (at, flag) in flags.char_indices() {
            is_foreground |= flag == 'f';
            if !"cdehmpru".contains(flag) {
                continue;
            }

            let joined = &flags[at + 1..];
            let value = if joined.is_empty() { rest.next().map_or("", |w| w) } else { joined };
            match flag {
                'p' => {
                    port = value.rsplit(':').next().and_then(|p| p.parse().ok()).unwrap_or(80);
                    is_local = images::address::is_loopback(value);
                }
                'h' => home = shell::files::join(folder, value),
                _ => {}
            }
            break;
        }
    }

    if is_foreground {
        let mut server = server(port, &home, Str::new(), Str::new()).starts(0);
        server.loopback.extend(is_local.then_some(port));
        return ProgramAction::Serves(Box::new(server));
    }

    let args: Vec<String> = words[1..].iter().map(|word| shell_quote(word)).collect();
    match compile(&format!("httpd -f {} &", args.join(" "))) {
        Ok(script) => ProgramAction::Runs(script, Vec::new()),
        Err(why) => ends(0, format!("{why}\n"), 2),
    }
}

/// Returns the server for `python -m http.server PORT`.
pub fn python(port: u16, folder: &str, words: &[String]) -> Server {
    let welcome = base::lit!("<title>Directory listing for /</title>\n");
    let mut server = server(port, folder, welcome, base::lit!("SimpleHTTP/0.6"));
    crate::loopback::apply(&mut server, words, &Default::default(), None);
    let ip = if server.loopback.is_empty() { "0.0.0.0" } else { "127.0.0.1" };
    server
        .with_startup_log(&[&format!("Serving HTTP on {ip} port {port} (http://{ip}:{port}/) ...")])
}

fn server(port: u16, folder: &str, welcome: Str, name: Str) -> Server {
    let root = if folder == "/" { "" } else { folder };
    Server::new(&[port], DefaultResponse::Files(root.into(), welcome, name)).on_term(Term::Ignores)
}
