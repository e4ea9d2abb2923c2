//! The one record of completed chapters, lessons and incidents, and its encoding as a short code for
//! use on another computer. The guide's pages share the record: see `web/guide/progress.js`.

use protocol::{LearningPath, PathStop};

use crate::platform::storage;

/// Crockford's Base32 alphabet, which avoids look-alike characters.
const DIGITS: &[u8; 32] = b"0123456789ABCDEFGHJKMNPQRSTVWXYZ";
const BITS_PER_DIGIT: usize = 5;
const STORAGE_KEY: &str = "lessons";

/// Returns the keys of what is completed. That includes each chapter whose task is solved, which is
/// all that earlier releases recorded of the guide.
pub fn done(path: &LearningPath) -> Vec<String> {
    let page = web_sys::window().and_then(|window| window.location().pathname().ok());
    let page = page.unwrap_or_default();
    let site = page.trim_end_matches(|letter| letter != '/');

    let mut keys = recorded();
    for stop in stops(path).filter(|stop| stop.is_chapter()) {
        if storage::get(&format!("solved:{site}{}", stop.address())).is_some() {
            keys.push(stop.key());
        }
    }
    keys
}

fn recorded() -> Vec<String> {
    storage::get(STORAGE_KEY).unwrap_or_default().split_whitespace().map(str::to_owned).collect()
}

fn stops(path: &LearningPath) -> impl Iterator<Item = &PathStop> {
    path.places().map(|place| place.stop)
}

/// Records keys as completed.
pub fn add(names: impl IntoIterator<Item = String>) {
    let mut completed = recorded();
    for name in names {
        if !completed.contains(&name) {
            completed.push(name);
        }
    }
    storage::set(STORAGE_KEY, &completed.join(" "));
}

/// Encodes what is completed as one bit per stop of the path, followed by a check digit.
pub fn code(path: &LearningPath, done: &[String]) -> String {
    let mut digits = Vec::new();
    for stop in stops(path).filter(|stop| done.contains(&stop.key())) {
        let index = stop.number as usize / BITS_PER_DIGIT;
        let bit = stop.number as usize % BITS_PER_DIGIT;
        digits.resize(digits.len().max(index + 1), 0);
        digits[index] |= 1 << bit;
    }

    digits.push(check_digit(&digits));
    digits.iter().map(|digit| char::from(DIGITS[*digit as usize])).collect()
}

/// Decodes a progress code into keys. Returns `None` if it has a typo.
pub fn read(path: &LearningPath, code: &str) -> Option<Vec<String>> {
    let letters = code.bytes().filter(u8::is_ascii_alphanumeric);
    let digits: Vec<u8> = letters.map(digit_of).collect::<Option<_>>()?;
    let (last, digits) = digits.split_last()?;
    if *last != check_digit(digits) {
        return None;
    }

    let is_done = |stop: &&PathStop| {
        let digit = digits.get(stop.number as usize / BITS_PER_DIGIT);
        digit.is_some_and(|digit| digit & (1 << (stop.number as usize % BITS_PER_DIGIT)) != 0)
    };
    Some(stops(path).filter(is_done).map(PathStop::key).collect())
}

/// Returns the value of a letter. Those that look like 0 or 1 count as these.
fn digit_of(letter: u8) -> Option<u8> {
    let letter = match letter.to_ascii_uppercase() {
        b'O' => b'0',
        b'I' | b'L' => b'1',
        other => other,
    };
    DIGITS.iter().position(|digit| *digit == letter).map(|digit| digit as u8)
}

/// Computes a check digit that detects most wrong or swapped digits.
fn check_digit(digits: &[u8]) -> u8 {
    let sum = digits.iter().fold(7_u32, |sum, digit| (sum * 3 + u32::from(*digit)) % 31);
    sum as u8
}

#[cfg(test)]
mod tests {
    use protocol::{PathSection, PathUnit, StopKind};

    use super::*;

    /// Returns a path on which chapters and lessons have the same names.
    fn path() -> LearningPath {
        let stop = |number: u32| PathStop {
            kind: if number < 23 { StopKind::Lesson } else { StopKind::Chapter },
            name: format!("topic-{}", number % 23),
            number,
        };
        let unit = PathUnit { name: String::new(), stops: (0..46).map(stop).collect() };
        LearningPath { sections: vec![PathSection { name: String::new(), units: vec![unit] }] }
    }

    #[test]
    fn progress_code_round_trips() {
        let names: Vec<String> = stops(&path()).map(PathStop::key).collect();
        for done in [&[][..], &names[..1], &names[3..9], &names[45..], &names] {
            let code = code(&path(), done);
            assert!(code.len() <= 11, "{code}");
            assert_eq!(read(&path(), &code).as_deref(), Some(done), "{code}");
            let typed = format!(" {}\n", code.to_lowercase().replace('1', "l").replace('0', "o"));
            assert_eq!(read(&path(), &typed).as_deref(), Some(done), "{typed}");
        }
    }

    #[test]
    fn rejects_a_code_with_a_typo() {
        let names: Vec<String> = stops(&path()).map(PathStop::key).collect();
        let code = code(&path(), &names[3..9]);
        assert_eq!(read(&path(), ""), None);
        assert_eq!(read(&path(), "U!"), None);
        for index in 0..code.len() {
            let mut wrong = code.clone().into_bytes();
            wrong[index] = if wrong[index] == b'7' { b'8' } else { b'7' };
            assert_eq!(read(&path(), &String::from_utf8(wrong).unwrap()), None, "{index}");
        }
    }
}
