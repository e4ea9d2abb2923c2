//! An allocator that counts the bytes in use, and refuses to go beyond what a browser tab can hold.

#![allow(unsafe_code)]

use std::alloc::{GlobalAlloc, Layout, System};
use std::cell::Cell;

const BYTES_MAX: isize = 1 << 30;

thread_local! {
    static USED: Cell<isize> = const { Cell::new(0) };
}

/// Returns the bytes that this thread has allocated and not freed.
pub fn used() -> isize {
    USED.get()
}

struct Counting;

#[global_allocator]
static ALLOCATOR: Counting = Counting;

/// Counts a change, unless it exceeds the limit.
fn reserve(bytes: isize) -> bool {
    let used = USED.get().saturating_add(bytes);
    if used <= BYTES_MAX {
        USED.set(used);
    }
    used <= BYTES_MAX
}

// SAFETY: every call is forwarded unchanged to the system allocator, or fails with a null pointer.
unsafe impl GlobalAlloc for Counting {
    unsafe fn alloc(&self, layout: Layout) -> *mut u8 {
        // SAFETY: the caller upholds the contract of `GlobalAlloc::alloc`.
        if reserve(layout.size() as isize) {
            unsafe { System.alloc(layout) }
        } else {
            std::ptr::null_mut()
        }
    }

    unsafe fn realloc(&self, at: *mut u8, layout: Layout, size: usize) -> *mut u8 {
        let fits = reserve(size as isize - layout.size() as isize);
        // SAFETY: the caller upholds the contract of `GlobalAlloc::realloc`.
        if fits { unsafe { System.realloc(at, layout, size) } } else { std::ptr::null_mut() }
    }

    unsafe fn dealloc(&self, at: *mut u8, layout: Layout) {
        reserve(-(layout.size() as isize));
        // SAFETY: the caller upholds the contract of `GlobalAlloc::dealloc`.
        unsafe { System.dealloc(at, layout) }
    }
}
