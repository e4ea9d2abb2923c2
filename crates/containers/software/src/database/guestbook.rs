//! Simulates agnhost's `guestbook`: a frontend, a primary that stores entries, and replicas.
//!
//! Known deviations:
//! - Replicas forward every request to the primary. Values are stored without URL decoding.

use api::Json;
use images::hex;
use network::{HttpRequest, HttpResponse, To};

use super::Store;
use crate::server::{Next, RequestContext, field};

impl Store {
    /// Handles a guestbook request. Returns a response, or an upstream request to proxy (`Err`).
    pub fn guestbook(
        &self,
        request: &HttpRequest,
        at: &mut RequestContext<'_>,
    ) -> Result<HttpResponse, Box<Next>> {
        let key = field(request, "key");
        let value = field(request, "value");
        let forward = |host: &str, path: &str| {
            let port =
                self.setting("backend").find_map(|port| port.parse().ok()).unwrap_or(at.port);
            let next = HttpRequest::get(host, format!("{path}?key={key}&value={value}"));
            Err(Box::new((To::Name(host.into()), port, next)))
        };
        let respond = |name: &str, text: &str| {
            Ok(HttpResponse::new(200, format!("{{\"{name}\":{}}}", Json::str(text))))
        };

        let file = format!("{}/{}", self.folder, hex(key));
        let primary = self.setting("replicaof").find(|host| !host.is_empty());
        match (request.bare_path(), field(request, "cmd"), primary) {
            ("/guestbook", "set", _) => forward("agnhost-primary", "/set"),
            ("/guestbook", "get", _) => forward("agnhost-replica", "/get"),
            ("/guestbook", ..) => Ok(HttpResponse::new(400, "cmd is get or set\n")),
            ("/get" | "/set", ..) if key.is_empty() => Ok(HttpResponse::new(400, "no key\n")),
            (path @ ("/get" | "/set"), _, Some(primary)) => forward(primary, path),
            ("/get", ..) => respond("data", &at.files.read(&file).unwrap_or_default()),
            ("/set", ..) => match at.files.write(&file, value, false) {
                Ok(()) => respond("message", "Updated"),
                Err(why) => Ok(HttpResponse::new(500, why)),
            },
            _ => Ok(HttpResponse::new(404, "404 page not found\n")),
        }
    }
}
