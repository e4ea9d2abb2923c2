//! Simulates `ip`, `route` and `ifconfig`, which list a [`NetworkStack`].
//!
//! Known deviations:
//! - Nothing can be changed. With `NET_ADMIN`, an attempt says so.
//! - There are no link-local addresses, neighbors or counters, and only the main routing table.
//! - BusyBox's `ip` has iproute2's options. An assumption names one that the real one lacks.

mod output;
mod stack;

use network::{Cidr, IpAddr};

use super::Output;
pub use stack::NetworkStack;

/// The names of the programs.
pub const NAMES: [&str; 3] = ["ip", "route", "ifconfig"];

/// The objects of `ip` that the kernel's routing socket manages, in the order in which
/// abbreviations match them.
const OBJECTS: [&str; 9] =
    ["address", "route", "rule", "neighbor", "neighbour", "link", "maddress", "tunnel", "tuntap"];
/// The commands of `ip` that change something. They match an abbreviation before the others do.
const CHANGES: [&str; 7] = ["add", "change", "replace", "append", "prepend", "delete", "flush"];
const USAGE: &str = "In the simulator, ip supports address, link, route, route get and rule, with \
    -4, -brief and -oneline\n";

/// The process that runs a command.
#[derive(Clone, Copy, Debug)]
pub struct Caller {
    /// Whether the process has the `NET_ADMIN` capability.
    pub has_net_admin: bool,
    /// Whether the program is BusyBox's.
    pub is_busybox: bool,
}

/// A valid command, which only reads.
#[derive(Debug, Default)]
pub struct Listing {
    table: Table,
    /// The only interface to list.
    device: Option<String>,
    /// The only route to list.
    destination: Option<Cidr>,
    /// The only scope of addresses to list.
    scope: Option<String>,
    is_ipv4_only: bool,
    is_brief: bool,
    is_one_line: bool,
    is_busybox: bool,
}

/// What a command lists.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
enum Table {
    #[default]
    Addresses,
    Links,
    Routes,
    Rules,
    /// `ip route get`.
    RouteTo(IpAddr),
    /// `route`.
    KernelRoutes {
        is_numeric: bool,
    },
    /// `ifconfig`.
    Interfaces,
}

impl Listing {
    /// Parses a command line of one of [`NAMES`]. The error is the output of a command that lists
    /// nothing, such as an attempt to change the network.
    pub fn parse(name: &str, args: &[String], caller: Caller) -> Result<Listing, Output> {
        let args: Vec<&str> = args.iter().map(String::as_str).collect();
        let mut listing = Listing { is_busybox: caller.is_busybox, ..Listing::default() };
        if name == "ip" {
            let operands = listing.read_options(&args)?;
            listing.read_command(operands, caller)?;
            return Ok(listing);
        }

        let spec = if name == "route" { "+ n=numeric 4 | e v A 6 C F" } else { "+ a | s v" };
        let options =
            shell::parse_options(name, spec, &args).map_err(|why| Output::not_simulated(why, 2))?;
        let operands = options.iter().filter(|(option, _)| option.is_empty());
        let operands: Vec<&str> = operands.map(|(_, word)| word.as_str()).collect();
        let denied = |request| Err(denial(name, request, 1, caller));

        listing.table = match (name, operands.as_slice()) {
            ("route", []) => {
                Table::KernelRoutes { is_numeric: options.iter().any(|(option, _)| option == "n") }
            }
            ("route", ["add", ..]) => return denied("SIOCADDRT"),
            ("route", ["del" | "delete", ..]) => return denied("SIOCDELRT"),
            ("route", [word, ..]) => return Err(unsimulated(name, word)),
            (_, [] | [_]) => Table::Interfaces,
            (_, [_, "mtu", ..]) => return denied("SIOCSIFMTU"),
            (_, [_, word, ..]) if word.contains('.') => return denied("SIOCSIFADDR"),
            _ => return denied("SIOCSIFFLAGS"),
        };
        listing.device = operands.first().map(|device| device.to_string());
        Ok(listing)
    }

    /// Reads the options of `ip`, and returns the arguments after them.
    fn read_options<'a>(&mut self, mut args: &'a [&'a str]) -> Result<&'a [&'a str], Output> {
        while let [option, rest @ ..] = args
            && option.starts_with('-')
        {
            args = rest;
            let word = option.trim_start_matches('-').split('=').next().unwrap_or_default();
            let is = |name: &str| abbreviates(word, name);

            if word == "4" {
                self.is_ipv4_only = true;
            } else if is("family") && rest.first() == Some(&"inet") {
                self.is_ipv4_only = true;
                args = &rest[1..];
            } else if is("oneline") {
                self.is_one_line = true;
            } else if is("brief") && word != "b" {
                self.is_brief = true;
            } else if word == "help" {
                return Err(usage());
            } else if !["color", "human-readable", "iec", "pretty"].into_iter().any(is) {
                return Err(unsimulated("ip", option));
            }
        }
        Ok(args)
    }

    /// Reads `OBJECT [COMMAND [SELECTOR…]]`.
    fn read_command(&mut self, args: &[&str], caller: Caller) -> Result<(), Output> {
        let [word, rest @ ..] = args else { return Err(usage()) };
        let object = OBJECTS.into_iter().find(|object| abbreviates(word, object));
        let object = object.ok_or_else(|| unsimulated("ip", word))?;

        let (command, selectors) = rest.split_first().unwrap_or((&"show", &[][..]));
        let is = |name: &str| abbreviates(command, name);
        if object == "link" && is("set") || CHANGES.into_iter().any(is) {
            // BusyBox sets the flags of a link with an older system call.
            let sets_flags = caller.is_busybox && is("set");
            let request = if sets_flags { "SIOCSIFFLAGS" } else { "RTNETLINK answers" };
            return Err(denial("ip", request, 2, caller));
        }

        if let ("route", true, [address]) = (object, is("get"), selectors) {
            self.table = Table::RouteTo(address.parse().map_err(|_| bad_prefix(address))?);
            return Ok(());
        }
        if !["show", "list", "lst", "ls"].into_iter().any(is) {
            return Err(unsimulated("ip", &args.join(" ")));
        }

        self.table = match object {
            "address" => Table::Addresses,
            "link" => Table::Links,
            "route" => Table::Routes,
            "rule" => Table::Rules,
            _ => return Err(unsimulated("ip", object)),
        };
        self.read_selectors(selectors)
    }

    fn read_selectors(&mut self, mut words: &[&str]) -> Result<(), Output> {
        loop {
            words = match (self.table, words) {
                (_, []) => return Ok(()),
                // Every interface is up.
                (Table::Addresses | Table::Links, ["up", rest @ ..])
                | (Table::Routes, ["table", "main", rest @ ..] | ["to" | "exact", rest @ ..]) => {
                    rest
                }
                (Table::Addresses, ["scope", scope, rest @ ..]) => {
                    self.scope = Some(scope.to_string());
                    rest
                }
                (_, ["dev", device, rest @ ..]) => {
                    self.device = Some(device.to_string());
                    rest
                }
                (Table::Addresses | Table::Links, [device, rest @ ..])
                    if matches!(rest, [] | ["up" | "scope", ..]) =>
                {
                    self.device = Some(device.to_string());
                    rest
                }
                (Table::Routes, [prefix, rest @ ..])
                    if *prefix == "default" || prefix.contains('.') =>
                {
                    self.destination = Some(parse_prefix(prefix)?);
                    rest
                }
                _ => return Err(unsimulated("ip", &words.join(" "))),
            };
        }
    }
}

fn abbreviates(word: &str, name: &str) -> bool {
    !word.is_empty() && name.starts_with(word)
}

/// Parses `default`, a CIDR block or an address.
fn parse_prefix(text: &str) -> Result<Cidr, Output> {
    let block = if text == "default" { "0.0.0.0/0" } else { text };
    block.parse::<Cidr>().or_else(|_| text.parse().map(Cidr::host)).map_err(|_| bad_prefix(text))
}

fn bad_prefix(text: &str) -> Output {
    Output::error(format!("Error: any valid prefix is expected rather than \"{text}\".\n"), 1)
}

fn unsimulated(name: &str, what: &str) -> Output {
    let usage = if name == "ip" { USAGE } else { "" };
    let message = format!("{name}: '{what}' isn't simulated\n{usage}");
    Output { gap_note_line: Some(0), ..Output::not_simulated(message, 1) }
}

/// Returns the usage of `ip`, which lists what is simulated.
fn usage() -> Output {
    Output { gap_note_line: Some(0), ..Output::error(USAGE, 255) }
}

/// Returns the error for a change, which the program would ask the kernel for with `request`.
fn denial(name: &str, request: &str, status: i32, caller: Caller) -> Output {
    let message = if caller.has_net_admin {
        format!("{name}: changing interfaces, addresses and routes isn't simulated\n")
    } else if caller.is_busybox {
        format!("{name}: {request}: Operation not permitted\n")
    } else {
        format!("{request}: Operation not permitted\n")
    };
    Output { is_not_simulated: caller.has_net_admin, ..Output::error(message, status) }
}
