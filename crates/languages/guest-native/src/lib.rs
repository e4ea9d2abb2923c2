//! Runs the JavaScript guest natively, on wasmi. The guest's files are embedded.

use std::sync::OnceLock;

use guest::{Export, Global, Import, ImportHandler, Instance, Trap, Unavailable};
use wasmi::{Config, Extern, Func, Memory, Module, ResumableCall, Store, Val};

const FILES: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/files.rs"));

const NOT_BUILT: &str = "this orrery binary was built without its JavaScript engine. With Node.js \
    20 or later on your PATH, run `cargo install --force --path crates/orrery`, or repeat your \
    `cargo install --git` command with `--force`";

/// These are far above the guest's own stack limit, which must be the one that applies.
const CALL_DEPTH_MAX: usize = 10_000;
const VALUE_STACK_BYTES_MAX: usize = 64 << 20;

/// Makes this the engine for JavaScript. Nothing is loaded until a process starts.
pub fn install() {
    guest::install(&Wasmi);
}

struct Wasmi;

impl guest::Engine for Wasmi {
    fn read(&self, name: &str) -> Result<String, Unavailable> {
        let file = FILES.iter().find(|(file_name, _)| *file_name == name);
        file.map(|(_, text)| (*text).to_owned()).ok_or_else(|| Unavailable(NOT_BUILT.into()))
    }

    fn instantiate(&self, wasm: &[u8]) -> Result<Box<dyn Instance>, Unavailable> {
        static MODULE: OnceLock<Module> = OnceLock::new();
        let module = MODULE.get_or_init(|| {
            let mut config = Config::default();
            config.set_max_recursion_depth(CALL_DEPTH_MAX);
            config.set_max_stack_height(VALUE_STACK_BYTES_MAX);
            Module::new(&wasmi::Engine::new(&config), wasm).expect("the build validates the guest")
        });

        match WasmiInstance::new(module) {
            Some(instance) => Ok(Box::new(instance)),
            None => Err(Unavailable("the JavaScript engine failed to start".into())),
        }
    }
}

/// The import that suspended the guest, with its arguments.
type PendingImport = Option<(Import, [i32; 5])>;

struct WasmiInstance {
    store: Store<PendingImport>,
    memory: Memory,
    /// Each function with the number of its results.
    functions: Vec<(Func, usize)>,
    globals: Vec<wasmi::Global>,
}

impl WasmiInstance {
    fn new(module: &Module) -> Option<WasmiInstance> {
        let mut store = Store::new(module.engine(), None);
        let mut imports = Vec::new();
        for declared in module.imports() {
            let (import, _) = Import::ALL.iter().find(|(_, name)| *name == declared.name())?;
            imports.push(suspending_import(&mut store, *import, declared.ty().func()?.clone()));
        }
        let instance = wasmi::Instance::new(&mut store, module, &imports).ok()?;

        let functions = Export::ALL.iter().map(|(_, name)| {
            let function = instance.get_func(&store, name)?;
            Some((function, function.ty(&store).results().len()))
        });
        let globals = Global::ALL.iter().map(|(_, name)| instance.get_global(&store, name));
        Some(WasmiInstance {
            memory: instance.get_memory(&store, "memory")?,
            functions: functions.collect::<Option<_>>()?,
            globals: globals.collect::<Option<_>>()?,
            store,
        })
    }
}

/// Creates a function that suspends the guest, because wasmi's host functions can't borrow a handler.
fn suspending_import(
    store: &mut Store<PendingImport>,
    import: Import,
    signature: wasmi::FuncType,
) -> Extern {
    Extern::Func(Func::new(store, signature, move |mut caller, params, _| {
        let args = std::array::from_fn(|index| params.get(index).and_then(Val::i32).unwrap_or(0));
        *caller.data_mut() = Some((import, args));
        Err(wasmi::Error::i32_exit(0))
    }))
}

impl Instance for WasmiInstance {
    fn call(
        &mut self,
        export: Export,
        args: &[i32],
        mut imports: Option<&mut ImportHandler<'_>>,
    ) -> Result<i32, Trap> {
        let (function, result_count) = self.functions[export as usize];
        let args: Vec<Val> = args.iter().copied().map(Val::I32).collect();
        let results = &mut [Val::I32(0)][..result_count];

        let mut progress = function.call_resumable(&mut self.store, &args, results);
        while let ResumableCall::HostTrap(suspended) = progress.map_err(|_| Trap)? {
            let (import, args) = self.store.data_mut().take().ok_or(Trap)?;
            let answer = imports.as_mut().map_or(0, |handler| handler(self, import, args));

            let answer_count = suspended.host_func().ty(&self.store).results().len();
            progress =
                suspended.resume(&mut self.store, &[Val::I32(answer)][..answer_count], results);
        }

        Ok(results.first().and_then(Val::i32).unwrap_or(0))
    }

    fn get(&self, global: Global) -> i32 {
        self.globals[global as usize].get(&self.store).i32().expect("the globals are i32")
    }

    fn set(&mut self, global: Global, value: i32) {
        let global = self.globals[global as usize];
        global.set(&mut self.store, Val::I32(value)).expect("the globals are mutable");
    }

    fn memory_bytes(&self) -> usize {
        self.memory.data_size(&self.store)
    }

    fn grow(&mut self, pages: usize) -> Result<(), Trap> {
        self.memory.grow(&mut self.store, pages as u64).map(drop).map_err(|_| Trap)
    }

    fn read(&self, address: usize, buffer: &mut [u8]) -> Result<(), Trap> {
        self.memory.read(&self.store, address, buffer).map_err(|_| Trap)
    }

    fn write(&mut self, address: usize, bytes: &[u8]) -> Result<(), Trap> {
        self.memory.write(&mut self.store, address, bytes).map_err(|_| Trap)
    }
}

#[cfg(test)]
mod tests;
