//! Code blocks: commands, output, placeholders and manifests.

use course::commands::{has_placeholder, split};
use protocol::TextNode;

use crate::{files, render};

const POD: &str = "```yaml\napiVersion: v1\nkind: Pod\nmetadata: {name: a}\n```\n";

#[track_caller]
fn check_text(text: &str, expected: &str) {
    let chapter = course::chapter("a.md", &files(&[("a.md", text), ("given.yaml", "")]));
    assert_eq!(render(&chapter.nodes), expected);
}

#[track_caller]
fn check(language: &str, code: &str, expected: &str) {
    check_text(&format!("```{language}\n{code}\n```\n"), expected);
}

#[track_caller]
fn check_not_runnable(language: &str, code: &str) {
    check(language, code, &format!("Code({code})"));
}

#[test]
fn output_that_is_labeled_as_shell_code_is_not_runnable() {
    for output in [
        "deployment.apps/tea\nREVISION  CHANGE-CAUSE\n1         <none>",
        "deployment.apps/tea with revision #1\nPod Template:",
        "deployment.apps/tea rolled back",
        "release \"tea\" uninstalled",
        "nginx version: nginx/1.27.0",
        "index.html",
        "/etc/kubernetes/manifests/etcd.yaml",
        "events { }\nhttp {\n}",
        "# docker-compose file\nservices: {}",
    ] {
        check_not_runnable("bash", output);
    }

    let history = "kubectl rollout history deployment tea";
    check_text(
        &format!("```bash\n{history}\n```\n```bash\ndeployment.apps/tea\nREVISION\n```"),
        &format!("Run({history} => deployment.apps/tea\nREVISION)"),
    );
    check(
        "",
        "kubectl exec -it tea -- sh\n  # echo $A\n  hello there",
        "Run(kubectl exec -it tea -- sh\n  # echo $A =>   hello there)",
    );
}

#[test]
fn a_program_that_orrery_does_not_know_is_runnable_in_shell_code() {
    for command in ["teactl brew", "bin/teactl", "job/start.sh", "python3.12 a"] {
        check("bash", command, &format!("Run({command})"));
    }
}

#[test]
fn commands_need_no_language() {
    check("", "# list\nkubectl get pods", "Run(# list\nkubectl get pods)");
    check("container", "hostname", "Run(hostname)");
    check("bash", "mytool run # cat it", "Run(mytool run # cat it)");
    check("yaml", "cat <<EOF\na: b\nEOF", "Run(cat <<EOF\na: b\nEOF)");
    check_text("Text\n\n    kubectl get pods\n", "Paragraph(Text)Run(kubectl get pods)");
}

#[test]
fn other_code_and_output_are_not_commands() {
    check_not_runnable("", "mytool is a program");
    check_not_runnable("bash", "NAME   READY\nweb    1/1");
    check_not_runnable("shell", "pod/web created");
    check_not_runnable("shell", "service \"web\" deleted");
    check_not_runnable("", "minikube   Ready   control-plane");
    check_not_runnable("python", "for pod in pods:\n  print(pod)");
}

#[test]
fn prompts_are_removed_and_the_rest_is_output() {
    check("console", "$ ls\ncat\n$ pwd\n/root", "Run(ls\npwd => cat\n/root)");
    check("", "ann@host:~$ kubectl get ns", "Run(kubectl get ns)");
    check("", "$ ls\na\n\nkubectl get ns", "Run(ls\nkubectl get ns => a)");
    check("", "PS> kubectl get ns", "Run(kubectl get ns)");
    check("", "PS C:\\> kubectl get ns", "Run(kubectl get ns)");
    check("", "/ # nslookup web", "Run(nslookup web)");
    check("", "# kubectl get ns\nNAME   AGE", "Run(kubectl get ns => NAME   AGE)");
    check("", "$ cat <<EOF\n> A: 1\n> EOF\nA: 1", "Run(cat <<EOF\nA: 1\nEOF => A: 1)");
    check("", "$ ls \\\n  > a.yaml", "Run(ls \\\n  > a.yaml)");
}

#[test]
fn output_without_prompts_is_recognized() {
    check(
        "sh",
        "kubectl get ns\nNAME   AGE\ndefault   1d",
        "Run(kubectl get ns => NAME   AGE\ndefault   1d)",
    );
    check("sh", "curl web\nversion-1", "Run(curl web => version-1)");
    check("sh", "cat a.conf\nnameserver 10.0.0.1", "Run(cat a.conf => nameserver 10.0.0.1)");
    check("sh", "cat a.conf\nmytool a.conf", "Run(cat a.conf\nmytool a.conf)");
    check_not_runnable("console", "/shop/\n  Dockerfile\n  html/");
}

#[test]
fn following_output_is_attached() {
    check_text("```\nls\n```\n```\nNAME   AGE\n```", "Run(ls => NAME   AGE)");
    check_text("```\nls\n```\nExpected output:\n```\na.txt\n```", "Run(ls => a.txt)");
    check_text("```\nls\n```\nIgnore this:\n```\nA\n```", "Run(ls)Paragraph(Ignore this:)Code(A)");
}

#[test]
fn powershell_is_not_runnable() {
    check("powershell", "kubectl get pods", "Run(kubectl get pods)");
    check_not_runnable("powershell", "$ip = kubectl get pod\ncurl $ip");
    check_not_runnable("powershell", "kubectl get pods | Select-String web");
    check_not_runnable("", "kubectl get `\n  pods");
    check("", "$env:A=1\n\nexport A=1", "Run(# $env:A=1\n\nexport A=1)");
}

#[test]
fn commands_that_span_lines_stay_whole() {
    let commands = [
        "a \\\n  -b",
        "cat <<'EOF' | c\nx\n\nEOF",
        "for i in 1; do\n d\ndone",
        "e '\n'",
        "f |\n g",
        "h <pod>",
        "i",
    ];
    assert_eq!(split(&format!("# first\n{}", commands.join("\n\n"))), commands);
}

#[test]
fn placeholders_are_flagged() {
    check("", "kubectl logs <pod name>", "Edit(kubectl logs <pod name>)");
    for command in [
        "kubectl get pods -l 'app=<app>'",
        "kubectl logs [pod-name]",
        "kubectl get pods [-n abc]",
        "kubectl logs POD_NAME",
        "curl http://NODE_IP:80",
        "kubectl delete pod web-xxxxx",
        "kubectl logs web-7bf7478b77-gjzp8",
        "docker login -u YOUR_USER",
    ] {
        assert!(has_placeholder(command), "{command}");
    }
}

#[test]
fn shell_syntax_is_not_a_placeholder() {
    for command in [
        "echo '<h1>Hi</h1>' > index.html",
        "curl web | grep '<td>'",
        "sort <in >out",
        "cat <<EOF >a\nEOF",
        "kubectl logs $POD_NAME",
        "kubectl exec web -- printenv POD_NAME",
        "kubectl get pods | grep NAME",
        "kubectl get pods -o custom-columns=NAME:.metadata.name",
        "kubectl get pods -o jsonpath={.items[0].metadata.name}",
        "kubectl get pods # or <name>",
        "[ -f a ] && ls",
    ] {
        assert!(!has_placeholder(command), "{command}");
    }
}

#[test]
fn a_manifest_is_named_by_its_surroundings() {
    check_text(
        &format!("Save as `a.yaml`:\n{POD}"),
        "Paragraph(Save as `a.yaml`:)Manifest(a.yaml)",
    );
    check_text(&POD.replacen("yaml", "yaml title=\"b.yaml\"", 1), "Manifest(b.yaml)");
    check_text(&format!("```\nvi c.yaml\n```\n{POD}"), "Run(vi c.yaml)Manifest(c.yaml)");
    check_text(
        &format!("{POD}```\nkubectl apply -f d.yaml\n```"),
        "Manifest(d.yaml)Run(kubectl apply -f d.yaml)",
    );
    check_text(&format!("See given.yaml:\n{POD}"), "Paragraph(See given.yaml:)Manifest()");
}

#[test]
fn an_excerpt_is_not_a_manifest() {
    check("", "spec:\n  replicas: 2", "Yaml()");
    check("yaml", "apiVersion: v1\nkind: Pod\nmetadata: {name: a}\n# ...", "Yaml()");
}

#[test]
fn inline_commands_become_blocks_if_alone_or_marked() {
    check_text("`kubectl get pods`", "Run(kubectl get pods)");
    check_text("Use `kubectl get pods`.", "Paragraph(Use `kubectl get pods`.)");
    check_text("Try `foo`{{exec}} or `b`{{copy}}.", "Paragraph(Try `foo` or `b`.)Run(foo)");
    check_text("```plain\nfoo bar\n```{{exec}}\nNext", "Run(foo bar)Paragraph(Next)");
}

#[test]
fn blocks_are_numbered_in_order() {
    let chapter = course::chapter("a.md", &files(&[("a.md", "- `ls -l`\n\n```\npwd\n```")]));
    assert!(matches!(&chapter.nodes[1], TextNode::Commands(block) if block.index == 1));
}

#[track_caller]
fn check_folder(text: &str, expected: &str) {
    let manifests = ["labs/pods/web.yaml", "labs/pods/start/db.yaml", "labs/pods/done/db.yaml"];
    let mut entries = vec![("labs/pods/README.md", text)];
    entries.extend(manifests.map(|path| (path, "")));
    assert_eq!(course::chapter("labs/pods/README.md", &files(&entries)).folder, expected);
}

#[test]
fn the_folder_is_where_the_named_paths_exist() {
    check_folder("`kubectl get pods`", "");
    check_folder("`kubectl apply -f labs/pods/web.yaml`", "");
    check_folder("`kubectl apply -f web.yaml`", "labs/pods");
    check_folder("`kubectl apply -f .`", "labs/pods");
    check_folder("```\ncd labs/pods\nkubectl apply -f web.yaml\n```", "");
    check_folder("Go to `start`.\n\n`kubectl apply -f db.yaml`", "labs/pods/start");
}

#[test]
fn the_manifests_of_a_website_are_saved_in_the_course_folder() {
    let text = format!("{POD}\n`kubectl apply -f web.yaml`");
    let course = files(&[("hugo.toml", ""), ("content/a.md", &text), ("content/web.yaml", "")]);
    let chapter = course::chapter("content/a.md", &course);
    assert_eq!(chapter.folder, "");
    assert!(render(&chapter.nodes).starts_with("Manifest(web.yaml)"));
}

#[test]
fn paths_in_the_home_directory_name_the_course_folder() {
    let text = "`cat ~/.kube/config ~/my.course/k8s/a.yaml`";
    let course = files(&[("a.md", text), ("k8s/a.yaml", ""), ("config", "")]);
    assert_eq!(course::home_folder(&course).as_deref(), Some("my.course"));
}

#[test]
fn inline_code_that_fills_a_line_is_a_block() {
    check_text(
        "List them:\n`ls -l`\nThen\ngo on.",
        "Paragraph(List them:)Run(ls -l)Paragraph(Then go on.)",
    );
    check_text("Both  \n`ls -l`\n`ls -a`", "Paragraph(Both)Run(ls -l)Run(ls -a)");
    check_text("- List:\n  `ls \\\n  -l`", "List(Item(List:Run(ls -l)))");
    check_text("Use\n`ls -l`\nto list them.", "Paragraph(Use `ls -l` to list them.)");
    check_text("Set:\n`replicas: 2`", "Paragraph(Set: `replicas: 2`)");
}

#[test]
fn a_promise_of_output_does_not_hide_a_command() {
    for command in ["minikube service web", "for i in 1 2; do curl web; done", "echo a | base64"] {
        let text = format!("You should see it:\n```\n{command}\n```");
        check_text(&text, &format!("Paragraph(You should see it:)Run({command})"));
    }
    for output in ["minikube version: v1.36.0", "test passed"] {
        let text = format!("```\nls\n```\nYou should see:\n```\n{output}\n```");
        check_text(&text, &format!("Run(ls => {output})"));
    }
}

#[test]
fn dashes_separate_commands_from_output() {
    check(
        "",
        "minikube status\n\n---\n\nminikube\n\n  helm list",
        "Run(minikube status => minikube\n\n  helm list)",
    );
    check("", "kubectl get ns\n---\nkubectl get pods", "Run(kubectl get ns\nkubectl get pods)");
    check("", "cat <<EOF\n---\nEOF\nls -l", "Run(cat <<EOF\n---\nEOF\nls -l)");
}

#[test]
fn a_trailing_hyphen_is_a_placeholder_unless_it_removes_a_key() {
    for command in ["kubectl logs web-", "kubectl delete pod/web-", "kubectl label pod web- a=b"] {
        assert!(has_placeholder(command), "{command}");
    }
    for command in
        ["kubectl label pod web tier-", "kubectl apply -f -", "kubectl get po | grep web-"]
    {
        assert!(!has_placeholder(command), "{command}");
    }
}

#[test]
fn any_block_is_a_file_if_the_text_says_to_save_it() {
    for (sentence, language, code, expected) in [
        ("Create a file a.env with this content:", "sh", "A=1", "Yaml(a.env)"),
        ("Save this as run.sh:", "sh", "#!/bin/sh\nls -l", "Yaml(run.sh)"),
        ("Save this as values.yaml:", "yaml", "a: 1", "Yaml(values.yaml)"),
        ("Create the file a.env with this content:", "sh", "ls >a.env", "Run(ls >a.env)"),
        ("Add this to the file values.yaml:", "yaml", "a: 1", "Yaml()"),
        ("Save this as a.ini:", "ini", "a=1\n...", "Code(a=1\n...)"),
        ("The file a.ini has:", "ini", "a=1", "Code(a=1)"),
    ] {
        let text = format!("{sentence}\n```{language}\n{code}\n```");
        check_text(&text, &format!("Paragraph({sentence}){expected}"));
    }
}

#[test]
fn a_block_that_the_text_says_to_run_is_not_output() {
    for (sentence, code) in [
        ("To verify that it works as expected, run:", "export A=b\necho $A"),
        ("Unexpected errors go away after this:", "cd app"),
        ("Run the script, and you will see it:", "sh fix.sh"),
        ("You will see the Pod:", "cd app\nkubectl get pods"),
    ] {
        check_text(
            &format!("{sentence}\n```bash\n{code}\n```"),
            &format!("Paragraph({sentence})Run({code})"),
        );
    }
}

#[test]
fn the_prompts_of_shell_themes_are_removed() {
    for prompt in ["➜  k8s git:(main) ✗", "➜  helm", "➜", "me@mbp k8s %", "(⎈|kind:default) $"]
    {
        check("", &format!("{prompt} kubectl get ns"), "Run(kubectl get ns)");
    }
    check("bash", "k  get  configmap  a", "Run(k  get  configmap  a)");
}

#[test]
fn crossed_out_values_and_words_in_capitals_are_placeholders() {
    for command in [
        "kubectl rollout undo deploy/a --to-revision=xx",
        "kubectl apply -f FILE",
        "kubectl run a --image=IMAGE",
    ] {
        assert!(has_placeholder(command), "{command}");
    }
    for command in ["kubectl run a --image=b --env=FILE=a", "kubectl set env deploy/a PATH=/bin"] {
        assert!(!has_placeholder(command), "{command}");
    }
}

#[test]
fn typed_input_is_a_here_document() {
    check(
        "",
        "$ cat > a.yaml\nkind: Pod\n^D\n$ ls",
        "Run(cat > a.yaml <<'EOF'\nkind: Pod\nEOF\nls)",
    );
    check_text(&format!("```\ncat > a.yaml\n```\n{POD}"), "Run(cat > a.yaml)Manifest(a.yaml)");
}

#[test]
fn several_manifests_get_the_names_that_describe_them() {
    let service = POD.replace("Pod", "Service");
    for (first, second, expected) in [
        ("svc.yaml", "pod.yaml", "Manifest(pod.yaml)Manifest(svc.yaml)"),
        ("x.yaml", "y.yaml", "Manifest(x.yaml)Manifest(y.yaml)"),
    ] {
        let script = format!("kubectl apply -f {first}\nkubectl apply -f {second}");
        check_text(
            &format!("{POD}{service}```\n{script}\n```"),
            &format!("{expected}Run({script})"),
        );
    }
}

#[test]
fn a_label_names_a_whole_file_in_the_folder_that_was_created() {
    check_text(
        "```\nmkdir -p shop/base\n```\nbase/kustomization.yaml:\n```yaml\nresources: [a]\n```",
        "Run(mkdir -p shop/base)Paragraph(base/kustomization.yaml:)Yaml(shop/base/kustomization.yaml)",
    );
    check_text("web.yaml:\n```yaml\nspec: {}\n```", "Paragraph(web.yaml:)Yaml()");
}
