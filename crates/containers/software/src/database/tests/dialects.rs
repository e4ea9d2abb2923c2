//! SQL that a real database refuses or enforces is refused or reported here.

use shell::files::Tree;

use crate::database::DbProtocol::{self, Mysql, Postgres};
use crate::database::{Question, Store};
use crate::testing::{log_of, with_request_context};

const SETUP: &str = "create user ann; \
    create table t (id serial primary key, code int unique, n int, done boolean, due timestamp); \
    insert into t (code, n, done) values (1, 1, true)";

/// Returns the output of a query, followed by the server's notes.
fn run(speaks: DbProtocol, user: &str, text: &str, is_early: bool) -> String {
    let store = Store { speaks, folder: "/data".into(), set: vec!["database shop".into()] };
    let question = |user: &str, text: &str| Question {
        user: user.into(),
        text: text.into(),
        database: "shop".into(),
        bare: true,
        quiet: true,
        ..Question::default()
    };

    with_request_context(&mut Tree::new(), |cx| {
        if is_early {
            cx.compat = cx.compat.without(compat::Change::StrictSql);
        }
        assert_eq!(store.answer(&question("", SETUP).write(), cx).unwrap(), "");
        store.answer(&question(user, text).write(), cx).unwrap() + &cx.unenforced.concat()
    })
}

/// Checks a statement's error or note, and that it has no error as a command of an earlier release.
#[track_caller]
fn check(speaks: DbProtocol, text: &str, expected: &str) {
    let output = run(speaks, "", text, false);
    assert!(output.contains(expected), "{output}");

    let early = run(speaks, "", text, true);
    assert!(!early.contains("ERROR"), "{early}");
}

#[test]
fn each_database_refuses_the_dialect_of_the_other() {
    check(Postgres, "create table u (id int AUTO_INCREMENT)", "near \"AUTO_INCREMENT\"");
    check(Postgres, "create table u (due datetime)", "type \"datetime\" does not exist");
    check(Postgres, "select * from `t`", "near \"`\"");
    check(Postgres, "select ifnull(n, 0) from t", "function ifnull(integer, integer) does not");
    check(Postgres, "select n from t limit 0, 1", "LIMIT #,#");
    check(Mysql, "delete from t returning id", "near 'returning id'");
    check(Mysql, "create table u (name varchar)", "ERROR 1064");
    check(Mysql, "select random()", "FUNCTION shop.random does not exist");
}

#[test]
fn types_and_names_must_match() {
    check(Postgres, "select n from t where done = 1", "operator does not exist: boolean = integer");
    check(
        Postgres,
        "update t set done = 0",
        "is of type boolean but expression is of type integer",
    );
    check(
        Postgres,
        "create table u (\"aB\" int); select aB from u",
        "column \"ab\" does not exist",
    );
    check(Mysql, "update t set due = '2026-01-02T03:04:05.000Z'", "Incorrect datetime value");
}

#[test]
fn on_conflict_covers_only_a_key_that_it_names() {
    check(Postgres, "insert into t (n) values (1) on conflict (n) do nothing", "no unique");
    check(Postgres, "insert into t (code) values (1) on conflict (id) do nothing", "t_code_key");
}

#[test]
fn an_ungrouped_column_fails_whatever_the_rows_are() {
    check(Postgres, "select n, done from t group by n", "\"t.done\" must appear in the GROUP BY");
    check(Mysql, "select * from t group by n", "ERROR 1055");
}

#[test]
fn a_user_can_be_created_only_once() {
    check(Postgres, "create role ann login", "role \"ann\" already exists");
    check(Mysql, "create user 'ann'@'%'", "ERROR 1396 (HY000) at line 1: Operation CREATE USER");
    check(Mysql, "create user root@localhost", "failed for 'root'@'localhost'");
    check(Mysql, "create user ann@'db'; create user 'ann'@db", "failed for 'ann'@'db'");

    for text in ["create user if not exists ann", "create user 'ann'@'localhost'"] {
        assert_eq!(run(Mysql, "", text, false), "", "{text}");
    }
}

#[test]
fn the_name_of_a_dropped_or_renamed_user_is_free() {
    for (speaks, removal) in [
        (Mysql, "drop user if exists bob, 'ann'@'%'"),
        (Postgres, "drop role ann"),
        (Postgres, "alter role ann rename to bob"),
    ] {
        let output = run(speaks, "", &format!("{removal}; create user ann"), false);
        assert!(!output.contains("ERROR") && output.contains("still accepts"), "{output}");
    }
}

#[test]
fn mongodb_logs_the_reason_for_a_rejected_login() {
    let set = vec!["user root pear".into()];
    let store = Store { speaks: DbProtocol::Documents, folder: "/data".into(), set };
    let text = "\u{1e}driver{\"isLogin\":true}".into();
    let question = Question { user: "ann".into(), text, ..Question::default() };

    let log = log_of(|cx| {
        store.answer(&question.write(), cx).unwrap();
    });
    assert!(log.ends_with(r#""error":"UserNotFound"}}"#), "{log}");
}

#[test]
fn what_is_not_enforced_is_reported() {
    check(Postgres, "select n from t for update", "takes no locks");
    check(Postgres, "insert into t (id) values (2)", "after the highest ID");
    check(Mysql, "\u{1e}driver{}", "allowPublicKeyRetrieval");
    assert!(run(Postgres, "ann", "select n from t", false).contains("doesn't check privileges"));
}

#[test]
fn correct_sql_gets_no_error_and_no_note() {
    for text in [
        "select n from t group by id",
        "select t.n as m from t group by m",
        "select n from t where done = '1' and '`' <> 'auto_increment' group by 1",
        "insert into t (code) values (1) on conflict (code) do update set n = 1 returning n",
    ] {
        assert_eq!(run(Postgres, "", text, false), "1\n", "{text}");
    }
}
