//! Sends links to a run, each with the same contents as a run file.

use base::Instant;
use protocol::{ClassMessage, FROM, Message, Moment};
use scenario::Share;

use crate::downloads;
use crate::observe::feed::micros;
use crate::outbox::Outbox;
use crate::run::Run;
use crate::workspace::Workspace;

/// Sends a share of the displayed moment, as a link and as a run file.
pub(crate) fn send_moment(run: &Run, share: Share, version: &str, out: &mut Outbox) {
    let file = run.shared_file(&share, version);
    let moment = share.moment.zip(share.trace).map(|(since_start, trace)| Moment {
        at: micros(Instant::START + since_start),
        trace: format!("{trace:016x}"),
    });
    let fragment = downloads::without_repositories(share).to_link().unwrap_or_default();
    out.push(Message::Share { fragment, file, moment });
}

/// Sends a link to the start of a run. A scene and a downloaded course have addresses of their own.
pub(crate) fn send_start(
    run: &Run,
    scene_link: Option<&str>,
    workspace: &Workspace,
    version: &str,
    out: &mut Outbox,
) {
    let course = downloads::opened_course(run.live());
    let address = course.and_then(|course| downloads::class_address(workspace, &course.directory));
    let (fragment, file) = match address {
        Some(address) => (format!("{FROM}{address}"), None),
        None => {
            let fragment = scene_link.map_or_else(|| run.link_to_start(), str::to_owned);
            (fragment, run.shared_file(&Share::new(run.origin().clone()), version))
        }
    };
    out.push(Message::Share { fragment, file, moment: None });
}

/// Sends the link to the first step of a run's lesson, if it has one, for a class.
pub(crate) fn send_lesson(run: &Run, out: &mut Outbox) {
    if run.lesson().is_some() {
        let start = Share::new(run.origin().clone());
        let link = start.short().unwrap_or_else(|| start.to_fragment());
        out.push(Message::Class(ClassMessage::LessonLink(link)));
    }
}
