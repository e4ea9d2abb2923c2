//! Reads the parts of a [`Key`](protocol::Key), such as `pod/default/web-1`.

/// Returns the first part, which for an API object is its kind in lowercase.
pub fn resource_of(key: &str) -> &str {
    key.split_once('/').map_or(key, |(resource, _)| resource)
}

/// Returns the last part, which is the object's name.
pub fn name_of(key: &str) -> &str {
    key.rsplit_once('/').map_or(key, |(_, name)| name)
}
