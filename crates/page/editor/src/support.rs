//! Tells the user what the simulator does with a field, according to [`apiserver::field_support`].

use api::{Decode, Json, KindInfo, Object};
use apiserver::field_support::{self, Support};
use i18n::t;
use protocol::Problem;

use crate::DIAGNOSTICS_MAX;
use crate::compare::diagnostic;

/// Returns a note for each field of a file that would be reported as an assumption.
pub fn assumed_fields(text: &str) -> Vec<Problem> {
    let mut notes = Vec::new();
    for document in manifest::parse(text).unwrap_or_default() {
        let root = |name: &str| document.value.get(name).and_then(Json::as_str).unwrap_or_default();
        let Some(kind) = KindInfo::find(root("apiVersion"), root("kind")) else { continue };

        let object = Object::decode(kind, document.value.clone(), &mut Decode::new());
        for path in field_support::assumed_fields(&object) {
            let name = path.rsplit('.').next().unwrap_or_default();
            notes.push(diagnostic(&document, &path, t!("support-note", name)));
        }
    }
    notes.truncate(DIAGNOSTICS_MAX);
    notes
}

/// Appends the sentence about a field's support to its description.
pub(crate) fn append(description: &str, support: Option<Support>) -> String {
    let sentence: String = match support {
        None => return description.into(),
        Some(Support::Simulated) => t!("support-simulated").into(),
        Some(Support::NoEffect) => t!("support-no-effect").into(),
        Some(Support::Assumption { unless: "" }) => t!("support-assumption").into(),
        Some(Support::Assumption { unless }) => {
            t!("support-assumption-unless", values = unless.replace(' ', ", "))
        }
    };
    format!("{description} {sentence}").trim_start().into()
}

#[cfg(test)]
mod tests {
    use protocol::EditorReply;

    use super::*;

    const JOB: &str = "\
apiVersion: batch/v1
kind: Job
spec:
  template:
    spec:
      hostUsers: true
      securityContext:
        seLinuxChangePolicy: Recursive
      volumes:
      - name: data
        iscsi:
          lun: 1
";

    #[track_caller]
    fn check_hover(line: usize, ending: &str) {
        let EditorReply::Place { about, .. } = crate::complete(JOB, line, 1, None) else {
            panic!("no reply for line {line}")
        };
        assert!(about.ends_with(ending), "{about}");
    }

    #[test]
    fn hovering_gives_the_answer() {
        check_hover(6, "Not fully simulated, unless set to: true.");
        check_hover(8, "no visible effect in the simulator.");
        check_hover(10, "Simulated.");
        check_hover(12, "records an assumption.");
    }

    #[test]
    fn only_an_assumed_value_gets_a_note() {
        let notes = assumed_fields(JOB);
        let notes: Vec<_> = notes.iter().map(|note| (note.line, note.message.as_str())).collect();
        assert_eq!(notes, [(11, "iscsi isn't fully simulated")]);
    }

    #[test]
    fn the_manifest_pane_names_the_exceptions() {
        let pod = KindInfo::find("v1", "Pod").unwrap();
        let about = |path: &str| crate::fields::describe(pod, path).1;

        assert!(about("spec.volumes[0].iscsi.lun").ends_with("records an assumption."));
        assert!(!about("spec.volumes[0].name").contains("imulat"));
    }
}
