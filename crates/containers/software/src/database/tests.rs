//! Tests the simulated databases through their client output.

mod dialects;

use base::Str;
use shell::files::Tree;

use super::{DbProtocol, Question, Store, WORD};
use crate::testing::with_request_context;

fn ask(disk: &mut Tree, speaks: DbProtocol, set: &[&str], question: &Question) -> String {
    let store = Store {
        speaks,
        folder: "/data".into(),
        set: set.iter().map(|line| Str::from(*line)).collect(),
    };
    match with_request_context(disk, |cx| store.answer(&question.write(), cx)) {
        Ok(text) => text.replace(WORD, "!"),
        Err((host, port)) => format!("asks {host}:{port}"),
    }
}

/// Runs statements in order and checks the output of the last one.
fn check(speaks: DbProtocol, database: &str, pretty: bool, lines: &[&str], want: &str) {
    let mut disk = Tree::new();
    let mut last = String::new();
    for text in lines {
        let question = Question {
            pretty,
            talks: pretty,
            database: database.into(),
            text: text.to_string(),
            ..Question::default()
        };
        last = ask(&mut disk, speaks, &["database shop"], &question);
    }
    assert_eq!(last, want, "{lines:?}");
}

#[test]
fn a_quiet_query_returns_no_command_tags() {
    let text = "create table t (a int); insert into t values (7); select a from t".into();
    let question = Question { bare: true, quiet: true, text, ..Question::default() };
    assert_eq!(ask(&mut Tree::new(), DbProtocol::Postgres, &[], &question), "7\n");
}

#[test]
fn redis_stores_strings_lists_sets_and_hashes() {
    let run = |lines: &[&str], want: &str| check(DbProtocol::Keys, "", true, lines, want);
    run(&["set a 'b c'", "get a"], "\"b c\"\n");
    run(&["get a"], "(nil)\n");
    run(&["incr n", "incrby n 4"], "(integer) 5\n");
    run(&["rpush l x y z", "lpop l", "lrange l 0 -1"], "1) \"y\"\n2) \"z\"\n");
    run(&["sadd s b a b", "smembers s"], "1) \"a\"\n2) \"b\"\n");
    run(&["hset h k v", "hget h k"], "\"v\"\n");
    run(&["zadd z 2 b 1 a", "zrange z 0 -1"], "1) \"a\"\n2) \"b\"\n");
    run(&["set a 1", "del a b", "exists a"], "(integer) 0\n");
    run(&["set a x", "incr a"], "(error) ERR value is not an integer or out of range\n");
    run(
        &["set a x", "lpush a y"],
        "(error) WRONGTYPE Operation against a key holding the wrong kind of value\n",
    );
    run(&["rpush a 1 2", "rpoplpush a b", "lrange b 0 -1"], "1) \"2\"\n");
    run(&["fly"], "(error) ERR unknown command 'fly', with args beginning with: \n");
    run(
        &["xlen a"],
        "(error) ERR unknown command 'xlen', with args beginning with: 'a' (orrery: Redis has this \
         command, but the simulator doesn't)\n",
    );
    check(DbProtocol::Keys, "", false, &["set a 1", "get a"], "1\n");
}

#[test]
fn redis_reports_config_and_forwards_to_its_primary() {
    let mut disk = Tree::new();
    let mut run = |set: &[&str], text: &str| {
        let question = Question { pretty: true, text: text.into(), ..Question::default() };
        ask(&mut disk, DbProtocol::Keys, set, &question)
    };
    let set = ["maxmemory 3mb", "maxmemory-policy volatile-ttl"];
    assert_eq!(run(&set, "CONFIG GET maxmemory"), "1) \"maxmemory\"\n2) \"3145728\"\n");
    assert_eq!(
        run(&[], "config get maxmemory-policy"),
        "1) \"maxmemory-policy\"\n2) \"noeviction\"\n"
    );
    assert_eq!(run(&["replicaof leader 6379"], "get a"), "asks leader:6379");
    let read_only = ["replicaof leader 6379", "replica-read-only yes"];
    assert_eq!(run(&read_only, "get a"), "asks leader:6379");
    assert!(run(&read_only, "SET a 1").starts_with("(error) READONLY"));
    assert_eq!(run(&read_only[1..], "set a 1"), "OK\n");
    assert_eq!(run(&["requirepass secret"], "get a"), "(error) NOAUTH Authentication required.\n");
}

#[test]
fn an_aggregate_can_be_selected_with_a_constant_but_not_with_a_column() {
    let select = |list: &str| {
        let setup = "create table t (id int); insert into t values (7), (8)";
        let text = format!("{setup}; select {list} from t");
        let question = Question { bare: true, quiet: true, text, ..Question::default() };
        ask(&mut Tree::new(), DbProtocol::Postgres, &[], &question)
    };

    assert_eq!(select("count(*), 5"), "2|5\n");
    for list in ["count(*), id", "*, max(id)"] {
        let output = select(list);
        assert!(output.contains("column \"id\" must appear in the GROUP BY clause"), "{output}");
    }
}

#[test]
fn mysql_keeps_databases_and_tables() {
    let run = |lines: &[&str], want: &str| check(DbProtocol::Mysql, "", false, lines, want);
    let make = "create database test; create table test.m (id int auto_increment, text varchar(250), primary key (id));";
    let fill = "insert into test.m (text) values ('hello'), ('it''s')";

    run(&["SELECT 1"], "1\n1\n");
    run(&[make, fill, "select * from test.m"], "id\ttext\n1\thello\n2\tit's\n");
    run(&[make, fill, "select count(*) from test.m where text like 'h%'"], "count(*)\n1\n");
    run(
        &[
            make,
            fill,
            "update test.m set text = 'x' where id = 2",
            "select text from test.m order by id desc limit 1",
        ],
        "text\nx\n",
    );
    run(&[make, fill, "delete from test.m where id = 1 or id = 2", "select * from test.m"], "");

    run(
        &[make, "show databases"],
        "Database\ninformation_schema\nmysql\nperformance_schema\nshop\nsys\ntest\n",
    );
    run(&[make, "use test; show tables"], "Tables_in_test\nm\n");

    run(&["select * from test.m"], "!ERROR 1049 (42000) at line 1: Unknown database 'test'\n");
    run(
        &[make, "select * from test.x"],
        "!ERROR 1146 (42S02) at line 1: Table 'test.x' doesn't exist\n",
    );
    run(&["create table t (a int)"], "!ERROR 1046 (3D000) at line 1: No database selected\n");

    check(
        DbProtocol::Mysql,
        "shop",
        true,
        &["create table t (a int)", "insert into t values (7)", "select * from t"],
        "+---+\n| a |\n+---+\n| 7 |\n+---+\n1 row in set (0.00 sec)\n\n",
    );
}

#[test]
fn postgres_formats_tables() {
    let run = |lines: &[&str], want: &str| check(DbProtocol::Postgres, "shop", false, lines, want);
    let make = "create table users (id serial primary key, name text not null)";
    run(&[make], "CREATE TABLE\n");
    run(&[make, "insert into users (name) values ('alice')"], "INSERT 0 1\n");
    run(
        &[make, "insert into users (name) values ('alice')", "select * from users;"],
        " id | name  \n----+-------\n  1 | alice\n(1 row)\n\n",
    );
    run(
        &["select * from users"],
        "!ERROR:  relation \"users\" does not exist\nLINE 1: select * from users\n",
    );
    run(&["selec 1"], "!ERROR:  syntax error at or near \"selec\"\nLINE 1: selec 1\n");
    run(
        &[make, "\\dt"],
        " Schema | Name  | Type  |  Owner   \n--------+-------+-------+----------\n public | users | table | postgres\n(1 row)\n\n",
    );
}

#[test]
fn a_wrong_password_is_refused() {
    let mut disk = Tree::new();
    let mut run = |speaks, password: &str| {
        let question =
            Question { password: password.into(), text: "select 1".into(), ..Question::default() };
        ask(&mut disk, speaks, &["password secret", "database postgres"], &question)
    };
    assert_eq!(run(DbProtocol::Mysql, "secret"), "1\n1\n");
    assert_eq!(
        run(DbProtocol::Mysql, "guess"),
        "!ERROR 1045 (28000): Access denied for user 'root'@'10.244.0.9' (using password: YES)\n"
    );
    assert!(
        run(DbProtocol::Postgres, "guess")
            .contains("password authentication failed for user \"postgres\"")
    );
}

#[test]
fn mongo_keeps_documents() {
    let run = |lines: &[&str], want: &str| check(DbProtocol::Documents, "", false, lines, want);
    let put = "db.pets.insertMany([{name: 'Rex', legs: 4}, {name: \"Tweety\", legs: 2}])";
    run(&["db.runCommand({ping: 1})"], "{ ok: 1 }\n");
    run(&[put, "db.pets.countDocuments({legs: 4})"], "1\n");
    run(&[put, "db.pets.deleteOne({name: 'Rex'})", "db.pets.countDocuments()"], "1\n");
    run(&[put, "show collections"], "pets\n");
    run(&["db.pets.fly()"], "!TypeError: db.pets.fly is not a function\n");
}

#[test]
fn store_size_is_limited() {
    let mut disk = Tree::new();
    let long = "x".repeat(40_000);
    let mut put = |key: &str| {
        let question = Question { text: format!("set {key} {long}"), ..Question::default() };
        ask(&mut disk, DbProtocol::Keys, &[], &question)
    };
    assert_eq!(put("a"), "OK\n");
    assert!(put("b").starts_with("OOM command not allowed"));
    assert!(disk.values().all(|node| node.size() < 50_000));
}
