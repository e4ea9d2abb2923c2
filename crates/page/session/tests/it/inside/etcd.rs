//! Checks the diagram against the outcome of each decision, and its handles.

use base::Rng;
use diagram::Board;
use protocol::model::inside::etcd::{KEY_SPACE, Member, Part, QUORUM};
use protocol::{Command, Fault, HandleKind, Item, Model, StatusIcon, Subscription, View};

use super::{assert_fits, random_cluster, recent_decisions, seeds};
use crate::handles::Demo;
use crate::page::Page;

const VIEW: View = View::Etcd;

/// One column of the diagram.
#[derive(Debug)]
struct Write {
    revision: i64,
    path: String,
    caption: String,
    is_shown: bool,
    /// Whether its bar reaches the last column.
    is_current: bool,
}

fn parts(board: &Board) -> impl Iterator<Item = (&Item, &Part)> {
    board.items().filter_map(|item| match &item.model {
        Model::Etcd(part) => Some((&**item, &**part)),
        _ => None,
    })
}

/// Returns the drawn writes, from left to right.
fn writes(board: &Board) -> Vec<Write> {
    let columns = parts(board).filter(|(_, part)| matches!(part, Part::Revision(_))).count();
    let write = |column: u8| {
        let (header, is_shown) = parts(board).find_map(|(item, part)| match part {
            Part::Revision(it) if it.column == column => Some((item, it.is_shown)),
            _ => None,
        })?;
        let (value, span) = parts(board).find_map(|(item, part)| match part {
            Part::Value(it) if it.column == column => Some((item, it.span)),
            _ => None,
        })?;
        let path = board.item(value.parent.as_ref()?)?.name.clone();
        Some(Write {
            revision: header.label.parse().ok()?,
            path,
            caption: value.label.clone(),
            is_shown,
            is_current: usize::from(column + span) == columns,
        })
    };
    (0..).map_while(write).collect()
}

fn shown(board: &Board) -> Write {
    writes(board).into_iter().find(|write| write.is_shown).expect("a write is shown")
}

fn members(board: &Board) -> Vec<Member> {
    let member = |(_, part): (&Item, &Part)| match part {
        Part::Member(member) => Some(*member),
        _ => None,
    };
    parts(board).filter_map(member).collect()
}

/// Returns the resourceVersion of the object that etcdctl printed, if it printed one.
pub fn resource_version(printed: &str) -> Option<i64> {
    // An Event also has the resourceVersion of the object that it's about.
    let (_, metadata) = printed.split_once("\"metadata\":")?;
    let (_, rest) = metadata.split_once("\"resourceVersion\":\"")?;
    rest.split('"').next()?.parse().ok()
}

fn cluster(settings: &str) -> Page {
    let scenario = format!(
        "apiVersion: orrery.dev/v1\nkind: Scenario\nmetadata: {{name: etcd}}\ncluster: {{{settings}}}\n"
    );
    let mut page = Page::open(scenario);
    page.show(vec![Subscription::new(VIEW, None)]);
    page
}

#[test]
fn every_column_agrees_with_etcdctl() {
    const COMMANDS: [&str; 5] = [
        "create configmap NAME --from-literal=soup=leek",
        r#"patch configmap NAME -p '{"data":{"soup":"VALUE"}}'"#,
        "delete configmap NAME",
        "create deployment NAME --image=nginx:1.27",
        "create service clusterip NAME --tcp=80",
    ];

    let mut checked = 0;
    for seed in seeds() {
        let mut page = random_cluster(seed);
        page.show(vec![Subscription::new(VIEW, None)]);

        let mut rng = Rng::new(seed);
        for round in 0..14 {
            let name = ["one", "two"][rng.below(2) as usize];
            let command = COMMANDS[rng.below(COMMANDS.len() as u64) as usize];
            let command = command.replace("NAME", name).replace("VALUE", &format!("v{round}"));
            let (code, _) = page.run(&format!("kubectl {command}"));
            page.pass(1_000);

            let board = page.boards[&VIEW].clone();
            assert_fits(VIEW, &board);
            assert!(
                code != 0 || shown(&board).path.ends_with(name),
                "{command}: {:?}",
                writes(&board)
            );

            let writes = writes(&board);
            let newest = writes.last().unwrap().revision;
            for write in &writes {
                let (_, stored) = page.run(&format!("etcdctl get {}", write.path));
                let version = resource_version(&stored);
                let context = format!("seed {seed}: {write:?}\n{stored}");

                // The key may have been written again since the diagram was drawn.
                if version <= Some(newest) {
                    assert_eq!(write.is_current, version == Some(write.revision), "{context}");
                }
                if let Some(value) =
                    write.caption.strip_prefix("soup: ").filter(|_| write.is_current)
                {
                    assert!(stored.contains(&format!("\"{value}\"")), "{context}");
                }
                if write.caption == "deleted" {
                    assert!(version.is_none_or(|version| version > write.revision), "{context}");
                }
                checked += 1;
            }
        }
    }
    println!("{checked} columns");
    assert!(checked > 0);
}

#[test]
fn a_write_succeeds_exactly_when_a_quorum_is_drawn() {
    let (mut stored, mut failed) = (0, 0);
    for seed in seeds() {
        let total = [3, 5, 7][seed as usize % 3];
        let mut page = cluster(&format!("nodes: 1, addons: [], etcd: {total}"));

        let mut rng = Rng::new(seed);
        for round in 0..10 {
            let key = format!("part/etcd-{}", 1 + rng.below(total));
            let fault = match (rng.below(4), "part/kube-apiserver".to_owned()) {
                (0, _) => Fault::Plug(key),
                (1, other) => Fault::CutLink(key, other),
                (2, other) => Fault::HealLink(key, other),
                _ => Fault::Unplug(key),
            };
            page.send(Command::Fault(fault));
            page.pass(8_000);

            let (code, output) = page.run(&format!("kubectl create configmap round-{round}"));
            page.pass(250);
            let board = &page.boards[&VIEW];
            let context = format!("seed {seed}: {output} {}", board.answer.text);
            assert_eq!(
                board.item(QUORUM).unwrap().state.mark == StatusIcon::Ready,
                code == 0,
                "{context}"
            );
            assert_fits(VIEW, board);

            let voters: Vec<Member> =
                members(board).into_iter().filter(|it| it.has_stored).collect();
            if code == 0 {
                assert!(
                    2 * voters.len() as u64 > total && voters.iter().all(|it| it.is_reachable()),
                    "{context}"
                );
                assert!(shown(board).path.ends_with(&format!("round-{round}")), "{context}");
                stored += 1;
            } else {
                assert!(
                    voters.is_empty() && writes(board).iter().all(|write| !write.is_shown),
                    "{context}"
                );
                failed += 1;
            }
        }
    }
    println!("{stored} stored writes and {failed} failed ones");
    assert!(stored > 0 && failed > 0, "{stored} {failed}");
}

#[test]
fn the_users_write_stays_while_leases_pass_and_stepping_shows_every_revision() {
    let mut page = cluster("nodes: 3");
    page.run("kubectl create configmap menu --from-literal=soup=leek");
    page.pass(60_000);

    let board = &page.boards[&VIEW];
    assert_eq!(shown(board).caption, "soup: leek");
    assert_eq!(writes(board)[4].caption, "renewed");
    assert!(members(board).is_empty() && board.item(QUORUM).is_none());

    let boards = recent_decisions(&mut page, Subscription::new(VIEW, None), 2);
    let own = shown(&boards[0]).revision;
    let revisions: Vec<i64> = writes(&boards[1]).iter().map(|write| write.revision).collect();
    assert_eq!(revisions, Vec::from_iter(own - 5..own));
}

#[test]
fn a_focus_filters_by_prefix_and_no_secret_is_sent() {
    let commands = [
        "kubectl create secret generic db --from-literal=password=hunter2",
        r#"kubectl patch secret db -p '{"stringData":{"password":"hunter3"}}'"#,
        "kubectl create deployment web --image=nginx:1.27",
    ];
    let demo = Demo::new(&commands, VIEW, Some("secret/default/db"));
    let board = &demo.page.boards[&VIEW];

    assert_eq!(board.item(KEY_SPACE).unwrap().label, "/registry/secrets/");
    let captions: Vec<String> = writes(board).into_iter().map(|write| write.caption).collect();
    assert_eq!(captions, ["created", "updated"]);
    let sent = format!("{board:?}");
    assert!(!sent.contains("hunter") && !sent.contains("aHVudGVy"));
    assert_fits(VIEW, board);
}

#[test]
fn the_handle_creates_a_configmap_and_then_changes_its_value() {
    let mut demo = Demo::new(&[], VIEW, None);

    let command = demo.press(HandleKind::Value, "", "hello");
    assert_eq!(command, "kubectl create configmap demo --from-literal=greeting=hello");
    let command = demo.press(HandleKind::Value, "", "good day");
    assert_eq!(command, r#"kubectl patch configmap demo -p '{"data":{"greeting":"good day"}}'"#);

    assert_eq!(demo.get("configmap demo", ".data.greeting"), "good day");
    assert_eq!(shown(&demo.page.boards[&VIEW]).caption, "greeting: good day");
}

#[test]
fn the_switches_lose_and_restore_the_quorum() {
    let mut demo = Demo::of(Page::example("inside-etcd"), VIEW, None);

    demo.inject(HandleKind::Power, "Unplug etcd-1");
    assert_eq!(
        demo.summary().text,
        "The API server reaches 1 of 3 members: no quorum, so no new revision."
    );

    demo.inject(HandleKind::Power, "Plug in etcd-3");
    let board = &demo.page.boards[&VIEW];
    let votes: Vec<bool> = members(board).iter().map(|member| member.has_stored).collect();
    assert_eq!(votes, [false, true, true], "{}", board.answer.text);

    demo.page.send(Command::Fault(Fault::Unplug("part/kube-apiserver".into())));
    demo.page.pass(1_000);
    assert_eq!(demo.summary().text, "The API server is stopped, so nothing writes to etcd.");
    assert_fits(VIEW, &demo.page.boards[&VIEW]);
}
