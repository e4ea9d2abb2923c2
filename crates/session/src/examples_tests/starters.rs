//! Checks that the command which an empty diagram suggests works on the user's own application.

use base::Duration;
use diagram::layout;
use protocol::{Command, Subscription, View};

use super::problems::open;
use super::{Page, SIZES};

/// Replaces the sample with a shop in its own namespace, and shows `view`.
fn shop(view: View) -> Page {
    let mut page = open("");
    page.run(
        "kubectl delete deployment,service web; kubectl create namespace shop; \
         kubectl create deployment cache -n shop --image=redis --replicas=3; \
         kubectl expose deployment cache -n shop --port=6379; \
         kubectl create deployment store -n shop --image=nginx; \
         kubectl expose deployment store -n shop --port=8080 --target-port=80",
    )
    .unwrap();
    (page.view, page.board) = (view, Default::default());
    page.send(Command::Subscribe(vec![Subscription::new(view, None)]));
    page.until(page.at + Duration::secs(10));
    page
}

fn check(view: View, want: &str) {
    let mut page = shop(view);
    assert!(
        layout(view, &page.board, SIZES[0]).parts.is_empty(),
        "only the page shows the command"
    );
    assert_eq!(page.answer().help[0].line, want);
    page.run(want).unwrap();
    assert!(page.waits(Duration::secs(10), |page| !page.board.is_empty()));
}

#[test]
fn an_autoscaler_for_the_frontend() {
    check(View::Autoscaler, "kubectl autoscale deployment store -n shop --min=2 --max=6 --cpu=50%");
}

#[test]
fn an_ingress_for_the_frontend() {
    let want =
        r#"kubectl create ingress store -n shop --class=nginx --rule="shop.example/*=store:8080""#;
    check(View::Ingress, want);
}
