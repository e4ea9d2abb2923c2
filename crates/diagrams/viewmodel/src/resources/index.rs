//! A sorted index of table rows that is updated in place, and the values that rows are sorted by.

use std::cmp::Ordering;

use api::meta::v1::ObjectMeta;
use api::object::Key;
use api::quantity::Quantity;
use base::{HashMap, Instant, Str};

use super::Column;
use crate::order::counted;

/// The value of a cell. Numbers sort before text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SortValue {
    /// A count, ratio or quantity in thousandths, or a time in seconds.
    Number(i64),
    /// Any other text.
    Text(Str),
}

impl Default for SortValue {
    fn default() -> SortValue {
        SortValue::Number(0)
    }
}

impl SortValue {
    /// Reads a cell. An age is stored as the negated time of its event, which stays valid as time
    /// passes.
    pub fn of(column: &Column, cell: &Str, meta: &ObjectMeta, now: Instant) -> SortValue {
        let seconds = |at: Instant| at.unix_micros() / 1_000_000;
        let number = match column.name.as_str() {
            "Name" | "Namespace" => None,
            "Age" => meta.creation_timestamp.map(|created| -seconds(created.instant())),
            "Duration" => parse_duration(cell),
            _ if column.is_age => parse_duration(cell).map(|age| age - seconds(now)),
            _ => parse_amount(cell),
        };
        number.map_or_else(|| SortValue::Text(cell.clone()), SortValue::Number)
    }
}

/// Parses the start of a cell such as `2/3`, `4 (5m ago)` or `10Gi`, in thousandths.
fn parse_amount(cell: &str) -> Option<i64> {
    let word =
        cell.split(' ').next().filter(|word| word.starts_with(|c: char| c.is_ascii_digit()))?;
    match word.split_once('/') {
        Some((part, whole)) => {
            let part = i64::from(part.parse::<u32>().ok()?);
            // A port such as `80/TCP` is no ratio.
            Some(part * 1_000 / whole.parse::<i64>().unwrap_or(1).max(1))
        }
        None => Quantity::parse(word).ok().map(|quantity| (quantity.as_f64() * 1e3) as i64),
    }
}

/// Parses a duration as kubectl prints it, such as `2m5s`, in seconds.
fn parse_duration(cell: &str) -> Option<i64> {
    let word = cell.split(' ').next().filter(|word| !word.is_empty())?;
    word.split_inclusive(char::is_alphabetic).try_fold(0_i64, |total, part| {
        let (number, unit) = part.split_at_checked(part.len() - 1)?;
        let units = [("s", 1), ("m", 60), ("h", 3_600), ("d", 86_400), ("y", 31_536_000)];
        let (_, seconds) = units.into_iter().find(|(name, _)| *name == unit)?;
        total.checked_add(i64::from(number.parse::<u32>().ok()?) * seconds)
    })
}

type Entry = (SortValue, Key);

fn compare((a_value, a_key): &Entry, (b_value, b_key): &Entry) -> Ordering {
    let by_value = match (a_value, b_value) {
        (SortValue::Number(a), SortValue::Number(b)) => a.cmp(b),
        (SortValue::Number(_), SortValue::Text(_)) => Ordering::Less,
        (SortValue::Text(_), SortValue::Number(_)) => Ordering::Greater,
        (SortValue::Text(a), SortValue::Text(b)) => counted(a, b),
    };
    by_value.then_with(|| a_key.cmp(b_key))
}

/// The keys of a table's rows, in ascending order of their values.
#[derive(Default)]
pub struct Index {
    sorted: Vec<Entry>,
    values: HashMap<Key, SortValue>,
}

impl Index {
    /// Returns the number of rows.
    pub fn len(&self) -> usize {
        self.sorted.len()
    }

    /// Returns the key of a row.
    pub fn key(&self, row: usize) -> &Key {
        &self.sorted[row].1
    }

    /// Sets the values of distinct keys. `None` removes a row. Only the rows whose value changed are
    /// sorted, and then merged with the others in one pass.
    pub fn update(&mut self, changes: Vec<(Option<SortValue>, Key)>) {
        let mut removed = Vec::new();
        let mut added = Vec::new();
        for (value, key) in changes {
            let old = match &value {
                Some(value) => self.values.insert(key.clone(), value.clone()),
                None => self.values.remove(&key),
            };
            if old != value {
                removed.extend(old.map(|old| self.position(&(old, key.clone()))));
                added.extend(value.map(|value| (value, key)));
            }
        }
        if removed.is_empty() && added.is_empty() {
            return;
        }

        base::sort::naturally(&mut removed);
        base::sort::by(&mut added, compare);
        let places: Vec<usize> = added.iter().map(|entry| self.position(entry)).collect();

        let mut merged = Vec::with_capacity(self.sorted.len() + added.len());
        let mut added = places.into_iter().zip(added).peekable();
        let mut removed = removed.into_iter().peekable();
        for (index, entry) in std::mem::take(&mut self.sorted).into_iter().enumerate() {
            while let Some((_, new)) = added.next_if(|(place, _)| *place == index) {
                merged.push(new);
            }
            if removed.next_if_eq(&index).is_none() {
                merged.push(entry);
            }
        }
        merged.extend(added.map(|(_, new)| new));
        self.sorted = merged;
    }

    /// Returns where an entry is, or would be inserted.
    fn position(&self, entry: &Entry) -> usize {
        self.sorted.partition_point(|other| compare(other, entry).is_lt())
    }
}
