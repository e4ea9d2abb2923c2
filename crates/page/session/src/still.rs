//! Runs a session without a page, to take still images of its diagrams.

pub(crate) mod scene_check;
pub(crate) mod scene_preview;

use diagram::still::{SceneStills, Simulator, Still, Viewer};
use protocol::{
    Command, FIRST_OWN_SCENE, Message, SceneAddress, SceneCommand, Start, Subscription, View,
    ViewFrame,
};
use scenario::Scene;

use crate::host::{Host, Next};

const FRAMES_PER_SECOND: u32 = 8;
/// How long a scene runs after its stage, which is enough for the diagram to arrive.
const SCENE_SECONDS: f64 = 0.5;

/// Plays a scene once, and returns the stills of its stages and its task.
pub fn stages(scene: &Scene) -> Result<SceneStills, String> {
    let mut worker = VirtualWorker::default();
    let mut viewer = Viewer::new(&mut worker);
    viewer.send(Command::UseScenes(vec![scene.text.to_string()]))?;
    viewer.play(FIRST_OWN_SCENE, &scene.outline, scene.chapter.task.is_some())
}

/// Returns the still of the scene's stage that is closest to `address`.
pub fn stage(scene: &Scene, address: SceneAddress) -> Result<Still, String> {
    let (address, _) = scene.locate(SceneAddress { scene: FIRST_OWN_SCENE, ..address });
    let stage = &scene.outline.steps[address.step].stages[address.stage];

    let mut worker = VirtualWorker::default();
    let mut viewer = Viewer::new(&mut worker);
    viewer.send(Command::UseScenes(vec![scene.text.to_string()]))?;
    viewer.watch(SceneCommand::Restore(address), Some(stage))
}

/// Like [`play`], for the end of a built-in scene's stage and that stage's diagram.
pub fn scene(address: SceneAddress, apply: &mut dyn FnMut(&ViewFrame)) -> Result<View, String> {
    record(Command::Scene(SceneCommand::Restore(address)), None, SCENE_SECONDS, apply)
}

/// Opens a cluster and passes a diagram's updates to `apply`, for `seconds` after the time at which
/// it opens. Shows `view`, or else the cluster's own diagram. Returns the diagram that was shown.
pub fn play(
    start: Start,
    view: Option<View>,
    seconds: f64,
    apply: &mut dyn FnMut(&ViewFrame),
) -> Result<View, String> {
    record(Command::Boot { start }, view, seconds, apply)
}

fn record(
    open: Command,
    view: Option<View>,
    seconds: f64,
    apply: &mut dyn FnMut(&ViewFrame),
) -> Result<View, String> {
    let mut worker = VirtualWorker::default();
    let mut shown = Subscription::new(view.unwrap_or(View::Cluster), None);
    for message in worker.send(open)? {
        match message {
            Message::Ready { show: Some(initial), .. }
                if view.is_none_or(|view| view == initial.view) =>
            {
                shown = initial;
            }
            Message::Refused { reason } => return Err(reason),
            _ => {}
        }
    }

    let mut messages = worker.send(Command::Subscribe(vec![shown.clone()]))?;
    while worker.wall_ms < seconds * 1e3 {
        messages.extend(worker.pass(1e3 / f64::from(FRAMES_PER_SECOND))?);
    }
    for message in messages {
        if let Message::Frame(frame) = message {
            frame.views.iter().for_each(&mut *apply);
        }
    }
    Ok(shown.view)
}

/// A host whose clock moves only between frames, like the one in `web/tools/virtual-worker.js`.
#[derive(Default)]
pub(crate) struct VirtualWorker {
    pub(crate) host: Host,
    wall_ms: f64,
}

impl VirtualWorker {
    fn take_messages(&mut self) -> Result<Vec<Message>, String> {
        let mut messages = self.host.take();
        for index in 0..messages.len() {
            if let Message::Frame(frame) = &messages[index] {
                let answers = self.send(Command::Ack { seq: frame.seq })?;
                messages.extend(answers);
            }
        }
        Ok(messages)
    }
}

impl Simulator for VirtualWorker {
    fn send(&mut self, command: Command) -> Result<Vec<Message>, String> {
        let wall_ms = self.wall_ms;
        self.host.handle(command, &|| wall_ms, &|| 0.0);
        self.take_messages()
    }

    fn pass(&mut self, duration_ms: f64) -> Result<Vec<Message>, String> {
        let wall_ms = self.wall_ms;
        let mut messages = Vec::new();

        // The host returns `Next::Now` until it has fast-forwarded to the opening time.
        while self.host.slice(&|| wall_ms) == Next::Now {
            messages.extend(self.take_messages()?);
        }
        self.wall_ms += duration_ms;
        messages.extend(self.take_messages()?);
        Ok(messages)
    }
}

#[cfg(test)]
mod tests {
    use diagram::still::{NARROW, WIDE, symbols};

    use super::*;

    const FILE: &str = "\
apiVersion: orrery.dev/v1
kind: Scenario
metadata: {name: own}
view: {diagram: deployment, focus: deployment/web}
scene:
  steps:
  - {text: 'A <b> runs [web](deployment/default/web).', run: kubectl create deployment web --image=nginx}
  - {text: It prints., run: echo '<script>', output: true}
  - {text: Nothing runs.}
";

    #[test]
    fn a_still_has_its_emphasis_handles_card_and_command() {
        let stills = stages(&Scene::parse(FILE).unwrap()).unwrap();
        let [created, printed, idle] = &stills.stages[..] else { panic!("one still per stage") };

        for html in [WIDE, NARROW].map(|pane| created.html(pane)) {
            assert!(html.contains("part-1") && !html.contains(" id="), "{html}");
            assert!(html.contains("data-handle=\"Add a replica to web\""), "{html}");
            assert!(symbols(&html).contains("id=\"h-plus\""));
            assert!(!symbols(&html).contains("id=\"k-etcd\""));
        }
        assert!(created.command_html().contains("<samp>deployment.apps/web created</samp>"));
        assert!(created.image(WIDE).contains(">A &lt;b&gt; runs web.</text>"));

        let html = printed.html(WIDE) + &printed.command_html();
        assert!(html.contains("stage-card") && !html.contains("<script"), "{html}");
        assert!(printed.description().contains("<script>"));
        assert_eq!(idle.command, None);
    }

    #[test]
    fn a_command_of_several_lines_is_joined() {
        let file = FILE.replace("echo '<script>'", r#""echo a \\\nb""#);
        let stills = stages(&Scene::parse(&file).unwrap()).unwrap();
        assert!(stills.stages[1].command_html().contains("<code>echo a b</code>"));
    }

    #[test]
    fn a_question_or_a_manifest_does_not_show_an_earlier_command() {
        let scene = Scene::built_in(SceneAddress::find("service").unwrap()).unwrap();
        let stills = stages(&scene).unwrap().stages;

        // The failed request, the Service's manifest, and then scaling and the question.
        let has_command = [3, 4, 8, 9].map(|index| stills[index].command.is_some());
        assert_eq!(has_command, [true, false, true, false]);
    }

    #[test]
    fn a_chapter_shrinks_a_tall_diagram_and_a_lecture_scrolls_it() {
        let scene = Scene::built_in(SceneAddress::find("kube-proxy").unwrap()).unwrap();
        let still = stage(&scene, SceneAddress::default()).unwrap();

        let full_size = format!(" {} {}\"><", NARROW.w, NARROW.h);
        assert!(!still.html(NARROW).contains(&full_size));
        assert!(still.lecture_html(NARROW).contains(&full_size));
    }

    #[test]
    fn a_played_stage_looks_like_the_restored_one_that_replaces_it() {
        let scene = Scene::built_in(SceneAddress::find("service").unwrap()).unwrap();
        let (address, _) = scene.stages(0).last().unwrap();

        let played = stages(&scene).unwrap().stages.pop().unwrap();
        let mut restored = stage(&scene, address).unwrap();
        restored.board.arrange(&played.board.arrangement());
        assert_eq!(played.html(WIDE), restored.html(WIDE));
    }

    #[test]
    fn a_still_shows_both_futures() {
        let scene = Scene::built_in(SceneAddress::find("deployment").unwrap()).unwrap();
        let index = scene.steps.iter().position(|step| step.futures.is_some()).unwrap();
        let still = stage(&scene, scene.stages(0).nth(index).unwrap().0).unwrap();

        assert_eq!(still.futures.len(), 2);
        for (side, board) in &still.futures {
            assert!(!board.is_empty() && still.html(WIDE).contains(&side.title));
        }
    }
}
