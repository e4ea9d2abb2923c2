//! Loads the simulator's data files. They aren't compiled in, so that this binary can link the
//! libraries that the page was built from.

use std::cell::RefCell;

use js_sys::Function;
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

thread_local! {
    static READER: RefCell<Option<Function>> = const { RefCell::new(None) };
}

/// Sets the function that returns a data file's text by name. Call it before starting a cluster.
#[wasm_bindgen(js_name = readDataWith)]
pub fn read_data_with(reader: Function) -> Result<(), String> {
    READER.set(Some(reader));
    assets::fetch_with(read);
    lessons::fetch_with(read);
    guest_web::install(&guest_web::WebEngine { read });

    assets::provide(&read("startup.txt").ok_or("the package's data folder is missing")?)
}

fn read(name: &str) -> Option<String> {
    READER.with_borrow(|reader| {
        reader.as_ref()?.call1(&JsValue::NULL, &name.into()).ok()?.as_string()
    })
}
