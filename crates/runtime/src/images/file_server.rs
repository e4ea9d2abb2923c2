//! Ad hoc static file servers: BusyBox `httpd` and Python's `http.server`.

use base::Str;

use super::context::{Act, ends};
use crate::program::quote;
use crate::server::{DefaultResponse, Server, Term};
use crate::shell::compile;

/// Returns whether a command is BusyBox `httpd`. Alpine ships it in a separate package.
pub fn is_httpd(image: &str, name: &str) -> bool {
    name == "httpd" && image.starts_with("busybox")
}

/// Runs `httpd [-f] [-p [ADDRESS:]PORT] [-h DIR]`. Without `-f`, it runs in the background.
pub fn httpd(words: &[String], folder: &str) -> Act {
    let (mut port, mut home, mut stays) = (80, folder.to_string(), false);
    let mut rest = words.iter().skip(1);
    while let Some(word) = rest.next() {
        let Some(flags) = word.strip_prefix('-') else { continue };
        for (at, flag) in flags.char_indices() {
            stays |= flag == 'f';
            if !"cdehmpru".contains(flag) {
                continue;
            }
            let joined = &flags[at + 1..];
            let value = if joined.is_empty() { rest.next().map_or("", |w| w) } else { joined };
            match flag {
                'p' => port = value.rsplit(':').next().and_then(|p| p.parse().ok()).unwrap_or(80),
                'h' => home = shell::files::join(folder, value),
                _ => {}
            }
            break;
        }
    }
    if stays {
        return Act::Serves(Box::new(server(port, &home, Str::new(), Str::new()).starts(0)));
    }
    let again: Vec<String> = words[1..].iter().map(|word| quote(word)).collect();
    match compile(&format!("httpd -f {} &", again.join(" "))) {
        Ok(script) => Act::Runs(script, Vec::new()),
        Err(why) => ends(0, format!("{why}\n"), 2),
    }
}

/// Returns the server for `python -m http.server PORT`.
pub fn python(port: u16, folder: &str) -> Server {
    let welcome = base::lit!("<title>Directory listing for /</title>\n");
    let greeting = format!("Serving HTTP on 0.0.0.0 port {port} (http://0.0.0.0:{port}/) ...");
    server(port, folder, welcome, base::lit!("SimpleHTTP/0.6")).with_startup_log(&[&greeting])
}

fn server(port: u16, folder: &str, welcome: Str, name: Str) -> Server {
    let root = if folder == "/" { "" } else { folder };
    Server::new(&[port], DefaultResponse::Files(root.into(), welcome, name)).on_term(Term::Ignores)
}
