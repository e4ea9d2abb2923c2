//! Finds the mistakes that keep a text from being read as YAML.

use i18n::t;
use manifest::{Duplicate, MistakeKind};
use protocol::Problem;

/// Returns YAML syntax errors and duplicate keys. Duplicates are checked here because kubectl drops
/// them before the API server could reject them.
pub fn syntax_problems(text: &str) -> Vec<Problem> {
    let error = match manifest::parse(text) {
        Ok(documents) => {
            return documents.iter().flat_map(|d| &d.duplicates).map(duplicate_key).collect();
        }
        Err(error) => error,
    };

    // The parser often notices a mistake only on a later line.
    let mistake = manifest::explain(text, &error);
    let reported = error.position().map_or((0, 0), |at| (at.line, at.column));
    let (line, column) = match mistake {
        Some(mistake) if mistake.line != reported.0 => (mistake.line, 0),
        _ => reported,
    };
    let advice = mistake.map(|mistake| {
        if mistake.kind == MistakeKind::MissingColon
            && let Some((key, value)) = pair_with_equals_sign(text, line)
        {
            return t!("advice-equals-sign", key, value);
        }
        scenario::explain_mistake(mistake.kind)
    });
    vec![Problem {
        line: line as u32,
        column: column as u32,
        message: error.reason().to_owned(),
        advice: advice.unwrap_or_default(),
    }]
}

/// Returns the key and the value if the 1-based `line` is written as for kubectl: `team=shop`.
fn pair_with_equals_sign(text: &str, line: usize) -> Option<(&str, &str)> {
    let (key, value) = text.lines().nth(line.checked_sub(1)?)?.split_once('=')?;
    Some((key.trim(), value.trim())).filter(|(key, _)| !key.is_empty() && !key.contains(' '))
}

/// Reports a duplicate key in the API server's wording.
fn duplicate_key(duplicate: &Duplicate) -> Problem {
    let Duplicate { key, position } = duplicate;
    let (line, column) = (position.line as u32, position.column as u32);
    let errors = format!("line {line}: key {:?} already set in map", &**key);
    let message = format!("strict decoding error: yaml: unmarshal errors: {errors}");
    Problem { line, column, message, advice: t!("advice-duplicate", name = key) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_duplicate_key_is_rejected_with_its_position() {
        let problems = syntax_problems("a: b\n---\nc:\n  d: 1\n  d: 2\n");
        let [Problem { line, column, message, .. }] = &problems[..] else { panic!("{problems:?}") };
        assert_eq!((*line, *column), (5, 3));
        let want =
            "strict decoding error: yaml: unmarshal errors: line 5: key \"d\" already set in map";
        assert_eq!(message, want);
    }
    #[test]
    fn invalid_yaml_is_rejected_with_its_position() {
        let problems = syntax_problems("a: b\n  c: d\n");
        assert_eq!(problems.len(), 1);
        assert!(problems[0].line > 0, "{problems:?}");
    }

    #[test]
    fn a_label_with_an_equals_sign_gets_its_yaml_form() {
        let problems = syntax_problems("labels:\n  app: blog\n  team=shop\n  tier: front\n");
        assert!(problems[0].advice.contains("`team: shop`"), "{problems:?}");
    }
}
