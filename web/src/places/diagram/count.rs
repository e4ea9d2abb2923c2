//! Detects clicks on a count in the diagram, such as a Deployment's "2 of 3" Pods, to show who set
//! it.

use protocol::Key;
use wasm_bindgen::JsCast;
use web_sys::{Element, Event};

/// Words between two numbers that make a duration, not a count.
const TIME_UNITS: [&str; 4] = ["d", "h", "min", "s"];

/// Returns the object's key and the count's text if the event's target is a count.
pub fn counted(event: &Event) -> Option<(Key, String)> {
    let target: Element = event.target()?.dyn_into().ok()?;
    let figure = target.closest(".stage .figure[data-key]").ok()??;
    if !matches!(&*target.tag_name(), "text" | "tspan") {
        return None;
    }

    let text = canonical_count(&target.text_content()?)?;
    Some((figure.get_attribute("data-key")?, text))
}

/// Rewrites the count in `text` ("2 von 3", "2/3") as "2 of 3", the form that the worker expects in
/// any language. Returns `None` if `text` has no count.
fn canonical_count(text: &str) -> Option<String> {
    let text = text.replace('/', " of ");
    let mut words: Vec<&str> = text.split_whitespace().collect();

    let start = words.windows(3).position(is_count)?;
    words[start + 1] = "of";
    Some(words.join(" "))
}

/// Returns whether the words are two numbers with a word such as "of" between them.
fn is_count(words: &[&str]) -> bool {
    let [part, between, whole] = words else { return false };
    let is_number = |word: &str| word.trim_end_matches([',', '.']).parse::<u32>().is_ok();

    is_number(part)
        && between.chars().all(char::is_alphabetic)
        && !TIME_UNITS.contains(between)
        && is_number(whole)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(text: &str, want: Option<&str>) {
        assert_eq!(canonical_count(text).as_deref(), want);
    }

    #[test]
    fn recognizes_a_count_in_any_language() {
        check("4 s old, 2 of 3 ready", Some("4 s old, 2 of 3 ready"));
        check("2 von 3 bereit", Some("2 of 3 bereit"));
        check("2/3 ready", Some("2 of 3 ready"));
        check("4 min 20 s", None);
        check("kubelet of node-1", None);
    }
}
