//! Shares a limited number of instances among all processes. Browsers allow only about a hundred.
//!
//! A process keeps its instance between events, and is saved to a snapshot only when it loses that
//! instance or diverges from a clone. None of this is visible to the guest.

use std::sync::{Arc, Mutex, Weak};

use crate::memory::Snapshot;
use crate::{Instance, Unavailable, engine, file, lock};

const INSTANCES_MAX: usize = 32;

/// A memory never shrinks, so a larger instance is dropped instead of reused.
const REUSED_BYTES_MAX: usize = 16 << 20;

/// The memories that have an instance, with the least recently used first.
static RESIDENT: Mutex<Vec<Weak<Mutex<Backing>>>> = Mutex::new(Vec::new());

/// The instances that no process uses.
static SPARE: Mutex<Vec<Box<dyn Instance>>> = Mutex::new(Vec::new());

/// The memory of a process, which is copied on write.
#[derive(Clone)]
pub struct Memory(Arc<Mutex<Backing>>);

struct Backing {
    snapshot: Snapshot,
    /// If present, this is newer than the snapshot.
    instance: Option<Box<dyn Instance>>,
}

impl Memory {
    /// Returns the memory of a newly instantiated module.
    pub fn initial() -> Result<Memory, Unavailable> {
        let mut instance = instantiate()?;
        let pages = instance.memory_bytes() / crate::WASM_PAGE_BYTES;
        instance.set(crate::Global::Pages, pages as i32);

        Ok(Memory::new(Snapshot::default(), Some(instance)))
    }

    fn new(snapshot: Snapshot, instance: Option<Box<dyn Instance>>) -> Memory {
        Memory(Arc::new(Mutex::new(Backing { snapshot, instance })))
    }

    /// Runs `action` on an instance that holds this memory.
    pub fn with_instance<T>(
        &mut self,
        action: impl FnOnce(&mut dyn Instance) -> T,
    ) -> Result<T, Unavailable> {
        self.unshare();

        let mut backing = lock(&self.0);
        let instance = match backing.instance.take() {
            Some(instance) => instance,
            None => load(&backing.snapshot)?,
        };
        let result = action(backing.instance.insert(instance).as_mut());
        drop(backing);

        self.unregister();
        lock(&RESIDENT).push(Arc::downgrade(&self.0));
        Ok(result)
    }

    /// Leaves the clones with a snapshot. The instance stays with the copy that is about to run.
    fn unshare(&mut self) {
        if Arc::strong_count(&self.0) == 1 {
            return;
        }
        self.unregister();

        let mut shared = lock(&self.0);
        let instance = shared.save();
        let snapshot = shared.snapshot.clone();
        drop(shared);

        *self = Memory::new(snapshot, instance);
    }

    fn unregister(&self) {
        let address = Arc::as_ptr(&self.0);
        lock(&RESIDENT).retain(|entry| entry.strong_count() > 0 && entry.as_ptr() != address);
    }
}

impl Backing {
    /// Updates the snapshot, and gives up the instance.
    fn save(&mut self) -> Option<Box<dyn Instance>> {
        let instance = self.instance.take()?;
        self.snapshot.update(instance.as_ref());
        Some(instance)
    }
}

impl Drop for Backing {
    fn drop(&mut self) {
        let reusable = self.instance.take_if(|instance| is_reusable(instance.as_ref()));
        lock(&SPARE).extend(reusable);
    }
}

fn is_reusable(instance: &dyn Instance) -> bool {
    instance.memory_bytes() <= REUSED_BYTES_MAX
}

fn load(snapshot: &Snapshot) -> Result<Box<dyn Instance>, Unavailable> {
    let mut instance = acquire()?;
    match snapshot.restore(instance.as_mut()) {
        Ok(()) => Ok(instance),
        Err(_) => Err(Unavailable("this computer has no memory for another process".into())),
    }
}

fn acquire() -> Result<Box<dyn Instance>, Unavailable> {
    if let Some(instance) = lock(&SPARE).pop() {
        return Ok(instance);
    }

    let is_full = lock(&RESIDENT).len() >= INSTANCES_MAX;
    if is_full && let Some(instance) = evict().filter(|instance| is_reusable(instance.as_ref())) {
        return Ok(instance);
    }

    // Other workers count toward the browser's limit, so it may refuse before the pool is full.
    instantiate().or_else(|error| evict().ok_or(error))
}

/// Takes the instance of the least recently used process that isn't running.
fn evict() -> Option<Box<dyn Instance>> {
    let mut resident = lock(&RESIDENT);
    while !resident.is_empty() {
        // A running process registers itself again when it has finished.
        if let Some(backing) = resident.remove(0).upgrade()
            && let Ok(mut backing) = backing.try_lock()
            && let Some(instance) = backing.save()
        {
            return Some(instance);
        }
    }
    None
}

fn instantiate() -> Result<Box<dyn Instance>, Unavailable> {
    engine::installed()?.instantiate(&file("guest.wasm")?)
}
