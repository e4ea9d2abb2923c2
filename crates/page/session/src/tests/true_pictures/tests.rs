//! Shows that the checks can fail, by corrupting a true diagram.

use base::Duration;
use cluster::{Cluster, Command};
use diagram::Board;
use protocol::{Item, Kind, Op, StatusIcon, Subscription, View, ViewFrame};

use super::{boards, check_board};
use crate::run::Run;

struct Sample {
    cluster: Cluster,
    board: Board,
}

impl Sample {
    /// Returns the Deployment diagram of three ready Pods.
    fn new() -> Sample {
        let mut cluster = Run::default_cluster().cluster().clone();
        cluster.run_for(Duration::secs(40));
        let (_, board) = boards(&cluster, &[Subscription::new(View::Deployment, None)]).remove(0);
        Sample { cluster, board }
    }

    fn pod(&self) -> Item {
        Item::clone(self.board.items().find(|item| item.kind == Kind::Pod).unwrap())
    }

    #[track_caller]
    fn check(&self, board: &Board, expected: &str) {
        let errors = check_board(&self.cluster, View::Deployment, board).errors;
        assert!(errors.iter().any(|error| error.contains(expected)), "{errors:#?}");
    }

    #[track_caller]
    fn check_change(&self, change: Op, expected: &str) {
        let mut board = self.board.clone();
        let (view, ops) = (View::Deployment, vec![change]);
        board.apply(&ViewFrame { view, reset: None, answer: None, grid: None, choices: None, ops });
        self.check(&board, expected);
    }

    #[track_caller]
    fn check_pod(&self, corrupt: fn(&mut Item), expected: &str) {
        let mut pod = self.pod();
        corrupt(&mut pod);
        self.check_change(Op::Upsert(Box::new(pod)), expected);
    }
}

#[test]
fn a_corrupted_diagram_is_false() {
    let sample = Sample::new();
    check_board(&sample.cluster, View::Deployment, &sample.board).assert_true();

    sample.check_pod(|pod| pod.key.push('x'), "doesn't exist");
    sample.check_pod(|pod| pod.label = "web-…zzzzz".into(), "has the text");
    sample.check_pod(|pod| pod.state.word = "Pending".into(), "drawn as Pending");
    sample.check_pod(|pod| pod.state.mark = StatusIcon::CrashLoop, "the icon CrashLoop");
    sample.check_pod(|pod| pod.model = protocol::Model::DeletedPod, "drawn as absent");
    sample.check_change(Op::Remove(sample.pod().key), "aren't drawn");
}

#[test]
fn an_outdated_diagram_is_false() {
    let mut sample = Sample::new();
    sample.cluster.command(Command::Terminal("kubectl scale deployment web --replicas=2".into()));
    sample.cluster.run_for(Duration::secs(20));

    sample.check(&sample.board, "\"3 of 3 ready\" is drawn");
    sample.check(&sample.board, "doesn't exist");
}
