//! Checks the choice of versions, the notices, and the charts in `content/charts/stand-ins/`.

use api::Json;
use base::Str;

use super::{Notice, Repository, StandIn};
use crate::{Chart, Files, Options, SetKind, Values, render};

const BITNAMI: &str = "https://charts.bitnami.com/bitnami";

fn all() -> impl Iterator<Item = StandIn> {
    Repository::all().flat_map(Repository::charts)
}

fn files(name: &str, range: Option<&str>) -> Option<Files> {
    Repository::at(BITNAMI).unwrap().chart(name).unwrap().files(range)
}

fn notice(files: &Files, assignments: &str) -> Notice {
    let mut values = Values::default();
    values.set(SetKind::Typed, assignments).unwrap();
    let rendered = render(&Chart::load(files).unwrap(), &values, &Options::new("a"));
    let [notice] = rendered.unwrap().stand_ins.try_into().unwrap();
    notice
}

fn check_ignored(name: &str, assignments: &str, expected: &[&str]) {
    assert_eq!(notice(&files(name, None).unwrap(), assignments).ignored_values, expected);
}

#[test]
fn unknown_values_are_ignored() {
    check_ignored("nginx", "replicaCount=2,metrics.enabled=true,a[0]=b", &["a", "metrics.enabled"]);
}

#[test]
fn a_value_of_a_disabled_feature_is_ignored() {
    check_ignored("nginx", "ingress.hostname=a.example", &["ingress.hostname"]);
    check_ignored("nginx", "ingress.hostname=a.example,ingress.enabled=true", &[]);
}

#[test]
fn a_map_that_is_used_whole_has_no_ignored_values() {
    check_ignored("redis", "master.resources.limits.cpu=1,master.podAnnotations.a=b", &[]);
}

#[test]
fn a_default_or_an_empty_value_is_not_reported() {
    check_ignored("nginx", "ingress.hostname=nginx.local,schedulerName=", &[]);
}

#[test]
fn a_key_with_dots_is_not_the_nested_value() {
    check_ignored("redis", r"auth\.password=a", &[r"auth\.password"]);
}

#[test]
fn a_subchart_counts_as_part_of_its_stand_in() {
    let assignments = "mariadb.auth.rootPassword=a,mariadb.tls.enabled=true,global.a=b";
    check_ignored("wordpress", assignments, &["global.a", "mariadb.tls.enabled"]);
}

#[test]
fn a_value_that_was_added_to_a_copy_is_ignored() {
    let mut files = files("nginx", None).unwrap();
    let edited = format!("{}sidecars: [a]\n", files.get("values.yaml").unwrap());
    files.insert("values.yaml".into(), edited.into());
    assert_eq!(notice(&files, "replicaCount=2").ignored_values, ["sidecars"]);
}

#[test]
fn what_a_parent_chart_reads_is_still_ignored() {
    let mut parent = Files::new();
    for (path, text) in files("redis", None).unwrap().iter() {
        parent.insert(format!("charts/redis/{path}").into(), text.clone());
    }
    parent.insert("Chart.yaml".into(), "{name: shop, version: 1.0.0}".into());
    parent.insert("templates/NOTES.txt".into(), "{{ toYaml .Values }}".into());

    let notice = notice(&parent, "redis.enabled=true,redis.sentinel.enabled=true,own=1");
    assert_eq!(notice.ignored_values, ["sentinel.enabled"]);
}

/// Turns on every feature of a chart, so that all of its values can have an effect.
fn enable_all(values: &mut Json) {
    let Json::Object(fields) = values else { return };
    for (key, value) in fields {
        match key.as_str() {
            "enabled" => *value = true.into(),
            "architecture" => *value = "replication".into(),
            "type" => *value = "NodePort".into(),
            "username" => *value = "app".into(),
            _ => enable_all(value),
        }
    }
}

/// Lists the paths of the scalars, lists and empty maps, each with another value of its type.
fn changes(value: &Json, path: &str) -> Vec<(String, &'static str)> {
    let other = match value {
        Json::Object(fields) if !fields.is_empty() => {
            let below = |(key, value): &(Str, Json)| changes(value, &format!("{path}{key}."));
            return fields.iter().flat_map(below).collect();
        }
        Json::Object(_) => r#"{"a": "b"}"#,
        Json::Array(_) => r#"[{"host": "a", "listenerPort": 80, "port": 30080}]"#,
        Json::Bool(true) => "false",
        Json::Bool(false) => "true",
        Json::Str(_) if path.ends_with("resourcesPreset.") => r#""large""#,
        Json::Str(_) if path.ends_with("architecture.") => r#""standalone""#,
        Json::Str(_) => r#""other""#,
        _ => "7",
    };
    vec![(path.trim_end_matches('.').into(), other)]
}

#[test]
fn every_value_that_a_stand_in_lists_changes_its_output() {
    // These have an effect only beside another value.
    let conditions = [
        ("externalDatabase.", "mariadb.enabled=false"),
        ("auth.existingSecretPasswordKey", "auth.existingSecret=own"),
        ("global.security.", "image.repository=shop/web"),
        ("replicaCount", "autoscaling.enabled=false"),
    ];

    let mut without_effect = Vec::new();
    for stand_in in all() {
        let chart = Chart::load(&stand_in.files(None).unwrap()).unwrap();
        let output = |values: &Values| {
            let mut rendered = render(&chart, values, &Options::new("a")).unwrap();
            (rendered.manifest(), rendered.stand_ins.remove(0).differences)
        };

        let mut enabled = chart.values.clone();
        enable_all(&mut enabled.0);
        for (path, other) in changes(&enabled.0, "") {
            let mut before = enabled.clone();
            if let Some((_, condition)) = conditions.iter().find(|(key, _)| path.starts_with(key)) {
                before.set(SetKind::Typed, condition).unwrap();
            }

            let mut after = before.clone();
            after.set(SetKind::Json, &format!("{path}={other}")).unwrap();
            if output(&before) == output(&after) {
                without_effect.push(format!("{} {path}", stand_in.name));
            }
        }
    }
    assert!(without_effect.is_empty(), "{without_effect:?}");
}

#[test]
fn every_known_version_renders_and_is_recognized() {
    assert_eq!(all().count(), 10);

    for stand_in in all() {
        for known in stand_in.versions() {
            let chart = Chart::load(&stand_in.files(Some(known.version)).unwrap()).unwrap();
            let fields = ["name", "version", "appVersion"].map(|key| chart.field(key));
            assert_eq!(fields, [stand_in.name, known.version, known.app_version]);

            let rendered = render(&chart, &Values::default(), &Options::new("a")).unwrap();
            let [notice] = rendered.stand_ins.try_into().unwrap();
            assert!(!notice.introduction.contains("assumes"), "{}", notice.introduction);
            assert_eq!(notice.ignored_values, [""; 0]);
        }
    }
}

fn check_version(range: &str, expected: Option<&str>) {
    let chart = files("nginx", Some(range)).map(|files| Chart::load(&files).unwrap());
    assert_eq!(chart.as_ref().map(|chart| chart.field("version")), expected, "{range}");
}

#[test]
fn a_range_gets_the_newest_known_version() {
    check_version("18.x.x", Some("18.3.6"));
    check_version("<18", Some("17.3.3"));
}

#[test]
fn another_version_is_assumed_unless_it_is_too_new() {
    check_version("18.1.5", Some("18.1.5"));
    check_version("~18.1", Some("18.1.0"));
    check_version("99.0.0", None);
    check_version("soon", None);
}

fn check_difference(name: &str, assignments: &str, expected: Option<&str>) {
    let differences = notice(&files(name, None).unwrap(), assignments).differences;
    assert_eq!(differences.len(), usize::from(expected.is_some()), "{differences:?}");
    assert!(expected.is_none_or(|words| differences[0].contains(words)), "{differences:?}");
}

#[test]
fn an_image_that_bitnami_has_withdrawn_is_reported() {
    check_difference("nginx", "image.tag=latest", None);
    check_difference("nginx", "image.tag=1.27", Some("ImagePullBackOff"));
    check_difference("mysql", "image.tag=latest", Some("ImagePullBackOff"));
    check_difference("mysql", "image.repository=bitnamilegacy/mysql", None);
    check_difference("wordpress", "mariadb.image.tag=11.4", Some("bitnami/mariadb:11.4"));
}

#[test]
fn an_image_that_the_real_chart_refuses_is_reported() {
    check_difference("nginx", "image.repository=shop/web", Some("allowInsecureImages"));
    let allowed = "image.repository=shop/web,global.security.allowInsecureImages=true";
    check_difference("nginx", allowed, None);
}
