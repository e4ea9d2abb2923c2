//! Builds Dockerfiles, and looks at the results from inside a container.

use cluster::Command;

use crate::docker::terminal;
use crate::terminal::Terminal;

const CONTEXT: [(&str, &str); 7] = [
    ("a.txt", "a\n"),
    ("b.txt", "b\n"),
    ("src/c.txt", "c\n"),
    ("src/debug.log", ""),
    ("src/keep.log", ""),
    ("start.sh", "#!/bin/sh\necho started\nexec \"$@\"\n"),
    (".dockerignore", "# Comment\r\n**/*.log\r\n!src/keep.log\r\n/b.txt\r\nc.txt\r\n"),
];

fn with(dockerfile: &str) -> Terminal {
    let mut terminal = terminal();
    for (name, text) in CONTEXT.into_iter().chain([("Dockerfile", dockerfile)]) {
        terminal
            .cluster
            .command(Command::File { name: format!("app/{name}").into(), text: text.into() });
    }
    terminal
}

/// Checks what a container of the image prints.
#[track_caller]
fn check(dockerfile: &str, expected: &str) {
    let mut terminal = with(dockerfile);
    terminal.succeeds(
        "KEY=hidden docker build -t app --build-arg GIVEN=given --secret id=KEY app",
        "naming to",
    );
    terminal.prints("docker run app", expected);
}

#[test]
fn variables_follow_dockers_scopes_and_quotes() {
    check(
        "ARG TAG=3.22 OUTER=outer\nFROM alpine:${TAG}\nARG TAG GIVEN=default\nENV A=\"x $TAG\" B='$TAG' C=${OUTER:-unset}\n\
         ENV D $GIVEN and ${A:+more}\nRUN echo $GIVEN > /f\nCMD echo $A $B $C $D [$GIVEN] $(cat /f)",
        "x 3.22 $TAG unset given and more [] given",
    );
}

#[test]
fn windows_files_and_continuations_are_read() {
    check(
        "\u{feff}from busybox\r\nrun echo a \\ \r\n# note\r\n\r\n  b > /f\r\ncmd [\"cat\", \"/f\"]\r\n",
        "a b",
    );
    check("# escape=`\nFROM busybox\nCMD echo a `\n b", "a b");
}

#[test]
fn copy_follows_dockerignore_and_its_destination() {
    check(
        "FROM busybox\nWORKDIR /w\nCOPY *.txt missing* ./\nCOPY src lib\nCOPY [\"a.txt\", \"x/renamed\"]\nCOPY --parents src/c.txt p\nCMD find . -type f | sort",
        "./a.txt ./lib/c.txt ./lib/keep.log ./p/src/c.txt ./x/renamed",
    );
}

#[test]
fn heredocs_are_files_and_scripts() {
    check(
        "FROM busybox\nARG V=1\nCOPY <<A <<'B' /d/\n\"$V\"\nA\n$V\nB\nRUN <<EOF\n# comment\necho $V > /d/C\nEOF\n\
         RUN cat <<-EOF > /d/D\n\td\n\tEOF\nRUN <<EOF\n#!/bin/sh\necho e > /d/E\nEOF\nCMD cat /d/*",
        "\"1\" $V 1 d e",
    );
}

#[test]
fn only_the_needed_stages_are_built() {
    check(
        "FROM alpine AS Base\nRUN echo 1 > /one && rm /etc/alpine-release\nFROM base AS broken\nRUN false\nFROM base AS two\nRUN echo 2 > /two\n\
         FROM base\nCOPY --from=two /two /\nCOPY --from=0 /one /three\nCMD cat /one /two /three && test ! -e /etc/alpine-release",
        "1 2 1",
    );
}

#[test]
fn mounts_stay_out_of_the_image() {
    check(
        "FROM alpine\nRUN --mount=type=cache,target=/cache --mount=source=a.txt,target=a --mount=type=secret,id=KEY \\\n\
         cat a /run/secrets/KEY | tee /cache/f > /f\nCMD cat /f /a /cache/f /run/secrets/KEY 2>/dev/null; true",
        "a hidden",
    );
}

#[test]
fn users_own_their_files() {
    let rest = "COPY --chown=app:web --chmod=640 a.txt /\nUSER app\nCMD id -u; id -g; basename $HOME; stat -c '%U:%G %a' /a.txt";
    check(
        &format!("FROM alpine\nRUN addgroup -g 50 -S web && adduser -S app -G web\n{rest}"),
        "100 50 app app:web 640",
    );
    check(
        &format!(
            "FROM debian\nRUN groupadd --gid=50 web && useradd -ms /bin/bash -u 1001 -g web app\n{rest}"
        ),
        "1001 50 app app:web 640",
    );
    check("FROM node:22\nUSER node\nWORKDIR /app\nRUN touch f ~/f\nCMD id -u", "1000");
}

#[test]
fn an_entrypoint_script_gets_the_command() {
    check(
        "FROM nginx\nCOPY start.sh /usr/local/bin/docker-entrypoint.sh\nCMD [\"echo\", \"a\"]\nENTRYPOINT [\"docker-entrypoint.sh\"]",
        "started a",
    );
    check("FROM nginx\nWORKDIR /w\nCOPY start.sh .\nENTRYPOINT [\"./start.sh\"]", "started");
}

#[test]
fn a_change_repeats_only_the_steps_from_there_on() {
    let mut terminal = with("FROM alpine\nCOPY a.txt .\nRUN date > f\nCOPY src src\nRUN true");
    for (change, cached) in [
        ("true", "0"),
        ("touch app/a.txt; date > app/src/debug.log", "4"),
        ("date > app/src/c.txt", "2"),
        ("date > app/a.txt", "0"),
    ] {
        terminal.prints(&format!("{change}; docker build app 2>&1 | grep CACHED | wc -l"), cached);
    }
    terminal.prints("docker images -q | wc -l", "3");
}

#[test]
fn the_program_of_another_language_is_assumed() {
    for dockerfile in [
        "FROM golang:1.24 AS build\nCOPY . .\nRUN go build -o /out/server . && chmod +x /out/server\nFROM scratch\nCOPY --from=build /out/server /\nEXPOSE 90\nCMD [\"/server\"]",
        "FROM maven AS build\nRUN mvn package\nFROM gcr.io/distroless/java21\nCOPY --from=build target/*.jar app.jar\nCMD [\"app.jar\"]",
        "FROM ubuntu\nRUN apt-get update && apt-get install -y python3-pip && rm -rf /var/lib/apt/lists/*\nRUN pip install flask\nCMD [\"flask\", \"run\", \"--host=0.0.0.0\"]",
    ] {
        let mut terminal = with(dockerfile);
        terminal.succeeds("docker build -t app app", "# The simulator doesn't run");
        terminal.succeeds("docker logs $(docker run -dp 80:90 app)", "isn't run");
        terminal.succeeds("curl -s localhost", "stand-in");
    }
}

#[test]
fn mistakes_and_limits_name_their_cause() {
    let doubling = format!("FROM alpine\nENV A=a\n{}", "ENV A=$A$A\n".repeat(40));
    for (dockerfile, error) in [
        ("", "no FROM"),
        ("RUN true", "no build stage"),
        ("FROM alpine\nRUNN true", "line 2: unknown instruction: RUNN"),
        ("FROM alpine\nCOPY --form=a b c", "unknown flag: --form"),
        ("FROM alpine\nRUN <<EOF\ntrue", "unterminated heredoc"),
        ("FROM ngnix", "pull access denied"),
        ("FROM alpine\nCOPY b.txt .", "excluded by .dockerignore"),
        ("FROM alpine\nCOPY ../app/a.txt .", "\"/app/a.txt\": not found"),
        ("FROM alpine\nRUN apt-get update", "exit code: 127"),
        ("FROM alpine\nUSER nobody\nRUN touch /f", "Permission denied"),
        ("FROM alpine\nUSER app\nRUN true", "unable to find user app"),
        ("FROM alpine\nRUN true &&", "exit code: 2"),
        ("FROM alpine\nRUN chmod +x /usr/local/bin/typo", "No such file"),
        ("FROM alpine\nRUN while :; do :; done", "time limit"),
        ("FROM scratch\nRUN true", "/bin/sh: no such file"),
        ("FROM alpine\nRUN while :; do sleep 5; done", "time limit"),
        ("FROM alpine\nRUN dd if=/dev/zero of=f bs=1M count=40", "at most 32 MiB"),
        (&doubling, "limit of 256 KiB"),
    ] {
        with(dockerfile).fails("docker build app", error);
    }
}

#[test]
fn a_system_file_that_the_simulator_lacks_is_no_mistake() {
    check(
        "FROM httpd\nRUN mkdir /usr/src/app && touch /var/run/pid\nCOPY a.txt htdocs\nCMD cat /usr/local/apache2/htdocs/a.txt",
        "a",
    );
    for command in [
        "apk add tzdata && cp /usr/share/zoneinfo/UTC /etc/localtime",
        "sed -i s/a/b/ /etc/apk/repositories",
        "apk add nginx && echo a >> /etc/nginx/nginx.conf",
    ] {
        with(&format!("FROM alpine\nRUN {command}"))
            .succeeds("docker build app", "which the real one may have");
    }
}

#[test]
fn yarn_and_npm_6_install_without_a_package_json() {
    guest_native::install();
    check("FROM node:8\nRUN npm i\nCMD ls /package*.json", "/package-lock.json");
    check("FROM node:22\nRUN yarn install\nCMD echo built", "built");
    with("FROM node:15\nRUN npm i").fails("docker build app", "ENOENT");
    with("FROM node:14\nRUN npm ci").fails("docker build app", "ENOENT");
}

#[test]
fn a_node_image_has_what_npm_installed() {
    guest_native::install();
    let sources = "FROM node:22-slim\nWORKDIR /app\nRUN echo 'console.log(typeof require(\"morgan\"), process.pid == 1)' > main.js\n";
    check(&format!("{sources}RUN npm install morgan\nCMD [\"main.js\"]"), "function true");
    check(&format!("{sources}RUN npm install morgan\nCMD node main.js"), "function false");

    with(&format!("{sources}RUN npm install")).fails("docker build app", "ENOENT");
    with(&format!("{sources}RUN node main.js"))
        .fails("docker build app", "Cannot find module 'morgan'");
}
