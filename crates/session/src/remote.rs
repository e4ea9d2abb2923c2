//! Opens a file that the page has downloaded from an address.

use i18n::t;
use protocol::{Command, LessonCommand, Message, RemoteFile, Start, TerminalMessage};
use scenario::{Report, is_course, parse_course};

use crate::run::DEFAULT;
use crate::{Host, apply};

impl Host {
    /// Lists a course, applies handwritten manifests to a new cluster, and opens anything else like
    /// a local file.
    pub(crate) fn open_remote(&mut self, file: RemoteFile, wall: f64) {
        let RemoteFile { address, url, text } = file;
        if is_course(&text) {
            return self.open_course(&text, &url, !address.is_empty());
        }
        let is_export = text.contains("resourceVersion") && text.contains("uid");
        if Report::is_saved(&text) || apply::is_scenario(&text) || is_export {
            return self.boot(&Start::File(text), wall);
        }
        if !text.contains("apiVersion") {
            return self.out.push(Message::Refused { reason: t!("open-remote-unknown").into() });
        }
        let path = url.split('?').next().unwrap_or_default();
        let name = path.rsplit('/').next().filter(|name| name.contains('.'));
        let name = name.unwrap_or("manifests.yaml").to_owned();
        let empty = DEFAULT.split("\nmanifests:").next().unwrap_or_default();
        self.boot(&Start::File(empty.into()), wall);
        self.run.iter_mut().for_each(|run| run.title = name.as_str().into());
        // The editor shows the file, and any errors from applying it.
        let edit = TerminalMessage::Edit { name, text: text.clone(), program: None };
        self.out.push(Message::Terminal(edit));
        self.waiting.push_back(Command::Apply { yaml: text });
    }

    fn open_course(&mut self, text: &str, url: &str, is_requested: bool) {
        match parse_course(text, url) {
            Ok(course) => {
                // The lesson list appears only while no lesson is open.
                if is_requested
                    && self.run.as_ref().is_some_and(|run| run.branch_state.session.is_some())
                {
                    self.act(Command::Lesson(LessonCommand::Leave));
                }
                self.out.push(Message::Course(Box::new(course)));
            }
            Err(error) => self.out.push(Message::Refused { reason: t!("open-file-error", error) }),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::host_tests::{Page, running};

    fn open(text: &str) -> Page {
        let mut page = running();
        let url = "https://a.example/app.yaml".to_owned();
        page.send(Command::Open(RemoteFile { address: url.clone(), url, text: text.into() }));
        page.pass(100.0);
        page
    }

    #[test]
    fn manifests_are_applied_to_an_empty_cluster() {
        let text = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n";
        let mut page = open(text);
        assert_eq!((&*page.edited, &*page.applied.0[0]), (text, "configmap/a created"));
        page.finish("kubectl get deployments -o name");
        assert_eq!(page.terminal, "");
    }

    #[test]
    fn other_text_is_refused_and_the_cluster_keeps_running() {
        let page = open("# A README");
        assert!(page.refused.contains("isn't a scenario") && page.alive(), "{}", page.refused);
    }
}
