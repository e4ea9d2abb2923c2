//! A copy-on-write vector that takes one pointer.
//!
//! API objects are copied on every write, and replicas have equal labels and owner references. With
//! this type, all those copies share one allocation, which stays in the CPU cache.

use std::fmt;
use std::hash::{Hash, Hasher};
use std::ops::{Deref, DerefMut};

use triomphe::Arc;

/// A `Vec` whose clones share their items until one of them is changed.
///
/// An empty list allocates nothing. A clone keeps an empty list's capacity, which the codec uses to
/// tell `[]` from an absent field.
pub struct List<T>(Option<Arc<Vec<T>>>);

/// Creates a [`List`], like `vec!`.
#[macro_export]
macro_rules! list {
    ($($items:tt)*) => {
        $crate::List::from(vec![$($items)*])
    };
}

impl<T> List<T> {
    /// Creates an empty list.
    pub const fn new() -> List<T> {
        List(None)
    }

    fn shares_items_with(&self, other: &List<T>) -> bool {
        matches!((&self.0, &other.0), (Some(a), Some(b)) if Arc::ptr_eq(a, b))
    }
}

impl<T: Clone> List<T> {
    /// Iterates mutably over the items, without allocating for an empty list.
    pub fn iter_mut(&mut self) -> std::slice::IterMut<'_, T> {
        if self.is_empty() { Default::default() } else { (**self).iter_mut() }
    }

    /// Removes all items, without allocating for an empty list.
    pub fn clear(&mut self) {
        if !self.is_empty() {
            (**self).clear();
        }
    }

    /// Keeps the items for which `keep` returns `true`, without allocating for an empty list.
    pub fn retain(&mut self, keep: impl FnMut(&T) -> bool) {
        if !self.is_empty() {
            (**self).retain(keep);
        }
    }
}

impl<T> Deref for List<T> {
    type Target = Vec<T>;

    #[inline]
    fn deref(&self) -> &Vec<T> {
        match &self.0 {
            Some(items) => items,
            None => const { &Vec::new() },
        }
    }
}

impl<T: Clone> DerefMut for List<T> {
    fn deref_mut(&mut self) -> &mut Vec<T> {
        if !self.0.as_ref().is_some_and(Arc::is_unique) {
            let mut copy = Vec::with_capacity(self.len().max(self.capacity().min(1)));
            copy.extend_from_slice(self);
            self.0 = Some(Arc::new(copy));
        }
        self.0.as_mut().and_then(Arc::get_mut).expect("a fresh copy has one owner")
    }
}

impl<T> Clone for List<T> {
    fn clone(&self) -> List<T> {
        List(self.0.clone())
    }
}

impl<T> Default for List<T> {
    fn default() -> List<T> {
        List::new()
    }
}

impl<T> AsRef<[T]> for List<T> {
    fn as_ref(&self) -> &[T] {
        self
    }
}

impl<T: fmt::Debug> fmt::Debug for List<T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.as_slice().fmt(f)
    }
}

impl<T: PartialEq> PartialEq for List<T> {
    fn eq(&self, other: &List<T>) -> bool {
        self.shares_items_with(other) || self.as_slice() == other.as_slice()
    }
}

impl<T: Eq> Eq for List<T> {}

impl<T: PartialEq<U>, U, const N: usize> PartialEq<[U; N]> for List<T> {
    fn eq(&self, other: &[U; N]) -> bool {
        self.as_slice() == other
    }
}

impl<T: PartialEq<U>, U> PartialEq<Vec<U>> for List<T> {
    fn eq(&self, other: &Vec<U>) -> bool {
        self.as_slice() == other
    }
}

impl<T: Hash> Hash for List<T> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.as_slice().hash(state);
    }
}

impl<T> From<Vec<T>> for List<T> {
    fn from(items: Vec<T>) -> List<T> {
        List((!items.is_empty()).then(|| Arc::new(items)))
    }
}

impl<T, const N: usize> From<[T; N]> for List<T> {
    fn from(items: [T; N]) -> List<T> {
        Vec::from(items).into()
    }
}

impl<T: Clone> From<&[T]> for List<T> {
    fn from(items: &[T]) -> List<T> {
        items.to_vec().into()
    }
}

impl<T: Clone> From<List<T>> for Vec<T> {
    fn from(list: List<T>) -> Vec<T> {
        list.0.map(Arc::unwrap_or_clone).unwrap_or_default()
    }
}

impl<T> FromIterator<T> for List<T> {
    fn from_iter<I: IntoIterator<Item = T>>(items: I) -> List<T> {
        Vec::from_iter(items).into()
    }
}

impl<T: Clone> Extend<T> for List<T> {
    fn extend<I: IntoIterator<Item = T>>(&mut self, items: I) {
        items.into_iter().for_each(|item| self.push(item));
    }
}

impl<T: Clone> IntoIterator for List<T> {
    type Item = T;
    type IntoIter = std::vec::IntoIter<T>;

    fn into_iter(self) -> Self::IntoIter {
        Vec::from(self).into_iter()
    }
}

impl<'a, T> IntoIterator for &'a List<T> {
    type Item = &'a T;
    type IntoIter = std::slice::Iter<'a, T>;

    fn into_iter(self) -> Self::IntoIter {
        self.iter()
    }
}

impl<'a, T: Clone> IntoIterator for &'a mut List<T> {
    type Item = &'a mut T;
    type IntoIter = std::slice::IterMut<'a, T>;

    fn into_iter(self) -> Self::IntoIter {
        self.iter_mut()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_clone_shares_its_items_until_it_is_changed() {
        let original = list![1, 2];
        let mut copy = original.clone();
        assert!(copy.shares_items_with(&original));
        copy.push(3);
        assert_eq!((&original[..], &copy[..]), (&[1, 2][..], &[1, 2, 3][..]));
    }

    #[test]
    fn an_empty_list_keeps_its_capacity_through_clones_and_changes() {
        let mut given = List::<u8>::new();
        given.reserve(1);
        let mut copy = given.clone();
        copy.dedup();
        assert!(copy.capacity() > 0);

        let mut absent = List::<u8>::new();
        absent.dedup();
        assert_eq!(absent.capacity(), 0);
    }
}
