//! A copy-on-write smart pointer.

use std::fmt;
use std::ops::{Deref, DerefMut};

use triomphe::Arc;

/// A copy-on-write value. Cloning copies a pointer, and mutating a shared value clones it first.
///
/// Reading is a plain `Deref`. Borrow mutably only to make a change, because that triggers the
/// copy.
pub struct Shared<T>(Arc<T>);

impl<T> Shared<T> {
    /// Wraps `value`.
    pub fn new(value: T) -> Shared<T> {
        Shared(Arc::new(value))
    }

    /// Returns the inner value, cloning it if it is still shared.
    pub fn into_inner(self) -> T
    where
        T: Clone,
    {
        Arc::unwrap_or_clone(self.0)
    }
}

impl<T> Deref for Shared<T> {
    type Target = T;

    #[inline]
    fn deref(&self) -> &T {
        &self.0
    }
}

impl<T: Clone> DerefMut for Shared<T> {
    fn deref_mut(&mut self) -> &mut T {
        Arc::make_mut(&mut self.0)
    }
}

impl<T> Clone for Shared<T> {
    fn clone(&self) -> Shared<T> {
        Shared(self.0.clone())
    }
}

impl<T: Default> Default for Shared<T> {
    fn default() -> Shared<T> {
        Shared::new(T::default())
    }
}

impl<T: fmt::Debug> fmt::Debug for Shared<T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        (**self).fmt(f)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_copy_is_one_until_somebody_changes_it() {
        let mut one = Shared::new(vec![1, 2]);
        let other = one.clone();
        assert!(std::ptr::eq(&*one, &*other));
        one.push(3);
        assert_eq!((&*one, &*other), (&vec![1, 2, 3], &vec![1, 2]));
        let before: *const Vec<i32> = &*one;
        one.push(4);
        assert!(std::ptr::eq(before, &*one), "nobody else holds it");
        assert_eq!(one.into_inner().len(), 4);
    }
}
