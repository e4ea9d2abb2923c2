//! The response on a Service's `healthCheckNodePort`.
//!
//! Upstream: `pkg/proxy/healthcheck/service_health.go`.

use base::lit;
use network::HttpResponse;

/// Builds the response of a node that has `local` usable endpoints of the Service.
pub fn response(namespace: &str, name: &str, local: usize) -> HttpResponse {
    let status = if local == 0 { 503 } else { 200 };
    let body = format!(
        "{{\n\t\"service\": {{\n\t\t\"namespace\": \"{namespace}\",\n\t\t\"name\": \"{name}\"\n\t}},\n\t\
         \"localEndpoints\": {local},\n\t\"serviceProxyHealthy\": true\n}}"
    );
    let mut response = HttpResponse::new(status, body);
    response.headers = vec![
        (lit!("Content-Type"), lit!("application/json")),
        (lit!("X-Content-Type-Options"), lit!("nosniff")),
        (lit!("X-Load-Balancing-Endpoint-Weight"), local.to_string().into()),
    ];
    response
}
