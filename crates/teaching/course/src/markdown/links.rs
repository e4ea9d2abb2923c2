//! Resolves the addresses of links and images.

use core::net::Ipv4Addr;

use base::Url;
use base::url::percent_decode;
use protocol::LinkTarget;

use crate::files::{FileIndex, ancestors, has_extension, is_among, is_markdown, join, page_path};

/// The domains whose names lead to the student's cluster, or to nothing on the internet.
const LOCAL_DOMAINS: &str = "localhost local localdomain test internal svc example example.com \
    example.org example.net nip.io sslip.io xip.io localtest.me";

/// Resolves a link in the file at `from`. Returns `None` unless it leads to an HTTP(S) URL or a file of
/// the course.
pub(crate) fn resolve_link(index: &FileIndex<'_>, from: &str, link: &str) -> Option<LinkTarget> {
    let link = link.trim();
    let (address, anchor) = link.split_once('#').unwrap_or((link, ""));
    let address = percent_decode(address.split('?').next().unwrap_or_default(), false);

    let path = if let Some(target) = resolve_url(link) {
        match own_repository_file(index, &address) {
            Some(path) => path,
            None => return Some(target),
        }
    } else if address.contains(':') || address.starts_with("//") {
        return None;
    } else if address.is_empty() {
        from.to_owned()
    } else {
        find_file(index, from, &address).or_else(|| find_page(index, from, &address))?
    };

    Some(if is_markdown(&path) || index.is_page(&path) {
        LinkTarget::Chapter(path, percent_decode(anchor, false).to_lowercase())
    } else {
        LinkTarget::File(path)
    })
}

/// Classifies an HTTP(S) URL. Returns `None` for anything else.
pub(super) fn resolve_url(link: &str) -> Option<LinkTarget> {
    let url = Url::parse(link);
    let scheme = url.scheme?.to_ascii_lowercase();
    if !matches!(&*scheme, "http" | "https") || url.host.is_empty() {
        return None;
    }

    let address = format!("{scheme}{}", &link[scheme.len()..]);
    Some(if is_local_host(url.host) {
        LinkTarget::Cluster(address)
    } else {
        LinkTarget::External(address)
    })
}

/// Returns whether a host name or address is meant for the student's machine or cluster.
pub(crate) fn is_local_host(host: &str) -> bool {
    if let Ok(address) = host.parse::<Ipv4Addr>() {
        return address.is_loopback() || address.is_private() || address.is_unspecified();
    }

    let host = host.to_ascii_lowercase();
    let mut domains = host.match_indices('.').map(|(dot, _)| &host[dot + 1..]);
    !host.contains('.') || domains.any(|domain| is_among(domain, LOCAL_DOMAINS))
}

/// Returns the file that a GitHub address shows, if the course has one at that path.
fn own_repository_file(index: &FileIndex<'_>, address: &str) -> Option<String> {
    let parts: Vec<&str> = address.strip_prefix("https://github.com/")?.splitn(5, '/').collect();
    let [_, _, "blob" | "tree", _, path] = parts[..] else { return None };

    // Every repository has a README and a `docs` folder, so a short path proves nothing.
    let path = path.trim_end_matches('/');
    let file = if index.has_file(path) { path } else { index.index_of(path)? };
    let is_common = is_among(&page_path(file).to_lowercase(), " docs license contributing");
    (!is_common).then(|| file.to_owned())
}

/// Finds a file by its path from the linking file, or from a folder around it that is the site's root.
pub(super) fn find_file(index: &FileIndex<'_>, from: &str, address: &str) -> Option<String> {
    let mut bases: Vec<&str> = ancestors(from).collect();
    if address.starts_with('/') {
        bases.reverse();
        bases.extend(["static", "public", "docs"]);
    } else {
        // A published page is a folder, so its relative links start one level deeper.
        bases.insert(1, page_path(from));
    }

    let mut paths = bases.into_iter().filter_map(|base| join(base, address));
    paths.find_map(|path| {
        let page = path.strip_suffix(".html").unwrap_or(&path);
        let sources = [path.clone(), format!("{page}.md"), format!("{page}.mdx")];
        let source = sources.into_iter().find(|source| index.has_file(source));
        source.or_else(|| index.index_of(page.trim_end_matches("/index")).map(str::to_owned))
    })
}

/// Finds the only page whose path ends with an address, as Hugo's `ref` does.
fn find_page(index: &FileIndex<'_>, from: &str, address: &str) -> Option<String> {
    let name = address.trim_matches('/');
    if name.contains('.') && !is_markdown(name) && !has_extension(name, &["html"]) {
        return None;
    }

    let suffix = format!("/{}", page_path(name));
    let is_match =
        |path: &&&str| **path != from && is_markdown(path) && page_path(path).ends_with(&suffix);
    match index.paths().iter().filter(is_match).collect::<Vec<_>>()[..] {
        [path] => Some(path.to_string()),
        _ => None,
    }
}
