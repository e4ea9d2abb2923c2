//! Tests of script parsing and execution.

use super::*;

const SCRIPT: &str = "\
# A page

```yaml cluster
cluster: {nodes: 1}
seed: 3
```

Some prose.

```yaml settings.yaml
apiVersion: v1
kind: ConfigMap
metadata: {name: settings}
```

```console
$ kubectl apply -f settings.yaml
configmap/settings created
$ kubectl get nodes
NAME     STATUS   ROLES    AGE   VERSION
node-1   Ready    <none>   60s   v1.36.2
$ kubectl apply -f - <<EOF
apiVersion: v1
kind: ConfigMap
metadata: {name: other}
EOF
configmap/other created
$ kubectl get cm nothing
Error from server (NotFound): configmaps \"nothing\" not found
(exit 1)
```

The end.
";

fn check(text: &str) {
    let script = Script::parse("page", text).expect("the input parses");
    let played = script.play().expect("the script runs");
    assert_eq!(played.text, text);
}

fn check_wrong(text: &str, why: &str) {
    let error = Script::parse("page", text).expect_err("an invalid script");
    assert_eq!(error.to_string(), why);
}

#[test]
fn a_script_prints_itself_with_what_its_commands_print() {
    check(SCRIPT);
}

#[test]
fn replaces_outdated_output() {
    let script = Script::parse("page", &SCRIPT.replace("other created", "other: who knows"));
    assert_eq!(script.expect("the input parses").play().expect("the script runs").text, SCRIPT);
}

#[test]
fn background_commands_print_as_time_advances() {
    check(
        "\
```console
$ kubectl get cm -w &
NAME               DATA   AGE
kube-root-ca.crt   1      60s
$ kubectl create cm a
configmap/a created
$ run 1s
a                  0      0s
$ interrupt
^C
```
",
    );
}

#[test]
fn faults_take_effect_at_once() {
    check(
        "\
```console
$ stop scheduler
$ kubectl run web --image=nginx
pod/web created
$ run 10s
$ kubectl get pods
NAME   READY   STATUS    RESTARTS   AGE
web    0/1     Pending   0          10s
$ start scheduler
$ run 10s
$ kubectl get pods
NAME   READY   STATUS    RESTARTS   AGE
web    1/1     Running   0          20s
```
",
    );
}

#[test]
fn a_mistake_names_its_line() {
    check_wrong("a\n```console\n$ run fast\n```\n", "line 3: usage: `run 30s`");
    check_wrong(
        "```console\nhello\n```\n",
        "line 2: a console block must start with a `$ ` command",
    );
    check_wrong("\n```console\n$ run 1s\n", "line 2: the code block is never closed");
    check_wrong(
        "```yaml cluster\ncluster: {nodes: 1}\nseeds: 3\n```\n",
        "line 3: unknown field \"seeds\"; did you mean \"seed\"?",
    );
    let error = Script::parse("page", "```console\n$ stop everything\n```\n").unwrap_err();
    assert!(error.to_string().contains("unknown component \"everything\""));
}

#[test]
fn any_file_name_is_accepted() {
    for name in ["README", "my_test", "yes", "123", "a: {b", "", "Grüße", &"x".repeat(100)] {
        assert!(Script::parse(name, SCRIPT).is_ok(), "{name}");
    }
}

#[test]
fn standard_fault_commands_equal_the_older_ones() {
    let pairs = [
        ("partition node-1", "cut node-1"),
        ("reconnect node-1", "mend node-1"),
        ("cloud partition", "cloud cut"),
        ("cloud reconnect", "cloud mend"),
    ];
    for (standard, older) in pairs {
        assert_eq!(ScriptCommand::of(standard).unwrap(), ScriptCommand::of(older).unwrap());
    }
}

#[test]
fn an_operator_ends_a_heredoc_delimiter() {
    for line in ["cat <<EOF>file", "cat <<'EOF'>file", "cat <<-EOF|wc", "cat << EOF; ls"] {
        assert_eq!(heredoc_delimiter(line).as_deref(), Some("EOF"), "{line}");
    }
}
