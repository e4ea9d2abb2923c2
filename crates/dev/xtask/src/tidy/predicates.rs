//! Rejects a copy of one of the predicates in `api::predicates`, so that each fact has one owner.
//!
//! Tests are exempt, because an oracle needs rules of its own.

use super::Problem;
use super::sources::{without_comments_and_prose, without_tests};

const OWNER: &str = "crates/model/api/src/predicates.rs";

/// A predicate, and how to recognize a copy of it.
struct Rule {
    /// What a copy decides.
    fact: &'static str,
    instead: &'static str,
    /// The text that every copy contains. The code is searched without its whitespace.
    anchor: &'static str,
    is_copy: fn(&Surroundings<'_>) -> bool,
}

const RULES: &[Rule] = &[
    Rule {
        fact: "whether a Pod or a node is ready",
        instead: "`is_ready` or `ready_condition` of `Pod` or `Node`",
        anchor: "\"Ready\"",
        is_copy: |at| {
            let is_compared = at.is_near(&["==", "!=", "matches!", ".eq("]);
            at.follows(&[".condition(", "true_condition(", "condition_true("])
                || is_compared && at.is_near(&[".type_", "(\"type\")", "[\"type\"]"])
                || at.is_arm_of(".type_")
        },
    },
    Rule {
        fact: "whether a Pod has finished",
        instead: "`Pod::has_finished`, `Pod::is_active` or `api::predicates::is_finished_phase`",
        anchor: "\"Succeeded\"",
        is_copy: |at| at.is_near(&["\"Failed\""]) && at.is_near(&["|", "&&", ".contains("]),
    },
    Rule {
        fact: "whether a Job has finished",
        instead: "`Job::has_finished` or `Job::finished_condition`",
        anchor: "\"Complete\"",
        is_copy: |at| at.is_near(&["\"Failed\""]) && at.is_near(&["|"]),
    },
    Rule {
        fact: "whether a container is a sidecar",
        instead: "`Container::is_sidecar` or `api::predicates::is_sidecar_policy`",
        anchor: "\"Always\"",
        // A container's policy is optional, unlike a Pod's.
        is_copy: |at| {
            let options = ["as_deref", "as_ref", "is_some_and", "is_none_or", "clone()."];
            at.follows(&["==Some(", "!=Some(", "\"restartPolicy\")==", "\"restartPolicy\")!="])
                || at.is_arm_of("restart_policy.as_deref")
                || options.iter().any(|method| at.is_near(&[&format!("restart_policy.{method}")]))
        },
    },
    Rule {
        fact: "which owner controls an object",
        instead: "`ObjectMeta::controller`, `ObjectMeta::is_controlled_by` or \
                  `OwnerReference::is_controller`",
        anchor: ".controller",
        is_copy: |at| {
            let reads = ["==Some(true", "!=Some(true", ",Some(true", ".unwrap_or(false"];
            let has_owner = at.follows(&["owner", "reference"]) && !at.precedes(&["(", "=Some"]);
            has_owner || at.precedes(&reads) || at.precedes(&[".unwrap_or_default("])
        },
    },
    Rule {
        fact: "which owner controls an object",
        instead: "`ObjectMeta::controller`, or `JsonExt::controller` in kubectl",
        anchor: "\"controller\"",
        is_copy: |at| at.follows(&[".is(", ".get(", ".look("]),
    },
    Rule {
        fact: "an endpoint's condition",
        instead: "`Endpoint::is_ready`, `Endpoint::is_serving` or `Endpoint::is_terminating`",
        anchor: "conditions.",
        is_copy: |at| {
            ["ready", "serving", "terminating"].iter().any(|field| {
                let rest = at.after.strip_prefix(field);
                rest.is_some_and(|rest| !rest.starts_with(is_name) && !rest.starts_with("=Some"))
            })
        },
    },
    Rule {
        fact: "which condition has a type",
        instead: "the object's `condition`, `true_condition` or `is_condition_true`",
        anchor: ".status.conditions.iter()",
        is_copy: |at| {
            let test = at.after.splitn(3, '|').nth(2).unwrap_or_default();
            at.precedes(&[".find(|", ".any(|"])
                && test.trim_start_matches(is_name).starts_with(".type_==")
        },
    },
    Rule {
        fact: "whether a status has observed the spec",
        instead: "the object's `is_observed`, or `api::predicates::is_observed`",
        anchor: ".observed_generation",
        is_copy: |at| at.is_near(&[".generation"]) && at.is_near(&["==", "!=", "<", ">"]),
    },
    Rule {
        fact: "whether a Service is headless",
        instead: "`Service::is_headless`",
        anchor: ".spec.cluster_ip",
        is_copy: |at| at.precedes(&["==\"None\"", "!=\"None\""]),
    },
    Rule {
        fact: "whether a Pod mirrors a static Pod",
        instead: "`Pod::is_mirror`",
        anchor: "\"kubernetes.io/config.mirror\"",
        is_copy: |at| at.follows(&["contains_key("]),
    },
    Rule {
        fact: "which containers of a Pod have a status",
        instead: "`Pod::statuses`",
        anchor: ".init_container_statuses.iter().chain(",
        is_copy: |at| at.is_near(&[".container_statuses"]),
    },
    well_known("\"controller-revision-hash\""),
    well_known("\"endpointslice.kubernetes.io/managed-by\""),
    well_known("\"endpointslice-controller.k8s.io\""),
    well_known("\"batch.kubernetes.io/cronjob-scheduled-timestamp\""),
];

/// Returns the rule for a name that controllers write and verdicts read.
const fn well_known(anchor: &'static str) -> Rule {
    Rule {
        fact: "the name of a label or an annotation",
        instead: "the constant in `api::well_known`",
        anchor,
        is_copy: |_| true,
    }
}

/// The code that may look like a copy, as the end of its path and a part of its line.
const EXCEPTIONS: &[(&str, &str)] = &[
    // This owns the names.
    ("api/src/well_known.rs", "pub const"),
    // These write a condition, or look at the other ones.
    ("controller-manager/src/node_lifecycle.rs", "conditions.iter_mut()"),
    ("controller-manager/src/node_lifecycle.rs", "condition.type_ != \"Ready\""),
    ("kubelet/src/node.rs", "\"Ready\" => condition.status != ready"),
    // A ServiceCIDR has a Ready condition of its own.
    ("controller-manager/src/service_cidr.rs", "\"Ready\""),
    // The kubelet's own status of a Pod isn't an object yet.
    ("kubelet/src/resize.rs", "worker.status.conditions"),
    ("kubelet/src/conditions.rs", "  .status"),
    // These read JSON, and each is the only place in its crate that decides the fact.
    ("kubectl/src/json_ext.rs", "is(\"controller\")"),
    ("kubectl/src/commands/logs.rs", "text(\"type\") == \"Ready\""),
    ("kubectl/src/describe/service.rs", "look(\"conditions.ready\")"),
    ("scenario/src/import.rs", "get(\"controller\")"),
    // This prints the field, even if it's unset.
    ("kubectl/src/describe/endpoint.rs", "look(\"conditions.ready\")"),
];

/// How many bytes around an anchor count as near it.
const NEAR_BYTES: usize = 60;

/// The code before and after a rule's anchor.
struct Surroundings<'a> {
    before: &'a str,
    after: &'a str,
}

impl Surroundings<'_> {
    fn follows(&self, texts: &[&str]) -> bool {
        texts.iter().any(|text| self.before.ends_with(text))
    }

    fn precedes(&self, texts: &[&str]) -> bool {
        texts.iter().any(|text| self.after.starts_with(text))
    }

    /// Returns whether one of the texts is close to the anchor, and in the same expression.
    fn is_near(&self, texts: &[&str]) -> bool {
        let mut before = &self.before[self.before.len().saturating_sub(NEAR_BYTES)..];
        let mut after = &self.after[..self.after.len().min(NEAR_BYTES)];
        for boundary in [";", "{", "}", "=>"] {
            before = before.rsplit(boundary).next().unwrap_or(before);
            after = after.split(boundary).next().unwrap_or(after);
        }
        texts.iter().any(|text| before.contains(text) || after.contains(text))
    }

    /// Returns whether the anchor is in a pattern of a `match` on an expression that contains `text`.
    fn is_arm_of(&self, text: &str) -> bool {
        let head = self.before.rsplit_once('{').map_or("", |(head, _)| head);
        let statement = head.rsplit([';', '{', '}']).next().unwrap_or(head);
        let is_pattern = self.after.trim_start_matches(')').starts_with("=>");
        is_pattern && statement.rsplit_once("match").is_some_and(|(_, on)| on.contains(text))
    }
}

/// Checks one source file. `path` is relative to the repository root.
pub fn check(path: &str, text: &str) -> Vec<Problem> {
    if path == OWNER || is_test(path) || path.starts_with("crates/dev/xtask/") {
        return Vec::new();
    }

    // Formatting must not hide a copy, so drop the whitespace, and note the line of each byte.
    let mut code = String::new();
    let mut line_of = Vec::new();
    let mut line = 0;
    for character in without_tests(&without_comments_and_prose(text)) {
        line += usize::from(character == '\n');
        if character.is_ascii_graphic() {
            code.push(character);
            line_of.push(line);
        }
    }

    let mut problems = Vec::new();
    for Rule { fact, instead, anchor, is_copy } in RULES {
        for (at, _) in code.match_indices(anchor) {
            let around = Surroundings { before: &code[..at], after: &code[at + anchor.len()..] };
            if is_copy(&around) && !is_exception(path, text, line_of[at]) {
                problems.push(Problem {
                    place: format!("{path}:{}", line_of[at] + 1),
                    message: format!("decides {fact} itself; use {instead}"),
                });
            }
        }
    }
    problems
}

pub(super) fn is_test(path: &str) -> bool {
    path.ends_with("tests.rs") || path.ends_with("/testing.rs") || path.contains("/tests/")
}

fn is_exception(path: &str, text: &str, line: usize) -> bool {
    let line = text.lines().nth(line).unwrap_or_default();
    EXCEPTIONS.iter().any(|(file, code)| path.ends_with(file) && line.contains(code))
}

fn is_name(character: char) -> bool {
    character.is_alphanumeric() || character == '_'
}

#[cfg(test)]
mod tests {
    const PATH: &str = "crates/diagrams/viewmodel/src/status.rs";

    /// Checks that each copy is rejected with a message that names `method`.
    fn rejects(method: &str, copies: &[&str]) {
        for copy in copies {
            let problems = super::check(PATH, &format!("fn f() {{ {copy} }}"));
            let names_method = problems.iter().any(|problem| problem.message.contains(method));
            assert!(names_method, "{copy}: {problems:?}");
        }
    }

    #[test]
    fn rejects_a_ready_condition() {
        rejects(
            "ready_condition",
            &[
                r#"conditions.any(|c| c.type_ == "Ready" && c.status == "True")"#,
                r#"conditions.filter(|c| "Ready" != c.type_.as_str())"#,
                r#"matches!(&*condition.type_, "Ready")"#,
                r#"match &*condition.type_ { "Initialized" => 1, "Ready" => 2, _ => 0 }"#,
                r#"pod.is_condition_true("Ready")"#,
                r#"condition.text("type") == "Ready""#,
            ],
        );
    }

    #[test]
    fn rejects_a_finished_pod_or_job() {
        rejects(
            "Pod::has_finished",
            &[
                r#"matches!(phase, "Succeeded" | "Failed")"#,
                "pod.status.phase != \"Failed\"\n    && pod.status.phase != \"Succeeded\"",
                r#"["Failed", "Succeeded"].contains(&phase)"#,
            ],
        );
        rejects("Job::has_finished", &[r#"it.type_ == "Complete" || it.type_ == "Failed""#]);
    }

    #[test]
    fn rejects_a_sidecar() {
        rejects(
            "Container::is_sidecar",
            &[
                r#"container.restart_policy.as_deref() == Some("Always")"#,
                r#"init.restart_policy.as_ref().is_some_and(|policy| policy == "Always")"#,
                r#"match init.restart_policy.as_deref() { Some("Always") => 1, _ => 0 }"#,
                r#"container.text("restartPolicy") == "Always""#,
            ],
        );
    }

    #[test]
    fn rejects_a_controlling_owner() {
        rejects(
            "ObjectMeta::controller",
            &[
                "owners.find(|it| it.controller == Some(true))",
                "owners.any(|it| it.controller.unwrap_or(false))",
                "matches!(it.controller, Some(true))",
                "if let Some(true) = owner.controller {}",
                r#"owners.find(|it| it.is("controller"))"#,
            ],
        );
    }

    #[test]
    fn rejects_an_endpoints_conditions() {
        rejects(
            "Endpoint::is_ready",
            &[
                "endpoint.conditions.ready != Some(false)",
                "endpoint\n    .conditions\n    .serving\n    .unwrap_or(true)",
                "let conditions = &end.conditions; conditions.terminating == Some(true)",
            ],
        );
    }

    #[test]
    fn rejects_the_other_predicates() {
        rejects("true_condition", &["job.status.conditions.iter().find(|it| it.type_ == name)"]);
        rejects("is_observed", &["set.status.observed_generation < set.metadata.generation"]);
        rejects("is_headless", &[r#"service.spec.cluster_ip != "None""#]);
        rejects("is_mirror", &[r#"annotations.contains_key("kubernetes.io/config.mirror")"#]);
        rejects(
            "Pod::statuses",
            &["it.init_container_statuses.iter().chain(&it.container_statuses)"],
        );
        rejects("well_known", &[r#"labels.get("controller-revision-hash")"#]);
    }

    #[test]
    fn accepts_other_uses_of_the_same_words() {
        for code in [
            "pod.is_ready() && owner.controller().is_some()",
            r#"PodCondition { type_: lit!("Ready"), status: old.type_.clone() }"#,
            r#"match phase { "Succeeded" => 0, "Failed" => 1, _ => 2 }"#,
            r#"pod.spec.restart_policy == "Always""#,
            "report.controller == SERVICE_CONTROLLER",
            "endpoint.conditions.ready = Some(true);",
            "status.observed_generation = set.metadata.generation;",
            r#"// c.type_ == "Ready""#,
            r#"let hint = "check conditions.ready first";"#,
        ] {
            assert_eq!(super::check(PATH, code), [], "{code}");
        }
    }

    #[test]
    fn only_tests_and_the_owner_may_have_a_copy() {
        let copy = "fn f() { end.conditions.ready == Some(true) }";
        assert_eq!(super::check(super::OWNER, copy), []);
        assert_eq!(super::check("crates/page/session/src/tests/oracle.rs", copy), []);

        let problems = super::check(PATH, &format!("#[cfg(test)]\nmod tests {{ {copy} }}\n{copy}"));
        let places: Vec<&str> = problems.iter().map(|problem| problem.place.as_str()).collect();
        assert_eq!(places, [format!("{PATH}:3")]);
    }

    #[test]
    fn an_exception_covers_only_its_own_line() {
        let (path, _) = super::EXCEPTIONS[0];
        assert_eq!(super::check(path, r#"fn f() { node.condition("Ready") }"#).len(), 1);
    }
}
