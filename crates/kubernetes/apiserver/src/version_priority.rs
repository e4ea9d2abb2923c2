//! Kubernetes version priority: the order of API versions such as `v1`, `v2beta1` and `v1alpha1`.

/// Returns a sort key: GA ranks above beta above alpha, then by number; other names rank lowest.
pub(crate) fn rank(version: &str) -> (u8, u32, u32, std::cmp::Reverse<String>) {
    let name = std::cmp::Reverse(version.to_string());
    let Some(rest) = version.strip_prefix('v') else { return (0, 0, 0, name) };
    let (major, stage, minor) = match (rest.split_once("beta"), rest.split_once("alpha")) {
        (Some((major, minor)), _) => (major, 2, minor),
        (_, Some((major, minor))) => (major, 1, minor),
        _ => (rest, 3, "0"),
    };
    match (major.parse(), minor.parse()) {
        (Ok(major), Ok(minor)) => (stage, major, minor, name),
        _ => (0, 0, 0, name),
    }
}
