//! Checks the picture of a whole application, on the Application map and in the Namespace diagram.

use diagram::{Area, Scene};
use protocol::{EXTERNAL_CLIENT, Kind, Subscription, View};

use crate::page::Page;
use crate::panes::{PANES, PLAY};

const VIEWS: [View; 2] = [View::Application, View::Namespace];

fn shop() -> Page {
    let mut page = Page::open(include_str!("overview.yaml").into());
    page.pass(60_000);
    page.show(vec![
        Subscription::new(View::Application, None),
        Subscription::new(View::Namespace, Some("namespace/prod".into())),
    ]);
    page
}

/// Returns whether a wire connects the items whose keys start like this.
fn connects(scene: &Scene, from: &str, to: &str) -> bool {
    scene.ways.iter().any(|way| way.from.starts_with(from) && way.to.starts_with(to))
}

fn area(scene: &Scene, key: &str) -> Area {
    scene.figure(key).unwrap_or_else(|| panic!("{key} isn't drawn")).area()
}

#[test]
fn both_diagrams_connect_the_whole_application() {
    const CONTROLLER: &str = "pod/ingress-nginx/";
    let page = shop();
    for view in VIEWS {
        let board = &page.boards[&view];
        let (scene, _) = PLAY.draw(view, board);
        for (from, to) in [
            (EXTERNAL_CLIENT, CONTROLLER),
            ("ingress/prod/shop", CONTROLLER),
            (CONTROLLER, "service/prod/web"),
            (CONTROLLER, "namespace/dev"),
            ("service/prod/web", "deployment/prod/web"),
            ("deployment/prod/web", "service/prod/db"),
            ("cronjob/prod/backup", "service/prod/db"),
            ("configmap/prod/settings", "deployment/prod/web"),
            ("secret/prod/db-login", "deployment/prod/web"),
            ("secret/prod/db-login", "statefulset/prod/db"),
            ("statefulset/prod/db", "persistentvolumeclaim/prod/data-db-0"),
            ("persistentvolumeclaim/prod/data-db-0", "persistentvolume/"),
        ] {
            assert!(connects(&scene, from, to), "{view:?}: {from} to {to}");
        }
        assert!(
            !connects(&scene, "ingress/", "service/"),
            "requests don't pass through an Ingress"
        );
        assert_eq!(scene.items().filter(|item| item.kind == Kind::Secret).count(), 1);

        let (prod, dev) = (area(&scene, "namespace/prod"), area(&scene, "namespace/dev"));
        let volume = area(&scene, &board.root(Kind::Volume).unwrap().item.key);
        assert!(volume.x > prod.right() || volume.y >= dev.y, "{view:?}");
        assert!(dev.contains(area(&scene, "pod/dev/db-0")), "{view:?}");
        for pane in PANES {
            assert_eq!(pane.errors(view, board), [""; 0], "{view:?}");
        }
    }
}

#[test]
fn scaling_moves_no_other_card() {
    let mut page = shop();
    let places = |page: &Page| {
        VIEWS.map(|view| {
            let scene = diagram::layout(view, &page.boards[&view], PLAY.size);
            ["service/prod/web", "statefulset/prod/db", "ingress/prod/shop"]
                .map(|key| area(&scene, key))
        })
    };
    let before = places(&page);
    page.run("kubectl scale deployment web -n prod --replicas=12");
    page.pass(5_000);
    assert_eq!(places(&page), before);
}
