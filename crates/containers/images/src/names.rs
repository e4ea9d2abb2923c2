//! The lists of words in `content/data/images/names.yaml`, which explains each.

use std::sync::OnceLock;

use base::{BTreeSet, Str};

use crate::read;

/// Returns whether the list with this key has a word.
pub fn has(key: &str, word: &str) -> bool {
    words(key).contains(word)
}

/// Returns the words of the list with this key, in sorted order.
pub fn list(key: &str) -> impl Iterator<Item = &'static str> + use<> {
    words(key).iter().map(Str::as_str)
}

fn words(key: &str) -> &'static BTreeSet<Str> {
    static LISTS: OnceLock<Vec<(Str, BTreeSet<Str>)>> = OnceLock::new();
    let lists = LISTS.get_or_init(|| {
        let texts =
            read::built_in(assets::text("images/names.yaml"), |value| value.map(read::text));
        let split = |text: Str| text.split_whitespace().map(Str::from).collect();
        texts.into_iter().map(|(key, text)| (key, split(text))).collect()
    });

    let list = lists.iter().find(|(name, _)| name == key);
    &list.unwrap_or_else(|| panic!("names.yaml has no list {key}")).1
}
