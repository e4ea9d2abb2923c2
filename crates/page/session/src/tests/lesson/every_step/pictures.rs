//! Draws a lesson's steps as the page does, and checks that each picture names its subject.

use std::fmt::Write as _;

use cluster::Cluster;
use diagram::{Scene, Size};
use protocol::Subscription;
use scenario::Step;

use crate::tests::true_pictures::boards_since;

/// The diagram's pane in a lesson at 1366x650.
const PANE: Size = Size { w: 986.0, h: 304.0 };
const FONT: &str = "node_modules/@fontsource-variable/inter/files/inter-latin-wght-normal.woff2";

/// The pictures of one lesson.
pub(super) struct StepPictures {
    /// The cluster when the previous step opened, from which a component's decisions are replayed.
    earlier: Cluster,
    /// The rows of the contact sheet, as HTML.
    rows: String,
}

impl StepPictures {
    pub fn new(start: &Cluster) -> StepPictures {
        StepPictures { earlier: start.clone(), rows: String::new() }
    }

    /// Checks the solved step's picture, or the opening one if the solution deletes the subject.
    pub fn check(
        &mut self,
        step: &Step,
        view: &Subscription,
        start: &Cluster,
        end: &Cluster,
    ) -> Result<(), String> {
        let subject = view.subject.key.as_deref().unwrap_or_default();
        let text = step.text.replace('&', "&amp;").replace('<', "&lt;");
        write!(self.rows, "<section><p><b>{} {subject}</b><br>{text}</p>", step.name).unwrap();
        let opened = self.draw(start, view, step.hide_diagnosis);
        let solved = self.draw(end, view, false);
        self.rows.push_str("</section>");
        self.earlier = start.clone();

        // A step about a component has no object, and neither has one that must not point at it.
        let Ok(object) = diagnosis::FieldRef::read(end, subject, "") else { return Ok(()) };
        let remains = end.server().get(object.kind, &object.key.namespace, &object.key.name);
        let name = object.key.name.as_str();
        if names(&solved, name) || (remains.is_none() && names(&opened, name)) {
            return Ok(());
        }
        Err(format!("{:?} doesn't name its subject {subject}", view.view))
    }

    fn draw(&mut self, cluster: &Cluster, shown: &Subscription, hides_causes: bool) -> Scene {
        let (view, mut board) =
            boards_since(&self.earlier, cluster, std::slice::from_ref(shown)).remove(0);
        if hides_causes {
            board = diagram::symptoms_only(view, &board);
        }

        let (scene, scale) =
            diagram::fill(&board, PANE, 1.0, &|size| diagram::layout(view, &board, size));
        let svg = diagram::svg(&scene, &board.answer, "");
        write!(self.rows, "<div style='zoom: {scale}'>{svg}</div>").unwrap();
        scene
    }

    /// Writes the contact sheet to the folder that `DRAWINGS` names, if it's set.
    pub fn write_sheet(&self, lesson: &str) {
        let Ok(folder) = std::env::var("DRAWINGS") else { return };
        let font = format!("{}/../../../{FONT}", env!("CARGO_MANIFEST_DIR"));
        let html = format!(
            "<!doctype html><meta charset=utf-8><style>{}\
             @font-face {{ font-family: 'Inter Variable'; font-weight: 100 900; src: url('{font}') }}\
             section {{ display: grid; grid: auto / 600px 990px 990px; border-top: 2px solid }}\
             </style><h1>{lesson}</h1>{}",
            diagram::STYLE,
            self.rows
        );
        std::fs::create_dir_all(&folder).unwrap();
        std::fs::write(format!("{folder}/{lesson}.html"), html).unwrap();
    }
}

/// Returns whether a drawing has the name, which may be shortened, or a name that is generated from it.
fn names(scene: &Scene, name: &str) -> bool {
    let is_name = |word: &str| {
        word.strip_prefix(name).is_some_and(|rest| rest.is_empty() || rest.starts_with(['-', '…']))
    };
    scene.names().iter().any(|drawn| drawn.whole == name)
        || scene.texts().iter().any(|(text, _)| text.split([' ', '/', ',', ':']).any(is_name))
}
