//! Reads query parameters from the page's URL, such as `?show=service&embed`.

/// Returns a query parameter of the page's URL. A parameter without a value gives an empty string.
pub fn param(name: &str) -> Option<String> {
    let location = web_sys::window()?.location();
    value(&location.search().ok()?, name).map(str::to_owned)
}

/// Returns whether the page is embedded in another site as a figure.
pub fn is_figure() -> bool {
    // Native tests have no URL.
    cfg!(target_arch = "wasm32") && param("embed").is_some()
}

/// Returns whether the page is a figure without a sentence or controls, which its article supplies.
pub fn is_bare() -> bool {
    is_figure() && param("bare").is_some()
}

/// Returns the value of the parameter `name` in a query string.
pub fn value<'a>(query: &'a str, name: &str) -> Option<&'a str> {
    let pairs = query.trim_start_matches('?').split('&');
    let mut pairs = pairs.map(|pair| pair.split_once('=').unwrap_or((pair, "")));
    pairs.find(|(key, _)| *key == name).map(|(_, value)| value)
}

#[cfg(test)]
mod tests {
    use super::value;

    #[test]
    fn finds_parameters_with_and_without_values() {
        assert_eq!(value("?embed&show=service", "embed"), Some(""));
        assert_eq!(value("?embed&show=service", "show"), Some("service"));
        assert_eq!(value("?embedded=1", "embed"), None);
        assert_eq!(value("", "embed"), None);
    }
}
