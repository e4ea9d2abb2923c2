//! Tracks completed lessons in local storage, and encodes them as a short code for use on another
//! computer.

use protocol::LessonCard;

use crate::platform::storage;

/// Crockford's Base32 alphabet, which avoids look-alike characters.
const DIGITS: &[u8; 32] = b"0123456789ABCDEFGHJKMNPQRSTVWXYZ";
const BITS_PER_DIGIT: usize = 5;
const STORAGE_KEY: &str = "lessons";

/// Returns the names of the completed lessons.
pub fn done() -> Vec<String> {
    storage::get(STORAGE_KEY).unwrap_or_default().split_whitespace().map(str::to_owned).collect()
}

/// Marks lessons as completed.
pub fn add(names: impl IntoIterator<Item = String>) {
    let mut completed = done();
    for name in names {
        if !completed.contains(&name) {
            completed.push(name);
        }
    }
    storage::set(STORAGE_KEY, &completed.join(" "));
}

/// Encodes the completed lessons as one bit per lesson number, followed by a check digit.
pub fn code(lessons: &[LessonCard], done: &[String]) -> String {
    let mut digits = Vec::new();
    for card in lessons.iter().filter(|card| done.contains(&card.name)) {
        let index = card.number as usize / BITS_PER_DIGIT;
        let bit = card.number as usize % BITS_PER_DIGIT;
        digits.resize(digits.len().max(index + 1), 0);
        digits[index] |= 1 << bit;
    }

    digits.push(check_digit(&digits));
    digits.iter().map(|digit| char::from(DIGITS[*digit as usize])).collect()
}

/// Decodes a progress code into lesson names. Returns `None` if it has a typo.
pub fn read(lessons: &[LessonCard], code: &str) -> Option<Vec<String>> {
    let letters = code.bytes().filter(u8::is_ascii_alphanumeric);
    let digits: Vec<u8> = letters.map(digit_of).collect::<Option<_>>()?;
    let (last, digits) = digits.split_last()?;
    if *last != check_digit(digits) {
        return None;
    }

    let is_done = |card: &&LessonCard| {
        let digit = digits.get(card.number as usize / BITS_PER_DIGIT);
        digit.is_some_and(|digit| digit & (1 << (card.number as usize % BITS_PER_DIGIT)) != 0)
    };
    Some(lessons.iter().filter(is_done).map(|card| card.name.clone()).collect())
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
    use super::*;

    fn lessons() -> Vec<LessonCard> {
        let card = |number: u32| LessonCard {
            name: format!("lesson-{number}"),
            title: String::new(),
            minutes: 5,
            concepts: Vec::new(),
            incident: false,
            track: String::new(),
            level: 0,
            number,
            languages: Vec::new(),
        };
        (0..46).map(card).collect()
    }

    #[test]
    fn progress_code_round_trips() {
        let names: Vec<String> = lessons().into_iter().map(|card| card.name).collect();
        for done in [&[][..], &names[..1], &names[3..9], &names[45..], &names] {
            let code = code(&lessons(), done);
            assert!(code.len() <= 11, "{code}");
            assert_eq!(read(&lessons(), &code).as_deref(), Some(done), "{code}");
            let typed = format!(" {}\n", code.to_lowercase().replace('1', "l").replace('0', "o"));
            assert_eq!(read(&lessons(), &typed).as_deref(), Some(done), "{typed}");
        }
    }

    #[test]
    fn rejects_a_code_with_a_typo() {
        let names: Vec<String> = lessons().into_iter().map(|card| card.name).collect();
        let code = code(&lessons(), &names[3..9]);
        assert_eq!(read(&lessons(), ""), None);
        assert_eq!(read(&lessons(), "U!"), None);
        for index in 0..code.len() {
            let mut wrong = code.clone().into_bytes();
            wrong[index] = if wrong[index] == b'7' { b'8' } else { b'7' };
            assert_eq!(read(&lessons(), &String::from_utf8(wrong).unwrap()), None, "{index}");
        }
    }
}
