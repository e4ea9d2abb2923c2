//! Puts a value in a Secret by every route, and checks that each export names it, and nothing harmless.

use std::path::PathBuf;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use cluster::{ComponentKind, Fault};
use scenario::{Scenario, Script};

use super::*;
use crate::tests::page::running;

/// No name or syntax gives this away.
const VALUE: &str = "Vq7xLm92Tz";

const CREATE: &str = "kubectl create secret generic s";
const PROXY: &str = "kubectl proxy >/dev/null &";
const CLIENT: &str = "kubectl create clusterrolebinding c --clusterrole=edit --serviceaccount=default:default; \
    kubectl run c -n default --image=alpine/k8s -- sleep 999; kubectl wait -n default --for=condition=Ready pod/c";
const CHART: &str = "mkdir -p c/templates; printf 'apiVersion: v2\\nname: c\\nversion: 1.0.0\\n' > c/Chart.yaml; \
    cat > c/templates/s.yaml <<'EOF'\napiVersion: v1\nkind: Secret\nmetadata: {name: s}\n\
    data:\n  login: {{ .Values.a | b64enc }}\nEOF";

/// Each route's preparation and its command. `$P` is the value, and `$B` its base64. `PLAIN` and
/// `ENCODED` are a Secret in JSON, and `URL` is the path of the Secrets.
const ROUTES: &[(&str, &str)] = &[
    ("", "kubectl create secret generic s --from-literal=login=$P"),
    ("", "kubectl create secret generic s --from-literal=login=$P --dry-run=client -o yaml"),
    ("", "kubectl create secret generic s --from-literal=login=$P --dry-run=server"),
    ("", "kubectl create secret generic s --from-literal=login=$P --from-file=absent"),
    ("", "kubectl create secret generic s --from-literl=login=$P"),
    ("", "kubectl create secret generic s --from-literal=db=admin:$P@db"),
    ("", "kubectl create secret generic s --from-literal=login=$(echo $B | base64 -d)"),
    ("", "kubectl create secret generic s --from-literal=login=$(echo $P | base64)"),
    ("", "echo $P > a; kubectl create secret generic s --from-file=login=a"),
    ("", "echo login: $P > a.yaml; kubectl create secret generic s --from-file=a.yaml"),
    ("", "echo login=$P > a; kubectl create secret generic s --from-env-file=a"),
    ("", "echo $P > a; echo c > b; kubectl create secret tls s --key=a --cert=b"),
    ("", "kubectl create secret docker-registry s --docker-username=kim --docker-password $P"),
    ("", "kubectl create -f - <<EOF\nPLAIN\nEOF"),
    ("", "kubectl apply -f - <<EOF\nENCODED\nEOF"),
    ("", "kubectl apply --server-side -f - <<EOF\nPLAIN\nEOF"),
    ("", "kubectl apply --dry-run=client -f - <<EOF\nENCODED\nEOF"),
    ("", "kubectl diff -f - <<EOF\nPLAIN\nEOF"),
    (
        "",
        "kubectl apply -f - <<EOF\n{\"apiVersion\": \"v1\", \"kind\": \"List\", \"items\": [PLAIN]}\nEOF",
    ),
    ("", "kubectl apply -f - <<EOF\nkind: Secret\nstringData:\n  login: $P\n invalid\nEOF"),
    (CREATE, "kubectl apply -f - <<EOF\nPLAIN\nEOF"),
    (CREATE, "kubectl replace -f - <<EOF\nENCODED\nEOF"),
    (CREATE, r#"kubectl patch secret s -p "{\"data\": {\"login\": \"$B\"}}""#),
    (CREATE, r#"kubectl patch secret/s --type=merge -p "stringData: {login: $P}""#),
    (CREATE, r#"kubectl patch secret s --dry-run=client -p "stringData: {login: $P}""#),
    (
        CREATE,
        r#"kubectl patch secret s --type=json -p "[{op: add, path: /data/login, value: $B}]""#,
    ),
    (CREATE, r#"kubectl patch secret s --type=json -p "[{op: add, path: /data, value: {a: $B}}]""#),
    (CREATE, r#"echo "stringData: {login: $P}" > p; kubectl patch secret s --patch-file=p"#),
    (
        "kubectl create secret generic s --from-literal=login=old",
        r#"export KUBE_EDITOR="sed -i s/b2xk/$B/"; kubectl edit secret s"#,
    ),
    (
        "",
        "echo \"secretGenerator: [{name: s, literals: [db=$P]}]\" > kustomization.yaml; kubectl apply -k .",
    ),
    (
        "",
        "echo \"secretGenerator: [{name: s, literals: [db=$P]}]\" > kustomization.yaml; kubectl kustomize",
    ),
    (CHART, "helm install r ./c --set a=$P"),
    (CHART, "helm install r ./c --set a=$P --dry-run"),
    (CHART, "echo a: $P > v.yaml; helm template ./c -f v.yaml"),
    (PROXY, "curl -H 'Content-Type: application/json' localhost:8001URL -d @- <<EOF\nPLAIN\nEOF"),
    (
        PROXY,
        "curl -X PATCH -H 'Content-Type: application/apply-patch+yaml' \
         'localhost:8001URL/s?fieldManager=a' -d @- <<EOF\nENCODED\nEOF",
    ),
    (
        CLIENT,
        "kubectl exec -n default c -- sh -c \"kubectl create secret generic s --from-literal=a=$P\"",
    ),
    (
        CLIENT,
        "kubectl exec -n default -i c -- curl -k https://kubernetes.default/api/v1/namespaces/default/secrets \
         -d @- <<EOF\nPLAIN\nEOF",
    ),
];

/// How a command is written.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Spelling {
    Literal,
    Variable,
    AliasAndVariable,
}

/// What becomes of the Secret.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Fate {
    Kept,
    Deleted,
    Rejected,
    ServerDown,
    ClusterReplaced,
}

#[derive(Clone, Copy, Debug)]
struct Case {
    route: (&'static str, &'static str),
    spelling: Spelling,
    fate: Fate,
}

impl Case {
    fn play(&self, page: &mut Page) {
        let (preparation, command) = self.route;
        let encoded = STANDARD.encode(VALUE);
        let secret = |data| {
            format!(
                r#"{{"apiVersion": "v1", "kind": "Secret", "metadata": {{"name": "s"}}, {data}}}"#
            )
        };
        let namespace = if self.fate == Fate::Rejected { "missing" } else { "default" };
        let mut command = command
            .replace("PLAIN", &secret(r#""stringData": {"login": "$P"}"#))
            .replace("ENCODED", &secret(r#""data": {"login": "$B"}"#))
            .replace("URL", &format!("/api/v1/namespaces/{namespace}/secrets"));

        if !preparation.is_empty() {
            page.records(preparation);
        }
        if self.spelling == Spelling::Literal {
            command = command.replace("$P", VALUE).replace("$B", &encoded);
        } else if command.contains("$P") {
            page.records(&format!("P={VALUE}"));
        } else {
            page.records(&format!("B={encoded}"));
        }
        if self.spelling == Spelling::AliasAndVariable {
            page.records("alias kc=kubectl mk='kubectl create secret' h=helm");
            command = command.replacen("kubectl ", "kc ", 1).replace("kc create secret", "mk");
            command = command.replace("helm ", "h ");
        }

        if self.fate == Fate::Rejected {
            page.records("kubectl config set-context --current --namespace=missing");
        }
        if self.fate == Fate::ServerDown {
            let fault = Fault::Unplug(ComponentKind::ApiServer, "".into());
            page.host.run.as_mut().unwrap().cluster_mut().command(Input::Fault(fault));
        }
        page.records(&command);
        match self.fate {
            Fate::Deleted => page.records("kubectl delete secrets --all"),
            Fate::ClusterReplaced => page.records("kind create cluster"),
            Fate::Kept | Fate::Rejected | Fate::ServerDown => {}
        }
    }

    /// Returns whether the command gets as far as putting the value together with a Secret.
    fn is_possible(&self) -> bool {
        let (preparation, command) = self.route;
        let needs_server = preparation == CLIENT || command.contains("helm install");
        match self.fate {
            Fate::Rejected => !command.contains(" edit "),
            Fate::ServerDown => !command.contains(" edit ") && !needs_server,
            Fate::Kept | Fate::Deleted | Fate::ClusterReplaced => true,
        }
    }

    /// Returns a line for each export that has the value without a warning, or whose review shows it.
    fn faults(&self) -> Vec<String> {
        let mut faults = Vec::new();
        let mut check = |name: &str, page: &mut Page, export: Export| {
            let encoded = STANDARD.encode(VALUE);
            let has_value = |text: &str| text.contains(VALUE) || text.contains(&encoded);
            let is_exported = has_value(&decoded(&export));
            let review = page.review(export);
            let places = &review.contents.as_ref().unwrap().credentials;

            // The cluster knows the values, so the warning mustn't be a guess.
            let is_guess = places.iter().any(|place| place == t!("export-unknown-secret-values"));
            let may_guess = name == "lesson" || name.ends_with("without a cluster");
            let is_named = !places.is_empty() && (!is_guess || may_guess);
            let is_right = if is_exported { is_named } else { name == "lesson" };
            if !is_right || has_value(&format!("{review:?}")) {
                faults.push(format!("{self:?}: {name}: {places:?}"));
            }
        };

        let page = &mut running();
        self.play(page);
        let link = page.link_export();
        check("link", page, link);
        check("shared file", page, Export::SharedFile(page.shared_file.clone().unwrap()));
        page.send(Command::Link(LinkCommand::Save));
        check("run file", page, Export::RunFile(page.saved.clone()));
        for text in [VALUE.to_owned(), STANDARD.encode(VALUE)] {
            check("picture", page, picture(&text));
            check("transcript", page, Export::Transcript(text));
        }

        let idle = &mut Page::default();
        let report = page.record.report("dev", "a test").write();
        check("stored run without a cluster", idle, Export::RunFile(page.saved.clone()));
        check("crash report without a cluster", idle, Export::RunFile(report));
        let (html, links) = (VALUE.to_owned(), vec![page.fragment.clone()]);
        let report = Export::ResilienceReport { html, links, fixes: Vec::new() };
        check("resilience report without a cluster", idle, report);

        // A lesson's cluster can't be replaced.
        if self.fate != Fate::ClusterReplaced {
            let page = &mut Page::open(Start::Lesson("configmap".into()));
            self.play(page);
            let code = submit(page, "Kim");
            check("submission", page, Export::Submission(code));

            // A recording leaves out some of the commands that fail or only show something.
            let page = &mut running();
            page.author(AuthorCommand::Open(DraftSource::Cluster));
            self.play(page);
            check("lesson", page, Export::Lesson(page.draft().yaml.clone()));
        }
        faults
    }
}

fn is_full() -> bool {
    std::env::var_os("ORRERY_FULL").is_some()
}

/// Each route gets one spelling and one fate, or all of them with `ORRERY_FULL`.
#[test]
fn no_export_has_the_value_of_a_secret_unnamed() {
    use Fate::*;

    let mut cases = Vec::new();
    for (index, &route) in ROUTES.iter().enumerate() {
        let mut variants = Vec::new();
        for fate in [Kept, Deleted, Rejected, ServerDown, ClusterReplaced] {
            let spellings = [Spelling::Literal, Spelling::Variable, Spelling::AliasAndVariable];
            variants.extend(spellings.map(|spelling| Case { route, spelling, fate }));
        }
        variants.retain(Case::is_possible);

        if is_full() {
            cases.extend(variants);
        } else {
            cases.push(variants[index * 7 % variants.len()]);
        }
    }

    let faults = sweep::in_parallel(&cases, Case::faults).concat();
    assert!(faults.is_empty(), "in {} cases:\n{}", cases.len(), faults.join("\n"));
}

/// Commands that give Secret `s` a value that no input spells out, and a Pod that gets it.
const GENERATED: [&str; 2] = [
    "kubectl create secret generic s --from-literal=login=$(echo | sha256sum | cut -c-20)",
    "kubectl set env deployment/web --from=secret/s; kubectl rollout status deployment/web; sleep 5",
];
/// That value.
const GENERATED_VALUE: &str = "01ba4719c80b6fe911b0";

/// Commands that only print, each with a text that shows that it has printed a credential.
const READERS: &[(&str, &str)] = &[
    ("kubectl get secret s -o yaml", "MDFiYTQ3MTljODBi"),
    ("kubectl get secrets -o json", "MDFiYTQ3MTljODBi"),
    ("kubectl get secret s -o jsonpath={.data.login} | base64 -d", GENERATED_VALUE),
    ("kubectl exec deployment/web -- env", GENERATED_VALUE),
    ("kubectl create token default", "eyJ"),
    ("kubectl exec deployment/web -- sh -c 'cat /var/run/*/*/serviceaccount/t*'", "eyJ"),
    (
        "kubectl config set-credentials kim --token=$(kubectl create token default); \
         kubectl config view --raw",
        "token: eyJ",
    ),
    ("openssl genrsa 2048", "PRIVATE KEY"),
    ("echo REJfUEFTU1dPUkQ9aHVudGVyMgo= | base64 -d", "DB_PASSWORD=hunter2"),
];

/// Commands whose output is about credentials, but has none.
const HARMLESS_READERS: &str = "kubectl get secrets,serviceaccounts -A; kubectl describe secret s; \
    kubectl config view; kubectl get pods,deployments -o yaml | tail -n 300; kubectl describe pods; \
    kubectl describe nodes; kubectl get events; kubectl logs deployment/web; kubectl explain secret; \
    kubectl run typo --image=ngnix; sleep 9; kubectl describe pod typo; kubectl get pod typo -o json; \
    kubectl create token nobody; kubectl delete secret s";

#[test]
fn a_link_is_named_for_each_credential_that_its_transcript_shows() {
    let harmless = HARMLESS_READERS.split("; ").collect::<Vec<_>>();
    let readers = READERS.iter().map(|(line, shown)| (vec![*line], *shown));
    let cases: Vec<_> = readers.chain([(harmless, "")]).collect();

    let faults = sweep::in_parallel(&cases, |(lines, shown)| {
        let mut page = running();
        for line in GENERATED.iter().chain(lines) {
            page.records(line);
        }
        let link = page.link_export();
        let file = Export::SharedFile(page.shared_file.clone().unwrap());

        // The recipient's own link has the same output.
        let mut recipient = recipient_of(page.fragment.clone());
        let forwarded = recipient.link_export();
        let reviews = [page.review(link), page.review(file), recipient.review(forwarded)];

        let is_shown = !shown.is_empty();
        let is_right = recipient.transcript().contains(shown)
            && reviews.iter().all(|review| review.needs_consent() == is_shown);
        (!is_right).then(|| format!("{lines:?}: {reviews:?}\n{}", recipient.transcript()))
    });
    let faults: Vec<String> = faults.into_iter().flatten().collect();
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

#[test]
fn a_file_that_is_taken_out_of_a_link_is_not_in_its_transcript() {
    let create = "kubectl create secret generic s --from-env-file=app/.env";
    for reader in ["cat app/.env", "base64 app/.env", "kubectl get secret s -o yaml"] {
        let mut page = Page::with_folder(&[(".env", &format!("DB_PASS={VALUE}\n"))]);
        page.records(create);
        page.records(reader);
        let link = page.link_export();
        assert!(page.review(link.clone()).needs_consent());

        let choices = LinkChoices { removed: vec!["app/.env".into()], has_notes: false };
        let review = page.review_with(link, choices);
        assert!(!review.needs_consent(), "{reader}: {review:?}");

        let transcript = recipient_of(review.changed_link.unwrap()).transcript();
        let mut finder = crate::credentials::finder::Finder::new();
        finder.add(VALUE);
        assert!(transcript.contains(reader) && finder.find(&transcript).is_empty(), "{transcript}");
    }
}

/// Runs commands, and checks the places that a link names.
#[track_caller]
fn check_link(lines: &[&str], expected: &[&str]) -> Page {
    let mut page = running();
    for line in lines {
        page.records(line);
    }
    let link = page.link_export();
    assert_eq!(page.review(link).contents.unwrap().credentials, expected);
    page
}

#[test]
fn a_value_that_reaches_no_secret_does_not_count() {
    check_link(&["P=Vq7xLm92Tz", "kubectl create configmap c --from-literal=login=$P"], &[]);
}

#[test]
fn a_generated_value_counts_only_where_an_export_has_it() {
    let create =
        "kubectl create secret generic s --from-literal=login=$(echo | sha256sum | cut -c-20)";
    let mut page = check_link(&[create], &[]);

    let output = page.prints("kubectl get secret s -o jsonpath={.data}").to_owned();
    assert_eq!(page.review(Export::Transcript(output)).contents.unwrap().credentials, ["Secret s"]);
}

#[test]
fn a_short_value_is_not_found_by_chance() {
    let create = "kubectl create secret generic s --from-literal=a=$((6 * 7)) --from-literal=b=$(echo mulp | rev)";
    check_link(&[create, "echo 42 plumbers"], &[]);
}

#[test]
fn a_line_is_named_without_the_value_of_a_secret_in_it() {
    let lines = [
        "P=Vq7xLm92Tz; export TOKEN=hunter2",
        "kubectl create secret generic s --from-literal=a=$P",
    ];
    check_link(&lines, &["P=…", "Secret s"]);
}

#[test]
fn a_password_that_reaches_a_program_in_a_variable_is_named() {
    check_link(&["P=Vq7xLm92Tz", "docker login -u kim -p $P"], &["P=…"]);
    check_link(
        &["P=Vq7xLm92Tz", "alias login='docker login -u kim --password-stdin'", "echo $P | login"],
        &["P=…"],
    );
}

#[test]
fn a_password_that_is_an_ordinary_word_is_named_only_where_it_is_one() {
    check_link(&["echo metadata", "export DB_PASSWORD=metadata"], &["export DB_PASSWORD=…"]);
}

#[test]
fn a_password_that_is_hashed_is_named() {
    let lines = ["htpasswd -cb auth kim Vq7xLm92Tz", "openssl passwd -apr1 Vq7xLm92Tz"];
    check_link(&lines, &["htpasswd -cb auth kim …", "openssl passwd -apr1 …"]);
}

#[test]
fn an_external_request_is_recorded() {
    let body = format!(
        r#"[{{"op": "add", "path": "/data/login", "value": "{}"}}]"#,
        STANDARD.encode(VALUE)
    );
    let request = Input::Http {
        method: "PATCH".into(),
        path: "/api/v1/namespaces/default/secrets/absent".into(),
        content_type: "application/json-patch+json".into(),
        body: body.into(),
        who: "".into(),
    };
    let mut cluster = Cluster::new(cluster::Config::default());
    cluster.command(request);
    assert!(cluster.secret_writes().entries().any(|entry| entry.value == VALUE));

    let mut inventory = Inventory::default();
    inventory.add_log(cluster.log());
    assert_eq!(inventory.finish().credentials, ["Secret absent"]);
}

#[test]
fn taints_labels_flags_and_manifests_without_credentials_get_no_warning() {
    const ROLE: &str = "apiVersion: rbac.authorization.k8s.io/v1\nkind: Role\nmetadata: {name: secret-reader}\n\
        rules: [{apiGroups: [''], resources: [secrets], verbs: [get]}]\n";
    const POD: &str = "apiVersion: v1\nkind: Pod\nmetadata: {name: secret-pod}\nspec:\n  \
        containers: [{name: a, image: nginx}]\n  volumes: [{name: a, secret: {secretName: db}}]\n";

    let mut page = Page::with_folder(&[("secret-reader.yaml", ROLE)]);
    let mut transcript = String::new();
    for line in [
        "kubectl taint nodes node-1 key1=value1:NoSchedule",
        "kubectl taint nodes node-1 key1=value1:NoSchedule- key=Value123:NoExecute",
        "kubectl label node node-1 token=abc123 'auth=Team7'",
        "kubectl get nodes -l token=abc123 --selector=auth=Team7",
        "kubectl run web --image=nginx --labels secret=Sauce1",
        "kubectl create configmap c --from-literal=key1=config1 --from-literal=key2=config2",
        "kubectl set env pod/web --from=configmap/c --keys=Key12345 --dry-run=client",
        "openssl req -x509 -nodes -newkey rsa:2048 -keyout tls.key -out tls.crt -subj /CN=a",
        "kubectl apply -f app/secret-reader.yaml",
        &format!("cat > secret-pod.yaml <<EOF\n{POD}EOF"),
        &format!("cat <<EOF | tee secrets.yaml\n{ROLE}---\n{POD}EOF"),
        "kubectl create secret generic db --from-literal=username=admin",
        "kubectl get secret db -o jsonpath='{.data.password}' | base64 -d",
        "kubectl delete secret db",
    ] {
        transcript += &format!("$ {line}\n");
        page.records(line);
    }

    let link = page.link_export();
    for (has_cluster, export) in
        [(true, link.clone()), (false, link), (true, Export::Transcript(transcript))]
    {
        let review = if has_cluster { page.review(export) } else { Page::default().review(export) };
        assert_eq!(review.contents.unwrap().credentials, [""; 0]);
    }
    check_link(&["alias t='kubectl taint nodes node-1'", "t key1=value1:NoSchedule"], &[]);
}

#[test]
fn the_secrets_of_a_built_in_solution_get_no_warning() {
    let names = catalog::names().chain(catalog::task_names());
    for name in names.filter(|name| catalog::text(name).unwrap().contains("kubectl create secret"))
    {
        let mut page = Page::open(Start::Lesson(name.into()));
        page.pass(500.0);
        let lesson = Scenario::parse(&page.host.run().unwrap().origin().file()).unwrap();
        for event in lesson.steps.iter().flat_map(|step| &step.solution) {
            if let TimelineEvent::Run(line) = event {
                page.run(line);
                page.pass(200.0);
            }
        }

        let link = page.link_export();
        assert_eq!(page.review(link).contents.unwrap().credentials, [""; 0], "{name}");
    }
}

/// The scripts whose commands or files hold a credential, with the places that a link names.
const DOCUMENTED_CREDENTIALS: &[(&str, &[&str])] = &[
    ("certificate-issue-client-csr", &["myuser.key"]),
    (
        "coarse-parallel-processing-work-queue",
        &["job.yaml", "Text that you applied or gave to a command"],
    ),
    ("configure-projected-volume-storage", &["./password.txt", "Secret pass"]),
    (
        "configure-service-account",
        &[
            "Secret myregistrykey",
            "kubectl create secret docker-r … rname=robot --docker-password=…",
        ],
    ),
    ("connect-applications-service", &["tls.key", "Secret nginxsecret"]),
    ("distribute-credentials-secure", &["Secret test-secret"]),
    (
        "mysql-wordpress-persistent-volume",
        &["Secret mysql-pass", "kubectl create secret generic  … -pass --from-literal=password=…"],
    ),
    (
        "pull-image-private-registry",
        &["Secret regcred", "kubectl create secret docker-r … e=stargazer --docker-password=…"],
    ),
];

/// Plays the scripts that have a word such as "secret" or "key", or all with `ORRERY_FULL`.
#[test]
fn the_documentation_gets_a_warning_only_for_its_credentials() {
    let mut folders = vec![Path::new(env!("CARGO_MANIFEST_DIR")).join("../../../tests/k8s-docs")];
    let mut scripts = Vec::<(PathBuf, String)>::new();
    while let Some(folder) = folders.pop() {
        for path in std::fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path()) {
            match std::fs::read_to_string(&path) {
                Ok(text) => scripts.push((path, text)),
                Err(_) => folders.push(path),
            }
        }
    }
    let words = ["secret", "passw", "token", "key", "@"];
    scripts
        .retain(|(_, text)| is_full() || words.iter().any(|it| text.to_lowercase().contains(it)));

    let mut warnings = sweep::in_parallel(&scripts, |(path, text)| {
        let name = path.file_stem().unwrap().to_string_lossy().into_owned();
        let script = Script::parse(&name, text).unwrap();
        let cluster = script.play().unwrap().cluster;

        let mut inventory = Inventory::default();
        inventory.add_input(&Input::Apply(script.scenario.manifests));
        inventory.add_log(cluster.log());
        inventory.add_cluster(&cluster);
        (name, inventory.finish().credentials)
    });
    warnings.retain(|(_, places)| !places.is_empty());
    warnings.sort();
    assert_eq!(format!("{warnings:?}"), format!("{DOCUMENTED_CREDENTIALS:?}"));
}
