//! Tests of which admission policies and webhooks are accepted, and of what their expressions see.

use crate::http::{MAPS, post, server, text};

const GROUP: &str = "/apis/admissionregistration.k8s.io/v1";
const ALLOW: &str = r#""validations":[{"expression":"true"}]"#;

/// Checks the error from creating a policy with these fields, binding it and creating a ConfigMap.
#[track_caller]
fn check(fields: &str, error: &str) {
    let policy = format!(
        r#"{{"metadata":{{"name":"p"}},"spec":{{{fields},"matchConstraints":{{"resourceRules":[{{
        "apiGroups":[""],"apiVersions":["v1"],"operations":["CREATE"],"resources":["configmaps"]}}]}}}}}}"#
    );
    let binding =
        r#"{"metadata":{"name":"p"},"spec":{"policyName":"p","validationActions":["Deny"]}}"#;
    let requests = [
        (format!("{GROUP}/validatingadmissionpolicies"), policy.as_str()),
        (format!("{GROUP}/validatingadmissionpolicybindings"), binding),
        (MAPS.into(), r#"{"metadata":{"name":"a"}}"#),
    ];

    let mut server = server();
    let mut responses = requests.iter().map(|(path, body)| post(&mut server, path, body));
    let refusal = responses.find(|(code, _)| *code != 201).unwrap_or_default().1;
    let message = text(&refusal, &["message"]);
    assert!(message.contains(error) && message.is_empty() == error.is_empty(), "{refusal}");
}

#[track_caller]
fn check_expression(expression: &str, error: &str) {
    check(&format!(r#""validations":[{{"expression":"{expression}"}}]"#), error);
}

#[track_caller]
fn check_webhook(client: &str, resources: &str, error: &str) {
    let body = format!(
        r#"{{"metadata":{{"name":"w"}},"webhooks":[{{"name":"w.example.com","sideEffects":"None",
        "admissionReviewVersions":["v1"],"clientConfig":{client},"rules":[{{"apiGroups":["apps"],
        "apiVersions":["v1"],"operations":["CREATE"],"resources":{resources}}}]}}]}}"#
    );
    let (_, response) =
        post(&mut server(), &format!("{GROUP}/validatingwebhookconfigurations"), &body);
    assert!(text(&response, &["message"]).contains(error), "{response}");
}

#[test]
fn a_later_variable_replaces_one_with_the_same_name() {
    check(
        r#""variables":[{"name":"a","expression":"1"},{"name":"a","expression":"'b'"}],
        "validations":[{"expression":"variables.a == 'b'"}]"#,
        "",
    );
}

#[test]
fn a_checked_service_account_is_not_authenticated() {
    let may_read = |name: &str| {
        format!(
            "authorizer.serviceAccount('default', '{name}').path('/version').check('get').allowed()"
        )
    };
    check_expression(&may_read("app"), "failed expression");
    check_expression(&may_read("Not_Valid"), "Invalid service account name");
}

#[test]
fn invalid_policies_are_rejected() {
    check(r#""validations":[{"expression":"true","reason":"Unauthorized"}]"#, "Unsupported value");
    check(
        &format!(r#"{ALLOW},"paramKind":{{"apiVersion":"apps/","kind":"A"}}"#),
        "version must be",
    );
    check_expression("''.find('(') == ''", "Internal error: program instantiation failed");

    let annotation = r#"{"key":"a","valueExpression":"'b'"}"#;
    check(
        &format!(r#""auditAnnotations":[{annotation},{annotation}]"#),
        "[1].key: Duplicate value",
    );
}

#[test]
fn invalid_webhooks_are_rejected() {
    let service =
        |path: &str| format!(r#"{{"service":{{"name":"a","namespace":"b","path":"{path}"}}}}"#);
    check_webhook(&service("/a//b"), r#"["*"]"#, "segment[1] may not be empty");
    check_webhook(&service("/a"), r#"["*","deployments"]"#, "other resources without subresources");
    check_webhook(&service("/a"), r#"["*/scale","deployments/scale"]"#, "if '*/scale' is present");
}
