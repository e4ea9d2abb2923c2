//! Tests of share links: questions and answers, saved runs, imports and recovery from bad links.

use protocol::{
    Command, Fault, LessonCommand, LinkCommand, Message, Question, Start, Subscription,
    TerminalCommand, TextNode, TimeCommand, View,
};

use crate::tests::page::{Page, crash, running};

/// Opens a link and waits for its replay to finish.
fn opened(fragment: &str) -> Page {
    let mut page = Page::open(Start::Share(fragment.into()));
    page.until("the link to replay", |page| page.repeated.is_some());
    page
}

fn done(question: &Question) -> Vec<&str> {
    question.done.iter().map(|done| &*done.text).collect()
}

/// Returns a link with a question about an incident.
fn question() -> String {
    let mut page = Page::open(Start::Lesson("nobody-answers".into()));
    page.until("the incident opens", |page| page.at >= 20_000_000);
    page.run("kubectl get endpointslices");
    page.pass(500.0);
    page.send(Command::Link(LinkCommand::Ask {
        asks: "  Why does nobody answer?\n".into(),
        about: Some("service/default/web".into()),
    }));
    page.fragment
}

fn solution(page: &Page) -> String {
    page.lesson.as_ref().unwrap().steps[0].solution[0].text.clone()
}

#[test]
fn a_history_command_that_an_earlier_release_lacked_is_no_difference() {
    for (line, differences) in [("history", 0), ("true", 1)] {
        let mut page = running();
        page.finish(line);
        page.send(Command::Time(TimeCommand::Keep));
        let Ok(scenario::Fragment::Share(mut share)) = scenario::parse_fragment(&page.fragment)
        else {
            panic!("the run has no link");
        };

        share.trace = Some(0);
        share.outcomes[0].status = Some(127);
        assert_eq!(opened(&share.to_fragment()).differences.len(), differences, "{line}");
    }
}

#[test]
fn a_question_is_answered_and_the_asker_sees_the_cluster_with_and_without() {
    let mut helper = opened(&question());
    let question = helper.question.clone().unwrap();
    assert_eq!(
        (
            &*question.asks,
            question.about.as_deref(),
            done(&question).len(),
            question.answer.is_some()
        ),
        ("Why does nobody answer?", Some("service/default/web"), 0, false)
    );
    let way = solution(&helper);
    helper.run(&way);
    helper.until("it is repaired", |page| page.lesson.as_ref().unwrap().done);
    assert_eq!(done(helper.question.as_ref().unwrap()), [&*way]);
    let (says, by) = ("A typo in the selector.".to_owned(), "Ada".to_owned());
    helper.send(Command::Link(LinkCommand::Answer { says: says.clone(), by: by.clone() }));

    let mut asker = opened(&helper.fragment);
    assert_eq!(asker.repeated.take().unwrap().1, Some(true), "the state is that of the answer");
    asker.until("both stand beside each other", |page| page.compared.is_some());
    let question = asker.question.clone().unwrap();
    let answer = question.answer.clone().unwrap();
    assert_eq!((done(&question), answer.says, answer.by), (vec![&*way], says, by));
    let (runs, all) = &asker.branches;
    let names: Vec<&str> = all.iter().map(|branch| &*branch.name).collect();
    assert_eq!((names, *runs), (vec!["With the answer", "Without the answer"], 1));
    let differs = &asker.compared.as_ref().unwrap().differs;
    assert!(differs.iter().any(|difference| difference.title == "Service web"), "{differs:?}");

    asker.send(Command::Time(TimeCommand::Keep));
    let mut asker = opened(&asker.fragment);
    let reloaded = asker.question.clone().unwrap();
    assert_eq!((reloaded.asks, reloaded.answer), (question.asks, question.answer));

    asker.send(Command::Time(TimeCommand::Switch(answer.branch.unwrap())));
    asker.until("the answer's branch is live", |page| Some(page.branches.0) == answer.branch);
    asker.send(Command::Link(LinkCommand::Close));
    asker.run("curl -s http://web/");
    asker.until("it answers", |page| page.terminal.contains("nginx"));
    assert_eq!(asker.question, None);
}

#[test]
fn a_question_stays_at_its_moment_until_the_reader_acts() {
    let mut helper = opened(&question());
    let asked_at = helper.repeated.clone().unwrap().0.at;
    helper.pass(3_000.0);
    assert_eq!(helper.at, asked_at);

    helper.finish("kubectl get pods");
    helper.pass(3_000.0);
    assert!(helper.at > asked_at + 2_000_000);
}

#[test]
fn an_answer_can_be_text_only() {
    let mut helper = opened(&question());
    helper.send(Command::Link(LinkCommand::Answer { says: "Wait.".into(), by: String::new() }));
    let asker = opened(&helper.fragment);
    let question = asker.question.unwrap();
    assert_eq!(
        question.answer.map(|answer| (answer.says, answer.branch)),
        Some(("Wait.".into(), None))
    );
    assert_eq!(asker.branches.1.len(), 1);
}

#[test]
fn a_question_and_its_actions_survive_a_reload() {
    let mut helper = opened(&question());
    helper.run("kubectl get service web -o yaml");
    helper.pass(2_000.0);
    helper.send(Command::Time(TimeCommand::Keep));
    let mut again = opened(&helper.fragment);
    assert_eq!(again.question, helper.question);
    again.send(Command::Fault(Fault::Unplug("part/kube-scheduler".into())));
    let did = ["kubectl get service web -o yaml", "Unplug kube-scheduler"];
    assert_eq!(done(again.question.as_ref().unwrap()), did);
    again.send(Command::Lesson(LessonCommand::Again));
    assert_eq!(
        again.question.as_ref().map(|question| &*question.asks),
        Some("Why does nobody answer?")
    );
}

#[test]
fn a_link_opens_on_the_diagram_that_was_shown() {
    let mut page = running();
    let focus = Some("service/default/web".to_owned());
    let shown = Subscription::new(View::Service, focus);
    page.send(Command::Subscribe(vec![shown.clone()]));
    page.send(Command::Share { from_start: false });
    let mut host = crate::Host::default();
    let start = Start::Share(page.fragment);
    host.handle(Command::Boot { start }, &|| 0.0, &|| 0.0);
    let shows = |message: &Message| match message {
        Message::Ready { show, .. } => show.clone(),
        _ => None,
    };
    assert_eq!(host.take().iter().find_map(shows), Some(shown));
}

#[test]
fn a_later_step_opens_with_earlier_steps_completed() {
    let mut page = Page::open(Start::Share("#lesson/self-heal/3".into()));
    page.until("the third step", |page| page.lesson.as_ref().is_some_and(|l| l.at == 2));
    page.until("five pods", |page| page.words(protocol::Kind::Pod, "web-") == ["Running"; 5]);
    assert!(page.notice.contains("first 2 steps"), "{}", page.notice);
    assert!(!page.lesson.as_ref().unwrap().steps[2].done);
    page.send(Command::Share { from_start: true });
    assert_eq!(page.fragment, "#lesson/self-heal/3");
}

#[test]
fn a_later_step_of_an_archived_lesson_opens_with_its_own_text() {
    let mut page = Page::open(Start::Share("#lesson/self-heal@4/3".into()));
    page.until("five Pods", |page| page.words(protocol::Kind::Pod, "web-") == ["Running"; 5]);

    let step = page.lesson.unwrap().steps.pop().unwrap();
    let TextNode::Heading { children, .. } = &step.text[0] else { panic!("{:?}", step.text) };
    assert_eq!(TextNode::plain_text(children), "Take the guard away");
}

#[test]
fn a_saved_run_opens_again() {
    let mut page = Page::open(Start::Lesson("self-heal".into()));
    page.until("a running cluster", Page::alive);
    page.run("kubectl delete pod -l app=web --wait=false");
    page.pass(3_000.0);
    page.send(Command::Link(LinkCommand::Save));
    page.send(Command::Share { from_start: false });
    let mut again = Page::open(Start::File(page.saved.clone()));
    again.until("the moment of the file", |page| page.repeated.is_some());
    assert_eq!(again.repeated, page.moment.clone().map(|moment| (moment, Some(true))));
    assert_eq!(again.lesson.map(|lesson| lesson.at), Some(0));
    let cut = &page.saved[..page.saved.len() / 3];
    let refused = Page::open(Start::File(cut.into())).refused;
    assert!(refused.contains("Can't open this"), "{refused}");
}

const REAL: &str = include_str!("../../../../simulation/scenario/tests/real/cluster.yaml");

#[test]
fn a_copy_of_a_real_cluster_opens_and_keeps_no_secret() {
    let mut page = Page::open(Start::File(REAL.into()));
    page.until("its pods run", |page| page.words(protocol::Kind::Pod, "web-") == ["Running"; 2]);
    assert!(page.notice.contains("Secret values are blank"), "{}", page.notice);
    page.send(Command::Share { from_start: false });
    page.send(Command::Link(LinkCommand::Save));
    let report = crash(&mut page);
    for secret in ["hunter2", "aHVudGVyMg", "s3cr3t"] {
        assert!(!page.saved.contains(secret) && !report.contains(secret), "{secret}");
    }
}

#[test]
fn a_failed_open_keeps_the_current_cluster() {
    let mut page = running();
    page.run("kubectl create deployment own --image=nginx");
    page.until("an own pod", |page| page.words(protocol::Kind::Pod, "own-") == ["Running"]);
    let (pods, bomb) = (page.pods(), format!("#1{}", "9".repeat(300_000)));
    let starts = [
        Start::Share("#112.abcdefghijkl.AAAAAA".into()),
        Start::Share(bomb),
        Start::Share("#lesson/none".into()),
        Start::File("apiVersion: orrery.dev/v1\nkind: Scenario\n".into()),
        Start::File("hello".into()),
    ];
    for start in starts {
        page.refused.clear();
        page.send(Command::Boot { start });
        assert!(!page.refused.is_empty());
        assert_eq!(page.pods(), pods);
    }
    let line = TerminalCommand::Run { id: 5, line: "kubectl get deployment own".into() };
    page.terminal.clear();
    page.send(Command::Terminal(line));
    page.until("it still answers", |page| page.terminal.contains("1/1"));
}

/// Links and files from earlier versions. `crates/simulation/scenario` tests their parsed contents.
const QUESTIONS: &str = include_str!("../../../../../tests/compat/talks.txt");
const RUN: &str = include_str!("../../../../../tests/compat/run.txt");

#[test]
fn links_from_earlier_versions_open_the_same_state() {
    let [question, answer, names] = QUESTIONS.lines().collect::<Vec<_>>()[..] else {
        panic!("{QUESTIONS}")
    };
    assert!(opened(question).question.is_some_and(|question| question.asks.contains("nobody")));
    let mut asker = opened(answer);
    asker.until("both stand beside each other", |page| page.compared.is_some());
    // This link deletes the second `web` Pod, which had a different generated name in that version.
    let mut page = opened(names);
    page.until("it is replaced", Page::alive);
    page.run("kubectl get events --field-selector reason=Killing -o name | wc -l");
    page.until("an answer", |page| page.terminal.trim() == "1");
}

#[test]
fn a_file_from_an_earlier_version_opens_at_its_saved_time() {
    let mut page = Page::open(Start::File(RUN.into()));
    page.until("its moment", |page| page.repeated.is_some());
    assert_eq!(page.refused, "");
}
