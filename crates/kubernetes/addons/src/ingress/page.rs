//! The ingress controller's built-in error pages.

use base::lit;
use network::HttpResponse;

/// The page for a status code.
pub fn error(status: u16) -> HttpResponse {
    let words = match status {
        401 => "Authorization Required",
        503 => "Service Temporarily Unavailable",
        _ => HttpResponse::new(status, "").reason(),
    };
    titled(status, &format!("{status} {words}"))
}

/// Returns the page for a plain HTTP request sent to the HTTPS port.
pub fn plain_on_tls() -> HttpResponse {
    titled(400, "400 The plain HTTP request was sent to HTTPS port")
}

fn titled(status: u16, title: &str) -> HttpResponse {
    let mut response = HttpResponse::new(status, "");
    response.body = format!(
        "<html>\r\n<head><title>{title}</title></head>\r\n<body>\r\n<center><h1>{title}</h1></center>\r\n\
         <hr><center>nginx</center>\r\n</body>\r\n</html>\r\n"
    )
    .into();
    response.headers.push((lit!("Content-Type"), lit!("text/html")));
    response
}
