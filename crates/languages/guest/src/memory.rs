//! Snapshots of the guest's linear memory, which share their unchanged pages.

use std::sync::Arc;

use crate::{Global, Instance, Trap};

/// The unit in which a WebAssembly memory grows.
pub const WASM_PAGE_BYTES: usize = 64 << 10;

/// The unit in which snapshots share memory.
const PAGE_BYTES: usize = 4 << 10;

/// The stack pointer while no function runs.
const STACK_TOP: i32 = 1 << 20;

static ZEROS: [u8; PAGE_BYTES] = [0; PAGE_BYTES];

/// The contents of a memory. A page of zeros is `None`.
#[derive(Clone, Default)]
pub struct Snapshot {
    pages: Vec<Option<Arc<[u8]>>>,
}

impl Snapshot {
    /// Replaces the pages that differ from the instance's memory.
    pub fn update(&mut self, instance: &dyn Instance) {
        let size = instance.get(Global::Pages) as usize * WASM_PAGE_BYTES;
        self.pages.resize(size / PAGE_BYTES, None);

        let mut buffer = vec![0; WASM_PAGE_BYTES];
        for (index, pages) in self.pages.chunks_mut(WASM_PAGE_BYTES / PAGE_BYTES).enumerate() {
            let address = index * WASM_PAGE_BYTES;
            instance.read(address, &mut buffer).expect("the guest's pages are in its memory");

            for (page, content) in pages.iter_mut().zip(buffer.chunks(PAGE_BYTES)) {
                if !is_equal(page.as_deref().unwrap_or(&ZEROS), content) {
                    *page = Some(content.into());
                }
            }
        }
    }

    /// Replaces the state of an instance, even one that has trapped.
    pub fn restore(&self, instance: &mut dyn Instance) -> Result<(), Trap> {
        let size = self.pages.len() * PAGE_BYTES;
        let missing_bytes = size.saturating_sub(instance.memory_bytes());
        if missing_bytes > 0 {
            instance.grow(missing_bytes / WASM_PAGE_BYTES)?;
        }

        for (index, page) in self.pages.iter().enumerate() {
            instance.write(index * PAGE_BYTES, page.as_deref().unwrap_or(&ZEROS))?;
        }

        instance.set(Global::Pages, (size / WASM_PAGE_BYTES) as i32);
        instance.set(Global::StackPointer, STACK_TOP);
        instance.set(Global::Exceeded, 0);
        Ok(())
    }
}

/// Compares two pages. On wasm32, `==` would compare one byte at a time.
fn is_equal(left: &[u8], right: &[u8]) -> bool {
    if !cfg!(target_arch = "wasm32") {
        return left == right;
    }

    let mut words = left.as_chunks().0.iter().zip(right.as_chunks().0);
    words.all(|(left, right)| u128::from_ne_bytes(*left) == u128::from_ne_bytes(*right))
}
