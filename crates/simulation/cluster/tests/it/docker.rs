//! Tests local containers, the registry, and built images in Pods.

use cluster::Config;
use compat::{Change, Compat};

use crate::terminal::Terminal;

const RUN_POD: &str =
    "kubectl run site --image=site:1 && kubectl wait --for=condition=Ready pod/site >/dev/null";

pub fn terminal() -> Terminal {
    Terminal::new(Config { nodes: 1, ..Config::default() })
}

/// Writes the sources of a web server whose page is `one`.
fn with_site(mut terminal: Terminal) -> Terminal {
    terminal.prints("echo one > index.html; echo 'FROM nginx:1.27\nCOPY index.html /usr/share/nginx/html' > Dockerfile", "");
    terminal
}

#[test]
fn a_container_runs_until_it_is_stopped() {
    let mut terminal = terminal();
    terminal.succeeds("docker run -d --name web -p 8080:80 nginx:1.27", "Downloaded newer image");
    terminal.reaches("localhost:8080");
    terminal.succeeds("docker logs web", "172.17.0.1 - -");
    terminal.succeeds("docker ps", "0.0.0.0:8080->80/tcp   web");
    terminal.succeeds("podman run --rm busybox wget -qO- web", "Welcome to nginx");
    terminal.prints("echo kept | docker exec -i -w /tmp web tee note", "kept");

    terminal.fails("docker run --rm -d -p 8080:80 nginx:1.27", "port is already allocated");
    terminal.fails("docker run --name web nginx:1.27", "already in use");
    terminal.fails("docker rm web", "container is running");
    terminal.fails("docker rmi nginx:1.27", "must be forced");

    terminal.prints("docker restart web && docker exec web cat /tmp/note", "web kept");
    terminal.prints("docker stop web && docker inspect -f '{{.State.Status}}' web", "web exited");
    terminal.is_refused("localhost:8080");
    terminal.prints("docker rm web && docker ps -aq", "web");
}

#[test]
fn run_passes_input_variables_volumes_and_the_exit_code() {
    let mut terminal = terminal();
    terminal.succeeds("docker pull alpine", "Digest: sha256:");
    terminal.prints(
        "docker run -e A=1 -u 7 -w /x alpine sh -c 'echo $A $PWD; id -u; exit 3'; echo $?",
        "1 /x 7 3",
    );
    terminal.prints("echo abc | docker run -i --entrypoint wc alpine -c", "4");
    terminal.prints(
        "docker run -v data:/d alpine touch /d/a && docker run -v data:/e alpine ls /e",
        "a",
    );
    terminal.succeeds("echo bound > f; docker run -v $PWD/f:/etc/f:ro alpine cat /etc/f", "bound");
    terminal.fails("docker run alpine nosuch", "executable file not found");
    terminal.fails("docker run ngnix", "pull access denied");
    terminal.prints("timeout 2 docker run alpine sleep 100; docker ps -q", "");
}

#[test]
fn only_debians_shell_keeps_sigterm_from_a_command() {
    let mut terminal = terminal();
    for (base, command, exit_code) in [
        ("nginx", "nginx -g \"daemon off;\"", "137"),
        ("nginx", "exec nginx -g \"daemon off;\"", "0"),
        ("nginx:alpine", "nginx -g \"daemon off;\"", "0"),
    ] {
        terminal.succeeds(
            &format!("echo 'FROM {base}\nCMD {command}' | docker build -t app -"),
            "JSONArgsRecommended",
        );
        terminal.prints(
            "docker inspect -f '{{.State.ExitCode}}' $(docker stop $(docker run -d app))",
            exit_code,
        );
    }
}

#[test]
fn a_node_keeps_the_build_that_it_pulled() {
    let mut terminal = with_site(terminal());
    let serves = |terminal: &mut Terminal, options: &str, page: &str| {
        terminal.succeeds(
            &format!("kubectl run site {options} && kubectl wait --for=condition=Ready pod/site"),
            "met",
        );
        terminal.prints(
            "kubectl exec site -- curl -s localhost && kubectl delete pod site >/dev/null",
            page,
        );
    };

    terminal.succeeds("docker build --push -t kim/site:1 . && first=$(docker inspect -f '{{index .RepoDigests 0}}' kim/site:1)", "Pushed");
    serves(&mut terminal, "--image=kim/site:1", "one");
    terminal.succeeds(
        "echo two > index.html; docker build --push -t kim/site:1 .",
        "Layer already exists",
    );
    serves(&mut terminal, "--image=kim/site:1", "one");
    serves(&mut terminal, "--image=kim/site:1 --image-pull-policy=Always", "two");
    serves(&mut terminal, "--image=$first", "one");
    terminal.fails("docker pull kim/site:2", "manifest unknown");
}

#[test]
fn a_private_repository_needs_a_login_or_a_secret() {
    let mut terminal = with_site(terminal());
    terminal.fails("docker build --push -t site -t ghcr.io/kim/site .", "denied");
    terminal.succeeds(
        "echo x | docker login ghcr.io -u kim --password-stdin && docker push ghcr.io/kim/site",
        "is private",
    );
    terminal.succeeds("kubectl create secret docker-registry key --from-file=.dockerconfigjson=.docker/config.json", "created");
    terminal.fails("docker logout ghcr.io; docker pull ghcr.io/kim/site", "access denied");

    let secret = r#"--overrides='{"spec":{"imagePullSecrets":[{"name":"key"}]}}'"#;
    terminal.succeeds(&format!("kubectl run site --image=ghcr.io/kim/site {secret} && kubectl wait --for=condition=Ready pod/site"), "met");
}

#[test]
fn an_archive_restores_an_image() {
    let mut terminal = with_site(terminal());
    terminal.succeeds(
        "docker build -t site:1 . && docker save site:1 | gzip > site.tgz && docker rmi site:1",
        "Deleted",
    );
    terminal.prints("docker images -q; docker load < site.tgz", "Loaded image: site:1");
    terminal.prints("docker run site:1 cat /usr/share/nginx/html/index.html", "one");
    terminal.fails("docker load -i Dockerfile", "isn't an image archive");
}

#[test]
fn cluster_tools_put_built_images_on_the_nodes() {
    for (platform, line) in [
        ("kind", "docker build -t site:1 . && kind load docker-image site:1"),
        (
            "kind",
            "podman build -t site:1 && podman save -o a.tar site:1 && kind load image-archive a.tar",
        ),
        ("k3d", "docker build -t site:1 . && k3d image import site:1"),
        ("minikube", "docker build -t site:1 . && minikube image load site:1"),
        ("minikube", "minikube image build -t site:1 ."),
        ("minikube", "eval $(minikube docker-env) && docker build -t site:1 ."),
        ("docker-desktop", "docker build -t site:1 ."),
    ] {
        let mut terminal = with_site(Terminal::on(platform, 0));
        terminal.succeeds(&format!("{line} && {RUN_POD}"), "pod/site created");
        terminal.prints("kubectl exec site -- curl -s localhost", "one");
    }
}

#[test]
fn the_behaviors_of_earlier_releases_outlast_the_cluster() {
    let compat = Compat::CURRENT.without(Change::RealPrograms);
    let mut terminal = terminal();
    terminal.cluster.set_compat(compat);

    terminal.succeeds("kind create cluster --name dev", "kind-dev");
    assert_eq!(terminal.cluster.config().compat, compat);
}

#[test]
fn an_old_submission_keeps_the_image_that_it_never_pushed() {
    let mut terminal = with_site(terminal());
    terminal.cluster.set_compat(Compat::CURRENT.without(Change::RealPrograms));
    terminal
        .succeeds("docker build -t kim/site:1 . && kubectl run site --image=kim/site:1", "assumes");
    terminal.succeeds("kubectl wait --for=condition=Ready pod/site", "met");
}
