//! Serves static files, with the permissions of the server's workers.
//!
//! Known deviations:
//! - A directory's index page is always `index.html`.

use base::Str;
use base::xml::escape;
use network::refusal::abridged;
use network::{HttpRequest, HttpResponse, Refusal};
use shell::files::{Files, Node, Tree, User, clean};

use super::error_log::Flavor;
use super::{RequestContext, Server};

/// The permission bits that let every user read a file, and enter a directory.
const READ_BY_ALL: u16 = 0o444;
const SEARCH_BY_ALL: u16 = 0o111;

/// The same bits for one user, as [`User::may`] takes them.
const READ: u16 = 4;
const SEARCH: u16 = 1;

/// The parts of [`super::DefaultResponse::Files`].
struct Site<'a> {
    root: &'a str,
    welcome: &'a Str,
    name: &'a str,
}

impl Server {
    pub(super) fn file(
        &self,
        request: &HttpRequest,
        root: &str,
        welcome: &Str,
        name: &Str,
        at: &mut RequestContext<'_>,
    ) -> HttpResponse {
        let path = request.bare_path();
        let (status, body) = match at.cache.file.take() {
            Some(found) => found,
            None => self.look_up(&Site { root, welcome, name }, path, at),
        };
        at.cache.file = Some((status, body.clone()));

        let mut response = HttpResponse::new(status, body);
        if !name.is_empty() {
            response.headers.push((base::lit!("Server"), name.clone()));
        }
        response.headers.push((base::lit!("Content-Type"), base::lit!("text/html")));
        if status == 301 {
            let scheme = if request.tls { "https" } else { "http" };
            let location = format!("{scheme}://{}{path}/", request.host);
            response.headers.push((base::lit!("Location"), location.into()));
        }
        response
    }

    /// Returns the status and the body for a URL's path.
    fn look_up(&self, site: &Site<'_>, path: &str, at: &mut RequestContext<'_>) -> (u16, Str) {
        let index = if path.ends_with('/') { "index.html" } else { "" };
        let file = [site.root, path, index].concat();
        let node = at.files.node(&file);
        let mounted = at.files.mounted(&file);
        let hides_page = at.compat.has(compat::Change::HiddenImageFiles);
        let is_mounted =
            mounted.as_ref().is_some_and(|(mount, _)| hides_page || mount.path == site.root);

        // The image's own files are public, so most requests need no check of permissions.
        let is_private = node.as_ref().is_some_and(|node| node.mode & READ_BY_ALL != READ_BY_ALL)
            || has_private_ancestor(at.files.own, file.trim_start_matches('/'))
            || mounted.is_some_and(|(mount, inner)| {
                at.files
                    .volumes
                    .get(mount.volume)
                    .is_some_and(|it| has_private_ancestor(it, &inner))
            });
        if is_private
            && at.compat.has(compat::Change::WorkerPermissions)
            && let Some(refusal) = self.unreadable(&file, &at.files)
        {
            at.refusal = Some(refusal);
            let is_forbidden = !site.welcome.is_empty() && Flavor::of(self) != Some(Flavor::Python);
            return if is_forbidden { site.error(403, "Forbidden") } else { site.not_found() };
        }

        let readable =
            node.as_ref().filter(|it| at.files.user.may(it, READ) && at.files.open(it).is_ok());
        if let Some(text) = readable.and_then(Node::text) {
            return (200, text.clone());
        }

        // Removing the image's page leaves a whiteout in the writable layer.
        let is_hidden = is_mounted || at.files.own.contains_key(file.trim_start_matches('/'));
        if matches!(path, "/" | "/index.html") && !site.welcome.is_empty() && !is_hidden {
            return (200, site.welcome.clone());
        }
        self.without_file(site, path, &file, at)
    }

    /// Finds the first directory on the way to a file, or the file itself, that a worker may not use.
    #[cold]
    fn unreadable(&self, file: &str, files: &Files<'_>) -> Option<Refusal> {
        let user = self.worker(files);
        let path = files.real_path(file);
        let ancestors = path.match_indices('/').skip(1).map(|(end, _)| &path[..end]);

        ancestors.chain([path.as_str()]).find_map(|obstacle| {
            let node = files.node(obstacle)?;
            let is_allowed = user.may(&node, if node.is_dir() { SEARCH } else { READ });
            (!is_allowed).then(|| Refusal::Unreadable {
                path: path.as_str().into(),
                user: user.uid,
                obstacle: obstacle.into(),
                mode: node.mode,
                owner: node.uid,
            })
        })
    }

    /// Returns the user that reads files. Only a server that starts as root switches to another one,
    /// which has none of the container's groups.
    fn worker(&self, files: &Files<'_>) -> User {
        let name = match (&self.processes, Flavor::of(self)) {
            (Some(titles), _) => titles.worker_user.as_str(),
            (None, Some(Flavor::Nginx)) => "nginx",
            (None, Some(Flavor::Apache)) => "www-data",
            (None, _) => "root",
        };

        // These are the IDs in the Debian images. An unknown user keeps the container's permissions.
        let id = match (files.user.uid, name) {
            (0, "nginx") => 101,
            (0, "www-data") => 33,
            (0, "nobody") => 65_534,
            _ => return files.user.clone(),
        };
        User { uid: id, gid: id, ..User::default() }
    }

    /// Responds to a path that is a directory or doesn't exist, and records what is there instead.
    #[cold]
    fn without_file(
        &self,
        site: &Site<'_>,
        path: &str,
        file: &str,
        at: &mut RequestContext<'_>,
    ) -> (u16, Str) {
        let wants_index = path.ends_with('/');
        let requested = clean(&[site.root, path].concat());
        let has_image_root = at.files.mounted(site.root).is_none();
        let mut directory = requested.as_str();
        while !(at.files.is_dir(directory) || has_image_root && directory == site.root) {
            let parent = directory.rsplit_once('/').map_or("", |(parent, _)| parent);
            directory = if parent.is_empty() { "/" } else { parent };
            if directory == "/" {
                break;
            }
        }

        let is_directory = directory == requested;
        if is_directory && !wants_index {
            return site.error(301, "Moved Permanently");
        }

        // The image's page isn't among the files that a server sees.
        let mut names = at.files.list(directory);
        let page = [site.root, "/index.html"].concat();
        let flavor = Flavor::of(self);
        if directory == site.root
            && matches!(flavor, Some(Flavor::Nginx | Flavor::Apache))
            && at.files.mounted(&page).is_none()
            && !at.files.own.contains_key(page.trim_start_matches('/'))
            && !at.files.is_dir(&page)
            && names.iter().all(|name| name != "index.html")
        {
            names.push("index.html".into());
        }

        let entries = abridged(&names);
        if !is_directory {
            at.refusal = Some(Refusal::NoFile {
                path: clean(file).into(),
                directory: directory.into(),
                entries,
            });
            return site.not_found();
        }
        match flavor {
            Some(Flavor::Apache) => (200, listing("Index of", path, &names)),
            Some(Flavor::Python) => (200, listing("Directory listing for", path, &names)),
            _ => {
                at.refusal = Some(Refusal::NoIndex { directory: directory.into(), entries });
                if site.welcome.is_empty() {
                    site.not_found()
                } else {
                    site.error(403, "Forbidden")
                }
            }
        }
    }
}

impl Site<'_> {
    fn error(&self, status: u16, reason: &str) -> (u16, Str) {
        (status, error_page(status, reason, self.name))
    }

    fn not_found(&self) -> (u16, Str) {
        if self.welcome.is_empty() { (404, BARE_404.into()) } else { self.error(404, "Not Found") }
    }
}

/// Returns whether a tree stores a directory above a path that some users can't enter.
fn has_private_ancestor(tree: &Tree, path: &str) -> bool {
    let ancestors = path.match_indices('/').map(|(end, _)| &path[..end]).chain([""]);
    let mut nodes = ancestors.filter_map(|ancestor| tree.get(ancestor));
    !tree.is_empty() && nodes.any(|node| node.mode & SEARCH_BY_ALL != SEARCH_BY_ALL)
}

/// Returns the page that lists a directory.
fn listing(title: &str, path: &str, names: &[String]) -> Str {
    let title = format!("{title} {}", escape(path));
    let mut page = format!("<title>{title}</title>\n<h1>{title}</h1>\n<ul>\n");
    for name in names {
        page += &format!("<li><a href=\"./{0}\">{0}</a></li>\n", escape(name));
    }
    (page + "</ul>\n").into()
}

/// The 404 page of BusyBox httpd.
const BARE_404: &str = "<HTML><HEAD><TITLE>404 Not Found</TITLE></HEAD>\n<BODY><H1>404 Not Found</H1>\n\
    The requested URL was not found\n</BODY></HTML>\n";

/// Returns the built-in page of a web server for an error.
pub(crate) fn error_page(status: u16, reason: &str, name: &str) -> Str {
    format!(
        "<html>\r\n<head><title>{status} {reason}</title></head>\r\n<body>\r\n<center><h1>{status} \
         {reason}</h1></center>\r\n<hr><center>{name}</center>\r\n</body>\r\n</html>\r\n"
    )
    .into()
}

#[cfg(test)]
mod tests {
    use shell::files::Kind;

    use super::*;
    use crate::server::DefaultResponse;
    use crate::testing::with_request_context;

    /// Checks the status of a page in a directory that only root can enter.
    #[track_caller]
    fn check(name: &str, status: u16) {
        let welcome = Str::from("welcome");
        let name = Str::from(name);
        let server = Server::new(
            &[80],
            DefaultResponse::Files("/www".into(), welcome.clone(), name.clone()),
        );
        let mut layer = Tree::new();
        layer.insert("www".into(), Node::new(Kind::Dir, 0o700));

        with_request_context(&mut layer, |at| {
            let response = server.file(&HttpRequest::get("web", "/"), "/www", &welcome, &name, at);
            assert_eq!((response.status, at.refusal.is_some()), (status, status != 200));
        });
    }

    #[test]
    fn workers_have_their_own_user() {
        check("nginx/1.27", 403);
        check("Apache/2.4", 403);
        check("Caddy", 200);
    }
}
