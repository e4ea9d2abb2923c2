//! Runs the JavaScript guest on the WebAssembly engine of a browser or Node.js.
//!
//! The guest is a separate instance with its own memory. Its imports take and return only numbers,
//! so it never holds a reference to an object of the host.

use std::cell::RefCell;

use guest::{Export, Global, Import, ImportHandler, Instance, Trap, Unavailable};
use js_sys::{Object, Reflect, Uint8Array, WebAssembly};
use wasm_bindgen::closure::{Closure, ScopedClosure};
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsCast, JsValue};

// Unlike js-sys, these bindings pass numbers without boxing them, and catch every exception.
#[wasm_bindgen]
extern "C" {
    type Function;
    #[wasm_bindgen(method, catch, js_name = call)]
    fn call_export(this: &Function, _: i32, a: i32, b: i32, c: i32, d: i32)
    -> Result<i32, JsValue>;
    #[wasm_bindgen(method, js_name = call)]
    fn call_handler(this: &Function) -> i32;

    type Variable;
    #[wasm_bindgen(method, getter)]
    fn value(this: &Variable) -> i32;
    #[wasm_bindgen(method, setter)]
    fn set_value(this: &Variable, value: i32);

    type Memory;
    #[wasm_bindgen(method, getter)]
    fn buffer(this: &Memory) -> JsValue;
    #[wasm_bindgen(method, catch)]
    fn grow(this: &Memory, pages: usize) -> Result<u32, JsValue>;
}

thread_local! {
    /// The compiled module and its imports, which all instances share.
    static MODULE: RefCell<Option<(WebAssembly::Module, Object)>> = const { RefCell::new(None) };
    /// The import handler of the innermost running call.
    static HANDLER: RefCell<Option<JsValue>> = const { RefCell::new(None) };
    /// The import that the handler must answer, with its arguments.
    static PENDING: RefCell<Option<(Import, [i32; 5])>> = const { RefCell::new(None) };
}

/// The engine to pass to [`install`].
pub struct WebEngine {
    /// Returns the text of a data file. Nothing is read until a process starts.
    pub read: fn(&str) -> Option<String>,
}

pub use guest::install;

impl guest::Engine for WebEngine {
    fn read(&self, name: &str) -> Result<String, Unavailable> {
        (self.read)(name).ok_or_else(|| Unavailable(format!("{name} couldn't be loaded")))
    }

    fn instantiate(&self, wasm: &[u8]) -> Result<Box<dyn Instance>, Unavailable> {
        match WebInstance::new(wasm) {
            Ok(instance) => Ok(Box::new(instance)),
            Err(_) => Err(Unavailable("the browser refused to start the JavaScript engine".into())),
        }
    }
}

fn import_object() -> Result<Object, JsValue> {
    let functions = Object::new();
    for &(import, name) in Import::ALL {
        // The clock's second argument is a BigInt, which doesn't convert to `i32`.
        let forward = move |a, b: JsValue, c, d, e| {
            PENDING.set(Some((import, [a, b.as_f64().unwrap_or(0.0) as i32, c, d, e])));
            let handler = HANDLER.with_borrow(Option::clone);
            handler.map_or(0, |handler| handler.unchecked_ref::<Function>().call_handler())
        };
        let function = Closure::<dyn Fn(i32, JsValue, i32, i32, i32) -> i32>::new(forward);
        Reflect::set(&functions, &name.into(), &function.into_js_value())?;
    }

    let imports = Object::new();
    for module in ["env", "wasi_snapshot_preview1"] {
        Reflect::set(&imports, &module.into(), &functions)?;
    }
    Ok(imports)
}

struct WebInstance {
    memory: Memory,
    /// A view of the memory, which becomes empty when the memory grows.
    view: RefCell<Uint8Array>,
    functions: Vec<JsValue>,
    globals: Vec<JsValue>,
}

impl WebInstance {
    fn new(wasm: &[u8]) -> Result<WebInstance, JsValue> {
        let (module, imports) = match MODULE.with_borrow(Option::clone) {
            Some(compiled) => compiled,
            None => (WebAssembly::Module::new(&Uint8Array::from(wasm))?, import_object()?),
        };
        MODULE.set(Some((module.clone(), imports.clone())));

        let exports = WebAssembly::Instance::new(&module, &imports)?.exports();
        let export = |name: &str| Reflect::get(&exports, &name.into());
        Ok(WebInstance {
            memory: export("memory")?.unchecked_into(),
            view: RefCell::new(Uint8Array::new_with_length(0)),
            functions: Export::ALL
                .iter()
                .map(|(_, name)| export(name))
                .collect::<Result<_, _>>()?,
            globals: Global::ALL.iter().map(|(_, name)| export(name)).collect::<Result<_, _>>()?,
        })
    }

    fn range(&self, address: usize, length: usize) -> Result<Uint8Array, Trap> {
        let end = address.checked_add(length).filter(|end| *end <= self.memory_bytes());
        Ok(self.view.borrow().subarray(address as u32, end.ok_or(Trap)? as u32))
    }
}

impl Instance for WebInstance {
    fn call(
        &mut self,
        export: Export,
        args: &[i32],
        imports: Option<&mut ImportHandler<'_>>,
    ) -> Result<i32, Trap> {
        let function: Function = self.functions[export as usize].clone().unchecked_into();
        let [a, b, c, d] = std::array::from_fn(|index| args.get(index).copied().unwrap_or(0));
        let call_with = |handler| {
            let outer_handler = HANDLER.replace(handler);
            let result = function.call_export(0, a, b, c, d);
            HANDLER.set(outer_handler);
            result.map_err(|_| Trap)
        };
        let Some(imports) = imports else { return call_with(None) };

        let mut answer = || PENDING.take().map_or(0, |(import, args)| imports(self, import, args));
        let handler = ScopedClosure::<dyn FnMut() -> i32>::borrow_mut_aborting(&mut answer);
        call_with(Some(handler.as_ref().clone()))
    }

    fn get(&self, global: Global) -> i32 {
        self.globals[global as usize].unchecked_ref::<Variable>().value()
    }

    fn set(&mut self, global: Global, value: i32) {
        self.globals[global as usize].unchecked_ref::<Variable>().set_value(value);
    }

    fn memory_bytes(&self) -> usize {
        let mut view = self.view.borrow_mut();
        if view.length() == 0 {
            *view = Uint8Array::new(&self.memory.buffer());
        }
        view.length() as usize
    }

    fn grow(&mut self, pages: usize) -> Result<(), Trap> {
        self.memory.grow(pages).map(drop).map_err(|_| Trap)
    }

    fn read(&self, address: usize, buffer: &mut [u8]) -> Result<(), Trap> {
        self.range(address, buffer.len())?.copy_to(buffer);
        Ok(())
    }

    fn write(&mut self, address: usize, bytes: &[u8]) -> Result<(), Trap> {
        self.range(address, bytes.len())?.copy_from(bytes);
        Ok(())
    }
}
