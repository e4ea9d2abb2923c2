//! The tools in every image that has a userland, and their options.
//!
//! A tool can also be a script, `content/bin/NAME.sh`, which needs no row here.

use super::*;
use crate::tools::{HEAD_OPTIONS, TAIL_OPTIONS};

type Tool = fn(&mut Cx<'_, '_>) -> Step;

const CHOWN: &str = "R=recursive f=silent f=quiet v=verbose c=changes h=no-dereference H L P";
const GZIP: &str =
    "d=decompress c=stdout k=keep f=force q=quiet n=no-name 1=fast 2 3 4 5 6 7 8 9=best";

/// Each tool's name, its options as a [`crate::getopt`] specification, and its function. A tool
/// without a specification has a syntax of its own.
pub(super) const TOOLS: &[(&str, Option<&str>, Tool)] = &[
    ("[", None, condition::test),
    (
        "cat",
        Some("n=number b s=squeeze-blank A=show-all E=show-ends T=show-tabs v e t u"),
        cat::cat,
    ),
    ("chgrp", Some(CHOWN), disk::chown),
    ("chmod", Some("! R=recursive f=silent f=quiet v=verbose c=changes"), disk::chmod),
    ("chown", Some(CHOWN), disk::chown),
    ("chroot", Some("+"), system::chroot),
    (
        "cp",
        Some(
            "r=recursive R a=archive p i=interactive f=force n=no-clobber u=update v=verbose t:=target-directory \
             T=no-target-directory L=dereference P=no-dereference d H --preserve? --no-preserve:",
        ),
        copy::copy,
    ),
    (
        "date",
        Some("u=utc d:=date s:=set r:=reference I?=iso-8601 R=rfc-email --rfc-3339:"),
        date::date,
    ),
    ("dd", Some(""), dd::dd),
    ("df", Some("h=human-readable k m P=portability"), listing::df),
    (
        "du",
        Some("s=summarize a=all h=human-readable b=bytes k m c=total d:=max-depth x"),
        listing::du,
    ),
    ("echo", None, output::echo),
    ("env", Some("+ i=ignore-environment u:=unset 0=null"), system::env),
    ("envsubst", Some(""), system::envsubst),
    ("expr", None, output::expr),
    ("fallocate", Some("l:=length"), disk::truncate),
    ("false", None, |_| Step::Done(1)),
    ("find", None, find::find),
    ("groups", Some(""), system::id),
    ("gunzip", Some(GZIP), gzip::gzip),
    ("gzip", Some(GZIP), gzip::gzip),
    ("head", Some(HEAD_OPTIONS), output::head),
    ("hostname", Some("i=ip-address I f=fqdn s=short d=domain"), system::hostname),
    ("id", Some("u=user g=group G=groups n=name r=real"), system::id),
    ("ln", Some("s=symbolic f=force n=no-dereference T v=verbose"), disk::link),
    (
        "ls",
        Some(
            "l a=all A=almost-all h=human-readable R=recursive d=directory t S r=reverse F=classify p \
             n=numeric-uid-gid 1 C L=dereference --color?",
        ),
        listing::ls,
    ),
    ("mkdir", Some("p=parents m:=mode v=verbose"), disk::mkdir),
    ("mktemp", Some("d=directory t p: q=quiet u=dry-run --tmpdir? --suffix:"), disk::mktemp),
    ("mount", None, listing::mount),
    (
        "mv",
        Some(
            "i=interactive f=force n=no-clobber u=update v=verbose t:=target-directory T=no-target-directory",
        ),
        copy::copy,
    ),
    ("nice", Some("+ n:=adjustment #n"), system::instead),
    ("nohup", Some("+"), system::instead),
    ("printenv", Some("0=null"), system::env),
    ("printf", None, output::printf),
    ("pwd", Some("L P"), system::pwd),
    ("readlink", Some("f=canonicalize e m n=no-newline"), disk::readlink),
    ("realpath", Some("e m"), disk::readlink),
    ("rm", Some("r=recursive R i=interactive f=force d=dir v=verbose"), disk::rm),
    ("rmdir", Some(""), disk::rm),
    ("setsid", Some("+ w=wait"), system::instead),
    ("sleep", Some(""), system::sleep),
    ("stat", Some("c:=format L=dereference f=file-system"), listing::stat),
    ("stdbuf", Some("+ i:=input o:=output e:=error"), system::instead),
    (
        "sudo",
        Some("+ u:=user g:=group i=login s=shell E=preserve-env H n=non-interactive"),
        system::instead,
    ),
    ("sync", Some(""), |_| Step::Done(0)),
    ("sysctl", Some("a=all A n=values e=ignore q=quiet w=write p?=load --system"), sysctl::sysctl),
    ("tail", Some(TAIL_OPTIONS), output::tail),
    ("tar", None, archive::tar),
    ("tee", Some("a=append i"), disk::tee),
    ("test", None, condition::test),
    ("timeout", Some("+ s:=signal k:=kill-after --foreground --preserve-status"), system::timeout),
    ("touch", Some("c=no-create a m d:=date r:=reference"), disk::touch),
    ("true", None, |_| Step::Done(0)),
    ("truncate", Some("s:=size"), disk::truncate),
    (
        "uname",
        Some(
            "a=all s=kernel-name n=nodename r=kernel-release v=kernel-version m=machine p i o=operating-system",
        ),
        system::uname,
    ),
    ("which", Some("a"), system::which),
    ("whoami", Some(""), system::id),
    (
        "xargs",
        Some(
            "+ n:=max-args L: I: i?=replace d:=delimiter 0=null r=no-run-if-empty t=verbose P:=max-procs",
        ),
        xargs::xargs,
    ),
    ("yes", None, output::yes),
    ("zcat", Some(GZIP), gzip::gzip),
];
