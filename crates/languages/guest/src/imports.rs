//! Everything that the guest can call. Its WASI imports have no files, and only a virtual clock.

use crate::quickjs::{Error, QuickJs, Value};
use crate::{Export, Global, Import, Stop};

type HostFunction = fn(&mut QuickJs<'_, '_>, &[Value]) -> Result<Value, Error>;

/// The globals that `core.js` gets. Each is called with at least one argument.
pub const HOST_FUNCTIONS: [(&str, HostFunction); 5] = [
    ("__host", call_system),
    ("__evaluate", evaluate),
    ("__bundle", load_bundle),
    ("__encode", encode_utf8),
    ("__decode", decode_utf8),
];

/// Each nested import uses the host's stack, which the guest's own limit doesn't cover.
const NESTING_MAX: u32 = 16;

/// The fuel for loading one bundle's bytecode.
const BUNDLE_FUEL: i32 = 500_000_000;

/// WASI's `ENOSYS`.
const NOT_SUPPORTED: i32 = 52;

impl QuickJs<'_, '_> {
    /// Answers an import. The result 0 tells QuickJS that an exception is pending.
    pub fn answer_import(&mut self, import: Import, args: [i32; 5]) -> i32 {
        if self.context.nesting == NESTING_MAX {
            self.stop(Stop::StackOverflow);
        }
        if self.context.stopped.is_some() {
            return 0;
        }

        self.context.nesting += 1;
        let result = match import {
            Import::HostCall => self.call_host_function(args),
            Import::Rejection => self.track_rejection(args),
            Import::ResolveModule => self.resolve_module(args),
            Import::LoadModule => self.load_module(args),
            Import::Clock => self.read_clock(args),
            // The time zone is UTC. Only libc's stack protector asks for random bytes.
            Import::Interrupt | Import::TimeZone | Import::Random => Ok(0),
            Import::FileClose | Import::FileStat | Import::FileSeek | Import::FileWrite => {
                Ok(NOT_SUPPORTED)
            }
        };
        self.context.nesting -= 1;

        if matches!(result, Err(Error::Trap)) {
            self.fail(Error::Trap);
        }
        result.unwrap_or(0)
    }

    fn call_host_function(&mut self, args: [i32; 5]) -> Result<Value, Error> {
        let [name, name_length, _this, argc, argv] = args;
        let name = self.read(name, name_length)?;
        let entry = HOST_FUNCTIONS.iter().find(|(known, _)| known.as_bytes() == name);
        let (_, function) = entry.ok_or(Error::Trap)?;
        if argc < 1 {
            return self.throw("an argument is missing");
        }

        let mut values = Vec::new();
        for index in 0..argc.min(3) {
            values.push(self.read_word(argv.wrapping_add(4 * index))?);
        }
        function(self, &values)
    }

    fn track_rejection(&mut self, [promise, reason, handled, ..]: [i32; 5]) -> Result<i32, Error> {
        let constructor = if handled == 0 { Export::NewFalse } else { Export::NewTrue };
        let is_handled = self.call(constructor, &[])?;

        let result =
            match self.invoke(self.context.handles.rejection, &[promise, reason, is_handled]) {
                // The call fails if the stack is full, and QuickJS doesn't expect an exception here.
                Err(Error::Exception) => self.call(Export::TakeException, &[])?,
                result => result?,
            };
        self.free(result)?;
        Ok(0)
    }

    fn resolve_module(&mut self, [parent, specifier, ..]: [i32; 5]) -> Result<i32, Error> {
        let name = self.call_loader(self.context.handles.resolve_module, &[parent, specifier])?;
        self.allocate(name.as_bytes())
    }

    fn load_module(&mut self, [name, length_address, ..]: [i32; 5]) -> Result<i32, Error> {
        let source = self.call_loader(self.context.handles.load_module, &[name])?;
        self.write(length_address, &(source.len() as u32).to_le_bytes())?;
        self.allocate(source.as_bytes())
    }

    /// Calls a function of the module loader with C strings.
    fn call_loader(&mut self, function: Value, addresses: &[i32]) -> Result<String, Error> {
        let mut args = Vec::new();
        for &address in addresses {
            let length = self.call(Export::StringLength, &[address])?;
            args.push(self.call(Export::NewString, &[address, length])?);
        }

        let result = self.invoke(function, &args)?;
        let text = self.string(result)?;
        self.free(result)?;
        Ok(text)
    }

    fn read_clock(&mut self, [_clock, _precision, address, ..]: [i32; 5]) -> Result<i32, Error> {
        let fuel = self.fuel_used();
        let now_ns = self.context.system.as_mut().map_or(0, |system| system.now_ns(fuel));
        self.write(address, &now_ns.to_le_bytes())?;
        Ok(0)
    }
}

/// `__host(request)` calls the [`System`](crate::System).
fn call_system(js: &mut QuickJs<'_, '_>, args: &[Value]) -> Result<Value, Error> {
    let request = js.string(args[0])?;
    let fuel = js.fuel_used();
    let Some(system) = &mut js.context.system else {
        return js.throw("a template can't call the host");
    };

    let Some(response) = system.call(&request, fuel) else {
        js.stop(Stop::Halted);
        return Err(Error::Trap);
    };
    js.new_string(&response)
}

/// `__evaluate(source, filename, isModule)` evaluates code under a file name for stack traces.
fn evaluate(js: &mut QuickJs<'_, '_>, args: &[Value]) -> Result<Value, Error> {
    let &[source, filename, is_module] = args else {
        return js.throw("__evaluate takes three arguments");
    };

    let source = js.string(source)?;
    let filename = js.string(filename)?;
    let is_module = js.call(Export::GetBool, &[is_module])? != 0;
    js.evaluate(source.as_bytes(), &filename, is_module)
}

/// `__bundle(name)` evaluates one of our compiled scripts.
fn load_bundle(js: &mut QuickJs<'_, '_>, args: &[Value]) -> Result<Value, Error> {
    let name = js.string(args[0])?;
    let bytecode = match crate::file(&name) {
        Ok(bytecode) => bytecode,
        Err(error) => return js.throw(&error.0),
    };
    if js.context.bundles.iter().any(|loaded| *loaded == name) {
        return js.evaluate_bytecode(&bytecode);
    }

    // The first load is free, as it is for a package that the template has loaded.
    js.context.bundles.push(name.into());
    let fuel = js.instance.get(Global::Fuel);
    js.instance.set(Global::Fuel, BUNDLE_FUEL);
    let result = js.evaluate_bytecode(&bytecode);

    if !matches!(result, Err(Error::Trap)) {
        js.instance.set(Global::Fuel, fuel);
    }
    result
}

/// `__encode(text)` returns an `ArrayBuffer`.
fn encode_utf8(js: &mut QuickJs<'_, '_>, args: &[Value]) -> Result<Value, Error> {
    let text = js.string(args[0])?;
    js.new_from_bytes(Export::NewArrayBuffer, text.as_bytes())
}

/// `__decode(arrayBuffer)` returns a string, with invalid sequences replaced.
fn decode_utf8(js: &mut QuickJs<'_, '_>, args: &[Value]) -> Result<Value, Error> {
    let (_, bytes) = js.contents(Export::GetArrayBuffer, args[0])?;
    js.new_string(&String::from_utf8_lossy(&bytes))
}
