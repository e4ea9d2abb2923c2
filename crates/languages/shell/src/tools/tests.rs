//! Checks the output of the text tools.

use super::*;

/// Checks a command's output for an input. A nonzero exit status is appended in parentheses.
fn check(line: &str, stdin: &str, want: &str) {
    let words = words(line);
    let words: Vec<&str> = words.iter().map(String::as_str).collect();
    let read = |path: &str| match path {
        "-" => Some(stdin.to_string()),
        "list" => Some("pear 3\nfig 12\napple 3\n".to_string()),
        _ => None,
    };
    let done = run(words[0], &words[1..], &read).expect("there is such a program");
    let end = if done.status == 0 { String::new() } else { format!("({})", done.status) };
    assert_eq!(format!("{}{}{end}", done.out, done.err), want, "{line}");
}

/// Splits a command line at spaces outside single quotes.
fn words(line: &str) -> Vec<String> {
    let (mut words, mut quoted, mut open) = (vec![String::new()], false, false);
    for c in line.chars() {
        match c {
            '\'' => (quoted, open) = (!quoted, true),
            ' ' if !quoted => {
                if open || !words.last().expect("one").is_empty() {
                    words.push(String::new());
                }
                open = false;
            }
            c => words.last_mut().expect("one").push(c),
        }
    }
    words
}

const PODS: &str = "NAME    READY   STATUS    RESTARTS\nweb-1   1/1     Running   0\nweb-2   0/1     Pending   3\ndb-0    1/1     Running   12\n";

#[test]
fn head_and_tail_take_lines_and_bytes() {
    check("head -2", "a\nb\nc\n", "a\nb\n");
    check("head -n -1", "a\nb\nc\n", "a\nb\n");
    check("tail -1", "a\nb\nc\n", "c\n");
    check("tail -n +2", "a\nb\nc\n", "b\nc\n");
    check("head -c 3", "äbc", "äb");
    check(
        "tail -n1 list gone",
        "",
        "==> list <==\napple 3\ntail: gone: No such file or directory\n(1)",
    );
}

#[test]
fn wc_counts() {
    check("wc -l", "a\nb\n", "2\n");
    check("wc", "a b\n", "      1       2       4\n");
    check("wc -w list", "", "6 list\n");
}

#[test]
fn grep_finds_lines() {
    check("grep web", PODS, "web-1   1/1     Running   0\nweb-2   0/1     Pending   3\n");
    check("grep -vc Running", PODS, "2\n");
    check("grep -Eo '^(web|db)-[0-9]'", PODS, "web-1\nweb-2\ndb-0\n");
    check("grep -in PENDING", PODS, "3:web-2   0/1     Pending   3\n");
    check("grep -A1 web-2", PODS, "web-2   0/1     Pending   3\ndb-0    1/1     Running   12\n");
    check("grep -w web", "webs\na web b\n", "a web b\n");
    check("grep -q nobody", PODS, "(1)");
    check("grep -F 1/1 -c", PODS, "2\n");
    check("grep -e fig -e pear list", "", "pear 3\nfig 12\n");
    check("grep '['", "x", "grep: Unmatched [, [^, [:, [., or [=\n(2)");
}

#[test]
fn sort_and_uniq_order_and_count() {
    check("sort -u", "b\na\nb\n", "a\nb\n");
    check("sort -k2 -n -r list", "", "fig 12\npear 3\napple 3\n");
    check("sort -t: -k2,2n -k1,1", "b:2\na:10\na:2\n", "a:2\nb:2\na:10\n");
    check("sort -h", "1Gi\n900Mi\n2K\n", "2K\n900Mi\n1Gi\n");
    check("sort -V", "v1.10\nv1.9\n", "v1.9\nv1.10\n");
    check("uniq -c", "a\na\nb\n", "      2 a\n      1 b\n");
    check("uniq -d", "a\na\nb\n", "a\n");
}

#[test]
fn cut_and_tr_take_and_change_characters() {
    check("cut -d: -f1,3", "a:b:c\nd\n", "a:c\nd\n");
    check("cut -c2-3", "abcd\n", "bc\n");
    check("tr a-z A-Z", "web\n", "WEB\n");
    check("tr -d '\\n'", "a\nb\n", "ab");
    check("tr -s ' '", "a   b\n", "a b\n");
    check("tr ' ' '\\n'", "a b\n", "a\nb\n");
}

#[test]
fn sed_edits_lines() {
    check("sed 's/Running/up/; s/Pending/down/'", "Running Pending\n", "up down\n");
    check("sed -n 2p", "a\nb\n", "b\n");
    check(r"sed '/a/a\  b: 1'", "a\n", "a\n  b: 1\n");
    check(r"sed 'i \ \ b\nc'", "a\n", "  b\nc\na\n");
    check("sed 'a\\\n  b\\\n  c'", "a\n", "a\n  b\n  c\n");
    check("sed '1,2c   x'", "a\nb\nc\n", "x\nc\n");
    check("sed 0,/a/s/a/b/", "a\na\n", "b\na\n");
    check("sed s/a/b/10", "aaaaaaaaaaa\n", "aaaaaaaaaba\n");
    check("sed -s -n '$p' - list", "a\n", "a\napple 3\n");
    check("sed 1d", "a\nb\n", "b\n");
    check("sed -E 's/([a-z]+)-([0-9]+)/\\2-\\1/g'", "web-1 db-22\n", "1-web 22-db\n");
    check("sed 's#/#:#g'", "a/b/c\n", "a:b:c\n");
    check("sed '/b/,$d'", "a\nb\nc\n", "a\n");
    check("sed '/b/!d'", "a\nb\nc\n", "b\n");
    check("sed '$ s/c/d/;2{s/b/x/;p}'", "a\nb\nc\n", "a\nx\nx\nd\n");
    check("sed 's/a'", "a\n", "sed: -e expression #1, char 3: unterminated `s' command\n(1)");
    let done = run("sed", &["-i", "s/fig/plum/", "list"], &|_| Some("fig\n".into()));
    assert_eq!(done.expect("sed").files, [("list".to_string(), "plum\n".to_string())]);
}

#[test]
fn awk_picks_fields_and_sums() {
    check("awk '{print $1,$3}'", "a b c\n", "a c\n");
    check("awk 'NR>1 && $3==\"Running\" {print $1}'", PODS, "web-1\ndb-0\n");
    check(
        "awk '$4 > 2'",
        PODS,
        "NAME    READY   STATUS    RESTARTS\nweb-2   0/1     Pending   3\ndb-0    1/1     Running   12\n",
    );
    check("awk '{s+=$2} END {print s, s/NR}' list", "", "18 6\n");
    check("awk -F/ '{print $NF}'", "a/b/c\n", "c\n");
    check(
        "awk '/web/ {n[$3]++} END {for (k in n) print k \": \" n[k]}'",
        PODS,
        "Pending: 1\nRunning: 1\n",
    );
    check("awk 'BEGIN {printf \"%-5s|%03d|%.1f\\n\", \"ab\", 7, 2.55}'", "", "ab   |007|2.5\n");
    check(
        "awk '{gsub(/a/, \"o\"); print toupper(substr($0, 2)), length($0)}'",
        "banana\n",
        "ONONO 6\n",
    );
    check("awk -v n=2 'NR==n {print; exit}'", "a\nb\nc\n", "b\n");
    check("awk '{ if ($1 % 2) print \"odd\"; else print \"even\" }'", "1\n2\n", "odd\neven\n");
}

#[test]
fn awk_reports_limits_and_errors() {
    check(
        "awk 'BEGIN { while (1) i++ }'",
        "",
        "awk: the program exceeded the simulator's limit on steps or size\n(2)",
    );
    check(
        "awk 'function f() { f() } BEGIN { f() }'",
        "",
        "awk: the program exceeded the simulator's limit on steps or size\n(2)",
    );
    check(
        "awk 'BEGIN { \"date\" | getline now }'",
        "",
        "awk: reading from a command is not supported in the simulator\n(2)",
    );
    check("awk '{print $1'", "a\n", "awk: unexpected end of program\n(2)");
}

const LIST: &str = r#"{"items":[{"metadata":{"name":"b","labels":{"app":"web"}},"spec":{"n":2}},{"metadata":{"name":"a"},"spec":{"n":10}}]}"#;

#[test]
fn jq_walks_documents() {
    check("jq -r '.items[].metadata.name'", LIST, "b\na\n");
    check("jq '.items | length'", LIST, "2\n");
    check(
        "jq -c '[.items[] | select(.spec.n > 5) | {name: .metadata.name, n: .spec.n}]'",
        LIST,
        "[{\"name\":\"a\",\"n\":10}]\n",
    );
    check("jq -r '.items | sort_by(.metadata.name)[0].metadata.name'", LIST, "a\n");
    check(
        "jq -r '.items[] | \"\\(.metadata.name)=\\(.metadata.labels.app // \"none\")\"'",
        LIST,
        "b=web\na=none\n",
    );
    check(
        "jq .spec",
        r#"{"spec":{"a":[1,{}],"b":"<x>"}}"#,
        "{\n  \"a\": [\n    1,\n    {}\n  ],\n  \"b\": \"<x>\"\n}\n",
    );
}

#[test]
fn jq_transforms_documents() {
    check(
        "jq -c '.spec.replicas = 3 | del(.status)'",
        r#"{"spec":{"replicas":1},"status":{}}"#,
        "{\"spec\":{\"replicas\":3}}\n",
    );
    check("jq -r '.data | map_values(@base64d) | .k'", r#"{"data":{"k":"aGk="}}"#, "hi\n");
    check("jq -r '.data | to_entries[] | .key + \":\" + .value'", r#"{"data":{"k":"v"}}"#, "k:v\n");
    check(
        "jq -c --arg n b '.items[] | select(.metadata.name == $n) | keys'",
        LIST,
        "[\"metadata\",\"spec\"]\n",
    );
    check("jq 'add / length'", "[1,2]", "1.5\n");
    check("jq .a", "{\"a\":1}{\"a\":2}", "1\n2\n");
    check("jq .a", "[]", "jq: error (at <stdin>:0): Cannot index array with \"a\"\n(5)");
}

#[test]
fn small_tools_match_coreutils() {
    check("base64", "hello\n", "aGVsbG8K\n");
    check("base64 -d", "aGVsbG8K", "hello\n");
    check("base64", &base::bytes::text(&[0xde, 0xad, 0xbe, 0xef]), "3q2+7w==\n");
    check("seq 3", "", "1\n2\n3\n");
    check("seq -w 8 2 10", "", "08\n10\n");
    check("basename /a/b.yaml .yaml", "", "b\n");
    check("dirname /a/b", "", "/a\n");
    check("column -t", "a bb\nccc d\n", "a    bb\nccc  d\n");
    check("paste -sd,", "a\nb\n", "a,b\n");
    check("tac", "a\nb\n", "b\na\n");
    check("nl", "a\n", "     1\ta\n");
    check(
        "wc --nope",
        "",
        "wc: unrecognized option: nope\nIn the simulator, wc supports -l -w -c -m -L\n(2)",
    );
}

#[test]
fn checksums_match_reference_values() {
    check("md5sum", "abc", "900150983cd24fb0d6963f7d28e17f72  -\n");
    check("sha1sum", "abc", "a9993e364706816aba3e25717850c26c9cd0d89d  -\n");
    check(
        "sha256sum",
        "abc",
        "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad  -\n",
    );
    check(
        "md5sum -c",
        "00  list\n",
        "list: FAILED\nmd5sum: WARNING: 1 of 1 computed checksums did NOT match\n(1)",
    );
}

#[test]
fn bytes_are_shown_one_by_one() {
    check("od -c", "hi\n", "0000000   h   i  \\n\n0000003\n");
    check("od -An -tx1", "ä", " c3 a4\n");
    check("xxd", "hi\n", "00000000: 6869 0a                                  hi.\n");
    check("xxd -r -p", "68 69\n", "hi");
    check(
        "hexdump -C",
        "123456789\n",
        "00000000  31 32 33 34 35 36 37 38  39 0a                    |123456789.|\n0000000a\n",
    );
    check("strings", "ab\0token\x01", "token\n");
}

#[test]
fn files_are_compared() {
    let other = "pear 3\nfig 13\napple 3\n";
    check(
        "diff list -",
        other,
        "--- list\n+++ -\n@@ -1,3 +1,3 @@\n pear 3\n-fig 12\n+fig 13\n apple 3\n(1)",
    );
    check("diff list list", "", "");
    check("diff list gone", "", "diff: gone: No such file or directory\n(2)");
    check("cmp list -", other, "list - differ: char 13, line 2\n(1)");
    check("comm -12 list -", "pear 3\n", "pear 3\n");
    check("fold -w 2", "abcde\n", "ab\ncd\ne\n");
}

#[test]
fn grep_reports_a_match_from_its_keep_mark() {
    check(r"grep -oP 'nginx:\K[0-9.]+'", "nginx:1.27 nginx:2\n", "1.27\n2\n");
    check(r"grep -oP 'a\\K'", "a\\K\n", "a\\K\n");
}

#[test]
fn seq_is_exact() {
    check(
        "seq 9223372036854775806 9223372036854775807",
        "",
        "9223372036854775806\n9223372036854775807\n",
    );
    check("seq -s , -0.2 0.1 0.1", "", "-0.2,-0.1,0.0,0.1\n");
    check("seq -w 10 -4 1", "", "10\n06\n02\n");
    check("seq 2 5 1", "", "");
    check("seq 1e12", "", "seq: output too large (the limit is 8 MiB)\n(1)");
}

#[test]
fn grep_follows_backreferences() {
    let unready = "NAME    READY   STATUS    RESTARTS\nweb-2   0/1     Pending   3\n";
    check(r"grep -Ev '([0-9]+)/\1'", PODS, unready);
    check(r"grep -Pv '\s+([1-9]+[\d]*)\/\1\s+'", PODS, unready);
    check(r"grep -Ew '([[:digit:]]+)/\1'", "1/10\n11/1\n10/10\n", "10/10\n");
    check(r"grep -o '\(.\)\1\{1,2\}'", "aüüb cccc\n", "üü\nccc\n");
    check(r"grep -Eix '(a|bc)(x*)\2\1'", "bcBC\naxa\naxxa\n", "bcBC\naxxa\n");
    check(r"grep -oP 'a\K(.)\1$'", "abb acc\n", "cc\n");
    check(r"grep -E '(a)\1\\1'", "aa\\1\naaa\n", "aa\\1\n");
    check(r"grep -E '(a)\2'", "aa\n", "grep: Invalid back reference\n(2)");
}

#[test]
fn the_work_for_backreferences_is_limited() {
    let error = "grep: the backreferences need more work than the simulator allows\n(2)";
    check(r"grep -E '(a*)*\1b'", &"a".repeat(100), error);
}
