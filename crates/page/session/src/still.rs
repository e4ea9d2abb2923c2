//! Runs a session without a page, to take a still image of one of its diagrams.

use protocol::{
    Command, FIRST_OWN_SCENE, Message, SceneAddress, SceneCommand, Start, Subscription, View,
    ViewFrame,
};

use crate::{Host, Next};

const FRAMES_PER_SECOND: u32 = 8;
/// How long a scene runs after its step, which is enough for the diagram to arrive.
const SCENE_SECONDS: f64 = 0.5;

/// Opens a cluster and passes a diagram's updates to `apply`, for `seconds` after the time at which
/// it opens. Shows `view`, or else the cluster's own diagram. Returns the diagram that was shown.
pub fn play(
    start: Start,
    view: Option<View>,
    seconds: f64,
    apply: &mut dyn FnMut(&ViewFrame),
) -> Result<View, String> {
    record(vec![Command::Boot { start }], view, seconds, apply)
}

/// Like [`play`], for the end of a scene's step and that step's diagram.
pub fn scene(address: SceneAddress, apply: &mut dyn FnMut(&ViewFrame)) -> Result<View, String> {
    record(vec![Command::Scene(SceneCommand::Restore(address))], None, SCENE_SECONDS, apply)
}

/// Like [`scene`], for the end of the first step of a scene file.
pub fn scene_file(text: &str, apply: &mut dyn FnMut(&ViewFrame)) -> Result<View, String> {
    let address = SceneAddress { scene: FIRST_OWN_SCENE, step: 0, stage: usize::MAX };
    let open =
        vec![Command::UseScenes(vec![text.into()]), Command::Scene(SceneCommand::Restore(address))];
    record(open, None, SCENE_SECONDS, apply)
}

fn record(
    open: Vec<Command>,
    view: Option<View>,
    seconds: f64,
    apply: &mut dyn FnMut(&ViewFrame),
) -> Result<View, String> {
    let mut host = Host::default();
    for command in open {
        host.handle(command, &|| 0.0, &|| 0.0);
    }

    let mut shown = Subscription::new(view.unwrap_or(View::Cluster), None);
    for message in host.take() {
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
    host.handle(Command::Subscribe(vec![shown.clone()]), &|| 0.0, &|| 0.0);

    let mut wall_ms = 0.0;
    while wall_ms < seconds * 1e3 {
        // The host returns `Next::Now` until it has fast-forwarded to the opening time.
        if host.slice(&|| wall_ms) != Next::Now {
            wall_ms += 1e3 / f64::from(FRAMES_PER_SECOND);
        }
        for message in host.take() {
            if let Message::Frame(frame) = message {
                frame.views.iter().for_each(&mut *apply);
                host.handle(Command::Ack { seq: frame.seq }, &|| wall_ms, &|| 0.0);
            }
        }
    }
    Ok(shown.view)
}
