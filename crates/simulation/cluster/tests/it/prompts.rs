//! Tests what a user does at a shell's prompt: confirmations, passwords, completion, history and aliases.

use base::Duration;
use cluster::{Cluster, Command, Config};

use crate::terminal::Terminal;

/// Lines that open a shell on the workstation, on a node, in a Pod and in a local container.
const SHELLS: [&str; 4] = [
    "bash",
    "ssh node-1",
    "kubectl run web --image=nginx; sleep 10; kubectl exec -it web -- bash",
    "docker run -it busybox",
];
const MYSQL: &str =
    "kubectl run db --image=mysql:8.4 --port=3306 --expose --env=MYSQL_ROOT_PASSWORD=swordfish";
const POSTGRES: &str =
    "kubectl run db --image=postgres:17 --port=5432 --expose --env=POSTGRES_PASSWORD=swordfish";

/// A session that a user watches.
struct User {
    cluster: Cluster,
    session: usize,
}

impl User {
    fn start(terminal: &Terminal, line: &str) -> User {
        let mut cluster = terminal.cluster.clone();
        let session = cluster.sessions();
        cluster.command(Command::Terminal(line.into()));
        User { cluster, session }
    }

    /// Lets time pass, and checks the new output.
    #[track_caller]
    fn sees(&mut self, expected: &str) -> &mut User {
        for _ in 0..80 {
            self.cluster.run_for(Duration::millis(250));
            if let Some(report) = self.cluster.presence_report(self.session) {
                self.cluster.command(report);
            }
        }

        let text: String =
            self.cluster.take_printed().into_iter().map(|output| output.text).collect();
        let text = text.replace('\r', "");
        assert!(
            text.contains(expected) && !text.contains("swordfish"),
            "no {expected:?} in {text:?}"
        );
        self
    }

    fn types(&mut self, line: &str) -> &mut User {
        self.cluster.command(self.cluster.typed(self.session, &format!("{line}\n")));
        self
    }

    #[track_caller]
    fn completes(&self, line: &str, expected: &str) {
        let found = self.cluster.complete_input(self.session, line);
        let lines: Vec<String> = found
            .choices
            .iter()
            .map(|(word, _)| format!("{}{word}", &line[..found.from]))
            .collect();
        assert_eq!(lines.join(","), expected, "in {:?}", self.cluster.log()[0]);
    }
}

fn terminal() -> Terminal {
    Terminal::new(Config { nodes: 1, ..Config::default() })
}

fn with_database(line: &str) -> Terminal {
    let mut terminal = terminal();
    terminal.succeeds(line, "created");
    terminal.cluster.run_for(Duration::secs(90));
    terminal
}

#[test]
fn file_tools_ask_in_every_shell_and_replay_the_same() {
    for shell in SHELLS {
        let mut user = User::start(&terminal(), shell);
        user.sees("")
            .types("mkdir -p /tmp/d; cd /tmp/d; echo 1 >a; echo 2 >b; echo 3 >c; rm -i a b");
        user.sees("rm: remove 'a'? ").types("y").sees("rm: remove 'b'? ").types("n");
        user.types("cp -i b c; cat *").sees("cp: overwrite 'c'? ").types("").sees("\n2\n3\n");
        user.types("mv -i b c; echo * $(cat c)")
            .sees("mv: overwrite 'c'? ")
            .types("y")
            .sees("\nc 2\n");
        user.types("cat > e").types("typed").sees("typed");
        user.cluster.command(user.cluster.typed(user.session, "\u{4}"));

        let mut cluster = Cluster::new(user.cluster.config().clone());
        cluster.replay(user.cluster.log());
        User { cluster, ..user }.types("echo * $(cat c)").sees("\nc e 2\n");
    }
}

#[test]
fn answers_can_come_from_a_pipe() {
    let mut terminal = terminal();
    terminal.succeeds(
        "mkdir -p d/e; touch d/a d/e/b; printf 'y\\nn\\ny\\ny\\ny\\n' | rm -ri d",
        "descend",
    );
    terminal.prints("echo d/*", "d/a");
    terminal.prints("rm -if d/a </dev/null; echo d/*", "d/*");
    terminal.fails("yes | rm -i missing", "No such file");
}

#[test]
fn scripts_and_earlier_logs_are_never_asked() {
    let mut terminal = with_database(MYSQL);
    terminal.succeeds("touch a; rm -i a; echo $? a*", "2 a");
    terminal.fails("kubectl exec -it db -- mysql -p -e 'select 1'", "(using password: NO)");

    let mut user = User::start(&terminal, "kubectl exec -it db -- bash");
    user.sees("").types("touch /tmp/a; rm -i /tmp/a").types("echo $? /tmp/a*").sees("2 /tmp/a\n");

    user.cluster.set_releases(cluster::Releases::only(cluster::Release::R5));
    user.types("mysql -p").types("select 1;").sees("(using password: NO)");
}

#[test]
fn mysql_logs_in_before_its_welcome() {
    let mut terminal = with_database(MYSQL);
    for flag in ["-pwrong", "-uroot"] {
        let (status, text) = terminal.run(&format!("kubectl exec -it db -- mysql {flag}"));
        assert!(status == 1 && text.starts_with("ERROR 1045"), "{text}");
    }
}

#[test]
fn mysql_asks_for_a_password() {
    let terminal = with_database(MYSQL);
    for line in [
        "kubectl exec -it db -- mysql -u root -p",
        "kubectl exec -it db -- mysql --password -u root",
        "kubectl run client -it --restart=Never --image=mysql:8.4 -- mysql -h db -p",
    ] {
        let mut user = User::start(&terminal, line);
        user.sees("Enter password: ")
            .types("swordfish")
            .sees("mysql> ")
            .types("select 6*7;")
            .sees("42");
    }

    let mut user = User::start(&terminal, "kubectl exec -it db -- bash");
    user.sees("").types("mysql -p").sees("Enter password: ").types("wrong").sees("Access denied");
    user.types("echo 'select 6*7' | mysql -p")
        .sees("Enter password: ")
        .types("swordfish")
        .sees("42");
}

#[test]
fn psql_asks_if_the_server_requires_a_password() {
    let terminal = with_database(POSTGRES);
    let psql = |args: &str| {
        let run = "kubectl run client -it --restart=Never --image=postgres:17 -- psql -U postgres";
        User::start(&terminal, &format!("{run} {args}"))
    };
    let prompt = "Password for user postgres: ";

    psql("-h db -c 'select 6*7'").sees(prompt).types("swordfish").sees("42");
    psql("-h db").sees(prompt).types("wrong").sees("password authentication failed");
    psql("-h db -w -c 'select 1'").sees("no password supplied");
    psql("-h nowhere").sees("not known");

    let mut user = psql("-h db");
    user.sees(prompt)
        .types("swordfish")
        .sees("postgres=# ")
        .types("create database shop;")
        .sees("CREATE");
    user.types("\\c shop").sees("shop=# ").types("select").sees("shop-# ").types("6*7;").sees("42");
}

#[test]
fn every_shell_completes_and_has_its_own_history() {
    for shell in SHELLS {
        let mut user = User::start(&terminal(), shell);
        user.sees("").types("mkdir -p /tmp/data; cd /tmp; touch data/notes").sees("");
        user.completes("ls | whoa", "ls | whoami");
        user.completes("cat /tmp/da", "cat /tmp/data/");
        user.completes("cat <data/n", "cat <data/notes");

        user.types("history | tail -1").sees("    2  history | tail -1\n");
        assert_eq!(user.cluster.shell_history(Some(user.session)).lines.len(), 2);
        user.types("cat <<END").sees("> ");
        assert!(user.cluster.shell_history(Some(user.session)).lines.is_empty());
    }
}

#[test]
fn the_terminal_completes_a_path_wherever_one_can_stand() {
    let mut terminal = terminal();
    terminal.run("touch tls.key");
    for (line, expected) in [
        ("cat ~/tls.k", "~/tls.key"),
        ("sudo cat tls.k", "tls.key"),
        ("kubectl create secret tls web --key tls.k", "tls.key"),
        ("kubectl create secret tls web --key=tls.k", "tls.key"),
    ] {
        let choices = terminal.cluster.complete(line).choices;
        assert_eq!(choices, [(expected.into(), String::new())], "{line}");
    }
}

#[test]
fn a_node_has_its_own_startup_files() {
    let mut terminal = terminal();
    terminal.run("echo \"alias kg='kubectl get'\" | ssh node-1 'cat >> ~/.bashrc'");

    let mut user = User::start(&terminal, "ssh node-1");
    user.sees("# ").completes("kg nodes no", "kg nodes node-1");
    user.completes("sudo systemc", "sudo systemctl");
    user.completes("sudo systemctl rest", "sudo systemctl restart");
    user.completes("systemctl restart ku", "systemctl restart kubelet");
    user.completes(
        "ssh node-1 sudo systemctl stop co",
        "ssh node-1 sudo systemctl stop containerd",
    );

    let edit = user.types("vim +3 -c 'set nu' a").cluster.take_edits().remove(0);
    assert_eq!(edit.rc_name, format!("node-1:{}/.vimrc", kubectl::kubeconfig::HOME));
    assert_eq!(edit.commands, ["3", "set nu"]);
}

#[test]
fn history_skips_repeated_and_indented_lines() {
    let mut terminal = terminal();
    for line in ["echo a", "echo a", " echo b"] {
        terminal.run(line);
    }
    terminal.prints("history | xargs", "1 echo a 2 history | xargs");
    terminal.prints("history -c; history | wc -l", "0");
}

#[test]
fn exam_setup_works_as_typed() {
    let mut terminal = terminal();
    for (line, output) in [
        (
            "echo 'source <(kubectl completion bash)' >> ~/.bashrc; . ~/.bashrc; grep -c . ~/.bashrc",
            "1",
        ),
        ("source <(kubectl completion bash); alias a='echo a' b='a b'; b c", "a b c"),
        (". /etc/bash_completion && kubectl completion bash >/etc/bash_completion.d/kubectl", ""),
        ("alias sudo='sudo '; sudo b", "a b"),
        ("alias v='V=3 printenv'; v V", "3"),
        ("alias seq='seq 2'; \\seq 1", "1"),
        ("alias a", "alias a='echo a'"),
    ] {
        terminal.prints(line, output);
    }

    for line in ["set -o vi", "PS1='> '", "complete -W 'a b' c"] {
        terminal.succeeds(line, "no effect here");
    }
    terminal.fails("tmux", "split the terminal");
}

#[test]
fn top_exits_after_its_iterations() {
    terminal().prints("{ top -n1; top -n 2 -d 1; } | grep -c ^Mem", "3");
}

#[test]
fn openssl_asks_for_the_subject() {
    let line = "openssl req -new -nodes -newkey rsa:2048 -keyout k | openssl req -noout -subject";
    let mut user = User::start(&terminal(), line);

    user.sees("Country Name (2 letter code) [AU]:").types("DEU").sees("String too long");
    for (answer, next) in [
        ("DE", "State or Province Name"),
        (".", "Locality Name"),
        ("", "Organization Name"),
        ("it's $dev", "Organizational Unit Name"),
        ("", "Common Name"),
        ("ann", "Email Address"),
        ("", "A challenge password"),
        ("", "An optional company name"),
    ] {
        user.types(answer).sees(next);
    }
    user.types("").sees("subject=C = DE, O = it's $dev, CN = ann");
}
