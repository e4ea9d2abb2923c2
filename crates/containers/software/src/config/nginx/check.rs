//! Checks the names, contexts and argument counts of nginx directives against `nginx.txt`.

use super::parse::Directive;

/// The parameters of `listen` that have no value.
const LISTEN_FLAGS: [&str; 9] = [
    "default_server",
    "default",
    "ssl",
    "http2",
    "quic",
    "proxy_protocol",
    "reuseport",
    "deferred",
    "bind",
];

/// One directive, or a family of directives, in `nginx.txt`.
struct Rule {
    name: &'static str,
    contexts: &'static str,
    /// What follows the name: `/N`, `{`, `{{`, `*` or nothing.
    shape: &'static str,
}

fn rules() -> impl Iterator<Item = Rule> {
    let lines = assets::text("nginx.txt").lines().filter(|line| !line.starts_with('#'));
    lines.filter_map(|line| line.split_once(": ")).flat_map(|(contexts, names)| {
        names.split(' ').map(move |word| {
            let (name, shape) = word.split_at(word.find(['/', '{', '*']).unwrap_or(word.len()));
            Rule { name, contexts, shape }
        })
    })
}

/// Returns nginx's error for the first invalid directive in a block of this kind.
pub fn check(block: &[Directive], context: &str) -> Result<(), String> {
    for directive in block {
        // The table is a separate download, which the image's own configuration doesn't need.
        let checks_block = directive.is_stock || check_one(directive, context)?;
        if checks_block && directive.words[0] != "types" {
            check(directive.children(), &directive.words[0])?;
        }
    }
    Ok(())
}

/// Checks one directive. Returns whether its block contains directives.
fn check_one(directive: &Directive, context: &str) -> Result<bool, String> {
    let name = directive.words[0].as_str();
    let named: Vec<Rule> = rules().filter(|rule| rule.name == name && rule.shape != "*").collect();
    if named.is_empty() {
        let in_family = rules().any(|rule| rule.shape == "*" && name.starts_with(rule.name));
        let is_typo = rules().any(|rule| is_one_edit_away(name, rule.name));
        return match in_family && !is_typo || name.contains("_by_lua") {
            true => Ok(false),
            false => Err(directive.error(&format!("unknown directive \"{name}\""))),
        };
    }

    let Some(rule) =
        named.iter().find(|rule| rule.contexts.split(' ').any(|known| known == context))
    else {
        return Err(directive.error(&format!("\"{name}\" directive is not allowed here")));
    };

    let args = &directive.words[1..];
    let args_max = rule.shape.strip_prefix('/').and_then(|max| max.parse().ok());
    let is_option = |arg: &&String| arg.contains('=') || LISTEN_FLAGS.contains(&arg.as_str());
    let problem = match (rule.shape.starts_with('{'), directive.block.is_some()) {
        (true, false) => format!("directive \"{name}\" has no opening \"{{\""),
        (false, true) => format!("directive \"{name}\" is not terminated by \";\""),
        _ if args_max.is_some_and(|max| args.len() > max) => {
            format!("invalid number of arguments in \"{name}\" directive")
        }
        _ => match args.iter().skip(1).find(|arg| name == "listen" && !is_option(arg)) {
            Some(arg) => format!("invalid parameter \"{arg}\""),
            None => return Ok(rule.shape == "{"),
        },
    };
    Err(directive.error(&problem))
}

/// Returns whether one insertion, deletion, replacement or swap of neighbors turns `a` into `b`.
fn is_one_edit_away(a: &str, b: &str) -> bool {
    let same = a.bytes().zip(b.bytes()).take_while(|(a, b)| a == b).count();
    let (a, b) = (&a.as_bytes()[same..], &b.as_bytes()[same..]);
    let is_swap =
        matches!((a, b), ([a0, a1, a @ ..], [b0, b1, b @ ..]) if (a0, a1, a) == (b1, b0, b));
    is_swap || a.get(1..) == Some(b) || b.get(1..) == Some(a) || a.get(1..) == b.get(1..)
}
