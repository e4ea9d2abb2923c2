//! Described programs have their container's capabilities and mounts, and gaps in a description aren't failures.

use base::Duration;
use cluster::{Config, Release, Releases};

use crate::terminal::Terminal;

const NO_CAPABILITIES: &str = "securityContext: {capabilities: {drop: [ALL]}}";
const POSTGRES: &str = "image: postgres:17, env: [{name: POSTGRES_PASSWORD, value: pear}]";

/// Runs a Pod `app` with these fields of its container. It can mount the empty volume `v`.
fn start_with(fields: &str, releases: Releases) -> Terminal {
    let mut terminal = Terminal::new(Config { nodes: 1, releases, ..Config::default() });
    let pod = format!(
        "apiVersion: v1\nkind: Pod\nmetadata: {{name: app}}\nspec:\n  restartPolicy: Never\n  \
         volumes: [{{name: v, emptyDir: {{}}}}]\n  containers: [{{name: app, {fields}}}]"
    );
    terminal.succeeds(&format!("echo '{pod}' | kubectl apply -f -"), "created");
    terminal.cluster.run_for(Duration::secs(30));
    terminal
}

/// Checks the Pod's status, and a text in its log or description.
#[track_caller]
fn check(fields: &str, status: &str, text: &str) -> Terminal {
    let mut terminal = start_with(fields, Releases::default());
    terminal.succeeds("kubectl get pod app", status);
    terminal.succeeds("kubectl logs app; kubectl describe pod app; kubectl get events", text);
    terminal
}

fn early() -> Releases {
    Releases::only(Release::R5)
}

fn mount(path: &str) -> String {
    format!("volumeMounts: [{{name: v, mountPath: {path}}}]")
}

fn only(capabilities: &str) -> String {
    format!("securityContext: {{capabilities: {{drop: [ALL], add: [{capabilities}]}}}}")
}

#[test]
fn nginx_needs_to_chown_and_to_switch_its_workers() {
    check(&format!("image: nginx, {NO_CAPABILITIES}"), "Error", "chown(");
    check(&format!("image: nginx, {}", only("CHOWN")), "Running", "setgid(101) failed")
        .fails("kubectl exec app -- curl -sS -m 2 localhost", "(28)");
    check(&format!("image: nginx, {}", only("CHOWN, SETGID, SETUID")), "Running", "")
        .succeeds("kubectl exec app -- curl -s localhost", "Welcome");
    check(&format!("image: nginxinc/nginx-unprivileged, {NO_CAPABILITIES}"), "Running", "");
}

#[test]
fn entrypoints_need_to_switch_users_and_to_chown_a_new_volume() {
    check(&format!("{POSTGRES}, {NO_CAPABILITIES}"), "Error", "failed switching to");
    let redis = format!("image: redis:7, {}", only("SETGID, SETUID"));
    check(&redis, "Running", "Ready to accept");
    check(&format!("{redis}, {}", mount("/data")), "Error", "chown: changing ownership");

    check(&format!("image: redis:7, command: [redis-server], {NO_CAPABILITIES}"), "Running", "");
    check(&format!("image: redis:8, {NO_CAPABILITIES}"), "Running", "");
}

#[test]
fn the_tools_of_root_need_capabilities_too() {
    let idle = "image: busybox, command: [sleep, 1d]";
    let give_away = "kubectl exec app -- sh -c 'touch /f; chmod 600 /f; chown 7 /f'";
    check(&format!("{idle}, {NO_CAPABILITIES}"), "Running", "").fails(give_away, "not permitted");

    let mut terminal = check(&format!("{idle}, {}", only("CHOWN")), "Running", "");
    terminal.succeeds(give_away, "");
    terminal.fails("kubectl exec app -- cat /f", "Permission denied");
    terminal.fails("kubectl exec app -- chmod 644 /f", "not permitted");
}

#[test]
fn a_volume_hides_the_programs_of_the_image() {
    check(&format!("image: redis, {}", mount("/usr/local")), "StartError", "docker-entrypoint.sh");
    check(&format!("image: busybox, {}", mount("/bin")), "StartError", "not found in $PATH");
    check(&format!("image: nginx, {}", mount("/usr/sbin")), "Error", "exec: nginx: not found");
    check(&format!("image: redis, {}", mount("/usr/local/etc")), "Running", "");
}

#[test]
fn a_volume_hides_programs_from_scripts_and_exec_too() {
    let script = |text: &str| {
        format!("image: redis, command: [sh, -c, \"{text}\"], {}", mount("/usr/local/bin"))
    };
    check(&script("echo start; redis-server"), "Error", "redis-server: not found");
    start_with(&script("echo start; redis-server"), early())
        .succeeds("kubectl get pods", "Running");

    let mut terminal = check(&script("sleep 1d"), "Running", "");
    terminal.fails("kubectl exec app -- redis-cli --version", "not found");
    terminal.fails("kubectl exec app -- which redis-cli", "");
}

/// Returns the fields of a PostgreSQL container with one more variable, which ends in a line break.
fn postgres_with_line_break(name: &str, value: &str) -> String {
    POSTGRES.replace('[', &format!(r#"[{{name: {name}, value: "{value}\n"}}, "#))
}

#[test]
fn postgres_checks_the_role_of_a_local_client() {
    let psql = |args: &str| format!("kubectl exec app -- psql {args} -tc 'select 6*7'");
    let mut terminal = check(POSTGRES, "Running", "");
    terminal.fails(&psql("-U shop -d postgres"), "FATAL:  role \"shop\" does not exist");
    terminal.fails(&psql(""), "FATAL:  role \"root\" does not exist");
    terminal.succeeds("kubectl logs app", "FATAL:  role \"shop\" does not exist");

    terminal.succeeds(&psql("-U postgres -c 'create user shop'"), "42");
    terminal.succeeds(&psql("-U shop -d postgres"), "42");
    terminal.succeeds("kubectl exec app -- createuser -U postgres stock", "");
    terminal.succeeds(&psql("-U stock -d postgres"), "42");
    terminal.succeeds("kubectl exec app -- sh -c 'su postgres; psql -tc \"select 6*7\"'", "42");

    let mut terminal = start_with(POSTGRES, early());
    terminal.succeeds(&psql("-U shop -d postgres"), "42");
    terminal.succeeds(&psql(""), "42");
    terminal.succeeds("docker run -d --name db -e POSTGRES_PASSWORD=x postgres:17; sleep 30", "");
    terminal.succeeds("docker exec db psql -tc 'select 6*7'", "42");
}

#[test]
fn the_tools_of_postgres_run_their_statements() {
    let run = |line: &str| format!("kubectl exec app -- {line}");
    let query = run("psql -U postgres shop -tc 'select 6*7'");
    let mut terminal = check(POSTGRES, "Running", "");
    terminal.succeeds(&run("createuser -U postgres stock"), "");
    terminal.fails(&run("createuser -Upostgres stock"), "role \"stock\" already exists");

    terminal.succeeds(&run("createdb -U postgres shop -O stock"), "-O of createdb isn't simulated");
    terminal.fails(&run("createdb --username=postgres shop"), "database \"shop\" already exists");
    terminal.succeeds(&query, "42");

    terminal.succeeds(&run("dropdb -U postgres shop"), "");
    terminal.fails(&run("dropdb -U postgres shop"), "database \"shop\" does not exist");
    terminal.succeeds(&run("dropdb -U postgres --if-exists shop"), "");

    let mut terminal = start_with(POSTGRES, early());
    terminal.succeeds(&run("sh -c 'createdb shop && createdb shop'"), "");
    terminal.fails(&query, "database \"shop\" does not exist");
}

#[test]
fn a_subcommand_that_is_not_simulated_says_so() {
    let mysql = "image: mysql, env: [{name: MYSQL_ALLOW_EMPTY_PASSWORD, value: all}]";
    for (fields, line) in [
        ("image: rabbitmq", "rabbitmqctl authenticate_user orders wrong"),
        ("image: rabbitmq", "rabbitmq-diagnostics -q cluster_status"),
        ("image: rabbitmq", "rabbitmq-plugins list"),
        ("image: zookeeper", "zkCli.sh getAcl /"),
        ("image: quay.io/coreos/etcd:v3.5.0", "etcdctl member add other"),
        ("image: httpd", "apachectl -k graceful"),
        ("image: httpd", "apachectl graceful"),
        ("image: stefanprodan/podinfo", "podcli version"),
        ("image: hashicorp/vault", "vault login wrong"),
        ("image: cassandra", "nodetool repair"),
        ("image: cassandra", "cqlsh -e help"),
        (mysql, "mysqladmin create shop"),
    ] {
        let mut terminal = start_with(fields, Releases::default());
        terminal.cluster.run_for(Duration::mins(1));
        terminal.succeeds(&format!("kubectl exec app -- {line}"), "isn't simulated");
    }
}

#[test]
fn the_status_of_zookeeper_reports_whether_it_responds() {
    let status = "kubectl exec app -- zkServer.sh status";
    check("image: zookeeper", "Running", "").succeeds(status, "the server responds");
    check("image: zookeeper, command: [sleep, 1d]", "Running", "").fails(status, "not running");
}

#[test]
fn the_health_checks_of_rabbitmq_report_whether_it_responds() {
    let mut running = check("image: rabbitmq", "Running", "");
    let mut stopped = check("image: rabbitmq, command: [sleep, 1d]", "Running", "");
    for (line, output) in [
        ("rabbitmq-diagnostics -q -t 5 ping", "Ping succeeded"),
        ("rabbitmq-diagnostics -q check_running", "the node responds"),
        ("rabbitmqctl status", "the node responds"),
    ] {
        running.succeeds(&format!("kubectl exec app -- {line}"), output);
        stopped.fails(&format!("kubectl exec app -- {line}"), "unable to perform an operation");
    }
}

#[test]
fn a_line_break_is_part_of_the_name_of_a_role_or_a_database() {
    let mysql = r#"image: mysql, env: [{name: MYSQL_ROOT_PASSWORD, value: pear}, {name: MYSQL_DATABASE, value: "shop\n"}]"#;
    for (fields, client, error) in [
        (postgres_with_line_break("POSTGRES_USER", "shop"), "psql -U shop -c", "role \"shop\""),
        (
            postgres_with_line_break("POSTGRES_DB", "shop"),
            "psql -U postgres shop -c",
            "database \"shop\"",
        ),
        (mysql.to_string(), "mysql -ppear shop -e", "Unknown database 'shop'"),
    ] {
        let query = format!("kubectl exec app -- {client} 'select 6*7'");
        check(&fields, "Running", "").fails(&query, error);
        start_with(&fields, early()).succeeds(&query, "42");
    }
}

#[test]
fn the_entrypoint_exists_whatever_its_arguments() {
    let script = |text: &str| format!("image: redis, command: [sh, -c, \"{text}\"]");
    check(&script("echo port 7000 > a.conf; docker-entrypoint.sh a.conf"), "Running", "Ready to");
    check(&script("docker-entrypoint.sh redis-servr"), "Error", "redis-servr: not found");
    check("image: redis, command: [--help]", "StartError", "\"--help\": executable file not found");
}

#[test]
fn only_a_program_that_is_known_to_be_missing_fails() {
    check("image: mongo:4.4, command: [numactl, -i, all, mongod]", "Running", "Waiting for conn");
    check("image: postgres, command: [pgbench]", "Completed", "assumes that it has pgbench");
    for program in ["postgress", "sx", "redis-server", "/app/run", "backup.sh"] {
        check(&format!("image: postgres, command: [{program}]"), "StartError", "");
    }
}

#[test]
fn an_unknown_variant_is_refused_or_assumed() {
    check("image: nginx:1.27-typo", "0/1", "not found");
    check("image: redis:7-typo", "Running", "assumes that the tag 7-typo exists");
    check("image: valkey/valkey:9.1.0-alpin", "Running", "assumes that the tag 9.1.0-alpin exists");
}

#[test]
fn valkey_reports_its_own_name_and_version() {
    let mut terminal = check("image: valkey/valkey:9.1-alpine", "Running", "Valkey is starting");
    terminal.succeeds("kubectl exec app -- valkey-cli info", "valkey_version:9.1.0");
    terminal.succeeds("sleep 2; kubectl get events", "doesn't know its replicas");
}

#[test]
fn a_refusal_lists_each_open_port_once() {
    for fields in ["args: [--port, \"6380\"]", "command: [sh, -c, exec redis-server --port 6380]"] {
        let mut terminal = check(&format!("image: redis, {fields}"), "Running", "");
        let (_, ip) = terminal.run("kubectl get pod app -o jsonpath='{.status.podIP}'");
        let trace = terminal.cluster.ask("node-1", &format!("tcp://{}:6379", ip.trim())).unwrap();

        let expected = network::Refusal::ClosedPort { port: 6379, open: vec![6380] };
        assert_eq!(trace.refusal.as_deref(), Some(&expected));
    }
}

#[test]
fn a_redis_replica_names_the_primary_that_times_out() {
    let mut terminal =
        check(r#"image: redis, args: [--replicaof, 10.244.99.9, "6380"]"#, "Running", "");
    let error = "at 10.244.99.9:6380: Connection timed out";
    terminal.succeeds("kubectl exec app -- redis-cli get a 2>&1 | cat", error);
    terminal.succeeds("kubectl exec app -- redis-cli -p 1 get a 2>&1 | cat", "at localhost:1:");
}

#[test]
fn an_assumption_names_the_query_that_a_probe_failed_on() {
    let probe = r#"{exec: {command: [sh, -c, "redis-cli role | grep -q other"]}}"#;
    check(&format!("image: redis, readinessProbe: {probe}"), "1/1", "used the query role,");
}

#[test]
fn a_redis_replica_says_that_it_needs_its_primary() {
    let mut terminal = check("image: redis, args: [--replicaof, leader, \"6379\"]", "Running", "");
    terminal.succeeds("kubectl exec app -- redis-cli get a 2>&1 | cat", "at leader:6379");
    terminal.succeeds("sleep 2; kubectl get events", "keeps no copy of the data");
}

#[test]
fn the_commands_of_earlier_releases_keep_their_results() {
    let nginx = format!("image: nginx:1.27-typo, {NO_CAPABILITIES}, {}", mount("/usr/sbin"));
    for fields in [nginx.as_str(), "image: redis, command: [--port=7000]"] {
        start_with(fields, early()).succeeds("kubectl get pod app", "Running");
    }
}

#[test]
fn wordpress_keeps_its_posts_in_the_database() {
    let database = "image: mysql:8, env: [{name: MYSQL_ROOT_PASSWORD, value: pear}]";
    let mut terminal = check(database, "Running", "");

    // The older image creates the database.
    for tag in ["4.8", "6"] {
        let run = format!(
            "kubectl run blog --image=wordpress:{tag} --env=WORDPRESS_DB_USER=root --env=WORDPRESS_DB_PASSWORD=pear \
             --env=WORDPRESS_DB_HOST=$(kubectl get pod app -o jsonpath='{{.status.podIP}}'); sleep 20"
        );
        terminal.succeeds(&run, "created");
        let curl = "kubectl exec blog -- curl -sL localhost";
        terminal.succeeds(curl, "This page is a stand-in");
        terminal
            .succeeds(&format!("{curl}/wp-admin/post-new.php?title=%3C%22{tag}"), "&lt;&quot;4.8");
        terminal.succeeds("kubectl delete pod blog", "deleted");
    }
}
