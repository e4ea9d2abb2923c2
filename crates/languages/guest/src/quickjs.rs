//! Calls the C API of `quickjs-wasi`.

use base::Str;

use crate::imports::HOST_FUNCTIONS;
use crate::{Export, Global, Instance, Stop, System, Trap, Turn};

/// The stack use at which QuickJS throws a `RangeError`, after about 270 calls.
const STACK_BYTES: i32 = 512 << 10;

/// The size of [`Handles::scratch`]: three arguments and a length.
const SCRATCH_BYTES: i32 = 16;

/// A pointer to a JavaScript value, which its owner must free.
pub type Value = i32;

/// Why a call into the guest failed.
pub enum Error {
    /// A JavaScript exception is pending.
    Exception,
    /// The guest trapped, and can't continue.
    Trap,
}

impl From<Trap> for Error {
    fn from(_: Trap) -> Error {
        Error::Trap
    }
}

/// Pointers that stay valid for the life of a process. The functions are globals of `core.js`.
#[derive(Clone, Default)]
pub struct Handles {
    scratch: i32,
    global: Value,
    /// `__preload(package)` loads a package into a template.
    preload: Value,
    /// `__dispatch(event)` handles an event.
    dispatch: Value,
    /// `__settle()` runs when no promise job is left, and returns whether it may have added one.
    settle: Value,
    /// `__rejection(promise, reason, isHandled)` tracks unhandled rejections.
    pub rejection: Value,
    /// `__resolveModule(parent, specifier)` returns the name of an imported module.
    pub resolve_module: Value,
    /// `__loadModule(name)` returns its source.
    pub load_module: Value,
}

/// The host's state during one event.
pub struct Context<'a> {
    /// `None` while a template is built.
    pub system: Option<&'a mut dyn System>,
    pub handles: &'a mut Handles,
    pub bundles: &'a mut Vec<Str>,
    pub fuel_budget: i32,
    /// The number of imports on the stack.
    pub nesting: u32,
    /// The result, once the process has stopped.
    pub stopped: Option<Turn>,
}

/// A running guest.
pub struct QuickJs<'a, 'b> {
    pub instance: &'a mut dyn Instance,
    pub context: &'a mut Context<'b>,
}

impl QuickJs<'_, '_> {
    /// Creates the JavaScript runtime, and evaluates the script that defines the entry points.
    pub fn initialize(&mut self, script: &[u8]) -> Result<(), Error> {
        self.enter(Export::Initialize, &[])?;
        self.enter(Export::Init, &[])?;
        self.call(Export::SetStackSize, &[STACK_BYTES])?;
        self.context.handles.scratch = self.call(Export::Malloc, &[SCRATCH_BYTES])?;

        let global = self.call(Export::GlobalObject, &[])?;
        for (name, _) in HOST_FUNCTIONS {
            let address = self.allocate(name.as_bytes())?;
            let function = self.call(Export::NewHostFunction, &[address, name.len() as i32, 0])?;
            self.call(Export::SetProperty, &[global, address, function])?;
        }

        self.evaluate(script, "node:internal/core", false)?;
        *self.context.handles = Handles {
            scratch: self.context.handles.scratch,
            global,
            preload: self.property(global, "__preload")?,
            dispatch: self.property(global, "__dispatch")?,
            settle: self.property(global, "__settle")?,
            rejection: self.property(global, "__rejection")?,
            resolve_module: self.property(global, "__resolveModule")?,
            load_module: self.property(global, "__loadModule")?,
        };

        self.call(Export::TrackRejections, &[1])?;
        self.call(Export::EnableModules, &[1])?;
        self.run_jobs()
    }

    /// Loads a package into a template.
    pub fn preload(&mut self, package: &str) -> Result<(), Error> {
        let package = self.new_string(package)?;
        let result = self.invoke(self.context.handles.preload, &[package])?;
        self.free(result)?;
        self.run_jobs()
    }

    /// Handles an event to completion.
    pub fn dispatch(&mut self, event: &str) -> Result<(), Error> {
        let event = self.new_string(event)?;
        let result = self.invoke(self.context.handles.dispatch, &[event])?;
        self.free(result)?;

        loop {
            self.run_jobs()?;

            let result = self.invoke(self.context.handles.settle, &[])?;
            let has_more = self.call(Export::GetBool, &[result])? != 0;
            self.free(result)?;
            if !has_more {
                return Ok(());
            }
        }
    }

    fn run_jobs(&mut self) -> Result<(), Error> {
        while self.call(Export::IsJobPending, &[])? != 0 {
            if self.enter(Export::RunJob, &[])? < 0 {
                return Err(Error::Exception);
            }
        }
        Ok(())
    }

    /// Calls an export that runs no JavaScript.
    pub fn call(&mut self, export: Export, args: &[i32]) -> Result<i32, Error> {
        Ok(self.instance.call(export, args, None)?)
    }

    /// Calls an export that may call imports.
    pub fn enter(&mut self, export: Export, args: &[i32]) -> Result<i32, Error> {
        self.charge_crossing(0);

        let context = &mut *self.context;
        let mut imports = |instance: &mut dyn Instance, import, args| {
            QuickJs { instance, context }.answer_import(import, args)
        };
        let result = self.instance.call(export, args, Some(&mut imports))?;

        if self.context.stopped.is_some() { Err(Error::Trap) } else { Ok(result) }
    }

    /// Calls a JavaScript function with up to three arguments, which it frees.
    pub fn invoke(&mut self, function: Value, args: &[Value]) -> Result<Value, Error> {
        let Handles { scratch, global, .. } = *self.context.handles;
        for (address, arg) in (scratch..).step_by(4).zip(args) {
            self.write(address, &arg.to_le_bytes())?;
        }

        let result = self.enter(Export::Call, &[function, global, args.len() as i32, scratch])?;
        for arg in args {
            self.free(*arg)?;
        }
        self.check(result)
    }

    /// Evaluates a script, or a module, for which the result is a promise.
    pub fn evaluate(&mut self, source: &[u8], name: &str, is_module: bool) -> Result<Value, Error> {
        let code = self.allocate(source)?;
        let name = self.allocate(name.as_bytes())?;
        let result =
            self.enter(Export::Eval, &[code, source.len() as i32, name, is_module.into()])?;

        self.call(Export::Free, &[code])?;
        self.call(Export::Free, &[name])?;
        self.check(result)
    }

    /// Evaluates a script that the build has compiled.
    pub fn evaluate_bytecode(&mut self, bytecode: &[u8]) -> Result<Value, Error> {
        let address = self.allocate(bytecode)?;
        let result = self.enter(Export::EvalBytecode, &[address, bytecode.len() as i32])?;

        self.call(Export::Free, &[address])?;
        self.check(result)
    }

    fn check(&mut self, result: Value) -> Result<Value, Error> {
        if self.call(Export::IsException, &[result])? == 0 {
            return Ok(result);
        }

        self.free(result)?;
        Err(Error::Exception)
    }

    /// Throws an `Error` in the guest, and so never returns a value.
    pub fn throw(&mut self, message: &str) -> Result<Value, Error> {
        let error = self.enter(Export::NewError, &[])?;
        let message = self.new_string(message)?;
        let key = self.allocate(b"message")?;
        self.enter(Export::SetProperty, &[error, key, message])?;
        let result = self.call(Export::Throw, &[error])?;

        self.call(Export::Free, &[key])?;
        for value in [error, message, result] {
            self.free(value)?;
        }
        Err(Error::Exception)
    }

    /// Stops the process because of an error that JavaScript can't handle.
    pub fn fail(&mut self, error: Error) {
        if matches!(error, Error::Exception)
            && let Ok(description) = self.describe_exception()
        {
            return self.stop(Stop::Fault(description));
        }

        self.stop(match self.instance.get(Global::Exceeded) {
            1 => Stop::StackOverflow,
            2 => Stop::OutOfMemory,
            _ if self.instance.get(Global::Fuel) < 0 => Stop::OutOfFuel,
            _ => Stop::Fault("the JavaScript engine crashed".into()),
        });
    }

    /// Stops the process, unless it has stopped already.
    pub fn stop(&mut self, stop: Stop) {
        let fuel = self.fuel_used();
        self.context.stopped.get_or_insert(Turn { fuel, stop: Some(stop) });

        // The guest traps by itself, so no exception has to unwind through the host.
        self.instance.set(Global::Fuel, -1);
    }

    fn describe_exception(&mut self) -> Result<String, Error> {
        let exception = self.call(Export::TakeException, &[])?;
        let message = self.string(exception)?;
        let stack = self.property(exception, "stack").and_then(|stack| self.string(stack));
        Ok(format!("{message}\n{}", stack.unwrap_or_default()))
    }

    /// Returns the fuel that this event has used.
    pub fn fuel_used(&self) -> u64 {
        let budget = self.context.fuel_budget;
        (budget - self.instance.get(Global::Fuel).clamp(0, budget)) as u64
    }

    /// Charges for a call between the host and the guest that copies `bytes`, so that a loop of such
    /// calls doesn't take much more real time than any other.
    fn charge_crossing(&mut self, bytes: usize) {
        let cost = 100 + (bytes / 8) as i32;
        let fuel = self.instance.get(Global::Fuel).saturating_sub(cost);
        self.instance.set(Global::Fuel, fuel.max(-1));
    }

    fn property(&mut self, object: Value, name: &str) -> Result<Value, Error> {
        let name = self.allocate(name.as_bytes())?;
        let value = self.enter(Export::GetProperty, &[object, name])?;
        self.call(Export::Free, &[name])?;
        self.check(value)
    }

    /// Frees a value.
    pub fn free(&mut self, value: Value) -> Result<(), Error> {
        self.call(Export::FreeValue, &[value]).map(drop)
    }

    /// Creates a string.
    pub fn new_string(&mut self, text: &str) -> Result<Value, Error> {
        self.new_from_bytes(Export::NewString, text.as_bytes())
    }

    /// Creates a string or an `ArrayBuffer`.
    pub fn new_from_bytes(&mut self, constructor: Export, bytes: &[u8]) -> Result<Value, Error> {
        let address = self.allocate(bytes)?;
        let value = self.call(constructor, &[address, bytes.len() as i32])?;
        self.call(Export::Free, &[address])?;
        self.check(value)
    }

    /// Converts a value to a string.
    pub fn string(&mut self, value: Value) -> Result<String, Error> {
        let (address, mut bytes) = self.contents(Export::GetString, value)?;
        self.call(Export::FreeString, &[address])?;

        // QuickJS encodes a lone surrogate in three bytes. Node.js writes one replacement character.
        for index in 2..bytes.len() {
            if bytes[index - 2] == 0xed && bytes[index - 1] >= 0xa0 {
                bytes[index - 2..=index].copy_from_slice("\u{fffd}".as_bytes());
            }
        }
        Ok(String::from_utf8_lossy(&bytes).into_owned())
    }

    /// Returns the address and the bytes of a string or an `ArrayBuffer`.
    pub fn contents(&mut self, getter: Export, value: Value) -> Result<(i32, Vec<u8>), Error> {
        let length_address = self.context.handles.scratch + SCRATCH_BYTES - 4;
        let address = self.enter(getter, &[value, length_address])?;
        if address == 0 {
            return Err(Error::Exception);
        }

        let length = self.read_word(length_address)?;
        Ok((address, self.read(address, length)?))
    }

    /// Copies bytes to a new allocation in the guest, with a NUL after them.
    pub fn allocate(&mut self, bytes: &[u8]) -> Result<i32, Error> {
        let address = self.call(Export::Malloc, &[bytes.len() as i32 + 1])?;
        self.write(address, &[bytes, &[0]].concat())?;
        Ok(address)
    }

    /// Writes to the guest's memory.
    pub fn write(&mut self, address: i32, bytes: &[u8]) -> Result<(), Error> {
        self.charge_crossing(bytes.len());
        Ok(self.instance.write(address.cast_unsigned() as usize, bytes)?)
    }

    /// Reads from the guest's memory.
    pub fn read(&mut self, address: i32, length: i32) -> Result<Vec<u8>, Error> {
        let length = length.cast_unsigned() as usize;
        if length > self.instance.memory_bytes() {
            return Err(Error::Trap);
        }
        self.charge_crossing(length);

        let mut bytes = vec![0; length];
        self.instance.read(address.cast_unsigned() as usize, &mut bytes)?;
        Ok(bytes)
    }

    /// Reads a pointer or a length.
    pub fn read_word(&mut self, address: i32) -> Result<i32, Error> {
        let mut bytes = [0; 4];
        self.instance.read(address.cast_unsigned() as usize, &mut bytes)?;
        Ok(i32::from_le_bytes(bytes))
    }
}
